"""Parses a pack's `topics/*.yaml` into topic rules."""

from __future__ import annotations

from collections.abc import Iterable

from supportable.facts.conditions import All, Always
from supportable.facts.fields import USES
from supportable.facts.scopes import ALWAYS, topic_test
from supportable.facts.truth import FALSE
from supportable.files.yaml_checks import Problems, known_keys, near, place_of
from supportable.files.yaml_nodes import Node, Table
from supportable.policy.clauses import Pack, TopicGroup, TopicRule
from supportable.policy.parse import example_of, examples_of, template_of
from supportable.policy.parse_conditions import parse_condition, parse_topics
from supportable.policy.parse_values import optional_text, tables_of, text_of

_KEYS = ("id", "uses", "unless_uses", "applies", "requires", "caps", "failed", "fix", "provided", "examples")


def parse_topic_rules(files: Iterable[Node], pack: Pack, problems: Problems, *, examples: bool) -> tuple[TopicRule, ...]:
    """Return the rules of all files, with or without their examples."""
    clauses = {clause.id for clause in pack.clauses}
    rules: dict[str, TopicRule] = {}
    for file in files:
        if not isinstance(file, Table):
            problems.add("a topic rule file must be a mapping", file.place, "start with `parts:`")
            continue
        known_keys(file, ("parts",), problems)
        for group in tables_of(file, "parts", problems):
            known_keys(group, ("of", "example", "examples", "rules"), problems)
            parent = text_of(group, "of", problems)
            if parent not in clauses:
                problems.add(f"unknown clause `{parent}`", place_of(group, "of"), near(parent, clauses, "use a clause of this pack"))
                continue
            tested_on = _group(group, problems) if examples else None
            for rule in (_rule(entry, parent, problems) for entry in tables_of(group, "rules", problems)):
                if rule.id in rules or rule.id in clauses:
                    problems.add(f"clause `{rule.id}` is defined twice", rule.place, "give one of them its own `id`")
                elif rule.uses:
                    rules[rule.id] = rule._replace(group=tested_on) if examples else rule._replace(examples=())
    return tuple(rules.values())


def _group(group: Table, problems: Problems) -> TopicGroup:
    example = group.get("example")
    return TopicGroup(group.place, None if example is None else example_of("holds", example, problems), examples_of(group, problems))


def _rule(entry: Table, parent: str, problems: Problems) -> TopicRule:
    known_keys(entry, _KEYS, problems)
    if entry.get("uses") is None:
        problems.add("a rule about a topic needs `uses`", entry.place, "write `uses: TOPIC`")
    uses, caps = parse_topics(entry.get("uses"), problems), optional_text(entry, "caps")
    applies, requires = (node and parse_condition(node, problems) for node in (entry.get("applies"), entry.get("requires")))
    for key in ("failed", "fix") if caps else ("caps",) if requires or entry.get("failed") else ():
        text_of(entry, key, problems)
    return TopicRule(
        id=f"{parent}.{optional_text(entry, 'id') or '-'.join(topic.removeprefix(USES) for topic in uses)}",
        part_of=parent,
        uses=uses,
        unless_uses=parse_topics(entry.get("unless_uses"), problems),
        applies=All((*map(topic_test, uses), *([applies] if applies else []))) if uses else ALWAYS,
        requires=requires or (Always(FALSE) if caps else None),
        caps=caps,
        failed=template_of(entry, "failed", problems),
        fix=template_of(entry, "fix", problems),
        provided=optional_text(entry, "provided") or "",
        place=entry.place,
        examples=examples_of(entry, problems),
    )
