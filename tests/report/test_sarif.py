"""SARIF 2.1.0: the requirements of the specification that viewers rely on, and that an unknown outcome never passes."""

import json
import re
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest

from judgements import HOSTILE, deployment, failing_clause, hostile, judgement, pack, scope_unknown, several, silent, undecided, unsupported
from supportable.evidence.waiver import Ending, Waiver
from supportable.facts.fact import Source, UnreadFile
from supportable.formatting.words import printable
from supportable.report import sarif
from supportable.verdict.waivers import WaiverStatus

pytestmark = pytest.mark.quick


def run_of(made, *, full: bool = True) -> dict:
    return json.loads(sarif.render(made, full=full))["runs"][0]


def results_of(made) -> dict[str, dict]:
    return {result["ruleId"]: result for result in run_of(made)["results"]}


def test_the_report_is_deterministic(judgement):
    """It depends only on the judgement, not on the clock, random identifiers or local paths."""
    first = sarif.render(judgement)

    assert first == sarif.render(judgement)
    assert str(Path(__file__).parents[2]) not in first


def test_a_log_is_one_run_of_version_2_1_0(judgement):
    """The log names its version; its one run has a named tool, an invocation that says whether it succeeded, and results."""
    log = json.loads(sarif.render(judgement))

    assert log["version"] == "2.1.0" and len(log["runs"]) == 1
    run = log["runs"][0]
    assert run["tool"]["driver"]["name"] == "supportable"
    assert isinstance(run["invocations"][0]["executionSuccessful"], bool)
    assert isinstance(run["results"], list)


def test_a_result_points_to_its_rule(judgement):
    """`ruleIndex` is the index of the rule whose id is `ruleId`, and every rule has descriptions and a source document."""
    run = run_of(judgement)
    rules = run["tool"]["driver"]["rules"]

    for result in run["results"]:
        assert rules[result["ruleIndex"]]["id"] == result["ruleId"]
    for rule in rules:
        assert rule["shortDescription"]["text"] and rule["fullDescription"]["text"] and rule["help"]["text"]
        assert rule["properties"]["document"]
        assert "helpUri" not in rule or urlsplit(rule["helpUri"]).scheme in ("http", "https")


def test_only_a_failure_has_a_level(judgement):
    """A result of any kind but `fail` has the level `none`; a failure has another one (SARIF 2.1.0, level property)."""
    for result in run_of(judgement)["results"]:
        assert result["kind"] in ("pass", "fail", "open", "notApplicable", "informational")
        assert (result["level"] == "none") == (result["kind"] != "fail")


def test_every_judged_clause_has_one_result_and_no_unknown_passes(judgement):
    """Each requirement and recommendation has one result, which is `pass` only if the outcome is true."""
    results = run_of(judgement)["results"]
    findings = [
        finding
        for verdict in judgement.verdicts
        for finding in verdict.findings
        if finding.clause.kind in ("requirement", "recommendation")
    ]

    assert [result["ruleId"] for result in results] == [finding.clause.id for finding in findings]
    assert [result["kind"] == "pass" for result in results] == [finding.outcome == "true" for finding in findings]


def test_the_level_of_a_failure_follows_its_cap():
    """A cap of unsupported gives an error, a cap of limited a warning, and a recommendation a note."""
    results = results_of(unsupported())

    assert {name: (result["kind"], result["level"]) for name, result in results.items()} == {
        "doc1.own-service": ("pass", "none"),
        "doc1.listed": ("fail", "warning"),
        "doc1.members": ("fail", "error"),
        "doc1.advice": ("fail", "note"),
    }


def test_unknown_and_inapplicable_clauses_have_their_own_kinds():
    """A clause without enough facts is `open`; one that cannot fail is `informational`, one that does not apply `notApplicable`."""
    assert results_of(undecided())["doc1.members"]["kind"] == "open"
    assert results_of(scope_unknown())["doc1.members"]["kind"] == "informational"
    assert {result["kind"] for result in results_of(silent()).values()} == {"notApplicable"}


def test_the_location_is_that_of_the_failing_fact():
    """The location of a failure is the line of the fact that fails it; the other facts are related locations."""
    result = results_of(unsupported())["doc1.members"]
    physical = result["locations"][0]["physicalLocation"]

    assert physical == {"artifactLocation": {"uri": "mail.yaml", "uriBaseId": "%SRCROOT%"}, "region": {"startLine": 11}}
    assert [related["physicalLocation"]["region"]["startLine"] for related in result["relatedLocations"]] == [3]


def test_locations_are_relative_and_encoded(judgement):
    """Files are encoded relative URIs under a declared base, lines start at 1, and each result has one primary location."""
    run = run_of(judgement)
    placed = [place for result in run["results"] for place in (*result.get("locations", []), *result.get("relatedLocations", []))]
    placed += [place for note in run["invocations"][0]["toolExecutionNotifications"] for place in note.get("locations", [])]

    for physical in (place["physicalLocation"] for place in placed if "physicalLocation" in place):
        artifact = physical["artifactLocation"]
        assert re.fullmatch(r"(?:[A-Za-z0-9._~/-]|%[0-9A-F]{2})+", artifact["uri"]) and not artifact["uri"].startswith("/")
        assert artifact["uriBaseId"] in run["originalUriBaseIds"]
        assert physical.get("region", {"startLine": 1})["startLine"] >= 1
    assert all(len(result.get("locations", [])) <= 1 for result in run["results"])
    for result in run["results"]:
        ids = [place["id"] for place in result.get("relatedLocations", [])]
        assert len(set(ids)) == len(ids)


def test_the_default_log_suits_code_scanning(judgement):
    """It has only failed and open results, each with a file and line, and only their rules (codeql-action issue 1738)."""
    run = run_of(judgement, full=False)

    assert {result["kind"] for result in run["results"]} <= {"fail", "open"}
    assert len(run["tool"]["driver"]["rules"]) == len(run["results"])
    if judgement.read or judgement.unread:
        placed = [place for result in run["results"] for place in (*result["locations"], *result.get("relatedLocations", []))]
        assert all(place["physicalLocation"]["region"]["startLine"] >= 1 for place in placed)


def test_a_waived_result_is_not_an_alert():
    """Code scanning ignores suppressions, so a waived result is omitted; `full` includes it as suppressed."""
    granted = Waiver(**dict.fromkeys(("issuer", "reference", "approver", "reason", "granted", "until", "leaves", "clause_digest"), "a"),
                     clause="doc1.members", ending=Ending("", ""), deployments=(), source=Source("w.yaml", 1))  # fmt: skip
    made = unsupported()._replace(waivers=(WaiverStatus(granted, True),))

    assert "doc1.members" not in {result["ruleId"] for result in run_of(made, full=False)["results"]}
    assert [result["ruleId"] for result in run_of(made)["results"] if result["suppressions"]] == ["doc1.members"]


def test_file_uris_are_relative_to_the_repository():
    """A file's URI is its path in the repository, not just its name."""
    log = json.loads(sarif.render(unsupported(), places={"mail.yaml": "clusters/mail.yaml"}))
    uris = {place["physicalLocation"]["artifactLocation"]["uri"] for result in log["runs"][0]["results"] for place in result["locations"]}

    assert uris == {"clusters/mail.yaml"}


def test_a_file_name_survives_the_encoding():
    """What a viewer decodes from the URI is the name of the file."""
    made = judgement(deployment(file="a b/50% #1?ü:x.yaml"), pack())
    physical = results_of(made)["doc1.own-service"]["locations"][0]["physicalLocation"]

    assert unquote(physical["artifactLocation"]["uri"]) == "a b/50% #1?ü:x.yaml"


def test_messages_are_escaped():
    """Braces are doubled, and links and control characters are escaped, so that a message is never treated as a template."""
    texts = [result["message"]["text"] for result in run_of(hostile())["results"]]
    texts += [note["message"]["text"] for note in run_of(hostile())["invocations"][0]["toolExecutionNotifications"]]

    assert any(printable(HOSTILE).split("(")[0] in text.replace("\\]", "]") for text in texts)
    for text in texts:
        assert re.search(r"(?<!\{)\{(?!\{)|(?<!\})\}(?!\})", text) is None
        assert re.search(r"(?<!\\)\]\(", text) is None
        assert "\x1b" not in text


def test_unread_files_are_notifications():
    """A file that gave no facts is a warning of the run with its location, and points to a declared notification."""
    run = run_of(judgement(deployment(), pack(), unread=(UnreadFile("logs/x.bin", "no reader knows this format"),)))
    notification = run["invocations"][0]["toolExecutionNotifications"][0]

    assert notification["message"]["text"] == "Not read: logs/x.bin: no reader knows this format" and notification["level"] == "warning"
    assert notification["locations"][0]["physicalLocation"]["artifactLocation"]["uri"] == "logs/x.bin"
    assert run["tool"]["driver"]["notifications"][notification["descriptor"]["index"]]["id"] == notification["descriptor"]["id"]


def test_a_clause_that_raises_makes_the_run_unsuccessful():
    """An error inside a clause is an `open` result and an error of the run."""
    run = run_of(failing_clause())

    assert run["invocations"][0]["executionSuccessful"] is False
    assert [result["kind"] for result in run["results"] if result["ruleId"] == "doc1.broken"] == ["open"]
    assert any(
        note["level"] == "error" and "doc1.broken" in note["message"]["text"]
        for note in run["invocations"][0]["toolExecutionNotifications"]
    )


def test_fingerprints_are_stable_and_distinguish_issuers():
    """The same clause of the same deployment keeps its fingerprint when its outcome or line changes; another issuer's has its own."""
    before, after = results_of(undecided()), results_of(unsupported())
    marks = [next(iter(result["partialFingerprints"].values())) for result in run_of(several())["results"]]

    assert before["doc1.members"]["kind"] != after["doc1.members"]["kind"]
    assert before["doc1.members"]["partialFingerprints"] == after["doc1.members"]["partialFingerprints"]
    assert len(set(marks)) == len(marks)
