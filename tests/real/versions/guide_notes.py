#!/usr/bin/env python3
"""Starts real servers with the redis.conf in the notes of lab 25, and types the commands of lesson 5 and of the three labs.

    tests/real/versions/guide_notes.py SERVER...

The tool is beside each server, or on the PATH. The servers run in a network namespace of their own.
"""

import re
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

sys.path.extend(str(Path(__file__).resolve().parent.parent / folder) for folder in ("bin", "broken", "defects"))

from broken_cluster import wait_until
from real_release import is_since, release_of
from real_trial import enter_namespace

PORTS = range(7000, 7008)


def conf_of(release: str, port: int) -> str:
    notes = (Path(__file__).resolve().parents[3] / "docs/guide/25-create-and-use.md").read_text()
    lines, bus_line = re.findall(r"```text\n(.*?)```", notes, re.DOTALL)
    return str(lines.replace("port 7000", f"port {port}") + (bus_line if is_since(release, "redis-8.12") else ""))


def check(server: Path, stack: ExitStack) -> None:
    release, folder = release_of(server), Path(stack.enter_context(tempfile.TemporaryDirectory()))
    beside = server.with_name(server.name.replace("-server", "-cli"))

    def cli(line: str, must_succeed: bool = True) -> str:
        tool = str(beside) if beside.exists() else "redis-cli"
        done = subprocess.run([tool, "-e", *line.split()], capture_output=True, text=True, check=False)
        if done.returncode and must_succeed:
            sys.exit(f"{release}: {line}:\n{done.stdout}{done.stderr}")
        return done.stdout.strip()

    def settle(nodes: int) -> None:
        def agrees(port: int) -> bool:
            return all(word in cli(f"-p {port} CLUSTER INFO") for word in ("cluster_state:ok", f"cluster_known_nodes:{nodes}"))

        wait_until("the nodes agree", lambda: agrees(7000) and "[ERR]" not in cli("--cluster check 127.0.0.1:7000", False))

    for port in PORTS:
        (folder / str(port)).mkdir()
        (folder / str(port) / "redis.conf").write_text(conf_of(release, port))
        process = stack.enter_context(subprocess.Popen([server, "redis.conf"], cwd=folder / str(port), stdout=subprocess.DEVNULL))
        stack.callback(process.kill)
    wait_until("the servers start", lambda: all(cli(f"-p {port} PING", False) == "PONG" for port in PORTS))
    ids = {port: cli(f"-p {port} CLUSTER MYID") for port in PORTS}
    cli(f"--cluster create {' '.join(f'127.0.0.1:{port}' for port in PORTS[:6])} --cluster-replicas 1 --cluster-yes")
    settle(6)
    cli("-c -p 7000 SET cart:mia tea")
    cli("-p 7006 CLUSTER MEET 127.0.0.1 7000")
    settle(7)
    wait_until("n7 serves", lambda: "cluster_state:ok" in cli("-p 7006 CLUSTER INFO"))
    cli(f"--cluster add-node 127.0.0.1:7007 127.0.0.1:7000 --cluster-slave --cluster-master-id {ids[7006]}")
    settle(8)
    cli(f"--cluster reshard 127.0.0.1:7000 --cluster-from all --cluster-to {ids[7006]} --cluster-slots 30 --cluster-yes")
    settle(8)
    cli("--cluster fix 127.0.0.1:7000")
    cli(f"--cluster del-node 127.0.0.1:7000 {ids[7007]}")
    wait_until("the replicas are in sync", lambda: all("link_status:up" in cli(f"-p {port} INFO") for port in PORTS[3:6]), 60)
    cli("-p 7000 DEBUG SEGFAULT", False)
    wait_until("the failover", lambda: cli("-c -p 7001 GET cart:mia", False) == "tea", 60)
    if cli("-p 7000 PING", False):
        sys.exit(f"{release}: DEBUG SEGFAULT has not ended the server")
    print(f"{release}: the commands work as printed", flush=True)


if __name__ == "__main__":
    enter_namespace()
    for program in sys.argv[1:]:
        with ExitStack() as servers:
            check(Path(program).absolute(), servers)
