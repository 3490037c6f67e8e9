#!/usr/bin/env python3
"""Breaks real clusters on loopback, and checks what `slotscope explain` says about their node lists.

    tests/real/broken/break_clusters.py [--record] [--all-versions] [--jobs N] SLOTSCOPE REDIS_8_6 VALKEY_9_1 [FAULT...]

Each repair is then carried out on a cluster of its own: its commands are run by the shell as they are printed, and its
comments by this script. Afterwards, writes must succeed from every node. The faults take turns with the three versions;
Redis 7.0 is that of Debian. --record writes the lists to recorded/, which tests/e2e/explain_lists.sh reads.
"""

import argparse
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from broken_cluster import BUS_OFFSET, HIDDEN_BUS_OFFSET, TIMEOUT_S, Cluster, wait_until
from faults import FAULTS, Fault

HERE = Path(__file__).resolve().parent
RECORDED = HERE / "recorded"
HARMLESS_ERRORS = [
    ("FORGET", "Unknown node"),
    ("FAILOVER", "to a replica"),
]  # the warnings of repairs name them
Json = dict[str, Any]


def free_port(first: int) -> int:
    for port in range(first, first + 400):
        with suppress(OSError):
            for offset in (0, BUS_OFFSET, BUS_OFFSET + 1, HIDDEN_BUS_OFFSET):
                socket.create_server(("127.0.0.1", port + offset)).close()
            return port
    raise OSError(f"no free port from {first} on")


def read_lists(cluster: Cluster, fault: Fault) -> list[str]:
    """What an operator would copy from a session with each node."""
    texts: list[str] = []
    for node in cluster.answering():
        prompt = f"{node.address}>"
        text = f"{prompt} cluster nodes\n{node.call('CLUSTER', 'NODES')}"
        if not texts:
            versions = re.findall(
                r"^(?:redis|valkey)_version:\S+",
                node.call("INFO", "server"),
                re.MULTILINE,
            )
            text += "\n".join(
                [
                    f"{prompt} info server",
                    *versions,
                    f"{prompt} config get cluster-node-timeout",
                    "",
                ]
            )
            text += f'1) "cluster-node-timeout"\n2) "{TIMEOUT_S * 1000:.0f}"\n'
        if fault.with_info:
            fields = re.findall(
                r"^(?:role|master_link|master_sync)\S+",
                node.call("INFO", "replication"),
                re.MULTILINE,
            )
            text += "\n".join([f"{prompt} info replication", *fields, ""])
        texts.append(text)
    return texts


def summary(diagnosis: Json) -> str:
    causes = dict.fromkeys(cause["id"] for cause in diagnosis["causes"])
    return (
        "healthy" if diagnosis["healthy"] else " ".join([diagnosis["impact"], *causes])
    )


@dataclass
class Case:
    fault: Fault
    version: str
    program: str
    network: int
    options: argparse.Namespace

    def explain(self, texts: list[str]) -> Json:
        command = [self.options.slotscope, "explain", "-", "--json", "-"]
        done = subprocess.run(
            command, input="\n".join(texts), capture_output=True, text=True, check=False
        )
        if done.returncode not in (0, 1):
            raise RuntimeError(f"explain ended with {done.returncode}: {done.stderr}")
        diagnosis: Json = json.loads(done.stdout)["clusters"][0]
        return diagnosis

    def perform(self, cluster: Cluster, command: str) -> None:
        if started := re.match(r"# start or resume (\S+),", command):
            next(
                node for node in cluster.nodes if node.address == started[1]
            ).bring_back()
        elif command.startswith("#"):
            cluster.blocked.clear()
        else:
            environment = {
                **os.environ,
                "PATH": f"{Path(self.program).parent}:{os.environ['PATH']}",
            }
            done = subprocess.run(
                ["sh", "-c", command],
                env=environment,
                capture_output=True,
                text=True,
                check=True,
            )
            is_announced = any(
                name in command and error in done.stdout
                for name, error in HARMLESS_ERRORS
            )
            if done.stdout.startswith("ERR") and not is_announced:
                raise RuntimeError(f"{command}: {done.stdout.strip()}")

    def repair(self, cluster: Cluster, repair: Json) -> None:
        elapsed = 0
        for step in repair["steps"]:
            time.sleep(step["after_s"] - elapsed)
            elapsed = step["after_s"]
            self.perform(cluster, step["command"])
        wait_until("writes succeed after the repair", cluster.serves)
        # Only a repair that does without a node may leave a cause.
        allowed = (
            {"unreachable", "lost-replica"}
            if len(cluster.answering()) < len(cluster.nodes)
            else set()
        )

        def is_repaired() -> bool:
            time.sleep(0.5)
            members = {node.address for node in cluster.members()}
            after = self.explain(
                [
                    text
                    for text in read_lists(cluster, self.fault)
                    if text.split(">")[0] in members
                ]
            )
            return (
                after["impact"] == "none"
                and {cause["id"] for cause in after["causes"]} <= allowed
            )

        wait_until("explain finds the cluster repaired", is_repaired)

    def check(self, texts: list[str]) -> None:
        if self.options.record:
            head = f"# all lists: {self.fault.expected}\n# first list: {self.fault.from_first}\n"
            (RECORDED / f"{self.fault.name}.{self.version}.txt").write_text(
                head + "\n".join(texts)
            )
        for given, expected in (
            (texts, self.fault.expected),
            (texts[:1], self.fault.from_first),
        ):
            if (found := summary(self.explain(given))) != expected:
                raise RuntimeError(
                    f"from {len(given)} lists: {found}; expected: {expected}"
                )

    def run(self) -> bool:
        titles: list[str] = []
        name = f"{self.fault.name} ({self.version})"
        count = 1
        try:
            while len(titles) < count:
                with (
                    tempfile.TemporaryDirectory() as folder,
                    closing(
                        Cluster(
                            self.program, Path(folder), self.network, self.options.port
                        )
                    ) as cluster,
                ):
                    self.fault.cause(cluster)
                    texts = read_lists(cluster, self.fault)
                    if not titles:
                        self.check(texts)
                    repairs = self.explain(texts)["repairs"]
                    count = len(repairs)
                    if len(titles) < count:
                        titles.append(repairs[len(titles)]["title"])
                        self.repair(cluster, repairs[len(titles) - 1])
        except (RuntimeError, OSError, subprocess.CalledProcessError) as error:
            print(
                f"FAILED {name}: {titles[-1] + ': ' if titles else ''}{error}",
                flush=True,
            )
            return False
        print(
            "\n    works: ".join([f"ok {name}: {self.fault.expected}", *titles]),
            flush=True,
        )
        return True


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--record", action="store_true")
    parser.add_argument(
        "--all-versions", action="store_true", help="cause each fault on each version"
    )
    parser.add_argument("--jobs", type=int, default=4)
    parser.add_argument("--port", type=int, default=19000, help="the first port to try")
    for operand in ("slotscope", "redis", "valkey"):
        parser.add_argument(operand, type=lambda path: str(Path(path).absolute()))
    parser.add_argument("faults", nargs="*")
    options = parser.parse_args()
    if unknown := set(options.faults) - {fault.name for fault in FAULTS}:
        parser.error(f"no such fault: {', '.join(sorted(unknown))}")
    options.port = free_port(options.port)
    versions = [
        ("redis-7.0", str(HERE.parent / "bin/redis-server")),
        ("redis-8.6", options.redis),
        ("valkey-9.1", options.valkey),
    ]
    cases = []
    for i, fault in enumerate(FAULTS):
        possible = [each for each in versions if each[0].startswith(fault.lasts_on)]
        for k, (version, program) in enumerate(possible):
            if (options.all_versions or k == i % len(possible)) and fault.name in (
                options.faults or [fault.name]
            ):
                cases.append(Case(fault, version, program, 10 + 3 * i + k, options))
    with ThreadPoolExecutor(options.jobs) as pool:
        results = list(pool.map(Case.run, cases))
    print(f"{sum(results)} of {len(results)} clusters passed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
