"""A real console in a process of its own, with clients for its pages and its API. Every reply of the API is validated against OpenAPI.

`Console(folder, database=server.new_database())` runs one on PostgreSQL. With TESTS_DATABASE=postgresql all do, unless given `database=""`.
"""

import json
import os
import re
import subprocess
import sys
import time
from functools import cache
from pathlib import Path

import httpx
import time_machine
from jsonschema import Draft202012Validator

from command_runs import without_pandas
from postgresql_server import shared_server
from schema_checks import validator_of
from supportable.serve.api.openapi import description
from supportable.serve.storage import keys
from supportable.serve.storage.database import open_database
from supportable.serve.storage.folder import Folder

EXAMPLES = Path(__file__).parents[2] / "examples"
FENCING_OFF = (EXAMPLES / "file-server" / "today.yaml").read_bytes()
FIXED = (EXAMPLES / "file-server" / "fixed.yaml").read_bytes()
INVENTORY = (EXAMPLES / "fleet" / "inventory.csv").read_bytes()
MAIL = [(str(path.relative_to(EXAMPLES)), path.read_bytes()) for path in sorted((EXAMPLES / "contoso-mail").rglob("*")) if path.is_file()]
DAY = "2026-12-18"
"""Answers change with the calendar, so the consoles of tests live on one day."""
REUSE_WORKERS = """
from supportable.serve.work import workers
start, workers.IDLE_MB_MAX = workers.Workers.start, 500
workers.Workers.start = lambda *given, reuse=False, **named: start(*given, reuse=True, **named)
"""
"""For `before`: keep the process of every task for the next. A new one for a fleet costs seconds."""
_BEGUN = time.monotonic()


@cache
def database_for(folder: Path) -> str:
    """Return the PostgreSQL URL for the console of a folder, the same each time; empty if the tests run on SQLite."""
    return shared_server().new_database() if os.environ.get("TESTS_DATABASE") == "postgresql" else ""


def _moment_on(day: str) -> float:
    return time.mktime(time.strptime(f"{day} 12", "%Y-%m-%d %H")) + time.monotonic() - _BEGUN


def consoles_time(day: str = DAY) -> time_machine.travel:
    """Give this process the clock of the consoles. Making a key deletes those that have expired by the maker's clock."""
    return time_machine.travel(_moment_on(day) if day else time.time())


def serve(folder: Path, *arguments: str, before: str = "", day: str = DAY, database: str = "") -> subprocess.Popen:
    """Start the server with its clock just after noon on `day`, or with that of the tests; `before` is code to run first in its process."""
    if day:
        before += f"\nimport time_machine; time_machine.travel({_moment_on(day)}).start()"
    code = f"{before}\nfrom supportable.cli.commands import run; run()"
    command = [sys.executable, "-c", code, "serve", "--port", "0", "--data", str(folder), "--person", "Eva", *arguments]
    with folder.with_suffix(".log").open("a") as log:
        environment = without_pandas({**os.environ, "SUPPORTABLE_DATABASE": database})
        return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True, env=environment)


def as_far_as(now: object, then: object) -> object:
    """Return a reply without the fields that were added since an earlier one: the API may add fields, and nothing else."""
    if isinstance(now, dict) and isinstance(then, dict):
        return {name: as_far_as(value, then[name]) for name, value in now.items() if name in then}
    if isinstance(now, list) and isinstance(then, list) and len(now) == len(then):
        return list(map(as_far_as, now, then, strict=False))
    return now


@cache
def _validator(schema: str, served_at: str = "") -> Draft202012Validator:
    """Return a validator. Packs add fields to the schemas, so a console with custom packs is asked for its own OpenAPI document."""
    document = httpx.get(f"{served_at}/api/v1/openapi.json", trust_env=False).json() if served_at else description()
    return validator_of({**json.loads(schema), "components": document["components"]})


class Console:
    """`api` has a token that may write, `pages` is signed in, `anybody` has neither.

    `database` is the address for `open_database`, `store` that of the cases, and `data_options` point a `serve` command to the data.
    """

    def __init__(self, folder: Path, *arguments: str, before: str = "", day: str = DAY, database: str | None = None) -> None:
        if database is None:
            database = "" if (folder / "console.sqlite").exists() else database_for(folder)
        data = Folder(folder, url=database)
        self.database, self.store, self.data_options = data.database, data.cases, ("--data", folder, "--database", database)
        self.folder, self.process, self.answered = folder, serve(folder, *arguments, before=before, day=day, database=database), set()
        self._day = day
        self._has_packs = "--pack" in arguments
        try:
            self._connect()
        except BaseException:
            self.process.kill()
            raise

    def _connect(self) -> None:
        self.first_link = next((line.strip() for line in self.process.stdout if "/sign-in" in line), None)
        assert self.first_link, self.log()
        self.origin = self.first_link.partition("/sign-in")[0]
        shared = {"timeout": 120, "trust_env": False, "verify": False, "event_hooks": {"response": [self._as_described]}}
        self.anybody = httpx.Client(base_url=self.origin, **shared)
        cookie = self.anybody.get(self.first_link).headers["set-cookie"].partition(";")[0]
        self.anybody.cookies.clear()
        self.pages = httpx.Client(base_url=self.origin, follow_redirects=True, cookies=dict([cookie.split("=")]), **shared)
        self.api = httpx.Client(base_url=f"{self.origin}/api/v1/local", headers=self.bearer("write"), **shared)

    def token(self, may: str, days: int = 90) -> str:
        return re.search(r"sup_[\w-]+", self.pages.post("/access", data={"name": may, "may": may, "days": days}).text)[0]

    def bearer(self, may: str) -> dict[str, str]:
        return {"authorization": f"Bearer {self.token(may)}"}

    def link(self) -> str:
        with consoles_time(self._day), open_database(self.database) as database:
            secret = keys.make_link(database, keys.Requester("Eva"))
            database.commit()
        return f"{self.origin}/sign-in?key={secret}"

    def keep(self, name: str, files=(("today.yaml", FENCING_OFF),)) -> str:
        return self.api.post("/deployments", data={"name": name}, files=[("files", file) for file in files]).raise_for_status().json()["id"]

    def open_case(self, name: str, **more: str) -> str:
        """Open a case about Exchange 2007 on Veritas, on a date when KB 810986 was in force."""
        about = {"issue": "The store does not come online after a failover", "related": "yes", "as_of": "2009-06-30", **more}
        return self.api.post("/cases", json={"deployment": self.keep(name, MAIL), **about}).raise_for_status().json()["id"]

    def enter(self, case: str, **entry: object) -> httpx.Response:
        return self.api.post(f"/cases/{case}/events", json=entry, headers={"if-match": self.api.get(f"/cases/{case}/next").headers["etag"]})

    def ready(self, path: str) -> httpx.Response:
        while (reply := self.api.get(path)).status_code == 202:
            time.sleep(0.2)
        return reply

    def log(self) -> str:
        return self.folder.with_suffix(".log").read_text()

    def _as_described(self, reply: httpx.Response) -> None:
        path, method = reply.request.url.raw_path.decode().partition("?")[0], reply.request.method.lower()
        for template, operations in description()["paths"].items():
            if re.fullmatch(re.sub(r"{\w+}", "[^/]+", template), path) and method in operations:
                responses = operations[method]["responses"]
                described = responses[str(reply.status_code)] if reply.status_code < 500 else responses["default"]
                if reply.read():
                    schema = described["content"][reply.headers["content-type"].partition(";")[0]].get("schema")
                    if schema:
                        _validator(json.dumps(schema), self.origin if self._has_packs else "").validate(reply.json())
                if reply.is_success and reply.status_code != 202:
                    self.answered.add(operations[method]["operationId"])

    def __enter__(self) -> Console:
        return self

    def __exit__(self, *_: object) -> None:
        for client in (self.anybody, self.pages, self.api):
            client.close()
        self.process.terminate()
        self.process.communicate(timeout=60)
        assert "Traceback" not in self.log(), self.log()
