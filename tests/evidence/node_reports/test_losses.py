"""Lost evidence is never good news, and the answer says how to get it."""

import hashlib
import random
from pathlib import Path

import pytest

from support_archives import CIB, COROSYNC, FORMS, KINDS, PACKAGES, RHEL, packed, sos, under
from supportable import Advisor
from supportable.evidence.layouts.manifest import CollectedItem, Manifest, write_manifest
from supportable.evidence.node_reports.losses import find_losses
from supportable.evidence.read import read_files
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json
from supportable.serve.use_cases.merging import add_evidence

pytestmark = pytest.mark.quick

DAY = "2026-12-29"
INPUTS = Path(__file__).parents[2] / "inputs" / "lost-evidence"
FENCED = CIB.replace(b'"false"', b'"true"').replace(
    b"<resources/>", b'<resources><primitive id="f" class="stonith" type="fence_ipmilan"/></resources>'
)


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def check(advisor, files):
    return advisor.check(read_files(files), as_of=DAY).answer


def healthy(host="web1", day="Tue Dec  1"):
    files = sos(host) | {f"sos_commands/pacemaker/crm_report/{host}/cib.xml.live": FENCED}
    files["sos_commands/date/date"] = f"{day} 09:00:00 CET 2026\n".encode()
    return under(f"sosreport-{host}", files)


def cut_in_its_log(files):
    """Return an archive that lost only a file which nobody reads."""
    folder = next(iter(files)).partition("/")[0]
    return packed("gz", files | {f"{folder}/var/log/messages": random.Random(1).randbytes(9000)})[:-3000]


def bundle(outcome="collected"):
    """Return the files of a bundle with fencing off, in which reading the CIB had this outcome."""
    files = {"files/etc/os-release": RHEL, "files/etc/corosync/corosync.conf": COROSYNC, "commands/rpm.txt": PACKAGES}
    failed = []
    if outcome == "collected":
        files["commands/cib.xml"] = CIB
    else:
        failed.append(CollectedItem("commands/cib.xml", "cibadmin --query", outcome, "no connection"))
    items = [CollectedItem(name, name, "collected", sha256=hashlib.sha256(data).hexdigest()) for name, data in files.items()]
    manifest = Manifest("supportable collect", "linux", "web1", "web1", "2026-12-01T09:00:00Z", (*items, *failed))
    return {"MANIFEST.json": write_manifest(manifest).encode(), **files}


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("form", FORMS[1:])
@pytest.mark.parametrize("kind", [*KINDS, bundle])
def test_an_unsupported_archive_that_is_cut_anywhere_is_never_supported(advisor, kind, form):
    """A file beside it describes a healthy cluster, so that only the loss stands against a yes."""
    rng = random.Random(f"{kind.__name__} {form}")
    members = list(under("report", kind()).items())
    assert check(advisor, {"report": packed(form, dict(members))}).status == "not-supported"
    for longest in (1, 10, 512, *[None] * 9):
        rng.shuffle(members)
        whole = packed(form, dict(members))
        length = rng.randrange(len(whole.rstrip(b"\0")[:longest]))
        name = f"report.tar.{form}"
        answer = check(advisor, {name: whole[:length], "os-release": RHEL, "corosync.conf": COROSYNC})

        assert answer.status != "supported" and answer.group != "fine", length
        assert f"`{name}` is cut off or damaged. Copy it again" in " ".join((answer.headline, *answer.notes)), length


@pytest.mark.parametrize("outcome", ["failed", "timed-out", "not-permitted", "too-large"])
def test_a_configuration_that_could_not_be_read_is_open_until_other_input_shows_it(advisor, outcome):
    """The headline has the reason and the remedy."""
    files = under("bundle", bundle(outcome))
    answer = check(advisor, files)

    assert (answer.status, answer.group) == ("open", "unknown")
    (remedy,) = read_files(files).deployment.collected[0].remedies
    assert "(no connection)" in answer.headline and remedy.rstrip(".") in answer.headline
    assert answer.evidence.remedies == ()
    assert check(advisor, files | {"cib.xml": FENCED}).status == "supported"


@pytest.mark.parametrize("kind", [*KINDS, bundle])
def test_a_damaged_configuration_in_a_whole_archive_is_not_supported(advisor, kind):
    """A full disk cuts a file short while the report is made."""
    files = {name: data.replace(CIB, CIB[:110]) if isinstance(data, bytes) else data for name, data in kind().items()}
    answer = check(advisor, {"report.tar": packed("tar", under("report", files))})

    assert answer.status == "open" and "configuration could not be read" in answer.headline


@pytest.mark.parametrize(
    ("host", "day", "status"),
    [
        ("web1", "Tue Dec  1", "supported"),
        ("web1", "Wed Dec  2", "supported"),
        ("web1", "Sun Nov  1", "open"),
        ("web2", "Wed Dec  2", "open"),
    ],
)
def test_only_a_whole_report_of_the_same_node_that_is_as_new_makes_up_for_a_loss(advisor, host, day, status):
    """Copying it again is what the answer asks for."""
    files = {"cut.tar.gz": cut_in_its_log(healthy()), "whole.tar.gz": packed("gz", healthy(host, day))}

    assert check(advisor, files).status == status


def test_an_archive_that_cannot_be_opened_is_matched_by_its_name(advisor):
    """A compressed log that is cut off is no lost report."""
    whole = {"whole.zip": packed("zip", healthy())}
    stump = whole["whole.zip"][:300]

    assert check(advisor, whole | {"sos-web2.zip": stump}).status == "open"
    assert check(advisor, whole | {"sos-web1.zip": stump}).status == "supported"
    assert check(advisor, whole | {"messages.1.gz": b"\x1f\x8b\x08\0\0\0"}).status == "supported"


def test_the_server_keeps_a_loss_until_the_archive_is_uploaded_again():
    """It stores facts, and not the files."""

    def store(known):
        return evidence_from_json(evidence_to_json(known))

    cut = store(store(StoredEvidence(read_files({"sos.tar.gz": cut_in_its_log(healthy())}))))
    again = StoredEvidence(read_files({"sos.tar.gz": packed("gz", healthy())}))

    assert [loss.what for loss in find_losses(cut.reading.deployment)] == ["sos.tar.gz"]
    assert find_losses(store(add_evidence(cut, again, {}, machine="", fewer=False)).reading.deployment) == ()


def test_a_windows_bundle_from_a_shell_that_was_not_elevated_says_so(advisor):
    """These are bundles of a collector that did not check its rights."""
    refused, elevated = (advisor.check(INPUTS / f"{name}.zip", as_of=DAY).answer for name in ("not-elevated", "elevated"))

    assert (refused.status, refused.group, elevated.status) == ("open", "unknown", "not-supported")
    assert refused.headline.endswith("Run collect.ps1 as an administrator")


def test_a_status_without_a_fence_device_says_what_it_may_hide(advisor):
    text = (INPUTS / "crm-status.txt").read_text()
    whole = check(advisor, {"status.txt": text})
    cut = check(advisor, {"status.txt": text.replace("1 resource instances", "2 resource instances")})

    assert whole.status == "open" and "does not show whether a watchdog fences" in whole.headline
    assert cut.status == "open" and "this output may hide one" in cut.headline


def test_a_validation_that_is_older_than_the_operating_system_is_a_condition(advisor):
    """It cannot have tested these nodes."""
    headline = advisor.check(INPUTS / "old-validation.zip", as_of=DAY).answer.headline

    assert "if the cluster has passed a validation on Windows Server 2022" in headline and "March 2017" in headline
