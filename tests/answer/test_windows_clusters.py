"""The answer for Windows clusters: supported as people build them, and no fact that Microsoft refuses is passed over."""

from __future__ import annotations

import pytest

from answer.systems import DAY, Facts, deployment
from shipped import shipped_packs
from supportable.answer.make import answer_of
from supportable.facts.fact import ABSENT
from supportable.policy.load import prepare
from supportable.verdict.judge import Judgement, judge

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
    """The status of a file server of two nodes with these facts."""
    packs = prepare([pack for pack in shipped_packs() if pack.issuer == "microsoft"], as_of=DAY, known=DAY)

    def ask(facts: Facts) -> str:
        made = deployment(
            {"workload.product": "file-server", "cluster.service": "mscs", "nodes.os.release": "windows-server-2022", **facts}
        )
        return answer_of(Judgement(made, judge(made, packs), DAY, DAY)).status

    return ask


@pytest.mark.parametrize("facts", REFUSED.values(), ids=REFUSED)
def test_what_microsoft_refuses_is_never_supported(status, facts):
    """One fact that a document refuses is enough, with everything else as usual: the answer is no, or asks what could make it a yes."""
    assert status(facts) in ("not-supported", "limited", "open")


@pytest.mark.parametrize("facts", USUAL.values(), ids=USUAL)
def test_what_people_build_is_supported(status, facts):
    """A file server as described in the guides is supported with the facts of the question alone."""
    assert status(facts) == "supported"


def test_a_windows_past_its_end_needs_no_application_to_be_named():
    """What fails whatever runs there is said although nobody named the application, and a system past its end has ended."""
    facts = {"cluster.service": "mscs", "nodes.os.release": "windows-server-2012-r2"}
    made = deployment(facts)
    answer = answer_of(Judgement(made, judge(made, prepare(shipped_packs(), as_of=DAY, known=DAY)), DAY, DAY))

    assert answer.status == "not-supported" and "Windows Server 2012 R2" in answer.headline
