"""Chooses the columns of an inventory that best identify the operating system, application, cluster software and hypervisor.

These four are the roles `system`, `product`, `service` and `platform`. Each has a table of names, which gives the meaning of a text:
the facts that it states, such as a release. A `NameStrategy` is one way to get that text from a row, and each is tried on sample rows:

- a column alone: "RHEL 8.6" under `OS`;
- a column with a column of versions: "RHEL" under `OS`, and "8.6" under `OS Version`;
- bare versions with a subject, which is the product that a header names: "2019" under `Exchange`.

Bare versions never identify a product by themselves, because `7.9` is a release of several systems.
`choose_strategies` picks the main one for each role. `find_extra_strategies` then finds releases in the remaining columns.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.columns import header_roles, value_roles
from supportable.fleet.inventory.columns.field_columns import ColumnProfile
from supportable.fleet.inventory.columns.header_roles import ColumnsByRole
from supportable.fleet.inventory.columns.key_columns import SampleRow
from supportable.fleet.inventory.mapping import cell_values
from supportable.fleet.inventory.mapping.known_exports import read_windows_version
from supportable.names import name_of
from supportable.names.short_releases import KERNEL
from supportable.products.catalogue import find_generated_product

RELEASE_FIELD_BY_ROLE = {"system": "nodes.os.release", "product": "workload.release"}
_TEXTS_TRIED = 500
_INSTANCES_TRIED = 50
_VERSIONS_TRIED = 5
_MAJORITY_SHARE = 0.6
"""The share of bare versions that a product name must fit."""


class NameStrategy(NamedTuple):
    """A way to get the name of some software from each row, and how well it works."""

    column: str
    options: Mapping[str, str] = {}
    """Further keys for the mapping. `with`: a column to append; `or`: a column to read where this one is empty;
    `exact`: a column to prefer where it names a release; `of`: the product whose bare versions this column holds;
    `release` and `publisher`: the columns that have these for installed programs."""
    unrecognised: tuple[tuple[str, int], ...] = ()
    """The texts that the table of names does not know, with their numbers of rows."""
    release_rows: int = 0
    """The number of rows for which it yields a release."""
    minor: str | None = None
    """The column with the minor version, if `with` holds the major one."""
    also: tuple[str, ...] = ()
    """What some cells of a column of operating systems give besides: the kernel, or an application."""
    is_installed: bool = False
    """Whether it is a scanner's list of installed software."""

    @property
    def columns(self) -> list[str]:
        others = [self.options.get(key) for key in ("or", "with", "exact", "release", "publisher")]
        return [name for name in (self.column, *others, self.minor) if name]

    def text(self, row: SampleRow) -> str | None:
        """Return the text that is read in a row.

        >>> NameStrategy("OS", {"with": "Major"}, minor="Minor").text({"OS": "RHEL", "Major": "8.0", "Minor": "6"})
        'RHEL 8.6'
        """
        name = row[self.column] or row.get(self.options.get("or", ""))
        if not name:
            return None
        version = row.get(self.options.get("with", "")) or ""
        minor = row.get(self.minor or "")
        if version and minor:
            version = f"{cell_values.without_point(version)}.{cell_values.without_point(minor)}"
        return cell_values.with_subject(self.options.get("of"), f"{name} {version}".strip())

    def list_texts(self, rows: Sequence[SampleRow]) -> list[str | None]:
        """Return the text of each row. Equal cells are put together once, since a scanner's list has many."""
        cells_by_row = list(zip(*([row.get(column) for row in rows] for column in self.columns), strict=True))
        texts = {cells: self.text(dict(zip(self.columns, cells, strict=True))) for cells in set(cells_by_row)}
        return [texts[cells] for cells in cells_by_row]

    def count_texts(self, rows: Sequence[SampleRow]) -> Counter[str]:
        """Return the number of rows that have each text."""
        return Counter(filter(None, self.list_texts(rows)))


def choose_strategies(
    roles: ColumnsByRole, rows: Sequence[SampleRow], headers: Sequence[str], given: Mapping[str, NameStrategy] = MappingProxyType({})
) -> dict[str, NameStrategy]:
    """Return the best strategy for each role that has one, unless it is `given`. No column is used for two roles."""
    strategies: dict[str, NameStrategy] = {}
    roles = value_roles.without_columns(roles, [name for strategy in given.values() for name in strategy.columns])
    for role in value_roles.TABLE_BY_ROLE:
        strategy = given.get(role) or _best_strategy(role, roles, rows, headers)
        if strategy is None:
            continue
        if role == "system":
            if roles.get("exact system"):
                strategy = strategy._replace(options={**strategy.options, "exact": roles["exact system"][0]})
            strategy = _add_further_fields(strategy, rows)
        strategies[role] = strategy
        # The next roles choose among the remaining columns.
        roles = value_roles.without_columns(roles, strategy.columns)
        headers = [header for header in headers if header not in strategy.columns]
    return strategies


def _add_further_fields(strategy: NameStrategy, rows: Sequence[SampleRow]) -> NameStrategy:
    """Extend the strategy of operating systems to the kernels and applications among them."""
    texts = strategy.count_texts(rows).most_common(_TEXTS_TRIED)
    with_dash = (cell_values.read_cell(text, OS_RELEASE, (OS_RELEASE, KERNEL)) for text, _ in texts if "-" in text)
    if any(KERNEL in (cell.facts or {}) for cell in with_dash):
        strategy = strategy._replace(also=(KERNEL,))
    unrecognised = tuple((text, count) for text, count in strategy.unrecognised if not cell_values.names_only_application(text))
    if unrecognised != strategy.unrecognised:
        strategy = strategy._replace(also=(*strategy.also, WORKLOAD_PRODUCT), unrecognised=unrecognised)
    return strategy


def find_extra_strategies(
    profiles: Sequence[ColumnProfile], roles: ColumnsByRole, rows: Sequence[SampleRow]
) -> Iterator[tuple[str, NameStrategy]]:
    """Yield a role and a strategy for each of these unused columns in which a cell names a release."""
    unused = [profile.name for profile in profiles]
    headers = [*unused, *(name for names in roles.values() for name in names)]
    # The cells of these are not taken for software: a machine may be named after its database.
    other_roles = roles.keys() - {*RELEASE_FIELD_BY_ROLE, "product version", "notes", "program"}
    with_other_role = {name for role in other_roles for name in roles[role]}
    for profile in profiles:
        if header_roles.is_about_other_thing(profile.name):
            continue
        # One operating system in a column of applications does not change what the column is.
        for role in [role for role in RELEASE_FIELD_BY_ROLE if profile.name in roles.get(role, ())] or RELEASE_FIELD_BY_ROLE:
            if header_roles.is_second_column(profile.name, role, headers):
                continue  # Such as `Client OS` beside `OS`.
            # The header names the product: `2019` under `Exchange`.
            strategy = _read_by_header(role, profile)
            if strategy is None and profile.name not in with_other_role:
                if profile.name in roles.get(role, ()):
                    # The column has this role, but another was chosen for it: `Database` beside `Application`.
                    versions = [name for name in roles.get(f"{role} version", ()) if name in unused]
                    strategy = _read_with_versions(role, profile, versions, rows)
                elif any(cell_values.is_numbered_name(text) and names_release(role, text) for text, _ in profile.values):
                    # Only the cells show it: one `MySQL 5.7` among other texts.
                    strategy = NameStrategy(profile.name)
            if strategy is not None:
                yield role, strategy
                break


def names_release(role: str, text: str, *, whole: bool = True) -> bool:
    """Whether a text names a release. With `whole`, it says nothing else."""
    meaning = value_roles.read_as_role(role, text, whole=whole)
    return RELEASE_FIELD_BY_ROLE.get(role) in meaning or value_roles.is_listed_application(role, text)


def _is_release(role: str, text: str, meaning: cell_values.CellFacts) -> bool:
    """Whether a text names a release, in a column that has this role. Only there does a generated name count."""
    if RELEASE_FIELD_BY_ROLE.get(role) in meaning or value_roles.is_listed_application(role, text):
        return True
    return role == "product" and cell_values.is_numbered_name(text) and find_generated_product(text) is not None


def _read_by_header(role: str, profile: ColumnProfile) -> NameStrategy | None:
    """Return the strategy of bare versions below the name of their product, such as `2019` under `Exchange`."""
    subject = header_roles.name_subject(profile.name)
    versions = [text for text, _ in profile.values if text[:1].isdigit()][:_VERSIONS_TRIED]
    if not subject or not versions or value_roles.is_flag(profile):
        return None
    if role == "product":
        product = value_roles.read_as_role(role, subject, whole=True).get(WORKLOAD_PRODUCT)
        if not cell_values.has_releases(product):
            return None
        subject = name_of(WORKLOAD_PRODUCT, str(product))
        may_be_counts = all(text.isdigit() for text in versions)
        if not may_be_counts:
            # `99.1` under `Exchange` is no count, so it must be reported although we know no such release.
            return NameStrategy(profile.name, {"of": subject})
    elif subject.lower() in ("server", "servers"):
        return None  # `Server 2019` is a release, but this header is above names or counts.
    if any(names_release(role, cell_values.with_subject(subject, text)) for text in versions):
        return NameStrategy(profile.name, {"of": subject})
    return None


def _read_with_versions(role: str, profile: ColumnProfile, versions: Sequence[str], rows: Sequence[SampleRow]) -> NameStrategy | None:
    """Return the strategy that gives the most releases: of the column alone, or with a column of versions."""

    def count_releases(strategy: NameStrategy) -> int:
        return sum(count for text, count, meaning in _read_texts(role, strategy, rows) if _is_release(role, text, meaning))

    alone = NameStrategy(profile.name)
    with_versions = [NameStrategy(profile.name, {"with": name}) for name in versions]
    best = max([alone, *with_versions], key=count_releases)
    if role == "system":
        return best if count_releases(best) else None
    if value_roles.is_flag(profile):
        return None
    return best._replace(unrecognised=_count_unrecognised(role, _read_texts(role, best, rows), {WORKLOAD_PRODUCT}))


def _best_strategy(role: str, roles: ColumnsByRole, rows: Sequence[SampleRow], headers: Sequence[str]) -> NameStrategy | None:
    """Return the strategy that yields the most releases, then names, then facts. A matching header doubles the first two."""
    matching_headers = header_roles.guess_roles(headers).get(role, ())
    # A text counts as recognised if it gives one of these fields.
    targets = value_roles.table_of_role(role).targets
    main_fields = set(targets if role == "platform" else targets[:1])
    best, best_score = None, (-1, 0, 0, False)
    for candidate in _list_candidates(role, roles, headers, rows):
        texts = _read_texts(role, candidate, rows)
        recognised = [(count, meaning) for _, count, meaning in texts if not main_fields.isdisjoint(meaning)]
        rows_with_release = sum(count for text, count, meaning in texts if _is_release(role, text, meaning))
        has_matching_header = candidate.column in matching_headers
        if not texts or not (recognised or rows_with_release or has_matching_header):
            continue
        rows_recognised = sum(count for count, _ in recognised)
        # The architecture at the end of a kernel's version is no reason to append that version.
        fact_count = sum(count * len(meaning.keys() - {"nodes.os.architecture"}) for count, meaning in recognised)
        weight = 2 if has_matching_header else 1
        # `Windows 10.0.26100.1` may be a server or a desktop, but unlike `Windows` it can be explained in the mapping.
        has_builds = not rows_with_release and any(read_windows_version(text) for text, _, _ in texts)
        score = (weight * rows_with_release, weight * rows_recognised, fact_count, has_builds)
        if score > best_score:
            best = candidate._replace(unrecognised=_count_unrecognised(role, texts, main_fields), release_rows=rows_with_release)
            best_score = score
    has_release_rows = best is not None and best.release_rows > 0
    if role in value_roles.ROLES_WITH_RELEASES and not has_release_rows:
        # No column has names with releases, but one may have bare versions: `15.0` under `SQL Server Version`.
        return max(_list_version_strategies(role, roles, rows, headers), key=lambda strategy: strategy.release_rows, default=best)
    return best


def _count_unrecognised(
    role: str, texts: Sequence[tuple[str, int, cell_values.CellFacts]], main_fields: set[str]
) -> tuple[tuple[str, int], ...]:
    """Return the names that give none of these fields, with their numbers of rows. One text may list several applications."""
    table = value_roles.table_of_role(role)
    unrecognised: Counter[str] = Counter()
    for text, count, _ in texts:
        # A driver is understood, although it gives no fact.
        meanings = {name: table.meaning(name) for name in table.split(text)}
        names = [name for name, meaning in meanings.items() if meaning != cell_values.NO_FACTS and main_fields.isdisjoint(meaning or {})]
        unrecognised.update(dict.fromkeys(names, count))
    return tuple(unrecognised.most_common())


def _list_candidates(role: str, roles: ColumnsByRole, headers: Sequence[str], rows: Sequence[SampleRow]) -> Iterator[NameStrategy]:
    """Yield the strategies to try for a role. Of two with the same score, the earlier one wins."""
    columns = list(roles.get(role, ()))
    if role == "platform":
        columns += roles.get("hardware", ())
    # A hypervisor lists two operating systems for a virtual machine: the one in its settings, and the one that the guest reports.
    configured = roles.get("configured system", ()) if role == "system" else ()
    reported = [name for name in columns if name not in configured]
    reported_texts = (row[name] or "" for name in reported for row in rows)
    if configured and any(map(cell_values.is_numbered_name, reported_texts)):
        # Prefer the system that the guest reports; a powered-off machine has only its configured system.
        columns = reported
        yield from (NameStrategy(column, {"or": configured[0]}) for column in columns)
    else:
        yield from map(NameStrategy, columns)
    # `RHEL` under `OS`, with `8.6` under `OS Version`.
    for column in columns:
        for version in roles.get(f"{role} version", ()):
            if version != column:
                yield NameStrategy(column, {"with": version})
    if role in value_roles.ROLES_WITH_RELEASES:
        yield from _list_major_and_minor_candidates(role, columns, roles, headers)
    if role == "platform":
        # `Virtual Machine` means Hyper-V only together with `Microsoft Corporation`.
        makers = roles.get("maker", ())
        models = [column for column in roles.get("hardware", ()) if column not in makers]
        for maker in makers:
            yield from (NameStrategy(maker, {"with": model}) for model in models)


def _list_major_and_minor_candidates(
    role: str, columns: Sequence[str], roles: ColumnsByRole, headers: Sequence[str]
) -> Iterator[NameStrategy]:
    """Yield the strategies of a name whose version stands in two columns: `RHEL`, `8` and `6` under `OS`, `OS Major` and `OS Minor`."""
    for major, minor in major_and_minor_columns(headers):
        subject = header_roles.subject_of(major, "major") or ""
        is_version_of_role = value_roles.find_version_owner(major, subject, roles, headers) == role
        for column in columns:
            belongs_to_column = is_version_of_role or (subject and header_roles.header_spellings(column)[0].startswith(subject))
            if belongs_to_column and column not in (major, minor):
                yield NameStrategy(column, {"with": major}, minor=minor)


def _read_texts(role: str, strategy: NameStrategy, rows: Sequence[SampleRow]) -> list[tuple[str, int, cell_values.CellFacts]]:
    """Return the most frequent texts of a strategy, each with its number of rows and its meaning."""
    texts = strategy.count_texts(rows).most_common(_TEXTS_TRIED)
    return [(text, count, value_roles.read_as_role(role, text)) for text, count in texts]


def version_columns(headers: Sequence[str]) -> list[str]:
    """Return the columns whose header suggests the version of something that currently runs."""
    versions = [name for name in headers if header_roles.subject_of(name, "version") is not None]
    return [name for name in versions if not header_roles.is_about_other_thing(name)]


def major_and_minor_columns(headers: Sequence[str]) -> list[tuple[str, str]]:
    """Return the pairs of columns that hold the two parts of one version.

    >>> major_and_minor_columns(["os.major", "os.minor", "Agent Minor Version"])
    [('os.major', 'os.minor')]
    """
    minors = {header_roles.subject_of(name, "minor"): name for name in headers if header_roles.subject_of(name, "minor") is not None}
    majors = {name: header_roles.subject_of(name, "major") for name in headers if not header_roles.is_about_other_thing(name)}
    return [(name, minors[subject]) for name, subject in majors.items() if subject in minors]


def _list_version_strategies(role: str, roles: ColumnsByRole, rows: Sequence[SampleRow], headers: Sequence[str]) -> Iterator[NameStrategy]:
    """Yield strategies of version columns whose product is identified by their header, another header or the exporting tool."""
    if not rows:
        return
    tool = header_roles.identify_export(headers)
    # The products to try for a header that names none, such as a plain `Version`.
    general_subjects = [tool.system] if role == "system" else [tool.product, *_products_of_instances(roles, rows)]
    for column in version_columns(headers):
        if column not in rows[0]:
            continue  # The column was not sampled.
        header_subject = " ".join(header_roles.header_words(column)[:-1])  # `SQL Server` for `SQLServerVersion`
        subjects = [_find_product_name(header_subject) if role == "product" else header_subject]
        is_plain_version = not header_roles.subject_of(column, "version")
        if is_plain_version or column in roles.get(f"{role} version", ()):
            subjects += general_subjects
        for subject in filter(None, dict.fromkeys(subjects)):
            if strategy := _keep_if_most_are_releases(role, NameStrategy(column, {"of": subject}), rows):
                yield strategy


def _products_of_instances(roles: ColumnsByRole, rows: Sequence[SampleRow]) -> list[str | None]:
    # Instances, and the header of their column, are often named after the product.
    texts: list[str | None] = []
    for column in roles.get("instance", ()):
        texts.append(column)
        texts += [row[column] for row in rows[:_INSTANCES_TRIED]]
    return [_find_product_name(text) for text in dict.fromkeys(texts) if text]


def _keep_if_most_are_releases(role: str, strategy: NameStrategy, rows: Sequence[SampleRow]) -> NameStrategy | None:
    """Return a strategy of bare versions with its release count, if most are fully recognised as releases of its product."""
    total = releases = 0
    for text, count, meaning in _read_texts(role, strategy, rows):
        total += count
        if RELEASE_FIELD_BY_ROLE[role] in meaning and value_roles.read_as_role(role, text, whole=True):
            releases += count
    if not total or releases < _MAJORITY_SHARE * total:
        return None
    return strategy._replace(release_rows=releases)


def _find_product_name(header: str) -> str | None:
    product = value_roles.read_as_role("product", " ".join(header_roles.header_words(header))).get(WORKLOAD_PRODUCT) if header else None
    return name_of(WORKLOAD_PRODUCT, product) if isinstance(product, str) else None


def possible_subjects(role: str, profile: ColumnProfile) -> list[str]:
    """Return the systems or products to which a column's bare versions could belong."""
    field = FIELDS[RELEASE_FIELD_BY_ROLE[role]]
    if role == "system":
        # A family is called like its newest release, without the number.
        names = [name_of(field.name, family[-1]).rsplit(" ", 1)[0] for family in field.families]
    else:
        names = [name_of(WORKLOAD_PRODUCT, product) for product in field.family_names]
    rows = [{profile.name: text} for text, _ in profile.values if text[:1].isdigit()]
    return [name for name in dict.fromkeys(names) if _keep_if_most_are_releases(role, NameStrategy(profile.name, {"of": name}), rows)]


def has_release(text: str, *, whole: bool = False) -> bool:
    """Whether a text names a release of a system or an application. With `whole`, it says nothing else."""
    return cell_values.is_numbered_name(text) and any(names_release(role, text, whole=whole) for role in RELEASE_FIELD_BY_ROLE)
