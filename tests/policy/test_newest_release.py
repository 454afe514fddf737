"""A policy that lists releases does not cover the next one, so the rules of the previous release are checked for the newest too."""

import pytest

from shipped import shipped_packs
from supportable.authoring.testing.examples import example_deployment
from supportable.facts.deployment import Deployment, deployment_of
from supportable.facts.fact import Known, Source
from supportable.policy.engine.clauses import Clause, Pack
from supportable.verdict.pack_runs import outcome_of

NOT_APPLICABLE = 3
NEWEST = {"2019": "subscription-edition"}
"""The newest release of a product by the release before it."""
ONLY_BEFORE = {
    "exchange-2019-cu15.windows-2025": "says what two updates of 2019 brought; exchange-matrix.windows has the newest",
    "exchange-2019-cu15.directory-servers-2025": "the same for domain controllers",
    "exchange-2019-cu15.updates-of-2019": "has the days on which the updates of 2019 ended",
    "exchange-health-checker.dotnet-2019-cu13": "is about the one update of 2019 that no revision of the matrix has",
    "exchange-matrix-2022.windows-before-its-update": "has the days on which updates of 2019 came; the newest has had none",
    "exchange-matrix-2022.surroundings-before-their-update": "has such days, too",
    "exchange-matrix-2022.windows": "exchange-matrix.windows, of the later revision, has the newest",
    "exchange-matrix-2022.directory-servers": "exchange-matrix.directory-servers has it",
    "exchange-matrix-2022.forest-level": "exchange-matrix.forest-level has it",
    "exchange-matrix-2022.dotnet": "exchange-matrix.dotnet has it",
    "exchange-matrix-2022.no-windows-management-framework": "exchange-matrix.no-windows-management-framework has it",
    "exchange-matrix.dotnet": "exchange-health-checker has the newest on Windows Server 2019",
    "exchange-roadmap.windows-2025-from-cu15": "says which update of 2019 brought Windows Server 2025",
    "exchange-security-updates.no-support-with-them": "is about paid updates, which the newest does not need",
    "exchange-upgrading-blog.updates-in-support": "of Subscription Edition there is one version so far",
    "expresscluster-exchange.basic-disks": "NEC's guide is for 2019, and names no test with the newest",
    "microsoft-lifecycle-data.exchange": "endoflife-msexchange.exchange has the newest",
}
"""Clauses that concern the release before alone, each with the reason."""


def on_newest_release(deployment: Deployment) -> Deployment | None:
    """Return the same deployment on the newest release, or `None` if it is not on the previous one."""
    release = deployment.values.get("workload.release")
    if release not in NEWEST:
        return None
    facts = {**deployment.facts, "workload.release": Known(NEWEST[str(release)], (Source("follower"),))}
    return deployment_of(deployment.name, facts, deployment.listings)


def stops_applying(pack: Pack, clause: Clause) -> bool:
    """Return whether the clause stops applying when one of its examples moves from the previous release to the newest."""
    judged = [example for example in clause.examples if example.kind in ("holds", "fails")]
    followers = [other for example in judged if (other := on_newest_release(example_deployment(example)))]
    return any(outcome_of(clause, other, pack.matrices) == NOT_APPLICABLE for other in followers)


@pytest.mark.system("reads large or many inputs")
def test_the_newest_release_has_the_rules_of_the_previous_one():
    """A clause that applies on the previous release also applies on the newest, unless `ONLY_BEFORE` lists it with a reason."""
    silent = {clause.id for pack in shipped_packs() for clause in pack.clauses if stops_applying(pack, clause)}

    assert sorted(silent) == sorted(ONLY_BEFORE)
