#!/usr/bin/env python3
"""Runs the repairs that `slotscope explain` prints on generated states, and compares every value before and after.

    tests/real/broken/generated_states.py [--seeds 1..500] SLOTSCOPE
    tests/real/broken/generated_states.py --backend real [--seeds 1..60] SLOTSCOPE REDIS VALKEY

A client writes while each script runs. A script that asks is run twice, with the answers no and yes. The test fails if a script loses,
strands or reverts a value that no accepted question has named, leaves fewer slots served, moves a big key, hangs or has a shell error.
It also fails if it asks before finishing a plain open slot, or if too many diagnoses are long.

Every third seed also gives a second state, in which the script is disturbed: a node freezes while keys move, somebody changes the marks
of a slot, the evidence is incomplete, or memory is short. The script may then stop. The test also fails if it prolongs the outage of an
uninvolved primary, turns a migration to another target, evicts a key without a question, or makes a node refuse writes.

Every fifth seed gives a state in which a replica has replaced the target. The first repairs must keep all keys of that replica.

A seed fixes the cluster, the keys and the faults, but not the timing of elections. Redis 7.0 is that of Debian, and REDIS and VALKEY
play the nodes that a state calls redis-8.6 and valkey-9.1, whatever their release.
"""

import argparse
import queue
import shlex
import socket
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import AbstractContextManager
from pathlib import Path

from break_clusters import BIN, free_port
from state_cluster import StateCluster, real_cluster, served_cluster
from state_disturbances import DISTURBANCES, make_disturbed_plan
from state_disturbed import TOOK_PLACE
from state_faults import PROFILES, Plan, State, make_plan
from state_oracle import Violation
from state_repair import LINES_MAX, Report, StateOperator
from state_replaced import REPLACED, make_replaced_plan

LONG_SHARE = 0.1  # of the undisturbed states, at most
# The kinds of state, each with the distance between its seeds. The slowest come first.
KINDS = {"disturbed": (make_disturbed_plan, 3), "replaced": (make_replaced_plan, 5), "undisturbed": (make_plan, 1)}
LONG = f"states with more than {LINES_MAX} lines of output"
ROWS = (
    "states",
    "keys",
    "newest values that the faults destroyed",
    "states with a script",
    "states whose first script asked",
    "states whose first script succeeded without a question",
    "plain open slots",
    LONG,
    "scripts",
    "scripts that succeeded",
    "scripts that stopped",
    "scripts that asked",
    "scripts that first asked after a step",
    "scripts that lost what they had named",
    "acknowledged changes during scripts",
    "instructions without effect",
    "disturbed states",
    *(row for name in DISTURBANCES for row in (f"states with {name}", TOOK_PLACE.format(name))),
    "states with a violation",
)


def parse_seeds(text: str) -> list[int]:
    bounds = [part.split("..") for part in text.split(",")]
    seeds = [seed for each in bounds for seed in range(int(each[0]), int(each[-1]) + 1)]
    if not seeds:
        raise ValueError(text)
    return seeds


def make_plans(seeds: list[int], only: str | None) -> list[Plan]:
    if only:
        return list(map(KINDS[only][0], seeds))
    return [make(seed) for make, distance in KINDS.values() for seed in seeds if seed % distance == 0]


def open_cluster(plan: Plan, options: argparse.Namespace, folder: Path, network: int) -> AbstractContextManager[StateCluster]:
    if options.backend == "serve":
        return served_cluster(plan.layout, options.slotscope, folder)
    servers = dict(zip(PROFILES, (str(BIN / "redis-server"), options.redis, options.valkey), strict=True))
    return real_cluster(plan.layout, servers, folder, network, options.port)


def record_final_state(cluster: StateCluster, report: Report) -> None:
    """A violation that depends on a race may not occur again, so its first report must have the evidence."""
    for node in cluster.running():
        report.log.append(f"in the end, {node.name} lists {node.line_of(node.node_id)}")
    for node in cluster.all:
        if (log := node.folder / "log").exists():
            report.files[f"{node.name}.log"] = log.read_text()


def run_state(plan: Plan, options: argparse.Namespace, network: int) -> Report:
    """Building is tried twice, because a busy machine can disturb it. A script is never tried again."""
    for _ in range(2):
        report = Report(plan, Counter(states=1))
        try:
            with tempfile.TemporaryDirectory() as folder, open_cluster(plan, options, Path(folder), network) as cluster:
                report.log.append(", ".join(f"{node.name} {node.address}" for node in cluster.all))
                state = State(plan, cluster)
                if plan.disturbance:
                    DISTURBANCES[plan.disturbance](state, options.slotscope, report).repair()
                else:
                    state.build()
                    StateOperator(state.client, options.slotscope, report).repair()
                if report.violations:
                    record_final_state(cluster, report)
            break
        except (RuntimeError, OSError, subprocess.SubprocessError, SystemExit) as error:  # the last is a failure of `serve`
            report.violations.append(Violation("error", str(error)[-600:]))
            if report.counts["scripts"]:
                break
    if plan.disturbance:
        report.counts.update(["disturbed states", f"states with {plan.disturbance}"])
        del report.counts[LONG]  # they would distort its share
    report.counts["states with a violation"] = int(bool(report.violations))
    report.counts.update({f"  {violation.kind}" for violation in report.violations})
    return report


def show(report: Report, options: argparse.Namespace) -> None:
    plan = report.plan
    only = {"": "undisturbed", REPLACED: "replaced"}.get(plan.disturbance, "disturbed")
    lines = [f"{'FAILED' if report.violations else 'ok'} seed {plan.seed}: {plan.describe()}", *report.log]
    lines += [f"{violation.kind.upper()}: {violation.text}" for violation in report.violations]
    if report.violations:
        programs = [program for program in (options.slotscope, options.redis, options.valkey) if program]
        command = [__file__, "--backend", options.backend, "--only", only, "--seeds", str(plan.seed), "--keep", "build/states", *programs]
        lines.append(f"repeat: {shlex.join(command)}")
    text = "\n    ".join(lines)
    if report.violations or options.verbose:
        print(text, flush=True)
    if options.keep:
        folder = options.keep / f"{options.backend}-{plan.seed}-{only}"
        folder.mkdir(parents=True, exist_ok=True)
        for old in folder.glob("round-*"):
            old.unlink()
        for name, content in {**report.files, "report.txt": text + "\n"}.items():
            (folder / name).write_text(content)


def run_states(options: argparse.Namespace) -> Counter[str]:
    networks: queue.SimpleQueue[int] = queue.SimpleQueue()
    for number in range(options.jobs):
        networks.put(10 + number)

    def run(plan: Plan) -> Report:
        network = networks.get()
        try:
            return run_state(plan, options, network)
        finally:
            networks.put(network)

    totals: Counter[str] = Counter()
    pool = ThreadPoolExecutor(options.jobs)
    try:
        for future in as_completed([pool.submit(run, plan) for plan in make_plans(options.seeds, options.only)]):
            show(future.result(), options)
            totals.update(future.result().counts)
    finally:
        pool.shutdown(cancel_futures=True)
    return totals


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--backend", choices=("serve", "real"), default="serve")
    parser.add_argument("--seeds", type=parse_seeds, default="1..60", help="such as 1..500 or 7,12")
    parser.add_argument("--only", choices=KINDS, help="one state of this kind for each seed")
    parser.add_argument("--jobs", type=int, help="states at a time; by default 32 behind serve and 8 on real servers")
    parser.add_argument("--keep", type=Path, help="a folder for the evidence, the scripts, their output, and the logs of failed states")
    parser.add_argument("--verbose", action="store_true", help="also print the states without a violation")
    parser.add_argument("--port", type=int, default=19400, help="the first port to try for real servers")
    for operand in ("slotscope", "redis", "valkey"):
        parser.add_argument(operand, nargs="?", type=lambda path: str(Path(path).absolute()))
    options = parser.parse_args(arguments)
    if not (options.valkey if options.backend == "real" else options.slotscope):
        parser.error("a program is missing")
    options.jobs = options.jobs or (32 if options.backend == "serve" else 8)
    options.port = free_port(options.port)
    with socket.create_server(("127.0.0.1", options.port)):  # reserves the port against another run
        totals = run_states(options)
    for row in [*ROWS, *sorted(totals.keys() - set(ROWS))]:
        print(f"{totals[row]:7}  {row}")
    # A few chosen seeds say nothing about the share.
    is_too_long = len(options.seeds) >= 8 and totals[LONG] > LONG_SHARE * (totals["states"] - totals["disturbed states"])
    if is_too_long:
        print(f"FAILED: more than {LONG_SHARE:.0%} of the states have more than {LINES_MAX} lines of output")
    # A script that always stops early would pass every disturbed state without meeting its disturbance.
    missed = [name for name in DISTURBANCES if 2 * totals[TOOK_PLACE.format(name)] < totals[f"states with {name}"]]
    for name in missed:
        print(f"FAILED: {name} took place in less than half of its states")
    return 1 if is_too_long or missed or totals["states with a violation"] else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
