"""`supportable collect`: collect this node's evidence, and optionally send it to a team server.

The evidence is the output of commands and the configuration files that describe a cluster. It is written, without secrets, to a *bundle*:
an archive named `supportable-HOST-TIME.tar.gz`, which `supportable check` reads. Only Linux is collected directly. For Windows
(`--windows`), a machine without Python (`--shell`) and a daily run (`--schedule`), the command prints a script instead.

Exit codes: 0 everything on this machine was collected, 10 some items could not be, 3 no cluster service was found.
"""

import argparse
import json
import math
import os
import platform
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from supportable.cli.terminal import MET, NOT_MET, NOTHING, print_note, print_report, set_progress, width
from supportable.errors import UsageError, reason_of, require_choice
from supportable.evidence.collectors import collect
from supportable.evidence.collectors.script import script, windows_script
from supportable.formatting.words import printable


def arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of `collect`."""
    parser.add_argument(
        "-o", "--output", metavar="PLACE", help="the bundle: a new .tar.gz or .zip, or FOLDER/ (default: supportable-HOST-TIME.tar.gz here)"
    )
    parser.add_argument("--list", action="store_true", help="only show what would be run and read, and why")
    parser.add_argument("--shell", action="store_true", help="print a shell script that does the same on Linux without Python")
    parser.add_argument("--windows", action="store_true", help="print the PowerShell script that does the same on Windows")
    parser.add_argument(
        "--login", action="store_true", help="also query the databases on this machine, with the credentials that your own client has"
    )
    parser.add_argument(
        "--script",
        metavar="PRODUCT",
        help="print the few commands to run by hand for a product, with `--windows` those for Windows; `--script list` names the products",
    )
    parser.add_argument("--time-limit", metavar="SECONDS", help="the time limit for each command (default: see `--list`)")
    parser.add_argument("--send", metavar="URL", help="send the bundle to this team server; it is saved only with `-o`")
    parser.add_argument(
        "--token-file", metavar="FILE", help="the token for `--send` (default: the variable SUPPORTABLE_TOKEN, or /etc/supportable/token)"
    )
    parser.add_argument("--bundle", metavar="FILE", help="with `--send`: send this existing bundle instead of collecting")
    parser.add_argument(
        "--schedule",
        action="store_true",
        help="with `--send`: print a script that installs a daily systemd timer or Windows scheduled task",
    )
    parser.add_argument("--format", metavar="FORMAT", default="text", help="text or json (default: text)")


def run(options: argparse.Namespace) -> int:
    """Collect on this machine, or print a script that does."""
    require_choice(options.format, ("text", "json"), "format")
    limit_s = _parse_time_limit(options.time_limit)
    _check_sending_options(options)
    if options.shell:
        print_report(_shell_script(options))
        return MET
    if options.schedule:
        print_report(_schedule_script(options))
        return MET
    if options.bundle:
        send = _make_sender(options)
        print_report(_render_receipt(send(Path(options.bundle)), options.format))
        return MET
    if options.script is not None:
        if options.output or options.list or options.format != "text":
            raise UsageError("`--script` only prints commands", hint="leave out `-o`, `--list` and `--format`")
        print_report(script(options.script, windows=options.windows, width=width()))
        return MET
    if options.windows and options.login:
        raise UsageError("`--login` cannot be used with `--windows`", hint="run the script as `collect.ps1 -Login`")
    if options.windows or (sys.platform == "win32" and not options.list):
        if options.output:
            raise UsageError("on Windows this command does not collect", hint="it prints a PowerShell script: write `> collect.ps1`")
        print_report(windows_script())
        return MET
    if options.list:
        print_report(collect.table(options.format, width()))
        return MET
    if not sys.platform.startswith("linux"):
        raise UsageError(f"collecting is not supported on `{sys.platform}`", hint="run it on a Linux node, or use `--windows`")
    return _collect(options, limit_s)


def _shell_script(options: argparse.Namespace) -> str:
    from supportable.evidence.collectors.shell import shell_script

    prints_something_else = options.windows or options.list or options.script is not None
    if prints_something_else or options.bundle or options.format != "text":
        raise UsageError("`--shell` only prints the script for Linux", hint="write `supportable collect --shell > collect.sh`")
    if options.schedule:
        return _schedule_script(options)
    has_collecting_option = options.output or options.login or options.time_limit
    if has_collecting_option or options.send:
        hint = "write `supportable collect --shell > collect.sh`, and give them to `sh collect.sh`; or add `--schedule`"
        raise UsageError("the script takes `-o`, `--login`, `--time-limit` and `--send` itself", hint=hint)
    return shell_script()


def _collect(options: argparse.Namespace, limit_s: float | None) -> int:
    send = _make_sender(options) if options.send else None
    host, when = platform.node() or "localhost", time.time()
    stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(when))
    name = f"supportable-{host}-{stamp.replace('-', '').replace(':', '')}.tar.gz"
    with ExitStack() as stack:
        place = options.output or name
        if send and not options.output:
            # A bundle that is only sent leaves no file behind.
            place = str(Path(stack.enter_context(TemporaryDirectory()), name))
        collection = collect.collect(place, host, when, stamp, os.environ, limit_s, _show_progress, login=options.login)
        failed = collection.manifest.with_outcome("failed", "timed-out", "not-permitted", "too-large")
        if send is None:
            is_root = os.geteuid() == 0
            print_report(collect.report(collection, options.format, width(), is_root))
        else:
            for item in failed:
                print_note(printable(f"not collected: {item.how}: {item.reason}"))
            print_report(_render_receipt(send(Path(place)), options.format))
    if not collection.cluster:
        return NOTHING
    return NOT_MET if failed else MET


def _check_sending_options(options: argparse.Namespace) -> None:
    if not options.send:
        if options.schedule or options.bundle or options.token_file:
            hint = "add `--send URL` with your server's address"
            raise UsageError("`--schedule`, `--bundle` and `--token-file` need `--send`", hint=hint)
        return
    if options.list or options.script is not None:
        raise UsageError("`--list` and `--script` only print, so there is nothing to send", hint="leave out `--send`")
    if options.schedule and options.bundle:
        raise UsageError("`--schedule` and `--bundle` cannot be used together", hint="a scheduled report collects a new bundle each time")
    collects_now = not (options.schedule or options.bundle)
    if options.output:
        is_archive = options.output.endswith((".tar.gz", ".zip"))
        if not (collects_now and is_archive):
            raise UsageError("with `--send`, `-o` saves the new bundle as a .tar.gz or .zip", hint="leave out `-o`, or give such a file")
    if collects_now and _is_for_windows(options):
        raise UsageError("on Windows a PowerShell script collects and sends", hint="add `--schedule` to print it")


def _is_for_windows(options: argparse.Namespace) -> bool:
    return bool(options.windows) or sys.platform == "win32"


def _make_sender(options: argparse.Namespace) -> Callable[[Path], dict[str, str]]:
    """Check the address and the token before anything is collected, and return a function that sends a bundle.

    A token that *enrols* registers a new node: the server's receipt has the node's own token, which replaces it in the token file.
    """
    from supportable.evidence.collectors import sending, token_files

    server, token = sending.server_of(options.send), token_files.read_token(options.token_file, os.environ)
    if token.enrols and options.bundle:
        raise UsageError("only the node itself can enrol", hint="with `--bundle`, use a token that may `send` for its deployment")
    if token.enrols:
        token_files.prepare_file(token.file)

    def send(bundle: Path) -> dict[str, str]:
        try:
            data = bundle.read_bytes()
        except OSError as error:
            hint = "give a .tar.gz or .zip of `supportable collect`"
            raise UsageError(f"`{bundle}` cannot be read: {reason_of(error)}", hint=hint) from None
        receipt = sending.send(data, server, token, waiting=lambda text: print_note(printable(text)))
        if token.enrols:
            token_files.save_token(token.file, receipt.pop("token", ""))
            print_note(printable(f"Enrolled this node; its own token is now in {token.file}."))
        return receipt

    return send


def _render_receipt(receipt: dict[str, str], form: str) -> str:
    from supportable.evidence.collectors.sending import RESULTS

    if form == "json":
        return json.dumps(receipt) + "\n"
    result = RESULTS.get(receipt["result"], receipt["result"])
    return printable(f"Sent the evidence of {receipt['node']} for the deployment {receipt['deployment']}: {result}.") + "\n"


def _schedule_script(options: argparse.Namespace) -> str:
    from supportable.evidence.collectors import schedule, sending, token_files
    from supportable.files.installation import launch_command

    server = sending.server_of(options.send)
    if _is_for_windows(options):
        return schedule.windows_script(server, login=options.login)
    token_file = Path(options.token_file or token_files.TOKEN_FILE).absolute()
    collect_options = [f"--send={server}", f"--token-file={token_file}"]
    if options.login:
        collect_options.append("--login")
    if options.time_limit:
        collect_options.append(f"--time-limit={options.time_limit}")
    if options.shell and options.time_limit and not options.time_limit.isdecimal():
        raise UsageError("the shell script takes its time limit in whole seconds", hint="write, for example, `--time-limit 10`")
    command = None if options.shell else [*launch_command(), "collect"]
    return schedule.systemd_script(command, collect_options, login=options.login)


def _parse_time_limit(text: str | None) -> float | None:
    if text is None:
        return None
    try:
        seconds = float(text)
    except ValueError:
        seconds = math.nan
    if not 0 < seconds < math.inf:
        raise UsageError(f"`{text}` is not a time limit", hint="write seconds, for example `--time-limit 10`")
    return seconds


def _show_progress(how: str) -> None:
    set_progress(f"collecting: {how}")
