"""SARIF and JUnit report the answer of `check`, and agree with its exit code."""

import json
from pathlib import Path
from xml.etree import ElementTree

import pytest

from command_runs import without_verdicts
from supportable.cli import main

ROOT = Path(__file__).parents[2]
ACTION = ("--require", "limited", "--accept-assumptions")
WINDOWS = "cluster: WSFC\nnodes: [{name: a, os: Windows Server 2022%s}, {name: b, os: Windows Server 2022%s}]\n"
WRITTEN = {
    "ended": "workload: SQL Server 2016 SP3\n" + WINDOWS.replace("2022", "2019") % ("", ""),
    "limited": "workload: SQL Server 2022\n" + WINDOWS % ((", hypervisor: vSphere 7.0",) * 2),
    "ended and limited": "workload: SQL Server 2016 SP3\n" + WINDOWS.replace("2022", "2019") % ((", hypervisor: vSphere 7.0",) * 2),
    "open": "workload: SQL Server 2022\n",
    "early": "workload: SQL Server 2022\n" + WINDOWS % ("", ""),
    "empty": "deployment: nothing\n",
}


@pytest.fixture
def check(tmp_path, capsys):
    """Check a deployment; return the exit code, the answer, the SARIF run and the JUnit root."""

    def run(name: str, *arguments: str):
        path = ROOT / name
        if name in WRITTEN:
            (path := tmp_path / "d.yaml").write_text(WRITTEN[name])
        outputs = [word for suffix in ("json", "sarif", "xml") for word in ("-o", str(tmp_path / f"out.{suffix}"))]
        code = main(["check", str(path), "--as-of", "2026-12-18", "--known", "2026-12-18", *outputs, *arguments])
        capsys.readouterr()
        answer, log = (json.loads((tmp_path / f"out.{suffix}").read_text()) for suffix in ("json", "sarif"))
        return code, answer["answer"], log["runs"][0], ElementTree.parse(tmp_path / "out.xml").getroot()

    return run


@pytest.mark.sampled(one_in=9)
@pytest.mark.parametrize(
    ("name", "arguments", "code", "own_rules"),
    [
        ("examples/file-server/fixed.yaml", ACTION, 0, set()),
        ("examples/file-server/fixed.yaml", (), 11, set()),
        ("examples/file-server/today.yaml", ACTION, 10, set()),
        ("ended", ACTION, 11, {"supportable.open-question"}),
        ("limited", ACTION, 0, set()),
        ("ended and limited", ACTION, 11, set()),
        ("limited", (), 10, set()),
        ("open", ACTION, 11, {"supportable.open-question"}),
        ("early", (*ACTION, "--as-of", "2022-01-01"), 11, {"supportable.not-covered"}),
        ("empty", ACTION, 3, {"supportable.no-answer"}),
    ],
)
@without_verdicts()
def test_the_alerts_are_those_of_the_answer(check, name, arguments, code, own_rules):
    """Each finding of the answer is one result, each with a location and a rule; JUnit fails exactly where the command does."""
    exit_code, answer, run, junit = check(name, *arguments)
    results, first = run["results"], junit.find("testsuite/testcase")
    findings = answer["findings"] if answer else []
    alerts = {case.get("name").partition(":")[0] for case in junit.iter("testcase") if len(case)} - {"answer"}

    assert exit_code == code
    assert [result["ruleId"] for result in results[: len(findings)]] == [finding["clause"] for finding in findings]
    assert {result["ruleId"] for result in results[len(findings) :]} == own_rules
    assert [result["kind"] == "fail" for result in results[: len(findings)]] == [not finding["unless"] for finding in findings]
    assert all(run["tool"]["driver"]["rules"][result["ruleIndex"]]["id"] == result["ruleId"] and result["locations"] for result in results)
    assert len({str(result["partialFingerprints"]) for result in results}) == len(results)
    assert alerts == {result["ruleId"] for result in results}
    assert first.get("name") == "answer" and bool(len(first)) == (junit.get("failures") != "0") == (code != 0)
    if answer:
        assert all(run["properties"]["answer"][key] == answer[key] for key in ("status", "headline"))
        assert junit.find("testsuite/properties/property[@name='label']").get("value") == answer["headline"]
    warned = "assumptions" in [notification["descriptor"]["id"] for notification in run["invocations"][0]["toolExecutionNotifications"]]
    assert warned == (code != 0 and not results)


@pytest.mark.system("writes all strict verdicts")
def test_full_keeps_every_rule_with_the_same_id_and_fingerprint(check):
    """Code scanning sees the same alert with and without `--full`."""
    _, _, run, _ = check("examples/file-server/today.yaml")
    _, _, whole, junit = check("examples/file-server/today.yaml", "--full")
    (alert,) = run["results"]
    same = next(result for result in whole["results"] if result["ruleId"] == alert["ruleId"] == "article-2881341.fencing-enabled")

    assert [alert[key] for key in ("partialFingerprints", "locations", "level")] == [
        same["partialFingerprints"],
        same["locations"],
        "error",
    ]
    assert [result["ruleId"] for result in whole["results"]] == [case.get("name") for case in junit.iter("testcase")]
    assert {"microsoft", "red-hat"} <= {result["properties"]["issuer"] for result in whole["results"] if result["kind"] == "open"}


def test_a_waived_rule_is_not_an_alert(check):
    """JUnit shows it as skipped."""
    _, answer, run, junit = check("tests/scenarios/waivers/evidence", "--as-of", "2009-06-01")
    waived = {case.get("name") for case in junit.iter("testcase") if case.find("skipped") is not None}

    assert waived and waived <= {check["clause"] for check in answer["fine"]}
    assert waived.isdisjoint(result["ruleId"] for result in run["results"])


@pytest.mark.parametrize("each", [(), ("--each",)])
def test_a_gate_that_accepts_limited_support_says_what_else_fails(command, tmp_path, each):
    (tmp_path / "d.yaml").write_text("os: Debian 13\nhypervisor: vSphere 7\n")

    run = command("check", *each, "d.yaml", *ACTION, "--as-of", "2026-12-18", "-o", "out.xml", "-o", "out.sarif", cwd=tmp_path)

    assert run.returncode == 11
    for text in (run.stderr, (tmp_path / "out.xml").read_text(), (tmp_path / "out.sarif").read_text()):
        assert "the rest does not pass" in text and "whether it is in a cluster is not known" in text
