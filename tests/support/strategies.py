"""Hypothesis strategies for conditions, packs and deployments, over so few real fields that they often interact."""

from hypothesis import strategies as st

from supportable.errors import Place
from supportable.facts.conditions import (
    OPERATORS,
    PARITIES,
    All,
    Always,
    Any,
    Count,
    Every,
    InMatrix,
    Is,
    Matrix,
    Not,
    Order,
    Present,
    Row,
    Same,
    Some,
)
from supportable.facts.dates import ValidityPeriod
from supportable.facts.deployment import Item, Listing, deployment_of, values_of
from supportable.facts.fact import ABSENT, Absent, Known, Source, Unknown
from supportable.facts.fields import FIELDS
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Citation, Clause, Level, Pack, Tier
from supportable.policy.engine.documents import Document

VALUES = {
    "workload.release": ["5.5", "2003", "2007", "2019"],
    "workload.service_pack": [0, 1, 2, 3],
    "workload.build": ["15.1.2375.7", "15.01.2375.007", "15.2", "8"],
    "cluster.service": ["mscs", "veritas-cluster-server", "pacemaker"],
    "cluster.geographically_dispersed": [True, False],
    "cluster.name": ["a", "b"],
    "nodes.os.release": ["windows-2000", "windows-server-2003", "windows-server-2008", "rhel-8"],
    "nodes.os.edition": ["enterprise", "datacenter"],
    "nodes.workload_build": ["15.1.2375.7", "15.01.2375.007", "15.2"],
    "contracts.until": ["2020-01-01", "2021-06-30"],
}
TOP = [name for name in VALUES if FIELDS[name].listing is None]
SOURCE = Source("sample.yaml", 1)
UNLISTED = ["made-up", ""]
"""Names that no field lists: mappings and deployment files refuse them, a column that an engine reads can hold them."""


def of_listing(listing: str | None) -> list[str]:
    """The fields that a condition may read there: those of the whole deployment, and those of the listing."""
    return TOP + [name for name in VALUES if listing is not None and FIELDS[name].listing == listing]


class Choices:
    """Decisions that are read from bytes, one byte each.

    Hypothesis draws all bytes at once, which costs a tenth of drawing each part of a pack, and shrinks them towards zero: so the
    first option is always the simplest. When the bytes are used up, every decision is the first option.
    """

    def __init__(self, data: bytes) -> None:
        self._bytes = iter(data)

    def of(self, options):
        """One of the options."""
        return options[next(self._bytes, 0) % len(options)]

    def some(self, options, most: int) -> tuple:
        """From one to `most` different options."""
        return tuple(dict.fromkeys(self.of(options) for _ in range(self.of(range(1, most + 1)))))


def chosen(make, size: int, *arguments):
    """Return a strategy for the values that `make` builds from `size` decisions."""
    return st.binary(min_size=size, max_size=size).map(lambda data: make(Choices(data), *arguments))


def _fact(choose: Choices, name: str, unlisted: bool = False):
    odd = UNLISTED if unlisted and FIELDS[name].kind == "name" else []
    known = Known(choose.of([*VALUES[name], *odd]), (SOURCE,))
    return choose.of([known, known, Unknown("not looked at"), *([Absent((SOURCE,))] if FIELDS[name].none_is is None else [])])


def _facts(choose: Choices, listing: str | None, unlisted: bool) -> dict:
    names = [name for name in VALUES if FIELDS[name].listing == listing]
    return {name: _fact(choose, name, unlisted) for name in names if choose.of([False, True])}


def _deployment(choose: Choices, unlisted: bool):
    top, listings = _facts(choose, None, unlisted), {}
    for listing in choose.of([(), ("nodes",), ("contracts",), ("nodes", "contracts"), ("contracts", "nodes")]):
        own = [_facts(choose, listing, unlisted) for _ in range(choose.of(range(4)))]
        items = tuple(Item(f"{listing}-{number}", facts, values_of(facts)) for number, facts in enumerate(own))
        listings[listing] = Listing(items, choose.of([False, True]))
    return deployment_of("generated", top, listings)


def deployments(unlisted: bool = False):
    """Generate a deployment; with `unlisted`, it may have values that their field does not list."""
    return chosen(_deployment, 80, unlisted)


def _atom(choose: Choices, name: str):
    form = choose.of([Is, Present, *([Order] if FIELDS[name].comparable else [])])
    if form is Is:
        return Is(name, choose.some([*VALUES[name], ABSENT] if FIELDS[name].none_is is None else VALUES[name], 3))
    return Present(name) if form is Present else Order(name, choose.of(OPERATORS), choose.of(VALUES[name]))


def _leaf(choose: Choices, listing: str | None):
    forms = ["atom", "atom", "atom", Always, *([InMatrix] if listing != "contracts" else [])]
    form = choose.of(forms + ([Same, Count, Every, Every, Some, Some] if listing is None else []))
    if form == "atom":
        return _atom(choose, choose.of(of_listing(listing)))
    if form is Always:
        return Always(choose.of([Truth.TRUE, Truth.FALSE]))
    if form is InMatrix:
        return InMatrix(choose.of(["top", "of-nodes"]) if listing else "top")
    if form is Same:
        return Same(choose.of(["nodes.os.release", "nodes.workload_build"]))
    inner = choose.of(["nodes", "contracts"])
    if form is Count:
        operator = choose.of((*OPERATORS, *PARITIES))
        return Count(inner, operator, choose.of(range(4)) if operator in OPERATORS else 0)
    return Some(inner, _condition(choose, inner)) if form is Some else Every(inner, _condition(choose, inner), choose.of(list(Truth)))


def _condition(choose: Choices, listing: str | None = None, depth: int = 4):
    form = choose.of([None, None, None, Not, All, Any]) if depth else None
    if form is None:
        return _leaf(choose, listing)
    if form is Not:
        return Not(_condition(choose, listing, depth - 1))
    return form(tuple(_condition(choose, listing, depth - 1) for _ in range(choose.of(range(1, 4)))))


def conditions():
    """Generate a condition of any form, which may refer to the tables in `MATRICES`."""
    return chosen(_condition, 128)


def _cell(choose: Choices, column: str):
    form = choose.of([None, Is, *([Order] if FIELDS[column].comparable else [])])
    if form is Order:
        return Order(column, choose.of(["at_least", "below"]), choose.of(VALUES[column]))
    return form and Is(column, choose.some(VALUES[column], 2))


def _matrix(choose: Choices, name: str, columns: tuple[str, ...]) -> Matrix:
    rows = tuple(
        Row(f"{name}-{number}", tuple(_cell(choose, column) for column in columns), choose.of([False, True]))
        for number in range(choose.of(range(5)))
    )
    return Matrix(name, columns, rows, choose.of(list(Truth)))


def _matrices(choose: Choices) -> tuple[Matrix, Matrix]:
    top = _matrix(choose, "top", ("workload.release", "workload.service_pack"))
    return top, _matrix(choose, "of-nodes", ("workload.release", "nodes.os.release", "nodes.os.edition"))


MATRICES = chosen(_matrices, 96)

TIERS = (
    Tier("best", "best", Level.FULL, ""),
    Tier("middle", "middle", Level.LIMITED, ""),
    Tier("other", "other", Level.LIMITED, ""),
    Tier("worst", "worst", Level.UNSUPPORTED, ""),
)
DOCUMENT = Document("D1", "sample", "", "1", None, None, None, None, "2026-01-01", "full", "")


def clause(number: int, kind: str, applies, requires, caps: str | None) -> Clause:
    judged = kind in ("requirement", "recommendation")
    return Clause(
        f"d1.c{number}",
        kind,
        applies,
        requires if judged else None,
        caps if kind == "requirement" else None,
        "",
        "",
        Citation("D1", "1", "w"),
        "full",
        Place("p", 1),
    )


def _pack(choose: Choices) -> Pack:
    matrices = _matrices(choose)
    kinds = ["requirement", "requirement", "requirement", "recommendation", "statement"]
    clauses = tuple(
        clause(number, choose.of(kinds), _condition(choose), _condition(choose), choose.of(["middle", "other", "worst"]))
        for number in range(choose.of(range(1, 5)))
    )
    return Pack("generated", "issuer", "sample", "1", TIERS, (DOCUMENT,), clauses, matrices)


def packs():
    """A pack of one to four clauses and two tables."""
    return chosen(_pack, 384)


def _completion(choose: Choices, deployment):
    top = dict(deployment.facts)
    for name in TOP:
        if isinstance(deployment.fact(name), Unknown) and choose.of([False, True]):
            top[name] = _fact(choose, name)
    listings = {}
    for listing in ("nodes", "contracts"):
        found = deployment.listing(listing)
        fields = [name for name in VALUES if FIELDS[name].listing == listing]
        items = []
        for item in found.items:
            own = {name: item.fact(name) if not isinstance(item.fact(name), Unknown) else _fact(choose, name) for name in fields}
            items.append(Item(item.name, own, values_of(own)))
        if not found.complete:
            for number in range(choose.of(range(3))):
                own = {name: _fact(choose, name) for name in fields}
                items.append(Item(f"{listing}-new-{number}", own, values_of(own)))
        listings[listing] = Listing(tuple(items), found.complete or choose.of([False, True]))
    return deployment_of(deployment.name, top, listings)


def completions(deployment):
    """The deployment with some of its unknown facts made known or absent, and perhaps its lists complete."""
    return chosen(_completion, 80, deployment)


DAYS = ("2020-01-01", "2021-06-30", "2022-02-28", "2024-12-31")


def _dates(choose: Choices) -> ValidityPeriod:
    found = [choose.of([None] * len(DAYS) + list(DAYS)) for _ in range(4)]
    return ValidityPeriod(*sorted(found[:2]), *sorted(found[2:])) if None not in found else ValidityPeriod(*found)


def dates():
    """The four dates of a row, of which each is missing half of the time."""
    return chosen(_dates, 4)


def _dated_pack(choose: Choices) -> Pack:
    pack, document = _pack(choose), _dates(choose)
    rows = lambda matrix: tuple(row._replace(dates=_dates(choose)) for row in matrix.rows)  # noqa: E731
    return pack._replace(
        clauses=tuple(clause._replace(dates=_dates(choose)._replace(published=None, withdrawn=None)) for clause in pack.clauses),
        matrices=tuple(matrix._replace(rows=rows(matrix)) for matrix in pack.matrices),
        documents=(DOCUMENT._replace(published=document.published, effective_from=document.since, effective_until=document.until),),
    )


def dated_packs():
    """A generated pack of which some clauses, rows of tables and the document carry dates."""
    return chosen(_dated_pack, 448)
