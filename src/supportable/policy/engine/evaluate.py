"""The reference evaluator: returns the truth of a condition for a deployment, and the facts behind it.

This is the specification that every other evaluator is tested against. Only decisive facts are reported: for a FALSE `all` the parts
that are FALSE, for an UNKNOWN one the parts that are UNKNOWN.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from supportable.facts import conditions
from supportable.facts.deployment import Deployment, Item, Listing
from supportable.facts.fact import ABSENT, Absent, Fact, FactUsed, Known, Unknown
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, all_of, any_of, negate


class Evaluation(NamedTuple):
    """A truth and the facts it rests on, each once, in the order read."""

    truth: Truth
    reads: tuple[FactUsed, ...]

    @property
    def missing(self) -> tuple[FactUsed, ...]:
        return tuple(read for read in self.reads if isinstance(read.fact, Unknown))


EvaluatePart = Callable[[conditions.Condition, Item | None], Evaluation]


def evaluate(
    condition: conditions.Condition,
    deployment: Deployment,
    matrices: Mapping[str, conditions.Matrix],
    item: Item | None = None,
    cached: EvaluatePart | None = None,
) -> Evaluation:
    """Return the truth of `condition`. Inside a listing, `item` is the current item.

    The parts of a condition are evaluated by this function again, or by `cached` if a caller keeps their results.
    """
    evaluate_part: EvaluatePart = cached or (lambda part, current: evaluate(part, deployment, matrices, current))
    match condition:
        case conditions.Always(truth):
            return Evaluation(truth, ())
        case conditions.Is() | conditions.Order() | conditions.Present():
            return _evaluate_atom(condition, deployment, item)
        case conditions.All(parts):
            return _join(all_of, [evaluate_part(part, item) for part in parts])
        case conditions.Any(parts):
            return _join(any_of, [evaluate_part(part, item) for part in parts])
        case conditions.Not(part):
            inner = evaluate_part(part, item)
            return Evaluation(negate(inner.truth), inner.reads)
        case conditions.Every(listing, part, if_empty):
            listed = deployment.listing(listing)
            if listed.complete and not listed.items:
                return Evaluation(if_empty, (FactUsed(listing, None, Known(0, listed.sources)),))
            results = [evaluate_part(part, member) for member in listed.items]
            return _join(all_of, [*results, evaluate_unlisted(listing, listed, TRUE)])
        case conditions.Some(listing, part):
            listed = deployment.listing(listing)
            results = [evaluate_part(part, member) for member in listed.items]
            return _join(any_of, [*results, evaluate_unlisted(listing, listed, FALSE)])
        case conditions.Same(name):
            return _evaluate_same(name, deployment)
        case conditions.Count(listing, operator, bound):
            return _evaluate_count(listing, operator, bound, deployment.listing(listing))
        case conditions.InMatrix(name):
            return _evaluate_matrix(matrices[name], deployment, item)


def _evaluate_atom(atom: conditions.Is | conditions.Order | conditions.Present, deployment: Deployment, item: Item | None) -> Evaluation:
    """Evaluate a test of one field. That of a listing, such as `nodes.os.release`, is read from the current item."""
    if item is not None and FIELDS[atom.field].listing is not None:
        read = FactUsed(atom.field, item.name, item.fact(atom.field))
    else:
        read = FactUsed(atom.field, None, deployment.fact(atom.field))
    match read.fact:
        case Known(value):
            return Evaluation(conditions.holds(atom, value), (read,))
        case Absent():
            return Evaluation(conditions.holds(atom, ABSENT), (read,))
        case Unknown():
            return Evaluation(UNKNOWN, (read,))


def _join(join: Callable[[Iterable[Truth]], Truth], parts: list[Evaluation]) -> Evaluation:
    """Join the parts. The result has the facts of those parts whose truth equals its own."""
    truth = join(part.truth for part in parts)
    reads = (read for part in parts if part.truth is truth for read in part.reads)
    return Evaluation(truth, tuple(dict.fromkeys(reads)))


def evaluate_unlisted(listing: str, listed: Listing, neutral: Truth) -> Evaluation:
    """Return the contribution of unlisted items: `neutral` if the list is complete, otherwise unknown."""
    if listed.complete:
        return Evaluation(neutral, (FactUsed(listing, None, Known(len(listed.items), listed.sources)),))
    incomplete = Unknown(f"the list of {listing} is not complete: {listed.reason}", listed.sources)
    return Evaluation(UNKNOWN, (FactUsed(listing, None, incomplete),))


def _evaluate_same(name: str, deployment: Deployment) -> Evaluation:
    """Evaluate whether all items have the same value in the field `name`."""
    listing = FIELDS[name].listing or ""
    listed = deployment.listing(listing)
    reads = [FactUsed(name, item.name, item.fact(name)) for item in listed.items]
    known = [read for read in reads if not isinstance(read.fact, Unknown)]
    unknown = [read for read in reads if isinstance(read.fact, Unknown)]

    # Two values that differ decide it, whatever is missing.
    if len({_same_key(name, read.fact) for read in known}) > 1:
        return Evaluation(FALSE, tuple(known))
    # An item that is not listed might differ.
    unlisted_items = evaluate_unlisted(listing, listed, TRUE)
    if unlisted_items.truth is UNKNOWN:
        return Evaluation(UNKNOWN, (*unknown, *unlisted_items.reads))
    # A single item has nothing to differ from, even if its value is unknown.
    if len(listed.items) < 2:
        return Evaluation(TRUE, (*unlisted_items.reads, *known))
    if unknown:
        return Evaluation(UNKNOWN, tuple(unknown))
    return Evaluation(TRUE, (*known, *unlisted_items.reads))


def _same_key(name: str, fact: Fact) -> object:
    if isinstance(fact, Known):
        return FIELDS[name].order_key(fact.value) if FIELDS[name].kind == "version" else fact.value
    return ABSENT


def _evaluate_count(listing: str, operator: str, bound: int, listed: Listing) -> Evaluation:
    unlisted_items = evaluate_unlisted(listing, listed, TRUE)
    truth = conditions.count_holds(operator, bound, len(listed.items), listed.complete)
    if listed.complete or truth is UNKNOWN:
        return Evaluation(truth, unlisted_items.reads)
    # A partial list can only grow, so its length may decide already: three nodes are "at least two".
    return Evaluation(truth, (FactUsed(listing, None, Known(len(listed.items), listed.sources)),))


def _evaluate_matrix(matrix: conditions.Matrix, deployment: Deployment, item: Item | None) -> Evaluation:
    """Evaluate whether a vendor's table allows the combination, and none of its rows rules it out."""
    allowing: list[Evaluation] = []
    excluding: list[Evaluation] = []
    for row in matrix.rows:
        cells = [_evaluate_atom(cell, deployment, item) for cell in row.cells if cell is not None]
        matches = _join(all_of, cells)
        if row.listed:
            allowing.append(matches)
        else:
            excluding.append(matches)
    # `unlisted` is the truth for a combination without a row: FALSE if the vendor calls the table complete.
    allowed = _join(any_of, [*allowing, Evaluation(matrix.unlisted, ())])
    excluded = _join(any_of, excluding)
    return _join(all_of, [allowed, Evaluation(negate(excluded.truth), excluded.reads)])
