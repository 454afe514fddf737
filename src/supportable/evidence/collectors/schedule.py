"""Scripts that make a node report every day: a systemd timer, or a Windows scheduled task. Neither contains the token."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from supportable.evidence.collectors.sending import PATH
from supportable.files.systemd import command_line

_SYSTEMD = """\
#!/bin/sh
# Makes this node report every day. Save the token first, readable only by root; then read this script, and run it as root.
set -eu

cat > /etc/systemd/system/supportable-report.service <<'END'
[Unit]
Description=Send this node's evidence to supportable
Wants=network-online.target
After=network-online.target

[Service]
Type=oneshot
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
systemctl start supportable-report.service
"""


def systemd_script(command: Sequence[str]) -> str:
    """Return a shell script that installs a service and a timer for a command, and runs it once."""
    return _SYSTEMD.format(command=command_line(command))


def windows_script(server: str, *, login: bool) -> str:
    """Return a PowerShell script that collects and sends, and with `-Install` registers itself. `server` is a checked origin."""
    text = Path(__file__).with_name("report.ps1").read_text(encoding="ascii")
    return text.replace("{address}", server + PATH).replace("$Login = $false", f"$Login = ${str(login).lower()}")
