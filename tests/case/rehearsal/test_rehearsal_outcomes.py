"""The worst outcomes of a rehearsal, with and without the customer's duties fulfilled, and the stages of its diagram."""

from itertools import pairwise
from pathlib import Path

import pytest

from supportable.case.rehearsal import rehearsal_setup
from supportable.case.rehearsal.exploration import END_ORDER, end_of
from supportable.case.rehearsal.rehearsal import left_undone
from supportable.case.rehearsal.stage_edges import STAGES, list_diagram_edges, stage_of, stages_along, within_stages
from supportable.facts.truth import FALSE
from supportable.policy.question import PolicyQuery

DAY = "2026-11-25"
MAIL = Path(__file__).parents[3] / "examples" / "contoso-mail"


@pytest.fixture(scope="module")
def mail():
    """The rehearsal of the example by KB 810986."""
    return rehearsal_setup.rehearse_evidence([MAIL], PolicyQuery(documents=("KB810986",), as_of=DAY, known=DAY))


def closed_by_others(rehearsed):
    """Return every closed state other than a withdrawal by the customer."""
    return [state for state in rehearsed.rehearsal.exploration.steps if not state.is_open and state.end != "withdrawn"]


def test_no_outcome_is_worse_than_the_worst(mail):
    """No outcome is worse than `worst` if the customer's duties are fulfilled, or worse than `neglectful` otherwise."""
    for dutiful, worst in ((True, mail.rehearsal.worst), (False, mail.rehearsal.neglectful)):
        ends = [end_of(state) for state in closed_by_others(mail) if (not left_undone(state, mail.duties)) is dutiful]
        assert worst is not None and worst.end == max(ends, key=END_ORDER.index)
        assert bool(worst.neglected) is not dutiful
        assert end_of(worst.course[-1].after) == worst.end


def test_the_worst_outcome_depends_on_whether_the_customer_engages_the_vendor(mail):
    """Under KB 810986, the worst outcome is a referral: to an engaged vendor if the customer fulfils its duty, else to one that is not."""
    assert mail.rehearsal.worst.end == "referred to the vendor, whom the customer engaged"
    assert mail.rehearsal.neglectful.end == "referred to the vendor, whom nobody engaged"
    assert [clause.id for clause in mail.rehearsal.neglectful.neglected] == ["kb810986.customer-engages-vendor"]


def test_only_applicable_customer_duties_are_listed_as_not_done(mail):
    """Only duties of the customer that apply and are unfulfilled are listed as not done."""
    applying = {duty.clause for duty in mail.duties if duty.applies is not FALSE and duty.clause.party == "customer"}
    for state in mail.rehearsal.exploration.steps:
        for clause in left_undone(state, mail.duties):
            assert clause in applying and (clause.party, clause.act) not in state.done


def test_a_case_can_end_in_every_way_after_a_removal(mail):
    """The vendor of the cluster service may still be needed, to restore it."""
    assert {state.end for state in mail.rehearsal.exploration.steps if state.removal_stage == "done" and not state.is_open} == {
        "resolved",
        "referred",
        "withdrawn",
    }


def test_every_move_is_drawn_or_listed(mail):
    """Each move is an edge of the diagram or is listed within a stage; edges never lead back."""
    exploration = mail.rehearsal.exploration
    edges = list_diagram_edges(exploration)
    shown = {(edge.party, edge.words, edge.clause) for edge in (*edges, *within_stages(exploration))}
    moves = {(move.party, move.words, move.clause.id if move.clause else "") for steps in exploration.steps.values() for move, _ in steps}

    assert moves == shown
    assert all(STAGES.index(edge.origin) < STAGES.index(edge.target) for edge in edges)
    assert {stage_of(state) for state in exploration.steps} == {"open", *(edge.target for edge in edges)}


def test_consecutive_stages_of_a_path_are_connected(mail):
    """The diagram has an edge between consecutive stages on the shortest path to each request."""
    exploration = mail.rehearsal.exploration
    joined = {(edge.origin, edge.target) for edge in list_diagram_edges(exploration)}

    for request in mail.rehearsal.requests:
        if request.course:
            along = stages_along(exploration, request.course)
            assert all(pair in joined for pair in pairwise(along))
