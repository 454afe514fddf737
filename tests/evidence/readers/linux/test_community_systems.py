"""Rocky Linux, AlmaLinux, CentOS and Debian are read as themselves, in each form that names them."""

from supportable.evidence.read import read_files

FORMS = (
    ('NAME="Rocky Linux"\nID="rocky"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.3"\n', "rocky-linux-9", 3),
    ('NAME="CentOS Linux"\nID="centos"\nVERSION_ID="8"\n', "centos-8", None),
    ('NAME="CentOS Stream"\nID="centos"\nVERSION_ID="8"\n', "centos-stream-8", None),
    ('PRETTY_NAME="Debian GNU/Linux 10 (buster)"\nVERSION_ID="10"\nID=debian\n', "debian-10", None),
    ("CentOS Linux release 7.9.2009 (Core)\n", "centos-7", 9),
    ("CentOS release 6.10 (Final)\n", "centos-6", 10),
    ("CentOS Stream release 9\n", "centos-stream-9", None),
    ("Static hostname: n1\nOperating System: AlmaLinux 9.4 (Seafoam Ocelot)\n", "almalinux-9", 4),
    ("Static hostname: n1\nOperating System: Debian GNU/Linux 12 (bookworm)\n", "debian-12", None),
    (
        '{"ansible_hostname": "n1", "ansible_distribution": "CentOS", "ansible_distribution_version": "8",'
        ' "ansible_distribution_release": "Stream"}',
        "centos-stream-8",
        None,
    ),
    ('{"facterversion": "4", "hostname": "n1", "os": {"name": "Rocky", "release": {"full": "8.4"}}}', "rocky-linux-8", 4),
    *(
        (f"deployment: d\nnodes: [{{name: n1, os: {words}}}]\n", release, minor)
        for words, release, minor in (
            ("CentOS 7.9", "centos-7", 9),
            ("CentOS 9", "centos-stream-9", None),
            ("CentOS Stream 8", "centos-stream-8", None),
            ("Alma Linux 9.4", "almalinux-9", 4),
            ("Rocky 8", "rocky-linux-8", None),
            ("Debian GNU/Linux 11 (bullseye)", "debian-11", None),
            ("Debian bookworm", "debian-12", None),
        )
    ),
)


def test_each_form_gives_its_release_and_minor_release() -> None:
    """A rebuild is never read as RHEL, and CentOS Stream 8 is not CentOS Linux 8."""
    for text, release, minor in FORMS:
        name = "d.yaml" if text.startswith("deployment") else "n1/read.txt"
        values = read_files({name: text.encode()}).deployment.listing("nodes").items[0].values

        assert (values.get("nodes.os.release"), values.get("nodes.os.minor_release")) == (release, minor), text
