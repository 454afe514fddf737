"""Finds superseded documents, outdated pack revisions, and tables that are used beyond their scope.

A statement such as "A works on B", made about all releases of A together, does not cover the next release. `severity` is by pack.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from supportable.answer.evaluation.required_questions import can_answer
from supportable.authoring.checks.flaws import Flaw
from supportable.authoring.checks.release_gaps import required_tables
from supportable.evidence.names import name_of
from supportable.facts.assembly import assemble
from supportable.facts.conditions import InMatrix, Is, Matrix, Order, Row, walk
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Listed, Observation, Source, Value
from supportable.facts.field_names import PRODUCT, RELEASE, SYSTEM
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.facts.truth import FALSE, TRUE, Truth
from supportable.policy.engine.clauses import Clause, Pack, fields_read
from supportable.policy.engine.documents import DATES_UPDATED, Document
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.parsing.upkeep import Upkeep, source_of
from supportable.policy.tables.required_questions import RequiredQuestion, required_questions

_DAY = re.compile(r"\b\d{4}-\d{2}-\d{2}\b")
_SOURCE = Source("example")


def old_revisions(packs: Sequence[Pack], upkeep: Mapping[str, Upkeep], severity: Mapping[str, str]) -> Iterator[tuple[str, Flaw]]:
    """Yield, with its pack, a flaw for each document of which another pack has read a newer revision."""
    cited: dict[str, list[tuple[str, Pack, Document]]] = {}
    for pack in packs:
        for document in pack.documents:
            day = read_revision(document)
            if day:
                cited.setdefault(_text_of(document, upkeep.get(pack.id, Upkeep())), []).append((day, pack, document))
    for many in cited.values():
        newest, other, newer = max(many, key=lambda entry: entry[0])
        # Within a pack an older revision is cited on purpose, for what the newer one dropped.
        up_to_date = {pack.id for day, pack, _ in many if day == newest}
        for day, pack, document in many:
            if pack.id in up_to_date:
                continue
            message = f"`{document.id}` was read as of {day}; `{other.id}` cites the text of {newest} as `{newer.id}`"
            hint = "read the newer text, update the affected clauses, and set `revision`"
            place = next((clause.place for clause in pack.clauses if clause.citation.document == document.id), None)
            yield pack.id, Flaw(severity=severity[pack.id], kind="newer revision known", message=message, hint=hint, place=place)


def _text_of(document: Document, upkeep: Upkeep) -> str:
    """Return a key that identifies a document across packs: its source file, or else its address."""
    source = source_of(document, upkeep)
    if source is not None:
        return f"{source.repository}/{source.path}".casefold()
    without_scheme = re.sub(r"^https?://(www\.)?", "", document.address.casefold())
    without_language = re.sub(r"/[a-z]{2}-[a-z]{2}/", "/", without_scheme)
    return without_language.rstrip("/")


def read_revision(document: Document) -> str:
    """Return the newest full date in a document's revision or publication date, or an empty string."""
    # An import of dates reads no text, so it makes no other pack's reading old.
    revision = document.revision.partition(DATES_UPDATED)[0]
    return max(_DAY.findall(f"{revision} {document.published or ''}"), default="")


def old_packs(packs: Sequence[Pack], severity: Mapping[str, str]) -> Iterator[tuple[str, Flaw]]:
    """Yield, with its pack, a flaw for each pack with a document retrieved after the pack's revision date."""
    for pack in packs:
        read = max((document.retrieved for document in pack.documents), default="")
        if _DAY.fullmatch(pack.revision) and pack.revision < read:
            message = f"the pack has the revision {pack.revision}, but one of its documents was retrieved on {read}"
            hint = f"write `revision: {read}` or later: `policy update` uses it to find the newer pack"
            yield pack.id, Flaw(severity=severity[pack.id], kind="pack older than its documents", message=message, hint=hint)


def wide_tables(packs: Sequence[Pack], severity: Mapping[str, str]) -> Iterator[tuple[str, Flaw]]:
    """Yield, with its pack, a flaw for each table that answers for every release of a product though it names none."""
    questions = {question.id: question for question in required_questions() if RELEASE in question.requires}
    requirements = _requirements(packs)
    distinguished: set[tuple[str, Value]] = set()
    for clause, pack in requirements:
        if required_tables(clause, pack, RELEASE):
            distinguished.update((pack.issuer, product) for product in _products(clause))
    for clause, pack in requirements:
        answered = [question.id for question in questions.values() if can_answer(question, clause, pack)]
        declared = [question for question in answered if question in clause.answers]
        if declared and RELEASE not in fields_read(clause, pack.matrices):
            wide = [product for product in _products(clause) if (pack.issuer, product) in distinguished]
            if wide:
                what = f"`{clause.id}` answers `{declared[0]}` for every release of {name_of(PRODUCT, wide[0])} together"
                yield pack.id, _wide(severity[pack.id], what, "other tables distinguish the releases", clause)
        elif answered:
            for table, row, release in _wide_rows(clause, pack):
                what = f"row `{row.id}` of `{table.id}` allows {name_of(RELEASE, release)}, which neither the row nor its clause names"
                yield pack.id, _wide(severity[pack.id], what, "", clause)


def tables_without_releases(packs: Sequence[Pack], severity: Mapping[str, str]) -> Iterator[tuple[str, Flaw]]:
    """Yield, with its pack, a flaw for each operating system table that ignores a product's releases, if no other clause covers them."""
    for question in required_questions():
        if question.id == "product-on-system":
            yield from _without_releases(question, packs, severity)


def _without_releases(question: RequiredQuestion, packs: Sequence[Pack], severity: Mapping[str, str]) -> Iterator[tuple[str, Flaw]]:
    every = _requirements(packs)
    answering = [(clause, pack) for clause, pack in every if can_answer(question, clause, pack)]
    for clause, pack in every:
        if RELEASE in fields_read(clause, pack.matrices):
            continue
        others = [other for other in answering if other[0] is not clause]
        products = [product for product in _products(clause) if fits(question.when, {PRODUCT: product})]
        for table in required_tables(clause, pack, SYSTEM):
            if unanswered := _find_unanswered(products, table, others):
                product, system = unanswered
                what = f"`{table.id}` allows {system} for every release of {product} together"
                yield pack.id, _wide(severity[pack.id], what, "no other clause distinguishes the releases on that system", clause)


def _find_unanswered(products: Sequence[Value], table: Matrix, others: Sequence[tuple[Clause, Pack]]) -> tuple[str, str] | None:
    """Return the names of a product and a listed system, if no other clause applies to the product's newest release there."""
    column = table.columns.index(SYSTEM)
    systems = [system for row in table.rows if row.listed for system in _values(row.cells[column])]
    for product in products:
        for system in systems:
            made = _deployment({PRODUCT: product, RELEASE: _newest(product), SYSTEM: system})
            if not any(_scope(clause, pack, made) is TRUE for clause, pack in others):
                return name_of(PRODUCT, str(product)), name_of(SYSTEM, str(system))
    return None


def _newest(product: Value) -> str:
    return FIELDS[RELEASE].family(str(product))[-1]


def _scope(clause: Clause, pack: Pack, made: Deployment) -> Truth:
    return evaluate(clause.applies, made, {matrix.id: matrix for matrix in pack.matrices}).truth


def _wide(severity: str, what: str, why: str, clause: Clause) -> Flaw:
    hint = "list the releases that the document names; a statement about the product as a whole does not cover each release"
    message = f"{what}, and {why}" if why else what
    return Flaw(
        severity=severity, kind="table used beyond what it says", message=message, hint=hint, place=clause.place, clauses=(clause.id,)
    )


def _requirements(packs: Sequence[Pack]) -> list[tuple[Clause, Pack]]:
    found = []
    for pack in packs:
        found += [(clause, pack) for clause in pack.clauses if clause.kind == "requirement" and not clause.life_cycle]
    return found


def _products(clause: Clause) -> list[Value]:
    return list(dict.fromkeys(_names_in_scope(PRODUCT, clause)))


def _names_in_scope(field: str, clause: Clause) -> Iterator[str]:
    for test in walk(clause.applies):
        if isinstance(test, Is) and test.field == field:
            yield from (value for value in test.values if isinstance(value, str))


def _wide_rows(clause: Clause, pack: Pack) -> Iterator[tuple[Matrix, Row, str]]:
    """Yield the rows without a release that allow the product's newest release, unless the clause's scope names it."""
    in_scope = set(_names_in_scope(RELEASE, clause))
    for table in required_tables(clause, pack, RELEASE):
        column = table.columns.index(RELEASE)
        named = {value for row in table.rows for value in _values(row.cells[column])}
        newest = [family[-1] for family in FIELDS[RELEASE].families if not named.isdisjoint(family)]
        unnamed = [release for release in newest if release not in in_scope]
        for row in table.rows:
            if not row.listed or row.cells[column] is not None:
                continue
            without = table._replace(rows=tuple(other for other in table.rows if other != row))
            for release in unnamed:
                made = _deployment({**_facts(table, row), RELEASE: release})
                if _scope(clause, pack, made) is not FALSE and _allows(table, made) and not _allows(without, made):
                    yield table, row, release


def _allows(table: Matrix, made: Deployment) -> bool:
    return evaluate(InMatrix(table.id), made, {table.id: table}, made.nodes[0]).truth is TRUE


def _values(cell: object) -> tuple[Value | Absence, ...]:
    if isinstance(cell, Is):
        return cell.values
    return (cell.bound,) if isinstance(cell, Order) else ()


def _facts(table: Matrix, row: Row) -> dict[str, Value | Absence]:
    """Return facts that a row lists: of each cell the first value that it names."""
    return {column: _values(cell)[0] for column, cell in zip(table.columns, row.cells, strict=True) if _values(cell)}


def _deployment(facts: Mapping[str, Value | Absence]) -> Deployment:
    found: list[Observation | Listed] = [Listed("nodes", ("a",), _SOURCE)]
    for field, value in facts.items():
        item = "a" if FIELDS[field].listing else None
        found.append(Observation(field=field, value=value, source=_SOURCE, item=item))
    return assemble("example", found)
