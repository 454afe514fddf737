"""Cuts an output from what only stands beside it: a person's sentences, and paragraphs in another format.

"Here is our cluster:", the lines of `pcs status` and "Is this supported?" become three spans: words, output, words. The steps:

1. Cut the text into paragraphs: at empty lines, at sentences, and where another output may begin (`_find_paragraphs`).
2. Ask which reader, the parser of one format, recognises each paragraph (`split`).
3. Begin a new output where the reader changes (`_find_outputs`).
4. Cut the sentences and the unknown text off both ends of each output (`_trim`).
"""

import re
from collections.abc import Callable, Iterator
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from supportable.evidence.pasted.output_starts import output_starts
from supportable.evidence.pasted.unwrapping import PASTED_CHARS_MAX, find_document_end, unwrap_text
from supportable.evidence.readers.formats import HEADINGS, PARAGRAPH_READERS, POSSIBLE_FIRST_LINES, POSSIBLE_FIRST_ROWS, SENTENCE_READERS
from supportable.evidence.readers.reader import Evidence, Reader

_PARAGRAPHS_MAX = 200
_TITLES_MAX = 4
_PACKAGE_ENDINGS = (".x86_64", ".noarch", ".aarch64", ".ppc64le", ".s390x", " is not installed")
# What programs print and people rarely type.
_OUTPUT_LAYOUT = re.compile(
    r"^[\s*+-]+\S.*[(\[]"  # `  * Online: [ n1 n2 ]`
    r"|\t|\S   |\w  \w"  # A tab, or aligned columns.
    r"|[={}<>\\]"
    r"|\.\.\.|…"
)
_FIRST_WORDS = frozenset(("i", "we", "please", "thanks", "thank", "regards", "cheers", "hi", "hello", "dear"))
_PERSONAL_WORDS = _FIRST_WORDS | {"our", "my", "you", "here", "this", "these", "gives", "shows", "output"}
_OMISSION_WORDS = frozenset(
    ("omitted", "snip", "snipped", "truncated", "shortened", "excerpt", "etc", "alike", "rest", "partial", "others")
)
_FAILURE_WORDS = frozenset(("error", "failed", "denied", "unable", "cannot", "could", "closed"))

FindReader = Callable[[Evidence], Reader | None]


class Content(Enum):
    """What a part of a text is."""

    OUTPUT = auto()
    BEGINNING = auto()
    """An output that may go on in the unknown text below it."""
    WORDS = auto()


class Span(NamedTuple):
    """The lines from `start` up to `end`, counted from 0."""

    start: int
    end: int
    content: Content = Content.OUTPUT


def is_sentence(line: str, *, stands_apart: bool = True) -> bool:
    """Return whether a line reads like a person's, and does not say that output is missing.

    A line `stands_apart` unless it directly follows a line of output, where more proof is needed.

    >>> [is_sentence(line) for line in ("Is this supported?", "Here it is:", "Node List:", "Other nodes omitted.")]
    [True, True, False, False]
    """
    if not line[:1].isalpha():
        return False
    words = [word.strip(".,:;!?()") for word in line.lower().split()]
    has_full_stop = line.endswith(("?", "!")) or (line.endswith(".") and len(words) > 2)
    # `Name: our cluster` is a setting.
    is_personal = not _PERSONAL_WORDS.isdisjoint(words) and ": " not in line
    if not (stands_apart or line.endswith((":", ","))):
        # A row of a table may have a name such as "My group".
        is_personal = is_personal and words[0] in _FIRST_WORDS
    introduces = stands_apart and line.endswith(":") and "the" in words
    if not (has_full_stop or is_personal or introduces) or _OUTPUT_LAYOUT.search(line):
        return False
    may_be_a_message = ": " in line or not _FAILURE_WORDS.isdisjoint(words)
    return _OMISSION_WORDS.isdisjoint(words) and (stands_apart or not may_be_a_message)


def _is_package(line: str) -> bool:
    # The release of a kernel ends in the same way.
    return line.endswith(_PACKAGE_ENDINGS) and line[0].isalpha() and ": " not in line


def find_spans(evidence: Evidence, find_reader: FindReader) -> list[Span]:
    """Return the parts of a text, or nothing if it has only one."""
    if len(evidence.text) > PASTED_CHARS_MAX or "\0" in evidence.head:
        return []
    spans = list(_ParagraphSplitter(evidence, find_reader).split())
    return spans if len(spans) > 1 else []


def is_words(evidence: Evidence) -> bool:
    """Return whether a text begins with a sentence, and has no output."""
    return _ParagraphSplitter(evidence, lambda _: None).is_words()


class _ParagraphSplitter:
    """A text with its paragraphs. A sentence is a paragraph by itself, and so is an XML or JSON document.

    A paragraph is known by the number of its first line, counted from 0. `_starts` has all of them, `_sentences` those that a person
    wrote, and `_openings` the typical first lines of outputs.
    """

    def __init__(self, evidence: Evidence, find_reader: FindReader) -> None:
        self._name, self._find_reader = evidence.name, find_reader
        self._lines = evidence.text.split("\n")
        self._stripped_lines = [line.rstrip() for line in self._lines]
        self._sentences: set[int] = set()
        self._openings = output_starts(evidence.text, known=False)
        self._starts = self._find_paragraphs()
        self._first_output = next((start for start in self._starts if start not in self._sentences), 0)

    def _find_paragraphs(self) -> list[int]:
        starts: list[int] = []
        in_paragraph, document_end = False, 0
        for index, text in enumerate(self._stripped_lines):
            follows_opening = bool(starts) and starts[-1] in self._openings
            if index < document_end or not text or len(starts) > _PARAGRAPHS_MAX:
                in_paragraph = False
            elif follows_opening and text.lstrip() in HEADINGS and index not in self._openings:
                # The heading of a section continues its output, also below an empty line.
                in_paragraph = True
            elif is_sentence(text, stands_apart=not in_paragraph):
                self._sentences.add(index)
                starts.append(index)
                in_paragraph = False
            elif not in_paragraph or index in self._openings or self._may_begin(index):
                starts.append(index)
                document_end = index + find_document_end("\n".join(self._lines[index:]))
                in_paragraph = document_end == index
        return starts

    def _may_begin(self, index: int) -> bool:
        """Return whether an output may begin directly below another."""
        above, text = self._stripped_lines[index - 1 : index + 1]
        below = "".join(self._stripped_lines[index + 1 : index + 2])
        # A second line of dashes closes a table.
        further_above = self._stripped_lines[max(index - 20, 0) : index - 1]
        is_below_titles = above.startswith("--") and not any(line.startswith("--") for line in further_above)
        # Each of these may be the first line of an output, unless the line above shows that the same output goes on.
        if text.startswith(POSSIBLE_FIRST_LINES):
            return text[:4] != above[:4] and not is_below_titles
        if row := POSSIBLE_FIRST_ROWS.match(text):
            row_above = POSSIBLE_FIRST_ROWS.match(above)
            return not is_below_titles and (row_above is None or row_above.lastgroup != row.lastgroup)
        if text.startswith(("<", "{", "[{")):  # XML or JSON
            return not above.endswith((">", ",", "[")) and not above.startswith("{")
        if _is_package(text):  # `pacemaker-2.1.7-5.el9.x86_64`
            return not _is_package(above)
        if text.startswith("+--"):  # The frame of a table, whose rows begin with `|`.
            return not above.startswith("|")
        if above.startswith("1> ") or is_below_titles:
            return False
        # The titles of a table's columns are underlined with dashes.
        return below.startswith("----") and " " in text and not text.startswith(" ")

    def _recognise(self, start: int, end: int) -> Reader | None:
        # Readers also go by the name of the file or command, which fits only the first output. A final `/` hides it from them.
        name = self._name if start <= self._first_output < end else f"{self._name}/"
        evidence = Evidence(name, "\n".join(self._lines[start:end]) + "\n")
        return self._find_reader(unwrap_text(evidence))

    def _recognise_beginning(self, start: int) -> Reader | None:
        """Return the reader of an output whose first paragraph is only a title."""
        ends = [end for end in (*self._starts, len(self._lines)) if end > start]
        for end in ends[1:_TITLES_MAX]:
            if reader := self._recognise(start, end):
                return reader
        return None

    def is_words(self) -> bool:
        """Return whether a person wrote all of the text."""
        return bool(self._starts) and self._are_words(self._starts[0], len(self._lines))

    def split(self) -> Iterator[Span]:
        """Yield each output, and the words around it."""
        if len(self._starts) < 2:
            return
        readers = {}
        for start, end in pairwise([*self._starts, len(self._lines)]):
            reader = self._recognise(start, end)
            if reader is None and start in self._openings:
                reader = self._recognise_beginning(start)
            if reader:
                readers[start] = reader
        # What a reader recognises is output, even if it reads like a sentence.
        self._sentences -= readers.keys()
        for start, end in pairwise([*self._find_outputs(readers), len(self._lines)]):
            yield from self._trim(start, end, readers)

    def _find_outputs(self, readers: dict[int, Reader]) -> list[int]:
        """Return the lines at which a format begins that is no section of the one above."""
        borders = [0]
        current_reader = None
        for start, reader in readers.items():
            if current_reader is None and start > self._first_output:
                current_reader = self._recognise(0, start)
            if current_reader is None:
                current_reader = reader
            elif current_reader.name == "pcs-stonith" and self._continues_configuration(borders[-1], start):
                current_reader = reader
            elif reader is not current_reader and reader.name not in PARAGRAPH_READERS.get(current_reader.name, ()):
                borders.append(start)
                current_reader = reader
        return borders

    def _continues_configuration(self, devices_start: int, start: int) -> bool:
        """Return whether a list of devices is the middle of a `pcs config` that lost its top, and perhaps some devices with it."""
        lines = self._stripped_lines
        return lines[start].startswith("Cluster Properties:") and "Fencing Levels:" in lines[devices_start:start]

    def _trim(self, start: int, end: int, readers: dict[int, Reader]) -> Iterator[Span]:
        """Yield the output in these lines, and the text above and below it as spans of their own."""
        paragraphs = [index for index in self._starts if start <= index < end]
        recognised = [index for index in paragraphs if index in readers]
        if any(readers[index].name in SENTENCE_READERS for index in recognised):
            # This format has sentences of its own, which cannot be told from a person's.
            yield Span(start, end)
            return
        # The body is what lies between the person's opening and closing words.
        body_start = next((index for index in paragraphs if index not in self._sentences), start)
        below = [index for index in paragraphs if index > max(recognised, default=body_start)]
        body_end = next((index for index in below if self._are_words(index, end)), end)

        output = Span(body_start, body_end)
        if not self._is_one_output(body_start, body_end):
            # A single setting amid unknown text may be an example or a proposal.
            if not recognised or readers[recognised[0]].name == "pacemaker-option-lines":
                yield Span(start, end)
                return
            output = self._narrow(recognised[0], body_end)
        if output.start > paragraphs[0]:
            # Above the output are only sentences, or also the unknown text that `_narrow` cut off, which is offered as an output.
            yield Span(start, output.start, Content.WORDS if output.start == body_start else Content.OUTPUT)
        yield output
        if output.end < body_end:
            # `_narrow` kept only one paragraph, and the text below it may hold further outputs.
            yield from self._trim(output.end, end, readers)
        elif body_end < end:
            yield Span(body_end, end, Content.WORDS)

    def _is_one_output(self, start: int, end: int) -> bool:
        reader = self._recognise(start, end)
        if reader is None or reader.name != "command-value":
            return reader is not None
        # That reader goes by the command alone. A value ends at an empty line, but a file with comments may not.
        texts = self._stripped_lines[start:end]
        return texts[0].startswith("#") or "" not in texts or not any(texts[texts.index("") :])

    def _narrow(self, start: int, end: int) -> Span:
        """Return the output that begins with the recognised paragraph at `start`: all up to `end`, or else only that paragraph."""
        if self._is_one_output(start, end):
            return Span(start, end)
        following = min((index for index in self._starts if start < index < end), default=end)
        return Span(start, following, Content.BEGINNING)

    def _are_words(self, start: int, end: int) -> bool:
        """Return whether a sentence begins here, below which no output goes on."""
        return start in self._sentences and not any(map(_OUTPUT_LAYOUT.search, self._stripped_lines[start:end]))
