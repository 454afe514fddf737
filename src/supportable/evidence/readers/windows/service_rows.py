"""Reads rows of `Get-Service` whose titles were filtered away, as by `findstr`, for applications and third-party software.

    Running  MSSQLSERVER        SQL Server (MSSQLSERVER)

No sample was available. The columns are the default ones: status, name and display name. Nothing follows from a missing service.
"""

import re
from collections.abc import Iterable, Iterator

from supportable.evidence.readers.naming.signs import NamedResource
from supportable.evidence.readers.parsing.listings import stripped_lines
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.evidence.readers.windows.windows_software import SoftwareEntry, read_service_signs, software_in
from supportable.facts.component_tables import NameKind
from supportable.facts.fact import Source

_ROW = re.compile(r"(?P<status>Running|Stopped)  (?P<name>\S{1,80}) {1,40}(?P<title>\S.{0,200})")


def recognises(evidence: Evidence) -> bool:
    """Match text with the row of a known product, because other tables and logs begin with these words too."""
    return any(_read_rows(stripped_lines(evidence.head), evidence.name))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the third-party software among the services, and what the packs say that the running ones show, such as an application."""
    return _read_rows(lines_of(evidence, "run `Get-Service` again and save its output"), evidence.name)


def _read_rows(lines: Iterable[str], file: str) -> Iterator[ReaderOutput]:
    services = []
    for number, line in enumerate(lines, 1):
        if row := _ROW.fullmatch(line.strip()):
            services.append(SoftwareEntry(NameKind.SERVICE, row["name"], Source(file, number), row["status"] == "Running", row["title"]))
    yield from software_in(services)
    yield from read_service_signs(NamedResource(entry.name, entry.source, {"state": "Running"}) for entry in services if entry.is_running)


READER = Reader(name="service-rows", reads="rows of `Get-Service` without their titles", recognises=recognises, read=read)
