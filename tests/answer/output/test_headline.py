"""A headline is the status and one reason, with at most one "if" or "unless"; everything else is shown below it.

The scenarios, which include real evidence, and the question files check the same rule on the answers they compute anyway.
"""

import html

from headline_rule import headline_faults
from supportable.advisor import Advisor
from supportable.answer.answer import Answer
from supportable.answer.coverage.topics import make_condition
from supportable.answer.decision import Decision
from supportable.answer.output.json import answer_to_json
from supportable.answer.parts import Assumption
from supportable.answer.problem import Problem
from supportable.answer.steps.put_into_words import put_into_words

DAY = "2026-12-18"
FIELDS = ("cluster.fencing_enabled",)


def supported_if(*conditions: str) -> Answer:
    assumed = tuple(make_condition(text, why="", fields=FIELDS) for text in conditions)
    return put_into_words(Decision("supported", DAY, supporting=("suse",), assumed=assumed))


def test_a_condition_on_a_feature_heads_only_an_answer_about_that_point():
    """Otherwise the headline counts it."""
    answer = Decision("supported", DAY, supporting=("suse",), assumed=(make_condition("the files are not scanned", why=""),))

    assert put_into_words(answer).headline == "Supported by SUSE, with 1 point to confirm"
    assert put_into_words(answer).details == ("Conditions: the files are not scanned.",)
    assert put_into_words(answer._replace(asks_about_condition=True)).headline == "Supported by SUSE, if the files are not scanned"


def test_the_headline_names_only_the_first_condition():
    """The other conditions are listed below it."""
    answer = supported_if("fencing is enabled", "the disks are shared", "the nodes are physical")

    assert answer.headline == "Supported by SUSE, if fencing is enabled"
    assert answer.details == ("Further conditions: the disks are shared; the nodes are physical.",)


def test_a_pack_sentence_that_brings_a_second_conditional_moves_below_the_headline():
    """The headline keeps the status, and no text is lost."""
    allowed = supported_if("the cluster stops if a node fails")
    problem = Problem("suse", "a.b", "not-supported", "It ends if it is old.", None, "you bought LTSS", "", "", "", ())
    ended = put_into_words(Decision("open", DAY, problems=(problem,)))

    assert (allowed.headline, *allowed.details) == (
        "Supported by SUSE, with 1 point to confirm",
        "Conditions: the cluster stops if a node fails.",
    )
    assert (ended.headline, *ended.details) == (
        "Not supported, unless you bought LTSS",
        "It ends if it is old, unless you bought LTSS.",
    )
    assert headline_faults(answer_to_json(allowed)) == headline_faults(answer_to_json(ended)) == []


def test_every_format_shows_the_details():
    """A further condition and a caveat appear in each report."""
    nodes = [{"name": name, "os": "RHEL 9.2"} for name in "ab"]
    advice = Advisor().check({"cluster": {"service": "pacemaker"}, "nodes": nodes}, as_of=DAY, known=DAY)

    assert len(advice.answer.details) >= 3
    for form in ("json", "markdown", "junit"):
        report = html.unescape(advice.render(form))
        assert [detail for detail in advice.answer.details if detail not in report] == [], form
    for report in (html.unescape(advice.render("html")), advice.render(width=1000, full=True)):
        assert [text for text in (*advice.answer.conditions, *advice.answer.notes) if text.lower() not in report.lower()] == []


def test_an_assumed_situation_reads_differently_from_a_requirement():
    """Only a requirement follows "if", and it comes first. Both kinds remain conditions."""
    physical, instance = (Assumption(text, (), None, True, "") for text in ("physical machines", "a failover cluster instance"))
    assumed = put_into_words(Decision("supported", DAY, supporting=("suse",), assumed=(physical, instance)))
    mixed = put_into_words(
        Decision("supported", DAY, supporting=("suse",), assumed=(physical, make_condition("fencing is enabled", why="", fields=FIELDS)))
    )

    assert assumed.headline == "Supported by SUSE, with assumptions"
    assert assumed.details == ("Assuming (other rules apply otherwise): physical machines; a failover cluster instance.",)
    assert mixed.headline == "Supported by SUSE, if fencing is enabled"
    assert mixed.details == ("Assuming (other rules apply otherwise): physical machines.",)
    assert mixed.conditions == ("fencing is enabled", "physical machines")
    assert mixed.conditions_in_words == ", if fencing is enabled, assuming physical machines"


def test_the_full_text_lists_every_assumption_and_the_packs_mark_situations():
    """The short text refers to `--full` for the rest. Neither the kind of machine nor the topology follows "if"."""
    advice = Advisor().check(
        {"workload": "SQL Server 2022", "cluster": "WSFC", "nodes": [{"name": "a", "os": "Windows Server 2022"}]}, as_of=DAY
    )
    full = advice.render("text", width=1000, full=True)

    assert [entry.text for entry in advice.answer.assumed if f"- {entry.text}\n" not in full] == []
    assert (
        advice.answer.situations == ("the machines are physical", "SQL Server is a failover cluster instance")
        and ", if " not in advice.answer.headline
    )
