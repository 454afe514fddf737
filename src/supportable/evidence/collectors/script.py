"""Lists a product's collector commands for manual use, on machines where nothing can be installed.

For `veritas`, the result is a comment with instructions, the product's own command, and general ones such as `uname -a`. They are taken
from the real collectors. Manually collected output is not redacted, so only commands that print no secrets are included.
"""

import re
from collections.abc import Iterator, Mapping
from importlib.resources import files
from typing import NamedTuple

from supportable.errors import UsageError
from supportable.evidence.collectors.items import FILE, RunCommand
from supportable.evidence.collectors.linux import ITEMS
from supportable.formatting.words import wrap_lines


class Script(NamedTuple):
    """A product's commands. On Linux, `parts` are labels in `CollectorItem.manual_scripts`; on Windows, items in `windows.ps1`."""

    title: str
    parts: tuple[str, ...]
    note: str = ""


_NO_READER = "The output of its own commands is not recognised, so list the product and its nodes in a deployment file."
LINUX = {
    "pacemaker": Script("Pacemaker", ("pacemaker",)),
    "sap-hana": Script("SAP HANA with Pacemaker", ("pacemaker", "sap-hana"), "Run `HDB version` as the instance's <sid>adm."),
    "sql-server": Script(
        "SQL Server on Linux",
        ("pacemaker", "sql-server"),
        "sqlcmd is in /opt/mssql-tools18/bin; add `-U LOGIN` unless SQLCMDUSER is set, and type the password only when prompted."
        " For another port, write localhost,PORT. For a failover cluster instance, run sqlcmd only on the node that runs the instance.",
    ),
    "postgresql": Script("PostgreSQL with Pacemaker", ("pacemaker", "postgresql"), "Run psql as an account that can log in."),
    "patroni": Script(
        "Patroni with PostgreSQL", ("patroni",), "Pass your configuration file to patronictl, and run psql as an account that can log in."
    ),
    "galera": Script("MariaDB with Galera", ("galera",), "Before MariaDB 10.4, the client is called mysql."),
    "oracle-rac": Script(
        "Oracle RAC",
        ("oracle-rac",),
        "crsctl and olsnodes are in bin/ of the Grid home; run sqlplus as the database's owner, with ORACLE_SID set.",
    ),
    "proxmox-ve": Script("Proxmox VE", ("proxmox-ve",)),
    "expresscluster": Script("EXPRESSCLUSTER", ("expresscluster",)),
    "lifekeeper": Script("LifeKeeper", ("lifekeeper",), "lcdstatus is in /opt/LifeKeeper/bin."),
    "serviceguard": Script("Serviceguard", ("serviceguard",)),
    "veritas": Script("Veritas Cluster Server", ("veritas",), "hastatus is in /opt/VRTSvcs/bin."),
    "primecluster": Script("PRIMECLUSTER", (), _NO_READER),
}
_MACHINE_ITEMS = ("Win32_OperatingSystem", "Win32_ComputerSystem")
_CLUSTER_ITEMS = (*_MACHINE_ITEMS, "Get-Cluster", "Get-ClusterNode", "Get-ClusterQuorum", "Get-ClusterResource")
WINDOWS = {
    "failover-cluster": Script("Windows Server failover cluster", _CLUSTER_ITEMS),
    "hyper-v": Script("Hyper-V cluster", (*_CLUSTER_ITEMS, "Get-ClusterSharedVolume")),
    "sql-server": Script(
        "SQL Server on Windows",
        _CLUSTER_ITEMS,
        r"For a named instance, replace localhost with localhost\INSTANCE. For a failover cluster instance, replace it with the"
        r" instance's network name, as NAME or NAME\INSTANCE, and run sqlcmd only on the node that owns the instance.",
    ),
    "exchange": Script(
        "Exchange Server",
        (*_MACHINE_ITEMS, "Get-ExchangeServer", "Get-DatabaseAvailabilityGroup", "Get-MailboxDatabaseCopyStatus"),
        "Use the Exchange Management Shell.",
    ),
}
_ALSO_ON_WINDOWS = ("sql-server", "expresscluster", "lifekeeper", "veritas")
"""Products whose own commands are the same on Windows."""

_PRODUCT_ALIASES = {"mariadb": "galera", "oracle": "oracle-rac", "proxmox": "proxmox-ve", "hana": "sap-hana", "wsfc": "failover-cluster"}
_USUAL_PATRONI_FILE = "/etc/patroni/patroni.yml"
# The name and the command of an item in `windows.ps1`: @{ Name = 'NAME'; ... Get = { COMMAND } }
_WINDOWS_ITEM = re.compile(r"@\{ Name = '([^']+)';.*?\bGet = \{\s*(.*?)\s*\} \}$", re.DOTALL | re.MULTILINE)


def windows_script() -> str:
    """Return the PowerShell script that collects on Windows."""
    return files("supportable.evidence.collectors").joinpath("windows.ps1").read_text(encoding="utf-8")


def products(*, windows: bool) -> Mapping[str, Script]:
    """Return the scripts of one platform by the product's name."""
    if not windows:
        return LINUX
    shared = {name: Script(LINUX[name].title, _MACHINE_ITEMS) for name in _ALSO_ON_WINDOWS}
    return shared | WINDOWS


def script(product: str, *, windows: bool, width: int) -> str:
    """Return a product's commands with instructions, or the product names for `list`. Windows-only products imply `windows`."""
    name = "-".join(product.lower().split())
    name = _PRODUCT_ALIASES.get(name, name)
    linux_names = "Linux: " + ", ".join(LINUX)
    windows_names = "Windows (`--windows`): " + ", ".join(sorted(products(windows=True)))
    if name == "list":
        lines = wrap_lines(linux_names, width, 0, 2) + wrap_lines(windows_names, width, 0, 2)
        return "\n".join(lines) + "\n"
    windows = windows or name not in LINUX
    product_script = products(windows=windows).get(name)
    if product_script is None:
        where = " on Windows" if name in LINUX else ""
        raise UsageError(f"there is no script for `{product}`{where}", hint=f"{linux_names}; {windows_names}")
    account = "an administrator in PowerShell" if windows else "root"
    instructions = (
        f"{product_script.title}. On each node, as {account}, run these commands one at a time;"
        f" they change nothing. {product_script.note} Copy the terminal output, including the prompts, into one file per node, then run:"
    )
    comment = [f"# {line}" for line in wrap_lines(" ".join(instructions.split()), width - 2)]
    commands = _windows_commands(name, product_script) if windows else _linux_commands((*product_script.parts, "linux"))
    return "\n".join([*comment, "#   supportable check NODE1.txt NODE2.txt", "", *commands]) + "\n"


def _linux_commands(parts: tuple[str, ...]) -> Iterator[str]:
    for item in ITEMS:
        if set(parts).isdisjoint(item.manual_scripts):
            continue
        way = item.ways[0]
        if isinstance(way, RunCommand):
            command = tuple(_USUAL_PATRONI_FILE if word == FILE else word for word in way.command)
            yield way._replace(command=command).how
        else:
            yield f"cat {way.how}"


def _windows_commands(name: str, product_script: Script) -> Iterator[str]:
    commands = dict(_WINDOWS_ITEM.findall(windows_script()))
    for part in product_script.parts:
        one_line = " ".join(commands[part].split())
        # `$ThisServer` exists only inside the collector.
        yield one_line.replace("$ThisServer", "$env:COMPUTERNAME") + " | Format-List *"
    if name in _ALSO_ON_WINDOWS:
        yield from _linux_commands((name,))
