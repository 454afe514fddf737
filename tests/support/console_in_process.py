"""A console in the test's own process, without threads or workers: the test decides when time passes and background work runs."""

import contextlib
import json
import pickle
import tempfile
from collections.abc import Iterator
from concurrent.futures import Future
from functools import cache
from pathlib import Path
from unittest.mock import patch

from starlette.testclient import TestClient

from page_forms import find_form
from running_console import database_for
from shipped import CACHE
from supportable.advisor import Advisor
from supportable.evidence.read import Reading
from supportable.policy.question import PolicyQuery
from supportable.serve import clock, console
from supportable.serve.access.roles import Requester
from supportable.serve.config import Settings
from supportable.serve.notify import routing
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.renewing import renewal
from supportable.serve.running.application import application
from supportable.serve.storage import keys
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import MAIL
from supportable.serve.work.workers import Workers

ORIGIN, API = "http://127.0.0.1:8000", "/api/v1/local"
SETTINGS = Settings(notifications=NotificationSettings((Recipient(MAIL, "all@example.com"),)))


class RememberingAdvisor(Advisor):
    """Answers equal facts once a day: tests read every system again after each step."""

    def __init__(self) -> None:
        super().__init__()
        self._given = {}

    def check(self, facts, **options):
        # A waiver ends at a time of day.
        if not isinstance(facts, Reading) or facts.waivers:
            return super().check(facts, **options)
        key = pickle.dumps((facts, options, self.question().as_of))
        if key not in self._given:
            self._given[key] = super().check(facts, **options)
        return self._given[key]


advisor = cache(RememberingAdvisor)


def _at_once(_workers, task, _progress=None, **_options):
    future = Future()
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        try:
            future.set_result(task())
        except Exception as error:
            future.set_exception(error)
    return future


class ConsoleInProcess:
    """Its requests return their JSON once the background work is done, and fail unless they have the expected `status`."""

    def __init__(self, folder: Folder) -> None:
        self.address = folder.database
        self._console = console.Console(folder, PolicyQuery(cache=CACHE), SETTINGS)
        self._client = TestClient(application(self._console), base_url=ORIGIN)
        self._writer = self.token("write")
        self.work()

    def close(self) -> None:
        self._console.renewal.stop()

    def token(self, may: str, **scope: str) -> str:
        with open_database(self.address) as database:
            secret = keys.make_token(database, Requester("Eva", may), name=may, days=366, scope=keys.TokenScope(**scope))
            database.commit()
        return secret

    def work(self) -> None:
        """Do the background work until none is left."""
        background = self._console.renewal
        background._woken, background._checked_day = True, clock.today()
        while background._woken:
            background._woken = False
            background.check()
        assert not background._failed, background._failed

    def send(
        self, method: str, path: str, *, token: str = "", status: int = 0, may_conflict: bool = False, may_refuse: bool = False, **sent
    ):
        address = path if path.startswith("/api/") else API + path
        headers = {"authorization": f"Bearer {token or self._writer}", **sent.pop("headers", {})}
        reply = self._client.request(method, address, headers=headers, **sent)
        is_accepted = reply.is_success or (may_conflict and reply.status_code == 409) or (may_refuse and reply.is_client_error)
        assert reply.status_code == status if status else is_accepted, (reply.status_code, reply.text)
        if method != "GET":
            self.work()
        return reply.json() if reply.content else None

    def page(self, path: str) -> str:
        """Return a page as somebody who has signed in sees it."""
        if not self._client.cookies:
            with open_database(self.address) as database:
                link = keys.make_link(database, Requester("Eva"))
                database.commit()
            self._client.get("/sign-in", params={"key": link})
        return self._client.get(path).raise_for_status().text

    def visit(self, path: str, **query: str):
        """Return the reply to a page's address, which may be a refusal. Somebody must have signed in."""
        return self._client.get(path, params=query)

    def follow_refresh(self, reply):
        """Return what a browser loads after a page that reloads itself."""
        return self._client.get(reply.headers["refresh"].partition("url=")[2] or reply.url)

    def upload(self, path: str, *, export: tuple[str, str], **form: str):
        """Send a form with a file, and return the reply. Somebody must have signed in."""
        reply = self._client.post(path, data=form, files={"export": export}, headers={"origin": ORIGIN})
        self.work()
        return reply

    def sign_out(self) -> None:
        """Forget the session, which ends when days pass."""
        self._client.cookies.clear()

    def submit(self, path: str, **form: str) -> str:
        """Send a form in a new session, because days may have passed. Return the next page."""
        self.sign_out()
        self.page("/evidence")
        page = self._client.post(path, data=form, headers={"origin": ORIGIN}).raise_for_status().text
        self.work()
        return page

    def press(self, page: str, button: str, **typed: str):
        """Fill in the form of a page that has a button, and press that. Return the reply, which may be a refusal."""
        form = find_form(page, button)
        assert form and set(typed) <= set(form.boxes), (button, form)
        values = form.hidden | form.buttons[button] | typed
        if form.method == "GET":
            return self._client.get(form.action, params=values)
        return self._client.post(form.action, data=values, headers={"origin": ORIGIN})

    def get(self, path: str, **query):
        return self.send("GET", path, params=query)

    def post(self, path: str, **body):
        return self.send("POST", path, json=body)

    def report(self, token: str, bundle: bytes) -> dict:
        return self.send("POST", "/api/v1/reports", token=token, content=bundle)

    def export(self, fleet: str, text: str | bytes, **form: str) -> None:
        """Create a fleet or replace its export."""
        files = {"export": (f"{fleet}.csv", text)}
        if any(known["id"] == fleet for known in self.get("/fleets")["items"]):
            self.send("PATCH", f"/fleets/{fleet}", files=files, data={"held": form["held"]} if "held" in form else {})
        else:
            self.send("POST", "/fleets", files=files, data={name: value for name, value in form.items() if name != "held"})

    def systems(self, **query) -> list[dict]:
        return self.get("/systems", **query)["items"]

    def announcements(self, *kinds: str) -> list[dict]:
        """Return the items of the new messages of some kinds, by default about changed answers."""
        with open_database(self.address) as database:
            routing.route(database, SETTINGS, ORIGIN)
            messages = [json.loads(payload) for (payload,) in database.rows("SELECT payload FROM outbox ORDER BY id")]
            database.write("DELETE FROM outbox")
            database.commit()
        return [item for message in messages if message["type"] in (kinds or ["answer.changed"]) for item in message["data"]["items"]]


@contextlib.contextmanager
def console_in_process(path: Path, *, url: str = "") -> Iterator[ConsoleInProcess]:
    """Yield a console on a data folder, which may hold an earlier schema."""
    folder = Folder(path, url=url or ("" if (path / "console.sqlite").exists() else database_for(path)))
    folder.scratch.mkdir(parents=True, exist_ok=True)
    upgrade(folder.database)
    with (
        patch.object(Workers, "start", _at_once),
        patch.object(console, "Advisor", lambda packs: advisor()),
        patch.object(renewal, "policy_digest", return_value="the shipped packs"),
        contextlib.closing(ConsoleInProcess(folder)) as running,
    ):
        yield running
