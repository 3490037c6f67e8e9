"""Compares every copy of every key before and after a repair. What the faults have destroyed is missing from both."""

import re
from collections import defaultdict
from dataclasses import dataclass

from state_client import Client, slot_of
from state_cluster import Member, View

UNKNOWN = -1  # the version of a value that no client has written
# The kinds of harm that a question about one slot can name. All others change what a client reads.
COPY_LOST, DELETION_UNDONE = "hidden copy lost", "deletion undone"
CHANGE_LOST = "acknowledged change lost"


@dataclass
class Census:
    copies: dict[str, dict[Member, int]]  # the version that each node has of a key
    reads: dict[str, int]  # as from Client.read
    views: dict[Member, View]  # of the running nodes
    labels: dict[Member, str]

    @staticmethod
    def take(client: Client) -> "Census":
        cluster = client.cluster
        copies: dict[str, dict[Member, int]] = {key: {} for key in client.keys}
        for node in cluster.all:
            for key, digest in node.digests().items():
                copies[key][node] = client.versions.get((key, digest), UNKNOWN)
        return Census(copies, client.read(), cluster.views(), {node: node.label for node in cluster.all})

    def newest(self, key: str) -> int:
        return max(self.copies[key].values(), default=0)

    def newest_running(self, key: str) -> int:
        return max((version for node, version in self.copies[key].items() if node in self.views), default=0)

    def open_at(self, slot: int) -> set[Member]:
        return {node for node, view in self.views.items() if any(mark[0] == slot for mark in view.myself.open_slots)}

    def at_owner(self, key: str) -> int:
        slot = slot_of(key)
        return max((self.copies[key].get(node, 0) for node, view in self.views.items() if view.myself.owns(slot)), default=0)

    def served_slots(self) -> int:
        serving = [view.myself.ranges for view in self.views.values() if view.is_ok]
        return len({slot for ranges in serving for each in ranges for slot in each})

    def shards_of(self, slot: int, nodes: list[Member]) -> set[int]:
        """The shards that own the slot, take part in its migration, or have keys of it."""
        ids = {row.id for view in self.views.values() for row in view.rows if row.owns(slot)}
        ids |= {peer for view in self.views.values() for number, _, peer in view.myself.open_slots if number == slot}
        holders = {node for key, copies in self.copies.items() if slot_of(key) == slot for node in copies}
        return {node.shard for node in nodes if node.node_id in ids or node in holders | self.open_at(slot)}

    def describe(self, key: str) -> str:
        copies = ", ".join(f"v{version} on {self.labels[node]}" for node, version in self.copies[key].items())
        read = self.reads.get(key)
        return f"{copies or 'no copy'}; a client gets {'an error' if read is None else f'v{read}' if read else 'nil'}"


@dataclass(frozen=True)
class Violation:
    kind: str
    text: str


@dataclass(frozen=True)
class Harm:
    key: str
    kind: str
    text: str


def is_slot_changed(slot: int, before: Census, after: Census) -> bool:
    """Whether the slot was moved, assigned or closed. A promotion assigns the slots of its shard."""
    nodes = before.views.keys() & after.views.keys()
    has_new_owner = any(after.views[node].owner(slot) not in ("", before.views[node].owner(slot)) for node in nodes)
    return has_new_owner or bool(before.open_at(slot) - after.open_at(slot))


def is_stranded(key: str, before: Census, after: Census) -> bool:
    slot, read = slot_of(key), after.reads.get(key)
    if before.reads.get(key) and not read:
        return True
    newest = after.newest_running(key)
    if (read or 0) >= newest or not is_slot_changed(slot, before, after):
        return False
    # After a partial repair, the cluster can still be down or the slot still open. The next repair is then responsible for the key.
    is_waiting = read is None and after.at_owner(key) == newest
    is_open = any(after.copies[key].get(node) == newest or after.views[node].myself.owns(slot) for node in after.open_at(slot))
    return not is_waiting and not is_open


def harm_to(key: str, before: Census, after: Census, claims_success: bool) -> str:
    read = after.reads.get(key, 0)
    destroyed = [version for node, version in before.copies[key].items() if after.copies[key].get(node, 0) < version]
    if UNKNOWN in after.copies[key].values():
        return "altered"
    if read and read < before.reads.get(key, 0):
        return "made older"
    # A copy on a node that is down does not make up for the running ones: it is replaced when that node synchronizes.
    is_lost = after.newest(key) < before.newest(key) or after.newest_running(key) < before.newest_running(key)
    if is_lost or (read and read < max(destroyed, default=0)):
        return COPY_LOST if after.newest_running(key) >= max(1, before.reads.get(key, 0)) else "lost"
    return "stranded" if claims_success and is_stranded(key, before, after) else ""


def find_harm(before: Census, after: Census, claims_success: bool) -> list[Harm]:
    kinds = {key: harm_to(key, before, after, claims_success) for key in before.copies}
    return [Harm(key, kind, f"Before: {before.describe(key)}. After: {after.describe(key)}.") for key, kind in kinds.items() if kind]


def excuses(risk: str, harm: Harm, before: Census, after: Census) -> bool:
    """Whether a line of an accepted question names this harm: its slot and its kind, or a node of a shard that had the key."""
    slot, nodes = slot_of(harm.key), list(before.labels)
    if named := re.search(r"\bslot (\d+)", risk):
        kinds = {COPY_LOST, DELETION_UNDONE} if "readable again" in risk else {COPY_LOST} if "copies on" in risk else {"lost", "stranded"}
        return int(named[1]) == slot and harm.kind in kinds
    if "has timed out" in risk or ("evict" in risk and harm.kind == DELETION_UNDONE):
        return False
    shards = {node.shard for node in nodes if re.search(rf"\b({re.escape(node.address)}\b|{node.node_id[:8]})", risk)}
    return bool(shards & (before.shards_of(slot, nodes) | after.shards_of(slot, nodes)))


def judge(harm: list[Harm], accepted: list[str], before: Census, after: Census) -> list[Violation]:
    """One violation for each kind of harm that no accepted risk names, with its first key as an example."""
    harmed = defaultdict(list)
    for each in harm:
        if not any(excuses(risk, each, before, after) for risk in accepted):
            harmed[each.kind].append(each)
    violations = [
        Violation(kind, f"{len(found)} times, such as {found[0].key!a} in slot {slot_of(found[0].key)}. {found[0].text}")
        for kind, found in harmed.items()
    ]
    if after.served_slots() < before.served_slots():
        violations.append(Violation("outage", f"{before.served_slots()} slots were served before, and {after.served_slots()} after"))
    for key in (key for key in before.copies if key.endswith("}big")):
        primaries = [node for node in after.copies[key] if node in after.views and "master" in after.views[node].myself.flags]
        if {node.shard for node in primaries} - {node.shard for node in before.copies[key]}:
            violations.append(Violation("big key moved", after.describe(key)))
    return violations
