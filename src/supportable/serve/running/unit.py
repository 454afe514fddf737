"""The systemd unit that runs the console for one user."""

from collections.abc import Sequence

from supportable.files.systemd import command_line

_UNIT = """\
# Save as ~/.config/systemd/user/supportable.service, then: systemctl --user enable --now supportable
# To start it at boot and keep it running after you log out: loginctl enable-linger
[Unit]
Description=supportable console
# Never give up, however long the database is down.
StartLimitIntervalSec=0

[Service]
ExecStart={command}
# Optional; for variables with passwords, such as SUPPORTABLE_DATABASE.
EnvironmentFile=-%E/supportable/environment
Restart=on-failure
RestartSec=10
# Only the server gets the signal; it finishes its requests, and stops its workers.
KillMode=mixed
UMask=0077
NoNewPrivileges=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX

[Install]
WantedBy=default.target
"""


def unit_for(command: Sequence[str]) -> str:
    """Return the text of a unit file that starts a command."""
    return _UNIT.format(command=command_line(command))
