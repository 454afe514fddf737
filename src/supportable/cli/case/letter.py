"""The `supportable case` commands that write letters and ticket fields for a case, the log of one support issue. Nothing is sent.

`case letter CASE` prints the letter that is *due*: the one that the log calls for, such as an objection to a demand of support. Reminders
of what to record go to standard error, and the exit code is 10 if no letter is due. `case ticket CASE --for SYSTEM` prints JSON.
"""

import argparse
import json
from collections.abc import Iterator, Mapping
from pathlib import Path

from supportable.case.duties.actions import PROVIDER, word_for
from supportable.case.duties.components import find_version, list_version_fields
from supportable.case.entries import normalise_choice
from supportable.case.letters.customer_occasions import ENGAGE
from supportable.case.letters.letter_due import LETTER_KINDS, OBJECTION, DueLetter, LetterChoice, choose_letter
from supportable.case.log.case_file import CaseFile
from supportable.case.log.proposals import propose_effort
from supportable.case.output import ticket_fields
from supportable.case.output.text import trial_hint
from supportable.cli.case.shared import read_case, remind_of_issue, store_arguments
from supportable.cli.terminal import MET, NOT_MET, Command, print_note, print_report, width
from supportable.errors import require_choice
from supportable.files.save import check_output_paths, save_files
from supportable.formatting.words import printable, wrap_lines


def commands() -> Mapping[str, Command]:
    """Return these commands of `case`."""
    return {
        "letter": Command("write the letter that is due: an objection, a referral or a request", _letter_arguments, _letter),
        "ticket": Command("print a case as fields for a ticket system", _ticket_arguments, _ticket),
    }


_FORMAT_BY_SUFFIX = {".md": "markdown", ".eml": "eml", ".json": "json"}


def _letter_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("case", metavar="CASE", help="the id of a case")
    parser.add_argument(
        "--kind", metavar="KIND", type=normalise_choice, default="", help=f"which letter: {', '.join(LETTER_KINDS)} (default: the latest)"
    )
    parser.add_argument("--component", metavar="NAME", default="", help="the third-party component that the letter is about")
    parser.add_argument("--to", metavar="PERSON", default="", help="the recipient: `Name <address>`, or only one of the two")
    parser.add_argument("--from", dest="sender", metavar="PERSON", default="", help="the sender, in the same format")
    parser.add_argument("-o", "--output", metavar="FILE", help=f"write it to FILE; {', '.join(_FORMAT_BY_SUFFIX)} select the format")
    parser.add_argument("--force", action="store_true", help="overwrite an existing file")
    store_arguments(parser, ("text", *_FORMAT_BY_SUFFIX.values()))
    parser.set_defaults(format="")


def _letter(options: argparse.Namespace) -> int:
    # The mail package takes long to load, and other commands of `case` do not need it.
    from supportable.case.letters import letter_forms
    from supportable.case.letters.letter import write_letter
    from supportable.case.letters.letter_parts import person_from

    output = Path(options.output) if options.output else None
    ending = output.suffix.lower() if output else ""
    options.format = options.format or _FORMAT_BY_SUFFIX.get(ending, "text")
    if options.kind:
        require_choice(options.kind, LETTER_KINDS, "kind of letter")
    sender, recipient = person_from(options.sender), person_from(options.to)
    check_output_paths([output] if output else [], options.force)
    case = read_case(options)
    choice = choose_letter(case, options.kind, options.component)
    letter = write_letter(case, choice.due, sender, recipient) if choice.due else None
    if options.format == "json":
        text = json.dumps(letter_forms.letter_to_json(choice, letter), indent=2, ensure_ascii=False) + "\n"
    else:
        text = letter_forms.LETTER_FORMATS[options.format].write(letter) if letter else ""
    if output and letter:
        save_files([(output, text.encode())], options.force)
        text = f"{case.id}: the {letter.due.title} was saved to {output}; nothing was sent\n"
    print_report(text)
    if options.format != "json":
        remarks = _explain_no_letter(case, choice, options.kind) if choice.due is None else _list_reminders(case, choice.due)
        for line in remarks:
            print_note(line)
    return MET if letter else NOT_MET


def _explain_no_letter(case: CaseFile, choice: LetterChoice, kind: str) -> Iterator[str]:
    """Say what would make the letter due, and which other letters are due."""
    if not choice.others:
        yield f"{case.id}: no letter is due."
    else:
        yield f"{case.id}: {'that letter is not due' if kind else 'choose a letter with `--kind`'}."
    for sentence in choice.not_yet:
        yield from wrap_lines(sentence, width(), 2, 4)
    if case.ledger.state.is_open:
        yield f"Run `{case.command('next')}` to see what to record."
    for other in choice.others:
        component_option = f" --component {other.component.id}" if len(case.components) > 1 else ""
        yield f"Due: the {other.title} (--kind {other.kind}{component_option})"


def _list_reminders(case: CaseFile, due: DueLetter) -> Iterator[str]:
    """Say what to record in the case before or after the letter is sent."""
    if due.is_unrecorded_demand:
        record = case.view_for(due.component).component_command("act", PROVIDER, word_for(PROVIDER, due.act, due.component))
        yield f"Once it is sent, record it: {record}"
    if due.kind == OBJECTION:
        component_case = case.view_for(due.component)
        step = component_case.next_step()
        if step and step.asks_for_grounds:
            yield f"Before you send it, record whether support gave a ground: {component_case.component_command('next')}"
    if due.kind == ENGAGE:
        if not find_version(case.deployment, due.component):
            fields = list_version_fields(due.component)
            remedy = case.command("evidence", f"{fields[0]}=VERSION") if fields else "add it to the letter"
            yield printable(f"The version of {due.component.name} is not recorded: {remedy}")
        if not case.ledger.efforts:
            yield f"To list what was tried: {case.command(*propose_effort('').command)}"
    if due.asks_about_test(case):
        advice, command = trial_hint(case)
        yield from wrap_lines(f"When support answers: {advice}", width(), 0, 2)
        yield command
    yield from remind_of_issue(case)
    if not case.ledger.about.ticket:
        yield f"The case has no ticket number yet: {case.command('record', 'ticket', 'NUMBER')}"


def _ticket_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("case", metavar="CASE", help="the id of a case")
    parser.add_argument(
        "--for", dest="system", metavar="SYSTEM", type=normalise_choice, required=True, help=f"{', '.join(ticket_fields.TICKET_SYSTEMS)}"
    )
    for system in ticket_fields.TICKET_SYSTEMS.values():
        for name, what in system.needs.items():
            parser.add_argument(_option_name(name), metavar="TEXT", default="", help=f"for {system.name}: {what}")
    store_arguments(parser, ("json",))
    parser.set_defaults(format="json")


def _ticket(options: argparse.Namespace) -> int:
    require_choice(options.system, tuple(ticket_fields.TICKET_SYSTEMS), "ticket system")
    case = read_case(options)
    print_report(ticket_fields.render_ticket(case, options.system, vars(options)))
    system = ticket_fields.TICKET_SYSTEMS[options.system]
    missing_options = [f"{what} (`{_option_name(name)}`)" for name, what in system.needs.items() if not getattr(options, name)]
    if missing_options:
        print_note(f"{system.name} also needs {' and '.join(missing_options)}")
    return MET


def _option_name(name: str) -> str:
    return f"--{name.replace('_', '-')}"
