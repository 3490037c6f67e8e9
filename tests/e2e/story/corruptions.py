"""Tests the checker itself: it must accept the stories of some fixed runs, and reject them after each change that makes them false."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from causes import REASONS
from clauses import FORMS, parse
from generate import Action, Fault, Scenario
from review import Finding, check_story, steps_of, story_in
from runs import Simulator, harm_in
from timeline import Timeline

# An example of each sentence that gives an obstacle. {p} is a primary, {r} is its replica, and {q} is another primary.
OBSTACLES = {
    "retrying": "All slots are served, but requests of app still wait for a retry or a reply",
    "defeat": "{r} gets too few votes to replace {p}",
    "coverage": "{p} is marked FAIL, so other primaries stop serving too",
    "failed owner": "{p} is marked FAIL with 5,461 slots, so {q} refuses all requests",
    "still marked": "{p} is reachable, but {q} keeps it marked FAIL for at least two node timeouts",
    "slot without owner": "Without a working owner of slot 0, {q} refuses all requests",
    "uncovered": "{p} knows no owner of 5,461 slots, so it refuses all requests",
    "minority": "{q} suspects {p}, and stops serving without a majority of the 3 primaries",
    "rejoining": "{p} has regained a majority, and waits to learn whether it was replaced",
    "promoted": "{r} lacked a majority shortly before its promotion, and so waits until 6.0 s",
    "starting": "{p} has just started, and waits for 2 s to learn whether it was replaced",
    "no majority": "{p} refuses requests for lack of a majority",
    "misconf": "{p} cannot save to disk and refuses writes (MISCONF)",
    "cannot save": "{p} refuses writes because it cannot save to disk",
    "noreplicas": "{p} has too few replicas for min-replicas-to-write",
    "paused": "{p} has paused its clients",
    "blocked": "{p} is blocked",
    "loading": "{p} is loading its data",
    "disk": "{p} waits for its disk, and serves no request meanwhile",
    "migrate": "MIGRATE blocks {p} until the target {q} replies",
    "timeout": "A failover must wait for the node timeout, 2.0 s",
    "unnoticed": "Too few primaries suspect {p} for it to be marked FAIL",
    "no quorum": "A failover needs 2 of the 3 primaries, and no node reaches that many",
    "voters down": "A failover needs 2 of the 3 primaries, but {p} and {q} are down",
    "no replica": "{p} has no replica that could take over its slots",
    "replica down": "No replica can take over from {p}: {r} is down",
    "left behind": "{r} has replaced {p}, but did not know all its slots: 5,461 are still listed under {p}",
    "refused vote": "At 4.0 s, {q} refused to vote for {r}: the request had an old epoch",
    "votes": "{r} has 0 of the 2 votes needed to replace {p}",
    "lost election": "{r} got only 1 of the 2 votes needed to replace {p}, and may not try again before 13.0 s",
    "missed election": "{r} scheduled an election recently, so it may not begin one to replace {p} before 13.0 s",
    "old data": "{r} does not ask to replace {p}: its data is too old (cluster-replica-validity-factor)",
    "never synchronized": "{r} does not ask to replace {p}: it has not synchronized since its start or demotion",
    "unaware": "{r} has not learned that {p} is marked FAIL, so it asks for no votes",
    "replica closed": "{r} is a replica of {p}, but the firewall blocks its bus port",
    "bus closed": "The firewall keeps other nodes from connecting to the bus port of {p}",
    "new ID": "{p} has a new node ID, but other nodes still list its old one",
    "unreached": "app cannot reach {p}",
    "silent": "{p} does not reply",
    "slow": "The replies of {p} are slowed down",
    "old map": "app still has an old slot map, and sends requests to {p}, which is down",
    "open slot": "Slot {slot} is still open: for keys that it lacks, {p} replies ASK {q}",
    "import": "{p} still imports slot {slot} from {q}, so it ignores other claims of that slot",
}
EMPTY_RESTART = "a primary restarted empty before a failover, and a replica copied it"


class Case(NamedTuple):
    name: str
    scenario: Scenario
    reasons: set[str]  # all that are true in its verdict
    step: str  # a part of the step in which each obstacle is tried
    obstacles: set[str]  # all that are true in that step, each with its {p}
    changes: tuple[tuple[str, str], ...] = ()  # further patterns, and their false replacements


def scenario_with(*faults: Fault, replicas: int = 1, reshard: str = "", coverage: bool = True) -> Scenario:
    settings = {"cluster-node-timeout": "2000"} | ({} if coverage else {"cluster-require-full-coverage": "no"})
    operations = [Action(1, f"c:reshard {{ slots = 200, {reshard}, background = true }}")] if reshard else []
    return Scenario(0, "redis-7.0", 3, replicas, False, 600, ["app"], settings, faults=list(faults), operations=operations, end=8)


def crash(node: str, time: float = 1) -> Fault:
    return Fault("kill", (node,), Action(time, f"c.{node}:kill()"))


ISOLATION = Fault("isolate", ("n1",), Action(1.054, "isolate(c.n1)"))
CASES = [
    Case(
        "a crash",
        scenario_with(crash("n1")),
        {"a failover begins only after the node timeout"},
        "n1 crashes",
        {"timeout"},
        (
            ("n1 crashes", "n2 crashes"),
            ("n1 crashes", "n1 explodes"),
            ("Primary n1", "Replica n1"),
            ("33% of", "50% of"),
            ("are not served", "accept no writes"),
            ("timeout, 2.0", "timeout, 5.0"),
            ("replaces n1", "replaces n3"),
            (r"lasted \d+", "lasted 12"),
            ("no acknowledged write was", "7 acknowledged writes were"),
            ("crash of n1", "crash of n2"),
            ("served again.", "served again. A failover must wait for the node timeout, 2.0 s."),
            (r"\Z", " The loss goes back to the crash of n1 at 1.0 s."),
        ),
    ),
    Case(
        "no replica",
        scenario_with(crash("n1"), replicas=0, coverage=False),
        {"there was no replica to take over", "no replica was available to take over"},
        "n1 crashes",
        {"no replica n1"},
    ),
    Case(
        "a crash, while another shard lacks its replica",
        scenario_with(crash("n4", 0.2), crash("n1", 1.5)),
        {"a failover begins only after the node timeout"},
        "n1 crashes",
        {"timeout"},
    ),
    Case(
        "no majority",
        scenario_with(crash("n1", 0.2), crash("n2", 1.5)),
        {
            "too few primaries were left for a failover",
            "no side had the majority for a failover",
            "a primary without a majority stops serving",
        },
        "n2 crashes",
        {"no quorum", "voters down n1", "voters down n2"},
    ),
    Case(
        "an open slot",
        scenario_with(crash("n2", 1.304), reshard='from = c.n1, to = c.n2, pace = "2ms"'),
        {"a failover begins only after the node timeout"},
        "wins the election",
        {"open slot n1", "old map n2", "silent n2"},
        (
            (r", and the migration stops after \d+ of 200 slots", ""),
            (r"The migration stopped after \d+ of 200 slots\. ", ""),
            (r" Slot \d+ is still open\.$", ""),
            (r"1 slot is still not served", "5,461 slots are still not served"),
            (r"stopped after \d+", "stopped after 99"),
        ),
    ),
    Case(
        "an isolated source",
        replace(scenario_with(ISOLATION, reshard="from = c.n1, to = c.n2"), keys=6000, end=10),
        # After the failover, the target still imports a slot from n1, and so refuses all requests for the rest of the run.
        {"a migration left a slot open", "a primary with slots was marked FAIL"},
        "is cut off",
        {"timeout", "blocked n1"},  # n1 does wait in MIGRATE, but that is not why its requests fail
    ),
]


def examples(run: Timeline) -> Iterator[tuple[str, str]]:
    """Yields the name and the text of each obstacle, for every choice of the primaries."""
    slot = run.last("SLOT_OPENED", run.end).get("slot", 0)
    for p, q in (("n1", "n2"), ("n2", "n1"), ("n3", "n1"), ("n1", "n3")):
        for name, template in OBSTACLES.items():
            text = template.format(p=p, q=q, r=(run.replicas(p, 0) or ["n4"])[0], slot=slot)
            yield f"{name} {p}" if "{p}" in template else name, text + "."


def check_corruptions(simulator: Simulator, case: Case) -> Iterator[Finding]:
    output = simulator.run(case.scenario.script(), "--story", "--level", "1", "--until", str(case.scenario.end))
    run, harm = Timeline(simulator, case.scenario), harm_in(output)
    story = re.sub(r"\n {9}|(?<=\S)\n(?=\S)", " ", story_in(output))  # one line for each step
    yield from check_story(run, story, harm)

    def is_accepted(pattern: str, replacement: str) -> bool:
        changed, count = re.subn(pattern, replacement, story, count=1)
        if count == 0:
            raise ValueError(f"{case.name}: the story lacks {pattern}:\n{story}")
        return all(finding.passed for finding in check_story(run, changed, harm))

    for pattern, wrong in (*case.changes, (r"(?s)\n.*\n\n", "\n\n")):
        yield Finding("corrupted stories are rejected", not is_accepted(pattern, wrong), f"{pattern} -> {wrong}")

    def holds(begin: float, end: float, text: str) -> bool:
        """Judges the last clause of a text."""
        clauses = parse(run, begin, end, text)
        if not clauses:
            raise ValueError(f"no form matches {text}")
        return clauses[-1].is_true()

    steps = list(steps_of(story, run.end))
    faults = re.findall(r"The main cause.*?: ", steps[-1][2])[0]
    for reason in (*REASONS, EMPTY_RESTART):
        is_right = holds(0, run.end, f"{faults}{reason}.") == (reason in case.reasons)
        yield Finding("only the true reasons are accepted in a verdict", is_right, reason)
    begin, end, _ = [step for step in steps if case.step in step[2]][0]
    accepted = {name for name, text in set(examples(run)) if holds(begin, end, text)}
    for name in dict(examples(run)):
        yield Finding("only the true obstacles are accepted in a step", (name in accepted) == (name in case.obstacles), name)
    for form in FORMS:
        if form.tag == "obstacle":
            has_example = any(form.pattern.match(text) for _, text in examples(run))
            yield Finding("each obstacle has an example", has_example, form.pattern.pattern[-200:])
