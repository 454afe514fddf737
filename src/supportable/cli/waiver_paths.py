"""Assigns the waiver files among the paths of `check --each` to deployments, and finds those that were not named.

A *waiver* is a vendor's written exception to a rule, and a *deployment* is the file or folder that describes one system. A waiver file
covers the deployments in its folder and below: `prod/waivers.yaml` covers `prod/sql/cluster.yaml`, but not `test/cluster.yaml`.
"""

from collections.abc import Sequence
from pathlib import Path

from supportable.evidence.file_text import as_evidence
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import Evidence

_SUFFIXES = (".yaml", ".yml", ".json")
_HEAD_BYTES = 1 << 20


def read_yaml_head(path: Path) -> Evidence | None:
    """Return the start of a YAML or JSON file; `None` for any other path, and for a file that cannot be read."""
    if path.suffix.lower() not in _SUFFIXES or not path.is_file():
        return None
    try:
        with path.open("rb") as file:
            return as_evidence(path.name, file.read(_HEAD_BYTES))
    except OSError:
        return None


def is_waiver_file(path: Path) -> bool:
    """Return whether a file has waivers and describes no deployment."""
    evidence = read_yaml_head(path)
    if evidence is None:
        return False
    return open_reader("waiver_file").READER.recognises(evidence) and not open_reader("deployment_file").READER.recognises(evidence)


def covers(waiver_file: str, deployment: str) -> bool:
    """Return whether a deployment is in the folder of a waiver file, or below it."""
    return _location_of(deployment).is_relative_to(_location_of(waiver_file).parent)


def waivers_to_add(deployment: str, waiver_files: Sequence[str]) -> list[str]:
    """Return the files that cover a deployment. Those inside its own folder of evidence are read with that folder."""
    covering = [file for file in waiver_files if covers(file, deployment)]
    return [file for file in covering if not _location_of(file).is_relative_to(_location_of(deployment))]


def find_unnamed_waivers(deployment: str, waiver_files: Sequence[str]) -> list[str]:
    """Return the waiver files next to a deployment that are not among the named ones."""
    named = set(map(_location_of, waiver_files))
    siblings = sorted(Path(deployment).parent.glob("*"))
    return [file.as_posix() for file in filter(is_waiver_file, siblings) if _location_of(str(file)) not in named]


def _location_of(path: str) -> Path:
    """Return where a path is. A file that is a link counts where the link is, not where it leads."""
    unresolved = Path(path)
    return unresolved.resolve() if unresolved.is_dir() else unresolved.parent.resolve() / unresolved.name
