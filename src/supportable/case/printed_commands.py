"""Writes every `supportable case` command that is suggested to the user.

Pasted into a shell, such a command must act on the case that printed it, in the same store.
"""

import re

from supportable.files.installation import shell_word
from supportable.files.postgresql import without_password

# Words that need no quotes: `mail-1`, `rate=0.1`, `--store`, `/srv/cases.sqlite`.
_NEEDS_NO_QUOTES = re.compile(r"\w[\w./:=@-]*|[-/][\w./-]+")
_SPECIAL_IN_DOUBLE_QUOTES = re.compile(r'["$`!\\]')


def case_command(*words: str, store: str = "") -> str:
    """Return a command, quoted for the shell. `store` is empty for the default store.

    >>> case_command("next", "Mail Hamburg", store="postgresql://eva:Sommer12@db/cases")
    'supportable case next "Mail Hamburg" --store postgresql://eva@db/cases'
    """
    return with_store(" ".join(("supportable", "case", *map(_quote, words))), store)


def with_store(command: str, store: str) -> str:
    """Add the store, without its password, to a command that was saved without one."""
    if not command or not store:
        return command
    return f"{command} --store {_quote(without_password(store))}"


def _quote(word: str) -> str:
    """Prefer double quotes: every shell has them, and the user's text may have an apostrophe."""
    if _NEEDS_NO_QUOTES.fullmatch(word):
        return word
    if _SPECIAL_IN_DOUBLE_QUOTES.search(word):
        return shell_word(word)
    return f'"{word}"'
