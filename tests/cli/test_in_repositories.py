"""The GitHub Action and the pre-commit hook in a large repository, and the encoding of formats for programs."""

import gzip
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote

import pytest
import yaml

from command_runs import json_answer
from prerequisites import program
from supportable import Advisor, read_evidence
from supportable.cli import main
from supportable.report import sarif

ROOT = Path(__file__).parents[2]
COMMAND = Path(sys.executable).parent / "supportable"
DAY = "2026-12-18"
DAYS = f"--as-of {DAY} --known {DAY}"
GOOD = re.sub(r"deployment: .*\n", "", (ROOT / "examples/file-server/fixed.yaml").read_text())
BAD = (ROOT / "examples/file-server/today.yaml").read_text()
DEPLOYMENTS = {f"clusters/site {number % 5}/db{number // 5}/deployment.yaml": BAD if number % 3 == 0 else GOOD for number in range(50)}
"""All files have one name, five folders share each name, and the unsupported ones have the same `deployment:`."""
MANIFEST = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 2\n"
UNRELATED = {
    "clusters/web/deployment.yaml": MANIFEST,
    "clusters/shop/deployment.yaml": f"---\n{MANIFEST}---\napiVersion: v1\nkind: Service\n",
    "clusters/kind/deployment.yaml": "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n  - role: worker\n",
    "clusters/patch/deployment.yaml": "- op: replace\n  path: /spec/replicas\n  value: 3\n",
    "clusters/chart/templates/deployment.yaml": "{{- if .Values.on }}\n"
    + MANIFEST.replace("web", '{{ include "name" . }}')
    + "{{- end }}\n",
    "clusters/library/templates/deployment.yaml": '{{- include "common.deployment" . }}\n',
    "clusters/api/deployment.json": json.dumps(yaml.safe_load(MANIFEST), indent=2),
}
BROKEN = {"clusters/broken/deployment.yaml": "deployment: broken\ncluster: {servce: mscs}\n"}


@pytest.fixture
def repository(tmp_path, monkeypatch):
    """The current folder is a repository with fifty deployments, a broken one, and files of other tools."""
    (tmp_path / ".git").mkdir()
    for name, text in (DEPLOYMENTS | UNRELATED | BROKEN).items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def run(command: list[str], **more: str) -> subprocess.CompletedProcess[bytes]:
    environment = {**os.environ, "PATH": f"{COMMAND.parent}{os.pathsep}{os.environ['PATH']}", **more}
    return subprocess.run(command, capture_output=True, env=environment, check=False)


def run_action(**given: str) -> tuple[subprocess.CompletedProcess[bytes], Path | None]:
    """Run the Action's script as GitHub does; return the process and the file that it passes to the upload."""
    action = yaml.safe_load((ROOT / "action.yml").read_text())
    (step,) = [step for step in action["runs"]["steps"] if step.get("id") == "check"]
    inputs = {name: declared.get("default", "") for name, declared in action["inputs"].items()} | given
    variables = {name: inputs[text.removeprefix("${{ inputs.").removesuffix(" }}")] for name, text in step["env"].items()}
    Path("outputs").write_text("")
    done = run([program("bash"), "-e", "-o", "pipefail", "-c", step["run"]], GITHUB_OUTPUT="outputs", **variables)
    log = Path("outputs").read_text().strip().removeprefix("log=")
    return done, Path(log) if log else None


def location(result: dict) -> tuple[str, int]:
    physical = result["locations"][0]["physicalLocation"]
    return unquote(physical["artifactLocation"]["uri"]), physical["region"]["startLine"]


@pytest.mark.system("needs bash")
def test_the_action_uploads_one_run_with_the_problems_of_every_deployment(repository):
    """Alerts are the findings of each answer, at paths of the repository. A broken file is an alert, and does not lose the others."""
    bad = [name for name, text in DEPLOYMENTS.items() if text == BAD]
    done, log = run_action(paths=f"clusters/**/deployment.*\r\n\n  ./{bad[0]}\n", arguments=f"--accept-assumptions {DAYS}")
    (upload,) = json.loads(log.read_text())["runs"]
    findings = Advisor().check(read_evidence(bad[:1]), as_of=DAY, known=DAY).answer.findings
    expected = [(name, finding.clause) for name in bad for finding in findings] + [(*BROKEN, "supportable.no-answer")]
    results, rules = upload["results"], upload["tool"]["driver"]["rules"]

    assert done.returncode == 1 and b"17 did not pass. 1 could not be checked." in done.stderr, done.stderr.decode()
    assert findings and sorted((location(result)[0], result["ruleId"]) for result in results) == sorted(expected)
    assert (*BROKEN, 2) in map(location, results)
    assert len({str(result.get("partialFingerprints")) for result in results}) == len(results)
    assert all(rules[result["ruleIndex"]]["id"] == result["ruleId"] for result in results)
    assert len({rule["id"] for rule in rules}) == len(rules) and all(
        len(rule.get("properties", {}).get("tags", ())) <= 10 for rule in rules
    )
    assert upload["invocations"][0]["executionSuccessful"] and "automationDetails" not in upload
    assert sorted(entry["path"] for entry in upload["properties"]["deployments"]) == sorted(DEPLOYMENTS | BROKEN)


@pytest.mark.system("needs bash")
def test_the_action_fails_without_an_upload_if_a_pattern_finds_no_deployment(repository):
    """A typing mistake in `paths` neither passes nor closes the existing alerts."""
    done, log = run_action(paths="clusters/web/*.yaml")

    assert (done.returncode, log) == (2, None) and b"no deployment matches" in done.stderr


@pytest.mark.system("needs bash")
@pytest.mark.parametrize(("fail_on", "code"), [("", 0), ("act-now", 0), ("ends-soon", 10), ("unknown", 10), ("never", 2)])
def test_the_action_fails_by_the_group_only_if_asked(repository, fail_on, code):
    Path("soon.yaml").write_text("os: Windows Server 2016\ncluster: WSFC\nnodes: 2\n")
    done, _ = run_action(paths="soon.yaml", arguments=DAYS, **{"fail-on": fail_on})

    assert done.returncode == code, done.stderr


@pytest.mark.system("writes several full reports")
def test_an_upload_stays_within_the_limits_of_code_scanning(repository, command):
    """However many problems there are, the most severe 5,000 are kept, in less than 10 MB."""
    printed = command("check", next(iter(DEPLOYMENTS)), *DAYS.split(), "--format", "sarif").stdout
    (single,) = json.loads(printed)["runs"]
    note = {**single["results"][0], "level": "note"}
    text = sarif.render_together([{**single, "results": [note] * 25_001}, single])
    (upload,) = json.loads(text)["runs"]

    assert len(upload["results"]) == 5000 and upload["results"][0]["level"] == "error"
    assert "most severe of" in upload["invocations"][0]["toolExecutionNotifications"][0]["message"]["text"]
    assert len(gzip.compress(text.encode(), 1)) < 10_000_000


def test_separate_logs_of_equally_named_deployments_have_different_categories(repository, command):
    """The category is the path in the repository, from whichever folder the command runs."""
    logs = [
        command("check", "deployment.yaml", *DAYS.split(), "--format", "sarif", cwd=repository / f"clusters/site {site}/db0").stdout
        for site in (1, 2)
    ]

    assert [json.loads(log)["runs"][0]["automationDetails"]["id"] for log in logs] == [
        f"supportable/clusters/site {site}/db0/deployment.yaml/" for site in (1, 2)
    ]


@pytest.mark.system("needs many answers")
def test_the_hook_checks_deployments_and_skips_the_files_of_other_tools(repository, command):
    """pre-commit passes all changed files in one call. Each line names its path, and only a deployment can block the commit."""
    (hook,) = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text())
    words = [*hook["entry"].split()[1:], *hook["args"], *DAYS.split()]
    assert all(re.search(hook["files"], name) for name in DEPLOYMENTS | UNRELATED)
    done = command(*words, *UNRELATED, *DEPLOYMENTS)
    _, good, *_ = DEPLOYMENTS

    assert done.returncode == 10, done.stderr
    assert [line.partition(": ")[0] for line in done.stdout.splitlines()] == sorted(DEPLOYMENTS, key=lambda name: DEPLOYMENTS[name] != BAD)
    assert done.stderr.count("skipped, not a deployment file") == len(UNRELATED)
    assert [command(*words, *files).returncode for files in (UNRELATED, [*UNRELATED, good], [*BROKEN, good])] == [0, 0, 1]


@pytest.mark.system("starts slow processes")
def test_machine_readable_formats_are_always_utf_8(tmp_path):
    """Programs and browsers expect UTF-8, whatever the locale or Windows code page; only text output uses the terminal's encoding."""
    file = tmp_path / "d.yaml"
    file.write_text(
        "deployment: Köln 東京\ncluster: {service: mscs}\nworkload: {product: exchange-server, release: '2016'}\n", encoding="utf-8"
    )
    command = [str(COMMAND), "check", str(file), "--as-of", "2024-01-01", "--exit-zero"]
    forms = ("json", "markdown", "html", "sarif", "junit")
    run([*command, *(word for form in forms for word in ("-o", f"{form}:{tmp_path / form}"))])

    for form in forms:
        printed = run([*command, "--format", form], PYTHONIOENCODING="cp1252").stdout
        assert "Köln 東京".encode() in printed, form
        assert printed == (tmp_path / form).read_bytes(), form
    assert "Köln ??".encode("cp1252") in run(command, PYTHONIOENCODING="cp1252").stdout


def test_other_formats_need_a_single_deployment(repository, command):
    """Only text and SARIF can hold several deployments."""
    first, second, *_ = DEPLOYMENTS
    refused = command("check", "--each", first, second, "--format", "json")

    assert refused.returncode == 2 and "`--format jsonl`" in refused.stderr
    assert json_answer("check", "--each", first)["status"] == "not-supported"


@pytest.mark.parametrize(
    ("arguments", "code"),
    [("broken.yaml", 1), ("--each broken.yaml", 1), ("--each none/*.yaml", 2), ("broken.yaml --as-of never", 2), ("empty.txt", 3)],
)
def test_no_earlier_report_outlives_a_check_that_failed(tmp_path, monkeypatch, capsys, arguments, code):
    """Every JUnit and SARIF output reports the failure."""
    monkeypatch.chdir(tmp_path)
    for name, text in {"broken.yaml": "deployment: a\nnodez: 2\n", "empty.txt": "hello\n", "r.xml": "old", "r.sarif": "old"}.items():
        Path(name).write_text(text)

    assert main(["check", *arguments.split(), "-o", "r.xml", "-o", "r.sarif", "--format", "junit"]) == code
    assert "<failure " in Path("r.xml").read_text() == capsys.readouterr().out
    assert [result["ruleId"] for result in json.loads(Path("r.sarif").read_text())["runs"][0]["results"]] == ["supportable.no-answer"]


WAIVER = """waivers:
  - {clause: a.b, issuer: microsoft, reference: letter 7, approver: K, reason: r,
     granted: 2026-01-01, until: 2027-12-31Z, clause_digest: abc}
"""


def test_a_waiver_file_reaches_the_deployments_of_its_folder_or_the_output_says_how(tmp_path, monkeypatch, capsys):
    """It is never skipped, checked as a deployment, or applied to another folder."""
    monkeypatch.chdir(tmp_path)
    for name, text in {"a/d.yaml": BAD, "a/w.yaml": WAIVER, "b/d.yaml": BAD, "inline.yaml": BAD + WAIVER}.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)

    def check(arguments):
        main(f"check --each {arguments} {DAYS}".split())
        return "".join(capsys.readouterr())

    for named in ("a/*.yaml", "--skip-unrelated a/w.yaml a/d.yaml", "a a/w.yaml"):
        shown = check(f"{named} --format sarif")
        assert shown.count("Waiver letter 7") == 1 and "w.yaml:" not in shown and "ended on" not in shown
    assert "a/w.yaml: waivers not applied. To apply them, add this file" in check("a/d.yaml")
    elsewhere = check("b/d.yaml a/w.yaml --format sarif")
    assert "letter 7" not in elsewhere and "a/w.yaml: waivers not applied. They cover only" in elsewhere
    assert "move `waivers:` to a file of its own" in check("inline.yaml")
