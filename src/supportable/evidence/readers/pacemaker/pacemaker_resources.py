"""The model of a Pacemaker resource that the readers of all its formats share, and the facts that resources show.

What an agent means is not decided here. Each is looked up in the packs' *signs*: their table of what a name in the evidence shows, such as
that `ocf:suse:SAPHana` shows SAP HANA.

Parameters may hold passwords. They are only compared, and never become part of a fact or its source.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.fencing.agents import agent_kind, is_real_agent
from supportable.evidence.readers.naming.signs import NamedResource, no_application, read_signs
from supportable.evidence.readers.pacemaker.pacemaker_values import parse_boolean
from supportable.evidence.readers.reader import ReaderOutput
from supportable.facts.fact import Observation, Source

BUNDLE = "bundle"
"""The class that a container bundle has here. Its type is the container technology, or `any` if the format does not show that."""
_STONITH = "stonith"
_PATH_MAX = 1000
# `pcs` puts the quotes around the pair or around the value, depending on its version.
_PAIR = re.compile(r"""(?<!\S)(?:"([\w-]{1,80})=([^"]{0,4000})"|([\w-]{1,80})=(?:"([^"]{0,4000})"|(\S{0,4000})))""")
# `* fence1 (stonith:fence_xvm): Started n1`: the name, the agent and the state.
_STATUS = re.compile(r"(?:\* )?(\S{1,200}?)[ \t]{0,80}\(((?:ocf|systemd|lsb|service|upstart|nagios|stonith):[\w.:@/-]{1,120})\)(.*)")
# `Container bundle set: web [image]`, `podman container: web [image]`
_BUNDLE_STATUS = re.compile(r"(?:\* )?(?:Container bundle|(docker|podman|rkt) container)(?: set)?: (\S{1,200}) \[")
# In a state: `Stopped (disabled)`, `(target-role:Stopped)`.
_DISABLED = re.compile(r"\([^()]{0,100}\b(?:disabled|target-role: ?Stopped)\b")


class Resource(NamedTuple):
    """A resource. `agent` is `class:provider:type` or `class:type`, or empty if its template is missing. A status has no `parameters`.

    `parents` are the names of its group and its clone. `operations` has the name of each operation, and whether it is enabled.
    """

    name: str
    agent: str
    source: Source
    parameters: Mapping[str, str] = {}
    disabled: bool = False
    parents: tuple[str, ...] = ()
    cloned: bool = False
    operations: tuple[tuple[str, bool], ...] = ()

    @property
    def agent_class(self) -> str:
        return self.agent.partition(":")[0]

    @property
    def agent_type(self) -> str:
        return self.agent.rpartition(":")[2]

    @property
    def is_fencing_device(self) -> bool:
        return self.agent_class == _STONITH

    @property
    def can_fence(self) -> bool:
        """Whether this is a real device in use. Pacemaker ignores a disabled one (daemons/fenced/fenced_scheduler.c)."""
        return self.is_fencing_device and not self.disabled and is_real_agent(self.agent_type)


def normalise_agent(text: str) -> str:
    """Normalise a resource agent to `class:provider:type` or `class:type`. `crm` omits the default class and provider.

    >>> normalise_agent("ocf::heartbeat:IPaddr2"), normalise_agent("systemd::nginx")
    ('ocf:heartbeat:IPaddr2', 'systemd:nginx')
    >>> normalise_agent("IPaddr2"), normalise_agent("ocf:IPaddr2")
    ('ocf:heartbeat:IPaddr2', 'ocf:heartbeat:IPaddr2')
    """
    parts = [part for part in text.split(":") if part]
    if parts and parts[:-1] in ([], ["ocf"]):
        return f"ocf:heartbeat:{parts[-1]}"
    return ":".join(parts)


def make_bundle(name: str, technology: str | None, source: Source) -> Resource:
    """Return a container bundle as a resource."""
    return Resource(name, f"{BUNDLE}:{(technology or 'any').lower()}", source)


def hidden_resource(source: Source) -> Resource:
    """Return a stand-in for what a status leaves out, such as the agent of a clone."""
    return Resource("", "", source)


def pairs_in(text: str) -> dict[str, str]:
    """Return the `name=value` pairs of a line, as `pcs` and `crm` print them.

    >>> pairs_in('Attributes: a=1 b="2 3" "c=4 5"')
    {'a': '1', 'b': '2 3', 'c': '4 5'}
    """
    pairs = {}
    for name_in_quotes, value_in_quotes, name, quoted_value, plain_value in _PAIR.findall(text):
        if name_in_quotes:
            pairs[name_in_quotes] = value_in_quotes
        else:
            pairs[name] = quoted_value or plain_value
    return pairs


def is_stopped(*settings: Mapping[str, str]) -> bool:
    """Return whether the first `target-role` in the settings of a resource, then of its group and clone, disables it."""
    role = next((pairs["target-role"] for pairs in settings if "target-role" in pairs), "")
    return role.lower() == "stopped"


def parse_operation(name: str, settings: Mapping[str, str]) -> tuple[str, bool]:
    """Return the name of an operation, and whether its settings leave it enabled."""
    return name, parse_boolean(settings.get("enabled")) is not False


def parse_status_resource(line: str, source: Source) -> Resource | None:
    """Return the resource in a line of `crm_mon` or `pcs status`. An orphan is no longer configured.

    >>> device = parse_status_resource("* f:0 (stonith:fence_xvm): Stopped (disabled)", Source("a"))
    >>> device.name, device.disabled
    ('f', True)
    """
    if container := _BUNDLE_STATUS.match(line):
        return make_bundle(container[2], container[1], source)
    match = _STATUS.fullmatch(line)
    if match is None or "ORPHANED" in match[3]:
        return None
    return Resource(match[1].partition(":")[0], normalise_agent(match[2]), source, disabled=_DISABLED.search(match[3]) is not None)


def resource_facts(resources: Sequence[Resource], *, whole: bool = False) -> Iterator[ReaderOutput]:
    """Yield what the resources show by their signs, and the fence agent. `whole` means that the cluster has no others."""
    # A container may hold anything, and so may a resource with an unknown agent.
    may_hide = any(resource.agent_class in (BUNDLE, "") for resource in resources)
    yield from read_signs("agent", _add_computed_parameters(resources, whole=whole), whole=whole and not may_hide)
    yield from _observe_fence_agent(resources)


def observe_no_resources(resources: Sequence[Resource], source: Source) -> Iterator[ReaderOutput]:
    """Yield that the cluster runs no application, whatever is installed, if the complete list of its resources is empty."""
    if not resources:
        yield no_application(source)


def _add_computed_parameters(resources: Sequence[Resource], *, whole: bool) -> Iterator[NamedResource]:
    """Yield each resource with its parameters, and with these further ones that signs can test.

    `@distinct-NAME`: how many different values the resources of this agent have for the parameter NAME.
    `@cloned`: whether it is in a clone. `@monitor`: see `_describe_monitoring`. `@fstype`: the file system that holds its `directory`.
    """
    values: dict[tuple[str, str], set[str]] = {}
    for resource in resources:
        for name, text in resource.parameters.items():
            values.setdefault((resource.agent, name), set()).add(text.casefold())
    mounts = [resource.parameters for resource in resources if resource.agent_type == "Filesystem"]
    file_systems = {mount["directory"].rstrip("/"): mount.get("fstype", "") for mount in mounts if "directory" in mount}
    for resource in resources:
        context = {f"@distinct-{name}": str(len(values[resource.agent, name])) for name in resource.parameters}
        context["@cloned"] = str(resource.cloned)
        context["@monitor"] = _describe_monitoring(resource, whole=whole)
        context["@fstype"] = _file_system_of(resource.parameters.get("directory", ""), file_systems)
        yield NamedResource(resource.agent, resource.source, {**resource.parameters, **context})


def _describe_monitoring(resource: Resource, *, whole: bool) -> str:
    """Return `on`, `off` or `none`, or nothing if the operations are not shown or may be cut off."""
    monitors = [enabled for name, enabled in resource.operations if name == "monitor"]
    if monitors:
        return "on" if all(monitors) else "off"
    return "none" if whole and resource.operations else ""


def _file_system_of(directory: str, file_systems: Mapping[str, str]) -> str:
    """Return the type of the innermost file system of the cluster that holds a directory."""
    path = directory[:_PATH_MAX].rstrip("/")
    while path and path not in file_systems:
        path = path.rpartition("/")[0]
    return file_systems.get(path, "") if path else ""


def _observe_fence_agent(resources: Sequence[Resource]) -> Iterator[Observation]:
    """Yield the kind of the fence agents, if they have only one: a second kind may serve guests, and says nothing about the members."""
    kinds = {agent_kind(device.agent_type): device for device in reversed(resources) if device.can_fence}
    kinds.pop(None, None)
    if len(kinds) != 1:
        return
    kind, first_device = kinds.popitem()
    if kind is not None:
        source = first_device.source._replace(place=f"agent {first_device.agent}")
        yield Observation("cluster.fence_agent", kind, source, written=first_device.agent_type)
