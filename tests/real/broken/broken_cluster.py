"""A real cluster on loopback that can be broken in many ways. Each node has an IP of its own, and all use one port."""

import signal
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

SLOTS = 16384
TIMEOUT_S = 1.0
KEYS = [
    "bar",
    "c",
    "foo",
]  # in slots 5061, 7365 and 12182: one for each of three primaries
BUS_OFFSET = 10000
HIDDEN_BUS_OFFSET = 10500  # behind a relay


def wait_until(what: str, condition: Callable[[], bool], seconds: float = 30) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"this did not happen: {what}")
        time.sleep(0.1)


class Node:
    def __init__(self, cluster: "Cluster", number: int) -> None:
        self.cluster = cluster
        self.ip = f"127.0.{cluster.network}.{number}"
        self.folder = cluster.folder / str(number)
        self.folder.mkdir()
        self.directives: list[str] = []
        self.process: subprocess.Popen[bytes] | None = None
        self.is_frozen = False

    @property
    def address(self) -> str:
        return f"{self.ip}:{self.cluster.port}"

    @property
    def answers(self) -> bool:
        return self.process is not None and not self.is_frozen

    def call(self, *words: object) -> str:
        """The reply if it is no array; an error begins with a minus."""
        texts = [str(word).encode() for word in words]
        request = b"*%d\r\n" % len(texts) + b"".join(
            b"$%d\r\n%s\r\n" % (len(text), text) for text in texts
        )
        try:
            with socket.create_connection(
                (self.ip, self.cluster.port), timeout=10
            ) as connection:
                connection.sendall(request)
                with connection.makefile("rb") as stream:
                    line = stream.readline().decode().rstrip()
                    if line.startswith("$") and line != "$-1":
                        return stream.read(int(line[1:])).decode()
                    return line if line.startswith("-") else line[1:]
        except ConnectionError as error:
            return f"-{error}"

    def must(self, *words: object) -> None:
        reply = self.call(*words)
        if reply.startswith("-"):
            raise RuntimeError(f"{self.address}: {words}: {reply}")

    def id(self) -> str:
        return self.call("CLUSTER", "MYID")

    def line_of(self, node_id: str) -> str:
        return next(
            (
                line
                for line in self.call("CLUSTER", "NODES").splitlines()
                if line.startswith(node_id)
            ),
            "",
        )

    def start(self) -> None:
        port = self.cluster.port
        lines = [
            f"bind {self.ip}",
            f"bind-source-addr {self.ip}",
            f"port {port}",
            "protected-mode no",
            "logfile log",
        ]
        lines += [
            "cluster-enabled yes",
            f"cluster-node-timeout {TIMEOUT_S * 1000:.0f}",
            'save ""',
        ]
        lines += [
            "repl-diskless-sync-delay 0",
            "repl-ping-replica-period 1",
            "cluster-allow-replica-migration no",
        ]
        if self.cluster.has_relays:
            lines += [
                f"cluster-port {port + HIDDEN_BUS_OFFSET}",
                f"cluster-announce-bus-port {port + BUS_OFFSET}",
            ]
        (self.folder / "server.conf").write_text(
            "\n".join([*lines, *self.directives, ""])
        )
        self.process = subprocess.Popen(
            [self.cluster.program, "server.conf"], cwd=self.folder
        )
        wait_until(f"{self.address} starts", lambda: self.call("PING") == "PONG")

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
        self.process, self.is_frozen = None, False

    def freeze(self) -> None:
        assert self.process
        self.process.send_signal(signal.SIGSTOP)
        self.is_frozen = True

    def bring_back(self) -> None:
        if self.process:
            self.process.send_signal(signal.SIGCONT)
            self.is_frozen = False
        else:
            self.start()


class Relay:
    """Forwards the bus connections to one node, and closes those that the cluster blocks."""

    def __init__(self, cluster: "Cluster", ip: str) -> None:
        self.cluster, self.ip = cluster, ip
        self.listener = socket.create_server((ip, cluster.port + BUS_OFFSET))
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with suppress(OSError):
            while True:
                near, (source, _) = self.listener.accept()
                threading.Thread(
                    target=self.serve, args=(near, source), daemon=True
                ).start()

    def serve(self, near: socket.socket, source: str) -> None:
        with near, suppress(OSError):
            if (source, self.ip) in self.cluster.blocked:
                return
            target = (self.ip, self.cluster.port + HIDDEN_BUS_OFFSET)
            with socket.create_connection(target, source_address=(source, 0)) as far:
                back = threading.Thread(
                    target=self.copy, args=(far, near, source), daemon=True
                )
                back.start()
                self.copy(near, far, source)
                back.join()

    def copy(self, reader: socket.socket, writer: socket.socket, source: str) -> None:
        with suppress(OSError):
            while (data := reader.recv(65536)) and (
                source,
                self.ip,
            ) not in self.cluster.blocked:
                writer.sendall(data)
        with suppress(OSError):
            writer.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


class Cluster:
    """Its nodes have the addresses 127.0.NETWORK.x. `close` ends them."""

    def __init__(self, program: str, folder: Path, network: int, port: int) -> None:
        self.program, self.folder, self.network, self.port = (
            program,
            folder,
            network,
            port,
        )
        self.nodes: list[Node] = []
        self.relays: list[Relay] = []
        self.has_relays = False
        self.blocked: set[tuple[str, str]] = (
            set()
        )  # the first IP cannot connect to the bus port of the second

    def close(self) -> None:
        for node in self.nodes:
            node.kill()
        for relay in self.relays:
            relay.close()

    def add(self) -> Node:
        node = Node(self, len(self.nodes) + 1)
        self.nodes.append(node)
        if self.has_relays:
            self.relays.append(Relay(self, node.ip))
        node.start()
        return node

    def form(self, replicas: int = 3, relays: bool = False) -> list[Node]:
        """Three primaries, then one replica for each of the first `replicas`."""
        self.has_relays = relays
        nodes = [self.add() for _ in range(3 + replicas)]
        for i, node in enumerate(nodes):
            node.must("CLUSTER", "SET-CONFIG-EPOCH", i + 1)
            if i < 3:
                node.must(
                    "CLUSTER", "ADDSLOTSRANGE", SLOTS * i // 3, SLOTS * (i + 1) // 3 - 1
                )
        for i, node in enumerate(nodes):
            for other in nodes[:i]:
                node.must("CLUSTER", "MEET", other.ip, self.port)
        self.await_all(
            "the nodes meet",
            nodes,
            lambda text: text.count(" connected") == len(nodes) and "hands" not in text,
        )
        for replica, primary in zip(nodes[3:], nodes, strict=False):
            replica.must("CLUSTER", "REPLICATE", primary.id())
        self.await_all(
            "the roles spread",
            nodes,
            lambda text: text.count("slave") == replicas and "fail" not in text,
        )
        wait_until("the cluster serves", self.serves)
        wait_until(
            "the replicas synchronize",
            lambda: all(node.call("DBSIZE") == "1" for node in nodes),
        )
        return nodes

    def await_all(
        self, what: str, nodes: list[Node], condition: Callable[[str], bool]
    ) -> None:
        wait_until(
            what,
            lambda: all(condition(node.call("CLUSTER", "NODES")) for node in nodes),
        )

    def block(self, sources: list[Node], targets: list[Node]) -> None:
        self.blocked |= {
            (source.ip, target.ip) for source in sources for target in targets
        }

    def answering(self) -> list[Node]:
        return [node for node in self.nodes if node.answers]

    def find(self, address: str) -> Node | None:
        return next(
            (node for node in self.answering() if node.address == address), None
        )

    def writes(self, node: Node | None, key: str) -> bool:
        for _ in range(3):
            reply = node.call("SET", key, 1) if node else "-"
            if not reply.startswith("-MOVED"):
                return reply == "OK"
            node = self.find(reply.split()[2])
        return False

    def members(self) -> list[Node]:
        """The nodes that answer, without those that are alone."""
        return [
            node
            for node in self.answering()
            if node.call("CLUSTER", "NODES").count("\n") > 1
        ]

    def serves(self) -> bool:
        """Writes to all three shards succeed from every member."""
        members = self.members()
        return bool(members) and all(
            self.writes(node, key) for node in members for key in KEYS
        )
