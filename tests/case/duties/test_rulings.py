"""The rulings and findings of a case, on tables of plain records. No pack is loaded."""

import pytest

import strategies
from cases import FULL, PARTS, SUBJECT, at, objections, opened, recorded
from plain_records import table
from supportable.case.duties.actions import CUSTOMER, HELP, PROVIDER
from supportable.case.duties.objections import AGAINST, NOT_PROVIDED, NOT_SHOWN
from supportable.case.duties.rules import (
    CONDITION_TESTS,
    FALSE_CONDITION_WORDS,
    NOT_REPRODUCED,
    CaseState,
    Duty,
    after_act,
    after_change,
    duty_statuses,
)
from supportable.case.duties.ruling import Moot, ruling_on
from supportable.case.log.command_types import CloseCase, PerformAct, RecordEntry, RecordReply, RecordTrials, ReopenCase
from supportable.case.log.next_step import next_step
from supportable.case.log.state import ledger_of
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.conditions import All
from supportable.facts.truth import FALSE, TRUE, UNKNOWN

pytestmark = pytest.mark.quick

REFER, REMOVE, SUGGEST, CONDITION = "refer-to-cluster-vendor", "request-removal", "suggest-removal", "require-removal-for-help"
GROUNDS = ("less-drastic-efforts-failed", "reasonable-basis")


def with_findings(state, value_by_key):
    return CaseState(*(state.by_key() | value_by_key).values())


def duty(modality: str, act: str, *when: str, until: tuple[str, ...] = ()) -> Duty:
    clause = strategies.clause(1, "duty", All(()), None, None)
    clause = clause._replace(party=PROVIDER, modality=modality, act=act, when=when, until=until)
    return Duty(clause, TRUE, when_removed=FALSE)


PROMISE = duty("will-try", HELP, "issue-related-to-workload", until=("incompatibility-believed",))
PROHIBITION = duty("must-not", CONDITION, "case-open")
RULES = (
    PROMISE,
    PROHIBITION,
    duty("may", REMOVE, *GROUNDS),
    duty("may", REFER, NOT_REPRODUCED),
    duty("may", REFER, *GROUNDS, "removal-not-done"),
)
PROCEDURE = tuple(rule._replace(complete=True) for rule in RULES)
NEW = CaseState(related="yes")
SUSPECTED = NEW._replace(efforts="failed", attribution="suspected", basis=True)
BELIEVED = SUSPECTED._replace(attribution="shown")


@pytest.mark.parametrize(
    ("state", "act", "objection", "allowed"),
    [
        (NEW, CONDITION, AGAINST, "no"),
        (BELIEVED, CONDITION, AGAINST, "no"),
        (NEW, "refuse-help", AGAINST, "no"),
        (CaseState(), "refuse-help", NOT_SHOWN, "depends"),
        (CaseState(related="no"), "refuse-help", None, "yes"),
        (SUSPECTED, "end-help", AGAINST, "no"),
        (BELIEVED._replace(basis=False), "end-help", NOT_SHOWN, "depends"),
        (BELIEVED, "end-help", None, "yes"),
        (BELIEVED._replace(removal_stage="done"), "end-help", None, "yes"),
        (SUSPECTED._replace(removal_stage="done"), "end-help", AGAINST, "no"),
        (NEW, REMOVE, NOT_SHOWN, "depends"),
        (SUSPECTED, REMOVE, None, "yes"),
        (BELIEVED, REMOVE, None, "yes"),
        (SUSPECTED, SUGGEST, None, "yes"),
        (SUSPECTED._replace(basis=False), REMOVE, NOT_SHOWN, "depends"),
        (SUSPECTED._replace(efforts="pending"), REMOVE, NOT_SHOWN, "depends"),
        (SUSPECTED._replace(efforts="resolved"), REMOVE, NOT_SHOWN, "no"),
        (SUSPECTED._replace(attribution="unrelated"), REMOVE, NOT_SHOWN, "no"),
        (NEW._replace(reproduction="not-reproduced"), REFER, None, "yes"),
        (NEW._replace(reproduction="not-reproduced", removal_stage="done"), REFER, None, "yes"),
        (NEW._replace(reproduction="not-reproduced", attribution="unrelated"), REFER, None, "depends"),
        (NEW._replace(reproduction="undecided"), REFER, NOT_SHOWN, "depends"),
        (NEW._replace(reproduction="reproduced"), REFER, NOT_SHOWN, "no"),
        (SUSPECTED._replace(removal_stage="requested"), REFER, NOT_SHOWN, "depends"),
        (SUSPECTED._replace(removal_stage="declined"), REFER, None, "yes"),
        (NEW, "request-reproduction", NOT_PROVIDED, "depends"),
        (NEW, "request-update", None, "unknown"),
    ],
)
def test_a_complete_procedure_rules_by_the_findings(state, act, objection, allowed):
    assert {held.kind for held in objections(PROCEDURE, state, PROVIDER, act)} == {objection} - {None}
    assert ruling_on(PROCEDURE, state, act, CLUSTER_SERVICE).allowed == allowed


@pytest.mark.parametrize(
    ("rule", "act", "objection"),
    [
        (PROHIBITION, CONDITION, AGAINST),
        (PROHIBITION._replace(applies=UNKNOWN), CONDITION, NOT_SHOWN),
        (PROHIBITION._replace(applies=FALSE), CONDITION, None),
        (PROHIBITION._replace(replaced="2019-09-16"), CONDITION, None),
        (PROHIBITION._replace(clause=PROHIBITION.clause._replace(our_reading=True)), CONDITION, None),
        (PROMISE._replace(replaced="2019-09-16"), "refuse-help", None),
        (PROMISE, REMOVE, None),
        (duty("may", REFER, "reasonable-basis"), REFER, NOT_SHOWN),
        (duty("must", REFER, "reasonable-basis"), REFER, None),
    ],
)
def test_an_objection_needs_the_vendors_own_current_words(rule, act, objection):
    assert {held.kind for held in objections([rule], NEW, PROVIDER, act)} == {objection} - {None}
    assert ruling_on([rule], NEW, act, CLUSTER_SERVICE).has_no_rule == (objection is None)


def on_component(modality: str, act: str, *when: str, **changes) -> Duty:
    rule = duty(modality, act, *when)
    return rule._replace(clause=rule.clause._replace(components=CLUSTER_SERVICE.kinds, **changes))


REPRODUCE = "request-reproduction"
MAY_REMOVE = on_component("may", REMOVE)
WITH_BASIS = on_component("may", REMOVE, "reasonable-basis")
PARAPHRASE = PROHIBITION.clause.citation._replace(words="[no precondition]")
RULINGS = {
    "no rule is not a no": ([], REMOVE, "unknown", False),
    "a permission": ([MAY_REMOVE], REMOVE, "yes", False),
    "one permission is enough": ([WITH_BASIS, MAY_REMOVE], REMOVE, "yes", False),
    "a prohibition outranks it": ([MAY_REMOVE, duty("should-not", REMOVE)], REMOVE, "no", True),
    "a possible prohibition leaves it open": ([MAY_REMOVE, duty("must-not", REMOVE, "reasonable-basis")], REMOVE, "depends", True),
    "a paraphrase prohibits nothing": ([on_component("must-not", REMOVE, citation=PARAPHRASE)], REMOVE, "unknown", False),
    "nor does another party's rule": ([on_component("must-not", REMOVE, party="cluster-vendor")], REMOVE, "unknown", False),
    "another party's permission": ([on_component("may", REMOVE, party="cluster-vendor")], REMOVE, "unknown", False),
    "a replaced permission": ([MAY_REMOVE._replace(replaced="2019-09-16")], REMOVE, "unknown", False),
    "one that has ended": ([duty("may", REMOVE, "reasonable-basis", until=("case-open",))], REMOVE, "unknown", False),
    "one that may not apply": ([MAY_REMOVE._replace(applies=UNKNOWN)], REMOVE, "depends", False),
    "and may make a condition needless": ([WITH_BASIS, MAY_REMOVE._replace(applies=UNKNOWN)], REMOVE, "depends", False),
    "the condition of a rule that may not apply": ([WITH_BASIS._replace(applies=UNKNOWN)], REMOVE, "unknown", False),
    "a condition that awaits its entry": ([on_component("may", REFER, "incompatibility-believed")], REFER, "depends", True),
    "an inferred condition": ([on_component("may", REMOVE, "reasonable-basis", our_reading=True)], REMOVE, "depends", False),
    "a stage of the case is no condition": ([duty("may", REMOVE, "vendor-involved")], REMOVE, "unknown", False),
    "a milder step allows no stronger one": ([duty("may", SUGGEST)], REMOVE, "unknown", False),
    "inferred from the whole text": ([on_component("may", REMOVE, our_reading=True)], REMOVE, "yes", False),
    "quoted from an excerpt": ([on_component("may", REMOVE, confidence="excerpt")], REMOVE, "yes", False),
    "inferred from an excerpt": ([on_component("may", REMOVE, our_reading=True, confidence="excerpt")], REMOVE, "depends", False),
    "inferred at second hand": ([on_component("may", REMOVE, our_reading=True, confidence="secondary")], REMOVE, "depends", False),
    "removal implies reproduction": ([MAY_REMOVE], REPRODUCE, "yes", False),
    "and the reverse": ([on_component("may", REPRODUCE)], REMOVE, "yes", False),
    "on the same condition": ([WITH_BASIS], REPRODUCE, "depends", False),
    "not for a hypervisor": ([MAY_REMOVE._replace(component=CLUSTER_SERVICE._replace(kinds=("hypervisor",)))], REPRODUCE, "unknown", False),
    "not in a complete procedure": ([MAY_REMOVE._replace(complete=True)], REPRODUCE, "depends", True),
    "a procedure that may not apply": ([MAY_REMOVE._replace(complete=True, applies=UNKNOWN)], REPRODUCE, "unknown", False),
    "a replaced procedure": ([MAY_REMOVE._replace(complete=True, replaced="2019-09-16")], REPRODUCE, "unknown", False),
    "a replaced text implies nothing": ([MAY_REMOVE._replace(replaced="2019-09-16")], REPRODUCE, "unknown", False),
    "nor does a prohibition": ([on_component("must-not", REMOVE)], REPRODUCE, "unknown", False),
    "who must engage a vendor can be referred": ([on_component("must", "engage-vendor", party=CUSTOMER)], REFER, "yes", False),
    "but not who may": ([on_component("may", "engage-vendor", party=CUSTOMER)], REFER, "unknown", False),
    "help that may be given is no promise": ([duty("may", HELP)], "refuse-help", "unknown", False),
}


@table("rules, act, allowed, is_objected", RULINGS)
def test_the_ruling_in_a_new_case(rules, act, allowed, is_objected):
    ruling = ruling_on(rules, NEW, act, CLUSTER_SERVICE)

    assert (ruling.allowed, bool(ruling.objections)) == (allowed, is_objected)
    assert bool(ruling.allowed) == (allowed == "yes")
    if allowed == "yes" or not ruling.deciding:
        assert ruling_on(rules, NEW, act, CLUSTER_SERVICE).has_no_rule == (allowed == "unknown")


@pytest.mark.parametrize(
    ("findings", "act", "moot"),
    [
        ({"removal": "done"}, REMOVE, Moot.REMOVED),
        ({"removal": "done"}, REFER, None),
        ({"removal": "declined"}, REMOVE, None),
        ({"without": "gone"}, REPRODUCE, Moot.TESTED),
        ({"without": "gone"}, REMOVE, None),
        ({"without": "appears"}, REMOVE, Moot.APPEARS_WITHOUT),
        ({"attribution": "unrelated"}, REFER, Moot.RULED_OUT),
        ({"attribution": "unrelated"}, "refer-to-hardware-vendor", None),
        ({"efforts": "resolved"}, REFER, Moot.RESOLVED),
        ({"end": "referred"}, REMOVE, Moot.CLOSED),
        ({"end": "referred"}, REFER, None),
    ],
)
def test_a_demand_without_a_point_is_no_yes_and_gets_no_objection(findings, act, moot):
    ruling = ruling_on([duty("may", act)._replace(when_removed=TRUE)], with_findings(NEW, findings), act, CLUSTER_SERVICE)

    assert (ruling.moot, ruling.objections) == (moot, ())
    assert bool(ruling.allowed) == bool(ruling.permits) == (moot is None)


def test_a_promise_of_help_is_about_the_vendors_own_product():
    promise = [duty("will-try", HELP)]

    assert objections(promise, SUSPECTED, PROVIDER, "end-help")
    assert not objections(promise, BELIEVED, PROVIDER, "end-help")
    assert not ruling_on([], CaseState(related="no"), "end-help", CLUSTER_SERVICE).has_no_rule


@pytest.mark.parametrize(
    ("condition", "part", "truths"),
    [
        ("cause-being-determined", "attribution", {"unknown": TRUE, "suspected": TRUE, "shown": FALSE, "unrelated": FALSE}),
        ("cause-being-determined", "is_open", {False: FALSE}),
        ("component-ruled-out", "attribution", {"unrelated": TRUE, "unknown": FALSE, "shown": FALSE}),
        ("reproduced-in-full-environment", "reproduction", {"reproduced": TRUE, "not-reproduced": FALSE, "undecided": UNKNOWN}),
        ("removal-not-done", "removal", {"none": FALSE, "suggested": UNKNOWN, "requested": UNKNOWN, "declined": TRUE, "done": FALSE}),
        ("component-changed", "changed", {True: TRUE, False: UNKNOWN}),
        ("reproduction-requested", "without", {"none": FALSE, "requested": TRUE, "gone": FALSE}),
        ("appears-without-component", "without", {"appears": TRUE, "requested": FALSE, "gone": FALSE}),
        ("gone-without-component", "without", {"gone": TRUE, "requested": FALSE, "appears": FALSE}),
    ],
)
def test_an_unrecorded_fact_is_unknown_and_an_unrecorded_action_did_not_happen(condition, part, truths):
    assert {value: CONDITION_TESTS[condition](with_findings(CaseState(), {part: value})) for value in truths} == truths


@pytest.mark.parametrize(
    ("acts", "expected"),
    [
        ([SUGGEST], CaseState(removal_stage="suggested")),
        ([SUGGEST, CONDITION], CaseState(removal_stage="requested")),
        ([REMOVE, "decline-removal", SUGGEST], CaseState(removal_stage="declined")),
        (["remove-component", SUGGEST], CaseState(removal_stage="done")),
        (["remove-component", "restore-component"], CaseState()),
        ([REFER, REPRODUCE], CaseState(has_other_vendor=True, test_without="requested")),
        (["refer-to-support-provider", "ask-for-information"], CaseState(has_asked_for_information=True)),
    ],
)
def test_the_state_after_some_actions(acts, expected):
    state = CaseState()
    for act in acts:
        state = after_act(state, PROVIDER, act)

    assert state == expected._replace(done={(PROVIDER, act) for act in acts})


def test_only_its_party_fulfils_a_duty_and_a_change_makes_validation_due_again():
    rules = [on_component("must", "validate-cluster", party=CUSTOMER)]
    validated = after_act(NEW, CUSTOMER, "validate-cluster")
    states = (validated, after_change(validated), after_act(NEW, PROVIDER, "validate-cluster"))

    assert [duty_statuses(rules, state)[0].done for state in states] == [True, False, False]


def test_each_condition_has_words_for_its_opposite():
    assert FALSE_CONDITION_WORDS.keys() == CONDITION_TESTS.keys()


LAB = FULL._replace(absent_components=(CLUSTER_SERVICE.id,))


def trial(outcome: str, count: int = 1, lab=LAB) -> RecordTrials:
    return RecordTrials(lab, outcome, PROVIDER, at(1), count)


def record(what: str, **details) -> RecordEntry:
    return RecordEntry(what, PROVIDER, at(1), details)


def ledger_after(entries):
    return ledger_of(recorded(opened(), *entries, duties_of_case=PROCEDURE))


@pytest.mark.parametrize(
    ("entries", "reproduction", "without"),
    [
        ([trial("not-appeared")], "not-reproduced", "gone"),
        ([trial("appeared")], "reproduced", "appears"),
        ([trial("no-outcome")], "undecided", "none"),
        ([trial("not-appeared", 40), trial("appeared")], "reproduced", "appears"),
        ([trial("appeared"), trial("not-appeared", 40)], "reproduced", "appears"),
        ([record("reproduction", outcome="appeared"), trial("not-appeared")], "not-reproduced", "appears"),
        ([trial("appeared", lab=FULL)], "reproduced", "none"),
        ([trial("appeared", lab=SUBJECT), trial("not-appeared", 40, PARTS)], "none", "none"),
        ([record("goal", rate=0.1), trial("not-appeared", 28)], "undecided", "none"),
        ([record("goal", rate=0.1), trial("not-appeared", 29)], "not-reproduced", "gone"),
        ([record("goal", background=0.05), trial("appeared")], "undecided", "none"),
    ],
)
def test_a_reported_result_counts_unless_a_user_set_a_goal(entries, reproduction, without):
    state = ledger_after(entries).state

    assert (state.reproduction, state.test_without) == (reproduction, without)


FAILED = record("effort", effort="restart", outcome="not-resolved")
SOLVED = record("effort", effort="update", outcome="resolved")
SUSPICION = record("attribution", attribution="suspected", basis="a dump")
REMOVED, ENGAGED = (PerformAct(CUSTOMER, act, at(1)) for act in ("remove-component", "engage-vendor"))
PENDING = record("effort", effort="trace", outcome="pending")
CLOSED, REOPENED = CloseCase("resolved", PROVIDER, at(1)), ReopenCase("it is back", CUSTOMER, at(1))
FINDINGS = {
    "no effort has not failed": ([], {"efforts": "none"}),
    "nor have efforts while one is pending": ([PENDING, FAILED], {"efforts": "pending"}),
    "its later outcome counts": ([PENDING, FAILED, record("effort", effort="trace", outcome="not-resolved")], {"efforts": "failed"}),
    "one solution is enough": ([SOLVED, PENDING, FAILED], {"efforts": "resolved"}),
    "a case is closed": ([SOLVED, CLOSED], {"is_open": False, "end": "resolved"}),
    "if it is reopened, the solution failed": ([SOLVED, CLOSED, REOPENED], {"is_open": True, "efforts": "failed"}),
    "a belief needs its own basis": ([SUSPICION, record("attribution", attribution="shown")], {"attribution": "shown", "basis": False}),
    "a known issue": ([record("known-issue", known="yes")], {"known_issue": True}),
    "a later finding replaces it": ([record("known-issue", known="yes"), record("known-issue", known="no")], {"known_issue": False}),
}


@table("entries, findings", FINDINGS)
def test_the_findings_of_a_log(entries, findings):
    state = ledger_after(entries).state

    assert {name: state.by_key()[name] for name in findings} == findings


@pytest.mark.parametrize(
    ("entries", "party", "command"),
    [
        ([FAILED, SUSPICION], PROVIDER, "act c support-provider remove"),
        ([FAILED, SUSPICION, trial("appeared")], PROVIDER, "attribution unrelated"),
        # As an earlier version stored it.
        ([FAILED, SUSPICION, trial("appeared", lab=FULL)], PROVIDER, "attribution unrelated"),
        ([FAILED, trial("appeared", lab=FULL), SUSPICION], PROVIDER, "record c effort"),
        ([trial("not-appeared")], PROVIDER, "refer c"),
        ([trial("not-appeared"), record("attribution", attribution="unrelated")], PROVIDER, "record c effort"),
        ([REMOVED], CUSTOMER, "record c reproduction"),
        ([REMOVED, SOLVED], CUSTOMER, "engage-vendor"),
        ([REMOVED, SOLVED, ENGAGED], PROVIDER, "--end resolved"),
        ([REMOVED, FAILED, SOLVED], PROVIDER, "--end resolved"),
        ([ENGAGED, RecordReply("cluster-vendor", "information", at(1))], CUSTOMER, "arrived"),
    ],
)
def test_the_next_step_follows_from_the_findings(entries, party, command):
    step = next_step("c", ledger_after(entries), PROCEDURE, None)

    assert step.party == party and command in step.command
