#!/usr/bin/env python3
"""Takes every way to inject a fault through `shrink`, `odds`, the trials of `explain`, and the story.

Usage: tests/e2e/sweeps/every_fault.py BUILD [PART]. PART selects the ways whose Lua contains it.

The test fails if WAYS lacks a kind of fault of sim/trace/fault.h, or a command that starts one in injection.c.
"""

import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Way:
    kind: str
    command: str
    lua: str  # injects the fault at 1 s
    record: str  # a pattern for the fault's record, which `odds` prints
    story: str  # a pattern for the fault in the story
    name: str  # a pattern for its name in the trials
    conf: str = ""  # a directive without which the fault does no harm
    task: str = ""  # a task that starts at 0.5 s, and is harmless without the fault


KILLED = ("n1 is killed", "n1 crashes", "crash of n1")
SHUT_DOWN = ("n1 shuts down", "n1 shuts down", "shutdown of n1")
FROZEN = ("n1 freezes", "n1 freezes", "freeze of n1")
CUT = ("the network is cut", "n1.* cut off", "(isolation|cut).* n1")
DEGRADED = ("degrades.*latency", "link .* degrades", "link")
WAYS = [
    Way("EXIT", "KILL", "c.n1:kill()", *KILLED),
    Way("EXIT", "KILL", 'terminal "pkill -9 n1"', *KILLED),
    Way("EXIT", "KILL", "c.n1:power_off()", "n1 loses power", "n1 loses power", "power loss of n1"),
    Way("EXIT", "KILL", "c.n1:restart()", "n1 is killed", "n1 .*restarts", "restart of n1"),
    Way("EXIT", "KILL", "c:restart_all()", "n1 is killed", "restart", "restart of"),
    Way("EXIT", "TERMINATE", "c.n1:terminate()", *SHUT_DOWN),
    Way("EXIT", "TERMINATE", 'terminal "pkill n1"', *SHUT_DOWN),
    Way("EXIT", "CALL", 'c.n1:call("SHUTDOWN")', *SHUT_DOWN),
    Way("EXIT", "CALL", 'c.n1:call("DEBUG", "SEGFAULT")', *KILLED, conf="enable-debug-command yes"),
    Way("EXIT", "CONN_CALL", 'c.n1:connect():call("shutdown", "nosave")', *SHUT_DOWN),
    Way("EXIT", "CONN_CALL", 'terminal "redis-cli -h n1 shutdown"', *SHUT_DOWN),
    Way("EXIT", "CLIENT_CALL", 'shop:call("SHUTDOWN")', r"n\d shuts down", r"n\d shuts down", r"shutdown of n\d"),
    Way("FREEZE", "FREEZE", "c.n1:freeze()", *FROZEN),
    Way("FREEZE", "FREEZE", 'terminal "pkill -STOP n1"', *FROZEN),
    Way("SLOW", "SLOW", "c.n1:slow(1000)", "n1 is slowed", "n1 is slowed", "slowdown of n1",
        conf="enable-debug-command yes", task='wait "600ms" c.n1:call("DEBUG", "SLEEP", "0.002")'),
    Way("DISK_FULL", "DISK_FULL", "c.n1:fill_disk()", "n1 has a full disk", "disk", "full disk",
        conf="save 3600 1", task='wait "600ms" c.n1:call("BGSAVE")'),
    Way("DISK_SLOW", "DISK_SLOW", "c.n1:slow_disk(10000)", "times slower", "disk", "slowdown of n1",
        conf=r"appendonly yes\nappendfsync always"),
    Way("CLOCK", "CLOCK", 'c.n1:set_clock { behind = "3s" }', "n1 has a clock", "clock", "clock jump on n1",
        task='wait "480ms" c.n1:call("CLIENT", "PAUSE", "50")'),
    Way("NETWORK", "RULE_ADD", "isolate(c.n1)", *CUT),
    Way("NETWORK", "RULE_ADD", "cut(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 })", *CUT),
    Way("NETWORK", "RULE_ADD", "one_way(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 })", "cut one way", "n1", "(isolation|cut).* n1"),
    Way("NETWORK", "RULE_ADD", 'firewall(c.n1, { port = "client" })', "firewall", "firewall", "firewall"),
    Way("NETWORK", "RULE_ADD", 'link(c.n1, { c.n2, c.n3 }, { latency = "3s" })', *DEGRADED),
    Way("NETWORK", "ZONE_PROFILE", 'zone_link("a", "b", { latency = "3s" }) zone_link("a", "c", { latency = "3s" })', *DEGRADED),
    Way("MESSAGE", "MESSAGE_FAULT", 'delay_message { from = c.n5, to = c.n1, kind = "REPL", by = "9s" }',
        "delays one REPL", r"delays \w+ (REPL|message)", "late message", conf=r"min-replicas-to-write 1\nmin-replicas-max-lag 1"),
    Way("MESSAGE", "MESSAGE_FAULT", 'for i = 2, 3 do drop_message { from = c["n" .. i], to = c.n5, kind = "AUTH_ACK" } end',
        "drops one AUTH_ACK", "network drops", "late message", task='wait "600ms" c.n5:call("CLUSTER", "FAILOVER")'),
]  # fmt: skip

# The slow disk of a replica does no harm. The trials need a second fault, and `shrink` must remove it.
SCENARIO = """\
local c = cluster {{ primaries = 3, replicas = 1, node_timeout = "1s", formed = true, zones = {{ "a", "b", "c" }}, conf = "{conf}" }}
local shop = c:client {{ rate = 50 }}
wait "500ms"
c.n6:slow_disk(2)
spawn(function() {task} end)
wait "500ms"
{fault}
wait "3s"
report("acked", shop.acked)
expect(shop.acked >= 190, "the shop keeps writing")
"""


def missing_ways() -> list[str]:
    header = Path("sim/trace/fault.h").read_text()
    kinds = set(re.findall(r"FAULT_(\w+)", header.split("enum FaultKind {")[1].split("}")[0])) - {"NONE"}
    switch = Path("sim/world/faults/injection.c").read_text().split("switch (command->kind)")[1]
    commands = set()
    for cases, starts in re.findall(r"(.*?)return \(FaultEffect\)\{\w+, (.*?)\};", switch, re.DOTALL):
        if starts != "false":
            commands |= set(re.findall(r"case CMD_(\w+)", cases))
    if "EXIT" not in kinds or "KILL" not in commands:
        return ["the kinds of fault or their commands were not found in the source"]
    missing = (kinds - {way.kind for way in WAYS}) | (commands - {way.command for way in WAYS})
    return [f"WAYS has no row for {name}" for name in sorted(missing)]


class Bench:
    def __init__(self, program: Path, folder: Path) -> None:
        self.program, self.folder = program, folder

    def call(self, *arguments: str) -> tuple[int, str]:
        result = subprocess.run([self.program, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        return result.returncode, " ".join((result.stdout + result.stderr).split())

    def write(self, way: Way, fault: str) -> None:
        (self.folder / "s.lua").write_text(SCENARIO.format(conf=way.conf, fault=fault, task=way.task))

    def check_shrink(self, way: Way) -> str | None:
        self.write(way, "")
        if self.call("run", "s.lua", "--quiet")[0] != 0:
            return "the scenario fails without the fault"
        self.write(way, way.lua)
        _, output = self.call("shrink", "s.lua", "--runs", "48", "--jobs", "1")
        call = re.findall(r"(\w+) ?[({\"]", way.lua)[0]
        has_control = re.search(r"Without (one of )?its faults it passes", output)
        return None if has_control and call in output.split("local c")[-1] and "n6:slow_disk" not in output else output

    def check_odds(self, way: Way) -> str | None:
        self.write(way, f"if math.random(8) == 1 then {way.lua} end")
        seed = next((str(n) for n in range(1, 60) if self.call("run", "s.lua", "--quiet", "--seed", str(n))[0]), "1")
        _, output = self.call("odds", "s.lua", "--seed", seed, "--when", "acked < 190", "--runs", "12", "--jobs", "1")
        step = re.search(r"decisive .*?% -> .*?% (.*?)( \d+% -> |$)", output)
        is_dated = step and (step[1].startswith("1.000 ") or step[1].endswith("(injected at 1.000 s)"))
        return None if step and is_dated and re.search(way.record, step[1]) else output

    def check_trials(self, way: Way) -> str | None:
        self.write(way, way.lua)
        _, output = self.call("explain", "s.lua")
        return None if re.search(rf"\bno [\w ]*{way.name}[\w ,]* at 1\.\d+ s", output) else output

    def check_story(self, way: Way) -> str | None:
        self.write(way, way.lua)
        story = self.call("run", "s.lua", "--story")[1].split("--- summary")[0]
        return None if re.search(way.story, story) else story


def main() -> int:
    problems = missing_ways()
    ways = [way for way in WAYS if len(sys.argv) < 3 or sys.argv[2] in way.lua]
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(Path(sys.argv[1]).resolve() / "slotscope", Path(folder))
        checks = [bench.check_shrink, bench.check_odds, bench.check_trials, bench.check_story]
        for way in ways:
            problems += [f"{way.lua}: {check.__name__}: {output}" for check in checks if (output := check(way)) is not None]
    for problem in problems:
        print(f"every_fault: {problem}")
    count = len(ways) * len(checks) + 1
    print(f"every_fault: {len(problems)} of {count} checks failed" if problems else f"every_fault: {count} checks passed")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
