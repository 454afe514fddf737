"""The page in the browser: its first answer against Pyodide's own start, and its download.

    make page && python bench/page.py [RUNS]

Each start is a first visit in a new Chromium, from a server on loopback. The baseline starts the unchanged Pyodide in a worker and runs
one expression. Processor time is that of all of Chromium's processes.
"""

import runpy
import shutil
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from statistics import median
from typing import NamedTuple

from playwright.sync_api import Browser, Page, sync_playwright

ROOT = Path(__file__).parents[1]
FIRST = "SQL Server 2019 availability group on Windows Server 2016"
BASELINE = {
    "index.html": """<script>new Worker("worker.js", {type: "module"}).onmessage = () => document.body.dataset.state = "ready"</script>""",
    "worker.js": """import {loadPyodide} from "./node_modules/pyodide/pyodide.mjs"; postMessage((await loadPyodide()).runPython("1"))""",
}
UNTIL_READY = """words => new Promise(done => {
    if (words) { document.getElementById("text").value = words; document.getElementById("box").requestSubmit(); }
    const check = () => document.body.dataset.state === "ready" && done();
    new MutationObserver(check).observe(document.body, {attributes: true});
    check();
})"""


class Times(NamedTuple):
    elapsed: float
    processor: float


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def measured(action: Callable[[], object], processor: Callable[[], float]) -> Times:
    used, started = processor(), time.perf_counter()
    action()
    return Times(time.perf_counter() - started, processor() - used)


def processor_time(browser: Browser) -> float:
    return sum(process["cpuTime"] for process in browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"])


def visit(page: Page, address: str, words: str) -> None:
    page.goto(address)
    page.evaluate(UNTIL_READY, words)
    assert not words or page.locator("#result .answer").count()


def one_run(launch: Callable[[], Browser], origin: str) -> dict[str, Times]:
    found = {}
    for name, path, words in (("start", "baseline", ""), ("first", "page", FIRST)):
        with launch() as browser:
            page, clock = browser.new_page(), partial(processor_time, browser)
            time.sleep(2)  # Chromium's own start has to end first
            found[name] = measured(partial(visit, page, f"{origin}/{path}/", words), clock)
    return found


def report(what: str, runs: list[dict[str, Times]], name: str, baseline: str, goal: float) -> None:
    for clock in Times._fields:
        own, other = (median(getattr(run[key], clock) for run in runs) for key in (name, baseline))
        print(
            f"{what}, {clock}: {own:.2f} s / {other:.2f} s = {own / other:.2f} (goal {goal}: {'met' if own <= goal * other else 'missed'})"
        )


def main(count: int, built: Path) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        shutil.copytree(built, Path(folder, "page"))
        baseline = Path(folder, "baseline")
        baseline.mkdir()
        runpy.run_path(str(ROOT / ".ci" / "page" / "build.py"))["install_pyodide"](baseline)
        for name, text in BASELINE.items():
            (baseline / name).write_text(text)
        server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=folder))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        launch = partial(playwright.chromium.launch, executable_path=shutil.which("chromium"), args=["--disable-gpu"])
        runs = [one_run(launch, f"http://127.0.0.1:{server.server_port}") for _ in range(count)]
    report("first answer / Pyodide's start", runs, "first", "start", 1.5)
    size = sum(file.stat().st_size for file in built.iterdir() if file.suffix in (".bin", ".html", ".css", ".js")) / 1e6
    print(f"download: {size:.1f} MB")


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 5, ROOT / "dist" / "page")
