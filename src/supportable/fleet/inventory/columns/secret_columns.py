"""Tells by its header whether a column of an inventory holds secrets, as `iLO PW (old)` does.

Such a column is normally not read at all. If the mapping (the user's file that says what each column means) asks for it,
`SecretCells` replaces its cells by pseudonyms: `hidden-` and twelve hexadecimal digits, the same for equal cells.
"""

import hmac
import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, lru_cache, partial
from secrets import token_hex
from typing import Any

from supportable.facts.fields import FIELDS, fold_name
from supportable.files.cache import cached
from supportable.fleet.inventory.cells import map_texts, text_column
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, InventoryMapping
from supportable.formatting.words import joined
from supportable.redaction.text import names_secret, redact

PSEUDONYM = re.compile(r"hidden-[0-9a-f]{12}")

# These patterns match the words of a header, in lower case and joined by `_`.
_SECRET_WORD = re.compile(
    "mots?_de_passe|contrase[ñn]a|wachtwoord|has[łl]o|lösenord|(pass|kenn)w(ö|oe)rter|zugangsdaten"
    "|(lizenz|produkt)_?schlüssel|парол|密码|密碼|パスワード|비밀번호|pass_(word|phrase|code)"
    "|(^|_)(salasana|passord|adgangskode|heslo|senha|mdp|creds|p_?w|psw|passw|clé_(api|de_licence|produit))(_|$)"
)
"""Words that mean a secret in a header, beyond those that `names_secret` knows."""
_IN_CODE_PAGES = {"パスワード": "cp932", "密码": "gbk", "密碼": "big5", "비밀번호": "cp949", "Пароль": "cp1251", "пароль": "cp1251"}
_MISREAD_WORDS = [
    word.encode(page).decode(read_as, "replace") for word, page in _IN_CODE_PAGES.items() for read_as in ("cp1252", "latin_1")
]
"""What those words look like in a file whose code page nobody stated."""
_SECRET_KEY = re.compile(
    "(api|access|activation|auth|bit_?locker|encryption|licen[cs]e|master|priv(ate)?|product|recovery|secret|shared|ssh|windows)_?keys?$"
)
_SNMP_COMMUNITY = re.compile("^communit|snmp|string|(^|_)(r[ow]|read|write)(_|$)")
"""Tells the password of SNMP (`community`, `ro_community`) from an edition (`my_sql_community`)."""
_AMBIGUOUS_HEADER = re.compile("(?i)community|(.*[ _-])?(pass|token|pin|cookie)|(product|master|windows)[ _-]?key")
"""Matches a whole header, as written, that may also have a harmless meaning: `Community`, `Pass`."""
_NO_SECRET = re.compile("(version|release|edition|last_set)$|(corosync|totem)_token")
"""Such as `password_last_set`, which is a date, or `corosync_token`, which is a timeout."""


def is_secret_column(header: str) -> bool:
    """Whether a header names a secret.

    >>> [is_secret_column(name) for name in ("iLO PW (old)", "Cluster key", "MySQL Community")]
    [True, False, False]
    """
    return header not in FIELDS and _names_secret(header)


@lru_cache(maxsize=4096)
def _names_secret(header: str) -> bool:
    composed = unicodedata.normalize("NFKC", header)
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", composed).lower()
    # One header may have a remark, or name two things: `Token (prod)`, `Pass / user`. `Admin P/W` names one.
    parts = ("_".join(re.findall(r"[^\W\d_]+", part)) for part in re.split(r"[()\[\]]|(?<=..)(?<!\bp)/", spaced))
    return any(map(_is_secret_name, parts)) or any(word in header for word in _MISREAD_WORDS)


def _is_secret_name(name: str) -> bool:
    if _NO_SECRET.search(name):
        return False
    if _SECRET_WORD.search(name) or _SECRET_KEY.search(name):
        return True
    if "communit" in name:
        return _SNMP_COMMUNITY.search(name) is not None
    # Any other key of a table identifies its rows.
    return names_secret(name.removesuffix("key"))


def make_pseudonym(secret: str, key: str) -> str:
    """Return the name that stands for a secret. Without the key, nobody can test a guessed password against it."""
    return f"hidden-{hmac.digest(key.encode(), secret.encode(), 'sha256').hex()[:12]}"


def hide_name(name: str, mapping: InventoryMapping) -> str:
    """Return the pseudonym of a name in an inventory, which is the same in every export."""
    return make_pseudonym(name, mapping.pseudonym_key or _local_key())


@cache
def _local_key() -> str:
    """Return the key of this user's pseudonyms, which lasts as long as the cache."""
    return cached("pseudonym-key", (), None, token_hex)


def gets_pseudonyms(header: str, mapping: InventoryMapping) -> bool:
    """Whether a column that a mapping reads gets pseudonyms.

    Whoever maps an ambiguous header such as `Pass` knows that it is no secret, so its cells are shown. The exception is a column that
    alone names the system: a saved mapping may have been proposed by a version that chose any column of unique values for that.
    """
    if not is_secret_column(header):
        return False
    is_only_name = mapping.key == (header,) and mapping.machine in (header, None)
    return is_only_name or not _AMBIGUOUS_HEADER.fullmatch(header)


class SecretCells:
    """Puts pseudonyms into the columns of secrets. `originals` has the cell for each pseudonym.

    `hidden_names` has, for other columns, the pseudonym of each single name that may be a secret.
    """

    def __init__(self, mapping: InventoryMapping, hidden_names: Mapping[str, Mapping[str, str]]) -> None:
        self._hidden_names = hidden_names
        self._mapping = mapping
        self.originals: dict[str, str] = {}

    def hide(self, batch: Any) -> Any:
        for index, name in enumerate(batch.schema.names):
            has_secrets = name in self._hidden_names or gets_pseudonyms(name, self._mapping)
            if has_secrets and not pyarrow.types.is_nested(batch.column(index).type):
                batch = batch.set_column(index, name, map_texts(text_column(batch.column(index)), partial(self._hide_cell, name)))
        return batch

    def _hide_cell(self, header: str, text: str) -> str:
        if header in self._hidden_names:
            return self._hidden_names[header].get(text, text)
        if text == header or re.match(NO_CLUSTER_PATTERN, text) or self._has_meaning(header, text):
            return text
        pseudonym = hide_name(text, self._mapping)
        self.originals[pseudonym] = text
        return pseudonym

    def _has_meaning(self, header: str, text: str) -> bool:
        """Whether the mapping understands a cell, such as `yes` under `Has password`."""
        if fold_name(text) in dict(self._mapping.leave_out).get(header, ()):
            return True
        if any(header in (rule.column, rule.number_column) for rule in self._mapping.complete):
            return True
        columns = [column for column in self._mapping.columns if column.name == header]
        return any(column.meaning(text) is not None for column in columns if not column.is_verbatim)


def describe_secrets(headers: Sequence[str], mapping: InventoryMapping) -> Iterator[str]:
    """Yield a sentence on the columns of secrets that were left out, and a warning for each that gives names."""
    if headers:
        yield describe_secret_columns(headers)
    name_columns = (*mapping.key, *mapping.instance, mapping.machine or "", *dict(mapping.labels).values())
    for name in dict.fromkeys(name for name in name_columns if gets_pseudonyms(name, mapping)):
        yield (
            f"The mapping takes names from `{name}`, which holds secrets, so pseudonyms are shown. "
            "Map another column, and change these secrets, because earlier reports showed them."
        )


def describe_secret_columns(headers: Sequence[str]) -> str:
    """Return the sentence that names the columns of secrets."""
    names = joined([f"`{redact(' '.join(name.split()))}`" for name in headers])
    return f"Left out because {'it holds' if len(headers) == 1 else 'they hold'} secrets: {names}."
