"""Find how many processor cores this process may use."""

import math
import os
from pathlib import Path

QUOTA = Path("/sys/fs/cgroup/cpu.max")
"""In a Linux container: the processor time that it may use in each period, or `max`, and then the length of a period."""


def usable_cores() -> int:
    """Return the number of cores in this process's CPU affinity, or fewer if its container has a CPU limit."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    try:
        quota, period = map(int, QUOTA.read_text().split())
    except OSError, ValueError:
        return cores
    return min(cores, math.ceil(quota / period))
