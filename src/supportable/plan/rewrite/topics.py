"""Changes or removes a topic in the text of a deployment file.

A topic is a feature or setting that rules speak of; its field is `uses.NAME`. A file can state it with that key, or below `uses:` as one
name, a list or a mapping. Removing `uses.live-partition-mobility` turns `uses.live-partition-mobility: true` into `false`.
"""

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import topic_called
from supportable.plan.rewrite.deployment import LocatedFile, parse_located
from supportable.plan.rewrite.edits import remove_list_item, replace_scalar
from supportable.plan.rewrite.offsets import Span, TextEdit, apply_text_edits
from supportable.plan.rewrite.values import format_scalar
from supportable.policy.engine.topics import unused_value


def with_topic(text: str, file: str, topic: str, value: Value | Absence) -> str:
    """Return the text of a deployment file with a topic set to this value. A topic that the file omits is not added."""
    # The file may state the topic several times, and each edit moves the offsets of what follows it.
    while True:
        new_text = apply_text_edits(text, _next_edits(parse_located(text, file), topic, value))
        if new_text == text:
            return text
        text = new_text


def _next_edits(located: LocatedFile, topic: str, value: Value | Absence) -> list[TextEdit]:
    """Return the edits for the first location that still has another value for the topic."""
    is_removal = value is unused_value(topic)
    for key, span in located.root.pairs:
        if key.text == topic:
            return _replace_if_different(located, span, value)
        if key.text == "uses":
            if span.kind == "scalar":
                return [TextEdit(span.start, span.end, "[]")] if is_removal and _names_topic(span, topic) else []
            if edits := _edit_uses(located, key, span, topic, value):
                return edits
        elif is_removal and key.text != "deployment" and _names_topic(span, topic):
            # The value of another key, such as the topology, can name the topic too.
            return [TextEdit(span.start, span.end, "null")]
    return []


def _names_topic(span: Span, topic: str) -> bool:
    return span.kind == "scalar" and topic_called(span.text) == topic


def _edit_uses(located: LocatedFile, key: Span, uses: Span, topic: str, value: Value | Absence) -> list[TextEdit]:
    """Return the edits for the first entry below `uses:` that has another value for the topic."""
    is_list = uses.kind == "items"
    entries = uses.children if is_list else (uses,)
    for position, entry in enumerate(entries):
        is_bare_name = entry.kind == "scalar"
        pairs = [(entry, entry)] if is_bare_name else entry.pairs
        old_value = next((span for name, span in pairs if topic_called(name.text) == topic), None)
        if old_value is None:
            continue
        if is_list and len(pairs) == 1 and value is unused_value(topic):
            return remove_list_item(located.text, key, uses, position)
        if not is_bare_name:
            if edits := _replace_if_different(located, old_value, value):
                return edits
    return []


def _replace_if_different(located: LocatedFile, span: Span, value: Value | Absence) -> list[TextEdit]:
    return [] if span.text == format_scalar(value).strip('"') else replace_scalar(located, span, value)
