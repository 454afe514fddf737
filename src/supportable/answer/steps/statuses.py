"""Part of step 4: gives each product of a system its row in the stack, with a status, and finds what no rule covers.

The stack is the table below the headline. One row reads: `Windows Server 2022  Microsoft  supported until 14 October 2031`.
A row gets its status from the rules about its product:

    one fails               not supported, or limited
    one waits for a fact    open
    one passes              supported
    none applies            not checked

`--issuer` can select vendors. For SQL Server on RHEL with `--issuer microsoft`, Red Hat is not selected, and so the operating
system is not checked. With `--issuer suse`, SUSE is also `uninvolved`: it has no product there.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from supportable.answer.assuming.unreleased import find_early_fields
from supportable.answer.coverage.completeness import CoverageGap
from supportable.answer.coverage.products import StackProduct, component_products, products_of
from supportable.answer.coverage.stack import StackBuilder
from supportable.answer.evaluation.context import RuleContext, runs_appliance
from supportable.answer.evaluation.identity_questions import is_known, list_missing_identity
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.life_cycle.machines import no_cluster_found
from supportable.answer.problems.sentences import vendor_question
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.steps.assume import Assumed
from supportable.answer.steps.evaluate import Evaluated
from supportable.answer.steps.normalise import Normalised
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, WORKLOAD_RELEASE

if TYPE_CHECKING:
    from supportable.answer.steps.doubts import Doubt


class ProductStatuses(NamedTuple):
    """The status of each product, and what no rule covers."""

    stack: tuple[StackRow, ...]
    gaps: tuple[CoverageGap, ...]
    """The questions that no rule answers."""
    unchecked: Sequence[StackProduct]
    """The application, cluster software or operating systems that no rule affirms."""


def decide_statuses(normalised: Normalised, evaluated: Evaluated, assumed: Assumed, doubts: Sequence[Doubt]) -> ProductStatuses:
    """Return a row for each product, and the questions and products that no rule covers."""
    context = normalised.context
    products = products_of(context.known, normalised.stated, context.involved, evaluated.unknown_products)
    products += component_products(context.known)
    rows = _make_rows(products, normalised, evaluated, assumed, doubts)

    # A main product that no rule covers rules out the status "supported".
    unchecked = []
    for product, row in zip(products, rows, strict=True):
        if row.status is RowStatus.NOT_CHECKED and _needs_a_rule(product, context):
            unchecked.append(product)

    # The row of a release that the packs do not date cannot be "supported" either. It is not listed as unchecked, because `decide_status`
    # handles both cases: a newer release is "not covered", and an undated one leaves a question without a rule.
    newer_fields = {release.field for release in evaluated.newer}  # Such as that of RHEL 99.
    undated_fields = find_early_fields(evaluated.strict)  # The release is not out yet.
    if assumed.outcome_with_defaults is not None:
        undated_fields |= assumed.outcome_with_defaults.completeness.undated_fields
    stack = []
    for product, row in zip(products, rows, strict=True):
        # What ships with the operating system follows its release.
        fields, stated_fields = ([OS_RELEASE], [OS_RELEASE]) if product.ships_with_os else (product.fields, product.values)
        is_dated = newer_fields.isdisjoint(fields) and undated_fields.isdisjoint(stated_fields)
        stack.append(row if is_dated else _withdraw_support(row))

    # If no product is judged and none is listed as unchecked, the system would wrongly be "supported".
    says_nothing = not unchecked and not runs_appliance(context) and all(row.status is RowStatus.NOT_CHECKED for row in stack)
    gaps = _find_gaps(context, assumed, says_nothing=says_nothing)
    if normalised.main_package:
        # A distribution's own package runs on that distribution.
        gaps = tuple(gap for gap in gaps if not gap.fields >= {WORKLOAD_RELEASE, OS_RELEASE} or CLUSTER_SOFTWARE in gap.fields)
    return ProductStatuses(tuple(stack), gaps, unchecked)


def _make_rows(
    products: Sequence[StackProduct], normalised: Normalised, evaluated: Evaluated, assumed: Assumed, doubts: Sequence[Doubt]
) -> tuple[StackRow, ...]:
    """Return each product's row, by the rules about it that passed, failed or wait for a fact."""
    context = normalised.context
    make_stack = partial(
        StackBuilder,
        products,
        context,
        assumed.rules,
        failed=evaluated.decisive,
        end_dates=assumed.end_dates,
        is_identified=not _lacks_product_name(context, evaluated),
        of_kinds={kind.names: of_kind.rules for kind, of_kind in zip(normalised.kinds, assumed.of_kinds, strict=True)},
    )
    waiting_rules = [outcome for outcome, _ in assumed.outcome_with_defaults.waiting] if assumed.outcome_with_defaults else []
    rows = make_stack(waiting=waiting_rules).rows()

    doubted_rules = _list_doubted_rules(doubts, normalised)
    if not doubted_rules:
        return rows

    # A rule in doubt counts as waiting, so its row becomes open. The end date is not in doubt, and comes from the rows above.
    doubted_rows = make_stack(waiting=waiting_rules + doubted_rules).rows()
    return tuple(doubted._replace(until=row.until) for doubted, row in zip(doubted_rows, rows, strict=True))


def _list_doubted_rules(doubts: Sequence[Doubt], normalised: Normalised) -> list[ClauseOutcome]:
    """Return the rules that would fail if half-read words, such as "fencing is planned", mean what they might.

    An unknown name under a key, such as `storage: Acme`, is left out. It gives no reason to suspect one product, and so affects only
    the status of the whole system.
    """
    values_of_keys = {phrase.typed for phrase in normalised.stated.parsed_phrases if phrase.field}
    values_of_keys.update(normalised.accepted)  # Step 1 has moved these out of `parsed_phrases`.
    rules: list[ClauseOutcome] = []
    for doubt in doubts:
        if doubt.record.typed not in values_of_keys:
            rules += doubt.rules
    return rules


def _lacks_product_name(context: RuleContext, evaluated: Evaluated) -> bool:
    """Return whether the user has yet to name a main product. A row without a rule is then open instead of not checked."""
    if evaluated.runs_unknown_system:
        return False  # No further name would bring a rule.
    if no_cluster_found(context.known) and is_known(OS_RELEASE, context.known):
        return False  # A single machine has no cluster software to name.
    if evaluated.first_questions:
        return True
    # After a certain failure nothing is asked, but a name may still be missing. One that no pack knows was given.
    empty_fields = {identity.field for identity in list_missing_identity(context.known)}
    return bool(empty_fields - evaluated.unknown_product_fields)


def _find_gaps(context: RuleContext, assumed: Assumed, *, says_nothing: bool) -> tuple[CoverageGap, ...]:
    """Return the questions that no rule answers."""
    if assumed.outcome_with_defaults is None:
        return ()  # The system is not identified, so it has no required questions yet.
    gaps = assumed.outcome_with_defaults.completeness.gaps
    if context.uninvolved:
        # The user selected only vendors that have no product here.
        silent_vendors = context.uninvolved
    elif context.involved and says_nothing and not gaps:
        # The selected vendor has rules on a feature of the system, but on none of its products. That is not support.
        silent_vendors = context.involved
    else:
        return gaps
    question = vendor_question(silent_vendors, context.known)
    return (CoverageGap(question, frozenset(IDENTIFYING_FIELDS)),)


def _needs_a_rule(product: StackProduct, context: RuleContext) -> bool:
    """Return whether "supported" needs a rule for a product."""
    if not product.layer.is_essential:
        return False  # A platform or a backup agent may stay unchecked.
    if product.issuer in context.unselected_vendors:
        return False  # The user did not ask about its vendor.
    if any(not rule.required.isdisjoint(product.values) for rule in context.ignored):
        return False  # Limited support for third-party cluster software is the vendor's word on it.
    if not product.issuer:
        return True  # Its vendor has no pack, so the user cannot have left it out.
    # Where the operating system is not being checked, neither is what ships with it, such as Pacemaker.
    is_part_of_os = product.ships_with_os or product.layer is Layer.OPERATING_SYSTEM
    return not (is_part_of_os and context.skips_os)


def _withdraw_support(row: StackRow) -> StackRow:
    """Return the row as not checked, because the rules that passed were written for other releases. A failure stays."""
    if row.status not in (RowStatus.SUPPORTED, RowStatus.OPEN):
        return row
    return row._replace(status=RowStatus.NOT_CHECKED, by=None, until=None, clauses=(), issuer="", next_end="", dates_page="")
