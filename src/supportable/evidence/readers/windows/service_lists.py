"""Finds the cluster service, and Exchange, in a list of Windows services from `Get-Service` or Win32_Service.

    Status   Name     DisplayName
    ------   ----     -----------
    Running  ClusSvc  Cluster Service

This shows that Windows failover clustering (`mscs`) is installed and runs. A complete list without any cluster service shows that the
machine is in no cluster. Only top-level entries count, because services are repeated inside others as dependencies.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.evidence.readers.naming.cluster_services import cluster_product
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at, text_of
from supportable.facts.fact import ABSENT, Observation

# The information store of every Exchange Mailbox server (Microsoft, "Services Installed by Exchange Setup", short names).
_EXCHANGE_STORE = "msexchangeis"
# JSON has the numbers of ServiceControllerStatus.
_SERVICE_STATES = {"1": "Stopped", "4": "Running"}
_FULL_LIST_OVER = 50
_ON_EVERY_WINDOWS = {"eventlog", "rpcss"}


def service_facts(services: Iterable[PowerShellObject]) -> Iterator[Observation]:
    """Yield the facts from a list of services, which may be from several machines."""
    by_machine: dict[str, list[PowerShellObject]] = {}
    for service in services:
        name = service.get("MachineName") or service.get("SystemName")
        machine = machine_name(text_of(name))
        by_machine.setdefault(machine, []).append(service)
    for machine, machine_services in by_machine.items():
        yield from _machine_facts(machine_services, machine)


def _machine_facts(services: Sequence[PowerShellObject], machine: str) -> Iterator[Observation]:
    names: set[str] = set()  # An empty one stands for a service without a name.
    has_cluster_service = False
    for service in services:
        name = service.get("Name") or service.get("ServiceName")
        if name is None:
            names.add("")
            continue
        folded_name = (name.text or "").casefold()
        names.add(folded_name)
        if folded_name == _EXCHANGE_STORE:
            # The status is ignored, because the service is stopped on a passive node.
            yield observe_at("workload.product", "exchange-server", name, "Get-Service MSExchangeIS")
        products = (cluster_product(text_of(service.get(key))) for key in ("Name", "ServiceName", "DisplayName"))
        product = next(filter(None, products), None)
        if product is None:
            continue
        # Our collector adds `InCluster: False` if the feature is only installed.
        if service.word("InCluster") != "false":
            has_cluster_service = True
        label = short_printable_text(name.text) or "a cluster service"
        if product == "mscs":
            yield observe_at("nodes.failover_clustering_installed", True, name, f"Get-Service {label}", machine)
        status = service.get("State") or service.get("Status")
        if status is not None and service_state(service) == "Running":
            yield observe_at("cluster.service", product, status, f"Get-Service {label}.Status")
    if not has_cluster_service and "" not in names and _looks_unfiltered(services, names):
        place = f"Get-Service: none of {len(services)} services is a known cluster service"
        yield observe_at("cluster.service", ABSENT, services[0], place)


def _looks_unfiltered(services: Sequence[PowerShellObject], names: set[str]) -> bool:
    """Whether a list is long, has the services of every Windows, and is not limited to those that run."""
    if len(names) <= _FULL_LIST_OVER or not _ON_EVERY_WINDOWS.issubset(names):
        return False
    return any(service_state(service) == "Stopped" for service in services)


def service_state(service: PowerShellObject) -> str:
    """Return whether a service or driver is `Running`, `Stopped` or in another state. WMI has its health in `Status`."""
    state = service.word("State") or service.word("Status")
    return _SERVICE_STATES.get(state, state)
