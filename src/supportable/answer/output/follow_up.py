"""Tells the user how to go on after an answer: how to reply to a question or confirm an assumption, and how to get a plan."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from supportable.answer.parts import Assumption
from supportable.facts.fact import Absence, Value
from supportable.formatting.words import joined

_SUBJECTS_MAX = 3


class OpenPoint(NamedTuple):
    """A question or an assumption that the user can settle: its fields, with the assumption made for them or the `value` to state."""

    fields: tuple[str, ...]
    assumption: Assumption | None = None
    value: str = ""
    further: tuple[tuple[str, Value | Absence], ...] = ()
    """The facts to state together with `value`."""
    how: str = ""
    """How to find out."""


class InputAddition(NamedTuple):
    """Words or a line that the user should add to the input.

    With `is_example`, the user puts in their own value. `place` is set if it does not go where the other additions do.
    """

    text: str
    is_example: bool = False
    place: str = ""
    replaces: str = ""
    """The key or the words that are already there, and get `text` as their new value."""
    subject: str = ""
    """What the reader's own value is, such as "operating system"."""
    has_placeholder: bool = False
    """Whether `text` has a word such as `N` for that value, because no example is known to fit."""
    is_command: bool = False
    """Whether `text` is a command, whose output is to be added to the evidence."""


class FollowUp(NamedTuple):
    """How replies are given for one kind of input, such as a typed question or a deployment file."""

    find_additions: Callable[[OpenPoint], Sequence[InputAddition]] = lambda _: ()
    """Returns what to add to the input to settle a point."""
    place: str = ""
    """Where to add it, as in "to your question"."""
    plan: str = ""
    """The whole command that makes a plan."""
    advise_on_unread: Callable[[Sequence[str]], Sequence[str]] = lambda _: ()
    """Gives the sentences on what to do with these unrecognised words, and with features that no rule covers."""
    ask_again: Callable[[Sequence[InputAddition]], str] | None = None
    """Gives the whole command with some additions."""
    ask_without: str = ""
    """The whole command that asks without the unread words."""

    def list_additions(self, points: Sequence[OpenPoint]) -> list[InputAddition]:
        """Return what to add for some points, each once."""
        return list(dict.fromkeys(addition for point in points for addition in self.find_additions(point)))

    def instruct(self, additions: Sequence[InputAddition]) -> str:
        """Say what to add and where.

        >>> FollowUp(place="to a.yaml").instruct([InputAddition("x: 1"), InputAddition("y: 2", place="under b"), InputAddition("z: 3")])
        'add `x: 1` and `z: 3` to a.yaml, and add `y: 2` under b'
        """
        by_place: dict[str, list[str]] = {}
        changes = []
        for addition in additions:
            if addition.replaces:
                changes.append(f"change `{addition.replaces}` to `{addition.text}`")
            else:
                by_place.setdefault(addition.place or self.place, []).append(f"`{addition.text}`")
        add_instructions = [f"add {joined(texts)} {place}" for place, texts in by_place.items()]
        return ", and ".join([*add_instructions, *changes])

    def describe_reply(self, additions: Sequence[InputAddition]) -> str:
        """Say how to reply; empty without additions.

        >>> FollowUp(place="to a.yaml").describe_reply([InputAddition("x: 1", is_example=True, subject="edition")])
        'Add your edition, such as `x: 1`, to a.yaml.'
        """
        if commands := [addition for addition in additions if addition.is_command]:
            lines = self.describe_reply([addition for addition in additions if not addition.is_command])
            return f"Run {_quote(commands)}, and add the output to the evidence. {lines}".rstrip()
        examples = [addition for addition in additions if addition.is_example]
        confirmed = [addition for addition in additions if not addition.is_example]
        if not examples:
            return f"Once confirmed, {self.instruct(confirmed)}." if confirmed else ""
        subjects = _name_subjects(examples)
        if any(addition.place or addition.replaces for addition in additions):
            sentences = [f"State your {subjects}: for example, {self.instruct(examples)}."]
            sentences.append(self.describe_reply(confirmed))
            return " ".join(filter(None, sentences))
        lead_in = "in the form" if any(addition.has_placeholder for addition in examples) else "such as"
        sentence = f"Add your {subjects}, {lead_in} {_quote(examples)}, {self.place}."
        return f"{sentence} Once confirmed, also add {_quote(confirmed)}." if confirmed else sentence


def _quote(additions: Sequence[InputAddition]) -> str:
    return joined([f"`{addition.text}`" for addition in additions])


def introduce_command(additions: Sequence[InputAddition]) -> str:
    """Return the words above the command that asks again."""
    opening = "Ask again" if all(addition.is_example for addition in additions) else "Once confirmed, ask again"
    subjects = _name_subjects(additions)
    return f"{opening} and state the {subjects.removeprefix('own ')}, as in:" if subjects else f"{opening}:"


def _name_subjects(additions: Sequence[InputAddition]) -> str:
    """Return which values the reader must supply; empty if none is an example."""
    subjects = [addition.subject for addition in additions if addition.is_example]
    if all(subjects) and len(subjects) <= _SUBJECTS_MAX:
        return joined(list(dict.fromkeys(subjects)))
    return "own answer" if len(subjects) == 1 else "own answers"


NO_FOLLOW_UP = FollowUp()
"""For pages and tools, which have their own forms for replies and plans."""
