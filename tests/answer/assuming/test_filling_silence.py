"""An assumption stands in only for what the input is silent about. The rules are invented, and the defaults built in."""

import pytest

from plain_records import DISPUTED, FENCING, SOURCE, assess_by, cluster, having, rule, table
from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.assuming.defaults import REQUIRED, fill_defaults, with_values
from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.answer.assuming.pitfalls import find_pitfalls
from supportable.answer.parts import Assumption
from supportable.answer.steps.decide import decide_status
from supportable.answer.steps.open_points import list_assumptions, list_questions
from supportable.facts.fact import INFERRED, THIS_MACHINE, Known, Observation, ParsedPhrase, Source, UnclearInput, UnclearReason
from supportable.facts.field_names import (
    CAN_BE_FENCED,
    CLUSTER_SOFTWARE,
    FENCING_OBSTACLE,
    HYPERVISOR,
    HYPERVISOR_VERSION,
    NODES,
    OS_MINOR_RELEASE,
    OS_RELEASE,
    WORKLOAD_PRODUCT,
)
from supportable.facts.unclear_inputs import fields_without_default, list_unclear_inputs

pytestmark = pytest.mark.quick

VIRTUAL, SITES, LINKS = "nodes.virtual", "cluster.geographically_dispersed", "cluster.links"
PACEMAKER = {CLUSTER_SOFTWARE: "pacemaker"}
RHEL = {OS_RELEASE: "rhel-9"}
GUEST = RHEL | {HYPERVISOR: "vmware", HYPERVISOR_VERSION: "8.0"}
OTHER_FILE = Source("other.txt", 7)


def pair(values=None, a=None, b=None):
    """Return two nodes of RHEL with Pacemaker, and further values."""
    return cluster(PACEMAKER | (values or {}), RHEL | (a or {}), RHEL | (b or {}))


def with_unread_value(deployment, field):
    return deployment.with_phrases([ParsedPhrase("Zork", "", (), SOURCE, field=field)])


def with_unnamed_machine(deployment, *values):
    return deployment._replace(unattributed=tuple(Observation(field, value, OTHER_FILE, THIS_MACHINE) for field, value in values))


LAST_NODES = {
    "a bare name gets all facts": ([GUEST, {}], GUEST),
    "only those on which the others agree": ([RHEL | {OS_MINOR_RELEASE: 4}, RHEL | {OS_MINOR_RELEASE: 6}, {}], RHEL),
    "not those that only one of them has": ([GUEST, RHEL, {}], RHEL),
    "nothing if the systems differ": ([GUEST, GUEST | {OS_RELEASE: "rhel-8"}, {}], {}),
    "nothing if no system is known": ([{VIRTUAL: True}, {}], {}),
    "a described node gets nothing": ([GUEST, RHEL], RHEL),
    "nor does one with a disputed system": ([GUEST, {OS_RELEASE: DISPUTED}], {}),
    "nor one with another minor release": ([RHEL | {OS_MINOR_RELEASE: 6}, {OS_MINOR_RELEASE: 4}], {OS_MINOR_RELEASE: 4}),
    "another platform gets only the system": ([GUEST, {HYPERVISOR: "kvm"}], RHEL | {HYPERVISOR: "kvm"}),
    "so does a disputed platform": ([GUEST, {HYPERVISOR: DISPUTED}], RHEL),
    "its own fact outranks a copied doubt": ([RHEL | {OS_MINOR_RELEASE: DISPUTED}, {OS_MINOR_RELEASE: 4}], RHEL | {OS_MINOR_RELEASE: 4}),
    "fencing is decided for each node": ([RHEL | {CAN_BE_FENCED: False, FENCING_OBSTACLE: "not-listed"}, {}], RHEL),
}


@table("nodes, values", LAST_NODES)
def test_what_the_last_node_gets_from_the_others(nodes, values):
    stated = cluster({}, *nodes)
    filled = fill_missing_nodes(stated)
    is_assumed = values != stated.nodes[-1].values

    assert filled.deployment.nodes[-1].values == values
    assert filled.deployment.nodes[:-1] == stated.nodes[:-1]
    assert any(entry.ask for entry in filled.assumed) == bool(filled.questions) == is_assumed


def test_a_doubt_about_any_node_is_copied():
    stated = cluster({}, RHEL, RHEL | {VIRTUAL: DISPUTED}, {})

    assert fill_missing_nodes(stated).deployment.nodes[-1].fact(VIRTUAL) == DISPUTED


def test_what_the_configuration_says_of_one_node_is_not_copied():
    stated = cluster({}, RHEL | {CAN_BE_FENCED: Known(True, (OTHER_FILE,))}, {})
    stated = stated.with_listing(NODES, stated.node_list._replace(sources=(OTHER_FILE, SOURCE)))

    assert fill_missing_nodes(stated).deployment.nodes[-1].values == RHEL


@pytest.mark.parametrize(("field", "values"), [(OS_RELEASE, {}), (HYPERVISOR, RHEL), (FENCING, GUEST)])
def test_nothing_is_copied_over_a_value_that_was_not_recognised(field, values):
    stated = with_unread_value(cluster({}, GUEST, {}), field)

    assert fill_missing_nodes(stated).deployment.nodes[-1].values == values


UNNAMED_MACHINES = {
    "it counts for every node": ({}, RHEL.items(), RHEL),
    "unless one node differs": ({OS_RELEASE: "rhel-8"}, RHEL.items(), {}),
    "or the files differ": ({}, [*RHEL.items(), (OS_MINOR_RELEASE, 4), (OS_MINOR_RELEASE, 6)], {}),
}


@table("first, shown, second", UNNAMED_MACHINES)
def test_a_file_that_names_no_machine(first, shown, second):
    filled = fill_missing_nodes(with_unnamed_machine(cluster({}, first, {}), *shown))

    assert filled.deployment.nodes[1].values == second
    assert bool(filled.assumed) == bool(second)


def test_a_dispute_between_such_files_leaves_a_nodes_own_system():
    stated = with_unnamed_machine(cluster({}, RHEL, {}), (OS_RELEASE, "rhel-8"), (OS_RELEASE, "rhel-7"))
    a, b = fill_missing_nodes(stated).deployment.nodes

    assert a.values == RHEL and b.fact(OS_RELEASE).disputed


@pytest.mark.parametrize(
    ("stated", "value"), [({}, True), ({FENCING: False}, False), ({FENCING: DISPUTED}, None), ({CLUSTER_SOFTWARE: "mscs"}, None)]
)
def test_a_default_fills_only_silence_within_its_scope(stated, value):
    assert fill_defaults(pair(stated)).deployment.values.get(FENCING) is value


def test_each_node_gets_its_own_defaults():
    filled = fill_defaults(cluster(PACEMAKER, RHEL, RHEL | {VIRTUAL: DISPUTED}, RHEL | {VIRTUAL: True})).deployment

    assert [node.values.get(VIRTUAL) for node in filled.nodes] == [False, None, True]


def test_a_required_value_leaves_a_nodes_own():
    filled = with_values(
        cluster({}, {OS_MINOR_RELEASE: REQUIRED}, {OS_MINOR_RELEASE: 4}, {OS_MINOR_RELEASE: DISPUTED}), {OS_MINOR_RELEASE: 6}
    )

    assert [node.values.get(OS_MINOR_RELEASE) for node in filled.nodes] == [6, 4, None]


def test_the_named_nodes_stand_for_all_unless_their_list_is_in_doubt():
    partial = cluster(PACEMAKER, RHEL, complete=False)
    disputed = partial.with_listing(NODES, partial.node_list._replace(reason=DISPUTED.reason))

    assert fill_defaults(partial).deployment.node_list.complete
    assert not fill_defaults(partial, [NODES]).deployment.node_list.complete
    assert not fill_defaults(disputed).deployment.node_list.complete
    assert not fill_defaults(pair()).assumes_all_nodes


NEEDS_FENCING = rule(FENCING, True)
ON_ONE_SITE = rule(LINKS, 2, applies=having(SITES, False))
WITHDRAWN = {
    "one that passes stays": ([NEEDS_FENCING], False, set()),
    "one that fails goes": ([rule(SITES, True)], False, {SITES}),
    "also in a plan": ([rule(SITES, True)], True, {SITES}),
    "a recommendation withdraws none": ([rule(SITES, True, kind="recommendation")], False, set()),
    "one that makes a failing rule apply goes": ([ON_ONE_SITE], False, {SITES}),
    "but a plan keeps it, and fixes the fault": ([ON_ONE_SITE], True, set()),
    "the required value goes before the scope": ([rule(FENCING, False, applies=having(SITES, False))], False, {FENCING}),
}


@table("rules, fixing, withdrawn", WITHDRAWN)
def test_a_default_makes_no_finding(rules, fixing, withdrawn):
    assessment = assess_by(rules, pair({LINKS: 1}))
    values = apply_defaults(assessment.context, fixing=fixing).deployment.values

    assert {SITES, FENCING} - values.keys() == withdrawn
    assert not assessment.failures


def test_a_withdrawn_default_is_asked_for():
    assessment = assess_by([rule(SITES, True)], pair())

    assert decide_status(assessment) == "open"
    assert (SITES,) in [question.fields for question in list_questions(assessment, decide_status(assessment), (), None)]


LISTED = {
    "what a rule needs, and who is involved": (pair(), {FENCING, VIRTUAL, WORKLOAD_PRODUCT}),
    "nothing that was stated": (pair({FENCING: True, WORKLOAD_PRODUCT: "other"}, {VIRTUAL: False}, {VIRTUAL: False}), set()),
    "what only one node states": (pair({FENCING: True}, {VIRTUAL: False}), {VIRTUAL, WORKLOAD_PRODUCT}),
    "a limit can still get worse": (pair({LINKS: 3}), {FENCING, VIRTUAL, WORKLOAD_PRODUCT}),
    "lost support cannot": (cluster(PACEMAKER | {FENCING: False}, RHEL, {}), set()),
    "nothing before the system is known": (cluster(PACEMAKER, {}, {}), set()),
    "a node without evidence": (cluster(PACEMAKER, RHEL, {}), {FENCING, VIRTUAL, WORKLOAD_PRODUCT, NODES}),
    "a partial list of nodes": (cluster(PACEMAKER, RHEL, complete=False), {FENCING, VIRTUAL, WORKLOAD_PRODUCT, NODES}),
    "no application in place of an unknown one": (with_unread_value(pair(), WORKLOAD_PRODUCT), {FENCING, VIRTUAL}),
}


@table("stated, fields", LISTED)
def test_the_assumptions_that_can_change_the_status_are_listed(stated, fields):
    assessment = assess_by([NEEDS_FENCING, rule(LINKS, 1, 2, caps="some"), rule(OS_RELEASE, "rhel-9")], stated)
    listed = {field for entry in list_assumptions(assessment, decide_status(assessment), ()) for field in entry.fields}

    assert listed & {FENCING, VIRTUAL, WORKLOAD_PRODUCT, NODES} == fields


def test_an_assumption_that_one_node_denies_is_still_asked_for_the_other():
    assumed = assess_by([NEEDS_FENCING], pair(a={VIRTUAL: True})).assumptions
    (entry,) = [entry for entry in assumed if VIRTUAL in entry.fields]

    assert entry.ask and entry.text.endswith("(except as stated)")


ASKED = Assumption("it is up to date", (OS_MINOR_RELEASE,), None, ask=True, why="")
TRAPS = {
    "silence": (pair(), [ASKED._replace(ask=False)], True),
    "one node settles nothing": (pair(a={OS_MINOR_RELEASE: 8}), [], True),
    "all nodes do": (pair(a={OS_MINOR_RELEASE: 8}, b={OS_MINOR_RELEASE: 8}), [], False),
    "it is asked instead": (pair(), [ASKED], False),
    "one node in its scope is enough": (pair(a={OS_RELEASE: "sles-15"}), [], True),
}


@table("stated, assumed, is_named", TRAPS)
def test_a_trap_is_named_until_it_is_settled(stated, assumed, is_named):
    assert ("the minor release still gets updates" in find_pitfalls(stated, stated, assumed, in_doubt=())) == is_named


def unread(*fields, **more):
    return UnclearInput(fields, "is cut off", OTHER_FILE, **more)


def half_read(field, value, **more):
    return unread(field, possible_values=((field, value),), **more)


SETTLED = {
    "not by silence": (unread(FENCING), pair(), False),
    "by any of its fields": (unread(LINKS, FENCING), pair({FENCING: True}), True),
    "by a dispute, which is asked about itself": (unread(FENCING), pair({FENCING: DISPUTED}), True),
    "not by one node of two": (unread(OS_MINOR_RELEASE), pair(a={OS_MINOR_RELEASE: 8}), False),
    "by a complete list": (unread(NODES), pair(), True),
    "not by a partial list": (unread(NODES), cluster({}, RHEL, complete=False), False),
    "by other cluster software": (unread(FENCING, service="mscs"), pair(), True),
    "not by its own": (unread(FENCING, service="pacemaker"), pair(), False),
    "not by unknown cluster software": (unread(FENCING, service="pacemaker"), cluster({}, RHEL), False),
    "words by a plain statement": (half_read(FENCING, False), pair({FENCING: Known(True, (SOURCE, OTHER_FILE))}), True),
    "not by themselves": (half_read(FENCING, False), pair({FENCING: Known(True, (OTHER_FILE,))}), False),
    "not by an inference": (half_read(FENCING, False), pair({FENCING: Known(True, (INFERRED,))}), False),
    "not by a statement on one node": (half_read(OS_MINOR_RELEASE, 4), pair(a={OS_MINOR_RELEASE: 8}), False),
    "an exception by no general statement": (half_read(OS_RELEASE, "rhel-8", item="b"), pair(), False),
}


@table("record, stated, is_settled", SETTLED)
def test_what_settles_unread_input(record, stated, is_settled):
    assert list_unclear_inputs(stated._replace(unclear_inputs=(record,))) == ([] if is_settled else [record])


def test_unread_input_gets_no_default_but_half_read_words_keep_theirs():
    stated = with_unread_value(pair(), OS_MINOR_RELEASE)._replace(unclear_inputs=(unread(FENCING, LINKS), half_read(SITES, True)))

    assert fields_without_default(stated) == {OS_MINOR_RELEASE, FENCING, LINKS}


DOUBTS = {
    "a rule needs one of its fields": (unread("cluster.name", SITES), pair(), True),
    "a warning needs it": (unread(FENCING), pair(), True),
    "nothing needs it": (unread("cluster.name"), pair(), False),
    "a lost configuration always counts": (unread("cluster.name", obstacle=UnclearReason.LOST), pair(), True),
    "even beside a failure": (unread(FENCING, obstacle=UnclearReason.LOST), pair({SITES: True}), True),
    "nothing else can make lost support worse": (unread(FENCING), pair({SITES: True}), False),
    "a limit can get worse": (half_read(SITES, True), pair(a={OS_RELEASE: "rhel-8"}), True),
    "a rule that fails already is no doubt": (half_read(SITES, False), pair(a={OS_RELEASE: "rhel-8"}), False),
    "words that would fail a rule": (half_read(SITES, True), pair(), True),
    "or one that applies by a default": (half_read(LINKS, 3), pair(), True),
    "or bring a warning": (half_read(FENCING, False), pair(), True),
    "a warning that is given already is no doubt": (half_read(SITES, False), pair({FENCING: False}), False),
    "words about one node": (half_read(OS_RELEASE, "rhel-8", item="a"), pair(), True),
    "what words imply counts": (unread(LINKS, possible_values=((LINKS, 2), (SITES, True))), pair(), True),
    "but gives way to a fact": (unread(LINKS, possible_values=((LINKS, 2), (SITES, True))), pair({SITES: False}), False),
    "an unopened file may show the system": (unread(FENCING, obstacle=UnclearReason.UNOPENED), cluster(PACEMAKER, {}), True),
    "other doubts wait for it": (unread(FENCING), cluster(PACEMAKER, {}), False),
}


@table("record, stated, is_doubt", DOUBTS)
def test_a_doubt_is_what_could_make_the_status_worse(record, stated, is_doubt):
    """It withholds a yes, and never makes or removes a finding."""
    rules = [rule(SITES, False), rule(OS_RELEASE, "rhel-9", caps="some"), rule(LINKS, 1, 2, applies=having(SITES, False))]
    plain = assess_by(rules, stated)
    doubted = assess_by(rules, stated._replace(unclear_inputs=(record,)))

    assert [doubt.record for doubt in doubted.doubts] == ([record] if is_doubt else [])
    assert decide_status(doubted) == ("open" if is_doubt and decide_status(plain) == "supported" else decide_status(plain))
    if is_doubt:
        assert not any(record.field in entry.fields for entry in doubted.assumptions)


def test_harmless_words_hide_no_later_ones():
    harmless, harmful = half_read(SITES, False), half_read(SITES, True)
    assessment = assess_by([rule(SITES, False)], pair()._replace(unclear_inputs=(harmless, harmful)))

    assert [doubt.record for doubt in assessment.doubts] == [harmful]
    assert (decide_status(assess_by([rule(SITES, False)], pair())), decide_status(assessment)) == ("supported", "open")
    assert list_questions(assessment, decide_status(assessment), (), None)[0].fields == (SITES,)
