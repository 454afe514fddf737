"""Interprets the results of SQL Server's views of its cluster and availability groups, such as `sys.availability_replicas`.

    replica_server_name | availability_mode_desc
    SQL1                | SYNCHRONOUS_COMMIT
    SQL2                | ASYNCHRONOUS_COMMIT

This gives an availability group with two replicas, one of them synchronous, on the nodes SQL1 and SQL2. A `Row` holds its cells by
title, in lower case and without underscores. Counting replicas or ruling out a witness needs a result that is `whole`: unfiltered, and
with every line read.
"""

from collections import Counter
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.databases.sql_server_results import GROUP_COLUMNS, GROUP_FLAGS, first_line, is_flag_set
from supportable.evidence.readers.databases.sql_server_version import machine_of_instance
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.parsing.result_tables import QueryResult, Row, normalise_title
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.facts.fact import ABSENT, NameList, Observation, Source

_REPLICA_SETTINGS = ("availability_mode_desc", "failover_mode_desc", "secondary_role_allow_connections_desc")
_MODES = {"0": "ASYNCHRONOUS_COMMIT", "1": "SYNCHRONOUS_COMMIT", "4": "CONFIGURATION_ONLY"}
_GROUP_KIND_COLUMNS = {*GROUP_FLAGS, "clustertypedesc"}
_HEALTH_COLUMNS = {"synchronizationhealthdesc", "primaryrecoveryhealthdesc"}


def cluster_facts(results: Sequence[QueryResult], file: str) -> Iterator[Observation | NameList]:
    """Yield the facts about the cluster and its groups. Replicas name the nodes only if no result lists the cluster's members."""
    has_member_list = False
    for result in results:
        if any("membertypedesc" in row for row in result.rows):
            has_member_list = True
            yield from _member_facts(result, file)
    rows = [row for result in results for row in result.rows]
    yield from _group_flags(rows, file)
    yield from _cluster_types(rows, file)
    for result in results:
        yield from _replica_facts(result, file, with_nodes=not has_member_list)
        yield from _group_states(result, file, with_nodes=not has_member_list)


def replica_signs(results: Sequence[QueryResult], file: str) -> Iterator[Observation | ConditionalObservation]:
    """Look up each replica's settings in the packs' table of signs, which says what a setting shows about a system."""
    for result in results:
        for row in result.rows:
            if "availabilitymodedesc" in row:
                settings = {column: row[normalise_title(column)] for column in _REPLICA_SETTINGS if normalise_title(column) in row}
                yield from read_setting_signs("availability_replicas", settings, file)


def _member_facts(result: QueryResult, file: str) -> Iterator[Observation | NameList]:
    """Yield the nodes and the witness from `sys.dm_hadr_cluster_members`, which has a row for each."""
    members = [row for row in result.rows if "membertypedesc" in row]
    source = Source(file, first_line(members[0]), "dm_hadr_cluster_members")
    whole = result.whole and len(members) == len(result.rows)
    yield Observation("workload.product", "sql-server", source)
    nodes = [row for row in members if row["membertypedesc"].text == "CLUSTER_NODE"]
    names = [machine_of_instance(row["membername"].text) if "membername" in row else "" for row in nodes]
    yield from observe_nodes(names, source, whole=whole)
    for row in members:
        kind = row["membertypedesc"]
        yield from observe_by_name("evidence/query-results", f"member_type_desc {kind.text}", source._replace(line=kind.line), None)
    if whole and len(nodes) == len(members):
        yield Observation("cluster.witness.kind", ABSENT, source)


def _group_flags(rows: Sequence[Row], file: str) -> Iterator[Observation]:
    """Yield whether any availability group is basic, contained or distributed."""
    for title, field in GROUP_FLAGS.items():
        rows_with_flag = [row for row in rows if title in row]
        # A row is a group if it has a second column of `sys.availability_groups`, or a group's name.
        groups = [row for row in rows_with_flag if len(row.keys() & _GROUP_KIND_COLUMNS) > 1 or "agname" in row]
        if not groups and title == "basicfeatures":
            # This column counts even on its own.
            groups = rows_with_flag
        if groups:
            group = next((row for row in groups if is_flag_set(row, title)), groups[0])
            source = Source(file, group[title].line, "availability_groups")
            yield Observation("workload.topology", "availability-group", source)
            yield Observation(field, is_flag_set(group, title), source)


def _cluster_types(rows: Sequence[Row], file: str) -> Iterator[Observation]:
    """Yield what the groups' cluster types show. `none` counts only if no group has another type."""
    groups_by_type: dict[str, Row] = {}
    for row in rows:
        # A distributed group has no cluster of its own.
        if "clustertypedesc" in row and not is_flag_set(row, "isdistributed"):
            groups_by_type[row["clustertypedesc"].text.lower()] = row
    for cluster_type, group in groups_by_type.items():
        source = Source(file, group["clustertypedesc"].line, "availability_groups")
        yield Observation("workload.topology", "availability-group", source)
        if cluster_type != "none" or len(groups_by_type) == 1:
            yield from observe_by_name("evidence/query-results", f"cluster_type_desc {cluster_type}", source, None)


def _group_states(result: QueryResult, file: str, *, with_nodes: bool) -> Iterator[Observation | NameList]:
    """Yield the topology from `sys.dm_hadr_availability_group_states`, and the primary replica as a node.

    All groups must have the same primary, because the primary of a distributed group is another group, not a machine.
    """
    rows_with_primary = [row for row in result.rows if "primaryreplica" in row]
    groups = [row for row in rows_with_primary if row.keys() & _HEALTH_COLUMNS]
    if not groups:
        return
    source = Source(file, first_line(groups[0]), "dm_hadr_availability_group_states")
    yield Observation("workload.topology", "availability-group", source)
    primaries = {row["primaryreplica"].text for row in groups}
    has_one_primary = len(primaries) == 1 and primaries != {"NULL"}
    if with_nodes and result.whole and has_one_primary:
        yield from observe_nodes(map(machine_of_instance, primaries), source, whole=False)


def _replica_facts(result: QueryResult, file: str, *, with_nodes: bool) -> Iterator[Observation | NameList]:
    """Yield the number of replicas in the largest group. Their machines are some of the nodes: a cluster may have others."""
    # The replicas of a distributed group are groups.
    rows = [row for row in result.rows if not is_flag_set(row, "isdistributed")]
    rows_with_mode = [row for row in rows if _mode_of(row)]
    replicas = rows_with_mode or rows
    named_replicas = [row for row in replicas if "replicaservername" in row]
    cited_rows = rows_with_mode or named_replicas
    if not cited_rows:
        return
    source = Source(file, first_line(cited_rows[0]), "availability_replicas")
    yield Observation("workload.topology", "availability-group", source)
    if with_nodes:
        yield from observe_nodes([machine_of_instance(row["replicaservername"].text) for row in named_replicas], source, whole=False)

    group_title = next((title for title in GROUP_COLUMNS if title in result.titles), "")
    modes: dict[tuple[str, str], str] = {}  # By group and server.
    for row in named_replicas:
        group = row[group_title].text if group_title in row else ""
        modes[group, row["replicaservername"].text.lower()] = _mode_of(row)
    # Without a group's name, a server that comes twice is in two groups, and nothing shows which replicas belong together.
    knows_groups = bool(group_title) or len(modes) == len(named_replicas)
    has_every_row = result.whole and len(named_replicas) == len(rows)
    can_count = has_every_row and knows_groups and not _is_from_secondary(result, named_replicas)
    can_count_modes = can_count and bool(rows_with_mode)

    has_configuration_only = "CONFIGURATION_ONLY" in map(_mode_of, rows_with_mode)
    if has_configuration_only or can_count_modes:
        yield Observation("workload.configuration_only_replica", has_configuration_only, source)
    if can_count:
        yield Observation("workload.replicas", max(Counter(group for group, _ in modes).values()), source)
    if can_count_modes:
        synchronous = Counter(group for (group, _), mode in modes.items() if mode == "SYNCHRONOUS_COMMIT")
        yield Observation("workload.synchronous_replicas", max(synchronous.values(), default=0), source)


def _is_from_secondary(result: QueryResult, replicas: Sequence[Row]) -> bool:
    """Whether the result has roles but no primary. A secondary replica knows only its own state, so others may be missing."""
    if "roledesc" not in result.titles:
        return False
    return not any(row["roledesc"].text == "PRIMARY" for row in replicas if "roledesc" in row)


def _mode_of(row: Row) -> str:
    """Return a replica's availability mode in words, or an empty string if the row has none."""
    cell = row.get("availabilitymodedesc") or row.get("availabilitymode")
    return _MODES.get(cell.text, cell.text) if cell else ""
