#!/usr/bin/env python3
"""Runs the tests on all cores, and ends with the sum of CUnit's summaries. Run it from the project's root.

    tests/run.py BUILD            the unit suites, the executable files of tests/e2e, and the tests with real clients
    tests/run.py BUILD SUITE...   only these unit suites
"""

import os
import re
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path

SLOW = Path("tests/slow.txt")
OWN_TARGET = {"compilers.sh", "machines.sh"}  # make test-compilers, make test-machines
RELEASE_ONLY = {"install.sh", "packages.sh", "manual.py"}
GATEWAY = ("verbs.sh", "clients.sh", "codegen.sh", "data.sh", "view.sh")
NEED_REDIS_PY = ("tests/real/gateway/applications.py", "tests/real/gateway/oracle.py")
REPAIRS = "tests/real/broken/break_clusters.py"
SUMMARY_ROW = re.compile(r"^ +(suites|tests|asserts) +(\d+) +(\d+) +\S+ +(\d+) ", re.MULTILINE)


@dataclass
class Result:
    name: str
    status: int
    output: str
    seconds: float


def run(name: str, command: list[str]) -> Result:
    start = time.monotonic()
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return Result(name, done.returncode, done.stdout.decode(errors="replace"), time.monotonic() - start)


def python_with_redis() -> str:
    """A version manager may hide the system's Python, for which the package manager installs modules."""
    if all(map(find_spec, ("redis", "pytest"))):
        return sys.executable
    return shutil.which("python3", path=os.defpath) or sys.executable


def all_jobs(build: str) -> dict[str, list[str]]:
    suites = subprocess.run([f"{build}/tests", "--list"], check=True, capture_output=True, text=True).stdout.split()
    jobs = {suite: [f"{build}/tests", suite] for suite in suites}
    jobs["fuzz-corpus"] = [f"{build}/fuzz-corpus", "tests/fuzz/corpus"]
    skipped = OWN_TARGET if build == "build" else OWN_TARGET | RELEASE_ONLY
    real = [Path("tests/real/versions/versions.sh"), Path("tests/real/twin/connect.py")]
    real.append(Path("tests/real/gateway/applications.py"))
    real.append(Path("tests/real/gateway/network.py"))
    real.append(Path("tests/real/gateway/oracle.py"))
    for path in [*sorted(Path("tests/e2e").iterdir()), *real]:
        if path.is_file() and os.access(path, os.X_OK) and path.name not in skipped:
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


def main(build: str, suites: list[str]) -> int:
    jobs = {suite: [f"{build}/tests", suite] for suite in suites} or all_jobs(build)
    gateway = [f"tests/real/gateway/{name}" for name in GATEWAY] if build == "build" and not suites else []
    results: list[Result] = []
    workers = int(subprocess.check_output([".packaging/cores.sh"])) + 1  # some tests wait for files and processes
    # The gateway's tests use fixed ports and mostly wait, so they run one after the other, beside the rest.
    with ThreadPoolExecutor(workers) as cores, ThreadPoolExecutor(1) as ports:
        futures = [cores.submit(run, name, jobs[name]) for name in slowest_first(list(jobs))]
        futures += [ports.submit(run, path, [path, build]) for path in gateway]
        try:
            for future in as_completed(futures):
                result = future.result()
                results.append(result)
                if result.status != 0:
                    print(result.output.strip())
                print(f"{'FAILED' if result.status else 'passed'} {result.seconds:6.1f} s  {result.name}", flush=True)
        except KeyboardInterrupt:
            for future in futures:
                future.cancel()
            return 130
    print_summary(results)
    failed = [result.name for result in results if result.status != 0]
    print(f"\nFailed: {', '.join(failed)}" if failed else f"\nAll {len(results)} test programs passed.")
    return 1 if failed else 0


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], sys.argv[2:]))
