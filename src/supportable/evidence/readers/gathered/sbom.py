"""Reads a software bill of materials (CycloneDX or SPDX in JSON) by its package URLs, as the purl specification defines them.

`pkg:rpm/redhat/nginx@1.20.1-22.el9?epoch=2&distro=rhel-9.6` is a package, and suggests the operating system. `pkg:npm/redis@3.1.2` is a
library, and says nothing. A bill may cover only one image or folder, so nothing follows from a missing package.

No sample was available.
"""

import json
import re
from collections.abc import Iterator
from urllib.parse import parse_qsl, unquote

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.linux.package_list import package_facts
from supportable.evidence.readers.naming.linux_releases import observe_linux_id
from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.reader import (
    INSTALLED,
    INSTALLED_PROGRAM,
    ConditionalObservation,
    Evidence,
    Reader,
    ReaderOutput,
    head_has,
)
from supportable.evidence.readers.unread_lists import describe_unread_list
from supportable.facts.fact import THIS_MACHINE, Source

_SIGN = re.compile(r'"(?:bomFormat|spdxVersion|SPDXID)"\s*:')
_URL_KEY = re.compile(r'"(?:purl|referenceLocator)"\s*:\s*"(pkg:[^"\\?]{1,400})')
_URL = re.compile(r"pkg:/*(?P<type>[\w.+-]+)/(?:[^?#]*/)?(?P<name>[^/?#@]+)@(?P<version>[^/?#]+)(?:\?(?P<qualifiers>[^#]*))?(?:#.*)?")
_URL_MAX = 2000
_ADDRESS = re.compile(r"[<(].*")
_PACKAGE_TYPES = ("rpm", "deb", "apk", "alpm")
_PROGRAM_TYPES = ("generic", "bitnami")
"""Software that no package manager has installed. It has the name of its product."""


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield what each package shows."""
    try:
        entries = list(_list_urls(json.loads(evidence.text)))
    except ValueError, RecursionError:
        entries = []
    if not entries:
        yield describe_unread_list(Source(evidence.name, 1))
        raise UnreadableEvidence("its JSON is damaged, or has no package URLs", Place(evidence.name, 1), "export it again")
    lines = _find_lines(evidence.text)
    systems: dict[str, Source] = {}
    for url, publisher in entries:
        parts = _URL.fullmatch(url[:_URL_MAX])
        if parts is None:
            continue
        name, version = short_printable_text(unquote(parts["name"])), short_printable_text(unquote(parts["version"]))
        qualifiers = dict(parse_qsl(parts["qualifiers"] or ""))
        if not name or not version or qualifiers.get("arch") in ("src", "source"):
            continue
        source = Source(evidence.name, lines.get(url.partition("?")[0], 1), f"package {name}")
        if parts["type"].lower() in _PACKAGE_TYPES:
            yield from package_facts(name, version, source, publisher)
            systems.setdefault(qualifiers.get("distro", ""), source._replace(place="distro"))
        elif parts["type"].lower() in _PROGRAM_TYPES:
            yield ConditionalObservation(INSTALLED_PROGRAM, name, source, THIS_MACHINE, written=version, rank=INSTALLED)
    for system, source in systems.items():
        identity, _, release = system.rpartition("-")
        for observation in observe_linux_id(identity.replace("redhat", "rhel"), release, source, THIS_MACHINE):
            yield ConditionalObservation(*observation[:6], rank=INSTALLED)


def _list_urls(entry: object) -> Iterator[tuple[str, str | None]]:
    """Yield each package URL with its publisher. Components may be nested. The tools in `metadata` are no part of the system."""
    if not isinstance(entry, dict):
        return
    # SPDX writes `Organization: Red Hat, Inc.` or `NOASSERTION`.
    supplier = entry.get("supplier")
    publisher = entry.get("publisher") or (supplier.get("name") if isinstance(supplier, dict) else str(supplier).partition(": ")[2])
    for url in (entry.get("purl"), *(reference.get("referenceLocator") for reference in _objects(entry.get("externalRefs")))):
        if isinstance(url, str) and entry.get("scope") != "excluded":
            yield url, short_printable_text(_ADDRESS.sub("", str(publisher or "")))
    for part in _objects(entry.get("components") or entry.get("packages")):
        yield from _list_urls(part)


def _objects(value: object) -> list[dict[str, object]]:
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def _find_lines(text: str) -> dict[str, int]:
    """Return the line of each URL, without its qualifiers. The parser that keeps lines is too slow for a bill of several megabytes."""
    return {url: number for number, line in enumerate(text.split("\n"), 1) for url in _URL_KEY.findall(line)}


READER = Reader(name="sbom", reads="a CycloneDX or SPDX file in JSON, by its package URLs", recognises=head_has(_SIGN, _URL_KEY), read=read)
