#!/usr/bin/env python3
"""Kills the source or the target of a real reshard, and compares the outcomes with those of `drill --during`.

Each release is tried by the methods that a tool has for it. Debian's redis-cli moves the keys of Redis 8.10 and later one
by one, because their own tool cannot. The killed node is not restarted.
A run can have any combination of these outcomes:

  down    A slot has no running owner, its owner answers CLUSTERDOWN, or it redirects new keys to no working node.
  open    A running node has a slot marked as migrating or importing.
  hidden  A client that follows MOVED and ASK cannot read an initial key, although its owner serves.
  lost    One of those keys is on no running node.

The exit status is 1 if a real and a simulated rate differ significantly, by Fisher's exact test.
The servers run in a network namespace of their own. Redis 7.0 is that of Debian.
"""

import argparse
import json
import random
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import partial
from itertools import count
from math import comb
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "broken"))

from broken_cluster import SLOTS, Cluster, Node, wait_until
from real_release import is_since, release_of
from real_trial import Trial, enter_namespace
from replay_defects import chosen_releases, programs_of
from state_client import REDIRECTIONS, slot_of

PARTS = ("source", "target")
COMPARED_OUTCOMES = ("down", "lost", "open")
KEYS = [f"key:{number}" for number in range(1, 20001)]
MOVED_SLOTS = 300
WRITES_PER_S = 10
NODE_TIMEOUT_MS = 2000
FAILOVER_S_MAX = 60
SETTLING_S = 10
DELAY_SLOTS_MAX = 10
SIGNIFICANCE = 0.01  # for all comparisons together
RESHARD_LOCK = threading.Lock()  # concurrent reshards would compete for the cores, and change each other's timing
SCENARIO = f"""\
local c = cluster {{ primaries = 3, replicas = 1, keys = {len(KEYS)}, node_timeout = "{NODE_TIMEOUT_MS}ms" }}
c:client {{ name = "shop", rate = {WRITES_PER_S}, keys = "key:{{1..{len(KEYS)}}}" }}
wait "2s"
c:reshard {{ slots = {MOVED_SLOTS}, from = c.n1, to = c.n2, atomic = setting("atomic", false) }}
"""

Counts = Counter[str]  # the number of "runs", and of the runs with each outcome


def is_primary(node: Node) -> bool:
    return node.call("ROLE").startswith("master")


def own_slots(node: Node) -> list[str]:
    """Returns the slot ranges and the marks in the node's own line of CLUSTER NODES."""
    return next(line for line in node.call("CLUSTER", "NODES").splitlines() if "myself" in line).split()[8:]


def serving_owners(cluster: Cluster) -> dict[int, Node]:
    """Maps each slot that is not down to the node that claims it."""
    owners: dict[int, Node] = {}
    for node in cluster.answering():
        if "cluster_state:ok" in node.call("CLUSTER", "INFO"):
            for bounds in (word.split("-") for word in own_slots(node) if not word.startswith("[")):
                owners |= dict.fromkeys(range(int(bounds[0]), int(bounds[-1]) + 1), node)
    return owners


def send(
    cluster: Cluster, owners: Mapping[int, Node], command: str, keys: Sequence[str], *arguments: str
) -> dict[str, str]:
    """Sends the command for each key, following MOVED and ASK. Omits keys that lead to a dead node or a loop."""
    results = {}
    pending: dict[tuple[str, bool], list[str]] = defaultdict(list)  # by address, and whether ASK has led there
    for key in keys:
        pending[owners[slot_of(key)].address, False].append(key)
    for _ in range(REDIRECTIONS):
        redirected = defaultdict(list)
        for (address, is_asking), group in pending.items():
            if not (node := cluster.find(address)):
                continue
            prefix = [["ASKING"]] if is_asking else []
            replies = node.pipeline([request for key in group for request in (*prefix, [command, key, *arguments])])
            for key, (reply,) in zip(group, replies[len(prefix) :: len(prefix) + 1], strict=True):
                if reply.startswith(("-MOVED", "-ASK")):
                    redirected[reply.split()[2], reply.startswith("-ASK")].append(key)
                else:
                    results[key] = reply
        pending = redirected
    return results


def classify(cluster: Cluster) -> set[str]:
    owners = serving_owners(cluster)
    keys = [key for key in KEYS if slot_of(key) in owners]
    values = send(cluster, owners, "GET", keys)
    hidden = {key for key in keys if values.get(key) != cluster.data[key]}
    marks = (word[1:].split("->-") for node in set(owners.values()) for word in own_slots(node) if "->-" in word)
    new_keys = [next(key for n in count() if slot_of(key := f"new:{n}") == int(slot)) for slot, _ in marks]
    outcomes = {
        "down": len(owners) < SLOTS or len(send(cluster, owners, "GET", new_keys)) < len(new_keys),
        "hidden": bool(hidden),
        "lost": bool(hidden - cluster.held_keys()),
        "open": any(word.startswith("[") for node in cluster.answering() for word in own_slots(node)),
    }
    return {name for name, holds in outcomes.items() if holds}


@contextmanager
def running_client(cluster: Cluster) -> Iterator[None]:
    """Overwrites random keys with their initial value, and ignores errors."""
    owners, stop = serving_owners(cluster), threading.Event()

    def write() -> None:
        while not stop.wait(1 / WRITES_PER_S):
            key = random.choice(KEYS)
            send(cluster, owners, "SET", [key], cluster.data[key])

    with ThreadPoolExecutor(1) as pool:
        writer = pool.submit(write)
        try:
            yield
        finally:
            stop.set()
        writer.result()


@contextmanager
def filled_cluster(programs: tuple[str, str], network: int) -> Iterator[Trial]:
    with tempfile.TemporaryDirectory() as folder:
        trial = Trial(*programs, Path(folder), network)
        cluster = trial.cluster
        try:
            trial.do_create("3", "1", f"cluster-node-timeout {NODE_TIMEOUT_MS}")
            cluster.data = dict.fromkeys(KEYS, "value")
            send(cluster, serving_owners(cluster), "SET", KEYS, "value")
            cluster.await_replication()
            with running_client(cluster):
                yield trial
        finally:
            cluster.close()


@contextmanager
def running_reshard(trial: Trial, atomic_s: float | None) -> Iterator["subprocess.Popen[bytes]"]:
    """Enters the block at a random moment of the reshard, or rarely after it.

    The duration of a reshard depends on the machine's load, and is not known in advance. So a slot is drawn uniformly,
    and a random delay of several slots then makes the moment independent of the steps within a slot. The tool writes
    to a file, because a pipe would wake this process at always the same step.

    An atomic reshard has no such steps, so its moment is drawn from `atomic_s`, the duration of an undisturbed one.
    """
    source, target = trial.cluster.nodes[:2]
    command = [trial.cli, "--cluster", "reshard", source.address, "--cluster-slots", str(MOVED_SLOTS), "--cluster-yes"]
    command += ["--cluster-from", source.id(), "--cluster-to", target.id()]
    if atomic_s is not None and release_of(trial.cluster.program).startswith("valkey"):
        command.append("--cluster-use-atomic-slot-migration")
    path = trial.cluster.folder / "reshard.log"
    with (
        RESHARD_LOCK,
        path.open("w") as log,
        subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log) as tool,
    ):

        def await_slots(number: int) -> float:
            while tool.poll() is None and path.read_text().count(f"from {source.address} to") < number:
                time.sleep(0.001)
            return time.monotonic()

        try:
            start = await_slots(1)
            if atomic_s is None:
                slots = random.randint(2, MOVED_SLOTS)
                time.sleep(random.uniform(0, DELAY_SLOTS_MAX * (await_slots(slots) - start) / (slots - 1)))
            else:
                time.sleep(random.uniform(0, atomic_s))
            if tool.poll():
                raise RuntimeError(f"the reshard failed before the crash:\n{path.read_text()}")
            yield tool
            tool.wait(FAILOVER_S_MAX)
        finally:
            tool.kill()


def time_undisturbed(programs: tuple[str, str], is_atomic: bool) -> float:
    """Returns the duration of a reshard without a crash. Its slots must move, and it must have none of the outcomes."""
    with filled_cluster(programs, 1) as trial:
        with running_reshard(trial, 0 if is_atomic else None):
            start = time.monotonic()
        duration = time.monotonic() - start
        outcomes = classify(trial.cluster)
        if outcomes or serving_owners(trial.cluster)[MOVED_SLOTS - 1] is not trial.cluster.nodes[1]:
            raise RuntimeError(f"an undisturbed reshard failed, with the outcomes {sorted(outcomes)}")
        return duration


def crash_once(programs: tuple[str, str], network: int, part: str, atomic_s: float | None) -> set[str]:
    """Returns the outcomes of one run. A run whose reshard ends before the crash is repeated."""
    while True:
        with filled_cluster(programs, network) as trial:
            victim = trial.cluster.nodes[PARTS.index(part)]
            (replica,) = (node for node in trial.cluster.nodes if node.call("ROLE").split()[:2] == ["slave", victim.ip])
            with running_reshard(trial, atomic_s) as tool:
                if tool.poll() is not None:
                    continue
                victim.kill()
            with suppress(TimeoutError):  # without a failover, the run counts as down
                wait_until("the failover", partial(is_primary, replica), FAILOVER_S_MAX)
            time.sleep(SETTLING_S)
            return classify(trial.cluster)


def run_real(profile: str, is_atomic: bool, options: argparse.Namespace) -> dict[str, Counts]:
    server, cli = programs_of(profile, options)
    programs = server, "redis-cli" if is_since(profile, "redis-8.10") and not is_atomic else cli
    duration = time_undisturbed(programs, is_atomic)
    parts = [part for part in PARTS for _ in range(options.trials)]

    def run_share(job: int) -> list[tuple[str, set[str]]]:
        return [(part, crash_once(programs, 1 + job, part, duration if is_atomic else None)) for part in parts[job :: options.jobs]]

    counts = {part: Counts() for part in PARTS}
    with ThreadPoolExecutor(options.jobs) as pool:
        for share in pool.map(run_share, range(options.jobs)):
            for part, outcomes in share:
                counts[part].update(["runs", *outcomes])
    return counts


def run_simulated(profile: str, is_atomic: bool, options: argparse.Namespace) -> dict[str, Counts]:
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder, "reshard.lua")
        scenario.write_text(SCENARIO)
        command = [options.slotscope, "drill", scenario, "--during", "--faults", ",".join(PARTS), "--profile", profile]
        command += ["--set", f"atomic={str(is_atomic).lower()}"]
        done = subprocess.run(
            [*command, "--seeds", f"1..{options.seeds}", "--json", "-"], capture_output=True, text=True, check=False
        )
    if done.returncode not in (0, 1):
        sys.exit(done.stderr)
    failures = {failure["kind"]: failure for failure in json.loads(done.stdout)["failures"]}
    fields = {"runs": "runs"} | {name: f"{name}_runs" for name in COMPARED_OUTCOMES}
    counts = {part: Counts({name: failures[part][field] for name, field in fields.items()}) for part in PARTS}
    if not all(each["runs"] for each in counts.values()):
        sys.exit(f"the drill has no runs for a part of the reshard with {profile}")
    return counts


def fisher_p_value(hits_a: int, runs_a: int, hits_b: int, runs_b: int) -> float:
    """Returns the probability, at equal rates, of all splits of the hits that are at most as likely as this one."""
    hits = hits_a + hits_b
    ways = [comb(runs_a, share) * comb(runs_b, hits - share) for share in range(hits + 1)]
    return sum(each for each in ways if each <= ways[hits_a]) / sum(ways)


def compare(profile: str, is_atomic: bool, threshold: float, options: argparse.Namespace) -> bool:
    simulated = {} if options.real_only else run_simulated(profile, is_atomic, options)
    agrees = True
    for part, real in run_real(profile, is_atomic, options).items():
        for name in ("down", "open", "hidden", "lost"):
            row = f"{profile:13} {'atomic' if is_atomic else 'key by key':10} {part:7} {name:6} real {real[name]:3} of {real['runs']}"
            if simulated and name in COMPARED_OUTCOMES:
                hits, runs = simulated[part][name], simulated[part]["runs"]
                p_value = fisher_p_value(real[name], real["runs"], hits, runs)
                agrees &= p_value >= threshold
                row += f"   simulated {hits:3} of {runs}   p = {p_value:.2g}"
                row += "   DIFFERENT" if p_value < threshold else ""
            print(row, flush=True)
    return agrees


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, default=200, help="seeds of the drill")
    parser.add_argument("--trials", type=int, default=20, help="real runs of each part and version")
    parser.add_argument("--jobs", type=int, default=8, help="real clusters at once")
    parser.add_argument("--profile", action="append", help="only the server of this profile; can be repeated")
    parser.add_argument("--real-only", action="store_true", help="print the real counts, and compare nothing")
    for operand in ("slotscope", "redis", "valkey"):
        parser.add_argument(operand, type=lambda path: Path(path).absolute())
    options = parser.parse_args()
    if min(options.seeds, options.trials, options.jobs) < 1 or options.jobs > 255:
        parser.error("--seeds, --trials and --jobs must be at least 1, and --jobs at most 255")
    for path in (options.slotscope, options.redis, options.valkey):
        if not path.is_file():
            parser.error(f"there is no file {path}")
    releases = chosen_releases(options)
    cases = [(release, False) for release in releases]
    cases += [(release, True) for release in releases if is_since(release, "redis-8.10") or is_since(release, "valkey-9.1")]
    threshold = SIGNIFICANCE / (len(cases) * len(PARTS) * len(COMPARED_OUTCOMES))
    enter_namespace()
    results = [compare(release, is_atomic, threshold, options) for release, is_atomic in cases]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
