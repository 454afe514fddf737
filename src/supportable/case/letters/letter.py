"""Writes a letter of a support case: the dated events, the rule with its source, and the request.

`letter_due.py` says which letter is due. If support made a removal a condition for help, against its policy, the customer's letter has
the title "objection to your condition that we remove ...", quotes the policy, and asks support to withdraw the condition.

Each kind of letter is a subclass of `Draft`; three more are in `customer_letters.py`. The letter is redrafted with tighter limits on
names, free text and history until it has fewer than `MAX_WORDS` words.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from supportable.answer.output.headline import as_sentence
from supportable.case.duties.actions import CUSTOMER, HELP, REFERRAL, REMOVAL, REPRODUCTION
from supportable.case.duties.objections import AGAINST, NOT_PROVIDED, NOT_SHOWN, is_permission
from supportable.case.duties.rules import describe_conditions
from supportable.case.duties.ruling import Excuse, Moot, Ruling
from supportable.case.letters.customer_letters import DeclineLetter, EngageLetter, ReturnLetter
from supportable.case.letters.customer_occasions import DECLINE, ENGAGE, RETURN, find_referral_if_kept
from supportable.case.letters.draft import Draft, LengthLimits, ReplyDraft, day_of, paragraph
from supportable.case.letters.letter_due import OBJECTION, QUESTIONS, DueLetter, list_provider_duties
from supportable.case.letters.letter_parts import NOBODY, Letter, LetterPart, Person
from supportable.case.letters.reply_phrases import COOPERATION, ON_WHAT_TERMS, REMOVAL_AS_CONDITION, questions_about
from supportable.case.log.case_file import CaseFile
from supportable.case.log.timeline import DatedEvent
from supportable.facts.truth import TRUE
from supportable.policy.engine.case_conditions import CASE_CONDITIONS

MAX_WORDS = 200
_LIMITS = (
    LengthLimits(text=30, name=8, reasons=4),
    LengthLimits(text=18, name=6, reasons=4),
    LengthLimits(text=12, name=6, reasons=3),
    LengthLimits(text=10, name=5, reasons=2),
    LengthLimits(text=8, name=4, reasons=1),
    LengthLimits(text=4, name=3, reasons=1, policy=40),
    LengthLimits(text=2, name=2, reasons=0, policy=12),
)


def write_letter(case: CaseFile, due: DueLetter, sender: Person = NOBODY, recipient: Person = NOBODY) -> Letter:
    """Return the letter, with as much detail as there is room for."""
    drafts: dict[str, type[Draft]] = {
        OBJECTION: _ObjectionLetter,
        QUESTIONS: _QuestionsLetter,
        DECLINE: DeclineLetter,
        ENGAGE: EngageLetter,
        RETURN: ReturnLetter,
    }
    draft_class, component_case = drafts.get(due.kind, _DemandLetter), case.view_for(due.component)
    for limits in _LIMITS:
        letter = draft_class(component_case, due, limits).letter(sender, recipient)
        if letter.words < MAX_WORDS:
            break
    return letter


def _list_grounds(reply: ReplyDraft, ruling: Ruling) -> list[LetterPart]:
    """Return the paragraphs that give every case in which the policy allows an action, if there are several."""
    permits = [duty for duty in ruling.deciding if is_permission(duty, ruling.act) and duty.unmet]
    if len(permits) < 2:
        return []
    cases = tuple(as_sentence(f"if {describe_conditions(permit.conditions, reply.component)}") for permit in permits)
    question = f"As we read your policy, it allows such a {reply.noun} in these cases. Which applies?"
    return [paragraph(question), LetterPart(cases, is_list=True)]


class _QuestionsLetter(ReplyDraft):
    """The customer's cooperative letter, where no rule is known or the rules leave it open. It accuses nobody."""

    def title(self) -> str:
        return f"questions about {self.subject()}"

    def body(self) -> Iterator[LetterPart]:
        yield self.opening_paragraph()
        ruling = self.case.ruling_on(self.due.act)
        finding = self.component.fill(f"According to our records, {ruling.moot}.") if ruling.moot and ruling.is_questionable else ""
        questions = questions_about(self.due.act, self.component_in_act)
        if ruling.excuse is Excuse.NO_HELP_OWED:
            yield paragraph(ON_WHAT_TERMS if self.case.has_ended else "On what terms can you help?")
        elif ruling.excuse:
            yield from _list_grounds(self, ruling)
            finding = f"The issue did not appear without {self.component.name}." if ruling.excuse is Excuse.GONE_WITHOUT else finding
        elif ruling.moot in (Moot.RULED_OUT, Moot.APPEARS_WITHOUT, Moot.ONLY_REFERRED):
            questions = (self.component.fill("Which findings still point to {component}?"), "Can troubleshooting continue with you?")
        yield paragraph(finding, COOPERATION)
        yield LetterPart(questions, is_list=True)


class _ObjectionLetter(ReplyDraft):
    """The customer's objection. It objects only to a breach of the policy; otherwise it asks for the basis of the action."""

    def title(self) -> str:
        return f"{'objection to' if self.due.finding == AGAINST else 'question about'} {self.subject()}"

    def body(self) -> Iterator[LetterPart]:
        yield self.opening_paragraph()
        grounds = _list_grounds(self, self.case.ruling_on(self.due.act))
        yield from grounds or self.citation()
        if self.due.asks_about_test(self.case):
            yield paragraph(self._note_findings(), self._ask_about_test())
        else:
            yield paragraph(self._note_findings() if grounds else self._state_objection(), self._state_request())

    def _state_objection(self) -> str:
        """Say why the action is not allowed, or ask whether the conditions that would allow it are met."""
        rule, finding = self.due.rule, self.due.finding
        if finding == NOT_PROVIDED or rule is None:
            # Support asked for a test without the component, and its procedure has no such step.
            return f"Your {self.noun} is not provided for in the {self.vendor} documents that we know of."
        if is_permission(rule, self.due.act):
            return f"{self._note_findings()} {self._ask_about(rule.unmet[: self.limits.reasons])}".strip()
        # The rule is a prohibition or a promise, such as "removal is not a precondition".
        if finding == NOT_SHOWN:
            return f"Until it is clear whether this applies here, your {self.noun} is not shown to be allowed."
        return f"Your {self.noun} is against that policy."

    def _note_findings(self) -> str:
        """Return what the record says for or against an action that is not shown to be allowed, or ""."""
        state = self.case.ledger.state
        if state.attribution == "unrelated":
            return self.component.fill(f"According to our records, {Moot.RULED_OUT}.")
        if state.test_without == "gone":
            return f"We note that the issue did not appear without {self.component.name}."
        return "We note that the issue did not appear in a test." if self.case.has_unqualified_result else ""

    def _ask_about(self, condition_names: Sequence[str]) -> str:
        """Ask whether conditions are met. "You did not say" needs a record that support gave no grounds for its demand."""
        assert self.due.done is not None
        conditions = [self.component.fill(CASE_CONDITIONS[name]) for name in condition_names]
        recorded_grounds = [event.body["grounds"] for event in self.log if event.body.get("demand") == self.due.done.number]
        gave_no_grounds = bool(recorded_grounds) and not any(recorded_grounds)  # `record CASE grounds none` stores an empty list.
        if len(conditions) == 1 and gave_no_grounds:
            return f"You did not say that {conditions[0]}."
        return f"Is it the case that {', and that '.join(conditions) or 'this applies here'}?"

    def _ask_about_test(self) -> str:
        if self.case.ledger.state.reproduction == "undecided":
            return "The attempts that we know of are too few for the goal that was set. Please tell us in writing how many were made."
        return "We do not know yet whether that test ran in a fully supported environment. Please tell us in writing which system was used."

    def _state_request(self) -> str:
        wanted_help = "continue troubleshooting"
        if self.refused:
            assistance = self.component_in_act.fill("assist us in working with {maker}")
            wanted_help = "resume troubleshooting" if self.refused == HELP else assistance
        if self.due.finding != AGAINST:
            return f"Please tell us the basis of your {self.noun} in writing, and whether you can {wanted_help}."
        withdrawal = "" if self.refused else f"withdraw the {self.noun} and "
        return f"Please confirm in writing that you will {withdrawal}{wanted_help}."


_REQUESTS = {
    "suggest-removal": "We suggest that you remove {component}.",
    "request-reproduction": "We ask you to reproduce the issue without {component}.",
    "require-reproduction": "We need you to reproduce the issue without {component}.",
}
_REMOVAL_REQUEST = "To continue troubleshooting, we ask you to remove {component}."


class _DemandLetter(Draft):
    """The engineer's letter: a referral, or a request for removal or reproduction, with its reasons."""

    def title(self) -> str:
        return self.component_in_act.fill(self.due.title_template)

    def body(self) -> Iterator[LetterPart]:
        days, reported = self._group_findings_by_day(), self.opening_sentence("you")
        if len(days) > 1:
            yield paragraph(reported, "The findings so far:")
            yield LetterPart(tuple(f"{day}: {text}" for day, text in days), is_list=True)
        else:
            yield paragraph(reported, *(self._with_day(day, text) for day, text in days))
        request = "We are referring you to {maker}." if self.due.kind == REFERRAL else _REQUESTS.get(self.due.act, _REMOVAL_REQUEST)
        yield paragraph(*map(self.component_in_act.fill, (request, *self._list_next_steps())))
        yield from self.citation()

    def _with_day(self, day: str, sentence: str) -> str:
        if day == self.opened:
            return sentence
        return f"On {day} {sentence[0].lower()}{sentence[1:]}"

    def _group_findings_by_day(self) -> list[tuple[str, str]]:
        """Return each day on which something was found out about the cause, with the sentences that say what."""
        log = self.log
        findings: dict[int, str] = {}
        for number, text in list(self._list_findings({event.number: event for event in log}))[: self.limits.reasons]:
            # One entry of grounds can report several findings.
            findings[number] = f"{findings.get(number, '')} {text}".lstrip()
        findings |= self.describe_appearances()
        events = [event for event in log if event.number in findings]
        by_day = groupby(events, key=lambda event: day_of(event.when))
        return [(day, " ".join(findings[event.number] for event in of_day)) for day, of_day in by_day]

    def _list_findings(self, events: dict[int, DatedEvent]) -> Iterator[tuple[int, str]]:
        """Yield each finding with the number of the event that shows it, most important first."""
        ledger, name = self.case.ledger, self.component.name
        state, event_number = ledger.state, ledger.last_set_by
        if state.attribution in ("suspected", "shown"):
            belief = f"We believe that {name} is the cause" if state.attribution == "shown" else f"We found that {name} may be the cause"
            yield event_number["attribution"], f"{belief}{self.quoted(events[event_number['attribution']].body.get('basis', ''))}."
        # One trial in a lab without the component gives both of the next findings. It is reported once.
        is_same_test = state.reproduction == "not-reproduced" and self.was_tested_in_lab()
        if state.test_without == "gone" and not is_same_test:
            yield event_number["without"], f"The issue did not appear without {name}."
        if state.reproduction == "not-reproduced":
            yield event_number["reproduction"], "The issue could not be reproduced in a fully supported environment."
        if state.removal_stage == "declined":
            yield event_number["removal"], f"You decided to keep {name}."
        if "known_issue" in event_number:
            yield event_number["known_issue"], f"We {'recognised' if state.known_issue else 'did not recognise'} it as a known issue."
        if state.efforts == "failed" and "grounds" in events[event_number["efforts"]].body:
            # Only `record CASE grounds efforts-failed` says so, which names no step.
            yield event_number["efforts"], "Less drastic efforts did not resolve the issue."
        elif state.efforts == "failed":
            last = next(event for event in reversed(events.values()) if event.body.get("what") == "effort")
            count = len(ledger.efforts)
            if count == 1:
                yield last.number, f"One troubleshooting step was tried without success{self.quoted(last.body['effort'])}."
            else:
                yield last.number, f"The last of {count} troubleshooting steps failed{self.quoted(last.body['effort'])}."

    def _list_next_steps(self) -> Iterator[str]:
        """Yield the customer's next steps and the assurances that the policy gives."""
        state = self.case.ledger.state
        state_after_letter = state._replace(has_other_vendor=state.has_other_vendor or self.due.kind == REFERRAL)
        quoted_duties = [duty for duty in list_provider_duties(self.case, state_after_letter) if duty.is_quoted]
        in_force = {(duty.clause.modality, duty.clause.act) for duty in quoted_duties if duty.truth is TRUE}
        if self.due.kind == REPRODUCTION:
            yield "Please tell us whether it still appears, and send us the logs of that attempt."
        elif self.due.kind == REMOVAL:
            yield "Please tell us whether and when you can do so."
            is_request = self.due.act != "suggest-removal"
            may_refer = is_request and find_referral_if_kept(self.case) is not None
            consequence = "you keep it, we may have to refer you to {maker}."
            # The policy may now forbid making the removal a condition for help, or allow it.
            if ("must-not", REMOVAL_AS_CONDITION) in in_force:
                yield "Removal is not a condition for our support" + (f", but if {consequence}" if may_refer else ".")
            elif may_refer and ("may", REMOVAL_AS_CONDITION) in in_force:
                yield f"If {consequence}"
        else:
            has_engaged_vendor = (CUSTOMER, "engage-vendor") in state.done or self.case.ledger.vendor_reply is not None
            if has_engaged_vendor:
                yield "Please continue with them and tell us what they find."
            else:
                yield "Please open a case with them and send us its number."
            if in_force & {("must", "assist-customer-with-vendor"), ("will-try", "assist-customer-with-vendor")}:
                yield "We will try to assist you in that work."
            if ("should-not", "act-as-primary-liaison") in in_force:
                yield "We should not be considered the primary liaison."
