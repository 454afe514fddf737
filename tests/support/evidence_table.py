"""Tabulates each bundle of real evidence for review by a specialist: what was read, and each issuer's verdict.

The distinct answers come first, numbered, and then the bundles. Bundles with the same facts are grouped, with their differences (names,
versions, texts) beside each path. A file that no reader recognises also counts as a bundle, and its row gives the reason.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path
from textwrap import wrap
from typing import NamedTuple

from deciding_once import Searches
from shipped import CACHE
from supportable.answer.judgement import Judgement
from supportable.checking.check import check
from supportable.facts.deployment import Listing
from supportable.facts.fact import Absent, Fact, Known
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.report.content import list_failing_facts
from supportable.verdict.judge import Verdict

DAY = "2026-11-25"
_WIDTH = 140
_OWN_KINDS = ("text", "version", "date")
"""Facts of these kinds stand beside the path, because they differ where the answer does not."""
_DECIDING_MAX = 6
_SEARCHES = Searches()


class _Part(NamedTuple):
    """The evidence folders of one table, and the subfolders that each count as a single deployment."""

    folders: tuple[str, ...]
    together: tuple[str, ...]


PARTS = {
    "linux": _Part(
        ("pacemaker", "crmsh", "trento-agent", "insights-core"),
        ("crmsh/crm-report-sles15sp1", "trento-agent/discovery/cluster"),
    ),
    "windows": _Part(
        ("css-exchange", "facterdb", "ansible-cmdb", "expresscluster"),
        ("css-exchange/datacollection-E16",),
    ),
}


class _Row(NamedTuple):
    """One bundle: its path, its unique facts, the facts that it may share with others, and the answer."""

    path: str
    own: str
    facts: tuple[str, ...]
    answer: tuple[str, ...]


def checked_bundles(evidence: Path, folders: tuple[str, ...], together: tuple[str, ...]) -> dict[str, Judgement]:
    """Check all bundles below `folders`. Each path in `together` is one bundle, and so is every other file."""
    paths = bundles_of(evidence, folders, together)
    return {path: check([evidence / path], as_of=DAY, known=DAY, cache=CACHE) for path in paths}


def table(judgements: Mapping[str, Judgement]) -> str:
    """Return the table of some bundles, given by path."""
    rows = [_row(path, judgement) for path, judgement in judgements.items()]
    answers = {answer: number for number, answer in enumerate(dict.fromkeys(row.answer for row in rows), 1)}
    groups: dict[tuple[tuple[str, ...], int], list[_Row]] = {}
    for row in rows:
        groups.setdefault((row.facts, answers[row.answer]), []).append(row)
    lines = [f"{len(rows)} bundles, judged for {DAY} by what was published until {DAY}"]
    for answer, number in answers.items():
        lines += ["", f"Answer {number}, to {_counted(sum(row.answer == answer for row in rows), 'bundle')}"]
        lines += [piece for line in answer for piece in _wrapped(line, 2)]
    for (facts, number), alike in groups.items():
        lines += ["", f"{_counted(len(alike), 'bundle')}, answer {number}"]
        lines += [piece for row in alike for piece in _wrapped(f"{row.path}: {row.own}" if row.own else row.path, 2)]
        lines += [piece for line in facts for piece in _wrapped(line, 4)]
    return "\n".join(lines) + "\n"


def bundles_of(evidence: Path, folders: tuple[str, ...], together: tuple[str, ...]) -> list[str]:
    """Return the paths of the bundles below `folders`."""
    return sorted(bundle for folder in folders for bundle in _bundles(evidence, folder, together))


def _bundles(evidence: Path, folder: str, together: tuple[str, ...]) -> Iterator[str]:
    yield from (bundle for bundle in together if bundle.startswith(f"{folder}/"))
    for file in (evidence / folder).rglob("*"):
        path = file.relative_to(evidence).as_posix()
        if file.is_file() and file.name != "SOURCES.md" and not path.startswith(tuple(f"{bundle}/" for bundle in together)):
            yield path


def _row(path: str, judgement: Judgement) -> _Row:
    deployment = judgement.deployment
    listings = [name for name in LISTINGS if deployment.listing(name).items or deployment.listing(name).sources]
    own = [*_values(deployment.facts, own=True), *(_named(name, deployment.listing(name)) for name in listings)]
    return _Row(path, "; ".join(own), tuple(_shared_lines(path, judgement, listings)), tuple(_answers(judgement)))


def _shared_lines(path: str, judgement: Judgement, listings: list[str]) -> Iterator[str]:
    """Yield the readers used, the unread files, and the facts that other bundles may share, with one line per subject."""
    readers = sorted({reader for _, reader in judgement.read})
    if readers or judgement.empty:
        yield f"read by {', '.join(readers)}" if readers else "nothing is read"
    unread: dict[str, list[str]] = {}
    for skipped in judgement.unread:
        unread.setdefault(skipped.reason, []).append(skipped.file.partition("/")[2])
    for reason, files in unread.items():
        name = "" if files == [""] or path.endswith(tuple(files)) else f" {', '.join(files)}"
        yield f"{'not read' if readers or judgement.empty else 'read in part'}{name}: {reason}"
    deployment = judgement.deployment
    about: dict[str, list[str]] = {}
    for value in _values(deployment.facts, own=False):
        about.setdefault(value.partition(".")[0], []).append(value.partition(".")[2])
    yield from (f"{thing}: {'; '.join(values)}" for thing, values in about.items())
    for name in listings:
        yield from _listed(name, deployment.listing(name))
    if deployment.unattributed:
        yield "of a machine that is not named: " + ", ".join(sorted({observation.field for observation in deployment.unattributed}))


def _values(facts: Mapping[str, Fact], *, own: bool) -> list[str]:
    """Return either the facts unique to a bundle or those that it may share with others, in catalogue order."""
    return [
        f"{name} {_shown(fact)}"
        for name in FIELDS
        if (fact := facts.get(name)) is not None and (isinstance(fact, Known) and FIELDS[name].kind in _OWN_KINDS) is own
    ]


def _shown(fact: Fact) -> str:
    if isinstance(fact, Known):
        return {True: "yes", False: "no"}[fact.value] if isinstance(fact.value, bool) else str(fact.value)
    return "none" if isinstance(fact, Absent) else f"unknown, {fact.reason}"


def _named(name: str, listing: Listing) -> str:
    return f"{name}: " + ", ".join(item.name + _bracketed(_values(item.facts, own=True)) for item in listing.items)


def _bracketed(told: list[str]) -> str:
    return f" ({'; '.join(told)})" if told else ""


def _listed(name: str, listing: Listing) -> Iterator[str]:
    """Yield how many items there are, and each distinct set of facts about them that others may share."""
    state = "all of them" if listing.complete else "perhaps not all" + (f": {listing.reason}" if listing.disputed else "")
    yield f"{name}: {len(listing.items)}, {state}"
    counts: dict[tuple[str, ...], int] = {}
    for item in listing.items:
        told = tuple(value.removeprefix(f"{name}.") for value in _values(item.facts, own=False))
        counts[told] = counts.get(told, 0) + 1
    for told, count in counts.items():
        if told:
            yield f"  {'each' if count == len(listing.items) else count}: {'; '.join(told)}"


def _answers(judgement: Judgement) -> Iterator[str]:
    """Yield each issuer's verdict. Issuers whose documents may not apply share one line per range of levels."""
    speaking = [verdict for verdict in judgement.verdicts if verdict.applies]
    if judgement.empty:
        yield "nothing to judge"
        return
    if not speaking:
        yield "no document applies"
    for verdict in speaking:
        if verdict.surely_applies:
            yield from _answer(verdict)
    perhaps: dict[str, list[str]] = {}
    for verdict in speaking:
        if not verdict.surely_applies:
            perhaps.setdefault(_ends(verdict), []).append(verdict.issuer)
    for ends, issuers in perhaps.items():
        yield f"may apply, {ends}: {', '.join(issuers)}"
    for verdict in speaking:
        failing = [finding.clause.id for finding in verdict.open if list_failing_facts(finding)]
        if failing:
            yield f"  {verdict.issuer}, fails where it applies: {', '.join(failing)}"


def _answer(verdict: Verdict) -> Iterator[str]:
    """Yield the level or its range, the failed and passed clauses, the number of unknown ones, and the next facts to find."""
    if verdict.level is not None:
        yield f"{verdict.issuer}: {verdict.level.name.lower()} ({verdict.label})"
    else:
        yield f"{verdict.issuer}: undecided, {_ends(verdict)}"
    if verdict.failed:
        yield f"  fails: {', '.join(finding.clause.id for finding in verdict.failed)}"
    holds = [finding.clause.id for finding in verdict.findings if finding.clause.kind == "requirement" and finding.outcome == "true"]
    if holds:
        yield f"  holds: {', '.join(holds)}"
    if verdict.open:
        yield f"  unknown: {_counted(len(verdict.open), 'requirement')}"
    if not verdict.decided:
        fields = list(dict.fromkeys(field for field, _ in _SEARCHES.slots(verdict)))
        more = f" and {len(fields) - _DECIDING_MAX} more" if len(fields) > _DECIDING_MAX else ""
        yield f"  to look at next: {', '.join(fields[:_DECIDING_MAX])}{more}"


def _ends(verdict: Verdict) -> str:
    return " to ".join(level.name.lower() for level in (verdict.worst, verdict.best) if level is not None)


def _counted(count: int, what: str) -> str:
    return f"{count} {what}{'s' * (count != 1)}"


def _wrapped(text: str, indent: int) -> list[str]:
    first = indent + len(text) - len(text.lstrip())
    return wrap(
        text.strip(),
        _WIDTH,
        initial_indent=" " * first,
        subsequent_indent=" " * (first + 2),
        break_long_words=False,
        break_on_hyphens=False,
    )
