"""Reads the three formats of endoflife.date into one form: a product with its cycles, which is that site's word for releases.

- A product file, `products/NAME.md`, lists `{releaseCycle: "2016", eol: 2025-10-14}` under `releases`.
- A response of the API, `/api/v1/products/NAME`, lists `{name: "2016", eolFrom: 2025-10-14}` under `result.releases`.
- A response of the older API, `/api/NAME.json`, is a bare list of `{cycle: "2016", eol: 2025-10-14}`.

Each gives the cycle `2016` with the ends `{"support": "2025-10-14"}`.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from supportable.authoring.importing.life_cycle_ends import InvalidEndError, Release, find_key, read_ends
from supportable.authoring.importing.life_cycle_products import Product
from supportable.errors import Place
from supportable.facts.dates import is_date
from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar
from supportable.policy.parsing.parse_values import optional_text


class _Shape(NamedTuple):
    """The keys that name a release in one input format."""

    cycle: str
    label: str


_FILE = _Shape(cycle="releaseCycle", label="releaseLabel")
_API_1 = _Shape(cycle="name", label="label")
_OLD_API = _Shape(cycle="cycle", label="releaseLabel")


class ProductFile(NamedTuple):
    """What the three formats have in common. `name` is the product's at endoflife.date, and `place` is where that stands."""

    tree: YamlNode
    name: str
    place: Place
    releases: YamlNode | None
    shape: _Shape
    title: str = ""
    category: str = ""
    published: str | None = None


class Cycle(NamedTuple):
    """A release as the file has it, with the last day of each end."""

    name: YamlScalar
    label: str
    ends: Mapping[str, str | None]
    entry: YamlMapping
    has_ended_without_day: bool


def recognise_format(tree: YamlNode, stem: str) -> ProductFile | None:
    """Return the parts of a file. `stem` is the file name without its extension, for the format that does not name the product."""
    if isinstance(tree, YamlList):
        return ProductFile(tree, stem, tree.place, tree, _OLD_API)
    if not isinstance(tree, YamlMapping):
        return None
    result = tree.get("result")
    if not isinstance(result, YamlMapping):
        return _describe_product(tree, _FILE, name_key="permalink", title_key="title")
    day = (optional_text(tree, "generated_at") or "")[:10]
    return _describe_product(result, _API_1, name_key="name", title_key="label")._replace(published=day if is_date(day) else None)


def _describe_product(product: YamlMapping, shape: _Shape, *, name_key: str, title_key: str) -> ProductFile:
    name, title, category = (optional_text(product, key) or "" for key in (name_key, title_key, "category"))
    return ProductFile(product, name.strip("/"), place_of(product, name_key), product.get("releases"), shape, title, category)


def read_cycles(file: ProductFile, columns: Mapping[str, str], problems: Problems, product: Product | None = None) -> Iterator[Cycle]:
    """Yield the releases of a file with their end dates, adding its mistakes to `problems`.

    `columns` names the column of each end date, as in `{"support": "eol"}`.
    """
    releases, shape = file.releases, file.shape
    if not isinstance(releases, YamlList) or not releases.items:
        problems.add("there are no releases", (releases or file.tree).place, "`releases` must be a list with one mapping per release")
        return
    for entry in releases.items:
        if not isinstance(entry, YamlMapping):
            problems.add("a release must be a mapping", entry.place, f"write `- {shape.cycle}: ...`")
            continue
        name, label = entry.get(shape.cycle), entry.get(shape.label)
        if not isinstance(name, YamlScalar) or not name.text.strip():
            problems.add(f"a release has no `{shape.cycle}`", entry.place, f"write `{shape.cycle}: ...`")
            continue
        ends = _read_ends(entry, name.text, columns, product, problems)
        # `eol: true` says that the end has passed, and not when.
        cells = cells_of(entry)
        is_undated = str(cells.get(find_key(cells, columns["support"]))).lower() == "true"
        yield Cycle(name, label.text if isinstance(label, YamlScalar) else name.text, ends, entry, is_undated)


def cells_of(entry: YamlMapping) -> Release:
    """Return the values of a release as text, by key."""
    return {key.text: value.text if isinstance(value, YamlScalar) else "a list" for key, value in entry.pairs}


def _read_ends(
    entry: YamlMapping, cycle: str, columns: Mapping[str, str], product: Product | None, problems: Problems
) -> Mapping[str, str | None]:
    """Return the ends of a release, or add the line of its mistake to the problems."""
    cells = cells_of(entry)
    hint = "write a date (YYYY-MM-DD), `false` if no end is announced, or `true` if it has passed"
    if not find_key(cells, columns["support"]):
        problems.add(f"`{cycle}` has no `{columns['support']}`", entry.place, hint)
    try:
        return read_ends(cells, columns, product)
    except InvalidEndError as error:
        problems.add(f"`{error.key}` of `{cycle}` is not a date: `{cells[error.key]}`", (entry.get(error.key) or entry).place, hint)
        return {}
