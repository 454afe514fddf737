"""Chooses the next step of a support case, and the command that records it.

In a new case the step may be: the support provider is to "troubleshoot the issue, and record each step and its result", with the command
`supportable case record CASE effort "what was tried" --outcome not-resolved`. `next_step` has the order in which steps are considered.
A suggested step is never against the policy. It can repeat: "continue troubleshooting" may follow one failed effort after another.

The ledger sums up the log for one component: a third party's product that may cause the issue. Duties are the policy's rules for the
parties, and `duties_now` has those in effect at this stage. The answer is the stored result of checking the system.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from supportable.case.duties.actions import CUSTOMER, HELP, PROVIDER, REQUEST_UPDATE, act_words, refused_by, word_for
from supportable.case.duties.grounds import NO_GROUND, describe_grounds
from supportable.case.duties.implied_duties import NOT_SUPPORTED, OPEN
from supportable.case.duties.rules import CaseState, Duty, DutyStatus, duty_statuses
from supportable.case.log import cause_steps, proposals, vendor_steps
from supportable.case.log.contested import ContestedDemand
from supportable.case.log.ledger import Ledger
from supportable.case.printed_commands import case_command
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.fields import FIELDS
from supportable.facts.truth import TRUE

OWN_PRODUCT = "a product of the vendor that handles the case"
"""What an issue must involve to be `related`, where that vendor is not known yet."""


class StepOption(NamedTuple):
    """A command of a step. `words` say when to use it, and hold for the options that follow without any."""

    words: str
    command: str


class NextStep(NamedTuple):
    """The next step: the responsible party, a description, the command that records it, and the waiting and due dates."""

    party: str
    words: str
    command: str
    since: str = ""
    until: str = ""
    other_command: str = ""
    """The command that records the other choice, where there are two, or that writes the objection."""
    is_objection: bool = False
    options: tuple[StepOption, ...] = ()
    """All commands of the step, in the order in which they are shown."""
    letters: tuple[str, ...] = ()
    """The kinds of letter that they write."""
    asks_for_grounds: bool = False

    def plain(self) -> dict[str, Any]:
        return {**self._asdict(), "options": [option._asdict() for option in self.options], "letters": list(self.letters)}


def next_step(
    case: str,
    ledger: Ledger,
    duties: Sequence[Duty],
    answer: Mapping[str, Any] | None,
    causes: Sequence[str] = (),
    *,
    other_ledgers: Sequence[Ledger] = (),
    covered: str = "",
    contested: Sequence[ContestedDemand] = (),
    has_ended: bool = False,
    store: str = "",
    possible_demands: Sequence[str] = (),
) -> NextStep | None:
    """Return the next step, or `None` if the case is closed.

    `causes` come from its trials, `other_ledgers` are those of other components, and `covered` names the provider's own products.
    The `ledger` must be without the `contested` demands. `has_ended` says whether a release is past its end of support.
    `possible_demands` are the actions for the customer to choose from, if it is unclear what support said.
    """
    if not ledger.state.is_open:
        return None
    duties = [duty for duty in duties if not duty.replaced]
    # A duty without conditions holds at every stage of a case, and so proposes no step.
    staged_duties = [duty for duty in duty_statuses(duties, ledger.state) if duty.clause.when or duty.clause.until]
    duties_now = [duty for duty in staged_duties if duty.truth is TRUE]
    ruled_out_question = cause_steps.ask_if_ruled_out(ledger, duties)

    # The first step that applies wins.
    # 1. What someone waits for, and what ends or interrupts the work.
    step = _propose_awaited_step(ledger)  # Logs were requested, and have not arrived.
    step = step or _ask_which_demand(possible_demands, ledger.component)  # It is unclear what support said.
    step = step or vendor_steps.propose_ending(ledger, duties, duties_now)  # An effort resolved the issue.
    step = step or vendor_steps.return_to_provider(ledger, duties_now)  # The component's vendor declined the case.
    step = step or _object_to(contested, ledger.component)  # Support demanded a removal too early.
    # 2. A test without the component, or work with its vendor, is under way.
    step = step or ruled_out_question or cause_steps.follow_test_without(ledger, duties, duties_now)
    step = step or vendor_steps.work_with_vendor(ledger, duties, duties_now)
    # 3. Information that the policy needs.
    step = step or _ask_about_unknown_words(ledger, answer)
    step = step or _settle_whether_help_is_owed(ledger.state, answer, duties_now, covered, has_ended=has_ended)
    # 4. The search for the cause.
    step = step or cause_steps.follow_trials(ledger, causes)  # The trials point to a driver.
    step = step or cause_steps.finish_open_work(ledger, duties)  # An effort has no result yet.
    step = step or cause_steps.restore_if_ruled_out(ledger, duties_now)  # The component was removed in vain.
    step = step or cause_steps.make_allowed_request(ledger, duties, duties_now)  # Its removal may be requested now.
    # 5. This component is ruled out, and another has not been looked at.
    component = ledger.component
    candidate = next((other.component for other in other_ledgers if other.state.attribution == "unknown"), None)
    if step is None and ledger.state.attribution == "unrelated" and candidate is not None:
        words = f"{component.name} is ruled out: may {candidate.name} be the cause?"
        step = proposals.propose_attribution(words, "suspected", f"what points to {candidate.name}")
        component = candidate
    # 6. Nothing else is due.
    step = step or cause_steps.troubleshoot(ledger, duties, duties_now)

    if step is not ruled_out_question:  # That question already states the finding.
        step = _mention_appearance_elsewhere(step, ledger, duties)
    step = proposals.add_providers_letters(step, ledger.component)
    step = proposals.recall_removals(step, (ledger, *other_ledgers))
    selection = ("--component", component.id) if other_ledgers else ()
    return _fill_in_commands(step._replace(since=step.since or ledger.last_progress), case, component, selection, store)


def _fill_in_commands(step: proposals.Proposal, case: str, component: Component, selection: tuple[str, ...], store: str) -> NextStep:
    """Turn the commands of a proposal into command lines. `selection` is the option `--component ID`, if the case has several."""

    def write(command: tuple[str, ...]) -> str:
        if not command:
            return ""
        verb, *arguments = command
        if verb == "act":
            party, act, *rest = arguments
            arguments = [party, word_for(party, act, component), *rest]
        if "--component" not in command:
            arguments += selection
        return case_command(verb, case, *arguments, store=store)

    words_by_command = {option.command: option.words for option in step.options}
    for command in filter(None, (step.other_command, step.command)):
        words_by_command.setdefault(command, "")
    return NextStep(
        party=step.party,
        words=step.words,
        command=write(step.command),
        since=step.since,
        until=step.until,
        other_command=write(step.other_command),
        is_objection=step.is_objection,
        options=tuple(StepOption(words, write(command)) for command, words in words_by_command.items()),
        letters=tuple(command[-1] for command in words_by_command if command[0] == "letter"),
        asks_for_grounds=step.command[:2] == ("record", "grounds"),
    )


def _mention_appearance_elsewhere(step: proposals.Proposal, ledger: Ledger, duties: Sequence[Duty]) -> proposals.Proposal:
    """Remind the reader that the issue also appeared without the component, until that is ruled out or the issue is resolved."""
    finding = cause_steps.describe_appearance_elsewhere(ledger, duties)
    if not finding or ledger.state.attribution == "unrelated" or ledger.state.efforts == "resolved":
        return step
    return step._replace(words=f"{step.words} (note that {finding})")


def _propose_awaited_step(ledger: Ledger) -> proposals.Proposal | None:
    """Return the open request or agreed deadline that is due first."""
    open_steps = [
        proposals.Proposal(request.party, request.words, ("arrived", str(request.number)), request.when, request.until)
        for request in ledger.requests
        if not request.met
    ]
    open_steps += [
        proposals.propose_act(deadline.party, deadline.act, ledger.component)._replace(until=deadline.until)
        for deadline in ledger.deadlines
        if (deadline.party, deadline.act) not in ledger.state.done
    ]
    # Those without a due date come last.
    return min(open_steps, key=lambda step: step.until or "9999", default=None)


def _ask_which_demand(acts: Sequence[str], component: Component) -> proposals.Proposal | None:
    if not acts:
        return None
    options = [proposals.ProposedOption(act_words(act, component), ("act", PROVIDER, act)) for act in acts]
    # The main command must accuse nobody, because a program may run it unread.
    step = proposals.propose_effort("which of these did support do?")
    return step._replace(
        party=CUSTOMER, options=(*options, proposals.ProposedOption("none of these: it goes on troubleshooting", step.command))
    )


def _object_to(contested: Sequence[ContestedDemand], component: Component) -> proposals.Proposal | None:
    """Ask for the grounds of the latest contested demand, and then object. The provider's next work ends this step."""
    demand = next((demand for demand in contested if demand.awaits_objection), None)
    if demand is None:
        return None
    action = act_words(demand.act, component)
    refused_act = refused_by(demand.act)
    if refused_act and not demand.is_forbidden:
        return None  # the other steps settle whether help is owed, or lead to the referral
    grounds = [proposals.ProposedOption(describe_grounds(names, component), ("record", "grounds", *names)) for names in demand.grounds]
    if grounds and not demand.is_answered:
        no_ground = proposals.ProposedOption("support gave no such ground", ("record", "grounds", NO_GROUND))
        words = f"is there a ground on which support may {action}?"
        return proposals.Proposal(CUSTOMER, words, no_ground.command, options=(*grounds, no_ground))
    if demand.is_forbidden:
        words = f"send the objection: by its policy, support is not to {action}"
    else:
        words = f"ask in writing on what basis support may {action}"
    if refused_act in ("", HELP):
        resumption = proposals.propose_effort(f"{words}; then record how it continues troubleshooting")
    else:
        resumption = proposals.propose_act(PROVIDER, refused_act, component)._replace(words=f"{words}; then record its assistance")
    letter = proposals.offer_letter("objection")
    late_grounds = [option._replace(words=f"if it answers that {option.words}") for option in grounds]
    options = (letter, proposals.ProposedOption("", resumption.command), *late_grounds)
    return resumption._replace(party=CUSTOMER, other_command=letter.command, is_objection=True, options=options)


def _ask_about_unknown_words(ledger: Ledger, answer: Mapping[str, Any] | None) -> proposals.Proposal | None:
    """Ask about words that were not recognised, while the case has no component and nothing else was done."""
    unrecognised = (answer or {}).get("unrecognised", ())
    if not unrecognised or ledger.component != CLUSTER_SERVICE:
        return None
    if ledger.state.done or ledger.state.efforts != "none":
        return None
    words = f"`{unrecognised[0]}` was not recognised: if it is a third-party product, add it with its kind"
    return proposals.Proposal(CUSTOMER, words, ("component", unrecognised[0], "--kind", "KIND"))


def _settle_whether_help_is_owed(
    state: CaseState, answer: Mapping[str, Any] | None, duties_now: Sequence[DutyStatus], covered: str, *, has_ended: bool
) -> proposals.Proposal | None:
    """Return the step that determines whether help is owed. Questions are skipped if help is owed anyway or has started."""
    if state.related == "unknown":
        words = f"does the issue involve {covered or OWN_PRODUCT}? The vendor's help depends on it"
        return proposals.Proposal(CUSTOMER, words, ("record", "related", "yes"))
    if answer is None or state.removal_stage != "none":
        return None
    if answer["status"] == NOT_SUPPORTED:
        return _restore_support(state, has_ended=has_ended)
    is_owed = any((duty.clause.party, duty.clause.act, duty.clause.modality) == (PROVIDER, HELP, "must") for duty in duties_now)
    if is_owed or (PROVIDER, HELP) in state.done:
        return None
    if answer["status"] == OPEN and answer["questions"]:
        return _ask_for_fact(answer["questions"][0])
    return None


def _ask_for_fact(question: Mapping[str, Any]) -> proposals.Proposal:
    """Ask the customer an open question about the system. The command takes the fact itself, or else a file with evidence."""
    field = next((FIELDS[name] for name in question["fields"] if name in FIELDS), None)
    if field is None:
        fact = "PATH"
    elif field.kind == "boolean":
        fact = f"{field.name}=YES-OR-NO"
    else:
        fact = f"{field.name}=VALUE"
    return proposals.Proposal(CUSTOMER, question["text"], ("evidence", fact))


def _restore_support(state: CaseState, *, has_ended: bool) -> proposals.Proposal | None:
    """Return the step for an unsupported system, or `None` if the provider works on it although its release is past its end of support."""
    words = "change the deployment to a supported configuration and send new evidence"
    change = proposals.Proposal(CUSTOMER, words, ("evidence", "PATH"))
    if not has_ended:
        return change
    work = {act for party, act in state.done if party == PROVIDER} - {"refuse-help", "end-help", REQUEST_UPDATE}
    if work or state.attribution != "unknown":
        return None
    effort = proposals.propose_effort(f"if support still takes the case, record what it tries; otherwise {words}")
    return change._replace(words=effort.words, other_command=effort.command)
