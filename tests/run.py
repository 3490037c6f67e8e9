#!/usr/bin/env python3
"""Runs the tests on all cores, and ends with the sum of CUnit's summaries. Run it from the project's root.

    tests/run.py BUILD            the unit suites, the executable files of tests/e2e, and the tests with real clients
    tests/run.py BUILD SUITE...   only these unit suites

A test reports a check that it cannot run with a line "SKIP: CHECK: REASON". With NO_SKIPS=1, that fails the run.
TEST_TIMEOUT gives the seconds after which a test program counts as hung.
"""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path

SLOW = Path("tests/slow.txt")
LEAKS = Path("tests/support/leaks.txt")
BROWSER_TESTS = Path("tests/e2e/web")  # make test-web
OWN_TARGET = {"compilers.sh", "machines.sh"}  # make test-compilers, make test-machines
RELEASE_ONLY = {"install.sh", "packages.sh", "manual.py", "desktop.sh"}  # the last hides /proc from the program
GATEWAY = ("verbs.sh", "clients.sh", "codegen.sh", "data.sh", "view.sh")
NEED_REDIS_PY = ("tests/real/gateway/applications.py", "tests/real/gateway/oracle.py")
REPAIRS = "tests/real/broken/break_clusters.py"
SUMMARY_ROW = re.compile(r"^ +(suites|tests|asserts) +(\d+) +(\d+) +\S+ +(\d+) ", re.MULTILINE)
SKIP = re.compile(r"(?:^SKIP: | \.\.\. skipped )(.*)", re.MULTILINE)  # the second form is that of unittest
UNITTEST_SKIPS = re.compile(r"^OK \(skipped=(\d+)", re.MULTILINE)
GRACE_SECONDS = 5


@dataclass
class Result:
    name: str
    failed: bool
    output: str
    seconds: float

    @property
    def skips(self) -> list[str]:
        unnamed = sum(map(int, UNITTEST_SKIPS.findall(self.output)))
        return SKIP.findall(self.output) or ["a case of unittest"] * unnamed


def stop(process: "subprocess.Popen[bytes]") -> None:
    """Ends a test and the servers that it has started."""
    for number in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, number)
            process.wait(GRACE_SECONDS)


def run(name: str, command: list[str], timeout: int, interrupted: threading.Event) -> Result:
    start = time.monotonic()
    with tempfile.TemporaryFile() as file:  # a pipe would stay open as long as any process of the test
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file, start_new_session=True)
        while process.poll() is None and time.monotonic() - start < timeout and not interrupted.is_set():
            time.sleep(0.02)
        is_hung = process.returncode is None
        if is_hung:
            stop(process)
        file.seek(0)
        output = file.read().decode(errors="replace")
    if is_hung:
        output += f"\n{name} did not end within {timeout} s; on a slow machine, raise TEST_TIMEOUT"
    return Result(name, is_hung or process.returncode != 0, output, time.monotonic() - start)


def timeout_of(build: str) -> int:
    is_long = build != "build" or os.environ.get("THOROUGH")
    seconds = os.environ.get("TEST_TIMEOUT") or ("7200" if is_long else "900")
    if not seconds.isdecimal() or int(seconds) == 0:
        sys.exit(f"slotscope: TEST_TIMEOUT={seconds} is invalid; give a positive whole number of seconds")
    return int(seconds)


def python_with_redis() -> str:
    """A version manager may hide the system's Python, for which the package manager installs modules."""
    if all(map(find_spec, ("redis", "pytest"))):
        return sys.executable
    return shutil.which("python3", path=os.defpath) or sys.executable


def all_jobs(build: str) -> dict[str, list[str]]:
    suites = subprocess.run([f"{build}/tests", "--list"], check=True, capture_output=True, text=True).stdout.split()
    jobs = {suite: [f"{build}/tests", suite] for suite in suites}
    jobs["fuzz-corpus"] = [f"{build}/fuzz-corpus", "tests/fuzz/corpus"]
    omitted = OWN_TARGET if build == "build" else OWN_TARGET | RELEASE_ONLY
    real = [Path("tests/real/versions/versions.sh"), Path("tests/real/twin/connect.py")]
    real.append(Path("tests/real/gateway/applications.py"))
    real.append(Path("tests/real/chaos/expose.py"))
    real.append(Path("tests/real/gateway/network.py"))
    real.append(Path("tests/real/gateway/oracle.py"))
    real.append(Path("tests/real/gateway/suite/test_steps.py"))
    real.append(Path("tests/real/terminal/compare_terminal.py"))
    real.append(Path("tests/released/compatibility.py"))
    end_to_end = sorted(path for path in Path("tests/e2e").rglob("*") if BROWSER_TESTS not in path.parents)
    for path in [*end_to_end, *real]:
        if path.is_file() and os.access(path, os.X_OK) and path.name not in omitted:
            jobs[str(path)] = [str(path), build]
    jobs[REPAIRS] = [REPAIRS, "--quick", f"{build}/slotscope"]
    for name in NEED_REDIS_PY:
        jobs[name].insert(0, python_with_redis())
    return jobs


def slowest_first(names: list[str]) -> list[str]:
    slow = [line for line in SLOW.read_text().splitlines() if line in names]
    return slow + [name for name in names if name not in slow]


def print_summary(results: list[Result]) -> None:
    rows = [row for result in results for row in SUMMARY_ROW.findall(result.output)]
    print("\nRun Summary:    Type    Total      Ran   Passed   Failed")
    for kind in ("suites", "tests", "asserts"):
        total, ran, failed = (sum(int(row[column]) for row in rows if row[0] == kind) for column in (1, 2, 3))
        print(f"{kind:>20} {total:8} {ran:8} {ran - failed:8} {failed:8}")


def print_verdict(results: list[Result]) -> int:
    """Returns the exit status."""
    failed = [result.name for result in results if result.failed]
    skips = [f"{result.name}: {skip}" for result in results for skip in result.skips]
    passed = sum(not result.failed and not result.skips for result in results)
    print(f"\n{passed} of {len(results)} test programs passed in full. Skipped checks: {len(skips)}")
    for skip in skips:
        print(f"  {skip}")
    if failed:
        print(f"Failed: {', '.join(failed)}")
    if skips and os.environ.get("NO_SKIPS"):
        print("Failed: NO_SKIPS is set, so every check must run.")
        return 1
    return 1 if failed else 0


def main(build: str, suites: list[str]) -> int:
    jobs = {suite: [f"{build}/tests", suite] for suite in suites} or all_jobs(build)
    gateway = [f"tests/real/gateway/{name}" for name in GATEWAY] if build == "build" and not suites else []
    results: list[Result] = []
    os.environ.setdefault("LSAN_OPTIONS", f'suppressions="{LEAKS.resolve()}":print_suppressions=0')
    os.environ["XDG_STATE_HOME"] = os.devnull  # windows neither read nor change stored work
    timeout, interrupted = timeout_of(build), threading.Event()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):  # they do not reach the sessions of the tests
        signal.signal(number, signal.default_int_handler)
    workers = int(subprocess.check_output([".packaging/cores.sh"])) + 1  # some tests wait for files and processes
    # The gateway's tests use fixed ports and mostly wait, so they run one after the other, beside the rest.
    with ThreadPoolExecutor(workers) as cores, ThreadPoolExecutor(1) as ports:
        futures = [cores.submit(run, name, jobs[name], timeout, interrupted) for name in slowest_first(list(jobs))]
        futures += [ports.submit(run, path, [path, build], timeout, interrupted) for path in gateway]
        try:
            for future in as_completed(futures):
                result = future.result()
                results.append(result)
                if result.failed:
                    print(result.output.strip())
                state = "FAILED" if result.failed else "skipped" if result.skips else "passed"
                print(f"{state:7} {result.seconds:6.1f} s  {result.name}", flush=True)
        except KeyboardInterrupt:
            for future in futures:
                future.cancel()
            interrupted.set()
            return 130
    print_summary(results)
    return print_verdict(results)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], sys.argv[2:]))
