"""Parses PowerShell CLIXML (`Export-Clixml`) into objects with properties, type names and line numbers.

>>> (node,) = read_clixml(Evidence("a.xml", '<Objs><Obj><Props><S N="Name">n1</S><I32 N="Id">2</I32></Props></Obj></Objs>'))
>>> node.word("name"), node.get("Id").number
('n1', 2)

Printed tables and JSON are converted to the same objects (`printed_object`, `json_object`), so that one reader serves all three forms.

Objects are views of the XML. References (`Ref`, `TNRef`) are resolved on access, so cycles are harmless. Serialised .NET data (`BA`) and
secure strings (`SS`) are never decoded. `get` returns an object for an empty (`Nil`) property and `None` for a missing one.
"""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.parsing.xml import Element, read_xml
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import Absence, Observation, Source, Value
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar

_ESCAPES = re.compile(r"(?:_x[0-9A-Fa-f]{4}_)+")
_PREFIX = re.compile(r"(?:Deserialized\.|Selected\.|CSV:)*")
# The tags of CLIXML for lists, for values without readable text, and for integers. `S` is a string, `B` a Boolean, and `Db` a double.
_LISTS = ("LST", "IE", "STK", "QUE")
_OPAQUE = ("BA", "SS", "Nil")
_NUMBERS = ("I16", "I32", "I64", "U16", "U32", "U64", "By", "SB")
_PROPERTY_SETS = ("Props", "MS")
_TAGS_OF_JSON_WORDS = {"null": "Nil", "true": "B", "false": "B"}


class _Document(NamedTuple):
    """The objects and the lists of type names in one export, by the `RefId` with which later elements refer to them."""

    file: str
    objects: dict[str, Element]
    types: dict[str, tuple[str, ...]]


class PowerShellObject(NamedTuple):
    """One value of the export: an object, a string, a number or `Nil`."""

    element: Element
    document: _Document

    @property
    def file(self) -> str:
        return self.document.file

    @property
    def line(self) -> int:
        return self.element.line

    @property
    def is_nil(self) -> bool:
        return self.element.tag == "Nil"

    @property
    def is_string(self) -> bool:
        return self.element.tag == "S"

    @property
    def types(self) -> tuple[str, ...]:
        """The type names, most specific first, without the `Deserialized.` and `Selected.` prefixes."""
        for child in self.element.children:
            if child.tag == "TN":
                return _type_names(child)
            if child.tag == "TNRef":
                return self.document.types.get(child.get("RefId") or "", ())
        return ()

    @property
    def text(self) -> str | None:
        """The value as PowerShell displays it: a string, a number, or the name of an enumeration value."""
        element: Element | None = self.element
        if element is not None and element.tag == "Obj":
            element = element.child("ToString")
        if element is None or element.tag in _OPAQUE:
            return None
        return unescape(element.text)

    @property
    def number(self) -> int | None:
        """The value as an integer, including the numeric value of an enumeration."""
        element = self.element
        if element.tag == "Obj":
            element = next((child for child in element.children if child.tag in _NUMBERS), element)
        text = element.text.strip()
        if element.tag in (*_NUMBERS, "Db", "S") and re.fullmatch(r"-?[0-9]{1,20}", text):
            return int(text)
        return None

    @property
    def truth(self) -> bool | None:
        """The boolean this value is, `None` for anything else."""
        return {"true": True, "false": False}.get(self.element.text) if self.element.tag == "B" else None

    def is_collected_as(self, item: str) -> bool:
        """Whether our Windows collector exported the object, as this `item`. Its lists are never filtered, while a user's own may be."""
        return f"/{self.file}".endswith(f"/commands/{item}.xml")

    def get(self, name: str) -> PowerShellObject | None:
        """Return the property (`Props`, then `MS`) or dictionary entry of this name, `None` if there is none; case does not matter."""
        folded = name.casefold()
        for container in self.element.children:
            if container.tag in _PROPERTY_SETS:
                for child in container.children:
                    if (child.get("N") or "").casefold() == folded:
                        return self._resolve(child)
            elif container.tag == "DCT":
                for entry in container.children:
                    children_by_name = {child.get("N"): child for child in entry.children}
                    if "Key" in children_by_name and "Value" in children_by_name and children_by_name["Key"].text.casefold() == folded:
                        return self._resolve(children_by_name["Value"])
        return None

    def word(self, name: str) -> str:
        """Return a property as text (for an object, its name), or an empty string if it is missing or empty."""
        value = self.get(name)
        if value is None:
            return ""
        return value.text or text_of(value.get("Name"))

    @property
    def names(self) -> list[str]:
        """The names of the properties."""
        names: list[str] = []
        for container in self.element.children:
            if container.tag in _PROPERTY_SETS:
                names += [child.get("N") or "" for child in container.children]
        return names

    def members(self) -> tuple[list[str], bool]:
        """Return the items of a list, exported or printed as `{A, B}`, and whether it is complete. PowerShell truncates long lists."""
        printed = re.fullmatch(r"\{(.*)\}", self.text or "")
        texts: list[str] = []
        if printed is not None:
            texts = printed[1].split(",")
        else:
            for member in self.items():
                texts.append(member.word("Name") or member.text or "")
        uncut = [text for text in map(str.strip, texts) if not text.endswith(("...", "…"))]
        names = [text for text in uncut if text]
        return names, bool(names) and len(names) == len(texts)

    def at(self, *path: str) -> PowerShellObject | None:
        """Return the value at this property path, or `None` if a property is missing."""
        current: PowerShellObject | None = self
        for name in path:
            current = current.get(name) if current is not None else None
        return current

    def items(self) -> Iterator[PowerShellObject]:
        """Yield the members of a list, nothing for any other value."""
        for container in self.element.children:
            if container.tag in _LISTS:
                for child in container.children:
                    member = self._resolve(child)
                    if member is not None:
                        yield member

    def _resolve(self, element: Element) -> PowerShellObject | None:
        if element.tag == "Ref":
            target = self.document.objects.get(element.get("RefId") or "")
            return None if target is None else PowerShellObject(target, self.document)
        return PowerShellObject(element, self.document)


def text_of(value: PowerShellObject | None) -> str:
    """Return a property's text, or an empty string if it is missing or empty."""
    if value is None:
        return ""
    return value.text or ""


def read_clixml(evidence: Evidence) -> tuple[PowerShellObject, ...]:
    """Return the top-level values of an export; raise `UnreadableEvidence` for anything that is not one."""
    root = read_xml(evidence)
    if root.tag != "Objs":
        reason = f"it is not a PowerShell export: its root is `{root.tag[:40]}`, not `Objs`"
        raise UnreadableEvidence(reason, Place(evidence.name, root.line), "export it with `Export-Clixml`")
    document = _Document(evidence.name, {}, {})
    pending = list(reversed(root.children))
    while pending:
        element = pending.pop()
        ref_id = element.get("RefId")
        if ref_id is not None and element.tag == "Obj":
            if ref_id in document.objects:
                # A duplicate id would make every reference to it ambiguous.
                hint = "export it again; two files may have been concatenated"
                raise UnreadableEvidence(f"two objects have the same RefId `{ref_id[:20]}`", Place(evidence.name, element.line), hint)
            document.objects[ref_id] = element
        elif ref_id is not None and element.tag == "TN":
            document.types[ref_id] = _type_names(element)
        pending.extend(reversed(element.children))
    return tuple(PowerShellObject(child, document) for child in root.children)


def unescape(text: str) -> str:
    """Return `text` with CLIXML's escapes (`_x000D_`) replaced by the characters they stand for.

    >>> unescape("a_x000D__x000A_b")
    'a\\r\\nb'
    """

    def characters(match: re.Match[str]) -> str:
        units = bytes.fromhex("".join(re.findall("_x(....)_", match[0])))
        return units.decode("utf-16-be", "replace")

    return _ESCAPES.sub(characters, text)


def _type_names(element: Element) -> tuple[str, ...]:
    return tuple(strip_type_prefixes(child.text.strip()) for child in element.children if child.tag == "T")


def strip_type_prefixes(name: str) -> str:
    """Return a type name without the prefixes added by remoting, `Select-Object` or CSV."""
    return _PREFIX.sub("", name, count=1)


def observe_at(field: str, value: Value | Absence, seen: PowerShellObject, place: str, item: str | None = None) -> Observation:
    """Return an observation that cites the line of `seen`."""
    return Observation(field=field, value=value, source=Source(seen.file, seen.line, place), item=item)


def printed_object(file: str, properties: Mapping[str, tuple[str, int]], line: int = 1) -> PowerShellObject:
    """Build an object from printed properties and their line numbers. Empty text becomes `Nil`."""
    line = min((line for _, line in properties.values()), default=line)
    root, container = Element("Obj", {}, line), Element("Props", {}, line)
    root.children.append(container)
    for name, (text, property_line) in properties.items():
        if text in ("True", "False"):
            value = Element("B", {"N": name}, property_line)
            value.text = text.lower()
        else:
            value = Element("S" if text else "Nil", {"N": name}, property_line)
            value.text = text
        container.children.append(value)
    return PowerShellObject(root, _Document(file, {}, {}))


def json_object(file: str, node: YamlNode) -> PowerShellObject:
    """Return an object that `ConvertTo-Json` wrote."""
    return PowerShellObject(_element_from_json(node, ""), _Document(file, {}, {}))


def _element_from_json(node: YamlNode, name: str) -> Element:
    line = node.place.line or 1
    if isinstance(node, YamlScalar):
        tag = "S" if node.quoted else _TAGS_OF_JSON_WORDS.get(node.text, "S")
        value = Element(tag, {"N": name}, line)
        value.text = node.text
        return value
    root, container = Element("Obj", {"N": name}, line), Element("LST" if isinstance(node, YamlList) else "Props", {}, line)
    root.children.append(container)
    if isinstance(node, YamlList):
        container.children += [_element_from_json(item, "") for item in node.items]
    elif isinstance(node, YamlMapping):
        container.children += [_element_from_json(value, key.text) for key, value in node.pairs]
    return root
