"""A case exported by commit 6a6ff35 (Oracle on vSphere, with its `case next --all --format json`) still uses its stored policy."""

import gzip
import json
from pathlib import Path

MADE = Path(__file__).parent / "6a6ff35"


def duties(report: dict) -> set[tuple[str, ...]]:
    places = ("now", "not_yet", "unclear", "done", "ended", "always")
    return {(party["party"], place, duty["clause"], duty["act"]) for party in report["next"] for place in places for duty in party[place]}


def test_a_case_from_before_components_keeps_its_state_and_duties(command, tmp_path):
    """Its entries still refer to the cluster service, and the actions of its policy can still be recorded."""
    (tmp_path / "orders.jsonl").write_bytes(gzip.decompress((MADE / "orders.jsonl.gz").read_bytes()))
    then = json.loads((MADE / "orders-next.json").read_text())

    def case(*words: str) -> str:
        done = command("case", *words, "--store", "cases.sqlite", cwd=tmp_path)
        assert done.returncode == 0, done.stderr
        return done.stdout

    case("import", "orders.jsonl")
    now = json.loads(case("next", "orders", "--all", "--format", "json"))

    assert now["case"]["state"] == then["case"]["state"] and duties(now) == duties(then)
    assert "refer the customer to the hypervisor vendor" in " ".join(case("act", "orders", "oracle", "refer-to-hypervisor-vendor").split())
    case("verify", "orders", "--receipt", "{number}:{digest}".format(**then["case"]["receipt"]))
