#!/usr/bin/env python3
"""Puts a marked password into a scenario in every way that the API allows, and searches the output of every command for it.

tests/e2e/cli/password_ways.py BUILD
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

BUILD = Path(sys.argv[1]).resolve()
SCENARIOS = Path("scenarios").resolve()
MARK = "zqmarker"  # an ordinary word, so that only its place shows it to be a password
OPTION = "--allow-secrets"
PAGE = "--player ./ -o page.html"

START = """local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "1s" }
local client = c:client { rate = 10 }
exercise { "nodes", question = "How many nodes?", answer = 6 }
wait "1s"
"""
# PW stands for the expression that gives the password.
WAYS = [
    "node { requirepass = PW }",
    'node { ["masterauth"] = PW }',
    'node { profile = "valkey-9.1", primaryauth = PW }',
    "node { tls_key_file_pass = PW }",
    'cluster { name = "b", requirepass = PW, masterauth = PW }',
    'node("port 7000\\nrequirepass " .. PW)',
    'node { conf = "requirepass `" .. PW }',
    'node { conf = "# requirepass " .. PW }',
    'node { conf = "user app on ~* >" .. PW }',
    'node { conf = "include a.conf", files = { ["a.conf"] = "REQUIREPASS " .. PW } }',
    'node { conf = "aclfile users.acl", files = { ["users.acl"] = "user app on >" .. PW .. " +@all" } }',
    'c.n4:kill() c.n4:write_conf("cluster-enabled yes\\nmasterauth " .. PW)',
    'c.n1:call("CONFIG", "SET", "requirepass", PW)',
    'c.n1:call("config set maxmemory 0 masterauth " .. PW)',
    'node("rename-command CONFIG hidden"):call("hidden", "set", "requirepass", PW)',
    'c.n1:admin("ACL", "SETUSER", "app", "on", ">" .. PW)',
    'c.n1:cli("PING\\nauth " .. PW)',
    'c.n1:connect():call("AUTH", "app", PW)',
    'c.n1:connect():cli("HELLO 3 AUTH app " .. PW)',
    'c:call("AUTH", PW)',
    'client:call("MIGRATE", c.n2.ip, 6379, "k", 0, 100, "AUTH", PW)',
    'client:connect(c.n1):call("AUTH " .. PW)',
    'c.n1:migrate(c.n2, "k", { user = "app", password = PW })',
    "local _ = c:move_slot(0, c.n2, { password = PW })",
    "local _ = c:rolling_restart { password = PW }",
    'terminal("redis-cli -h n1 -a " .. PW .. " ping")',
    'terminal("redis-cli -u redis://app:" .. PW .. "@n1 ping")',
    'terminal("export REDISCLI_AUTH=" .. PW)',
    'terminal("redis-cli -h n1 config set masterauth " .. PW)',
]
# No search of the source can evaluate this, so only the run shows the password.
COMPUTED = f'("{MARK[::-1]}"):reverse()'
ONLY_IN_SOURCE = [
    f'local password = "{MARK}"',
    'local options = { requirepass = "password" }',
    f'local word = "{MARK}"\nif false then c.n1:call("AUTH", word) end',
    f'local word = setting("word", "{MARK}")\nif false then node {{ requirepass = word }} end',
    f'setting("db_password", "{MARK}")',
    f"local unused = [==[\nport 7000\n  requirepass {MARK}\n]==]",
    f"-- requirepass {MARK}",
    f'--[[ node {{ masterauth = "{MARK}" }} ]]',
    f"-- The password is {MARK}7.",
    f'say "Log in with `redis-cli -a {MARK}`."',
]
HARMLESS = [
    'node { requirepass = setting("password", ""), conf = "# requirepass is not set\\nuser app on nopass +@all" }',
    'c.n4:admin "CONFIG SET masterauth old-secret" terminal "redis-cli -h n4 config set masterauth old-secret"',
    'c:set("password", "tea") local token = "client-1" for pass = 1, 2 do token = "client-2" end',
    'say "AUTH failed, as the password is wrong. Use `CONFIG SET requirepass` or `redis-cli -a PASSWORD` to set the password of n1."',
    'c.n1:log():find("auth granted", 1, true) -- see https://example.org/@ada',
]
# The command lines for one scenario, in an order in which each finds its input. The rest read no scenario.
COMMANDS = [
    "run {} --log --trace a.trace --json a.json --measures measures.json",
    "run a.trace --story",
    "run a.trace --json b.json",
    "check a.trace",
    "explain {} --json diagnosis.json",
    "sweep {} --seeds 1..2 --shard 1/2 -o part1",
    "sweep {} --seeds 1..2 --shard 2/2 -o part2",
    "merge part1 part2 -o merged",
    "drill {} --faults nodes --seeds 1 -o drill --json drill.json --junit drill.xml",
    "shrink {} --when 'failovers < 9' --runs 1 -o small.lua",
    "fork {} --at 0.5 --reseed 2 --trace fork",
    "odds {} --when 'failovers > 9' --runs 10 -o odds",
    "grade {} --answers class.csv -o marks",
    "grade {} --zip",
    "serve {} --port 0 --record served.trace --logs logs --json report.json --junit report.xml -- true",
    "render {} --beat end --size 640x360 -o figure.svg",
    "plot {} --size 640x360 -o plot.svg",
    "page {} " + PAGE,
    "page a.trace " + PAGE,
    "site course.txt -o site",
    "twin my.lua -o twin.lua",
]
WITHOUT_OUTPUT_OF_A_RUN = {"view", "new", "list", "exam", "slot", "help"}
PRIVATE = "a.trace a.json b.json part1 part2 merged drill fork-1.trace fork-2.trace odds".split()


def is_private(path: Path) -> bool:
    return all(each.stat().st_mode & 0o077 == 0 for each in [path, *path.rglob("*")])


def contents(path: Path) -> bytes:
    if path.suffix != ".zip":
        return path.read_bytes()
    with zipfile.ZipFile(path) as archive:
        return b"".join(archive.read(name) for name in archive.namelist() if not name.startswith("program/"))


class PasswordWays(unittest.TestCase):
    program: Path
    installed: Path  # the scenarios that come with the program

    @classmethod
    def setUpClass(cls) -> None:
        """Installs the programs with a placeholder for the player, which `make test` does not build."""
        root = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        player = root / "share/slotscope/player"
        (player / "manual").mkdir(parents=True)
        (player / "manual/pages.json").write_text('{"pages":{"exam":{}}}')
        for name in "site-player.js editor.js player.css site.js site-search.js site.css notices.txt".split():
            (player / name).write_text(name)
        cls.installed = Path(shutil.copytree(SCENARIOS, player.parent / "scenarios"))
        (root / "bin").mkdir()
        shutil.copy(BUILD / "slotscope-view", root / "bin")
        cls.program = Path(shutil.copy(BUILD / "slotscope", root / "bin"))
        os.umask(0o022)

    def begin(self, source: str, encoding: str = "utf-8") -> None:
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        Path("my.lua").write_text(source + "\n", encoding=encoding)
        Path("course.txt").write_text("my.lua\n")
        Path("class.csv").write_text("name,nodes\nAda,6\n")

    def call(self, line: str, *statuses: int) -> str:
        done = subprocess.run([self.program, *shlex.split(line)], input="", capture_output=True, text=True, timeout=300, check=False)
        self.assertIn(done.returncode, statuses or (0,), f"{line}: {done.stderr}")
        return done.stdout + done.stderr

    def refused(self, line: str, cause: str = "has a password") -> None:
        before = set(Path().rglob("*"))
        message = self.call(line, 2)
        self.assertRegex(message, rf"{cause}.*{OPTION}.*\n\Z")
        self.assertNotIn(MARK, message)
        self.assertEqual(set(Path().rglob("*")), before)

    def check_files(self) -> None:
        for path in Path().rglob("*"):
            if path.is_file() and path != Path("my.lua") and not is_private(path):
                self.assertFalse(MARK.encode() in contents(path), f"others can read the password in {path}")

    def test_a_password_in_a_run_is_not_published(self) -> None:
        for way in WAYS:
            with self.subTest(way):
                self.begin(START + way.replace("PW", COMPUTED))
                self.assertNotIn(MARK, self.call("run my.lua --log --trace a.trace --json a.json"))
                for line in ["run a.trace --story", "explain a.trace", "sweep my.lua --seeds 1 -o sweep"]:
                    self.assertNotIn(MARK, self.call(line, 0, 1))
                for name in ["a.trace", "a.json", "sweep"]:
                    self.assertTrue(is_private(Path(name)), name)
                for line in ["page my.lua " + PAGE, "page a.trace " + PAGE, "site course.txt -o site"]:
                    self.refused(line)

    def test_a_password_in_the_source_is_not_published(self) -> None:
        literal = [way.replace("PW", f'"{MARK}"') for way in WAYS]
        for way in [*(f"if false then {each} end" for each in literal), *(f"-- {each}" for each in literal), *ONLY_IN_SOURCE]:
            with self.subTest(way):
                self.begin(START + way)
                self.refused("page my.lua " + PAGE, "my.lua:[56]: the scenario has a password")
                self.refused("site course.txt -o site")
                self.call("sweep my.lua --seeds 1 -o sweep")
                self.check_files()
        self.begin(START + ONLY_IN_SOURCE[0], "utf-16")
        self.refused("page my.lua " + PAGE)

    def test_a_trace_whose_narration_has_a_password_is_not_published(self) -> None:
        self.begin(START + ONLY_IN_SOURCE[-1])
        self.call("run my.lua --trace a.trace")
        self.assertTrue(is_private(Path("a.trace")))
        self.refused("page a.trace " + PAGE)

    def test_a_lesson_that_was_edited_in_place_is_searched(self) -> None:
        self.begin("")
        (lesson,) = self.installed.glob("lessons/04-*.lua")
        self.addCleanup(lesson.write_text, lesson.read_text())
        lesson.write_text(f"{lesson.read_text()}\nnode {{ requirepass = {COMPUTED} }}\n")
        Path("course.txt").write_text("4\n")
        self.refused("page 4 " + PAGE)
        self.refused("site course.txt -o site")

    def test_a_late_password_is_found(self) -> None:
        for end in ["", 'error "deliberate"', 'while true do wait "1h" end']:
            self.begin(f'wait "2h" node {{ requirepass = {COMPUTED} }}:kill() {end}')
            self.refused("page my.lua " + PAGE)

    def test_no_command_shows_a_password(self) -> None:
        named = set(re.findall(r"^  slotscope ([a-z]+) ", self.call("--help"), re.MULTILINE))
        self.assertEqual(named - WITHOUT_OUTPUT_OF_A_RUN, {line.split()[0] for line in COMMANDS})
        # The replica and the connection get errors, which must not quote the password.
        code = 'c.n4:admin("CONFIG", "SET", "masterauth", PW) c.n1:connect():cli("AUTH " .. PW) wait "1s"'
        for value, options in [(f'"{MARK}"', ""), (COMPUTED, ""), ('setting("pw", "")', f" --set pw={MARK}")]:
            self.begin(START + code.replace("PW", value))
            for command in COMMANDS:
                with self.subTest(command, password=value):
                    name = command.split()[0]
                    statuses = (2,) if name in ("page", "twin") or (name == "site" and not options) else (0, 1)
                    self.assertNotIn(MARK, self.call(command.format("my.lua" + options), *statuses))
            self.check_files()
            self.assertEqual([name for name in PRIVATE if not is_private(Path(name))], [])

    def test_a_password_in_a_setting_is_not_published(self) -> None:
        self.begin(START + 'node { requirepass = setting("word", ""), conf = setting("conf", "") }')
        for setting in [f"word={MARK}", f"password={MARK}", f"'conf=user app on >{MARK}'"]:
            self.refused(f"page my.lua --set {setting} {PAGE}")
        self.begin(START + 'node { requirepass = setting("requirepass", "") }')
        self.assertNotIn(MARK, self.call(f"sweep my.lua --seeds 1 --vary requirepass={MARK},other -o sweep"))
        self.check_files()

    def test_existing_outputs_become_private(self) -> None:
        self.begin(START + f"node {{ requirepass = {COMPUTED} }} c:move_slot(0, c.n2)")
        Path("a.trace").write_text("old")
        self.call("run my.lua --trace a.trace")
        with Path("b.trace").open("wb") as redirected:
            subprocess.run([self.program, "run", "my.lua", "--trace", "-"], stdout=redirected, check=True)
        self.call("drill my.lua --during --faults source --seeds 1 -o during", 0, 1)
        Path("shared").mkdir()
        Path("shared/notes.txt").write_text("notes")
        self.call("sweep my.lua --seeds 1 -o shared")
        self.assertEqual([path.name for path in Path("shared").iterdir() if not is_private(path)], ["notes.txt"])
        self.assertEqual(Path("shared").stat().st_mode & 0o777, 0o755)
        self.assertEqual([name for name in ["a.trace", "b.trace", "during"] if not is_private(Path(name))], [])

    def test_the_option_allows_a_password(self) -> None:
        self.begin(START + f'node {{ requirepass = "{MARK}" }}')
        self.call(f"page my.lua {PAGE} {OPTION}")
        self.call(f"site course.txt -o site {OPTION}")
        for path in [Path("page.html"), Path("site/my.html")]:
            self.assertIn(MARK, path.read_text())
            self.assertFalse(is_private(path))

    def test_a_scenario_without_a_password_is_published(self) -> None:
        self.begin(START + "\n".join(HARMLESS))
        for line in ["run my.lua --trace a.trace", "sweep my.lua --seeds 1 -o sweep", "page a.trace " + PAGE, "page my.lua " + PAGE]:
            self.call(line)
        self.assertEqual([path for path in Path().rglob("*") if is_private(path) and path.name != ".slotscope-lock"], [])

    def test_a_teacher_can_publish_copies_of_the_lessons(self) -> None:
        for path in sorted(SCENARIOS.rglob("*.lua")):
            with self.subTest(path.name):
                # Only the lab with the dummy password is played; of the others, the source is searched.
                source = path.read_text()
                self.begin(f"{source}\n-- changed" if "old-secret" in source else f"if false then\n{source}\nend")
                self.call("page my.lua " + PAGE)
                if "old-secret" in source:
                    self.call("run my.lua --trace a.trace")
                    self.call("page a.trace " + PAGE)
                    self.call("site course.txt -o site")

    def test_only_an_anonymous_twin_is_published(self) -> None:
        self.begin("")
        nodes = shlex.quote(str(SCENARIOS / "examples/nodes.txt"))
        self.call(f"twin {nodes} -o my.lua")
        self.call("run my.lua --trace a.trace")
        Path("unreached.lua").write_text(f"if false then\n{Path('my.lua').read_text()}\nend")
        for line in ["page my.lua " + PAGE, "page a.trace " + PAGE, "page unreached.lua " + PAGE, "site course.txt -o site"]:
            self.refused(line, "not anonymous")
        self.call(f"page my.lua {PAGE} {OPTION}")
        self.call(f"twin {nodes} --anonymous -o my.lua")
        # A twin gives this password to a replica whose link is down.
        unlinked = '  node_options = { n4 = { masterauth = "link-is-down" } }, like ='
        Path("my.lua").write_text(Path("my.lua").read_text().replace("  like =", unlinked))
        for line in ["run my.lua --trace a.trace", "page my.lua " + PAGE, "page a.trace " + PAGE, "site course.txt -o site"]:
            self.call(line)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
