"""Turns the next step of a support case into buttons.

A case states the ways to go on as command lines, of the form `supportable case VERB CASE ...`. Each becomes a button: one with the verb
`packet` leads to the hand-over page, and most others to the form for the entry that the command would record.
"""

import shlex
from typing import NamedTuple

from supportable.case.duties.actions import act_words
from supportable.case.letters.letter_due import LETTER_TITLES, letters_due
from supportable.case.log.case_file import CaseFile
from supportable.case.log.next_step import StepOption
from supportable.serve.use_cases.entries import ENTRY_FORMS
from supportable.serve.views.case_form import find_entry
from supportable.serve.web.calls import address


class Button(NamedTuple):
    """A link to `address`, or a button that records `grounds` (why a product is suspected) at once."""

    label: str
    address: str = ""
    grounds: str = ""


class ButtonRow(NamedTuple):
    """The buttons for one way in which a step can go."""

    words: str
    buttons: list[Button]


def list_step_buttons(case: CaseFile) -> list[ButtonRow]:
    """Return the buttons of the next step. A single command needs none, because its form is open."""
    step = case.next_step()
    if step is None or len(step.options) < 2:
        return []
    rows: list[ButtonRow] = []
    for option in step.options:
        # An option without words of its own joins the row before it.
        if option.words or not rows:
            rows.append(ButtonRow(option.words, []))
        rows[-1].buttons.append(_make_button(option, case))
    return rows


def _make_button(option: StepOption, case: CaseFile) -> Button:
    _program, _group, verb, _case_id, *rest = shlex.split(option.command)
    # A case can be about several third-party products (components). The command then says which one it means.
    component = ""
    if "--component" in rest:
        place = rest.index("--component")
        component, rest = rest[place + 1], rest[:place]
        case = case.view_for(component)
    match [verb, *rest]:
        case ["record", "grounds", *grounds]:
            return Button("Record", grounds=" ".join(grounds))
        case ["letter", "--kind", kind]:
            return Button(f"Write the {_name_letter(kind, case)}", address("cases", case.id, "letter", kind=kind, component=component))
        case ["packet", *_]:
            return Button("Get the packet", address("cases", case.id, "hand-over", component=component))
    entry = find_entry(option.command, case)
    what = act_words(entry["act"], case.component) if "act" in entry else ENTRY_FORMS[entry["kind"]].title.lower()
    return Button(f"Record: {what}", address("cases", case.id, component=component, **entry) + "#entry")


def _name_letter(kind: str, case: CaseFile) -> str:
    """Return the title of the letter that a kind gives now. Where a removal may only be suggested, it is no request."""
    for due in letters_due(case, kind):
        if (due.kind, due.component) == (kind, case.component):
            return due.title
    return case.component.fill(LETTER_TITLES[kind])
