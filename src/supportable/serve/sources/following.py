"""The background work that keeps saved deployments in step with inventory exports and with the age of their nodes' reports.

For example, a new export changes a row that is a source of a deployment, and a task then updates that deployment's facts. There is no
queue: `list_tasks` compares what deployments last took over with what is stored now, so a crash loses no work.
"""

import logging
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from supportable.errors import StoreError, SupportableError
from supportable.serve.sources import joining, live_sources
from supportable.serve.storage import joined, reports
from supportable.serve.storage.database import Database
from supportable.serve.storage.readings import DeploymentStore

_log = logging.getLogger("supportable.serve")


class FollowTask(NamedTuple):
    """`run` is one transaction. If it fails, `give_up` removes the reason for the task, so that it is not found again and again."""

    run: Callable[[DeploymentStore], None]
    give_up: Callable[[], object]


def list_tasks(database: Database, heard_before: str) -> list[FollowTask]:
    """Return what is to do. Reports that arrived before `heard_before` are overdue."""
    due_tasks = []
    for deployment in joined.list_outdated_deployments(database):
        follow = partial(live_sources.follow_rows, deployment=deployment)
        due_tasks.append(FollowTask(follow, partial(_release_rows, database, deployment)))
    for row in joined.list_waiting(database):
        due_tasks.append(FollowTask(partial(joining.join_waiting, system=row), partial(joined.stop_waiting, database, row)))
    for deployment in reports.list_wrongly_marked(database, heard_before):
        mark = partial(live_sources.mark_overdue, deployment=deployment, heard_before=heard_before)
        due_tasks.append(FollowTask(mark, partial(reports.mark_overdue, database, deployment, heard_before)))
    return due_tasks


def perform(task: FollowTask, readings: DeploymentStore) -> None:
    """Do a task and commit. Another server may have done it meanwhile, and then it changes nothing."""
    database = readings.database
    database.begin()
    try:
        task.run(readings)
    except StoreError:
        raise
    except Exception as error:
        database.roll_back()
        _log.warning("the sources of a system could not be combined: %s", error, exc_info=not isinstance(error, SupportableError))
        task.give_up()
    database.commit()


def _release_rows(database: Database, deployment: str) -> None:
    """Detach the rows of a deployment, so that lists show each by itself again, with its own answer."""
    for part in joined.parts_of(database, deployment):
        if part.fleet:
            joined.remove(database, part.system)
