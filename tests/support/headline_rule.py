"""The rule for headlines, as a check on the `answer` object of the JSON output."""

import re
from collections.abc import Mapping
from typing import Any

from supportable.answer.answer import Answer


def headline_faults(answer: Mapping[str, Any]) -> list[str]:
    """Return how an answer breaks the rule: one "if" or "unless", two conditions in the headline, and all others below it."""
    headline, below = answer["headline"], " ".join(answer.get("details", ()))
    conditions = answer.get("conditions", ())
    faults = [f"more than one conditional: {headline}"] if len(re.findall(r"(?i)\b(?:if|unless)\b", headline)) > 1 else []
    shown = [text for text in conditions if text in headline]
    whole = [text for text in shown if not any(text in other and text != other for other in shown)]
    faults += [f"a third condition in the headline: {text}" for text in whole[2:]]
    return faults + [f"a condition is not shown: {text}" for text in conditions if text not in headline and text not in below]


def summary_of(answer: Answer) -> str:
    """Return the headline together with the lines directly below it."""
    return "\n".join((answer.headline, *answer.details))


def without_yes_or_no(headline: str) -> str:
    """Return the headline that the same facts get as a description."""
    return headline.replace("No, that is not", "Not", 1).removeprefix("Yes. ").removeprefix("No. ")


def without_quotation(headline: str) -> str:
    """Return the headline that the same facts get without any unread clause."""
    return without_yes_or_no(headline).partition(" (not checked")[0]
