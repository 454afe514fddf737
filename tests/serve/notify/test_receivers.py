"""Slack, Teams and mail through Microsoft 365, against stand-ins; and the pause of mail after a refused login."""

import json
import re
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import pytest
import time_machine

from doc_examples import ROOT, blocks
from mail_server import WebhookReceiver, certificate, eventually
from running_console import database_for
from stand_ins import Chat, Microsoft365, Proxy, TokenEndpoint, answer
from supportable.serve.config import read_config
from supportable.serve.notify import content, notifier, posting
from supportable.serve.notify.attempts import LoginRefused, Undelivered
from supportable.serve.storage import events, outbox
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import Audience

pytestmark = pytest.mark.filterwarnings("ignore:.*login_data")
ORIGIN = "https://supportable.example.com"
CHATS = ("slack", "teams")


@pytest.fixture(autouse=True)
def _without_a_proxy(monkeypatch):
    for name in ("https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)


@pytest.fixture
def tls(tmp_path):
    return certificate(tmp_path / "ca.pem")


def settings_in(folder, section):
    (folder / "key").write_text("whsec_" + "QUJD" * 8)
    (folder / "password").write_text("open sesame\n")
    (folder / "team.yaml").write_text(f"notifications: {{{section}}}\n")
    return read_config(folder / "team.yaml")


def send(settings, payload=None):
    recipient = settings.notifications.recipients[0]
    message = outbox.new_message(recipient.channel, recipient.target, Audience(), payload or content.payload_for_test())
    notifier.deliver(message, recipient, settings.notifications)


def stored(name, lines=("New: Fencing is disabled.",), kind=events.ANSWER_CHANGED):
    event = events.Event(
        kind, name, "Storage", "Not supported (was: Supported)", lines, "/deployments/db", {"run": "1", "date": "2027-05-01"}
    )
    return events.StoredEvent("2027-01-05T12:00:00Z", event, None)


def shown_by(form, folder, payload):
    """Return the text and the links that a chat shows, and the request."""
    with Chat() as chat:
        send(settings_in(folder, f"recipients: [{{webhook: '{chat.url}/{form}', format: {form}}}]"), payload)
    ((text, links),) = chat.shown
    return text, links, chat.posts[0]


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("form", CHATS)
def test_a_chat_shows_every_line_and_link_of_the_mail(form, tmp_path):
    """For one event, for more than are listed, and for a digest. No secret is needed."""
    many = [stored(f"db{number}") for number in range(12)]
    beginning = {"headline": "2 systems need action.", "lines": ["Fine: 3."]}
    payloads = [content.payload_of(events.ANSWER_CHANGED, found, ORIGIN) for found in (many[:1], many)]
    for payload in (*payloads, content.digest_of(many, ORIGIN, beginning), content.digest_of([], ORIGIN, beginning)):
        text, links, post = shown_by(form, tmp_path, payload)
        mail = content.text_of(payload).partition("\n-- \n")[0].replace(" Full list:", "")
        lines = {line.strip(" =.") for line in mail.splitlines()}

        assert {line for line in lines if line not in text} == set(links) and "webhook-signature" not in post.headers


@pytest.mark.parametrize("form", CHATS)
def test_a_name_is_no_markup_in_a_chat(form, tmp_path):
    """It is shown as typed, and adds no mention or link. Slack reads markup only in `text`, where it is escaped."""
    name = "<!channel> <https://example.org|here> [x](https://example.org) *b* &amp;"
    text, links, post = shown_by(form, tmp_path, content.payload_of(events.ANSWER_CHANGED, [stored(name, (name,))], ORIGIN))

    assert text.count(name) == 2 and links == [f"{ORIGIN}/deployments/db"]
    assert not set("<>") & set(json.loads(post.body).get("text", ""))


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("form", CHATS)
def test_the_largest_message_still_arrives_and_counts_what_it_leaves_out(form, tmp_path):
    """Teams would accept a larger one, and show nothing."""
    large = [stored("東" * 200 + str(number), ("京" * 500,) * 30, kind) for kind in events.KINDS for number in range(11)]
    digest, _, _ = shown_by(form, tmp_path, content.digest_of(large, ORIGIN, {}))
    single, links, _ = shown_by(form, tmp_path, content.payload_of(events.ANSWER_CHANGED, large[:1], ORIGIN))
    ordinary = [stored(f"db{number}", ("x" * 400,) * 21) for number in range(11)]
    some, _, _ = shown_by(form, tmp_path, content.payload_of(events.ANSWER_CHANGED, ordinary, ORIGIN))

    assert digest.count("11 ") >= len(events.KINDS) and "Not supported" in single and links
    assert 0 < some.count("Owner:") == 11 - int(re.search(r"And (\d+) more$", some)[1]) and "And 1 more.\n" in some


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("no_text\nsecond line", ": no_text"),
        ('{\n  "error": "routing_key is missing"\n}', ': { "error": "routing_key is missing" }'),
        ("Cannot POST /api/sesame-1?sig=sesame%2F2, sesame/2", ": Cannot POST /api/…?sig=…, …"),
        ("<!DOCTYPE html>", ""),
        ("\x1b[31m", ": \\x1b[31m"),
    ],
)
def test_a_refusal_is_quoted_without_the_secret_of_the_url(text, shown, tmp_path):
    """Its first line says what the receiver wants."""
    path = "/api/sesame-1?sig=sesame%2F2"
    with WebhookReceiver() as receiver, pytest.raises(Undelivered) as refused:
        receiver.replies[path] = lambda handler: answer(handler, 400, text)
        send(settings_in(tmp_path, f"recipients: [{{webhook: '{receiver.url}{path}', secret_file: key}}]"))

    assert str(refused.value) == f"the webhook replied with status 400{shown}"


def test_only_public_services_are_reached_through_the_proxy(tmp_path, tls, monkeypatch):
    """The certificate is still verified, `no_proxy` applies, and other webhooks connect directly."""
    with Chat(tls) as chat, Proxy() as proxy:
        monkeypatch.setenv("https_proxy", f"http://me:p%40ss@127.0.0.1:{proxy.port}")
        slack = f"recipients: [{{webhook: '{chat.url}/slack', format: slack}}]"
        with pytest.raises(Undelivered, match="certificate is not trusted"):
            send(settings_in(tmp_path, slack))
        send(settings_in(tmp_path, f"{slack}, ca_file: ca.pem"))
        send(settings_in(tmp_path, f"recipients: [{{webhook: '{chat.url}/own', secret_file: key}}], ca_file: ca.pem"))
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        send(settings_in(tmp_path, f"{slack}, ca_file: ca.pem"))

    assert proxy.tunnels == [(chat.url.removeprefix("https://"), "Basic bWU6cEBzcw==")] * 2 and len(chat.posts) == 3


def test_the_time_limit_holds_in_a_tunnel(tmp_path, tls, monkeypatch):
    """A refusal whose body never ends is still reported by its status."""

    def drip(handler, beginning):
        with suppress(OSError):
            handler.wfile.write(beginning)
            while handler.wfile.write(b"<"):
                time.sleep(0.02)

    monkeypatch.setattr(posting, "TIMEOUT_S", 1)
    with WebhookReceiver(tls) as receiver, Proxy() as proxy:
        monkeypatch.setenv("https_proxy", f"127.0.0.1:{proxy.port}")
        for beginning, problem in ((b"HTTP/1.1 200 ", "no reply within 1 seconds$"), (b"HTTP/1.1 500 No\r\n\r\n", "status 500$")):
            receiver.replies["/slow"] = lambda handler, beginning=beginning: drip(handler, beginning)
            with pytest.raises(Undelivered, match=problem):
                send(settings_in(tmp_path, f"recipients: [{{webhook: '{receiver.url}/slow', format: slack}}], ca_file: ca.pem"))

    assert len(proxy.tunnels) == 2


@pytest.mark.parametrize(
    ("proxy", "problem"),
    [
        ("", "connection refused"),
        ("http://me:sesame@127.0.0.1:{port}", "connection refused"),
        ("socks5://me:sesame@127.0.0.1:{port}", "`https_proxy` must have the form http://HOST:PORT"),
        ("http://me:sesame@127.0.0.1:port", "`https_proxy` must have the form http://HOST:PORT"),
    ],
)
def test_a_failed_connection_is_explained_without_secrets(proxy, problem, tmp_path, monkeypatch, refusing_port):
    monkeypatch.setenv("https_proxy", proxy.format(port=refusing_port))
    with pytest.raises(Undelivered) as failed:
        send(settings_in(tmp_path, f"recipients: [{{webhook: 'https://127.0.0.1:{refusing_port}/sesame', format: slack}}]"))

    assert str(failed.value) == f"cannot reach the webhook: {problem}"


def mail_section(server, login, recipients="{mail: a@example.com}"):
    mail = f"host: 127.0.0.1, port: {server.port}, from: supportable@example.com, {login}"
    return f"ca_file: ca.pem, mail: {{{mail}}}, recipients: [{recipients}]"


def oauth(endpoint):
    return f"oauth: {{token_url: '{endpoint.url}/token', client_id: app, client_secret_file: password}}"


@pytest.mark.system("waits for mail and web servers")
def test_mail_is_sent_with_a_token_that_is_renewed_before_it_expires(tmp_path, tls):
    """One token serves many mails. After a refusal, which an administrator may have corrected, a new one is fetched."""
    with TokenEndpoint(tls) as endpoint, Microsoft365(tls, endpoint.issued) as server:
        settings = settings_in(tmp_path, mail_section(server, oauth(endpoint)))
        send(settings)
        send(settings)
        assert len(endpoint.issued) == 1
        endpoint.issued[0] = "revoked"
        with pytest.raises(LoginRefused, match=r"535 5\.7\.3 Authentication unsuccessful$"):
            send(settings)
        send(settings)
        with time_machine.travel(datetime.now(UTC) + timedelta(minutes=56)):
            send(settings)

    assert (len(server.mails), len(endpoint.issued), set(server.logins)) == (4, 3, {"XOAUTH2"}) and "sesame" not in repr(settings)


def test_a_refused_client_is_reported_and_an_outage_is_no_refusal(tmp_path, tls):
    """Only wrong credentials pause mail."""
    with TokenEndpoint() as endpoint, Microsoft365(tls, []) as server:
        settings, endpoint.secret = settings_in(tmp_path, mail_section(server, oauth(endpoint))), "another"
        with pytest.raises(LoginRefused, match=r"invalid_client: AADSTS7000215: Invalid client secret provided\.$"):
            send(settings)
        endpoint.replies["/token"] = lambda handler: answer(handler, 503, "<html>")
        server.refusal = "454 4.7.0 Temporary authentication failure"
        for temporary in (settings, settings_in(tmp_path, mail_section(server, "user: me, password_file: password"))):
            with pytest.raises(Undelivered, match=r"503|454") as failed:
                send(temporary)
            assert not isinstance(failed.value, LoginRefused)


@pytest.mark.system("waits for mail and web servers")
def test_a_refused_password_is_sent_once_an_hour_however_many_mails_wait(tmp_path, tls, monkeypatch, caplog):
    """Webhooks go on meanwhile. When the password is accepted again, every mail is sent."""
    monkeypatch.setattr(notifier, "POLL_S", 0.02)
    folder = Folder(tmp_path, url=database_for(tmp_path))
    upgrade(folder.database)

    def add_messages():
        """Add one for each recipient, and wait until none is due."""
        with open_database(folder.database) as database:
            for recipient in settings.notifications.recipients:
                outbox.add(database, recipient.channel, recipient.target, Audience(), content.payload_for_test())
            database.commit()
            eventually(lambda: not outbox.list_due(database))
            return {message.last_error for message in outbox.list_recent(database, state="pending")}

    with Microsoft365(tls, []) as server, Chat() as chat, time_machine.travel(datetime.now(UTC)) as clock:
        recipients = f"{{mail: a@example.com}}, {{mail: b@example.com}}, {{webhook: '{chat.url}/slack', format: slack}}"
        settings = settings_in(tmp_path, mail_section(server, "user: me, password_file: password", recipients))
        (running := notifier.Notifier(folder, settings)).start()
        try:
            for minutes, logins in ((0, 1), (50, 1), (11, 2)):
                clock.shift(timedelta(minutes=minutes))
                errors = add_messages()
                assert len(server.logins) == logins
            server.accepted.append("open sesame")
            with open_database(folder.database) as database:
                outbox.retry(database, outbox.list_recent(database, state="pending")[0].id)
                database.commit()
            server.wait_for(6)
            assert add_messages() == set()
        finally:
            running.stop()

    assert errors == {"mail is paused, because the login was refused", f"the mail server refused the login: {server.refusal}"}
    assert (len(server.mails), len(chat.shown), caplog.text.count("mail is paused for an hour")) == (8, 4, 2)


def test_notify_test_tries_a_password_once_and_claims_no_more_than_teams_said(tmp_path, tls, command):
    """Teams accepts a request before its workflow has looked at it."""
    with Microsoft365(tls, []) as server, Chat() as chat:
        hooks = ", ".join(f"{{webhook: '{chat.url}/{form}', format: {form}}}" for form in CHATS)
        settings_in(tmp_path, mail_section(server, "user: me, password_file: password", f"{{mail: a@b.org}}, {{mail: c@b.org}}, {hooks}"))
        done = command("serve", "notify-test", "--config", tmp_path / "team.yaml")

    outcomes = [re.search(r": (not sent|not tried|sent|accepted)", line)[1] for line in done.stdout.splitlines()]
    assert (done.returncode, outcomes) == (1, ["not sent", "not tried", "sent", "accepted"])
    assert (len(server.logins), len(chat.shown)) == (1, 2)


def test_the_documented_settings_are_valid(tmp_path):
    """They cover OAuth and every format."""
    found = []
    for text in (text for kind, text in blocks(ROOT / "docs" / "server/notifications.md") if kind == "yaml"):
        for name in re.findall(r"_file: ([\w-]+)", text):
            (tmp_path / name).write_text("whsec_" + "QUJD" * 8)
        (tmp_path / "team.yaml").write_text(text)
        found.append(read_config(tmp_path / "team.yaml").notifications)

    assert {recipient.format for section in found for recipient in section.recipients} == {"json", *CHATS}
    assert any(section.mail and section.mail.oauth for section in found)
