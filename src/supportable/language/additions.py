"""Finds the words that add a program to a system: "it also runs NAME", "with a second instance of NAME", and the "and" of a list.

This is only grammar. The caller knows the names, and passes their offsets:

>>> text = "Acme 8 that also runs Frobnix 2 too, on two nodes"
>>> text[slice(*find_also_runs(text, 22, 31))]
' that also runs Frobnix 2 too'
"""

import re

Offsets = tuple[int, int]

_CLAUSE_START = r"(?:^|(?<=[.?!(])|[,;:]|,? (?:and|that|which|if)\b) ?"
_MACHINES = r"(?:the|this|these|our|both|all)(?: same)? (?:servers?|machines?|box|hosts?|cluster|system|nodes|vms?)"
_SYSTEM = rf"(?:it|they|we|{_MACHINES}|(?:one|each|every) node)"
_AND = r"(?:and|plus|as well as|&|\+)"
_SEPARATOR = rf"(?:,? {_AND}|,)"
_NAME = r"(?-i:(?:[a-z][\w-]* ){0,2}\d(?:\.?\w)*|[A-Z](?:\.?[\w+#-])*(?: [A-Z\d](?:\.?[\w+#-])*){0,5})"
"""The shape of a program's name: `nginx 1.18`, `Apache Tomcat`."""
_ITEM = re.compile(rf"(?:runs?|running|{_AND}|,) ({_NAME})")

# The words before a name.
_EARLIER_ITEMS = rf"(?: {_NAME}(?>{_SEPARATOR} {_NAME})*(?P<joint>{_SEPARATOR}))?"
_ALSO_RUNS = rf"(?:{_CLAUSE_START}(?:{_SYSTEM} (?:is |are )?)?|(?<=\d) |(?<=cluster) )also run(?:s|ning)?"
_SECOND_INSTANCE = rf"(?:{_CLAUSE_START}(?:{_SYSTEM} (?:also )?(?:runs?|has|have) )?|,? (?:with|plus) )(?:a second|another) instance of"
_ADDS = re.compile(rf"(?i)(?:{_ALSO_RUNS}|{_SECOND_INSTANCE}){_EARLIER_ITEMS} $")
_IT_RUNS = re.compile(rf"(?i){_CLAUSE_START}(?:it runs|they run){_EARLIER_ITEMS} $")
_OPENS_CLAUSE = re.compile(rf"(?i){_CLAUSE_START}$")
_OPENS_LIST = re.compile(r"(?i)(?:^|[.,;:?!] |\(|\b(?:run(?:s|ning)?|hosts?|has|have|with|is|are|uses?|both) )$")
_ENDS_WITH_SEPARATOR = re.compile(rf"(?i){_SEPARATOR} $")

# The words allowed after a name. Any others might say that the program is elsewhere, gone, or only a client.
_ON_THIS_SYSTEM = r"(?: (?:too|as well(?! as)|installed|there|on (?:it|them|(?:the same|these|both|all) \w+)))*"
_ENDS_ITEM = rf"(?=$|[;?!)]|\.(?!\w)|,(?! which| that| but)| (?:{_AND}|(?:is |are )?(?:still )?supported)(?!\w))"
_AFTER_ITEM = re.compile(rf"(?i){_ON_THIS_SYSTEM}{_ENDS_ITEM}")
_AFTER_ADDED = re.compile(rf"(?i){_ON_THIS_SYSTEM}(?:{_ENDS_ITEM}|(?= (?:for|with|but) ))")
_RUNS_HERE = re.compile(rf"(?i) also runs{_ON_THIS_SYSTEM}{_ENDS_ITEM}")

_STRAY_PUNCTUATION = re.compile(r" ?\( *\)|(?:^|(?<=[.!])) +[.!,]|(?<=\?) +[.!]| +(?=[,;.?!](?: |$))")
"""The signs and spaces that a removed clause leaves behind."""


def list_possible_names(text: str) -> list[Offsets]:
    """Return the places of the words that look like a name, and follow "runs" or stand in a list."""
    return [item.span(1) for item in _ITEM.finditer(text)]


def find_also_runs(text: str, start: int, end: int) -> Offsets | None:
    """Return the place of "it also runs NAME" or "NAME also runs there"; in a list after "also runs", that of "and NAME"."""
    if runs_here := _RUNS_HERE.match(text, end):
        lead = _OPENS_CLAUSE.search(text, 0, start)
        return (lead.start(), runs_here.end()) if lead else None
    return _span_both(_ADDS.search(text, 0, start), _AFTER_ADDED.match(text, end))


def find_it_runs(text: str, start: int, end: int) -> Offsets | None:
    """Return the place of "it runs NAME"; in a list after "it runs", that of "and NAME"."""
    return _span_both(_IT_RUNS.search(text, 0, start), _AFTER_ITEM.match(text, end))


def _span_both(lead: re.Match[str] | None, trail: re.Match[str] | None) -> Offsets | None:
    if lead is None or trail is None:
        return None
    return lead.start("joint") if lead["joint"] else lead.start(), trail.end()


def find_conjunction(text: str, first: int, start: int) -> int | None:
    """Return where the "and" or the comma before a name begins, if a list of what a system has can begin at `first`."""
    joint = _ENDS_WITH_SEPARATOR.search(text, 0, start)
    return joint.start() if joint and _OPENS_LIST.search(text, 0, first) else None


def find_end_of_item(text: str, end: int) -> int | None:
    """Return where the item of a list ends, if only words such as "too" follow its name."""
    trail = _AFTER_ITEM.match(text, end)
    return trail.end() if trail else None


def close_gaps(text: str) -> str:
    """Remove the punctuation and spaces that are left over after some words were replaced with spaces."""
    return " ".join(_STRAY_PUNCTUATION.sub("", text).split())
