"""Reads `ExchangeSetup.log`, to which every Setup run appends, and reports the latest value of each field per machine.

    [12/21/2020 13:39:58.0909] [0] Setup version: 15.1.2106.2.
    [12/21/2020 13:40:58.0909] [1] Evaluated [Setting:DomainRole] [HasException:False] [Value:"3"] [ParentValue:""]

`_parse_runs` cuts the log into runs, `_run_values` says what one run shows, and `_latest_values` lets later runs replace earlier ones.

Four kinds of entries are misleading:
- `Operating system version: ... 6.2.9200.0` is the compatibility version that Windows reports to old programs.
- SmoOperatingSystemVersion describes the schema master.
- `Setup version` is the installed build only if Setup completed; an interrupted run leaves the build unknown.
- A run that only prepares Active Directory from a machine without Exchange does not describe an Exchange server.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.exchange.exchange_builds import ExchangeBuild, parse_exchange_build
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.windows_releases import DOMAIN_CONTROLLER, DOMAIN_ROLES, SERVER, dotnet_of, server_builds
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import THIS_MACHINE, NameList, Observation, Source, Value

_ENTRY = re.compile(r"\[[0-9/. :-]{16,40}\] \[[0-9]{1,3}\] (.*)")
# Recognises text whose beginning has a line by which Exchange Setup opens its log.
_HEADER = re.compile(r"\[[0-9/. :-]{16,40}\] \[[0-9]{1,3}\] (Starting Microsoft Exchange Server|Setup version: )")
_STARTING = re.compile(r"Starting Microsoft Exchange Server .*Setup")
_VERSION = re.compile(r"Setup version: ([0-9.]+)\.")
_MODE = re.compile(r"Command Line Parameter Name='mode', Value='(\w+)'\.", re.IGNORECASE)
_PREPARES = re.compile(r"Command Line Parameter Name='prepare\w+', .*", re.IGNORECASE)
_SERVER_NAME = re.compile(r"Server Name=(\S+)")
_INSTALLED = re.compile(r"The locally installed version is ([0-9.]+)\.")
# The line by which microsoft/CSS-Exchange, SetupLogReviewer, knows a run that succeeded.
_COMPLETED = re.compile(r"The Exchange Server setup operation completed successfully\.")
_EVALUATED = re.compile(r'Evaluated \[Setting:(\w+)\] \[HasException:False\] \[Value:"([^"]*)"\] ')
_SETTINGS = {"ClrReleaseNumber", "ComputerDomain", "DomainRole", "LocalComputerIsDomainController", "OSProductType", "WindowsBuild"}
# Only 6.0 and 6.1 are reliable: later Windows releases can all report 6.2.
_OS_VERSION = re.compile(
    r"Operating system version: Microsoft Windows NT (6\.[01]\.([0-9]{4}))(?:\.[0-9]{1,6})?(?: Service Pack ([0-9]))?\."
)
_ROLES = re.compile(r"The following roles are installed: ([A-Za-z ]+)")
_TOOLS = "AdminToolsRole"
_FIELDS_OF_INSTALLED_FILES = ("workload.cumulative_update", "nodes.workload_build", "nodes.workload_release")
# Preparing Active Directory and uninstalling do not show which release is meant to run on this machine.
_MODES_THAT_INSTALL = {"install", "upgrade", "recoverserver"}


@dataclass(slots=True)
class _SetupRun:
    """The entries of one Setup run: the last of each kind, with its line number."""

    version: tuple[ExchangeBuild, int] | None = None
    mode: str = ""
    prepares: bool = False
    server: str = THIS_MACHINE
    server_line: int = 0
    system: tuple[str, str, str, int] | None = None
    """The version of Windows, its build, its service pack, and the line."""
    roles: tuple[frozenset[str], int] | None = None
    installed: tuple[ExchangeBuild, int] | None = None
    """The build that was there before the run, whereas `version` is that of Setup itself."""
    completed: int | None = None
    """The line that reports success."""
    settings: dict[str, tuple[str, int]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class _CitedValue:
    value: Value
    line: int
    place: str


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the last state of each machine the log names; raise `UnreadableEvidence` when it is damaged."""
    runs = _parse_runs(lines_of(evidence, "collect the file again; it may be damaged"))
    if not any(run.version for run in runs):
        hint = "collect `C:\\ExchangeSetupLogs\\ExchangeSetup.log` again; it may be truncated"
        raise UnreadableEvidence("it contains no Setup version", Place(evidence.name, 1), hint)
    names = {_host_of(run): run.server for run in runs if run.server != THIS_MACHINE}
    name_lines = {_host_of(run): run.server_line for run in runs}
    # Assume that a run which stopped before logging the server name was on the log's only machine.
    default_host = next(iter(names)) if len(names) == 1 else THIS_MACHINE
    for host, values_by_field in _latest_values(runs, default_host).items():
        machine = names.get(host, THIS_MACHINE)
        if host in names and "workload.product" in values_by_field:
            yield Observation("nodes", machine, Source(evidence.name, name_lines[host], "Server Name"), machine)
        for field_name, values in values_by_field.items():
            item = machine if field_name.startswith("nodes.") else None
            for cited_value in values:
                yield Observation(field_name, cited_value.value, Source(evidence.name, cited_value.line, cited_value.place), item)


def _host_of(run: _SetupRun) -> str:
    """Return the server's name without its domain and in lower case, or an empty string if the run has none."""
    return run.server.partition(".")[0].casefold()


def _latest_values(runs: list[_SetupRun], default_host: str) -> dict[str, dict[str, list[_CitedValue]]]:
    """Return the values that hold after the last run, by host and field."""
    by_host: dict[str, dict[str, list[_CitedValue]]] = {}
    for run in runs:
        latest = by_host.setdefault(_host_of(run) or default_host, {})
        for field_name in _outdated_fields(run):
            latest.pop(field_name, None)
        run_values: dict[str, list[_CitedValue]] = {}
        for field_name, cited_value in _run_values(run):
            run_values.setdefault(field_name, []).append(cited_value)
        latest.update(run_values)
    return by_host


def _parse_runs(lines: list[str]) -> list[_SetupRun]:
    """Cut the log into runs. A run starts at `Starting Microsoft Exchange Server ... Setup`, or at a second `Setup version`."""
    runs = [_SetupRun()]
    for number, line in enumerate(lines, 1):
        entry = _ENTRY.match(line)
        if entry is None:
            continue
        message = entry[1].rstrip()
        run = runs[-1]
        if _STARTING.fullmatch(message):
            runs.append(_SetupRun())
        elif match := _VERSION.fullmatch(message):
            if run.version is not None:
                runs.append(_SetupRun())
            build = parse_exchange_build(match[1])
            runs[-1].version = (build, number) if build is not None else None
        elif match := _MODE.fullmatch(message):
            run.mode = match[1].casefold()
        elif _PREPARES.fullmatch(message):
            run.prepares = True
        elif match := _SERVER_NAME.fullmatch(message):
            run.server, run.server_line = machine_name(match[1]), number
        elif match := _OS_VERSION.fullmatch(message):
            run.system = (match[1], match[2], match[3] or "0", number)
        elif match := _ROLES.fullmatch(message):
            run.roles = (frozenset(match[1].split()), number)
        elif match := _INSTALLED.fullmatch(message):
            build = parse_exchange_build(match[1])
            run.installed = (build, number) if build is not None else run.installed
        elif _COMPLETED.fullmatch(message):
            run.completed = number
        elif message.startswith("Evaluated"):
            # Email wraps this long line, so also try it joined with the next two.
            match = _EVALUATED.match(message) or _EVALUATED.match(" ".join([message, *map(str.strip, lines[number : number + 2])]))
            if match is not None and match[1] in _SETTINGS:
                run.settings[match[1]] = (match[2], number)
    return runs


def _run_values(run: _SetupRun) -> Iterator[tuple[str, _CitedValue]]:
    """Yield the field values of one run. A field is yielded twice if two settings report it."""
    yield from _exchange_values(run)
    if run.mode == "" and run.prepares and run.installed is None:
        return
    yield from _windows_values(run)
    if run.roles is not None and "UnifiedMessagingRole" in run.roles[0]:
        yield "nodes.unified_messaging", _CitedValue(True, run.roles[1], "installed roles")
    role, line = run.settings.get("DomainRole", ("", 0))
    if role in map(str, DOMAIN_ROLES):
        yield "nodes.domain_role", _CitedValue(DOMAIN_ROLES[int(role)], line, "[Setting:DomainRole]")
    kind, line = run.settings.get("OSProductType", ("", 0))
    if kind == str(DOMAIN_CONTROLLER):
        yield "nodes.domain_role", _CitedValue("domain-controller", line, "[Setting:OSProductType]")
    is_controller_text, line = run.settings.get("LocalComputerIsDomainController", ("", 0))
    if is_controller_text == "True":
        yield "nodes.domain_role", _CitedValue("domain-controller", line, "[Setting:LocalComputerIsDomainController]")
    domain, line = run.settings.get("ComputerDomain", ("", 0))
    # On a stand-alone machine this is the workgroup name: Setup queries Win32_ComputerSystem, as it does for DomainRole.
    role_number = int(role) if role.isdigit() else 0
    is_in_domain = DOMAIN_ROLES.get(role_number) in ("member-server", "domain-controller")
    if is_in_domain and (words := short_printable_text(domain)):
        yield "nodes.domain", _CitedValue(words.casefold(), line, "[Setting:ComputerDomain]")
    number, line = run.settings.get("ClrReleaseNumber", ("", 0))
    framework = dotnet_of(int(number)) if re.fullmatch("[0-9]{6,7}", number) else None
    if framework is not None:
        yield "nodes.dotnet", _CitedValue(framework, line, "[Setting:ClrReleaseNumber]")


def _windows_values(run: _SetupRun) -> Iterator[tuple[str, _CitedValue]]:
    """Yield the Windows version. Clients have the same build numbers, so the release needs evidence that this is a server."""
    kind, _ = run.settings.get("OSProductType", ("", 0))
    build_text, line = run.settings.get("WindowsBuild", ("", 0))
    place = "[Setting:WindowsBuild]"
    windows = server_builds().get(int(build_text)) if re.fullmatch("[0-9]{1,6}", build_text) else None
    if windows is None and run.system is not None:
        version, number, pack, line = run.system
        windows, place = server_builds().get(int(number)), "Operating system version"
        yield "nodes.os.build", _CitedValue(version, line, place)
        yield "nodes.os.service_pack", _CitedValue(int(pack), line, place)
    elif windows is not None:
        yield "nodes.os.build", _CitedValue(windows.version, line, place)
    # Only the Exchange management tools can be installed on a client ("Exchange 2013 system requirements", Operating system).
    has_server_role = run.roles is not None and run.roles[0] != {_TOOLS}
    is_server = kind in (str(DOMAIN_CONTROLLER), str(SERVER)) or has_server_role
    if windows is not None and is_server:
        yield "nodes.os.release", _CitedValue(windows.release, line, place)


def _exchange_values(run: _SetupRun) -> Iterator[tuple[str, _CitedValue]]:
    """Yield the version of Exchange after a run: the one that it installed, else the one that it found, else the one that it tried."""
    version, installs = run.version, run.mode in _MODES_THAT_INSTALL
    if version is not None and installs and run.completed is not None:
        build_and_line, place = version, f"Setup version, completed at line {run.completed}"
    elif run.installed is not None and not _has_uninstalled(run):
        build_and_line, place = run.installed, "locally installed version"
    elif version is not None and installs:
        build_and_line, place = version, "Setup version"
    else:
        return
    build, line = build_and_line
    yield "workload.product", _CitedValue("exchange-server", line, place)
    if build.release is not None:
        yield "workload.release", _CitedValue(build.release, line, place)
    if not _may_have_changed_files(run):
        yield "nodes.workload_build", _CitedValue(str(build), line, place)
        if build.release is not None:
            yield "nodes.workload_release", _CitedValue(build.release, line, place)
        if build.cumulative_update is not None:
            yield "workload.cumulative_update", _CitedValue(build.cumulative_update, line, place)


def _outdated_fields(run: _SetupRun) -> tuple[str, ...]:
    """Return the fields whose values from earlier runs this run invalidates."""
    if _has_uninstalled(run):
        return ("workload.product", "workload.release", *_FIELDS_OF_INSTALLED_FILES)
    return _FIELDS_OF_INSTALLED_FILES if _may_have_changed_files(run) else ()


def _has_uninstalled(run: _SetupRun) -> bool:
    return run.mode == "uninstall" and run.completed is not None


def _may_have_changed_files(run: _SetupRun) -> bool:
    """Whether the run may have replaced files by another build and does not say that it completed."""
    if run.mode == "uninstall":
        return run.completed is None
    if run.mode in _MODES_THAT_INSTALL and run.completed is not None:
        return False
    if run.mode == "" and run.prepares:
        return False
    return run.installed is None or run.version is None or run.installed[0] != run.version[0]


READER = Reader(
    name="exchange-setup-log",
    reads="the log of Exchange Setup (C:\\ExchangeSetupLogs\\ExchangeSetup.log)",
    recognises=head_has(_HEADER),
    read=read,
)
