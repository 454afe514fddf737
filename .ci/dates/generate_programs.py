"""Generates the names of the products of endoflife.date that neither a pack nor `products.yaml` has. It is a step of `make dates`.

The names are those that `policy import-dates` would give a product, with `overlay.yaml` laid over them. A new product also gets its
cycles here. Those of a known one are left to `policy update --dates`, which holds back doubtful changes.
"""

from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from supportable.authoring.importing.life_cycle_formats import recognise_format
from supportable.authoring.importing.life_cycle_history import FRONT_MATTER
from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS
from supportable.authoring.importing.own_life_cycles import describe_product, is_own_product
from supportable.authoring.sources.checkouts import Checkout
from supportable.errors import SupportableError
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.language.words import word_list
from supportable.program_dates.loading import DATA
from supportable.program_dates.names import parse_name
from supportable.program_dates.records import ProductCycles, ProgramProduct
from supportable.program_dates.renewing import LOADER, read_cycles, read_life_cycles, write_life_cycles

FILE = "generated-products.yaml"
HEAD = """\
# The other products of endoflife.date, with the keys of products.yaml. `make dates` writes this file, with .ci/dates/overlay.yaml.
"""
DECIDING = {"server-app", "database", "lang"}
"""The categories that decide in a list of installed software."""
KEPT = {*DECIDING, "os", "app", "framework"}
LONGEST_ABBREVIATION = 3
MOST_LOST = 0.1
"""If more than this share of the products is gone, the source has changed its form."""

Entry = dict[str, Any]


def generate_programs(clone: Checkout, data: Path = DATA) -> str:
    """Write the generated products and their cycles to the folder `data`, and return what was added and removed."""
    written, earlier = (read_entries(data / name) for name in ("products.yaml", FILE))
    life_cycles = read_life_cycles((data / "cycles.yaml").read_text(encoding="utf-8"))
    in_packs = {dated.file or dated.name for dated in DATED_PRODUCTS.values()}
    commit = clone.newest()
    day = clone.day(commit)
    if any(day < life_cycles[name].as_of for name in earlier):
        raise SupportableError("the clone is older than the generated products", hint="nothing was changed")
    products = []
    in_source = {Path(path).stem for path in clone.list_files("products", commit)}
    for name in sorted(in_source - {*written, *in_packs, *read_overlay()["left_out"]}):
        if found := read_product(name, clone.text(f"products/{name}.md", commit) or "", day):
            product, life_cycle = found
            products.append(product)
            life_cycles.setdefault(name, life_cycle)
    entries = {product.id: write_entry(product) for product in without_shared_names(products)}
    removed = sorted(earlier.keys() - entries.keys())
    if len(removed) > MOST_LOST * len(earlier):
        raise SupportableError(f"{len(removed)} of the generated products are no longer in the source", hint="nothing was changed")
    write_entries(entries, data)
    kept = {name: life_cycle for name, life_cycle in life_cycles.items() if name in written or name in entries}
    (data / "cycles.yaml").write_text(write_life_cycles(kept), encoding="utf-8")
    return "\n".join(describe_changes(entries, earlier, in_source))


def describe_changes(entries: dict[str, Entry], earlier: dict[str, Entry], in_source: set[str]) -> Iterator[str]:
    """Yield the new names, since somebody has to see whether one is an ordinary word."""
    yield f"Generated the names of {len(entries)} products."
    for name, entry in entries.items():
        old = earlier.get(name, {})
        if added := {entry["title"], *entry.get("names", ())} - {old.get("title"), *old.get("names", ())}:
            yield f"  {name}: new names: {', '.join(sorted(added))}"
    yield from (f"  {name}: removed" for name in earlier if name not in entries)
    in_overlay = {name for key in ("left_out", "never_packaged", "products") for name in read_overlay()[key]}
    yield from (f"  {name}: in overlay.yaml, but not in the source" for name in sorted(in_overlay - in_source))


def read_product(name: str, text: str, day: str) -> tuple[ProgramProduct, ProductCycles] | None:
    """Return the product in a file; `None` for a device, a service or a standard, one that a pack has, or one without plain numbers."""
    front_matter = FRONT_MATTER.match(text)
    if front_matter is None:
        return None
    source = yaml.load(front_matter[1], LOADER)  # noqa: S506 - it makes only text, lists and mappings
    # Written again, since the strict reader refuses the anchors that some files have.
    about = {key: source[key] for key in ("title", "permalink", "category", "tags", "alternate_urls", "identifiers") if key in source}
    tree = parse_yaml_tree(yaml.safe_dump(about), name)[0]
    file = recognise_format(tree, name) if tree else None
    if file is None or file.category not in KEPT or not is_own_product(file):
        return None
    product = describe_product(file, file.title)._replace(id=name, is_only_named=file.category not in DECIDING)
    product = with_overlay(with_vendor(product, source.get("tags", "").split()))
    cycles = read_cycles(product, source["releases"], day)
    # The API knows a product by the address of its page, which is not always the name of its file.
    return (product, ProductCycles(cycles, f"https://endoflife.date{source['permalink']}", day)) if cycles else None


def with_vendor(product: ProgramProduct, tags: list[str]) -> ProgramProduct:
    """Return a product with the vendor that its tags or its title name. Other tags, such as `web-server`, are no words of a vendor."""
    vendors = [vendor for tag, vendor in read_overlay()["vendors"].items() if tag in tags or product.title.startswith(f"{vendor} ")]
    of_identifiers = [word for word in product.vendor_words if word not in tags]
    return product._replace(vendor=vendors[0] if vendors else "", vendor_words=(*vendors, *of_identifiers))


def with_overlay(product: ProgramProduct) -> ProgramProduct:
    """Return a product with its part of the overlay. Its title must be found again, so it is never an ordinary word."""
    names = [product.title, *product.names, *product.ordinary_names]
    for key, value in read_overlay()["products"].get(product.id, {}).items():
        product = product._replace(**{key: (*getattr(product, key), *value) if isinstance(value, list) else value})
    names = list(dict.fromkeys([product.title, *names, *product.names]))
    ordinary = [name for name in names if is_ordinary(name, product)]
    title = product.title
    if title in ordinary:
        title = f"{product.vendor} {title}" if product.vendor else f"{title} (software)"
    # The source names only some packages. A needless question costs less than a false alarm.
    is_packaged = not product.is_appliance and product.id not in read_overlay()["never_packaged"]
    return product._replace(
        title=title,
        vendor=product.vendor or f"the {product.title} team",
        names=tuple(name for name in names if name not in ordinary and parse_name(name) != parse_name(title)),
        ordinary_names=tuple(ordinary),
        packages=(product.packages or (product.id,)) if is_packaged else (),
    )


def is_ordinary(name: str, product: ProgramProduct) -> bool:
    """Return whether a name is one word that may mean something else: an abbreviation, or one of our lists of words."""
    word = name.casefold()
    if not word.isalpha() or word in read_overlay()["allowed"]:
        return False
    is_listed = any(word in word_list(words) for words in ("everyday", "plain", "towns"))
    return len(word) <= LONGEST_ABBREVIATION or is_listed or name in product.ordinary_names


def without_shared_names(products: list[ProgramProduct]) -> Iterator[ProgramProduct]:
    """Yield the products without the further names that several have, unless the overlay means that."""
    uses = Counter(parse_name(name) for product in products for name in {product.title, *product.names})
    for product in products:
        meant = read_overlay()["products"].get(product.id, {}).get("names", ())
        yield product._replace(names=tuple(name for name in product.names if uses[parse_name(name)] == 1 or name in meant))


def write_entry(product: ProgramProduct) -> Entry:
    """Return what differs from the defaults."""
    parts = {key: value for key, value in product._asdict().items() if key != "id" and value != ProgramProduct._field_defaults.get(key)}
    return {key: list(value) if isinstance(value, tuple) else value for key, value in parts.items()}


def read_entries(file: Path) -> dict[str, Entry]:
    """Return the entries of a file of products."""
    return dict(yaml.safe_load(file.read_bytes()))


def write_entries(entries: dict[str, Entry], data: Path) -> None:
    """Write the generated file."""
    text = yaml.safe_dump(entries, allow_unicode=True, sort_keys=False, default_flow_style=None, width=200)
    (data / FILE).write_text(HEAD + text, encoding="utf-8")


@cache
def read_overlay() -> dict[str, Any]:
    """Return the hand-written part."""
    return dict(yaml.safe_load((Path(__file__).parent / "overlay.yaml").read_bytes()))
