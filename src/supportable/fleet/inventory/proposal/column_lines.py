"""Write the entry that a proposed mapping has for each column of an inventory, such as `{names: operating-systems}` for `OS`.

`draft.py` calls these functions in turn; most return a `ColumnLine` by column name. They share these arguments:

- `profiles`: the columns, each with its most frequent values and their row counts.
- `roles`: the columns by what they seem to hold, such as `{"system": ["OS"]}`. `system` is the operating system, `product` the
  application, `service` the cluster software and `platform` the hypervisor.
- `strategies`: for each of these four roles, the column that was chosen, and how to read it.
- `row_kind`: `node` or `deployment`. If a row is a whole deployment, a column about nodes needs `item: all`, for all its nodes.

These functions avoid mapping two columns to one fact, because any disagreement would make it unknown.
"""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.facts.field_names import CLUSTER_SOFTWARE, DOMAIN_ROLE, EXTENDED_RELEASES, HYPERVISOR_VERSION, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS, fold_name
from supportable.files.yaml_text import key_text, quoted
from supportable.fleet.inventory.columns import value_roles
from supportable.fleet.inventory.columns.field_columns import KNOWN_SHARE_MIN, ColumnProfile, FieldProposal, rate_field
from supportable.fleet.inventory.columns.header_roles import (
    ColumnsByRole,
    guess_roles,
    header_words,
    is_about_other_thing,
    name_subject,
    subject_of,
)
from supportable.fleet.inventory.columns.key_columns import SampleRow
from supportable.fleet.inventory.columns.name_columns import NameStrategy
from supportable.fleet.inventory.mapping.cell_values import has_releases, is_placeholder, read_yes_or_no
from supportable.fleet.inventory.mapping.known_exports import export_pattern
from supportable.fleet.inventory.mapping.model import Column, is_name_of_item, listing_of

UnrecognisedTexts = tuple[tuple[str, int], ...]
EMPTY_CELL = re.compile(r"(?i)((null|n/a|-) ?)+")
"""A cell that stands for an empty one, also if it was joined from several: `NULL NULL`."""
_FIELDS_WITH_ROLES = ("nodes.os.release", "workload.product", "workload.release", "cluster.name", "cluster.service")
_NOT_COUNTED = "-1"
_PREFIXES = {"system": "nodes.os", "product": "workload"}


class ColumnLine(NamedTuple):
    """A column's entry as YAML (`target`), the name table that reads it, its unrecognised texts with row counts, and a comment."""

    target: str
    table: str | None = None
    unrecognised: UnrecognisedTexts = ()
    comment: str = ""


def lines_of_strategies(strategies: Mapping[str, NameStrategy], roles: ColumnsByRole, row_kind: str) -> dict[str, ColumnLine]:
    """Return the lines of the system, the cluster software, the application and the hypervisor."""
    lines = {}
    for role, strategy in strategies.items():
        table, unrecognised = value_roles.TABLE_BY_ROLE[role], strategy.unrecognised
        settings = {word: key_text(other) for word, other in strategy.options.items()}
        if strategy.minor is not None:
            settings["with"] = f"[{settings['with']}, {key_text(strategy.minor)}]"
        options = "".join(f", {word}: {other}" for word, other in settings.items())
        comment = f"read as releases of {strategy.options['of']}" if "of" in strategy.options else ""
        if strategy.is_installed:
            options += ", installed: true"
            comment = "programs without end dates are only counted"
        if strategy.also:
            options += f", also: [{', '.join(strategy.also)}]"
        if strategy.column in (*roles.get("hardware", ()), *roles.get("notes", ())):
            options += ", others: ignored"
            unrecognised = ()
        # A dash for the cluster software may mean that there is none. As `unknown`, a default for the fleet would fill it in.
        if role != "service":
            options += _write_unknown_option(unrecognised)
        if row_kind == "deployment" and listing_of(value_roles.table_of_role(role).fields[0]):
            options += ", item: all"
        lines[strategy.column] = ColumnLine(f"{{names: {table}{options}}}", table, unrecognised, comment)
    return lines


def line_of_extra(role: str, strategy: NameStrategy, row_kind: str) -> ColumnLine:
    """Return the line for a further column of systems or applications."""
    options = "".join(f", {word}: {key_text(other)}" for word, other in strategy.options.items())
    options += ", item: all" if row_kind == "deployment" and role == "system" else ""
    return ColumnLine(
        f"{{names: {value_roles.TABLE_BY_ROLE[role]}{options}, extra: true}}", comment="only cells that name a release are read"
    )


def lines_of_host_versions(profiles: Sequence[ColumnProfile], row_kind: str) -> dict[str, ColumnLine]:
    """Return the line for a column of bare versions whose header names the hypervisor, such as `ESXi Version`."""
    for profile in profiles:
        subject = name_subject(profile.name)
        if subject_of(profile.name, "version") is None or is_about_other_thing(profile.name):
            continue
        numbers = [text for text, _ in profile.values if text[:1].isdigit()]
        names = [f"{subject} {number}" for number in numbers if "." in number]
        if any(HYPERVISOR_VERSION in value_roles.read_as_role("platform", name, whole=True) for name in names):
            item = ", item: all" if row_kind == "deployment" else ""
            return {profile.name: ColumnLine(f"{{names: hypervisors, of: {key_text(subject)}{item}}}")}
    return {}


def is_field_name(header: str) -> bool:
    """Whether a header is the full name of a field that needs no name table, so that nothing has to be guessed."""
    return header in FIELDS and header not in _FIELDS_WITH_ROLES and listing_of(header) in (None, "nodes")


def lines_of_fields(profiles: Sequence[ColumnProfile], row_kind: str) -> dict[str, ColumnLine]:
    """Return the lines for columns that are named after their fields. `none` means absent even in a column of texts."""
    lines = {}
    for profile in profiles:
        options = ", absent: [none]" if FIELDS[profile.name].kind == "text" and "none" in dict(profile.values) else ""
        options += ", item: all" if row_kind == "deployment" and listing_of(profile.name) else ""
        lines[profile.name] = ColumnLine(f"{{field: {profile.name}{options}}}" if options else profile.name)
    return lines


def lines_of_flags(roles: ColumnsByRole, rows: Sequence[SampleRow], row_kind: str, *, ask_software: bool) -> dict[str, ColumnLine]:
    """Return the lines for yes/no columns: whether a machine is a domain controller and, with `ask_software`, whether it is clustered."""
    lines = {}
    for column in roles.get("domain controller", ())[:1]:
        if truths := _read_truths(column, rows):
            values = ", ".join(f"{quoted(word)}: {'domain-controller' if truth else 'member-server'}" for word, truth in truths.items())
            item = ", item: all" if row_kind == "deployment" else ""
            lines[column] = ColumnLine(f"{{field: nodes.domain_role, values: {{{values}}}{item}}}")
    if ask_software and roles.get("clustered"):
        column = roles["clustered"][0]
        truths = _read_truths(column, rows)
        yes = [quoted(word) for word, truth in truths.items() if truth]
        # "No" stays unknown: it often refers to a database instance, whose machine may still be in a cluster.
        no = [quoted(word) for word, truth in truths.items() if not truth]
        if yes:
            comment = f"specify the cluster software, for example with `values: {{{yes[0]}: mscs}}`"
            lines[column] = ColumnLine(f"{{field: cluster.service, unknown: [{', '.join(no)}]}}", comment=comment)
    return lines


def lines_of_presence(profiles: Sequence[ColumnProfile]) -> dict[str, ColumnLine]:
    """Return the line for the column, such as `SQL installed` or `SQL instances`, that shows an application on the most machines."""
    best: dict[str, ColumnLine] = {}
    most_rows = 0
    for profile in profiles:
        words = [word for word in header_words(profile.name) if not re.fullmatch(export_pattern("parts", "presence"), word.lower())]
        if not words or profile.distinct_count > len(profile.values):
            continue
        product = value_roles.read_as_role("product", " ".join(words), whole=True).get(WORKLOAD_PRODUCT)
        if not has_releases(product):
            continue
        rows = sum(count for text, count in profile.values if _shows_presence(text))
        if rows > most_rows:
            texts = {fold_name(text): text for text, _ in profile.values}.values()
            present = ", ".join(f"{quoted(text)}: {product}" for text in texts if _shows_presence(text))
            no_or_blank = [text for text in texts if read_yes_or_no(text) is False or is_placeholder(text) or text == _NOT_COUNTED]
            unknown = ", ".join(map(quoted, no_or_blank))
            best = {profile.name: ColumnLine(f"{{field: {WORKLOAD_PRODUCT}, values: {{{present}}}, unknown: [{unknown}]}}")}
            most_rows = rows
    return best


def _shows_presence(text: str) -> bool:
    """Whether a cell says yes, or counts at least one."""
    return re.fullmatch(r"[1-9]\d?", text) is not None or (text != _NOT_COUNTED and bool(read_yes_or_no(text)))


def _read_truths(column: str, rows: Sequence[SampleRow]) -> dict[str, bool]:
    """Return the column's words for yes and no with their meanings; nothing if they are fewer than half of its distinct words."""
    words = {fold_name(str(row[column])): str(row[column]) for row in rows if row[column]}.values()
    truths = {}
    for word in sorted(words):
        truth = read_yes_or_no(word)
        if truth is not None:
            truths[word] = truth
    return truths if 2 * len(truths) >= len(words) else {}


def with_updates_and_editions(
    others: Mapping[str, FieldProposal],
    profiles: Sequence[ColumnProfile],
    strategies: Mapping[str, NameStrategy],
    roles: ColumnsByRole,
) -> dict[str, FieldProposal]:
    """Return `others`, the field proposed for each column, with those for service packs, updates and editions added.

    The header or the position of such a column decides whether it belongs to the operating system or to the application.
    """
    proposals = dict(others)
    headers = [profile.name for profile in profiles]
    columns_by_role = {role: [strategies[role].column] for role in value_roles.ROLES_WITH_RELEASES if role in strategies}
    for profile in profiles:
        is_about_one_item = profile.name in others and others[profile.name].item is not None
        if is_about_one_item or profile.name in roles.get("system pack", ()):
            continue
        for attribute in ("service_pack", "cumulative_update", "edition"):
            subject = subject_of(profile.name.rpartition(" - ")[2], attribute)
            role = value_roles.find_version_owner(profile.name, subject, columns_by_role, headers) if subject is not None else None
            field = f"{_PREFIXES[role]}.{attribute}" if role in columns_by_role else ""
            if field in FIELDS:
                proposals[profile.name] = rate_field(profile, field)
                if proposals[profile.name].share < KNOWN_SHARE_MIN:
                    del proposals[profile.name]
    return proposals


def lines_of_others(
    profiles: Sequence[ColumnProfile], others: Mapping[str, FieldProposal], lines: Mapping[str, ColumnLine], row_kind: str
) -> dict[str, ColumnLine]:
    """Return the lines for the remaining columns, based on their names and values. No field is mapped twice."""
    new_lines: dict[str, ColumnLine] = {}
    used_targets: set[tuple[str | None, int | None]] = {(line.table or line.target, None) for line in lines.values()}
    used_targets |= {(field, None) for line in lines.values() for field in re.findall(r"field: ([\w.]+)", line.target)}
    for profile in profiles:
        proposal = others.get(profile.name)
        if proposal is None or not proposal.is_certain:
            continue
        target = (proposal.table or proposal.field, proposal.item)
        if target not in used_targets and _can_be_mapped(proposal, row_kind):
            used_targets.add(target)
            new_lines[profile.name] = _line_of_proposal(profile, proposal, row_kind)
    return new_lines


def without_repeated_fields(lines: Mapping[str, ColumnLine]) -> dict[str, ColumnLine]:
    """Keep only the first line that sets each field, since a mapping with more is refused. Each offer of extended support keeps its own."""
    kept: dict[object, tuple[str, ColumnLine]] = {}
    for name, line in lines.items():
        field = line.target.removeprefix("{field: ").partition(",")[0].removesuffix("}").replace("{names: domain-roles", DOMAIN_ROLE)
        is_exclusive = field in FIELDS and field not in EXTENDED_RELEASES
        kept.setdefault((field, *re.findall(r"item: (\w+)", line.target)) if is_exclusive else name, (name, line))
    return dict(kept.values())


def _can_be_mapped(proposal: FieldProposal, row_kind: str) -> bool:
    """Whether the proposed field fits the rows. A list other than `nodes` needs rows of deployments, and a number in the header."""
    if proposal.field == "nodes.name" and proposal.item is None:
        return False  # The column of machine names is chosen with the key.
    if proposal.listing in (None, "nodes"):
        return True
    return row_kind != "node" and proposal.item is not None


def _line_of_proposal(profile: ColumnProfile, proposal: FieldProposal, row_kind: str) -> ColumnLine:
    options = ""
    if proposal.listing is not None and row_kind == "deployment":
        options = f", item: {proposal.item or 'all'}"
    if proposal.table == "hypervisors":
        # Such columns also list hardware models, so values that are not hypervisors are ignored.
        return ColumnLine(f"{{names: hypervisors, others: ignored{options}}}")
    if "notes" in guess_roles([profile.name]):
        # A note counts only if it is nothing but a value of the field.
        field = CLUSTER_SOFTWARE if proposal.table == value_roles.TABLE_BY_ROLE["service"] else proposal.field
        return ColumnLine(f"{{field: {field}, others: ignored{options}}}")
    if proposal.table is not None:
        if proposal.table != value_roles.TABLE_BY_ROLE["service"]:
            options += _write_unknown_option(profile.values)
        return ColumnLine(f"{{names: {proposal.table}{options}}}", proposal.table, proposal.unrecognised)

    field = proposal.field
    if not is_name_of_item(field):
        column = Column(profile.name, (field,))
        placeholders = [text for text, _ in profile.values if is_placeholder(text)]
        unknown = [text for text in placeholders if column.meaning(text) is None]
        if unknown:
            options += f", unknown: [{', '.join(map(quoted, unknown))}]"
    return ColumnLine(f"{{field: {field}{options}}}" if options else field, unrecognised=proposal.unrecognised)


def _write_unknown_option(texts: UnrecognisedTexts) -> str:
    """Return the `unknown` entry for texts that stand for an empty cell."""
    empty = [quoted(text) for text, _ in texts if EMPTY_CELL.fullmatch(text)]
    return f", unknown: [{', '.join(empty)}]" if empty else ""
