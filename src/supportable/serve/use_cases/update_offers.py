"""Offers a file that was uploaded as a new fleet as the update of an existing one, if most of their names are the same.

As a second fleet, next month's export would contradict last month's on every upgraded server. Until somebody chooses, the file is the
*held* export of the existing fleet (`storage/held.py`), and changes nothing.
"""

import json
from functools import partial
from hashlib import sha256
from pathlib import Path
from secrets import token_hex
from tempfile import TemporaryDirectory

from supportable.formatting.numbers import many, number
from supportable.serve import clock
from supportable.serve.storage import audit, held, saved_fleets
from supportable.serve.storage.held import HeldExport, HoldReason
from supportable.serve.storage.saved_fleets import Fleet
from supportable.serve.use_cases import fleets
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import Upload
from supportable.serve.work import fleet_tasks

UPDATE, NEW_FLEET = "update", "new"


def make_offer(call: Call) -> str:
    """Hold the uploaded export for the fleet that it resembles, and return that fleet's id. Return "" if there is none."""
    if not saved_fleets.list_all(call.database):
        return ""
    task = partial(fleet_tasks.find_similar_fleet, call.console.folder.database, call["export"].path, call["sheet"] or None)
    similar = call.console.readers.start(task).result()
    if similar is None:
        return ""
    fleet = fleets.load(call, similar.fleet)
    fleets.prepare_uploads(call, call["sheet"] or None, fleet.mapping)
    upload = call["export"]
    message = f"{number(similar.shared)} of its {many(similar.names, 'name')} {'is' if similar.shared == 1 else 'are'} in this fleet"
    form = json.dumps({"name": call["name"], "sheet": call["sheet"]})
    export = HeldExport(fleet.id, token_hex(8), clock.now(), call.who.person, upload.path.name, HoldReason.OFFERED, message, "", form)
    call.database.begin()
    fleets.load(call, fleet.id)  # It may have been deleted meanwhile.
    held.store(call.database, export, [("export", upload.path, upload.digest)])
    call.audit(audit.CHANGE, f"Fleet “{fleet.name}”: held {export.name}, which may be its update")
    return fleet.id


def update_fleet(call: Call, mapping: str) -> Fleet:
    """Update the requested fleet. A sheet without a file is that of the held workbook."""
    export = fleets.held_export(call, call.part("fleet"))
    if export and export.reason == HoldReason.WHICH_SHEET and call["sheet"] and not call["export"]:
        return take_offer(call, export._replace(mapping=mapping or export.mapping), as_new_fleet=False)
    return fleets.update(call, mapping)


def take_offer(call: Call, export: HeldExport, *, as_new_fleet: bool) -> Fleet:
    """Import a held file as if it had just been uploaded, to its fleet or as a new one. An update may raise `SuspectExport`."""
    files = held.read_files(call.database, export.fleet)
    call.database.roll_back()  # Reading the file is slow, and must not keep other writers out.
    with TemporaryDirectory(dir=call.console.folder.scratch) as folder:
        given = {**call.given, **json.loads(export.inspection)}
        for role, (name, content) in files.items():
            path = Path(folder) / name
            path.write_bytes(content)
            given[role] = Upload(name, path, sha256(content).hexdigest())
        call.given = given
        if not as_new_fleet:
            return fleets.update(call, export.mapping)
        fleet = fleets.create(call)
    held.discard(call.database, export.fleet)
    return fleet
