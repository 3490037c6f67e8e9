#!/usr/bin/env python3
"""Load with faults on `slotscope serve`. Its memory must not grow, and it must end with status 0.

Usage: tests/real/gateway/soak.py BUILD [SECONDS [REQUESTS_PER_SECOND]]. `make soak` runs it.
"""

import os
import random
import sys
import tempfile
import threading
import time
from binascii import crc_hqx
from collections import Counter
from contextlib import suppress
from pathlib import Path

sys.dont_write_bytecode = True
from served import Connection, Served, request, serve  # noqa: E402

WRITERS = 4
PIPELINE = 10
KEYS = 500
TIMEOUT = 0.3
SAMPLES = 40
# The first quarter is the warm-up. After it, one step is a new peak of buffers; growth in each quarter is a leak.
STEP_MAX_KB = 16384
STEADY_MAX_KB = 1024
SCENARIO = """
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "1s", conf = [[
repl-diskless-sync-delay 0
repl-backlog-size 256kb
client-output-buffer-limit pubsub 512kb 0 0
]] }
local function network(make) return function(n) local fault = make(n) wait "1s" fault:heal() end end
local faults = {
  function(n) n:kill() wait "2s" n:restart() end,
  function(n) n:power_off() wait "2s" n:restart() end,
  function(n) n:freeze() wait "1s" n:thaw() end,
  function(n) drop_reply { from = n, count = 3 } wait "500ms" drop_reply { from = n, count = 0 } end,
  network(isolate),
  network(function(n) return firewall(n, { port = "client" }) end),
  network(function(n) return cut(real_clients "shop", n) end),
  network(function(n) return link(real_clients(), n, { latency = "20ms", loss = "2%" }) end),
}
local round = 0
while now() + "4s" < duration(setting("seconds", 600) .. "s") do
  wait "1s"
  faults[round % #faults + 1](find("n" .. math.random(6)))
  round = round + 1
end
"""


class Writer(threading.Thread):
    """A cluster client that sends pipelines at a fixed rate, and reconnects often."""

    def __init__(self, number: int, ports: list[int], rate: float, stop: threading.Event) -> None:
        super().__init__(daemon=True)
        self.random, self.program = random.Random(number), "shop" if number % 2 else "mail"
        self.ports, self.pause, self.stop = ports, PIPELINE / rate, stop
        self.owners: dict[int, int] = {}
        self.connections: dict[int, Connection] = {}
        self.counts: Counter[str] = Counter()

    def disconnect(self, port: int) -> None:
        if port in self.connections:
            self.connections.pop(port).close()

    def exchange(self, port: int, key: bytes) -> list[str]:
        if port not in self.connections:
            self.connections[port] = Connection(port, TIMEOUT)
            self.counts["connections"] += 1
            self.connections[port].call("CLIENT", "SETNAME", self.program)
        pair = request("SET", key, self.random.randbytes(200)) + request("GET", key)
        self.connections[port].socket.sendall(pair * (PIPELINE // 2))
        return [self.connections[port].read() for _ in range(PIPELINE)]

    def send_pipeline(self) -> None:
        key = b"key:%d" % self.random.randrange(KEYS)
        slot = crc_hqx(key, 0) % 16384
        port = self.owners.pop(slot, 0) or self.random.choice(self.ports)
        try:
            first = self.exchange(port, key)[0]
        except OSError:
            self.counts["failed pipelines"] += 1
            self.disconnect(port)
            return
        self.owners[slot] = int(first.rpartition(":")[2]) if first.startswith("-MOVED") else port
        self.counts["served" if first == "+OK" else "refused"] += PIPELINE
        if self.random.random() < 0.3:
            self.disconnect(port)

    def run(self) -> None:
        while not self.stop.wait(self.pause):
            self.send_pipeline()


def overflow_subscribers(ports: list[int], stop: threading.Event) -> None:
    """Again and again, a client that reads nothing until its node closes it."""
    chance = random.Random(0)
    while not stop.wait(1):
        port = chance.choice(ports)
        with suppress(OSError):
            sleeper, probe = Connection(port, TIMEOUT), Connection(port, TIMEOUT)
            sleeper.call("SUBSCRIBE", "news")
            for _ in range(120):
                sleeper.socket.sendall(request("PING", b"x" * 50000))
                probe.call("PING")  # megabytes piled up at a frozen node would be a peak that hides a leak
                time.sleep(0.005)


def sample_memory(served: Served, seconds: float) -> list[int]:
    samples: list[int] = []
    while len(samples) < SAMPLES:
        time.sleep(seconds / SAMPLES)
        if served.process.poll() is not None:
            raise SystemExit("slotscope serve has ended early")
        samples.append(served.resident_kb())
    return samples


def main(build: str, seconds: str = "600", rate: str = "2000") -> None:
    # Freed memory in the quarantine of AddressSanitizer would look like growth until it has reached 256 MB.
    os.environ["ASAN_OPTIONS"] = "quarantine_size_mb=16:detect_leaks=1:" + os.environ.get("ASAN_OPTIONS", "")
    stop = threading.Event()
    program, options = Path(build, "slotscope"), ["--set", f"seconds={seconds}"]
    with tempfile.TemporaryDirectory() as folder, serve(program, Path(folder), SCENARIO, *options) as served:
        writers = [Writer(number, served.ports, float(rate) / WRITERS, stop) for number in range(WRITERS)]
        threads = [*writers, threading.Thread(target=overflow_subscribers, args=(served.ports, stop), daemon=True)]
        for thread in threads:
            thread.start()
        samples = sample_memory(served, float(seconds))
        all_alive = all(thread.is_alive() for thread in threads)
        stop.set()
        for thread in threads:
            thread.join()
    counts = sum((writer.counts for writer in writers), Counter[str]())
    quarters = [max(samples[start : start + SAMPLES // 4]) for start in range(0, SAMPLES, SAMPLES // 4)]
    print(", ".join(f"{count} {what}" for what, count in sorted(counts.items())))
    print("largest resident memory in each quarter:", ", ".join(f"{size} kB" for size in quarters))
    if not all_alive or counts["served"] < counts["refused"] / 4 or not counts["failed pipelines"]:
        raise SystemExit("the load or the faults did not run as intended")
    steps = [quarters[2] - quarters[1], quarters[3] - quarters[2]]
    if min(steps) > STEADY_MAX_KB or max(steps) > STEP_MAX_KB:
        raise SystemExit(f"memory has grown by {quarters[3] - quarters[1]} kB")


if __name__ == "__main__":
    main(*sys.argv[1:])
