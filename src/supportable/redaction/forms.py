"""The ways of writing a secret other than `name=value`: in commands, addresses, SQL and sentences.

In `mysql -pSommer12`, the word `mysql` selects a form, its label `-p` announces the secret, and `text.py` writes `mysql -p[secret]`.
The forms are applied in their order, each to the result of the last. A line is matched with a line break at each end.

The shell collector runs this table too, so the patterns have the limits that `settings` describes.
"""

from typing import NamedTuple

from supportable.redaction.settings import PASSWORD, SMALL_WORD, UNITS, WORD_END


class SecretForm(NamedTuple):
    """In a line with one of the `words`, a secret follows each `label`.

    The text after the label must start with `only_if`, and not with `unless`. The secret is what
    `value` matches, without a final `@`, or else one word or a quoted text. All is matched in lower
    case, except the label of an option, which counts only after one of the words.
    A form `is_prose` if it matches sentences, in which the caller may recognise the value as a fact and keep it.
    """

    words: tuple[str, ...]
    label: str
    only_if: str = ""
    unless: str = ""
    value: str = ""
    is_option: bool = False
    is_prose: bool = False


def _option(commands: str, label: str) -> SecretForm:
    """Return the form of an option that takes a password only in some commands."""
    another_option = rf"-|(assword|asswd|ath|erm|ort|rint)[\s=:]|{SMALL_WORD} "
    return SecretForm(tuple(commands.split()), rf"[\s]{label}", unless=another_option, is_option=True)


_PASSWORDS = ("pass", "kennwort", "pw")
# French, Spanish, Portuguese, Dutch, Polish, Swedish, Danish, Norwegian and Czech. Italian uses the English word.
_FOREIGN_WORDS = ("passe", "contrase", "senha", "wachtwoord", "hasło", "haslo", "senord", "adgangskode", "passord", "heslo")
# In a file with a one-byte code page, `ñ` and `ö` arrive as other characters. In awk they may be two.
_FOREIGN_LABEL = r"(mot[ _]?de[ _]?passe|contrase[^\s][^\s]?a|senha|wachtwoord|hasło|haslo|l[^\s][^\s]?senord|adgangskode|passord|heslo)"
_ARGUMENT = r"[^\s]+ +"
_QUOTE = r"""n?["'][^\s]"""
# Letters next to a digit or around a symbol, or five digits: `sommer12`, `a!b`, `12345`.
_NOT_A_WORD = r"[^\s]*([a-z][_.-]?[0-9]|[0-9][a-z]|[a-z0-9][!#$%&*+@^][a-z0-9])|[0-9][0-9][0-9][0-9][0-9]"
_UNUSUAL = f"{_QUOTE}|{_NOT_A_WORD}"
# Unusual, but no password: `30s`, `sha-256`, `node1`, `name=value`.
_TECHNICAL = rf"[-(<=:]|@[\w.-]+ *=|[\w.-]+=[^\s=]|https?:|([0-9]+m?s|md5|(scram-)?sha-?[0-9]+|node[0-9]+){WORD_END}"
# What a sentence says about a password: "the password is wrong", "the password was changed".
_REMARK_ON_PASSWORD = (
    f"({SMALL_WORD}|[a-z][a-z][a-z]+ed|[a-z][a-z][a-z][a-z]+ly|[a-z]+[ai]ble|already|also|always|bad"
    "|being|blank|correct|different|empty|expiring|fine|given|hidden|identical|incorrect|invalid"
    "|kept|known|long|lost|mandatory|missing|never|new|now|ok|old|only|optional|present|read|reset"
    "|right|same|sent|set|short|shown|still|too|unknown|used|valid|weak|working|written|wrong"
    f"|abgelaufen|falsch|korrekt|leer|nicht|richtig){WORD_END}"
)
# " for the admin account"
_WHOSE = r"( (for|of|on|für|von)( the| user)? [^\s]+( user| account| device)?)?"
# One word of a password that has several.
_PART = r"""[^\s"'#=:|<>]([^\s"'=:|<>]*[^\s"'=:|<>,.?])?"""
_MORE_PARTS = f" {_PART}( {_PART})?( {_PART})?"
_IN_ADDRESS = r"""[^/\s"<>]+"""

FORMS = (
    # Addresses. A password may contain `@` or `/`. Taken for a path, an address loses a slash.
    SecretForm((":/",), r"""://?[^/\s:"'<>]*:""", only_if=f"{_IN_ADDRESS}@", value=f"{_IN_ADDRESS}@"),
    SecretForm(("://",), r"://[\w.-]+:", only_if=r"[^\s@:]+@", unless="[0-9]+[/,]", value="[^@]+@"),
    SecretForm(("sig=",), "[?&;]sig="),
    SecretForm(("hooks.slack.com",), "hooks.slack.com/services/"),
    # Oracle's `scott/tiger@orders`, but no unit, image, action or Kerberos principal.
    SecretForm(
        ("@",),
        r"""([\s="'`(]|:thin:|:oci:)[\w#]+/""",
        only_if=r"""([^/\s@"'<>]+|"[^"\s]+")@([a-z/(]|[0-9]+[.][0-9]+[.][0-9]+[.])""",
        unless=rf"[^@]+@(v[0-9.]+{WORD_END}|sha256:|[\w.-]*[.]({UNITS}))",
        value=r'("[^"\s]+"|[^@]+)@',
    ),
    SecretForm(
        ("sqlplus", "rman", "dgmgrl", "expdp", "impdp", "sqlldr", "conn"),
        r"(sqlplus|dgmgrl|expdp|impdp|sqlldr| target| auxiliary|(\n|> *)conn(ect)?)"
        r"""( +-[a-z]+)* +(userid=)?["']?[\w#]+/""",
    ),
    # A line of .pgpass.
    SecretForm((":543", ":643", ":*:"), r"\n[\w.*-]+:([56]43[0-9]|[*]):[\w*-]+:[\w*-]+:"),
    SecretForm(("authorization",), r"""authorization["']? *[:=] *["']?(basic|bearer|negotiate|ntlm|token) +"""),
    # Commands.
    _option("pcs fence_ hdbsql hdblcm sshpass", "-p *"),
    _option("mysql mariadb mariabackup xtrabackup", "-p"),
    _option("mongo maxctrl esxcli", "-p +"),
    _option("sqlcmd osql isql bcp :connect ipmitool", "(-P *|/P +)"),
    _option("sqlcmd", "-[zZ] +"),
    _option("fence_aws", "-s +"),
    _option("_snmp fence_ifmib", "-[cP] +"),
    _option("schtasks", "/[rR][pP] +"),
    _option("suseconnect", "(-r +|--regcode[ =])"),
    _option("ipmitool", "-[ky] +"),
    _option("snmpget snmpwalk snmpset snmptrap", "-[cAX] +"),
    _option("redis-cli", "-a +"),
    _option("ldapsearch ldapmodify ldapadd", "-w +"),
    _option("curl etcdctl", r"""(-u *|--user[ =])["']?[\w.@-]+:"""),
    _option("smbclient", r"-U *[^\s%]+%"),
    SecretForm(("ipmitool",), "user set password [0-9]+ +"),
    # `hdbuserstore set KEY host:30013 SYSTEM SECRET`
    SecretForm(("hdbuserstore",), f"hdbuserstore +set +{_ARGUMENT * 3}"),
    # `net user ann SECRET`
    SecretForm(("net use",), rf"(net user +|[\s]/user:){_ARGUMENT}", unless="/"),
    # Db2: `connect to orders user ann using SECRET`
    SecretForm(("connect to",), f" user +{_ARGUMENT}using +"),
    SecretForm(("crm", "cibsecret", "hares"), rf" (set|-modify) +({_ARGUMENT})?{PASSWORD} +", unless=_REMARK_ON_PASSWORD),
    SecretForm(("pass",), rf"""{PASSWORD}(_in)?["']? +(-v|--?value|--parameter-value)[ =]+"""),
    # `echo ann:SECRET | chpasswd`
    SecretForm(("chpasswd",), r"""echo +["']?[\w.-]+:"""),
    SecretForm(("passwd", "sudo -s"), "echo +(-[en] +)?", only_if="[^|]+[|] *((sudo +)?passwd|sudo -s)"),
    # PowerShell: `ConvertTo-SecureString "SECRET"`
    SecretForm(("securestring",), "convertto-securestring( +-(string|asplaintext|force))* +", unless="[-$(]"),
    SecretForm(("securestring",), r"[\s(=]", only_if="""("[^"]+"|'[^']+') *[|] *convertto-securestring"""),
    SecretForm(("networkcredential",), "networkcredential[(][^,()]+, *", only_if=_QUOTE),
    SecretForm(("-pass",), f"-{PASSWORD} +", only_if="-[a-z]+[0-9]"),
    SecretForm(("cookie:",), r"\ncookie: +", only_if=r"[\w-]+=", value=r"[^\r\n]+"),
    # Pieces of XML that are cut or escaped, and the changes of a CIB in Pacemaker's log.
    SecretForm(("value=",), rf"""name=(\\?["']|&quot;)?[\w]*{PASSWORD}(\\?["']|&quot;)? +value="""),
    SecretForm(("@value=",), f"{PASSWORD}']: +@value="),
    SecretForm(("cdata",), rf"{PASSWORD}><!\[cdata\[", unless=r"\[secret", value=r"[^>\n]*[^]>\n]"),
    # Tables, Markdown, and YAML's anchors and tags.
    SecretForm(_PASSWORDS, rf"{PASSWORD}(:?</t[dh]> *<td>|:[*][*] +|[*][*]: +|( ?[.])+ *: +)", unless=_REMARK_ON_PASSWORD),
    SecretForm(_PASSWORDS, rf"{PASSWORD}: +", only_if=r"(&[\w-]+|!!str) [^\s]", value=r"[^\r\n]+"),
    # Configuration files without a separator.
    SecretForm(
        ("pass", "pw", "masterauth", "community"),
        r"(requirepass|masterauth|auth_pass|rootpw|bindpw|r[ow]community)[ \t]+",
        unless=f"[=:]|{SMALL_WORD} ",
    ),
    # iSCSI: `IncomingUser ann SECRET`
    SecretForm(("inguser",), rf"(incoming|outgoing)user +{_ARGUMENT}"),
    SecretForm(("auth",), r"""(stats auth|[\s]auth:) +["']?[\w.-]+:"""),
    # SQL.
    SecretForm(("identified",), r"identified( with [\w]+)? (by|as)( password| values)? +", only_if=_QUOTE),
    SecretForm(("create user", "alter user", "grant "), "identified by +", unless="(password|values) "),
    SecretForm(("identified by",), " replace +"),
    SecretForm(("sp_password",), "(sp_password +|, *)", only_if="n?'[^']+' *,"),
    SecretForm(("set password",), f"set password for {_ARGUMENT}= *", only_if=_QUOTE),
    # An unquoted value of several words, alone on its line.
    SecretForm(
        _PASSWORDS,
        rf"\n[ \t]*[\w]*{PASSWORD}(:| =) +",
        only_if=rf"[a-z]+{_MORE_PARTS}\r?\n",
        unless=f"{_REMARK_ON_PASSWORD}[a-z]+{WORD_END}$|{SMALL_WORD} ",
        value=r"[^\r\n]+",
        is_prose=True,
    ),
    SecretForm(
        _PASSWORDS,
        rf"\n +[\w]*{PASSWORD}: +",
        only_if=rf"[\w]{_PART}{_MORE_PARTS}\r?\n",
        unless=_REMARK_ON_PASSWORD,
        value=r"[^\r\n]+",
        is_prose=True,
    ),
    # Only as a whole word: "senha" is also in "Eisenhart".
    SecretForm(_FOREIGN_WORDS, rf"""[\s"'(_.-]{_FOREIGN_LABEL}["']? ?[:=] *""", unless=_REMARK_ON_PASSWORD, is_prose=True),
    # Sentences.
    SecretForm(_PASSWORDS, f"{PASSWORD}{_WHOSE} (is|was|ist|lautet)( now| still)?:? +", unless=_REMARK_ON_PASSWORD, is_prose=True),
    SecretForm(
        _PASSWORDS,
        rf"({PASSWORD}|[\s]pw)({_WHOSE}(:| [|]| ->?|( is| was)?( set| reset| changed)? to))?[ \t]+",
        only_if=_UNUSUAL,
        unless=_TECHNICAL,
        is_prose=True,
    ),
    SecretForm(("password(", "secret"), "(password[(]|secret +)", only_if=_QUOTE),
    SecretForm(
        ("secret", "token", "key", "community", "credential"),
        "((secret|token|(api|access|private|shared) key|community( string)?|credentials?) (is|was|are)|chap ?secret|api (key|token)) +",
        only_if=_UNUSUAL,
        unless=_TECHNICAL,
        is_prose=True,
    ),
    SecretForm(("community",), "(snmp community|community string)(:| is) +", unless=_REMARK_ON_PASSWORD, is_prose=True),
)

ACCOUNT_FORMS = (
    SecretForm(("://",), "://", only_if=f"{_IN_ADDRESS}@", value=r"[^:@]+"),
    SecretForm(("/[secret]@",), r"""[\s="']""", only_if=r"[\w]+/.secret.@", value="[^/]+"),
)
"""The user names in addresses."""
