"""Generates the scripts that make a node collect its evidence and send it to a team server every day.

On Linux the script installs a systemd timer, and on Windows a scheduled task. Neither contains the token for the server.
"""

from collections.abc import Sequence
from pathlib import Path

from supportable.evidence.collectors.sending import ENROLMENT_PATH, PATH
from supportable.evidence.collectors.shell import shell_script
from supportable.evidence.collectors.token_files import ENROLMENT_PREFIX
from supportable.files.systemd import command_line

SCRIPT_FILE = "/usr/local/libexec/supportable/collect.sh"
NETWORK_VARIABLES = ("https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY", "SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE")
LOGIN_VARIABLES = ("SQLCMDUSER", "PGHOST", "PGPORT", "PGUSER", "PGDATABASE", "ORACLE_SID", "ORACLE_HOME", "TNS_ADMIN")
"""What the installer copies from its own environment. Databases' passwords are saved only by an administrator."""

_SYSTEMD = """\
#!/bin/sh
# Makes this node report every day. Save the token first, readable only by root; then read this script, and run it as root.
set -eu

# A timer does not see this shell's variables, so those that a report may need are saved for it.
settings=/etc/supportable/environment
(umask 077 && mkdir -p /etc/supportable && touch "$settings")
for name in {variables}; do
    if printenv "$name" > /dev/null; then
        sed -i "/^$name=/d" "$settings"
        printenv "$name" | sed 's/["`$\\\\]/\\\\&/g; s/.*/'"$name"'="&"/' >> "$settings"
        echo "Saved $name in $settings."
    fi
done
echo "The daily report reads proxy, certificate and database settings from $settings."
{collector}
cat > /etc/systemd/system/supportable-report.service <<'END'
[Unit]
Description=Send this node's evidence to supportable
Wants=network-online.target
After=network-online.target

[Service]
Type=oneshot
# Sets HOME, where database clients look for their settings.
User=root
EnvironmentFile=-/etc/supportable/environment
ExecStart={command}
# The bundle was sent, but no cluster service was found (3) or some items were not collected (10).
SuccessExitStatus=3 10
TimeoutStartSec=30min
UMask=0077
Nice=10
END

cat > /etc/systemd/system/supportable-report.timer <<'END'
[Unit]
Description=Send this node's evidence to supportable every day

[Timer]
OnCalendar=daily
# Spreads the nodes over four hours.
RandomizedDelaySec=4h
Persistent=true

[Install]
WantedBy=timers.target
END

systemctl daemon-reload
systemctl enable --now supportable-report.timer
systemctl start supportable-report.service || {{
    journalctl --unit supportable-report.service --lines 20 --no-pager
    exit 1
}}
echo "The first report was sent."
"""


def systemd_script(program: Sequence[str] | None, options: Sequence[str], *, login: bool) -> str:
    """Return a shell script that installs a service and a timer for a collector, and runs it once.

    Without a `program`, the script contains the shell collector and installs that too.
    """
    folder = SCRIPT_FILE.rpartition("/")[0]
    collector = ""
    if not program:
        collector = f"\nmkdir -p {folder}\ncat > {SCRIPT_FILE} <<'COLLECTOR'\n{shell_script()}COLLECTOR\n"
    command = [*(program or ("/bin/sh", SCRIPT_FILE)), *options]
    variables = (*NETWORK_VARIABLES, *LOGIN_VARIABLES) if login else NETWORK_VARIABLES
    return _SYSTEMD.format(command=command_line(command), variables=" ".join(variables), collector=collector)


def windows_script(server: str, *, login: bool) -> str:
    """Return a PowerShell script that collects and sends, and with `-Install` registers itself. `server` comes from `server_of`."""
    text = Path(__file__).with_name("report.ps1").read_text(encoding="ascii")
    text = text.replace("{reports}", server + PATH).replace("{enrolments}", server + ENROLMENT_PATH).replace("{prefix}", ENROLMENT_PREFIX)
    return text.replace("$Login = $false", f"$Login = ${str(login).lower()}")
