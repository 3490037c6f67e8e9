#!/usr/bin/env python3
"""SLOTSCOPE on real sockets: the order of replies, transactions, passwords, HTTP, the control port, and recording.

    serve_control.py BUILD

What each verb does is tested in virtual time, in tests/unit/gateway/test_control.c.
"""

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
PATIENCE = 60  # seconds; only a failing test waits that long
CLUSTER = 'local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "1s" }\n'
TWO = 'for _ = 1, 2 do node { conf = "cluster-enabled no\\n%s" } end\n'
NOAUTH = "-NOAUTH Authentication required."


def encode(line: str) -> bytes:
    words = [word.encode() for word in line.split()]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)


class Connection:
    """An error is a text that begins with "-", a verbatim text one with "=", and a push a list that begins with ">"."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.stream = self.socket.makefile("rb")

    def send(self, *lines: str) -> None:
        self.socket.sendall(b"".join(map(encode, lines)))

    def read(self) -> Any:
        try:
            line = self.stream.readline().decode()
        except ConnectionResetError:
            return "closed"
        kind, rest = line[:1], line[1:-2]
        if not line:
            return "closed"
        if kind == "_" or rest == "-1":
            return None
        if kind in "$=":
            return kind.strip("$") + self.stream.read(int(rest) + 2)[:-2].decode()
        if kind in "*>%":
            items = [self.read() for _ in range(int(rest) * (2 if kind == "%" else 1))]
            return [">", *items] if kind == ">" else items
        return int(rest) if kind == ":" else kind.strip("+") + rest

    def pipeline(self, *lines: str) -> list[Any]:
        self.send(*lines)
        return [self.read() for _ in lines]

    def __call__(self, line: str) -> Any:
        return self.pipeline(line)[0]


class Served:
    def __init__(self, control: int) -> None:
        self.control = control
        self.ports: list[int] = []

    def node(self, number: int) -> Connection:
        return Connection(self.ports[number - 1])

    def order(self, verb: str) -> Any:
        return Connection(self.control)("SLOTSCOPE " + verb)

    def states(self) -> list[str]:
        return [line.split()[2] for line in self.order("NODES")]


@contextmanager
def serve(scenario: str, *options: str, password: str = "") -> Iterator[Served]:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "test.lua").write_text(scenario)
        ready = Path(folder, "ready.json")
        command = [PROGRAM, "serve", "test.lua", "--port", "0", "--control-port", "0", "--ready-file", str(ready)]
        process = subprocess.Popen([*command, *options], cwd=folder, stdout=subprocess.DEVNULL)
        with process, ExitStack() as stack:
            stack.callback(process.terminate)
            until(lambda: ready.exists() or process.poll() is not None)
            served = Served(int(json.loads(ready.read_text())["control"].rpartition(":")[2]))
            lines = Connection(served.control).pipeline(f"AUTH default {password or 'any'}", "SLOTSCOPE NODES")[1]
            served.ports = [int(line.split()[1]) for line in lines]
            yield served
        same(process.returncode, 0)


def until(condition: Callable[[], bool]) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end, "the condition does not become true"
        time.sleep(0.005)


def same(got: object, wanted: object) -> None:
    assert got == wanted, f"got {got!r}, expected {wanted!r}"


def begins(got: str, prefix: str) -> None:
    same(got[: len(prefix)], prefix)


def replies_keep_their_order() -> None:
    with serve(TWO % "") as served:
        client, other = served.node(1), served.node(1)
        lines = [line for _ in range(300) for line in ("INCR n", "SLOTSCOPE PID 7")]
        same(client.pipeline(*lines), [reply for n in range(1, 301) for reply in (n, "OK")])

        client.send("BLPOP jobs 0", "SLOTSCOPE FREEZE n2", "PING")
        until(lambda: "blocked_clients:1" in other("INFO clients"))
        same(served.states(), ["running", "running"])
        other("RPUSH jobs one")
        same([client.read() for _ in range(3)], [["jobs", "one"], "OK", "PONG"])
        same(served.states(), ["running", "frozen"])

        client.send("SLOTSCOPE WAIT HEALED", "GET n")
        begins(other("SLOTSCOPE WAIT HEALED 10ms"), "-ERR not healed after 10 ms: n2 is frozen")
        same(other("SLOTSCOPE THAW n2"), "OK")
        same([client.read(), client.read()], ["OK", "300"])

        with served.node(1).socket as leaving:
            leaving.sendall(encode("BLPOP jobs 0") + encode("SLOTSCOPE KILL n2"))
            until(lambda: "blocked_clients:1" in other("INFO clients"))
            leaving.shutdown(socket.SHUT_WR)
            until(lambda: "blocked_clients:0" in other("INFO clients"))
        same(served.states(), ["running", "running"])

        client.send("CLIENT REPLY SKIP", "SLOTSCOPE SAY unanswered")
        same(client("PING"), "PONG")
        client.send("GET n", "SLOTSCOPE SAY last")
        client.socket.shutdown(socket.SHUT_WR)
        same([client.read() for _ in range(3)], ["300", "OK", "closed"])
        same(other.pipeline("GET n", "SLOTSCOPE KILL n1", "SLOTSCOPE RESTART n1"), ["300", "OK", "OK"])


def pushes_and_transactions() -> None:
    with serve(TWO % "") as served:
        client, listener = served.node(1), served.node(1)
        same(listener.pipeline("SUBSCRIBE news", "SLOTSCOPE SAY x"), [["subscribe", "news", 1], "OK"])
        same(client.pipeline("MULTI", "SLOTSCOPE FREEZE n2", "DISCARD"), ["OK", "QUEUED", "OK"])
        same(client.pipeline("WATCH a", "SET a 1", "MULTI", "SLOTSCOPE FREEZE n2", "EXEC")[3:], ["QUEUED", None])
        begins(client.pipeline("MULTI", "SLOTSCOPE FREEZE n2", "NONSENSE", "EXEC")[3], "-EXECABORT")
        same(served.states(), ["running", "running"])

        client.pipeline("HELLO 3", "SUBSCRIBE own")
        begins(client("SLOTSCOPE LOG n1"), "=txt:")
        queued = ["SLOTSCOPE FREEZE n2", "INCR a", "SLOTSCOPE NODES FROZEN", "SLOTSCOPE THAW n2", "GET a"]
        same(client.pipeline("MULTI", *queued), ["OK"] + ["QUEUED"] * 5)
        served.node(1)("PUBLISH own hello")
        same(client.pipeline("EXEC"), [[">", "message", "own", "hello"]])
        same(client.read(), ["OK", 2, [f"n2 {served.ports[1]} frozen"], "OK", "2"])
        same(client.pipeline("MULTI", "GET a", "EXEC"), ["OK", "QUEUED", ["2"]])


def a_frozen_node_obeys() -> None:
    with serve(TWO % "requirepass secret", password="secret") as served:
        waiting = served.node(1)
        same(waiting.pipeline("AUTH secret", "SLOTSCOPE FREEZE n1"), ["OK", "OK"])
        same(waiting.pipeline("SET a 1", "SLOTSCOPE SAY x", "GET a", "SLOTSCOPE THAW n1"), ["OK", "OK", "1", "OK"])

        same(waiting("SLOTSCOPE FREEZE n1"), "OK")
        same(waiting.pipeline(*["GET a"] * 1000, "SLOTSCOPE THAW n1"), ["1"] * 1000 + ["OK"])

        same(waiting("SLOTSCOPE FREEZE n1"), "OK")
        fresh = served.node(1)
        same(fresh("SLOTSCOPE THAW n1"), NOAUTH)
        begins(fresh("AUTH wrong"), "-WRONGPASS")
        same(fresh("SLOTSCOPE THAW n1"), NOAUTH)
        same([fresh("AUTH secret"), fresh("SLOTSCOPE THAW n1"), fresh("GET a")], ["OK", "OK", "1"])

        same(waiting("SLOTSCOPE FREEZE n1"), "OK")
        same(served.node(1).pipeline("HELLO 3 AUTH default secret", "SLOTSCOPE THAW n1")[1], "OK")


def users_need_permission() -> None:
    with serve(TWO % "requirepass secret", password="secret") as served:
        admin = served.node(1)
        users = ["app on >pw ~* +@all -@admin", "tester on >pw +slotscope", "viewer on >pw +slotscope|nodes"]
        same(admin.pipeline("AUTH secret", *(f"ACL SETUSER {user}" for user in users)), ["OK"] * 4)
        assert any(line.endswith("-@all +slotscope") for line in admin("ACL LIST"))
        for port in (served.ports[0], served.control):
            same(Connection(port)("SLOTSCOPE KILL n2"), NOAUTH)
            same(Connection(port).pipeline("AUTH wrong", "SLOTSCOPE KILL n2")[1], NOAUTH)
            begins(Connection(port).pipeline("AUTH app pw", "SLOTSCOPE KILL n2")[1], "-NOPERM")
            same(Connection(port).pipeline("AUTH tester pw", "SLOTSCOPE SAY x"), ["OK", "OK"])
            _, nodes, refusal = Connection(port).pipeline("AUTH viewer pw", "SLOTSCOPE NODES n2", "SLOTSCOPE KILL n2")
            same(nodes, [f"n2 {served.ports[1]} running"])
            begins(refusal, "-NOPERM")
        begins(served.node(1).pipeline("AUTH app pw", "MULTI", "SET a 1", "SLOTSCOPE SAY x", "EXEC")[4], "-EXECABORT")
        same(admin.pipeline("GET a", "RESET", "SLOTSCOPE KILL n2"), [None, "RESET", NOAUTH])


def the_control_port_outlives_the_nodes() -> None:
    with serve(TWO % "") as served:
        control = Connection(served.control)
        pids = [int(served.node(n)("INFO server").split("process_id:")[1].split()[0]) for n in (1, 2)]
        assert len(set(pids)) == 2 and min(pids) > 1 << 22, pids  # beyond the largest PID of Linux and macOS
        same(control.pipeline("CLIENT SETINFO lib-name x", "PING", "SLOTSCOPE KILL ALL"), ["OK", "PONG", "OK"])
        begins(control("GET a"), "-ERR unknown command 'GET': this is the control port")
        same(control.pipeline("SLOTSCOPE RESTART DEAD", "SLOTSCOPE WAIT HEALED"), ["OK", "OK"])

        same(served.node(1).pipeline("CONFIG SET requirepass late", "SHUTDOWN NOSAVE"), ["OK", "closed"])
        same(control.pipeline("AUTH default guess", "SLOTSCOPE RESTART n1")[1], NOAUTH)
        same(control.pipeline("AUTH late", "SLOTSCOPE RESTART n1"), ["OK", "OK"])


def http_is_never_obeyed() -> None:
    with serve(TWO % "") as served:
        same(served.order("FREEZE n1"), "OK")
        for head in ("POST / HTTP/1.1\r\nHost: x", "PUT / HTTP/1.1\r\nHost: x", "GET / HTTP/1.0"):
            for port in (*served.ports, served.control):
                page = Connection(port)
                page.socket.sendall(head.encode() + b"\r\n\r\nSLOTSCOPE KILL n2\r\n")
                page.socket.shutdown(socket.SHUT_WR)
                while port != served.ports[0] and page.read() != "closed":
                    pass
        same(served.order("THAW n1"), "OK")
        same(served.node(1)("PING"), "PONG")
        same(served.states(), ["running", "running"])


def faults_are_recorded() -> None:
    with tempfile.TemporaryDirectory() as folder:
        trace = os.path.join(folder, "run.trace")
        with serve(CLUSTER, "--record", trace) as served:
            client = served.node(1)
            same(served.order("LOSEREPLY PRIMARY OF b"), "OK")
            same([client("PING"), client("INCR b"), served.node(1)("GET b")], ["PONG", "closed", "1"])
            same(served.order("LATENCY n1 100ms"), "OK")
            start = time.monotonic()
            same(served.node(1).pipeline("GET b", "SLOTSCOPE HEAL"), ["1", "OK"])
            assert time.monotonic() - start >= 0.09
            for verb in ("RESHARD b TO n2", "WAIT HEALED", "FAILOVER n3", "POWEROFF REPLICA OF n1", "POWERON DEAD"):
                same(served.order(verb), "OK")
            same(served.node(2)("GET b"), "1")
        subprocess.run([PROGRAM, "run", trace], check=True, stdout=subprocess.DEVNULL)
        script = subprocess.run([PROGRAM, "run", trace, "--lua"], check=True, capture_output=True, text=True).stdout
        for call in ("drop_reply", "link(", ":move_slot(3300", ":failover()", ":power_off()", ":restart()"):
            assert call in script, f"{call} is missing in:\n{script}"
        Path(folder, "again.lua").write_text(script)
        subprocess.run([PROGRAM, "run", "again.lua"], cwd=folder, check=True, stdout=subprocess.DEVNULL)


def a_slow_script_blocks_only_its_node() -> None:
    """The second script is slower than real time. `serve` also checks that SIGTERM ends the process."""
    for script in ("local s = '' while true do s = s .. '0123456789' end",
                   "local t = {} for i = 1, 1e5 do t[i] = {} end while true do collectgarbage() end"):
        with serve(TWO % "") as served:
            busy, other = served.node(1), served.node(2)
            busy.socket.sendall(f'EVAL "{script}" 0\r\n'.encode())
            for _ in range(5):
                time.sleep(0.2)
                same(served.states(), ["running", "running"])
                same(other("PING"), "PONG")


TESTS = [replies_keep_their_order, pushes_and_transactions, a_frozen_node_obeys, users_need_permission,
         the_control_port_outlives_the_nodes, http_is_never_obeyed, faults_are_recorded, a_slow_script_blocks_only_its_node]

if __name__ == "__main__":
    with ThreadPoolExecutor(3) as pool:
        for future in [pool.submit(test) for test in TESTS]:
            future.result()
    print(f"SLOTSCOPE on sockets: {len(TESTS)} tests passed")
