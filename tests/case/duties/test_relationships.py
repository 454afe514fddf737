"""Support contracts are active, expired, missing or unknown."""

import pytest

from judgements import pack
from supportable.case.duties.contracts import find_contracts, vendors_in
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written.deployment_file import READER
from supportable.facts.assembly import assemble
from supportable.policy.engine.clauses import select
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.judge import judge

pytestmark = pytest.mark.quick

HEAD = "cluster: {service: lifekeeper}\n"
VERDICT_OF = compile_pack(select(pack()))


def contract_states(text: str) -> dict[str, tuple[str, str]]:
    """Return the state and end date of the contract with each vendor in a deployment file, as of 2026-11-25."""
    made = assemble("d", READER.read(Evidence("d.yaml", text)))
    (verdict,) = judge(made, [VERDICT_OF])
    return {vendor.party: (vendor.state, vendor.until) for vendor in find_contracts(made, verdict, "2026-11-25").vendors}


@pytest.mark.parametrize(
    ("contracts", "state"),
    [
        ("", ("not known", "")),
        ("contracts: none\n", ("missing", "")),
        ("contracts: [{party: hardware-vendor}]\n", ("missing", "")),
        ("contracts: {partial: true, items: [{party: hardware-vendor}]}\n", ("not known", "")),
        ("contracts: [{name: somebody}]\n", ("not known", "")),
        ("contracts: [{party: cluster-vendor}]\n", ("known", "")),
        ('contracts: [{party: cluster-vendor, until: "2026-11-25"}]\n', ("known", "2026-11-25")),
        ('contracts: [{party: cluster-vendor, until: "2026-11-24"}]\n', ("ended", "2026-11-24")),
        (
            'contracts: [{party: cluster-vendor, until: "2026-11-24"}, {party: cluster-vendor, until: "2027-01-01"}]\n',
            ("known", "2027-01-01"),
        ),
        ('contracts: [{party: cluster-vendor, until: "2026-11-24"}, {party: cluster-vendor}]\n', ("known", "")),
    ],
)
def test_an_unlisted_contract_is_missing_only_in_a_complete_list(contracts, state):
    """Without a list it is unknown; a listed contract is active until its end date."""
    assert contract_states(HEAD + contracts)["cluster-vendor"] == state


def test_the_vendors_are_those_whose_product_is_deployed():
    """Windows clustering adds no third-party vendor, a virtual machine adds its hypervisor's, and every cluster has a hardware vendor."""
    assert list(contract_states("cluster: {service: mscs}\n")) == ["hardware-vendor"]
    assert list(contract_states(HEAD + "nodes: [{virtual: true}]\n")) == ["cluster-vendor", "hardware-vendor", "hypervisor-vendor"]
    assert vendors_in(assemble("d", [])) == ()
