#!/usr/bin/env python3
"""Real sockets in the simulated network: output buffers, silence, latency and lost replies.

Usage: tests/real/gateway/network.py BUILD
"""

import ctypes
import re
import select
import socket
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
from served import Connection, Served, request, serve, wait_until  # noqa: E402

MB = 1 << 20
# The test orders each fault from the scenario, by a key on the node "desk".
SCENARIO = """
local one = node { name = "one", conf = "cluster-enabled no" }
local desk = node { name = "desk", conf = "cluster-enabled no" }
local faults = {
  power_off = function() one:power_off() end,
  restart = function() one:restart() end,
  isolate = function() isolate(one) end,
  cut_shop = function() cut(real_clients "shop", one) end,
  firewall = function() firewall(one, { port = "client" }) end,
  latency = function() link(one, nil, { latency = "50ms" }) end,
  drop_reply = function() drop_reply { from = one } end,
  heal = heal,
}
repeat
  wait "10ms"
  local order = desk:call "GET order"
  if faults[order] then faults[order]() end
  if order then desk:call "DEL order" end
until order == "finish"
"""


def check(holds: object, what: str) -> None:
    if not holds:
        raise SystemExit(f"not true: {what}")


def inject(served: Served, fault: str) -> None:
    desk = Connection(served.ports[1])
    desk.call("SET", "order", fault)
    wait_until(lambda: desk.call("EXISTS", "order") == ":0", f"the scenario has done {fault}")
    desk.close()


def is_silent(connection: Connection) -> bool:
    connection.socket.sendall(request("PING"))
    return not select.select([connection.socket], [], [], 0.1)[0]


def can_drop_syn() -> bool:
    """Only Linux has socket filters, and some kernels allow them on TCP sockets only with privileges."""
    if sys.platform != "linux":
        return False
    attach_filter, drop = 26, ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    with socket.socket() as probe:
        try:
            probe.setsockopt(socket.SOL_SOCKET, attach_filter, struct.pack("HP", 1, ctypes.addressof(drop)))
        except PermissionError:
            return False
    return True


def connect_is_silent(port: int) -> bool:
    try:
        connection = Connection(port, 0.1)
    except TimeoutError:
        return True
    return not can_drop_syn() and is_silent(connection)


def is_reset(connection: Connection) -> bool:
    try:
        connection.read()
    except ConnectionResetError:
        return True
    return False


def largest_omem(observer: Connection) -> int:
    return max(int(size) for size in re.findall(r"omem=(\d+)", observer.call("CLIENT", "LIST")))


def slow_reader(port: int) -> Connection:
    connection = Connection(port)
    connection.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 16)
    return connection


def pipeline_is_read_before_its_replies_are(served: Served) -> None:
    client, observer = slow_reader(served.ports[0]), Connection(served.ports[0])
    values = [f"{i:04}" * 2500 for i in range(1500)]
    client.socket.sendall(b"".join(request("ECHO", value) for value in values) + request("SET", "last", 1))
    wait_until(lambda: observer.call("GET", "last") == "1", "the whole pipeline is executed")
    check(largest_omem(observer) > 5 * MB, "unread replies are the output buffer")
    check([client.read() for _ in values] == values and client.read() == "+OK", "all replies come in order")
    wait_until(lambda: largest_omem(observer) == 0, "the output buffer is empty")


def pipeline_is_read_behind_a_blocked_command(served: Served) -> None:
    client, observer = Connection(served.ports[0]), Connection(served.ports[0])
    client.socket.sendall(request("BLPOP", "jobs", 0) + request("SET", "late", "x" * 10000) * 1000)
    client.close()
    wait_until(lambda: "blocked_clients:0" in observer.call("INFO", "clients"), "its end is noticed")


def subscriber_is_closed_at_its_limit(served: Served) -> None:
    sleeper, publisher = slow_reader(served.ports[0]), Connection(served.ports[0])
    publisher.call("CONFIG", "SET", "client-output-buffer-limit", "pubsub 2mb 0 0")
    publisher.call("SET", "text", "x" * (MB // 4))
    sleeper.call("SUBSCRIBE", "news")
    script = "return redis.call('PUBLISH', 'news', redis.call('GET', 'text'))"
    heard = [publisher.call("EVAL", script, 0) for _ in range(60)].count(":1")
    check(8 <= heard < 60, f"the subscriber is closed at its limit, not after {heard} messages")
    check(len(sleeper.stream.read()) < (heard - 6) * MB // 4, "its output buffer is discarded")


def partitions_reach_only_whom_they_name(served: Served) -> None:
    shop, other = Connection(served.ports[0]), Connection(served.ports[0])
    shop.call("CLIENT", "SETNAME", "shop-1")
    inject(served, "isolate")
    check(shop.call("PING") == "+PONG", "isolate leaves real clients connected")
    inject(served, "cut_shop")
    check(is_silent(shop) and other.call("PING") == "+PONG", "a cut separates the program that it names")
    inject(served, "firewall")
    check(is_silent(other) and connect_is_silent(served.ports[0]), "a firewall drops everything")
    inject(served, "heal")
    check(shop.read() == other.read() == "+PONG", "requests are retransmitted")


def latency_is_never_shorter_than_configured(served: Served) -> None:
    client = Connection(served.ports[0])
    inject(served, "latency")
    start = time.monotonic()
    client.call("PING")
    check(time.monotonic() - start >= 0.1, "a round trip takes twice the latency")
    inject(served, "heal")


def lost_reply_resets_the_connection(served: Served) -> None:
    client = Connection(served.ports[0])
    inject(served, "drop_reply")
    client.socket.sendall(request("INCR", "count"))
    check(is_reset(client), "the connection is reset")
    check(Connection(served.ports[0]).call("GET", "count") == "1", "the command was executed")


def power_failure_is_silent(served: Served) -> None:
    client = Connection(served.ports[0])
    client.call("PING")
    inject(served, "power_off")
    check(is_silent(client) and connect_is_silent(served.ports[0]), "a machine without power sends nothing")
    inject(served, "restart")
    check(is_reset(client), "the restarted machine resets the connection")


TESTS = [
    pipeline_is_read_before_its_replies_are,
    pipeline_is_read_behind_a_blocked_command,
    subscriber_is_closed_at_its_limit,
    partitions_reach_only_whom_they_name,
    latency_is_never_shorter_than_configured,
    lost_reply_resets_the_connection,
    power_failure_is_silent,
]


def main(build: str) -> None:
    program = Path(build, "slotscope").resolve()
    with tempfile.TemporaryDirectory() as folder:
        with serve(program, Path(folder), SCENARIO, "--record", "run.trace") as served:
            for test in TESTS:
                print(test.__name__, flush=True)
                test(served)
            inject(served, "finish")
        replayed = subprocess.check_output([program, "run", "run.trace"], cwd=folder, text=True)
        check("the same run" in replayed, "the recorded run replays to the same trace")


if __name__ == "__main__":
    main(sys.argv[1])
