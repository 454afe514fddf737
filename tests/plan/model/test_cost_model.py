"""Invalid `--cost` files are refused when they are read."""

from pathlib import Path

import pytest

from supportable.cli import main
from supportable.plan.model.loading import load_model

pytestmark = pytest.mark.quick

EVIDENCE = Path(__file__).parents[2] / "scenarios" / "rhel-two-nodes-without-fencing" / "evidence"


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("rules:\n  a: {if: {in_matrix: x}, then: {cluster.service: mscs}, why: y}", "cost.yaml:3:11: the rule `a` refers to a table"),
        (
            "fields:\n  workload.build: {work: update, resets: [workload.build]}",
            "cost.yaml:3:3: the `resets` of `workload.build` form a cycle",
        ),
        (
            "fields:\n  workload.build: {work: update, resets: [workload.service_pack]}",
            "cost.yaml:3:3: the `resets` of `workload.build` form a cycle",
        ),
        ("first: [workload.prodct]", "cost.yaml:2:9: unknown field `workload.prodct`"),
        ("usual:\n  cluster.transport: udpx", "cost.yaml:3:22: "),
        ("usual:\n  cluster.transport: {is: udp}", "cost.yaml:3:22: `usual` for `cluster.transport` must be a value or a list of values"),
        ("released: {2019: soon}", "cost.yaml:2:18: `2019` has no valid date"),
        ("released: {2018: 2018-01-01}", "cost.yaml:2:12: unknown release `2018`"),
        ("rules:\n  a: {if: {}, then: {}, why: y, before: soon}", "cost.yaml:3:"),
        ("released: 2018-01-01", "cost.yaml:2:11: `released` must be a mapping"),
    ],
    ids=["table", "itself", "circle", "first", "usual-value", "usual-mapping", "day", "release", "before", "days"],
)
def test_an_invalid_model_is_refused_with_its_location(capsys, tmp_path, text, complaint):
    """A rule with a table, cyclic resets, and unknown names and dates are each one sentence with file, line and column."""
    (tmp_path / "cost.yaml").write_text(f"model: ours\n{text}\n")
    code = main(["plan", str(EVIDENCE), "--as-of", "2026-11-25", "--known", "2026-11-25", "--cost", str(tmp_path / "cost.yaml")])

    assert code == 1
    assert complaint in capsys.readouterr().err


def test_a_cost_model_accepts_display_names(tmp_path):
    """A model written with display names equals the same model written with identifiers."""
    text = (
        "model: ours\nfields:\n  cluster.service: {{work: exchange-cluster, to: [{service}]}}\n"
        "rules:\n  a: {{if: {{nodes.os.release: [{system}]}}, then: {{nodes.os.edition: {edition}}}, why: y}}\n"
    )
    models = []
    for names in (("mscs", "windows-server-2022", "standard"), ("WSFC", "Windows Server 2022", "Standard Edition")):
        path = tmp_path / "cost.yaml"
        path.write_text(text.format(**dict(zip(("service", "system", "edition"), names, strict=True))))
        models.append(load_model(path))

    assert models[0] == models[1]
