"""A real team server in a process of its own, and bundles for it. The clients connect to loopback, and send what a proxy would add."""

import io
import json
import re
import socket
import time
import zipfile
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path

import httpx

from running_console import DAY, database_for, serve
from supportable.serve.storage.database import open_database

HOST = "supportable.example.com"
SECRET = "a secret of the proxy, long enough to count"
ACCESS = """
access:
  - {group: administrators, role: administrator}
  - {group: engineers, role: engineer}
  - {group: viewers, role: viewer}
  - {group: contoso-engineers, role: engineer, owners: [Contoso]}
  - {group: contoso-viewers, role: viewer, owners: [Contoso]}
  - {group: zeta-engineers, role: engineer, owners: [Zeta]}
"""
RHEL = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\nPRETTY_NAME="Red Hat Enterprise Linux 9.6 (Plow)"\n'
_CIB = """<cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="a" name="stonith-enabled" value="{fencing}"/></cluster_property_set></crm_config>
<nodes>{nodes}</nodes><resources><primitive id="fence" class="stonith" type="fence_ipmilan"/></resources><constraints/>
</configuration></cib>"""


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def bundle(node: str, nodes: tuple[str, ...], *, fencing: bool = True, minute: int = 0, more: dict[str, str] | None = None) -> bytes:
    """The bundle of a RHEL node with Pacemaker, collected some minutes after midnight before the tests' day."""
    members = "".join(f'<node id="{number}" uname="{name}"/>' for number, name in enumerate(nodes, 1))
    files = {"os-release": RHEL, "cib.xml": _CIB.format(fencing=str(fencing).lower(), nodes=members), **(more or {})}
    return bundle_of(node, files, datetime.fromisoformat(DAY).replace(tzinfo=UTC) - timedelta(days=1) + timedelta(minutes=minute))


def bundle_of(node: str, files: dict[str, str], when: datetime, denied: tuple[str, ...] = ()) -> bytes:
    """A bundle with some files, and some that the collector was not permitted to read."""
    items = [{"name": name, "outcome": "collected", "sha256": sha256(text.encode()).hexdigest()} for name, text in files.items()]
    items += [{"name": name, "outcome": "not-permitted"} for name in denied]
    manifest = {"schema": "supportable/collected/1", "host": node, "when": when.isoformat(), "items": items}
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, text in {"MANIFEST.json": json.dumps(manifest), **files}.items():
            archive.writestr(zipfile.ZipInfo(f"{node}/{name}"), text)
    return packed.getvalue()


def filed_under(address: Path | str, sent: bytes) -> str:
    """The id of the one deployment that has a bundle as a node's last report. The receipt does not tell."""
    with open_database(address) as database:
        (row,) = database.rows("SELECT deployment FROM node_reports WHERE digest = ?", sha256(sent).hexdigest())
    return row["deployment"]


class Server:
    """By default it trusts a proxy; `config` and `url` replace that."""

    def __init__(
        self,
        folder: Path,
        *arguments: str,
        config: str = "",
        url: str = f"https://{HOST}",
        day: str = DAY,
        database: str = "",
        before: str = "",
    ) -> None:
        self.folder, self.url, self._clients = folder, url, []
        database = database or database_for(folder)
        self.database = database or folder / "console.sqlite"
        self.data_options = ("--data", folder, "--database", database)
        folder.with_name("secret").write_text(SECRET)
        file = folder.with_suffix(".yaml")
        file.write_text(config or "sign_in: {proxy: {secret_file: secret}}" + ACCESS)
        self.process = serve(folder, "--url", url, "--config", str(file), *arguments, before=before, day=day, database=database)
        listening = re.search(r"127\.0\.0\.1:\d+", self.process.stdout.readline())
        assert listening, self.log()
        self.address = f"http://{listening[0]}"

    def client(self, **headers: str | bytes) -> httpx.Client:
        sent = {"host": self.url.partition("://")[2], **{name.replace("_", "-"): value for name, value in headers.items()}}
        self._clients.append(httpx.Client(base_url=self.address, headers=sent, timeout=120, trust_env=False, verify=False))
        return self._clients[-1]

    def person(self, name: str, *groups: str) -> httpx.Client:
        """Return a browser client behind the proxy, for a person who has already visited once."""
        client = self.client(x_supportable_secret=SECRET, x_forwarded_user=name, x_forwarded_groups=",".join(groups))
        client.get("/access")
        return client

    def program(self, person: httpx.Client, may: str, **more: str) -> httpx.Client:
        """Return a client with a new token of a person."""
        return self.client(authorization=f"Bearer {token_of(person, may, **more)}")

    def log(self) -> str:
        return self.folder.with_suffix(".log").read_text()

    def __enter__(self) -> Server:
        return self

    def __exit__(self, *_: object) -> None:
        for client in self._clients:
            client.close()
        self.process.terminate()
        self.process.communicate(timeout=60)
        assert "Traceback" not in self.log(), self.log()


def token_of(person: httpx.Client, may: str, **more: str) -> str:
    return re.search(r"sup_[\w-]+", person.post("/access", data={"name": may, "may": may, **more}).raise_for_status().text)[0]


def until_judged(program: httpx.Client) -> None:
    while program.get("/api/v1/local/system-counts").json()["pending"]:
        time.sleep(0.05)


def call_tool(program: httpx.Client, tool: str, **arguments: object) -> dict:
    """Call a tool at /mcp, and return its result."""
    message = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": tool, "arguments": arguments}}
    return program.post("/mcp", json=message, headers={"accept": "application/json, text/event-stream"}).raise_for_status().json()["result"]
