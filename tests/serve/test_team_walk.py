"""End to end from a node's report to its owner, with real PostgreSQL, OpenID provider, SMTP server and Chromium on loopback."""

import re
from contextlib import contextmanager

import pytest

from mail_server import MailServer, eventually
from openid_provider import config_for, real_provider
from prerequisites import library, program
from real_cluster import Cluster, alone, cluster_script
from supportable.serve.storage import outbox
from supportable.serve.storage.database import open_database
from team_server import RHEL, Server, bundle, free_port

pytestmark = [pytest.mark.system("needs Pacemaker, PostgreSQL and Chromium"), pytest.mark.xdist_group("real-clusters")]
sync_api = library("playwright.sync_api")
expect = sync_api.expect

OWNER = {"sub": "owner", "preferred_username": "owner", "email": "owner@example.com", "groups": ["contoso-viewers"]}
RECIPIENTS = "[{mail: owner@example.com, owners: [Contoso]}, {mail: other@example.com, owners: [Zeta]}]"


@contextmanager
def pacemaker_node(request, folder):
    """Yield a function that sets fencing and collects on a node of the real cluster, disguised as RHEL so that Red Hat's rules apply."""
    script = cluster_script()
    (folder / "os-release").write_text(RHEL)
    # A program that has ended on this machine would be a problem of the cluster.
    (folder / "no-packages").touch()

    def collect(fencing):
        cluster.fence(fencing)
        return cluster.collect(f"fencing-{fencing}", 1)[0]

    with alone():
        cluster = Cluster(script, folder)
        try:
            cluster.run("up")
            cluster.run("on", 1, "mount", "--bind", folder / "os-release", "/etc/os-release")
            cluster.run("on", 1, "mount", "--bind", folder / "no-packages", "/var/lib/dpkg/status")
            device = '<primitive id="fence" class="stonith" type="fence_ipmilan"/>'
            cluster.run("on", 1, "cibadmin", "--create", "--scope", "resources", "--xml-text", device)
            yield collect
        finally:
            cluster.run("down", check=False)


@contextmanager
def written_bundles(_request, folder):
    """Like `pacemaker_node`, but with synthetic bundles, because the lab needs root."""

    def collect(fencing):
        (folder / "bundle.zip").write_bytes(bundle("node1", ("node1", "node2", "node3"), fencing=fencing, minute=int(not fencing)))
        return folder / "bundle.zip"

    yield collect


@pytest.mark.parametrize("node", [pacemaker_node, written_bundles])
def test_fencing_is_switched_off_and_the_owner_is_notified(node, request, server, command, tmp_path):
    """Reports of a healthy cluster send no mail. After the change the owner gets exactly one, signs in by its link, and sees why."""
    chromium, port, database = program("chromium", "chromium-browser", "google-chrome"), free_port(), server.new_database()
    with node(request, tmp_path) as collect, real_provider(OWNER) as issuer, MailServer() as smtp:
        config = f"{config_for(issuer)}notifications: {{settle_hours: 0, mail: {smtp.settings}, recipients: {RECIPIENTS}}}\n"
        with Server(tmp_path / "data", f"--port={port}", config=config, url=f"http://127.0.0.1:{port}", day="", database=database) as team:
            made = command("serve", "token", "nodes", "--may=send", "--deployment=lab", "--owner=Contoso", *team.data_options)
            for file in map(collect, (True, False)):
                for _ in range(2):
                    sent = command("collect", "--send", team.url, "--bundle", file, SUPPORTABLE_TOKEN=made.stdout.strip())
                    assert sent.returncode == 0, sent.stderr
            (mail,) = smtp.wait_for(1)
            with sync_api.sync_playwright() as playwright:
                page = playwright.chromium.launch(executable_path=chromium, args=["--disable-gpu"]).new_page()
                page.set_default_timeout(60_000)
                # The provider's page links to a style sheet on the internet.
                page.route(re.compile(r"^(?!http://127\.0\.0\.1:)"), lambda route: route.abort())
                page.goto(re.search(rf"{team.url}/\S+", mail.text)[0])
                page.get_by_role("button", name="owner").click()
                page.wait_for_url(f"{team.url}/deployments/lab")
                expect(page.locator("main")).to_contain_text("Not supported by Red Hat: Fencing (STONITH) is disabled")
                expect(page.locator("#nodes")).to_contain_text(re.compile("node1.*from today.*node2.*never reported", re.DOTALL))
                page.get_by_role("link", name="History").click()
                expect(page.get_by_role("row").nth(1)).to_contain_text(
                    re.compile("2. Reported by node1.*fencing", re.DOTALL | re.IGNORECASE)
                )
            with open_database(database) as opened:
                eventually(lambda: outbox.counts(opened) == {"pending": 0, "sent": 1, "failed": 0}, 30)

    assert mail.to == ["owner@example.com"] and "lab" in mail.subject and "Fencing (STONITH) is disabled" in mail.text
