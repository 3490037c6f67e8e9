"""Generates the random scenarios of judge.py. A case depends only on its number, and each odd one has an operation."""

import random
from dataclasses import dataclass

PROFILES = ("redis-7.0", "redis-7.4", "redis-8.6", "valkey-8.1", "valkey-9.1")
ATOMIC_PROFILES = ("redis-8.6", "valkey-9.1")
PERSISTENCE = ('save ""', 'save ""', "save 2 1", "appendonly yes", "appendonly yes\nappendfsync always")

# Limits a node's memory to what it uses now, plus `room` bytes.
LIMIT_MEMORY = """local function limit_memory(node, room, policy)
  local used = tonumber(node:call "INFO memory":match "used_memory:(%d+)")
  node:call(("CONFIG SET maxmemory %d maxmemory-policy %s"):format(used + room, policy))
end"""


@dataclass(frozen=True)
class Case:
    number: int  # also the seed
    source: str
    drill: tuple[str, ...]  # the options of `drill`; empty for a case that the other commands play
    has_slow_link: bool


@dataclass(frozen=True)
class Cluster:
    profile: str
    primaries: int
    replicas: int
    has_client: bool


def create_cluster(rng: random.Random, cluster: Cluster) -> list[str]:
    conf = [rng.choice(PERSISTENCE), f"repl-diskless-sync-delay {rng.choice((0, 1))}"]
    if rng.random() < 0.4:
        conf.append("cluster-require-full-coverage no")
    if cluster.replicas > 0 and rng.random() < 0.25:
        conf += ["min-replicas-to-write 1", "min-replicas-max-lag 3"]
    text = "\n".join(conf)
    lines = [
        f"local c = cluster {{ primaries = {cluster.primaries}, replicas = {cluster.replicas}, keys = {rng.choice((300, 900, 2400))},",
        f'  node_timeout = "{rng.randint(1, 3)}s", conf = [[\n{text}\n]] }}',
    ]
    if cluster.has_client:  # it writes each key once, so that a loss stays visible
        mix = rng.choice(("set = 1", "set = 3, get = 1"))
        lines.append(f'local app = c:client {{ name = "app", rate = 30, keys = "app:{{1..1000000}}", in_order = true, mix = {{ {mix} }} }}')
    # The prober learns the initial keys before anything else happens.
    return [*lines, 'wait "1200ms"', "local spare = c:replicas_of(c.n1)[1]" if cluster.replicas else ""]


def slow_link(rng: random.Random) -> str:
    quality = rng.choice(('latency = "400ms"', 'latency = "1500ms"', "bandwidth = 1000"))
    return f"link(c.n1, spare, {{ {quality} }})"


def memory_limit(rng: random.Random, node: str) -> list[str]:
    return [LIMIT_MEMORY, f'limit_memory({node}, {rng.choice((2000, 8000, 200000))}, "{rng.choice(("noeviction", "allkeys-lru"))}")']


def operation(rng: random.Random, cluster: Cluster) -> str:
    """Slots move to n2, which is the node that can have a memory limit."""
    size = f"replicas = {cluster.replicas % 2 + 1}" if rng.random() < 0.7 else f"primaries = {cluster.primaries + 1}"
    choices = [
        f'c:reshard {{ slots = {rng.choice((30, 300))}, from = c.n1, to = c.n2, pace = "5ms" }}',
        "c:reshard { slots = 1500, from = c.n1, to = c.n2 }",
        "c:rolling_restart()",
        f"c:del_node({'spare' if cluster.replicas and rng.random() < 0.8 else 'c.n3'})",
        f"c:scale {{ {size} }}",
    ]
    if cluster.profile in ATOMIC_PROFILES:
        choices += ["c:reshard { slots = 3000, from = c.n1, to = c.n2, atomic = true }"] * 2
    return rng.choice(choices)


def fault(rng: random.Random, cluster: Cluster, node: str) -> str:
    pause = f'wait "{rng.choice((200, 1500, 5000))}ms"'
    choices = [
        f"{node}:kill()",
        f"{node}:power_off()",
        f"{node}:kill() {pause} {node}:restart()",
        f"{node}:power_off() {pause} {node}:restart()",
        f"{node}:restart {{ delete_data = true }}",
        f"{node}:freeze()",
        f"{node}:freeze() {pause} {node}:thaw()",
        f"isolate({node})",
        f"local partition = isolate({node}) {pause} partition:heal()",
        f'{node}:fill_disk() {node}:call "BGSAVE"',
    ]
    if cluster.has_client:
        choices += [f"isolate {{ {node}, app }}", f'local partition = isolate {{ {node}, app }} wait "6s" partition:heal()']
    # An operation may have stopped the node already, which makes the fault an error.
    return f"spawn(function() pcall(function() {rng.choice(choices)} end) end)"


def disturbed_run(rng: random.Random, cluster: Cluster, has_operation: bool) -> list[str]:
    lines = []
    if has_operation:
        lines += ["local result", f"spawn(function() result = {operation(rng, cluster)} end)"]
    nodes = ["c.n1", "c.n2", "c.n3", *(["spare"] if cluster.replicas else [])]
    victims = ["c.n1", rng.choice(nodes[1:])] if rng.random() < 0.6 else rng.sample(nodes, 2)
    for node in victims[: rng.choice((0, 1, 1, 2) if has_operation else (1, 1, 2))]:
        lines += [f'wait "{rng.choice((7, 60, 900, 2100))}ms"', fault(rng, cluster, node)]
    lines.append(f'wait "{rng.choice((7, 9, 14))}s"')
    if has_operation:  # one that waits for a failed node would keep the run going for ten minutes
        lines.append("c:operation():kill()")
    return lines


def evicting_reshard(rng: random.Random, number: int) -> Case:
    """The keys of a reshard do not fit on its target. The other cases seldom evict enough keys to fail a drill."""
    lines = [
        f"local c = cluster {{ primaries = 3, replicas = 1, keys = {{ n1 = {rng.randint(3000, 4000)}, n2 = 900 }}, node_timeout = '1s' }}",
        'wait "1200ms"',
        LIMIT_MEMORY,
        'limit_memory(c.n2, 8000, "allkeys-lru")',
        f"local result = c:reshard {{ slots = {rng.randint(700, 1000)}, from = c.n1, to = c.n2 }}",
    ]
    return Case(number, join(rng.choice(PROFILES), lines), ("--during", "--faults", "tool"), False)


def slow_replacement(rng: random.Random, number: int) -> Case:
    """A primary refuses writes until its new replica is in sync, which takes a little more or less than a drill allows."""
    lines = [
        "local c = cluster { primaries = 3, replicas = 1, keys = 300, node_timeout = '3s', min_replicas_to_write = 1 }",
        'wait "1200ms"',
        f'c.n1:call "CONFIG SET repl-diskless-sync-delay {rng.choice((52, 66, 66))}"',
        "local removed = c:del_node(c:replicas_of(c.n1)[1])",
        "local added = c:add_node { replica_of = c.n1 }",
        'wait "72s"',
    ]
    return Case(number, join(rng.choice(PROFILES), lines), ("--during", "--faults", "tool"), False)


def join(profile: str, lines: list[str]) -> str:
    return "\n".join([f'profile {{ name = "{profile}" }}', *filter(None, lines), ""])


def generate(number: int) -> Case:
    rng = random.Random(number)
    if number % 40 == 5:
        return evicting_reshard(rng, number)
    if number % 40 == 21:
        return slow_replacement(rng, number)
    has_operation, is_drill = number % 2 == 1, number % 8 in (2, 5)
    primaries = 3 if is_drill else rng.choice((3, 3, 4, 5))
    cluster = Cluster(rng.choice(PROFILES), primaries, rng.choice((0, 1, 1, 1, 1 if is_drill else 2)), rng.random() < 0.7)
    lines = create_cluster(rng, cluster)
    has_slow_link = cluster.replicas > 0 and rng.random() < 0.25
    if has_slow_link:
        lines.append(slow_link(rng))
    if rng.random() < (0.45 if has_operation else 0.15) and (has_operation or not is_drill):
        lines += memory_limit(rng, "c.n2")
    drill: tuple[str, ...] = ()
    if not is_drill:
        lines += disturbed_run(rng, cluster, has_operation)
    elif has_operation:
        chosen = operation(rng, cluster)
        parts = ("source", "target", "tool") if "reshard" in chosen or "primaries" in chosen else ("changed", "bystander", "tool")
        lines += [f"local result = {chosen}", 'wait "1s"']
        drill = ("--during", "--faults", "tool" if "del_node(c.n3)" in chosen else rng.choice(parts))
    else:
        drill = ("--faults", rng.choice(("nodes", "restart", "rolling", "power")))
    return Case(number, join(cluster.profile, lines), drill, has_slow_link)
