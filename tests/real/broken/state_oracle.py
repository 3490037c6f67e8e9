"""Compares every copy of every key before and after a repair. What the faults have destroyed is missing from both."""

from collections import defaultdict
from dataclasses import dataclass

from state_client import Client, slot_of
from state_cluster import Member, View

UNKNOWN = -1  # the version of a value that no client has written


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

    def describe(self, key: str) -> str:
        copies = ", ".join(f"v{version} on {self.labels[node]}" for node, version in self.copies[key].items())
        read = self.reads.get(key)
        return f"{copies or 'no copy'}; a client gets {'an error' if read is None else f'v{read}' if read else 'nil'}"


@dataclass(frozen=True)
class Violation:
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
    if read and read < max([before.reads.get(key, 0), *destroyed]):
        return "made older"
    # A copy on a node that is down does not make up for the running ones: it is replaced when that node synchronizes.
    if after.newest(key) < before.newest(key) or after.newest_running(key) < before.newest_running(key):
        return "lost"
    return "stranded" if claims_success and is_stranded(key, before, after) else ""


def judge(before: Census, after: Census, claims_success: bool) -> list[Violation]:
    """One violation for each kind of harm, with its first key as an example."""
    harmed = defaultdict(list)
    for key in before.copies:
        if kind := harm_to(key, before, after, claims_success):
            harmed[kind].append(key)
    return [
        Violation(
            kind,
            f"{len(keys)} keys, such as {keys[0]!a} in slot {slot_of(keys[0])}. "
            f"Before: {before.describe(keys[0])}. After: {after.describe(keys[0])}.",
        )
        for kind, keys in harmed.items()
    ]
