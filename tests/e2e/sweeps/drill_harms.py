#!/usr/bin/env python3
"""Sends each kind of harm through an ordinary drill, a disturbed operation and an undisturbed one. All three must
judge it alike, in the line of the run, the text, the JSON verdict, JUnit and the exit status.

Usage: tests/e2e/sweeps/drill_harms.py BUILD
"""

import json
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from pathlib import Path
from typing import Any, NamedTuple


class Harm(NamedTuple):
    name: str
    options: str  # of the cluster
    setup: str  # makes the crash of n3 cause the harm
    fails_by: set[str]
    says: str  # a pattern in the text


SLOW = 'link(c.n3, copy, {{ {} }}) c:client {{ rate = 200, value_size = 2000, keys = "o:{{1..99999}}", in_order = true }}'
CACHE = 'maxmemory = "12mb", maxmemory_policy = "allkeys-lru", keys = { count = 600, memory = "24MB" }'
FILLER = 'c:client { rate = 100, value_size = 50000, keys = "o:{1..99999}", in_order = true } wait "4s"'
HARMS = [
    Harm("nothing", "keys = 300", "", set(), "The cluster survives"),
    Harm("own reports", "keys = 300", 'report("writes lost", 3) report("back", "no")', set(), "The cluster survives"),
    Harm("last writes", "keys = 300", SLOW.format('bandwidth = "125KB"'), set(), "does not count it"),
    Harm("usual evictions", CACHE, FILLER, set(), "The cluster survives"),
    Harm("refused writes", "keys = 300, min_replicas_to_write = 1", "", {"down", "outage"}, "min-replicas-to-write"),
    Harm("long outage", 'keys = 300, node_timeout = "62s"', "", {"outage"}, r"outage ends after \d+ s"),
    Harm("stale map", "keys = 300", 'c:client { rate = 20, policy = "lettuce" }', {"outage"}, "A client does not recover"),
    Harm("lagging replica", "keys = 300", SLOW.format('bandwidth = "20KB"') + ' wait "3s"', {"loss"}, r"\d+ keys are lost"),
    Harm("small replica", CACHE, 'copy:call "CONFIG SET maxmemory 6mb"', {"eviction"}, r"\d+ keys are evicted, and 0 would"),
]
OPERATION = "local moved = c:reshard { slots = 20, from = c.n1, to = c.n2 }\n"
# The end of the scenario, the options of the drill, the value of `fault`, and the name of its test case.
MODES = [
    ("", ["--faults=nodes"], "n3", "n3 crashes"),
    (OPERATION, ["--during", "--faults=bystander"], "bystander", "Another primary crashes"),
    (OPERATION + "c.n3:kill()\n", ["--during", "--faults=undisturbed"], "undisturbed", "No failure"),
]

program = str(Path(sys.argv[1], "slotscope").resolve())
problems: list[str] = []
checks = 0


def check(holds: object, what: str) -> None:
    global checks
    checks += 1
    if not holds:
        problems.append(what)


def drill(source: str, *options: str, seeds: int = 1) -> tuple[int, str, dict[str, Any], dict[str, Any], set[str | None]]:
    """Returns the exit status, the text, the outcomes and the JSON results by fault, and the failed test cases."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "plan.lua").write_text(source)
        command = [program, "drill", "plan.lua", f"--seeds=1..{seeds}", "--jobs=1", "-o", "out", "--json=a.json", "--junit=a.xml"]
        result = subprocess.run([*command, *options], cwd=folder, capture_output=True, text=True, check=False)
        if result.returncode > 1:
            sys.exit(f"drill_harms: {source}{result.stderr}")
        lines = [json.loads(line) for line in (folder / "out/results.jsonl").read_text().splitlines()]
        failures = json.loads((folder / "a.json").read_text())["failures"]
        cases = ET.parse(folder / "a.xml").iter("testcase")
        return (
            result.returncode,
            result.stdout,
            {line["set"]["fault"]: line.get("outcome", {}) for line in lines},
            {failure["fault"]: failure["result"] for failure in failures},
            {case.get("name") for case in cases if case.find("failure") is not None},
        )


def scenario(options: str, setup: str = "") -> str:
    timeout = "" if "node_timeout" in options else ', node_timeout = "2s"'
    head = f"local c = cluster {{ primaries = 3, replicas = 1, {options}{timeout} }}\n"
    return f'{head}local copy = c:replicas_of(c.n3)[1]\n{setup}\nwait "1s"\n'


def send_through_all_modes(harm: Harm) -> None:
    for ending, options, fault, case in MODES:
        status, text, outcomes, results, failed = drill(scenario(harm.options, harm.setup) + ending, *options)
        what, fails = f"{harm.name}, {fault}", bool(harm.fails_by)
        check(set(outcomes[fault].get("fails_by", ["?"])) == harm.fails_by, f"{what}: {outcomes[fault]}")
        check(status == fails, f"{what}: status {status}")
        check(results[fault] == ("failed" if fails else "survived"), f"{what}: JSON has {results[fault]}")
        check((case in failed) == fails, f"{what}: JUnit fails {failed}")
        check(re.search(harm.says, text), f"{what}: no {harm.says!r} in\n{text}")
        check(text.count("The cluster survives the failures") == (not fails), f"{what}: the last line of\n{text}")
        if harm.name == "usual evictions":
            check(outcomes[fault].get("evicted_keys", 0) > 50, f"{what}: the cache is not full")


def failed_operations() -> None:
    """Only an operation that fails by itself counts."""
    full = scenario("keys = 3000", 'c.n2:call "CONFIG SET maxmemory 1"') + OPERATION
    status, text, outcomes, _, _ = drill(full, "--during", "--faults=undisturbed")
    check(status == 1 and "operation" in outcomes["undisturbed"]["fails_by"], f"a full target: {outcomes}")
    check(outcomes["undisturbed"]["operations"][0]["reason"].get("error") == "OOM", f"the reason: {outcomes}")
    check("Remedy: The data does not fit" in text, f"the remedy for a full target:\n{text}")
    status, _, outcomes, _, _ = drill(scenario("keys = 300") + OPERATION, "--during", "--faults=tool")
    check(status == 0 and outcomes["tool"]["operations"][0]["reason"]["kind"] == "killed", f"a killed tool: {outcomes}")


def long_loading() -> None:
    """Loading is excused after a restart of all nodes, but not in a rolling restart."""
    source = 'cluster { primaries = 3, node_timeout = "2s", appendonly = true, appendfsync = "always",\n'
    source += 'keys = { count = 300, memory = "30GB" } }'
    _, text, outcomes, _, _ = drill(source, "--faults=power,rolling")
    check(outcomes["power"]["longest_outage_s"] > 60 and outcomes["power"]["survived"], f"{outcomes['power']}")
    check("outage" in outcomes["rolling"]["fails_by"], f"a rolling restart without replicas:\n{text}")


def remedies() -> None:
    """If a primary crashes while its replica restarts, a restart of that primary can erase the shard."""
    source = scenario('keys = { count = 3000, memory = "60MB" }, node_timeout = "5s", profile = "redis-7.4"')
    source += 'wait "9s" c:rolling_restart { profile = "redis-8.6" }\n'
    _, text, _, _, _ = drill(source, "--during", "--faults=primary", seeds=5)
    check(re.search(r"Remedy: Force a failover.*\n   Avoid: Restart n\d\. This loses \d+ keys", text), text)
    restarts = re.findall(r"Remedy: Restart.*", text)
    check(all(re.search("lose|lost no key", remedy) for remedy in restarts), f"a restart without its price:\n{text}")
    alone = scenario("keys = 300").replace("replicas = 1", "replicas = 0") + OPERATION
    _, text, _, _, _ = drill(alone, "--during", "--faults=bystander")
    check(re.search(r"Remedy: .*This loses \d+ keys", text), f"a remedy without its price:\n{text}")


for each in HARMS:
    send_through_all_modes(each)
failed_operations()
long_loading()
remedies()
for problem in problems:
    print(f"drill_harms: FAILED: {problem}")
print(f"drill_harms: {len(problems)} of {checks} checks failed" if problems else f"drill_harms: {checks} checks passed")
sys.exit(bool(problems))
