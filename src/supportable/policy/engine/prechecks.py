"""Builds the prechecks of packs: a few conditions that show, without loading a pack, that none of its clauses applies.

The conditions of all packs are compiled together, so shared ones are evaluated once. A precheck can only prove that no clause applies,
never that one does.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from supportable.facts.conditions import All, Condition, InMatrix, conjuncts, walk
from supportable.facts.deployment import Deployment
from supportable.facts.instances import leave_application_open
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.engine.compile import NOT_APPLICABLE, Compiled, Listings, Outcomes, SkippedPack, compile_pack, listings_of


class Precheck(NamedTuple):
    """A pack without its clauses, with their number, their documents, and the index range of its conditions.

    The range is `None` if a clause may apply to anything, so that the pack cannot be skipped.
    """

    pack: Pack
    clause_count: int
    documents: tuple[str, ...]
    condition_range: tuple[int, int] | None
    read_on: str = ""


class PackPrechecks(NamedTuple):
    """The prechecks of packs in order, and their compiled conditions."""

    packs: tuple[Precheck, ...]
    conditions: Compiled

    def find_skippable(self, values: Mapping[str, Any], listings: Listings) -> list[bool]:
        """Return for each pack whether it is certain that none of its clauses applies."""
        codes = self.conditions.run(values, listings).outcomes
        ranges = (precheck.condition_range for precheck in self.packs)
        return [span is not None and all(code == NOT_APPLICABLE for code in codes[slice(*span)]) for span in ranges]

    def make_placeholder(self, number: int, open_pack: Callable[[], Compiled]) -> Compiled:
        """Return a placeholder for a pack that is not loaded."""
        precheck = self.packs[number]
        skipped = SkippedPack(precheck.clause_count, precheck.documents, open_pack, precheck.read_on, self.find_skippable, number)
        return self.conditions._replace(pack=precheck.pack, run=_no_outcomes, skipped=skipped)


def facts_for_selection(deployment: Deployment) -> tuple[Mapping[str, Any], Listings]:
    """Return the facts that decide which packs may apply."""
    deployment = leave_application_open(deployment)
    return deployment.values, listings_of(deployment)


def load_newly_relevant(packs: Iterable[Compiled], deployment: Deployment) -> list[Compiled]:
    """Return the packs that were selected for one deployment, after loading those that may apply to another."""
    selected = []
    can_skip: Sequence[bool] = ()
    for compiled in packs:
        skipped = compiled.skipped
        if skipped is None or skipped.find_skippable is None:
            selected.append(compiled)
            continue
        can_skip = can_skip or skipped.find_skippable(*facts_for_selection(deployment))
        selected.append(compiled if can_skip[skipped.number] else skipped.open())
    return selected


def last_read_day(pack: Pack) -> str:
    """Return the last day on which a document of the pack was read or confirmed. Imported life-cycle dates do not count."""
    if pack.life_cycle and any(document.current_on for document in pack.documents):
        return ""
    return max((max(document.retrieved, document.current_on) for document in pack.documents), default="")


def _no_outcomes(_values: Mapping[str, Any], _listings: Listings) -> Outcomes:
    return Outcomes(outcomes=[], applies=False, best=0, worst=0, worst_literal=0)


def build_prechecks(packs: Sequence[Pack]) -> PackPrechecks:
    """Return the prechecks of packs."""
    clauses: list[Clause] = []
    prechecks = []
    for pack in packs:
        begin = len(clauses)
        clauses += _make_precheck_clauses(pack)
        emptied = pack._replace(documents=(), clauses=(), matrices=(), matrix_citations=(), row_sentences=(), no_rules=(), topic_rules=())
        emptied = emptied._replace(rewritten=(), tested=frozenset(), release_pages=())
        documents = tuple(dict.fromkeys(clause.citation.document for clause in pack.clauses))
        may_be_skipped = len(clauses) > begin or not pack.clauses
        index_range = (begin, len(clauses)) if may_be_skipped else None
        prechecks.append(Precheck(emptied, len(pack.clauses), documents, index_range, last_read_day(pack)))
    empty = Pack(id="heads", issuer="", subject="", revision="", tiers=(), documents=(), clauses=())
    # Only the function is needed; its clauses would be most of what each run loads.
    return PackPrechecks(tuple(prechecks), compile_pack(empty._replace(clauses=tuple(clauses)))._replace(pack=empty))


def _make_precheck_clauses(pack: Pack) -> Iterator[Clause]:
    """Yield clauses that apply wherever a clause of the pack does; none where one may apply to anything."""
    scopes: dict[frozenset[Condition], tuple[Condition, ...]] = {}
    for clause in pack.clauses:
        # Dropping parts of a conjunction is safe: the rest is FALSE only if the whole is.
        parts = tuple(part for part in conjuncts(clause.applies) if _needs_no_table(part))
        if not parts:
            return
        scopes.setdefault(frozenset(parts), parts)
    # A clause with a superset of another's conditions adds nothing.
    minimal_scopes: Iterable[Condition] = [All(parts) for scope, parts in scopes.items() if not any(other < scope for other in scopes)]
    for condition, clause in zip(minimal_scopes, pack.clauses, strict=False):
        yield clause._replace(kind="statement", applies=condition, requires=None, caps=None)


def _needs_no_table(condition: Condition) -> bool:
    return not any(isinstance(part, InMatrix) for part in walk(condition))
