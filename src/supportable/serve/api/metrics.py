"""`/metrics` for Prometheus: gauges such as `supportable_systems`, which counts the systems of each owner (customer or team) by status.

They are computed from the database at each request, so all servers agree. A token that is limited to some owners sees only theirs.
"""

# ruff: noqa: S608 - statements are put together from our own pieces; values are always bound

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime
from importlib.util import find_spec
from math import inf
from sqlite3 import Row
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from starlette.responses import Response

from supportable.serve import clock
from supportable.serve.refusals import missing_package
from supportable.serve.storage import acceptances, held, names, outbox, selection
from supportable.serve.storage.answers import NO_OWNER, owner_label
from supportable.serve.storage.selection import Where
from supportable.serve.storage.summaries import END, STATUSES
from supportable.serve.use_cases import fleets, systems
from supportable.serve.web.calls import METRICS, Call, Route

if TYPE_CHECKING:
    from prometheus_client import Metric


def _gauge(name: str, description: str, labels: tuple[str, ...], samples: Iterable[tuple[Any, ...]]) -> Metric:
    """Return a gauge. Each sample is a value for each of `labels`, followed by the number."""
    from prometheus_client.core import GaugeMetricFamily

    family = GaugeMetricFamily(f"supportable_{name}", description, labels=labels)
    for *values, number in samples:
        family.add_metric(values, number)
    return family


def _seconds_since(moment: str) -> int:
    return max(0, int((datetime.now(UTC) - datetime.fromisoformat(moment)).total_seconds()))


def _next_ends(call: Call) -> Iterator[tuple[str, int]]:
    """Return each owner with the days until the next end of support among their systems."""
    where = Where("s.tenant = 'local' AND s.systems > s.kept AND t.kind = ? AND t.day >= ?", END, clock.today())
    query = f"""SELECT s.owner, min(t.day) FROM answer_owners s JOIN answer_terms t ON t.tenant = s.tenant AND t.answer = s.answer
        WHERE {where.among("s.owner", call.who.owners)} GROUP BY 1 ORDER BY 1"""
    return ((owner, clock.days_left(day)) for owner, day in call.database.rows(query, *where.values))


def _age_gauges(call: Call) -> Iterator[Metric]:
    """Yield how long ago each node reported, and how old the evidence of each owner's most neglected deployment is."""
    owners = None
    if call.who.owners is not None:
        # The table of deployments has an empty string for "no owner".
        owners = ["" if owner == NO_OWNER else owner for owner in call.who.owners]
    where = Where("d.tenant = 'local'").among("d.owner", owners)
    reports = call.database.rows(
        f"""SELECT d.owner, d.id, n.node, n.heard_at FROM node_reports n JOIN deployments d ON d.tenant = n.tenant AND d.id = n.deployment
        WHERE {where} ORDER BY 2, 3""",
        *where.values,
    )
    yield _node_age_gauge(call, reports)
    yield _evidence_age_gauge(call, reports, where)


def _node_age_gauge(call: Call, reports: Sequence[Row]) -> Metric:
    samples = [(owner_label(owner), deployment, node, float(_seconds_since(at))) for owner, deployment, node, at in reports]
    visible_owners = {deployment: owner_label(owner) for owner, deployment, _, _ in reports}
    # A member of a reporting cluster that has never reported itself has an infinite age.
    for member in names.missing_members(call.database):
        if member.deployment in visible_owners:
            samples.append((visible_owners[member.deployment], member.deployment, member.node, inf))
    return _gauge("node_report_age_seconds", "Time since a node was last heard from.", ("owner", "deployment", "node"), samples)


def _evidence_age_gauge(call: Call, reports: Sequence[Row], where: Where) -> Metric:
    # A reading is one change to a deployment's facts. Answers and edits are readings too, but bring no evidence.
    readings = call.database.rows(
        f"""SELECT d.owner, d.id, max(r.at) FROM deployments d JOIN readings r ON r.tenant = d.tenant AND r.deployment = d.id
        WHERE {where} AND (r.number = 1 OR r.how IN ('uploaded', 'sent', 'reported')) GROUP BY 1, 2""",
        *where.values,
    )
    last_evidence = {(owner, deployment): at for owner, deployment, at in readings}
    for owner, deployment, _, at in reports:
        last_evidence[owner, deployment] = max(at, last_evidence.get((owner, deployment), ""))
    oldest_by_owner: dict[str, str] = {}
    for (owner, _), at in last_evidence.items():
        label = owner_label(owner)
        oldest_by_owner[label] = min(at, oldest_by_owner.get(label, at))
    samples = ((owner, _seconds_since(at)) for owner, at in sorted(oldest_by_owner.items()))
    description = "Time since the last evidence arrived, for the deployment of an owner that has waited longest."
    return _gauge("evidence_age_seconds", description, ("owner",), samples)


def _count_accepted(call: Call) -> Counter[tuple[str, str]]:
    """Count, by owner and status, the systems whose problems are all accepted risks."""
    totals = Counter[tuple[str, str]]()
    if counts := acceptances.accepted_counts(call.database, call.who.owners):
        rows = call.database.rows("SELECT id, status FROM answers WHERE tenant = 'local'")
        statuses = {row["id"]: row["status"] for row in rows}
        for (owner, answer), count in counts.items():
            totals[owner, statuses.get(answer, "")] += count
    return totals


def _collect(call: Call) -> Iterator[Metric]:
    owners = selection.by_owner(call.database, systems.make_selection(call, {}))
    counts = ((owner.text, status, owner.statuses.get(status, 0)) for owner in owners for status in STATUSES)
    yield _gauge("systems", "Systems by owner and status.", ("owner", "status"), counts)
    accepted = _count_accepted(call)
    counts = ((owner.text, status, accepted[owner.text, status]) for owner in owners for status in STATUSES)
    yield _gauge("accepted_systems", "Those of `systems` whose problems are all accepted risks.", ("owner", "status"), counts)
    yield _gauge("next_end_of_support_days", "Days until the next end of support among an owner's systems.", ("owner",), _next_ends(call))
    yield from _age_gauges(call)
    if call.who.owners is None:
        exports = ((fleet["id"], _seconds_since(fleet["at"])) for fleet in fleets.list_all(call))
        yield _gauge("fleet_export_age_seconds", "Time since a fleet's export was imported.", ("fleet",), exports)
        held_exports = held.by_fleet(call.database)
        flags = ((fleet["id"], int(fleet["id"] in held_exports)) for fleet in fleets.list_all(call))
        yield _gauge("fleet_export_held", "1 if a fleet's latest export was not imported.", ("fleet",), flags)
        yield _gauge("notifications", "Messages in the outbox, by state.", ("state",), outbox.counts(call.database).items())


def _metrics(call: Call) -> Response:
    if find_spec("prometheus_client") is None:
        raise missing_package("prometheus-client")
    from prometheus_client import exposition

    collector: Any = SimpleNamespace(collect=lambda: _collect(call))
    return Response(exposition.generate_latest(collector), headers={"content-type": exposition.CONTENT_TYPE_PLAIN_0_0_4})


ROUTES = (Route(f"GET {METRICS}", _metrics, needs="metrics"),)
