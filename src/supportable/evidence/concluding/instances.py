"""Tells apart the records (the values that readers found) about each instance of SQL Server on a cluster.

One node can have several instances, such as SALES on SQL Server 2016 and HR on SQL Server 2022. Read as one server, their releases would
contradict each other. So `without_unclustered` removes the instances that are only installed on a node, and `split_instances` divides the
records among the others, to be judged one by one.

An observation is *marked* if its `instance` has a name. The prefix `UNCLUSTERED` on that name means that it is not clustered.
"""

import re
from collections.abc import Collection, Mapping, Sequence

from supportable.evidence.concluding.topologies import is_of_application, list_setups
from supportable.evidence.readers.reader import RUNS, ConditionalObservation, ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.builds import VERSION, BuildNumbers, build_numbers
from supportable.facts.fact import CollectedBy, NodeReport, Observation
from supportable.facts.field_names import EDITION, TOPOLOGY, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.instances import EXPRESS, UNCLUSTERED

_QUERY_RESULT = re.compile(r"\bSqlServer-([^-/]+)-[^/]+\.csv$")
"""The collector's file with what one instance answered, which has the instance's name after `SqlServer-`."""
_NAMES_MAX = 3
_DEFAULT_INSTANCE = "MSSQLSERVER"

_Values = Collection[tuple[str, object]]
"""The fields of one instance, each with a value."""


def without_unclustered(records: EvidenceRecords) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records without the instances that are not clustered, and the products and releases of those.

    They stay if the cluster runs neither another instance nor another application.
    """
    marked = _list_marked(records)
    unclustered = [entry for entry in marked if entry.instance.startswith(UNCLUSTERED)]
    resources = [hint for hint in records.about(WORKLOAD_PRODUCT, ConditionalObservation) if hint.rank == RUNS]
    running = {name for hint in resources for name in hint.applications}
    runs_another_application = bool(running) and "sql-server" not in running
    if len(unclustered) == len(marked) and not runs_another_application:
        return records, []
    set_aside = []
    for entry in unclustered:
        has_name = entry.instance != UNCLUSTERED
        if has_name and entry.field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE):
            set_aside.append(entry._replace(item=_describe([entry.instance]), instance=""))
    return records.without(unclustered), set_aside


def split_instances(records: EvidenceRecords, current: EvidenceRecords) -> dict[str, EvidenceRecords]:
    """Return the records for each group of instances that are alike, the oldest build first; nothing if there is only one group.

    `current` are those of the records that no newer report has replaced.
    """
    logs = _list_logs_of_instances(records)
    records, current = _mark_by_log(records, logs), _mark_by_log(current, logs)
    marked = [entry for entry in _list_marked(current) if entry.instance != UNCLUSTERED]
    files = {entry.source.file for entry in marked}
    has_several_in_a_file = len({(entry.source.file, entry.instance) for entry in marked}) > len(files)
    # The topologies (failover cluster instance, availability group) that each file is set up for, unless one fits all files.
    setups = {file: setup for file, setup in list_setups(records).items() if file in files}
    if setups and set.intersection(*setups.values()):
        setups = {}
    # The replicas of one availability group may have another name on each node, so different names alone are no reason.
    if not (logs or setups or has_several_in_a_file):
        return {}

    values = _list_values(marked, setups)
    names_by_values = _group_alike(values)
    if len(names_by_values) < 2:
        return {}
    owners = _find_owners(records, values)
    by_description = {}
    for own_values, names in names_by_values.items():
        by_description[_describe(names)] = EvidenceRecords(entry for entry in records if _belongs(entry, names, own_values, owners))
    return by_description


def _list_marked(records: EvidenceRecords) -> list[Observation]:
    return [entry for entry in records.of(Observation) if entry.instance]


def _list_values(marked: Sequence[Observation], setups: Mapping[str, set[str]]) -> dict[str, set[tuple[str, object]]]:
    """Return the fields and values of each instance."""
    values: dict[str, set[tuple[str, object]]] = {}
    for entry in marked:
        instance_values = values.setdefault(entry.instance, set())
        instance_values.add((entry.field, entry.value))
        instance_values.update((TOPOLOGY, topology) for topology in setups.get(entry.source.file, ()))
    return values


def _group_alike(values: Mapping[str, _Values]) -> dict[_Values, list[str]]:
    """Return the instances that have each set of values, the oldest build first."""
    names_by_values: dict[_Values, list[str]] = {}
    for name in sorted(values, key=lambda name: (_oldest_build(values[name]), name)):
        names_by_values.setdefault(frozenset(values[name]), []).append(name)
    return names_by_values


def _list_logs_of_instances(records: EvidenceRecords) -> dict[str, str]:
    """Return the instance of each error log, if only these show that a machine has several."""
    all_logs = [report for report in records.of(NodeReport) if report.kind is CollectedBy.LOG]
    logs = [log for log in all_logs if log.host]
    instances = {}
    for log in logs:
        # A log's `host` is the server's name, such as `DB1\SALES`, and its `folder` is the file itself.
        _, _, instance = log.host.upper().partition("\\")
        instances[log.folder] = instance or _DEFAULT_INSTANCE
    on_machines = {(log.machine.casefold(), instances[log.folder]) for log in logs if log.machine}
    has_several_on_a_machine = len(on_machines) > len({machine for machine, _ in on_machines})
    if not has_several_on_a_machine or _list_marked(records):
        return {}
    # Express beside a full edition is probably a tool's own instance, but a log does not say which one is clustered.
    editions = records.values_of(EDITION)
    return {} if EXPRESS in editions and len(editions) > 1 else instances


def _mark_by_log(records: EvidenceRecords, logs: Mapping[str, str]) -> EvidenceRecords:
    """Name the instance in what each of these logs shows of the application."""
    in_logs = [entry for entry in records.of(Observation) if entry.source.file in logs]
    application_records = [entry for entry in in_logs if is_of_application(entry)]
    return records.replace((entry, [entry._replace(instance=logs[entry.source.file])]) for entry in application_records)


def _oldest_build(values: _Values) -> BuildNumbers:
    return min((build_numbers(value) for field, value in values if field == VERSION), default=())


def _describe(names: Sequence[str]) -> str:
    names = [name.removeprefix(UNCLUSTERED) for name in names]
    if len(names) == 1:
        return f"instance {names[0]}"
    rest = f" and {len(names) - _NAMES_MAX} more" if len(names) > _NAMES_MAX else ""
    return f"instances {', '.join(names[:_NAMES_MAX])}{rest}"


def _find_owners(records: EvidenceRecords, values: Mapping[str, _Values]) -> dict[str, set[str]]:
    """Return the instances that other files are about: by the file's name, or else its build, or else its release."""
    owners = {}
    for entry in [*records.about(WORKLOAD_RELEASE, Observation), *records.about(VERSION, Observation)]:
        names = {name for name, instance_values in values.items() if (entry.field, entry.value) in instance_values}
        if names and not entry.instance:
            owners[entry.source.file] = names
    for file in records.files():
        if (query := _QUERY_RESULT.search(file)) and query[1].upper() in values:
            owners[file] = {query[1].upper()}
    return owners


def _belongs(entry: ReaderOutput, names: Sequence[str], instance_values: _Values, owners: Mapping[str, set[str]]) -> bool:
    """Return whether a record holds for the instances `names`. What is not about SQL Server holds for all instances."""
    if not isinstance(entry, Observation | ConditionalObservation) or not is_of_application(entry):
        return True
    if isinstance(entry, Observation) and entry.instance:
        return entry.instance in names
    if entry.source.file in owners:
        return not owners[entry.source.file].isdisjoint(names)
    if entry.field != TOPOLOGY:
        return True
    # The cluster's resources show the topologies of all instances.
    own_topologies = [value for field, value in instance_values if field == TOPOLOGY]
    return not own_topologies or entry.value in own_topologies
