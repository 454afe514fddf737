"""Replays the log of a support case to find where the case stands: `ledger_of(log)` returns a `Ledger`.

After the events "support requests the removal" and "the customer declines", for example, `ledger.state.removal_stage` is "declined".
Events are applied in the order in which things happened (`when`), not in the order in which they were written.

A ledger is about one component: a third party's product that may cause the issue. The provider is the vendor whose support handles the
case. An effort is a troubleshooting step, an attribution says whether the component is the cause, and a trial is one try to reproduce
the issue.
"""

from collections.abc import Iterable, Sequence

from supportable.case.duties.actions import CUSTOMER, HELP, PROVIDER, REPRODUCE, WORK_TOGETHER, refers_to_vendor
from supportable.case.duties.components import components_in, default_component, is_about
from supportable.case.duties.grounds import after_grounds
from supportable.case.duties.rules import STATE_KEYS, CaseState, after_act, after_change
from supportable.case.log.events import Event
from supportable.case.log.ledger import CaseDetails, Deadline, Environment, Ledger, PartyRequest, TrialBatch, VendorReply
from supportable.case.log.timeline import DatedEvent, effective_events, entries_of
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.trials.decision import TrialDecision, decide
from supportable.trials.goal import TrialThresholds

_BOOKKEEPING_RECORDS = ("note", "issue", "owner", "priority", "ticket")


def ledger_of(log: Sequence[Event], component: Component | None = None) -> Ledger:
    """Return the ledger for a component, or for the default one."""
    if component is None:
        entries = entries_of(log)
        component = default_component(entries, components_in(entries))
    builder = LedgerBuilder(log[0], component)
    for event in effective_events(log):
        builder.apply_event(event)
    return builder.ledger()


def open_requests(log: Sequence[Event]) -> dict[int, str]:
    """Return the texts of the open requests for all components, by event number."""
    texts = {}
    for component in components_in(entries_of(log)):
        for request in ledger_of(log, component).requests:
            if not request.met:
                texts[request.number] = request.text
    return dict(sorted(texts.items()))


def reproduction_of(ledger: Ledger) -> tuple[tuple[Environment, TrialDecision], ...]:
    """Return the trial result for each environment, in the order of their first trials."""
    results = []
    for name, environment in ledger.environments.items():
        attempts = [attempt for attempt in ledger.attempts if attempt.environment == name]
        outcomes = (attempt.outcome for attempt in attempts for _ in range(attempt.trials))
        results.append((environment, decide(outcomes, ledger.goal)))
    return tuple(results)


class _TrialSeries:
    """The outcomes of trials in fully supported environments, and what they show."""

    def __init__(self) -> None:
        self.outcomes: list[str] = []
        self._decision: TrialDecision | None = None
        self._trials_in_decision = 0

    def conclude(self, goal: TrialThresholds | None) -> str:
        """Return none, undecided, reproduced or not-reproduced. A statistical decision is remembered, and stands once it is conclusive."""
        if not self.outcomes:
            return "none"
        # One appearance is enough, unless the goal says that something else can cause the symptom too.
        has_other_causes = goal is not None and goal.background
        if "appeared" in self.outcomes and not has_other_causes:
            return "reproduced"
        if goal is None:
            # No policy sets a number of trials, so one without the issue is enough.
            return "not-reproduced" if "not-appeared" in self.outcomes else "undecided"
        has_new_trials = self._trials_in_decision != len(self.outcomes)
        if self._decision is None or (self._decision.outcome == "undecided" and has_new_trials):
            self._decision = decide(self.outcomes, goal)
            self._trials_in_decision = len(self.outcomes)
        return self._decision.outcome


class LedgerBuilder:
    """Builds the ledger of one component. Call `apply_event` for each event in chronological order, and `ledger` at the end.

    Most attributes become the field of `Ledger` with the same name, and are described there. `state` lacks the result of the trials, which
    `state_now` adds.

    `last_set_by` notes which event changed each field of the state. Handlers also set it themselves where an entry counts
    although it changes nothing, such as a second failed effort.
    """

    def __init__(self, opening: Event, component: Component = CLUSTER_SERVICE) -> None:
        self.component = component
        self.state = CaseState(related=str(opening.body.get("related", "unknown")))
        self.last_set_by: dict[str, int] = {"is_open": opening.number, "related": opening.number}
        self.goal: TrialThresholds | None = None
        self.efforts: dict[int, str] = {}
        self.environments: dict[str, Environment] = {}
        self.attempts: list[TrialBatch] = []
        self.deadlines: list[Deadline] = []
        self.first_done: dict[tuple[str, str], str] = {}
        self.reference_trials = _TrialSeries()
        self.trials_without_component = _TrialSeries()
        self.requests: dict[int, PartyRequest] = {}
        self.vendor_reply: VendorReply | None = None
        owner, priority, ticket = (str(opening.body.get(key) or default) for key, default in CaseDetails().to_json().items())
        self.about = CaseDetails(owner, priority, ticket)
        self.last_progress = str(opening.body.get("when", opening.at))
        self.effort_names: dict[int, str] = {}
        self.arrivals: dict[int, int] = {}  # From the event of a request to the event that fulfilled it.
        self.replies: dict[str, VendorReply] = {}  # The latest of each vendor.
        self.came_back = False
        self.awaits_return = False

    def state_now(self) -> CaseState:
        """Return the state, including the result of the trials so far."""
        by_trials = self.reference_trials.conclude(self.goal)
        # What support reported stands, unless a recorded trial contradicts it.
        is_only_reported = self.state.reproduction == "not-reproduced" and by_trials != "reproduced"
        return self.state if is_only_reported else self.state._replace(reproduction=by_trials)

    def apply_event(self, event: DatedEvent) -> None:
        if not is_about(event.kind, event.body, self.component):
            self.last_progress = max(self.last_progress, event.when)
            return
        before = self.state
        self.awaits_return = self.awaits_return and not event.is_providers_work
        self._apply(event)
        for party_and_act in sorted(self.state.done - before.done):
            self.first_done.setdefault(party_and_act, event.when)
        for key, old, new in zip(STATE_KEYS, before, self.state, strict=True):
            if old != new:
                self.last_set_by[key] = event.number
        is_bookkeeping = event.kind in ("corrected", "removed") or event.body.get("what") in _BOOKKEEPING_RECORDS
        if not is_bookkeeping:
            self.last_progress = max(self.last_progress, event.when)

    def _apply(self, event: DatedEvent) -> None:
        if event.kind == "recorded":
            self._apply_record(event)
        elif event.kind == "acted":
            self._apply_action(event.number, event.body["party"], event.body["act"])
        elif event.kind == "tried":
            self._apply_trials(event)
        elif event.kind == "closed":
            self.state = self.state._replace(is_open=False, end=event.body["end"])
        elif event.kind == "reopened":
            self._reopen()
        elif event.kind == "asked":
            party, text, until, by = (str(event.body[name]) for name in ("party", "text", "until", "by"))
            self.requests[event.number] = PartyRequest(number=event.number, party=party, text=text, until=until, when=event.when, by=by)
        elif event.kind == "arrived":
            self.arrivals[event.body["event"]] = event.number
        elif event.kind == "answered":
            self._apply_reply(event)

    def _apply_action(self, number: int, party: str, act: str) -> None:
        self.state = after_act(self.state, party, act)
        if act == "decline-removal":
            self.last_set_by["removal"] = number  # A second refusal changes no state, but it answers the second request.
        if act in ("engage-vendor", WORK_TOGETHER) or refers_to_vendor(act):
            self.came_back = False

    def _reopen(self) -> None:
        """Drop the findings that closed the case: the fix did not last, and the issue is back even if the component is gone."""
        state = self.state
        self.efforts = {first: "not-resolved" if outcome == "resolved" else outcome for first, outcome in self.efforts.items()}
        # The issue stayed away without the component, but now it is back. So that test no longer counts.
        if state.test_without == "gone" and (state.end == "resolved" or state.removal_stage == "done"):
            self.trials_without_component = _TrialSeries()
            state = state._replace(test_without="none")
        # The component was blamed and removed, and the issue came back without it. So the cause is unknown again.
        if (state.end, state.removal_stage, state.attribution) == ("resolved", "done", "shown"):
            state = state._replace(attribution="unknown", basis=False)
        self.state = state._replace(is_open=True, end="", efforts=_sum_up_efforts(self.efforts.values()))
        self.came_back = True

    def _apply_reply(self, event: DatedEvent) -> None:
        """Apply another vendor's reply. Its ticket number and engineer persist until a later reply replaces them."""
        party, answer, ticket, engineer, until = (str(event.body[name]) for name in ("party", "answer", "number", "engineer", "until"))
        reply = VendorReply(event.number, event.when, party, answer, ticket, engineer, until)
        if previous := self.replies.get(party):
            reply = reply._replace(number=ticket or previous.number, engineer=engineer or previous.engineer)
            # If the previous reply asked for information, this one ends that request.
            self.arrivals.setdefault(previous.event, event.number)
        if answer == "information":
            self.requests[event.number] = self._make_information_request(reply, event.body["text"])
        self.vendor_reply = self.replies[party] = reply
        self.came_back = answer == "rejected"
        # If support contacted the vendor itself, the customer has no rejection to bring back to support.
        is_providers_contact = (PROVIDER, WORK_TOGETHER) in self.state.done and (CUSTOMER, "engage-vendor") not in self.state.done
        self.awaits_return = self.came_back and party == self.component.party and not is_providers_contact
        self.state = self.state._replace(has_other_vendor=True)

    def _make_information_request(self, reply: VendorReply, details: str) -> PartyRequest:
        if reply.party == self.component.party and self.component.maker:
            vendor = self.component.maker
        else:
            vendor = "the " + reply.party.replace("-", " ")
        text = f"{vendor} the information it requested"
        if details:
            text += f" ({details})"
        # The provider is no liaison for a vendor that the customer engaged.
        is_customers_contact = (CUSTOMER, "engage-vendor") in self.state.done and (PROVIDER, WORK_TOGETHER) not in self.state.done
        party = CUSTOMER if is_customers_contact else PROVIDER
        return PartyRequest(number=reply.event, party=party, text=text, until=reply.until, when=reply.when, by=reply.party)

    def _apply_record(self, event: DatedEvent) -> None:
        body, state = event.body, self.state
        match body["what"]:
            case "effort":
                self.efforts[body["first"]] = body["outcome"]
                self.effort_names[body["first"]] = body["effort"]
                self.state = state._replace(efforts=_sum_up_efforts(self.efforts.values()))
                self.last_set_by["efforts"] = event.number
                if body["by"] == PROVIDER:
                    self.state = self.state._replace(done=self.state.done | {(PROVIDER, HELP)})
            case "attribution":
                self.state = state._replace(attribution=body["attribution"], basis=bool(str(body.get("basis", "")).strip()))
                self.last_set_by["attribution"] = self.last_set_by["basis"] = event.number
            case "grounds":
                self._apply_grounds(body["grounds"])
            case "related":
                self.state = state._replace(related=body["related"])
            case "reproduction":
                self._apply_test_without_component(appears=body["outcome"] == "appeared")
                self.last_set_by["without"] = event.number
            case "known-issue":
                self.state = state._replace(known_issue=body["known"] == "yes")
                self.last_set_by["known_issue"] = event.number
            case "vendor":
                self.state = state._replace(has_other_vendor=True)
            case "change":
                self.state = after_change(state)
            case "deadline":
                self.deadlines.append(Deadline(number=event.number, party=body["party"], act=body["act"], until=body["until"]))
            case "owner":
                self.about = self.about._replace(owner=str(body["owner"]))
            case "priority":
                self.about = self.about._replace(priority=str(body["priority"]))
            case "ticket":
                self.about = self.about._replace(ticket=str(body["ticket"]))
            case "goal":
                self.goal = TrialThresholds.from_json(body)

    def _apply_grounds(self, grounds: Sequence[str]) -> None:
        """Apply the reasons that support gave for a demand, such as `efforts-failed`. A recorded trial outweighs `not-reproduced`."""
        if self.reference_trials.conclude(self.goal) == "reproduced":
            grounds = [ground for ground in grounds if ground != "not-reproduced"]
        self.state = after_grounds(self.state, grounds)
        if grounds:
            # Its findings show that support has worked on the issue.
            self.state = after_act(self.state, PROVIDER, HELP)

    def _apply_test_without_component(self, *, appears: bool) -> None:
        """Apply a reproduction without the component. If the issue still appears, the case returns to the provider."""
        self.state = self.state._replace(test_without="appears" if appears else "gone", done=self.state.done | {(CUSTOMER, REPRODUCE)})
        self.came_back = self.came_back or (appears and self.state.has_other_vendor)

    def _apply_trials(self, event: DatedEvent) -> None:
        body = event.body
        environment = self._update_environment(Environment.from_json(body["environment"]))
        attempt = TrialBatch(
            number=event.number,
            when=event.when,
            environment=environment.name,
            outcome=body["outcome"],
            trials=body["trials"],
            by=body["by"],
            evidence=tuple((str(file), str(digest)) for file, digest in body["evidence"]),
            components=tuple((str(part), str(value)) for part, value in body["components"]),
            reason=body["reason"],
        )
        self.attempts.append(attempt)
        if environment.is_reference:
            self._count_trials(environment, attempt)
        self.state = self.state._replace(done=self.state.done | {(body["by"], "reproduce-issue")})

    def _update_environment(self, environment: Environment) -> Environment:
        """Store the latest description of an environment, revise its earlier trials accordingly, and return what was stored."""
        # Each unmet requirement for a lab begins with the id of a component. Keep those for this component.
        environment = environment._replace(lacks=tuple(lack for lack in environment.lacks if self.component.has_id(lack[0])))
        before = self.environments.get(environment.name)
        if before is not None and before.digest != environment.digest:
            # A lab that did not count was described again. Its earlier trials may have run on something else.
            self.attempts = [attempt for attempt in self.attempts if attempt.environment != before.name]
        elif before is not None:
            # The same lab again. If a person vouches that it is fully supported, that covers all its trials, earlier and later.
            environment = environment._replace(vouched=environment.vouched or before.vouched)
            has_become_reference = environment.is_reference and not before.is_reference
            if has_become_reference and (environment.vouched or environment.apart_from_end):
                for attempt in self.attempts:
                    if attempt.environment == before.name:
                        self._count_trials(environment, attempt)
        self.environments[environment.name] = environment
        return environment

    def _count_trials(self, reference: Environment, attempt: TrialBatch) -> None:
        """Apply trials in a fully supported environment. If it lacks the component, they are also a test without that."""
        outcomes = [attempt.outcome] * attempt.trials
        # Without a goal, the trial in which the issue appeared stays the deciding event, even if later trials go well.
        if attempt.outcome == "appeared" or self.goal or self.reference_trials.conclude(goal=None) != "reproduced":
            self.last_set_by["reproduction"] = attempt.number
        self.reference_trials.outcomes += outcomes
        lacks_component = any(map(self.component.has_id, reference.absent_components))
        if not lacks_component:
            return
        self.trials_without_component.outcomes += outcomes
        result = self.trials_without_component.conclude(self.goal)
        if result == "reproduced" and attempt.outcome == "appeared":
            self._apply_test_without_component(appears=True)
        elif result == "not-reproduced" and self.state.test_without != "appears":
            self._apply_test_without_component(appears=False)

    def ledger(self) -> Ledger:
        requests = tuple(request._replace(met=self.arrivals.get(request.number, 0)) for request in self.requests.values())
        pending = tuple(self.effort_names[first] for first, outcome in self.efforts.items() if outcome == "pending")
        return Ledger(
            state=self.state_now(),
            last_set_by=self.last_set_by,
            goal=self.goal or TrialThresholds(),
            has_goal=self.goal is not None,
            efforts=self.efforts,
            environments=self.environments,
            attempts=tuple(self.attempts),
            deadlines=tuple(self.deadlines),
            first_done=self.first_done,
            requests=requests,
            vendor_reply=self.vendor_reply,
            about=self.about,
            last_progress=self.last_progress,
            pending=pending,
            came_back=self.came_back,
            awaits_return=self.awaits_return and self.came_back,
            component=self.component,
        )


def _sum_up_efforts(outcomes: Iterable[str]) -> str:
    distinct = set(outcomes)
    if "resolved" in distinct:
        return "resolved"
    if "pending" in distinct:
        return "pending"
    return "failed" if distinct else "none"
