"""Enrolled nodes that report whichever cluster they are in, and an inventory, for a console in the test's process."""

import contextlib
import json
from datetime import UTC, datetime, timedelta

import time_machine

from console_in_process import console_in_process
from running_console import DAY
from team_server import RHEL, bundle_of, filed_under

HEADER = ("Owner", "Cluster", "Server", "Operating system", "Cluster software", "Application", "Hypervisor")


def node_bundle(node, cluster, members, fencing=True):
    """Return a bundle that was collected just now. Without `members`, it says nothing about a cluster."""
    files = {"os-release": RHEL}
    if members:
        settings = {"service": "pacemaker", "fencing_enabled": fencing} | ({"name": cluster} if cluster else {})
        files["cluster.yaml"] = json.dumps({"cluster": settings, "nodes": [{"name": name} for name in members]})
    return bundle_of(node, files, datetime.now(UTC))


def inventory(clusters, *, emptied="", filler=""):
    """Return an export. `clusters` has the owner, system, cluster software and application of each, by name."""
    rows = [(owner, name, f"{name}{number}", *runs, "Physical") for name, (owner, *runs) in clusters.items() for number in (1, 2)]
    cells = ([filler if column == emptied else cell for column, cell in zip(HEADER, row, strict=True)] for row in rows)
    return "".join(",".join(row) + "\n" for row in (HEADER, *cells))


class Site:
    """A console with the tokens of its nodes, and the last bundle that each has sent."""

    def __init__(self, console, time):
        self.console, self.time, self.tokens, self.sent = console, time, {}, {}

    def report(self, node, cluster, members, *, fencing=True, owner="Red"):
        """Enrol a node or send its next report. Return the deployment, or `None` if the report was refused."""
        self.time.shift(timedelta(minutes=1))
        self.sent[node] = data = node_bundle(node, cluster, members.split(), fencing)
        if node in self.tokens:
            receipt = self.console.send("POST", "/api/v1/reports", token=self.tokens[node], content=data, may_conflict=True)
        else:
            receipt = self.console.send("POST", "/api/v1/enrolments", token=self.console.token("enrol", owner=owner), content=data)
            self.tokens[node] = receipt["token"]
        return filed_under(self.console.address, data) if "result" in receipt else None

    def all_report(self, cluster, members, **more):
        return [self.report(node, cluster, members, **more) for node in members.split()]

    def sources(self, system):
        return self.console.get(f"/systems/{system['id']}/sources")

    def reporters(self, system):
        return [source["name"] for source in self.sources(system)["sources"] if source["kind"] == "report" and source["seen_at"]]

    def clusters(self):
        """Return the nodes that report for each system that has any."""
        return sorted(filter(None, (" ".join(self.reporters(system)) for system in self.console.systems())))

    def news(self, *kinds):
        """Return what is announced once the settling time has passed."""
        self.time.shift(timedelta(hours=6))
        self.console.work()
        return self.console.announcements(*kinds)


@contextlib.contextmanager
def site_in(folder):
    """Yield a new site."""
    with time_machine.travel(f"{DAY}T12:00:00Z") as time, console_in_process(folder) as console:
        yield Site(console, time)
