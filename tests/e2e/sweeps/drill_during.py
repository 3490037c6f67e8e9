#!/usr/bin/env python3
"""Checks `drill --during`. Each outcome is compared with a plain scenario that crashes the same node at the same time,
and then sends requests.

Usage: tests/e2e/sweeps/drill_during.py BUILD
"""

import json
import re
import shlex
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from collections.abc import Callable
from pathlib import Path
from typing import Any

KEYS = 600
CLUSTER = f'local c = cluster {{ primaries = 3, replicas = 1, keys = {KEYS}, node_timeout = "2s" }}\nwait "2s"\n'
# With a client of its own, a scenario gets none from the drill, so the probe can repeat the run exactly.
CLIENT = 'c:client { rate = 5, keys = "own:{1..20}" }\n'
RESHARD = "c:reshard { slots = 100, from = c.n1, to = c.n2 }\n"
# Appended to a scenario that has started its operation as `tool`.
PROBE = f"""
local name, time = setting("victim", ""), setting("time", duration "0s")
wait(time - now())
if name == "tool" then tool:kill() else find(name):kill() end
wait "90s"
local refuses, open, keys = false, false, 0
for _, each in ipairs(c.nodes) do
  if each:status() == "running" then
    open = open or each:call("CLUSTER NODES"):find("%[%d+%-[<>]%-") ~= nil
    if each:role() == "primary" then
      local _, err = each:connect():call "GET key:1"
      refuses = refuses or (err or ""):find "CLUSTERDOWN" ~= nil
      for slot in each:call("CLUSTER NODES"):gmatch "%[(%d+)%->%-" do
        local number = 0
        while slot_of("new:" .. number) ~= tonumber(slot) do number = number + 1 end
        refuses = refuses or c:set("new:" .. number, "value") == nil
      end
      keys = keys + #each:call "KEYS key:*"
    end
  end
end
say("probe: %s %s %s", tostring(refuses), tostring(open), tostring(keys < {KEYS}))
"""

program = str(Path(sys.argv[1], "slotscope").resolve())
problems: list[str] = []
checks = 0


def check(holds: object, what: str) -> None:
    global checks
    checks += 1
    if not holds:
        problems.append(what)


def slotscope(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([program, *arguments], cwd=folder, capture_output=True, text=True, check=False)


def drill(folder: Path, source: str, *options: str) -> tuple[int, dict[str, Any], str]:
    """Returns the exit status, the JSON verdict and the text."""
    (folder / "plan.lua").write_text(source)
    result = slotscope(folder, "drill", "plan.lua", "--during", "--json", "verdict.json", *options)
    if result.returncode > 1:
        sys.exit(f"drill_during: {source}{result.stderr}")
    return result.returncode, json.loads((folder / "verdict.json").read_text()), result.stdout


def parts(verdict: dict[str, Any]) -> dict[str, dict[str, Any]]:
    return {failure["kind"]: failure for failure in verdict["failures"]}


def runs_of(folder: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (folder / "results.jsonl").read_text().splitlines()]


def check_findings(folder: Path, verdict: dict[str, Any]) -> None:
    """The printed command must show the finding, and `explain` must offer the remedy."""
    for place in verdict["weak_places"] + verdict["unavoidable"]:
        words = shlex.split(place["reproduce"])
        check(words[:2] == ["slotscope", "view"], f"{place['reproduce']} opens the window")
        run = slotscope(folder, "run", *words[2:])
        check("SKIPPED" not in run.stdout + run.stderr, f"{place['reproduce']} skips the later steps")
        check(run.returncode == (place["kind"] != "left-open"), f"{place['reproduce']}: status {run.returncode}")
        if place["kind"] not in ("outage", "left-open"):
            continue
        text = " ".join(slotscope(folder, "explain", *words[2:]).stdout.replace("`", "").split())
        check(f"Cause: {place.get('cause', 'open-slot')} " in text, f"{place['reproduce']} shows {place['title']}")
        check(place["remedy"].split(".")[0] + " Tested" in text, f"explain has tested: {place['remedy']}")


def compare_with_requests(folder: Path, source: str, profile: str) -> None:
    start = source.replace("c:reshard {", "local tool = c:reshard { background = true,")
    (folder / "probe.lua").write_text(start + PROBE)
    for run in runs_of(folder / profile):
        found = run["outcome"]
        if run["set"]["fault"] == "undisturbed":
            continue
        victim, time = found["injected"].split(" at ")
        settings = ["--set", f"victim={victim}", "--set", f"time={time}", "--profile", profile]
        output = slotscope(folder, "run", "probe.lua", "--seed", run["seed"], *settings).stdout
        outcome = ("down" in found["fails_by"], found["open_slots"] > 0, found["counted_keys"] > 0)
        wanted = "probe: " + " ".join(str(each).lower() for each in outcome)
        check(wanted in output, f"{profile}, seed {run['seed']}, {found['injected']}: expected {wanted}")


def stuck_target(folder: Path) -> None:
    later = 'say "SKIPPED" expect(false, "SKIPPED")\n'
    for profile, is_stuck in ("redis-7.0", True), ("redis-8.6", True), ("valkey-9.1", False):
        status, verdict, _ = drill(folder, CLUSTER + CLIENT + RESHARD + later, "--seeds=1..4", "--profile", profile, "-o", profile)
        found = parts(verdict)
        check(list(found) == ["undisturbed", "source", "target", "replica", "bystander", "tool"], f"{list(found)}")
        check(status == 1 and found["target"]["down_runs"] > 0, f"{profile}: the crash of the target")
        causes = {place.get("cause") for place in verdict["weak_places"]}
        check(causes == {"open-slot", *["import-blocked"] * is_stuck}, f"{profile}: {causes}")
        check((found["source"]["down_runs"] > 0) == is_stuck, f"{profile}: the crash of the source")
        check(found["tool"]["stopped_runs"] == 4 and found["tool"]["result"] == "survived", "a killed tool")
        check_findings(folder, verdict)
        compare_with_requests(folder, CLUSTER + CLIENT + RESHARD, profile)


def lost_data(folder: Path) -> None:
    source = CLUSTER.replace("replicas = 1", "replicas = 0") + CLIENT + RESHARD
    status, verdict, _ = drill(folder, source, "--seeds=1..2", "--faults=target,tool", "-o", "redis-7.0")
    check(status == 1 and parts(verdict)["target"]["lost_runs"] == 2, "a target without a replica loses data")
    check_findings(folder, verdict)
    compare_with_requests(folder, source, "redis-7.0")
    _, _, text = drill(folder, CLUSTER.replace(f"keys = {KEYS}", "formed = true") + RESHARD, "--seeds=1", "--faults=tool")
    check(re.search(r"The tool is killed +1 +0 +unknown", text), "without keys, a loss is unknown")
    check(text.endswith("\nThe cluster survives the failures that were tried.\n"), f"a stopped operation is not called a success: {text}")


def background_and_tasks(folder: Path) -> None:
    source = CLUSTER + RESHARD.replace("{", "{ background = true,")
    source += 'at("3s", function() say "SKIPPED" end) every("3s", function() say "SKIPPED" end)\n'
    source += 'wait "1s" say "SKIPPED"\n'
    _, verdict, _ = drill(folder, source, "--seeds=1..3", "--faults=source,replica")
    check(verdict["weak_places"], "a reshard in the background is interrupted")
    check(parts(verdict)["replica"]["stopped_runs"] == 0, "the reshard goes on after the crash of a replica")
    check_findings(folder, verdict)


def moments_cover_all_operations(folder: Path) -> None:
    second = "c:reshard { slots = 100, from = c.n3, to = c.n1 }\n"
    drill(folder, CLUSTER + RESHARD + 'wait "10s"\n' + second, "--seeds=1..6", "--faults=source", "-o", "both")
    victims = [run["outcome"]["injected"].split()[0] for run in runs_of(folder / "both") if "injected" in run["outcome"]]
    check(victims.count("n1") >= 2 and victims.count("n3") >= 2, f"the sources of both reshards crash: {victims}")


def forks_equal_whole_runs(folder: Path) -> None:
    """Seed 10 crashes the target later than the other parts. Of two tasks at that instant, only the older precedes the crash."""
    reshard, seed = RESHARD.replace("{", "{ background = true,"), "--seeds=10..10"
    drill(folder, CLUSTER + reshard, seed, "-o", "first")
    times = {part: fault.split(" at ")[1] for part, fault in runs_of(folder / "first")[0]["outcome"]["chosen"].items()}
    check(times["target"] > times["source"] > times["tool"], f"the times differ: {times}")
    older, newer = (f'at("{times["target"]}", function() report("{name}", 1) end) wait "0s"\n' for name in ("older", "newer"))
    drill(folder, CLUSTER + older + reshard + 'wait "1ms"\n' + newer, seed, "--jobs=1", "-o", "forked")
    for run in runs_of(folder / "forked"):
        part = run["set"]["fault"]
        slotscope(folder, "sweep", "plan.lua", seed, "--set", f"fault={run['outcome'].get('injected', part)}", "-o", part)
        [whole] = runs_of(folder / part)
        check(all(run[key] == whole[key] for key in ("end", "why", "reports")), f"{part}: {run} ends as {whole}")
        check(run["measures"].items() <= whole["measures"].items(), f"{part}: {run} has the measures of {whole}")
        check(whole["outcome"].items() <= run["outcome"].items(), f"{part}: {run} has the outcome of {whole}")
        check(part != "target" or run["reports"] == {"older": 1}, f"the order at the crash: {run['reports']}")


def other_operations(folder: Path) -> None:
    common = {"undisturbed", "changed", "bystander", "tool"}
    moving = {"source", "target", "replica"}
    for operation, wanted in (
        ("c:scale { primaries = 4 }", common | moving | {"primary"}),
        ("c:scale { primaries = 2 }", common | moving | {"primary"}),
        ('c:rolling_restart { profile = "redis-8.6" }', common | {"primary"}),
        ('c:add_node(node {}) wait "3s" c:rebalance { use_empty = true }', common | moving),
    ):
        _, verdict, _ = drill(folder, CLUSTER + operation, "--seeds=1")
        check(set(parts(verdict)) == wanted, f"{operation} has the parts {list(parts(verdict))}")
        check(verdict["runs_without_result"] == 0, f"{operation}: every run has a result")
        check(parts(verdict)["undisturbed"]["result"] == "survived", f"{operation} succeeds")


def fails_undisturbed(folder: Path) -> None:
    full = 'c.n2:call "CONFIG SET maxmemory 1"\n'
    source = CLUSTER + full + f'assert({RESHARD}) say "SKIPPED"\n'
    status, verdict, text = drill(folder, source, "--seeds=1..2", "--faults=tool")
    check(status == 1 and "the operation fails in 2 of 2 runs" in text, "a reshard into a full node fails")
    check("does not fit" in verdict["weak_places"][0]["remedy"], "the remedy is about memory")
    check_findings(folder, verdict)


def sized_data(folder: Path) -> None:
    """The drained primary becomes a replica, and loads 50 MB while c:scale goes on."""
    source = 'local c = cluster { primaries = 4, replicas = 1, maxmemory = "64mb",\n'
    source += 'keys = { count = 8000, memory = "160MB", overhead = "3MB" } } wait "2s" c:scale { primaries = 3 }'
    status, verdict, _ = drill(folder, source, "--seeds=1..2", "--faults=undisturbed")
    percent = parts(verdict)["undisturbed"]["memory_percent"]
    check(status == 0 and abs(percent - (160 / 3 + 3) / 64 * 100) < 2, f"the scale-in ends at {percent}%")


def divided(folder: Path) -> None:
    options = ["--seeds=1..3", "--faults=source,tool"]
    _, whole, _ = drill(folder, CLUSTER + RESHARD, *options, "--jobs=1", "-o", "whole", "--junit", "whole.xml")
    for part in "1", "2":
        slotscope(folder, "drill", "plan.lua", "--during", *options, "--shard", f"{part}/2", "-o", part)
    merged = slotscope(folder, "merge", "1", "2", "-o", "merged", "--json", "merged.json")
    check(merged.returncode == 1 and "Undisturbed" in merged.stdout, "merge gives the verdict")
    check(runs_of(folder / "merged") == runs_of(folder / "whole"), "the parts have the runs of the whole")
    check(json.loads((folder / "merged.json").read_text())["failures"] == whole["failures"], "the same counts")
    results = folder / "whole/results.jsonl"
    before = results.read_text()
    results.write_text("".join(before.splitlines(keepends=True)[1::2]))
    drill(folder, CLUSTER + RESHARD, *options, "-o", "whole", "--resume")
    check(results.read_text() == before, "--resume completes the results")
    cases = ET.parse(folder / "whole.xml").iter("testcase")
    failed = [case.get("name") for case in cases if case.find("failure") is not None]
    check(failed == ["The source crashes"], f"JUnit fails {failed}")


def refusals(folder: Path) -> None:
    for source, arguments, words in (
        (CLUSTER, ["drill", "--during"], "has no operation"),
        (CLUSTER + RESHARD, ["drill", "--during", "--faults=changed"], "no node has this part"),
        (CLUSTER + RESHARD, ["drill", "--during", "--faults=zones"], "the kinds are undisturbed, source"),
        (CLUSTER + RESHARD, ["drill", "--faults=source"], "--during"),
        (CLUSTER + RESHARD, ["drill", "--during", "--repair"], "add c:fix()"),
        (CLUSTER + 'setting("fault", "")' + RESHARD, ["drill", "--during"], "its own setting"),
        (CLUSTER + RESHARD, ["run", "--set", "fault=n1 at 9s"], "no operation is running"),
        (CLUSTER + RESHARD, ["run", "--set", "fault=n9 at 2.05s"], 'no node "n9"'),
    ):
        (folder / "bad.lua").write_text(source)
        result = slotscope(folder, arguments[0], "bad.lua", *arguments[1:])
        check(result.returncode == 2 and words in result.stderr, f"{arguments}: {result.stderr}")
    for source, is_noted in (CLUSTER + RESHARD, True), (CLUSTER, False):
        (folder / "plain.lua").write_text(source)
        result = slotscope(folder, "drill", "plain.lua", "--faults=nodes", "--seeds=1", "--repair")
        check(result.returncode == 0 and ("--during tests it" in result.stdout) == is_noted, result.stdout)


GROUPS: list[Callable[[Path], None]] = [
    stuck_target,
    lost_data,
    background_and_tasks,
    moments_cover_all_operations,
    forks_equal_whole_runs,
    other_operations,
    fails_undisturbed,
    sized_data,
    divided,
    refusals,
]
for group in GROUPS:
    with tempfile.TemporaryDirectory() as name:
        group(Path(name))
for problem in problems:
    print(f"drill_during: FAILED: {problem}")
print(f"drill_during: {len(problems)} of {checks} checks failed" if problems else f"drill_during: {checks} checks passed")
sys.exit(bool(problems))
