"""Renders a comparison as JSON: the output of `check` for the changed system, with the key `change` (`report/schema.json`)."""

import json
from typing import Any

from supportable.answer.judgement import Judgement
from supportable.answer.output.json import answer_to_json, problem_to_json
from supportable.change.parts import Comparison, Ruling
from supportable.change.words import headline
from supportable.report.json import plain_judgement
from supportable.upgrades.parts import Prerequisite, PrerequisiteState


def render(comparison: Comparison, judgement: Judgement) -> str:
    """Return one JSON document."""
    return json.dumps({**plain_judgement(judgement), "change": plain_change(comparison)}, indent=2, ensure_ascii=False) + "\n"


def plain_change(comparison: Comparison) -> dict[str, Any]:
    """Return a comparison as plain values, without the answer afterwards."""
    return {
        "words": [change.words for change in comparison.changes],
        "effect": str(comparison.effect),
        "result": str(comparison.result.effect),
        "headline": headline(comparison),
        "new_problems": [problem_to_json(problem) for problem in comparison.new_problems],
        "fixed": [problem_to_json(problem) for problem in comparison.fixed],
        "also_needed": list(comparison.also_needed),
        "in_place": _ruling(comparison.in_place),
        "mixed_cluster": _ruling(comparison.mixed),
        "prerequisites": [_prerequisite(prerequisite) for prerequisite in comparison.prerequisites],
        "replacements": [{"field": field, "old": old, "options": list(options)} for field, old, options in comparison.replacements],
        "before": answer_to_json(comparison.before),
    }


def _prerequisite(prerequisite: Prerequisite) -> dict[str, str]:
    source, state, found = prerequisite.source, prerequisite.state, prerequisite.found
    says = prerequisite.sentence if state is PrerequisiteState.UNCHECKED else prerequisite.says
    return {"text": says, "state": str(state), "found": found, "document": source.name, "address": source.address}


def _ruling(ruling: Ruling | None) -> dict[str, Any] | None:
    if ruling is None:
        return None
    reasons = [
        {"text": reason.text, "document": reason.document, "address": reason.address, "clause": reason.clause, "fix": reason.fix}
        for reason in ruling.reasons
    ]
    return {"permission": str(ruling.permission), "reasons": reasons}
