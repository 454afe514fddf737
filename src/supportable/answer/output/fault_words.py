"""Words the faults of a running cluster: once by name, and again before each fix that they make dangerous."""

from collections.abc import Sequence

from supportable.answer.caveats import ClusterState
from supportable.answer.problem import Problem
from supportable.facts.health import Fault, FaultKind
from supportable.formatting.words import joined, printable, shortened

_NAMES_MAX = 4
_WITHOUT_NAMES = {
    FaultKind.NO_QUORUM: "the cluster has no quorum",
    FaultKind.OFFLINE_NODE: "a node is offline",
    FaultKind.FAILED_DEVICE: "a fence device has failed",
    FaultKind.FAILED_WITNESS: "the quorum witness is not online",
}
STATE_NOTES = {
    ClusterState.IN_MAINTENANCE: "The cluster is in maintenance mode, and does not fail over until that ends.",
    ClusterState.PAIR_NEEDS_BOTH: "Without `two_node` or a quorum device, one node alone has no quorum, so the cluster does not fail over.",
    ClusterState.MIXED_VERSIONS: "The nodes have different versions of the cluster software.",
}


def describe_faults(faults: Sequence[Fault]) -> str:
    """Return the note on a cluster's faults; empty if it has none."""
    if not faults:
        return ""
    fault_names = "; ".join(map(_name_fault, faults))
    return printable(f"The evidence shows that {fault_names}. Correct that before any other change.")


def _name_fault(fault: Fault) -> str:
    if not fault.names:
        return _WITHOUT_NAMES[fault.kind]
    names = joined(shortened(fault.names, _NAMES_MAX))
    is_one = len(fault.names) == 1
    if fault.kind is FaultKind.OFFLINE_NODE:
        return f"{names} is offline" if is_one else f"{names} are offline"
    if fault.kind is FaultKind.FAILED_WITNESS:
        return f"the quorum witness ({names}) is not online"
    return f"fence device {names} has failed" if is_one else f"fence devices {names} have failed"


def warn_of_faults(problem: Problem, faults: Sequence[Fault]) -> Problem:
    """If a fix needs a healthy cluster, begin it with the cluster's faults. Alerts and fleets show the fix, but no notes."""
    fix = problem.remedy
    if not faults or fix is None or not fix.effects.needs_healthy_cluster:
        return problem
    reasons = joined([_WITHOUT_NAMES[fault.kind] for fault in faults])
    warning = f"Not safe now: {reasons}. {fix.effects.first}".strip()
    return problem.with_fix(fix._replace(effects=fix.effects._replace(first=warning)))
