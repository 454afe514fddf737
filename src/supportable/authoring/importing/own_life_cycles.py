"""Reads the endoflife.date file of a product that no built-in pack of rules covers, as an entry for the table of programs.

In `tomcat.md`, `{releaseCycle: "9.0", eol: 2027-03-31}` gives Apache Tomcat the cycle 9.0, which ends on that day. "Cycle" is
endoflife.date's word for a release.
"""

import re
from collections.abc import Iterator
from functools import cache

import yaml

from supportable.authoring.importing.life_cycle_ends import find_key, is_long_term
from supportable.authoring.importing.life_cycle_formats import Cycle as WrittenCycle
from supportable.authoring.importing.life_cycle_formats import ProductFile, cells_of, read_cycles
from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS
from supportable.authoring.importing.life_cycles import NO_END_GIVEN, SkippedCycle, find_extension
from supportable.authoring.importing.own_products import identifier_of, is_built_in, is_too_general, on_one_line
from supportable.facts.dates import NO_DATE
from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import YamlMapping, YamlScalar, as_list
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.parsing.parse_values import text_or_empty
from supportable.program_dates.cadence import SourceRow, add_doubts
from supportable.program_dates.labels import make_cycle
from supportable.program_dates.names import parse_name
from supportable.program_dates.records import OWN_VENDOR, Cycle, NoDay, OwnDates, OwnFile, ProgramProduct, order_end
from supportable.program_dates.renewing import with_active_end
from supportable.program_dates.table import shipped_table

_OS_CATEGORY = "os"
"""The category of operating systems at endoflife.date."""
_SHORTEST_NAME = 3
_PACKAGE = re.compile(r"pkg:(?:deb|rpm)/(?:debian|ubuntu|redhat|centos|fedora|amzn|opensuse)/([a-z][a-z0-9.+_-]*)")
"""A distribution's package, as a package URL."""
_VENDOR = re.compile(r"cpe:(?:2\.3:|/)[aoh]:([a-z][a-z_-]*):.*")
_NUMBER = re.compile(r"[0-9]+(?:\.[0-9]+)*")


def is_own_product(product_file: ProductFile) -> bool:
    """Return whether a file describes a product that no built-in pack has."""
    return bool(product_file.name) and product_file.name not in DATED_PRODUCTS and not is_built_in(_name_product(product_file))


def read_product(product_file: ProductFile, file: str, problems: Problems, as_of: str | None = None) -> tuple[OwnDates, list[SkippedCycle]]:
    """Return the names and cycles of a product, and the cycles that cannot be used. The file's mistakes are added to `problems`.

    `as_of` is the day from which the product's cadence is projected, unless the file has a date of its own.
    """
    source = OwnFile(on_one_line(file), product_file.published or None)
    cycles: dict[str, Cycle] = {}
    rows: dict[Cycle, SourceRow] = {}
    skipped_cycles = []
    for file_cycle in read_cycles(product_file, {"support": "eol", "extended": "eoes"}, problems):
        name = on_one_line(file_cycle.name.text)
        if name in cycles:
            problems.add(f"`{name}` duplicates an earlier release", file_cycle.name.place, "keep one of them")
        elif "support" in file_cycle.ends or file_cycle.has_ended_without_day:
            cycles[name] = _read_cycle(name, file_cycle)._replace(own_file=source)
            rows[cycles[name]] = cells_of(file_cycle.entry)
        else:
            skipped_cycles.append(SkippedCycle(file_cycle.name.place, name, NO_END_GIVEN))
    title = _name_product(product_file)
    if not cycles and not problems:
        problems.add(NO_END_GIVEN, product_file.place, "write `eol` for each release")
    elif not parse_name(title).words:
        problems.add(f"`{title}` cannot be the name of a product", product_file.place, "write its name under `title`")
    as_of = product_file.published or as_of
    dated_cycles = add_doubts(rows, as_of) if as_of else tuple(rows)
    return OwnDates(describe_product(product_file, title), dated_cycles), skipped_cycles


def _read_cycle(name: str, file_cycle: WrittenCycle) -> Cycle:
    day = None if file_cycle.ends.get("support") == NO_DATE else file_cycle.ends.get("support")
    end = NoDay.OVER if file_cycle.has_ended_without_day else day or NoDay.NOT_ANNOUNCED
    # A label with `__RELEASE_CYCLE__` in it is a template.
    labels = (on_one_line(label) for label in (text_or_empty(file_cycle.entry, "codename"), file_cycle.label) if "__" not in label)
    code_names = [label for label in labels if label not in ("", "null", name)]
    cells = cells_of(file_cycle.entry)
    return with_active_end(make_cycle(name, end), cells.get(find_key(cells, "eoas")))._replace(
        extended=find_extension(file_cycle.ends.get("extended"), order_end(end)),
        is_long_term=is_long_term(cells),
        code_names=tuple(dict.fromkeys(code_names)),
    )


def _name_product(product_file: ProductFile) -> str:
    """Return the title. The older API has none, so `payroll.json` describes Payroll."""
    return on_one_line(product_file.title or product_file.name[:1].upper() + product_file.name[1:])


def describe_product(product_file: ProductFile, title: str) -> ProgramProduct:
    """Return the names of a product. One that we know keeps its id, title and packages, and gains only the names that it lacks."""
    names = _list_names(product_file, title)
    ordinary_names = tuple(name for name in names if name.casefold() in _list_ordinary_names())
    unambiguous_names = tuple(name for name in names if name not in ordinary_names and name != title)
    if shipped_product := shipped_table().map_addresses().get(product_file.name) or shipped_table().find_product(title):
        return ProgramProduct(shipped_product.id, shipped_product.title, OWN_VENDOR, unambiguous_names)
    identifiers = list(_list_identifiers(product_file))
    vendors = [match[1] for match in map(_VENDOR.fullmatch, identifiers) if match]
    packages = [_NUMBER.sub("#", match[1]) for match in map(_PACKAGE.fullmatch, identifiers) if match]
    return ProgramProduct(
        identifier_of(product_file.name),
        title,
        OWN_VENDOR,
        names=unambiguous_names,
        ordinary_names=ordinary_names,
        vendor_words=tuple(dict.fromkeys((*_list_words(product_file, "tags"), *vendors))),
        packages=tuple(dict.fromkeys(packages)),
        is_appliance=product_file.category == _OS_CATEGORY,
    )


def _list_names(product_file: ProductFile, title: str) -> list[str]:
    """Return the title, and the addresses of the product's page, which have the names that people use: `/kafka` for Apache Kafka."""
    addresses = [product_file.name, *_list_words(product_file, "alternate_urls"), *_list_words(product_file, "aliases")]
    distinct = {parse_name(title): title}
    for address in addresses:
        name = on_one_line(re.sub("[/_-]", " ", address))
        is_taken = shipped_table().has_name(name) or is_built_in(name)
        if len(name) >= _SHORTEST_NAME and not is_taken and not is_too_general(name):
            distinct.setdefault(parse_name(name), name)
    return list(distinct.values())


def _list_words(product_file: ProductFile, key: str) -> list[str]:
    """Return the items of a list. A product file has its tags in one text."""
    nodes = as_list(product_file.tree.get(key)) if isinstance(product_file.tree, YamlMapping) else []
    return [word for node in nodes if isinstance(node, YamlScalar) for word in node.text.split()]


def _list_identifiers(product_file: ProductFile) -> Iterator[str]:
    """Yield the product's CPE names and package URLs. A file has `{purl: ...}`, and the API `{type: purl, id: ...}`."""
    nodes = as_list(product_file.tree.get("identifiers")) if isinstance(product_file.tree, YamlMapping) else []
    for node in nodes:
        cells = cells_of(node) if isinstance(node, YamlMapping) else {}
        identifier = cells.get("id", "") if "type" in cells else next(iter(cells.values()), "")
        # Repology lists what distributions ship, mostly under the name of the package.
        is_packaged = "repology" in (cells.get("type"), *cells)
        yield f"pkg:deb/debian/{identifier}" if is_packaged else str(identifier)


@cache
def _list_ordinary_names() -> frozenset[str]:
    return frozenset(yaml.safe_load((SHIPPED / "ordinary-names.yaml").read_bytes()))
