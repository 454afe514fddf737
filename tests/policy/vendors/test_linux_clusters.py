"""RHEL and SLES clusters: the effect of changing one fact of a typical cluster, on every release."""

from collections.abc import Sequence

import pytest

from shipped import shipped_packs
from supportable.answer.make import answer_of
from supportable.authoring.testing.examples import example_deployment
from supportable.checking.check import check
from supportable.errors import Place
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.policy.engine.clauses import Example
from supportable.policy.engine.compile import Compiled
from supportable.policy.load import prepare
from supportable.verdict.judge import Verdict, judge

DAY = "2026-12-18"
PACKS: Sequence[Compiled] = prepare([pack for pack in shipped_packs() if pack.issuer in ("red-hat", "suse")], (), DAY, DAY)
RHEL = {"rhel-8": "minor_release: 10", "rhel-9": "minor_release: 8", "rhel-10": "minor_release: 2"}
SLES = {"sles-15": "service_pack: 7", "sles-16": "service_pack: 0"}
CLOUDS = ("aws", "azure", "google-cloud")
CLUSTER = {
    "service": "pacemaker", "stack": "corosync", "fencing_enabled": "true", "fencing_devices": "2", "sbd": "false",
    "watchdog_fencing": "false", "transport": "knet", "knet_transport": "none", "links": "2", "links_on_different_networks": "true",
    "link_redundancy": "bonding", "bonding_mode": "active-backup", "broadcast_over_ipv6": "false", "token_timeout_ms": "10000",
    "quorum_devices": "0", "quorum_device_heuristics": "none", "resilient_storage": "false",
    "geographically_dispersed": "false", "shared_storage": "none", "startup_fencing": "none", "no_quorum_policy": "none",
}  # fmt: skip
NODE = {
    "fencing_device": "true", "third_party_live_patch": "false", "address_by_dhcp": "false", "kernel_module_support": "supported",
    "virtual": "false", "hypervisor": "none", "cloud": "none", "live_migration": "false",
}  # fmt: skip


def verdict(release: str, nodes: int = 2, node: dict[str, str] | None = None, **cluster: str) -> Verdict:
    """Return the operating system vendor's verdict on a typical cluster with these facts changed."""
    system = f"os: {{release: {release}, architecture: x64, {(RHEL | SLES)[release]}}}"
    machine = ", ".join([system, *(f"{name}: {value}" for name, value in (NODE | (node or {})).items())])
    whole = ", ".join(f"{name}: {value}" for name, value in (CLUSTER | cluster).items())
    listed = ", ".join([f"{{{machine}}}"] * nodes)
    text = f"{{workload: {{product: other}}, cluster: {{{whole}}}, hardware: {{rhel_certified: true}}, nodes: [{listed}]}}"
    tree, problems = parse_yaml_tree(text, "short.yaml")
    assert problems == []
    found = judge(example_deployment(Example("holds", tree, Place("short.yaml"))), PACKS)
    return next(verdict for verdict in found if verdict.issuer == ("red-hat" if release in RHEL else "suse"))


def levels(found: Verdict) -> tuple[str, str]:
    assert found.worst is not None and found.best is not None
    return found.worst.name.lower(), found.best.name.lower()


@pytest.mark.parametrize("release", [*RHEL, *SLES])
def test_a_typical_cluster_is_supported_on_every_release_in_support(release):
    """The newest release is covered: fencing, life cycle and size are evaluated, and a typical cluster passes."""
    assert levels(verdict(release)) == ("full", "full")


@pytest.mark.parametrize("release", [*RHEL, *SLES])
@pytest.mark.parametrize("cloud", CLOUDS)
def test_a_cluster_in_a_public_cloud_is_supported_without_a_hypervisor_version(release, cloud):
    """The name of the cloud is enough, because customers do not know the release of its hypervisor."""
    hidden = {"virtual": "true", "cloud": cloud, "hypervisor": "other"}
    assert levels(verdict(release, node=hidden)) == ("full", "full")


@pytest.mark.parametrize("release", [*RHEL, *SLES])
@pytest.mark.parametrize(
    "change", [{"fencing_enabled": "false"}, {"fencing_devices": "0"}], ids=["fencing switched off", "no fencing device"]
)
def test_a_cluster_without_fencing_is_never_fully_supported(release, change):
    """Disabled fencing and the lack of a fencing device each prevent full support on every release."""
    assert levels(verdict(release, **change))[1] != "full"


@pytest.mark.parametrize("release", SLES)
def test_two_nodes_with_a_watchdog_alone_need_a_third_vote(release):
    """SBD without a disk is supported with three nodes or with a quorum device. With neither it cannot resolve a split brain."""
    diskless = {"sbd": "true", "sbd_devices": "0", "watchdog_fencing": "true", "fencing_devices": "0"}
    node, outside = {"watchdog": "hardware"}, {"quorum_devices": "1", "witness": "{is_member: false}"}
    assert set(levels(verdict(release, node=node, **diskless))) == {"unsupported"}
    assert levels(verdict(release, node=node, **diskless, **outside)) == ("full", "full")
    assert levels(verdict(release, 3, node, **diskless)) == ("full", "full")


@pytest.mark.parametrize("release", RHEL)
def test_a_multi_site_cluster_never_passes_without_a_rule(release):
    """A second site raises a question or lowers the level; Red Hat supports only certain clusters of this kind."""
    assert levels(verdict(release, geographically_dispersed="true"))[0] != "full"


@pytest.mark.parametrize("release", [*RHEL, *SLES])
def test_nodes_that_are_migrated_live_are_not_fully_supported_outside_clouds(release):
    """Both vendors exclude problems that live migration may cause; Red Hat supports it in public clouds."""
    virtual = {"virtual": "true", "hypervisor": "vmware", "hypervisor_version": "7.0.3", "live_migration": "true"}
    assert levels(verdict(release, node=virtual)) == ("limited", "limited")
    if release in RHEL:
        assert levels(verdict(release, node={**virtual, "hypervisor": "other", "cloud": "aws"})) == ("full", "full")


@pytest.mark.parametrize("release", RHEL)
def test_resilient_storage_ends_with_rhel_9(release):
    """GFS2 and DLM are supported up to RHEL 9."""
    found = levels(verdict(release, resilient_storage="true", round_trip_ms="1", links="1"))
    assert found == (("unsupported", "unsupported") if release == "rhel-10" else ("full", "full"))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("release", RHEL)
@pytest.mark.parametrize("host", ["hypervisor: kvm", "hypervisor: proxmox-ve", "hypervisor: vmware, hypervisor_version: 9.0.1"])
def test_an_unlisted_hypervisor_is_not_covered(tmp_path, release, host):
    """Neither the hypervisor vendor's list nor an unrelated rule implies support by the operating system vendor."""
    node = f"{{virtual: true, {host}, os: {{release: {release}}}}}"
    (tmp_path / "cluster.yaml").write_text(f"cluster: {{service: pacemaker}}\nnodes: [{node}, {node}]\n")
    answer = answer_of(check([tmp_path / "cluster.yaml"], as_of=DAY, known=DAY, cache=tmp_path.parent))

    assert answer.status == "not-covered", answer.headline
    assert any(release.replace("rhel-", "RHEL ") in question for question in answer.not_covered)


def test_nodes_with_different_minor_releases_are_not_ignored(tmp_path):
    """Only Red Hat's rolling update covers mixed minor releases, so the answer asks whether one is in progress."""
    nodes = "".join(f"- {{virtual: false, hypervisor: none, os: {{release: rhel-9, minor_release: {minor}}}}}\n" for minor in (4, 6))
    (tmp_path / "cluster.yaml").write_text(f"cluster: {{service: pacemaker}}\nnodes:\n{nodes}")
    answer = answer_of(check([tmp_path / "cluster.yaml"], as_of=DAY, known=DAY, cache=tmp_path.parent))

    assert answer.status == "open"
    assert ("cluster.rolling_upgrade",) in [question.fields for question in answer.questions]

    (tmp_path / "cluster.yaml").write_text(f"cluster: {{service: pacemaker, rolling_upgrade: none}}\nnodes:\n{nodes}")
    answer = answer_of(check([tmp_path / "cluster.yaml"], as_of=DAY, known=DAY, cache=tmp_path.parent))
    assert answer.status == "not-covered"
    assert any("minor releases" in question for question in answer.not_covered)


@pytest.mark.parametrize("release", [*RHEL, *SLES])
def test_the_node_limit_is_exact(release):
    """On every release, 32 nodes are fully supported and 33 are not."""
    assert levels(verdict(release, nodes=32)) == ("full", "full")
    assert "full" not in levels(verdict(release, nodes=33))


@pytest.mark.parametrize(
    ("option", "clause"),
    [
        ("startup-fencing=false", "doc-sleha-requirements.startup-fencing"),
        ("no-quorum-policy=ignore", "doc-sleha-options.quorum-is-not-ignored"),
    ],
)
def test_an_option_that_suse_rules_out_is_found_in_the_configuration(tmp_path, option, clause):
    """A configuration that fails as a question also fails in `check`, with the clause."""
    (tmp_path / "crm.txt").write_text(
        "node 1: a\nnode 2: b\nprimitive fence stonith:external/sbd\n"
        f"property cib-bootstrap-options: \\\n\tcluster-infrastructure=corosync \\\n\tstonith-enabled=true \\\n\t{option}\n"
    )
    (tmp_path / "deployment.yaml").write_text("os: SLES 15 SP7\nnodes: [a, b]\n")

    assert [finding.clause for finding in answer_of(check([tmp_path], as_of=DAY, known=DAY, cache=tmp_path.parent)).findings] == [clause]
