"""The page's files other than its engine: the page with its example answers, its scripts, the collectors and the policy pages."""

from base64 import b64encode
from collections.abc import Mapping
from pathlib import Path

from supportable.advisor import Advisor
from supportable.answer.age import installed_life_cycles_date
from supportable.browser.views import address
from supportable.evidence.collectors.script import windows_script
from supportable.evidence.collectors.shell import shell_script
from supportable.policy.load import load_all_packs
from supportable.serve.policies import policies_of
from supportable.serve.use_cases.questions import AS_OF
from supportable.serve.views.frame import static_file
from supportable.serve.views.policies import site_files
from supportable.serve.views.templates import environment

STATIC = Path(__file__).with_name("static")
EXAMPLES = (
    "SQL Server 2022 failover cluster instance on Windows Server 2022, physical servers",
    "Exchange SE DAG on Windows Server 2022 with a cloud witness",
    "RHEL 9.6 Pacemaker cluster, 2 nodes, fencing off",
)


def static_files(today: str) -> dict[str, bytes]:
    """Return all files but `index.html`, by their paths. Only common file endings are used, because IIS serves no others."""
    policies = site_files(policies_of(load_all_packs((), (), Advisor().question().cache)), today)
    return {
        "page.css": static_file("console.css") + (STATIC / "page.css").read_bytes(),
        "page.js": (STATIC / "page.js").read_bytes(),
        "offline.js": (STATIC / "offline.js").read_bytes(),
        "collect.ps1.txt": windows_script().encode(),
        "collect.sh.txt": shell_script().encode(),
        **{f"policies/{name}": data for name, data in policies.items()},
    }


def index_page(today: str, archives: Mapping[str, str], size: int) -> bytes:
    """Return `index.html`. `archives` names the files `runtime`, `product` and `offline`; the first two have `size` bytes together."""
    advisor = Advisor()
    values = {
        "examples": [(words, advisor.ask(words, as_of=today, known=today).answer) for words in EXAMPLES],
        "dates_as_of": installed_life_cycles_date(),
        "icon": b64encode(static_file("icon.svg")).decode(),
    }
    template = environment().get_template("browser/index.html.jinja")
    return template.render(**values, today=today, archives=archives, size=size, as_of=AS_OF, address=address, sent={}).encode()
