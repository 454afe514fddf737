"""Splits the output of a command that ran on several machines: Ansible's ad hoc commands, a shell loop over `ssh`, `pdsh` and `clush`.

Each piece gets the command that ran remotely and its machine. Where the text does not show which machine printed a line, the piece is
marked with `OutputDoubt.MACHINE`, so that it is never taken for the output of the machine in the prompt.

>>> output = CommandOutput("a.txt", "n1: 5.14.0\\nn2: 4.18.0\\n", 0, command="pdsh -w n1,n2 uname -r")
>>> [(piece.machine, piece.command, piece.text) for piece in split_by_machine(output)]
[('n1', 'uname -r', '5.14.0\\n'), ('n2', 'uname -r', '4.18.0\\n')]
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from supportable.evidence.pasted.sessions import CommandOutput, OutputDoubt, parse_ssh_command
from supportable.evidence.readers.naming.machines import machine_name
from supportable.facts.fact import THIS_MACHINE

# What Ansible prints before the output of each host: `n1 | CHANGED | rc=0 >>`. With `--one-line` the output follows as `line`, and the
# JSON of a module as `result`: `n1 | SUCCESS => {`.
_ANSIBLE_HOST = re.compile(
    r"[ \t]{0,12}(?P<host>[\w.-]{1,255}) \| (?:(?i:CHANGED|SUCCESS|FAILED) \| rc=(?P<code>-?[0-9]{1,3})(?: >>| \| \(stdout\) ?(?P<line>.*))"
    r"|(?:CHANGED|SUCCESS|FAILED!|UNREACHABLE!) =>(?P<result> .*))"
)
# `ansible all -a 'uname -r'`. The three groups are the remote command in single, double or no quotes.
_ANSIBLE_COMMAND = re.compile(r"""(?:^|[$#>] )(?:sudo )?ansible .*?(?:-a|--args)[ =]?(?:'([^']*)'|"([^"]*)"|(\S+))""")
_AFTER_OUTPUT = ("ansible ", "[WARNING]: ", "[DEPRECATION WARNING]: ")
_LOOP = re.compile(r"for (?P<variable>\w{1,40}) in (?P<values>[^;]{1,300}); ?do (?P<body>.{1,400}?)[; ]+done(?P<pipe>.*)")
_RANGE = re.compile(r"([\w.-]*)\{([0-9]{1,3})\.\.([0-9]{1,3})\}([\w.-]*)")
_HOST = r"[\w.-]{1,255}"
_PARALLEL = re.compile(r"(?:pdsh|clush)(?: -[wgxlfutR] ?\S+| -\w+)* (?P<command>.+)")
_PREFIXED = re.compile(rf"(?P<host>{_HOST}):(?: |$)(?P<text>.*)")
_LOOP_LINES_MAX = 8


class _Line(NamedTuple):
    """A line of output, with its 0-based place and the machine that printed it. `host` is `None` if that is not known."""

    at: int
    host: str | None
    text: str


def split_by_machine(output: CommandOutput) -> list[CommandOutput]:
    """Return the output of each machine, or the output itself if its command did not run on several."""
    if " | " in output.text and (pieces := _split_ansible(output)):
        return pieces
    if output.command.startswith("for "):
        return _split_loop(output) or [output]
    if output.command.startswith(("pdsh ", "clush ")) and (parallel := _PARALLEL.fullmatch(output.command)):
        return _split_parallel_shell(output, parallel["command"].strip("\"'"))
    return [output]


def _lines(output: CommandOutput) -> list[str]:
    return [line.rstrip() for line in output.text.split("\n")]


def _make_piece(output: CommandOutput, lines: Sequence[_Line], command: str) -> CommandOutput:
    """Return consecutive lines of one machine as the output of the remote command."""
    host = lines[0].host
    piece = output.of_command(command, "".join(f"{line.text}\n" for line in lines), lines[0].at)
    if host is None:
        return piece._replace(machine=THIS_MACHINE, doubt=OutputDoubt.MACHINE)
    return piece._replace(machine=machine_name(host) or output.machine)


def _group_by_host(output: CommandOutput, lines: Sequence[_Line], command: str) -> list[CommandOutput]:
    return [_make_piece(output, list(host_lines), command) for _, host_lines in groupby(lines, key=lambda line: line.host)]


def _split_ansible(output: CommandOutput) -> list[CommandOutput]:
    lines = _lines(output)
    headers = [(index, header) for index, line in enumerate(lines) if (header := _ANSIBLE_HOST.fullmatch(line))]
    if not headers:
        return []
    above = lines[: headers[0][0]]
    command = _ansible_command([output.command, *above]) or ""
    is_other_output = any(above) and "ansible" not in output.command
    pieces = [output._replace(text="".join(f"{line}\n" for line in above))] if is_other_output else []
    ends = [*(index for index, _ in headers[1:]), len(lines)]
    for (start, header), end in zip(headers, ends, strict=True):
        host, below = header["host"], lines[start + 1 : end]
        host_lines = [_Line(index, host, line) for index, line in enumerate(_printed_by_host(below), start + 1)]
        if header["result"] is not None:
            pieces.append(_make_piece(output, [_Line(start, host, header["result"].strip()), *host_lines], command or "ansible"))
        elif header["line"] is not None:
            pieces.append(_make_piece(output, [_Line(start, host, header["line"].partition(" (stderr) ")[0])], command))
        elif host_lines:
            # A command that failed may have stopped early, and Ansible adds its own words to the last line.
            host_lines = [line._replace(text=line.text.removesuffix("non-zero return code")) for line in host_lines]
            piece = _make_piece(output, host_lines, command)
            pieces.append(piece if header["code"] == "0" else piece._replace(doubt=OutputDoubt.END))
        # The user may have called Ansible again, for the hosts that follow.
        command = _ansible_command(below) or command
    return pieces


def _ansible_command(lines: Sequence[str]) -> str | None:
    """Return the remote command of the last line that calls Ansible."""
    for line in reversed(lines):
        if call := _ANSIBLE_COMMAND.search(line[:500]):
            return call[1] or call[2] or call[3]
    return None


def _printed_by_host(lines: list[str]) -> list[str]:
    """Return the lines up to Ansible's next notice or call, without the comment above that."""
    end = next((index for index, line in enumerate(lines) if line.startswith(_AFTER_OUTPUT)), None)
    if end is None:
        return lines
    return lines[: end - 1] if end and lines[end - 1].startswith("# ") else lines[:end]


def _split_parallel_shell(output: CommandOutput, command: str) -> list[CommandOutput]:
    lines = [(index, _PREFIXED.fullmatch(line), line) for index, line in enumerate(_lines(output)) if line]
    host_lines = [_Line(index, match["host"], match["text"]) if match else _Line(index, None, line) for index, match, line in lines]
    pieces = _group_by_host(output, host_lines, command)
    is_interleaved = len(pieces) > len({piece.machine for piece in pieces})
    if is_interleaved:
        # A machine's output is spread over several pieces, so none is known to be complete.
        return [piece._replace(doubt=piece.doubt or OutputDoubt.END) for piece in pieces]
    return pieces


def _split_loop(output: CommandOutput) -> list[CommandOutput]:
    """Split the output of `for h in n1 n2; do ssh $h COMMAND; done`. Return nothing for a loop that reaches no other machine.

    The first of these that applies tells which machine printed a line:

    1. The loop prints a heading: `do echo "== $h"; ssh $h uname -r; done`.
    2. The machine prints its name first: `do ssh $h 'hostname; uname -r'; done`.
    3. There is exactly one line for each machine.
    """
    typed, lines = _whole_loop(output.command, _lines(output))
    loop = _LOOP.fullmatch(typed)
    if loop is None:
        # Whichever machines the loop reached, it was not the one in the prompt.
        return [output._replace(machine=THIS_MACHINE, doubt=OutputDoubt.MACHINE)] if re.search(r"\bssh ", typed) else []
    before_ssh, ssh, arguments = f" {loop['body']}".partition(" ssh ")
    if not ssh:
        before_ssh, ssh, arguments = loop["body"].partition(";ssh ")
    remote = parse_ssh_command(f"ssh {arguments}") if ssh else None
    if remote is None:
        return []

    target, command = remote
    command = re.sub(r"""["']?\s*; *echo[ "']*$""", "", command)  # A final `; echo` only prints an empty line.
    names_itself = re.match(r"(?:hostname(?: -[sf])?|uname -n) *(?:;|&&) *", command)
    if names_itself:
        command = command[names_itself.end() :]
    command = command.rstrip("\"'") + loop["pipe"]

    variable = re.compile(rf"\$(?:{loop['variable']}\b|\{{{loop['variable']}\}})")  # `$h` or `${h}`
    values = _expand_values(loop["values"])
    echo = next((text for text in re.findall(r"\becho ([^;&]+)", before_ssh) if variable.search(text)), None)
    if echo is not None:
        value_lines = list(_after_headings(lines, _compile_heading(echo, variable, values)))
    elif names_itself and values:
        hosts = "|".join(re.escape(variable.sub(value, target).partition(".")[0]) for value in values)
        host_name = re.compile(rf"(?P<value>{hosts})(?:\.{_HOST})?(?P<text>)")
        return _group_by_host(output, list(_after_headings(lines, host_name)), command)
    else:
        value_lines = _one_line_each(lines, values)
    return _group_by_host(output, list(_resolve_hosts(value_lines, variable, target)), command)


def _resolve_hosts(lines: Sequence[_Line], variable: re.Pattern[str], target: str) -> Iterator[_Line]:
    """Turn the loop's value in each line's `host` into the host that `ssh` reached: with the target `db$i`, `1` becomes `db1`."""
    for line in lines:
        host = line.host and variable.sub(line.host, target)
        has_other_variable = "$" in (host or "")
        yield line._replace(host=None if has_other_variable else host)


def _whole_loop(command: str, lines: list[str]) -> tuple[str, list[_Line]]:
    """Return a loop as one line, also if it was typed on several, and the lines that it printed."""
    typed = [command]
    for line in lines[:_LOOP_LINES_MAX]:
        if re.search(r"\bdone\b", typed[-1]):
            break
        typed.append(line.removeprefix(">").strip()[:200])
    printed = [_Line(index, None, line) for index, line in enumerate(lines)][len(typed) - 1 :]
    return re.sub(r"\bdo; ", "do ", "; ".join(text.rstrip(";") for text in typed)), printed


def _expand_values(text: str) -> list[str]:
    """Return the values of the loop's variable, or none if a command or another variable supplies them.

    >>> _expand_values("a n{08..10}"), _expand_values("{a,b}"), _expand_values("$(cat hosts)")
    (['a', 'n08', 'n09', 'n10'], ['a', 'b'], [])
    """
    values = []
    for word in text.split():
        if span := _RANGE.fullmatch(word):
            width = len(span[2]) if span[2].startswith("0") else 1
            values += [f"{span[1]}{number:0{width}}{span[4]}" for number in range(int(span[2]), int(span[3]) + 1)]
        elif choice := re.fullmatch(r"([\w.-]*)\{([\w.,-]+)\}([\w.-]*)", word):
            values += [f"{choice[1]}{part}{choice[3]}" for part in choice[2].split(",")]
        else:
            values.append(word.strip("\"'"))
    return values if all(re.fullmatch(_HOST, value) for value in values) else []


def _compile_heading(echo: str, variable: re.Pattern[str], values: Sequence[str]) -> re.Pattern[str] | None:
    """Return the pattern of what `echo` prints before a machine's output, unless any word of the output would match it."""
    try:
        words = shlex.split(echo)
    except ValueError:
        return None
    options = [word for word in words if re.fullmatch("-[ne]+", word)]
    printed = " ".join(word for word in words if word not in options).replace("\\n", "").strip()
    before, after, *_ = [*variable.split(printed), ""]
    if not (values or before or after):
        return None
    value = "|".join(map(re.escape, sorted(values, key=len, reverse=True))) or _HOST
    # After `echo -n`, the output begins on the line of the heading.
    text = r"(?![\w-]) *(?P<text>.*)" if "n" in "".join(options) else "(?P<text>)"
    return re.compile(f"{re.escape(before)}(?P<value>{value}){re.escape(after)}{text}")


def _after_headings(lines: Sequence[_Line], heading: re.Pattern[str] | None) -> Iterator[_Line]:
    """Yield each line with the value in the last heading. A loop prints a heading once, so a repetition belongs to the output."""
    value: str | None = None
    seen_values: set[str] = set()
    for line in lines:
        match = heading.fullmatch(line.text) if heading else None
        if match and match["value"] not in seen_values:
            value = match["value"]
            seen_values.add(value)
            if match["text"]:
                yield _Line(line.at, value, match["text"])
        else:
            yield line._replace(host=value)


def _one_line_each(lines: Sequence[_Line], values: Sequence[str]) -> list[_Line]:
    """Give each machine its line, if there are as many lines as machines and none is a message of `ssh`."""
    filled = [line for line in lines if line.text]
    has_message = any(re.match(r"ssh: |Warning: |\S+ password:", line.text) for line in filled)
    if len(filled) != len(values) or has_message:
        return list(lines)
    return [line._replace(host=value) for line, value in zip(filled, values, strict=True)]
