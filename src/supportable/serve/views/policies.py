"""The pages that show the vendors' policies: an index with a search, and one page for each *pack* (one loaded policy).

The console serves them at `/policies`. `site_files` renders the same templates as a static site, which searches in the browser.
"""

import re

from starlette.responses import Response

from supportable.answer.status import SUPPORTED
from supportable.ask.deployments.reading import parse
from supportable.language.phrases import WHICH
from supportable.lookup.life_cycles import ProductLifeCycle
from supportable.serve import clock
from supportable.serve.policies import FILLERS, Policies, phrases_of, search_releases, search_table_rows
from supportable.serve.refusals import not_found
from supportable.serve.use_cases.questions import SEARCH
from supportable.serve.views.answer import policy_address
from supportable.serve.views.frame import render, show, static_file
from supportable.serve.web.calls import Call, Route, address


def _site_link(pack: str) -> str:
    return address(f"policy-{pack}.html").removeprefix("/")


def _anchor(cycle: ProductLifeCycle) -> str:
    return "life-cycle-" + re.sub(r"\W+", "-", cycle.product.lower())


def _index_page(call: Call) -> Response:
    policies, words = call.console.policies, call["words"]
    # A question such as "Which SQL Server runs on Windows Server 2025?" also gets its answer, if that is positive.
    answer = call.console.advisor.ask(words).answer if WHICH in parse(words).cues else None
    if answer is not None and answer.status != SUPPORTED:
        answer = None
    results: dict[str, object] = {"tables": [], "rules": (), "cycles": []}
    if words:
        results["tables"] = search_table_rows(policies, words)
        results["rules"] = call.console.advisor.search(words)
        results["cycles"] = search_releases(policies, words)
    return show(
        call, "policies", policies=policies, words=words, answer=answer, link=policy_address, today=clock.today(), anchor=_anchor, **results
    )


def _policy_page(call: Call) -> Response:
    policies = call.console.policies
    if call.part("pack") not in policies.packs:
        raise not_found("policy")
    pack = policies.packs[call.part("pack")]
    return show(call, "policy", policies=policies, pack=pack, link=policy_address, today=clock.today(), anchor=_anchor)


def site_files(policies: Policies, today: str = "") -> dict[str, bytes]:
    """Return the site's files by name. All links are relative, and the same policies and date give identical bytes."""
    shared = {"site": True, "policies": policies, "link": _site_link, "today": today or clock.today(), "anchor": _anchor}
    pages = {_site_link(name): render("policy", pack=pack, **shared) for name, pack in policies.packs.items()}
    every = {"tables": search_table_rows(policies, ""), "cycles": search_releases(policies, ""), "phrases_of": phrases_of}
    pages["index.html"] = render("policies", words="", **every, fillers=sorted(FILLERS), **shared)
    static_files = {file: static_file(file) for file in ("console.css", "search.js", "icon.svg")}
    return {name: text.encode() for name, text in pages.items()} | static_files


ROUTES = (Route("GET /policies", _index_page, (SEARCH,)), Route("GET /policies/{pack}", _policy_page))
