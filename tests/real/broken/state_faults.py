"""The faults of generated states. A seed gives a plan: the cluster, and two or three faults in their order."""

import itertools
import random
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from broken_cluster import BINARY_PARTS, SLOTS, wait_until
from state_client import TYPES, Client, Key, slot_of
from state_cluster import Layout, Member, StateCluster

PROFILES = ("redis-7.0", "redis-8.6", "valkey-9.1")
SOURCE, TARGET, THIRD = range(3)  # the roles of shards; also without a migration, they tell the shards apart
# How far the migration of a slot has come. In "copied", MIGRATE has timed out after the target stored some keys.
STAGES = ("importing", "marked", *["partly-moved"] * 5, "copied", "moved", "source-stable", "target-stable", "source-done", "target-done")
LARGE_KEYS, LARGE_BYTES = 12, 100_000  # in the first slot, if the target has a memory limit
COUNTERS = 6  # in each migrating slot, and twice as many elsewhere
BIG_BYTES = 6_000_000  # too big to move at a node timeout of 1 s
LITTLE_ROOM, AMPLE_ROOM = 400_000, 50_000_000


@dataclass(frozen=True)
class Plan:
    seed: int
    layout: Layout
    shards: tuple[int, ...]  # by role
    stages: tuple[str, ...]  # one for each migrating slot
    faults: tuple[str, ...]
    repair: int  # the index of the alternative, modulo their number
    disturbance: str = ""  # what happens to the first script; see state_disturbances.py
    variant: str = ""  # of the disturbance

    @property
    def is_plain(self) -> bool:
        """Whether every key stays where clients find it, and can move. Such a migration must be finished without a question."""
        harmless = {"target-has-room", "replica-crashes"}
        is_readable = set(self.stages) <= {"importing", "marked", "partly-moved", "moved"}
        return is_readable and set(self.faults) <= harmless and not self.disturbance

    def describe(self) -> str:
        layout = self.layout
        roles = zip(("source", "target", "third", "fourth"), self.shards, strict=False)
        shards = ", ".join(f"{role} n{shard + 1} {layout.profiles[shard]} +{layout.replicas[shard]}" for role, shard in roles)
        migration = [f"migration ({', '.join(self.stages)})"] if self.stages else []
        disturbance = [f"{self.disturbance} ({self.variant})"] if self.disturbance else []
        return f"{', '.join([*migration, *self.faults, *disturbance])}; {shards}{'; AOF' if layout.has_aof else ''}"


class State:
    """Builds the state of a plan. A fault does nothing if an earlier one has removed the node that it needs."""

    def __init__(self, plan: Plan, cluster: StateCluster) -> None:
        self.plan, self.cluster = plan, cluster
        self.rng = random.Random(f"state {plan.seed}")
        self.client = Client(cluster)
        self.tags = [self.find_tag(plan.shards[SOURCE]) for _ in plan.stages]
        self.slots = [slot_of(tag) for tag in self.tags]
        self.numbers = itertools.count()

    def find_tag(self, shard: int) -> str:
        count = len(self.plan.shards)
        tags = (f"{{t{self.rng.randrange(10**6)}}}" for _ in itertools.count())
        return next(tag for tag in tags if SLOTS * shard // count <= slot_of(tag) < SLOTS * (shard + 1) // count)

    def new_keys(self, tag: str, count: int) -> list[Key]:
        rng = self.rng
        names = [f"{tag}key{next(self.numbers)}{rng.choice(BINARY_PARTS) if rng.random() < 0.3 else ''}" for _ in range(count)]
        return [Key(name, rng.choice(list(TYPES)), rng.random() < 0.25) for name in names]

    def shard(self, role: int) -> list[Member]:
        return [node for node in self.cluster.running() if node.shard == self.plan.shards[role]]

    def primaries(self, role: int) -> list[Member]:
        """The running primary of the shard, if it has one."""
        return [node for node in self.shard(role) if "master" in node.view().myself.flags][:1]

    def replicas(self, role: int) -> list[Member]:
        return [node for node in self.shard(role) if "slave" in node.view().myself.flags]

    def any_role(self) -> int:
        return self.rng.randrange(len(self.plan.shards))

    def stop(self, nodes: list[Member], freezes: bool) -> None:
        """One node always remains, so that there is evidence."""
        for node in nodes[: len(self.cluster.running()) - 1]:
            if freezes:
                node.suspend()
            else:
                node.crash()

    def move(self, source: Member, target: Member, slot: int, share: float, *options: str) -> None:
        """MIGRATE fails if the target is older than the source; the keys then stay."""
        names = [name for name in source.digests() if slot_of(name) == slot and (share == 1 or not self.client.keys[name].padding)]
        if chosen := self.rng.sample(names, round(len(names) * share)):
            source.call("MIGRATE", target.ip, target.port, "", 0, 5000, *options, "KEYS", *chosen)

    def migrate(self, source: Member, target: Member, slot: int, stage: str) -> None:
        target.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.node_id)
        if stage == "importing":
            return
        source.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.node_id)
        if stage != "marked":
            self.move(source, target, slot, 1 if stage in ("moved", "source-done", "target-done") else self.rng.uniform(0.25, 0.6))
        if stage == "copied":
            self.move(source, target, slot, 0.5, "COPY")

    def end_migration(self, source: Member, target: Member, slot: int, stage: str) -> None:
        node = source if stage.startswith("source") else target
        if stage.endswith("stable"):
            node.call("CLUSTER", "SETSLOT", slot, "STABLE")
        elif stage.endswith("done") and source.call("CLUSTER", "COUNTKEYSINSLOT", slot) == "0":
            node.call("CLUSTER", "SETSLOT", slot, "NODE", target.node_id)

    def write(self, share: float) -> None:
        """Updates some keys and adds others. In an open slot, ASK leads these writes to the target."""
        old = [key for key in self.client.keys.values() if self.rng.random() < share and not key.padding]
        self.client.write(old + [key for tag in ["", *self.tags] for key in self.new_keys(tag, 3)])

    def save_if(self, fault: str, node: Member) -> None:
        if fault in self.plan.faults:
            node.save()

    def build(self) -> None:
        plan, rng = self.plan, self.rng
        # A crowded slot needs more than one MIGRATE.
        keys = self.new_keys("", 60) + [key for tag in self.tags for key in self.new_keys(tag, 130 if rng.random() < 0.1 else 16)]
        keys += [Key(f"{tag}counter{next(self.numbers)}", "counter") for tag in ["", "", *self.tags] for _ in range(COUNTERS)]
        if "big-key" in plan.faults:
            keys.append(Key(f"{self.tags[0]}big", padding=BIG_BYTES))
        if any(FAULTS[name].limits_memory for name in plan.faults):
            keys += [Key(f"{self.tags[0]}large{i}", padding=LARGE_BYTES) for i in range(LARGE_KEYS)]
        self.client.write(keys)
        if len(self.client.acknowledged) < len(keys):
            raise RuntimeError("the new cluster has refused writes")
        source, target = (self.cluster.all[plan.shards[role]] for role in (SOURCE, TARGET))
        if not any("empty" in name for name in plan.faults) and rng.random() < 0.3:
            for node in self.cluster.all:
                node.save()
        self.save_if("source-restarts-from-snapshot", source)
        for slot, stage in zip(self.slots, plan.stages, strict=True):
            self.migrate(source, target, slot, stage)
        self.save_if("target-restarts-from-snapshot", target)
        self.write(0.6)
        for slot, stage in zip(self.slots, plan.stages, strict=True):
            self.end_migration(source, target, slot, stage)
        self.cluster.await_replication()
        for name in plan.faults:
            FAULTS[name].cause(self)
            self.cluster.settle()
            if rng.random() < 0.5 and not FAULTS[name].limits_memory:
                self.write(0.2)


def restart(role: int, state: State) -> None:
    """Before a replica can take over."""
    for node in state.primaries(role):
        node.crash()
        node.bring_back()


def load_older_aof(role: int, state: State) -> None:
    """As after a restore of its volume. A replica that cannot reconnect then has the only copy of the later writes."""
    for node in state.primaries(role):
        node.must("CONFIG", "SET", "appendonly", "no")
        state.write(0.5)
        if state.rng.random() < 0.7:
            lock_out_replicas(role, state)
        node.crash()
        node.bring_back()


def stop_primary(role: int, freezes: bool, state: State) -> None:
    state.stop(state.primaries(role), freezes)


def replace_primary(role: int, state: State) -> None:
    """An automatic failover, after which the old primary returns."""
    stopped = state.primaries(role)
    state.stop(stopped, state.rng.random() < 0.3)
    state.cluster.settle()
    for node in stopped:
        if not node.answers:
            node.bring_back()


def fail_over(role: int, state: State) -> None:
    for node in state.replicas(role)[:1]:
        if node.call("CLUSTER", "FAILOVER") == "OK":
            with suppress(TimeoutError):  # it cannot succeed without a majority
                wait_until("the replica is promoted", partial(lambda each: "master" in each.view().myself.flags, node), 6)


def attempt_again(state: State) -> None:
    for source, third in zip(state.primaries(SOURCE), state.primaries(THIRD), strict=False):
        state.migrate(source, third, state.slots[0], "partly-moved")


def limit_memory(policies: tuple[str, ...], rooms: tuple[int, ...], state: State) -> None:
    for node in state.primaries(TARGET):
        used = int(node.call("INFO", "memory").split("used_memory:")[1].split()[0])
        node.must("CONFIG", "SET", "maxmemory-policy", state.rng.choice(policies), "maxmemory", used + state.rng.choice(rooms))


def stop_replica(freezes: bool, state: State) -> None:
    state.stop(state.replicas(state.rng.choice([SOURCE, TARGET]))[:1], freezes)


def stop_shard(state: State) -> None:
    state.stop(state.shard(state.any_role()), state.rng.random() < 0.3)


def lose_majority(state: State) -> None:
    roles = state.rng.sample(range(len(state.plan.shards)), 2)
    state.stop([node for role in roles for node in state.primaries(role)], state.rng.random() < 0.3)


def lock_out_replicas(role: int, state: State) -> None:
    for node in state.replicas(role):
        node.set_password("wrong")
        node.call("CLIENT", "KILL", "TYPE", "master")


def leave_replicas_behind(state: State) -> None:
    lock_out_replicas(state.rng.choice([SOURCE, TARGET]), state)
    state.write(0.3)


def restart_without_replicas(state: State) -> None:
    """The replicas keep the only copies, because they are down or have a wrong password."""
    role, how = state.rng.choice([SOURCE, TARGET]), state.rng.choice(["password", "frozen", "crashed"])
    if how == "password":
        lock_out_replicas(role, state)
    else:
        for node in state.replicas(role):
            node.save()
        state.stop(state.replicas(role), how == "frozen")
    restart(role, state)


def delete_slots(state: State) -> None:
    """On all nodes, or only on the owner."""
    slots = {key.slot for key in state.rng.sample(list(state.client.keys.values()), 3)}
    is_everywhere = state.rng.random() < 0.7
    for node, view in state.cluster.views().items():
        node.pipeline([["CLUSTER", "DELSLOTS", slot] for slot in slots if is_everywhere or view.myself.owns(slot)])


def forget_node(state: State) -> None:
    """A replica refuses to forget its primary. On Valkey the node joins and is dropped again until its ban ends, so that is shortened."""
    forgotten = state.rng.choice(state.cluster.all)
    for node in state.cluster.running():
        node.call("CONFIG", "SET", "cluster-blacklist-ttl", 2)
        node.call("CLUSTER", "FORGET", forgotten.node_id)


@dataclass(frozen=True)
class StateFault:
    cause: Callable[[State], None]
    weight: float = 1
    needs_migration: bool = False
    needs_replicas: tuple[int, ...] = ()  # in the shards with these roles
    limits_memory: bool = False  # such a fault comes last, so that only the repair can make the node evict


EVICTING = ("allkeys-lru", "allkeys-random", "volatile-lru")
FAULTS = {
    "second-attempt": StateFault(attempt_again, 3, needs_migration=True),
    "target-evicts": StateFault(partial(limit_memory, EVICTING, (LITTLE_ROOM,)), 2, needs_migration=True, limits_memory=True),
    "target-is-full": StateFault(
        partial(limit_memory, ("noeviction",), (-LITTLE_ROOM, LITTLE_ROOM)), 1.5, needs_migration=True, limits_memory=True
    ),
    "target-has-room": StateFault(partial(limit_memory, EVICTING, (AMPLE_ROOM,)), needs_migration=True, limits_memory=True),
    "replica-crashes": StateFault(partial(stop_replica, False), needs_replicas=(SOURCE, TARGET)),
    "replica-freezes": StateFault(partial(stop_replica, True), 0.5, needs_replicas=(SOURCE, TARGET)),
    "replicas-fall-behind": StateFault(leave_replicas_behind, needs_replicas=(SOURCE, TARGET)),
    "shard-is-down": StateFault(stop_shard),
    "majority-is-lost": StateFault(lose_majority, 2),
    "empty-primary-without-replicas": StateFault(restart_without_replicas, 2, needs_replicas=(SOURCE, TARGET)),
    "slots-are-deleted": StateFault(delete_slots, 2),
    "node-is-forgotten": StateFault(forget_node),
    "big-key": StateFault(lambda state: None, 1.5, needs_migration=True),
}
for _name, _role in (("source", SOURCE), ("target", TARGET)):
    FAULTS |= {
        f"{_name}-restarts-from-snapshot": StateFault(partial(restart, _role), 2, needs_migration=True),
        f"{_name}-restarts-empty": StateFault(partial(restart, _role), 0.7, needs_migration=True),
        f"{_name}-loads-older-aof": StateFault(partial(load_older_aof, _role), needs_replicas=(_role,)),
        f"{_name}-crashes": StateFault(partial(stop_primary, _role, False)),
        f"{_name}-freezes": StateFault(partial(stop_primary, _role, True), 0.5),
        f"{_name}-is-replaced": StateFault(partial(replace_primary, _role), needs_migration=True, needs_replicas=(_role,)),
        f"{_name}-fails-over": StateFault(partial(fail_over, _role), 1.5, needs_migration=True, needs_replicas=(_role,)),
    }


def make_plan(seed: int) -> Plan:
    rng = random.Random(seed)
    count = rng.choice([3, 3, 4])
    shards = tuple(rng.sample(range(count), count))
    stages = tuple(rng.choices(STAGES, k=rng.choice([0, 0, 1, 1, 1, 1, 2, 3])))
    faults: list[str] = []
    for _ in range(rng.choice([2, 3]) - bool(stages)):
        is_limited = any(FAULTS[name].limits_memory for name in faults)
        possible = [
            name
            for name, fault in FAULTS.items()
            if name not in faults and (stages or not fault.needs_migration) and not (is_limited and fault.limits_memory)
        ]
        faults += rng.choices(possible, [FAULTS[name].weight for name in possible])
    faults.sort(key=lambda name: FAULTS[name].limits_memory)
    needed = {shards[role] for name in faults for role in FAULTS[name].needs_replicas}
    replicas = tuple(max(rng.choice([0, 0, 1, 1, 1, 2]), int(shard in needed)) for shard in range(count))
    # Every fourth cluster mixes two versions. A shard has one, because a replica cannot load the data of a newer server.
    # Redis 8.6 and Valkey are not mixed: they misread each other's messages.
    usual, other = rng.sample([PROFILES[0], rng.choice(PROFILES[1:])], 2) if seed % 4 == 3 else [PROFILES[seed % 4]] * 2
    profiles = tuple(other if shard == shards[TARGET] else usual for shard in range(count))
    has_aof = rng.random() < 0.4 and not any("restarts" in name or "empty" in name for name in faults)
    has_aof |= any("older-aof" in name for name in faults)
    layout = Layout(profiles, replicas, has_aof, needs_full_coverage=rng.random() < 0.75)
    return Plan(seed, layout, shards, stages, tuple(faults), rng.choice([0, 0, 0, 0, 0, 1, 1, 2]))
