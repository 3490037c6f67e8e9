"""A real cluster on loopback that can be broken in many ways. Each node has an IP of its own, and all use one port."""

import re
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from io import BufferedReader
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import bus_directives

SLOTS = 16384
TIMEOUT_S = 1.0
KEYS = [
    "bar",
    "c",
    "foo",
]  # in slots 5061, 7365 and 12182: one for each of three primaries
BUS_OFFSET = 10000
HIDDEN_BUS_OFFSET = 10500  # behind a relay
CROWDED_SLOT = 5061  # of {bar}; it has more keys than one MIGRATE moves
RELAYED_CLUSTERS = threading.Semaphore(2)  # more would delay the heartbeats beyond the node timeout
PASSWORD = "s3 \"c'r\\et$(x)!"
# Keys are Latin-1, so that each character is one byte.
BINARY_PARTS = ["\0", "\n", "\r\n", " ", '"', "'", "\\", '","', "\xff\xfe", "\xc3\xa9", "1) ", "%s", "$(x)", "*"]
CLUSTER_DIRECTIVES = [
    "cluster-enabled yes",
    f"cluster-node-timeout {TIMEOUT_S * 1000:.0f}",
    'save ""',
    "repl-diskless-sync-delay 0",
    "repl-ping-replica-period 1",
    "cluster-allow-replica-migration no",
]


@dataclass(frozen=True)
class Setup:
    password: str = ""
    user: str = ""  # an ACL user, instead of the default one
    has_tls: bool = False
    has_binary_keys: bool = False


def read_reply(stream: BufferedReader) -> list[str]:
    """The elements of a reply, flattened. An error begins with a minus."""
    line = stream.readline().decode("latin-1").rstrip()
    if not line:
        raise ConnectionError("the connection was closed")
    if line.startswith("*"):
        return [element for _ in range(int(line[1:])) for element in read_reply(stream)]
    if line.startswith("$") and line != "$-1":
        return [stream.read(int(line[1:]) + 2)[:-2].decode("latin-1")]
    return [line if line.startswith("-") else line[1:]]


def encode(words: Sequence[object]) -> bytes:
    texts = [str(word).encode("latin-1") for word in words]
    return b"*%d\r\n" % len(texts) + b"".join(b"$%d\r\n%s\r\n" % (len(text), text) for text in texts)


def quoted(text: str) -> str:
    return '"' + re.sub(r'["\\]', r"\\\g<0>", text) + '"'


def wait_until(what: str, condition: Callable[[], bool], seconds: float = 30) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"this did not happen: {what}")
        time.sleep(0.1)


class Node:
    def __init__(self, cluster: "Cluster", number: int) -> None:
        self.cluster = cluster
        self.ip, self.port = f"127.0.{cluster.network}.{number}", cluster.port
        self.program = cluster.program
        self.folder = cluster.folder / str(number)
        self.folder.mkdir()
        self.directives: list[str] = []
        self.process: subprocess.Popen[bytes] | None = None
        self.is_frozen = False
        self.kept: set[str] = set()  # the keys that it holds while it is frozen, or on its disk

    @property
    def address(self) -> str:
        return f"{self.ip}:{self.port}"

    @property
    def answers(self) -> bool:
        return self.process is not None and not self.is_frozen

    def pipeline(self, requests: Sequence[Sequence[object]]) -> list[list[str]]:
        setup = self.cluster.setup
        preamble: list[Sequence[object]] = [["AUTH", setup.user or "default", setup.password], ["SELECT", self.cluster.database]]
        try:
            connection = socket.create_connection((self.ip, self.cluster.port), timeout=20)
            if self.cluster.tls:
                connection = self.cluster.tls.wrap_socket(connection)
            with connection, connection.makefile("rb") as stream:
                connection.sendall(b"".join(map(encode, [*preamble, *requests])))
                return [read_reply(stream) for _ in [*preamble, *requests]][len(preamble) :]
        except (ConnectionError, ssl.SSLError) as error:
            return [[f"-{error}"] for _ in requests]

    def call(self, *words: object) -> str:
        return "\n".join(self.pipeline([words])[0])

    def held_keys(self) -> set[str]:
        """KEYS and COUNTKEYSINSLOT of Redis 8.6 omit the slots that the node does not own."""
        if not self.answers or not self.cluster.data:
            return self.kept
        digests = self.pipeline([["DEBUG", "DIGEST-VALUE", *self.cluster.data]])[0]
        if digests and digests[0].startswith("-"):
            raise RuntimeError(f"{self.address}: {digests[0]}")
        return {key for key, digest in zip(self.cluster.data, digests, strict=True) if int(digest, 16)}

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
            "protected-mode no",
            "logfile log",
            *CLUSTER_DIRECTIVES,
            *bus_directives(self.program),
        ]
        if self.cluster.has_relays:
            lines += [
                f"cluster-port {port + HIDDEN_BUS_OFFSET}",
                f"cluster-announce-bus-port {port + BUS_OFFSET}",
            ]
        (self.folder / "server.conf").write_text(
            "\n".join([*lines, *self.cluster.directives, *self.directives, ""])
        )
        self.process = subprocess.Popen(
            [self.program, "server.conf"], cwd=self.folder
        )
        wait_until(f"{self.address} starts", lambda: self.call("PING") == "PONG")

    def kill(self) -> None:
        self.kept = self.held_keys() if "appendonly yes" in self.cluster.directives else set()
        if self.process:
            self.process.kill()
            self.process.wait()
        self.process, self.is_frozen = None, False

    def freeze(self) -> None:
        assert self.process
        self.kept = self.held_keys()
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

    def __init__(self, program: str, folder: Path, network: int, port: int, setup: Setup) -> None:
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
        self.setup = setup
        self.data: dict[str, str] = {}  # what clients have written
        self.database = 0
        self.directives = [f"port {port}", "user denied on nopass -@all", "enable-debug-command yes"]
        self.cli_options: list[str] = []
        self.tls: ssl.SSLContext | None = None
        if setup.password:
            self.require_password()
        if setup.has_tls:
            self.require_tls()

    def require_password(self) -> None:
        user, password = self.setup.user, self.setup.password
        self.directives.append(f"masterauth {quoted(password)}")
        if user:
            self.directives += ["user default off", f"user {user} on >{password} ~* &* +@all", f"masteruser {user}"]
            self.cli_options += ["--user", user]
        else:
            self.directives.append(f"requirepass {quoted(password)}")

    def require_tls(self) -> None:
        pem = str(self.folder / "key and certificate.pem")
        request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout -"
        Path(pem).write_bytes(subprocess.run(request.split(), check=True, capture_output=True).stdout)
        self.directives += ["port 0", f"tls-port {self.port}", "tls-cluster yes", "tls-replication yes"]
        self.directives += [f"tls-{kind}-file {quoted(pem)}" for kind in ("cert", "key", "ca-cert")]
        self.cli_options += ["--tls", "--cacert", pem, "--cert", pem, "--key", pem]
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.check_hostname = False
        self.tls.load_verify_locations(pem)
        self.tls.load_cert_chain(pem)

    def close(self) -> None:
        self.directives = []  # so that `kill` reads no keys
        for node in self.nodes:
            node.kill()
        for relay in self.relays:
            relay.close()
        if self.has_relays:
            RELAYED_CLUSTERS.release()

    def add(self) -> Node:
        node = Node(self, len(self.nodes) + 1)
        self.nodes.append(node)
        if self.has_relays:
            self.relays.append(Relay(self, node.ip))
        node.start()
        return node

    def form(self, replicas: int = 3, relays: bool = False) -> list[Node]:
        """Three primaries, then the replicas, which are dealt to them in turn."""
        self.has_relays = relays and RELAYED_CLUSTERS.acquire()
        nodes = [self.add() for _ in range(3 + replicas)]
        self.join(nodes[:3], {replica: nodes[i % 3] for i, replica in enumerate(nodes[3:])})
        wait_until("the cluster serves", self.serves)
        wait_until(
            "the replicas synchronize",
            lambda: all(node.call("DBSIZE") == "1" for node in nodes),
        )
        self.fill(nodes[:3])
        return nodes

    def join(self, primaries: Sequence[Node], replicas: Mapping[Node, Node]) -> None:
        """The primaries share the slots equally. `replicas` gives the primary of each replica."""
        nodes, count = [*primaries, *replicas], len(primaries)
        for i, node in enumerate(nodes):
            node.must("CLUSTER", "SET-CONFIG-EPOCH", i + 1)
            if i < count:
                node.must(
                    "CLUSTER", "ADDSLOTSRANGE", SLOTS * i // count, SLOTS * (i + 1) // count - 1
                )
        for i, node in enumerate(nodes):
            for other in nodes[:i]:
                node.must("CLUSTER", "MEET", other.ip, other.port)
        self.await_all(
            "the nodes meet",
            nodes,
            lambda text: text.count(" connected") == len(nodes) and "hands" not in text,
        )
        for replica, primary in replicas.items():
            replica.must("CLUSTER", "REPLICATE", primary.id())
        self.await_all(
            "the roles spread",
            nodes,
            lambda text: text.count("slave") == len(replicas) and ",fail" not in text,
        )

    def fill(self, primaries: list[Node]) -> None:
        """Each primary accepts the keys of its own slots."""
        parts = BINARY_PARTS if self.setup.has_binary_keys else [""]
        keys = [f"key:{i}" for i in range(300)] + [f"{{bar}}{i}" for i in range(130)]
        self.data = {key + parts[i % len(parts)]: f"value {i}" for i, key in enumerate(keys)}
        for primary in primaries:
            primary.pipeline([["SET", *item] for item in self.data.items()])
        self.await_replication()

    def await_replication(self) -> None:
        def is_current(node: Node) -> bool:
            role = node.pipeline([["ROLE"]])[0]
            primary = self.find(f"{role[1]}:{role[2]}") if role[0] == "slave" else None
            return primary is None or node.held_keys() == primary.held_keys()

        wait_until("the replicas have the keys", lambda: all(map(is_current, self.answering())))

    def held_keys(self) -> set[str]:
        return set().union(*(node.held_keys() for node in self.nodes))

    def served_keys(self) -> set[str]:
        """Those that an owner returns with their last value."""
        requests = [["GET", key] for key in self.data]
        return {
            key
            for node in self.members()
            for (key, value), reply in zip(self.data.items(), node.pipeline(requests), strict=True)
            if reply == [value]
        }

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
