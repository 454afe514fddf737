"""Renders a letter as text, Markdown, an email or JSON. Its content is escaped so that it never becomes markup or a header."""

import re
from collections.abc import Callable
from email.charset import QP, Charset
from email.header import Header
from email.mime.nonmultipart import MIMENonMultipart
from email.policy import compat32
from email.utils import formataddr
from typing import Any, NamedTuple

from supportable.case.letters.letter_due import DueLetter, LetterChoice
from supportable.case.letters.letter_parts import Letter, Person
from supportable.formatting.words import wrap_letter, wrap_lines
from supportable.report.markdown import prose

WIDTH = 78
_URL = re.compile(r"https?://[!-;=?-~]+")


def as_text(letter: Letter, width: int = WIDTH) -> str:
    """Return the letter and its subject, wrapped to `width` columns. URLs are not broken."""
    return "\n".join([*wrap_lines(f"Subject: {letter.subject}", width, 0, 2), "", *wrap_letter(_body(letter), width), ""])


def _body(letter: Letter) -> str:
    blocks = []
    for part in letter.parts:
        bullet = "- " if part.is_list else ""
        blocks.append("\n".join(bullet + line for line in part.lines))
    return "\n\n".join(blocks) + "\n"


def as_markdown(letter: Letter) -> str:
    """Return the letter as Markdown, in which only the address of the cited document is a link."""
    link = letter.source.address if letter.source and _URL.fullmatch(letter.source.address) else None
    blocks = [f"# {prose(letter.subject)}"]
    for part in letter.parts:
        lines = [f"<{line}>" if line == link else prose(line) for line in part.lines]
        blocks.append("\n".join(f"- {line}" for line in lines) if part.is_list else "  \n".join(lines))
    return "\n\n".join(blocks) + "\n"


def as_mail(letter: Letter) -> str:
    """Return an unsent email. The mail client adds the date and message id."""
    charset = Charset("utf-8")
    charset.header_encoding = charset.body_encoding = QP
    message = MIMENonMultipart("text", "plain")
    message.set_payload(_body(letter), charset)
    for name, person in (("From", letter.sender), ("To", letter.recipient)):
        if person.address:
            message[name] = _mailbox(person, charset, name)
    subject = letter.subject
    message["Subject"] = subject if _needs_no_encoding(subject) else Header(subject, charset, header_name="Subject").encode()
    message["X-Unsent"] = "1"
    return message.as_string(policy=compat32.clone(linesep="\r\n"))


def _needs_no_encoding(text: str) -> bool:
    """Whether text can be put in a header unencoded. Text that looks like an encoded word must itself be encoded."""
    return text.isascii() and "=?" not in text


def _mailbox(person: Person, charset: Charset, header: str) -> str:
    if _needs_no_encoding(person.name):
        return formataddr((person.name, person.address))
    return f"{Header(person.name, charset, header_name=header).encode()}\n <{person.address}>"


def letter_to_json(choice: LetterChoice, letter: Letter | None) -> dict[str, Any]:
    """Return a letter, the others that are due, and what would make one due, as JSON values."""
    return {
        "letter": _letter_as_json(letter) if letter else None,
        "others": [_due_as_json(letter) for letter in choice.others],
        "not_yet": list(choice.not_yet),
    }


def _due_as_json(due: DueLetter) -> dict[str, Any]:
    return {"kind": due.kind, "title": due.title, "component": due.component.plain()}


def _letter_as_json(letter: Letter) -> dict[str, Any]:
    return {
        **_due_as_json(letter.due),
        "finding": letter.due.finding or None,
        "from": letter.sender._asdict(),
        "to": letter.recipient._asdict(),
        "subject": letter.subject,
        "body": _body(letter),
        "words": letter.words,
        "source": letter.source._asdict() if letter.source else None,
    }


class LetterFormat(NamedTuple):
    """An output format for letters: its display name, file extension and media type."""

    name: str
    ending: str
    media: str
    write: Callable[[Letter], str]


LETTER_FORMATS = {
    "text": LetterFormat("text", "txt", "text/plain", as_text),
    "markdown": LetterFormat("Markdown", "md", "text/markdown", as_markdown),
    "eml": LetterFormat("an email draft", "eml", "message/rfc822", as_mail),
}
