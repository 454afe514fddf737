"""Gives a second end date while it is not known whether the nodes run an edition that includes extended support."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.caveats import PossibleEdition
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import find_last_listed, name_dated_release
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import describe_failure, matrices_of
from supportable.facts.conditions import Is
from supportable.facts.deployment import Deployment, Listing
from supportable.facts.fact import Absence, Value, fact_for
from supportable.facts.field_names import NODES, OS_EDITION, OS_EXTENDED_SUPPORT
from supportable.facts.scopes import atoms_of
from supportable.formatting.words import day_in_words
from supportable.policy.engine.clauses import Offer, Pack
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE
from supportable.policy.engine.life_cycle_rules import life_cycle_parts


class _Edition(NamedTuple):
    """An edition, and the offer that it includes."""

    value: Value | Absence
    offer: Offer


class _End(NamedTuple):
    """The last day of support of a release, with its name."""

    day: str
    name: str


def find_possible_editions(context: RuleContext, problems: Sequence[Problem], bought: Sequence[str]) -> tuple[PossibleEdition, ...]:
    """Return the editions that the nodes may run, and whose offer is not among those `bought`."""
    stated_editions = {node.values.get(OS_EDITION) for node in context.known.nodes}
    possible_editions = []
    for compiled in context.packs:
        for edition in compiled.cached_result(_list_editions_with_offer):
            if stated_editions - {edition.value} == {None} and edition.offer.name not in bought:
                possible_editions.append(_try_edition(edition, context, problems))
    return tuple(filter(None, possible_editions))


def name_lifting_edition(problem: Problem, editions: Sequence[PossibleEdition]) -> Problem:
    """Return the problem with the edition that would lift it in its `unless`."""
    for edition in editions:
        if problem.unless and problem.clause in edition.lifts:
            purchase = f"you bought {edition.offer} or " if edition.offer else ""
            return problem._replace(unless=f"{purchase}it is {edition.name} (supported until {day_in_words(edition.until)})")
    return problem


def _list_editions_with_offer(pack: Pack) -> list[_Edition]:
    editions = []
    for offer in (clause.offer for clause in pack.clauses if clause.offer is not None):
        for atom in atoms_of(offer.bought):
            if isinstance(atom, Is) and atom.field == OS_EDITION:
                editions += [_Edition(value, offer) for value in atom.values]
    return editions


def _try_edition(edition: _Edition, context: RuleContext, problems: Sequence[Problem]) -> PossibleEdition | None:
    with_edition = context.known.with_facts({OS_EDITION: fact_for(edition.value)})
    edition_rules = [(rule, node) for rule, node in _rules_by_node(with_edition, context) if rule.dated_edition == OS_EDITION]
    for rule, node in edition_rules:
        if rule.code == CODE_FALSE:
            return PossibleEdition(ended=describe_failure(rule.clause, rule.pack, node))
    ends = _list_ends(edition_rules)
    if not ends:
        return None
    end, offer = ends[0], edition.offer
    lifted_clauses = tuple(problem.clause for problem in problems if problem.unless and problem.clause in offer.lifts)
    if lifted_clauses:
        may_be_bought = any(OS_EXTENDED_SUPPORT not in node.values for node in context.known.nodes)
        return PossibleEdition(end.name, end.day, lifts=lifted_clauses, offer=offer.name if may_be_bought else "")
    release_rules = [(rule, node) for rule, node in _rules_by_node(context.known, context) if rule.clause.id in offer.lifts]
    regular_end = min(_list_ends(release_rules), default=_End(day="", name=""))
    return PossibleEdition(end.name, end.day, plain_name=regular_end.name, plain_until=regular_end.day)


def _rules_by_node(deployment: Deployment, context: RuleContext) -> Iterator[tuple[ClauseOutcome, Deployment]]:
    """Yield the outcomes of the life cycles for each node alone, with the deployment of that node."""
    life_cycles = context._replace(packs=life_cycle_parts(context.packs))
    for node in deployment.nodes:
        single_node = deployment.with_listing(NODES, Listing((node,), complete=True))
        yield from ((rule, single_node) for rule in life_cycles.run(single_node))


def _list_ends(rules: Iterable[tuple[ClauseOutcome, Deployment]]) -> list[_End]:
    """Return the ends of the rules that pass, the earliest first."""
    ends = []
    for rule, node in rules:
        if rule.code == CODE_TRUE and (last_listed := find_last_listed(rule.clause, matrices_of(rule), node)):
            ends.append(_End(last_listed.day, name_dated_release(rule, node)))
    return sorted(ends)
