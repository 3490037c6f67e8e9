"""The cluster of a generated state, on real servers or behind `slotscope serve`. Both suffer the same faults."""

import json
import re
import socket
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import lru_cache
from io import BufferedReader
from pathlib import Path

from broken_cluster import CLUSTER_DIRECTIVES, SLOTS, Cluster, Node, Setup, encode, read_reply, wait_until

sys.path.append(str(Path(__file__).resolve().parent.parent / "gateway"))

from served import Connection, serve

POLL_S = 0.3
QUIET_S = 0.5  # without a change, if none is expected
STUCK_S = 5.5  # without a change, although one is expected; a failed election is repeated after 4 s
SETTLE_LIMIT_S = 90
TIMES = re.compile(r" \d+ \d+ (?=\d+ \w*connected)")
# Only SAVE writes a snapshot, so a node without one restarts empty.
DIRECTIVES = ["repl-diskless-sync yes", "repl-diskless-load swapdb", "appendfsync no"]


@dataclass(frozen=True)
class Layout:
    profiles: tuple[str, ...]  # by shard
    replicas: tuple[int, ...]  # by shard
    has_aof: bool
    needs_full_coverage: bool


@dataclass(frozen=True)
class Row:
    """A line of CLUSTER NODES, without its times."""

    id: str
    address: str
    flags: frozenset[str]
    primary: str
    ranges: tuple[range, ...]
    open_slots: frozenset[tuple[int, str, str]]  # the slot, ">" for migrating or "<" for importing, and the other node

    @staticmethod
    @lru_cache(maxsize=10000)
    def parse(line: str) -> "Row":
        words = line.split()
        bounds = [word.split("-") for word in words[8:] if word[0].isdigit()]
        ranges = tuple(range(int(each[0]), int(each[-1]) + 1) for each in bounds)
        marks = frozenset((int(slot), arrow, peer) for slot, arrow, peer in re.findall(r"\[(\d+)-([<>])-(\w+)\]", line))
        return Row(words[0], words[1].split("@")[0], frozenset(words[2].split(",")), words[3], ranges, marks)

    @property
    def is_suspected(self) -> bool:
        return bool(self.flags & {"fail", "fail?"})

    def owns(self, slot: int) -> bool:
        return any(slot in each for each in self.ranges)


@dataclass(frozen=True)
class View:
    """What one node reports."""

    rows: frozenset[Row]
    is_ok: bool
    is_linked: bool  # to its primary

    @property
    def myself(self) -> Row:
        return next(row for row in self.rows if "myself" in row.flags)

    @property
    def slot_map(self) -> frozenset[tuple[str, tuple[range, ...]]]:
        return frozenset((row.id, row.ranges) for row in self.rows if row.ranges)

    def owner(self, slot: int) -> str:
        """Its address, if the slot has one."""
        return next((row.address for row in self.rows if row.ranges and row.owns(slot)), "")


class Member(Node):
    """A real server. It keeps its connection, because polling would otherwise cost more than the servers."""

    cluster: "StateCluster"

    def __init__(self, cluster: "StateCluster", number: int, shard: int) -> None:
        super().__init__(cluster, number)
        self.name, self.shard, self.node_id = f"n{number}", shard, ""
        self.connection: tuple[socket.socket, BufferedReader] | None = None
        self.snapshot: dict[str, str] = {}
        self.offline_digests: dict[str, str] = {}
        self.is_locked_out = False  # by a wrong masterauth

    @property
    def label(self) -> str:
        return self.name if self.answers else f"the frozen {self.name}" if self.is_frozen else f"the disk of the dead {self.name}"

    def disconnect(self) -> None:
        if self.connection:
            self.connection[1].close()
            self.connection[0].close()
        self.connection = None

    def pipeline(self, requests: Sequence[Sequence[object]]) -> list[list[str]]:
        for _ in range(2):
            try:
                if not self.connection:
                    opened = socket.create_connection((self.ip, self.port), timeout=30)
                    self.connection = opened, opened.makefile("rb")
                self.connection[0].sendall(b"".join(map(encode, requests)))
                return [read_reply(self.connection[1]) for _ in requests]
            except ConnectionError:
                self.disconnect()
        return [["-IOERR no connection"] for _ in requests]

    def view(self) -> View:
        nodes, state, role = self.pipeline([["CLUSTER", "NODES"], ["CLUSTER", "INFO"], ["ROLE"]])
        if nodes[0].startswith("-LOADING"):
            time.sleep(POLL_S)
            return self.view()
        if nodes[0].startswith("-"):
            raise RuntimeError(f"{self.name} should be running: {nodes[0]}")
        lines = TIMES.sub(" 0 0 ", nodes[0]).splitlines()  # so that the cache of rows applies
        return View(frozenset(map(Row.parse, lines)), "cluster_state:ok" in state[0], "connected" in role)

    def digests(self) -> dict[str, str]:
        """Of all keys in its memory, or on its disk if it is dead. DEBUG ignores redirections, and sees the keys that Redis 8.6 hides."""
        keys = self.cluster.keys
        if not self.answers:
            return {key: digest for key, digest in self.offline_digests.items() if key in keys}
        digests = self.pipeline([["DEBUG", "DIGEST-VALUE", *keys]])[0]
        if len(digests) != len(keys):
            raise RuntimeError(f"{self.name} should be running: {digests[:1]}")
        return {key: digest for key, digest in zip(keys, digests, strict=True) if int(digest, 16)}

    def save(self) -> None:
        self.must("SAVE")
        self.snapshot = self.digests()

    def set_password(self, password: str) -> None:
        """The primaries have none, so they reject a replica that sends one."""
        self.must("CONFIG", "SET", "masterauth", password)
        self.is_locked_out = bool(password)

    def crash(self) -> None:
        self.offline_digests = self.digests() if self.cluster.layout.has_aof else self.snapshot
        self.is_locked_out = False
        self.disconnect()
        self.kill()

    def crash_after(self, requests: Sequence[Sequence[object]]) -> None:
        """Executes the requests, and crashes before its event loop can send a message to another node."""
        self.offline_digests = self.digests() if self.cluster.layout.has_aof else self.snapshot
        self.execute_unheard([*requests, ["CLUSTER", "SAVECONFIG"]])
        self.disconnect()

    def execute_unheard(self, requests: Sequence[Sequence[object]]) -> None:
        assert self.connection
        self.connection[0].sendall(b"".join(map(encode, [*requests, ["DEBUG", "SLEEP", 30]])))
        time.sleep(POLL_S)
        self.kill()

    def suspend(self) -> None:
        self.offline_digests = self.digests()
        self.freeze()


class ServedMember(Member):
    """A virtual node."""

    is_dead = False

    @property
    def answers(self) -> bool:
        return not self.is_dead and not self.is_frozen

    def inject(self, verb: str) -> None:
        assert self.cluster.control
        if (reply := self.cluster.control.call("SLOTSCOPE", verb, self.name)) != "+OK":
            raise RuntimeError(f"SLOTSCOPE {verb} {self.name}: {reply}")

    def kill(self) -> None:
        self.inject("KILL")
        self.is_dead, self.is_frozen = True, False

    def execute_unheard(self, requests: Sequence[Sequence[object]]) -> None:
        assert self.cluster.control
        self.inject("CUT")
        self.pipeline(requests)
        self.inject("POWEROFF")
        self.is_dead = True
        self.cluster.control.call("SLOTSCOPE", "HEAL")

    def freeze(self) -> None:
        self.inject("FREEZE")
        self.is_frozen = True

    def bring_back(self) -> None:
        self.inject("THAW" if self.is_frozen else "RESTART")
        self.is_dead = self.is_frozen = False
        wait_until(f"{self.name} starts", lambda: self.call("PING") == "PONG")


class StateCluster(Cluster):
    def __init__(self, layout: Layout, program: str, folder: Path, network: int, port: int) -> None:
        super().__init__(program, folder, network, port, Setup())
        self.layout = layout
        self.all: list[Member] = []
        self.keys: list[str] = []  # all that clients have tried to write
        self.control: Connection | None = None
        self.settings = [
            *DIRECTIVES,
            f"appendonly {'yes' if layout.has_aof else 'no'}",
            f"cluster-require-full-coverage {'yes' if layout.needs_full_coverage else 'no'}",
        ]

    def create(self, kind: type[Member]) -> None:
        """The primaries come first."""
        shards = range(len(self.layout.replicas))
        order = [*shards, *(shard for shard in shards for _ in range(self.layout.replicas[shard]))]
        self.all = [kind(self, number, shard) for number, shard in enumerate(order, 1)]
        self.nodes = [*self.all]

    def form_shards(self) -> None:
        count = len(self.layout.replicas)
        for node in self.all:
            node.node_id = node.id()
        self.join(self.all[:count], {node: self.all[node.shard] for node in self.all[count:]})
        if not all(view.is_ok for view in self.settle().values()):
            raise RuntimeError("the new cluster does not serve")

    def running(self) -> list[Member]:
        return [node for node in self.all if node.answers]

    def at(self, address: str) -> Member | None:
        return next((node for node in self.running() if node.address == address), None)

    def views(self) -> dict[Member, View]:
        return {node: node.view() for node in self.running()}

    def prevailing_view(self) -> View:
        """The one from which a client takes its slot map."""
        views = self.views().values()
        votes = Counter(view.slot_map for view in views)
        return max(views, key=lambda view: (view.is_ok, votes[view.slot_map]))

    def expects_change(self, views: dict[Member, View]) -> bool:
        """Whether failure detection, an election or a synchronization is still to come."""
        running = {node.node_id: view for node, view in views.items()}
        for node, view in views.items():
            owners = [row for row in view.rows if row.ranges]
            down = [row for row in owners if row.id not in running]
            has_majority = 2 * len(down) < len(owners)
            is_covered = sum(len(each) for row in owners for each in row.ranges) == SLOTS
            primary = view.myself.primary
            if (
                any(row.is_suspected == (row.id in running) or "handshake" in row.flags for row in view.rows)
                or any(row.id in running and row.primary != running[row.id].myself.primary for row in view.rows)
                or (has_majority and any("fail" not in row.flags or row.id == primary for row in down))
                or (primary in running and not view.is_linked and not node.is_locked_out)
                or (is_covered and not down and not view.is_ok)
            ):
                return True
        return False

    def settle(self) -> dict[Member, View]:
        """Waits until the cluster changes no more by itself."""
        views, start = self.views(), time.monotonic()
        changed = start
        while time.monotonic() - changed < (STUCK_S if self.expects_change(views) else QUIET_S):
            if time.monotonic() - start > SETTLE_LIMIT_S:
                raise TimeoutError("the cluster does not settle")
            time.sleep(POLL_S)
            if (now := self.views()) != views:
                views, changed = now, time.monotonic()
        self.await_replication()
        return views

    def await_replication(self) -> None:
        def is_current(node: Member) -> bool:
            role = node.pipeline([["ROLE"]])[0]
            primary = self.at(f"{role[1]}:{role[2]}") if role[0] == "slave" and role[3] == "connected" else None
            if primary is None:
                return True
            sent = primary.pipeline([["ROLE"]])[0]
            return sent[0] != "master" or int(node.pipeline([["ROLE"]])[0][-1]) >= int(sent[1])

        wait_until("the replicas have all writes", lambda: all(map(is_current, self.running())))


@contextmanager
def real_cluster(layout: Layout, servers: dict[str, str], folder: Path, network: int, port: int) -> Iterator[StateCluster]:
    """`servers` has the program of each profile."""
    cluster = StateCluster(layout, servers[layout.profiles[0]], folder, network, port)
    cluster.directives += cluster.settings
    cluster.create(Member)
    with ExitStack() as stack:
        stack.callback(cluster.close)
        for node in cluster.all:
            stack.callback(node.disconnect)
            node.program = servers[layout.profiles[node.shard]]
            node.start()
        cluster.form_shards()
        yield cluster


@contextmanager
def served_cluster(layout: Layout, slotscope: str, folder: Path) -> Iterator[StateCluster]:
    cluster = StateCluster(layout, slotscope, folder, 0, 0)
    cluster.create(ServedMember)
    conf = "\n".join([*CLUSTER_DIRECTIVES, *cluster.settings])
    lines = [f'node {{ name = "{node.name}", profile = "{layout.profiles[node.shard]}", conf = [[{conf}]] }}' for node in cluster.all]
    with ExitStack() as stack:
        stack.enter_context(serve(Path(slotscope), folder, "\n".join(lines)))
        control = Connection(int(json.loads((folder / "ready.json").read_text())["control"].rpartition(":")[2]))
        stack.callback(control.close)
        cluster.control = control
        for node in cluster.all:
            stack.callback(node.disconnect)
            node.ip, node.port = "127.0.0.1", int(control.call("SLOTSCOPE", "NODES", node.name).split()[1])
        cluster.form_shards()
        yield cluster
