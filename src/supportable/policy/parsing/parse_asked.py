"""Parses a pack's `asked.yaml`: further example questions for search, kept apart so that the clause files stay short."""

from supportable.files.yaml_checks import Problems, check_keys, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode
from supportable.policy.engine.clauses import Pack
from supportable.policy.parsing.parse_values import texts_of
from supportable.policy.parsing.shapes import ANY_TEXTS, Keys, by_name

ASKED_FILE: Keys = {"asked": by_name(ANY_TEXTS)}


def add_example_questions(file: YamlNode, pack: Pack, problems: Problems) -> Pack:
    """Return the pack with the file's questions after those that each clause has itself."""
    entries = file.get("asked") if isinstance(file, YamlMapping) else None
    if not isinstance(file, YamlMapping) or not isinstance(entries, YamlMapping):
        hint = "write `asked:`, and below it `CLAUSE: [QUESTION, ...]`"
        problems.add("`asked` must be a mapping from clauses to their questions", file.place, hint)
        return pack
    check_keys(file, ASKED_FILE, problems)

    ids = {clause.id for clause in pack.clauses}
    for key, _ in entries.pairs:
        if key.text not in ids:
            problems.add(f"unknown clause `{key.text}`", key.place, typo_hint(key.text, ids, "use a clause of this pack"))

    clauses = []
    for clause in pack.clauses:
        questions = texts_of(entries, clause.id, problems)
        clauses.append(clause._replace(asked=(*clause.asked, *questions)))
    return pack._replace(clauses=tuple(clauses))
