r"""Which names of settings indicate a secret, and where a value ends.

`text.py` hides a value if its name matches `SECRET_NAME` and not `HARMLESS_NAME`, unless it is a `HARMLESS_VALUE`.
So `db_pass=Sommer12` is hidden, while `password_file=x` and `password=none` stay.

The shell collector runs these patterns in awk. So they use only what POSIX and Python share, with
`\w` and `\s` only inside brackets. Names and the text after them are matched in lower case.
"""

# ruff: noqa: S105 - patterns, not passwords

PASSWORD = "(pass(word|wd|phrase|code|wort)|kennwort|pwd|pswd|pword)"
SECRET_NAME = (
    f"{PASSWORD}|secret"
    "|(cookie|token|communit(y|ies)|credential)s?([_.-]?(string|value|name|data|r[ow]|[0-9]+))?$"
    "|(api|access|account|activation|private|priv|auth|ssh|shared|encryption|host|master|client|product|licen[cs]e)[ _.-]?key"
    "|(sst|basic|cli)[_-]auth|hexadecimal[_-]kg"
    "|(db|pg|ssh|key|store|admin|root|user|auth|priv|bind)(pass|pw)$"
    # Only as the whole last part: `db_pass`, but not `bypass` or `passthrough`.
    "|(^|[_.-])(pass|pw|psk|key|pin|trap_options)$"
)
ACCOUNT_NAME = "login|(^|[_.-])user(name)?$"
NAME_WORDS = (
    "pass", "kennwort", "pw", "pswd", "psk", "cookie", "secret", "token", "communit", "credential",
    "key", "auth", "hexadecimal", "pin", "trap_options", "login", "user",
)  # fmt: skip
"""Each name of a secret or an account contains one of these."""

HARMLESS_NAME = (
    "(file|path|dir|script|encryption|timeout|length|policy|type|method|authentication"
    "|lifetime|lastset|expires|status|stdin)$"
    "|(^|-)(no|ask)-?pass|(transition|operation|op|primary|foreign|public|registry)[_-]?key"
    "|secretar|[a-z]-community-|^community[.]"
)
"""Settings that are about a secret and do not hold one, such as `password_encryption`."""

# Closing punctuation, and then a space, a tag or the end.
WORD_END = r"""[]"'`.,;:?)}]*([\s<]|/?>|$)"""
_ARCHITECTURE = "(all|amd64|arm64|armhf|i386|ppc64el|riscv64|s390x)"
HARMLESS_VALUE = (
    rf"""["']?((yes|no|on|off|true|false|enabled|disabled|none|null|[(]null[)]|<empty>|[*]+"""
    rf"|file|key|[$]?token|value){WORD_END}"
    r"|[$][{(]|[{][{] |/(etc|home|mnt|opt|root|run|srv|tmp|usr|var)[/\s]"
    rf"|{_ARCHITECTURE} +[0-9][\w.+~:-]* +{_ARCHITECTURE}[\s])"
)
"""Switches, masks, placeholders, references, paths, and the rest of dpkg's `libsecret-1-0:amd64 0.20.5-3 amd64`."""

TAKES_NUMBERS = "token|communit|^pass$"
NUMBER = rf"""["']?([0-9]{"[0-9]?" * 8}(ms|s)?|v?[0-9]+[.][0-9][\w.-]*)({WORD_END}|[,;])"""
"""corosync's `token` is a timeout, and a Community edition has a version."""

EVERYDAY_NAME = "^(tokens?|community|cookie|credentials?|key|pin|pass|user|login)$"
TWO_WORDS = "[a-z]+,? [a-z0-9]"
"""After an everyday word and a colon, this continues a sentence: "lost the token: both nodes"."""
SMALL_WORD = (
    "(a|an|all|and|are|as|at|but|can|does|flag|for|from|how|if|in|is|it|not|of|on|option|or|our"
    "|parameter|see|that|the|this|to|was|we|what|when|with)"
)

# In this order: "x", 'x' or SQL's N'x', \"x\", &quot;x&quot;, `x`, ["x"].
QUOTED_VALUE = (
    r'''"([^"\\\n]|\\[^\n]|"")*"'''
    r"""|N?'([^'\n]|''|'\\'')*'"""
    r'''|\\"[^"\n]*\\"'''
    r"|&quot;([^&\n]|&amp;)*&quot;"
    r"|`[^`\s][^`\n]*`"
    r"""|\[["'][^][\n]*["']]"""
)
VALUE_END = r"""[\s]|</|["']?/>|["']>|","|[,;&][A-Za-z][\w.-]+=|;[A-Z][a-z]+ [A-Z][A-Za-z]+="""
"""An unquoted value ends at a space, at the end of the markup around it, or at the next setting."""
CLOSING = "]\"'`.,;?)}"
"""At the end of an unquoted value, these characters belong to the text around it."""

UNITS = "service|socket|target|timer|mount|scope|slice|path"
"""Template units of systemd look like email addresses: `postgresql@14-main.service`."""

PACKAGE_LINE = rf"\n[uirph][ncHUFWti][ R] +[a-z0-9][a-z0-9.+:-]+ +[0-9][\w.+~:-]* +{_ARCHITECTURE}[\s]"
"""The columns that `dpkg` prints before a description. What follows the package `passwd` is its version."""
