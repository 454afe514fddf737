"""Answers for Windows clusters: common configurations are supported, and no fact that Microsoft excludes is ignored."""

import pytest

from answer.systems import DAY, Facts, deployment
from shipped import shipped_packs
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.facts.fact import ABSENT
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

pytestmark = pytest.mark.quick

REFUSED: dict[str, Facts] = {
    "witness-on-dfs": {"cluster.witness.on_dfs": True},
    "witness-on-a-nas-before-2019": {"cluster.witness.in_domain": False, "nodes.os.release": "windows-server-2016"},
    "witness-in-another-forest": {"cluster.witness.same_forest": False},
    "two-nodes-without-witness": {"cluster.witness.kind": ABSENT},
    "disk-witness-with-storage-spaces-direct": {"cluster.storage_spaces_direct": True, "cluster.witness.kind": "disk"},
    "storage-spaces-direct-on-standard": {"cluster.storage_spaces_direct": True, "nodes.os.edition": "standard"},
    "file-server-in-a-workgroup-cluster": {"cluster.workgroup": True},
    "nodes-outside-a-domain": {"nodes.domain_role": "stand-alone-server"},
    "domain-controllers-as-nodes": {"nodes.domain_role": "domain-controller"},
    "failed-validation": {"cluster.validation": "failed"},
    "hardware-that-is-not-certified": {"cluster.components_certified": False},
    "windows-past-its-end": {"nodes.os.release": "windows-server-2012-r2"},
}
USUAL: dict[str, Facts] = {
    "nothing-more": {},
    "cloud-witness": {"cluster.witness.kind": "cloud"},
    "witness-on-a-nas": {"cluster.witness.in_domain": False},
    "storage-spaces-direct": {"cluster.storage_spaces_direct": True},
    "two-sites": {"cluster.geographically_dispersed": True},
    "guests-of-hyper-v": {"nodes.virtual": True, "nodes.hypervisor": "hyper-v"},
}


@pytest.fixture(scope="module")
def status():
    """Return a function that gives the status of a two-node file server with the given facts."""
    packs = prepare([pack for pack in shipped_packs() if pack.issuer == "microsoft"], as_of=DAY, known=DAY)

    def ask(facts: Facts) -> str:
        made = deployment(
            {"workload.product": "file-server", "cluster.service": "mscs", "nodes.os.release": "windows-server-2022", **facts}
        )
        return answer_of(Judgement(made, judge(made, packs), DAY, DAY)).status

    return ask


@pytest.mark.parametrize("facts", REFUSED.values(), ids=REFUSED)
def test_configurations_that_microsoft_excludes_are_never_supported(status, facts):
    """One excluded fact in a typical cluster is enough: it is not supported, or the answer asks about an exception."""
    assert status(facts) in ("not-supported", "limited", "open")


@pytest.mark.parametrize("facts", USUAL.values(), ids=USUAL)
def test_common_configurations_are_supported(status, facts):
    """A file server as described in the guides is supported with the facts of the question alone."""
    assert status(facts) == "supported"


def test_an_expired_windows_is_reported_without_an_application():
    """A failure that is independent of the application is reported even if no application is stated."""
    facts = {"cluster.service": "mscs", "nodes.os.release": "windows-server-2012-r2"}
    made = deployment(facts)
    answer = answer_of(Judgement(made, judge(made, prepare(shipped_packs(), as_of=DAY, known=DAY)), DAY, DAY))

    assert answer.status == "not-supported" and "Windows Server 2012 R2" in answer.headline
