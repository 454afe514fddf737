"""`/metrics` for Prometheus: gauges such as `supportable_systems`, which counts the systems of each owner (customer or team) by status.

They are computed from the database at each request, so all servers agree. A token that is limited to some owners sees only theirs.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from importlib.util import find_spec
from math import inf
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from starlette.responses import Response

from supportable.serve import clock
from supportable.serve.access.visibility import sees_owner
from supportable.serve.refusals import missing_package
from supportable.serve.storage import acceptances, held, names, outbox, reports, saved_fleets, selection
from supportable.serve.storage.answers import owner_label
from supportable.serve.storage.groups import status_of
from supportable.serve.storage.summaries import STATUSES
from supportable.serve.use_cases import systems
from supportable.serve.web.calls import METRICS, Call, Route

if TYPE_CHECKING:
    from prometheus_client import Metric

_END_OF_TIME = "9999"


def _gauge(name: str, description: str, labels: tuple[str, ...], samples: Iterable[tuple[Any, ...]]) -> Metric:
    """Return a gauge. Each sample is a value for each of `labels`, followed by the number."""
    from prometheus_client.core import GaugeMetricFamily

    family = GaugeMetricFamily(f"supportable_{name}", description, labels=labels)
    for *values, number in samples:
        family.add_metric(values, number)
    return family


def _seconds_since(moment: str) -> int:
    return max(0, int((datetime.now(UTC) - datetime.fromisoformat(moment)).total_seconds()))


def _age_gauges(call: Call) -> Iterator[Metric]:
    """Yield how long ago each node reported, and how old the evidence of each owner's most neglected deployment is."""
    node_ages = {node: float(_seconds_since(at)) for node, at in reports.list_silent(call.database, since=_END_OF_TIME).items()}
    # A member of a reporting cluster that has never reported itself has an infinite age.
    node_ages |= dict.fromkeys(names.missing_members(call.database), inf)
    visible = {node: age for node, age in node_ages.items() if sees_owner(call.who, node.owner)}
    samples = [(owner_label(node.owner), node.deployment, node.node, age) for node, age in visible.items()]
    yield _gauge("node_report_age_seconds", "Time since a node was last heard from.", ("owner", "deployment", "node"), samples)

    oldest = reports.oldest_evidence_by_owner(call.database)
    ages = sorted((owner_label(owner), _seconds_since(at)) for owner, at in oldest.items() if sees_owner(call.who, owner))
    description = "Time since the last evidence arrived, for the deployment of an owner that has waited longest."
    yield _gauge("evidence_age_seconds", description, ("owner",), ages)


def _count_accepted(call: Call) -> Counter[tuple[str, str]]:
    """Count, by owner and status, the systems whose problems are all accepted risks."""
    totals = Counter[tuple[str, str]]()
    for (owner, answer), count in acceptances.accepted_counts(call.database, call.who.owners).items():
        totals[owner, status_of(answer)] += count
    return totals


def _collect(call: Call) -> Iterator[Metric]:
    owners = selection.by_owner(call.database, systems.make_selection(call, {}))
    counts = ((owner.text, status, owner.statuses.get(status, 0)) for owner in owners for status in STATUSES)
    yield _gauge("systems", "Systems by owner and status.", ("owner", "status"), counts)
    accepted = _count_accepted(call)
    counts = ((owner.text, status, accepted[owner.text, status]) for owner in owners for status in STATUSES)
    yield _gauge("accepted_systems", "Those of `systems` whose problems are all accepted risks.", ("owner", "status"), counts)
    ends = ((owner, clock.days_left(day)) for owner, day in selection.next_ends(call.database, call.who.owners, clock.today()).items())
    yield _gauge("next_end_of_support_days", "Days until the next end of support among an owner's systems.", ("owner",), ends)
    yield from _age_gauges(call)
    if call.who.owners is None:
        exports = ((fleet.id, _seconds_since(fleet.at)) for fleet in saved_fleets.list_all(call.database))
        yield _gauge("fleet_export_age_seconds", "Time since a fleet's export was imported.", ("fleet",), exports)
        held_exports = held.by_fleet(call.database)
        flags = ((fleet.id, int(fleet.id in held_exports)) for fleet in saved_fleets.list_all(call.database))
        yield _gauge("fleet_export_held", "1 if a fleet's latest export was not imported.", ("fleet",), flags)
        yield _gauge("notifications", "Messages in the outbox, by state.", ("state",), outbox.counts(call.database).items())


def _metrics(call: Call) -> Response:
    if find_spec("prometheus_client") is None:
        raise missing_package("prometheus-client")
    from prometheus_client import exposition

    collector: Any = SimpleNamespace(collect=lambda: _collect(call))
    return Response(exposition.generate_latest(collector), headers={"content-type": exposition.CONTENT_TYPE_PLAIN_0_0_4})


ROUTES = (Route(f"GET {METRICS}", _metrics, needs="metrics"),)
