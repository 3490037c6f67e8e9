#!/usr/bin/env python3
"""Every command that runs a scenario reports unused input, a limit, an error, and a trace that it cannot reproduce.

tests/e2e/cli/run_endings.py BUILD
"""

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from typing import NamedTuple

BUILD = Path(sys.argv[1]).resolve()
OLD_TRACE = Path(__file__).resolve().parents[2] / "traces" / "format-1-split-brain.trace"
TIMEOUT = 300  # seconds; only a failing test waits that long
IDLE_SAMPLES = 15  # 10 ms apart

START = """local c = cluster { primaries = 3, formed = true, node_timeout = setting("timeout", "1s"), profile = %s }
local client = c:client { rate = 10 }
exercise { "nodes", question = "How many nodes?", answer = 3 }
wait "2s"
"""
PLAIN = START % "nil"
IDLE = PLAIN + "client:stop() c.n1:kill() c.n2:kill() c.n3:kill()\n"  # hours of this cost little
FILES = {
    "plain.lua": PLAIN + 'setting("late", 1)',
    "varied.lua": PLAIN + 'report("draw", math.random(1000))',
    "fixed.lua": START % '"redis-8.6"',
    "default.lua": START % 'setting("profile", "redis-8.6")',
    "global.lua": 'profile { name = "redis-8.6" }\n' + PLAIN,
    "endless.lua": IDLE + 'while true do wait "1min" end',
    "long.lua": IDLE + 'wait "4200.5s"',
    "broken.lua": PLAIN + 'error "deliberate error"',
    "late-error.lua": PLAIN + 'wait "19h" error "deliberate error"',
    "lesson.lua": PLAIN + 'beat "One." wait "1s" beat "Two."',
    "endless-lesson.lua": IDLE + 'beat "One." while true do wait "1min" end',
    "no-replica.lua": 'local c = cluster { replicas = 1, formed = true, node_timeout = "1s" } c.n4:kill() wait "3s"',
    "untyped.lua": 'setting "careful"',
    "class.csv": "name,nodes\nAda,3\n",
    "exam.txt": "seed 7 rules 2\n",
    "saved-typo.lua": 'replay { settings = { ["timout"] = "2s" } }\n' + PLAIN,
    "saved-profile.lua": 'replay { settings = { profile = "valkey-9.1" } }\n' + START % '"redis-8.6"',
    "saved-failure.lua": 'replay { settings = { late = "2" }, actions = { { "1s", function(c) c.n1:kill() end } } }\n'
    + PLAIN.replace("wait", 'setting("late", 1)\nwait')
    + 'expect(c:owner(0), "served")',
    "odd-seeds.lua": PLAIN + 'if seed % 2 == 1 then setting("late", 1) end',
}
IMAGE = "-o out.png --size 640x360"
LIMIT = "did not end within"
NOT_REPRODUCED = "does not reproduce the run"
NO_SCENARIO = "is a trace, not a scenario"


class Command(NamedTuple):
    """A command line, and its exit status for each input. None: it would not end."""

    line: str
    plain: int
    misspelt: int
    endless: int | None
    broken: int
    old_trace: tuple[int, str]  # "": it shows the stored records, and has nothing to report


COMMANDS = [
    Command("run {}", 0, 2, None, 2, (0, NOT_REPRODUCED)),
    Command("explain {}", 0, 2, 2, 2, (0, NOT_REPRODUCED)),
    Command("drill {} --faults nodes --seeds 1", 1, 2, 2, 2, (2, NO_SCENARIO)),
    Command("sweep {} --seeds 1", 0, 2, 1, 1, (2, NO_SCENARIO)),
    Command("fork {} --at 1 --reseed 2", 0, 2, 0, 0, (0, NOT_REPRODUCED)),
    Command("fork {} --at 1 --reseed 2 " + IMAGE, 0, 0, 0, 0, (0, NOT_REPRODUCED)),
    Command("odds {} --when 'failovers > 9' --runs 10", 0, 2, 2, 2, (0, NOT_REPRODUCED)),
    Command("shrink {} --when 'failovers < 9' --runs 1", 0, 2, 0, 2, (0, NOT_REPRODUCED)),
    Command("grade {} --answers class.csv", 0, 2, 2, 2, (2, NOT_REPRODUCED)),  # it has other questions
    Command("render {} --at end " + IMAGE, 0, 0, 0, 2, (0, "")),
    Command("render {} -o out.pdf", 0, 0, 0, 2, (0, "")),
    Command("plot {} " + IMAGE, 0, 0, 0, 2, (2, "has no client workload")),
    Command("view {} --from end --size 640x360", 0, 0, 0, 2, (0, "")),
    Command("page {} --player ./", 0, 0, 0, 0, (0, "")),
    Command("serve {} -- true", 0, 2, 0, 2, (2, NO_SCENARIO)),
]

# A command line that succeeds without a warning, and options that have no effect on it.
UNUSED_OPTIONS = [
    ("render new.trace --at 1 " + IMAGE, ["--seed 2", "--profile valkey-9.1", "--set a=1", "--level 1"]),
    ("plot new.trace " + IMAGE, ["--seed 2", "--profile valkey-9.1", "--set a=1", "--level 1"]),
    ("page new.trace --player ./", ["--seed 2", "--profile valkey-9.1", "--set a=1"]),
    ("view new.trace --size 640x360", ["--seed 2"]),
    ("render results " + IMAGE, ["--seed 2", "--set a=1", "--at 1", "--tab why", "--select n1"]),
    ("render results " + IMAGE, ["--beat 1"]),
    ("render plain.lua --at 1 --as n1 " + IMAGE, ["--select n2", "--lens client"]),
    ("render plain.lua --at 1 " + IMAGE, ["--lens node", "--scale 0.5"]),
    ("render lesson.lua --beat 1 -o out.svg", ["--scale 2"]),
    ("render plain.lua --at 1 -o out.svg", ["--select n1"]),
    ("render no-replica.lua --at 1 " + IMAGE, ["--lens client"]),
    ("drill no-replica.lua --faults nodes --seeds 1 --set repair=on", ["--repair"]),
    ("fork plain.lua --at 1 --reseed 2", ["--show 1", "--theme light", "--size 640x360", "--scale 2"]),
    ("fork new.trace --at 1 --reseed 2 " + IMAGE, ["--view", "--seed 2", "--set a=1"]),
    ("odds new.trace --when 'failovers > 9' --runs 10", ["--seed 2"]),
    ("grade exam.txt -o exams", ["--until 5"]),
    ("run plain.lua --quiet", ["--log"]),
    ("run new.trace --json out.jsonl", ["--story"]),
    ("--render plain.lua --at 1 " + IMAGE, ["--title x", "--do x", "--bind 127.0.0.1", "--record r", "--until 2"]),
    ("--plot plain.lua " + IMAGE, ["--at 1", "--tab why", "--fork 1"]),
    ("--exam exam.txt --render " + IMAGE, ["--seed 2", "--set a=1"]),
]


def close_window(process: subprocess.Popen[str], awaits_end: bool) -> None:
    """SDL turns SIGTERM into a request to quit, once it catches that signal. A window that simulates never sleeps."""
    if not Path("/proc/self/status").exists():
        raise unittest.SkipTest("closing a window needs /proc")
    deadline = time.monotonic() + TIMEOUT
    idle_samples = 0
    while process.poll() is None and time.monotonic() < deadline:
        status = Path(f"/proc/{process.pid}/status").read_text()
        is_open = int(status.split("SigCgt:")[1].split()[0], 16) >> (signal.SIGTERM - 1) & 1
        idle_samples = idle_samples + 1 if is_open and "(sleeping)" in status else 0
        if is_open and (not awaits_end or idle_samples >= IDLE_SAMPLES):
            break
        time.sleep(0.01)
    process.terminate()


def call(line: str) -> subprocess.CompletedProcess[str]:
    """A line that begins with an option is for slotscope-view."""
    words = [str(BUILD / ("slotscope-view" if line.startswith("--") else "slotscope")), *shlex.split(line)]
    environment = {**os.environ, "SDL_VIDEODRIVER": "dummy", "XDG_STATE_HOME": str(Path.cwd())}
    pipe = subprocess.PIPE
    with subprocess.Popen(words, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=environment) as process:
        try:
            if line.startswith("view"):
                close_window(process, "--from end" in line)
            out, err = process.communicate(timeout=TIMEOUT)
        finally:
            process.kill()
    return subprocess.CompletedProcess(words, process.returncode, out, err)


class RunEndings(unittest.TestCase):
    def check(self, line: str, status: int, text: str = "") -> None:
        """The output has the text; without one, there is no warning."""
        with self.subTest(line):
            result = call(line)
            self.assertEqual(result.returncode, status, result.stderr)
            if text:
                self.assertIn(text, " ".join((result.stdout + result.stderr).split()))
            elif not line.startswith("serve"):  # it reports on standard error
                self.assertEqual(result.stderr, "")

    def test_a_setting_that_is_read_is_not_reported(self) -> None:
        for command in COMMANDS:
            self.check(command.line.format("plain.lua --set timeout=2s --set late=2"), command.plain)
        self.check("plot plain.lua fixed.lua new.trace --set late=2 " + IMAGE, 0)
        self.check("fork fixed.lua --at 1 --set late=2 --do 'setting(\"late\", 1)'", 0)

    def test_a_misspelt_setting_is_reported(self) -> None:
        for command in COMMANDS:
            self.check(command.line.format("plain.lua --set timout=2s"), command.misspelt, "--set timout: the scenario")

    def test_a_saved_setting_counts_like_an_option(self) -> None:
        for file, text in {"saved-typo.lua": "settings.timout: the scenario", "saved-profile.lua": "has no effect"}.items():
            for command in COMMANDS:
                self.check(command.line.format(file), command.misspelt, text)

    def test_a_reduced_scenario_reads_its_saved_settings(self) -> None:
        self.check("shrink saved-failure.lua --runs 10 -o reduced.lua", 0)
        self.check("run reduced.lua --quiet", 1, "served")

    def test_serve_refuses_a_setting_in_its_reports_or_before_the_command(self) -> None:
        self.check("serve plain.lua --set timout=2s --json serve.json --junit serve.xml -- true", 2, "--set timout")
        self.assertIn("--set timout", json.loads(Path("serve.json").read_text())["problem"])
        self.assertIn("<failure", Path("serve.xml").read_text())
        self.check("serve --primaries 3 --set timout=2s -- touch started", 2, "--set timout")
        self.assertFalse(Path("started").exists())

    def test_one_run_of_a_sweep_must_read_a_setting(self) -> None:
        self.check("sweep odd-seeds.lua --seeds 1..2 --vary late=1,2", 0)
        self.check("sweep odd-seeds.lua --seeds 1..2 --set late=2 --shard 2/2 -o even", 0)
        self.check("sweep odd-seeds.lua --seeds 2..2 --vary late=1,2", 2, "--set late")
        self.assertNotIn("passed", call("sweep plain.lua --seeds 1 --vary timout=1s,2s").stdout)

    def test_a_sweep_reports_every_unread_setting(self) -> None:
        for text in ["--set a: the scenario", "--set b: the scenario", "the profile valkey-9.1 has no effect"]:
            self.check("sweep fixed.lua --seeds 1 --set a=1 --set b=2 --profile valkey-9.1", 2, text)
        self.check("sweep plain.lua --seeds 1 --set a=1 --set late=2 --set b=2 -o unread", 2, "--set b")
        self.check("merge unread -o unread-merged", 2, "--set b")
        result = json.loads(Path("unread/results.jsonl").read_text())
        self.assertEqual((result["unread"], result["all_unread"]), ("a", ["a", "b"]))

    def test_a_stopped_run_does_not_deny_a_later_setting(self) -> None:
        for line in ["run --until 1", "explain --at 1", "sweep --seeds 1 --until 1", "render --at 1 " + IMAGE]:
            self.check(line + " plain.lua --set late=2", 0, "did not read this setting in the 1 s")

    def test_a_stopped_run_does_not_excuse_a_misspelt_setting(self) -> None:
        for line in ["run --until 1", "explain --at 1", "sweep --seeds 1 --until 1"]:
            self.check(line + " plain.lua --set timout=2s", 2, "--set timout")
            self.check(line + " saved-typo.lua", 2, "settings.timout")
            self.check(line + " fixed.lua --profile valkey-9.1", 2, "has no effect")
        self.check("run --until 1 plain.lua --set fault=n1", 0, "did not read this setting")

    def test_an_overridden_profile_is_reported(self) -> None:
        warning = "the profile valkey-9.1 has no effect"
        for command in COMMANDS:
            self.check(command.line.format("fixed.lua --set profile=valkey-9.1"), command.misspelt, warning)
        self.check("run global.lua --profile valkey-9.1", 2, warning)
        self.check("sweep fixed.lua --seeds 1 --vary profile=redis-8.6,valkey-9.1", 2, warning)
        self.check("run plain.lua --profile valkey-9.1", 0)
        self.check("run default.lua --profile valkey-9.1", 0)
        self.check("run fixed.lua --profile redis-8.6", 0)
        self.check("run fixed.lua --profile redis-8.6.10", 0, "expectations")
        self.check("run fixed.lua --profile redis-8.6.0", 2, "has no effect")

    def test_a_twin_obeys_the_profile(self) -> None:
        """One of its nodes has another release than the rest."""
        nodes = [("0-5460", "7.2.11"), ("5461-10922", "7.2.11"), ("10923-16383", "7.4.1")]
        state = [f"{i:040} 10.0.1.{i}:6379@16379 master - 0 0 {i} connected {slots}" for i, (slots, _) in enumerate(nodes, 1)]
        state += [f"10.0.1.{i}:6379> info\n# Server\nredis_version:{version}" for i, (_, version) in enumerate(nodes, 1)]
        Path("state.txt").write_text("\n".join(state) + "\n")
        Path("twin.lua").write_text(call("twin state.txt").stdout + 'report("releases", c.n1:version() .. " " .. c.n3:version())')
        self.check("run twin.lua", 0, "releases = redis-7.2 redis-7.4")
        self.check("run twin.lua --profile valkey-9.1", 0, "releases = valkey-9.1 valkey-9.1")

    def test_the_window_opens_before_the_run_is_simulated(self) -> None:
        """It is closed as soon as it is open, which is long before the scenario fails."""
        for start in ["--from=end", "--from=20h"]:
            self.check(f"view late-error.lua {start} --size 640x360", 0)

    def test_a_limit_is_reported(self) -> None:
        for command in COMMANDS:
            if command.endless is not None:
                text = "before the end of the scenario" if command.line.startswith("serve") else LIMIT
                self.check(command.line.format("endless.lua"), command.endless, text)
        self.check("render endless-lesson.lua --beat end " + IMAGE, 0, LIMIT + " 4 h")

    def test_pictures_reach_an_end_after_an_hour(self) -> None:
        self.check("render long.lua --at end " + IMAGE, 0, "t = 4202.500000 s")
        self.check("run long.lua --trace long.trace", 0, "4202.500 s of virtual time")
        self.assertEqual(self.image("plot long.lua"), self.image("plot long.trace"))

    def test_a_plot_shows_its_limit(self) -> None:
        self.check("run endless.lua --until 24h --trace endless.trace", 0)
        self.assertNotEqual(self.image("plot endless.lua"), self.image("plot endless.trace"))

    def test_an_error_is_reported(self) -> None:
        for command in COMMANDS:
            self.check(command.line.format("broken.lua"), command.broken, "broken.lua:5: deliberate error")

    def test_an_old_trace_is_not_passed_off_as_reproduced(self) -> None:
        for command in COMMANDS:
            self.check(command.line.format("old.trace"), *command.old_trace)

    def test_an_option_without_effect_is_reported_once(self) -> None:
        for line, options in UNUSED_OPTIONS:
            self.check(line, 0)
            with self.subTest(line, options=options):
                result = call(" ".join([line, *options]))
                self.assertEqual(result.returncode, 0, result.stderr)
                for option in options:
                    self.assertEqual(result.stderr.count(f"so {option.split()[0]} has no effect"), 1, result.stderr)
        self.check("fork new.trace --at 1 --seed 2 " + IMAGE, 0)  # this means --reseed

    def test_a_false_setting_is_false(self) -> None:
        drill = "drill no-replica.lua --faults nodes --seeds 1 --set repair="
        for value, status in {"false": 1, "No": 1, "off": 1, "0": 1, "true": 0, "YES": 0, "1": 0}.items():
            self.check(drill + value, status)
        self.check(drill + "never", 2, "expected true or false")
        self.check("run untyped.lua --set careful=false", 0, "Lua treats as true")

    def test_an_export_has_the_format_of_its_name(self) -> None:
        for line in ["plot plain.lua", "fork plain.lua --at 1 --reseed 2", "--exam --render"]:
            for name, start in {"named.svg": b"<?xml", "named.PDF": b"%PDF-"}.items():
                self.check(f"{line} -o {name}", 0)
                self.assertEqual(Path(name).read_bytes()[:5], start, line)
            self.check(line + " -o named.jpg", 2, "the ending chooses the format")
            self.check(line + " -o named.gif", 2, "a single picture")
        for line in ["page --player ./ -o a.pdf", "run --measures a.csv", "run --trace a.json", "sweep --seeds 1 -o b.csv"]:
            self.check(line + " plain.lua", 0, "whatever the name says")

    def test_a_moment_after_the_end_is_reported(self) -> None:
        self.check("page lesson.lua --player ./ --beat 3", 0)
        self.check("page lesson.lua --player ./ --beat 4", 2, "lesson.lua has 3 beats")
        self.check("render lesson.lua --beat 4 " + IMAGE, 2, "lesson.lua has 3 beats")
        self.check("page new.trace --player ./ --from 9", 0, "--from is after the end")
        self.check("render new.trace --at 9 " + IMAGE, 0, "--at is after the end")

    def image(self, line: str) -> bytes:
        result = call(line + " -o out.png --size 1280x720")
        self.assertEqual(result.returncode, 0, result.stderr)
        return Path("out.png").read_bytes()

    def test_a_small_image_shows_its_tab(self) -> None:
        tabs = ["inspector", "agreement", "sequence", "log"]
        images = {self.image(f"render new.trace --at 1 --select n1 --tab {tab}") for tab in tabs}
        self.assertEqual(len(images), len(tabs))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for name, content in FILES.items():
            Path(name).write_text(content)
        shutil.copy(OLD_TRACE, "old.trace")
        call("run plain.lua --trace new.trace").check_returncode()
        call("sweep varied.lua --seeds 2 -o results").check_returncode()
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]], verbosity=2)  # prints the reason of a skip
