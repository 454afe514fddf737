"""Parses the syntax of `corosync.conf` into sections and values. `corosync_conf.py` says what they mean.

>>> config = parse_sections(Evidence("corosync.conf", "totem {\\n  token: 5000\\n  interface {\\n    linknumber: 0\\n  }\\n}\\n"))
>>> config.values, config.subsections
({'totem.token': ('5000', 2)}, [Subsection(path='totem.interface', line=3, values={'linknumber': '0'})])

Pasted text is often truncated or wrapped. So a syntax error does not end the parse: it is recorded, with the sections that it damages.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.reader import Evidence

_PARENT_SECTION = {
    **dict.fromkeys(("cluster_name", "transport", "token", "interface"), "totem"),
    **dict.fromkeys(("provider", "two_node", "expected_votes", "device"), "quorum"),
    "node": "nodelist",
}
"""The enclosing section of each key or subsection, for text that starts in the middle of it."""
_REST_OF_VALUE = re.compile(r"\w[^:{}]*")
"""A line without a key or a brace, which may be the wrapped end of the value above it."""
# Whitespace of corosync exec/coroparse.c; 0xA0 is read as U+FFFD here, which does no harm in front of a number.
_BLANK = " \t\r"


class Subsection(NamedTuple):
    """A section inside another: its path (`nodelist.node`), its line, and the last value of each key."""

    path: str
    line: int
    values: dict[str, str]


class CorosyncConfig:
    """The sections and values of a corosync.conf, each with its line."""

    def __init__(self) -> None:
        self.first_lines: dict[str, int] = {}
        """The line on which each top-level section opens."""
        self.values: dict[str, tuple[str, int]] = {}
        """The last value and line of each key in a top-level section, such as `totem.token`."""
        self.subsections: list[Subsection] = []
        self.damaged: set[str] = set()
        """The top-level sections that may lack lines."""
        self.error: tuple[str, int] | None = None
        """The message and line of the first syntax error."""

    def record_error(self, message: str, line: int, damaged: Iterable[str]) -> None:
        """Keep the error if it is the first, and mark these sections as damaged."""
        self.error = self.error or (message, line)
        self.damaged.update(damaged)

    def record_unclosed(self, open_sections: list[tuple[str, int]]) -> None:
        """Record an error if any sections are still open at the end of the text."""
        if open_sections:
            outermost, _ = open_sections[0]
            innermost, line = open_sections[-1]
            self.record_error(f"the section `{short_printable_text(innermost) or '?'}` is not closed", line, [outermost])

    def all(self, path: str) -> list[Subsection]:
        """Return the subsections with this path."""
        return [section for section in self.subsections if section.path == path]


def parse_sections(evidence: Evidence) -> CorosyncConfig:
    """Read line by line as corosync does: `{` before `:` before `}`, and a later value replaces an earlier one."""
    config = CorosyncConfig()
    open_sections: list[tuple[str, int]] = []  # Their names and lines, the outermost first.
    open_subsections: list[Subsection] = []
    is_parent_guessed = False
    lines = [raw.strip(_BLANK) for raw in evidence.text.split("\n")]
    for number, line in enumerate(lines, 1):
        if "\0" in line:
            raise damaged_config_error("it contains binary data", evidence, number)
        if not line or line.startswith("#"):
            continue
        if not config.first_lines:
            first_word = re.split(r"[ \t]*[:{]", line)[0]
            if parent := _PARENT_SECTION.get(first_word):
                config.record_error(f"it begins in the middle of the section `{parent}`", number, [parent])
                config.first_lines[parent] = number
                open_sections = [(parent, number)]
                is_parent_guessed = True

        if "{" in line:
            section = line.partition("{")[0].strip(_BLANK)
            if is_parent_guessed and section in _PARENT_SECTION.values():
                # A top-level section ends the guessed one, even if its closing brace was not seen.
                open_sections, open_subsections = [], []
                is_parent_guessed = False
            open_sections.append((section, number))
            if len(open_sections) == 1:
                config.first_lines.setdefault(section, number)
            else:
                # No relevant section is more than three levels deep, so deeper ones get an empty path.
                path = ".".join(name for name, _ in open_sections) if len(open_sections) <= 3 else ""
                subsection = Subsection(path, number, {})
                open_subsections.append(subsection)
                config.subsections.append(subsection)
        elif ":" in line:
            # Skip a value that may be incomplete, because the text is truncated or the next line continues it.
            if number == len(lines) or _REST_OF_VALUE.fullmatch(lines[number]):
                continue
            key, _, text = (part.strip(_BLANK) for part in line.partition(":"))
            if len(open_sections) == 1:
                outermost, _line = open_sections[0]
                config.values[f"{outermost}.{key}"] = (text, number)
            elif open_subsections:
                open_subsections[-1].values[key] = text
        elif "}" in line:
            if not open_sections:
                config.record_error("it closes a section that is not open", number, config.first_lines)
            del open_sections[-1:], open_subsections[-1:]
        else:
            damaged = [name for name, _ in open_sections[:1]]
            config.record_error("this line is not a section, a closing brace or `key: value`", number, damaged)

    config.record_unclosed(open_sections)
    return config


def damaged_config_error(message: str, evidence: Evidence, line: int) -> UnreadableEvidence:
    """Return the error for a damaged `corosync.conf`."""
    return UnreadableEvidence(message, Place(evidence.name, line), "collect `/etc/corosync/corosync.conf` again; it may be truncated")
