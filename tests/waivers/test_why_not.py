"""`supportable explain --why-not` and `supportable waiver request`: golden transcripts, and refused input."""

import json
import re
import shlex
from pathlib import Path

import pytest

from recorded import check_recording
from schema_checks import validator
from supportable.cli import main

ROOT = Path(__file__).parents[2]
SCENARIOS = ROOT / "tests" / "scenarios"
STORIES = {
    "exchange-2019-dag-with-old-dotnet": "exchange-matrix.dotnet",
    "rhel-two-nodes-without-fencing": "article-2881341.every-node-has-a-fence-device",
}
FENCING = SCENARIOS / "rhel-two-nodes-without-fencing"


def days(story: Path) -> list[str]:
    """Return the scenario's date arguments."""
    return shlex.split((story / "arguments.txt").read_text())


def run_command(capsys, *arguments: object) -> tuple[int, str, str]:
    """Run the command, and return its exit code, stdout and stderr."""
    code = main([*map(str, arguments)])
    return code, *capsys.readouterr()


@pytest.mark.parametrize("name", STORIES)
@pytest.mark.recorded
def test_a_scenario_matches_its_transcript(name, monkeypatch, capsys):
    """The other readings, in 80 columns except for commands to copy, and the letter match the reviewed output byte for byte."""
    story = SCENARIOS / name
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.chdir(story)
    why_not = run_command(capsys, "explain", "--why-not", "full", "evidence", *days(story))
    letter = run_command(capsys, "waiver", "request", STORIES[name], "evidence", *days(story))

    assert (why_not[0], letter[0]) == (0, 0)
    for kept, text in ((story / "why-not.txt", why_not[1]), (story / "waiver-request.md", letter[1])):
        check_recording(text, kept)
    assert all(len(line) <= 80 or line.startswith("  supportable ") for line in why_not[1].splitlines())


def test_json_matches_the_text(capsys):
    """Every clause, reading and fact of the text is in the JSON, and the choice names an existing reading."""
    _, text, _ = run_command(capsys, "explain", "--why-not", "full", FENCING / "evidence", *days(FENCING))
    _, out, _ = run_command(capsys, "explain", "--why-not", "full", FENCING / "evidence", *days(FENCING), "--format", "json")
    tree = json.loads(out)
    flowing = " ".join(text.split())

    validator("other-readings").validate(tree)
    assert tree["standpoints"]
    for point in tree["standpoints"]:
        readings = {blocker["clause"]: blocker["readings"] for blocker in point["in_the_way"]}
        for clause, found in readings.items():
            assert clause in flowing
            assert all(reading["words"] in flowing for reading in found)
            assert found[-1]["part"] == "waived"
        assert all(readings[choice["clause"]][choice["reading"] - 1] for choice in point["together"])


def completed_template(letter: str) -> str:
    """Return the waiver file from a letter, with its placeholders filled in."""
    (skeleton,) = re.findall(r"```yaml\n(.*?)```", letter, re.S)
    answers = {
        "reference": "letter R-1", "approver": "A. Person", "reason": "migration under way", "granted": "2025-01-10",
        "until": "2027-12-31+01:00",
    }  # fmt: skip
    for key, value in answers.items():
        skeleton, found = re.subn(rf"(?m)^    {key}: +#.*$", f"    {key}: {value}", skeleton)
        assert found == 1
    return skeleton


@pytest.mark.parametrize(
    ("level", "reached", "headline"),
    [
        ("full", "supported by waiver - fully supported", "Supported by Microsoft, by waiver"),
        ("limited", "requirements not met by waiver", "Does not meet Microsoft's requirements: Exchange Server 2019"),
    ],
)
def test_the_completed_waiver_template_is_read_and_applies(level, reached, headline, capsys, tmp_path):
    """With its placeholders filled in, the letter's waiver gives exactly the requested level, and nothing more is needed."""
    story = SCENARIOS / "exchange-2019-dag-with-old-dotnet"
    clause = STORIES[story.name]
    options = [*days(story), "--to", level]
    _, letter, _ = run_command(capsys, "waiver", "request", clause, story / "evidence", *options)
    tiers = re.findall(r"leaves: \"(.*)\"", letter)
    (tmp_path / "waivers.yaml").write_text(completed_template(letter))
    _, answer, _ = run_command(capsys, "check", story / "evidence", tmp_path / "waivers.yaml", *days(story), "--exit-zero")
    _, judged, _ = run_command(capsys, "check", "--full", story / "evidence", tmp_path / "waivers.yaml", *days(story), "--exit-zero")
    code, out, stderr = run_command(capsys, "waiver", "request", clause, story / "evidence", tmp_path / "waivers.yaml", *options)

    assert headline in " ".join(answer.split())
    assert reached in judged
    assert f"{clause}: counts" in judged
    assert bool(tiers) is (level == "limited")
    assert (code, out) == (2, "")
    assert f"`{clause}` is already waived for `contoso-2019` until 2027-12-31+01:00: letter R-1" in stderr


def test_a_waiver_template_with_placeholders_is_refused(capsys, tmp_path):
    """The unedited waiver file from the letter gives an error for each placeholder."""
    _, letter, _ = run_command(capsys, "waiver", "request", STORIES[FENCING.name], FENCING / "evidence", *days(FENCING))
    (skeleton,) = re.findall(r"```yaml\n(.*?)```", letter, re.S)
    (tmp_path / "waivers.yaml").write_text(skeleton)
    code, out, stderr = run_command(capsys, "check", FENCING / "evidence", tmp_path / "waivers.yaml", *days(FENCING))

    assert (code, out) == (1, "")
    assert all(f"`{key}` is missing or empty" in stderr for key in ("reference", "approver", "reason", "granted", "until"))


def test_the_letter_has_the_facts_of_its_clause_and_no_others(capsys, tmp_path):
    """The letter omits facts that the rule does not use. Other blocking rules are reported to the user only."""
    to = tmp_path / "letter.md"
    code, out, stderr = run_command(
        capsys, "waiver", "request", "article-2881341.fencing-enabled", FENCING / "evidence", *days(FENCING), "-o", to
    )
    letter = to.read_text()

    assert (code, out) == (0, "")
    assert "cluster.fencing_enabled = false" in letter and "cib.xml:9" in letter
    assert "fencing_devices" not in letter and "shared_storage" not in letter
    assert "other blocking rules, not covered by this letter: article-2881341.every-node-has-a-fence-device" in stderr
    assert "every-node-has-a-fence-device" not in letter


def test_evidence_never_becomes_markup_in_the_letter(capsys, tmp_path):
    """A hostile name appears as text in the letter, and unchanged in the waiver file."""
    name = '<b>x</b> `](http://evil.example) " #1'
    file = tmp_path / "d.yaml"
    file.write_text(
        json.dumps(
            {
                "deployment": name,
                "workload": {"product": "exchange-server", "release": "2007"},
                "cluster": {"service": "veritas-cluster-server"},
            }
        )
    )
    code, letter, _ = run_command(
        capsys, "waiver", "request", "kb810986.own-cluster-service", file, "--as-of", "2009-06-30", "--known", "2026-11-25"
    )

    assert code == 0
    assert f"``{name}``" in letter
    assert f"deployments: [{json.dumps(name)}]" in letter


def test_a_level_that_is_already_met_has_no_blocking_rules(capsys):
    """If every applicable vendor already gives the level, no rule blocks it and the exit code is 0."""
    story = SCENARIOS / "exchange-2003-on-listed-hardware"
    code, out, _ = run_command(capsys, "explain", "--why-not", "full", story / "evidence", *days(story))

    assert code == 0
    assert "Supported by Microsoft" in out and "No rule blocks full support." in out


def test_a_deployment_that_is_not_covered_has_no_blocking_rules(capsys, tmp_path):
    """If no document applies there is nothing to negotiate, and the exit code says that nothing was evaluated."""
    file = tmp_path / "d.yaml"
    file.write_text("deployment: one\nworkload: {product: other}\ncluster: {service: none}\nnodes: none\ncontracts: none\n")
    code, out, _ = run_command(capsys, "explain", "--why-not", "full", file, "--document", "KB810986")

    assert code == 3
    assert "no document covers this deployment" in out


@pytest.mark.parametrize(
    ("clause", "options", "message"),
    [
        ("article-2881341.fencing-enabledd", [], "unknown rule `article-2881341.fencing-enabledd`"),
        ("kb810986.own-cluster-service", [], "`kb810986.own-cluster-service` does not apply to `warehouse-db`"),
        ("article-2912891.no-shared-vmdk", [], "unknown rule"),
        ("article-3131111.no-live-migration", ["--to", "limited"], "limits the level to limited, so it does not block limited"),
        ("kb326919.shared-storage", ["--to", "unsupported"], "`unsupported` is not a support level to request"),
        ("kb326919.shared-storage", ["--document", "KB32691"], "no pack contains a document `KB32691`"),
    ],
)
def test_a_clause_that_cannot_be_waived_is_refused_with_a_hint(clause, options, message, capsys):
    """The command exits with 2; the first line gives the reason, and the second a hint."""
    code, out, stderr = run_command(capsys, "waiver", "request", clause, FENCING / "evidence", *days(FENCING), *options)

    assert (code, out) == (2, "")
    assert message in stderr.splitlines()[0]
    assert stderr.splitlines()[1].startswith("hint: ")


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("outcome", "message"),
    [("true", "is met for"), ("unknown", "was not checked for"), ("duty", "is a duty and does not affect the support level")],
)
def test_only_failed_requirements_can_be_requested(outcome, message, capsys):
    """A clause that holds, an unknown one and a duty are each refused in one sentence."""
    evidence, dates = ROOT / "examples" / "contoso-mail", ["--as-of", "2009-06-30", "--known", "2026-11-24"]
    _, out, _ = run_command(capsys, "check", evidence, *dates, "--format", "json", "--exit-zero")
    findings = [finding for verdict in json.loads(out)["verdicts"] for finding in verdict["findings"]]
    kind = "duty" if outcome == "duty" else "requirement"
    clause = next(
        finding["clause"] for finding in findings if finding["kind"] == kind and (finding["outcome"] == outcome or kind == "duty")
    )
    code, out, stderr = run_command(capsys, "waiver", "request", clause, evidence, *dates)

    assert (code, out) == (2, "")
    assert f"`{clause}` {message}" in stderr.splitlines()[0]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--why-not", "ful", "nowhere"], "`ful` is not a support level"),
        (["--why-not", "full", "nowhere"], "no such file or directory: `nowhere`"),
        (["--why-not", "full", "nowhere", "--format", "html"], "`html` is not a format"),
        (["kb810986.own-cluster-service", "evidence"], "`evidence` cannot be used when explaining a rule"),
        (["kb810986.own-cluster-service", "--format", "json"], "`--format` cannot be used when explaining a rule"),
    ],
)
def test_an_invalid_request_gives_a_message_and_a_hint(arguments, message, capsys):
    """The command exits with 2; the first line names the problem, and the second gives a hint."""
    code, out, stderr = run_command(capsys, "explain", *arguments)

    assert (code, out) == (2, "")
    assert message in stderr.splitlines()[0]
    assert stderr.splitlines()[1].startswith("hint: ")
