"""Combines the decisions on several systems, given by name, in one of two ways.

With `one_of`, the user has one of them, and only the rows and dates that all share are true of it.
With `all_of`, the user has all of them: each keeps its rows and dates, and the worst decides.

If one system is supported and another has limited support, `one_of` is "open" and compares them, and `all_of` is "limited".
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping, Sequence
from itertools import chain
from typing import TypeVar

from supportable.answer.answer import TypedWords
from supportable.answer.caveats import Caveats
from supportable.answer.decision import Comparison, Decision, Details
from supportable.answer.parts import Assumption
from supportable.answer.points import Worst
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SEVERAL, SUPPORTED
from supportable.facts.dates import NO_DATE
from supportable.policy.tables.defaults import TRAPS_MAX

REFUSED = frozenset({LIMITED, NOT_SUPPORTED})

_WORST_FIRST = (NOT_SUPPORTED, LIMITED, NOT_COVERED, OPEN, SUPPORTED)
_WORST_ROW_FIRST = (RowStatus.NOT_SUPPORTED, RowStatus.LIMITED, RowStatus.OPEN, RowStatus.NOT_CHECKED, RowStatus.SUPPORTED)

Item = TypeVar("Item", bound=Hashable)


def one_of(by_name: Mapping[str, Decision]) -> Decision:
    """Return what can be said without knowing which system is meant. Where they differ, the decision compares them."""
    decisions = list(by_name.values())
    whole = keep_shared(_join(decisions), decisions)
    if _agree(decisions):
        return whole._replace(leading_problems=_list_shared_problems(decisions))
    statuses = {decision.status for decision in decisions}
    if statuses == REFUSED:
        # A problem that ends all support for only some of them must not lead.
        limited = next(decision for decision in decisions if decision.status == LIMITED)
        whole = whole._replace(status=LIMITED, leading_problems=_list_shared_problems([limited]))
    elif len(statuses) > 1 or statuses == {NOT_COVERED}:
        whole = whole._replace(status=OPEN, expiry=None)
    return _compare(whole, by_name)


def keep_shared(decision: Decision, candidates: Sequence[Decision]) -> Decision:
    """Return a decision that stands for any one of the candidates, with only the rows and ends that all have."""
    rows, ends = decision.stack, decision.ends
    for candidate in candidates:
        its_rows = {_identify_result(row) for row in candidate.stack}
        its_ends = {(end.day, end.kind, end.product) for end in candidate.ends}
        rows = tuple(row for row in rows if _identify_result(row) in its_rows)
        ends = tuple(end for end in ends if (end.day, end.kind, end.product) in its_ends)
    expiry = ends[0] if ends and decision.expiry else None
    return decision._replace(stack=rows, ends=ends, expiry=expiry, assumed=_keep_release_choice(decision, candidates), about=SEVERAL)


def _keep_release_choice(decision: Decision, candidates: Sequence[Decision]) -> tuple[Assumption, ...]:
    """Return the decision's assumptions. If an ended release of the application fits any candidate, its condition is among them."""
    if decision.status != SUPPORTED or any(entry.is_release_choice for entry in decision.assumed):
        return decision.assumed
    for candidate in candidates:
        for entry in candidate.assumed:
            if entry.is_release_choice:
                return (entry, *decision.assumed)
    return decision.assumed


def all_of(by_name: Mapping[str, Decision]) -> Decision:
    """Return the decision of the worst system, with the rows, problems and ends of all. It names the worst unless all agree."""
    decisions = sorted(by_name.values(), key=rank)
    worst = decisions[0]
    ends = sorted(_unite(decision.ends for decision in decisions), key=lambda end: end.day)
    expiries = [decision.expiry for decision in decisions if decision.expiry]
    whole = _join(decisions)._replace(
        stack=_unite_rows(decisions),
        ends=tuple(ends),
        expiry=min(expiries, key=lambda end: end.day, default=None),
        next_steps=_unite(decision.next_steps for decision in decisions),
    )
    if worst.status == NOT_SUPPORTED:
        # Nothing can change the status any more.
        whole = whole._replace(assumed=(), expiry=None)
    elif worst.apart_from_limits:
        apart = {name: decision.apart_from_limits or decision for name, decision in by_name.items()}
        whole = whole._replace(apart_from_limits=all_of(apart))
    elif worst.depends_on_purchase:
        whole = whole._replace(expiry=None)

    deciding = tuple(name for name, decision in by_name.items() if rank(decision) == rank(worst))
    if len(deciding) < len(by_name):
        return whole._replace(point=Worst(deciding), supporting=(), leading_problems=_list_shared_problems([worst]))
    return whole if _agree(decisions) else _compare(whole, by_name)


def rank(decision: Decision) -> tuple[bool, int]:
    """Return a key that sorts the worst decision first."""
    return not decision.needs_action, _WORST_FIRST.index(decision.status)


def _agree(decisions: Sequence[Decision]) -> bool:
    """Return whether all have the same status for the same reason."""
    first, *others = map(_identify_reason, decisions)
    return all(other == first for other in others)


def _list_shared_problems(decisions: Sequence[Decision]) -> tuple[str, ...]:
    shared = [problem.text for problem in decisions[0].findings]
    for decision in decisions[1:]:
        its_texts = {problem.text for problem in decision.findings}
        shared = [text for text in shared if text in its_texts]
    return tuple(shared)


def _identify_reason(decision: Decision) -> tuple[object, ...]:
    """Return a value that is equal for decisions with the same status and the same leading reason."""
    if isinstance(decision.point, Comparison):
        return decision.status, [(name, candidate.status) for name, candidate in decision.point.candidates]
    if decision.point is not None or decision.status == SUPPORTED:
        return decision.status, decision.point
    if decision.findings:
        first = decision.findings[0]
        return decision.status, first.issuer, first.text, first.unless
    if decision.status == NOT_COVERED:
        return decision.status, decision.newer, decision.unchecked, decision.gaps
    return decision.status, [question.fields for question in decision.questions[:1]], decision.waiting_rule


def _compare(whole: Decision, by_name: Mapping[str, Decision]) -> Decision:
    """Return the decision as a comparison, without the remarks that are true only of the first system."""
    comparison = Comparison(tuple(by_name.items()))
    return whole._replace(point=comparison, caveats=Caveats(), waiting_rule="")


def _identify_result(row: StackRow) -> Hashable:
    return row.layer, row.product, row.nodes, row.status, row.until, row.ended


def _unite_rows(decisions: Sequence[Decision]) -> tuple[StackRow, ...]:
    """Return the worst row of each product, from the application down."""
    by_product: dict[Hashable, list[StackRow]] = {}
    for decision in decisions:
        for row in decision.stack:
            by_product.setdefault((row.layer, row.product, row.nodes), []).append(row)
    rows = [min(alike, key=_rank_row) for alike in by_product.values()]
    return tuple(sorted(rows, key=lambda row: list(Layer).index(row.layer)))


def _unite_assumptions(decisions: Sequence[Decision]) -> tuple[Assumption, ...]:
    """Return each assumption once, with the first of its examples."""
    united: dict[Assumption, Assumption] = {}
    for assumption in chain.from_iterable(decision.assumed for decision in decisions):
        united.setdefault(assumption._replace(example=None), assumption)
    return tuple(united.values())


def _rank_row(row: StackRow) -> tuple[int, str]:
    return _WORST_ROW_FIRST.index(row.status), row.until or NO_DATE


def _join(decisions: Sequence[Decision]) -> Decision:
    """Return the first decision with the problems, passed checks, assumptions and gaps of all."""
    return decisions[0]._replace(
        about=SEVERAL,
        involved=_unite(decision.involved for decision in decisions),
        supporting=_unite(decision.supporting for decision in decisions),
        findings=_unite(decision.findings for decision in decisions),
        forbidden_elsewhere=_unite(decision.forbidden_elsewhere for decision in decisions),
        fine=_unite(decision.fine for decision in decisions),
        assumed=_unite_assumptions(decisions),
        gaps=_unite(decision.gaps for decision in decisions),
        unchecked=_unite(decision.unchecked for decision in decisions),
        lost=_unite(decision.lost for decision in decisions),
        doubts=_unite(decision.doubts for decision in decisions),
        caveats=decisions[0].caveats._replace(
            bought=_unite(decision.caveats.bought for decision in decisions),
            bought_ahead=_unite(decision.caveats.bought_ahead for decision in decisions),
            ended_fixes=_unite(decision.caveats.ended_fixes for decision in decisions),
        ),
        words=_join_words([decision.words for decision in decisions]),
        details=_join_details([decision.details for decision in decisions]),
    )


def _join_words(parts: Sequence[TypedWords]) -> TypedWords:
    understood = {entry.words: entry for part in parts for entry in part.understood}
    return TypedWords(
        understood=tuple(understood.values()),
        not_understood=_unite(part.not_understood for part in parts),
        ambiguous=_unite(part.ambiguous for part in parts),
        warnings=_unite(part.warnings for part in parts),
        not_checked=_unite(part.not_checked for part in parts),
        acceptable=_unite(part.acceptable for part in parts),
    )


def _join_details(parts: Sequence[Details]) -> Details:
    third_party = {note.text: note for part in parts for note in part.third_party}
    traps = {says: fault for part in parts for says, fault in part.traps.items()}
    return parts[0]._replace(
        third_party=tuple(third_party.values()),
        advice=_unite(part.advice for part in parts),
        not_judged=_unite(part.not_judged for part in parts),
        traps=dict(list(traps.items())[:TRAPS_MAX]),
        contradictions=_unite(part.contradictions for part in parts),
        silent=_unite(part.silent for part in parts),
        looked_for=_unite(part.looked_for for part in parts),
    )


def _unite(lists: Iterable[Iterable[Item]]) -> tuple[Item, ...]:
    """Return the items of all lists in order, each once."""
    return tuple(dict.fromkeys(chain.from_iterable(lists)))
