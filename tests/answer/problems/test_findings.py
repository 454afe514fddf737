"""Small reference inputs, including the examples of KB 810986, with their expected results."""

import json
import shlex

import pytest
import yaml

from prerequisites import INPUTS

FOLDER = INPUTS / "deployments"
CASES = yaml.safe_load((FOLDER / "expected.yaml").read_text())
DAY = "2026-12-18"


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("case", CASES, ids=[case["run"] for case in CASES])
def test_each_input_gives_its_expected_result(case, command):
    """The answer has the expected status, and the best and worst level of the strict verdict are among the accepted ones."""
    days = [word for flag in ("--as-of", "--known") if flag not in case["run"] for word in (flag, DAY)]
    report = json.loads(command(*shlex.split(case["run"]), *days, "--format", "json", cwd=FOLDER).stdout)
    ends = {verdict["issuer"]: {verdict["worst"], verdict["best"]} for verdict in report["verdicts"]}

    assert report["answer"]["status"] == case.get("status", report["answer"]["status"])
    assert {issuer: ends[issuer] for issuer, right in case.get("levels", {}).items() if not ends[issuer] <= set(right)} == {}
