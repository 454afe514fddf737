"""Says which facts an upgrade replaces, for the targets of `check`, for plans and for `--change`.

These are the facts that belong to the old release by definition, and those that its pack lists under `resets`.
"""

from collections.abc import Iterable

from supportable.facts.catalogue import per_catalogue
from supportable.facts.field_names import (
    CLUSTER_SOFTWARE,
    HYPERVISOR,
    NODE_WORKLOAD_RELEASE,
    OS_EXTENDED_SUPPORT,
    OS_RELEASE,
    OS_SERVICE_PACK,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues, truth_for
from supportable.facts.truth import FALSE
from supportable.facts.updating import DEPENDENT_FIELDS
from supportable.policy.tables.moves import fields_reset_by
from supportable.policy.tables.products import makers

_STACK_VERSION = "nodes.cluster_stack_version"


def outdated_by_upgrade(node: KnownValues, changed: Iterable[str]) -> set[str]:
    """Return the fields whose values a node loses when the `changed` fields get new ones."""
    outdated: set[str] = set()
    for field in changed:
        outdated.update(_belonging_to(field))
    return outdated.difference(installed_separately(node))


def installed_separately(node: KnownValues) -> tuple[str, ...]:
    """Return the fields that no new operating system resets, because the node's cluster software does not ship with one."""
    service = node.get(CLUSTER_SOFTWARE)
    return (_STACK_VERSION,) if isinstance(service, str) and not _ships_with_an_os(service) else ()


def carries_over(reset: str, changed: str) -> bool:
    """Return whether a fact may be chosen anew with a release, and otherwise stays, as the edition does."""
    return changed in (WORKLOAD_RELEASE, OS_RELEASE) and FIELDS[reset].kind == "name" and reset != NODE_WORKLOAD_RELEASE


@per_catalogue
def _belonging_to(field: str) -> frozenset[str]:
    belonging = set(DEPENDENT_FIELDS.get(field, ()))
    if WORKLOAD_RELEASE in belonging:
        belonging.update(_belonging_to(WORKLOAD_RELEASE))
    # A plan may choose the settings of other software or storage anew, but only a release or update outdates facts.
    if field in (WORKLOAD_RELEASE, OS_RELEASE, HYPERVISOR) or FIELDS[field].kind in ("integer", "version"):
        belonging.update(reset for reset in fields_reset_by(field) if not carries_over(reset, field))
    if field == OS_SERVICE_PACK:
        # A service pack has its own life cycle, and the purchase was stated for the old one.
        belonging.add(OS_EXTENDED_SUPPORT)
    if field == OS_RELEASE:
        # A functional level holds a release of the operating system.
        belonging.update(name for name, other in FIELDS.items() if other.like == OS_RELEASE and name.startswith("cluster."))
    return frozenset(belonging)


@per_catalogue
def _ships_with_an_os(service: str) -> bool:
    shipped = [maker for maker in makers() if maker.field == CLUSTER_SOFTWARE and maker.with_system]
    return any(truth_for(maker.when, {CLUSTER_SOFTWARE: service}) is not FALSE for maker in shipped)
