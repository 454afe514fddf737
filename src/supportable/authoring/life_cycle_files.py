"""Files with life cycles -> trees with places; and the folder of the pack made from them, written whole or not at all.

In: a product file of endoflife.date (Markdown with YAML front matter), or an answer of its API (JSON). Out: the tree, in which a line is a
line of the file. Only the front matter is read: what stands below it is prose.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from supportable.errors import Place, Problem, UsageError, reason_of
from supportable.files.strict_yaml import read_marked
from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Node
from supportable.policy.pack_files import VOCABULARY_PARTS
from supportable.policy.pack_writing import write_folder

SIZE_MAX = 8 * 2**20
_WRITTEN_BY_HAND = (*VOCABULARY_PARTS, "topics/*.yaml")
_IMPORTED = "# Made by `supportable policy import-"


def read_tree(path: Path, problems: Problems) -> Node | None:
    """Return the tree of one file; what is wrong with it goes into `problems`."""
    try:
        if path.stat().st_size > SIZE_MAX:
            raise UsageError(f"`{path}` is larger than {SIZE_MAX >> 20} MiB", None, "specify the file of a single product")
        data = path.read_bytes()
    except OSError as error:
        raise UsageError(f"`{path}` cannot be read: {reason_of(error)}", None, "specify a readable file") from None
    if data.lstrip()[:1] not in (b"{", b"["):
        front = _front_matter(data)
        if front is None:
            problems.say("there is no YAML front matter", Place(path.name, 1), "a product file starts with YAML between two `---` lines")
            return None
        data = front
    tree, found = read_marked(data, path.name)
    problems.extend(found)
    if tree is None and not found:
        problems.append(Problem("the file is empty", Place(path.name), "specify a file from `products/`, or a JSON response of the API"))
    return tree


def _front_matter(data: bytes) -> bytes | None:
    """Return the part between the first two lines `---`, with an empty line for the first, so that lines keep their numbers."""
    lines = data.removeprefix(b"\xef\xbb\xbf").splitlines()
    if not lines or lines[0].rstrip() != b"---":
        return None
    end = next((number for number, line in enumerate(lines[1:], 1) if line.rstrip() == b"---"), None)
    return b"\n" + b"\n".join(lines[1:end]) + b"\n" if end is not None else None


def save_pack(folder: Path, files: Mapping[str, str]) -> None:
    """Write the folder of a pack whole or not at all; a pack that was imported before is replaced, anything else is not touched.

    The vocabulary and the topics of the pack that is replaced are kept.
    """
    if folder.exists() and not _is_imported(folder):
        raise UsageError(f"`{folder}` already exists and is not an imported pack", None, "specify a folder that does not exist")
    kept = [path for part in _WRITTEN_BY_HAND for path in folder.glob(part)]
    try:
        by_hand = {path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8") for path in kept}
    except (OSError, UnicodeDecodeError) as error:
        raise UsageError(f"the vocabulary or topics of `{folder}` cannot be read: {error}", None, "nothing was changed") from None
    write_folder(folder, {**by_hand, **files}, replace=True)


def _is_imported(folder: Path) -> bool:
    try:
        return (folder / "pack.yaml").read_text(encoding="utf-8").startswith(_IMPORTED)
    except (OSError, UnicodeDecodeError):
        return False
