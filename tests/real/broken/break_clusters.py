#!/usr/bin/env python3
"""Breaks real clusters on loopback, checks what `slotscope explain` says about them, and runs the repairs that it prints.

    tests/real/broken/break_clusters.py [OPTION...] SLOTSCOPE REDIS VALKEY [FAULT...]
    tests/real/broken/break_clusters.py --quick SLOTSCOPE

Each kind of repair is run on all three versions in every mode (repair_case.py); otherwise the faults take turns with the
versions. Redis 7.0 is that of Debian. --record writes the lists to recorded/, which tests/e2e/explain/explain_lists.sh reads.
"""

import argparse
import queue
import random
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from broken_cluster import BUS_OFFSET, HIDDEN_BUS_OFFSET
from faults import FAULTS
from real_release import line_of, release_of
from repair_case import MODES, Case
from risky_faults import random_fault

BIN = Path(__file__).resolve().parent.parent / "bin"
EVIDENCE_MODES = ("plain", "one", "check")
QUICK = [
    ("key-on-both-sides", "bash"),
    ("key-on-both-sides", "failing"),
    ("target-fills-up", "plain"),
    ("majority-lost", "check"),
    ("primaries-are-back", "password"),
]


def free_port(first: int) -> int:
    for port in range(first, first + 400):
        with suppress(OSError):
            for offset in (0, BUS_OFFSET, BUS_OFFSET + 1, HIDDEN_BUS_OFFSET):
                socket.create_server(("127.0.0.1", port + offset)).close()
            return port
    raise OSError(f"no free port from {first} on")


def list_cases(options: argparse.Namespace) -> list[Case]:
    system = str(BIN / "redis-server")
    if options.quick:
        faults = {fault.name: fault for fault in FAULTS}
        return [Case(faults[name], "system", mode, system, options.slotscope, False) for name, mode in QUICK]
    versions = [(line_of(release_of(program)), program) for program in (system, options.redis, options.valkey)]
    cases = []
    for i, fault in enumerate([*FAULTS, *map(random_fault, range(options.seed, options.seed + options.random))]):
        possible = [each for each in versions if each[0].startswith(fault.lasts_on)]
        for k, (version, program) in enumerate(possible):
            has_turn = k == i % len(possible)
            modes = set(fault.modes or EVIDENCE_MODES) if has_turn or options.all_versions or (fault.sends and fault.modes) else set()
            if fault.sends and not fault.modes:
                modes |= {mode for mode in MODES if MODES[mode].evidence == "all"}
            if fault.has_twin:
                modes.add("twin")
            if fault.name in (options.faults or [fault.name]):
                chosen = sorted(modes & set(options.mode or MODES))
                cases += [Case(fault, version, mode, program, options.slotscope, options.record and has_turn) for mode in chosen]
    random.Random(1).shuffle(cases)  # so that the costly ones do not run together
    return cases


def run_cases(cases: list[Case], options: argparse.Namespace) -> list[bool]:
    port = free_port(options.port)
    networks: queue.SimpleQueue[int] = queue.SimpleQueue()
    for number in range(options.jobs):
        networks.put(10 + number)

    def run(case: Case) -> bool:
        name = f"{case.fault.name}.{case.version}.{case.mode_name}"
        if options.resume and (options.resume / name).exists():
            print(f"ok {name}, in an earlier run", flush=True)
            return True
        network = networks.get()
        try:
            case.run(network, port)
        except (RuntimeError, OSError, subprocess.SubprocessError) as error:
            print("\n    ".join([f"FAILED {name}", *case.results, str(error)]), flush=True)
            if options.keep:
                (options.keep / f"{name}.txt").write_text(case.transcript)
            return False
        finally:
            networks.put(network)
        print("\n    ".join([f"ok {name}", *case.results]), flush=True)
        if options.resume:
            options.resume.mkdir(parents=True, exist_ok=True)
            (options.resume / name).touch()
        return True

    # The listener reserves the port against another run.
    with socket.create_server(("127.0.0.1", port)), ThreadPoolExecutor(options.jobs) as pool:
        return list(pool.map(run, cases))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="a few cases on the system's server")
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--all-versions", action="store_true", help="cause each fault on each version")
    parser.add_argument("--mode", action="append", choices=MODES, help="only this mode; can be repeated")
    parser.add_argument("--random", type=int, default=30, help="the number of random states, named random-SEED")
    parser.add_argument("--seed", type=int, default=1, help="of the first random state")
    parser.add_argument("--keep", type=Path, help="a folder for the input and the output of failed cases")
    parser.add_argument("--resume", type=Path, metavar="FOLDER", help="record passed cases in FOLDER, and omit those recorded there")
    parser.add_argument("--jobs", type=int, default=16)
    parser.add_argument("--port", type=int, default=19000, help="the first port to try")
    for operand in ("slotscope", "redis", "valkey"):
        parser.add_argument(operand, nargs="?", type=lambda path: str(Path(path).absolute()))
    parser.add_argument("faults", nargs="*")
    options = parser.parse_args()
    if not (options.slotscope if options.quick else options.valkey):
        parser.error("a program is missing")
    cases = list_cases(options)
    if unknown := set(options.faults) - {case.fault.name for case in cases}:
        parser.error(f"no such case: {', '.join(sorted(unknown))}")
    results = run_cases(cases, options)
    print(f"{sum(results)} of {len(results)} cases passed, with {sum(len(case.results) for case in cases)} repairs")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
