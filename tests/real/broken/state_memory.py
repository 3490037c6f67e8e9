"""Disturbances in which the source or the target has little memory left.

A virtual node counts unsent replies as used memory, but not all the overhead of a real server. So real servers fail more often.
"""

import re
from abc import ABC, abstractmethod

from operator_shell import Outcome, PrintedRepair
from state_client import Key
from state_cluster import Member
from state_disturbed import DisturbedOperator
from state_faults import SOURCE, TARGET
from state_oracle import Violation
from state_probe import Probe, probing

LONG_NAMES, NAME_BYTES, SOURCE_ROOM = 5000, 2000, 2_000_000
VALUES, VALUE_BYTES, TARGET_ROOM = 400, 20_000, 1.03  # the last is a multiple of what the keys measure
PROBE_PAUSE_S = 0.002  # a server evicts or refuses only when a command arrives while it is over its limit


def info_field(node: Member, name: str) -> int:
    if not (found := re.search(rf"^{name}:(\d+)", node.call("INFO"), re.MULTILINE)):
        raise RuntimeError(f"the INFO of {node.name} has no {name}")
    return int(found[1])


class MemoryOperator(DisturbedOperator, ABC):
    """The variant is the policy. The added keys are too many for the census, so only their existence is checked."""

    role: int  # of the shard with the limit

    @abstractmethod
    def make_keys(self) -> list[Key]: ...

    @abstractmethod
    def room(self) -> int: ...

    def build(self) -> None:
        self.added = self.make_keys()
        self.state.client.send(self.added, lambda key: [["SET", key.name, "x" * key.padding]])
        super().build()
        if self.count_missing():
            raise RuntimeError("the new cluster has refused writes")
        self.limited = self.primary(self.role)
        self.set_limit()

    def set_limit(self) -> None:
        room = self.room()
        self.limited.disconnect()  # the buffers of a long pipeline would later turn into room
        self.state.cluster.settle()
        limit = info_field(self.limited, "used_memory") + room
        self.limited.must("CONFIG", "SET", "maxmemory-policy", self.plan.variant, "maxmemory", limit)

    def count_missing(self) -> int:
        """Sends few names at a time, so that the check itself evicts nothing."""
        batches = [self.added[start : start + 100] for start in range(0, len(self.added), 100)]
        replies = [reply for batch in batches for reply in self.state.client.send(batch, lambda key: [["EXISTS", key.name]]).values()]
        return len(self.added) - replies.count([["1"]])

    def run(self, repair: PrintedRepair, accepts_loss: bool = True) -> Outcome:
        node, violations = self.limited, self.report.violations
        probe, earlier = Probe(node, PROBE_PAUSE_S), info_field(node, "evicted_keys")
        if not self.has_taken_place:
            if earlier:
                raise RuntimeError(f"{node.name} evicts keys without a script")
            self.set_limit()  # again, because the clients of the test have taken some of the room
            self.record_disturbance(f"{node.name} has {info_field(node, 'maxmemory') - info_field(node, 'used_memory')} bytes of room")
        with probing([probe]):
            outcome = super().run(repair, accepts_loss)
            self.client.cluster.settle()
        evicted = info_field(node, "evicted_keys") - earlier
        is_named = accepts_loss and any("evict" in risk and re.search(rf"{re.escape(node.address)}\b", risk) for risk in outcome.losses)
        if evicted and not is_named:
            violations.append(Violation("eviction", f"{node.name} has evicted {evicted} keys, and no accepted question has named that"))
        if refused := probe.errors["-OOM"]:
            violations.append(Violation("out of memory", f"{node.name} has refused {refused} writes of a client"))
        if (missing := self.count_missing()) > earlier + evicted:
            violations.append(Violation("lost", f"{missing} of the {len(self.added)} added keys cannot be read"))
        return outcome


class CrowdedSourceOperator(MemoryOperator):
    """The names of the slot's keys are five times as large as the room of the source, whose policy evicts."""

    role = SOURCE

    def make_keys(self) -> list[Key]:
        return [Key(f"{self.state.tags[0]}{number}".ljust(NAME_BYTES, "k"), padding=1) for number in range(LONG_NAMES)]

    def room(self) -> int:
        return SOURCE_ROOM


class TightTargetOperator(MemoryOperator):
    """By MEMORY USAGE, the keys just fit into the target, which evicts nothing."""

    role = TARGET

    def make_keys(self) -> list[Key]:
        return [Key(f"{self.state.tags[0]}value{number}", padding=VALUE_BYTES) for number in range(VALUES)]

    def room(self) -> int:
        source = self.primary(SOURCE)
        names = source.pipeline([["CLUSTER", "GETKEYSINSLOT", self.state.slots[0], 2 * VALUES]])[0]
        sizes = source.pipeline([["MEMORY", "USAGE", name, "SAMPLES", 0] for name in names])
        return round(TARGET_ROOM * sum(int(size[0]) for size in sizes))
