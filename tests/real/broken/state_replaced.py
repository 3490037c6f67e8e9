"""States in which a replica has replaced the target of a migration, and has keys that clients cannot read.

Here no question excuses a loss: the first repair of each round must keep every key that the promoted replica has, and so must the
return of the former target.
"""

import random

from state_cluster import Layout, Member
from state_disturbed import DisturbedOperator
from state_faults import PROFILES, SOURCE, TARGET, Plan
from state_oracle import Census, Violation

REPLACED = "a replaced target"
OPEN, REMAINING = "open slots", "remaining slots"


def make_replaced_plan(seed: int) -> Plan:
    """A slot in the stage "moved" is handed over unheard by the replica. Valkey replicates that step, so it has only open slots."""
    rng = random.Random(f"replacement {seed}")
    count, profile = rng.choice([3, 3, 4]), rng.choice(PROFILES)
    remaining = [] if "valkey" in profile else ["moved"] * rng.choice([0, 1, 2])
    stages = remaining + rng.choices(["marked", "partly-moved"], k=rng.choice([0, 1]) if remaining else rng.choice([1, 2]))
    shards = tuple(rng.sample(range(count), count))
    replicas = tuple(rng.choice([1, 1, 2] if shard == shards[TARGET] else [0, 1]) for shard in range(count))
    layout = Layout((profile,) * count, replicas, rng.random() < 0.25, rng.random() < 0.75)
    return Plan(seed, layout, shards, tuple(stages), (), 0, REPLACED, REMAINING if remaining else OPEN)


class ReplacedOperator(DisturbedOperator):
    former: Member

    def hand_over(self, slot: int, nodes: list[Member]) -> None:
        for node in nodes:
            node.must("CLUSTER", "SETSLOT", slot, "NODE", self.former.node_id)

    def build(self) -> None:
        """As in a reshard, the target has raised its epoch for an earlier slot."""
        state, source, self.former = self.state, self.primary(SOURCE), self.primary(TARGET)
        others = [self.primary(role) for role in range(len(self.plan.shards)) if role != TARGET]
        earlier = next(slot for slot in source.view().myself.ranges[0] if slot not in state.slots)
        state.migrate(source, self.former, earlier, "marked")
        self.hand_over(earlier, [self.former, *others])
        state.cluster.settle()
        state.build()
        remaining = [slot for slot, stage in zip(state.slots, self.plan.stages, strict=True) if stage == "moved"]
        if remaining:
            self.former.crash_after([["CLUSTER", "SETSLOT", slot, "NODE", self.former.node_id] for slot in remaining])
        else:
            state.stop([self.former], freezes=self.rng.random() < 0.3)
        for slot in remaining:
            self.hand_over(slot, others)
        state.cluster.settle()

    def check_keys(self, expected: dict[str, int], moment: str) -> None:
        after = Census.take(self.client)
        if lost := [key for key, version in expected.items() if after.reads.get(key, 0) < version]:
            text = f"{len(lost)} are unreadable {moment}, such as {lost[0]!a}: {after.describe(lost[0])}"
            self.report.violations.append(Violation("keys of a promoted replica lost", text))

    def repair(self) -> None:
        successor = self.primary(TARGET)
        if not successor.view().myself.owns(self.state.slots[0]):
            self.record_disturbance(f"{successor.name} has replaced {self.former.name}")
        expected = {key: copies[successor] for key, copies in self.before.copies.items() if successor in copies}
        super().repair()
        self.check_keys(expected, "after the repairs")
        if not self.former.answers and not self.report.violations:
            self.former.bring_back()
            self.client.cluster.settle()
            self.check_keys(expected, f"after the return of {self.former.name}")
