"""Dead ends: supported deployments without an upgrade path when their support ends."""

import pytest

from shipped import shipped_packs
from supportable.authoring.checks.dead_ends import dead_ends
from supportable.authoring.testing.witnesses import deployment_from
from supportable.cli import main
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.loading import load_model
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

DAY = "2026-11-26"


@pytest.fixture(scope="module")
def packs():
    return [pack for pack in shipped_packs() if pack.id == "suse-sle-lifecycle"]


def test_a_release_that_expires_without_a_successor_is_a_dead_end_with_a_witness(packs):
    """The witness of a dead end is at the best tier until its last day and below it afterwards; its clauses are unmet."""
    found = dead_ends(packs, DAY, load_model(None))

    assert found.flaws and found.unfinished == ()
    for flaw in found.flaws:
        witness = deployment_from(flaw.facts)
        until = flaw.message.partition(" until ")[2].partition(",")[0]
        after = f"{until[:4]}-12-31"
        levels = [judge(witness, prepare(packs, (), day, DAY))[0] for day in (DAY, until, after)]
        assert [level.worst == max(tier.level for tier in packs[0].tiers) for level in levels] == [True, True, False]
        assert set(flaw.clauses) <= {finding.clause.id for finding in levels[2].failed}


def test_without_allowed_changes_every_end_of_support_is_a_dead_end(packs):
    """Without any allowed change, every expiring value is a dead end; the built-in changes never increase their number."""
    model = load_model(None)
    fixed = dead_ends(packs, DAY, CostModel(model.work, {}, {}, model.weights))
    free = dead_ends(packs, DAY, model)

    def count_values(found):
        return sum(flaw.message.count("`nodes.os.release`") + flaw.message.count("`cluster.service`") for flaw in found.flaws)

    assert count_values(fixed) == fixed.looked_at == free.looked_at
    assert count_values(free) <= count_values(fixed)


@pytest.mark.system("lints whole packs")
def test_lint_reports_dead_ends_as_notes_with_the_deployment(capsys):
    """`policy lint --dead-ends` counts the expiring values and reports each dead end with its date, and still exits with 0."""
    code = main(["policy", "lint", "suse-sle-lifecycle", "--dead-ends", "--notes", "--as-of", DAY])
    out = capsys.readouterr().out

    assert code == 0
    assert "`nodes.os.release` sles-15 is supported from 2026-11-26 until 2031-07-31" in out
    assert "suse, on 2026-11-26: of 2 values whose support ends within 5 years, 1 dead end" in " ".join(out.split())
