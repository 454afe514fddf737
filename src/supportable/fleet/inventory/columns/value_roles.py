"""Corrects the roles that headers suggest for the columns of an inventory, by looking at their values.

A role says what a column holds: `machine`, `cluster` (its name), `system` (the operating system), `product` (the application),
`service` (the cluster software), `platform` (the hypervisor) and so on. A column headed `Cluster` gets the role `service` if it holds
"Pacemaker", and `clustered` if it holds yes and no. A profile is a column's header with its most frequent values.
"""

import re
from collections.abc import Callable, Collection, Mapping, Sequence

from supportable.fleet.inventory.columns import header_roles
from supportable.fleet.inventory.columns.field_columns import ColumnProfile, indicates_virtual
from supportable.fleet.inventory.columns.header_roles import ColumnsByRole
from supportable.fleet.inventory.mapping.cell_values import CellFacts, is_numbered_name, is_placeholder, read_yes_or_no
from supportable.fleet.inventory.mapping.known_exports import export_pattern
from supportable.fleet.inventory.mapping.load import load_name_tables
from supportable.fleet.inventory.mapping.model import NamesTable
from supportable.names import parse_names
from supportable.products.catalogue import Kind, find_listed_release
from supportable.products.find import find_releases

TABLE_BY_ROLE = {"system": "operating-systems", "service": "cluster-services", "product": "products", "platform": "hypervisors"}
"""The table of names by which a column of each role is read."""
ROLES_WITH_RELEASES = ("system", "product")

NAMING_ROLES = ("machine", "cluster", "customer", "owner", "environment", "instance")
"""Roles whose values are often named after the software that runs there, which is not evidence of that software."""
_MACHINE_ROLES = ("machine", "system", "system version", "platform", "hardware", "maker", "service", "status", "virtual")
_LETTERS_AT_MOST = 120
_FLAG_SHARE = 0.5
_JSON_VALUE = re.compile(r'\{\s*"|\[\s*["{]')
_SHARES_WITHOUT_HEADER = {"system": 0.3, "product": 0.2}
"""A column gets one of these roles by its values alone if more than this share of them are known names."""


def roles_from_profiles(profiles: Sequence[ColumnProfile]) -> dict[str, list[str]]:
    """Return the columns for each role, most likely first. Each step changes `roles` in place, and builds on those before it."""
    profiles_by_name = {profile.name: profile for profile in profiles if profile.values}
    by_header = header_roles.guess_roles([profile.name for profile in profiles])
    roles = without_columns(by_header, [profile.name for profile in profiles if not profile.values])
    hosts = [name for name, profile in profiles_by_name.items() if profile.has_programs]
    roles["machine"] = list(dict.fromkeys((*hosts, *roles.get("machine", ()))))
    for role in NAMING_ROLES:
        roles[role] = [name for name in roles.get(role, ()) if not holds_json(profiles_by_name[name])]
    _split_cluster_columns(roles, profiles_by_name)
    _drop_misleading_headers(roles, profiles_by_name)
    if not roles["machine"] and not roles["cluster"]:
        roles["machine"] = roles.get("instance", [])[-1:]
    _add_software_columns(roles, profiles_by_name)
    _give_columns_to_programs(roles, profiles_by_name)
    _add_versions(roles, profiles_by_name)
    return {role: names for role, names in roles.items() if names}


def table_of_role(role: str) -> NamesTable:
    """Return the built-in table of names that reads the columns of a role."""
    return load_name_tables()[TABLE_BY_ROLE[role]]


def read_as_role(role: str, text: str, *, whole: bool = False) -> CellFacts:
    """Return the facts of a text in a column of this role; none if it is not recognised. With `whole`, every word must be."""
    return table_of_role(role).meaning(text, whole=whole) or {}


def is_listed_application(role: str, text: str) -> bool:
    """Whether a column is tried as one of applications, and its text is a release of the table of programs, which gives no facts."""
    if role != "product" or not is_numbered_name(text.lstrip(".")):
        return False
    release = find_listed_release(text)
    if release is None or release.product.has_rules or Kind.APPLIANCE in release.product.kinds:
        return False
    # The table alone would take the host `kafka2` for one.
    return bool(find_releases(text))


def without_columns(roles: ColumnsByRole, columns: Collection[str]) -> dict[str, list[str]]:
    """Return the roles after these columns have lost theirs."""
    return {role: [name for name in names if name not in columns] for role, names in roles.items()}


def _split_cluster_columns(roles: dict[str, list[str]], profiles_by_name: Mapping[str, ColumnProfile]) -> None:
    """Tell apart the columns headed "cluster" that hold its software, yes or no, and its name."""
    columns = roles.get("cluster", [])
    software = [name for name in columns if _share_of_names(profiles_by_name[name], "service") > 0.8]
    flags = [name for name in columns if is_flag(profiles_by_name[name])]
    roles.setdefault("service", []).extend(name for name in software if not header_roles.is_about_other_software(name))
    roles.setdefault("clustered", []).extend(flags)
    roles["cluster"] = [name for name in columns if name not in (*software, *flags)]


def _drop_misleading_headers(roles: dict[str, list[str]], profiles_by_name: Mapping[str, ColumnProfile]) -> None:
    """Take a role from each column whose values do not fit it: `Client` above yes and no names no customer."""
    for role in ("customer", "owner", "machine"):
        roles[role] = [name for name in roles.get(role, ()) if not is_flag(profiles_by_name[name])]
    roles["hardware"] = [name for name in roles.get("hardware", ()) if not indicates_virtual(profiles_by_name[name])]
    roles["system"] = [name for name in roles.get("system", ()) if not _lists_platforms(profiles_by_name[name])]


def _add_software_columns(roles: dict[str, list[str]], profiles_by_name: Mapping[str, ColumnProfile]) -> None:
    """Add the columns whose values name operating systems or applications, although their headers do not say so."""
    used_columns = {name for role in (*NAMING_ROLES, *TABLE_BY_ROLE) for name in roles.get(role, ())}
    # If another column names the machine, a display name may be the name of software.
    used_columns -= {name for name in roles["machine"][1:] if not header_roles.is_known_header(name, "machine")}
    used_columns |= set(filter(header_roles.is_about_other_thing, profiles_by_name))  # Such as `Old database`.
    unused_columns = [name for name in profiles_by_name if name not in used_columns]
    # A hypervisor can also be a clustered application, but a column of hypervisors describes the platform.
    unused_columns = [name for name in unused_columns if _share_of_names(profiles_by_name[name], "platform") <= 0.5]
    for role, share in _SHARES_WITHOUT_HEADER.items():
        columns = roles.setdefault(role, [])
        for name in unused_columns:
            # Free text counts only if all of it is recognised: "moved from X" does not mean that X is running.
            share_min = 0.99 if name in roles.get("notes", ()) else share
            if columns and len(profiles_by_name[name].values) < 1 / share:
                share_min = max(share_min, 0.5)  # One cell that slipped in a short row makes no further column of software.
            has_enough_names = _share_of_names(profiles_by_name[name], role) > share_min
            if has_enough_names and not header_roles.is_second_column(name, role, list(profiles_by_name)):
                columns.append(name)


def _give_columns_to_programs(roles: dict[str, list[str]], profiles_by_name: Mapping[str, ColumnProfile]) -> None:
    """In a scanner's list, make the programs the applications, and take the roles of a machine from the columns about them."""
    for name, profile in profiles_by_name.items():
        if profile.lists_installed or profile.describes_programs:
            for role in (*_MACHINE_ROLES, "product"):
                roles[role] = [column for column in roles.get(role, ()) if column != name]
        if profile.lists_installed:
            roles["product"].insert(0, name)


def _share_of_names(profile: ColumnProfile, role: str) -> float:
    """Return the share of a column's distinct texts that are names in the table of a role."""
    return _share_passing(profile, lambda text: _is_name_in_table(role, text))


def _lists_platforms(profile: ColumnProfile) -> bool:
    """Whether a column such as `Platform` says where machines run, and not which operating system they have."""
    if header_roles.is_known_header(profile.name, "system"):
        return False
    return _share_passing(profile, lambda text: bool(read_as_role("platform", text, whole=True))) > 0.5


def _add_versions(roles: dict[str, list[str]], profiles_by_name: Mapping[str, ColumnProfile]) -> None:
    """Give each column of versions to the operating system or to the product; one of an agent or a firmware belongs to neither."""
    headers = list(profiles_by_name)
    assigned = {*roles.get("system version", ()), *roles.get("product version", ())}
    for name in headers:
        # The subject of "OS Version" is "os", and that of a plain "Version" is empty.
        subject = "" if name in roles.get("version", ()) else header_roles.subject_of(name, "version")
        if subject is None or name in assigned:
            continue
        role = "product" if profiles_by_name[name].describes_programs else find_version_owner(name, subject, roles, headers)
        if role is not None:
            roles.setdefault(f"{role} version", []).append(name)
    for name in roles["system"]:
        # The inventory tool GLPI writes `GROUP - FIELD` in the user's language, so the group's first other column is tried as the version.
        versions = roles.setdefault("system version", [])
        group, dash, _ = name.partition(" - ")
        if dash:
            same_group = [column for column in headers if column != name and column.startswith(group + dash)]
            versions.extend(same_group[:1])


def find_version_owner(name: str, subject: str, roles: ColumnsByRole, order: Sequence[str]) -> str | None:
    """Return whose version a column holds: "system", "product", or `None` for anything else.

    `subject` is what its header has before "version", and `order` has all headers from left to right.
    """
    fitting_roles = [role for role in ROLES_WITH_RELEASES if re.fullmatch(f"{export_pattern('parts', role)}*", subject)]
    if not fitting_roles:
        fitting_roles = [role for role in ROLES_WITH_RELEASES if _repeats_header_words(subject, role, roles.get(role, ()))]
    if len(fitting_roles) < 2:
        return next(iter(fitting_roles), None)

    # A plain "Version" fits both. It belongs to the nearest column on its left, or else to the first on its right.
    positions: list[tuple[int, str]] = []
    for role in ROLES_WITH_RELEASES:
        positions += [(order.index(column), role) for column in roles.get(role, ()) if column in order]
    if not positions:
        return "system"
    on_the_left = [(index, role) for index, role in positions if index < order.index(name)]
    _, owner = max(on_the_left) if on_the_left else min(positions)
    return owner


def _repeats_header_words(subject: str, role: str, columns: Sequence[str]) -> bool:
    """Whether a subject consists of the usual words for a role, and of words from the headers of the columns that have the role."""
    words = [word.lower() for column in columns for word in header_roles.header_words(column)]
    any_word = "|".join([export_pattern("parts", role), *words])
    return re.fullmatch(f"({any_word})+", subject) is not None


def _is_name_in_table(role: str, text: str) -> bool:
    """Whether a text consists only of a name in the table of a role, or the name of a family of releases."""
    if text[0].isdigit() or len(text) > _LETTERS_AT_MOST or not any(map(str.isalpha, text)):
        return False
    if is_listed_application(role, text):
        return True
    main_field = table_of_role(role).targets[0]
    value = read_as_role(role, text, whole=True).get(main_field)
    if value is not None:
        # Words such as `Application` stand for `other`, and occur in columns of every kind.
        return value != "other"
    if role != "system":
        return False
    # Given a family such as "Windows Server", the parser of names asks which release is meant.
    parsed = parse_names(text, field=main_field)
    is_fully_read = not parsed.unread_spans and not parsed.corrections
    return is_fully_read and bool(parsed.ambiguities)


def holds_json(profile: ColumnProfile) -> bool:
    """Whether a column has objects or lists of JSON, so that it cannot hold names."""
    return any(_JSON_VALUE.match(text) for text, _ in profile.values)


def is_flag(profile: ColumnProfile) -> bool:
    """Whether a column says yes or no, so that it cannot hold names."""
    yes_or_no_rows = 0
    has_other_text = False
    has_word_for_yes = False
    for text, rows in profile.values:
        truth = read_yes_or_no(text)
        if truth is not None:
            yes_or_no_rows += rows
            if truth and not text.isdigit():
                has_word_for_yes = True
        elif not is_placeholder(text):
            has_other_text = True
    if not has_other_text:
        return yes_or_no_rows > 0
    # A list of names may have `no` for most machines, and numbered clusters begin with 0 or 1.
    return has_word_for_yes and yes_or_no_rows > _FLAG_SHARE * profile.filled


def _share_passing(profile: ColumnProfile, test: Callable[[str], bool]) -> float:
    """Return the share of a column's distinct texts that pass the test."""
    texts = [text for text, _ in profile.values if not is_placeholder(text)]
    return sum(map(test, texts)) / len(texts) if texts else 0.0
