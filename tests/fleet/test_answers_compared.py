"""How `fleet diff` compares two answers, on plain records."""

from itertools import product

import pytest

from plain_records import ENDED, EXTENDABLE, FAULT, FENCING, GRAVE_FAULT, cluster, table
from supportable.answer.answer import Answer
from supportable.answer.groups import Group
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.facts.field_names import NODES, OS_MINOR_RELEASE, OS_RELEASE
from supportable.fleet.comparing.answers_compared import compare_answers, compare_systems, find_failing
from supportable.fleet.comparing.known_fields import lost_between

pytestmark = pytest.mark.quick


def answer(status, *problems, group=None):
    return Answer(status, "", findings=problems, decided_group=group)


GOOD, ASKING, FAULTY = answer(SUPPORTED), answer(OPEN), answer(LIMITED, FAULT)
LOST, BOTH, MAYBE_ENDED = answer(NOT_SUPPORTED, ENDED), answer(NOT_SUPPORTED, ENDED, FAULT), answer(OPEN, EXTENDABLE)
CHANGES = {
    "nothing changes": (BOTH, BOTH, [], None),
    "still ended unless extended": (MAYBE_ENDED, MAYBE_ENDED, [], None),
    "a further problem": (LOST, BOTH, [], "worse"),
    "one problem for another": (LOST, answer(NOT_SUPPORTED, GRAVE_FAULT), [], "worse"),
    "one for a milder one": (LOST, FAULTY, [], "better"),
    "a problem becomes certain": (answer(OPEN, FAULT), FAULTY, [], "worse"),
    "support ends unless extended": (GOOD, MAYBE_ENDED, [], "worse"),
    "the extension ends": (MAYBE_ENDED, LOST, [], "worse"),
    "an upgrade to a release with an extension": (LOST, MAYBE_ENDED, [], "better"),
    "that hides no new fault": (LOST, answer(NOT_SUPPORTED, GRAVE_FAULT, EXTENDABLE._replace(clause="b", cause=())), [], "worse"),
    "one of two problems is fixed": (BOTH, LOST, [], "better"),
    "a machine is in support again": (LOST, answer(OPEN, group=Group.FINE), [], "better"),
    "if only for a short time": (LOST, answer(OPEN, group=Group.ENDS_SOON), [], "better"),
    "a question in place of a problem": (LOST, ASKING, [], "open"),
    "a gap in place of a yes": (GOOD, answer(NOT_COVERED), [], "open"),
    "a question is answered": (ASKING, GOOD, [], "better"),
    "an emptied cell resolves no problem": (FAULTY, GOOD, [OS_MINOR_RELEASE, FENCING], "open"),
    "nor one of two": (BOTH, LOST, [FENCING], "open"),
    "nor the second of two": (BOTH, GOOD, [FENCING], "open"),
    "nor a question": (ASKING, GOOD, [OS_MINOR_RELEASE], "open"),
    "it hides no other repair": (BOTH, FAULTY, [FENCING], "better"),
    "and no new problem": (GOOD, FAULTY, [OS_MINOR_RELEASE], "worse"),
}


@table("before, after, lost, kind", CHANGES)
def test_how_an_answer_changed(before, after, lost, kind):
    changes = compare_answers({"a": before}, {"a": after}, {"a": lost}.get)

    assert [change.kind for change in changes] == ([kind] if kind else [])


def test_the_worst_and_most_frequent_changes_come_first():
    before = {"gone": GOOD, "fixed": LOST, "asks": GOOD, "ended": GOOD, "b": GOOD, "a": GOOD}
    after = {"new": GOOD, "fixed": GOOD, "asks": ASKING, "ended": LOST, "b": FAULTY, "a": FAULTY}

    assert [(change.kind, change.deployments, *change.keys) for change in compare_answers(before, after)] == [
        ("worse", 2, "a", "b"),
        ("worse", 1, "ended"),
        ("open", 1, "asks"),
        ("better", 1, "fixed"),
        ("new", 1, "new"),
        ("gone", 1, "gone"),
    ]


URGENCY = ["act-now", "ends-soon", "unknown", "fine"]


def in_group(group, *problems):
    return answer(OPEN, *problems, group=Group(group))


def test_a_gate_fails_exactly_on_what_is_new_more_urgent_or_has_a_new_problem():
    """For each pair of groups, with a system that is missing on either side, each fate of a problem, and with facts lost or not."""
    problems = [((), ()), ((FAULT,), (FAULT,)), ((FAULT,), ()), ((), (FAULT,)), ((ENDED,), (FAULT,)), ((ENDED,), (ENDED, FAULT))]
    wrong = []
    for case in product([None, *URGENCY], [None, *URGENCY], problems, ([], [OS_MINOR_RELEASE]), URGENCY[:3]):
        was, now, (old, new), lost, gate = case
        before, after = {"a": in_group(was, *old)} if was else {}, {"a": in_group(now, *new)} if now else {}
        is_within = now in URGENCY[: URGENCY.index(gate) + 1]
        fails = is_within and (was is None or URGENCY.index(now) < URGENCY.index(was) or not set(new) <= set(old))
        if bool(find_failing(compare_systems(before, after, {"a": lost}.get), Group(gate))) != fails:
            wrong.append(case)

    assert wrong == []


def test_each_change_of_group_counts_and_unknown_is_never_good_news():
    def list_kinds(was, lost):
        changes = [compare_systems({"a": in_group(was)}, {"a": in_group(now)}, {"a": lost}.get) for now in URGENCY]
        return " ".join(found[0].kind if found else "-" for found in changes)

    assert [list_kinds(was, []) for was in URGENCY] == [
        "- better open better",
        "worse - open better",
        "worse worse - better",
        "worse worse open -",
    ]
    assert list_kinds("ends-soon", [OS_MINOR_RELEASE]) == "worse - open open"


@table("before, after, lost, kind", CHANGES)
def test_a_system_is_listed_with_that_change(before, after, lost, kind):
    changes = compare_systems({"a": before}, {"a": after}, {"a": lost}.get)

    assert [change.kind for change in changes] == ([kind] if kind else [])


NODE = {OS_RELEASE: "rhel-8", OS_MINOR_RELEASE: 4}
LOSSES = {
    "a changed value": (cluster({FENCING: True}, NODE, NODE), []),
    "an emptied cell": (cluster({}, NODE, NODE), [FENCING]),
    "on one node of two": (cluster({FENCING: False}, NODE, {OS_RELEASE: "rhel-8"}), [OS_MINOR_RELEASE]),
    "a node leaves a complete list": (cluster({FENCING: False}, NODE), []),
    "a bare node joins it": (cluster({FENCING: False}, NODE, NODE, {}), []),
    "the list becomes partial": (cluster({FENCING: False}, NODE, complete=False), [OS_MINOR_RELEASE, OS_RELEASE, NODES]),
    "what belonged to a replaced release": (cluster({FENCING: False}, NODE, {OS_RELEASE: "rhel-9"}), []),
    "an emptied release is not replaced": (cluster({FENCING: False}, {}, {}), [OS_MINOR_RELEASE, OS_RELEASE]),
}


@table("after, lost", LOSSES)
def test_which_facts_were_lost(after, lost):
    assert lost_between(cluster({FENCING: False}, NODE, NODE), after) == lost


@pytest.mark.parametrize("now", [FAULTY, MAYBE_ENDED])
def test_a_gate_passes_what_is_called_better(now):
    changes = compare_systems({"a": LOST._replace(decided_group=Group.ACT_NOW)}, {"a": now._replace(decided_group=Group.ACT_NOW)})

    assert [change.kind for change in changes] == ["better"]
    assert find_failing(changes, Group.ACT_NOW) == []
