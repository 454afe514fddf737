"""End-to-end scenarios: the evidence, the facts read from it, the answer that a person reads, and how each clause came out.

A scenario is a folder with `note.md` (one sentence), `arguments.txt` (what `check` is given after the evidence) and either
`evidence/` or `evidence.txt` (a path in the checkout). `UPDATE_GOLDEN=1` rewrites the expected output, for a reviewer to read.
"""

import json
import shlex
from pathlib import Path

import pytest

from headline_rule import headline_faults
from prerequisites import EVIDENCE, HAS_EVIDENCE, NO_EVIDENCE
from real_evidence import FOLDER
from recorded import check_recording

ROOT = Path(__file__).parents[2]
SCENARIOS = sorted(path.parent for path in (ROOT / "tests" / "scenarios").glob("*/note.md"))


def evidence_of(scenario: Path) -> Path:
    """Return the path of a scenario's evidence. Real evidence may also be beside the checkout."""
    if not (scenario / "evidence.txt").is_file():
        return scenario / "evidence"
    path = ROOT / (scenario / "evidence.txt").read_text().strip()
    if not path.is_relative_to(FOLDER):
        return path
    if not HAS_EVIDENCE:
        pytest.skip(NO_EVIDENCE)
    return EVIDENCE / path.relative_to(FOLDER)


def known(facts: str) -> str:
    """Return the known facts of a report with their locations, one per line."""
    lines = []
    for fact in json.loads(facts)["facts"]:
        places = ", ".join(f"{source['file']}:{source['line'] or ''}" for source in fact["sources"])
        if fact["state"] != "unknown":
            lines.append(f"{fact['item'] or '-'} {fact['field']} = {json.dumps(fact['value'], ensure_ascii=False)} ({places})\n")
    return "".join(lines)


def outcomes(verdict: str) -> str:
    """Return each issuer's levels and its clauses by outcome, omitting the clauses that do not apply, and issuers without another."""
    kept = {}
    for entry in json.loads(verdict)["verdicts"]:
        clauses: dict[str, list[str]] = {}
        for finding in entry["findings"]:
            clauses.setdefault(finding["outcome"], []).append(finding["clause"])
        clauses.pop("not-applicable", None)
        if not clauses and entry["level"] is None:
            continue
        kept[entry["issuer"]] = {**{name: entry[name] for name in ("level", "worst", "best", "by_waiver")}, "clauses": clauses}
    return json.dumps(kept, indent=1) + "\n"


@pytest.mark.sampled(one_in=20)
@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda path: path.name)
@pytest.mark.recorded
def test_a_scenario_matches_its_expected_output(scenario, command):
    """Facts, answer and verdict of the scenario match the reviewed output."""
    evidence = evidence_of(scenario)
    arguments = shlex.split((scenario / "arguments.txt").read_text())
    report = command("check", evidence, *arguments, "--format", "json").stdout
    # The scenarios for chosen documents record the strict report.
    full = ["--full"] if "--document" in arguments else []
    outputs = {
        "facts.txt": known(command("facts", evidence, "--format", "json").stdout),
        "outcomes.json": outcomes(report),
        "answer.txt": command("check", evidence, *arguments, *full).stdout.replace(str(evidence), evidence.name),
    }

    if answer := json.loads(report)["answer"]:
        assert headline_faults(answer) == []
    for name, text in outputs.items():
        kept = scenario / name
        check_recording(text, kept)


def test_there_are_scenarios():
    """The folder of scenarios is not empty."""
    assert len(SCENARIOS) >= 6
