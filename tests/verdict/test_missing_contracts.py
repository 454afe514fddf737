"""An unmet recommendation on support contracts names the vendor whose contract is missing."""

from __future__ import annotations

import pytest

from supportable import Advisor
from supportable.report.content import advice_state

PARTIES = ("hardware-vendor", "cluster-vendor", "hypervisor-vendor", "storage-vendor")
NODE = {"name": "A", "virtual": True, "hypervisor": "vmware", "third_party_storage_software": True}


def state(contracts, service="veritas-cluster-server"):
    """What is said of the recommendation of KB 810986 for a cluster with products of all four vendors."""
    facts = {"workload": {"product": "exchange-server"}, "cluster": {"service": service}, "nodes": [NODE], "contracts": contracts}
    verdicts = Advisor().check(facts, as_of="2009-06-30").judgement.verdicts
    return advice_state(
        next(finding for verdict in verdicts for finding in verdict.findings if finding.clause.id == "kb810986.support-relationships")
    )


@pytest.mark.parametrize("party", PARTIES)
def test_the_vendor_whose_contract_is_missing_or_has_ended_is_named_and_no_other(party):
    """Of several that have ended the last one counts."""
    others = [{"party": other} for other in PARTIES if other != party]
    ended = [{"party": party, "until": day} for day in ("2009-06-29", "2005-01-01")]
    whom = party.replace("-", " ")

    assert state(others) == f"not followed; no contract with the {whom}"
    assert state(others + ended) == f"not followed; the contract with the {whom} ended on 2009-06-29"


def test_a_vendor_who_has_no_part_in_the_solution_is_not_asked_for():
    """Microsoft's own cluster service has no other vendor."""
    assert "cluster vendor" not in state([{"party": "hardware-vendor"}], "mscs")
