"""Parses the vocabulary keys that say how a change is carried out. `tables/procedures.py` describes their records.

An entry is about a change of one `field`, from a deployment that fits `before` to one that fits `after`. A procedure, shortened:

    field: nodes.hypervisor_version
    before: {nodes.hypervisor: openshift-virtualization}
    steps:
      - do: Upgrade OpenShift and its Virtualization Operator to the same release.
"""

from supportable.facts.fact import Absence
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import YamlList, YamlMapping, as_list
from supportable.policy.parsing.parse_conditions import parse_node_condition, parse_scope
from supportable.policy.parsing.parse_entries import check_placeholders, facts_of, field_of, fields_of, number_of, table_entries, value_of
from supportable.policy.parsing.parse_fixes import IMPACT, parse_impact
from supportable.policy.parsing.parse_names import RELEASE_DATE_KEYS
from supportable.policy.parsing.parse_values import (
    flag_of,
    optional_choice,
    optional_flag,
    optional_text,
    text_if_present,
    text_of,
    text_or_empty,
)
from supportable.policy.parsing.shapes import CONDITION, FLAG, NUMBER, PAIRS, TEXT, TEXTS, Keys, choice, entries, one_or_several, required
from supportable.policy.tables.procedures import (
    Instruction,
    NodeSetting,
    NoteKind,
    NumberedRelease,
    NumberedReleases,
    Procedure,
    ProcedureNote,
    ProcedureSource,
    UpgradePath,
    WorkPhase,
    join_instructions,
)

_NOTE_KINDS = tuple(kind.value for kind in NoteKind)
_SOURCE: Keys = {"source": required(TEXT), "address": TEXT, "no_vendor_document": FLAG}
_CHANGE: Keys = {"field": required(TEXT), "before": CONDITION, "after": CONDITION, "beside": FLAG, **_SOURCE}
_STEP: Keys = {**{part.value: TEXT for part in WorkPhase}, "when": one_or_several(CONDITION), "if_unknown": TEXT, "if_resumed": TEXT}
PROCEDURE: Keys = {
    **_CHANGE,
    "title": TEXT,
    "steps": entries(_STEP),
    "how": TEXT,
    "order": TEXT,
    "next_only": FLAG,
    "may_skip": FLAG,
    "reinstalls": FLAG,
    "not_in_place": FLAG,
    "rolling": FLAG,
    "impact": IMPACT,
    "work": TEXT,
    "times": NUMBER,
    "rank": NUMBER,
}
UPGRADE_PATH: Keys = {**_CHANGE, "via": PAIRS, "short_term": FLAG, "why": required(TEXT), "rank": NUMBER}
PROCEDURE_NOTE: Keys = {
    **_CHANGE,
    "field": required(TEXTS),
    "kind": choice(_NOTE_KINDS),
    "purchase": TEXT,
    "most_nodes": NUMBER,
    "steps": entries(_STEP),
    "says": TEXT,
    "requires": CONDITION,
}
NEW_SYSTEM_SETTING: Keys = {"after": CONDITION, "set": required(PAIRS), "how": required(TEXT), **_SOURCE}

_RELEASE: Keys = {"release": required(TEXT), "name": TEXT, "ships_with": TEXT, **RELEASE_DATE_KEYS}
NUMBERED_RELEASES: Keys = {
    "field": required(TEXT),
    "when": CONDITION,
    "name": required(TEXT),
    "releases": entries(_RELEASE),
    "hosts": FLAG,
    "work": TEXT,
    "source": required(TEXT),
    "document": TEXTS,
}


def _parse_source(entry: YamlMapping, problems: Problems) -> ProcedureSource:
    name, address = text_of(entry, "source", problems), text_or_empty(entry, "address")
    return ProcedureSource(name, address, vendor=not flag_of(entry, "no_vendor_document", problems))


def _parse_steps(
    entry: YamlMapping, key: str, problems: Problems, part: WorkPhase | None, *, waits_among: WorkPhase
) -> tuple[Instruction, ...]:
    """Return the `steps` of an entry in the order of their parts, or else the text under `key` as one step of this `part`."""
    if entry.get("steps") is None and entry.get(key) is not None:
        return (Instruction(text_of(entry, key, problems), part),)
    parsed = [_parse_step(item, problems) for item in table_entries(entry, "steps", _STEP, problems)]
    steps = [step for step in parsed if step is not None]
    if entry.get(key) is not None or not as_list(entry.get("steps")):
        problems.add(f"an entry needs either `steps` or `{key}`", entry.place, "write `steps: [{do: Run Setup.}]`")
    positions: dict[WorkPhase | None, int] = {step_part: position for position, step_part in enumerate(WorkPhase)}
    positions[WorkPhase.WAIT] = positions[waits_among]
    return tuple(sorted(steps, key=lambda step: positions[step.part]))


def _parse_step(item: YamlMapping, problems: Problems) -> Instruction | None:
    parts = [part for part in WorkPhase if item.get(part) is not None]
    if len(parts) != 1:
        names = ", ".join(f"`{part}`" for part in WorkPhase)
        problems.add(f"a step needs exactly one of {names}", item.place, "begin each instruction with `- `, as in `- do: Run Setup.`")
        return None
    when = tuple(parse_node_condition(node, "when", problems) for node in as_list(item.get("when")))
    if_unknown, if_resumed = text_or_empty(item, "if_unknown"), text_or_empty(item, "if_resumed")
    if if_unknown and not when:
        problems.add("`if_unknown` needs `when`", place_of(item, "if_unknown"), "add the condition, or put the words into the instruction")
    says = text_of(item, parts[0].value, problems)
    return Instruction(says, parts[0], when, if_unknown, if_resumed) if says else None


def parse_procedure(entry: YamlMapping, problems: Problems) -> Procedure:
    """Return one entry of `procedures`."""
    check_placeholders(entry, "title", ("value", "nodes", "each"), problems)
    steps = _parse_steps(entry, "how", problems, WorkPhase.DO, waits_among=WorkPhase.DO)
    return Procedure(
        field=field_of(entry, problems),
        before=parse_scope(entry, "before", problems),
        after=parse_scope(entry, "after", problems),
        how=join_instructions(steps),
        steps=steps,
        source=_parse_source(entry, problems),
        title=text_or_empty(entry, "title"),
        beside=flag_of(entry, "beside", problems),
        next_only=flag_of(entry, "next_only", problems),
        may_skip=flag_of(entry, "may_skip", problems),
        reinstalls=flag_of(entry, "reinstalls", problems),
        work=text_or_empty(entry, "work"),
        times=number_of(entry, "times", problems, default=1),
        order=text_or_empty(entry, "order"),
        not_in_place=flag_of(entry, "not_in_place", problems),
        impact=parse_impact(entry, problems),
        rolling=optional_flag(entry, "rolling", problems),
        rank=number_of(entry, "rank", problems),
        place=entry.place,
    )


def parse_upgrade_path(entry: YamlMapping, problems: Problems) -> UpgradePath:
    """Return one entry of `upgrade_paths`."""
    return UpgradePath(
        field=field_of(entry, problems),
        before=parse_scope(entry, "before", problems),
        after=parse_scope(entry, "after", problems),
        via=facts_of(entry, "via", problems) if entry.get("via") is not None else {},
        beside=flag_of(entry, "beside", problems),
        why=text_of(entry, "why", problems),
        short_term=flag_of(entry, "short_term", problems),
        source=_parse_source(entry, problems),
        rank=number_of(entry, "rank", problems),
    )


def parse_procedure_notes(file: YamlMapping, problems: Problems) -> list[ProcedureNote]:
    """Return the entries of `procedure_notes`, one for each of their fields."""
    notes = []
    for entry in table_entries(file, "procedure_notes", PROCEDURE_NOTE, problems):
        fields = fields_of(entry, "field", problems) if isinstance(entry.get("field"), YamlList) else (field_of(entry, problems),)
        comes_first = entry.get("kind") is not None or entry.get("requires") is not None
        steps = _parse_steps(entry, "says", problems, WorkPhase.BEFORE if comes_first else None, waits_among=WorkPhase.THEN)
        note = ProcedureNote(
            field="",
            before=parse_scope(entry, "before", problems),
            after=parse_scope(entry, "after", problems),
            beside=flag_of(entry, "beside", problems),
            most_nodes=number_of(entry, "most_nodes", problems),
            says=join_instructions(steps),
            steps=steps,
            requires=parse_scope(entry, "requires", problems) if entry.get("requires") is not None else None,
            source=_parse_source(entry, problems),
            kind=NoteKind(optional_choice(entry, "kind", _NOTE_KINDS, problems) or NoteKind.PREREQUISITE),
            purchase=text_if_present(entry, "purchase", problems),
        )
        notes += [note._replace(field=field) for field in fields]
        # A warning about an upgrade in place usually holds too for a new cluster that is built `beside` the old one.
        if note.kind is NoteKind.WARNING and entry.get("beside") is None:
            notes += [note._replace(field=field, beside=True) for field in fields]
    return notes


def parse_numbered_releases(file: YamlMapping, problems: Problems) -> list[NumberedReleases]:
    """Return the entries of `numbered_releases`."""
    numbered = []
    for entry in table_entries(file, "numbered_releases", NUMBERED_RELEASES, problems):
        check_placeholders(entry, "name", ("release",), problems)
        field, name = field_of(entry, problems), text_of(entry, "name", problems)
        text_of(entry, "source", problems)  # It is required, but not stored.
        if field and FIELDS[field].kind not in ("version", "integer"):
            hint = "list named releases under `values`"
            problems.add(f"`{field}` is neither a version nor an integer field", place_of(entry, "field"), hint)
        elif field:
            releases = (_parse_release(row, field, name, problems) for row in table_entries(entry, "releases", _RELEASE, problems))
            group = NumberedReleases(
                field=field,
                when=parse_scope(entry, "when", problems),
                name=name,
                releases=tuple(filter(None, releases)),
                hosts=flag_of(entry, "hosts", problems),
                work=text_or_empty(entry, "work"),
            )
            numbered.append(group)
    return numbered


def _parse_release(row: YamlMapping, field: str, name: str, problems: Problems) -> NumberedRelease | None:
    node, release_date = row.get("release"), text_or_empty(row, "out")
    if node is None:
        problems.add("`release` is missing", row.place, 'write `{release: "8.0", out: "2022-10-11"}`')
        return None
    value = value_of(field, node, problems)
    if isinstance(value, Absence):
        return None
    os_node = row.get("ships_with")
    ships_with = "" if os_node is None else str(value_of(OS_RELEASE, os_node, problems))
    return NumberedRelease(value, optional_text(row, "name") or name.replace("{release}", str(value)), release_date, ships_with)


def parse_new_system_settings(file: YamlMapping, problems: Problems) -> list[NodeSetting]:
    """Return a setting for each field that an entry of `new_system_settings` sets."""
    settings = []
    for entry in table_entries(file, "new_system_settings", NEW_SYSTEM_SETTING, problems):
        after, how, source = parse_scope(entry, "after", problems), text_of(entry, "how", problems), _parse_source(entry, problems)
        for field, value in facts_of(entry, "set", problems).items():
            if FIELDS[field].kind != "boolean" or FIELDS[field].listing != "nodes":
                problems.add(f"`{field}` is not a node setting", place_of(entry, "set"), "use a node field that must be `true` or `false`")
            settings.append(NodeSetting(after, field, value is True, how, source))
    return settings
