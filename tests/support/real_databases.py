"""Patroni with PostgreSQL, and MariaDB with Galera, from the distribution's packages: small clusters on loopback, in one folder."""

import os
import platform
import pwd
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import pytest
import yaml

from collecting import SYSTEM, Node
from prerequisites import program, system_file

PASSWORD = "Zq7 geheim-41"
WAIT_S = 120
PROVIDER = Path("/usr/lib/galera/libgalera_smm.so")
# A state transfer by cp. Those that MariaDB ships come only with the package that also sets up a system service and a database.
_TRANSFER = """#!/bin/sh
set -e
while [ $# -gt 0 ]; do
  case $1 in --role) role=$2 ;; --address) address=$2 ;; --datadir) data=$2 ;; esac
  shift
done
await() { for try in $(seq 1200); do [ -s "$1" ] && return; sleep 0.1; done; exit 1; }
joiner="$HOME/joiner-${address%%:*}"
if [ "$role" = joiner ]; then
  echo "$data" > "$joiner"
  echo "ready $address"
  await "$joiner.state"
  cat "$joiner.state"
else
  echo "flush tables"
  await "$data/tables_flushed"
  state=$(cat "$data/tables_flushed")
  rm "$data/tables_flushed"
  cp -a "$data"/ib* "$data"/aria_log* "$data"/mysql "$(cat "$joiner")"
  echo continue
  echo "$state" > "$joiner.state"
  echo "done $state"
fi
"""
_OF_THE_MACHINE = ("uname", "hostname", "dpkg-query", "systemd-detect-virt")


def free_ports(count: int) -> list[int]:
    with ExitStack() as held:
        sockets = [held.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [socket.getsockname()[1] for socket in sockets]


class Servers:
    """Processes in one folder. If the tests run as root, they run as `nobody`, because PostgreSQL refuses to run as root."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.data = folder, folder / "data"
        self.running: list[subprocess.Popen[bytes]] = []
        nobody = pwd.getpwnam("nobody")
        self.account = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []} if os.geteuid() == 0 else {}
        folder.chmod(0o755)
        self.data.mkdir()
        if self.account:
            os.chown(self.data, nobody.pw_uid, nobody.pw_gid)
        self.options = {
            "env": {"PATH": f"{SYSTEM}:{folder}", "HOME": str(self.data), "LC_ALL": "C.UTF-8"},
            "cwd": self.data,
            **self.account,
        }

    def node(self, name: str, *programs: str) -> Node:
        node = Node(self.folder / name, platform.node())
        node.real(*_OF_THE_MACHINE, *programs)
        node.write("/etc/os-release", Path("/etc/os-release").read_text())
        return node

    def start(self, name: str, *command: object) -> None:
        with (self.folder / f"{name}.log").open("wb") as log:
            self.running.append(subprocess.Popen(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=log, stderr=log, **self.options))

    def run(self, *command: object, check: bool = True) -> str:
        done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=WAIT_S, check=False, **self.options)
        assert done.returncode == 0 or not check, done.stdout + done.stderr
        return done.stdout

    def wait(self, what: str, is_so: Callable[[], bool]) -> None:
        deadline = time.monotonic() + WAIT_S
        while not is_so():
            if time.monotonic() > deadline or any(process.poll() is not None for process in self.running):
                pytest.fail("\n".join([f"never: {what}", *(log.read_text()[-8000:] for log in sorted(self.folder.glob("*.log")))]))
            time.sleep(0.25)

    def stop(self) -> None:
        """End the servers, and each PostgreSQL that Patroni started in a session of its own."""
        for process in self.running:
            process.kill()
            process.wait()
        for file in self.data.glob("*/postmaster.pid"):
            with suppress(OSError, ValueError, IndexError):
                os.kill(int(file.read_text().split()[0]), signal.SIGQUIT)


@contextmanager
def servers() -> Iterator[Servers]:
    # Not below pytest's folder, which only its own user may enter, and whose paths are too long for sockets.
    with tempfile.TemporaryDirectory(prefix="supportable-", ignore_cleanup_errors=True) as folder:
        started = Servers(Path(folder))
        try:
            yield started
        finally:
            started.stop()


def start_patroni(lab: Servers) -> list[Node]:
    """Start two members that store their state in Patroni's built-in Raft. Their names differ from their host names."""
    program("patroni")
    postgres = system_file("/usr/lib/postgresql/*/bin/postgres")
    ports = free_ports(6)
    rafts, nodes = [f"127.0.0.1:{port}" for port in ports[:2]], []
    for at, name in enumerate(("pg1", "pg2")):
        api, address = f"127.0.0.1:{ports[2 + at]}", f"127.0.0.1:{ports[4 + at]}"
        settings = {
            "scope": "shop",
            "name": name,
            "restapi": {"listen": api, "connect_address": api, "auth": f"api:{PASSWORD}"},
            "raft": {"self_addr": rafts[at], "partner_addrs": [rafts[1 - at]], "data_dir": str(lab.data / f"raft-{name}")},
            "bootstrap": {
                "dcs": {"ttl": 60, "loop_wait": 1, "retry_timeout": 20},
                "initdb": ["no-sync"],
                "pg_hba": ["host all all 127.0.0.1/32 md5", "host replication all 127.0.0.1/32 md5"],
            },
            "postgresql": {
                "listen": address,
                "connect_address": address,
                "data_dir": str(lab.data / name),
                "bin_dir": str(postgres.parent),
                "pgpass": str(lab.data / f"{name}.pgpass"),
                "authentication": {
                    "superuser": {"username": "postgres", "password": PASSWORD},
                    "replication": {"username": "replicator", "password": PASSWORD},
                },
                "parameters": {"unix_socket_directories": str(lab.data), "shared_buffers": "8MB", "fsync": "off"},
                "basebackup": ["no-sync", {"checkpoint": "fast"}],
            },
            "watchdog": {"mode": "off"},
        }
        node = lab.node(name, "patronictl")
        node.link(str(postgres.parent), postgres.parent)
        node.link("/usr/bin/psql", postgres.with_name("psql"))
        node.write("home/.pgpass", f"127.0.0.1:*:*:postgres:{PASSWORD}\n").chmod(0o600)
        node.variables |= {"PGHOST": "127.0.0.1", "PGPORT": str(ports[4 + at]), "PGUSER": "postgres"}
        lab.start(name, "patroni", node.write("/etc/patroni/config.yml", yaml.safe_dump(settings)))
        nodes.append(node)
    logs = [lab.folder / f"{name}.log" for name in ("pg1", "pg2")]
    lab.wait("a replica follows", lambda: any("a secondary, and following a leader" in log.read_text() for log in logs))
    return nodes


def start_galera(lab: Servers) -> list[Node]:
    """Start three members, known to each other by address."""
    for name in ("mariadbd", "mariadb", "mariadb-install-db"):
        program(name)
    system_file(str(PROVIDER))
    ports, addresses = free_ports(9), ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
    small = ["innodb_buffer_pool_size=16M", "innodb_log_file_size=4M", "innodb_flush_log_at_trx_commit=0", "innodb_use_native_aio=0"]
    install = ["--no-defaults", f"--datadir={lab.data}/gal1", "--auth-root-authentication-method=normal", "--skip-test-db"]
    lab.run("mariadb-install-db", *install, "--skip-name-resolve", *(f"--{option}" for option in small))
    (lab.folder / "wsrep_sst_copy").write_text(_TRANSFER)
    (lab.folder / "wsrep_sst_copy").chmod(0o755)
    for name in ("gal2", "gal3"):
        lab.run("mkdir", name)

    def ask(name: str, sql: str) -> str:
        return lab.run("mariadb", "--no-defaults", f"--socket={lab.data}/{name}.sock", "-uroot", "-Ne", sql, check=False)

    nodes = []
    for at, address in enumerate(addresses):
        name = f"gal{at + 1}"
        options = f"gmcast.listen_addr=tcp://{address}:{ports[at]};ist.recv_addr={address}:{ports[3 + at]};gcache.size=4M"
        lines = [
            "[mysqld]",
            *small,
            f"datadir={lab.data}/{name}",
            f"socket={lab.data}/{name}.sock",
            f"bind_address={address}",
            f"port={ports[6 + at]}",
            "skip_name_resolve",
            "binlog_format=row",
            "wsrep_on=ON",
            f"wsrep_provider={PROVIDER}",
            f'wsrep_provider_options="{options}"',
            "wsrep_cluster_name=orders",
            f"wsrep_cluster_address=gcomm://{','.join(f'{member}:{port}' for member, port in zip(addresses, ports, strict=False))}",
            f"wsrep_node_address={address}:{ports[at]}",
            "wsrep_sst_method=copy",
            f'wsrep_sst_auth="backup:{PASSWORD}"',
        ]
        node = lab.node(name, "mariadbd", "mariadb")
        file = node.write("/etc/mysql/mariadb.conf.d/60-galera.cnf", "\n".join(lines) + "\n")
        node.write("home/.my.cnf", f'[client]\nsocket={lab.data}/{name}.sock\nuser=reader\npassword="{PASSWORD}"\n')
        lab.start(name, "mariadbd", f"--defaults-file={file}", *(["--wsrep-new-cluster"] if at == 0 else []))
        log = lab.folder / f"{name}.log"
        lab.wait(f"{name} is synced", lambda log=log: "Synchronized with group, ready for connections" in log.read_text())
        nodes.append(node)
    ask("gal1", f"CREATE USER reader@localhost IDENTIFIED BY '{PASSWORD}'")
    lab.wait("all know the user", lambda: all("reader" in ask(node.root.name, "SELECT user FROM mysql.user") for node in nodes))
    return nodes
