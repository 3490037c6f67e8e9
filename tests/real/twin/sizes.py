#!/usr/bin/env python3
"""Does a twin predict whether a scale-in fits? Fills real clusters on loopback, makes their twins, and drains the last
primary in both. It compares the outcomes and the used memory, and reports the durations.

tests/real/twin/sizes.py BUILD REDIS_7_0 REDIS VALKEY
"""

import binascii
import os
import random
import re
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from servers import PASSWORD, SLOTS, Cluster, Server, wait_until

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
SERVERS = {
    name: str(Path(path).absolute())
    for name, path in zip(("system", "redis", "valkey"), sys.argv[2:], strict=True)
}
ENVIRONMENT = {**os.environ, "REDISCLI_AUTH": PASSWORD}
CLI = "redis-cli"
PRIMARIES = 4
TOLERANCE = 0.15
# The twin's default network has the latency of a data centre, so it gets that of loopback.
LOOPBACK = 'link = { latency = "5us", jitter = "0us" },'
REHEARSAL = """
local function report() for i = 1, 3 do say("used %s", c[i]:call("INFO memory"):match "used_memory:(%d+)") end end
report()
local result, err = c:rebalance { weights = { [c.n4] = 0 } }
say(result and ("took %.0f ms"):format(result.took:ms()) or err)
report()
"""


@dataclass
class Case:
    server: str  # a key of SERVERS
    keys: int
    size: int  # the bytes of a string, or of each field of a hash
    room: float  # the free memory of each target, divided by its share of the drained data
    fields: int = 0  # 0 for strings
    has_replicas: bool = False


CASES = [
    Case("system", keys=6_000, size=20_000, room=0.8),
    Case("system", keys=8_000, size=100_000, room=1.2),
    Case("redis", keys=800_000, size=200, room=0.9),
    Case("redis", keys=12_000, size=50_000, room=1.2, has_replicas=True),
    Case("valkey", keys=100_000, size=100, room=0.9, fields=10, has_replicas=True),
    Case("valkey", keys=1_000_000, size=300, room=1.1),
]


@dataclass
class Outcome:
    before: list[int]  # the used memory of each target
    after: list[int]
    seconds: float | None  # None if the operation has stopped with OOM


def run(*command: str, given: bytes = b"") -> str:
    done = subprocess.run(command, env=ENVIRONMENT, input=given, capture_output=True, check=False)
    return (done.stdout + done.stderr).decode()


def used_memory(server: Server) -> int:
    return int(re.findall(r"used_memory:(\d+)", server.call("INFO", "memory"))[0])


def fill(primaries: list[Server], case: Case) -> None:
    """The values are random, so that compression does not shorten them."""
    value = random.Random(1).randbytes(case.size)
    rest = [word for field in range(case.fields) for word in (b"field:%d" % field, value)] or [value]
    tail = b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in rest)
    head = b"*%d\r\n%s\r\n" % (2 + len(rest), b"$4\r\nHSET" if case.fields else b"$3\r\nSET")
    names = [b"user:%d" % number for number in range(case.keys)]
    for i, primary in enumerate(primaries):
        own = (name for name in names if binascii.crc_hqx(name, 0) % SLOTS * PRIMARIES // SLOTS == i)
        commands = b"".join(b"%s$%d\r\n%s\r\n%s" % (head, len(name), name, tail) for name in own)
        output = run(CLI, "-h", primary.ip, "-p", str(primary.port), "--pipe", given=commands)
        if "errors: 0," not in output:
            sys.exit(output)


def build(cluster: Cluster, case: Case) -> list[Server]:
    """Returns the primaries."""
    servers = [cluster.start("127.0.0.1") for _ in range(PRIMARIES * (1 + case.has_replicas))]
    primaries = servers[:PRIMARIES]
    cluster.join(primaries)
    wait_until("the cluster is up", lambda: all("cluster_state:ok" in each.call("CLUSTER", "INFO") for each in servers))
    empty = used_memory(primaries[-1])
    fill(primaries, case)
    share = (used_memory(primaries[-1]) - empty) // (PRIMARIES - 1)
    for primary, replica in zip(primaries, servers[PRIMARIES:], strict=False):
        cluster.replicate(replica, primary)
    time.sleep(3)  # every node learns the roles, and finishes rehashing
    for primary in primaries:
        primary.call("CONFIG", "SET", "maxmemory", used_memory(primary) + int(case.room * share))
    return primaries


def rehearse(cluster: Cluster) -> Outcome:
    path = cluster.folder / "twin.lua"
    run(PROGRAM, "twin", "--connect", cluster.servers[0].address, "--cli", CLI, "-o", str(path))
    path.write_text(path.read_text().replace("cluster {\n", "cluster { " + LOOPBACK + "\n") + REHEARSAL)
    output = run(PROGRAM, "run", str(path))
    used = [int(number) for number in re.findall(r"^used (\d+)", output, re.MULTILINE)]
    took = re.search(r"^took (\d+) ms", output, re.MULTILINE)
    if len(used) != 2 * (PRIMARIES - 1) or not (took or "OOM" in output):
        sys.exit(output[-2000:])
    return Outcome(used[: PRIMARIES - 1], used[PRIMARIES - 1 :], int(took[1]) / 1000 if took else None)


def drain(primaries: list[Server]) -> Outcome:
    before, weight = [used_memory(each) for each in primaries[:-1]], primaries[-1].call("CLUSTER", "MYID") + "=0"
    start = time.monotonic()
    output = run(CLI, "--cluster", "rebalance", primaries[0].address, "--cluster-weight", weight)
    seconds, has_fitted = time.monotonic() - start, "OOM" not in output
    if has_fitted and primaries[-1].call("DBSIZE") != "0" and "master" in primaries[-1].call("ROLE")[:6]:
        sys.exit(output[-2000:])
    return Outcome(before, [used_memory(each) for each in primaries[:-1]], seconds if has_fitted else None)


def compare(case: Case) -> bool:
    with tempfile.TemporaryDirectory() as folder, Cluster(Path(folder), SERVERS[case.server], CLI, False) as cluster:
        primaries = build(cluster, case)
        twin, real = rehearse(cluster), drain(primaries)
    # The two tools may fill the targets in different orders, so the fullest target is compared with the fullest.
    pairs = [*zip(twin.before, real.before, strict=True), *zip(sorted(twin.after), sorted(real.after), strict=True)]
    error = max(abs(ours / theirs - 1) for ours, theirs in pairs)
    ends = ["OOM" if each.seconds is None else f"{each.seconds:.1f} s" for each in (real, twin)]
    agrees = (twin.seconds is None) == (real.seconds is None) == (case.room < 1) and error <= TOLERANCE
    print(f"{'ok' if agrees else 'DIFFERENT'}: {case}")
    print(f"  real {ends[0]}, twin {ends[1]}; used memory differs by at most {error:.1%}", flush=True)
    return agrees


if __name__ == "__main__":
    results = [compare(case) for case in CASES]
    sys.exit(0 if all(results) else 1)
