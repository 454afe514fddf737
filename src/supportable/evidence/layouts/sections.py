"""Splits a file of a supportconfig (SUSE's support archive) into its sections while it is read, so that logs in it take no memory.

A section has two lines of header, with its kind and its title, and then its text. The title is a command line or a path:

    #==[ Command ]======================================#
    # /bin/uname -m
    x86_64
"""

import re
from collections.abc import Iterable, Iterator
from itertools import chain, groupby
from operator import itemgetter
from typing import NamedTuple

_HEADER = re.compile(r"\n#==\[ ([A-Z][A-Za-z ]{2,30}) \]={0,80}#?[ \t\r]{0,8}\n(?!#==\[)# ?([^\n]{1,1000})(?=\n)")
_HEADER_CHARS_MAX = 1200


class Section(NamedTuple):
    """The header of a section. A command's `title` lacks the folder of its program."""

    kind: str
    title: str
    title_line: int


def split_sections(chunks: Iterable[str]) -> Iterator[tuple[Section, Iterator[str]]]:
    """Yield each section with its text, which begins with the line break after the title.

    >>> [(section.title, "".join(text)) for section, text in split_sections(["#==[ Command ]==#\\n# /bin/una", "me -m\\nx86_64\\n"])]
    [('uname -m', '\\nx86_64\\n')]
    """
    for section, pieces in groupby(_split_pieces(chunks), key=itemgetter(0)):
        if section is not None:
            yield section, map(itemgetter(1), pieces)


def trim_section(section: Section, text: str) -> tuple[str, int]:
    """Return a section's text without the empty lines around it, and the number of the file's lines before it."""
    rest = text.lstrip("\r\n")
    breaks = text.count("\n", 0, len(text) - len(rest))
    return rest.rstrip("\r\n") + "\n", section.title_line + breaks - 1


def file_name(title: str) -> str:
    """Return the name by which readers know a section: the path that it holds, or its program.

    >>> file_name("/etc/os-release"), file_name("uname -a"), file_name("cat /proc/drbd")
    ('etc/os-release', 'uname', 'proc/drbd')
    """
    return title.removeprefix("cat ").partition(" ")[0].lstrip("/") or "part"


def _split_pieces(chunks: Iterable[str]) -> Iterator[tuple[Section | None, str]]:
    """Yield the text in pieces, each with the section that it belongs to: `None` before the first header."""
    section = None
    line = 0
    text = "\n"  # What was not yielded yet. `_HEADER` needs a line break before the first line too.
    # The one empty chunk marks the end of the file.
    for chunk in chain(filter(None, chunks), [""]):
        text += chunk
        start = 0
        for header in _HEADER.finditer(text):
            yield section, text[start : header.start()]
            line += text.count("\n", start, header.end())
            section = _make_section(header[1], header[2], line)
            start = header.end()
        # The next chunk may complete a header.
        end = max(start, len(text) - _HEADER_CHARS_MAX) if chunk else len(text)
        yield section, text[start:end]
        line += text.count("\n", start, end)
        text = text[end:]


def _make_section(kind: str, title: str, line: int) -> Section:
    words = title.split()
    if kind == "Command" and words:
        words[0] = words[0].rpartition("/")[2]
    return Section(kind, " ".join(words), line)
