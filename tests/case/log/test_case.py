"""A case and its log: which entries take effect, in which order, and which actions breach the policy."""

from itertools import permutations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from cases import FULL, PARTS, SUBJECT, at, commands, duties, logs, objections, opened, recorded
from supportable.case.duties.objections import AGAINST, NOT_MET, NOT_SHOWN, is_permission
from supportable.case.duties.rules import CONDITION_TESTS, CaseState
from supportable.case.erasure import plan_erasure, refill_emptied_events
from supportable.case.log.act_names import act_named
from supportable.case.log.command_types import (
    CloseCase,
    EntryDetails,
    EraseTexts,
    FulfilRequest,
    MakeRequest,
    PerformAct,
    RecordEntry,
    RecordReply,
    RecordTrials,
    ReopenCase,
    RetractEntry,
)
from supportable.case.log.commands import make_event, make_opening_event
from supportable.case.log.compliance import find_compliance_problems, group_duties_by_party
from supportable.case.log.events import chain_event, check_log, hashed_body, with_texts
from supportable.case.log.next_step import next_step
from supportable.case.log.state import ledger_of, reproduction_of
from supportable.case.rehearsal.exploration import explore
from supportable.case.stores.store import Erasure
from supportable.errors import CaseError, SupportableError, UsageError
from supportable.facts.truth import TRUE
from supportable.policy.engine.case_conditions import CASE_CONDITIONS

pytestmark = pytest.mark.quick

FAILED = RecordEntry("effort", "support-provider", at(1), {"effort": "restart", "outcome": "not-resolved"})
SUSPECTED = RecordEntry("attribution", "support-provider", at(2), {"attribution": "suspected", "basis": "a dump"})


def act(party: str, name: str, minute: int) -> PerformAct:
    return PerformAct(party, name, at(minute))


def violations(log, today: str = "2009-03-02") -> list[tuple[str, str]]:
    return [(objected.objection.kind, objected.objection.act) for objected in find_compliance_problems(log, duties(), today)]


def test_every_case_condition_of_the_language_can_be_evaluated():
    """A case can evaluate exactly the conditions that a pack may write in `when` and `until`."""
    assert set(CONDITION_TESTS) == set(CASE_CONDITIONS)
    assert all(condition(CaseState()) in (0, 1, 2) for condition in CONDITION_TESTS.values())


@pytest.mark.sampled(one_in=10)
@settings(max_examples=150)
@given(logs())
def test_a_recorded_log_verifies(log):
    """Any recorded log passes verification and is numbered without gaps."""
    assert check_log(log) == []
    assert [event.number for event in log] == list(range(1, len(log) + 1))


@pytest.mark.sampled(one_in=10)
@settings(max_examples=100)
@given(st.data(), st.lists(st.integers(0, 50), min_size=2, max_size=4, unique=True))
def test_the_order_of_recording_does_not_matter(data, minutes):
    """Entries take effect in chronological order, so the order of recording changes neither the state nor the compliance result."""
    many = [data.draw(commands(minute)) for minute in minutes]

    results = set()
    for order in list(permutations(many))[:6]:
        log = recorded(opened(), *order)
        ledger = ledger_of(log)
        found = sorted(
            (objected.when, objected.objection.kind, objected.objection.act, str(objected.objection.why))
            for objected in find_compliance_problems(log, duties(), "2009-03-02")
        )
        results.add((ledger.state, tuple(found)))

    assert len(results) == 1


@pytest.mark.sampled(one_in=4)
@settings(max_examples=150)
@given(logs(), st.sampled_from(["2009-03-02", "2010-01-01"]))
def test_compliance_problems_only_accumulate(log, today):
    """A compliance problem is never removed by later entries."""
    earlier = [objected for objected in find_compliance_problems(log[:-1], duties(), today) if objected.number] if len(log) > 1 else []

    later = find_compliance_problems(log, duties(), today)

    assert all(objected in later for objected in earlier)


@pytest.mark.sampled(one_in=10)
@settings(max_examples=150)
@given(logs())
def test_an_action_is_a_violation_exactly_when_next_does_not_offer_it(log):
    """`next` and `conduct` agree: a burdensome action is a compliance problem exactly if `next` does not show it as allowed."""
    state = ledger_of(log).state
    if not state.is_open:
        return
    for side in group_duties_by_party(state, duties()):
        for standing in (*side.now, *side.not_yet, *side.unclear):
            clause = standing.clause
            if clause.modality != "may" or clause.act == "reproduce-issue":
                continue
            offered = any(is_permission(other, clause.act) and other.truth is TRUE for other in side.now)
            assert bool(objections(duties(), state, side.party, clause.act)) is not offered


def test_removal_needs_both_conditions():
    """A request for removal is allowed only after efforts have failed and a basis has been stated."""
    ask = act("support-provider", "request-removal", 3)

    assert violations(recorded(opened(), ask)) == [(NOT_SHOWN, "request-removal")]
    assert violations(recorded(opened(), FAILED, ask)) == [(NOT_SHOWN, "request-removal")]
    assert violations(recorded(opened(), SUSPECTED, ask)) == [(NOT_SHOWN, "request-removal")]
    assert violations(recorded(opened(), FAILED, SUSPECTED, ask)) == []
    assert violations(recorded(opened(), FAILED, SUSPECTED, ask._replace(when=at(0)))) == [(NOT_SHOWN, "request-removal")]
    resolved = FAILED._replace(details={"effort": "restart", "outcome": "resolved"})
    assert violations(recorded(opened(), resolved, SUSPECTED, ask)) == [(NOT_SHOWN, "request-removal")]


def test_removal_is_no_precondition_without_both_grounds():
    """Making removal a condition for help is against the policy, until a request for it is allowed."""
    demand = act("support-provider", "require-removal-for-help", 4)

    assert violations(recorded(opened("no"), demand)) == [], "no help is owed"
    assert violations(recorded(opened("unknown"), demand)) == [(AGAINST, "require-removal-for-help")]
    assert violations(recorded(opened(), FAILED, demand)) == [(AGAINST, "require-removal-for-help")]
    assert violations(recorded(opened(), SUSPECTED, demand)) == [(AGAINST, "require-removal-for-help")]
    assert violations(recorded(opened(), FAILED, SUSPECTED, demand)) == []


def test_help_is_due_until_the_incompatibility_is_believed():
    """Refusing help is against the policy until an incompatibility is believed with a basis; a suspicion does not end it."""
    refuse = act("support-provider", "refuse-help", 9)
    believed = SUSPECTED._replace(details={"attribution": "shown", "basis": "a dump"})
    no_basis = SUSPECTED._replace(details={"attribution": "shown"})

    assert violations(recorded(opened(), refuse)) == [(AGAINST, "refuse-help")]
    assert violations(recorded(opened("unknown"), refuse)) == [(NOT_SHOWN, "refuse-help")]
    assert violations(recorded(opened("no"), refuse)) == []
    assert violations(recorded(opened(), SUSPECTED, refuse)) == [(AGAINST, "refuse-help")]
    assert violations(recorded(opened(), no_basis, refuse)) == [(NOT_SHOWN, "refuse-help")]
    assert violations(recorded(opened(), believed, refuse)) == []
    assert violations(recorded(opened(), believed, act("support-provider", "end-help", 9))) == []


def test_only_trials_in_a_fully_supported_environment_count_as_not_reproduced():
    """Trials elsewhere never let the provider suggest removal, however many; in a fully supported environment one is enough."""
    suggest = act("support-provider", "suggest-removal", 9)

    def after(environment, count: int, outcome: str = "not-appeared"):
        return violations(recorded(opened(), RecordTrials(environment, outcome, "support-provider", at(5), count), suggest))

    assert after(PARTS, 1000) == after(SUBJECT, 1000) == [(NOT_SHOWN, "suggest-removal")]
    assert after(FULL, 1) == after(FULL, 29) == []
    # Failed efforts and a reasonable basis would still allow it.
    assert set(after(FULL, 1, "appeared")) == {(NOT_SHOWN, "suggest-removal")}
    assert after(FULL, 1000, "no-outcome") == [(NOT_SHOWN, "suggest-removal")]


def test_a_referral_creates_duties_for_both_sides():
    """After a referral the customer must engage the vendor and the provider tries to assist; closing first leaves these duties unmet."""
    refer = act("support-provider", "refer-to-cluster-vendor", 9)
    log = recorded(opened(), RecordTrials(FULL, "not-appeared", "support-provider", at(5), 29), refer)
    due = {(side.party, standing.clause.act) for side in group_duties_by_party(ledger_of(log).state, duties()) for standing in side.now}

    assert {("customer", "engage-vendor"), ("support-provider", "assist-customer-with-vendor")} <= due
    assert violations(recorded(log, act("support-provider", "act-as-primary-liaison", 10))) == []
    closed = recorded(log, CloseCase("referred", "support-provider", at(20)))
    assert {name for kind, name in violations(closed) if kind == NOT_MET} == {
        "help-troubleshoot",
        "assist-customer-with-vendor",
        "engage-vendor",
    }
    helped = act("support-provider", "help-troubleshoot", 13)
    done = recorded(log, act("customer", "engage-vendor", 11), act("support-provider", "assist-customer-with-vendor", 12), helped)
    assert violations(recorded(done, CloseCase("referred", "support-provider", at(20)))) == []


def test_a_missed_deadline_stays_missed_after_late_completion():
    """A duty is unmet from the day after its due date, and permanently if it was done late."""
    until = RecordEntry("deadline", "customer", at(2), {"party": "customer", "act": "engage-vendor", "until": "2009-03-01"})
    log = recorded(opened(), RecordEntry("vendor", "customer", at(1), {"text": "y"}), until)

    assert violations(log, "2009-03-01") == []
    assert violations(log, "2009-03-02") == [(NOT_MET, "engage-vendor")]
    assert violations(recorded(log, act("customer", "engage-vendor", 3)), "2009-03-05") == [(NOT_MET, "engage-vendor")]


def test_a_removal_ends_only_the_requests_for_it():
    """After the customer removes the cluster service, support still tries to help."""
    log = recorded(opened(), FAILED, SUSPECTED, act("support-provider", "request-removal", 3), act("customer", "remove-cluster-service", 4))

    provider, _ = group_duties_by_party(ledger_of(log).state, duties())

    assert [duty.clause.act for duty in provider.now] == ["help-troubleshoot", "reproduce-issue"]
    assert {duty.clause.act for duty in provider.ended} == {"suggest-removal", "request-removal", "require-removal-for-help"}
    assert violations(recorded(log, act("support-provider", "refuse-help", 5)), "2009-03-05") == [(AGAINST, "refuse-help")]


def test_trials_are_decided_per_environment():
    """Each environment has its own decision, based on a goal that cannot be changed after the first trial."""
    goal = RecordEntry("goal", "support-provider", at(1), {"rate": 0.5, "alpha": 0.05})
    log = recorded(
        opened(),
        goal,
        RecordTrials(FULL, "not-appeared", "support-provider", at(5), 5),
        RecordTrials(SUBJECT, "appeared", "customer", at(6)),
    )

    found = {environment.name: decision.outcome for environment, decision in reproduction_of(ledger_of(log))}

    assert found == {"lab": "not-reproduced", "mail": "reproduced"}
    with pytest.raises(CaseError):
        recorded(log, goal._replace(when=at(9)))


REFUSED = [
    PerformAct("customer", "request-removal", at(1)),
    PerformAct("nobody", "request-removal", at(1)),
    PerformAct("customer", "fly", at(1)),
    PerformAct("customer", "engage-vendor", "2009-03-02"),
    RetractEntry(1, "x", "customer", at(1)),
    RetractEntry(7, "x", "customer", at(1)),
    FulfilRequest("customer", at(1)),
    MakeRequest("customer", " ", "support-provider", at(1)),
    MakeRequest("nobody", "logs", "support-provider", at(1)),
    RecordReply("cluster-vendor", "perhaps", at(1)),
    RecordReply("customer", "accepted", at(1)),
    ReopenCase("x", "customer", at(1)),
    PerformAct("customer", "engage-vendor", "2019-03-02T08:59:59Z"),
    RecordEntry("effort", "customer", at(1), {"effort": "x", "outcome": "maybe"}),
    RecordEntry("effort", "customer", at(1), {"effort": " ", "outcome": "resolved"}),
    RecordEntry("rumour", "customer", at(1), {"text": "x"}),
    RecordEntry("note", "nobody", at(1), {"text": "x"}),
    RecordEntry("note", "customer", at(1), {"text": " "}),
    RecordEntry("attribution", "customer", at(1), {"attribution": "sure"}),
    RecordEntry("related", "customer", at(1), {"related": "perhaps"}),
    RecordEntry("deadline", "customer", at(1), {"party": "customer", "act": "engage-vendor", "until": "2009-02-30"}),
    RecordEntry("deadline", "customer", at(1), {"party": "customer", "act": "", "until": "2009-02-03"}),
    RecordEntry("goal", "customer", at(1), {"rate": -1.0}),
    RecordTrials(FULL, "appeared", "support-provider", at(1), 0),
    RecordTrials(FULL, "appeared", "support-provider", at(1), -1),
    RecordTrials(FULL, "appeared", "support-provider", at(1), 10**9),
    RecordTrials(FULL, "odd", "support-provider", at(1)),
    RecordTrials(FULL._replace(role="odd"), "appeared", "support-provider", at(1)),
    CloseCase("odd", "customer", at(1)),
    CloseCase("withdrawn", "support-provider", at(1)),
]


@pytest.mark.parametrize("command", REFUSED, ids=lambda command: f"{type(command).__name__}-{command[0]}")
def test_an_invalid_entry_is_refused_in_one_sentence(command):
    """Bad input raises an error with a sentence and a hint, and the log stays as it was."""
    log = opened()

    with pytest.raises(SupportableError) as raised:
        make_event(log, duties(), command, "2009-04-01T00:00:00Z")

    assert raised.value.hint
    assert "\n" not in raised.value.message


def test_nothing_is_recorded_in_a_closed_case():
    """A closed case rejects actions, efforts, trials and being closed again."""
    log = recorded(opened(), CloseCase("resolved", "customer", at(5)))

    for command in (
        act("customer", "engage-vendor", 6),
        FAILED,
        RecordTrials(FULL, "appeared", "customer", at(6)),
        CloseCase("referred", "customer", at(7)),
    ):
        with pytest.raises(CaseError):
            recorded(log, command)


def test_an_environment_name_is_bound_to_one_deployment():
    """A trial with a changed deployment is refused under the same environment name, so that the counts are not mixed."""
    log = recorded(opened(), RecordTrials(FULL, "not-appeared", "support-provider", at(5)))

    with pytest.raises(CaseError):
        recorded(log, RecordTrials(FULL._replace(digest="d" * 64), "not-appeared", "support-provider", at(6)))


def test_no_secret_in_typed_text_is_stored():
    """Passwords in typed text are redacted before they are stored. Email addresses are retained."""
    typed = "password=hunter2 of eva@contoso.example"
    log = recorded(
        (make_opening_event("c", "2009-03-02T09:00:00Z", {"title": typed, "when": "2009-03-02T09:00:00Z"}),),
        act("customer", "engage-vendor", 1)._replace(text=typed),
        RecordEntry("effort", "customer", at(2), {"effort": typed, "outcome": "resolved", "text": typed}),
        RecordEntry("attribution", "customer", at(3), {"attribution": "suspected", "basis": typed}),
        RecordEntry("note", "customer", at(4), {"text": typed}),
        RecordTrials(FULL, "no-outcome", "customer", at(5), reason=typed),
        CloseCase("resolved", "customer", at(6), typed),
    )

    assert not [event for event in log if "hunter2" in str(event.body)]
    assert "eva@contoso.example" in log[0].body["title"]


def test_an_unknown_name_on_the_command_line_is_a_usage_error():
    """An entry for an unknown party raises `UsageError`."""
    with pytest.raises(UsageError):
        recorded(opened(), PerformAct("nobody", "engage-vendor", at(1)))


def test_a_correction_retracts_an_entry_and_can_itself_be_retracted():
    """A retracted entry affects neither state nor compliance, stays in the log, and is restored by retracting the correction."""
    wrong = recorded(opened(), act("support-provider", "require-removal-for-help", 1))
    corrected = recorded(wrong, RetractEntry(2, "wrong case", "support-provider", at(2)))
    again = recorded(corrected, RetractEntry(3, "it was right", "support-provider", at(3)))

    assert violations(wrong, "2009-03-05") == violations(again, "2009-03-05") != []
    assert violations(corrected, "2009-03-05") == []
    assert ledger_of(corrected).state == ledger_of(opened()).state
    assert corrected[: len(wrong)] == wrong


def test_a_closed_case_can_be_reopened():
    """A case can be reopened even with a time before its closing (clocks may differ); adding a note does not reopen it."""
    solved = RecordEntry("effort", "customer", at(1), {"effort": "restart", "outcome": "resolved"})
    closed = recorded(opened(), solved, CloseCase("resolved", "customer", at(9)))
    noted = recorded(closed, RecordEntry("note", "customer", at(10), {"text": "thanks"}))
    state = ledger_of(recorded(noted, ReopenCase("it came back", "customer", at(8)))).state

    assert not ledger_of(noted).state.is_open
    assert (state.is_open, state.efforts) == (True, "failed")


def test_a_name_is_recognised_with_spaces_and_capitals():
    """Party and action names are normalised."""
    assert recorded(opened(), act("Customer", "Engage vendor", 1))[-1].body["act"] == "engage-vendor"


def test_entries_dated_before_the_opening_count():
    """Troubleshooting usually starts before the case is opened, so earlier efforts affect its state."""
    early = RecordEntry("effort", "customer", "2009-03-01T08:00:00Z", {"effort": "restart", "outcome": "not-resolved"})

    assert ledger_of(recorded(opened(), early)).state.efforts == "failed"


def test_a_request_is_open_until_it_is_fulfilled():
    """The earliest due date comes first, an overdue request is not met, and a fulfilled one is no longer the next step."""
    log = recorded(
        opened(),
        MakeRequest("customer", "logs", "support-provider", at(1), "2009-03-09"),
        MakeRequest("customer", "a dump", "support-provider", at(2), "2009-03-05"),
    )
    steps = [next_step("c", ledger_of(stage), duties(), None) for stage in (log, recorded(log, FulfilRequest("customer", at(3), 3)))]

    assert [(step.party, step.words, step.until) for step in steps if step] == [
        ("customer", "send a dump", "2009-03-05"),
        ("customer", "send logs", "2009-03-09"),
    ]
    assert violations(log, "2009-03-06") == [(NOT_MET, "send a dump")]
    with pytest.raises(CaseError, match="several requests are open"):
        recorded(log, FulfilRequest("customer", at(3)))


def test_erasure_removes_text_and_preserves_the_state():
    """After erasure a case has the same state, matches its receipt and contains no names, including in old-format entries."""
    old = chain_event((), "c", "2009-03-02T09:00:00Z", "opened", {"title": "Eva's mail", "related": "yes", "when": "2009-03-02T09:00:00Z"})
    tried = {"what": "effort", "by": "customer", "when": at(1), "effort": "Eva's restart", "outcome": "pending", "text": ""}
    log = (old, chain_event((old,), "c", at(1), "recorded", tried))
    later = RecordEntry("effort", "customer", at(2), {"effort": "Eva's restart", "outcome": "not-resolved"})
    log = (*log, make_event(log, duties(), later, at(2), "salt", EntryDetails("Eva")))
    removal, found = plan_erasure(log, ())
    erased = [event._replace(body={}) if event.number in removal.bodies else event for event in log]
    erased = [with_texts(event._replace(body=hashed_body(event)), "", {}) if event.number in removal.texts else event for event in erased]
    after = (*erased, make_event(log, duties(), EraseTexts(found, "two years", "customer", at(3)), at(3), "salt"))

    assert removal == Erasure(texts=(3,), bodies=(1, 2))
    assert check_log(after, log[-1].digest, 3) == []
    assert "Eva" not in str([event.body for event in refill_emptied_events(after)])
    assert ledger_of(refill_emptied_events(after)).state == ledger_of(log).state
    assert ledger_of(log).state.efforts == "failed"


def test_the_next_step_is_never_a_compliance_problem():
    """Every reachable open state has a next step, and the policy allows it."""
    base = ledger_of(opened())
    for state in explore(duties()).steps:
        if not state.is_open:
            continue
        step = next_step("c", base._replace(state=state), duties(), None)
        assert step is not None
        words = step.command.split()
        did = "refer-to-cluster-vendor" if words[2] == "refer" else words[5] if words[2] == "act" else ""
        if did and step.party == "support-provider":
            act = act_named(did, step.party, duties(), base.component)
            assert objections(duties(), state, "support-provider", act) == ()
