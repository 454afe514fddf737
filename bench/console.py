"""Measure the console's capacity, its response times at half of that while a plan runs, and its memory use over many requests.

    python bench/console.py capacity              the server's processor time for a question and for each list page
    python bench/console.py people [SECONDS]      then questions at half of that capacity, and a list page a second (default 120)
    python bench/console.py memory [REQUESTS]     resident memory after a tenth of the requests and after all (default 100,000)

A real server runs in its own process. Each request fetches a whole page over a new connection. Times count from when a request was
due, so that a slow server does not reduce its own load. The server does not cache answers to questions.
"""

import json
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from http.client import HTTPConnection
from itertools import count
from threading import Event
from urllib.parse import urlencode, urlsplit

import httpx
import psutil

QUESTIONS = (
    "Exchange SE on Windows Server 2025, {}-node DAG on VMware",
    "SQL Server 2019 availability group on Windows Server 2016, {} nodes",
    "RHEL 9.6 Pacemaker cluster, {} nodes, fencing off",
    "SLES 15 SP6 cluster with SBD in Azure, {} nodes",
    "Hyper-V cluster on Windows Server 2022, {} nodes",
)
API = "/api/v1/local"
LISTS = {"overview": "/", "systems": "/systems", "calendar": "/calendar"}
SYSTEMS = 300
ROUNDS = 30
EVERY_S = 10
HORIZONS = count(400)


class Server:
    """A console on a free port, with one deployment that needs a long plan."""

    def __init__(self, folder: str) -> None:
        serve = [sys.executable, "-m", "supportable", "serve"]
        self.process = subprocess.Popen([*serve, "--port", "0", "--data", folder], stdout=subprocess.PIPE, text=True)
        link = urlsplit(next(line.strip() for line in self.process.stdout if "/sign-in" in line))
        token = subprocess.check_output([*serve, "token", "bench", "--may", "write", "--data", folder], text=True).strip()
        self.place, self.headers = link.netloc, {"authorization": f"Bearer {token}", "content-type": "application/json"}
        self.headers["cookie"] = self.send(f"{link.path}?{link.query}").headers["set-cookie"].partition(";")[0]
        self.send(f"{API}/deployments", {"name": "old", "words": "Exchange 2013 CU23 on Windows Server 2012 R2, 8-node DAG, physical"})

    def send(self, path: str, body: object = None):
        connection = HTTPConnection(self.place)
        connection.request("POST" if body else "GET", path, json.dumps(body).encode() if body else None, self.headers)
        reply = connection.getresponse()
        text = reply.read()
        connection.close()
        assert reply.status < 400, text
        return reply

    def add_systems(self) -> None:
        """Upload an inventory, and wait until the lists show it."""
        releases = ("Windows Server 2016", "Windows Server 2022", "RHEL 7.9", "RHEL 9.6", "SLES 15 SP6")
        rows = [f"bench{number},node{number},{releases[number % len(releases)]}" for number in range(SYSTEMS)]
        export = ("inventory.csv", "\n".join(["cluster,node,os", *rows]))
        headers = {name: self.headers[name] for name in ("authorization", "cookie")}
        with httpx.Client(base_url=f"http://{self.place}", headers=headers, timeout=120, trust_env=False) as client:
            client.post(f"{API}/fleets", files={"export": export}).raise_for_status()
            for _ in range(120):
                if re.search(r"bench\d", client.get("/systems").text):
                    return
                time.sleep(1)
        sys.exit("The inventory did not appear.")

    def measure_cost(self, paths: list[str]) -> float:
        """Return the server's mean processor time for these pages, once each has been shown."""
        for path in dict.fromkeys(paths):
            self.send(path)
        process = psutil.Process(self.process.pid)
        before = process.cpu_times()
        for path in paths:
            self.send(path)
        after = process.cpu_times()
        return (after.user + after.system - before.user - before.system) / len(paths)

    def time_page(self, due: float, path: str) -> float:
        time.sleep(max(0, due - time.perf_counter()))
        self.send(path)
        return time.perf_counter() - due

    def plan_until(self, done: Event) -> int:
        """Request plans continuously, each for a different date, so that none is cached."""
        plans = 0
        while not done.is_set():
            path = f"{API}/deployments/old/plan?order=true&until={date.today() + timedelta(next(HORIZONS))}"
            while self.send(path).status == 202:
                pass
            plans += 1
        return plans


def question(number: int) -> str:
    return QUESTIONS[number % len(QUESTIONS)].format(2 + number % 3)


def question_page(number: int) -> str:
    return "/?" + urlencode({"words": question(number)})


def capacity(server: Server) -> float:
    """Return the processor time of a question. All questions share one interpreter, so it limits their rate."""
    server.add_systems()
    cost = server.measure_cost([question_page(number) for number in range(ROUNDS)])
    print(f"question: {cost * 1000:.0f} ms of processor time, or {1 / cost:.1f} questions a second")
    for name, path in LISTS.items():
        print(f"{name}, {SYSTEMS} systems: {server.measure_cost([path] * ROUNDS) * 1000:.0f} ms")
    return cost


def people(server: Server, seconds: int = 120) -> None:
    cost = capacity(server)
    asking = max(1, round(EVERY_S / cost / 2))
    draw, done, start = random.Random(0), Event(), time.perf_counter() + 1
    requests = []
    for turn in range(max(1, seconds // EVERY_S)):
        paths = [question_page(number) for number in range(asking)]
        paths += draw.choices(list(LISTS.values()), k=EVERY_S)
        # Each person at any moment of each ten seconds, so that they meet as they would.
        requests += [(start + (turn + draw.random()) * EVERY_S, path) for path in paths]
    moments, pages = zip(*sorted(requests), strict=True)
    with ThreadPoolExecutor(asking + EVERY_S + 1) as threads:
        plans = threads.submit(server.plan_until, done)
        try:
            times = list(threads.map(server.time_page, moments, pages))
        finally:
            done.set()

    print(f"{asking / EVERY_S:.1f} questions a second, beside {plans.result()} plans:")
    by_kind: dict[str, list[float]] = {"questions": [], "list pages": []}
    for elapsed, path in sorted(zip(times, pages, strict=True)):
        by_kind["list pages" if path in LISTS.values() else "questions"].append(elapsed / cost)
    for kind, ratios in by_kind.items():
        median, p99 = statistics.median(ratios), ratios[len(ratios) * 99 // 100]
        print(f"{len(ratios)} {kind}: median {median:.1f}, 99 % {p99:.1f} times the cost of a question")


def memory(server: Server, requests: int = 100_000) -> None:
    """Half of the requests are new questions, on the page and in the API; the others read stored data."""
    resident = []
    for number in range(1, requests + 1):
        words = {"words": f"{question(number)}, ticket {number}"}
        server.send(
            *[(f"/?{urlencode(words)}",), (f"{API}/judgements", words), ("/deployments",), (f"{API}/deployments/old/readings",)][number % 4]
        )
        if number % (requests // 10) == 0:
            resident.append(psutil.Process(server.process.pid).memory_info().rss / 1e6)
            print(f"{number} requests: {resident[-1]:.1f} MB, {resident[-1] / resident[0]:.3f} times the first", flush=True)


if __name__ == "__main__":
    measure = {"capacity": capacity, "people": people, "memory": memory}.get("".join(sys.argv[1:2])) or sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as data:
        running = Server(data)
        try:
            measure(running, *map(int, sys.argv[2:]))
        finally:
            running.process.terminate()
            running.process.wait()
