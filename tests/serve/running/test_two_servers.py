"""Two real team servers on one PostgreSQL database, which both receive reports, judge and send mail."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from mail_server import MailServer, eventually
from supportable.serve.storage import outbox
from supportable.serve.storage.database import open_database
from team_server import ACCESS, Server, bundle, token_of

CLUSTERS = [f"cluster{number}" for number in range(6)]


def test_no_message_is_lost_or_doubled_when_the_sending_server_is_killed(server, tmp_path):
    """Each change is reported to both servers at once. The sender dies before a mail is acknowledged; the other repeats only that one."""
    database = server.new_database()
    with MailServer() as smtp, ExitStack() as stack, open_database(database) as opened, ThreadPoolExecutor(2) as threads:
        recipients = ", ".join(f"{{mail: {name}@example.com, owners: [{name}]}}" for name in CLUSTERS)
        notifications = f"settle_hours: 0, mail: {smtp.settings}, recipients: [{recipients}]"
        config = f"sign_in: {{proxy: {{secret_file: secret}}}}{ACCESS}notifications: {{{notifications}}}"
        sender = stack.enter_context(Server(tmp_path / "sender", config=config, database=database))
        engineer = sender.person("eva", "engineers")
        tokens = {name: token_of(engineer, "send", deployment=name, owner=name) for name in CLUSTERS}

        def report(name, *servers, fencing):
            data = bundle(f"{name}-a", (f"{name}-a", f"{name}-b"), fencing=fencing, minute=int(not fencing))
            nodes = [team.client(authorization=f"Bearer {tokens[name]}") for team in servers]
            list(threads.map(lambda node: node.post("/api/v1/reports", content=data).raise_for_status(), nodes))

        for name in CLUSTERS:
            report(name, sender, fencing=True)
        # The first mail shows that the first server holds the lock for sending.
        report(CLUSTERS[0], sender, fencing=False)
        smtp.wait_for(1)
        other = stack.enter_context(Server(tmp_path / "other", config=config, database=database))
        for name in CLUSTERS[1:-1]:
            report(name, sender, other, fencing=False)
        eventually(lambda: outbox.counts(opened)["sent"] == len(CLUSTERS) - 1)
        smtp.on_mail = lambda _: (sender.process.kill(), sender.process.wait())
        report(CLUSTERS[-1], other, fencing=False)
        eventually(lambda: outbox.counts(opened) == {"pending": 0, "sent": len(CLUSTERS), "failed": 0})

    assert sorted(mail.to[0].partition("@")[0] for mail in smtp.mails) == [*CLUSTERS, CLUSTERS[-1]]
    assert smtp.mails[-1].raw == smtp.mails[-2].raw and len({mail.message["message-id"] for mail in smtp.mails}) == len(CLUSTERS)
