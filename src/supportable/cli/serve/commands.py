"""`supportable serve`: start the web console, for one person or a team, and make its links, tokens and systemd unit.

For one person, the console listens on this machine only, and a single-use link signs in. For a team, `--url https://...` names its address
behind a reverse proxy, and `--config` the sign-in. Its libraries are an optional extra, imported when a command needs them.
"""

import argparse
import os
import sys
import webbrowser
from collections.abc import Mapping
from pathlib import Path
from threading import Thread

from supportable.cli.question import load_extra_packs, pack_argument, pack_cache
from supportable.cli.serve.data import (
    absolute_path,
    data_arguments,
    data_commands,
    folder_options,
    read_data_folder,
    repeated_options,
    store_arguments,
)
from supportable.cli.serve.notify import NOTIFY_TEST
from supportable.cli.terminal import MET, Command, parse_date, print_note, print_report
from supportable.errors import UsageError, require_choice
from supportable.files.installation import launch_command, require_extra
from supportable.files.save import check_output_paths, save_files
from supportable.formatting.words import counted
from supportable.policy.question import PolicyQuery
from supportable.serve.access.roles import TOKEN_RIGHTS, UNLIMITED, Requester
from supportable.serve.config import OpenId, Settings, read_config, with_url
from supportable.serve.running.unit import unit_for
from supportable.serve.storage import keys
from supportable.serve.storage.backup import require_console
from supportable.serve.storage.database import open_database
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.schema import SCHEMA_STEPS

PORT = 8910
_LOOPBACK = {"127.0.0.1": "127.0.0.1", "localhost": "127.0.0.1", "::1": "::1"}
_LIBRARIES = ("starlette", "uvicorn", "python_multipart", "psutil", "icalendar", "httpx2")


def commands() -> Mapping[str, Command]:
    """Return the commands of `serve`."""
    return {
        "start": Command("start the console; `supportable serve` alone does the same", _start_arguments, _start),
        "link": Command("print a new single-use sign-in link", _person_arguments, _link),
        "token": Command("print a new token for the API, a node, Prometheus or an assistant", _token_arguments, _token),
        "notify-test": NOTIFY_TEST,
        **data_commands(),
        "site": Command("write the policy pages as a static site", _site_arguments, _site),
        "unit": Command("print a systemd unit that runs the console for your user", _unit_arguments, _unit, is_for_programs=True),
    }


def _person_arguments(parser: argparse.ArgumentParser) -> None:
    data_arguments(parser)
    _person_argument(parser)


def _person_argument(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--person", metavar="NAME", help="the name recorded with your changes (default: SUPPORTABLE_PERSON, or your user name)"
    )


def _unit_arguments(parser: argparse.ArgumentParser) -> None:
    store_arguments(parser)
    pack_argument(parser, "also load this pack (repeatable)")
    parser.add_argument("--port", metavar="N", type=int, default=PORT, help=f"the port; 0 picks a free one (default: {PORT})")
    parser.add_argument("--host", metavar="ADDRESS", default="127.0.0.1", help="listen on 127.0.0.1 (default) or ::1; others need `--url`")
    parser.add_argument("--url", metavar="URL", default="", help="serve a team at this https:// address, behind a reverse proxy")
    parser.add_argument("--config", metavar="FILE", help="a YAML file with sign-in, roles and notifications (docs/guide/team.md)")


def _start_arguments(parser: argparse.ArgumentParser) -> None:
    _unit_arguments(parser)
    _person_argument(parser)
    parser.add_argument("--in-container", action="store_true", help="listen on the container's address; publish it on 127.0.0.1 only")
    parser.add_argument("--no-browser", action="store_true", help="print the link, and do not open it")
    parser.add_argument("--no-link", action="store_true", help="print no link, as for a service whose output is logged")


def _current_user(options: argparse.Namespace, default: str | None = None) -> Requester:
    """Return who runs the command. Others read this name, as in "Accepted by eva", and a service may have no USER variable."""
    from getpass import getuser

    from supportable.case.entries import find_author

    try:
        return Requester(find_author(options.person) or default or getuser())
    except OSError:
        return Requester("the operator")  # A container's user id may have no name.


def _checked_port(options: argparse.Namespace) -> int:
    if not 0 <= options.port <= 65535:
        raise UsageError(f"{options.port} is not a port", hint="specify a number from 0 to 65535")
    return int(options.port)


def _settings(options: argparse.Namespace) -> Settings:
    """Return the checked settings. Other machines are served only at an HTTPS address, which needs a sign-in."""
    settings = with_url(read_config(Path(options.config)) if options.config else Settings(), options.url)
    if options.host not in _LOOPBACK and not settings.url.startswith("https:"):
        tunnel = f"ssh -L {options.port}:127.0.0.1:{options.port} HOST"
        hint = f"for a team, see docs/guide/team.md; for yourself, use `{tunnel}` or `--in-container`"
        raise UsageError(f"without `--url https://...` the console listens on this machine only, not on `{options.host}`", hint=hint)
    if isinstance(settings.sign_in, OpenId):
        require_extra("team", "authlib", by="the console")
    return settings


def _start(options: argparse.Namespace) -> int:
    settings = _settings(options)
    require_extra("serve", *_LIBRARIES, by="the console")
    from supportable.serve.running.server import run_server

    folder, cache = read_data_folder(options), pack_cache()
    question = PolicyQuery(packs=tuple(map(absolute_path, load_extra_packs(options))), cache=cache and absolute_path(cache))
    host = "0.0.0.0" if options.in_container else _LOOPBACK.get(options.host, options.host)  # noqa: S104 - requested by the option

    def ready(port: int) -> None:
        if settings.url:
            listening = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
            print_report(f"The console listens on {listening} for {settings.url}, with its data in {folder.shown}. Ctrl-C stops it.\n")
        else:
            _print_start_message(options, folder)
        sys.stdout.flush()

    run_server(folder, question, settings, host=host, port=_checked_port(options), print_note=print_note, ready=ready)
    return MET


def _print_start_message(options: argparse.Namespace, folder: Folder) -> None:
    where = "on every address of this container" if options.in_container else "on this machine only"
    print_report(f"The console runs {where}, with its data in {folder.shown}. Ctrl-C stops it.\n")
    if not options.no_link:
        link = _new_link(options, folder)
        print_report(f"Sign in with this link; it works once, within an hour:\n\n  {link}\n\n")
        # Without a desktop Python would start a browser inside this terminal.
        desktop = sys.platform in ("darwin", "win32") or "DISPLAY" in os.environ or "WAYLAND_DISPLAY" in os.environ
        if desktop and sys.stdout.isatty() and not options.no_browser:
            Thread(target=webbrowser.open, args=(link,), daemon=True).start()
    print_report(f"A new link: supportable serve link{repeated_options(options)}\n")


def _new_link(options: argparse.Namespace, folder: Folder) -> str:
    with open_database(folder.database) as database:
        if url := database.setting("url"):
            raise UsageError("links do not sign in to a team server", hint=f"open {url}")
        link = f"{database.setting('origin')}/sign-in?key={keys.make_link(database, _current_user(options))}"
        database.commit()
    return link


def _link(options: argparse.Namespace) -> int:
    folder = read_data_folder(options)
    require_console(folder)
    print_report(f"{_new_link(options, folder)}\n")
    return MET


def _token_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("name", metavar="NAME", help="its purpose; the Account page lists and revokes tokens")
    parser.add_argument("--may", metavar="RIGHT", default="read", help=f"{', '.join(TOKEN_RIGHTS)} (default: read)")
    days = f"days until it expires, at most {keys.TOKEN_DAYS_MAX} (default: {keys.TOKEN_DAYS})"
    parser.add_argument("--days", metavar="N", type=int, default=keys.TOKEN_DAYS, help=days)
    parser.add_argument(
        "--deployment", metavar="NAME", help="for `--may send`: the deployment, which the first report creates if it is new"
    )
    parser.add_argument(
        "--owner", metavar="NAME", help="limit the token to this owner's systems; the systems that its nodes create get this owner"
    )
    _person_arguments(parser)


def _token(options: argparse.Namespace) -> int:
    from supportable.serve.access import owner_names, tokens
    from supportable.serve.storage import audit

    require_choice(options.may, tuple(TOKEN_RIGHTS), "right")
    if (options.may == "send") != bool(options.deployment):
        hint = "specify both, or use `--may enrol` for all clusters"
        raise UsageError("`--may send` and `--deployment` must be used together", hint=hint)
    scope = {name: " ".join((getattr(options, name) or "").split()) for name in ("deployment", "owner")}
    if len(scope["deployment"]) > 120 or len(scope["owner"]) > 200:
        raise UsageError("the name is too long", hint="a deployment has up to 120 characters, an owner up to 200")
    folder = read_data_folder(options)
    schema_version = require_console(folder)
    has_current_schema = schema_version == len(SCHEMA_STEPS)
    who = _current_user(options, options.name)
    needs_current_schema = any(scope.values()) or options.may == "enrol"
    if needs_current_schema and not has_current_schema:
        raise UsageError("the data is from an earlier version", hint="start `supportable serve` once, which migrates it")
    with open_database(folder.database) as database:
        token, detail = tokens.create(database, who._replace(may=UNLIMITED), may=options.may, name=options.name, days=options.days, **scope)
        if has_current_schema:
            audit.record(database, who, audit.TOKEN, detail, action="supportable serve token")
            if warning := owner_names.warning_for(scope["owner"], owner_names.owners_in_use(database, who)):
                print_note(f"warning: {warning}")
        database.commit()
    print_report(f"{token}\n")
    return MET


def _site_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("folder", metavar="FOLDER", help="the output folder")
    parser.add_argument("--force", action="store_true", help="replace existing files")
    parser.add_argument("--as-of", metavar="DATE", help="colour the life cycles as of this date (default: today)")
    pack_argument(parser, "also load this pack (repeatable)")


def _site(options: argparse.Namespace) -> int:
    require_extra("serve", *_LIBRARIES, by="the console")
    from supportable.policy.load import load_all_packs
    from supportable.serve.policies import policies_of
    from supportable.serve.views.policies import site_files

    folder = Path(options.folder)
    as_of = parse_date(options.as_of) if options.as_of else ""
    policies = policies_of(load_all_packs(load_extra_packs(options), ()))
    files = [(folder / name, data) for name, data in site_files(policies, as_of).items()]
    folder.mkdir(parents=True, exist_ok=True)
    paths = [path for path, _ in files]
    check_output_paths(paths, options.force)
    new = [path for path in paths if not path.exists()]
    save_files(files, options.force, private=False)
    for path in new:
        path.chmod(0o644)  # a web server must be able to read them
    print_report(f"{folder}: {counted(len(files), 'file')}; open {folder / 'index.html'}\n")
    return MET


def _unit(options: argparse.Namespace) -> int:
    command = [*launch_command(), "serve", "--no-link", f"--port={_checked_port(options)}", *folder_options(read_data_folder(options))]
    url = _settings(options).url
    if url:
        command += [f"--url={url}", f"--host={options.host}"]
    if options.config:
        command.append(f"--config={absolute_path(options.config)}")
    command += [f"--pack={absolute_path(pack)}" for pack in options.pack]
    print_report(unit_for(command))
    return MET
