"""Converts a written value to facts. It is the only such reader for files, plain values, answers, inventory cells and tools.

A value sets the field that it was written for, and what that implies. What is left of it is returned as unread, never dropped:

>>> value = read_value("RHEL 9.4 Acme", "nodes.os.release")
>>> value.stated, value.unread
({'nodes.os.release': 'rhel-9', 'nodes.os.minor_release': 4}, (UnreadWords(words='Acme', meanings=()),))

`read_value` tries these readings in order:

1. An identifier: `rhel-9`. A version may have the name of its product before it.
2. A node's release with its update: `SQL Server 2019 CU15`.
3. Names (`named_values.py`), for the field or for one of its `or_else` fields. Those take the values that people also write under
   its key: `RHEL 9.4 EUS`.

A name without a release, such as `Oracle 11g`, gets one if all that it fits have ended. Only if words stay unread, it goes on:

4. An application that ends with its product (`IIS 10.0`), another one without rules (`nginx 1.22`), or a whole name in the table of
   programs (`Oracle JDK 11`, `PostgreSQL 13 (PGDG)`). A release by its part (`SSRS 2016`), or a name with a remark (`Virtual appliance`).
5. A third party's cluster software: `Acme (third-party)`.
6. A range of operating systems: `Windows Server 2016 or later`.
7. A release with a decoration: `RHEL 9.x`.
8. An operating system in short: `Ubuntu 22`.
9. An application in short: `PG13`.
10. A setting with its key: `stonith-enabled=false`.
11. A list of values: `IPMI, SBD`.

Imports inside functions keep the start fast: a file of identifiers needs none of them.
"""

import re
from collections.abc import Mapping, Sequence
from functools import cache, partial

from supportable.facts.catalogue import BUILT_IN, per_catalogue
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import (
    DISTRIBUTION_PACKAGE,
    DOMAIN_ROLE,
    EDITION,
    HYPERVISOR,
    NODE_VERSION_FIELDS,
    NODE_WORKLOAD_RELEASE,
    OS_MINOR_RELEASE,
    VIRTUAL,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import FIELDS, NOT_SET, family_of
from supportable.facts.instances import is_users_release
from supportable.facts.system_roles import match_role, name_release_of_part
from supportable.facts.vocabulary import added_vocabularies
from supportable.files.decoding import without_invisible
from supportable.names import name_of
from supportable.names.combining import combine_facts
from supportable.names.host_versions import with_usual_host_name
from supportable.names.named_values import (
    PRODUCT_FIELDS,
    Facts,
    UnreadWords,
    WrittenValue,
    is_name_of,
    read_for_field,
    read_for_first_fitting_field,
    without_fields_of,
)
from supportable.names.remarks import split_in_house, without_kind_of_machine
from supportable.names.table import word_list_lines
from supportable.program_dates.records import Origin

OTHER = "other"
"""The value for a product that has no identifier of its own."""
_CACHE_SIZE = 1 << 15
"""An inventory has the same names in many cells, and several steps read each."""
BETWEEN_PARTS = re.compile(r"[,;+()]| (?:and|with|on|via|over|plus|und|mit) ")
_DETACHED_R2 = re.compile(r"\b(20[01][0-9])((?: [A-Za-z]+){1,3}) [Rr]2\b")
"""`2012 Datacenter R2` is a later release than 2012."""
_OWNER_OF_VERSION = {
    "workload.version": WORKLOAD_PRODUCT,
    "nodes.hypervisor_version": "nodes.hypervisor",
    "cluster.version": "cluster.service",
}
_AGENT_CLASS = "stonith:"
"""Cluster configurations write this before the name of a fence agent."""
_RELEASE_FIELDS = ("nodes.os.release", "workload.product", "workload.release")
_DECORATION = re.compile(r"(?<=[0-9])\.[xX]\b| \((?!Beta|Preview|Planned|Unknown)[A-Z][a-z]+(?: [A-Z][a-z]+){0,2}\)$")
"""The `.x` of `9.x`, or a code name at the end, such as ` (Blue Onyx)`."""
_MAY_NAME_PACKAGE = re.compile(r"[0-9](?:[-:A-Za-z]| [(\w])")
"""Something follows the version."""
_NUMBERED_WORD = re.compile(r"(?i)(?!.*roll?e)(?P<word>[^\d]*[^\W\d_])[\W_]*\d+")
_SHORT_NAME = re.compile(r"(?P<name>[A-Za-z]+)[ _-]?(?P<rest>[1-9].*)")
_WHOLE_SETTING = re.compile(r"(?P<key>[^=:]+)[=:] ?(?P<value>[^=:]+)")
_SETTING = re.compile(r"(?<![\w-])(?P<key>[\w-]+)(?: ?[=:] ?| (?=true|false))(?P<value>[^ ,;=:]+)")


def identifier_value(text: str, field: str) -> Value | Absence:
    """Return the value for an identifier, a number or `none`; raise `ValueError` for any other text.

    >>> identifier_value("none", "cluster.fencing_enabled"), identifier_value("none", "nodes.hypervisor") is ABSENT
    (False, True)
    """
    definition = FIELDS[field]
    if definition.kind == "boolean" and text == "none":
        return False
    if text == NOT_SET and (definition.defaulted or definition.kind == "boolean"):
        return ABSENT
    # Any text can be ordered as a version, but only the firmware of a listed component is ever written without a number.
    needs_digit = definition.kind == "version" and definition.listing != "components"
    if needs_digit and text != "none" and not any(map(str.isdigit, text)):
        raise ValueError(f"`{text}` is not a version")
    return definition.parse(text)


def absent_text(field: str) -> str | None:
    """Return the text that is read as "absent", or `None` for a yes/no field that is absent only because it does not apply."""
    if FIELDS[field].kind != "boolean":
        return "none"
    return NOT_SET if FIELDS[field].defaulted else None


def read_value(text: str, field: str, known: Mapping[str, Value] | None = None) -> WrittenValue:
    """Return the facts in a text that was written for a field. `known` holds related facts, such as the product of a release.

    >>> read_value("RHEL 9.4", "nodes.os.release").stated
    {'nodes.os.release': 'rhel-9', 'nodes.os.minor_release': 4}
    >>> read_value("fence_azure_arm", "cluster.fencing_enabled").stated
    {'cluster.fence_agent': 'azure'}
    """
    return _read_value(text, field, known) if known else _read_alone(text, field)


@partial(per_catalogue, maxsize=_CACHE_SIZE)
def _read_alone(text: str, field: str) -> WrittenValue:
    return _read_value(text, field, known=None)


def _read_value(text: str, field: str, known: Mapping[str, Value] | None) -> WrittenValue:
    text = _DETACHED_R2.sub(r"\1 R2\2", " ".join(without_invisible(text).split())).removeprefix(_AGENT_CLASS)
    if field == HYPERVISOR:
        text = with_usual_host_name(text)
    if with_owner := read_named_version(text, field):
        return with_owner
    numbered = _NUMBERED_WORD.fullmatch(text) if field == DOMAIN_ROLE else None
    if numbered and field not in read_for_field(numbered["word"], field, {}).facts:
        return WrittenValue({}, unread=(UnreadWords(text),))  # Windows numbers the roles, but `Node 4` is no domain controller.
    if not known:
        try:
            return WrittenValue({field: identifier_value(text, field)})
        except ValueError:
            pass
    if field == WORKLOAD_PRODUCT and _is_hidden_release(text):
        return WrittenValue({WORKLOAD_RELEASE: text})
    if field == NODE_WORKLOAD_RELEASE and (with_update := _read_with_update(text, known)):
        return with_update
    usual_reading = _with_product_of_release(read_for_first_fitting_field(text, field, known or {}))
    if ended := _read_ended_series(text, field, known or {}, usual_reading):
        return ended
    if field in _RELEASE_FIELDS and HYPERVISOR in usual_reading.facts and _is_appliance(text):
        return WrittenValue({}, unread=(UnreadWords(text),))  # `vCenter 8` is no host. It stands for vSphere only as a guest's platform.
    if not usual_reading.unread:
        return usual_reading
    return _read_unusual_value(text, field, known or {}, usual_reading)


def _is_hidden_release(text: str) -> bool:
    """Return whether a text is the id of a built-in release, which as a name would be that of a user's: `ibm-db2-11.5`."""
    if not added_vocabularies() or text not in BUILT_IN.fields[WORKLOAD_RELEASE].values:
        return False
    return is_users_release(read_for_field(text, WORKLOAD_PRODUCT, {}).facts.get(WORKLOAD_RELEASE))


def read_named_version(text: str, field: str) -> WrittenValue | None:
    """Read a version after the name of its product, such as `Proxmox VE 8`. As an identifier, all of it would be the version."""
    if field not in _OWNER_OF_VERSION or not text[:1].isalpha():
        return None
    owner = _OWNER_OF_VERSION[field]
    value = read_for_field(text, owner, {})
    has_version = field in value.facts or WORKLOAD_RELEASE in value.facts
    if value.unread or value.has_typo or owner not in value.facts or not has_version:
        return None
    return value


def _read_unusual_value(text: str, field: str, known: Mapping[str, Value], usual_reading: WrittenValue) -> WrittenValue:
    """Try readings 4 to 11 of the module's list. `usual_reading` is the result of reading 3, which stands if none of them fits."""
    if field == WORKLOAD_PRODUCT and match_role(text):
        return WrittenValue({WORKLOAD_PRODUCT: OTHER})
    if field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) and (release := _read_with_part_or_remark(text, field, known, usual_reading)):
        return release
    if field in (VIRTUAL, HYPERVISOR) and (platform := without_kind_of_machine(text)) != text:
        return read_value(platform, field, known) if platform else WrittenValue({})
    if usual_reading.stated == {WORKLOAD_PRODUCT: OTHER}:
        # The answer must name what was not checked: `nginx 1.22`, and not `1.22`.
        return usual_reading._replace(unread=(UnreadWords(text),))
    if field == WORKLOAD_PRODUCT and not known and usual_reading.facts.keys() == {EDITION}:
        return WrittenValue({}, unread=(UnreadWords(text),))  # `WebLogic 14` is no Web edition.
    if field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) and (listed := _read_listed_name(text, field, known, usual_reading)):
        return listed
    if field in (WORKLOAD_PRODUCT, "nodes.os.release") and usual_reading.facts and _is_generated_name(text):
        return WrittenValue({}, unread=(UnreadWords(text),))  # `Oracle APEX 24.1` is no database.
    if field == "cluster.service" and (third_party := _read_third_party(text, field)):
        return third_party
    lacks_os = field == "nodes.os.release" and field not in usual_reading.facts
    if lacks_os and (releases := _list_open_range(text, field)):
        return usual_reading._replace(unread=(UnreadWords(text, releases),))
    if field in _RELEASE_FIELDS and (undecorated := _read_without_decoration(text, field, known, usual_reading)):
        return undecorated
    if field == "nodes.os.release" and (spelled_out := _read_short_release(text, field, known, usual_reading)):
        return spelled_out
    if field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) and (in_full := _read_short_product(text, field, known)):
        return in_full
    if setting := _read_setting(text, field, known):
        return setting
    parts = [part.strip() for part in BETWEEN_PARTS.split(text) if part.strip()]
    if len(parts) > 1 and FIELDS[field].or_else and field not in PRODUCT_FIELDS:
        return read_values(parts, field)
    return usual_reading


def _read_with_part_or_remark(text: str, field: str, known: Mapping[str, Value], usual_reading: WrittenValue) -> WrittenValue | None:
    """Read the release in `SQL Server 2022 (SSRS, SSIS)`, `SSRS 2016` or `Quillbook 7 (in-house)`."""
    roles = [match_role(unread.words) for unread in usual_reading.unread]
    product = family_of(usual_reading.stated.get(WORKLOAD_RELEASE), WORKLOAD_RELEASE)
    if product and all(role and role.application == product for role in roles):
        return usual_reading._replace(unread=())
    plain_name = name_release_of_part(text) or " ".join(split_in_house(text)) or text
    value = read_value(plain_name, field, known) if plain_name != text else usual_reading
    return value if WORKLOAD_RELEASE in value.stated and not value.unread else None


def _read_with_update(text: str, known: Mapping[str, Value] | None) -> WrittenValue | None:
    """Read a node's release that is followed by its update or build, which are then the node's too."""
    value = read_value(text, WORKLOAD_RELEASE, known)
    update_fields = NODE_VERSION_FIELDS.keys() - {WORKLOAD_RELEASE}
    if value.unread or update_fields.isdisjoint(value.stated):
        return None
    stated = {NODE_VERSION_FIELDS.get(name, name): fact for name, fact in value.stated.items()}
    implied = {NODE_VERSION_FIELDS.get(name, name): fact for name, fact in value.implied.items()}
    return value._replace(stated=stated, implied=implied)


def _with_product_of_release(value: WrittenValue) -> WrittenValue:
    """Of two applications, as in `Web server, SQL Server 2014`, keep the one that has a life cycle."""
    product, release = value.stated.get(WORKLOAD_PRODUCT), value.stated.get(WORKLOAD_RELEASE)
    if product is None or release is None or FIELDS[WORKLOAD_RELEASE].family(str(product)):
        return value
    return value._replace(stated={**value.stated, WORKLOAD_PRODUCT: family_of(release, WORKLOAD_RELEASE) or product})


def _is_appliance(text: str) -> bool:
    from supportable.program_dates.table import shipped_table

    match = shipped_table().match(text)
    return match is not None and match.product.is_appliance


def _is_generated_name(text: str) -> bool:
    from supportable.program_dates.generated import find_generated

    match = find_generated(text)
    return match is not None and match.version is not None


def _read_listed_name(text: str, field: str, known: Mapping[str, Value], usual_reading: WrittenValue) -> WrittenValue | None:
    """Read a name that the table of programs knows whole, and the packs only in part. The longer name wins.

    `Oracle JDK 11` is no database. `PostgreSQL 13 (PGDG)` and `MariaDB 10.5.27-1.el9` are, and say whose package they are.
    """
    names_application = WORKLOAD_PRODUCT in usual_reading.facts or WORKLOAD_RELEASE in usual_reading.facts
    if not names_application and not _MAY_NAME_PACKAGE.search(text):
        return None
    from supportable.program_dates.names import parse_name
    from supportable.program_dates.table import shipped_table

    match = shipped_table().match(text)
    if match is None or not match.version:
        return None
    if not match.product.has_rules:
        # A user's pack may have the very product that the table has.
        is_misread = names_application and usual_reading.facts.get(WORKLOAD_PRODUCT) in BUILT_IN.fields[WORKLOAD_PRODUCT].values
        return WrittenValue({}, unread=(UnreadWords(text),)) if is_misread else None
    # Windows lists `PostgreSQL 15` with the version `15.14-1`. In `MySQL 8.0-client`, the same suffix names another program.
    if match.origin is Origin.UNSTATED and len(parse_name(text).versions) < 2:
        return None
    value = read_value(match.name, field, known)
    if value.unread or WORKLOAD_RELEASE not in value.stated:
        return None
    if match.origin is Origin.UNSTATED:
        return value
    return value._replace(stated={**value.stated, DISTRIBUTION_PACKAGE: match.origin is Origin.DISTRIBUTION})


def _read_third_party(text: str, field: str) -> WrittenValue | None:
    """Read cluster software that is called a third party's, with or without its name."""
    from supportable.names.third_party_label import name_beside_third_party

    name = name_beside_third_party(text)
    if name is None:
        return None
    named_value = read_for_field(name, field, {}) if name else WrittenValue({})
    if not named_value.facts:
        # `Acme (third-party)`, unlike `Pacemaker (third-party)`.
        return WrittenValue({field: "other"})
    # Beside Microsoft's own service, the words are about something else, such as replication.
    return named_value if named_value.stated.get(field, "mscs") != "mscs" else None


def _read_without_decoration(text: str, field: str, known: Mapping[str, Value], usual_reading: WrittenValue) -> WrittenValue | None:
    """Read a release without its code name, as in `9.4 (Blue Onyx)`, or the `.x` that stands for any minor release."""
    shorter = _DECORATION.sub("", text)
    if shorter == text:
        return None
    undecorated = read_for_first_fitting_field(shorter, field, known)
    has_release = "nodes.os.release" in undecorated.stated or "workload.release" in undecorated.stated
    is_complete = not undecorated.unread and usual_reading.stated.keys() <= undecorated.stated.keys()
    return undecorated if has_release and is_complete else None


def _read_short_release(text: str, field: str, known: Mapping[str, Value], text_reading: WrittenValue) -> WrittenValue | None:
    """Read an operating system as inventories shorten it (`Ubuntu 22`), or one followed by its kernel. `text_reading` is reading 3."""
    if not any(map(str.isdigit, text)):
        return None
    from supportable.names.short_releases import KERNEL, spell_out

    def read(name: str) -> WrittenValue:
        usual_reading = text_reading if name == text else read_for_first_fitting_field(name, field, known)
        undecorated = _read_without_decoration(name, field, known, usual_reading) or usual_reading
        return WrittenValue({}) if undecorated.unread or undecorated.has_typo else undecorated

    full_name = spell_out(text, lambda name: read(name).stated)
    if full_name is None:
        return None
    value = read(full_name.text)
    stated = {**value.stated, KERNEL: full_name.kernel} if full_name.kernel else value.stated
    implied = value.implied if full_name.minor is None else {**value.implied, OS_MINOR_RELEASE: full_name.minor}
    return WrittenValue(stated, implied, assumption=full_name.assumption)


def _read_ended_series(text: str, field: str, known: Mapping[str, Value], usual_reading: WrittenValue) -> WrittenValue | None:
    """Read an application that has a major version and no release, as `Oracle 12c` does."""
    major = str(usual_reading.stated.get("workload.version"))
    has_only_major = major.isdecimal() and WORKLOAD_RELEASE not in {**usual_reading.facts, **known}
    if field not in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) or WORKLOAD_PRODUCT not in usual_reading.facts or not has_only_major:
        return None
    from supportable.names.ended_series import spell_out_series

    full_name = spell_out_series(text, str(usual_reading.facts[WORKLOAD_PRODUCT]), major)
    if full_name is None:
        return None
    value = read_for_first_fitting_field(full_name.text, field, known)
    if WORKLOAD_RELEASE not in value.stated:
        return None
    if not full_name.is_assumed:
        return value
    release = name_of(WORKLOAD_RELEASE, value.stated[WORKLOAD_RELEASE])
    assumption = f"`{text}` means {release}, the newest release of that name; all of them have ended"
    return value._replace(stated={**value.stated, "workload.version": major}, assumption=assumption)


def _read_short_product(text: str, field: str, known: Mapping[str, Value]) -> WrittenValue | None:
    """Read a number after a name that is too short for sentences, but is clear as a key or as an application."""
    short = _SHORT_NAME.fullmatch(text)
    name = _list_short_products().get(short["name"].lower()) if short else None
    if short is None or name is None:
        return None
    value = read_value(f"{name} {short['rest']}", field, known)
    return value if WORKLOAD_RELEASE in value.stated else None


@cache
def _list_short_products() -> dict[str, str]:
    return {key: name for group, key, name in word_list_lines("names/keys.yaml") if group == "products"}


def _read_setting(text: str, field: str, known: Mapping[str, Value]) -> WrittenValue | None:
    """Read the value after a key that names the field. Other words are unread, such as `pcs property set` before the key."""
    for setting in (_WHOLE_SETTING.fullmatch(text), *_SETTING.finditer(text)):
        if setting and is_name_of(field, setting["key"]):
            value = read_value(setting["value"].strip("\"'"), field, known)
            others = (text[: setting.start()].strip(" ,;"), text[setting.end() :].strip(" ,;"))
            if value.stated:
                return value._replace(unread=(*value.unread, *map(UnreadWords, filter(None, others))))
    return None


def _list_open_range(text: str, field: str) -> tuple[Facts, ...]:
    from supportable.names.open_ranges import open_range

    included = open_range(text, field)
    return tuple({field: release} for release in included.releases) if included else ()


def read_values(texts: Sequence[str], field: str) -> WrittenValue:
    """Return the facts in several values for one key, such as `[IPMI, SBD]`. A value that contradicts an earlier one is unread."""
    stated: dict[str, Value | Absence] = {}
    implied: dict[str, Value | Absence] = {}
    unread: list[UnreadWords] = []
    has_typo = False
    for text in texts:
        value = read_value(text, field)
        combined = combine_facts(stated, value.stated)
        if combined is None:
            unread.append(UnreadWords(text))
            continue
        stated = combined
        implied |= value.implied
        unread += value.unread
        has_typo |= value.has_typo
    return WrittenValue(stated, without_fields_of(implied, stated), tuple(unread), has_typo)
