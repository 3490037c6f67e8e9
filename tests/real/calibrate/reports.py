#!/usr/bin/env python3
"""Measures commands whose cost depends on the state of the server, and writes the times into reports.txt.

    tests/real/calibrate/reports.py PORT

The servers are Debian's redis-server and the programs in REDIS and VALKEY. One server runs at a time; its nodes.conf lists the
other nodes with the flag noaddr, so it never connects to them. A time is the shortest of several calls in the slow log, which
other work on the machine hardly changes. tests/unit/server/test_cost.c compares virtual nodes with the file.
"""

import contextlib
import itertools
import os
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

import memory

TABLE = Path(__file__).with_name("reports.txt")
DEBIAN_SERVER = Path(__file__).resolve().parents[1] / "bin" / "redis-server"
SLOTS = 16384
CALLS = 20
ROUNDS = 8
# Valkey reports a cluster with such nodes as down.
OPTIONS = ["--cluster-enabled", "yes", "--cluster-allow-reads-when-down", "yes", "--enable-debug-command", "yes", "--save", ""]


class State(NamedTuple):
    nodes: int
    ranges: int
    clients: int
    keys: int


def nodes_file(state: State, port: int, *, has_shards: bool) -> str:
    """The ranges are of equal size, and go to the primaries in turn."""
    lines = []
    for node in range(state.nodes):
        slots = [f"{i * SLOTS // state.ranges}-{(i + 1) * SLOTS // state.ranges - 1}" for i in range(node, state.ranges, state.nodes)]
        flags = "master,noaddr" if node else "myself,master"
        address = f"127.0.0.1:{port}@{port + 10000}" + (f",,shard-id={node + 1:040x}" if has_shards else "")
        lines.append(f"{node + 1:040x} {address} {flags} - 0 0 {node + 1} connected {' '.join(slots)}\n")
    return "".join(lines) + f"vars currentEpoch {state.nodes} lastVoteEpoch 0\n"


def shortest_us(server: memory.Server, command: str) -> int:
    server.call("-r", str(CALLS), *command.split())
    fields = server.call("--csv", "SLOWLOG", "GET", str(CALLS)).split(",")
    name = f'"{command.split()[0]}"'
    return min(int(fields[i - 1]) for i, field in enumerate(fields) if field == name and fields[i - 1].isdigit())


def measure(program: str, port: int, state: State, commands: list[str]) -> list[int]:
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        nodes = nodes_file(state, port, has_shards=program != str(DEBIAN_SERVER))
        Path(folder, "nodes.conf").write_text(nodes, encoding="utf-8")
        options = ["--bind", "127.0.0.1", "--port", str(port), "--dir", folder, *OPTIONS]
        process = stack.enter_context(subprocess.Popen([program, *options], stdout=subprocess.DEVNULL))
        stack.callback(process.kill)
        time.sleep(1)
        server = memory.Server("redis-server", str(port))  # its client is redis-cli
        for _ in range(state.clients):
            stack.enter_context(socket.create_connection(("127.0.0.1", port)))
        server.call("DEBUG", "POPULATE", str(state.keys), "{06S}")
        server.call("DEBUG", "POPULATE", "1", "{06S}text", str(state.keys // 10))
        server.call("CONFIG", "SET", "slowlog-log-slower-than", "0")
        rounds = [[shortest_us(server, command) for command in commands] for _ in range(ROUNDS)]
    return [min(times) for times in zip(*rounds, strict=True)]


def main(port: int) -> None:
    lines = TABLE.read_text(encoding="utf-8").splitlines()
    result = [line for line in lines if line.startswith("#")]
    rows = [line.split("|")[1:] for line in lines if not line.startswith("#")]
    programs = (str(DEBIAN_SERVER), os.environ["REDIS"], os.environ["VALKEY"])
    for numbers, group in itertools.groupby(rows, key=lambda row: row[0]):
        commands = [row[1].strip() for row in group]
        columns = [measure(program, port, State(*map(int, numbers.split())), commands) for program in programs]
        for command, *times in zip(commands, *columns, strict=True):
            result.append("".join(f"{us:5} " for us in times) + f"|{numbers}| {command}")
    TABLE.write_text("\n".join(result) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(int(sys.argv[1]))
