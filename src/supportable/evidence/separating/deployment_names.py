"""Names a deployment (the system that is checked) whose user did not name it: after its cluster, its only machine, or its file."""

from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Known

DEFAULT_NAME = "my cluster"


def name_after_file(stem: str) -> str:
    """Return the name for a deployment that is saved in a new file, given without its folder and extension.

    >>> name_after_file("sap-prod_1"), name_after_file("cluster")
    ('sap prod 1', 'my cluster')
    """
    return stem.replace("-", " ").replace("_", " ") if stem != "cluster" else DEFAULT_NAME


def name_in_evidence(deployment: Deployment) -> str:
    """Return the cluster's name, or that of the one machine that the evidence is from, or an empty string."""
    # Imported lazily for fast startup: a deployment file has its name from its user.
    from supportable.evidence.readers.naming.machines import machine_name, short_printable_text

    cluster = deployment.fact("cluster.name")
    if isinstance(cluster, Known) and (name := short_printable_text(str(cluster.value))):
        return name
    # Prefer the machines on which the evidence was collected to all the nodes that it lists.
    machines = {record.machine for record in deployment.collected if record.use.is_current}
    machines = machines or {node.name for node in deployment.nodes}
    host = machine_name(*machines) if len(machines) == 1 else ""
    return "" if host.startswith("localhost.") else host


def extend_waiver_to(waiver: Waiver, name: str, *, path_name: str) -> Waiver:
    """Return a waiver (a vendor's written exception) that also counts for the deployment `name`, if it names `path_name`.

    `path_name` is what the deployment is called after its file or folder, when the evidence has no better name.
    """
    if path_name not in waiver.deployments or name in waiver.deployments:
        return waiver
    return waiver._replace(deployments=(*waiver.deployments, name))
