"""Reads the section `notifications` of the configuration file: the only source of the addresses that notifications are sent to.

An entry of `recipients` such as `{mail: dba@example.com, owners: [Databases], schedule: weekly}` becomes a `Recipient`. An owner is the
team or customer that a system belongs to. The readers add each mistake to `problems` and go on, so that one run reports them all.
"""

import re
import ssl
from base64 import b64decode
from dataclasses import dataclass, field
from enum import StrEnum
from hashlib import sha256
from pathlib import Path

from supportable.files.addresses import origin_of
from supportable.files.yaml_checks import Problems, one_of, place_of
from supportable.files.yaml_nodes import YamlMapping, YamlNode, as_list
from supportable.serve import config_values as values
from supportable.serve.storage.events import KINDS
from supportable.serve.storage.outbox import MAIL, WEBHOOK

PORTS = {"starttls": 587, "tls": 465, "none": 25}
WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
SILENT_AFTER_HOURS = 72
SETTLE_HOURS = 5
"""The nodes of a cluster send their daily reports within four hours of each other."""
EXPORT_OVERDUE_DAYS = 8
UPLOAD_OVERDUE_DAYS = 40
"""People upload an export in the form once a month; a job sends one at least once a week."""
MICROSOFT_365_SCOPE = "https://outlook.office365.com/.default"
_KEY_BYTES = range(24, 65)
"""The lengths of a signing key, from Standard Webhooks 1.0.0, "Signature scheme"."""
_DOMAIN = r"[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)*"
_IPV6 = r"[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]+"
_ADDRESS = re.compile(rf"[\w#$&'*+/^`{{}}~-]+(?:\.[\w#$&'*+/^`{{}}~-]+)*@{_DOMAIN}", re.ASCII)
"""Without quotes, `%` and `!`, by which a mail server could pass a message on to another domain."""


class WebhookFormat(StrEnum):
    """The body that a webhook gets."""

    JSON = "json"
    SLACK = "slack"
    TEAMS = "teams"


@dataclass(frozen=True)
class OAuthClient:
    """The application that gets access tokens for the mail server."""

    token_url: str
    client_id: str
    client_secret: str = field(repr=False)
    scope: str


@dataclass(frozen=True)
class MailServer:
    """An SMTP server. `security` is a key of `PORTS`."""

    host: str
    port: int
    security: str
    sender: str
    user: str = ""
    password: str = field(default="", repr=False)
    oauth: OAuthClient | None = None


@dataclass(frozen=True)
class Recipient:
    """A mail address or a webhook. `owners` is `None` for all. `target` names it in the outbox, without the path of a URL."""

    channel: str
    target: str
    owners: tuple[str, ...] | None = None
    kinds: tuple[str, ...] = KINDS
    weekly: bool = False
    url: str = field(default="", repr=False)
    key: bytes = field(default=b"", repr=False)
    omits_accepted: bool = False
    format: WebhookFormat = WebhookFormat.JSON

    def covers(self, owner: str) -> bool:
        """Whether the recipient may hear about the systems of an owner."""
        return self.owners is None or owner in self.owners


@dataclass(frozen=True)
class NotificationSettings:
    """Where messages may go. `digest_day` counts from Monday, which is 0.

    People whose address is in one of the `personal_domains` get mail about the support cases that are assigned to them.
    """

    recipients: tuple[Recipient, ...] = ()
    mail: MailServer | None = None
    personal_domains: tuple[str, ...] = ()
    digest_day: int = 0
    silent_after_hours: int = SILENT_AFTER_HOURS
    ca_file: str | None = None
    settle_hours: int = SETTLE_HOURS
    export_overdue_days: int = EXPORT_OVERDUE_DAYS
    upload_overdue_days: int = UPLOAD_OVERDUE_DAYS

    def allows_personal(self, address: str) -> bool:
        """Whether an address that came from a sign-in may get mail."""
        return is_address(address) and address.rpartition("@")[2].lower() in self.personal_domains

    def tls_context(self) -> ssl.SSLContext:
        """Return a context that verifies certificates and host names, with the system's authorities and those of `ca_file`."""
        context = ssl.create_default_context()
        if self.ca_file:
            context.load_verify_locations(self.ca_file)
        return context


def is_address(text: str) -> bool:
    """Whether a text is one plain mail address.

    >>> [is_address(text) for text in ("a.b+c@example.com", "A <a@example.com>", "a%b.org@example.com", "a@example.com\\n")]
    [True, False, False, False]
    """
    return len(text) <= 254 and _ADDRESS.fullmatch(text) is not None


def read_notifications(node: YamlNode, problems: Problems) -> NotificationSettings:
    """Return the settings of the section."""
    times = ("digest_day", "silent_after_hours", "settle_hours", "export_overdue_days")
    section = values.table(node, ("mail", "recipients", "personal_domains", *times, "ca_file"), problems)
    recipients = tuple(_recipient(entry, problems) for entry in as_list(section.get("recipients")))
    mail = section.get("mail")
    domains = tuple(domain.lower() for domain in values.texts(section, "personal_domains", problems) or ())
    if not recipients and not domains:
        problems.add("`notifications` has no recipients", section.place, "add `recipients: [{mail: ADDRESS}]`, or remove the section")
    needs_mail = domains or any(recipient.channel == MAIL for recipient in recipients)
    if mail is None and needs_mail:
        problems.add("mail cannot be sent without a mail server", section.place, "add `mail: {host: NAME, from: ADDRESS}`")
    if not all(re.fullmatch(_DOMAIN, domain) for domain in domains):
        problems.add("`personal_domains` has an item that is not a domain", place_of(section, "personal_domains"), "write `[example.com]`")
    day = _choice(section, "digest_day", WEEKDAYS, problems)
    export_days = _number(section, "export_overdue_days", problems, default=EXPORT_OVERDUE_DAYS, maximum=3660)
    return NotificationSettings(
        recipients=recipients,
        mail=None if mail is None else _mail_server(mail, problems),
        personal_domains=domains,
        digest_day=WEEKDAYS.index(day),
        silent_after_hours=_number(section, "silent_after_hours", problems, default=SILENT_AFTER_HOURS, maximum=366 * 24),
        ca_file=_ca_file(section, problems),
        settle_hours=_number(section, "settle_hours", problems, default=SETTLE_HOURS, minimum=0, maximum=7 * 24),
        export_overdue_days=export_days,
        upload_overdue_days=UPLOAD_OVERDUE_DAYS if section.get("export_overdue_days") is None else export_days,
    )


def _choice(parent: YamlMapping, key: str, choices: tuple[str, ...], problems: Problems) -> str:
    """Return one of the choices; the first is the default."""
    return one_of(values.text(parent, key, problems, choices[0]), choices, parent, key, problems) or choices[0]


def _number(parent: YamlMapping, key: str, problems: Problems, *, default: int, maximum: int, minimum: int = 1) -> int:
    text = values.text(parent, key, problems, str(default))
    if re.fullmatch(r"[0-9]{1,9}", text) and minimum <= int(text) <= maximum:
        return int(text)
    if text:
        problems.add(f"`{key}` must be a whole number from {minimum} to {maximum}", place_of(parent, key), f"the default is {default}")
    return default


def _address(parent: YamlMapping, key: str, problems: Problems) -> str:
    address = values.text(parent, key, problems)
    if address and not is_address(address):
        problems.add(f"`{key}` is not a mail address", place_of(parent, key), "write one address without a name: team@example.com")
    return address


def _ca_file(section: YamlMapping, problems: Problems) -> str | None:
    if not (name := values.text(section, "ca_file", problems, "")):
        return None
    place = place_of(section, "ca_file")
    try:
        path = str((Path(place.file).parent / name).absolute())
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(path)
    except OSError, ValueError:
        problems.add("the file of `ca_file` cannot be read, or holds no certificate", place, "give the path of a PEM file")
        return None
    return path


def _mail_server(node: YamlNode, problems: Problems) -> MailServer:
    section = values.table(node, ("host", "port", "security", "from", "user", "password_file", "oauth"), problems)
    host, security = values.text(section, "host", problems), _choice(section, "security", tuple(PORTS), problems)
    if host and not re.fullmatch(rf"{_DOMAIN}|{_IPV6}", host):
        problems.add("`host` is not a host name", place_of(section, "host"), "write only the name; the port goes into `port`")
    sender = _address(section, "from", problems)
    user, password, oauth = "", "", None
    if (client := section.get("oauth")) is not None:
        user, oauth = values.text(section, "user", problems, sender), _oauth_client(client, problems)
        if section.get("password_file"):
            problems.add("`password_file` cannot be combined with `oauth`", place_of(section, "password_file"), "remove it")
    elif section.get("user") or section.get("password_file"):
        user, password = values.text(section, "user", problems), values.secret(section, "password_file", problems)
    if user and security == "none":
        problems.add("a password or token is not sent without encryption", place_of(section, "security"), "use `starttls` or `tls`")
    if not (user + password).isascii():
        problems.add("the user name and the password of the mail server must be ASCII", place_of(section, "user"))
    port = _number(section, "port", problems, default=PORTS[security], maximum=65535)
    return MailServer(host, port, security, sender, user, password, oauth)


def _oauth_client(node: YamlNode, problems: Problems) -> OAuthClient:
    section = values.table(node, ("token_url", "client_id", "client_secret_file", "scope"), problems)
    return OAuthClient(
        token_url=values.url(section, "token_url", problems),
        client_id=values.text(section, "client_id", problems),
        client_secret=values.secret(section, "client_secret_file", problems),
        scope=values.text(section, "scope", problems, MICROSOFT_365_SCOPE),
    )


def _recipient(node: YamlNode, problems: Problems) -> Recipient:
    entry = values.table(node, (MAIL, WEBHOOK, "format", "secret_file", "owners", "events", "schedule", "accepted_risks"), problems)
    omits_accepted = _choice(entry, "accepted_risks", ("include", "omit"), problems) == "omit"
    kinds = tuple(one_of(kind, KINDS, entry, "events", problems) for kind in values.texts(entry, "events", problems) or KINDS)
    owners = values.texts(entry, "owners", problems)
    weekly = _choice(entry, "schedule", ("immediate", "weekly"), problems) == "weekly"
    if (entry.get(MAIL) is None) == (entry.get(WEBHOOK) is None):
        problems.add("a recipient needs exactly one of `mail` and `webhook`", entry.place)
        return Recipient(WEBHOOK, "")
    if entry.get(MAIL) is not None:
        for key in ("format", "secret_file"):
            if entry.get(key) is not None:
                problems.add(f"`{key}` is only for a webhook", place_of(entry, key), "remove it")
        return Recipient(MAIL, _address(entry, MAIL, problems), owners, kinds, weekly, omits_accepted=omits_accepted)
    problems_before = len(problems)
    url = values.url(entry, WEBHOOK, problems)
    is_url_valid = len(problems) == problems_before
    # The path of a webhook is often a secret, so a digest stands for it.
    target = f"{origin_of(url)} ({sha256(url.encode()).hexdigest()[:8]})" if is_url_valid else ""
    form = WebhookFormat(_choice(entry, "format", tuple(WebhookFormat), problems))
    return Recipient(WEBHOOK, target, owners, kinds, weekly, url, _signing_key(entry, form, problems), omits_accepted, form)


def _signing_key(entry: YamlMapping, form: WebhookFormat, problems: Problems) -> bytes:
    if entry.get("secret_file") is None:
        if form == WebhookFormat.JSON:
            problems.add("`secret_file` is missing", entry.place, "name a file with the signing secret, or add `format: slack` or `teams`")
        return b""
    secret = values.secret(entry, "secret_file", problems)
    try:
        key = b64decode(secret.removeprefix("whsec_"), validate=True)
    except ValueError:
        key = b""
    if secret and len(key) not in _KEY_BYTES:
        hint = 'make one with: echo "whsec_$(openssl rand -base64 32)" > FILE'
        problems.add("the secret of a webhook must be `whsec_` and 24 to 64 bytes in Base64", place_of(entry, "secret_file"), hint)
    return key
