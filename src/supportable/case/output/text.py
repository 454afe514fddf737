"""The text reports of the `case` commands. Control characters in evidence and typed text are escaped.

A case is a log of events between a customer and a vendor's support. After an action is entered, for example, `Report.recorded` writes
"NAME: recorded as event 2: ...", what the policy objects to, and the next step. A clause is one cited rule of a policy, and a duty is a
clause on what a party must or may do.

`brief` has the short forms, `text_rehearsal` the possible outcomes of a case, and `text_trials` the attempts to reproduce an issue.
The two numbers of `wrap_lines` are the indents of the first line and of the others.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.output.stack_text import stack_paragraph
from supportable.case import words
from supportable.case.casework import VerificationResult
from supportable.case.duties.actions import KINDS_OF_DEMAND, act_words
from supportable.case.duties.answers import stack_of
from supportable.case.evidence import EvidenceComparison
from supportable.case.letters.customer_occasions import ENGAGE
from supportable.case.letters.letter_due import OBJECTION, QUESTIONS, letters_due
from supportable.case.log.case_file import CaseFile
from supportable.case.log.compliance import ComplianceProblem, PartyDuties
from supportable.case.log.events import REMOVED_TEXT, Event
from supportable.case.log.ledger import Environment
from supportable.case.log.proposals import TRIAL_COMMAND
from supportable.case.log.timeline import effective_events, retracted_events
from supportable.case.output import brief, text_rehearsal, text_trials
from supportable.case.output.shortfalls import find_shortfall
from supportable.case.output.text_parts import full_heading, quotation_lines
from supportable.case.rehearsal.rehearsal_setup import RehearsalReport
from supportable.case.stores.store import CaseRow
from supportable.formatting.words import counted, printable, wrap_lines
from supportable.policy.engine.clauses import VENDORS
from supportable.trials.attribution import Difference, SearchStep
from supportable.trials.decision import TrialDecision, TrialPlan


def _status_lines(case: CaseFile, width: int) -> Iterator[str]:
    for label, text, event in words.status_rows(case):
        where = f" (event {event})" if event else ""
        yield from wrap_lines(f"{label}: {text}{where}", width, 2, 4)


def _ticket_lines(case: CaseFile, width: int) -> Iterator[str]:
    details, reply = case.ledger.about, case.ledger.vendor_reply
    for label, text in (("owner", details.owner), ("priority", details.priority), ("ticket", details.ticket)):
        if text and text != "normal":
            yield from wrap_lines(f"{label}: {printable(text)}", width, 2, 4)
    if reply is not None and reply.number:
        yield from wrap_lines(f"ticket at {words.the_party(reply.party, '', case.component)}: {printable(reply.number)}", width, 2, 4)
    if reply is not None and reply.engineer:
        yield from wrap_lines(f"their engineer: {printable(reply.engineer)}", width, 2, 4)


def _warn_of_repeated_action(case: CaseFile, event: Event, width: int) -> Iterator[str]:
    """Yield a warning if the same action was already recorded, because it may have been entered twice."""
    if event.kind != "acted":
        return
    retracted = retracted_events(case.log)
    for earlier in reversed(case.log[:-1]):
        if earlier.kind != "acted" or earlier.number in retracted:
            continue
        if all(earlier.body.get(key) == event.body.get(key) for key in ("party", "act", "component")):
            yield from wrap_lines(f"event {earlier.number} already records the same action; to undo this one:", width, 2, 4)
            yield brief.command_line(case.command("correct", str(event.number), "--why", "..."), 4)
            return


_DUTY_STATUS_LABELS = {"now": "now", "unclear": "possibly now", "not_yet": "not yet", "ended": "ended"}


def _duty_lines(case: CaseFile, duties: PartyDuties, width: int) -> Iterator[str]:
    """Yield a party's duties by their status, each with its source and with what it still depends on."""
    packs, missing, issuer = case.sources, words.missing_facts_by_clause(case.verdict), case.opening["issuer"]
    for status, label in _DUTY_STATUS_LABELS.items():
        for duty in duties.by_status[status]:
            clause = duty.clause
            yield from wrap_lines(f"{label}: {words.duty_sentence(clause, issuer, case.component)}", width, 2, 4)
            if status == "now" and duty.done:
                yield from wrap_lines("(this was done anyway)" if "not" in clause.modality else "(done)", width, 4, 4)
            elif status == "ended":
                yield from wrap_lines(f"because: {words.describe_duty_end(duty)}", width, 4, 6)
            elif status != "now":
                for kind, reason in words.unmet_conditions(duty, missing):
                    yield from wrap_lines(f"{words.CONDITION_LABELS[kind]}: {reason}", width, 4, 6)
            yield from quotation_lines(clause, packs, width, 4, words.duty_sentence(clause, issuer, case.component))
            yield from wrap_lines(words.caveat(clause, packs.get(clause.id)), width, 4, 6)
    for duty in duties.done:
        yield from wrap_lines(printable(f"done: {act_words(duty.clause.act, case.component)} ({duty.clause.id})"), width, 2, 4)
    for duty in duties.always:
        yield from wrap_lines(f"always: {duty.clause.says} ({duty.clause.id})", width, 2, 4)


def _objection_lines(case: CaseFile, problem: ComplianceProblem, width: int) -> Iterator[str]:
    objection = problem.objection
    yield from wrap_lines(printable(f"{objection.label}: {objection.why}"), width, 2, 4)
    if objection.clause is not None:
        yield from quotation_lines(objection.clause, case.sources, width, 4, objection.why)


def trial_hint(case: CaseFile) -> tuple[str, str]:
    """Return how to record that a test ran in a fully supported environment."""
    if case.ledger.state.reproduction == "undecided":
        advice = "if there were more trials, record them:"
    else:
        advice = "if that reproduction ran in a fully supported environment, record its trials:"
    return advice, brief.command_line(case.command(*TRIAL_COMMAND, "--count", "N"), 2)


def _shortfall_lines(case: CaseFile, width: int) -> Iterator[str]:
    if shortfall := find_shortfall(case):
        yield from wrap_lines(shortfall.text, width, 2, 4)
        if shortfall.needs_trial:
            yield from (f"  {line}" for line in trial_hint(case))


_LETTER_NAMES = {
    OBJECTION: "the customer's objection",
    QUESTIONS: "the customer's questions about it",
    **dict.fromkeys(KINDS_OF_DEMAND, "the letter to the customer"),
}


def _letter_hints(case: CaseFile, event: Event, width: int) -> Iterator[str]:
    """Yield the commands that write the letter and the packet that an action calls for."""
    if event.kind != "acted":
        return
    step = case.next_step()
    letters = [due for due in letters_due(case) if due.kind in _LETTER_NAMES]
    kind = next((due.kind for due in letters if due.done and due.done.number == event.number), "")
    step_covers_objection = step is not None and (step.is_objection or step.asks_for_grounds)
    if kind and not (kind == OBJECTION and step_covers_objection):
        yield f"  to write {_LETTER_NAMES[kind]}:"
        yield brief.command_line(case.component_command("letter", "--kind", kind), 4)
    if kind == OBJECTION:
        if case.has_unqualified_result:
            yield from (f"  {line}" for line in trial_hint(case))
        return
    act = event.body["act"]
    step_offers_packet = step is not None and ENGAGE in step.letters and act == case.component.referral
    if act.startswith("refer-to-") and not step_offers_packet and not case.ruling_on(act).moot:
        target = act.removeprefix("refer-to-")
        recipient = target if target in VENDORS else "customer"
        yield from wrap_lines(f"to write the packet for {words.the_party(recipient, '', case.component)}:", width, 2, 4)
        yield brief.command_line(case.component_command("packet", "--to", recipient, "-o", "packet.zip"), 4)


def _history_lines(case: CaseFile, local: words.TimeFormatter, width: int) -> Iterator[str]:
    """Yield every event. One that a later correction retracts stays in the list, and is marked."""
    retracted = retracted_events(case.log)
    corrections = [event for event in case.log if event.kind == "corrected" and event.number not in retracted]
    retracted_by = {correction.body["event"]: correction.number for correction in corrections}
    for event in words.in_time_order(case.log):
        person = f" ({printable(event.body['person'])})" if event.body.get("person", REMOVED_TEXT) != REMOVED_TEXT else ""
        mark = f"[retracted by event {retracted_by[event.number]}] " if event.number in retracted_by else ""
        when = local(str(event.body.get("when", event.at)))
        yield from wrap_lines(f"{event.number:>4}  {when}  {mark}{words.describe_event(event)}{person}", width, 0, 6)
        for name, _ in event.body.get("files", ()):
            yield from wrap_lines(f"file: {printable(name)}", width, 6, 8)


class Report:
    """The text reports, which `CaseReport` describes, for `width` columns. `local` writes a time in the reader's time zone."""

    def __init__(self, width: int, local: words.TimeFormatter) -> None:
        self.width = width
        self.local = local

    def listing(self, rows: Iterable[CaseRow], where: str, today: str = "", store: str = "") -> str:
        lines = [line for row in rows for line in brief.row_lines(row.case, row.summary, today, self.local, self.width)]
        if not lines:
            lines += wrap_lines(f"no matching cases in {where}", self.width, 0, 2)
            lines += ["to open one:", brief.command_line(words.opening_command(store), 2)]
        return "\n".join(lines) + "\n"

    def opened(self, case: CaseFile) -> str:
        lines = [*brief.heading_lines(case, self.width), *brief.promise_lines(case, self.width)]
        lines += [*brief.demand_lines(case, self.width), *brief.step_lines(case, self.width)]
        return "\n".join(lines) + "\n"

    def compared(self, case: CaseFile, comparison: EvidenceComparison) -> str:
        lines = wrap_lines(f"{case.id}: event {case.log[-1].number}: checked again with the new evidence", self.width, 0, 2)
        lines += [*brief.comparison_lines(comparison, case.opening["issuer"], self.width), *brief.step_lines(case, self.width, 2)]
        return "\n".join(lines) + "\n"

    def show(self, case: CaseFile) -> str:
        local, width = self.local, self.width
        lines = [*full_heading(case, local, width), *stack_paragraph(stack_of(case.answer), width)]
        lines += ["", "Status", *_status_lines(case, width), *_ticket_lines(case, width), "", "History"]
        lines += _history_lines(case, local, width)
        lines += ["", *wrap_lines("to check later that nothing was changed:", width, 0, 2)]
        lines.append(brief.command_line(case.command("verify", "--receipt", "RECEIPT"), 2))
        lines += ["receipt (store it elsewhere):", f"  {case.log[-1].number}:{case.log[-1].digest}"]
        return "\n".join(lines) + "\n"

    def next_acts(self, case: CaseFile, duties_by_party: Sequence[PartyDuties], party: str = "", full: bool = True) -> str:
        local, width = self.local, self.width
        if not full and case.ledger.state.is_open:
            lines = [*brief.heading_lines(case, width), *brief.now_lines(case, duties_by_party, party, width)]
            lines += [*brief.demand_lines(case, width), *brief.step_lines(case, width)]
            return "\n".join(lines) + "\n"
        issuer, component = case.opening["issuer"], case.component
        lines = [*full_heading(case, local, width), *_status_lines(case, width)]
        if not case.ledger.state.is_open:
            lines += ["", *wrap_lines("the case is closed: no further actions are required or allowed", width, 0, 2)]
            return "\n".join(lines) + "\n"
        for party_duties in duties_by_party:
            if party in ("", party_duties.party):
                lines += ["", words.party_name(party_duties.party, issuer, component), *_duty_lines(case, party_duties, width)]
        if case.ledger.state.removal_stage == "done":
            lines += ["", *wrap_lines(printable(component.fill(words.REMOVED_COMPONENT_HINT)), width, 0, 2)]
            lines.append(brief.command_line(case.command("evidence", "PATH"), 2))
            return "\n".join(lines) + "\n"
        for name in words.parties_without_duties(case, duties_by_party, party):
            lines += ["", words.party_name(name, component=component)]
            lines += wrap_lines(f"no known policy gives {words.the_party(name, issuer, component)} any duties", width, 2, 2)
        return "\n".join(lines) + "\n"

    def conduct(self, case: CaseFile, problems: Sequence[ComplianceProblem], today: str) -> str:
        local, width = self.local, self.width
        issuer = case.opening["issuer"]
        lines = [*full_heading(case, local, width), ""]
        action_count = sum(event.kind in ("acted", "closed") for event in effective_events(case.log))
        events = {event.number: event for event in case.log}
        for action in case.in_doubt():
            lines += wrap_lines(f"event {action.number}, {local(action.when)}: {words.describe_event(events[action.number])}", width, 0, 2)
            lines += [*wrap_lines(words.describe_doubt(action, issuer), width, 2, 4), ""]
        if not problems:
            lines += wrap_lines(f"{counted(action_count, 'action')} checked up to {today}: no compliance problems found", width, 0, 2)
            return "\n".join(lines) + "\n"
        previous_number = None
        for problem in problems:
            number, when, objection = problem
            # The problems of one event share a heading. A duty that was not met has no event, and gets its own.
            if number != previous_number or not number:
                if previous_number is not None:
                    lines.append("")
                if number:
                    lines += wrap_lines(f"event {number}, {local(when)}: {words.describe_event(events[number])}", width, 0, 2)
                else:
                    party = words.party_name(objection.party, issuer, objection.component)
                    act = act_words(objection.act, objection.component)
                    lines += wrap_lines(printable(f"{party}, to {act}:"), width, 0, 2)
            lines += _objection_lines(case, problem, width)
            previous_number = number
        lines.append("")
        if any(due.asks_about_test(case) for due in letters_due(case)):
            lines += [*trial_hint(case), ""]
        parties = {problem.objection.party for problem in problems}
        parties_without_problems = [words.party_name(party, issuer) for party in ("support-provider", "customer") if party not in parties]
        for party in parties_without_problems:
            lines += wrap_lines(f"{party}: no compliance problems", width, 0, 2)
        lines += wrap_lines(f"{counted(action_count, 'action')} checked up to {today}", width, 0, 2)
        return "\n".join(lines) + "\n"

    def recorded(self, case: CaseFile, problems: Sequence[ComplianceProblem]) -> str:
        width = self.width
        event = case.log[-1]
        lines = wrap_lines(f"{case.id}: recorded as event {event.number}: {words.describe_event(event)}", width, 0, 2)
        for problem in problems:
            lines += _objection_lines(case, problem, width)
        for action in case.in_doubt():
            if action.number == event.number:
                lines += wrap_lines(words.describe_doubt(action, case.opening["issuer"]), width, 2, 4)
        for sentence in case.describe_newly_allowed():
            lines += wrap_lines(printable(sentence), width, 2, 4)
        lines += _warn_of_repeated_action(case, event, width)
        lines += _shortfall_lines(case, width)
        lines += _letter_hints(case, event, width)
        lines += brief.removal_lines(case, width)
        lines += brief.step_lines(case, width, 2)
        return "\n".join(lines) + "\n"

    def rehearsal(self, report: RehearsalReport) -> str:
        return text_rehearsal.render_rehearsal(report, self.width)

    def reproduction(self, case: CaseFile, results: Sequence[tuple[Environment, TrialDecision]], statistics: bool = True) -> str:
        return text_trials.render_results(case, results, statistics, self.local, self.width)

    def plan(self, plan: TrialPlan) -> str:
        return text_trials.render_plan(plan, self.width)

    def verified(self, verification: VerificationResult, by_receipt: bool) -> str:
        width = self.width
        lines: list[str] = []
        for problem in verification.problems:
            lines += wrap_lines(str(problem), width, 0, 2)
        if not lines:
            checked = "none changed, removed or inserted; all stored files are present; the verdict is unchanged"
            lines += wrap_lines(f"{verification.case}: {counted(verification.number, 'event')}: {checked}", width, 0, 2)
            if not by_receipt:
                lines += wrap_lines("without a receipt, a completely replaced log cannot be detected", width, 2, 2)
        for event in verification.removed:
            event_numbers = ", ".join(str(number) for number in event.body["events"])
            why = printable(event.body["text"])
            lines += wrap_lines(f"{event.at[:10]}: names and free text were removed: {why} (events {event_numbers})", width, 2, 4)
        lines += ["receipt:", f"  {verification.number}:{verification.digest}"]
        return "\n".join(lines) + "\n"

    def run(self, lab: str, results: Sequence[tuple[Environment, TrialDecision]], folder: str, case: str, recorded: int) -> str:
        return text_trials.render_run(lab, results, folder, case, recorded, self.width)

    def attribution(self, case: CaseFile, differences: Sequence[Difference], step: SearchStep) -> str:
        return text_trials.render_attribution(case, differences, step, self.local, self.width)
