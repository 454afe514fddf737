"""Tells by their shape which cells may be the label of a secret, such as `Root PW`, and which the secret itself.

Machines have similar names, so there are three degrees, each within the one before: `Secret Server` may be a label, `iLO-Passwort`
is likely one, and `Root PW` is certainly one. `pw-sql01` is none.
"""

import re
from functools import lru_cache
from itertools import accumulate

from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.mapping.known_exports import export_pattern
from supportable.redaction.settings import NAME_WORDS, PASSWORD

_SECRET_WORDS = (
    *(word for word in NAME_WORDS if word not in ("login", "user")),  # An account's name is no secret.
    *("p/w", "psw", "cred", "kennw", "zugangsdaten", "schlüssel", "clé", "clave", "sleutel", "jeton", "ww"),
    *("salasana", "adgangskode", "heslo"),
    *("mdp", "contrase", "senha", "wachtwoord", "hasło", "senord", "парол", "密码", "密碼", "パスワード", "비밀번호"),
)
SECRET_WORDS = "|".join(_SECRET_WORDS)
_SECRET_WORD = re.compile(SECRET_WORDS)
_WORD_OF_LABEL = re.compile(r"(?i)(?<=\w[ _-])key\b|\b(clé|clave|jeton|ww)\b|(schlüssel|sleutel)\b")
"""Words that make a label, as in `Wifi key`. In the title of a column, they mostly mean an identifier."""
_NUMBERED_HOST = re.compile(r"(?=.*\d)[A-Za-z0-9.-]+")
"""A host name with a digit, such as `pw-sql01`."""
_SUFFIX = re.compile(r"\(.*\)$|(?<!\d)\d+$")
"""The end of `Password (root)` and of `Password 2`."""
_PLAIN_LABEL = re.compile(rf"(?i)({PASSWORD}|(?<![a-z])(pw|pin|psk))$")
"""The last word of `iLO-Passwort` or `root.pw`."""
_LABEL_WORDS_AT_MOST = 5
_PASSWORD_MARK = re.compile(r"[!@#$%&*?+=]")
_EVERYDAY_VALUE = re.compile(r"\d+([./:]\d+)+|\d{4}-\d\d-\d\d|[\w.-]+@[\w.-]+\.[a-z]+|[a-z_-]+=(true|false|yes|no|on|off|0|1)")
"""An IP address, a version, a date, a mail address, or a switch such as `stonith-enabled=false`."""
_SHORTEST_WITH_DIGIT = 6
_SHORTEST_WITHOUT_DIGIT = 16
"""Shorter cells are mostly codes such as `DC1`, and words such as `Appliance`."""
_PASSWORD_SHAPE = re.compile(
    r"\d{6,}"
    r"|\S*[a-z]{4}[-_.]?[1-9]\d+|[A-Za-z]+[a-z]{4}[1-9]"  # `Blue-Falcon-92`, `hunter2`. Clusters count from `01` or `-1`.
    r"|(?=.*[a-z])(?=.{4})[A-Za-z]+(\d+[A-Za-z]+)+\d*"  # `kj4h`
    r"|[b-df-hj-np-tv-xz]{8,}|([A-Z]*[a-z]{1,2}[A-Z]){3}[A-Za-z]*"  # Letters that were drawn at random.
    r"|[a-z]{4,}([ -][a-z]{4,}){2,}"  # `tiger lily moon`
    r"|\S*[!$%*=]\S*"
)


def has_secret_word(text: str) -> bool:
    """A quick test: a text that fails it names no secret, so a line need not be split."""
    return _SECRET_WORD.search(text.lower()) is not None


@lru_cache(maxsize=4096)
def may_be_label(text: str) -> bool:
    """Whether a cell names a secret, and is not like a machine whose name only begins with such a word.

    >>> [may_be_label(text) for text in ("Secret Server", "API key Zabbix", "Password1", "iDRAC9-password", "pw-sql01")]
    [True, True, True, True, False]
    """
    if not has_secret_word(text):
        return False
    start, _, _ = text.rpartition("-")
    if _NUMBERED_HOST.fullmatch(text) and _names_secret(start):
        return False
    return _names_secret(text)


def _names_secret(text: str) -> bool:
    if _WORD_OF_LABEL.search(text):
        return True
    # Unlike a column's title, a label often goes on to say what the secret is for.
    first_words = text.split()[:_LABEL_WORDS_AT_MOST]
    beginnings = accumulate(first_words, "{} {}".format)
    return any(map(is_secret_column, [text, *beginnings]))


def is_likely_label(text: str) -> bool:
    """Whether a cell that may be a label is also unlike most names of machines, which have no underscore.

    >>> [is_likely_label(text) for text in ("iLO-Passwort", "api_key", "Root PW", "rsa-token", "passwort-portal")]
    [True, True, True, False, False]
    """
    return "_" in text or is_certain_label(text) or _PLAIN_LABEL.search(_SUFFIX.sub("", text)) is not None


def is_certain_label(text: str) -> bool:
    """Whether a cell names a secret in a way in which hardly any machine is named.

    >>> [is_certain_label(text) for text in ("Token:", "Password (root)", "API key", "token", "Secret Server", "pw01")]
    [True, True, True, False, False, False]
    """
    if not may_be_label(text) or _NUMBERED_HOST.fullmatch(text):
        return False
    if text.endswith(":"):
        return True
    start, _, last_word = _SUFFIX.sub("", text).strip().rpartition(" ")
    if not start:
        return _PLAIN_LABEL.fullmatch(last_word) is not None
    return not may_be_label(start)  # The last word must be the one that names the secret.


def has_password_mark(text: str) -> bool:
    """Whether a cell is one word with a sign that no name has, as in `Summer!`."""
    return " " not in text and _PASSWORD_MARK.search(text) is not None and not _EVERYDAY_VALUE.fullmatch(text)


def has_mark_and_digit(text: str) -> bool:
    """Whether a name is like `Zebra#4471`, and not like `R&D`."""
    return has_password_mark(text) and any(map(str.isdigit, text))


def has_password_shape(name: str) -> bool:
    """Whether the name of a cluster or an owner is made more like a password.

    >>> [has_password_shape(name) for name in ("wombat77", "tiger lily moon", "billing", "FW-HA-Pair", "sqlcl01", "pgcluster12")]
    [True, True, False, False, False, False]
    """
    is_group = re.search(export_pattern("harmless", "groups"), name, re.IGNORECASE)
    return has_mark_and_digit(name) or (not is_group and _PASSWORD_SHAPE.fullmatch(name) is not None)


def looks_like_secret(text: str) -> bool:
    """Whether a cell is unlike the words, addresses and dates of an inventory.

    >>> [looks_like_secret(text) for text in ("hunter2", "correct-horse-battery", "Appliance", "DC1", "Rack 12", "192.0.2.1")]
    [True, True, False, False, False, False]
    """
    if " " in text or _EVERYDAY_VALUE.fullmatch(text):
        return False
    has_digit = any(map(str.isdigit, text))
    shortest = _SHORTEST_WITH_DIGIT if has_digit else _SHORTEST_WITHOUT_DIGIT
    return len(text) >= shortest or has_password_mark(text)
