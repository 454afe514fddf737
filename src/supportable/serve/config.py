"""Reads the settings of a team server: `--url`, and the configuration file with sign-in, roles and notifications.

The file is YAML with the sections `sign_in`, `access` and `notifications`. The entry `{group: dba, role: engineer}` under `access`, for
example, becomes a `Grant`. The readers below add each mistake to `problems` and go on, so that one run reports them all.
"""

import re
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

from supportable.errors import ErrorDetail, Place, UsageError, reason_of
from supportable.files.addresses import address_problem, origin_of
from supportable.files.decoding import decode
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems, one_of, place_of
from supportable.files.yaml_nodes import YamlMapping, YamlNode, as_list
from supportable.serve import config_values as values
from supportable.serve.access.roles import ADMINISTRATOR, ROLES, Grant
from supportable.serve.notify.settings import NotificationSettings, read_notifications

PROXY_SECRET_MIN = 32
_DEFAULT_HEADERS = {
    "secret_header": "X-Supportable-Secret",
    "user_header": "X-Forwarded-User",
    "name_header": "X-Forwarded-Preferred-Username",
    "email_header": "X-Forwarded-Email",
    "groups_header": "X-Forwarded-Groups",
}


@dataclass(frozen=True)
class OpenId:
    """An OpenID Connect provider, and this server's registration with it."""

    issuer: str
    client_id: str
    client_secret: str = field(repr=False)
    scopes: tuple[str, ...]
    groups_claims: tuple[str, ...]
    """All claims whose values count as groups."""


@dataclass(frozen=True)
class Proxy:
    """A reverse proxy that signs people in, and the headers in which it names them."""

    secret: str = field(repr=False)
    secret_header: str
    user_header: str
    name_header: str
    email_header: str
    groups_header: str


@dataclass(frozen=True)
class Settings:
    """The defaults are those of a console for one person. `url` and `sign_in` are either both set or both empty."""

    url: str = ""
    sign_in: OpenId | Proxy | None = None
    grants: tuple[Grant, ...] = ()
    notifications: NotificationSettings | None = None


def read_config(file: Path) -> Settings:
    """Return the settings of a configuration file, or raise all its problems."""
    try:
        data = file.read_bytes()
    except OSError as error:
        message = f"the configuration cannot be read: {reason_of(error)}"
        raise UsageError(message, Place(str(file)), "docs/guide/team.md has an example") from None
    tree, unreadable = parse_yaml_tree(decode(data), str(file))
    problems, settings = Problems(unreadable), Settings()
    if tree is not None:
        settings = _read_settings(values.table(tree, ("sign_in", "access", "notifications"), problems), problems)
    elif not problems:
        problems.append(ErrorDetail("the configuration is empty", Place(str(file)), "docs/guide/team.md has an example"))
    if problems:
        invalid = UsageError(problems[0].message)
        invalid.problems = tuple(problems)
        raise invalid
    return settings


def with_url(settings: Settings, url: str) -> Settings:
    """Return settings with the public URL. Other machines are served only with a sign-in."""
    if url:
        if why := address_problem(url):
            raise UsageError(f"`--url` {why}", None, "give the URL that people open, such as https://supportable.example.com")
        if urlsplit(url).path.strip("/") or "?" in url or "#" in url:
            raise UsageError("`--url` must not have a path", None, "give the console a host name of its own")
    if url and settings.sign_in is None:
        hint = "use `--config FILE` with `sign_in: oidc` or `sign_in: proxy`; see docs/guide/team.md"
        raise UsageError("`--url` needs a sign-in", hint=hint)
    if settings.sign_in is not None and not url:
        raise UsageError("the configuration has `sign_in`, which needs `--url`", None, "give the URL that people open")
    return Settings(url and origin_of(url), settings.sign_in, settings.grants, settings.notifications)


def _read_settings(top: YamlMapping, problems: Problems) -> Settings:
    sign_in, notifications = top.get("sign_in"), top.get("notifications")
    grants = tuple(_read_grant(node, problems) for node in as_list(top.get("access")))
    if sign_in is not None and not grants:
        problems.add("`access` is missing, so nobody could sign in", top.place, "add `access: [{group: NAME, role: administrator}]`")
    if sign_in is None and grants:
        problems.add("`access` has no effect without `sign_in`", place_of(top, "access"), "add `sign_in`, or remove `access`")
    return Settings(
        sign_in=None if sign_in is None else _read_sign_in(sign_in, problems),
        grants=grants,
        notifications=None if notifications is None else read_notifications(notifications, problems),
    )


def _read_grant(node: YamlNode, problems: Problems) -> Grant:
    entry = values.table(node, ("group", "role", "owners"), problems)
    role = one_of(values.text(entry, "role", problems), ROLES, entry, "role", problems)
    owners = values.texts(entry, "owners", problems)
    if role == ADMINISTRATOR and owners is not None:
        problems.add("an administrator cannot be limited to owners", place_of(entry, "owners"), "use `role: engineer`, or remove `owners`")
    return Grant(values.text(entry, "group", problems), role, owners)


def _read_sign_in(node: YamlNode, problems: Problems) -> OpenId | Proxy | None:
    section = values.table(node, ("oidc", "proxy"), problems)
    oidc, proxy = section.get("oidc"), section.get("proxy")
    if oidc is not None and proxy is None:
        keys = ("issuer", "client_id", "client_secret_file", "scopes", "groups_claim")
        return _read_open_id(values.table(oidc, keys, problems), problems)
    if proxy is not None and oidc is None:
        return _read_proxy(values.table(proxy, ("secret_file", *_DEFAULT_HEADERS), problems), problems)
    problems.add("`sign_in` needs exactly one of `oidc` and `proxy`", node.place)
    return None


def _read_open_id(section: YamlMapping, problems: Problems) -> OpenId:
    groups_claims = values.texts(section, "groups_claim", problems) or ("groups",)
    return OpenId(
        issuer=values.url(section, "issuer", problems),
        client_id=values.text(section, "client_id", problems),
        client_secret=values.secret(section, "client_secret_file", problems),
        scopes=tuple(dict.fromkeys(("openid", *(values.texts(section, "scopes", problems) or ("profile", "email"))))),
        groups_claims=groups_claims,
    )


def _read_proxy(section: YamlMapping, problems: Problems) -> Proxy:
    headers = {key: values.text(section, key, problems, default) for key, default in _DEFAULT_HEADERS.items()}
    for key, name in headers.items():
        if name and not re.fullmatch(r"[A-Za-z0-9-]+", name):
            problems.add(f"`{name}` is not the name of a header", place_of(section, key), f"the default is {_DEFAULT_HEADERS[key]}")
    return Proxy(secret=values.secret(section, "secret_file", problems, shortest=PROXY_SECRET_MIN), **headers)
