"""Reads PowerShell exports (`Export-Clixml`) from Windows, Exchange, the cluster cmdlets and the Exchange Health Checker.

This module finds each object's kind, such as `node` for `Get-ClusterNode`, and `powershell_facts` turns the objects into facts.

Objects are identified by their type names, or by their properties if `Select-Object` has removed the types.
"""

import re
from collections.abc import Iterable, Iterator

from supportable.evidence.readers.naming.windows_releases import IS_SERVER_CORE, edition_in, windows_release_in
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at, read_clixml
from supportable.evidence.readers.parsing.xml import root_tag
from supportable.evidence.readers.powershell.powershell_facts import observe_objects
from supportable.evidence.readers.powershell.powershell_kinds import kind_of_properties, kind_of_type
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, Observation

_TYPES_AFTER_SELECT = ("System.Management.Automation.PSCustomObject", "System.Management.Automation.PSObject")
# The registry value ProductName. Only 2008 R2 and later, because 2003 and 2003 R2 have the same name there.
_PRODUCT_NAME = re.compile(r"Windows Server 20(?:08 R2|12|12 R2|16|19|22|25) (?:Standard|Enterprise|Datacenter)")


def recognises(evidence: Evidence) -> bool:
    """Match an XML document whose root is `Objs`."""
    return root_tag(evidence.head) == "Objs"


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from one export; raise `UnreadableEvidence` when it is damaged."""
    top_objects = read_clixml(evidence)
    if len(top_objects) == 1 and top_objects[0].is_string:
        yield from _registry_value(top_objects[0])
        return
    with_kinds = ((_kind_of(ps_object), ps_object) for ps_object in _flatten(top_objects))
    yield from observe_objects((kind, ps_object) for kind, ps_object in with_kinds if kind is not None)


def _flatten(top_objects: Iterable[PowerShellObject]) -> Iterator[PowerShellObject]:
    """Yield each exported object once, flattening lists that were exported as one object."""
    seen: set[int] = set()
    pending = list(reversed(list(top_objects)))
    while pending:
        ps_object = pending.pop()
        if id(ps_object.element) in seen:
            continue
        seen.add(id(ps_object.element))
        members = list(ps_object.items()) if _kind_of(ps_object) is None else []
        if members:
            pending.extend(reversed(members))
        else:
            yield ps_object


def _kind_of(ps_object: PowerShellObject) -> str | None:
    """Return an object's kind. An object of an unknown type has none, regardless of its properties."""
    types = ps_object.types
    kind = next(filter(None, map(kind_of_type, types)), None)
    if kind is not None:
        return kind
    has_lost_its_type = not types or any(name in _TYPES_AFTER_SELECT for name in types)
    return kind_of_properties(ps_object.names) if has_lost_its_type else None


def _registry_value(value: PowerShellObject) -> Iterator[Observation]:
    """Yield the facts from an exported string that exactly matches a Windows registry value."""
    text = value.text or ""
    if text in IS_SERVER_CORE:
        yield observe_at("nodes.os.server_core", IS_SERVER_CORE[text], value, "registry value InstallationType", THIS_MACHINE)
    elif _PRODUCT_NAME.fullmatch(text):
        for field, field_value in (("nodes.os.release", windows_release_in(text)), ("nodes.os.edition", edition_in(text))):
            if field_value is not None:
                yield observe_at(field, field_value, value, "registry value ProductName", THIS_MACHINE)


READER = Reader(
    name="powershell-clixml",
    reads="PowerShell CLIXML exports (Export-Clixml) of Windows and Exchange, and Exchange Health Checker results",
    recognises=recognises,
    read=read,
)
