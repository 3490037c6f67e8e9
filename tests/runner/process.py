"""Runs one job as a process, measures it, and stops it if it hangs."""

import contextlib
import fcntl
import os
import re
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from runner.jobs import FIXED_PORTS, Job

SKIP = re.compile(r"(?:^SKIP: | \.\.\. skipped )(.*)", re.MULTILINE)  # the second form is that of unittest
UNITTEST_SKIPS = re.compile(r"^OK \(skipped=(\d+)", re.MULTILINE)
POLL_SECONDS = 0.02
GRACE_SECONDS = 5
SAMPLES = 100  # how often a job is sampled within the time limit


@dataclass
class Result:
    job: Job
    failed: bool
    output: str
    cpu_seconds: float

    @property
    def skips(self) -> list[str]:
        unnamed = sum(map(int, UNITTEST_SKIPS.findall(self.output)))
        return SKIP.findall(self.output) or ["a case of unittest"] * unnamed


def sample(root: int) -> tuple[float, bool]:
    """Returns the CPU seconds of a process with its descendants, and whether one of them is ready to run.

    Without /proc, as on macOS, the processes appear to sleep.
    """
    children: dict[int, list[int]] = {}
    fields: dict[int, list[bytes]] = {}
    for file in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # the process has ended
            row = (file / "stat").read_bytes().rpartition(b")")[2].split()  # proc(5), from the state on
            children.setdefault(int(row[1]), []).append(int(file.name))
            fields[int(file.name)] = row
    tree = [root] if root in fields else []
    for pid in tree:
        tree.extend(children.get(pid, []))
    ticks = sum(int(value) for pid in tree for value in fields[pid][11:15])
    return ticks / os.sysconf("SC_CLK_TCK"), any(fields[pid][0] == b"R" for pid in tree)


class Stopwatch:
    """Counts the time in which a job computes or sleeps, but not the time in which it waits for a core."""

    def __init__(self, pid: int, interval: float) -> None:
        self.pid, self.interval = pid, interval
        self.sampled_at = time.monotonic()
        self.cpu_seconds = self.seconds = 0.0

    def read(self) -> float:
        elapsed = time.monotonic() - self.sampled_at
        if elapsed >= self.interval:
            cpu_seconds, is_runnable = sample(self.pid)
            self.seconds += min(elapsed, max(0, cpu_seconds - self.cpu_seconds)) if is_runnable else elapsed
            self.cpu_seconds = cpu_seconds
            self.sampled_at += elapsed
        return self.seconds


def stop(process: "subprocess.Popen[bytes]") -> None:
    """Ends a test and the servers that it has started."""
    for number in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, number)
            process.wait(GRACE_SECONDS)


@contextlib.contextmanager
def fixed_ports(interrupted: threading.Event) -> Iterator[None]:
    """Waits until no test of another clone, such as that of `make check-all`, uses the fixed ports."""
    with Path(tempfile.gettempdir(), f"slotscope-test-ports-{os.getuid()}.lock").open("ab") as lock:
        while not interrupted.is_set():
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            interrupted.wait(1)
        yield


def run(job: Job, limit: int, interrupted: threading.Event) -> Result:
    ports = fixed_ports(interrupted) if job.program.name in FIXED_PORTS else contextlib.nullcontext()
    with ports, tempfile.TemporaryFile() as file:  # a pipe would stay open as long as any process of the test
        process = subprocess.Popen(
            job.program.command, env=os.environ | job.variables, stdin=subprocess.DEVNULL, stdout=file, stderr=file, start_new_session=True
        )
        stopwatch = Stopwatch(process.pid, limit / SAMPLES)
        while process.returncode is None and stopwatch.read() < limit and not interrupted.wait(POLL_SECONDS):
            pid, status, usage = os.wait4(process.pid, os.WNOHANG)
            if pid:
                process.returncode = os.waitstatus_to_exitcode(status)
        is_hung = process.returncode is None
        if is_hung:
            stop(process)
        file.seek(0)
        output = file.read().decode(errors="replace")
    if is_hung:
        output += f"\n{job.name} did not end within {limit} s of computing or sleeping; on a slow machine, raise TEST_TIMEOUT"
        return Result(job, True, output, stopwatch.cpu_seconds)
    return Result(job, process.returncode != 0, output, usage.ru_utime + usage.ru_stime)
