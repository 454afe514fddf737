"""The use case of changes to a deployment file: read it, rewrite it, show the difference, save it.

In: the path of a deployment file and changes. Out: its old and new text; the file itself is written by `save` alone. What one would get
wrong: somebody may edit the file while the difference is looked at, so it is compared with what was read before it is written.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import NamedTuple

from supportable.answer.suppose import is_supposed
from supportable.errors import DeploymentFileError, Place, Problem, SupportableError, reason_of
from supportable.evidence.readers import deployment_file
from supportable.evidence.readers.reader import Evidence
from supportable.facts.deployment import Deployment
from supportable.facts.derived import follows
from supportable.facts.fact import Fact, Unknown
from supportable.facts.fields import TOPICS
from supportable.files.save import save_text
from supportable.plan.advice import Advice
from supportable.plan.latitude import OF_A_RELEASE
from supportable.plan.planned import Planned
from supportable.plan.releases import MINOR, SYSTEM
from supportable.plan.rewrite import rewriting
from supportable.plan.rewrite.rewriting import Act, Change
from supportable.plan.rewrite.spelling import forgotten, spelled_out
from supportable.plan.rewrite.topics import with_topic
from supportable.plan.steps import Way
from supportable.plan.supposing import STAND_INS
from supportable.verdict.deciding import FactRef


class Rewriting(NamedTuple):
    """A deployment file as it was read and as it is to be."""

    path: Path
    old: str
    new: str

    def difference(self, colour: bool = False) -> str:
        """Return a unified diff, empty where nothing changes."""
        return rewriting.difference(self.old, self.new, self.path.name, colour)


def applied(planned: Planned, path: Path) -> Rewriting:
    """Return a deployment file with the changes of a plan that has a way, written nowhere."""
    way = planned.plan.ways[0]
    assert planned.advice is not None
    changes = list(dict.fromkeys([*changes_of(way), *settings_of(planned.advice)]))
    return rewrite(path, changes, set_anew(way, planned.plan.deployment))


def rewrite(path: Path, changes: Sequence[Change], gone: Collection[FactRef] = ()) -> Rewriting:
    """Return the file with the changes, written nowhere; raise `DeploymentFileError` with all problems of a file that is not right.

    `gone` are facts that the work sets anew; of these, the updates of the old release are taken out.
    """
    text = _text(path)
    _check(path.name, text)
    over = [slot for slot in gone if slot[0] in OF_A_RELEASE]
    of_fields = [change for change in changes if change.field not in TOPICS]
    new = rewriting.rewritten(spelled_out(text, path.name, of_fields, over), path.name, of_fields)
    for topic, _, value in changes:
        if topic in TOPICS and not isinstance(value, Act):
            new = with_topic(new, path.name, topic, value)
    new = forgotten(new, path.name, over) if over else new
    _check(path.name, new)
    return Rewriting(path, text, new)


def changes_of(way: Way) -> list[Change]:
    """Return what a plan changes, as changes of a file: not what it only counts on, for nobody has seen that yet."""
    done = [step for step in way.steps if step.kind != "look"]
    # Of nodes that nobody named, a file says nothing.
    return [Change(step.field, item, step.values[0]) for step in done for item in (step.items or (None,)) if item not in STAND_INS]


def settings_of(advice: Advice) -> list[Change]:
    """Return the settings that are made with a new system, and the minor release of one that stays, as changes of a file."""
    steps = [done for phase in advice.phases for done in phase.steps]
    made = [(setting.field, setting.value, done.step.items) for done in steps for setting in done.settings]
    stays = all(done.step.field != SYSTEM for done in steps)
    updates = [(MINOR, done.step.values[0], done.step.items) for done in steps if stays and done.step.field == MINOR]
    return [Change(field, node, value) for field, value, nodes in (*made, *updates) for node in nodes if node not in STAND_INS]


def set_anew(way: Way, deployment: Deployment) -> list[FactRef]:
    """Return the facts that somebody gave and that the work of a plan sets anew without a value."""
    after = _facts_of(way.after)
    return [
        slot
        for slot, fact in _facts_of(deployment).items()
        if not isinstance(fact, Unknown) and isinstance(after.get(slot), Unknown) and not is_supposed(fact) and not follows(slot[0], fact)
    ]


def to_be_looked_at(way: Way, deployment: Deployment) -> list[str]:
    """Return, a line each, the facts that the work of a plan sets anew without a value: what the file says of them may be over."""
    found: dict[str, list[str]] = {}
    for field, item in set_anew(way, deployment):
        found.setdefault(field, []).extend([item] if item is not None else [])
    return [
        f"check {field}{' of ' + ', '.join(items) if items else ''} afterwards: the planned work resets it"
        for field, items in found.items()
    ]


def _facts_of(deployment: Deployment) -> dict[FactRef, Fact]:
    items = (one for listing in deployment.listings.values() for one in listing.items)
    whole: dict[FactRef, Fact] = {(field, None): fact for field, fact in deployment.facts.items()}
    return whole | {(field, one.name): fact for one in items for field, fact in one.facts.items()}


def save(made: Rewriting) -> None:
    """Write the new text whole or not at all, with the file's mode; behind a link, into the file that it leads to."""
    if made.new == made.old:
        return
    # The file is named as the user named it, but for a link, which would be lost.
    target = made.path.resolve() if made.path.is_symlink() else made.path
    if _text(made.path) != made.old:
        raise SupportableError(
            f"`{made.path}` has changed since it was read", None, "nothing was written; review the file and run the command again"
        )
    if not os.access(target, os.W_OK):
        raise SupportableError(f"`{made.path}` is write-protected", None, "nothing was written; make it writable, or specify a copy")
    save_text(target, made.new, target.stat())


def _text(path: Path) -> str:
    try:
        if path.exists() and not path.is_file():
            raise SupportableError(f"`{path}` is not a file", None, "specify a deployment file")
        return path.read_bytes().decode()
    except OSError as error:
        raise SupportableError(f"`{path}` cannot be read: {reason_of(error)}", None, "specify a deployment file") from None
    except UnicodeDecodeError as error:
        raise DeploymentFileError(
            [Problem(f"not UTF-8 text at byte {error.start}", Place(path.name), "save the file as UTF-8 text")]
        ) from None


def _check(file: str, text: str) -> None:
    evidence = Evidence(file, text.encode())
    if not deployment_file.recognises(evidence):
        raise DeploymentFileError([Problem("not a deployment file", Place(file), "start with `deployment: NAME`")])
    deployment_file.read(evidence)
