"""When the process of a task takes another one."""

import os
import tempfile
import time
from functools import partial
from pathlib import Path

import psutil
import pytest

from supportable.serve.refusals import Refusal
from supportable.serve.work import workers as pool
from supportable.serve.work.workers import TaskLimits, Workers

pytestmark = pytest.mark.system("starts slow processes")


@pytest.fixture
def workers(tmp_path):
    started = Workers(tmp_path, TaskLimits(60, 500))
    yield started
    started.stop()


def process_id(workers, *, reuse=True):
    return workers.start(os.getpid, reuse=reuse).result()


def test_a_reused_process_gets_a_new_folder_for_each_task(workers, tmp_path):
    """Its temporary files go there too, no folder remains, and stopping the pool ends the process."""
    first = process_id(workers)
    folders = [Path(workers.start(task, reuse=True).result()) for task in (os.getcwd, os.getcwd, tempfile.gettempdir)]

    assert process_id(workers) == first and len(set(folders)) == 3
    assert {folder.parent for folder in folders} == {tmp_path} and list(tmp_path.iterdir()) == []
    workers.stop()
    assert not psutil.pid_exists(first)


def test_a_process_is_replaced_unless_its_task_allowed_reuse_and_left_it_sound(workers, monkeypatch):
    """After an ordinary task, an error, a crash, its death while idle, and too much memory."""
    seen = [process_id(workers, reuse=False), process_id(workers)]
    for task in (partial(os.stat, "missing"), partial(os._exit, 1)):
        with pytest.raises(Refusal):
            workers.start(task, reuse=True).result()
        seen.append(process_id(workers))
    psutil.Process(seen[-1]).kill()
    os.waitid(os.P_PID, seen[-1], os.WEXITED | os.WNOWAIT)
    monkeypatch.setattr(pool, "IDLE_MB_MAX", 0)
    seen += [process_id(workers), process_id(workers)]

    assert len(set(seen)) == len(seen) and not any(map(psutil.pid_exists, seen))


def test_a_task_that_only_waited_was_not_too_large(tmp_path):
    """The sender is told to try again, and not to send less."""
    workers = Workers(tmp_path, TaskLimits(2, 500))
    with pytest.raises(Refusal) as refused:
        workers.start(partial(time.sleep, 60)).result()
    workers.stop()

    assert refused.value.status == 503
