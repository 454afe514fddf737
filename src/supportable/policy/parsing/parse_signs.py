"""Parses the vocabulary key `signs`. A *sign* is a name in the evidence that shows a product or another fact.

Here the name of a resource agent shows the application:

    {agent: ocf:heartbeat:oracle, application: oracle-database, source: "ClusterLabs/resource-agents, heartbeat/oracle"}
"""

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.signs import KINDS, Sign
from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import YamlMapping, as_list
from supportable.policy.parsing.parse_entries import facts_of, field_of, is_field, names_of, table_entries, value_of
from supportable.policy.parsing.parse_values import flag_of, mapping_or_empty, optional_text, text_of, text_or_empty, texts_of
from supportable.policy.parsing.shapes import FLAG, PAIRS, TEXT, TEXTS, Keys, required

_PACKAGE_KEYS = ("version", "version_in", "release")
_KINDS_WITH_PARAMETERS = ("agent", "resource_type", "service", "feature", "settings")

SIGN: Keys = {
    **dict.fromkeys(KINDS, TEXTS),
    "parameters": PAIRS,
    "numbers": PAIRS,
    "when": PAIRS,
    "application": TEXTS,
    "shows": PAIRS,
    "secondary": FLAG,
    **dict.fromkeys(_PACKAGE_KEYS, TEXT),
    "source": required(TEXT),
}


def parse_signs(file: YamlMapping, problems: Problems) -> list[Sign]:
    """Return a sign for each kind of name that an entry of `signs` has."""
    signs = []
    for entry in table_entries(file, "signs", SIGN, problems):
        kinds = [kind for kind in KINDS if entry.get(kind) is not None]
        _check_kinds(entry, kinds, problems)
        shows = _parse_shows(entry, problems)
        version_in = _parse_version_field(entry, problems)
        release = _parse_release_pattern(entry, problems)
        sign = Sign(
            kind="",
            names=(),
            applications=names_of(entry, "application", "workload.product", problems),
            shows=shows,
            secondary=flag_of(entry, "secondary", problems),
            version=text_or_empty(entry, "version"),
            version_in=version_in,
            release=release,
            source=text_of(entry, "source", problems),
            parameters=_parse_parameters(entry, problems),
            when=_parse_when(entry, problems),
            numbers=_parse_numbers(entry, problems),
        )
        for kind in kinds:
            names = tuple(name.casefold() for name in texts_of(entry, kind, problems))
            signs.append(sign._replace(kind=kind, names=names))
    return signs


def _check_kinds(entry: YamlMapping, kinds: list[str], problems: Problems) -> None:
    """Report an entry without names, and keys that do not go with its kinds of name."""
    if not kinds:
        problems.add("a sign needs names", entry.place, f"list them under one of: {', '.join(KINDS)}")
    for key in _PACKAGE_KEYS:
        if entry.get(key) is not None and kinds != ["package"]:
            problems.add(f"`{key}` is for packages only", place_of(entry, key), "give the packages their own entry")
    may_have_parameters = len(kinds) == 1 and kinds[0] in _KINDS_WITH_PARAMETERS
    if entry.get("parameters") is not None and not may_have_parameters:
        message = f"`parameters` needs exactly one of: {', '.join(_KINDS_WITH_PARAMETERS)}"
        problems.add(message, place_of(entry, "parameters"), "give these names their own entry")


def _parse_shows(entry: YamlMapping, problems: Problems) -> tuple[tuple[str, Value | Absence], ...]:
    if entry.get("shows") is None:
        return ()
    facts = facts_of(entry, "shows", problems)
    for field in facts:
        if FIELDS[field].listing not in (None, "nodes") or field == "workload.product":
            hint = "name the product under `application`, and here other fields of the deployment and its nodes"
            problems.add(f"`{field}` is not allowed in `shows`", place_of(entry, "shows"), hint)
    return tuple(facts.items())


def _parse_version_field(entry: YamlMapping, problems: Problems) -> str:
    if entry.get("version_in") is None:
        return ""
    field = field_of(entry, problems, "version_in")
    if field and FIELDS[field].kind != "version":
        problems.add(f"`{field}` is not a version field", place_of(entry, "version_in"), "use a field of the kind `version`")
    return field


def _parse_release_pattern(entry: YamlMapping, problems: Problems) -> str:
    pattern = optional_text(entry, "release")
    if not pattern:
        return ""
    begins_a_release = any(value.startswith(pattern[:-1]) for value in FIELDS["workload.release"].values)
    if not (pattern.endswith("*") and begins_a_release):
        hint = "write a value of `workload.release` with `*` in place of its number"
        problems.add(f"no release matches `{pattern}`", place_of(entry, "release"), hint)
    return pattern


def _parse_parameters(entry: YamlMapping, problems: Problems) -> tuple[tuple[str, tuple[str, ...]], ...]:
    mapping = mapping_or_empty(entry, "parameters", problems)
    return tuple((name.text, tuple(map(str.casefold, texts_of(mapping, name.text, problems)))) for name, _ in mapping.pairs)


def _parse_numbers(entry: YamlMapping, problems: Problems) -> tuple[tuple[str, str], ...]:
    numbers = mapping_or_empty(entry, "numbers", problems)
    fields = [field for field, _ in numbers.pairs if is_field(field.text, field.place, problems)]
    for field in fields:
        if FIELDS[field.text].kind != "integer":
            problems.add(f"`{field.text}` is not a number", field.place, "use a field of the kind `integer`")
    return tuple((field.text, text_of(numbers, field.text, problems)) for field in fields)


def _parse_when(entry: YamlMapping, problems: Problems) -> tuple[tuple[str, tuple[Value | Absence, ...]], ...]:
    conditions = []
    for field, node in mapping_or_empty(entry, "when", problems).pairs:
        if is_field(field.text, field.place, problems):
            values = as_list(node)
            conditions.append((field.text, tuple(value_of(field.text, value, problems) for value in values)))
    return tuple(conditions)
