#!/usr/bin/env python3
"""Does a twin predict whether a scale-in fits? Fills real clusters on loopback, makes their twins, and drains the last
primary in both. It compares the outcomes and the used memory, and reports the durations. At the end, it times the
measurement of a primary with a million keys, and the delay of another client's requests.

tests/real/twin/sizes.py BUILD REDIS_7_0 REDIS VALKEY
"""

import binascii
import operator
import os
import random
import re
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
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
BIG_SIZE = 5_000_000
# The twin's default network has the latency of a data centre, so it gets that of loopback.
LOOPBACK = 'link = { latency = "5us", jitter = "0us" },'
REHEARSAL = """
local function report() for i = 1, 3 do say("used %s", c[i]:call("INFO memory"):match "used_memory:(%d+)") end end
report()
local start = now()
local _, err = c:rebalance { weights = { [c.n4] = 0 } }
local took = now() - start
wait "2s"
local evicted = 0
for i = 1, 3 do evicted = evicted + c[i]:call("INFO stats"):match "evicted_keys:(%d+)" end
say("evicted %d", evicted)
-- The tool can fail after the last slot, if the drained node is loading as a replica by then.
say(c.n4:slots() == 0 and ("took %.0f ms"):format(took:ms()) or err)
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
    # The drained primary also has these, in its first slots, which all go to one target.
    hot_keys: int = 0  # with one hash tag, and twice the size
    big_keys: int = 0  # of BIG_SIZE
    policy: str = "noeviction"
    fits: bool | None = None  # by default, if room is above 1
    is_close: bool = False  # either outcome is possible, and the drill must say that it is unknown


CASES = [
    Case("system", keys=6_000, size=20_000, room=0.8),
    Case("system", keys=8_000, size=100_000, room=1.2),
    Case("redis", keys=800_000, size=200, room=0.9),
    Case("redis", keys=12_000, size=50_000, room=1.2, has_replicas=True),
    Case("valkey", keys=100_000, size=100, room=0.9, fields=10, has_replicas=True),
    Case("valkey", keys=1_000_000, size=300, room=1.1),
    Case("redis", keys=24_000, size=200, room=2.0),  # few keys for each slot
    Case("redis", keys=24_000, size=200, room=1.3, is_close=True),
    # Even data would fit in each of these.
    Case("system", keys=80_000, size=1_000, room=1.4, hot_keys=10_000, fits=False),
    Case("redis", keys=600_000, size=200, room=1.4, hot_keys=80_000, policy="allkeys-lru", fits=False),
    Case("valkey", keys=120_000, size=1_000, room=1.3, big_keys=6, has_replicas=True, fits=False),
    Case("system", keys=40_000, size=2_000, room=1.3, big_keys=5, policy="allkeys-lru", fits=False),
    Case("redis", keys=80_000, size=1_000, room=3.0, hot_keys=5_000, big_keys=4),
    Case("valkey", keys=60_000, size=200, room=1.4, fields=5, hot_keys=5_000, big_keys=4, policy="allkeys-lru", fits=False),
]


@dataclass
class Outcome:
    before: list[int]  # the used memory of each target
    after: list[int]
    seconds: float | None  # None if the operation has stopped with OOM
    evicted: int
    limits: list[int]

    def __str__(self) -> str:
        return self.kind + f" {self.evicted} keys" * (self.evicted > 0) + (f" in {self.seconds:.1f} s" if self.seconds else "")

    @property
    def kind(self) -> str:
        if self.seconds is None:
            return "stops with OOM"
        if self.evicted > 0:
            return "evicts"
        # An atomic migration does not stop at the limit.
        return "exceeds the limit" if any(map(operator.gt, self.after, self.limits)) else "fits"


def run(*command: str, given: bytes = b"") -> str:
    done = subprocess.run(command, env=ENVIRONMENT, input=given, capture_output=True, check=False)
    return (done.stdout + done.stderr).decode()


def used_memory(server: Server) -> int:
    return int(re.findall(r"used_memory:(\d+)", server.call("INFO", "memory"))[0])


def slot_of(tag: bytes) -> int:
    return binascii.crc_hqx(tag, 0) % SLOTS


def store(primary: Server, names: Iterable[bytes], size: int, fields: int = 0) -> None:
    """The values are random, so that compression does not shorten them."""
    value = random.Random(1).randbytes(size)
    rest = [word for field in range(fields) for word in (b"field:%d" % field, value)] or [value]
    tail = b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in rest)
    head = b"*%d\r\n%s\r\n" % (2 + len(rest), b"$4\r\nHSET" if fields else b"$3\r\nSET")
    commands = b"".join(b"%s$%d\r\n%s\r\n%s" % (head, len(name), name, tail) for name in names)
    output = run(CLI, "-h", primary.ip, "-p", str(primary.port), "--pipe", given=commands)
    if "errors: 0," not in output:
        sys.exit(output)


def fill(primaries: list[Server], case: Case) -> None:
    names = [b"user:%d" % number for number in range(case.keys)]
    for i, primary in enumerate(primaries):
        store(primary, (name for name in names if slot_of(name) * len(primaries) // SLOTS == i), case.size, case.fields)
    first = SLOTS * (PRIMARIES - 1) // PRIMARIES
    tags = [tag for number in range(1000) if first <= slot_of(tag := b"%d" % number) < first + 1000]
    store(primaries[-1], (b"{%s}:%d" % (tags[0], number) for number in range(case.hot_keys)), 2 * case.size, case.fields)
    store(primaries[-1], (b"{%s}:big" % tag for tag in tags[1 : 1 + case.big_keys]), BIG_SIZE)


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
        primary.call("CONFIG", "SET", "maxmemory", used_memory(primary) + int(case.room * share), "maxmemory-policy", case.policy)
    return primaries


def rehearse(cluster: Cluster, limits: list[int], may_miss_memory: bool) -> Outcome:
    path = cluster.folder / "twin.lua"
    run(PROGRAM, "twin", "--connect", cluster.servers[0].address, "--cli", CLI, "-o", str(path))
    if ("unmeasured" in path.read_text() and not may_miss_memory) or "slots = {" not in path.read_text():
        sys.exit(path.read_text())
    path.write_text(path.read_text().replace("cluster {\n", "cluster { " + LOOPBACK + "\n") + REHEARSAL)
    output = run(PROGRAM, "run", str(path))
    used = [int(number) for number in re.findall(r"^used (\d+)", output, re.MULTILINE)]
    took = re.search(r"^took (\d+) ms", output, re.MULTILINE)
    if len(used) != 2 * (PRIMARIES - 1) or not (took or "OOM" in output):
        sys.exit(output[-2000:])
    evicted = int(re.findall(r"^evicted (\d+)", output, re.MULTILINE)[0])
    return Outcome(used[: PRIMARIES - 1], used[PRIMARIES - 1 :], int(took[1]) / 1000 if took else None, evicted, limits)


def drain(primaries: list[Server], limits: list[int], cli: str) -> Outcome:
    before, weight = [used_memory(each) for each in primaries[:-1]], primaries[-1].call("CLUSTER", "MYID") + "=0"
    start = time.monotonic()
    output = run(cli, "--cluster", "rebalance", primaries[0].address, "--cluster-weight", weight)
    seconds, has_fitted = time.monotonic() - start, "OOM" not in output
    time.sleep(2)  # a node evicts in steps
    if has_fitted and primaries[-1].call("DBSIZE") != "0" and "master" in primaries[-1].call("ROLE")[:6]:
        sys.exit(output[-2000:])
    evicted = sum(int(re.findall(r"evicted_keys:(\d+)", each.call("INFO", "stats"))[0]) for each in primaries[:-1])
    return Outcome(before, [used_memory(each) for each in primaries[:-1]], seconds if has_fitted else None, evicted, limits)


def compare(case: Case) -> bool:
    with tempfile.TemporaryDirectory() as folder, Cluster(Path(folder), SERVERS[case.server], CLI, False) as cluster:
        primaries = build(cluster, case)
        limits = [int(each.call("CONFIG", "GET", "maxmemory").split()[1]) for each in primaries[:-1]]
        server = Path(SERVERS[case.server])
        tool = CLI if case.server == "system" else str(server.with_name(server.name.replace("server", "cli")))
        # On Redis 8.6, the tables of the slots can take more memory than the keys.
        has_large_tables = case.keys * case.size < 1000 * SLOTS and "v=8.6." in run(str(server), "--version")
        twin, real = rehearse(cluster, limits, has_large_tables), drain(primaries, limits, tool)
        drill = run(PROGRAM, "drill", f"{folder}/twin.lua", "--during", "--faults", "tool", "--seeds", "1") if case.is_close else ""
    # The two tools may fill the targets in different orders, so the fullest target is compared with the fullest.
    pairs = [*zip(twin.before, real.before, strict=True), *zip(sorted(twin.after), sorted(real.after), strict=True)]
    error = max(abs(ours / theirs - 1) for ours, theirs in pairs)
    fits = case.room > 1 if case.fits is None else case.fits
    is_predicted = "data fits is unknown" in drill if case.is_close else twin.kind == real.kind and (real.kind == "fits") == fits
    agrees = is_predicted and error <= TOLERANCE
    print(f"{'ok' if agrees else 'DIFFERENT'}: {case}")
    print(f"  real {real}, twin {twin}; used memory differs by at most {error:.1%}", flush=True)
    return agrees


def time_measurement(server: str, big_keys: int) -> None:
    """A sample is likely to miss the big keys, and the twin must then say so."""
    with tempfile.TemporaryDirectory() as folder, Cluster(Path(folder), SERVERS[server], CLI, False) as cluster:
        primary = cluster.start("127.0.0.1")
        cluster.join([primary])
        wait_until("the cluster is up", lambda: "cluster_state:ok" in primary.call("CLUSTER", "INFO"))
        store(primary, (b"big:%d" % number for number in range(big_keys)), 10 * BIG_SIZE)
        store(primary, (b"user:%d" % number for number in range(1_000_000)), 100)
        command = [PROGRAM, "twin", "--connect", primary.address, "--cli", CLI, "-o", f"{folder}/twin.lua"]
        longest, start = 0.0, time.monotonic()
        with socket.create_connection((primary.ip, primary.port)) as client:
            client.sendall(f"AUTH {PASSWORD}\r\n".encode())
            client.recv(100)
            with subprocess.Popen(command, env=ENVIRONMENT, stdout=subprocess.DEVNULL) as twin:
                while twin.poll() is None:
                    sent = time.monotonic()
                    client.sendall(b"EXISTS user:1\r\n")
                    client.recv(100)
                    longest = max(longest, time.monotonic() - sent)
                    time.sleep(0.001)
        seconds, found = time.monotonic() - start, "unmeasured" not in Path(folder, "twin.lua").read_text()
        print(f"{server}, 1,000,000 keys and {big_keys} big ones: {seconds:.1f} s, {'all' if found else 'not all'} memory found,")
        print(f"  the longest request of another client took {longest * 1000:.1f} ms", flush=True)


if __name__ == "__main__":
    results = [compare(case) for case in CASES]
    for name in SERVERS:
        time_measurement(name, 0)
        time_measurement(name, 2)
    sys.exit(0 if all(results) else 1)
