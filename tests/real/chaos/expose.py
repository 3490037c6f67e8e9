#!/usr/bin/env python3
"""Runs the applications of this folder under `serve --faults`, and compares each verdict with the application's own record.

tests/real/chaos/expose.py BUILD            each application once, with the kinds of fault that concern it
tests/real/chaos/expose.py BUILD --figures  the figures of docs/reference/fidelity.md; JOBS runs at a time
"""

import json
import os
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

BUILD = Path(sys.argv[1])
OUTPUT = BUILD / "chaos"
NODE_MODULES = Path("build/npm/node_modules").resolve()
# The finding that each faulty application must get, and the only ones that it may also get.
REASONS: dict[str, tuple[str, set[str]]] = {
    "no_retry": ("no_retry", {"discarded_writes"}),
    "stale_map": ("stale_slot_map", {"discarded_writes"}),
    "retried_incr": ("duplicate_writes", {"discarded_writes"}),
    "lock": ("discarded_writes", set()),
}
WITHOUT_BLAME = {"unconfirmed_writes", "undecided_writes"}
STALLS = {"slow_recovery", "not_recovered", "stale_slot_map", "no_timeout"}  # a client that gets no CPU time has them, too
STALL_SECONDS = 7  # the node timeout, and the 5 s after which the verdict calls a recovery slow
START_GAP = 1.0  # seconds; Node needs much CPU time to start, and the applications run in real time
start_lock = threading.Lock()


class Series(NamedTuple):
    application: str
    seconds: int
    seeds: range
    needed: int
    faults: str = "all"
    node_timeout: str = "2s"


class Result(NamedTuple):
    mismatch: str
    repairs: int


FIGURES = [
    *(Series(name, 60, range(1, 11), 9) for name in REASONS),
    Series("correct", 300, range(101, 131), 30),
    Series("correct", 60, range(1, 101), 100),
]
QUICK = [
    Series(name, seconds, range(1, 2), 1, faults, "500ms")
    for name, seconds, faults in (
        ("correct", 15, "all"),
        ("no_retry", 120, "kill"),
        ("stale_map", 120, "replace"),
        ("retried_incr", 120, "lost-reply"),
        ("lock", 120, "partition"),
    )
]


def find_mismatch(series: Series, record: Any, report: Any) -> str:
    reason, others = REASONS.get(series.application, ("", set()))
    ignored = WITHOUT_BLAME | (STALLS - {reason} if series in QUICK else set())
    counts = {finding["kind"]: finding["count"] for finding in report["findings"] if finding["kind"] not in ignored}
    if report["chaos"]["cluster_failure"]:
        return f"the cluster failed: {report['chaos']['cluster_failure']}"
    if series.application == "correct":
        if series.seconds >= 60 and report["chaos"]["not_tried"]:
            return f"not tried: {report['chaos']['not_tried']}"
        confirmed = STALLS if record["slowest"] > STALL_SECONDS else set()
        is_right = report["status"] == 0 and record["saved"] > 0 and set(counts) <= confirmed
    else:
        is_right = record["damage"] > 0 and record["seconds"] <= series.seconds and set(counts) - others == {reason}
        if reason == "duplicate_writes":
            is_right = is_right and counts[reason] == record["damage"]
    return "" if is_right else f"the application has recorded {record}, and the verdict has {counts}"


def play(series: Series, seed: int) -> Result:
    name = OUTPUT / f"{series.application}-{series.faults}-{seed}"
    serve = [f"{BUILD}/slotscope", "serve", "--faults", series.faults, "--seed", str(seed), "--node-timeout", series.node_timeout]
    command = [*serve, "--json", f"{name}.json", "--", "node", f"tests/real/chaos/{series.application}.js", str(series.seconds)]
    with start_lock:
        time.sleep(START_GAP)
    with Path(f"{name}.txt").open("w") as log:
        done = subprocess.run(command, env={**os.environ, "NODE_PATH": str(NODE_MODULES)}, stdout=subprocess.PIPE, stderr=log, check=False)
    if not done.stdout:
        return Result(f"{name}.txt: the application has ended without a record", 0)
    report = json.loads(Path(f"{name}.json").read_text())
    mismatch = find_mismatch(series, json.loads(done.stdout), report)
    return Result(mismatch and f"{name}.txt: {mismatch}", len(report["chaos"]["repairs"]))


def summarize(series: Series, results: list[Result]) -> bool:
    mismatches = [result.mismatch for result in results if result.mismatch]
    good = len(results) - len(mismatches)
    print(
        f"{series.application}, --faults {series.faults}, {series.seconds} s: {'passes' if series.application == 'correct' else 'exposed'} "
        f"in {good} of {len(results)} runs ({series.needed} needed); {sum(result.repairs for result in results)} repairs",
        *mismatches,
        sep="\n  ",
        flush=True,
    )
    return good >= series.needed


def main() -> int:
    wants_figures = "--figures" in sys.argv
    if not (NODE_MODULES / "ioredis").is_dir():
        print("SKIP: applications under chaos: needs npm; `.packaging/packages.sh clients` installs ioredis and node-redis")
        return int(wants_figures)
    OUTPUT.mkdir(exist_ok=True)
    with ThreadPoolExecutor(int(os.environ.get("JOBS") or 20) if wants_figures else len(QUICK)) as pool:
        runs = [(series, [pool.submit(play, series, seed) for seed in series.seeds]) for series in (FIGURES if wants_figures else QUICK)]
        passed = [summarize(series, [run.result() for run in started]) for series, started in runs]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
