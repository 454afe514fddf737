"""Replaces the secrets in a text: `password=Sommer12` becomes `password=[secret]`. Names of settings, quotes and line numbers stay.

`Redactor.redact` takes these steps in order, each on the result of the last:

1. secrets by their shape or section: private keys, tokens, the values of Pacemaker's alerts;
2. YAML and JSON with the value apart from its name: `name: password` above `value: Sommer12`;
3. XML: `<nvpair name="passwd" value="Sommer12"/>`, `<password>Sommer12</password>`;
4. the `FORMS` of commands, addresses, SQL and sentences, line by line: `mysql -pSommer12`;
5. settings and options, by the names in `settings.py`: `password=Sommer12`;
6. email addresses, if accounts are hidden too.

A label is the text that announces a secret, such as `password=`. `evidence/collectors/posix/redact.awk` takes the same steps.
A pattern is compiled only when a text has one of its words, because every command redacts, and few texts have a secret.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from typing import Any

from supportable.redaction import settings
from supportable.redaction.forms import ACCOUNT_FORMS, FORMS, SecretForm

SECRET = "[secret]"  # noqa: S105 - a placeholder, not a secret
ADDRESS = "[mail address]"
LOOK_AHEAD = 300
"""How many characters after a label decide whether a secret follows. This keeps the time linear."""

FactTest = Callable[[str, int], bool]
"""Takes a text and a length, and says whether that start of the text is a fact about the system, and so no secret."""
_HARD_SPACE = "\xa0"
_Span = tuple[int, int]

_TAG = r"""<[A-Za-z][\w:.-]*+(?:\s++[\w:.-]++\s*+=\s*+(?:"[^"]*+"|'[^']*+'))+\s*/?>"""
_ATTRIBUTE = r"""(?<![\w:.-])([\w:.-]++)(\s*=\s*)("[^"]*"|'[^']*')"""
_ELEMENT = r"<([A-Za-z][\w.-]*+)((?:\s[^<>]*+)?)>([^<>]++)</\1\s*>"
_NAMING_ATTRIBUTE = r"""\s(?:name|Name|N|key)\s*=\s*["']([^"']*)"""
# A name and its separator (`name = `, `"name": `, `name (u32) = `, `name @node = `), or an option.
_SETTING_LABEL = (
    r"""(?<![\w.-])(?:(?P<name>[\w.-]++)(?:\\?["'])?[ \t]*+(?:\([a-z0-9]++\)[ \t]*+)?"""
    r"(?:(?:@[\w.-]++[ \t]*+)?=>?|:=?)[ \t]*+"
    r"|(?P<option>-[\w.-]++)[ \t]++(?!-))"
)
# After an unclosed quote, the value is the rest of the line. ODBC quotes with braces.
_QUOTED = rf"""{settings.QUOTED_VALUE}|["'][^\r\n]*|(?<==)\{{[^{{}}\n]+\}}(?=[;"\s])|[“„][^“„”\n]*[”“]"""
# A line with those that continue it, after a backslash or after the backtick of PowerShell.
_LINE = r"(?:[^\n]*+(?:(?<=\\)|(?<=\\\r)|(?<= `)|(?<= `\r))\n)*[^\n]++"
# A list of accounts: `UserNames = { admin = ... }`.
_USERS = r"\b(?:UserNames|Users|ESXDetails)\s*+(?:@[\w.-]+\s*)?=\s*\{(?P<value>[^{}]*+)\}"
# Alert agents name their options freely, and a webhook's address is its secret. So no value of an
# alert stays, in a CIB or in `pcs config`.
_ALERTS = r"(?s)<alerts>.*?(?:</alerts>|\Z)"
_VALUE_ATTRIBUTE = r"""\svalue=(?P<value>"[^"]*"|'[^']*')"""
_PRINTED_ALERTS = r"(?m)^Alerts:\r?(?:\n[ \t].*)+"
_PRINTED_VALUE = r"=(?P<value>[^\r\n]*)"
_PEM = (
    r"(?s)(?P<value>-----BEGIN (?=[^-\n]*(?:KEY|CERTIFICATE))[^-\n]*+-----"
    r".*?(?:-----END [^-\n]*-----|(?=\n\Z)))"
)
_BEARER = r"(?i)\bbearer\s++(?P<value>[\w.~+/=!#$%*^-]{8,})"
_TOKEN_STARTS = ("eyj", "akia", "ghp_", "github_pat_", "glpat-", "xoxb-", "hvs.", "$")
# A JSON web token, a key of AWS, GitHub, GitLab, Slack or Vault, or a password hash such as `$6$...`.
_TOKEN = (
    r"(?<![\w-])(?P<value>eyJ[\w-]{8,}+\.[\w-]+(?:\.[\w-]*)?|AKIA[0-9A-Z]{12,}"  # noqa: S105
    r"|(?:ghp_|github_pat_|glpat-|xoxb-|hvs\.)[\w-]{16,}|\$(?:[156y]|2[aby])\$[\w./$=]{16,})"
)
# YAML and JSON that put the value on other lines, or the name into a value. No collector meets them.
_YAML_BLOCK = (
    r"(?m)^(?P<indent> *+(?:- )?)(?P<name>[\w.-]++): ++(?:!vault )?[|>][+-]?\r?\n"
    r"(?= )\s++(?P<value>[^\r\n]++(?:\r?\n(?P=indent) [^\r\n]*+)*)"
)
_NEXT_LINE = (
    rf"(?im)^(?P<indent> *+)\"?(?P<name>\w{{0,40}}{settings.PASSWORD})\"?: *+\r?\n(?P=indent) ++"
    r"""(?P<value>"[^"\n]*"|[^\s:]++)(?=,?\r?$)"""
)
_NAME_AND_VALUE = (
    r"""(?i)\b(?:name|key)["']? *+: *+["']?(?P<name>[\w.-]++)["']?,?\s*+["']?value["']? *+: *+"""
    rf"(?P<value>{settings.QUOTED_VALUE}|\S++)"
)
_MAIL = rf"[\w.+-]{{1,64}}+@(?![\w.-]*\.(?:{settings.UNITS})\b)(?:[\w-]++\.)+[^\W\d_][\w-]*"

WORDS = frozenset({"alerts", "-----begin", "bearer", "esxdetails", "<"}).union(
    settings.NAME_WORDS, _TOKEN_STARTS, *(form.words for form in FORMS)
)
"""A text that has none of these, in any case, needs no redaction."""


def redact(text: str) -> str:
    """Return the text without passwords, keys and tokens.

    >>> redact("token: 3000 after login --password Sommer12, says ann@contoso.example")
    'token: 3000 after login --password [secret], says ann@contoso.example'
    """
    return Redactor().redact(text)


def redact_with_accounts(text: str) -> str:
    """Return the text without secrets, logins and email addresses.

    >>> redact_with_accounts("user=ann, ann@contoso.example")
    'user=[secret], [mail address]'
    """
    return Redactor(accounts=True).redact(text)


def names_secret(name: str, *, accounts: bool = False) -> bool:
    """Return whether a setting or a variable of this name holds a secret."""
    name = name.lower()
    if not _has_any(name, settings.NAME_WORDS) or _pattern(settings.HARMLESS_NAME).search(name):
        return False
    if accounts and _pattern(settings.ACCOUNT_NAME).search(name):
        return True
    return _pattern(settings.SECRET_NAME).search(name) is not None


class Redactor:
    """Redacts texts, and counts the values that it replaces. With `accounts`, it also hides logins and email addresses.

    In a sentence, the word after "password is" need not be a secret. It stays if `states_fact` recognises it.
    """

    def __init__(self, *, accounts: bool = False, states_fact: FactTest | None = None) -> None:
        self.count = 0
        self._accounts = accounts
        self._states_fact = states_fact

    def redact(self, text: str) -> str:
        """Return the text with a placeholder for each secret."""
        if _HARD_SPACE in text:
            return self._redact_pasted(text)
        lower = text.lower()
        # Most texts are identifiers, which have no room for a label.
        trigger_words = WORDS if _has_any(text, " \t\n:=/(<@") else _TOKEN_STARTS
        words_present = set(filter(lower.__contains__, trigger_words))
        if not words_present:
            return text
        has_name = not words_present.isdisjoint(settings.NAME_WORDS)
        # The patterns expect a line break at each end. The last line removes them.
        text = self._redact_blocks(f"\n{text}\n", words_present)
        if has_name and ":" in text:
            for pattern in (_YAML_BLOCK, _NEXT_LINE, _NAME_AND_VALUE):
                text = _pattern(pattern).sub(self._hide_if_named, text)
        if "<" in words_present:
            text = _pattern(_TAG).sub(self._redact_tag, text)
            text = _pattern(_ELEMENT).sub(self._redact_element, text)
        forms = [form for form in FORMS if not words_present.isdisjoint(form.words)]
        if self._accounts and "@" in words_present:
            forms += ACCOUNT_FORMS
        if forms:
            text = _pattern(_LINE).sub(lambda line: self._redact_line(line[0], forms), text)
        if has_name:
            text = self._redact_outside_tags(text)
        if self._accounts and "@" in words_present:
            text, addresses = _pattern(_MAIL).subn(ADDRESS, text)
            self.count += addresses
        return text[1:-1]

    def _redact_pasted(self, text: str) -> str:
        """Read the non-breaking spaces of mail and web pages as spaces. Lines without a secret keep them."""
        clean = self.redact(text.replace(_HARD_SPACE, " "))
        lines = zip(text.split("\n"), clean.split("\n"), strict=True)
        return "\n".join(old if old.replace(_HARD_SPACE, " ") == new else new for old, new in lines)

    def _redact_blocks(self, text: str, words_present: set[str]) -> str:
        """Hide what is a secret by its own shape, or by the section that it is in."""
        if "alerts" in words_present:
            text = _pattern(_PRINTED_ALERTS).sub(lambda part: self._hide_all(_PRINTED_VALUE, part[0]), text)
            text = _pattern(_ALERTS).sub(lambda part: self._hide_all(_VALUE_ATTRIBUTE, part[0]), text)
        for words, pattern in (
            (("-----begin",), _PEM),
            (("bearer",), _BEARER),
            (_TOKEN_STARTS, _TOKEN),
            (("user", "esxdetails"), _USERS),
        ):
            if not words_present.isdisjoint(words):
                text = self._hide_all(pattern, text)
        return text

    def _redact_tag(self, match: re.Match[str]) -> str:
        """Hide each attribute that is named for a secret, and `value` if the tag is."""
        tag = match[0]
        # The recipient of a Pacemaker alert may be a webhook, whose address is its secret.
        is_recipient = tag.startswith("<recipient")
        if not is_recipient and not _has_any(tag.lower(), settings.NAME_WORDS):
            return tag
        setting = _setting_of(tag)
        has_value = "value=" in tag.lower()

        def redact_attribute(attribute: re.Match[str]) -> str:
            name, mark, quoted = attribute.groups()
            if name in ("id", "name") or (name == "key" and has_value):
                return attribute[0]
            is_value = name.lower() == "value"
            deciding_name = setting if is_value else name
            if (is_value and is_recipient) or self._is_secret(deciding_name, quoted):
                return f"{name}{mark}{self._hide(quoted)}"
            # Values such as mount options and command lines can contain further settings.
            return f"{name}{mark}{quoted[0]}{self._redact_settings(quoted[1:-1])}{quoted[0]}"

        return _pattern(_ATTRIBUTE).sub(redact_attribute, tag)

    def _redact_element(self, match: re.Match[str]) -> str:
        name, attributes, content = match.groups()
        # PowerShell exports a secure string as `SS`.
        if name == "SS" or self._is_secret(name, content) or self._is_secret(_setting_of(attributes), content):
            end_tag = match.string[match.end(3) : match.end()]
            return f"<{name}{attributes}>{self._hide(content)}{end_tag}"
        return match[0]

    def _redact_line(self, line: str, forms: Iterable[SecretForm]) -> str:
        """Apply the forms to one line, in their order. The name and version in a line of dpkg's list are kept."""
        line = f"\n{line}\n"
        package = _pattern(settings.PACKAGE_LINE).match(line)
        kept = package[0][:-1] if package else ""
        line = line.removeprefix(kept)
        lower = _to_lower(line)
        for form in forms:
            if _has_any(lower, form.words):
                line = self._hide_spans(line, self._find_form(form, line, lower))
                lower = _to_lower(line)
        return (kept + line)[1:-1]

    def _find_form(self, form: SecretForm, line: str, lower: str) -> Iterator[_Span]:
        """Yield the start and end of each secret of one form. `lower` is the line in lower case."""
        searched, position = lower, 0
        # The case of an option matters (`-p`, `-P`), and it counts only after the name of its command.
        if form.is_option:
            searched, position = line, min(lower.find(word) for word in form.words if word in lower)
        while label := _pattern(form.label).search(searched, position):
            start = position = label.end()
            following = lower[start : start + LOOK_AHEAD]
            if not _starts_with(following, form.only_if) or _starts_with(following, settings.HARMLESS_VALUE):
                continue
            if form.unless and _starts_with(following, form.unless):
                continue
            if not form.value:
                position = _value_end(line, start)
            elif value := _pattern(form.value).match(lower, start):
                position = start + len(value[0].removesuffix("@"))
            if not (form.is_prose and self._is_fact(line, start, position)):
                yield start, position

    def _redact_outside_tags(self, text: str) -> str:
        """Redact the settings between XML tags. The split puts that text at the even positions."""
        parts = _pattern(f"({_TAG})").split(text) if "<" in text else [text]
        parts[::2] = map(self._redact_settings, parts[::2])
        return "".join(parts)

    def _redact_settings(self, text: str) -> str:
        return self._hide_spans(text, self._find_settings(text))

    def _find_settings(self, text: str) -> Iterator[_Span]:
        """Yield the start and end of the value of each setting or option that is named for a secret."""
        position = 0
        while label := _pattern(_SETTING_LABEL).search(text, position):
            start = position = label.end()
            name = (label["name"] or label["option"]).lower()
            following = text[start : start + LOOK_AHEAD].lower()
            if not self._is_secret(name, following):
                # What looked like `@node =` may be the next name.
                position = label.end("name" if label["name"] else "option")
                continue
            is_prose = label[0].endswith(": ")
            if (is_prose or label["option"]) and _continues_sentence(name, following):
                continue
            position = _value_end(text, start)
            if not (is_prose and self._is_fact(text, start, position)):
                yield start, position

    def _is_secret(self, name: str, value: str) -> bool:
        """Whether a name indicates a secret, and its value is no harmless one, as in `token: 3000` or `password: none`."""
        if not names_secret(name, accounts=self._accounts):
            return False
        value = value[:LOOK_AHEAD].lower()
        if _pattern(settings.TAKES_NUMBERS).search(name.lower()) and _starts_with(value, settings.NUMBER):
            return False
        return not _starts_with(value, settings.HARMLESS_VALUE)

    def _is_fact(self, text: str, start: int, end: int) -> bool:
        if self._states_fact is None or not text[start:end][:1].isalnum():
            return False
        return self._states_fact(text[start : start + LOOK_AHEAD], end - start)

    def _hide_if_named(self, match: re.Match[str]) -> str:
        if not self._is_secret(match["name"], match["value"]):
            return match[0]
        return match[0].removesuffix(match["value"]) + self._hide(match["value"])

    def _hide_all(self, pattern: str, text: str) -> str:
        """Hide the group `value` of each match."""
        return self._hide_spans(text, (match.span("value") for match in _pattern(pattern).finditer(text)))

    def _hide_spans(self, text: str, spans: Iterable[_Span]) -> str:
        parts: list[str] = []
        position = 0
        for start, end in spans:
            parts += [text[position:start], self._hide(text[start:end])]
            position = end
        return "".join([*parts, text[position:]])

    def _hide(self, value: str) -> str:
        """Return the placeholder for a secret, with its quotes and its number of lines."""
        unquoted = value.strip("\"'").strip()
        # A bracket starts a nested structure, whose settings are checked one by one.
        if unquoted in ("", SECRET, ADDRESS, "{", "[", "(", "\\", "|", "|-", ">", ">-"):
            return value
        self.count += 1
        quote = value[0] if value[0] in "\"'" and value[-1] == value[0] else ""
        return f"{quote}{SECRET}{quote}" + "\n" * value.count("\n")


def _value_end(text: str, start: int) -> int:
    """Return where the value that begins at `start` ends. For one that is already hidden, that is `start`."""
    # Two placeholders mean that only the start of a value such as `a/b@c` was hidden.
    if text.startswith((SECRET, ADDRESS), start) and not text.startswith(f"{SECRET}/[", start):
        return start
    if quoted := _pattern(_QUOTED).match(text, start):
        return quoted.end()
    end = _pattern(settings.VALUE_END).search(text, start)
    value = text[start : end.start()] if end else text[start:]
    return start + len(value.rstrip(settings.CLOSING))


def _continues_sentence(name: str, following: str) -> bool:
    """Whether the text after a label reads as prose, as in "lost the token: both nodes"."""
    if _starts_with(following, f"{settings.SMALL_WORD} [a-z]"):
        return True
    return _starts_with(name, settings.EVERYDAY_NAME) and _starts_with(following, settings.TWO_WORDS)


def _setting_of(tag: str) -> str:
    """Return the name of the setting whose value an XML tag holds, or an empty string."""
    match = _pattern(_NAMING_ATTRIBUTE).search(tag)
    # In a PowerShell export, `Key` is the name of a hash table's entry.
    return match[1][:LOOK_AHEAD] if match and match[1] != "Key" else ""


def _to_lower(text: str) -> str:
    """Return the text in lower case, at the same offsets. Only one letter would become two."""
    return text.replace("İ", "I").lower()


def _has_any(text: str, words: Iterable[str]) -> bool:
    return any(map(text.__contains__, words))


def _starts_with(text: str, pattern: str) -> bool:
    return _pattern(pattern).match(text) is not None


@cache
def _pattern(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern)


def redact_values(value: Any) -> Any:
    """Redact each text in a JSON value. Email addresses stay, because replies need them."""
    if isinstance(value, str):
        return redact(value)
    if isinstance(value, Mapping):
        return {name: redact_values(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [redact_values(inner) for inner in value]
    if isinstance(value, tuple):
        return tuple(redact_values(inner) for inner in value)
    return value
