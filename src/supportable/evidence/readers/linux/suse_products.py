"""Reads the products that are installed on a SUSE system, for its release, edition and extended support.

They are shown by `SUSEConnect --status` and `--status-text`, and by the files of `/etc/products.d` and the link `baseproduct` among them.
A system has one base product, such as SLES or SLES_SAP, on which the others are installed.
No sample of the files was available; the formats follow published examples. Registration codes are not read.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.evidence.readers.naming.linux_releases import observe_linux_id
from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.parsing.json_files import line_of, objects_in, opens_object, read_document, text_at
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.parsing.xml import read_xml, root_tag
from supportable.evidence.readers.reader import ConditionalObservation, Evidence, Reader, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, Observation, Source
from supportable.files.yaml_nodes import YamlNode

_OS_PRODUCTS = ("SLES", "SLES_SAP")
# `[{"identifier":"SLES","version":"15.5", ...`
_STATUS = re.compile(r'\s*\[\s*\{[^{}]{0,600}"identifier"\s*:')
# `  (SLES/15.5/x86_64)`
_STATUS_LINE = re.compile(r"^[ \t]*\(([\w-]{1,80})/([0-9.]{1,8})/\w{1,12}\)\s*$", re.MULTILINE)
# `baseproduct -> SLES_SAP.prod`
_LINK = re.compile(r"\bbaseproduct -> (?:\S{0,80}/)?(\w{1,40})\.prod\b")
_PATH = re.compile(r"(?:/etc/products\.d/)?(\w{1,40})\.prod")
_AGAIN = "run the command again and save its complete output"


class _Product(NamedTuple):
    """An installed product. `is_base` if it is known to be the one on which the others are installed."""

    name: str
    source: Source
    version: str = ""
    is_base: bool = False
    subscription: str = ""


def recognises(evidence: Evidence) -> bool:
    """Match a product file, the status of `SUSEConnect`, a listing with the link `baseproduct`, or the path of one product file."""
    if root_tag(evidence.head) == "product":
        return True
    text = evidence.head
    is_status = _STATUS.match(text) or _STATUS_LINE.search(text)
    return bool(is_status or _LINK.search(text) or _PATH.fullmatch(text.strip()))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield what the products show; raise `UnreadableEvidence` for damaged XML or JSON."""
    if root_tag(evidence.head) == "product":
        return _read_product_file(evidence)
    if opens_object(evidence.head):
        return read_document(evidence, status_facts, again=_AGAIN)
    return _read_text(evidence)


def status_facts(status: YamlNode, file: str) -> Iterator[ReaderOutput]:
    """Yield the facts from the JSON of `SUSEConnect --status`, which lists all products."""
    products = []
    for row in objects_in(status):
        name, source = text_at(row, "identifier"), Source(file, line_of(row))
        products.append(_Product(name, source, text_at(row, "version"), subscription=text_at(row, "subscription_status")))
    return _facts_of_list(products)


def _facts_of_list(products: list[_Product]) -> Iterator[ReaderOutput]:
    os_products = [product for product in products if product.name in _OS_PRODUCTS]
    for product in products:
        certain_facts = list(_product_facts(product))
        yield from certain_facts
        # The only operating system in the list is the base product. That rests on the list being complete, hence `from_absence`.
        if os_products == [product]:
            base_facts = _product_facts(product._replace(is_base=True))
            yield from (entry._replace(from_absence=True) for entry in base_facts if entry not in certain_facts)


def _read_product_file(evidence: Evidence) -> Iterator[ReaderOutput]:
    root = read_xml(evidence)
    texts = {child.tag: child.text.strip() for child in root.children}
    source = Source(evidence.name, root.line)
    yield from _product_facts(_Product(texts.get("name", ""), source, texts.get("version", ""), is_base="baseproduct" in evidence.name))


def _read_text(evidence: Evidence) -> Iterator[ReaderOutput]:
    products: list[_Product] = []
    for number, line in enumerate(lines_of(evidence, _AGAIN), 1):
        source = Source(evidence.name, number)
        if link := _LINK.search(line):
            yield from _product_facts(_Product(link[1], source, is_base=True))
        elif path := _PATH.fullmatch(line.strip()):
            yield from _product_facts(_Product(path[1], source, is_base="baseproduct" in evidence.name))
        elif status := _STATUS_LINE.match(line):
            products.append(_Product(status[1], source, status[2]))
        elif products and line.strip().startswith("Status: "):
            products[-1] = products[-1]._replace(subscription=line.split()[-1])
    yield from _facts_of_list(products)


def _product_facts(product: _Product) -> Iterator[Observation | ConditionalObservation]:
    source = product.source._replace(place=f"product {product.name}")
    if product.name in _OS_PRODUCTS:
        version = product.version if "." in product.version else f"{product.version}.0"
        yield from observe_linux_id("sles", version, source, THIS_MACHINE)
    parameters = {"name": product.name, "base": str(product.is_base), "subscription": product.subscription}
    yield from read_signs("settings", [NamedResource("suse-product", source, parameters)])


READER = Reader(name="suse-products", reads="`SUSEConnect --status`, and `/etc/products.d`", recognises=recognises, read=read)
