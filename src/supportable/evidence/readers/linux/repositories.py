"""Reads the ids of the enabled repositories from a file in `/etc/yum.repos.d`. The policy packs say what an id shows.

    [rhel-9-for-x86_64-baseos-eus-rpms]
    enabled = 1

No sample can be redistributed; the format follows the parser `yum_repos_d` of RedHatInsights/insights-core. A mirror can have any id, so
nothing follows from a missing repository.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Source

_SECTION = re.compile(r"\[([^\]]{1,200})\]")
_ENABLED = re.compile(r"enabled\s*=\s*(\w+)")
_TRUE = ("1", "yes", "true", "on")


def recognises(evidence: Evidence) -> bool:
    """Match a `.repo` file with a section, or any text with a section for RPMs."""
    lines = [line.strip() for line in evidence.head.split("\n")]
    sections = filter(_SECTION.fullmatch, lines)
    return any(evidence.name.endswith(".repo") or section.endswith("-rpms]") for section in sections)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield what the repositories show. If several give the same field, the first of the packs' rules counts."""
    fields = set()
    for entry in read_signs("settings", _list_enabled(evidence)):
        if entry.field not in fields:
            fields.add(entry.field)
            yield entry


def _list_enabled(evidence: Evidence) -> Iterator[NamedResource]:
    repository = None
    for number, line in enumerate(lines_of(evidence, "copy the file again"), 1):
        if section := _SECTION.fullmatch(line.strip()):
            repository = NamedResource("repository", Source(evidence.name, number, "enabled repository"), {"id": section[1]})
        elif repository is not None and (enabled := _ENABLED.fullmatch(line.strip())):
            if enabled[1].lower() in _TRUE:
                yield repository
            repository = None


READER = Reader(name="repositories", reads="the enabled repositories in `/etc/yum.repos.d`", recognises=recognises, read=read)
