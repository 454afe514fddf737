"""Parses a pack's `topics/*.yaml` into topic rules.

A *topic* is something that a system uses, such as BitLocker. A rule allows its topics, allows them only `provided` something, or `caps`
the verdict at a tier. Rules come in *groups*, the entries of `parts`. A group shares the citation and scope of
the *parent* clause that it is `of`.
"""

from collections.abc import Iterable, Iterator

from supportable.facts.conditions import All, Always, Condition, Matrix
from supportable.facts.fields import TOPIC_PREFIX
from supportable.facts.scopes import ALWAYS, topic_test
from supportable.facts.truth import FALSE
from supportable.files.yaml_checks import Problems, check_keys, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar
from supportable.policy.engine.clauses import CheckedProviso, Pack, TopicGroup, TopicRule
from supportable.policy.engine.matrix_rules import LIMIT, TOPIC, cells_of, complete_rule, find_shape_problem
from supportable.policy.parsing import shapes
from supportable.policy.parsing.parse import short_quotation, template_of
from supportable.policy.parsing.parse_conditions import parse_condition, parse_topics
from supportable.policy.parsing.parse_entries import table_entries
from supportable.policy.parsing.parse_examples import EXAMPLES, example_of, examples_of
from supportable.policy.parsing.parse_fixes import BESIDE_FIX, parse_effects, parse_fixes_for
from supportable.policy.parsing.parse_values import flag_of, optional_text, tables_of, text_of, text_or_empty, texts_of

_CHECK: shapes.Keys = {
    "id": shapes.required(shapes.TEXT),
    "requires": shapes.required(shapes.CONDITION),
    "partly": shapes.described(shapes.FLAG, "whether `provided` says more than `requires`"),
    "caps": shapes.TEXT,
    "failed": shapes.TEXT,
    "fix": shapes.TEXT,
    **BESIDE_FIX,
    "examples": shapes.mapping(EXAMPLES),
}
_RULE: shapes.Keys = {
    "id": shapes.TEXT,
    "uses": shapes.ANY_TEXTS,
    "unless_uses": shapes.ANY_TEXTS,
    "applies": shapes.CONDITION,
    "requires": shapes.CONDITION,
    "caps": shapes.TEXT,
    "failed": shapes.TEXT,
    "fix": shapes.TEXT,
    **BESIDE_FIX,
    "provided": shapes.TEXT,
    "checked": shapes.entries(_CHECK),
    "unchecked": shapes.described(shapes.TEXT, "why no field expresses `provided`"),
    "section": shapes.described(shapes.TEXT, "the rule's place in the document, if not that of the clause"),
    "words": shapes.described(shapes.TEXT, "the rule's own quotation"),
    "unquoted": shapes.described(shapes.FLAG, "whether the clause's quotation is about something else"),
    "examples": shapes.mapping(EXAMPLES),
    "columns": shapes.ANY_TEXTS,
    "rows": shapes.ANY_TEXTS,
}
_RULE_SHAPE = shapes.mapping(
    _RULE,
    anyOf=[{"required": ["uses"]}, {"required": ["columns"]}],
    dependentRequired={"requires": ["caps"], "caps": ["failed", "fix"], "rows": ["columns"]},
)
_GROUP: shapes.Keys = {
    "of": shapes.required(shapes.TEXT),
    "matrix": shapes.TEXT,
    "example": shapes.EXAMPLE,
    "examples": shapes.mapping(EXAMPLES),
    "rules": shapes.required(shapes.several(_RULE_SHAPE)),
}
TOPIC_FILE: shapes.Keys = {"parts": shapes.entries(_GROUP)}


def parse_topic_rules(files: Iterable[YamlNode], pack: Pack, problems: Problems, *, examples: bool) -> tuple[TopicRule, ...]:
    """Return the rules of all files, with or without their examples."""
    clauses = {clause.id for clause in pack.clauses}
    rules: dict[str, TopicRule] = {}
    for file in files:
        if not isinstance(file, YamlMapping) or file.get("parts") is None:
            problems.add("a topic rule file must be a mapping with `parts`", file.place, "write `parts: [{of: CLAUSE, rules: [...]}]`")
            continue
        check_keys(file, TOPIC_FILE, problems)
        for group in tables_of(file, "parts", problems):
            check_keys(group, _GROUP, problems)
            parent = text_of(group, "of", problems)
            if parent not in clauses:
                hint = "name the clause of this pack that the rules cite; if there is none, add one with `kind: statement`"
                problems.add(f"unknown clause `{parent}`", place_of(group, "of"), typo_hint(parent, clauses, hint))
                continue
            group_examples = _parse_group_examples(group, problems) if examples else None
            for rule in _parse_group_rules(group, parent, pack, problems):
                if rule.id in rules or rule.id in clauses:
                    problems.add(f"clause `{rule.id}` is defined twice", rule.place, "give one of them its own `id`")
                elif rule.required_topics:
                    rules[rule.id] = rule._replace(group=group_examples) if examples else rule._replace(examples=())
    return tuple(rules.values())


def _parse_group_examples(group: YamlMapping, problems: Problems) -> TopicGroup:
    example = group.get("example")
    return TopicGroup(group.place, None if example is None else example_of("holds", example, problems), examples_of(group, problems))


def _parse_group_rules(group: YamlMapping, parent: str, pack: Pack, problems: Problems) -> Iterator[TopicRule]:
    matrix = _find_matrix(group, pack, problems)
    for entry in tables_of(group, "rules", problems):
        check_keys(entry, _RULE, problems)
        if entry.get("columns") is None and entry.get("rows") is None:
            rule = _parse_rule(entry, parent, problems)
            yield rule
            yield from _parse_checks(entry, rule, problems)
        elif entry.get("checked") is not None:
            problems.add("a rule from a matrix cannot have `checked`", place_of(entry, "checked"), "write it as a rule with `uses`")
        elif matrix is not None:
            yield from _rules_from_matrix(entry, parent, matrix, problems)
        elif group.get("matrix") is None:
            problems.add("a rule with `columns` or `rows` needs a matrix", entry.place, "add `matrix: NAME` next to `of`")


def _parse_checks(entry: YamlMapping, rule: TopicRule, problems: Problems) -> Iterator[TopicRule]:
    """Yield a rule for each entry of `checked`: a requirement if it has `caps`, or else a statement that applies where it is met."""
    for check in table_entries(entry, "checked", _CHECK, problems):
        name, requires = text_of(check, "id", problems), check.get("requires")
        if requires is None or not rule.provided:
            problems.add("a check needs `requires`, and its rule `provided`", check.place, "write the condition in fields and in words")
            continue
        condition = parse_condition(requires, problems)
        caps, partly = optional_text(check, "caps"), flag_of(check, "partly", problems)
        if caps or partly or check.get("failed"):
            # These calls report the keys that are missing.
            for key in ("caps", "failed", "fix"):
                text_of(check, key, problems)
        scope = rule.applies.parts if isinstance(rule.applies, All) else ()
        effects = parse_effects(check, problems)
        yield rule._replace(
            id=f"{rule.id}-{name}",
            applies=rule.applies if caps else All((*scope, condition)),
            requires=condition if caps else None,
            caps=caps,
            failed=template_of(check, "failed", problems),
            fix=template_of(check, "fix", problems),
            effects=effects,
            fix_for=parse_fixes_for(check, effects, problems),
            provided="",
            place=check.place,
            examples=examples_of(check, problems),
            checks=CheckedProviso(rule.id, partly),
        )


def _find_matrix(group: YamlMapping, pack: Pack, problems: Problems) -> Matrix | None:
    """Return the matrix that a group names, if rules can be made from it."""
    name = optional_text(group, "matrix")
    if name is None:
        return None
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    if name not in matrices:
        problems.add(f"unknown matrix `{name}`", place_of(group, "matrix"), typo_hint(name, matrices, "use a matrix of this pack"))
        return None
    if problem := find_shape_problem(matrices[name]):
        problems.add(f"topic rules cannot be made from matrix `{name}`", place_of(group, "matrix"), problem)
        return None
    return matrices[name]


def _rules_from_matrix(entry: YamlMapping, parent: str, matrix: Matrix, problems: Problems) -> Iterator[TopicRule]:
    """Yield a rule for each of an entry's `columns`, or one for each cell if it also names `rows`."""
    if not _fits_matrix(entry, matrix, problems):
        return
    rows = texts_of(entry, "rows", problems)
    for name in texts_of(entry, "columns", problems):
        # Without `uses`, the rule is about the topic of its column.
        uses = [] if entry.get("uses") else [(YamlScalar("uses", entry.place), YamlScalar(name, entry.place))]
        rule = _parse_rule(entry._replace(pairs=[*entry.pairs, *uses]), parent, problems, placeholders=(TOPIC, LIMIT))
        rule = rule._replace(matrix=matrix.id)
        if not rule.required_topics:
            continue
        cells = cells_of(matrix, TOPIC_PREFIX + name)
        if not rows:
            yield complete_rule(rule, TOPIC_PREFIX + name, cells)
        for cell in cells:
            if cell.row in rows:
                yield complete_rule(rule._replace(id=f"{rule.id}-{cell.row}"), TOPIC_PREFIX + name, [cell])


def _fits_matrix(entry: YamlMapping, matrix: Matrix, problems: Problems) -> bool:
    """Report what keeps an entry from taking its conditions from a matrix, and return whether nothing does."""
    problems_before = len(problems)
    if not texts_of(entry, "columns", problems) or entry.get("requires") or not isinstance(entry.get("uses"), YamlScalar | None):
        hint = "give it `columns`, no `requires`, and at most one topic in `uses`"
        problems.add("this rule cannot take its conditions from a matrix", entry.place, hint)
    columns = [column.removeprefix(TOPIC_PREFIX) for column in matrix.columns[1:]]
    for key, known in (("columns", columns), ("rows", [row.id for row in matrix.rows])):
        for name in (name for name in texts_of(entry, key, problems) if name not in known):
            hint = typo_hint(name, known, f"its {key} are {', '.join(known)}")
            problems.add(f"`{name}` is not among the {key} of matrix `{matrix.id}`", place_of(entry, key), hint)
    return len(problems) == problems_before


def _parse_rule(entry: YamlMapping, parent: str, problems: Problems, placeholders: tuple[str, ...] = ()) -> TopicRule:
    if entry.get("uses") is None:
        problems.add("a rule about a topic needs `uses`", entry.place, "write `uses: TOPIC`")
    uses, caps = parse_topics(entry.get("uses"), problems), optional_text(entry, "caps")
    applies, requires = (node and parse_condition(node, problems) for node in (entry.get("applies"), entry.get("requires")))
    # These calls report the keys that are missing.
    if caps:
        text_of(entry, "failed", problems)
        text_of(entry, "fix", problems)
    elif requires or entry.get("failed"):
        text_of(entry, "caps", problems)
    scope: list[Condition] = [topic_test(topic) for topic in uses]
    if applies:
        scope.append(applies)
    effects = parse_effects(entry, problems)
    return TopicRule(
        id=f"{parent}.{optional_text(entry, 'id') or '-'.join(topic.removeprefix(TOPIC_PREFIX) for topic in uses)}",
        part_of=parent,
        required_topics=uses,
        unless_uses=parse_topics(entry.get("unless_uses"), problems),
        applies=All(tuple(scope)) if uses else ALWAYS,
        requires=requires or (Always(FALSE) if caps else None),
        caps=caps,
        failed=template_of(entry, "failed", problems, also=placeholders),
        fix=template_of(entry, "fix", problems, also=placeholders),
        effects=effects,
        fix_for=parse_fixes_for(entry, effects, problems),
        provided=text_or_empty(entry, "provided"),
        place=entry.place,
        examples=examples_of(entry, problems),
        section=text_or_empty(entry, "section"),
        words=short_quotation(entry, "words", text_or_empty(entry, "words"), problems),
        unquoted=flag_of(entry, "unquoted", problems),
        unchecked=text_or_empty(entry, "unchecked"),
    )
