"""The effect of a change, on plain records."""

from itertools import combinations
from types import SimpleNamespace

import pytest

import judgements
from plain_records import DAY, ENDED, EXTENDABLE, FAULT, FENCING, GRAVE_FAULT, cluster, rule, table
from supportable import Advisor, check_change
from supportable.answer.answer import Answer, TypedWords
from supportable.answer.coverage.completeness import CoverageGap
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.answer.steps.evaluate import Evaluated
from supportable.change.parts import Change, ChangeResult, Effect, FirstEnd, Permission, Replacement, Ruling, Shift, strictest
from supportable.change.result import compare_ends, compare_results, effect_of
from supportable.facts.field_names import CLOUD, OS_MINOR_RELEASE
from supportable.policy.engine.compile import CODE_UNKNOWN

pytestmark = pytest.mark.quick

BETTER, SAME, WORSE, UNKNOWN = Effect.BETTER, Effect.SAME, Effect.WORSE, Effect.UNKNOWN
ANY_WAY = [Change("A 3", {})]
ONE_IN_PLACE = [*ANY_WAY, Change("B 2 in place", {}, must_be_in_place=True)]
ALLOWED, FORBIDDEN = Ruling(Permission.ALLOWED), Ruling(Permission.FORBIDDEN)
DOUBTFUL, NO_RULE = Ruling(Permission.DOUBTFUL), Ruling(Permission.UNKNOWN)
NEW_CLUSTER = FORBIDDEN._replace(has_other_way=True)
AGENT = [Replacement("cluster.fence_agent", "fence_aws", ())]
WAYS = {
    "no release is replaced": (ANY_WAY, None, [], BETTER),
    "allowed": (ONE_IN_PLACE, ALLOWED, [], BETTER),
    "no rule on the way": (ONE_IN_PLACE, NO_RULE, [], BETTER),
    "doubtful": (ONE_IN_PLACE, DOUBTFUL, [], UNKNOWN),
    "only by a new cluster": (ANY_WAY, NEW_CLUSTER, [], UNKNOWN),
    "one change rules that out": (ONE_IN_PLACE, NEW_CLUSTER, [], WORSE),
    "no way at all": (ANY_WAY, FORBIDDEN, [], WORSE),
    "a fence agent must change": (ANY_WAY, None, AGENT, UNKNOWN),
    "also on an allowed way": (ANY_WAY, ALLOWED, AGENT, UNKNOWN),
    "and it lifts no prohibition": (ANY_WAY, FORBIDDEN, AGENT, WORSE),
}


@table("changes, in_place, replacements, at_best", WAYS)
def test_the_way_can_only_lower_the_effect(changes, in_place, replacements, at_best):
    worst_first = [WORSE, UNKNOWN, SAME, BETTER]
    for effect in worst_first:
        result = ChangeResult(effect, (), (), FirstEnd(), has_only_old_gaps=False)
        assert effect_of(changes, result, in_place, replacements) is min(effect, at_best, key=worst_first.index)


def test_of_several_ways_the_strictest_counts():
    for stricter, milder in combinations([FORBIDDEN, NEW_CLUSTER, DOUBTFUL, NO_RULE, ALLOWED], 2):
        assert strictest([milder, stricter]) == strictest([stricter, milder]) == stricter
    assert strictest([]) is None


def state(status, *problems, node=None, gaps=(), waiting=(), needs_facts=False, **answer):
    """Return what is read of a `Checked`."""
    assessment = SimpleNamespace(
        evaluated=Evaluated(waiting, failures=(), unknown_products=()),
        assumed=SimpleNamespace(outcome_with_defaults=SimpleNamespace(needs_facts=needs_facts)),
        statuses=SimpleNamespace(gaps=gaps),
    )
    judgement = SimpleNamespace(deployment=cluster({}, node or {}))
    return SimpleNamespace(answer=Answer(status, "", findings=problems, **answer), assessment=assessment, judgement=judgement)


GAP = CoverageGap("Which minor release?", frozenset([OS_MINOR_RELEASE]))
UNCHECKED = StackRow(Layer.APPLICATION, "Zork", None)
UNDECIDED = [ClauseOutcome(rule(FENCING, True, id=FAULT.clause), judgements.pack(), CODE_UNKNOWN)]


def with_gap(*more_gaps, **parts):
    return state(NOT_COVERED, gaps=(GAP, *more_gaps), **parts)


GOOD, FAULTY, LOST = state(SUPPORTED), state(LIMITED, FAULT), state(NOT_SUPPORTED, ENDED)
BOTH = state(NOT_SUPPORTED, ENDED, FAULT)
RESULTS = {
    "nothing changes": (GOOD, GOOD, SAME),
    "it stays unsupported": (LOST, LOST, SAME),
    "a further problem": (LOST, BOTH, WORSE),
    "one problem for another": (LOST, FAULTY, WORSE),
    "a new problem, though the status is open": (GOOD, state(OPEN, EXTENDABLE), WORSE),
    "a problem becomes certain": (state(OPEN, FAULT), FAULTY, WORSE),
    "a problem becomes milder": (state(NOT_SUPPORTED, GRAVE_FAULT), FAULTY, BETTER),
    "one of two problems is fixed": (BOTH, LOST, BETTER),
    "a rule that now waits is not fixed": (BOTH, state(NOT_SUPPORTED, ENDED, waiting=UNDECIDED), SAME),
    "a question is answered": (state(OPEN), GOOD, BETTER),
    "a gap is closed": (with_gap(), GOOD, BETTER),
    "a question in place of a yes": (GOOD, state(OPEN), UNKNOWN),
    "a question in place of a problem": (LOST, state(OPEN), UNKNOWN),
    "a problem that another hid is not new": (LOST, state(OPEN, FAULT), UNKNOWN),
    "unless the change sets its cause": (
        LOST,
        state(OPEN, FAULT._replace(cause=((OS_MINOR_RELEASE, "4"),)), node={OS_MINOR_RELEASE: 4}),
        WORSE,
    ),
    "an end of support was not hidden": (FAULTY, state(OPEN, EXTENDABLE), WORSE),
    "an old gap is ignored": (with_gap(), with_gap(), SAME),
    "also when a problem is fixed": (state(LIMITED, FAULT, gaps=[GAP]), with_gap(), BETTER),
    "but not a further gap": (with_gap(), with_gap(CoverageGap("Two sites?")), UNKNOWN),
    "nor one whose fact is set": (with_gap(), with_gap(node={OS_MINOR_RELEASE: 4}), UNKNOWN),
    "nor one whose fact is dropped": (with_gap(node={OS_MINOR_RELEASE: 4}), with_gap(), UNKNOWN),
    "nor beside a missing fact": (with_gap(), with_gap(needs_facts=True), UNKNOWN),
    "nor beside an unread word": (with_gap(), with_gap(typed_words=TypedWords(not_understood=("Zork",))), UNKNOWN),
    "an unchecked application always counts": (with_gap(), with_gap(stack=[UNCHECKED]), UNKNOWN),
    "an unchecked component does not": (with_gap(), with_gap(stack=[UNCHECKED._replace(layer=Layer.COMPONENT)]), SAME),
}


@table("before, after, effect", RESULTS)
def test_the_end_of_support_decides_only_if_nothing_else_does(before, after, effect):
    effects = [compare_results(before, after, FirstEnd(shift=shift)).effect for shift in (Shift.EARLIER, Shift.NONE, Shift.LATER)]

    assert effects == ([WORSE, SAME, BETTER] if effect is SAME else [effect] * 3)


EARLY, LATE = "2030-01-01", "2030-01-02"


def lasting(day, *, platform, **parts):
    """Return a supported system with its first end, and that of its platform."""
    row = StackRow(Layer.PLATFORM, "A", "Acme", status=RowStatus.SUPPORTED, until=platform)
    return state(SUPPORTED, until=day, stack=[row], **parts)


SHORT, LONG = lasting(EARLY, platform=EARLY), lasting(LATE, platform=LATE)
SHIFTS = {
    "a day later": (SHORT, LONG, Shift.LATER),
    "a day earlier": (LONG, SHORT, Shift.EARLIER),
    "the same day": (SHORT, SHORT, Shift.NONE),
    "no end before": (GOOD, SHORT, Shift.NONE),
    "no end after": (SHORT, GOOD, Shift.NONE),
    "no support after": (SHORT, state(NOT_SUPPORTED, until=LATE), Shift.NONE),
    "to a product without a known end": (SHORT, lasting(LATE, platform=None), Shift.NONE),
    "from such a product": (lasting(LATE, platform=None), SHORT, Shift.NONE),
    "beside such a product": (lasting(EARLY, platform=None), lasting(LATE, platform=None), Shift.LATER),
    "a cloud has no end": (SHORT, lasting(LATE, platform=None, node={CLOUD: "azure"}), Shift.LATER),
}


@table("before, after, shift", SHIFTS)
def test_an_unknown_end_is_neither_later_nor_earlier(before, after, shift):
    assert compare_ends(before, after, checker=None).shift is shift


LINUX = {"cluster": "Pacemaker", "os": "RHEL 9", "nodes": 2}
ON_AWS = LINUX | {CLOUD: "AWS", "cluster.fence_agent": "fence_aws"}
HANA = LINUX | {"workload": "SAP HANA", "topology": "HANA system replication", "os": "SLES for SAP 12 SP5"}
CHANGES = {
    "a fault that the next release's guide forbids too": (HANA | {"uses": ["hana-different-sids"]}, ["SLES 15 SP7"], BETTER),
    "the old platform's fence agent": (ON_AWS, ["Azure"], UNKNOWN),
    "the new platform's": (ON_AWS, ["Azure", "fence_azure_arm"], SAME),
    "extended support is bought": (LINUX | {"os": "RHEL 7.9"}, ["ELS"], BETTER),
}


@table("facts, changes, effect", CHANGES)
def test_the_effect_by_the_built_in_rules(facts, changes, effect):
    assert check_change(Advisor(), facts, changes, as_of=DAY, known=DAY).comparison.effect is effect
