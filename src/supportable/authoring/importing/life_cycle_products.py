"""Reads `packs/life-cycle-products.yaml`: the products whose dates can be imported from endoflife.date, and how.

An entry says how the site's "cycles" (its word for releases) become our ids, which columns hold the dates, and what the vendor offers
after the end of support.

>>> PRODUCTS["sles"].translate("15.4", label="")
('sles-15', 4)
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from supportable.errors import PackError
from supportable.facts.dates import end_of_month
from supportable.facts.fields import FIELDS
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems, check_keys, place_of
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.parsing.parse_values import flag_of, optional_text, tables_of, text_of, texts_of

FILE = SHIPPED / "life-cycle-products.yaml"
_CODE_NAME = re.compile(r" '[^']*'")
"""As at the end of `2017 'vNext'`."""
_KEYS = (
    "name", "issuer", "title", "workload", "release", "pattern", "of_label", "renamed", "addition", "addition_years", "after",
    "product_alone", "bought", "included", "not_sold", "limits", "way_out", "way_out_for", "note", "earlier", "ends", "former_ends", "file",
    "rules", "release_pages", "has_short_term", "ends_are_months",
)  # fmt: skip


class Product(NamedTuple):
    """An entry of the file. Conditions are YAML text, which is copied into the generated rules."""

    name: str
    """Its name at endoflife.date."""
    issuer: str
    """The id of the vendor."""
    title: str
    workload: str | None
    """An application's value of `workload.product`; `None` for an operating system."""

    release: str
    """The template of our ids, such as `sles-{cycle}`. If empty, the releases are plain numbers, and no pack can be created."""
    pattern: str
    """A regular expression that extracts `cycle` and perhaps `service_pack` from a cycle's name."""
    of_label: bool
    """Whether `pattern` reads the cycle's label instead: SQL Server's cycle `13.0-sp3` has the label `2016 SP3`."""
    renamed: Mapping[str, str]
    """The ids of the cycles that the template does not fit."""

    extended_support: str
    """The name of the extended support that the vendor sells."""
    addition_years: int | None
    """How long extended support lasts at most."""
    tier_after_end: str | None
    """The tier (the vendor's grade of support) after the end of support, if the vendor still helps those who bought nothing."""
    product_alone: bool
    """Whether the vendor still helps with applications on this system after the system's own end."""
    bought: str
    """The condition under which a system has extended support."""
    included: str
    """The name of extended support where an edition includes it."""
    not_sold: tuple[str, ...]
    """The conditions under which it cannot be bought."""
    limits: str
    """A sentence on what it covers."""

    fix_remark: str
    """A remark for the fix of an ended release."""
    fix_remarks_by_condition: Mapping[str, str]
    """By condition, the remarks that replace `fix_remark`."""
    note: str
    """A remark on the data, for the note of the cited document."""
    earlier: tuple[str, ...]
    """The ids of the releases before those that the data lists, such as `rhel-4-or-earlier`."""
    ends: Mapping[str, str]
    """The source's column for each of our end dates, the end of support first: `{support: eol, extended: eoes}`."""
    former_ends: Mapping[str, str]
    """The same for an earlier layout of the source."""
    file: str
    """Its name in a clone of endoflife.date, if that is not `name`."""
    rules: Mapping[str, str]
    """By name, the templates of the files that `policy update --dates` writes for each new release."""
    release_pages: Mapping[str, str]
    """The address of the vendor's page, by release."""
    has_short_term: bool = False
    """Whether it has short-term releases between those that the source marks as `lts`."""
    ends_are_months: bool = False
    """Whether the vendor gives only the month of each end, and the source has its first day."""

    @property
    def family(self) -> str:
        """The name of the family of its releases; empty if no pack has them yet."""
        if self.workload:
            return self.workload if self.workload in FIELDS["workload.product"].values else ""
        os_families = [name for name in FIELDS["nodes.os.release"].family_names if self.release.startswith(f"{name}-")]
        return max(os_families, key=len, default="")

    def last_day(self, source_day: str) -> str:
        """Return the last day of support that a date of the source stands for."""
        return end_of_month(source_day) if self.ends_are_months and source_day.endswith("-01") else source_day

    def release_name(self, cycle: str, label: str) -> str:
        """Return what users call a cycle."""
        return _CODE_NAME.sub("", label) if self.of_label and label.isprintable() else cycle

    def translate(self, cycle: str, label: str) -> tuple[str, int | None] | None:
        """Return the release and service pack (`None` if the cycle has none), or `None` if the cycle does not match."""
        service_pack = None
        if self.pattern:
            name = _CODE_NAME.sub("", label) if self.of_label else cycle
            match = re.fullmatch(self.pattern, name)
            if match is None:
                return None
            cycle = match["cycle"].lower().replace(" ", "-")
            service_pack = match.groupdict().get("service_pack")
        release = self.renamed.get(cycle) or self.release.format(cycle=cycle) or cycle
        return release, int(service_pack) if service_pack else None

    def __hash__(self) -> int:
        return hash(self.name)


def _parse_product(entry: YamlMapping, problems: Problems) -> Product:
    check_keys(entry, _KEYS, problems)
    texts = {key: optional_text(entry, key) or "" for key in _KEYS}
    _check_entry(entry, texts, problems)
    years = int(texts["addition_years"]) if texts["addition_years"].isdecimal() else None
    ends = _texts_by_key(entry, "ends") or {"support": "eol", "extended": "eoes"}
    workload, tier_after_end = texts["workload"] or None, texts["after"] or None
    return Product(
        name=text_of(entry, "name", problems),
        issuer=text_of(entry, "issuer", problems),
        title=text_of(entry, "title", problems),
        workload=workload,
        release=texts["release"],
        pattern=texts["pattern"],
        of_label=flag_of(entry, "of_label", problems),
        renamed=_texts_by_key(entry, "renamed"),
        extended_support=texts["addition"],
        addition_years=years,
        tier_after_end=tier_after_end,
        product_alone=flag_of(entry, "product_alone", problems),
        bought=texts["bought"],
        included=texts["included"],
        not_sold=tuple(texts_of(entry, "not_sold", problems)),
        limits=texts["limits"],
        fix_remark=texts["way_out"],
        fix_remarks_by_condition=_texts_by_key(entry, "way_out_for"),
        note=texts["note"],
        earlier=tuple(texts_of(entry, "earlier", problems)),
        ends=ends,
        former_ends=_texts_by_key(entry, "former_ends"),
        file=texts["file"],
        rules=_texts_by_key(entry, "rules"),
        release_pages=_texts_by_key(entry, "release_pages"),
        has_short_term=flag_of(entry, "has_short_term", problems),
        ends_are_months=flag_of(entry, "ends_are_months", problems),
    )


def _check_entry(entry: YamlMapping, texts: Mapping[str, str], problems: Problems) -> None:
    """Report the values that the importer could not use."""
    if re.search("[{}]", texts["release"].replace("{cycle}", "")):
        problems.add("`release` may contain only the placeholder `{cycle}`", place_of(entry, "release"), "write `release: 'acme-{cycle}'`")
    if texts["pattern"] and not _extracts_cycle(texts["pattern"]):
        hint = "write a regular expression with a group `(?P<cycle>...)`"
        problems.add("`pattern` does not extract the cycle", place_of(entry, "pattern"), hint)
    if texts["addition_years"] and not texts["addition_years"].isdecimal():
        problems.add("`addition_years` is not a number", place_of(entry, "addition_years"), "write whole years")
    has_own_ends = bool(texts["release"]) and entry.get("ends") is not None
    if has_own_ends and "support" not in _texts_by_key(entry, "ends"):
        problems.add("`ends` does not name the column for `support`", place_of(entry, "ends"), "write `ends: {support: eol}`")


def _extracts_cycle(pattern: str) -> bool:
    try:
        return "cycle" in re.compile(pattern).groupindex
    except re.error:
        return False


def _texts_by_key(entry: YamlMapping, key: str) -> dict[str, str]:
    mapping = entry.get(key)
    if not isinstance(mapping, YamlMapping):
        return {}
    return {name.text: node.text for name, node in mapping.pairs if isinstance(node, YamlScalar)}


def _read() -> tuple[dict[str, Product], dict[str, str]]:
    tree, yaml_problems = parse_yaml_tree(FILE.read_text("utf-8"), FILE.name)
    problems = Problems(yaml_problems)
    entries = tables_of(tree, "products", problems) if isinstance(tree, YamlMapping) else []
    products = [_parse_product(entry, problems) for entry in entries]
    tiers = tables_of(tree, "tiers", problems) if isinstance(tree, YamlMapping) else []
    tier_texts = {}
    for entry in tiers:
        text = entry.get("text")
        if isinstance(text, YamlScalar):
            tier_texts[text_of(entry, "id", problems)] = text.text
    for entry, product in zip(entries, products, strict=True):
        if product.tier_after_end and product.tier_after_end not in tier_texts:
            problems.add(f"unknown tier `{product.tier_after_end}`", place_of(entry, "after"), "add it under `tiers` in this file")
    if problems:
        raise PackError(problems)
    return {product.name: product for product in products}, tier_texts


DATED_PRODUCTS, TIERS = _read()
"""The products by name, and the text of each tier that a vendor grants after the end of support."""
PRODUCTS = {name: product for name, product in DATED_PRODUCTS.items() if product.release}
"""Those for which a pack can be created."""
