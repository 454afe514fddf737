"""Reads `crsctl status resource -t` of Oracle Grid Infrastructure: Clusterware, the nodes that are up, and RAC.

    Name           Target  State        Server                   State details
    ora.sales.db
          1        ONLINE  ONLINE       n1                       STABLE
          2        ONLINE  ONLINE       n2                       STABLE

This gives the nodes n1 and n2, and a database with two instances, which is RAC. Facts about the database are conditional:
they count only if a later step finds that Oracle Database is the cluster's application.

Oracle Restart prints the same table on a single server, so the table alone does not show a cluster. A node that is down has no rows, so the
list of nodes is never complete. No sample can be redistributed; the format follows published examples.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import ConditionalObservation, Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import WORKLOAD_PRODUCT

# With `_OWN_RESOURCE`, recognises text with the table's header, or with one of Oracle's own resources above a row of states.
_HEADER = re.compile(r"(?im)^[ \t]{0,12}Name +Target +State +Server +State[ _]details\b")
_OWN_RESOURCE = re.compile(r"(?m)^[ \t]{0,12}ora\.\S{1,200}\r?\n\s{0,40}(?:[0-9]{1,3} +)?O(?:N|FF)LINE +[A-Z]{6,12}\b")
_RESOURCE = re.compile(r"([\w.$#+-]{1,200})(?:\([\w.]{1,80}\))?")
_ROW = re.compile(r"(?:(?P<instance>[0-9]{1,3}) +)?O(?:N|FF)LINE +(?P<state>ONLINE|OFFLINE|INTERMEDIATE|UNKNOWN)\b *(?P<rest>.*)")
# Clusterware writes host names in lower case. A name that fills its column goes on below, and is not read.
# The details, which follow an empty column, begin with a capital or have other characters.
_SERVER = re.compile(r"([a-z][a-z0-9_-]{0,22})(?: |$)")
# A cluster has these even with one node; Oracle Restart has none of them.
_CLUSTER_RESOURCE = re.compile(r"ora\.(?:.+\.vip|net[0-9]+\.network|LISTENER_SCAN[0-9]+\.lsnr|crsd)")
_DATABASE = re.compile(r"ora\..+\.db")
_APPLICATION = "oracle-database"


class _InstanceRow(NamedTuple):
    """One instance of a resource. `server` is empty if it runs nowhere."""

    resource: str
    instance: str
    server: str
    source: Source


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the cluster software and its nodes if the table is of a cluster, and the database if there is one."""
    rows = list(_parse_rows(evidence))
    yield from _cluster_facts(rows)
    yield from _database_facts([row for row in rows if _DATABASE.fullmatch(row.resource)])


def _cluster_facts(rows: list[_InstanceRow]) -> Iterator[ReaderOutput]:
    """Yield Clusterware and its nodes, if the rows name several servers or a resource that only a cluster has."""
    first_mentions = {row.server: row.source for row in reversed(rows) if row.server}
    if len(first_mentions) > 1:
        cluster_rows = rows
    else:
        cluster_rows = [row for row in rows if _CLUSTER_RESOURCE.fullmatch(row.resource)]
    if cluster_rows:
        yield Observation("cluster.service", "oracle-clusterware", cluster_rows[0].source)
        for server in sorted(first_mentions):
            yield from observe_nodes([server], first_mentions[server], whole=False)


def _database_facts(rows: list[_InstanceRow]) -> Iterator[ReaderOutput]:
    """Yield Oracle Database for each database, and RAC for one whose rows have different instance numbers."""
    first_rows: dict[str, _InstanceRow] = {}
    for row in rows:
        first_row = first_rows.setdefault(row.resource, row)
        if row is first_row:
            yield ConditionalObservation(WORKLOAD_PRODUCT, _APPLICATION, row.source, applications=(_APPLICATION,))
        # A database that fails over, or RAC One Node, has one instance. Tables from before and after a move repeat its number.
        elif row.instance and first_row.instance and row.instance != first_row.instance:
            yield Observation("cluster.service", "oracle-clusterware", row.source)
            yield ConditionalObservation("workload.topology", "real-application-clusters", row.source, applications=(_APPLICATION,))


def _parse_rows(evidence: Evidence) -> Iterator[_InstanceRow]:
    """Yield each row of states, with the name of the resource that stands on a line above it."""
    resource = ""
    for number, line in enumerate(lines_of(evidence, "run `crsctl status resource -t` again and save its output"), 1):
        text = line[:1000].strip()
        if row := _ROW.fullmatch(text):
            server_cell = _SERVER.match(row["rest"])
            server = server_cell[1] if server_cell else ""
            yield _InstanceRow(resource, row["instance"] or "", server, Source(evidence.name, number, resource or None))
        elif text.startswith("..."):
            # The rows below an omission may be those of another resource.
            resource = ""
        elif "." in text and (name := _RESOURCE.fullmatch(text)):
            resource = name[1]
        elif text.islower() and not line[0].isspace() and _RESOURCE.fullmatch(text):
            # A name without a dot counts only in lower case and at the start of the line.
            resource = text


READER = Reader(
    name="crsctl-resources", reads="the output of `crsctl status resource -t`", recognises=head_has(_HEADER, _OWN_RESOURCE), read=read
)
