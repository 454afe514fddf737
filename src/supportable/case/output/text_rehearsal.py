"""The text report of a rehearsal, which tries every way in which a support case could go under the vendor's policy.

It lists what the vendor may ask for, how the case can end, the worst of these ends, and the gaps in which nobody is responsible.
A course is the sequence of steps that leads to one of these, and a clause is one cited rule of the policy.
"""

from collections.abc import Iterator, Mapping, Sequence

from supportable.case.duties.actions import act_words
from supportable.case.duties.components import describe_component
from supportable.case.duties.contracts import FOLLOWED_BY_OUTCOME, find_contracts
from supportable.case.output import brief
from supportable.case.output.text_parts import quotation_lines
from supportable.case.rehearsal.exploration import Transition
from supportable.case.rehearsal.gaps import GAP_TITLES
from supportable.case.rehearsal.rehearsal import WorstOutcome
from supportable.case.rehearsal.rehearsal_setup import RehearsalReport
from supportable.case.words import duty_sentence, packs_by_clause, party_name
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.formatting.words import counted, day_in_words, printable, wrap_lines
from supportable.policy.engine.clauses import Pack


def render_rehearsal(report: RehearsalReport, width: int) -> str:
    """Render the possible outcomes of a case."""
    packs = packs_by_clause(report.verdict, *report.others)
    rehearsal = report.rehearsal
    component = rehearsal.exploration.component
    title = f"{printable(report.deployment.name)}: possible outcomes of a support case on {day_in_words(report.as_of)}"
    lines = [*wrap_lines(title, width, 0, 2), *wrap_lines(f"policies known on {day_in_words(report.known)}", width, 0, 2)]
    lines += brief.answer_lines(report.answer, report.verdict, width)
    if component != CLUSTER_SERVICE:
        lines += wrap_lines(printable(f"third party: {describe_component(component)}"), width, 0, 2)
    for other in report.other_components:
        lines += wrap_lines(printable(f"other component: {describe_component(other)}; use `--component {other.id}`"), width, 0, 2)
    lines += ["", "What the vendor may ask for", *_request_lines(report, packs, width)]
    lines += ["", "Possible outcomes (best first)"]
    for end, course in rehearsal.ends:
        lines += wrap_lines(f"{end}, after {counted(len(course), 'step')}", width, 2, 4)
    lines += _worst_outcome_lines(rehearsal.worst, "does everything required of it", component, width)
    lines += _worst_outcome_lines(rehearsal.neglectful, "does not do everything required of it", component, width)
    lines += ["", "Gaps in responsibility"]
    for gap in rehearsal.gaps:
        lines += wrap_lines(printable(f"{GAP_TITLES.get(gap.kind, gap.kind)}: {gap.why}"), width, 2, 4)
        lines += course_lines(gap.course, width, 4, component)
        for clause in gap.clauses:
            lines += quotation_lines(clause, packs, width, 4)
    if not rehearsal.gaps:
        lines.append("  none")
    lines += ["", "Support contracts", *_contract_lines(report, packs, width)]
    return "\n".join(lines) + "\n"


def _request_lines(report: RehearsalReport, packs: Mapping[str, Pack], width: int) -> Iterator[str]:
    requests, component = report.rehearsal.requests, report.rehearsal.exploration.component
    for request in requests:
        action = printable(act_words(request.act, component))
        if request.course is None:
            yield from wrap_lines(f"{action}: never", width, 2, 4)
        else:
            yield from wrap_lines(f"{action}: yes, at the earliest after these steps", width, 2, 4)
            yield from course_lines(request.course, width, 4, component)
        if request.clause is not None:
            yield from quotation_lines(request.clause, packs, width, 4)
    if not requests:
        yield from wrap_lines("no rule allows any request to the customer", width, 2, 4)


def course_lines(course: Sequence[Transition], width: int, indent: int, component: Component = CLUSTER_SERVICE) -> Iterator[str]:
    """Yield a path as numbered steps."""
    for number, step in enumerate(course, 1):
        move = step.move
        who = "" if move.kind != "act" else f"{party_name(move.party, component=component)}: "
        clause = f" ({move.clause.id})" if move.clause is not None else ""
        yield from wrap_lines(printable(f"{number}. {who}{move.words}{clause}"), width, indent, indent + 3)


def _worst_outcome_lines(worst: WorstOutcome | None, condition: str, component: Component, width: int) -> Iterator[str]:
    if worst is not None:
        yield ""
        yield from wrap_lines(f"Worst outcome if the customer {condition}: {worst.end}", width, 0, 2)
        for clause in worst.neglected:
            yield from wrap_lines(f"not done: {duty_sentence(clause, '', component)} ({clause.id})", width, 2, 4)
        yield from course_lines(worst.course, width, 2, component)


def _contract_lines(report: RehearsalReport, packs: Mapping[str, Pack], width: int) -> Iterator[str]:
    contracts = find_contracts(report.deployment, report.verdict, report.as_of)
    for vendor in contracts.vendors:
        yield from wrap_lines(f"{party_name(vendor.party)}: {vendor.words}", width, 2, 4)
    for finding in contracts.recommended:
        followed = FOLLOWED_BY_OUTCOME.get(finding.outcome, finding.outcome)
        yield from wrap_lines(f"recommended: {finding.clause.says} ({followed})", width, 2, 4)
        yield from quotation_lines(finding.clause, packs, width, 4)
    if not contracts.recommended:
        yield "  no rule recommends a support contract"
