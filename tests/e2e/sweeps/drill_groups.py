#!/usr/bin/env python3
"""On random layouts of 13 to 18 nodes, a grouped drill must have the same results as `drill --all`.

Usage: tests/e2e/sweeps/drill_groups.py BUILD [LAYOUTS [FIRST]]. `make drill-groups` tests 30 layouts, and `make test` one.
"""

import json
import random
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

SLOTS = 16384
QUICK_LAYOUT = 8  # it is small, and has many weak places and inferred failures
SETTINGS = [
    "cluster-replica-no-failover yes",
    "cluster-require-full-coverage no",
    "min-replicas-to-write 1",
    "appendonly yes",
]


@dataclass
class Node:
    shard: int
    is_primary: bool
    machine: int = 0
    is_failed: bool = False


def draw_nodes(rng: random.Random) -> list[Node]:
    """The primaries come first, as the scenario numbers them."""
    count, usual = rng.randint(13, 18), rng.choice([1, 1, 2])
    shards = count // (usual + 1) + rng.choice([0, 0, 1])
    replicas = [shard % shards for shard in range(count - shards)]
    for _ in range(rng.choice([0, 1, 2])):
        replicas[rng.randrange(len(replicas))] = rng.randrange(shards)
    nodes = [Node(shard, True) for shard in range(shards)] + [Node(shard, False) for shard in sorted(replicas)]
    machines, offset, disorder = rng.choice([3, 4, 6, 9, count]), rng.choice([0, 1, 1, 3]), rng.choice([0, 0.2, 1])
    for i, node in enumerate(nodes):
        regular = i if machines == count else (node.shard + (0 if node.is_primary else offset)) % machines
        node.machine = rng.randrange(machines) if rng.random() < disorder else regular
    nodes[-1].is_failed = rng.random() < 0.3
    return nodes


def node_lines(rng: random.Random, nodes: list[Node], zones: int) -> list[str]:
    shards = sum(node.is_primary for node in nodes)
    bounds = [0, *sorted(rng.sample(range(500, SLOTS, 500), shards - 1)), SLOTS]
    ids = [f"{rng.getrandbits(160):040x}" for _ in nodes]
    lines = []
    for i, node in enumerate(nodes):
        address = f"10.0.{node.machine % zones + 1}.{node.machine + 1}:{7000 + i}@{17000 + i}"
        role = "master -" if node.is_primary else f"slave{',fail' if node.is_failed else ''} {ids[node.shard]}"
        slots = f" {bounds[i]}-{bounds[i + 1] - 1}" if node.is_primary else ""
        lines.append(f"{ids[i]} {address} {role} 0 0 {node.shard + 1} connected{slots}")
    return lines


def draw_scenario(number: int) -> str:
    rng = random.Random(number)
    nodes, zones = draw_nodes(rng), rng.choice([1, 2, 3, 3])
    options = ['node_timeout = "1s"', f'profile = "{rng.choice(["redis-7.0", "redis-8.6", "valkey-9.1"])}"']
    if zones > 1:
        options.append("zones = { " + ", ".join(f'z{i} = "10.0.{i}.*"' for i in range(1, zones + 1)) + " }")
    options.append(rng.choice(["keys = 0", "keys = 300", "keys = { n1 = 20, n3 = 50 }"]))
    lines = [f"local c = cluster {{ {', '.join(options)}, like = [[", *node_lines(rng, nodes, zones), "]] }"]
    setting = rng.choice(SETTINGS)
    for changed in rng.sample(range(1, len(nodes)), rng.choice([0, 1, 3, 5])):
        lines.append(f'c.n{changed}:call "CONFIG SET {setting}"')
    return "\n".join([*lines, 'wait "1s"', ""])


def drill(program: Path, scenario: Path, *options: str) -> Any:
    command = [str(program), "drill", str(scenario), "--seeds", "1", "--jobs", "1", "--json", "-", *options]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode not in (0, 1):
        sys.exit(f"drill_groups: {scenario.read_text()}{result.stderr}")
    return json.loads(result.stdout)


def facts_of(verdict: Any) -> set[str]:
    """The weak places, and for each failure its result and its places."""
    titles = {place["number"]: place["title"] for place in verdict["weak_places"] + verdict["unavoidable"]}
    facts = {f"weak place: {place['title']}" for place in verdict["weak_places"]}
    for failure in verdict["failures"]:
        facts.add(f"{failure['fault']}: {failure['result']} {sorted(titles[each] for each in failure['places'])}")
    return facts


def compare(program: Path, number: int, folder: Path) -> tuple[bool, int]:
    """Whether the results are the same, and how many failures were inferred."""
    scenario = folder / f"layout-{number}.lua"
    scenario.write_text(draw_scenario(number))
    grouped, whole = drill(program, scenario), drill(program, scenario, "--all")
    inferred = sum(failure["inferred"] for failure in grouped["failures"])
    problems = [f"only grouped: {fact}" for fact in sorted(facts_of(grouped) - facts_of(whole))]
    problems += [f"only with --all: {fact}" for fact in sorted(facts_of(whole) - facts_of(grouped))]
    if any(failure["inferred"] for failure in whole["failures"]):
        problems.append("--all has inferred a failure")
    if grouped["runs_without_result"] or whole["runs_without_result"]:
        problems.append("some runs have no result")
    print(
        f"layout {number}: {len(whole['weak_places'])} weak places; "
        f"{inferred} of {len(whole['failures'])} failures inferred",
        flush=True,
    )
    if problems:
        print("\n".join(f"  FAILED  {problem}" for problem in problems), scenario.read_text(), sep="\n")
    return not problems, inferred


def main() -> int:
    program = Path(sys.argv[1], "slotscope").resolve()
    count = int(sys.argv[2]) if sys.argv[2:] else 1
    first = int(sys.argv[3]) if sys.argv[3:] else 1 if sys.argv[2:] else QUICK_LAYOUT
    with tempfile.TemporaryDirectory() as work:
        results = [compare(program, number, Path(work)) for number in range(first, first + count)]
    failed, inferred = sum(not is_same for is_same, _ in results), sum(each for _, each in results)
    if failed or inferred == 0:
        print(f"drill_groups: {failed} of {count} checks failed; {inferred} failures were inferred")
        return 1
    print(f"drill_groups: {count} checks of layouts passed; {inferred} failures were inferred")
    return 0


if __name__ == "__main__":
    sys.exit(main())
