"""Delivery to a real SMTP server and a webhook receiver: settings, users' text, encryption, signatures, failures and kill -9."""

import base64
import hmac
import json
import os
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from threading import Event as Flag

import pytest
import time_machine
from aiosmtpd.smtp import AuthResult

from command_runs import without_pandas
from mail_server import MailServer, WebhookReceiver, certificate, eventually, status
from running_console import database_for
from supportable.errors import UsageError
from supportable.serve.config import read_config
from supportable.serve.notify import attempts, content, notifier, posting, webhook
from supportable.serve.notify.attempts import Undelivered
from supportable.serve.storage import events, outbox
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import Audience

KEY = b"k" * 32
HOSTILE = (
    "db\r\nBcc: other@example.org\r\n\r\n.\r\nMAIL FROM:<x@example.org>",
    "=?utf-8?q?a=0D=0ABcc=3A_other=40example.org?=",
    '<a href="https://example.org">db</a> &amp; =41',
    "x" * 5000,
    "Büro 東京 " * 30,
    "a\x00\x85\u2028\u202eb\udc80",
    ".",
)


def settings_in(folder, section):
    (folder / "key").write_text(f"whsec_{base64.b64encode(KEY).decode()}\n")
    (folder / "password").write_text("open sesame\n")
    (folder / "team.yaml").write_text(f"notifications: {{{section}}}\n")
    return read_config(folder / "team.yaml")


def event(name="db"):
    return events.Event(events.ANSWER_CHANGED, name, "Red", "changed", (name,), "/", {"run": "1"})


def send(settings, name="db", recipient=0):
    target = settings.notifications.recipients[recipient]
    payload = content.payload_of(
        events.ANSWER_CHANGED, [events.StoredEvent("2027-01-05T12:00:00Z", event(name), None)], "https://example.com"
    )
    message = outbox.new_message(target.channel, target.target, Audience(), payload)
    notifier.deliver(message, target, settings.notifications)
    return message


def add_event(folder):
    upgrade(folder.database)
    with open_database(folder.database) as database:
        events.record(database, [event()])
        database.commit()


def listed(folder):
    with open_database(folder.database) as database:
        return {message.target: message for message in outbox.list_recent(database)}


@contextmanager
def running(folder, settings):
    started = notifier.Notifier(folder, settings)
    started.start()
    try:
        yield
    finally:
        started.stop()


def test_configuration_errors_are_reported_with_their_location(tmp_path):
    """Each has a specific message, which never contains a secret or a webhook's path."""
    mail = "mail: {host: localhost, from: a@example.com"
    client = "token_url: 'https://example.com/token', client_id: c, client_secret_file: password"
    wrong = {
        "": "has no recipients",
        "recipients: [{mail: a@example.com}]": "without a mail server",
        f"{mail}}}, recipients: [{{mail: 'a@example.com, b@example.com'}}]": "not a mail address",
        f"{mail}}}, recipients: [{{mail: a@example.com, owners: []}}]": "`owners` is empty",
        f"{mail}}}, recipients: [{{mail: a@example.com, owner: Red}}]": "unknown key `owner`",
        f"{mail}}}, recipients: [{{mail: a@example.com, events: [answer]}}]": "not a value of `events`",
        f"{mail}, port: 0}}, personal_domains: [example.com]": "whole number",
        f"{mail}}}, personal_domains: ['*.example.com']": "not a domain",
        f"{mail}, security: none, user: a, password_file: password}}, personal_domains: [example.com]": "without encryption",
        f"{mail}}}, personal_domains: [example.com], ca_file: key": "no certificate",
        "recipients: [{webhook: 'http://example.com/sesame', secret_file: key}]": "must begin with https",
        "recipients: [{webhook: 'https://example.com/sesame', secret_file: password}]": "24 to 64 bytes",
        "recipients: [{webhook: 'https://example.com/sesame'}]": "`secret_file` is missing",
        "recipients: [{webhook: 'https://example.com/sesame', format: discord}]": "not a value of `format`",
        f"{mail}}}, recipients: [{{mail: a@example.com, format: slack}}]": "only for a webhook",
        f"{mail}, security: none, oauth: {{{client}}}}}, personal_domains: [example.com]": "without encryption",
        f"{mail}, password_file: password, oauth: {{{client}}}}}, personal_domains: [example.com]": "cannot be combined",
        f"{mail}, oauth: {{{client.replace('https', 'http')}}}}}, personal_domains: [example.com]": "must begin with https",
        "recipients: [{owners: [Red]}]": "exactly one of",
    }
    for section, expected in wrong.items():
        with pytest.raises(UsageError) as raised:
            settings_in(tmp_path, section)
        assert expected in raised.value.message and raised.value.place.line == 1 and "sesame" not in str(raised.value)


def test_user_text_is_escaped_in_headers_and_bodies(tmp_path):
    """No name can add a header, a recipient, a line or markup, and the mail shows the characters as typed."""
    with MailServer() as server:
        settings = settings_in(tmp_path, f"mail: {server.settings}, recipients: [{{mail: team@example.com}}]")
        sent = [send(settings, name) for name in ("db", *HOSTILE)]

    plain = server.mails[0]
    for name, message, mail in zip(("db", *HOSTILE), sent, server.mails, strict=True):
        shown = content.one_line(name, content.NAME_MAX)
        assert shown.isprintable() and (not name.isprintable() or shown.startswith(name[:100]))
        assert (mail.to, mail.message.keys()) == (["team@example.com"], plain.message.keys())
        assert mail.subject == mail.text.splitlines()[0] == f"{shown}: changed"
        assert len(mail.text.splitlines()) == len(plain.text.splitlines())
        assert mail.raw.isascii() and max(map(len, mail.raw.split(b"\r\n"))) <= 998 and not mail.message.defects
        assert (mail.message.get_content_type(), mail.message["message-id"]) == ("text/plain", f"<{message.id}@example.com>")


@pytest.mark.system("waits for mail and web servers")
@pytest.mark.filterwarnings("ignore:.*(login_data|Requiring AUTH while not requiring TLS)")
def test_mail_and_webhooks_are_encrypted_and_certificates_verified(tmp_path):
    """Nothing is sent to a server with an untrusted or mismatched certificate, or unencrypted if STARTTLS is missing."""
    context, logins = certificate(tmp_path / "ca.pem"), []

    def login(*arguments):
        logins.append(tuple(arguments[-1]))
        return AuthResult(success=True)

    def mail(server, security, more=", ca_file: ca.pem", host="127.0.0.1"):
        own = f"host: {host}, port: {server.port}, security: {security}, from: a@example.com, user: me, password_file: password"
        return settings_in(tmp_path, f"mail: {{{own}}}, recipients: [{{mail: b@example.com}}]{more}")

    with (
        MailServer(tls_context=context, require_starttls=True, authenticator=login) as upgrading,
        MailServer(tls=context, auth_require_tls=False, authenticator=login) as encrypted,
        MailServer(auth_require_tls=False, authenticator=login) as clear,
        WebhookReceiver(context) as receiver,
    ):
        hook = f"recipients: [{{webhook: '{receiver.url}', secret_file: key}}]"
        refused = [mail(upgrading, "starttls", ""), mail(encrypted, "tls", ""), mail(upgrading, "starttls", host="localhost")]
        for settings in (*refused, settings_in(tmp_path, hook)):
            with pytest.raises(Undelivered, match="certificate is not trusted"):
                send(settings)
        with pytest.raises(Undelivered, match="STARTTLS"):
            send(mail(clear, "starttls"))
        for settings in (mail(upgrading, "starttls"), mail(encrypted, "tls"), settings_in(tmp_path, f"{hook}, ca_file: ca.pem")):
            send(settings)

    assert [len(found) for found in (upgrading.mails, encrypted.mails, clear.mails, receiver.posts)] == [1, 1, 0, 1]
    assert logins == [(b"me", b"open sesame")] * 2


def test_the_signature_follows_standard_webhooks():
    """It matches the test vector of the specification's libraries."""
    key = base64.b64decode("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")

    signed = webhook.signature(key, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330, b'{"test": 2432232314}')

    assert signed == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="


def test_a_webhook_is_signed_follows_no_redirect_and_has_a_time_limit(tmp_path, monkeypatch):
    """The limit is for the whole reply, also one that arrives byte by byte."""

    def drip(handler):
        with suppress(OSError):
            handler.wfile.write(b"HTTP/1.1 2")
            while handler.wfile.write(b"0"):
                time.sleep(0.02)

    with WebhookReceiver() as receiver:
        receiver.replies = {"/moved": status(307, location="/elsewhere"), "/busy": status(503, retry_after="120"), "/slow": drip}
        hooks = ", ".join(f"{{webhook: '{receiver.url}{path}', secret_file: key}}" for path in ("/ok?a=1", *receiver.replies))
        settings = settings_in(tmp_path, f"recipients: [{hooks}]")
        message = send(settings, HOSTILE[0])
        with pytest.raises(Undelivered, match="redirects are not followed"):
            send(settings, recipient=1)
        with pytest.raises(Undelivered, match="503") as busy:
            send(settings, recipient=2)
        assert [post.path for post in receiver.posts] == ["/ok?a=1", "/moved", "/busy"]
        monkeypatch.setattr(posting, "TIMEOUT_S", 0.3)
        with pytest.raises(Undelivered, match=r"no reply within|timed out"):
            send(settings, recipient=3)

    _, headers, body = receiver.posts[0]
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
    assert headers["webhook-signature"] == f"v1,{base64.b64encode(hmac.digest(KEY, signed, 'sha256')).decode()}"
    assert (headers["webhook-id"], json.loads(body)["type"], busy.value.retry_after_s) == (message.id, "answer.changed", 120)


@pytest.mark.system("waits for several attempts")
def test_an_unreachable_target_loses_nothing_and_delays_no_other(tmp_path, monkeypatch):
    """Mail waits for its server, a webhook that hangs delays no other, and permanent refusals stay visible until they are retried."""
    monkeypatch.setattr(notifier, "POLL_S", 0.05)
    monkeypatch.setattr(attempts, "FIRST_DELAY_S", 1)
    folder, server, released = Folder(tmp_path, url=database_for(tmp_path)), MailServer(), Flag()
    server.replies["left@example.com"] = "550 no such user"
    with WebhookReceiver() as receiver:
        receiver.replies = {"/hangs": lambda handler: released.wait(60) and status(200)(handler), "/gone": status(410)}
        hooks = ", ".join(f"{{webhook: '{receiver.url}/{path}', secret_file: key}}" for path in ("hangs", "gone", "ok"))
        settings = settings_in(
            tmp_path, f"mail: {server.settings}, recipients: [{hooks}, {{mail: left@example.com}}, {{mail: a@example.com}}]"
        )
        targets = [recipient.target for recipient in settings.notifications.recipients]

        def states_are(*states):
            return eventually(lambda: [getattr(listed(folder).get(target), "state", "") for target in targets] == list(states))

        add_event(folder)
        with running(folder, settings):
            states_are("pending", "failed", "sent", "pending", "pending")
            assert "connection refused" in eventually(lambda: listed(folder)["a@example.com"].last_error)
            with server, open_database(folder.database) as database:
                states_are("pending", "failed", "sent", "failed", "sent")
                assert listed(folder)["left@example.com"].last_error == "the mail server refused the recipient: 550 no such user"
                assert outbox.counts(database) == {"pending": 1, "sent": 2, "failed": 2}
                server.replies.clear()
                released.set()
                assert outbox.retry(database, listed(folder)["left@example.com"].id) == 1
                database.commit()
                states_are("sent", "failed", "sent", "sent", "sent")
                assert outbox.discard(database) == 1

    assert [mail.to for mail in server.mails] == [["a@example.com"], ["left@example.com"]]
    assert sorted(post.path for post in receiver.posts) == ["/gone", "/hangs", "/ok"]


def test_retries_back_off_and_stop_after_about_five_days(tmp_path):
    """The message then stays in the outbox with its last error."""
    upgrade(address := database_for(tmp_path) or tmp_path / "console.sqlite")
    with open_database(address) as database, time_machine.travel(1_800_000_000, tick=False) as traveller:
        outbox.add(database, "mail", "a@example.com", Audience(), content.payload_for_test())
        delays = []
        while waiting := outbox.list_due(database):
            attempts.record_attempt(database, outbox.load_due(database, waiting[0].id), Undelivered("down"))
            assert not outbox.list_due(database)
            next_at = outbox.list_recent(database)[0].next_at
            delays.append(datetime.fromisoformat(next_at).timestamp() - time.time())
            traveller.shift(delays[-1])
        traveller.shift(timedelta(days=400))
        outbox.remove_old(database)

        assert delays[:8] == [5, 15, 45, 135, 405, 1215, 3600, 3600] and 4.5 < sum(delays) / 86400 < 5.5
        assert [(message.state, message.last_error) for message in outbox.list_recent(database, state="failed")] == [("failed", "down")]


KILLED_AT_EVERY_COMMIT = """
import itertools, os, signal, sys, time
from pathlib import Path
from supportable.serve.config import read_config
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.folder import Folder
from supportable.serve.storage import events, outbox
from supportable.serve.notify import notifier

folder, commit, notifier.POLL_S = Folder(Path(sys.argv[1])), Database.commit, 0.02
settings = read_config(folder.path / "team.yaml")
for point in itertools.count():
    with open_database(folder.database) as database:
        events.record(database, [events.Event("node.silent", f"event-{point}-", "Red", "", (), "/", {})])
        database.commit()
    for deadly in (point, None):
        if not os.fork():
            steps = itertools.count()

            def commit_or_die(database):
                for step in (lambda: commit(database), lambda: None):
                    if next(steps) == deadly:
                        os.kill(os.getpid(), signal.SIGKILL)
                    step()

            Database.commit = commit_or_die
            running = notifier.Notifier(folder, settings)
            running.start()
            with open_database(folder.database) as database:
                while events.oldest(database, events.READY) or outbox.counts(database)["pending"]:
                    time.sleep(0.01)
            running.stop()
            os._exit(0)
        if os.waitstatus_to_exitcode(os.wait()[1]) == 0 and deadly is not None:
            sys.exit(print(point))
"""


@pytest.mark.system("starts slow processes")
@pytest.mark.skipif(os.name != "posix", reason="needs fork")
def test_kill_9_before_or_after_any_commit_loses_no_message_and_a_repeat_is_identical(tmp_path):
    """A real process is killed at its first commit, then at its second and so on, and started again each time."""
    upgrade(tmp_path / "console.sqlite")
    with MailServer() as server:
        settings_in(tmp_path, f"mail: {server.settings}, recipients: [{{mail: a@example.com}}, {{mail: b@example.com}}]")
        command = [sys.executable, "-c", KILLED_AT_EVERY_COMMIT, str(tmp_path)]
        kills = int(subprocess.run(command, check=True, stdout=subprocess.PIPE, timeout=300, env=without_pandas(os.environ)).stdout)

    different = {mail.raw: mail for mail in server.mails}.values()
    assert kills >= 10 and len(server.mails) > len(different)
    assert len({mail.message["message-id"] for mail in different}) == len(different)
    assert sorted((mail.subject.partition(":")[0], *mail.to) for mail in different) == sorted(
        (f"event-{point}-", f"{name}@example.com") for point in range(kills + 1) for name in "ab"
    )
