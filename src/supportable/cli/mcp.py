"""`supportable mcp`: serve the tools for an assistant. The SDK is an extra, and only this command imports it."""

import argparse
import gc
import sys
from importlib.util import find_spec

from supportable.cli.question import pack_argument
from supportable.cli.terminal import MET, print_note
from supportable.errors import SupportableError
from supportable.files.installation import install_hint


def arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    pack_argument(parser, "also load this pack (repeatable)")


def run(options: argparse.Namespace) -> int:
    """Serve until the client closes standard input."""
    # Version 1 of the SDK has no `mcp_types`.
    if find_spec("mcp") is None or find_spec("mcp_types") is None:
        raise SupportableError(f"this command needs the MCP SDK: {install_hint('mcp')}")
    from supportable.advisor import Advisor
    from supportable.mcp.server import Server

    server = Server(Advisor(packs=options.pack))
    if sys.stdin.isatty():
        print_note("Waiting for an MCP client on standard input; your assistant starts this command itself. Ctrl-D ends it.")
    gc.freeze()
    server.run("stdio")
    return MET
