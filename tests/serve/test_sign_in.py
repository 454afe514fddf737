"""The configuration of a team server, and sign-in by OpenID Connect. `test_team_walk.py` signs in at a real provider."""

import re
import time
from base64 import urlsafe_b64encode
from hashlib import sha256

import httpx
import pytest
from joserfc.jwk import ECKey
from starlette.datastructures import Headers

from doc_examples import ROOT, blocks
from openid_provider import MockProvider, config_for
from supportable.serve.access.proxy import person_in
from supportable.serve.config import Proxy, read_config
from supportable.serve.refusals import Refusal
from team_server import ACCESS, HOST, SECRET, Server

PROXY = "sign_in: {proxy: {secret_file: secret}}"
URL = ("--url", f"https://{HOST}")


@pytest.fixture(scope="module")
def provider():
    with MockProvider() as running:
        yield running


@pytest.fixture(scope="module")
def team(provider, tmp_path_factory):
    with Server(tmp_path_factory.mktemp("oidc") / "data", config=config_for(provider.issuer), day="") as server:
        yield server


def cookies_of(reply):
    """The cookies as a header. They are Secure, so the client would not return them over loopback HTTP."""
    return "; ".join(line.partition(";")[0] for line in reply.headers.get_list("set-cookie"))


def sign_in(team, provider, start="/sign-in", **claims):
    """Return the provider's query, and the reply to the callback."""
    begun = team.client().get(start)
    provider_query, now = httpx.URL(begun.headers["location"]).params, int(time.time())
    usual = {"iss": provider.issuer, "aud": "console", "sub": "1", "iat": now, "exp": now + 60, "nonce": provider_query["nonce"]}
    person = {"preferred_username": "eva", "email": "eva@example.com", "groups": ["engineers"]}
    provider.claims = {name: value for name, value in {**usual, **person, **claims}.items() if value is not None}
    return provider_query, team.client(cookie=cookies_of(begun)).get(
        "/sign-in/callback", params={"code": "c", "state": provider_query["state"]}
    )


def browser(team, provider, **claims):
    return team.client(cookie=cookies_of(sign_in(team, provider, **claims)[1]))


def test_a_link_leads_through_the_provider_and_back(team, provider):
    """Sign-in uses PKCE and returns to the requested page; the cookie is host-only and HTTPS-only, and valid until sign-out."""
    refused = team.client().get("/systems?owner=A%26B")
    provider_query, done = sign_in(team, provider, refused.headers["refresh"].partition("url=")[2])
    challenge = urlsafe_b64encode(sha256(provider.redeemed[-1]["code_verifier"].encode()).digest()).decode().rstrip("=")
    cookie, signed = done.headers.get_list("set-cookie")[-1], team.client(cookie=cookies_of(done))

    assert (refused.status_code, done.headers["location"]) == (401, f"https://{HOST}/systems?owner=A%26B")
    assert (provider_query["code_challenge"], provider_query["redirect_uri"]) == (challenge, f"https://{HOST}/sign-in/callback")
    assert cookie.startswith("__Host-supportable=") and "Secure" in cookie and "HttpOnly" in cookie
    assert "<bdi>eva</bdi></b> (engineer)" in signed.get("/access").text and "strict-transport-security" in done.headers
    origins = (f"http://{HOST}", team.address, f"https://{HOST}")
    assert [signed.post("/sign-out", headers={"origin": origin}).status_code for origin in origins] == [403, 403, 200]
    assert signed.get("/access").status_code == 401


def test_a_sign_in_never_leads_to_another_site(team, provider):
    """Whatever `next` says, the browser stays on this server."""
    for target in ("https://other.example", "//other.example", "/%5Cother.example", "@other.example", "/" + "a" * 5000):
        assert sign_in(team, provider, f"/sign-in?next={target}")[1].headers["location"].startswith(f"https://{HOST}/")


def test_a_token_that_is_not_for_this_sign_in_is_refused(team, provider, monkeypatch):
    """Sign-in fails for a wrong issuer, audience, nonce, key or browser, and for an expired token."""
    faults = [{"iss": "https://other.example"}, {"aud": "other"}, {"nonce": "other"}, {"nonce": None}, {"exp": 1}, {"sub": None}]
    replies = [sign_in(team, provider, **fault)[1] for fault in faults]
    provider_query, _ = sign_in(team, provider)
    replies.append(team.client().get("/sign-in/callback", params={"code": "c", "state": provider_query["state"]}))
    damaged = team.client(cookie=f"__Host-supportable-{provider_query['state']}=damaged")
    replies.append(damaged.get("/sign-in/callback", params={"code": "c", "state": provider_query["state"]}))
    monkeypatch.setattr(provider, "signing_key", ECKey.generate_key("P-256"))
    replies.append(sign_in(team, provider)[1])

    assert [(reply.status_code, cookies_of(reply)) for reply in replies] == [(401, "")] * 9


def test_an_unavailable_provider_is_reported(team, provider, monkeypatch):
    """The reply says what failed, and the log says why."""
    monkeypatch.setattr(provider, "is_down", True)
    _, done = sign_in(team, provider)

    assert done.status_code == 503 and "provider cannot be used" in done.text and provider.issuer in team.log()


def test_people_are_identified_by_subject_and_roles_follow_groups(team, provider, monkeypatch):
    """Namesakes stay separate, groups may come from UserInfo, and losing every group disables a person's tokens."""
    first = browser(team, provider, sub="2", preferred_username="sam")
    program = team.program(first, "read")
    monkeypatch.setattr(provider, "userinfo", {"sub": "3", "groups": "viewers"})
    second = browser(team, provider, sub="3", preferred_username="SAM\r\n", groups=None)

    assert "<bdi>SAM (2)</bdi></b> (viewer)" in second.get("/access").text
    assert sign_in(team, provider, sub="2", groups=None)[1].status_code == 401
    assert program.get("/api/v1/local/cases").status_code == 200
    assert sign_in(team, provider, sub="2", groups=["others"])[1].status_code == 403
    assert (program.get("/api/v1/local/cases").status_code, first.get("/").status_code) == (403, 403)


def test_only_the_provider_signs_in_under_the_public_name(team, command):
    """Sign-in links and proxy headers are not accepted, other hosts get only the health check, and the operator's tokens work."""
    forged = team.client(x_supportable_secret=SECRET, x_forwarded_user="eva", x_forwarded_groups="administrators")
    token = command("serve", "token", "operator", *team.data_options).stdout.strip()

    assert "links do not sign in" in command("serve", "link", *team.data_options).stderr
    assert forged.get("/").status_code == 401
    assert [team.client(host="192.0.2.1").get(path).status_code for path in ("/healthz", "/api/v1/openapi.json")] == [200, 400]
    assert team.client(authorization=f"Bearer {token}").get("/api/v1/local/cases").status_code == 200


def test_a_header_that_a_proxy_appended_to_is_not_trusted():
    """A duplicated user or secret header is rejected; groups may span several headers, and names may be UTF-8."""
    proxy, sent = Proxy(SECRET, "s", "u", "n", "e", "g"), [(b"s", SECRET.encode()), (b"u", "Zoë".encode()), (b"g", b"a, b"), (b"g", b"c")]

    assert person_in(Headers(raw=[*sent, (b"e", b"a@b\tc")]), proxy)[1:4] == ("Zoë", "", ("a", "b", "c"))
    for twice in sent[:2]:
        with pytest.raises(Refusal):
            person_in(Headers(raw=[*sent, twice]), proxy)


@pytest.mark.parametrize(
    ("config", "arguments", "message"),
    [
        ("", URL, "`--url` needs a sign-in"),
        (PROXY + ACCESS, (), "needs `--url`"),
        (PROXY + ACCESS, ("--url", f"http://{HOST}"), "must begin with https://"),
        (PROXY + ACCESS, ("--url", f"https://{HOST}/console"), "must not have a path"),
        (PROXY + ACCESS, ("--url", "http://127.0.0.1:1", "--host", "0.0.0.0"), "this machine only"),
        (PROXY, URL, "nobody could sign in"),
        (PROXY.replace("secret}", "team.yaml}") + ACCESS, URL, "one line of at least 32 characters"),
        (PROXY.replace("secret}", "nowhere}") + ACCESS, URL, "team.yaml:1:32: the file of `secret_file` cannot be read"),
        (f"{PROXY}\naccess: [{{group: a, role: viewer, owner: [A]}}]", URL, "did you mean `owners`"),
        (f"{PROXY}\naccess: [{{group: a, role: viewer, owners: []}}]", URL, "`owners` is empty"),
        (f"{PROXY}\naccess: [{{group: a, role: viewer, owners: }}]", URL, "`owners` is empty"),
        (f"{PROXY}\naccess: [{{group: a, role: administrator, owners: A}}]", URL, "cannot be limited"),
        (config_for("http://id.example.com"), URL, "`issuer` must begin with https://"),
    ],
)
def test_an_unsafe_or_invalid_configuration_prevents_startup(config, arguments, message, command, tmp_path):
    """The error is reported, and no data is created."""
    (tmp_path / "secret").write_text(SECRET)
    (tmp_path / "team.yaml").write_text(config)
    done = command("serve", "--data", tmp_path / "data", *arguments, *(["--config", tmp_path / "team.yaml"] if config else []))

    assert done.returncode == 2 and message in done.stderr and not (tmp_path / "data").exists(), done.stderr


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_documented_configurations_are_valid(encoding, tmp_path):
    """They also parse as Windows editors save them, and their `repr` contains no secret."""
    for page in ("team.md", "team-access.md"):
        for text in (text for kind, text in blocks(ROOT / "docs" / page) if kind == "yaml" and "sign_in" in text):
            for name in re.findall(r"_file: ([\w-]+)", text):
                (tmp_path / name).write_text(SECRET + "\n", encoding, newline="\r\n")
            (tmp_path / "team.yaml").write_text(text, encoding, newline="\r\n")
            settings = read_config(tmp_path / "team.yaml")

            assert settings.sign_in and settings.grants and SECRET not in repr(settings)
