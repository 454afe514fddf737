"""Splits a terminal session or ticket text into its outputs, at prompts and code fences (Markdown, Jira, BBCode, HTML).

Each output records the command and machine from its prompt:

>>> session = Evidence("a.txt", "[root@n1 ~]# uname -r\\n5.14.0\\n[root@n2 ~]# uname -r\\n4.18.0\\n")
>>> [(output.machine, output.command, output.text) for output in split_session(session)]
[('n1', 'uname -r', '5.14.0\\n'), ('n2', 'uname -r', '4.18.0\\n')]

A reader then parses each output into records: the facts and lists that it shows. `CommandOutput` also limits those to what the text proves.
After `| grep`, for example, lines are missing, so nothing may be inferred from what the output lacks.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from enum import Enum
from typing import NamedTuple

from supportable.evidence.pasted.later_changes import changes_cluster
from supportable.evidence.pasted.paragraphs import Content, Span
from supportable.evidence.readers.formats import FORMATS
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.completeness import valid_for_partial_text
from supportable.evidence.readers.reader import ConditionalObservation, Evidence, NetworkInterface, ReaderOutput, UsableFenceDevices
from supportable.facts.fact import THIS_MACHINE, Observation, UnclearInput
from supportable.facts.field_names import NODE_VERSION_FIELDS

_PROMPT = (
    r"(?:\[(?:[\w.-]{1,60}@)?(?P<bracket_host>[\w.-]{1,255})(?:[ :][^\]\n]{1,120}|~)\] ?[#$%>]"  # [root@n1 ~]#
    r"|[\w.-]{1,60}@(?P<user_host>[\w.-]{1,255}):(?:[~/][^\s#$>]{0,120}>(?= )|[^\n#$]{1,120}[#$])"  # root@n1:~#
    r"|(?P<path_host>^[\w.-]{1,255}|[\w.-]{1,255}(?=:~)):(?:~|/(?!/))[^\n#>$]{0,120}[#>$]"  # n1:~ #
    r"|(?:\[PS\] ?|(?:\[(?P<windows_host>[\w.-]{1,255})\]: )?PS |^)[A-Z]:\\[^>\n]{0,200}>"  # C:\>, [PS] C:\>, [n1]: PS C:\>
    r"|PS ?>|crm\([\w./-]{1,255}\)\w{0,20}#)"  # PS>, crm(live)configure#
    r"(?P<command>[^\n]{0,400})"
)
_PROGRAMS = ["cat", *(program for form in FORMATS for program in form.programs)]
_KNOWN_COMMANDS = [command for form in FORMATS for command in form.commands]
_UNIX_LINES = [command.line for command in _KNOWN_COMMANDS if not command.on_windows]
_OTHER_LINES = [line for line in _UNIX_LINES if line.partition(" ")[0] not in _PROGRAMS]
COMMANDS = "|".join(map(re.escape, _PROGRAMS + _OTHER_LINES))
"""A pattern for the programs and command lines whose output is read."""
_ON_OTHER_MACHINES = rf"ansible(?= .*-[am] )|for \w+ in(?= .*(?:; ?do\b|[0-9}})]\r?$))|(?:ssh|pdsh|clush)(?= .*\b(?:{COMMANDS}) )"
# `# pcs status` or `n1$ uname -a`. A lone `#` can also start a comment, so it counts as a prompt only before a known command.
_SHORT_PROMPT = (
    r"(?:(?:root ?|-?(?:ba)?sh-[0-9.]{1,6}|~\]?|(?:[\w.-]{1,60}@)?(?P<short_host>[\w.-]{1,60}))?[#$]) {1,2}"
    rf"(?P<unprompted>(?:sudo )?(?:{COMMANDS}|{_ON_OTHER_MACHINES})(?!\w)[^\n]{{0,400}})"
)
# `{code}`, `{noformat}`, `[code]`, `<pre>`
_TAG = r"\{(?:code|noformat)(?::[^}\n]{1,80})?\}|\[/?(?:code|CODE)(?:=\w{1,20})?\]|(?:</?(?:pre|code)>){1,2}"
# A PowerShell command that stands on a line without a prompt: `Get-ClusterNode`.
_CMDLET = r"(?P<cmdlet>(?:Get-[A-Z]|get-(?i:cluster|exchange|database))\w{2,60}(?:(?: *\|| +-| +Win32_)[^\n]{1,400})?)\r?"
_FENCE = r"(?P<fence>(?:```|~~~)[^\n`]{0,40})"
# Any of the above: what ends one output and begins the next. A tag may share its line with the prompt or the output, so a line also
# begins after one.
_BOUNDARY = re.compile(
    r"(?:^|(?<=code[]}>])|(?<=CODE\])|(?<=<pre>)|(?<=format\}))"  # The start of a line, or the end of a tag.
    rf"(?:(?P<margin>[ \t]{{0,12}})(?:{_PROMPT}|{_FENCE})|{_SHORT_PROMPT}|{_CMDLET})$\n?"  # Only a prompt or fence may be indented.
    rf"|(?P<tag>{_TAG})(?:\r?\n)?",  # Or else a tag, anywhere.
    re.MULTILINE,
)
_HOST_GROUPS = ("bracket_host", "user_host", "path_host", "windows_host", "short_host")
# The options that take a value are those of ssh(1).
_SSH = re.compile(r"""ssh(?: +-[BbcDEeFIiJLlmOoPpQRSWw] *(?:"[^"]*"|'[^']*'|\S+)| +-\w+)*+ +(\S+) +(.+)""")
_IN_CONTAINER = re.compile(
    r"(?:sudo )?(?:docker(?:-compose)?|podman|nerdctl|crictl|kubectl|oc|lxc|incus|pct)(?: \S+){0,8}? (?:exec|run|rsh|debug) "
)
# A privileged container that changes to the root of its host shows the host. `kubectl` and `oc` reach some other machine.
_BACK_ON_HOST = re.compile(r"(?:sudo )?(?:docker|podman|nerdctl) .* chroot /host ")
# The host name that Docker and Podman give a container.
_CONTAINER_ID = re.compile(r"[0-9a-f]{12}")
# Filters, and commands that ask for a part only.
_SHOWS_A_PART = re.compile(
    # pcs status | grep Online
    r"(?:^|\|)\s*(?:[efz]?grep|rg|head|tail|sed|awk|cut|uniq|find(?:str)?(?:\.exe)?|sls|where|where-object|select-string|\?)(?:[\s{]|$)"
    r"|\|\s*select(?:-object)?\s[^|]*-(?:first|last|skip|index)\b"  # Get-ClusterNode | Select -First 1
    r"|^(?:(?:crm )?conf\w* )?show +(?!xml\s*$|obscure:)\w"  # crm configure show fence1
    r"|(?<!get)-clusternode\b"  # Suspend-ClusterNode
    r"|get-clusternode(?: +-cluster +\S+)? +(?:-name\b|[\w\"'$*])"  # Get-ClusterNode -Name n1
    r"|^cmviewcl\b.* -[np]\b"  # cmviewcl -v -n n1
    r"|get-clustergroup\b.*\|\s*get-clusternode"  # Get-ClusterGroup sql | Get-ClusterNode
    r"|^corosync-cfgtool\b.* -i"  # corosync-cfgtool -s -i 10.0.0.1
    r"|^pcs status\b.* --hide-inactive"
    r"|^pcs stonith (?:config|show|status) +\w"  # pcs stonith config fence1
    r"|^clpstat\b.* -h\b"  # clpstat -h n1
    # Get-MailboxDatabaseCopyStatus DB1, but not with only `*` or `-Server n1`
    r"|get-mailboxdatabasecopystatus +(?! *(?:\||$)|(?:-identity +)?\* *(?:\||$)|-server +\S+ *(?:\||$))"
    r"|get-mailboxdatabase +[^ |][^|]*\|\s*get-mailboxdatabasecopystatus"  # Get-MailboxDatabase DB1 | Get-MailboxDatabaseCopyStatus
    r"|get-physicaldisk +[^ |]"  # Get-PhysicalDisk -CanPool $true
    r"|^apt list\b.* --(?:manual-installed|upgrade?able)"
    r"|-replica\b",
    re.IGNORECASE,
)
_MACHINE_RECORDS = (Observation, UnclearInput, ConditionalObservation, NetworkInterface, UsableFenceDevices)
_COMMAND_CHARS_MAX = 150
"""A longer command may have its output on the same line."""
_WMI_CLASS = re.compile(r"\bWin32_\w{1,60}", re.IGNORECASE)


class OutputDoubt(Enum):
    """What is not known about an output, and limits what it proves."""

    MACHINE = "which machine printed it"
    END = "whether it is complete"
    BREAKS = "where its lines end"


class CommandOutput(NamedTuple):
    """What one command printed. Readers go by its `name` as by a file's, and `lines_before` it lets them cite the pasted file's lines."""

    name: str
    text: str
    lines_before: int
    command: str = ""
    machine: str = THIS_MACHINE
    doubt: OutputDoubt | None = None
    was_one_line: bool = False
    """Whether all of it stands on one line of the file."""
    is_leftover: bool = False
    """Whether it was cut from the output above it."""

    def of_command(self, command: str, text: str, lines_before: int) -> CommandOutput:
        """Return a part of this output that another command printed. `lines_before` counts from this output's start."""
        command = command.strip().removeprefix("sudo ")
        name = _name_output(self.name, command)
        return self._replace(name=name, text=text, lines_before=self.lines_before + lines_before, command=command)

    def keep_proven(self, records: Iterable[ReaderOutput]) -> Iterator[ReaderOutput]:
        """Yield the records that this output supports. Partial output gives no complete list, no count and no absence."""
        is_partial = self.doubt is not None or _SHOWS_A_PART.search(self.command)
        return valid_for_partial_text(records) if is_partial else iter(records)

    @property
    def is_from_container(self) -> bool:
        """Whether the command ran in a container, whose system and name are not those of a node."""
        runs_in_container = _IN_CONTAINER.match(self.command) is not None and _BACK_ON_HOST.match(self.command) is None
        return runs_in_container or _CONTAINER_ID.fullmatch(self.machine) is not None

    def assign_machine(self, entry: ReaderOutput) -> ReaderOutput:
        """Assign a record about `THIS_MACHINE` (whichever printed it), or a version of the application, to the machine in the prompt."""
        if self.machine and isinstance(entry, _MACHINE_RECORDS) and entry.item == THIS_MACHINE:
            return entry._replace(item=self.machine)
        if isinstance(entry, Observation | ConditionalObservation) and entry.field in NODE_VERSION_FIELDS and not self.is_from_container:
            return entry._replace(seen_on=entry.seen_on or self.machine)
        return entry


def without_own_machine(records: Sequence[ReaderOutput]) -> list[ReaderOutput]:
    """Return what an output of a container says about the application and its members, without what it says about the container."""
    if all(isinstance(entry, _MACHINE_RECORDS) and entry.item is not None for entry in records):
        return []
    return without_unnamed_machine(records)


def without_unnamed_machine(records: Sequence[ReaderOutput]) -> list[ReaderOutput]:
    """Return the records without those about the machine that printed them, unless they name it."""
    return [entry for entry in records if not (isinstance(entry, _MACHINE_RECORDS) and entry.item == THIS_MACHINE)]


def parse_ssh_command(command: str) -> tuple[str, str] | None:
    """Return the host and the remote command of an `ssh` command line.

    >>> parse_ssh_command("ssh -q -o BatchMode=yes root@n2 'uname -a'"), parse_ssh_command("ssh n2")
    (('n2', 'uname -a'), None)
    """
    match = _SSH.fullmatch(command)
    if match is None:
        return None
    return match[1].replace('"', "").rpartition("@")[2], match[2].strip("\"'").removeprefix("sudo ")


def split_session(evidence: Evidence, within: int = 8192) -> tuple[CommandOutput, ...] | None:
    """Split a text into outputs, or return `None` if there is no prompt or fence `within` its first characters."""
    if _BOUNDARY.search(evidence.text, 0, within) is None:
        return None
    session, pieces = evidence.text, []
    # What the last prompt or fence said about the text below it, which begins at the offset `start`.
    start, lines_before = 0, 0
    command, machine, is_fenced, margin = "", THIS_MACHINE, False, ""
    for boundary in [*_BOUNDARY.finditer(session), None]:
        end = len(session) if boundary is None else boundary.start()
        text, prose = _split_at_margin(margin, session[start:end])
        # A command that changes the cluster counts even if it prints nothing.
        if text.strip() or changes_cluster(command) or len(command) > _COMMAND_CHARS_MAX:
            # Text outside fences is prose, so the file name must not be used to recognise it. A final `/` hides it from the readers.
            name = _name_output(evidence.name if command or is_fenced else f"{evidence.name}/", command)
            pieces.append(CommandOutput(name=name, text=text, lines_before=lines_before, command=command, machine=machine))
        if prose.strip():
            pieces.append(CommandOutput(name=f"{evidence.name}/", text=prose, lines_before=lines_before + text.count("\n")))
        if boundary is None:
            break
        lines_before += session.count("\n", start, boundary.end())
        start = boundary.end()
        if boundary["fence"] or boundary["tag"]:
            is_fenced = not is_fenced
        margin = "" if is_fenced else boundary["margin"] or ""
        machine, command = _read_prompt(boundary)
    return tuple(pieces)


def _read_prompt(boundary: re.Match[str]) -> tuple[str, str]:
    """Return the machine and the command of a prompt; after `ssh`, the remote ones. A fence has neither."""
    typed = _first_group(boundary, ("command", "unprompted", "cmdlet")).strip().removeprefix("sudo ")
    host, command = parse_ssh_command(typed) or (_first_group(boundary, _HOST_GROUPS), typed)
    return machine_name(host), command


def _first_group(boundary: re.Match[str], names: Sequence[str]) -> str:
    return next(filter(None, (boundary[name] for name in names)), "")


def split_output(output: CommandOutput, starts: list[int]) -> Iterator[CommandOutput]:
    """Split an output at these lines. The prompt's command name and machine apply only to the first piece."""
    lines = output.text.split("\n")
    # An output may begin below a line such as "Printing status". An empty line shows that the text above is the command's own.
    is_apart = starts[0] > 1 and not lines[starts[0] - 1].strip() and any(map(str.strip, lines[: starts[0]]))
    last_own_start = 0 if is_apart and output.command else starts[0]  # The start of the last piece that the prompt's command printed.
    for start, end in zip([0, *starts], [*starts, None], strict=True):
        text = "\n".join(lines[start:end]) + "\n" * (end is not None)
        if not text.strip():
            continue
        piece = output._replace(text=text, lines_before=output.lines_before + (0 if output.was_one_line else start))
        yield piece if start <= last_own_start else piece._replace(name=f"{output.name}/", machine=THIS_MACHINE)


def cut_spans(output: CommandOutput, spans: Sequence[Span]) -> Iterator[CommandOutput]:
    """Yield the parts of an output, without a person's words. The prompt's command name and machine apply only to the first."""
    lines = output.text.split("\n")
    rest = output
    for start, end, content in spans:
        if content is Content.WORDS:
            continue
        text = "\n".join(lines[start:end]) + "\n" * (end < len(lines))
        doubt = output.doubt or (OutputDoubt.END if content is Content.BEGINNING else None)
        yield rest._replace(text=text, lines_before=output.lines_before + start, doubt=doubt)
        rest = output._replace(name=f"{output.name}/", machine=THIS_MACHINE, is_leftover=True)


def _split_at_margin(margin: str, text: str) -> tuple[str, str]:
    """Return the output under an indented prompt, and the less indented text that follows an empty line."""
    indented = margin and text.lstrip("\r\n").startswith(margin)
    end = re.search(rf"\n\r?\n(?!{margin}|\r?\n)", text) if indented else None
    return (text, "") if end is None else (text[: end.end()], text[end.end() :])


def _name_output(file: str, command: str) -> str:
    """Return a name for an output: the path given to `cat`, the class of a WMI query, or the command with its options.

    >>> _name_output("a.txt", "cat /etc/os-release"), _name_output("a.txt", "/usr/bin/hostname -f"), _name_output("a.txt", "")
    ('a.txt/etc/os-release', 'a.txt/hostname_-f', 'a.txt')
    """
    words = command.split()
    if not words:
        return file
    match = _WMI_CLASS.search(command)
    if match is not None:
        return f"{file}/{match[0]}"
    if words[0] == "cat" and len(words) > 1:
        return f"{file}/{words[1].lstrip('/')}"
    # Follow the file naming of sos reports.
    return f"{file}/{'_'.join([words[0].rpartition('/')[2], *words[1:]]).replace('/', '.')[:200]}"
