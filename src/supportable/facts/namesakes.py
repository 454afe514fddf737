"""Tells apart the nodes whose names differ only after the first dot, such as `sql.fra.example.com` and `sql.ams.example.com`.

Two different full names in one list are two nodes. Elsewhere they are one, because a node may have a second domain for its heartbeat.
So the lists are looked at once, where names enter, and such names become a `FullName`, whose `item_key` keeps the domain.
"""

from collections.abc import Iterable, Sequence
from typing import Any

from supportable.facts.deployment import Deployment
from supportable.facts.fact import THIS_MACHINE, NameList, Observation
from supportable.facts.field_names import NODES
from supportable.facts.item_names import FullName, host_key


class Namesakes:
    """The full names that share their host name with another one in the same list.

    >>> from supportable.facts.item_names import item_key
    >>> namesakes = Namesakes([["sql.fra.example.com", "sql.ams.example.com", "db1", "db1.example.com"]])
    >>> [item_key(NODES, namesakes.mark(name)) for name in ("SQL.fra.example.com", "db1.example.com")]
    ['sql.fra.example.com', 'db1']
    """

    def __init__(self, lists: Iterable[Iterable[str]]) -> None:
        self._names: set[str] = set()
        self._unclear_hosts: set[str] = set()
        for names in lists:
            self._add_list({name.casefold() for name in names})

    def _add_list(self, names: set[str]) -> None:
        by_host: dict[str, list[str]] = {}
        for name in names:
            if (host := host_key(name)) != name:
                by_host.setdefault(host, []).append(name)
        for host, full_names in by_host.items():
            if len(full_names) > 1:
                self._names.update(full_names)
                if host not in names:
                    self._unclear_hosts.add(host)

    def __bool__(self) -> bool:
        return bool(self._names)

    def mark[Record](self, record: Record) -> Record:
        """Return a name, or a record or tuple with names anywhere in it, with each of these as a `FullName`."""
        return self._mark(record) if self else record

    def _mark(self, part: Any) -> Any:
        if isinstance(part, str):
            return FullName(part) if part.casefold() in self._names else part
        if not isinstance(part, tuple):
            return part
        marked = tuple(map(self._mark, part))
        if all(new is old for new, old in zip(marked, part, strict=True)):
            return part  # Some sources are recognised by their identity.
        return part._make(marked) if hasattr(part, "_make") else marked

    def is_unclear(self, name: str) -> bool:
        """Return whether a short name, such as that in a prompt, fits several nodes."""
        return name.casefold() in self._unclear_hosts


def mark_namesake_entries[Record](entries: Sequence[Record]) -> Sequence[Record]:
    """Return the readers' entries with namesakes marked. An entry with their shared short name becomes one of an unnamed machine."""
    namesakes = Namesakes(_list_names(entries))
    if not namesakes:
        return entries
    marked_entries: list[Any] = []
    for entry in entries:
        record: Any = namesakes.mark(entry)
        # The `item` of an entry without a field is always a machine.
        node = getattr(record, "item", None) if getattr(record, "field", NODES).startswith(NODES) else None
        if not namesakes.is_unclear(node or ""):
            marked_entries.append(record)
        elif getattr(record, "field", "") != NODES:  # Otherwise it only says that there is such a node.
            marked_entries.append(record._replace(item=THIS_MACHINE))
    return marked_entries


def _list_names(entries: Iterable[object]) -> list[Sequence[str]]:
    """Return the complete lists of nodes, and the nodes that one kind of line names in one file."""
    complete: list[Sequence[str]] = []
    partial: dict[tuple[str, str | None], list[str]] = {}
    for entry in entries:
        if type(entry) is NameList and entry.listing == NODES:
            complete.append(entry.names)
        elif type(entry) is Observation and entry.field == NODES and entry.item:
            partial.setdefault((entry.source.file, entry.source.place), []).append(entry.item)
    return [*complete, *partial.values()]


def unmark(values: Any) -> Any:
    """Return nested values with each `FullName` as a plain `str`. Writers of YAML and of a case's log refuse a subclass of `str`.

    >>> type(unmark({"nodes": [FullName("sql.fra.example.com")]})["nodes"][0])
    <class 'str'>
    """
    if type(values) is FullName:
        return str.__str__(values)  # `str(name)` keeps the mark.
    if type(values) is list:
        return [unmark(value) for value in values]
    if type(values) is dict:
        return {unmark(key): unmark(value) for key, value in values.items()}
    return values


def mark_namesakes(deployment: Deployment, *others: Deployment) -> Deployment:
    """Return a deployment with the namesakes marked that it, or any of the `others`, has among its nodes."""
    namesakes = Namesakes([node.name for node in side.nodes] for side in (deployment, *others))
    if not namesakes:
        return deployment
    return deployment.map_nodes(namesakes.mark)._replace(collected=namesakes.mark(deployment.collected))
