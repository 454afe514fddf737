"""The keys `procedures` and `new_system_settings` of a vocabulary -> their entries."""

from __future__ import annotations

from supportable.facts.fields import FIELDS
from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import Table
from supportable.policy.parse_conditions import parse_scope
from supportable.policy.parse_entries import check_places, facts_of, field_of, number_of, table_entries
from supportable.policy.parse_values import flag_of, optional_text, text_of
from supportable.policy.procedures import Procedure, Setting

_KEYS = ("field", "before", "after", "title", "how", "order", "beside", "next_only", "work", "times", "source", "rank")


def parse_procedures(file: Table, problems: Problems) -> list[Procedure]:
    """Return the entries of `procedures`."""
    return [_procedure(entry, problems) for entry in table_entries(file, "procedures", _KEYS, problems)]


def _procedure(entry: Table, problems: Problems) -> Procedure:
    check_places(entry, "title", ("value", "nodes", "each"), problems)
    return Procedure(
        field=field_of(entry, problems),
        before=parse_scope(entry, "before", problems),
        after=parse_scope(entry, "after", problems),
        how=text_of(entry, "how", problems),
        source=text_of(entry, "source", problems),
        title=optional_text(entry, "title") or "",
        beside=flag_of(entry, "beside", problems),
        next_only=flag_of(entry, "next_only", problems),
        work=optional_text(entry, "work") or "",
        times=number_of(entry, "times", problems, default=1),
        order=optional_text(entry, "order") or "",
        rank=number_of(entry, "rank", problems),
    )


def parse_new_system_settings(file: Table, problems: Problems) -> list[Setting]:
    """Return a setting for each field that an entry of `new_system_settings` sets."""
    found = []
    for entry in table_entries(file, "new_system_settings", ("after", "set", "how", "source"), problems):
        after, how, source = parse_scope(entry, "after", problems), text_of(entry, "how", problems), text_of(entry, "source", problems)
        for field, value in facts_of(entry, "set", problems).items():
            if FIELDS[field].kind != "boolean" or FIELDS[field].listing != "nodes":
                problems.say(f"`{field}` is no setting of a node", place_of(entry, "set"), "name a node's field that is `true` or `false`")
            found.append(Setting(after, field, value is True, how, source))
    return found
