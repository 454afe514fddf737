"""Determines which letters are due in a support case. `letter.py` writes them.

A case is between a customer and a provider (a vendor's support), about a component (a third party's product). For example, once it
records that Microsoft made the removal of a cluster service a condition for help, against its policy, the customer's objection is due.

A duty is a rule of the policy on what a party must or may do. A ruling says whether the duties allow an action now. Due are:

- an objection, while the ruling still objects to a recorded action of the provider;
- the customer's questions, if no rule is known for that action, or the findings so far speak against it;
- a letter of the provider's engineer, while the ruling permits its action, recorded or not;
- the letters with which the customer acts; see `customer_occasions.py`.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from supportable.case.duties import actions, components
from supportable.case.duties.objections import AGAINST, NOT_MET, NOT_PROVIDED, NOT_SHOWN, is_permission
from supportable.case.duties.rules import NOT_REPRODUCED, CaseState, DutyStatus, duty_statuses
from supportable.case.duties.ruling import Excuse, Ruling
from supportable.case.letters.customer_occasions import DECLINE, DUE_WHEN, ENGAGE, RETURN, find_occasions
from supportable.case.log.case_file import CaseFile
from supportable.case.log.timeline import DatedEvent, effective_events
from supportable.case.short_texts import one_line
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.case_conditions import CASE_CONDITIONS

OBJECTION, QUESTIONS = "objection", "questions"
LETTER_KINDS = (OBJECTION, *actions.KINDS_OF_DEMAND, QUESTIONS, DECLINE, ENGAGE, RETURN)
LETTER_TITLES = {
    OBJECTION: "objection concerning {component}",
    actions.REFERRAL: "referral to {maker}",
    actions.REMOVAL: "request to remove {component}",
    actions.REPRODUCTION: "request to reproduce the issue without {component}",
    QUESTIONS: "reply with questions",
    DECLINE: "reply that declines to remove {component}",
    ENGAGE: "support request to {maker}",
    RETURN: "request for assistance with {maker}",
}


class DueLetter(NamedTuple):
    """A letter that is due about the provider's `act`.

    `done` is the event that records the action, and `rule` is the duty to cite. Only an objection has a `finding`: `AGAINST` (the policy),
    `NOT_SHOWN` (to be allowed) or `NOT_PROVIDED` (for); see `Objection.kind`.
    """

    kind: str
    component: Component
    act: str
    rule: DutyStatus | None
    done: DatedEvent | None = None
    finding: str = ""

    @property
    def title(self) -> str:
        return one_line(self.component.fill(self.title_template))

    @property
    def title_template(self) -> str:
        is_suggestion = (self.kind, self.act) == (actions.REMOVAL, "suggest-removal")
        return "suggestion to remove {component}" if is_suggestion else LETTER_TITLES[self.kind]

    @property
    def is_unrecorded_demand(self) -> bool:
        """Whether the engineer has to record `act` after sending the letter."""
        return self.done is None and self.kind in actions.KINDS_OF_DEMAND

    def asks_about_test(self, case: CaseFile) -> bool:
        """Whether the letter asks about a test in which the issue did not appear, because that test may not meet the policy.

        Support refers the customer after such a test, but its rule needs a fully supported environment, and none is recorded.
        """
        lacks_test = self.finding == NOT_SHOWN and self.rule is not None and NOT_REPRODUCED in dict(self.rule.open_conditions)
        return lacks_test and case.view_for(self.component).has_unqualified_result


class LetterChoice(NamedTuple):
    """The letter to write and the others that are due. If there is none, `not_yet` explains what would make one due."""

    due: DueLetter | None
    others: tuple[DueLetter, ...]
    not_yet: tuple[str, ...] = ()


def choose_letter(case: CaseFile, kind: str = "", component: str = "") -> LetterChoice:
    """Return the most recent letter that is due, optionally limited to a kind and a component."""
    case = case.view_for(component)
    letters = candidates = letters_due(case, kind)
    not_yet: Iterable[str] = _explain_when_due(case, kind)
    if not kind and letters and letters[0].kind == DECLINE and case.ledger.state.removal_stage != "declined":
        candidates = tuple(due for due in letters if due.kind not in (DECLINE, *actions.KINDS_OF_DEMAND))
        not_yet = ["The reply that declines says that you have decided, so it is written only if you choose it."]
    for due in candidates:
        fits_component = not component or due.component.id == case.component.id
        if kind in ("", due.kind) and fits_component:
            return LetterChoice(due, others=tuple(letter for letter in letters if letter is not due))
    return LetterChoice(due=None, others=letters, not_yet=tuple(not_yet))


def letters_due(case: CaseFile, wanted_kind: str = "") -> tuple[DueLetter, ...]:
    """Return the letters that are due: those about recorded acts, the latest first, then those that are allowed now.

    A request that is allowed from the start is due only if the case shows a reason for it, or if its kind is `wanted_kind`.
    """
    if case.ledger.state.end in ("resolved", "withdrawn"):
        return ()
    log = effective_events(case.log)
    letters = [*_find_objections(case, log), *_find_questions(case, log)]
    for component_case in (case, *case.component_views()):
        letters += _find_engineers_letters(component_case, wanted_kind)
    _sort_latest_first(letters, log)

    occasions = find_occasions(case, wanted_kind)
    customers_letters = [DueLetter(occasion.kind, case.component, occasion.act, occasion.rule, occasion.done) for occasion in occasions]
    if _do_customers_letters_lead(case, log, letters):
        letters = [*customers_letters, *letters]
    else:
        letters = [*letters, *customers_letters]

    first_of_kind: dict[tuple[str, str], DueLetter] = {}
    for due in letters:
        first_of_kind.setdefault((due.kind, due.component.id), due)
    return tuple(first_of_kind.values())


def _sort_latest_first(letters: list[DueLetter], log: list[DatedEvent]) -> None:
    position_of_event = {event.number: position for position, event in enumerate(log)}

    def rank(due: DueLetter) -> tuple[int, int]:
        if due.done:
            return 0, -position_of_event[due.done.number]
        if due.rule and due.rule.clause.act == due.act:
            # Allowed, but not recorded. The action with the most conditions became available last.
            return 1, -len(due.rule.clause.when)
        return 2, 0  # Allowed only by a rule on another action, as a suggestion to remove is by the rule on a request.

    letters.sort(key=rank)


def _do_customers_letters_lead(case: CaseFile, log: list[DatedEvent], other_letters: list[DueLetter]) -> bool:
    """Whether the letters with which the customer acts come before the others, which are sorted."""
    if case.ledger.awaits_return:
        return True  # The other vendor declined the case.
    if any(event.body.get("what") == "grounds" for event in log):
        return True  # `record CASE grounds` reports the reasons that support gave, so it is the customer who keeps this log.
    # The first letter would object to an action, but the case has moved on since.
    return bool(other_letters) and other_letters[0].kind == OBJECTION and other_letters[0].done != log[-1]


def list_provider_duties(case: CaseFile, state: CaseState | None = None) -> list[DutyStatus]:
    """Return the status of the provider's duties as if the case were open, without those from replaced versions of a document."""
    open_state = (state or case.ledger.state)._replace(is_open=True)
    return [duty for duty in duty_statuses(case.duties, open_state) if duty.clause.party == actions.PROVIDER and not duty.replaced]


def _find_objections(whole_case: CaseFile, log: list[DatedEvent]) -> Iterator[DueLetter]:
    """Yield an objection to each action of the provider that the policy objected to when it was taken, and still does."""
    problems = [problem for problem in whole_case.conduct(today="") if problem.objection.party == actions.PROVIDER]
    about_actions = [problem for problem in problems if problem.objection.kind != NOT_MET]
    for position, event in enumerate(log):
        objections_then = [problem.objection for problem in about_actions if problem.number == event.number]
        if not objections_then:
            continue
        case = whole_case.view_for(objections_then[0].component)
        ruling = case.ruling_on(objections_then[0].act)
        if not ruling.compliance_problems or ruling.is_fulfilled or _is_withdrawn(ruling.act, log[position + 1 :]):
            continue
        # Later information does not turn an action that was merely not shown to be allowed into a breach.
        was_breach = any(objection.kind == AGAINST for objection in objections_then)
        if was_breach and ruling.is_forbidden:
            finding = AGAINST
        else:
            finding = NOT_PROVIDED if ruling.not_provided_for else NOT_SHOWN
        # Cite the vendor's own words if possible, and of those the rule that is nearest to being in effect.
        nearest = min(ruling.deciding, key=lambda rule: (not rule.is_quoted, rule.truth is FALSE, len(rule.open_conditions)))
        yield DueLetter(OBJECTION, case.component, ruling.act, nearest, event, finding=finding)


def _find_questions(whole_case: CaseFile, log: list[DatedEvent]) -> Iterator[DueLetter]:
    """Yield the customer's reply to each open demand that the findings speak against, or that no rule of the vendor states."""
    in_doubt_by_event = {action.number: action for action in whole_case.in_doubt()}
    for position, event in enumerate(log):
        if not event.is_demand:
            continue
        # `doubt_then` judges the demand at its time: it was questionable, or had no rule. `ruling_now` judges it by the whole log.
        doubt_then = in_doubt_by_event.get(event.number)
        if doubt_then:
            case = whole_case.view_for(doubt_then.component)
        else:
            case = whole_case.view_for(components.component_of(event.kind, event.body) or whole_case.component)
        ruling_now = case.ruling_on(event.body["act"])
        later_events = log[position + 1 :]

        # Support asks to remove CrowdStrike, although the issue also appeared without it.
        is_still_questionable = doubt_then is not None and doubt_then.ruling.is_questionable and ruling_now.is_questionable
        stays_questioned = is_still_questionable and not _is_withdrawn(ruling_now.act, later_events)
        # Support makes the removal of CrowdStrike a condition for help, and Microsoft's rules for SQL Server are silent on that.
        has_no_stated_rule = (doubt_then is not None and ruling_now.has_no_rule) or _is_only_our_reading(ruling_now)
        if stays_questioned or (has_no_stated_rule and _is_unanswered(case, ruling_now, later_events)):
            rule = ruling_now.deciding[0] if ruling_now.excuse in (Excuse.NOT_DECLINED, Excuse.GONE_WITHOUT) else None
            yield DueLetter(kind=QUESTIONS, component=case.component, act=ruling_now.act, rule=rule, done=event)


def _is_only_our_reading(ruling: Ruling) -> bool:
    """Whether an action is only implied by a rule, or is a removal that the vendor does not allow in its own words."""
    if not ruling.permits:
        return False
    best_rule = ruling.permits[0]
    if not is_permission(best_rule, ruling.act):
        return True
    return actions.demand_kind_of(ruling.act) == actions.REMOVAL and not best_rule.is_quoted


def _is_unanswered(case: CaseFile, ruling: Ruling, later_events: list[DatedEvent]) -> bool:
    """Whether nothing has settled a demand yet. New evidence (a `judged` event) settles a request for an update."""
    if ruling.act == actions.REQUEST_UPDATE:
        return case.ledger.state.is_open and not any(event.kind == "judged" for event in later_events)
    if actions.ACTS[ruling.act].refuses == actions.HELP:
        return not _is_withdrawn(ruling.act, later_events)
    if not actions.demand_kind_of(ruling.act):
        return False  # Of the other demands, only a referral, a removal and a test without the component get questions.
    if case.component == CLUSTER_SERVICE:
        return False  # This is the nameless placeholder. The letter would ask about a product that nobody mentioned.
    return not ruling.moot and not _was_declined(case, ruling.act)


def _is_withdrawn(act: str, later_events: list[DatedEvent]) -> bool:
    """Whether an action is a refusal, and the provider has since reopened the case or done what it refused."""
    refused_act = actions.refused_by(act)
    if not refused_act:
        return False
    later_acts = {event.body["act"] for event in later_events if event.is_providers_action}
    return refused_act in later_acts or any(event.kind == "reopened" for event in later_events)


def _was_declined(case: CaseFile, act: str) -> bool:
    """Whether the customer declined a removal, or the other vendor a referral. Its letter is then written only if asked for by kind."""
    ledger = case.ledger
    if actions.demand_kind_of(act) == actions.REFERRAL:
        return ledger.vendor_reply is not None and ledger.vendor_reply.answer == "rejected" and ledger.came_back
    return actions.demand_kind_of(act) == actions.REMOVAL and ledger.state.removal_stage == "declined"


def _list_demands(case: CaseFile) -> list[str]:
    """Return the actions that have an engineer's letter, first those that the provider's rules name."""
    clauses = [duty.clause for duty in case.duties if duty.applies is not FALSE and duty.clause.party == actions.PROVIDER]
    acts_in_rules = [clause.act for clause in clauses if clause.modality != "must-not"]
    return [act for act in dict.fromkeys((*acts_in_rules, *case.usual_demands)) if actions.demand_kind_of(act)]


def _find_engineers_letters(case: CaseFile, wanted_kind: str) -> Iterator[DueLetter]:
    """Yield a letter for each permitted demand that is recorded, that the case gives a reason for, or whose kind is `wanted_kind`."""
    event_by_act = {event.body["act"]: event for event in case.component_events if event.is_providers_action}
    for act in _list_demands(case):
        ruling, kind = case.ruling_on(act), actions.demand_kind_of(act)
        has_occasion = act in event_by_act or (ruling.has_reason and ruling.stated_permits)
        is_offered = has_occasion and not _was_declined(case, act)
        if ruling.permits and (is_offered or kind == wanted_kind):
            yield DueLetter(kind=kind, component=case.component, act=act, rule=ruling.permits[0], done=event_by_act.get(act))


def _explain_when_due(case: CaseFile, kind: str) -> Iterator[str]:
    """Yield a sentence for each way in which a letter would become due."""
    if case.ledger.state.end in ("resolved", "withdrawn"):
        yield f"The case was closed as {case.ledger.state.end}."
        return
    if kind in ("", OBJECTION):
        yield "An objection is due once the case records a demand or refusal that the vendor's own words do not allow."
    if kind in DUE_WHEN:
        yield one_line(case.component.fill(f"A {LETTER_TITLES[kind]} is due {DUE_WHEN[kind]}."))
    if kind == QUESTIONS:
        yield "A reply with questions is due while a demand, referral or refusal for which no rule is known is unanswered."
    for candidate in actions.KINDS_OF_DEMAND:
        if kind not in ("", candidate):
            continue
        condition_texts = _list_permitting_conditions(case, candidate)
        # A demand is moot if it has no point any more, as when the component is already removed.
        moot = next((case.ruling_on(act).moot for act in _list_demands(case) if actions.demand_kind_of(act) == candidate), None)
        if condition_texts and not moot:
            for number, conditions in enumerate(condition_texts):
                subject = "It is also" if number else f"A {LETTER_TITLES[candidate]} is"
                yield one_line(case.component.fill(f"{subject} due once it is recorded that {conditions}."))
        elif kind:
            why = f"is no longer needed: {moot}" if moot else "is not due, because no rule is known that provides for it"
            yield one_line(case.component.fill(f"A {LETTER_TITLES[candidate]} {why}."))


def _list_permitting_conditions(case: CaseFile, kind: str) -> list[str]:
    """Return, for each rule that may yet permit a kind of demand, what would have to be recorded."""
    condition_texts = []
    for rule in list_provider_duties(case):
        is_about_kind = actions.demand_kind_of(rule.clause.act) == kind and is_permission(rule, rule.clause.act)
        if is_about_kind and not rule.ended and rule.truth is not TRUE:
            condition_texts.append(_describe_conditions(rule))
    return list(dict.fromkeys(condition_texts))


def _describe_conditions(rule: DutyStatus) -> str:
    conditions = [CASE_CONDITIONS[name] for name, _ in rule.open_conditions]
    if not conditions or rule.applies is not TRUE:
        conditions.append("the rule applies to this deployment")
    return ", and that ".join(conditions) + (" (our reading)" if rule.clause.our_reading else "")
