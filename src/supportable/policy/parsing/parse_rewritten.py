"""Parses a pack's `rewritten.yaml`: for each rule that was rewritten without a change of meaning, the digests that mean the same."""

import re

from supportable.files.yaml_checks import Problems, check_keys, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode
from supportable.policy.engine.clauses import Pack
from supportable.policy.parsing.parse_values import texts_of
from supportable.policy.parsing.shapes import ANY_TEXT, Keys, by_name, several

_DIGEST = re.compile(r"[0-9a-f]{12}")
_HINT = "write `rewritten:`, and below it one `RULE: [OLD DIGEST, NEW DIGEST]` a line"

REWRITTEN_FILE: Keys = {"rewritten": by_name(several(ANY_TEXT))}


def parse_rewritten(file: YamlNode, pack: Pack, problems: Problems) -> tuple[tuple[str, tuple[str, ...]], ...]:
    """Return the id of each listed rule with its digests."""
    entries = file.get("rewritten") if isinstance(file, YamlMapping) else None
    if not isinstance(file, YamlMapping) or not isinstance(entries, YamlMapping):
        problems.add("`rewritten` must be a mapping from rules to their digests", file.place, _HINT)
        return ()
    check_keys(file, REWRITTEN_FILE, problems)
    rules = {clause.id for clause in pack.clauses} | {rule.id for rule in pack.topic_rules}
    rewritten = []
    for rule, node in entries.pairs:
        digests = tuple(texts_of(entries, rule.text, problems))
        if rule.text not in rules:
            problems.add(f"unknown clause `{rule.text}`", rule.place, typo_hint(rule.text, rules, "use a clause of this pack"))
        if len(digests) < 2 or not all(map(_DIGEST.fullmatch, digests)):
            hint = "list the old and the new digest; `supportable explain CLAUSE` shows the current one"
            problems.add(f"`{rule.text}` needs at least two digests of twelve hexadecimal digits", node.place, hint)
        rewritten.append((rule.text, digests))
    return tuple(rewritten)
