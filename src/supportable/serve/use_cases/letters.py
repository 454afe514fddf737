"""Writes the letter that is due in a support case, for the case's page and for the API, and offers it as a download.

`supportable.case.letters` decides which letters are due, and has their wording. This module only passes the request's inputs on.
"""

from starlette.responses import Response

from supportable.case.letters.letter import write_letter
from supportable.case.letters.letter_due import LETTER_KINDS, LetterChoice, choose_letter
from supportable.case.letters.letter_forms import LETTER_FORMATS
from supportable.case.letters.letter_parts import Letter, person_from
from supportable.case.log.case_file import CaseFile
from supportable.serve.refusals import Refusal
from supportable.serve.use_cases.entries import COMPONENT
from supportable.serve.web.calls import Call, download
from supportable.serve.web.inputs import Input, label_choices

PEOPLE = (
    Input("to", "To", help="A name, an email address, or both: `Name <address>`."),
    Input("from", "From", help="The sender, in the same format."),
)
INPUTS = (
    Input("kind", "Letter", choices=label_choices(LETTER_KINDS), help="Leave it empty for the latest letter that is due."),
    COMPONENT,
    *PEOPLE,
    Input("format", "Download format", choices={key: form.name for key, form in LETTER_FORMATS.items()}),
)


def letter_of(call: Call, case: CaseFile) -> tuple[LetterChoice, Letter | None]:
    """Return the letters that are due, and the requested one. After an invalid form, the letter is returned without names."""
    kind, component, sender, recipient = (call.given.get(name, "") for name in ("kind", "component", "from", "to"))
    choice = choose_letter(case, kind, component)
    if not choice.due:
        return choice, None
    return choice, write_letter(case, choice.due, person_from(sender), person_from(recipient))


def as_file(case: CaseFile, choice: LetterChoice, letter: Letter | None, form: str) -> Response:
    """Return a letter as a download."""
    if letter is None:
        raise Refusal(409, "no such letter is due", " ".join(choice.not_yet))
    file_format = LETTER_FORMATS[form]
    reply = download(file_format.write(letter), f"{case.id}-{letter.due.kind}.{file_format.ending}")
    reply.headers["content-type"] = file_format.media + ("; charset=utf-8" if file_format.media.startswith("text/") else "")
    return reply
