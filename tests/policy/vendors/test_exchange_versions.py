"""Every supported version of Exchange had a cluster that passes the documents: no table excludes later versions."""

import re

import pytest

from shipped import shipped_packs
from supportable.authoring.testing.examples import example_deployment
from supportable.errors import Place
from supportable.facts.deployment import Deployment
from supportable.facts.fields import FIELDS
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.policy.engine.clauses import Example
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

PACKS = [pack for pack in shipped_packs() if pack.id.startswith(("microsoft-exchange-", "microsoft-lifecycle"))]
ENDS = next(matrix for pack in PACKS for matrix in pack.matrices if matrix.id == "microsoft-lifecycle-data.exchange")
WINDOWS = [release for release in FIELDS["nodes.os.release"].values if str(release).startswith("windows")]
LAST_UPDATE = {"2013": 23, "2016": 23, "2019": 15}


def cluster(release: str, service_pack: str, windows: str, edition: str) -> Deployment:
    """Return a cluster of one version of Exchange on one Windows, with its last service pack."""
    update = f", cumulative_update: {LAST_UPDATE[release]}" if release in LAST_UPDATE else ""
    tree, problems = parse_yaml_tree(
        f'{{workload: {{product: exchange-server, release: "{release}", service_pack: {service_pack}, edition: enterprise{update}}},'
        f" cluster: {{service: mscs}}, hardware: {{catalog_listing: cluster-system}},"
        f" nodes: [{{os: {{release: {windows}, edition: {edition}}}}}, {{os: {{release: {windows}, edition: {edition}}}}}]}}",
        "cluster",
    )
    assert problems == []
    return example_deployment(Example("holds", tree, Place("cluster")))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("row", ENDS.rows, ids=lambda row: row.id)
def test_every_supported_version_has_a_cluster_that_passes(row):
    """On each version's last day of support, there is a Windows release on which its cluster fails no requirement."""
    release, service_pack = re.match(r"exchange-(\d+)(?:-sp(\d))?", row.id).groups(default="0")
    compiled = prepare(PACKS, (), row.dates.until, row.dates.until)

    def failed(windows: str, edition: str) -> list[str]:
        verdicts = judge(cluster(release, service_pack, windows, edition), compiled)
        return [
            finding.clause.id for verdict in verdicts for finding in verdict.findings if finding.outcome == "false" and finding.clause.caps
        ]

    tried = {(windows, edition): failed(str(windows), edition) for windows in WINDOWS for edition in ("enterprise", "datacenter")}

    assert [] in tried.values(), tried
    assert any(tried.values()), "nothing was ruled out, so nothing was judged"
