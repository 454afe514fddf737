"""Clean inventories in each format, and the places in which a release can be planted in their first row."""

import csv
import json
import sqlite3
from contextlib import closing
from typing import NamedTuple

import openpyxl
import pyarrow
import pyarrow.parquet

FORMATS = ("csv", "xlsx", "json", "jsonl", "parquet", "sqlite")
NESTING = ("json", "jsonl", "parquet")
ENDED = (
    "SQL Server 2014", "PostgreSQL 12", "MySQL 5.7", "MariaDB 10.3", "SharePoint 2016", "Exchange 2016", "Db2 10.5", "Oracle 12.1",
    "CentOS 7", "Windows Server 2012", "Ubuntu 18.04", "ESXi 6.7",
)  # fmt: skip
APPLICATIONS = ENDED[:8]


class Place(NamedTuple):
    """A header and a cell, in which `{}` is the release, and `{product}` and `{version}` are its parts. `filler` is in the other rows."""

    header: str
    cell: object
    filler: str = ""
    releases: tuple[str, ...] = ENDED

    def fill(self, release):
        product, _, version = release.rpartition(" ")
        parts = {"{}": release, "{product}": product, "{version}": version}
        text = json.dumps([self.header, self.cell])
        for mark, part in parts.items():
            text = text.replace(mark, part)
        return json.loads(text)


PLACES = (
    Place("Role", "{}"),
    Place("Role", "{}", filler="Team site {}"),
    Place("Role", "HR system + {}", filler="Business service {}"),
    Place("Role", "{} for the shop", filler="Business service {}"),
    Place("Purpose", "old {} box, still to be replaced"),
    Place("Remark 2", "was RHEL 6, now {}"),
    Place("Stack", "nginx 1.22; OpenJDK 17; {}"),
    Place("Stack", "Tomcat and {}"),
    Place("Details", f"{'lorem ipsum ' * 30}{{}}"),
    Place("Installed software", "Acme 7; {}; IIS 10", filler="Acme {}"),
    Place("Application", "SQL Server 2022, Acme, {}", filler="SQL Server 2022"),
    Place("Databases", "{} | Redis 7"),
    Place("{product} Version", "{version}"),
    Place("Backup DB", "{}", releases=APPLICATIONS),
    Place("DB Version", "{version}", releases=APPLICATIONS),
    Place("Hypervisor Version", "{version}", releases=("ESXi 6.7",)),
    Place("Type", "{}", filler="PowerEdge R{}"),
    # Keys, names and mapped cells.
    Place("Server", "shop on {}", filler="srv{}"),
    Place("OS", "Windows Server 2022 with {}", filler="Windows Server 2022", releases=APPLICATIONS),
    Place("hardware.model", "appliance with {}", filler="PowerEdge R{}"),
    *(Place(header, "{} team", filler="Team {}") for header in ("Owner", "Customer", "Environment")),
    # Notes.
    *(Place(header, "{} mailbox server") for header in ("Description", "Notes", "Comments")),
    *(Place("Notes", cell) for cell in ("runs {}; call Jim", "{} moved to rack 3", "moved from rack 3 with {}", "call Jim\n{}\nno reboot")),
    *(Place("Notes", cell) for cell in ("{} to be removed", "{} not yet removed", "must be migrated from {}", "never upgraded from {}")),
    *(Place("Notes", cell) for cell in ("was RHEL 6, now runs {}", "Tomcat was removed but {} stays", "reserved for {}")),
    # The target of a move, without its product's name.
    *(
        Place("Notes", cell, releases=("SQL Server 2014", "Windows Server 2012"))
        for cell in (
            "upgraded {product} 2008 to {version}",
            "migrated from {product} 2008 to {version} in May",
            "{product} 2008 was replaced by {version}",
            "was {product} 2008, now {version}",
        )
    ),
    # A second version, likewise.
    *(
        Place(header, cell, releases=("SQL Server 2014", "SQL Server 2012"))
        for header in ("Notes", "Role")
        for cell in ("{product} 2022 (prod) and {version} (archive)", "{product} 2022, 2019, {version}", "{product} 2022 + {version}; Acme")
    ),
    *(
        Place(header, cell, releases=("SQL Server 2014", "SQL Server 2012"))
        for header in ("Notes", "Role")
        for cell in (
            "{product} 2022 and {version} for the archive",
            "{product} 2022 for the shop and {version} for the archive",
            "{product} 2022 (prod), {version} on port 1434",
            "{product} 2022/{version} side by side",
            "{product} 2022 and {version} instances",
            "{product} 2022,{version}",
        )
    ),
    # Words for parts beside a server.
    *(
        Place(header, cell, releases=("SQL Server 2014", "SQL Server 2012", "MySQL 5.7"))
        for header in ("Application", "Role")
        for cell in (
            "{} with Management Studio",
            "{} incl. Reporting Services",
            "{} Reporting Services",
            "{} (client tools, documentation)",
            "Utilities billing on {}",
            "Utilities billing {}",
            "{} client database",
            "Acme 7\n{}\nODBC driver",
        )
    ),
    # One word of a longer header.
    *(Place(header, "{}") for header in ("Network monitoring", "Directory service", "Upgrade notes", "Old but running", "Pool software")),
)
NESTED_PLACES = (
    Place("packages", ["nginx 1.22", "{}"]),
    Place("packages", [{"name": "{product}", "version": "{version}"}]),
    Place("facts", {"a": {"b": {"c": {"d": "{}"}}}}),
    Place("middleware", {"name": "{product}", "version": "{version}"}),
)
HARMLESS_PLACES = (
    Place("Admin password", "{}"),
    *(Place(header, cell) for header in ("Owner", "Customer", "Environment", "Host") for cell in ("sql2014", "centos7 team")),
    Place("Server", "sql2014", filler="srv{}"),
    *(Place(header, "{}") for header in ("Target OS", "Old database", "Original OS", "Previous version", "Compatibility level")),
    *(Place(header, "{}") for header in ("Domain functional level", "vCenter", "Template", "Patch group", "Folder", "Path")),
    *(Place(header, "{}") for header in ("Resource pool", "DNS alias", "Datastore", "Network #1", "Location", "Target OS version")),
    *(Place(header, "{}", releases=ENDED[8:11]) for header in ("Client OS", "Backup OS", "Licence", "Source OS", "Configured OS")),
    *(Place("Notes", cell) for cell in ("migrated from {}", "{} was removed", "{} (uninstalled)", "removed {} in May", "formerly {}")),
    Place("Notes", "upgraded {} to 2022", releases=("SQL Server 2014", "Windows Server 2012")),
    Place("Notes", "{} for the shop", releases=("SQL Server 2022", "PostgreSQL 17")),
    *(Place("Notes", cell, releases=("PostgreSQL 17",)) for cell in ("{}, 12 cores", "{}, 11/12/2025", "{} and 11 (removed)", "{},11")),
    Place("Role", "Veeam Explorer for {}", releases=("PostgreSQL 12.3.2.3617", "Oracle 12.1.0.2131")),
    Place("Application", "{} Native Client", releases=("SQL Server 2012",)),
    Place("Application", "Windows Server 2022"),
    *(Place("Role", cell) for cell in ("{} client", "ODBC driver for {}", "{} management tools", "Update for {}", "{} setup files")),
    *(Place("Role", cell) for cell in ("was {}", "replaces {}", "Shop (migrated from {})")),
    *(Place("Runs on", cell) for cell in ("esx1", "esxi6", "sql2014-01", "hr-sql2014", "Proxmox 3 nodes")),
)


def list_rows(place, release, count):
    """Return current servers, of which the first has the release in that place."""
    header, cell = place.fill(release)
    rows = [{"Server": f"srv{number}", "OS": "Windows Server 2022", header: place.filler.format(number) or None} for number in range(count)]
    rows[0][header] = cell
    return rows


def save_rows(folder, rows, form):
    """Save rows in a format, and return the name of the inventory."""
    path = folder / f"servers.{form}"
    path.unlink(missing_ok=True)
    headers, table = list(rows[0]), [list(row.values()) for row in rows]
    if form == "csv":
        with path.open("w", newline="") as file:
            csv.writer(file).writerows([headers, *table])
    elif form == "xlsx":
        book = openpyxl.Workbook()
        for row in (headers, *table):
            book.active.append(row)
        book.save(path)
    elif form == "json":
        path.write_text(json.dumps({"results": rows}, indent=1))
    elif form == "jsonl":
        path.write_text("".join(f"{json.dumps(row)}\n" for row in rows))
    elif form == "parquet":
        pyarrow.parquet.write_table(pyarrow.Table.from_pylist(rows), path)
    else:
        with closing(sqlite3.connect(path)) as database, database:
            database.execute(f"CREATE TABLE servers ({', '.join(f'[{header}] TEXT' for header in headers)})")
            database.executemany(f"INSERT INTO servers VALUES ({', '.join('?' * len(headers))})", table)
        return f"sqlite:{path}#servers"
    return str(path)
