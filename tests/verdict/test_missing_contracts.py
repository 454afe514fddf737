"""An unmet recommendation on support contracts names the vendor whose contract is missing."""

import pytest

from supportable import Advisor
from supportable.report.content import describe_advice_state

PARTIES = ("hardware-vendor", "cluster-vendor", "hypervisor-vendor", "storage-vendor")
NODE = {"name": "A", "virtual": True, "hypervisor": "vmware", "third_party_storage_software": True}


def state(contracts, service="veritas-cluster-server"):
    """Return the reported status of the KB 810986 recommendation for a cluster with products from all four vendors."""
    facts = {"workload": {"product": "exchange-server"}, "cluster": {"service": service}, "nodes": [NODE], "contracts": contracts}
    verdicts = Advisor().check(facts, as_of="2009-06-30").judgement.verdicts
    return describe_advice_state(
        next(finding for verdict in verdicts for finding in verdict.findings if finding.clause.id == "kb810986.support-relationships")
    )


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("party", PARTIES)
def test_only_the_vendor_with_a_missing_or_expired_contract_is_named(party):
    """If several contracts have expired, the latest date is shown."""
    others = [{"party": other} for other in PARTIES if other != party]
    ended = [{"party": party, "until": day} for day in ("2009-06-29", "2005-01-01")]
    whom = party.replace("-", " ")

    assert state(others) == f"not followed; no contract with the {whom}"
    assert state(others + ended) == f"not followed; the contract with the {whom} ended on 2009-06-29"


def test_no_contract_is_required_with_an_uninvolved_vendor():
    """Microsoft's own cluster service has no separate cluster vendor."""
    assert "cluster vendor" not in state([{"party": "hardware-vendor"}], "mscs")
