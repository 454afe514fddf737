"""Splits Markdown, AsciiDoc, reStructuredText, DocBook or plain text into paragraphs that do not depend on its layout.

Two revisions of a vendor's document are compared by these paragraphs, so that new wrapping or markup is no change.

>>> [(paragraph.form.name, paragraph.text) for paragraph in paragraphs("# Disks\\nNFS is **not**\\nsupported.\\n\\n<li>iSCSI</li>")]
[('HEADING', 'Disks'), ('PROSE', 'NFS is not supported.'), ('LIST_ITEM', 'iSCSI')]

The steps are: make code listings plain text; rewrite XML and HTML as Markdown (`_without_tags`); group the lines into paragraphs
(`_blocks`); and drop emphasis and the targets of links.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto
from html import unescape
from typing import NamedTuple
from unicodedata import normalize

from supportable.authoring.importing.life_cycle_history import FRONT_MATTER, read_dated_cycles


class Form(Enum):
    """What a paragraph is. A release is an entry in a product file of endoflife.date."""

    PROSE = auto()
    HEADING = auto()
    LIST_ITEM = auto()
    ROW = auto()
    RELEASE = auto()


class Paragraph(NamedTuple):
    """A paragraph, list item, heading or table row, with the normalised words in which quotations are searched."""

    text: str
    words: str
    form: Form

    @property
    def is_row(self) -> bool:
        return self.form in (Form.ROW, Form.RELEASE)


# XML and HTML
_INLINE = (
    "a|abbrev|acronym|b|citetitle|code|command|constant|em|emphasis|envar|filename|guimenu|i|link|literal|option|package|parameter|phrase|"
    "productname|quote|replaceable|span|strong|sub|sup|systemitem|varname|xref"
)
_ATTRIBUTES = r"(?:\s[^<>]*)?"
_COMMENT = re.compile(r"<!--(?:(?!<!--).)*?-->", re.S)
_METADATA = re.compile(rf"<(meta|revhistory|remark){_ATTRIBUTES}(?<!/)>(?:(?!<\1[\s>]).)*?</\1>", re.S)
_LINE_BREAK_TAG = re.compile(r"</?br\s*/?>", re.I)
_INLINE_TAG = re.compile(rf"</?(?:{_INLINE}){_ATTRIBUTES}/?>")
_CELL_TAG = re.compile(rf"<(?:entry|td|th){_ATTRIBUTES}/?>")
_ROW_ELEMENT = re.compile(rf"<(row|tr){_ATTRIBUTES}>((?:(?!<\1[\s>]).)*?)</\1>", re.S)
_HEADING_ELEMENT = re.compile(rf"<(?:title|h[1-6]){_ATTRIBUTES}>([^<]*)")
_ITEM_TAG = re.compile(rf"<(?:listitem|li|term|member){_ATTRIBUTES}>\s*(?:<(?:para|p){_ATTRIBUTES}>\s*)?")
_TAG = re.compile(r"(?<!\\)<[/?]?(?![A-Z]+[a-z])[A-Za-z][^<>]*>")
"""A tag, but not a placeholder such as <ServerName>."""
_DECLARATION = re.compile(r"""<!ENTITY\s+([\w.-]+)\s+(["'])((?:(?!\2).)*)\2\s*>""", re.S)
"""A document's own entity: `<!ENTITY ha "High Availability">`."""
_ENTITY = re.compile(r"&(#?[\w.-]{1,60});")
_EXPANDED_MAX = 10_000_000
"""Entities are not written out if that would add this many characters."""

# Markdown, AsciiDoc and reStructuredText
_ROW_LINE = re.compile(r"^[ \t]*\|.*", re.M)
_DIRECTIVE = re.compile(r"^(?://.*|\[\[[^]\n]*\]\]|\[(?:source|\w+=)[^]\n]*\]|\+|(?:image|ifn?def|endif)::.*|\{%[^%\n]*%\})$", re.M)
"""A line of AsciiDoc or of a template that readers do not see."""
_LISTING = re.compile(r"^[ \t]*```[^`\n]*\n((?:(?!```).)*?)^[ \t]*```$", re.M | re.S)
_ASCIIDOC_LISTING = re.compile(r"(?<!^\w{4}\n)^----\n(.*?)^----$", re.M | re.S)
"""Below a word of four letters, four dashes underline a heading."""
_LISTING_MARK = re.compile(r"^[ \t#|=-]+", re.M)
_ALERT = re.compile(r"\[!(NOTE|TIP|IMPORTANT|CAUTION|WARNING)\]", re.I)
_QUOTE_MARK = re.compile(r"^[ \t]*(?:>(?!=) ?)+", re.M)
_HEADING_MARK = re.compile(r"(?:#{1,6}|={1,6}) +")
_ITEM_MARK = re.compile(r"(?:[-+•]|\*+|\.+|(?P<number>\d{1,2})[.)]) +")
_UNDERLINE = re.compile(r"[-=~^+|: ]{3,}")
"""The line below a heading, `=====`, or below the first row of a table, `| --- | --- |`."""
_LINK = re.compile(r"\]\([^()\s]*(?:\([^()]*\)[^()\s]*)*\)")
"""The target of a link, from the closing bracket on: `](https://x.example/y)`."""
_EMPHASIS = re.compile(r"\*\*|`")
_WORD = re.compile(r"[a-z0-9]+")
_DATA_SUFFIXES = (".json", ".yaml", ".yml", ".csv", ".py", ".ps1", ".sh")


def words_of(text: str) -> str:
    """Return the words of a text, by which copies of it are compared.

    >>> words_of("Microsoft **doesn't** support [this](https://x.example/y).")
    'microsoft doesn t support this'
    """
    return " ".join(_WORD.findall(_LINK.sub("]", text).casefold()))


def paragraphs(text: str, name: str = "") -> list[Paragraph]:
    """Return the paragraphs of a text, without front matter, comments and markup.

    Life-cycle dates are in the front matter, so each release there becomes a row. So does each line of a file whose `name` shows data
    or code, since a value can state a rule without a word on support.
    """
    text = normalize("NFC", text).replace("\r\n", "\n").replace("\r", "\n")
    text = "\n".join(line.rstrip() for line in text.split("\n"))
    if name.casefold().endswith(_DATA_SUFFIXES):
        blocks = [(Form.ROW, [line]) for line in text.splitlines()]
    else:
        # In a listing, a prompt is no heading, and the output of a command is no table of the vendor's.
        listing = _ASCIIDOC_LISTING if name.endswith(".adoc") else _LISTING
        body = listing.sub(lambda code: f"\n{_LISTING_MARK.sub('', code[1])}\n", FRONT_MATTER.sub("", text))
        blocks = list(_blocks(_without_tags(body)))
    all_paragraphs = _release_rows(text)
    for form, lines in blocks:
        plain_text = " ".join(_EMPHASIS.sub("", _LINK.sub("]", " ".join(lines))).split())
        if any(character.isalnum() for character in plain_text):
            all_paragraphs.append(Paragraph(plain_text, words_of(" ".join(lines)), form))
    return all_paragraphs


def _without_tags(text: str) -> str:
    """Return a text with the rows, headings and list items of XML written as in Markdown."""
    text = _with_entities(_METADATA.sub("", _COMMENT.sub("", text)))
    text = _INLINE_TAG.sub("", _LINE_BREAK_TAG.sub(" ", text))
    text = _ROW_ELEMENT.sub(lambda row: _own_line(_CELL_TAG.sub(" | ", row[2])), text)
    text = _ROW_LINE.sub(lambda row: _TAG.sub(" ", row[0]), text)
    text = _HEADING_ELEMENT.sub(lambda heading: _own_line(f"# {heading[1]}"), text)
    text = _TAG.sub("\n\n", _ITEM_TAG.sub("\n\n- ", text))
    text = _DIRECTIVE.sub("", _QUOTE_MARK.sub("", text))
    text = _ALERT.sub(lambda alert: _own_line(alert[1]), text)
    return _ENTITY.sub(_entity_character, text)


def _own_line(text: str) -> str:
    return f"\n\n{' '.join(text.split())}\n\n"


def _entity_character(entity: re.Match[str]) -> str:
    """Return the character that an entity stands for. A document's own entity stays, even if it begins like a standard one."""
    character = unescape(entity[0])
    return character if len(character) == 1 else entity[0]


def _blocks(text: str) -> Iterator[tuple[Form, list[str]]]:
    """Yield the form and the lines of each paragraph, without the marks of headings and lists. Some have no lines.

    `form` and `lines` are the paragraph so far. It ends at an empty line, an underline or a line with a mark; a heading ends with its line.
    `in_table` holds below a table's underline while the lines have a `|`, because a row need not begin with one.
    """
    form, in_table = Form.PROSE, False
    lines: list[str] = []
    for line in map(str.strip, [*text.split("\n"), ""]):
        if _UNDERLINE.fullmatch(line):
            in_table = "|" in line
            if form is Form.PROSE and len(lines) == 1:
                form = Form.ROW if in_table else Form.HEADING
            yield form, lines
            form, lines = Form.PROSE, []
            continue
        in_table = in_table and "|" in line
        if in_table:
            line_form, rest = Form.ROW, line
        else:
            line_form, rest = _split_mark(line, in_prose=form is Form.PROSE and bool(lines))
        if not line or line_form is not Form.PROSE or form is Form.HEADING:
            yield form, lines
            form, lines = line_form, []
        if rest:
            lines.append(rest)


def _split_mark(line: str, *, in_prose: bool) -> tuple[Form, str]:
    """Return the form that a line begins, and the line without its mark."""
    if line.startswith("|"):
        return Form.ROW, line
    if heading := _HEADING_MARK.match(line):
        return Form.HEADING, line[heading.end() :]
    item = _ITEM_MARK.match(line)
    # In running text, "16. " is the end of a wrapped sentence.
    if item and not (in_prose and item["number"] not in (None, "1")):
        return Form.LIST_ITEM, line[item.end() :]
    return Form.PROSE, line


def _with_entities(text: str) -> str:
    """Return XML with the entities that it declares written out, three levels deep, and without the declarations.

    >>> _with_entities('<!ENTITY ha "High Availability">SLE &ha;, &other;')
    'SLE High Availability, &other;'
    """
    declared = {name: value for name, _, value in _DECLARATION.findall(text)}
    text = _DECLARATION.sub("", text)
    for _ in range(3 if declared else 0):
        growth = sum(len(declared.get(name, "")) for name in _ENTITY.findall(text))
        if growth < _EXPANDED_MAX:
            text = _ENTITY.sub(lambda entity: declared.get(entity[1], entity[0]), text)
    return text


def _release_rows(text: str) -> list[Paragraph]:
    """Return the releases of a product file of endoflife.date as rows, in an order that does not depend on the file's."""
    rows = []
    for entry in read_dated_cycles(text):
        days = ", ".join(f"{key} {day}" for key, day in sorted(entry.days.items()))
        rows.append(f"release {entry.cycle}: {days}")
    return [Paragraph(row, words_of(row), Form.RELEASE) for row in sorted(rows)]
