#!/usr/bin/env python3
"""Interrupts reshards of real clusters on loopback, reads every key, and compares that with `slotscope explain`.

    tests/real/broken/interrupted_reshards.py SLOTSCOPE SERVER...

The evidence is what the loop of the manual collects. It fails if the verdict is healthy while a key is unreadable, or if a
cluster whose reshard has been completed is not healthy. Debian's redis-cli moves the slots key by key. A server that can
migrate atomically is also diagnosed during such a migration.
"""

import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from break_clusters import free_port
from broken_cluster import TIMEOUT_S, Cluster, Node, Setup, wait_until
from evidence import diagnose, run_loop, summary
from operator_shell import Operator
from real_release import is_since, release_of

SLOT, TAG = 0, "{06S}"  # the first slot that a reshard takes from the first primary
CROWD = 6000


class Reshard:
    """Moves SLOT from the first primary to the second."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.source, self.target, _, self.source_replica, self.target_replica, _ = cluster.form()
        crowd = {f"{TAG}{i}": f"value {i}" for i in range(CROWD)}
        self.source.pipeline([["SET", *item] for item in crowd.items()])
        cluster.data |= crowd
        cluster.await_replication()
        self.tool: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        options = f"--cluster-from {self.source.id()} --cluster-to {self.target.id()} --cluster-slots 1 --cluster-yes --cluster-pipeline 1"
        command = ["redis-cli", "--cluster", "reshard", self.source.address, *options.split()]
        self.tool = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def await_keys(self) -> None:
        assert self.tool
        while int(self.target.call("CLUSTER", "COUNTKEYSINSLOT", SLOT)) < CROWD // 10:
            if self.tool.poll() is not None:
                raise RuntimeError("the tool has ended before it could be interrupted")
            time.sleep(0.002)

    def kill_tool(self) -> None:
        if self.tool:
            self.tool.kill()
            self.tool.wait()

    def cancel(self) -> None:
        """As an operator does to make `--cluster check` pass. Replicas refuse the command."""
        self.kill_tool()
        for node in self.cluster.answering():
            node.call("CLUSTER", "SETSLOT", SLOT, "STABLE")

    def await_promotion(self, replica: Node) -> None:
        wait_until("the replica is promoted", lambda: replica.call("ROLE").startswith("master"))

    def fail_over(self, replica: Node) -> None:
        self.kill_tool()
        wait_until("the replica is connected", lambda: "connected" in replica.call("ROLE").split())
        replica.must("CLUSTER", "FAILOVER")
        self.await_promotion(replica)

    def restart(self, node: Node, successor: Node | None = None) -> None:
        assert node.process
        node.process.kill()
        node.process.wait()
        self.kill_tool()
        if successor:
            self.await_promotion(successor)
        node.start()

    def settle(self) -> None:
        def is_calm() -> bool:
            nodes = self.cluster.nodes
            return not any("fail" in node.call("CLUSTER", "NODES") or "link_status:down" in node.call("INFO") for node in nodes)

        time.sleep(TIMEOUT_S)
        wait_until("the cluster settles", lambda: is_calm() and self.cluster.serves())

    def unreadable_keys(self) -> set[str]:
        """As a client finds them, which follows ASK to the importing node."""
        data, found = self.cluster.data, set()
        asked: dict[str, list[str]] = {}
        for node in self.cluster.nodes:
            for key, reply in zip(data, node.pipeline([["GET", key] for key in data]), strict=True):
                if reply == [data[key]]:
                    found.add(key)
                elif reply[0].startswith("-ASK "):
                    asked.setdefault(reply[0].split()[2], []).append(key)
        for address, keys in asked.items():
            importer = self.cluster.find(address)
            replies = importer.pipeline([request for key in keys for request in (["ASKING"], ["GET", key])]) if importer else []
            found |= {key for key, reply in zip(keys, replies[1::2], strict=False) if reply == [data[key]]}
        return set(data) - found


def completes(reshard: Reshard) -> None:
    assert reshard.tool
    reshard.tool.wait(60)


def source_returns_and_target_fails_over(reshard: Reshard) -> None:
    reshard.restart(reshard.source, reshard.source_replica)
    reshard.fail_over(reshard.target_replica)


def target_fails_over_and_is_cancelled(reshard: Reshard) -> None:
    reshard.fail_over(reshard.target_replica)
    reshard.cancel()


def target_crashes_and_is_cancelled(reshard: Reshard) -> None:
    reshard.restart(reshard.target, reshard.target_replica)
    reshard.cancel()


def source_restarts_and_is_cancelled(reshard: Reshard) -> None:
    reshard.restart(reshard.source)
    reshard.cancel()


def source_freezes_and_is_cancelled(reshard: Reshard) -> None:
    reshard.kill_tool()
    reshard.source.freeze()
    reshard.await_promotion(reshard.source_replica)
    reshard.source.bring_back()
    reshard.cancel()


def target_forgets_its_mark(reshard: Reshard) -> None:
    reshard.kill_tool()
    reshard.target.must("CLUSTER", "SETSLOT", SLOT, "STABLE")


INTERRUPTIONS: list[Callable[[Reshard], None]] = [
    Reshard.kill_tool,
    Reshard.cancel,
    target_forgets_its_mark,
    source_returns_and_target_fails_over,
    target_fails_over_and_is_cancelled,
    target_crashes_and_is_cancelled,
    source_restarts_and_is_cancelled,
    source_freezes_and_is_cancelled,
]


def atomic_migration_stalls(reshard: Reshard) -> None:
    """As a killed tool leaves it. The source delays each key of its snapshot."""
    reshard.source.must("CONFIG", "SET", "rdb-key-save-delay", 20000)
    if release_of(reshard.cluster.program).startswith("valkey"):
        reshard.source.must("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", SLOT, SLOT, "NODE", reshard.target.id())
    else:
        reshard.target.must("CLUSTER", "MIGRATION", "IMPORT", SLOT, SLOT)


def is_right(slotscope: str, server: str, interrupt: Callable[[Reshard], None]) -> bool:
    with tempfile.TemporaryDirectory() as folder, closing(Cluster(server, Path(folder), 1, free_port(7600), Setup())) as cluster:
        cluster.directives += ["appendonly yes", "appendfsync no"]
        reshard = Reshard(cluster)
        try:
            if interrupt is not atomic_migration_stalls:
                reshard.start()
                reshard.await_keys()
            interrupt(reshard)
        finally:
            reshard.kill_tool()
        reshard.settle()
        verdict = summary(diagnose(slotscope, run_loop(Operator(cluster, "sh"))))
        unreadable = reshard.unreadable_keys()
        lost = unreadable - cluster.held_keys()
        if interrupt is atomic_migration_stalls:
            reshard.source.call("CLUSTER", "CANCELSLOTMIGRATIONS")
            reshard.target.call("CLUSTER", "MIGRATION", "CANCEL", "ALL")
            passes = verdict == "none atomic-migration"
        elif interrupt is completes:
            passes = verdict == "healthy" and not unreadable
        else:
            passes = verdict != "healthy" or not unreadable
    counts = f"{len(unreadable)} keys unreadable, {len(lost)} of them on no node"
    print(f"{'pass' if passes else 'FAIL'} {release_of(server)} {interrupt.__name__}: {counts}; {verdict}", flush=True)
    return passes


def main() -> int:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    results = []
    for server in (str(Path(name).absolute()) for name in sys.argv[2:]):
        is_atomic = any(is_since(release_of(server), first) for first in ("redis-8.4", "valkey-9.0"))
        cases = [completes, *INTERRUPTIONS, *([atomic_migration_stalls] if is_atomic else [])]
        results += [is_right(sys.argv[1], server, interrupt) for interrupt in cases]
    print(f"{sum(results)} of {len(results)} reshards are diagnosed correctly")
    return not all(results)


if __name__ == "__main__":
    sys.exit(main())
