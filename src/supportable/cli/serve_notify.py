"""`supportable serve notify-test`: send a test message to every recipient in the configuration."""

from __future__ import annotations

import argparse
from pathlib import Path

from supportable.cli.terminal import FAILED, MET, Command, print_report
from supportable.errors import Place, UsageError


def _arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--config", metavar="FILE", required=True, help="the configuration file of the server")


def _run(options: argparse.Namespace) -> int:
    from supportable.serve.config import read_config
    from supportable.serve.notify.content import trial_payload
    from supportable.serve.notify.notifier import deliver
    from supportable.serve.notify.outbox import Audience, Undelivered, new_message

    notifications = read_config(Path(options.config)).notifications
    if notifications is None or not notifications.recipients:
        raise UsageError("the configuration lists no recipients", Place(options.config), "see docs/notifications.md")
    code = MET
    for target, recipient in {recipient.target: recipient for recipient in notifications.recipients}.items():
        try:
            deliver(new_message(recipient.channel, target, Audience(), trial_payload()), recipient, notifications)
            print_report(f"{target}: sent\n")
        except Undelivered as error:
            print_report(f"{target}: not sent: {error}\n")
            code = FAILED
    return code


NOTIFY_TEST = Command("send a test message to every recipient of notifications", _arguments, _run)
