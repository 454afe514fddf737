"""The cases of a document: `policy lint` runs them, and a rule counts as tested only if a case makes it fail."""

import json

import pytest

from supportable.authoring.commands.lint import policy_lint
from supportable.errors import PackError
from two_packs import write_pack

GIVEN = "given: {workload: Exchange SE DAG, os: Windows Server 2022, nodes: 2}\n"
OWN_SERVICE = "{section: '1', facts: {service: Windows Failover Clustering}, status: supported}"
OTHER_SERVICE = "{section: '1', facts: {workload: Exchange SE, service: LifeKeeper}, status: limited}"


def linted(tmp_path, *cases, tested=(), head=GIVEN, document="CONTOSO1"):
    """Lint a user's pack with these cases; return its part of the JSON report."""
    folder = write_pack(tmp_path, "contoso")
    (folder / "cases").mkdir()
    (folder / "cases" / f"{document}.yaml").write_text(head + "cases:\n" + "".join(f"  - {case}\n" for case in cases))
    (folder / "upkeep.yaml").write_text(f"tested: [{', '.join(tested)}]\n")
    return json.loads(policy_lint([str(folder)], (), "2026-12-27", form="json").report)["packs"][0]


def flaws_of(report):
    return [(flaw["severity"], flaw["kind"]) for flaw in report["flaws"] if flaw["kind"] not in ("no words for a failure", "closed list")]


def test_cases_that_agree_are_counted_and_test_their_rule(tmp_path):
    """A user's pack can have cases, too."""
    report = linted(tmp_path, OWN_SERVICE, OTHER_SERVICE, tested=["contoso.own-service"])

    assert (report["cases"], flaws_of(report)) == (2, [])


def test_a_case_that_disagrees_is_an_error_with_its_line_and_both_statuses(tmp_path):
    """The message has what the document says, and what a user would read."""
    report = linted(tmp_path, OWN_SERVICE, OWN_SERVICE.replace("supported", "[limited, not-supported]"))
    (flaw,) = [flaw for flaw in report["flaws"] if flaw["severity"] == "error"]

    assert flaw["place"].startswith("contoso-pack/cases/CONTOSO1.yaml:4")
    assert flaw["message"].startswith("`CONTOSO1`, 1, gives limited or not-supported, but the answer is supported: Supported by")


def test_a_refusal_by_another_vendor_does_not_count(tmp_path):
    """Otherwise a release that has ended would make every refusal pass."""
    report = linted(tmp_path, "{section: '1', facts: {workload: Exchange 2013 DAG, os: Windows Server 2012 R2}, status: not-supported}")

    assert flaws_of(report) == [("error", "case disagrees")]


def test_a_rule_is_only_called_tested_if_a_case_makes_it_fail(tmp_path):
    """A case that the rule passes would pass without the rule, too."""
    assert flaws_of(linted(tmp_path / "a", OWN_SERVICE, tested=["contoso.own-service"])) == [("error", "rule not tested")]
    assert flaws_of(linted(tmp_path / "b", OTHER_SERVICE)) == [("note", "tested rule not listed")]


@pytest.mark.parametrize(
    ("facts", "status", "is_accepted"),
    [("{os: null}", "supported", True), ("{}", "not-supported", False), ("{}", "supported", False)],
    ids=["no verdict", "wrong verdict", "right verdict"],
)
def test_missed_excuses_only_a_missing_verdict(tmp_path, facts, status, is_accepted):
    """It never hides a wrong verdict, and must go once the pack decides the case."""
    report = linted(tmp_path, f"{{section: '1', facts: {facts}, status: {status}, missed: true}}")

    assert flaws_of(report) == ([] if is_accepted else [("error", "case disagrees")])


def test_a_case_is_checked_on_its_own_day(tmp_path):
    """It overrides the day of the file."""
    ended = OWN_SERVICE.replace("status", "day: 2040-01-01, status")
    report = linted(tmp_path, OWN_SERVICE, ended, head=GIVEN + "day: 2026-06-01\n")

    assert [flaw["place"].split(":")[1] for flaw in report["flaws"] if flaw["kind"] == "case disagrees"] == ["5"]


def test_every_mistake_in_a_file_of_cases_is_reported_once(tmp_path):
    """A mistake in `given` is not repeated for each case."""
    with pytest.raises(PackError) as raised:
        linted(tmp_path, "{section: '1', status: suported}", "{status: [], day: soon, fact: {}}", head="given: {colour: red}\n")

    assert [problem.place.line for problem in raised.value.problems] == [1, 3, 4, 4, 4, 4]
    assert "did you mean `supported`?" in str(raised.value)


def test_cases_are_named_after_a_document(tmp_path):
    """The hint has the closest one."""
    with pytest.raises(PackError, match="did you mean `CONTOSO1`"):
        linted(tmp_path, OWN_SERVICE, document="CONTOSO2")
