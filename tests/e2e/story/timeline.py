"""Rebuilds from a JSON trace what each node knew at each time, the network faults, and the result of each request."""

import json
import re
from binascii import crc_hqx
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable
from functools import cache, lru_cache
from itertools import pairwise
from math import inf
from operator import itemgetter
from typing import Any, NamedTuple, ParamSpec, TypeVar, cast

from generate import Scenario
from runs import Simulator

SLOTS = 16384
PAUSED, LOADING, BLOCKED, NOREPLICAS, MISCONF, DATA_ON_DISK = 3, 4, 16, 32, 128, 2048  # the flags of SERVER_CONDITION
# A migration writes these records for each slot. They count as a change only if the next change is over SETTLED seconds later.
PER_SLOT = {"PEER_SLOTS", "SLOT_OPENED", "SLOT_CLOSED", "OPERATION_MOVED", "CALL_REPLIED", "CLIENT_MAP", "REDIRECTED"}
SETTLED = 0.005
Record = dict[str, Any]
P = ParamSpec("P")
T = TypeVar("T")


def slot_of(key: str) -> int:
    return crc_hqx(key.encode(), 0) % SLOTS


@cache
def bits_of(ranges: str | None) -> int:
    """Converts a text such as "0-2,5" to a bit set."""
    return sum((2 << int(last or first)) - (1 << int(first)) for first, last in re.findall(r"(\d+)(?:-(\d+))?", ranges or ""))


class Peer(NamedTuple):
    flags: str = ""
    slots: int = 0  # a bit set
    primary: str | None = None


UNKNOWN = Peer()


class Node(NamedTuple):
    """The state of a host. One that is down has the table with which it stopped."""

    table: dict[str, Peer]
    identity: str = ""  # the name of the host, with a suffix after a wipe
    status: str = "down"
    state: str = "fail"
    link: str = "none"
    condition: int = 0
    open_slots: dict[int, str] = {}  # the peer of each

    @property
    def own(self) -> Peer:
        return self.sees(self.identity)

    def sees(self, name: str) -> Peer:
        return self.table.get(name, UNKNOWN)

    def after(self, record: Record) -> "Node":
        match record["type"]:
            case "PROCESS_STARTED":
                return Node({}, record["node"], "running")
            case "PROCESS_EXITED" | "PROCESS_FROZEN" | "PROCESS_THAWED" as kind:
                return self._replace(status={"PROCESS_EXITED": "down", "PROCESS_FROZEN": "frozen"}.get(kind, "running"))
            case "SELF_STATE":
                return self._replace(state=record["state"])
            case "SELF_REPL":
                return self._replace(link=record["link"])
            case "SERVER_CONDITION":
                return self._replace(condition=record["flags"])
            case "PEER_ADDED" | "PEER_FLAGS" | "PEER_SLOTS" | "PEER_PRIMARY":
                old = self.sees(record["peer"])
                slots = bits_of(record["slots"]) if "slots" in record else old.slots
                peer = Peer(record.get("flags", old.flags), slots, record.get("primary", old.primary))
                return self._replace(table={**self.table, record["peer"]: peer})
            case "PEER_REMOVED":
                return self._replace(table={name: peer for name, peer in self.table.items() if name != record["peer"]})
            case "SLOT_OPENED":
                return self._replace(open_slots={**self.open_slots, record["slot"]: record["peer"]})
            case "SLOT_CLOSED":
                return self._replace(open_slots={slot: peer for slot, peer in self.open_slots.items() if slot != record["slot"]})
        return self


class Rule(NamedTuple):
    kind: str  # "cut", "link", or the port of a firewall: "bus" or "client"
    begin: float
    end: float
    senders: set[str]
    receivers: set[str]
    record: Record

    def joins(self, a: str, b: str) -> bool:
        return (a in self.senders and b in self.receivers) or (b in self.senders and a in self.receivers)


class Request(NamedTuple):
    begin: float
    end: float
    client: str
    key: str
    access: str  # "read" or "write"
    server: str | None  # the node that has served it

    @property
    def writer(self) -> str | None:
        return self.server if self.access == "write" else None


def remembered(function: Callable[P, T]) -> Callable[P, T]:
    """Caches a function of a run, a node and a time. All causes ask the same few questions about one moment."""
    return cast(Callable[P, T], lru_cache(maxsize=4096)(function))


class Timeline:
    def __init__(self, simulator: Simulator, scenario: Scenario) -> None:
        self.simulator, self.scenario, self.end = simulator, scenario, scenario.end
        self.records: dict[str, list[Record]] = defaultdict(list)
        self.history: dict[str, list[tuple[float, Node]]] = defaultdict(lambda: [(-inf, Node({}))])
        self.requests: list[Request] = []
        self.hosts: list[str] = []  # in the order of their numbers in the trace
        self.maps: dict[str, list[tuple[float, dict[str, int]]]] = defaultdict(lambda: [(-inf, {})])  # the slot maps of each client
        for record in json.loads("[" + simulator.records(scenario).replace("\n", ",") + "]"):
            self.take(record)
        self.requests.sort(key=lambda request: request.begin)
        self.zones: dict[str, str] = {record["name"]: record["zone"] for record in self.records["HOST_ADDED"]}
        self.nodes = list(self.zones)
        self.rules = [self.rule_of(record) for record in self.records["NET_RULE_ADDED"] + self.records["FIREWALL_ADDED"]]
        self.changes = self.find_changes()
        primaries = (each for each in self.records["PEER_PRIMARY"] if each["peer"].partition("#")[0] == each["host"] and each["primary"])
        self.replications = {(each["host"], each["primary"].partition("#")[0]) for each in primaries}
        self.outages = self.find_outages(1)
        self.keys: dict[str, set[str]] = defaultdict(set)  # at the end, in memory or on disk
        for node, *keys in self.probed("keys"):
            self.keys[node].update(set(keys) - self.written_by_probe(node))

    def take(self, record: Record) -> None:
        time = record["time"] = record["time"] / 1e9
        if access := {"WRITE_ENDED": "write", "READ_ENDED": "read"}.get(record["type"]):
            server = record["to"] if record["end"].startswith(("acknowledged", "a value", "nothing there")) else None
            self.requests.append(Request(time - int(record["took"]) / 1e9, time, record["host"], record["key"], access, server))
        elif time < self.end or record["type"] == "SAY":
            self.records[record["type"]].append(record)
            history = self.history[record["host"]]
            if (node := history[-1][1].after(record)) is not history[-1][1]:
                history.append((time, node))
            if record["type"] in ("HOST_ADDED", "CLIENT_ADDED"):
                self.hosts.append(record["name"])
            if record["type"] == "CLIENT_MAP":
                self.take_map(record)

    def take_map(self, record: Record) -> None:
        owners = self.maps[record["host"]][-1][1]
        for ranges, host in re.findall(r"([\d-]+)=(\S*)", record["slots"]):
            owner = self.hosts[int(host)] if host.isdigit() else ""
            owners = {node: slots & ~bits_of(ranges) for node, slots in owners.items()} | {owner: owners.get(owner, 0) | bits_of(ranges)}
        self.maps[record["host"]].append((record["time"], owners))

    def find_changes(self) -> list[float]:
        rare = {record["time"] for kind, records in self.records.items() if kind not in PER_SLOT for record in records}
        times = sorted({record["time"] for records in self.records.values() for record in records})
        return [time for time, later in pairwise([*times, inf]) if time in rare or later > time + SETTLED]

    def moments(self, begin: float, end: float) -> list[float]:
        """Returns the ends of a period, and the changes in it."""
        return [begin, *self.changes[bisect_right(self.changes, begin) : bisect_left(self.changes, end)], end]

    def rule_of(self, record: Record) -> Rule:
        kind = ("bus" if record["bus"] else "client") if "bus" in record else "cut" if record["cut"] else "link"
        ends = [each["time"] for each in self.find("NET_RULE_REMOVED", rule=record["rule"])]
        senders, receivers = ({host for i, host in enumerate(self.hosts) if bits_of(record[side]) >> i & 1} for side in ("from", "to"))
        return Rule(kind, record["time"], min(ends, default=inf), senders, receivers, record)

    def is_affected(self, request: Request) -> bool:
        return min(request.end, self.end) - request.begin >= 1 or (not request.server and request.end < self.end)

    def find_outages(self, gap: float) -> list[tuple[float, float]]:
        """Returns the periods in which affected requests are less than `gap` seconds apart."""
        outages: list[tuple[float, float]] = []
        for request in filter(self.is_affected, self.requests):
            begin, end = outages.pop() if outages and request.begin < outages[-1][1] + gap else (request.begin, 0)
            outages.append((begin, min(max(end, request.end), self.end)))
        return outages

    def written_by_probe(self, node: str) -> set[str]:
        """Returns keys that a frozen primary cannot have had, because their requests began after its freeze.

        The probe must thaw it, and it then executes the abandoned attempts that still wait in its sockets.
        """
        state = self.at(node, self.end)
        if state.status != "frozen" or not state.own.slots:
            return set()
        frozen = self.last("PROCESS_FROZEN", self.end, host=node)["time"]
        return {request.key for request in self.requests if request.begin > frozen}

    def probed(self, tag: str) -> list[list[str]]:
        return [record["text"].split()[1:-1] for record in self.records["SAY"] if record["text"].startswith(f"@{tag} ")]

    def find(self, kind: str, begin: float = 0, end: float = inf, **fields: object) -> list[Record]:
        records, time = self.records[kind], itemgetter("time")
        during = records[bisect_left(records, begin, key=time) : bisect_right(records, end, key=time)]
        return [record for record in during if fields.items() <= record.items()]

    def last(self, kind: str, time: float, **fields: object) -> Record:
        """Returns the last such record up to a time, or an empty one."""
        return (self.find(kind, 0, time, **fields) or [{}])[-1]

    @remembered
    def at(self, node: str, time: float) -> Node:
        history = self.history[node]
        return history[bisect_right(history, time, key=itemgetter(0)) - 1][1]

    def has_rule(self, a: str, b: str, time: float, *kinds: str) -> bool:
        return any(rule.kind in kinds and rule.begin <= time < rule.end and rule.joins(a, b) for rule in self.rules)

    @remembered
    def responds(self, node: str, time: float) -> bool:
        state = self.at(node, time)
        return state.status == "running" and not state.condition & BLOCKED

    def reaches(self, a: str, b: str, time: float) -> bool:
        return self.responds(a, time) and self.responds(b, time) and not self.has_rule(a, b, time, "cut")

    @remembered
    def replicas(self, primary: str, time: float) -> list[str]:
        return [node for node in self.nodes if self.at(node, time).own.primary == primary]

    def shard(self, node: str) -> set[str]:
        """Returns the node, and all that are connected with it by replication at any time of the run."""
        members = {node}
        while joined := {each for pair in self.replications if members.intersection(pair) for each in pair} - members:
            members |= joined
        return members

    @remembered
    def voters(self, node: str, time: float) -> list[str]:
        """Returns the owners of slots in the table of a node."""
        return [name for name, peer in self.at(node, time).table.items() if peer.slots]

    def reaches_majority(self, node: str, time: float) -> bool:
        return node in self.majority(time)

    @remembered
    def majority(self, time: float) -> set[str]:
        """Returns the nodes that reach most of the primaries in their tables."""

        def count(node: str) -> int:
            return sum(1 if self.reaches(node, voter, time) and self.at(voter, time).own.slots else -1 for voter in self.voters(node, time))

        return {node for node in self.nodes if count(node) > 0}

    def mapped_to(self, node: str, time: float, client: str) -> int:
        """Returns the slots that the map of a client assigns to a node."""
        maps = self.maps[client]
        return maps[bisect_right(maps, time, key=itemgetter(0)) - 1][1].get(node, 0)

    def replaced_by(self, node: str, begin: float, end: float) -> list[str | None]:
        """Returns the primaries that a node has replaced in a period."""
        return [self.at(node, won["time"] - 1e-9).own.primary for won in self.find("ELECTION_WON", begin, end, host=node)]
