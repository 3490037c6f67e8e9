#!/usr/bin/env python3
"""Does a drill predict what a real cluster does? Runs `twin --connect` and `drill` on six real servers with a password
and TLS, on three loopback addresses. Then it causes the drill's worst failure there, and compares the outcomes.

tests/real/twin/rehearse.py BUILD SERVER CLI
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from servers import PASSWORD, SLOTS, Cluster, Server, wait_until

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
KEYS = 300
LOAD_KEYS = [f"load:{number}" for number in range(1, 21)]  # the drill's own, which it counts too
WATCH_S = 25  # five node timeouts
TOLERANCE_S = 3  # the seeds of a drill differ by about this much
LAYOUTS = {"each replica on another machine": (2, 3, 1), "one replica beside its primary": (1, 3, 2)}


def slotscope(cluster: Cluster, *words: str) -> str:
    environment = {**os.environ, "REDISCLI_AUTH": PASSWORD}
    done = subprocess.run([PROGRAM, *words], cwd=cluster.folder, env=environment, capture_output=True, text=True, check=False)
    if done.returncode > 1:
        sys.exit(done.stderr)
    return done.stdout


def build(cluster: Cluster, replica_machines: tuple[int, ...]) -> None:
    servers = [cluster.start(f"127.0.0.{machine}", "cluster-node-timeout 5000") for machine in (1, 2, 3, *replica_machines)]
    cluster.join(servers[:3])
    wait_until("the cluster is up", lambda: all("cluster_state:ok" in each.call("CLUSTER", "INFO") for each in servers))
    for key in range(KEYS):
        servers[0].call("-c", "SET", f"key:{key}", key)
    for primary, replica in zip(servers[:3], servers[3:], strict=True):
        cluster.replicate(replica, primary)
    time.sleep(3)  # every node learns the roles


def worst_failure(cluster: Cluster) -> dict[str, Any]:
    first = cluster.servers[0].address
    print(slotscope(cluster, "twin", "--connect", first, "--cli", cluster.cli, "-o", "twin.lua", "--", *cluster.tls_options))
    verdict = json.loads(slotscope(cluster, "drill", "twin.lua", "--faults", "machines,nodes", "--json", "-"))
    failures: list[dict[str, Any]] = verdict["failures"]
    return max(failures, key=lambda failure: (failure["result"] == "failed", failure["longest_outage_s"]))


def victims_of(cluster: Cluster, fault: str) -> list[Server]:
    """The twin numbers the primaries in slot order, and then their replicas, as `build` starts them."""
    if fault.startswith("machine "):
        return [server for server in cluster.servers if server.ip == fault.split()[1]]
    return [cluster.servers[int(name[1:]) - 1] for name in fault.split()]


def served_slots(survivors: list[Server]) -> int:
    own = [re.search(r"myself,master.* connected (\d+)-(\d+)", each.call("CLUSTER", "NODES")) for each in survivors]
    return sum(int(match[2]) - int(match[1]) + 1 for match in own if match)


def cause(cluster: Cluster, fault: str) -> tuple[float | None, int, int]:
    """Returns the outage in seconds, or None if it does not end, and the numbers of slots and keys that are lost."""
    victims = victims_of(cluster, fault)
    survivors = [server for server in cluster.servers if server not in victims]
    for victim in victims:
        victim.process.kill()
    start, outage = time.monotonic(), None
    while outage is None and time.monotonic() - start < WATCH_S:
        if served_slots(survivors) == SLOTS and all("cluster_state:ok" in each.call("CLUSTER", "INFO") for each in survivors):
            outage = time.monotonic() - start
        time.sleep(0.1)
    keys = sum(int(server.call("DBSIZE")) for server in survivors if server.call("ROLE").startswith("master"))
    return outage, SLOTS - served_slots(survivors), KEYS + len(LOAD_KEYS) - keys


def rehearse(replica_machines: tuple[int, ...]) -> bool:
    with tempfile.TemporaryDirectory() as folder, Cluster(Path(folder), sys.argv[2], sys.argv[3], tls=True) as cluster:
        build(cluster, replica_machines)
        worst = worst_failure(cluster)
        story = slotscope(cluster, "run", "twin.lua", "--story", "--set", f"fault={worst['fault']}")
        predicted = tuple(int(re.findall(rf"{name} lost\D+(\d+)", story)[0]) for name in ("slots", "keys"))
        for key in LOAD_KEYS:
            cluster.servers[0].call("-c", "SET", key, "x")
        time.sleep(1)  # they reach the replicas
        outage, *lost = cause(cluster, worst["fault"])
    print(f"{worst['fault']}: predicted {worst['result']}, outage up to {worst['longest_outage_s']} s, lost slots and keys {predicted}")
    print(f"real: {'no recovery' if outage is None else f'outage of {outage:.1f} s'}, lost slots and keys {tuple(lost)}")
    if outage is None:
        return worst["result"] == "failed" and tuple(lost) == predicted
    return worst["result"] == "survived" and tuple(lost) == predicted and abs(outage - worst["longest_outage_s"]) < TOLERANCE_S


def main() -> int:
    wrong = 0
    for name, replica_machines in LAYOUTS.items():
        print(f"--- {name} ---")
        wrong += not rehearse(replica_machines)
    print(f"rehearse: {wrong} of {len(LAYOUTS)} predictions were wrong")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
