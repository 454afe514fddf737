"""Requirements that fail by known facts -> what is the matter, what it leaves, and whether something that can be bought would lift it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from supportable.answer.coverage import Judged
from supportable.answer.looks import Looks
from supportable.answer.parts import LIMITED, NOT_SUPPORTED, Problem, Where
from supportable.answer.sentences import Places, reads_that_fail
from supportable.facts.conditions import Matrix, Row
from supportable.facts.dates import day_from
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, ASKED, Absent
from supportable.facts.truth import FALSE, TRUE
from supportable.facts.tuples import NamedTuple
from supportable.policy.clauses import Clause, Level, Offer, Pack, matrices_read
from supportable.policy.compile import FALSE as FAILED
from supportable.policy.evaluate import Read, evaluate
from supportable.verdict.expired_rows import endings
from supportable.verdict.explain import Explainer


class Failure(NamedTuple):
    """A requirement that fails, the level that it leaves, and the offer that would lift it; `bought` where somebody says that it was."""

    judged: Judged
    level: Level
    offer: Offer | None = None
    bought: bool = False

    @property
    def stands(self) -> bool:
        """Whether it fails whatever was bought."""
        return self.offer is None


def failures(deployment: Deployment, failed: Iterable[Judged], judged: Sequence[Judged]) -> list[Failure]:
    """Return the requirements that fail, the worst first, each with an offer that lifts it or may lift it."""
    offers = [(one, one.clause.offer) for one in judged if one.clause.offer is not None and one.code != FAILED]
    nodes = deployment.listing("nodes")
    # What is known of the nodes that were named is taken for all of them, as everywhere in the answer.
    named = deployment._replace(listings={**deployment.listings, "nodes": nodes._replace(complete=True)}) if nodes.items else deployment
    found = []
    for one in failed:
        level = one.pack.tier(one.clause.caps or "").level
        failure = Failure(one, level)
        for selling, offer in offers:
            if offer is not None and one.clause.id in offer.lifts:
                bought = evaluate(offer.bought, _without_what_includes_it(named), matrices_of(selling)).truth
                if bought is not FALSE:
                    failure = Failure(judged=one, level=level, offer=offer, bought=bought is TRUE)
        found.append(failure)
    return sorted(found, key=lambda one: (one.level, not one.judged.clause.failed))


def _without_what_includes_it(deployment: Deployment) -> Deployment:
    """Return the deployment in which a node that is said to have no extended support runs nowhere where that is free, unless stated."""
    nodes = deployment.listing("nodes")
    nowhere = dict.fromkeys(("nodes.cloud", "nodes.hypervisor"), Absent(()))
    items = tuple(
        one._replace(facts={**one.facts, **{name: fact for name, fact in nowhere.items() if name not in one.values}})
        if one.values.get("nodes.os.extended_support") is ABSENT
        else one
        for one in nodes.items
    )
    return deployment._replace(listings={**deployment.listings, "nodes": nodes._replace(items=items)})


def matrices_of(judged: Judged) -> Mapping[str, Matrix]:
    """Return the tables of a clause's pack by name."""
    return {one.id: one for one in judged.pack.matrices}


def problem_of(failure: Failure, looks: Looks) -> Problem:
    """Return a failed requirement as what is the matter here, with the way out and the vendor's own words."""
    judged = failure.judged
    clause, document = judged.clause, judged.pack.document(judged.clause.citation.document)
    reads, ended = looks.of(judged, _why_failed)
    places = Places(judged.pack.issuer, looks.deployment, reads, ended)
    words = clause.citation.words
    return Problem(
        issuer=judged.pack.issuer,
        clause=clause.id,
        status=NOT_SUPPORTED if failure.level is Level.UNSUPPORTED else LIMITED,
        text=_matter(clause, places),
        fix=places.fill(clause.fix) if clause.fix else None,
        unless=f"you bought {failure.offer.name}" if failure.offer is not None and not failure.bought else None,
        words="" if words.startswith("[") else words,
        document=f"{document.title}, {clause.citation.section}",
        address=document.address,
        where=tuple(_where(reads)),
        part_of=clause.part_of,
    )


def has_own_words(failure: Failure, looks: Looks) -> bool:
    """Return whether a failure is described by the clause's `failed` sentence, rather than by quoting the rule."""
    clause, pack = failure.judged.clause, failure.judged.pack
    return bool(clause.failed and Places(pack.issuer, looks.deployment, *looks.of(failure.judged, _why_failed)).fill(clause.failed))


def matter_of(clause: Clause, pack: Pack, deployment: Deployment) -> str:
    """Return what is the matter where a requirement fails: its own sentence for that, or the rule as not met."""
    return _matter(clause, Places(pack.issuer, deployment, *_why_failed(Judged(clause, pack, FAILED), Looks(deployment))))


def _matter(clause: Clause, places: Places) -> str:
    return (places.fill(clause.failed) if clause.failed else None) or f"Not met: {clause.says}"


def _why_failed(judged: Judged, looks: Looks) -> tuple[tuple[Read, ...], str | None]:
    """Return the facts that a failed requirement rests on, and the day on which what allowed them ended."""
    clause, pack, deployment = judged.clause, judged.pack, looks.deployment
    ended = max((one.until for one in endings(clause, pack.matrices, deployment)), default=None) or _last_of_all(clause, pack, deployment)
    return reads_that_fail(*Explainer(deployment, pack.matrices).evaluate_clause(clause)), ended


def _last_of_all(clause: Clause, pack: Pack, deployment: Deployment) -> str | None:
    """Return the last day of all rows that may be meant, where a service pack is not known; `None` where one goes on."""
    asked = set(matrices_read(clause._replace(applies=clause.requires or clause.applies)))
    items = deployment.listing("nodes").items
    days: set[str | None] = set()
    for matrix in (one for one in pack.matrices if one.id in asked):
        for row in (*matrix.rows, *matrix.ended):
            truths = [{evaluate(cell, deployment, {}, item).truth for cell in row.cells if cell is not None} for item in items or (None,)]
            if any(TRUE in one and FALSE not in one for one in truths):
                days.add(_end_of(row))
    return None if None in days else max((day for day in days if day), default=None)


def _end_of(row: Row) -> str | None:
    """Return the last day on which a row listed something; of one that rules out from a day on, the day before."""
    if row.over:
        return row.dates.until
    return day_from(row.dates.since, -1) if not row.listed and row.dates.since is not None else None


def _where(reads: Iterable[Read]) -> list[Where]:
    sources = dict.fromkeys(source for read in reads for source in read.fact.sources)
    found = (Where(None, words=one.place) if one.file == ASKED else Where(one.file, one.line) for one in sources)
    return list(dict.fromkeys(found))
