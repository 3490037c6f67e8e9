"""Generates random scenarios with one cluster, one or two clients, and timed faults. Everything follows from the seed.

`python3 generate.py SEED [MIX]` prints a scenario.
"""

import random
import re
import sys
from dataclasses import dataclass, field, replace
from math import inf
from typing import NamedTuple

PROFILES = ["redis-7.0", "redis-8.6.2", "valkey-9.1.0"]
# The methods of a node that start and end each of its faults.
NODE_FAULTS = {
    "kill": ("kill()", "restart()"),
    "power_off": ("power_off()", "restart()"),
    "shutdown": ("terminate()", "restart()"),
    "freeze": ("freeze()", "thaw()"),
    "full_disk": ("fill_disk()", "free_disk()"),
    "slow_disk": ("slow_disk(2000)", "slow_disk(1)"),
}
NETWORK_FAULTS = ["isolate", "split", "pair", "one_way", "zone", "firewall", "link"]
# A kind that is listed twice is twice as likely.
KINDS = [*NODE_FAULTS, *NETWORK_FAULTS, "kill", "isolate", "restart", "empty", "flap", "reshard", "reshard", "failover"]
OPTIONAL_SETTINGS = [("cluster-require-full-coverage", "no", 0.3), ("appendonly", "yes", 0.25), ("min-replicas-to-write", "1", 0.08)]


class Action(NamedTuple):
    time: float  # in seconds
    code: str  # a Lua statement


@dataclass(frozen=True)
class Fault:
    kind: str
    nodes: tuple[str, ...]  # the nodes that its Lua statement names
    start: Action
    undo: Action | None = None


@dataclass
class Scenario:
    seed: int
    profile: str
    primaries: int
    replicas: int  # of each primary
    has_zones: bool
    keys: int
    clients: list[str]
    settings: dict[str, str]  # directives of redis.conf
    readers: list[str] = field(default_factory=list)  # the clients that only read; the others only write
    faults: list[Fault] = field(default_factory=list)  # a flapping link is three faults
    operations: list[Action] = field(default_factory=list)  # reshards, changes of scale and manual failovers
    end: float = 0

    @property
    def timeout(self) -> float:
        """The node timeout in seconds."""
        return int(self.settings["cluster-node-timeout"]) / 1000

    @property
    def actions(self) -> list[Action]:
        """All actions in the order of their times."""
        of_faults = [action for fault in self.faults for action in (fault.start, fault.undo) if action]
        return sorted(self.operations + of_faults, key=lambda action: action.time)

    def without(self, *omitted: Fault) -> "Scenario":
        """Returns a scenario of the same length without these faults, and without the actions that undo them."""
        return replace(self, faults=[fault for fault in self.faults if fault not in omitted])

    def with_setting(self, directive: str, value: str) -> "Scenario":
        """Returns the scenario with this directive on all nodes."""
        return replace(self, settings={**self.settings, directive: value})

    def script(self, until: float | None = None, tail: str | None = None) -> str:
        """Returns the scenario as Lua. Actions after the time `until` are omitted, and `tail` replaces the final wait."""
        options = [f"primaries = {self.primaries}", f"replicas = {self.replicas}", f"keys = {self.keys}"]
        if self.has_zones:
            options.append('zones = { "a", "b", "c" }')
        options += [lua_option(directive, value) for directive, value in self.settings.items()]
        lines = [f'profile "{self.profile}"', f"local c = cluster {{ {', '.join(options)} }}"]
        for name, zone in zip(self.clients, "ab", strict=False):
            own = f'zone = "{zone}", ' * self.has_zones + "mix = { get = 1 }, " * (name in self.readers)
            lines.append(f'local {name} = c:client {{ name = "{name}", {own}rate = 50, keys = "{name}:{{1..100000}}", in_order = true }}')
        lines.append("local f0, f1, f2, f3")
        lines += [f'at("{time}s", function() {code} end)' for time, code in self.actions if until is None or time <= until]
        return "\n".join([*lines, tail or f'wait "{self.end}s"']) + "\n"


def lua_option(directive: str, value: str) -> str:
    """Returns a directive as an option of `cluster`."""
    if directive == "cluster-node-timeout":
        return f'node_timeout = "{value}ms"'
    literal = value if value.isdigit() else {"yes": "true", "no": "false"}.get(value, f'"{value}"')
    return f"{directive.replace('-', '_')} = {literal}"


class Builder:
    """Adds faults and operations to a scenario, at the time `now`."""

    def __init__(self, scenario: Scenario, rng: random.Random) -> None:
        self.scenario, self.rng, self.now = scenario, rng, 2.0
        self.nodes = [f"n{i + 1}" for i in range(scenario.primaries * (scenario.replicas + 1))]
        self.primaries = self.nodes[: scenario.primaries]
        self.busy_until: dict[str, float] = {}
        self.migrating: list[str] = []
        self.scales = False
        self.removal = inf  # from this time on, nodes may have left the cluster and been powered off

    def action(self, code: str, delay: float = 0) -> Action:
        if self.scales:  # `c` has only the members of the cluster
            code = re.sub(r"c\.(n\d+)", r'find("\1")', code)
        return Action(round(self.now + delay, 2), code)

    def free_nodes(self) -> list[str]:
        """Returns the nodes that have no fault of their process or disk."""
        return [node for node in self.nodes if self.busy_until.get(node, 0) < self.now]

    def pick_node(self) -> str:
        """Returns a free node, and prefers the original primaries."""
        free = self.free_nodes()
        primaries = [node for node in free if node in self.primaries]
        return self.rng.choice(primaries if primaries and self.rng.random() < 0.7 else free)

    def add_reshard(self, slots: int, options: str = "") -> None:
        source, target = self.migrating = self.rng.sample(self.primaries, 2)
        code = f"local _ = c:reshard {{ slots = {slots}, from = c.{source}, to = c.{target}{options}, background = true }}"
        self.scenario.operations.append(self.action(code))

    def add_scale(self) -> None:
        """Adds or removes a shard, and advances the time to some moment of that operation or soon after it."""
        rng, scenario = self.rng, self.scenario
        grows = scenario.primaries == 3 or rng.random() < 0.3
        options = f"primaries = {scenario.primaries + (1 if grows else -1)}" + rng.choice(["", ", background = true"])
        scenario.operations.append(self.action(f"local _ = c:scale {{ {options} }}"))
        if grows:
            self.primaries.append(f"n{len(self.nodes) + 1}")
            self.nodes += [f"n{len(self.nodes) + 1 + i}" for i in range(scenario.replicas + 1)]
        else:
            self.removal = self.now + 7
        self.migrating, self.scales = self.primaries, True
        self.now += rng.uniform(0.1, 11 if grows and scenario.replicas else 5)

    def network_fault(self, kind: str, node: str) -> tuple[str, tuple[str, ...]]:
        """Returns the Lua call of a network fault, and the nodes that it names."""
        rng = self.rng
        other = rng.choice([each for each in self.nodes if each != node])
        client = f", {rng.choice(self.scenario.clients)}" if rng.random() < 0.5 else ""
        quality = rng.choice(['latency = "300ms"', 'latency = "2s"', 'loss = "30%"', 'loss = "70%"'])
        one, both = (node,), (node, other)
        calls: dict[str, list[tuple[str, tuple[str, ...]]]] = {
            "isolate": [(f"isolate {{ c.{node}{client} }}", one)],
            "split": [(f"isolate {{ c.{node}, c.{other}{client} }}", both)],
            "pair": [(f"cut(c.{node}, c.{other})", both)],
            "one_way": [(f"one_way(c.{node})", one), (f"one_way(c.{node}, c.{other})", both)],
            "zone": [(f'isolate "{zone}"', ()) for zone in "abc"],
            "firewall": [(f'firewall(c.{node}, {{ port = "{port}" }})', one) for port in ("bus", "client")],
            "link": [(f"link(c.{node}, nil, {{ {quality} }})", one), (f"link(c.{node}, c.{other}, {{ {quality} }})", both)],
        }
        return rng.choice(calls[kind])

    def add_fault(self, kind: str, node: str, variable: str) -> None:
        rng, faults, timeout = self.rng, self.scenario.faults, self.scenario.timeout
        length, ends = rng.choice([0.5, 1.5, 2.5, 4, 6]) * timeout, rng.random() < 0.75
        heal = f"{variable}:heal()"
        if kind in NODE_FAULTS:
            start, undo = (f"c.{node}:{method}" for method in NODE_FAULTS[kind])
            faults.append(Fault(kind, (node,), self.action(start), self.action(undo, length) if ends else None))
            # A full disk can make the process exit, so that another fault of it would be refused.
            self.busy_until[node] = self.now + length if ends and kind != "full_disk" else float("inf")
        elif kind in NETWORK_FAULTS:
            call, nodes = self.network_fault(kind, node)
            faults.append(Fault(kind, nodes, self.action(f"{variable} = {call}"), self.action(heal, length) if ends else None))
        elif kind == "flap":
            down, up = rng.choice([0.5, 1, 1.5]) * timeout, rng.choice([0.5, 1]) * timeout
            for delay in (0, down + up, 2 * (down + up)):
                faults.append(Fault(kind, (node,), self.action(f"{variable} = isolate(c.{node})", delay), self.action(heal, delay + down)))
        else:
            options = "()" if kind == "restart" else f" {{ {rng.choice(['delete_data', 'delete_data', 'wipe'])} = true }}"
            faults.append(Fault(kind, (node,), self.action(f"c.{node}:restart{options}")))

    def add_random(self, index: int) -> None:
        """Adds the scenario's fault or operation number `index`, and advances the time."""
        rng, scenario = self.rng, self.scenario
        kind = rng.choice(KINDS if self.now < self.removal else ["isolate", "pair", "firewall"])
        if {"zone": not scenario.has_zones, "reshard": self.migrating, "failover": not scenario.replicas}.get(kind):
            kind = "kill"
        if kind == "reshard":
            self.add_reshard(200, ", atomic = true" if scenario.profile != "redis-7.0" and rng.random() < 0.3 else ', pace = "2ms"')
            self.now += rng.choice([0.3, 0.7, 1.3])
            return
        if kind == "failover":
            scenario.operations.append(self.action(f'c.{rng.choice(self.nodes[scenario.primaries :])}:call "CLUSTER FAILOVER"'))
        elif self.free_nodes():
            self.add_fault(kind, self.pick_node(), f"f{index}")
        self.now += rng.choice([0.15, 0.5, 1, 1.5, 2.5]) * scenario.timeout + 0.01 * (index + 1)


def generate(seed: int, mix: str = "compound") -> Scenario:
    """Returns a scenario. The mix "compound" has two to four faults or operations, and "single" has one.

    The mix "migration" has a reshard, and then a fault of its source or target. The mix "scale" adds or removes a shard, with up to two
    faults. The mix "any" is one of these with a lower chance for the costly ones, and can have readers or lack replicas.
    """
    rng = random.Random(seed)
    is_varied = mix == "any"
    if is_varied:
        mix = rng.choices(["compound", "single", "migration", "scale"], [65, 5, 10, 20])[0]
    primaries = rng.choice([3, 3, 3, 4, 5])
    settings = {"cluster-node-timeout": str(rng.choice([2000, 2000, 3000, 5000]))}
    settings |= {directive: value for directive, value, chance in OPTIONAL_SETTINGS if rng.random() < chance}
    scenario = Scenario(
        seed=seed,
        profile=PROFILES[seed % len(PROFILES)],
        primaries=primaries,
        replicas=rng.choice([1, 1, 1, 2]) if primaries < 5 else 1,
        has_zones=rng.random() < 0.35,
        keys=20000 if mix == "migration" else 600,
        clients=["app", "web"] if rng.random() < 0.35 else ["app"],
        settings=settings,
    )
    if is_varied:
        if rng.random() < 0.2 and "min-replicas-to-write" not in settings:
            scenario.replicas = 0
        scenario.readers = rng.choice([[], ["web"], ["web"]] if len(scenario.clients) > 1 else [[], [], [], ["app"]])
    builder = Builder(scenario, rng)
    if mix == "migration":
        builder.add_reshard(600)
        builder.now += rng.uniform(0.05, 0.3)
        builder.add_fault(rng.choice(["kill", "power_off", "freeze", "isolate", "restart"]), rng.choice(builder.migrating), "f0")
    else:
        if mix == "scale":
            builder.add_scale()
        for index in range(rng.choice({"single": [1], "compound": [2, 2, 3, 3, 4], "scale": [0, 1, 1, 1, 2, 2]}[mix])):
            builder.add_random(index)
    scenario.end = round(scenario.actions[-1].time + 4 * scenario.timeout + 8, 2)
    return scenario


if __name__ == "__main__":
    print(generate(int(sys.argv[1]), *sys.argv[2:]).script(), end="")
