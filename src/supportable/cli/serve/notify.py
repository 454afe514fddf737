"""`supportable serve notify-test`: send a test message to every recipient in the configuration."""

import argparse
from pathlib import Path

from supportable.cli.terminal import FAILED, MET, Command, print_report
from supportable.errors import Place, UsageError
from supportable.files.installation import require_extra


def _arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--config", metavar="FILE", required=True, help="the configuration file of the server")


def _run(options: argparse.Namespace) -> int:
    require_extra("serve", "httpx2", by="sending notifications")
    from supportable.serve.config import read_config
    from supportable.serve.notify.attempts import LoginRefused, Undelivered
    from supportable.serve.notify.content import payload_for_test
    from supportable.serve.notify.notifier import deliver
    from supportable.serve.notify.settings import WebhookFormat
    from supportable.serve.storage.outbox import MAIL, Audience, new_message

    notifications = read_config(Path(options.config)).notifications
    if notifications is None or not notifications.recipients:
        raise UsageError("the configuration lists no recipients", Place(options.config), "see docs/server/notifications.md")
    code = MET
    is_login_refused = False
    one_per_target = {recipient.target: recipient for recipient in notifications.recipients}
    for target, recipient in one_per_target.items():
        if is_login_refused and recipient.channel == MAIL:
            print_report(f"{target}: not tried, because the login was refused\n")
            continue
        try:
            deliver(new_message(recipient.channel, target, Audience(), payload_for_test()), recipient, notifications)
        except Undelivered as error:
            print_report(f"{target}: not sent: {error}\n")
            code = FAILED
            if isinstance(error, LoginRefused):
                is_login_refused = True
        else:
            accepted = "accepted; Teams runs its workflow afterwards, so check that the message is in the channel"
            print_report(f"{target}: {accepted if recipient.format == WebhookFormat.TEAMS else 'sent'}\n")
    return code


NOTIFY_TEST = Command("send a test message to every recipient of notifications", _arguments, _run)
