"""The links and paths in the project's Markdown files are valid."""

import os
import re
import shutil
from functools import cache
from pathlib import Path
from urllib.parse import unquote

import pytest

pytestmark = pytest.mark.quick

ROOT = Path(__file__).parents[1]
EXEMPT = re.compile(r"tests/stored/\w+/")
"""Files written by released versions."""
FOREIGN_FILES = {"plugins/modules/veritas_infoscale.py"}
"""Files of other projects that the docs cite."""
FENCED = re.compile(r"^ *```.*?^ *```", re.MULTILINE | re.DOTALL)


@cache
def project_files() -> list[str]:
    """Return the paths of the project's files, without what tools have built."""
    ignored = shutil.ignore_patterns(".git", *(Path(line).name for line in (ROOT / ".gitignore").read_text().split()))
    found = []
    for folder, folders, files in os.walk(ROOT):
        folders[:] = sorted(set(folders) - ignored(folder, folders))
        found += [Path(folder, name).relative_to(ROOT).as_posix() for name in sorted(files)]
    return found


@cache
def pages() -> dict[str, str]:
    """Return the text of each Markdown file by its path."""
    return {name: (ROOT / name).read_text(encoding="utf-8") for name in project_files() if name.endswith(".md") and not EXEMPT.match(name)}


def links(page: str) -> list[tuple[Path, str]]:
    """Return the file and anchor of each relative link on a page."""
    prose = re.sub(r"`[^`\n]*`", "", FENCED.sub("", pages()[page]))
    targets = [unquote(target).partition("#") for target in re.findall(r"\]\((?![a-z]+:)([^)\s]+)\)", prose)]
    return [(((ROOT / page).parent / file if file else ROOT / page).resolve(), anchor) for file, _, anchor in targets]


def anchors(file: Path) -> set[str]:
    """Return the anchors that GitHub generates for the headings of a Markdown file."""
    headings = re.findall(r"^#+ (.+)", FENCED.sub("", file.read_text(encoding="utf-8")), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def test_the_index_links_to_every_page():
    """Each Markdown file in `docs/` can be reached from `docs/index.md`."""
    linked = {file for file, _ in links("docs/index.md")}

    assert [page for page in pages() if page.startswith("docs/") and (ROOT / page).resolve() not in linked] == ["docs/index.md"]


def test_relative_links_and_anchors_resolve():
    """The file exists, and has the heading that the anchor names."""
    broken = [
        f"{page}: {file.name}#{anchor}"
        for page in pages()
        for file, anchor in links(page)
        if not file.exists() or (anchor and anchor not in anchors(file))
    ]

    assert not broken, "\n".join(broken)


def test_every_python_file_that_a_page_names_exists():
    """A path such as `files/cache.py` is the end of a file's path."""
    files = [f"/{name}" for name in project_files() if name.endswith(".py")]
    missing = [
        f"{page}: {path}"
        for page, text in pages().items()
        for path in re.findall(r"(?<![\w/.-])(?:\w+/)+\w+\.py\b", text)
        if path not in FOREIGN_FILES and not any(file.endswith(f"/{path}") for file in files)
    ]

    assert not missing, "\n".join(missing)


def test_every_page_that_the_program_names_exists():
    """Hints, help texts and docstrings name pages by their path."""
    sources = [name for name in project_files() if name.startswith("src/") and name.endswith((".py", ".jinja"))]
    text = "\n".join((ROOT / name).read_text(encoding="utf-8") for name in sources)
    named = set(re.findall(r"(?<![\w/-])docs/[a-z/-]+\.md", text))

    assert named and named - pages().keys() == set()
