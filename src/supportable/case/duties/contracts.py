"""Reports whether the customer has a support contract with each vendor of a system, and which rules recommend one.

Microsoft's KB 810986 recommends "support relationships with each vendor". For a system with third-party cluster software, the result has
a row for the "cluster-vendor" and one for the "hardware-vendor", each filled from the `contracts:` of the deployment file. An unlisted
contract is "not known", unless that list is known to be complete: then it is "missing".
"""

from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Known
from supportable.facts.third_party import components_of
from supportable.formatting.words import day_in_words
from supportable.policy.engine.clauses import VENDORS
from supportable.policy.tables.products import cluster_service
from supportable.verdict.judge import Finding, Verdict


class VendorContract(NamedTuple):
    """The contract with one vendor. `state` is `known`, `ended`, `missing` or `not known`; `until` is "" if unknown."""

    party: str
    state: str
    until: str
    words: str


class SupportContracts(NamedTuple):
    """The contracts with the vendors in a deployment, and the recommendations that concern them."""

    vendors: tuple[VendorContract, ...]
    recommended: tuple[Finding, ...]


def is_third_party_cluster(deployment: Deployment) -> bool:
    """Whether the cluster service is known not to be built into the operating system."""
    service = deployment.fact("cluster.service")
    return isinstance(service, Known) and not cluster_service(service.value).built_in


def vendors_in(deployment: Deployment) -> tuple[str, ...]:
    """Return the vendors whose product is known to be in a deployment."""
    parties = [component.party for component in components_of(deployment) if component.party != "cluster-vendor"]
    if is_third_party_cluster(deployment):
        parties.append("cluster-vendor")
    if "hardware.vendor" in deployment.facts or "hardware.model" in deployment.facts:
        parties.append("hardware-vendor")
    virtual_facts = (node.fact("nodes.virtual") for node in deployment.nodes)
    if any(isinstance(fact, Known) and fact.value is True for fact in virtual_facts):
        parties.append("hypervisor-vendor")
    return tuple(party for party in VENDORS if party in parties)


def find_contracts(deployment: Deployment, verdict: Verdict, as_of: str) -> SupportContracts:
    """Return the support contracts of a deployment on a date."""
    ends_by_party: dict[str, list[str]] = {}
    has_unknown_party = False
    for item in deployment.listing("contracts").items:
        party, until = item.fact("contracts.party"), item.fact("contracts.until")
        if isinstance(party, Known):
            end = str(until.value) if isinstance(until, Known) else ""
            ends_by_party.setdefault(str(party.value), []).append(end)
        else:
            has_unknown_party = True
    is_list_complete = deployment.listing("contracts").complete and not has_unknown_party
    # Every cluster has hardware, even if the evidence does not mention it.
    parties = {*vendors_in(deployment), *ends_by_party, "hardware-vendor"}
    vendors = tuple(_describe_contracts(party, ends_by_party.get(party), is_list_complete, as_of) for party in VENDORS if party in parties)
    recommended = []
    for finding in verdict.findings:
        fields = (read.field for read in (*finding.facts, *finding.missing))
        if finding.clause.kind == "recommendation" and any(field.startswith("contracts") for field in fields):
            recommended.append(finding)
    return SupportContracts(vendors, tuple(recommended))


def _describe_contracts(party: str, ends: list[str] | None, is_list_complete: bool, as_of: str) -> VendorContract:
    """Describe the contracts with one vendor. `ends` has the last day of each, or "" where that is unknown; it is `None` without any."""
    if ends is None:
        if is_list_complete:
            return VendorContract(party=party, state="missing", until="", words="no contract is listed")
        return VendorContract(party=party, state="not known", until="", words="no information about a contract")
    until = max(ends)
    has_unknown_end = "" in ends
    if until < as_of and not has_unknown_end:
        return VendorContract(party=party, state="ended", until=until, words=f"the contract ended on {day_in_words(until)}")
    if until and until >= as_of:
        return VendorContract(party=party, state="known", until=until, words=f"contract valid until {day_in_words(until)}")
    return VendorContract(party=party, state="known", until="", words="a contract exists; its end date is unknown")


FOLLOWED_BY_OUTCOME = {
    "true": "followed",
    "false": "not followed",
    "unknown": "unknown: list your contracts under `contracts:` in a deployment file",
}
"""Whether a recommendation is followed, by the outcome of its finding."""
