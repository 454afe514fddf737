"""What holds for one of several systems, and for all of them, on plain records."""

from itertools import combinations

import pytest

from plain_records import DAY, ENDED, EXTENDABLE, FAULT, FENCING, SOURCE, end_on, table
from supportable.answer.answer import TypedWords
from supportable.answer.caveats import Caveats
from supportable.answer.combining import combine_candidates, combine_systems, keep_shared
from supportable.answer.decision import Comparison, Decision
from supportable.answer.groups import Group
from supportable.answer.headline_subjects import WorstSystems
from supportable.answer.parts import Assumption, OpenQuestion
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.facts.fact import ArchiveLoss, UnclearInput

pytestmark = pytest.mark.quick

EARLY, LATE = end_on("2028-01-01"), end_on("2030-01-01")
ASSUMPTION = Assumption("fencing is on", (FENCING,), True, ask=True, why="")
ROW = StackRow(Layer.OPERATING_SYSTEM, "A 3", "Acme", status=RowStatus.SUPPORTED, until=LATE.day)

GOOD = Decision(SUPPORTED, DAY, supporting=("acme",), stack=(ROW,), ends=(LATE,), expiry=LATE, assumed=(ASSUMPTION,))
SHORTER = GOOD._replace(ends=(EARLY, LATE), expiry=EARLY)
ASKING = GOOD._replace(status=OPEN, questions=(OpenQuestion("Fencing?", (FENCING,), ""),))
UNCOVERED = GOOD._replace(status=NOT_COVERED, gaps=("Two sites?",))
FAULTY = GOOD._replace(status=LIMITED, problems=(FAULT,))
MAYBE_ENDED = Decision(OPEN, DAY, problems=(EXTENDABLE,))
LOST = Decision(NOT_SUPPORTED, DAY, problems=(ENDED,))


def in_both_orders(combine, a, b):
    return combine({"a": a, "b": b}), combine({"b": b, "a": a})


CANDIDATES = {
    "both are supported": (GOOD, SHORTER, SUPPORTED, LATE, False),
    "they share no end": (GOOD, SHORTER._replace(ends=(EARLY,)), SUPPORTED, None, False),
    "one is supported": (GOOD, FAULTY, OPEN, None, True),
    "both fail alike": (LOST, LOST, NOT_SUPPORTED, None, False),
    "both fail for different reasons": (LOST, LOST._replace(problems=(FAULT,)), NOT_SUPPORTED, None, True),
    "at best limited": (LOST, FAULTY, LIMITED, None, True),
    "one may be extended": (LOST, MAYBE_ENDED, OPEN, None, True),
    "the same gap": (UNCOVERED, UNCOVERED, NOT_COVERED, LATE, False),
    "different gaps": (UNCOVERED, UNCOVERED._replace(gaps=("DFS?",)), OPEN, None, True),
    "different questions": (ASKING, ASKING._replace(questions=()), OPEN, LATE, True),
}


@table("a, b, status, expiry, is_compared", CANDIDATES)
def test_of_one_candidate_only_what_all_share_is_known(a, b, status, expiry, is_compared):
    for whole in in_both_orders(combine_candidates, a, b):
        assert (whole.status, whole.expiry) == (status, expiry)
        assert isinstance(whole.headline_subject, Comparison) == is_compared


def test_a_third_candidate_counts():
    assert combine_candidates({"a": GOOD, "b": GOOD, "c": LOST}).status == OPEN
    assert combine_candidates({"a": LOST, "b": FAULTY, "c": GOOD}).status == OPEN


@pytest.mark.parametrize("difference", [{}, {"product": "A 4"}, {"until": EARLY.day}, {"status": RowStatus.OPEN}, {"nodes": ("a",)}])
def test_a_row_stays_only_if_every_candidate_has_it(difference):
    for whole in in_both_orders(combine_candidates, GOOD, GOOD._replace(stack=(ROW._replace(**difference),))):
        assert whole.stack == (() if difference else (ROW,))


def test_a_release_that_may_have_ended_for_one_candidate_is_not_fine():
    unnamed = GOOD._replace(assumed=(ASSUMPTION._replace(is_release_choice=True),))

    assert keep_shared(GOOD, [GOOD, unnamed]).group is Group.UNKNOWN
    assert keep_shared(LOST, [LOST, unnamed]).assumed == ()


def test_of_several_systems_the_worst_decides_and_is_named():
    for worse, better in combinations([LOST, FAULTY, MAYBE_ENDED, UNCOVERED, ASKING, GOOD], 2):
        for whole in in_both_orders(combine_systems, worse, better):
            assert (whole.status, whole.headline_subject, whole.supporting) == (worse.status, WorstSystems(("a",)), ())
            assert whole.problems == worse.problems + better.problems
            assert bool(whole.assumed) == (worse is not LOST)


@pytest.mark.parametrize(("other", "expiry"), [(GOOD, EARLY), (FAULTY, EARLY), (ASKING, EARLY), (MAYBE_ENDED, None), (LOST, None)])
def test_several_systems_last_until_the_first_end_unless_one_has_ended(other, expiry):
    for whole in in_both_orders(combine_systems, other, SHORTER):
        assert (whole.expiry, whole.ends) == (expiry, (EARLY, LATE))


def test_a_shared_product_has_its_worst_row():
    statuses = (RowStatus.NOT_SUPPORTED, RowStatus.LIMITED, RowStatus.OPEN, RowStatus.NOT_CHECKED)
    worst_first = [ROW._replace(status=status) for status in statuses] + [ROW._replace(until=EARLY.day), ROW, ROW._replace(until=None)]
    for worse, better in combinations(worst_first, 2):
        for whole in in_both_orders(combine_systems, GOOD._replace(stack=(worse,)), GOOD._replace(stack=(better,))):
            assert whole.stack == (worse,)


@pytest.mark.parametrize("combine", [combine_candidates, combine_systems])
def test_what_qualifies_one_system_qualifies_the_whole(combine):
    parts = {
        "assumed": (ASSUMPTION, ASSUMPTION._replace(text="one site")),
        "forbidden_elsewhere": ((FAULT,),),
        "gaps": ("Two sites?",),
        "unchecked": (ROW,),
        "missing_evidence": (ArchiveLoss("a.tar", "is cut off", ""),),
        "doubts": (UnclearInput((FENCING,), "is cut off", SOURCE),),
        "caveats": Caveats(bought=("more",)),
        "typed_words": TypedWords(not_understood=("Zork",), warnings=("It is a backup.",)),
    }
    for whole in in_both_orders(combine, GOOD, GOOD._replace(**parts)):
        assert {name: getattr(whole, name) for name in parts} == parts
