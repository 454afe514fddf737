"""`policy freshness --fetch`, `--saved` and `--accept`, against a site on loopback."""

import json
import os
import socket
import sys
import threading
from datetime import datetime
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import yaml

from authoring.sources.test_freshness import CLAUSES, PACK, PAGE, TABLE

HTML = """<!doctype html><html><head><title>Support policy</title></head><body><nav><a href="/">Support home</a></nav>
<main><h1>Support policy</h1><p>All nodes of a cluster run the <b>same release</b> of the <a href="/x">operating system</a>.</p>
<p>This page describes the clusters that our engineers build in their laboratory, and how they came to choose these and no others.</p>
<p>A cluster has at most 16 nodes.</p><!-- more -->
<table><tr><th>System</th><th>Supported</th></tr><tr><td>RHEL 8</td><td><img alt="yes" src="a.png"></td></tr></table>
<p>It was written for administrators who plan a new cluster, or who have taken one over from somebody else.</p>
</main><footer>Support: 555 0100</footer></body></html>"""
FILLER = "<p>" + "Our company makes many fine products for customers all over the world. " * 9 + "</p>"
NEW_RULE = "Two-node clusters without QDevice are no longer supported."


class _Site(BaseHTTPRequestHandler):
    def do_GET(self):
        page = self.server.pages.get(self.path, (404, "", {}))
        status, text, headers = (200, page, {}) if isinstance(page, str) else page
        etag = f'"{sha256(text.encode()).hexdigest()}"'
        status = 304 if self.headers["If-None-Match"] == etag else status
        self.server.requests.append((self.path, status))
        self.send_response(status)
        for name, value in {"ETag": etag, **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(b"" if status == 304 else text.encode())

    def log_message(self, *_):
        pass


class Maintainer:
    """A pack that cites one page of a site."""

    def __init__(self, command, folder, server):
        self.command, self.pack, self.day = command, folder / "care", "2025-02-01"
        self.site = f"http://127.0.0.1:{server.server_port}"
        self.pages, self.requests = server.pages, server.requests = {"/policy": HTML}, []
        for name, text in (("pack.yaml", PACK), ("clauses/policy.yaml", CLAUSES), ("matrices/systems.yaml", TABLE)):
            (self.pack / name).parent.mkdir(parents=True, exist_ok=True)
            (self.pack / name).write_text(text.replace("https://vendor.example", self.site))

    def edit(self, name, old, new):
        (self.pack / name).write_text((self.pack / name).read_text().replace(old, new))

    def run(self, *arguments):
        return self.command("policy", "freshness", self.pack, *arguments, no_proxy="127.0.0.1")

    def compare(self, *arguments):
        done = self.run(*(arguments or ["--fetch"]), "--format", "json")
        assert done.stdout, done.stderr
        self.result = json.loads(done.stdout)["documents"][-1]
        return done.returncode, self.result["state"], self.current_on()

    def current_on(self):
        return yaml.safe_load((self.pack / "pack.yaml").read_text())["documents"][-1].get("current_on")


@pytest.fixture
def new(command, tmp_path, monkeypatch):
    """A pack without a lock file. Looking up any host but loopback fails the test."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda host, *more: resolve(host, *more) if host == "127.0.0.1" else pytest.fail(host))
    with HTTPServer(("127.0.0.1", 0), _Site) as server:
        made = Maintainer(command, tmp_path, server)
        monkeypatch.setattr("supportable.cli.policy.freshness.today", lambda: made.day)
        monkeypatch.setattr("supportable.authoring.sources.watching.RAW_FILES", made.site)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield made
        server.shutdown()


@pytest.fixture
def kept(new):
    """The pack a month after its page was accepted."""
    new.compare()
    new.run("--accept")
    new.day = "2025-03-01"
    return new


def test_a_document_is_current_only_after_its_first_review(new):
    """It gets the day of the fetch, not that of the review. Later requests are conditional, and the lock file has no text."""
    assert new.compare() == new.compare() == (10, "no baseline", None)
    new.day = "2025-03-01"
    assert new.run("--accept").returncode == 0 and new.current_on() == "2025-02-01"

    assert new.compare() == (0, "unchanged", "2025-03-01") and new.requests[-1] == ("/policy", 304)
    assert "nodes" not in (new.pack / "sources.lock").read_text()
    assert 'revision: "1+2025-03-01.1"' in (new.pack / "pack.yaml").read_text()


def test_a_new_design_of_the_site_shows_nothing(kept):
    """Menus, footers, wrappers and wrapping are no part of the text."""
    page = HTML.replace("Support home", "Get support").replace("0100", "0199").replace("main>", "article>")
    kept.pages["/policy"] = page.replace("<p>", '<div class="x"><p>').replace("</p>", "</p></div>").replace(" of ", "\n\n of ")

    assert kept.compare() == (0, "unchanged", "2025-03-01")


def test_a_prohibition_is_shown_wherever_the_page_has_it(kept):
    """That includes boxes and closed tabs, which look like decoration. So does a picture in a table."""
    for box in ("<p>{}</p>", "<aside>{}</aside>", '<div class="sidebar"><p>{}</p></div>', '<div role="tabpanel" hidden>{}</div>'):
        kept.pages["/policy"] = HTML.replace("<!-- more -->", box.format(NEW_RULE))
        assert kept.compare() == (10, "changed", "2025-02-01"), box
        assert [item["text"] for item in kept.result["items"]] == [[NEW_RULE]]
    kept.pages["/policy"] = HTML.replace('"yes"', '"no"')
    assert kept.compare()[1] == "changed" and kept.result["clauses"][0]["clause"] == "policy.systems"


def test_accepting_covers_only_what_was_shown(kept, tmp_path):
    """The page has the text, as text, and the rules. A change after the fetch is shown the next time."""
    kept.pages["/policy"] = HTML.replace("<!-- more -->", "<p>Never use &lt;script&gt;.</p><!-- more -->")
    assert "1 item to review (3 words)" in kept.run("--fetch", "-o", tmp_path / "review.html").stdout
    page = (tmp_path / "review.html").read_text()
    assert "<mark>Never use &lt;script&gt;.</mark>" in page and "policy.size" in page and "laboratory" not in page

    kept.pages["/policy"] = kept.pages["/policy"].replace("<!-- more -->", f"<p>{NEW_RULE}</p>")
    assert kept.run("--accept").returncode == 0 and kept.current_on() == "2025-03-01"
    assert kept.compare()[1] == "changed" and [item["text"] for item in kept.result["items"]] == [[NEW_RULE]]


def test_a_lost_quotation_is_not_accepted_in_passing(kept):
    """The rule must be corrected, or its document named. A new quotation is searched even if the page has not changed."""
    kept.pages["/policy"] = HTML.replace("16", "32")
    assert "Lost quotation (policy.size)" in kept.run("--fetch").stdout
    refused = kept.run("--accept")
    assert (refused.returncode, kept.current_on()) == (10, "2025-02-01") and "policy.size" in refused.stdout

    kept.edit("clauses/policy.yaml", "most 16 nodes", "most 23 nodes")
    assert kept.run("--accept").returncode == 0 and kept.compare()[1] == "changed"
    assert kept.run("--accept", "--document", "policy").returncode == 0 and kept.compare()[1] == "unchanged"


def test_what_is_not_the_document_is_not_compared(kept, monkeypatch):
    """The date stays, and there is nothing to accept."""
    monkeypatch.setattr("supportable.authoring.sources.downloads.SIZE_MAX", 5000)
    kept.pages["/home"] = f"<html>{FILLER}</html>"
    for page, reason in [
        (f"<html>{FILLER}<form><input type=password></form></html>", "login page"),
        (f"<html><p>A cluster has at most 16 nodes.</p>{FILLER}<p>Log in for full access</p></html>", "login page"),
        (f"<html><title>Not Found</title>{FILLER}</html>", "error page"),
        ("<html><body><script>load()</script></body></html>", "empty"),
        ("", "empty"),
        ("Bitte warten", "almost no text"),
        ("%PDF-1.7", "PDF"),
        (HTML * 9, "larger than"),
        ((403, "", {}), "login"),
        ((404, "", {}), "not found"),
        ((500, "", {}), "status 500"),
        ((200, HTML[:-9], {"Content-Length": len(HTML)}), "broke off"),
        ((200, HTML + " ", {"Memento-Datetime": "then"}), "archive"),
        ((302, "", {"Location": "/home"}), "another page"),
        ((302, "", {"Location": "/policy"}), "too often"),
        ((302, "", {"Location": (kept.pack / "pack.yaml").as_uri()}), "not lead to a web page"),
    ]:
        kept.pages["/policy"] = page
        assert kept.compare() == (11, "not compared", "2025-02-01") and reason in kept.result["note"], page
    assert "No document awaits" in kept.run("--accept").stdout


def test_a_silent_server_is_given_up(new, monkeypatch):
    """The socket accepts the connection and never answers."""
    monkeypatch.setattr("supportable.authoring.sources.downloads.WAIT_S", 0.02)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        new.edit("pack.yaml", new.site, f"http://127.0.0.1:{silent.getsockname()[1]}")
        assert new.compare()[1] == "not compared" and "did not answer" in new.result["note"]


@pytest.mark.parametrize("rules", ["Disallow: /?", "Disallow: /\nAllow: /pol", "Disallow: /pol$"])
def test_a_rule_for_other_pages_does_not_block_a_document(new, rules):
    """By RFC 9309 the longest match decides, and `?` and `$` count."""
    new.pages["/robots.txt"] = f"User-agent: *\n{rules}"

    assert new.compare()[1] != "not compared"


@pytest.mark.parametrize("robots", ["User-agent: *\nDisallow: /pol", "User-agent: *\nAllow: /\nDisallow: /*licy", (429, "", {})])
def test_a_site_that_objects_is_left_alone(new, robots):
    """It can object in robots.txt, or with status 429."""
    new.pages["/robots.txt"] = robots

    assert new.compare()[1] == "not compared" and [path for path, _ in new.requests] == ["/robots.txt"]


def test_copies_and_final_texts_are_not_fetched(new):
    """An unchanged copy says nothing about the vendor's text."""
    (new.pack / "upkeep.yaml").write_text("copies: [policy]")
    assert new.compare() == (11, "skipped", None)
    (new.pack / "upkeep.yaml").unlink()
    for old, changed in (("confidence: full", "confidence: secondary"), ("confidence: secondary", "confidence: full, final: true")):
        new.edit("pack.yaml", old, changed)
        assert new.compare() == (11, "skipped", None)
    assert new.requests == []


def test_the_cited_commit_is_the_first_baseline_and_never_the_live_text(new):
    """An address on GitHub leads to the newest revision of its file."""
    new.edit("pack.yaml", f"{new.site}/policy", "https://github.com/vendor/docs/blob/0123abc/policy.md")
    new.pages["/vendor/docs/0123abc/policy.md"] = PAGE
    assert new.compare() == (11, "not compared", None)
    new.pages["/vendor/docs/HEAD/policy.md"] = f"{PAGE}\n{NEW_RULE}\n"
    assert new.compare() == (10, "changed", None)
    new.pages["/vendor/docs/HEAD/policy.md"] = PAGE
    assert new.compare() == (0, "unchanged", "2025-02-01")


def test_a_saved_page_counts_for_the_day_on_which_it_was_saved(kept, tmp_path):
    """An older file, or the same file with a new date, advances nothing. No address is opened."""
    file = tmp_path / "saved" / "Policy.HTM"
    file.parent.mkdir()
    file.write_text(HTML, encoding="utf-16")
    kept.requests.clear()
    outcomes = []
    for day in ("2025-01-10", "2025-02-10", "2025-02-20"):
        os.utime(file, (0, datetime.fromisoformat(f"{day}T12:00").timestamp()))
        outcomes.append(kept.compare("--saved", file.parent)[1:])

    assert outcomes == [("not compared", "2025-02-01"), ("unchanged", "2025-02-10"), ("unchanged", "2025-02-10")] and kept.requests == []


def test_mistakes_are_reported_before_anything_is_fetched(new, tmp_path, monkeypatch):
    """Each message says what to do."""
    assert "after your review" in new.run("--fetch", "--accept").stderr
    assert "did you mean `policy`" in new.run("--fetch", "--document", "polcy").stderr
    assert "create the folder" in new.run("--fetch", "-o", tmp_path / "no" / "review.html").stderr
    assert "ID.html" in new.run("--fetch", "--saved", tmp_path).stderr
    monkeypatch.setitem(sys.modules, "trafilatura", None)
    assert "needs the package `trafilatura`" in new.run("--fetch").stderr
    for damaged in ("<<<<<<< HEAD", "[]", '{"schema": "supportable/sources-lock/1", "documents": {"policy": {"accepted": 1}}}'):
        (new.pack / "sources.lock").write_text(damaged)
        assert "restore it" in new.run("--fetch").stderr
    assert new.requests == []
