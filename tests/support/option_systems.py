"""The table of systems for the sweep of options, each as a file, a question and an inventory."""

import csv
import json
from functools import cached_property
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

import yaml

from command_runs import this_process
from supportable import read_evidence
from supportable.facts.derived import is_derived
from supportable.facts.fact import ABSENT

DAY = "2026-12-30"
WSFC = "Windows Failover Clustering"


class Row(NamedTuple):
    application: str
    os: str
    cluster: str
    more: tuple[tuple[str, str], ...] = ()
    later_os: str = ""

    def __str__(self) -> str:
        return " ".join([self.application, self.os, self.cluster, *(value for _, value in self.more)])


FENCED = ("cluster.fencing_enabled", "yes")
ON_VSPHERE = ("nodes.hypervisor", "ESXi 8")
GROUP = ("workload.topology", "availability group")
ROWS = (
    Row("SQL Server 2022 Enterprise", "Windows Server 2022", WSFC, (ON_VSPHERE, GROUP), "Windows Server 2025"),
    Row("SQL Server 2019", "Windows Server 2016", "none", (), "Windows Server 2019"),
    Row("SQL Server 2022", "RHEL 9", "Pacemaker", (FENCED, GROUP)),
    Row("SQL Server 2016 SP3", "Windows Server 2019", WSFC, (("workload.extended_support", "ESU"),)),
    Row("SQL Server 2016 SP3", "Windows Server 2019", WSFC),
    Row("SQL Server 2014 SP3", "Windows Server 2012 R2", WSFC),
    Row("SQL Server 2022 Express", "Windows Server 2022", WSFC),
    Row("Exchange Server SE", "Windows Server 2022", WSFC, (ON_VSPHERE,)),
    Row("Exchange Server 2016", "Windows Server 2016", WSFC),
    Row("Exchange Server SE", "Windows Server 2022", "InfoScale"),
    Row("Hyper-V", "Windows Server 2019", WSFC, (), "Windows Server 2022"),
    Row("file server", "Windows Server 2019", "none", (), "Windows Server 2022"),
    Row("file server", "RHEL 9", "Pacemaker", (("cluster.fencing_enabled", "no"),)),
    Row("file server", "RHEL 7.9", "Pacemaker", (FENCED, ("nodes.os.extended_support", "ELS"))),
    Row("SAP HANA 2.0 SPS08", "SLES for SAP 15 SP6", "Pacemaker", (FENCED,)),
    Row("SAP HANA 2.0 SPS08", "RHEL 9.6", "Pacemaker", (FENCED,)),
    Row("Oracle Database 19c", "RHEL 8", "Oracle Clusterware", (("workload.topology", "Oracle RAC"),)),
    Row("PostgreSQL 16", "RHEL 9", "Patroni"),
    Row("PostgreSQL 15", "Ubuntu 22.04", "none", (), "Ubuntu 24.04"),
    Row("PostgreSQL 16", "Debian 12", "none", (), "Debian 13"),
    Row("MariaDB 10.11", "RHEL 8", "none", (), "RHEL 9"),
)


class System:
    """A row in a folder of its own, with the answer of plain `check`."""

    def __init__(self, row: Row, folder: Path) -> None:
        self.row, self.folder = row, folder
        self.nodes = 1 if row.cluster == "none" else 2
        lines = {"deployment": "one", "application": row.application, "os": row.os, "cluster": row.cluster, "nodes": self.nodes}
        (folder / "one.yaml").write_text(yaml.safe_dump(lines | dict(row.more), sort_keys=False))
        self._write_inventory()
        self.plain = self.json("check")["answer"]
        self.status = self.plain["status"]

    @cached_property
    def exit_code(self) -> int:
        return self.run("check").returncode

    def run(self, command: str, *options: object, given: list[str] | None = None):
        """Run a command on this system, or on what is `given` instead."""
        dates = () if "--as-of" in options else ("--as-of", DAY)
        return this_process(*command.split(), *(given or self._name_for(command)), *options, *dates, cwd=self.folder)

    def text(self, command: str, *options: object, **given) -> str:
        return " ".join(self.run(command, *options, **given).stdout.split())

    def json(self, command: str, *options: object, **given) -> dict:
        """Return the JSON without the findings of the strict verdicts, which take long."""
        with patch("supportable.report.json.verdict_of", lambda verdict, *_, **__: [verdict.issuer, verdict.worst, verdict.best]):
            done = self.run(command, *options, "--format", "json", **given)
        assert done.stdout, done.stderr
        return json.loads(done.stdout)

    def read(self, file: str) -> str:
        """Return a file that a command wrote, and remove it."""
        text = (self.folder / file).read_text()
        (self.folder / file).unlink()
        return text

    def _name_for(self, command: str) -> list[str]:
        if command == "ask":
            cluster = "on a single server" if self.nodes == 1 else f"with {self.row.cluster}, 2 nodes"
            return [f"{self.row.application} on {self.row.os} {cluster}", *(f"--answer={key}={value}" for key, value in self.row.more)]
        if command == "explain":
            return ["one.yaml", "--why-not", "full"]
        if command == "case open":
            (self.folder / "cases.sqlite").unlink(missing_ok=True)
            return ["one.yaml", "--issue", "It is slow", "--store", "cases.sqlite"]
        if command.startswith("fleet"):
            second = {"fleet explain": ["one"], "fleet forecast": ["--until", "2040-01-01"]}.get(command, [])
            return ["one.csv", *second, "--mapping", "mapping.yaml"]
        return ["one.yaml"]

    def _write_inventory(self) -> None:
        deployment = read_evidence([self.folder / "one.yaml"]).deployment
        cells = {}
        for owner in (deployment, deployment.nodes[0]):
            for field, value in owner.values.items():
                if not is_derived(field, owner.facts[field]):
                    cells[field] = "none" if value is ABSENT else str(value).lower()
        with (self.folder / "one.csv").open("w", newline="") as file:
            rows = csv.writer(file)
            rows.writerow(["system", "host", *cells])
            rows.writerows(["one", node.name, *cells.values()] for node in deployment.nodes)
        columns = {"host": "nodes.name"} | {field: field for field in cells}
        mapping = {"mapping": "one", "rows": "node", "key": "system", "complete": {"nodes": True}, "columns": columns}
        (self.folder / "mapping.yaml").write_text(yaml.safe_dump(mapping))
