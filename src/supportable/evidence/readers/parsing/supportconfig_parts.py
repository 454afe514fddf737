"""Splits a loose file from a SUSE supportconfig (`ha.txt`, `basic-environment.txt`, ...) into the files and outputs that it contains.

Each part begins with a heading:

    #==[ Command ]======================================#
    # /bin/uname -a

The output of every command is kept. An embedded file is kept only if `SUPPORTCONFIG` lists its path, because the others include old CIBs
(Pacemaker configurations).
"""

import re
from typing import NamedTuple

from supportable.evidence.layouts.layout import SECTION
from supportable.evidence.layouts.sections import file_name, split_sections, trim_section
from supportable.evidence.layouts.vendor_archives import SUPPORTCONFIG
from supportable.evidence.readers.reader import Evidence

_FIRST_HEADING = re.compile(
    r"\A(?:[^\n]{0,400}\n){0,40}?#==\[ (?:Command|Configuration File|Verification|Note|Log File|System|Summary) \]=*#?\r?\n"
)
_WANTED_FILES = {path.partition(SECTION)[2] for path in SUPPORTCONFIG.paths()}


class EmbeddedFile(NamedTuple):
    """An embedded file or output: a name that helps readers recognise it, its text, and its line offset."""

    name: str
    text: str
    lines_before: int

    @property
    def shown(self) -> str:
        return self.name.rpartition("/")[2]


def split_supportconfig(evidence: Evidence) -> tuple[EmbeddedFile, ...] | None:
    """Return the parts of a file that holds several, `None` for any other."""
    if "#==[ " not in evidence.head or _FIRST_HEADING.match(evidence.head) is None:
        return None
    file_parts = []
    has_cib = False
    for section, pieces in split_sections([evidence.text]):
        if section.kind != "Command" and section.title not in _WANTED_FILES:
            continue
        text, lines_before = trim_section(section, "".join(pieces))
        # The running CIB comes before its copy on disk.
        is_cib = text.startswith("<cib")
        is_copy_of_cib = is_cib and has_cib and section.kind != "Command"
        if text.strip() and not is_copy_of_cib:
            file_parts.append(EmbeddedFile(f"{evidence.name}/{file_name(section.title)}", text, lines_before))
        has_cib |= is_cib
    return tuple(file_parts)
