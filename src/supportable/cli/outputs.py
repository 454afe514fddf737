"""Keeps the outputs of a command from destroying its inputs: `check cluster.yaml -o json:cluster.yaml` is refused.

One function serves all commands, so it looks up options by name, and treats those that a command lacks as empty. *Evidence* is the files
about a system, a *pack* is a folder of a vendor's rules, and an *inventory* is a table of many systems.
"""

import argparse
import os
import re
from collections.abc import Iterable
from glob import glob
from pathlib import Path

from supportable.errors import SupportableError, UsageError
from supportable.files.save import keep_copy, refuse_conflicts
from supportable.policy.folders.pack_files import PACK_PARTS

_FORMAT = re.compile(r"^[a-z]{2,}:")
"""The format in `FORMAT:FILE`. A single letter is a drive."""
_TABLE = re.compile(r"^(?:duckdb:|sqlite:|\w+://)")
"""The start of an output that is a table in a database: `sqlite:FILE#TABLE`, `postgresql://HOST/DATABASE#TABLE`."""


def protect_inputs(options: argparse.Namespace, output_options: Iterable[str]) -> dict[Path, Path]:
    """Raise `UsageError` if an output is an input, a database or another output. It runs before the command, which may write on errors.

    An output may be among the given paths without being evidence, as when a shell's `*` matches it. It may be the last report or the
    user's notes, so a copy is made. Return the copies by output.
    """
    output_arguments: list[str] = []
    for option in output_options:
        # The same report twice loses nothing.
        output_arguments += dict.fromkeys(_option_values(options, option))
    outputs = [Path(_FORMAT.sub("", text)) for text in output_arguments if not _TABLE.match(text)]
    databases = [Path(_TABLE.sub("", text).rpartition("#")[0]) for text in output_arguments if _TABLE.match(text)]
    refuse_conflicts(outputs, beside=databases)
    for output in filter(os.path.isfile, outputs):
        if role := _find_role(output.resolve(), options):
            raise UsageError(f"`{output}` is {role} and would be overwritten", hint="specify another file; nothing was written")
    given_paths = _option_values(options, "paths")
    return {output: keep_copy(output) for output in filter(os.path.isfile, outputs) if _is_among(output, given_paths)}


def _find_role(file: Path, options: argparse.Namespace) -> str:
    """Return what a file is to the command; nothing if it is no input."""
    if _is_among(file, _option_values(options, "mapping", "later_mapping", "cost", "apply_to")):
        return "also given to another option"
    if _is_evidence(file, _option_values(options, "paths")):
        return "part of the evidence"
    pack_parts = (*PACK_PARTS, "pack.yaml", "upkeep.yaml", "sources.lock", "cases/*.yaml")
    if _is_within(file, _option_values(options, "pack", "names")) and any(map(file.match, pack_parts)):
        return "part of a pack"
    for inventory in _option_values(options, "inventory", "inventories", "later"):
        from supportable.fleet.inventory.formats.opening import list_files

        if _is_among(file, list_files(inventory)):
            return "part of the inventory"
    return ""


def _option_values(options: argparse.Namespace, *names: str) -> list[str]:
    values = []
    for name in names:
        value = getattr(options, name, None) or []
        values += value if isinstance(value, list) else [value]
    return values


def _is_among(file: Path, paths: Iterable[str | Path]) -> bool:
    return any(map(file.samefile, filter(os.path.exists, paths)))


def _is_within(file: Path, paths: list[str]) -> bool:
    return any(_is_among(place, paths) for place in (file, *file.parents))


def _is_evidence(file: Path, paths: list[str]) -> bool:
    if len(paths) == 1 and _is_among(file, paths):
        return True
    matches = [match for path in paths for match in glob(path, recursive=True, include_hidden=True)]  # noqa: PTH207 - may be absolute
    # A folder or a shell's `*` also brings the report of the last run, which no reader takes.
    return _is_within(file, paths + matches) and _has_reader(file)


def _has_reader(file: Path) -> bool:
    """Whether `check` would recognise the file as evidence."""
    from supportable.evidence.archives.members import LoadedFile
    from supportable.evidence.dispatch import read_file
    from supportable.evidence.file_text import as_evidence
    from supportable.evidence.opening.walking import open_bundle

    try:
        for member in open_bundle(file):
            if "/" in member.name:
                return True  # It is an archive.
            if isinstance(member, LoadedFile) and read_file(as_evidence(member.name, member.data)).reader_names:
                return True
    except SupportableError:
        return True  # It is a deployment file with a mistake.
    return False
