"""Runs the shell script of `collect --shell` with nothing on its path but a shell and the tools that it names."""

import re
import shlex
import shutil
import subprocess
from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path

from collecting import SYSTEM, Node
from prerequisites import program
from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.collectors.collect import Collection
from supportable.evidence.collectors.items import CollectorItem
from supportable.evidence.collectors.linux import ITEMS
from supportable.evidence.collectors.shell import shell_script
from supportable.evidence.collectors.token_files import TOKEN_FILE
from supportable.evidence.layouts.manifest import MANIFEST, parse_manifest
from supportable.evidence.opening.walking import open_bundle
from supportable.evidence.read import read_evidence

SHELLS = {"dash": "mawk", "bash": "gawk", "busybox": "busybox"}
"""Each shell with the awk of a distribution that uses it. BusyBox also supplies all other tools."""


def tools_of(shell: str, folder: Path) -> Path:
    """Return a folder with `sh`, `awk` and the script's other tools."""
    tools = folder / f"tools-{shell}"
    if not tools.exists():
        tools.mkdir()
        (tools / "sh").symlink_to(program(shell))
        (tools / "awk").symlink_to(program(SHELLS[shell]))
        for name in re.search(r"^TOOLS='(.*)'", shell_script(()), re.MULTILINE)[1].split():
            (tools / name).symlink_to(program("busybox") if shell == "busybox" else shutil.which(name, path=SYSTEM))
    return tools


def script_call(node: Node, shell: str, items: Sequence[CollectorItem]) -> tuple[list[Path], dict[str, str]]:
    """Write the script for a mock node, and return the arguments and variables that start it."""
    folder = node.root.parent
    tools, script = tools_of(shell, folder), folder / "collect.sh"
    text = shell_script(items).replace("ROOT=''", f"ROOT={shlex.quote(str(node.root))}")
    script.write_text(text.replace(TOKEN_FILE, f"{node.root}{TOKEN_FILE}"))
    node.write("/proc/sys/kernel/hostname", f"{node.host}\n")
    variables = {**node.variables, "PATH": f"{tools}:{node.variables['PATH']}"}
    return [tools / "sh", script], variables


def run_script(node: Node, shell: str, *options: object, items: Sequence[CollectorItem] = ITEMS) -> subprocess.CompletedProcess[str]:
    """Run the script on a mock node, in the folder that holds its root."""
    start, variables = script_call(node, shell, items)
    words = [*start, *map(str, options)]
    return subprocess.run(words, cwd=node.root.parent, env=variables, input="", capture_output=True, text=True, timeout=300, check=False)


def collect_by_script(node: Node, shell: str, *options: str, items: Sequence[CollectorItem] = ITEMS) -> Collection:
    place = node.root.parent / f"{node.root.name}-{shell}{''.join(options)}.tar.gz"
    ran = run_script(node, shell, "-o", place, *options, items=items)
    assert ran.returncode in (0, 3, 10) and not ran.stderr, ran
    (data,) = (member.data for member in open_bundle(place) if isinstance(member, LoadedFile) and member.name.endswith(MANIFEST))
    return Collection(parse_manifest(data.decode()), str(place), ran.returncode != 3)


def assert_same_bundle(first: Collection, second: Collection, changing: Sequence[str] = ()) -> None:
    """Compare all that the manifests say, with the files' hashes, except for times and the contents of `changing` files."""

    def entries(collection: Collection) -> list[object]:
        timeless = [entry._replace(seconds=0) for entry in collection.manifest.items]
        return [entry._replace(size=0, sha256="") if entry.name in changing else entry for entry in timeless]

    for one, other in zip_longest(entries(first), entries(second)):
        assert one == other, f"\n{one}\n{other}"
    assert (first.manifest.host, first.manifest.node, first.cluster) == (second.manifest.host, second.manifest.node, second.cluster)


def facts_of(*bundles: Path | str) -> dict[str, object]:
    """Return all values that bundles give, without their sources."""
    deployment = read_evidence(bundles).deployment
    found: dict[str, object] = dict(deployment.values)
    for name, listing in deployment.listings.items():
        found[name] = (listing.complete, sorted(item.name for item in listing.items))
        found |= {f"{name}[{item.name}]": dict(item.values) for item in listing.items}
    return found


def awk_program(name: str) -> str:
    """Return one of the awk programs, as the script writes it."""
    _, from_its_start = shell_script(()).split(f"/{name}\" <<'AWK'\n")
    return from_its_start.partition("\nAWK\n")[0] + "\n"


def run_awk(name: str, data: bytes, shell: str, folder: Path, variable: str) -> bytes:
    """Run one of the script's awk programs as the script does."""
    file = folder / name
    if not file.exists():
        file.write_text(awk_program(name))
    arguments = [tools_of(shell, folder) / "awk", "-v", variable, "-f", file]
    ran = subprocess.run(arguments, input=data + b"\n", env={"LC_ALL": "C"}, capture_output=True, check=True)
    assert not ran.stderr
    return ran.stdout


def redact_by_awk(data: bytes, shell: str, folder: Path) -> tuple[bytes, int]:
    clean = run_awk("redact.awk", data, shell, folder, f"count_file={folder / 'count'}")
    return clean, int((folder / "count").read_text())
