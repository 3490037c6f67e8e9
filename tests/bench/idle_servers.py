#!/usr/bin/env python3
"""Compares the CPU time of 96 idle redis-server processes on loopback with that of the workload idle-96. Linux only.

Exit status: 1 if the real cluster does not stay healthy, which takes about one free core.
"""

import argparse
import os
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from workloads import WORKLOADS, WorkloadError, measure

NODES, NODE_TIMEOUT_MS, SIMULATED_S = 96, 5000, 300  # as in the workload
PRIMARIES, SLOTS, BUS_OFFSET = NODES // 2, 16384, 10000
SETTLE_S, START_LIMIT_S = 10, 60


def nodes_conf(myself: int, ports: range) -> str:
    """A formed cluster, in which each primary has one replica."""
    lines = []
    for i, port in enumerate(ports):
        shard = i % PRIMARIES
        role = ("myself," if i == myself else "") + ("master -" if i == shard else f"slave {shard + 1:040x}")
        slots = f" {SLOTS * i // PRIMARIES}-{SLOTS * (i + 1) // PRIMARIES - 1}" if i == shard else ""
        lines.append(f"{i + 1:040x} 127.0.0.1:{port}@{port + BUS_OFFSET} {role} 0 0 {shard + 1} connected{slots}\n")
    return "".join(lines) + f"vars currentEpoch {PRIMARIES} lastVoteEpoch 0\n"


def start(stack: ExitStack, work: Path, index: int, ports: range) -> int:
    """Returns the process ID. The stack kills the server."""
    folder = work / str(index)
    folder.mkdir()
    (folder / "nodes.conf").write_text(nodes_conf(index, ports))
    options = f"--bind 127.0.0.1 --port {ports[index]} --cluster-enabled yes --cluster-node-timeout {NODE_TIMEOUT_MS}"
    words = ["redis-server", *options.split(), "--repl-diskless-sync-delay", "0", "--save", "", "--logfile", "log"]
    # Debian has the server in redis-tools, where it is called redis-check-rdb.
    process = stack.enter_context(subprocess.Popen(words, executable="redis-check-rdb", cwd=folder))
    stack.callback(process.kill)
    return process.pid


def is_healthy(port: int) -> bool:
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
            connection.sendall(b"CLUSTER INFO\r\nINFO replication\r\nQUIT\r\n")
            lines = connection.makefile().read().splitlines()
    except OSError:
        return False
    return {"cluster_state:ok", f"cluster_slots_ok:{SLOTS}"} <= set(lines) and "master_link_status:down" not in lines


def cpu_seconds(pids: list[int]) -> float:
    rows = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(row[11]) + int(row[12]) for row in rows) / os.sysconf("SC_CLK_TCK")


def log_size(work: Path) -> int:
    return sum(path.stat().st_size for path in work.glob("*/log"))


def measure_real(work: Path, ports: range, seconds: int) -> float:
    """CPU seconds per second."""
    for port in [*ports, *(each + BUS_OFFSET for each in ports)]:
        socket.create_server(("127.0.0.1", port)).close()  # the nodes must not connect to another program
    with ExitStack() as stack:
        pids = [start(stack, work, i, ports) for i in range(NODES)]
        deadline = time.monotonic() + START_LIMIT_S
        while not all(map(is_healthy, ports)):
            if time.monotonic() > deadline:
                raise WorkloadError(f"the real cluster is not healthy after {START_LIMIT_S} s; it needs a free core")
            time.sleep(1)
        time.sleep(SETTLE_S)
        logged, began, used = log_size(work), time.monotonic(), cpu_seconds(pids)
        time.sleep(seconds)
        rate = (cpu_seconds(pids) - used) / (time.monotonic() - began)
        if log_size(work) != logged or not all(map(is_healthy, ports)):
            raise WorkloadError("the real cluster has not stayed idle and healthy; it needs a free core")
    return rate


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="slotscope")
    parser.add_argument("--port", type=int, default=21100, help="the first of 96; bus ports are 10000 higher")
    parser.add_argument("--seconds", type=int, default=30, help="for which the real servers are measured")
    options = parser.parse_args()
    if options.seconds < 1 or not 0 < options.port <= 65536 - BUS_OFFSET - NODES:
        parser.error(f"--seconds must be at least 1, and --port from 1 to {65536 - BUS_OFFSET - NODES}")
    workload = next(each for each in WORKLOADS if each.name == "idle-96")
    try:
        with tempfile.TemporaryDirectory() as work:
            virtual = measure(options.program.resolve(), workload, Path(work), limit=300).seconds / SIMULATED_S
            real = measure_real(Path(work), range(options.port, options.port + NODES), options.seconds)
    except (OSError, WorkloadError) as error:
        print(f"slotscope: {error}", file=sys.stderr)
        return 1
    print(f"CPU time per second: real {real * 1e3:.0f} ms, simulated {virtual * 1e3:.1f} ms")
    print(f"Ratio: {real / virtual:.0f}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
