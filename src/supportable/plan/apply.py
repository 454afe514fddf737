"""Applies a plan to a deployment file: reads it, rewrites it, shows the diff and saves it.

Only the facts in which the plan's result differs from its start are changed in the file.
A *topic* is a field for something that the system uses, such as BitLocker.

Only `save` writes. The file may be edited while the user reviews the diff, so `save` first checks that it is unchanged.
"""

import os
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from supportable.answer.assuming.defaults import is_assumed
from supportable.errors import DeploymentFileError, ErrorDetail, Place, SupportableError, reason_of
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written import deployment_file
from supportable.facts.deployment import Deployment, derive
from supportable.facts.derived import is_derived
from supportable.facts.fact import ABSENT, Fact
from supportable.facts.fields import TOPICS
from supportable.facts.topic_spellings import fields_showing
from supportable.files.decoding import DecodedText, Encoding, decode_with_encoding
from supportable.files.save import save_files
from supportable.formatting.words import joined
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.rewrite import rewriting
from supportable.plan.rewrite.aliases import replace_aliases
from supportable.plan.rewrite.applications import list_fields_in_name, with_new_names
from supportable.plan.rewrite.deployment import parse_located
from supportable.plan.rewrite.spelling import with_values
from supportable.plan.rewrite.statements import contents_of
from supportable.plan.rewrite.topics import with_topic
from supportable.plan.schedule.planned import Planned
from supportable.plan.search.steps import Solution
from supportable.policy.engine.topics import unused_value
from supportable.verdict.deciding import FactRef


class Rewriting(NamedTuple):
    """A deployment file with its old and new text, and the encoding that it keeps."""

    path: Path
    encoding: Encoding
    old: str
    new: str

    def difference(self, colour: bool = False) -> str:
        """Return a unified diff, empty where nothing changes."""
        return rewriting.make_diff(self.old, self.new, self.path.name, colour)


def apply_to_file(planned: Planned, path: Path) -> Rewriting:
    """Return a deployment file that states the result of a plan. Nothing is written."""
    advice = planned.advice
    values = find_changed_facts(advice.start, advice.phases[-1].result) if advice.phases else {}
    if not advice.start.programs or not advice.phases:
        return rewrite(path, values)

    # Beside programs, the main application is one name among others, and stays that.
    fields_in_name = list_fields_in_name(rewrite(path, {}).old, path.name)
    has_new_name = any(field in fields_in_name for field, _ in values)
    last_node = advice.phases[-1].result.node_views()[0]
    main_facts = {field: value for field, value in last_node.items() if field in fields_in_name and has_new_name}
    rewritten = rewrite(path, {(field, item): value for (field, item), value in values.items() if field not in fields_in_name})
    new = with_new_names(rewritten.new, path.name, advice.start.programs, advice.steps, main_facts)
    _require_valid_file(path.name, new)
    return rewritten._replace(new=new)


def rewrite(path: Path, values: Mapping[FactRef, FactValue]) -> Rewriting:
    """Return a file with new values, without writing it. Raise `DeploymentFileError` with all problems of an invalid file."""
    content = _read(path)
    old = content.text
    _require_valid_file(path.name, old)
    try:
        return Rewriting(path, content.encoding, old, _write_values(old, path, values) if values else old)
    except DeploymentFileError:
        # The file may have other spellings of its keys, which can be read but not edited.
        aliases = deployment_file.aliases_in(Evidence(path.name, old))
        if respelled := replace_aliases(old, path.name):
            return Rewriting(path, content.encoding, old, _write_values(respelled, path, values))
        if not aliases:
            raise
        usual_spellings = joined([f"`{key}` as `{field}`" for key, field in aliases.items()])
        hint = f"nothing was written; make the changes by hand, or write {usual_spellings} and run the command again"
        raise DeploymentFileError([ErrorDetail("a plan can change only a file with the usual keys", Place(path.name), hint)]) from None


def _write_values(old: str, path: Path, values: Mapping[FactRef, FactValue]) -> str:
    plain_values = {(field, item): value for (field, item), value in values.items() if field not in TOPICS}
    new = with_values(old, path.name, plain_values)
    dropped_topics = []
    for (field, item), value in values.items():
        if field not in TOPICS:
            continue
        new = with_topic(new, path.name, field, unused_value(field) if value is None else value)
        if unused_value(field) is ABSENT and value in (None, ABSENT):
            dropped_topics.append((field, item))
    if dropped_topics:
        # A dropped topic may have no line of its own, because its number is a part of a release's name.
        stated = contents_of(parse_located(new, path.name)).values
        still_stated = [fact_ref for fact_ref in dropped_topics if stated.get(fact_ref, ABSENT) is not ABSENT]
        new = with_values(new, path.name, dict.fromkeys(still_stated))
    _require_valid_file(path.name, new)
    return new


def find_changed_facts(before: Deployment, after: Deployment) -> dict[FactRef, FactValue]:
    """Return the facts that are stated differently afterwards. One that is no longer stated gets its derived value, if it has one."""
    stated = after.filter_facts(_is_stated)
    old, new = _values_of(before.filter_facts(_is_stated)), _values_of(stated)
    with_derived = _values_of(after)
    changes = {fact_ref: with_derived.get(fact_ref) for fact_ref in {**old, **new} if new.get(fact_ref) != old.get(fact_ref)}
    changes = _drop_lasting_absences(changes, old, before)

    # What follows from the other facts need not be added.
    added = changes.keys() - old.keys()
    implied = _values_of(derive(stated.without({field for field, _ in added})))
    redundant = {fact_ref for fact_ref in added if implied.get(fact_ref) == changes[fact_ref]}
    return {fact_ref: value for fact_ref, value in changes.items() if fact_ref not in redundant}


def _drop_lasting_absences(
    changes: Mapping[FactRef, FactValue], old: Mapping[FactRef, FactValue], before: Deployment
) -> dict[FactRef, FactValue]:
    """Return the changes without those that only remove a `none`.

    What a single server cannot have stays absent, and no line of its file states that.
    But a `none` that shows a changed topic must go, or it would bring the topic back.
    """
    changed_topics = [field for field, _ in changes if field in TOPICS]
    showing_topics = {field for topic in changed_topics for field in fields_showing(topic, before)}
    kept = {}
    for fact_ref, value in changes.items():
        field, _ = fact_ref
        removes_absence = value is None and old.get(fact_ref) is ABSENT
        if not removes_absence or field in showing_topics:
            kept[fact_ref] = value
    return kept


def reset_reminders(solution: Solution, deployment: Deployment) -> list[str]:
    """Return one reminder per stated field that the plan resets without choosing a new value."""
    after = _values_of(solution.after)
    items_by_field: dict[str, list[str]] = {}
    for field, item in _values_of(deployment.filter_facts(_is_stated)):
        if (field, item) not in after:
            items = items_by_field.setdefault(field, [])
            if item is not None:
                items.append(item)
    reminders = []
    for field, items in items_by_field.items():
        subject = f"{field} of {', '.join(items)}" if items else field
        reminders.append(f"check {subject} afterwards: the planned work resets it")
    return reminders


def _is_stated(field: str, fact: Fact) -> bool:
    return not is_assumed(fact) and not is_derived(field, fact)


def _values_of(deployment: Deployment) -> dict[FactRef, FactValue]:
    values: dict[FactRef, FactValue] = {(field, None): value for field, value in deployment.values.items()}
    for listing in deployment.listings.values():
        for item in listing.items:
            values |= {(field, item.name): value for field, value in item.values.items()}
    return values


def save(rewritten: Rewriting) -> None:
    """Write the new text atomically, keeping the file's encoding and mode, and following a symbolic link."""
    if rewritten.new == rewritten.old:
        return
    if _read(rewritten.path).text != rewritten.old:
        hint = "nothing was written; review the file and run the command again"
        raise SupportableError(f"`{rewritten.path}` has changed since it was read", hint=hint)
    if not os.access(rewritten.path, os.W_OK):
        raise SupportableError(f"`{rewritten.path}` is write-protected", hint="nothing was written; make it writable, or specify a copy")
    save_files([(rewritten.path, rewritten.encoding.encode(rewritten.new))], replace=True, private=False)


def _read(path: Path) -> DecodedText:
    try:
        if path.exists() and not path.is_file():
            raise SupportableError(f"`{path}` is not a file", hint="specify a deployment file")
        return decode_with_encoding(path.read_bytes())
    except OSError as error:
        raise SupportableError(f"`{path}` cannot be read: {reason_of(error)}", hint="specify a deployment file") from None


def _require_valid_file(file: str, text: str) -> None:
    evidence = Evidence(file, text)
    if not deployment_file.READER.recognises(evidence):
        raise DeploymentFileError([ErrorDetail("not a deployment file", Place(file), "start with `deployment: NAME`")])
    deployment_file.read(evidence)
