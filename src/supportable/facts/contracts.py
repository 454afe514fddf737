"""Removes expired support contracts from a deployment.

A contract without an end date is active. Expired contracts are moved to `Listing.ended` so that reports can mention them.
"""

from supportable.facts.dates import NO_DATE, next_date
from supportable.facts.deployment import Deployment, Item

CONTRACTS = "contracts"
UNTIL = "contracts.until"


def with_active_contracts(deployment: Deployment, as_of: str) -> Deployment:
    """Return the deployment without the contracts that ended before `as_of`."""
    contracts = deployment.listing(CONTRACTS)
    ended = tuple(contract for contract in contracts.items if _has_ended(contract, as_of))
    if not ended or as_of == NO_DATE:
        return deployment
    active = tuple(contract for contract in contracts.items if not _has_ended(contract, as_of))
    return deployment.with_listing(CONTRACTS, contracts._replace(items=active, ended=ended))


def list_expiry_days(deployment: Deployment) -> list[str]:
    """Return the first day without each contract that has an end."""
    ends = (contract.values.get(UNTIL) for contract in deployment.listing(CONTRACTS).items)
    return [next_date(end) for end in ends if isinstance(end, str)]


def _has_ended(contract: Item, as_of: str) -> bool:
    until = contract.values.get(UNTIL)
    return isinstance(until, str) and until < as_of
