"""Extracts the commands from the README and the docs, and the transcripts, in which `$ ` marks the input."""

import re
import shlex
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
PAGES = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
_BLOCK = re.compile(r"(?ms)^```(\w*)\n(.*?)^```$")
_DAY_OF_PAGE = re.compile(r"output on this page is from (\d+ \w+ \d{4})")
_SPAN = re.compile(r"(?<!`)`([^`\n]+)`(?!`)")


class Typed(NamedTuple):
    """A command shown on a page: its arguments after `supportable`, and whether it is a runnable example or just a mention."""

    page: str
    words: tuple[str, ...]
    is_example: bool

    def __str__(self) -> str:
        return f"{self.page}: {' '.join(self.words)}"


class Transcript(NamedTuple):
    """A command and what it prints; a line `...` stands for any lines."""

    page: str
    typed: str
    printed: str

    def matches(self, output: str) -> bool:
        """Return whether a command printed this."""
        parts = [re.escape(part) for part in re.split(r"(?m)^ *\.\.\.\n", self.printed)]
        return re.fullmatch(r"(?:.*\n)*".join(parts), output) is not None


def blocks(page: Path) -> list[tuple[str, str]]:
    """Return the language and text of each code block on a page."""
    return _BLOCK.findall(page.read_text())


def saved_files(page: Path) -> dict[str, str]:
    """Return the text of each file that a page tells its reader to save, by name."""
    return dict(re.findall(r"(?ms)save this as `([^`]+)`:\n\n```\w+\n(.*?)^```$", page.read_text()))


def commands() -> Iterator[Typed]:
    """Yield every command on the pages, without comments and synopsis notation."""
    for page in PAGES:
        text = page.read_text()
        lines = [(line, True) for kind, block in blocks(page) if kind in ("", "console") for line in _joined(block).splitlines()]
        for line in _BLOCK.sub("", text).splitlines():
            in_table = line.startswith("|") and page.name in ("index.md", "command.md", "asking.md", "answers.md")
            lines += [(span, in_table) for span in _SPAN.findall(line)]
        for line, is_example in lines:
            typed = re.match(r"(?:\$ )?supportable (\w.*)", line)
            if typed:
                plain = re.sub(r"\s+#.*|\s+[>|<].*|\.\.\.(?= |$)|[\[\]]", "", typed[1])
                yield Typed(page.name, tuple(shlex.split(plain)), is_example)


def _joined(block: str) -> str:
    """Return a block with each indented option line joined to the previous line."""
    return re.sub(r"\n +(?=\[?--)", " ", block)


def transcripts() -> Iterator[Transcript]:
    """Yield the transcripts of all pages. If a page names the day of its output, its commands get that day."""
    for page in PAGES:
        dates = _options_for_day(page)
        for kind, block in blocks(page):
            if kind == "console":
                for part in re.split(r"(?m)^\$ ", block)[1:]:
                    typed, _, printed = part.partition("\n")
                    yield Transcript(page.name, typed + dates, printed.rstrip("\n") + "\n")


def _options_for_day(page: Path) -> str:
    stated = _DAY_OF_PAGE.search(page.read_text())
    if stated is None:
        return ""
    day = datetime.strptime(stated[1], "%d %B %Y").date()
    return f" --as-of {day} --known {day}"
