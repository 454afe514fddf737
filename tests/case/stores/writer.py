"""A writer process: `python writer.py PLACE CASE NAME APPENDS EVENTS`. Prints `ready`, then each acknowledged number.

After a conflict with another writer, it prints `conflict` and retries. If APPENDS is 0, it runs indefinitely.
"""

import sys
from itertools import count

from supportable.case.log.events import Event, chain_event
from supportable.case.stores.places import open_store
from supportable.case.stores.store import CaseStore
from supportable.errors import CaseConflict, UnknownCase


def write(store: CaseStore, case: str, name: str, turn: int, size: int) -> int:
    """Append `size` events atomically, retrying after each conflict, and return the last event number."""
    while True:
        try:
            log = store.events(case)
        except UnknownCase:
            log = ()
        added: list[Event] = []
        for part in range(size):
            added.append(chain_event([*log[-1:], *added], case, "2026-11-25T15:46:00Z", "tried", {"by": name, "turn": turn, "part": part}))
        try:
            store.append(added, {"by": name})
            return added[-1].number
        except CaseConflict:
            print("conflict", flush=True)


def main() -> None:
    """Append events as the command-line arguments specify."""
    place, case, name, appends, size = sys.argv[1:]
    print("ready", flush=True)
    store = open_store(place, 60)
    for turn in range(int(appends)) if int(appends) else count():
        print(write(store, case, name, turn, int(size)), flush=True)
    store.close()


if __name__ == "__main__":
    main()
