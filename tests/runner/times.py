"""The recorded CPU time of each job, which decides the order in which the jobs start."""

from pathlib import Path

from runner.jobs import Job
from runner.process import Result

TIMES = Path("tests/runner/times.txt")
HEADER = "# The CPU seconds of the jobs that take a second or more. `make test TIER=all RECORD=1` measures them again.\n"


def read_times() -> dict[str, float]:
    rows = (line.split(maxsplit=1) for line in TIMES.read_text(encoding="utf-8").splitlines() if not line.startswith("#"))
    return {name: float(seconds) for seconds, name in rows}


def slowest_first(jobs: list[Job]) -> list[Job]:
    """In this order, all cores finish at nearly the same time."""
    times = read_times()
    return sorted(jobs, key=lambda job: -times.get(job.name, 0))


def record_times(results: list[Result], existing: list[Job]) -> None:
    """Replaces the times of the jobs that have passed, and removes those of jobs that do not exist."""
    times = read_times() | {result.job.name: result.cpu_seconds for result in results if not result.failed}
    names = sorted(job.name for job in existing if times.get(job.name, 0) >= 1)
    TIMES.write_text(HEADER + "".join(f"{times[name]:3.0f} {name}\n" for name in names), encoding="utf-8")
