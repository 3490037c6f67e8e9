"""Rebuilds from a JSON trace what each node knew at each time, the network faults, and the result of each request."""

import json
import re
from binascii import crc_hqx
from bisect import bisect_right
from collections import defaultdict
from functools import cache
from math import inf
from typing import Any, NamedTuple

from generate import Scenario
from runs import Simulator

SLOTS = 16384
PAUSED, LOADING, BLOCKED, NOREPLICAS, MISCONF, DATA_ON_DISK = 3, 4, 16, 32, 128, 2048  # the flags of SERVER_CONDITION
Record = dict[str, Any]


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


class Node(NamedTuple):
    """The state of a host. One that is down has the table with which it stopped."""

    table: dict[str, Peer]
    identity: str = ""  # the name of the host, with a suffix after a wipe
    status: str = "down"
    state: str = "fail"
    link: str = "none"
    condition: int = 0

    @property
    def own(self) -> Peer:
        return self.sees(self.identity)

    def sees(self, name: str) -> Peer:
        return self.table.get(name, Peer())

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
    writer: str | None  # the node that has acknowledged it


class Timeline:
    def __init__(self, simulator: Simulator, scenario: Scenario) -> None:
        self.simulator, self.scenario, self.end = simulator, scenario, scenario.end
        self.records: dict[str, list[Record]] = defaultdict(list)
        self.history: dict[str, list[tuple[float, Node]]] = defaultdict(lambda: [(-inf, Node({}))])
        self.requests: list[Request] = []
        for record in json.loads("[" + simulator.records(scenario).replace("\n", ",") + "]"):
            self.take(record)
        self.requests.sort(key=lambda request: request.begin)
        self.zones: dict[str, str] = {record["name"]: record["zone"] for record in self.records["HOST_ADDED"]}
        self.nodes = list(self.zones)
        self.hosts = self.nodes + scenario.clients
        self.rules = [self.rule_of(record) for record in self.records["NET_RULE_ADDED"] + self.records["FIREWALL_ADDED"]]
        self.changes = sorted({record["time"] for records in self.records.values() for record in records})
        self.outages = self.find_outages(1)
        self.keys: dict[str, set[str]] = defaultdict(set)  # at the end, in memory or on disk
        for node, *keys in self.probed("keys"):
            self.keys[node].update(set(keys) - self.written_by_probe(node))

    def take(self, record: Record) -> None:
        time = record["time"] = record["time"] / 1e9
        if record["type"] == "WRITE_ENDED":
            writer = record["to"] if record["end"].startswith("acknowledged") else None
            self.requests.append(Request(time - int(record["took"]) / 1e9, time, record["host"], record["key"], writer))
        elif time < self.end or record["type"] == "SAY":
            self.records[record["type"]].append(record)
            history = self.history[record["host"]]
            history.append((time, history[-1][1].after(record)))

    def rule_of(self, record: Record) -> Rule:
        kind = ("bus" if record["bus"] else "client") if "bus" in record else "cut" if record["cut"] else "link"
        ends = [each["time"] for each in self.find("NET_RULE_REMOVED", rule=record["rule"])]
        senders, receivers = ({host for i, host in enumerate(self.hosts) if bits_of(record[side]) >> i & 1} for side in ("from", "to"))
        return Rule(kind, record["time"], min(ends, default=inf), senders, receivers, record)

    def is_affected(self, request: Request) -> bool:
        return min(request.end, self.end) - request.begin >= 1 or (not request.writer and request.end < self.end)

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
        return [record for record in self.records[kind] if begin <= record["time"] <= end and fields.items() <= record.items()]

    def last(self, kind: str, time: float, **fields: object) -> Record:
        """Returns the last such record up to a time, or an empty one."""
        return (self.find(kind, 0, time, **fields) or [{}])[-1]

    def at(self, node: str, time: float) -> Node:
        history = self.history[node]
        return history[bisect_right(history, time, key=lambda entry: entry[0]) - 1][1]

    def has_rule(self, a: str, b: str, time: float, *kinds: str) -> bool:
        return any(rule.kind in kinds and rule.begin <= time < rule.end and rule.joins(a, b) for rule in self.rules)

    def responds(self, node: str, time: float) -> bool:
        state = self.at(node, time)
        return state.status == "running" and not state.condition & BLOCKED

    def reaches(self, a: str, b: str, time: float) -> bool:
        return self.responds(a, time) and self.responds(b, time) and not self.has_rule(a, b, time, "cut")

    def replicas(self, primary: str, time: float) -> list[str]:
        return [node for node in self.nodes if self.at(node, time).own.primary == primary]

    def voters(self, node: str, time: float) -> list[str]:
        """Returns the owners of slots in the table of a node."""
        return [name for name, peer in self.at(node, time).table.items() if peer.slots]

    def reaches_majority(self, node: str, time: float) -> bool:
        voters = self.voters(node, time)
        return 2 * sum(self.reaches(node, voter, time) and self.at(voter, time).own.slots > 0 for voter in voters) > len(voters)

    def mapped_to(self, node: str, time: float, client: str) -> int:
        """Returns the slots that the map of a client assigns to a node."""
        slots = 0
        for record in self.find("CLIENT_MAP", 0, time, host=client):
            for entry in record["slots"].replace(",", " ").split():
                ranges, _, host = entry.partition("=")
                slots = slots | bits_of(ranges) if host == str(self.nodes.index(node)) else slots & ~bits_of(ranges)
        return slots

    def replaced_by(self, node: str, begin: float, end: float) -> list[str | None]:
        """Returns the primaries that a node has replaced in a period."""
        return [self.at(node, won["time"] - 1e-9).own.primary for won in self.find("ELECTION_WON", begin, end, host=node)]
