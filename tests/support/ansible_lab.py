"""Runs `ansible-playbook`, and connects the nodes of the real cluster to a team server over HTTPS.

Ansible reaches each node through a shell inside its namespaces. No systemd runs there, so `systemctl` enables the timer but starts nothing.
"""

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import NamedTuple

from command_runs import environment
from mail_server import certificate
from prerequisites import program
from real_cluster import COMMAND, SYSTEM, Cluster
from team_server import Server

ROLES = Path(__file__).parents[2] / "ansible"
BRIDGE_ADDRESS = "10.77.0.254"
SETTINGS = "/run/supportable"
"""Each node has its own /run, but they share /etc with this machine."""
UNITS = ("supportable-report.service", "supportable-report.timer")
ODD_VALUE = """DOM\\a "b" $c `d` 'e'"""


def run_playbook(folder: Path, hosts: dict[str, dict[str, str]], play: dict, *options: str) -> subprocess.CompletedProcess[str]:
    """Run one play in a folder, for hosts that are reached without SSH. Programs in the folder come first."""
    local = {"ansible_connection": "local", "ansible_python_interpreter": "{{ ansible_playbook_python }}"}
    (folder / "hosts.json").write_text(json.dumps({"all": {"hosts": hosts, "vars": local}}))
    (folder / "play.json").write_text(json.dumps([{"hosts": "all", "gather_facts": False, **play}]))
    variables = environment(
        PATH=f"{folder}:{COMMAND.parent}:{SYSTEM}",
        LC_ALL="C.UTF-8",
        ANSIBLE_HOME=str(folder / "ansible"),
        ANSIBLE_REMOTE_TEMP=str(folder / "ansible/remote"),
        ANSIBLE_ROLES_PATH=str(ROLES),
        ANSIBLE_PIPELINING="1",
        SYSTEMD_OFFLINE="1",
    )
    arguments = [program("ansible-playbook"), "-i", "hosts.json", "play.json", *options]
    return subprocess.run(arguments, cwd=folder, env=variables, input="", capture_output=True, text=True, timeout=900, check=False)


class Lab(NamedTuple):
    cluster: Cluster
    server: Server

    def play(self, token: str, *options: str) -> str:
        """Apply the role to the three nodes, and return the output."""
        folder, hosts = self.cluster.folder, {}
        for number in (1, 2, 3):
            shell = folder / f"shell{number}" / "sh"
            shell.parent.mkdir(exist_ok=True)
            state = self.cluster.environment["SUPPORTABLE_LAB"]
            enter = f"SUPPORTABLE_LAB={state} exec {self.cluster.script} on {number}"
            # Ansible also starts this shell on the node itself.
            shell.write_text(f'#!/bin/sh\n[ "$(uname -n)" = node{number} ] && exec /bin/sh "$@"\n{enter} /bin/sh "$@"\n')
            shell.chmod(0o755)
            hosts[f"node{number}"] = {"ansible_shell_executable": str(shell)}
        settings = {
            "supportable_url": self.server.url,
            "supportable_token": token,
            "supportable_ca_file": str(folder / "ca.pem"),
            "supportable_environment": {"SQLCMDUSER": ODD_VALUE, "no_proxy": BRIDGE_ADDRESS},
            "supportable_settings_folder": SETTINGS,
            "supportable_script_folder": SETTINGS,
        }
        ran = run_playbook(folder, hosts, {"roles": ["supportable_node"], "vars": settings}, *options)
        assert ran.returncode == 0, ran.stdout[-4000:] + ran.stderr
        return ran.stdout + ran.stderr


@contextmanager
def ansible_lab(cluster: Cluster) -> Iterator[Lab]:
    """Start a team server behind a proxy on the cluster's bridge, and give each node its own folder for units."""
    for name in ("ansible-playbook", "curl", "systemd-analyze"):
        program(name)
    subprocess.run(["ip", "address", "add", f"{BRIDGE_ADDRESS}/24", "dev", "labbr0"], env=cluster.environment, check=True)
    for node in (1, 2, 3):
        cluster.run("on", node, "mount", "-t", "tmpfs", "tmpfs", "/etc/systemd/system")

    class Proxy(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["content-length"]))
            reply = server.client(authorization=self.headers["authorization"]).post(self.path, content=body)
            self.send_response(reply.status_code)
            self.send_header("content-length", str(len(reply.content)))
            self.end_headers()
            self.wfile.write(reply.content)

        def log_message(self, *_: object) -> None:
            pass

    with ThreadingHTTPServer((BRIDGE_ADDRESS, 0), Proxy) as proxy:
        proxy.socket = certificate(cluster.folder / "ca.pem", BRIDGE_ADDRESS).wrap_socket(proxy.socket, server_side=True)
        Thread(target=proxy.serve_forever, args=(0.02,), daemon=True).start()
        try:
            with Server(cluster.folder / "server", url=f"https://{BRIDGE_ADDRESS}:{proxy.server_port}") as server:
                yield Lab(cluster, server)
        finally:
            proxy.shutdown()
