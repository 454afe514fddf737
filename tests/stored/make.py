"""Records what the checked-out commit stores, in a folder here that is named for it.

usage: PYTHONPATH=tests/support python tests/stored/make.py COMMIT [--only-digests]
Set SUPPORTABLE_CACHE to an empty folder, and SUPPORTABLE_CONFIG and SUPPORTABLE_PACKS to nothing. `pwsh` must be on PATH.
"""

import gzip
import io
import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
import time
import zipfile
from pathlib import Path

import every_command as released
from mock_nodes import mock_cluster
from running_console import FIXED, INVENTORY, Console
from shell_collecting import collect_by_script
from stored_results import of_evidence
from supportable import Advisor, load_packs, read_evidence
from supportable.facts.fields import FIELDS, TOPICS
from supportable.policy.engine.topics import with_all_topics
from team_server import bundle, token_of

HERE, CHECKOUT = Path(__file__).absolute().with_name(sys.argv[1]), Path(__file__).absolute().parents[2]
MORE = """
init SQL Server 2014 -o init.yaml
ask RHEL 9 Pacemaker cluster on VMware without fencing --keep asked.yaml --as-of 2026-12-18
fleet init examples/fleet/inventory.csv -o proposed.yaml
fleet normalise examples/fleet/inventory.csv --mapping proposed.yaml -o proposed.parquet
fleet normalise programs.csv --mapping programs-mapping.yaml -o programs.parquet
policy publish ./arrays packs/proxmox-ve-lifecycle -o feed --key publisher.pem --new-key
case export mail-2 --store cases.sqlite -o mail-2.jsonl
case show mail-1 --store cases.sqlite --format json
case show mail-2 --store cases.sqlite --format json
"""
DEPLOYMENTS = (
    "examples/file-server/today.yaml",
    "examples/file-server/fixed.yaml",
    "examples/exchange/dag.yaml",
    "asked.yaml",
    "init.yaml",
    "programs.yaml",
)
PROGRAMS = {
    "programs.yaml": """
deployment: programs
os: Windows Server 2022
cluster: Windows Failover Clustering
application: SQL Server 2022
nodes: [{name: db1}, {name: db2}]
programs:
  - Tomcat 8.5
  - {name: MySQL, version: 5.7.44, presence: installed, node: db1}
  - {name: PostgreSQL 11, presence: mentioned}
""",
    "programs.csv": """
Server,OS,Software,Notes
shop,Windows Server 2022,SQL Server 2022; PostgreSQL 12; Tomcat 8.5; .NET 6,
wiki,Windows Server 2022,Node 16,
mail,Windows Server 2022,Acme 3,still has MySQL 5.7
""",
    "programs-mapping.yaml": """
mapping: programs
rows: node
key: Server
columns: {Server: nodes.name, OS: {names: operating-systems}, Software: {names: products}}
names: {products: {Node 16: Node.js 16, Acme 3: other}}
""",
}
"""Programs that run, are installed and are mentioned. All have ended long ago, so that new dates change no result."""
TERMS = {
    "terms.yaml": """
deployment: terms
os: RHEL 7.9
cluster: none
application: PostgreSQL 12
programs: ["Tomcat 8.5 (vendor's package)"]
extended_support: ELS until 2027-06-30
contracts: [{name: Acme, product: PostgreSQL 12, until: 2027-12-31}]
accepted_risks: [{problem: Tomcat 8.5, until: 2027-05-31, ticket: RISK-114, reason: being replaced}]
""",
    "terms.csv": """
Host,OS,Software,Extended support,Accepted risk,Ticket
paid,RHEL 7.9,,ELS until 2027-06-30,,
risk,Windows Server 2008 R2,,,Windows Server 2008 R2 until 2027-05-31,RISK-114
letter,Windows Server 2019,SQL Server 2014,,,
""",
}
"""Paid support and accepted risks. The machine `letter` gets a waiver."""
DAYS = {"as_of": "2026-12-18", "known": "2026-12-18"}
PACKS = ("oracle-virtualisation", "proxmox-ve-lifecycle", "sios-lifekeeper")
"""Packs as a user may have copied them."""
WAIVER = {"reference": "letter 2026-114", "approver": "escalation manager", "reason": "a fence device is on order"}
WAIVER |= {"granted": "2026-06-01", "until": "2027-06-30"}
SETTINGS = {
    "config.toml": 'color = "never"\nwidth = 90\nfull = true\nstore = "cases.sqlite"\n',
    "secret": "whsec_" + "A" * 44 + "\n",
    "proxy.yaml": """
sign_in:
  proxy: {secret_file: secret, secret_header: X-A, user_header: X-B, name_header: X-C, email_header: X-D, groups_header: X-E}
access:
  - {group: platform, role: administrator}
""",
    "team.yaml": """
sign_in:
  oidc: {issuer: "https://id.example.com/staff", client_id: console, client_secret_file: secret, scopes: [groups], groups_claim: teams}
access:
  - {group: platform, role: administrator}
  - {group: database-team, role: engineer, owners: [Databases]}
  - {group: audit, role: viewer}
notifications:
  mail: {host: mail.example.com, from: console@example.com, security: tls, port: 2465, user: console, password_file: secret}
  recipients:
    - {mail: database-team@example.com, owners: [Databases], events: [answer.changed, support.ending]}
    - {mail: management@example.com, schedule: weekly}
    - {webhook: "https://tickets.example.com/hook", secret_file: secret}
  personal_domains: [example.com]
  digest_day: friday
  silent_after_hours: 48
""",
    "oauth.yaml": """
notifications:
  mail:
    host: mail.example.com
    from: console@example.com
    oauth: {token_url: "https://id.example.com/token", client_id: console, client_secret_file: secret, scope: mail}
  recipients:
    - {webhook: "https://chat.example.com/hook", format: teams, accepted_risks: omit}
  settle_hours: 5
  export_overdue_days: 9
""",
}


def write_packed(name, value):
    (HERE / name).write_bytes(gzip.compress(json.dumps(value, indent=0, sort_keys=True).encode(), mtime=0))


def remove_mock_root(bundle_path, root):
    """Take the temporary folder of a mock node out of the commands that its bundle's manifest lists."""
    with tarfile.open(bundle_path) as archive:
        members = [(member, archive.extractfile(member).read() if member.isfile() else b"") for member in archive]
    with tarfile.open(bundle_path, "w:gz") as archive:
        for member, data in members:
            if member.name.endswith("MANIFEST.json"):
                data = data.replace(bytes(root), b"")
                member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return bundle_path


def save_edited_programs(console):
    """Save the row `shop`, in which somebody then removes a program and makes another the main one. Return its path."""
    files = {"export": ("programs.csv", PROGRAMS["programs.csv"].lstrip())}
    console.api.post("/fleets", files=files).raise_for_status()
    console.ready("/systems.csv")
    (row,) = [system for system in console.api.get("/systems").json()["items"] if system["name"] == "shop"]
    path = f"/deployments/{console.api.post(f'/systems/{row["id"]}/deployment').raise_for_status().json()['id']}"
    for name, action in ((".NET 6", "remove"), ("PostgreSQL 12", "make-main")):
        saved = console.api.get(path).json()
        names = [program if isinstance(program, str) else program["name"] for program in saved["facts"]["programs"]]
        form = {"program": name, "number": names.index(name) + 1, "reading": saved["reading"], "action": action}
        console.pages.post(f"{path}/programs", data=form).raise_for_status()
    return path


HERE.mkdir(exist_ok=True)
rules = {clause.id: clause for pack in load_packs() for clause in with_all_topics(pack).clauses}
write_packed("digests.json.gz", {name: clause.digest for name, clause in rules.items()})
if "--only-digests" in sys.argv:
    sys.exit()

folder = Path(tempfile.mkdtemp())
lines = released.command_lines()
for name in ("catalogue", "fleet", "file-server", "exchange", "powerha"):
    shutil.copytree(CHECKOUT / "examples" / name, folder / "examples" / name)
for name in PACKS:
    shutil.copytree(CHECKOUT / "src/supportable/packs" / name, folder / "packs" / name)
shutil.copy(CHECKOUT / "src/supportable/plan/cost_model.yaml", folder / "prices.yaml")
for name, text in (released.FILES | SETTINGS | PROGRAMS | TERMS).items():
    (folder / name).write_text(text.lstrip())
(folder / "lines").write_text(json.dumps(lines + [line.split() for line in MORE.strip().splitlines()]))
environment = {**os.environ, "SUPPORTABLE_PERSON": "support"}
subprocess.run([sys.executable, CHECKOUT / "tests/support/same_bytes.py", "lines", "results"], cwd=folder, env=environment, check=True)
results = json.loads((folder / "results").read_text())
assert all(code not in (1, 2) for code, _, _ in results), [error for code, _, error in results if code in (1, 2)]
for name, (_, shown, _) in zip(("mail-1", "mail-2"), results[-2:], strict=True):
    (folder / f"{name}.json").write_text(shown)

failed = Advisor().check(read_evidence([folder / DEPLOYMENTS[0]]), **DAYS).answer.findings[0].rule
waiver = {**WAIVER, "clause": failed, "issuer": "red-hat", "until": "2027-06-30+01:00", "clause_digest": rules[failed].digest}
(folder / "waivers.yaml").write_text(f"waivers:\n  - {json.dumps(waiver)}\n")
life_cycle = "endoflife-mssqlserver.within-life-cycle"
waiver |= {"clause": life_cycle, "issuer": "microsoft", "clause_digest": rules[life_cycle].digest, "deployments": ["letter"]}
(folder / "fleet-waivers.yaml").write_text(f"waivers:\n  - {json.dumps(waiver)}\n")
normalise = ["fleet", "normalise", "terms.csv", "fleet-waivers.yaml", "-o", "terms.parquet"]
subprocess.run([sys.executable, "-m", "supportable", *normalise], cwd=folder, check=True)

machines = Path(tempfile.mkdtemp())
first, second = mock_cluster("sap-hana", machines)
collector = CHECKOUT / "src/supportable/evidence/collectors/windows.ps1"
subprocess.run(["pwsh", "-NoProfile", "-File", CHECKOUT / "tests/evidence/collectors/mocks.ps1", collector, machines], check=True)
bundles = {
    "bundles/linux": [
        remove_mock_root(first.collect().place, first.root),
        remove_mock_root(collect_by_script(second, "dash").place, second.root),
    ],
    "bundles/windows": sorted(machines.glob("group-on-vsphere/*.zip")),
}
for name, places in bundles.items():
    (folder / name).mkdir(parents=True)
    for place in places:
        shutil.copy(place, folder / name)
shutil.rmtree(machines)
(published,) = [output for _, output, _ in results[len(lines) :] if "--trust" in output]

recorded = {
    "bundles": {name: of_evidence(sorted((folder / name).iterdir())) for name in bundles},
    "feed": {"fingerprint": published.split()[-1], "published": int(time.time())},
    "statuses": {name: Advisor().check(read_evidence([folder / name]), **DAYS).answer.status for name in DEPLOYMENTS},
    "fields": {name: [field.kind, *field.values] for name, field in FIELDS.items()},
    "topics": {name: [field.kind, *field.values] for name, field in TOPICS.items()},
}
write_packed("recorded.json.gz", recorded)
with zipfile.ZipFile(HERE / "stored.zip", "w", zipfile.ZIP_DEFLATED) as archive:
    for path in sorted(folder.rglob("*")):
        name = path.relative_to(folder).as_posix()
        is_named = name.startswith(("mail-", "cases.sqlite", "secret", "feed/", "bundles/"))
        if is_named or path.suffix in (".yaml", ".csv", ".parquet", ".toml", ".txt"):
            archive.write(path, name)

with Console(folder / "data") as console:
    console.keep("files")
    console.api.post("/deployments/files/readings", files={"files": ("fixed.yaml", FIXED)}).raise_for_status()
    console.keep("waived")
    console.api.post("/deployments/waived/waivers", json={"clause": failed, **WAIVER}).raise_for_status()
    console.api.post("/deployments", json={"name": "asked", "words": "SQL Server 2019 FCI on Windows Server 2016"}).raise_for_status()
    console.api.post("/cases", json={"deployment": "files", "issue": "The share hangs"}).raise_for_status()
    console.api.post("/fleets", files={"export": ("inventory.csv", INVENTORY)}).raise_for_status()
    edited = save_edited_programs(console)
    node = {"authorization": f"Bearer {token_of(console.pages, 'send', deployment='reported', owner='Contoso')}"}
    for name in ("r1", "r2"):
        console.anybody.post("/api/v1/reports", content=bundle(name, ("r1", "r2"), fencing=False), headers=node).raise_for_status()
    console.ready("/systems.csv")
    problems = {problem["text"] for system in console.api.get("/systems").json()["items"] for problem in system["problems"]}
    for problem in sorted(problems):
        risk = {"problem": problem, "reason": "replaced in June", "ticket": "CHG-1", "until": "2027-06-30"}
        console.api.post("/risks", json=risk).raise_for_status()
    console.api.post("/deployments", data={"name": "terms"}, files={"files": ("terms.yaml", TERMS["terms.yaml"])}).raise_for_status()
    purchase = {"what": "Tomcat 8.5", "provider": "Acme", "until": "2027-09-30"}
    console.pages.post(f"{edited}/paid-support", data=purchase).raise_for_status()
    console.ready("/systems.csv")
    paths = [*(f"/deployments/{name}/readings" for name in ("files", "waived", "asked", "terms")), "/fleets", "/fleets/inventory"]
    paths += ["/deployments/reported/readings", "/deployments/reported/nodes", "/risks", f"{edited}/readings"]
    replies = {path: console.api.get(path).raise_for_status().json() for path in paths}
(HERE / "console-replies.json").write_text(json.dumps(replies, indent=1) + "\n")
subprocess.run([sys.executable, "-m", "supportable", "serve", "backup", "console.zip", "--data", "data"], cwd=folder, check=True)
shutil.copy(folder / "console.zip", HERE)
(HERE / "console.sqlite.gz").write_bytes(gzip.compress((folder / "data/console.sqlite").read_bytes(), mtime=0))
shutil.rmtree(folder)
