"""Cleans a forum post or email of addresses, tags, greetings, and the names of people and machines, and splits it into sentences.

Left in, a host called "SQL01" or a link that ends in "sql-2016" could be read as a product. `clean_post` has examples.
"""

import re

from supportable.facts.written_dates import WRITTEN_DATE

_PERSON = r"(?-i:[A-Z][a-zäöüé]+)"
_HOST = r"(?!CU|SP|RU|SU|DC|Win|WS)[a-z][a-z-]{1,12}0[1-46-79]|(?:node|srv|host|mbx)[1-9a-d]"
"""`SQL01`, `node2`; a release has no leading zero."""
_NOISE = re.compile(
    # A link or an email address.
    r"(?i)<?\b(?:https?://|www\.)[^\s>)]*[^\s>).,?!]>?|(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+"
    # "[solved]", "Re:"
    r"|\[(?:solved|resolved|closed|duplicate|question|help|gelöst)\]|^(?:(?:re|fwd?|aw|wg|q|subject|solved): ?)+"
    # "Hi Anna,"
    rf"|^(?:hi|hello|hey|dear|hallo) {_PERSON}[,!]"
    # "Kind regards, Anna" at the end.
    r"|(?<=[.?!] )(?:(?:best|kind|warm|many|viele) )?(?:regards|thanks(?: in advance)?|thank you|cheers|sincerely|grüße|gruß|danke)"
    rf"[,!.]? {_PERSON}(?: {_PERSON})?\.?$"
    # A host's name, and marks of emphasis or quotation.
    rf"|(?<![\w.-])(?:{_HOST})(?![\w-]|\.\w)"
    r"|[*`\"“”]"
)
_LABEL = r"(?:node|server|host|member|replica) ?"
_TWO_NODES = re.compile(rf"(?i)\b{_LABEL}(?:1|(?-i:A))\b:?(?P<description>[^?]{{3,70}}?),?(?: and)? {_LABEL}(?:2|(?-i:B))\b:?")
_ONE_NODE = re.compile(r"(?i)(?<![\w.-])(?<!and )node[1-9a-d](?= (?:runs|is|has|hosts|holds|also)\b)")
_NEGATIVE_QUESTION = re.compile(r"(?i)(?:^|(?<=[.?!] ))(is|are)n't(?=(?:[^,;.?]|\.\d){1,200}\?)")
_QUESTION_TAG = re.compile(r"(?i), (?:is|are|does|do|ca|wo)n't (?:it|they|we)(?=\?)")
_WRITTEN_OUT = {"w/o": "without", "w/": "with ", "b/c": "because", "b/w": "between", "y/n": ""}
_ABBREVIATION = re.compile(r"(?i)(?<![\w/])(?:(?:w/o|b/c|b/w|y/n)(?![\w/])|w/)")
_ON_A_DATE = re.compile(rf"(?i)\b(?:on|of|by|until|till|after|through|am|bis) {WRITTEN_DATE}")
_SENTENCE_END = re.compile(r"(?<=[.?!])(?<!e\.g\.)(?<!i\.e\.)(?<!\bvs\.)(?<!\betc\.)(?<!\bmax\.) ")
_ASKING = re.compile(r"(?i)\?\W*$|\b(?:know|confirm|wonder\w*|ask\w*|sure|tell me|check|clarify|advise|question is),? (?:if|whether)\b")
POINTING_BACK = (
    r"this|(?:is|for|with|do|does|will|would|supports?|allows?|about|like|on|in) (?:that|it(?! (?:\w+ ){1,3}(?:to|on|with|under|for)\b))"
    r"|these|those|such|(?:on|with|in) them|above|so|then|(?<!is )(?<!are )there(?! is| are)|here|anyway"
    r"|(?:the|our|my) (?:\w+ )?(?:setup|config\w*|design|scenario|approach|plan)|das|dies\w*|damit|darauf|dort"
)
"""Words by which a question refers back to earlier sentences."""


def clean_post(text: str) -> str:
    """Return the cleaned text of a post.

    >>> clean_post("Re: Hi all. Do **SQL01** and SQL02 need it? https://example.com/sql-2016 Regards")
    'Hi all. Do and need it? Regards'
    >>> clean_post("node1 Acme 8, node2 Acme 9. Isn't that allowed?")
    'one node Acme 8 and the other node Acme 9. Is that allowed?'
    """
    text = " ".join(text.replace("\u2019", "'").split())
    text = _ABBREVIATION.sub(lambda word: _WRITTEN_OUT[word[0].casefold()], text)
    text = _QUESTION_TAG.sub("", text)  # ", isn't it?" and "Isn't ...?" negate nothing.
    text = _ON_A_DATE.sub(_remove_full_stops, text)
    text = _NEGATIVE_QUESTION.sub(r"\1", text)
    text = _with_numbered_nodes(text)  # Before their names are removed as noise.
    return " ".join(_NOISE.sub(" ", text).split())


def is_host_name(word: str) -> bool:
    """Return whether a word looks like the name of a machine."""
    return re.fullmatch(_HOST, word, re.IGNORECASE) is not None


def _remove_full_stops(day: re.Match[str]) -> str:
    """Write `Mar. 4, 2026` and `4. 3. 2026` so that no sentence seems to end in them."""
    return re.sub(r"(?<=\d\.) (?=\d)", "", day[0]).replace(". ", " ")


def _with_numbered_nodes(text: str) -> str:
    """Replace numbered nodes that the text describes with "one node" and "the other node"."""

    def reword(nodes: re.Match[str]) -> str:
        has_number_or_dotted_name = re.search(r"\d|\w\.\w", nodes["description"])
        return f"one node{nodes['description']} and the other node" if has_number_or_dotted_name else nodes[0]

    text = _TWO_NODES.sub(reword, text)
    return _ONE_NODE.sub("one node", text) if len(_ONE_NODE.findall(text)) == 1 else text


def sentences_of(text: str) -> list[str]:
    """Return the sentences of a text."""
    return _SENTENCE_END.split(text)


def sentence_spans(text: str) -> list[tuple[int, int]]:
    """Return the start and end offset of each sentence."""
    ends = [match.start() for match in _SENTENCE_END.finditer(text)]
    return list(zip([0, *(end + 1 for end in ends)], [*ends, len(text)], strict=True))


def is_asking(sentence: str) -> bool:
    """Return whether a sentence asks something, with a question mark or without."""
    return _ASKING.search(sentence) is not None
