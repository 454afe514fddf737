"""Finds the file and line at which SARIF and JUnit show a finding, which is the result of one vendor rule.

A finding is shown where its first fact was read. One without such a fact is shown at line 1 of the system's first file, because GitHub
rejects a result without a location. Throughout, `places` maps each input file to its path in the repository.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote

from supportable.answer.judgement import Judgement
from supportable.errors import SupportableError
from supportable.facts.fact import USER_INPUT, FactUsed, Source
from supportable.formatting.words import printable
from supportable.verdict.judge import Finding
from supportable.verdict.words import name_fact

ROOT = "%SRCROOT%"
"""What GitHub calls the root of a repository (docs.github.com, SARIF support for code scanning)."""

LOCATIONS_MAX = 100
"""Code scanning shows no more, and rejects a result with 1,000 (docs.github.com, "SARIF results exceed one or more limits")."""


class SystemFiles:
    """The input files of one system. `first` is its deployment file, else any first file; `None` if there is none, as for a question."""

    def __init__(self, judgement: Judgement, places: Mapping[str, str], path: str) -> None:
        self._places = places
        self.identity = path or judgement.deployment.name
        deployment_files = [file for file, reader in judgement.read if reader == "deployment-file"]
        files = [*deployment_files, *(file for file, _ in judgement.read), *(unread.file for unread in judgement.unread)]
        self.first = files[0] if files else path or None

    def artifact(self, file: str) -> dict[str, Any]:
        """Return the location of a whole file."""
        return artifact_location(self._places.get(file, file))

    def physical(self, source: Source) -> dict[str, Any]:
        """Return the location of a line; line 1 if it is unknown, because viewers show only results that have one."""
        return {"artifactLocation": self.artifact(source.file), "region": {"startLine": max(1, source.line or 1)}}


def artifact_location(path: str) -> dict[str, Any]:
    """Return a path as a URI reference below the root. A colon is escaped, so that what precedes it does not look like a scheme.

    >>> artifact_location("c:/web 1.yaml")
    {'uri': 'c%3A/web%201.yaml', 'uriBaseId': '%SRCROOT%'}
    """
    relative = path.replace("\\", "/").lstrip("/")
    return {"uri": quote(relative.encode("utf-8", "surrogatepass"), safe="/"), "uriBaseId": ROOT}


def locate_error(path: str, error: SupportableError) -> Source:
    """Return the line of the first mistake if that is in the file itself, or else the first line."""
    if error.place is not None and error.place.file == path.rpartition("/")[2]:
        return Source(path, error.place.line or 1)
    return Source(path, 1)


def locate_finding(judgement: Judgement, finding: Finding | None, places: Mapping[str, str]) -> Source | None:
    """Return the file and line at which a result is shown: its first fact, or else the start of the first file."""
    first_file = SystemFiles(judgement, places, "").first
    for read in _list_facts(finding):
        for source in read.fact.sources:
            if source.file != USER_INPUT:
                return Source(places.get(source.file, source.file), source.line or 1)
    return Source(places.get(first_file, first_file), 1) if first_file else None


def location_keys(finding: Finding | None, files: SystemFiles) -> dict[str, Any]:
    """Return `locations` and `relatedLocations` of a SARIF result, each only if it is not empty."""
    locations = list(_list_locations(_list_facts(finding), files))[:LOCATIONS_MAX]
    keys: dict[str, Any] = {}
    # SARIF allows several locations only if all must change at once. So all but the first are "related".
    if locations:
        keys["locations"] = locations[:1]
    if len(locations) > 1:
        keys["relatedLocations"] = [{"id": number, **location} for number, location in enumerate(locations[1:], 1)]
    return keys


def _list_facts(finding: Finding | None) -> list[FactUsed]:
    """Return the facts that a finding used or lacked: those that the rule requires, then those that decide whether it applies.

    Facts without a source go to the end.
    """
    if finding is None:
        return []
    used = dict.fromkeys([*finding.missing, *finding.facts])
    if not finding.error and finding.outcome != "not-applicable":
        applies, requires = finding.evaluations()
        used = dict.fromkeys(read for read in (*requires.reads, *applies.reads) if read in used)
    return sorted(used, key=lambda read: not read.fact.sources)


def _list_locations(reads: Iterable[FactUsed], files: SystemFiles) -> Iterator[dict[str, Any]]:
    """Yield the locations of facts, each file and line once. Facts without a source are listed at the first file."""
    seen: set[tuple[str, int | None]] = set()
    without_source: list[dict[str, str]] = []
    for read in reads:
        fact_name = {"fullyQualifiedName": printable(name_fact(read))}
        sources = list(read.fact.sources)
        # `USER_INPUT` is no file. It serves as a location only for a question, which has no file at all.
        if files.first is not None:
            sources = [source for source in sources if source.file != USER_INPUT]
        for source in sources:
            if (source.file, source.line) not in seen:
                seen.add((source.file, source.line))
                yield {"physicalLocation": files.physical(source), "logicalLocations": [fact_name]}
        if not sources:
            without_source.append(fact_name)
    if files.first is None:
        return
    if without_source:
        yield {"physicalLocation": files.physical(Source(files.first)), "logicalLocations": without_source}
    elif not seen:
        yield {"physicalLocation": files.physical(Source(files.first))}
