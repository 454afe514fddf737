"""Support contracts that have ended do not count."""

import pytest

from shipped import shipped_packs
from supportable.authoring.testing.examples import example_deployment
from supportable.errors import Place
from supportable.facts.assembly import assemble
from supportable.facts.contracts import with_active_contracts
from supportable.facts.deployment import Deployment
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.policy.engine.clauses import Example
from supportable.verdict.pack_runs import outcome_of

HOLDS, FAILS = 2, 0
PACK = next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters")
RELATIONSHIPS = next(clause for clause in PACK.clauses if clause.id == "kb810986.support-relationships")
PRODUCTS = {
    "hardware-vendor": "",
    "cluster-vendor": "cluster: {service: lifekeeper}, ",
    "hypervisor-vendor": "nodes: [{virtual: true, hypervisor: vmware, third_party_storage_software: false}], ",
    "storage-vendor": "nodes: [{virtual: false, third_party_storage_software: true}], ",
}
"""What brings a vendor into a solution."""


def solution(vendor: str, contracts: str) -> Deployment:
    """Return an Exchange cluster with the product of one vendor, and some contracts."""
    parts = {"cluster": "cluster: {service: mscs}, ", "nodes": "nodes: [{virtual: false, third_party_storage_software: false}], "}
    parts[PRODUCTS[vendor].partition(":")[0] or "none"] = PRODUCTS[vendor]
    tree, problems = parse_yaml_tree(
        f"{{workload: {{product: exchange-server}}, {''.join(parts.values())}contracts: [{contracts}]}}", "solution"
    )
    assert problems == []
    return example_deployment(Example("holds", tree, Place("solution")))


@pytest.mark.parametrize("vendor", PRODUCTS)
def test_each_vendors_contract_counts_until_its_end_date(vendor):
    """The recommendation is met on the end date of a vendor's contract, but not on the day after."""
    others = "" if vendor == "hardware-vendor" else "{party: hardware-vendor}, "
    deployment = solution(vendor, f"{others}{{party: {vendor}, until: 2009-06-30}}")

    def outcome(day: str) -> int:
        return outcome_of(RELATIONSHIPS, with_active_contracts(deployment, day), PACK.matrices)

    assert (outcome("2009-06-30"), outcome("2009-07-01")) == (HOLDS, FAILS)


def test_without_contracts_nothing_changes():
    """A deployment without known contracts is returned as the same object."""
    nothing = assemble("nothing", [])

    assert with_active_contracts(nothing, "2026-01-01") is nothing
