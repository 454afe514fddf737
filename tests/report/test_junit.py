"""JUnit XML: the counts match the evaluated clauses, and an unknown outcome never passes."""

import re
from pathlib import Path
from xml.etree import ElementTree

import pytest

from judgements import (
    HOSTILE,
    deployment,
    failing_clause,
    full,
    hostile,
    judgement,
    nothing_asked,
    pack,
    scope_unknown,
    several,
    silent,
    undecided,
    unsupported,
)
from supportable.facts.fact import UnreadFile
from supportable.formatting.words import printable
from supportable.report import junit

pytestmark = pytest.mark.quick


def root_of(made) -> ElementTree.Element:
    return ElementTree.fromstring(junit.render(made))


def cases_of(made) -> dict[str, str]:
    """Map the name of each test case to the tag and type of its child element, or to `passed`."""
    found = {}
    for case in root_of(made).iter("testcase"):
        inner = list(case)
        found[case.get("name", "")] = " ".join(filter(None, (inner[0].tag, inner[0].get("type")))) if inner else "passed"
    return found


def test_the_report_is_deterministic(judgement):
    """It contains no timestamp, host name or local path."""
    first = junit.render(judgement)

    assert first == junit.render(judgement)
    assert str(Path(__file__).parents[2]) not in first and "timestamp" not in first and "hostname" not in first


def test_the_counts_match_the_test_cases(judgement):
    """Each suite and the root element count their tests, failures, errors and skipped tests as a CI system would."""
    root = root_of(judgement)

    for element in (root, *root):
        assert int(element.get("tests")) == len(list(element.iter("testcase")))
        for key, tag in (("failures", "failure"), ("errors", "error"), ("skipped", "skipped")):
            assert int(element.get(key)) == len(list(element.iter(tag)))


def test_suites_have_the_element_order_that_schemas_require(judgement):
    """The order is properties, test cases, system-out; a test case has at most one outcome."""
    for suite in root_of(judgement):
        tags = re.sub(r"(testcase )+", "testcase ", " ".join(element.tag for element in suite) + " ")
        assert re.fullmatch(r"(properties )?(testcase )?system-out ", tags)
        assert all(len(case) <= 1 for case in suite.iter("testcase"))


def test_there_is_one_suite_per_issuer_and_one_case_per_evaluated_clause():
    """Suites are in issuer order, and contain each issuer's requirements and recommendations."""
    root = root_of(several())

    assert [suite.get("name") for suite in root] == ["vendor", "other-vendor", "third"]
    assert [len(list(suite.iter("testcase"))) for suite in root] == [4, 1, 1]


def test_only_satisfied_clauses_pass():
    """A requirement fails if it is false, or unknown and could fail. Other clauses that are not satisfied are skipped."""
    assert cases_of(full()) == dict.fromkeys(("doc1.own-service", "doc1.listed", "doc1.members", "doc1.advice"), "passed")
    assert cases_of(unsupported()) == {
        "doc1.own-service": "passed",
        "doc1.listed": "failure limited",
        "doc1.members": "failure unsupported",
        "doc1.advice": "skipped",
    }
    assert cases_of(undecided()) == {
        "doc1.own-service": "passed",
        "doc1.listed": "failure unknown",
        "doc1.members": "failure unknown",
        "doc1.advice": "skipped",
    }
    assert cases_of(scope_unknown())["doc1.members"] == "skipped"
    assert set(cases_of(silent()).values()) == {"skipped"}


def test_a_clause_that_raises_is_an_error():
    """Its test case has an `error` element with the exception."""
    case = next(element for element in root_of(failing_clause()).iter("testcase") if element.get("name") == "doc1.broken")

    assert case[0].tag == "error" and "KeyError" in case[0].get("message", "")


def test_a_failure_is_self_explanatory():
    """It gives the clause, the quotation, the document, and each fact with its location or how to find it."""
    failure = next(element for element in root_of(undecided()).iter("failure") if "doc1.members" in element.get("message", ""))

    assert '"the words of doc1.members"' in failure.text and "DOC1, Section 1" in failure.text
    assert "mail.yaml:3" in failure.text
    assert "missing: nodes.domain_role of B" in failure.text and "to find out: " in failure.text


def test_unread_files_are_listed_in_every_suite():
    """Files that gave no facts are in system-out, with or without a pack."""
    unread = (UnreadFile("x.bin", "no reader knows this format"),)

    for made in (judgement(deployment(), pack(), unread=unread), nothing_asked()._replace(unread=unread)):
        assert [out.text for out in root_of(made).iter("system-out") if "not read: x.bin: no reader knows this format" in (out.text or "")]


def test_hostile_text_is_escaped():
    """Evidence text is shown literally: it adds no element or character that XML forbids, and breaks no attribute."""
    made = junit.render(hostile())

    assert re.search("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]", made) is None
    assert {element.tag for element in root_of(hostile()).iter()} <= {
        "testsuites", "testsuite", "properties", "property", "testcase", "failure", "error", "skipped", "system-out",
    }  # fmt: skip
    assert root_of(hostile())[0].get("name") == printable(HOSTILE)
