"""Renders a system as one line of JSON: its answer without the strict verdicts, or why it has none."""

import json

from supportable.answer.judgement import Judgement
from supportable.answer.output.json import answer_to_json
from supportable.errors import SupportableError


def render(judgement: Judgement, path: str) -> str:
    """Return the line of a system that was read from `path`."""
    line: dict[str, object] = {"deployment": judgement.deployment.name, "path": path, "as_of": judgement.as_of}
    if judgement.answer is not None:
        line["answer"] = answer_to_json(judgement.answer)
    else:
        reasons = [f"{unread.file}: {unread.reason}" for unread in judgement.unread[:1]]
        line["error"] = "; ".join(["nothing to check: no facts were found", *reasons])
    return json.dumps(line) + "\n"


def render_failure(path: str, error: SupportableError, as_of: str | None) -> str:
    """Return the line for a path that could not be checked."""
    return json.dumps({"deployment": None, "path": path, "as_of": as_of, "error": str(error)}) + "\n"
