"""Decides whether an upgrade or migration is finished. It is pending unless the words say otherwise."""

import re

_MOVE = r"(?<!live[ -])(?:upgrad|updat|migrat|mov|switch)(?:e|ed|ing|ion)?"
_MOVED = r"(?:upgraded|updated|migrated|moved|switched|went|came)"
_FINISHED = r"(?:finished|completed|done)"

_CLAUSE = re.compile(r"(?i)(?:(?!\b(?:and|but)\b)[^,;:?!().]|\.(?=\w)|[,:(](?= ?" + _FINISHED + r"))+")
_BETWEEN_SYSTEMS = re.compile(rf"(?i)\b(?:{_MOVE}|go|going|went)\b.{{0,120}}\b(?:to|from|off)\b|(?:\bto\b|->|→).{{0,120}}\b{_MOVE}\b")
_GONE = re.compile(
    r"(?i)\b(?:it|this|which|that) replaced\b|\bused to (?:run|be|have)\b"
    r"|\b(?:we|was|were|been|have)(?: \w+)? (?:retired|decommissioned)\b|\b(?:is|are)(?: \w+)? gone\b"
)
_PAST = re.compile(
    rf"(?i)\b{_MOVED}\b|\b(?:since|after|did|{_FINISHED})(?: (?!we\b)[\w.-]+){{0,6}} {_MOVE}\b"
    rf"|\b{_MOVE}\b.{{0,80}}\b(?:{_FINISHED}|complete)\b"
    # The time must follow the release: what "was due last year" or "approved last week" is still to come.
    rf"|\b{_MOVE}\b(?:(?!\bdue\b).){{0,80}}(?:\d[a-z]{{0,2}}|(?-i:[A-Z]{{2}})) last (?:week|month|year)\b"
)
_NOT_YET = re.compile(
    r"(?i)(?:n't|\b(?:not|never|be|being|get|gets|getting|will|want|need|plan|once|until|if))\b|%"
    r"|\b(?:failed|postponed|started|began|planned)\b"
)
_NUMBER = r"(?:\d{1,3}|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(?:twen|thir|for|fif|six)ty(?:-\w+)?)"
_SOME = rf"(?<!all )(?:{_NUMBER}|first|second|third|some|most|half|part|several|many|few)"
_NODES = r"(?:node|host|server|member|replica)s?"
_SOME_NODES = re.compile(
    rf"(?i)\b(?:{_SOME}(?: out)? of (?:[\w.-]+ ){{0,5}}?{_NODES}"  # "two of our four Hyper-V hosts"
    rf"|{_SOME}(?: (?:[\w-]+ )?{_NODES})?(?: out)? of (?:our |the )?{_NUMBER}(?![.\d])"  # "two hosts out of four"
    rf"|{_NUMBER} (?:more )?to go$)\b"
)
_FIRST_TO_MOVE = re.compile(
    rf"(?i)\b(?:(?:the first|several|a few|all but {_NUMBER}) (?:[\w-]+ ){{0,2}}{_NODES}"
    rf"|(?:the|our|both) (?:secondaries|standbys|(?:secondary|standby|passive) {_NODES})(?! first))\b"
)
"""These are only some of the nodes if their clause tells of a move."""
_IN_PART = re.compile(r"(?i)\b(?:most(?:ly)?|some|half(?:way)?|partly|partially|one|only|almost|nearly|so far|\d+ of)\b")
_WORK_REMAINS = re.compile(r"(?i)\b(?:except|yet|to go$|still(?! (?:support|ok))|but (?:not|one|some|only)|rolled back)\b")
_ORIGIN = re.compile(r"(?i)\b(?:from|off)\b(?:(?! to ).)*")
_BEFORE_TARGET = re.compile(r"^.*(?= to (?:[A-Za-z]+ ){0,2}(?:\d|[A-Z]{2}$))")


def names_move(text: str) -> bool:
    """Return whether a text tells of a move from one system to another, at any time."""
    return _BETWEEN_SYSTEMS.search(text) is not None


def find_some_nodes(text: str) -> str:
    """Return the first words that speak of only some of the nodes.

    >>> find_some_nodes("We upgraded two of our four hosts"), find_some_nodes("We upgraded all four of our hosts")
    ('two of our four hosts', '')
    """
    for clause in _CLAUSE.findall(text):
        match = _SOME_NODES.search(clause)
        if match is None and names_move(clause):
            match = _FIRST_TO_MOVE.search(clause)
        if match:
            return match[0]
    return ""


def is_move_finished(text: str) -> bool:
    """Return whether a text mentions at least one move, and all its moves are finished.

    >>> is_move_finished("We upgraded Acme 8 to 9"), is_move_finished("Acme 8 to 9 upgrade")
    (True, False)
    """
    moves = [clause for clause in _CLAUSE.finditer(text) if names_move(clause[0]) or _GONE.search(clause[0])]
    return bool(moves) and all(map(_is_finished, moves))


def remove_former_systems(text: str) -> str:
    """Return the text without the old systems that finished moves have replaced.

    >>> remove_former_systems("Acme 9, migrated from Acme 8"), remove_former_systems("We upgraded Acme 8 to Acme 9")
    ('Acme 9, migrated ', ' to Acme 9')
    """
    return _CLAUSE.sub(_remove_former, text)


def _remove_former(clause: re.Match[str]) -> str:
    words = clause[0]
    if not _is_finished(clause):
        return words
    if _GONE.search(words):
        return ""
    return _ORIGIN.sub("", words) if _ORIGIN.search(words) else _BEFORE_TARGET.sub("", words)


def _is_finished(clause: re.Match[str]) -> bool:
    words = clause[0]
    past = _GONE.search(words) or _PAST.search(words)
    if past is None:
        return False
    # A later "not" is about something else: "after the upgrade it does not start".
    up_to_verb = words[: past.end()].removesuffix("used to be")
    rest_of_sentence = clause.string[clause.start() :].partition(". ")[0]
    return not (_NOT_YET.search(up_to_verb) or _IN_PART.search(words) or find_some_nodes(words) or _WORK_REMAINS.search(rest_of_sentence))
