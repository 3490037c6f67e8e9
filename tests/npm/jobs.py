#!/usr/bin/env python3
"""Installs the npm package into an empty folder outside the checkout, and does a teacher's and a student's jobs with it.

It runs on Linux, macOS and Windows. With --native, every job must also print and write the same as that program.
THOROUGH=1 compares the traces of all lessons instead of two, and waits for a grader's limit of CPU time.
"""

import argparse
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path, PureWindowsPath

ROOT = Path(__file__).resolve().parents[2]
CLIENTS = ROOT / "tests/e2e/assignment/clients"
HAND_INS = ROOT / "tests/scenarios/hand-ins"
IS_THOROUGH = bool(os.environ.get("THOROUGH"))
PATIENCE_S = 600
FOLDER = "Übung 3 数据"

# The exit status, a part of the output, and the command line. Later jobs use the files of earlier ones.
JOBS: list[tuple[int, str, list[str]]] = [
    (0, "09-anatomy-of-a-failover.lua", ["list"]),
    (0, "5735  café", ["slot", "café"]),
    (0, "second failover", ["run", "9", "--trace", "nine.trace"]),
    (0, "", ["check", "nine.trace"]),
    (0, "", ["run", "13", "--story"]),
    (0, "", ["run", f"{FOLDER}/crash.lua", "--trace", f"{FOLDER}/crash.trace"]),
    (0, "Café", ["run", "wide.lua"]),
    (2, "quiz.lua", ["run", "quiz.lua", "--trace", "quiz.lua"]),
    (2, "missing.lua", ["run", "missing.lua"]),
    (0, "", ["page", "13", "-o", "lesson.html"]),
    (0, "", ["site", "course.txt", "-o", "site"]),
    (0, "", ["site", "course.txt", "-o", "site"]),
    (0, "marks.csv", ["grade", "submissions", "--course", "course.txt"]),
    (0, "marks.csv", ["grade", "submissions", "--course", "course.txt"]),
    (0, "marks.csv", ["grade", "10", "--answers", "class.csv", "-o", "answers"]),
    (1, "Points: 0 of 100", ["exam", "--seed", "7", "--name", "Mia", "-o", "exam.txt"]),
    (0, "has no replica", ["explain", "nodes.txt"]),
    (1, "", ["explain", "crash", "--at", "8s"]),
    (0, "", ["twin", "nodes.txt", "-o", "twin.lua"]),
    (0, "", ["sweep", "crash", "--seeds", "1..4", "--jobs", "2", "-o", "sweep"]),
    (0, "", ["drill", "whole", "--faults", "nodes", "--seeds", "1", "--jobs", "2", "-o", "drill"]),
    (0, "", ["fork", "9", "--at", "17s", "--do", "c.n2:kill()"]),
    (0, "", ["odds", "outage", "--when", "failover > 7s", "--runs", "10", "--jobs", "2"]),
    (0, "", ["shrink", "outage", "--when", "failover > 1s", "--runs", "8", "--jobs", "2", "-o", "small.lua"]),
]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive", type=lambda path: Path(path).resolve())
    parser.add_argument("--native", type=lambda path: Path(path).resolve(), help="the native program")
    parser.add_argument("--wine", type=lambda path: Path(path).resolve(), help="a folder with node.exe and python.exe")
    parser.add_argument("-k", help="only the tests whose names contain this")
    return parser.parse_args()


OPTIONS = parse_options()
needs_signals = unittest.skipIf(OPTIONS.wine or os.name == "nt", "a test cannot press Ctrl-C in a console of Windows")
needs_native = unittest.skipUnless(OPTIONS.native, "there is no native program to compare with")


def install(prefix: Path) -> list[str]:
    """Installs the archive as the manual says, and returns the command. Wine cannot run npm's batch files."""
    words = ["install", "--global", "--offline", "--no-audit", "--no-fund", "--prefix"]
    if OPTIONS.wine:
        node = ["wine", str(OPTIONS.wine / "node.exe")]
        npm = [*node, f"Z:{OPTIONS.wine}/node_modules/npm/bin/npm-cli.js", *words, f"Z:{prefix}", f"Z:{OPTIONS.archive}"]
        command = [*node, f"Z:{prefix}/node_modules/slotscope/bin/slotscope.cjs"]
    else:
        npm = [shutil.which("npm") or "npm", *words, str(prefix), str(OPTIONS.archive)]
        command = [str(prefix / ("slotscope.cmd" if os.name == "nt" else "bin/slotscope"))]
    status, output = run(npm, prefix)
    if status != 0:
        sys.exit(f"the archive cannot be installed:\n{output}")
    return command


def run(command: Sequence[str], folder: Path) -> tuple[int, str]:
    """The output goes to a file, because Node.js cannot use the pipes of Wine."""
    with tempfile.TemporaryFile() as output:
        status = subprocess.call(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=output, timeout=PATIENCE_S)
        output.seek(0)
        return status, output.read().decode()


def client_command(source: Path) -> list[str]:
    if not OPTIONS.wine:
        return [sys.executable, "-B", str(source)] if source.suffix == ".py" else ["node", str(source)]
    if source.suffix == ".js":
        return [f"Z:{OPTIONS.wine}/node.exe", f"Z:{source}"]
    # Under Wine, Python cannot start with a standard error that it has inherited from Linux.
    return ["cmd", "/c", str(PureWindowsPath(f"Z:{OPTIONS.wine}/python.exe")), "-B", f"Z:{source}", "2>nul"]


def write_inputs(folder: Path) -> None:
    for name in ("submissions", FOLDER):
        (folder / name).mkdir()
    for path in (*HAND_INS.glob("*.lua"), ROOT / "scenarios/examples/nodes.txt", ROOT / "scenarios/examples/class.csv"):
        shutil.copy(path, folder)
    shutil.copy(HAND_INS / "format-1.slotscope.json", folder / "submissions")
    shutil.copy(ROOT / "scenarios/examples/crash.lua", folder / FOLDER)
    (folder / "course.txt").write_bytes(b"# Week 3\r\n\r\n## Slots\r\n4\r\nquiz.lua\r\nstore.lua\r\n")
    (folder / "wide.lua").write_bytes('title "Café"\r\ncluster { primaries = 3, formed = true }\r\nwait "1s"\r\n'.encode("utf-16"))


def comparable(output: str) -> list[str]:
    """Removes the folder of the installation from paths, and the line breaks, which depend on its length."""
    return re.sub(r"\S*/scenarios/", "scenarios/", output).split()


def files_of(folder: Path) -> dict[str, tuple[int, bytes]]:
    paths = filter(Path.is_file, folder.rglob("*"))
    return {path.relative_to(folder).as_posix(): (path.stat().st_mode, path.read_bytes()) for path in paths}


def wait_until(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not holds():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.05)


def is_running(process: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(process)], capture_output=True, text=True, check=False).stdout
    return bool(state.strip()) and "Z" not in state


class Package(unittest.TestCase):
    program: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        prefix = Path(tempfile.mkdtemp()).resolve()
        cls.addClassCleanup(shutil.rmtree, prefix)
        cls.program = install(prefix)

    def setUp(self) -> None:
        self.folder = self.new_folder()

    def new_folder(self) -> Path:
        folder = Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, folder)
        return folder

    def slotscope(self, *words: str, status: int = 0) -> str:
        result, output = run([*self.program, *words], self.folder)
        self.assertEqual(result, status, f"{words}: {output}")
        return output

    @contextmanager
    def running(self, *words: str, **variables: str) -> Iterator["subprocess.Popen[bytes]"]:
        with (self.folder / "output").open("w") as output:
            process = subprocess.Popen(
                [*self.program, *words],
                cwd=self.folder,
                env=os.environ | variables,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                preexec_fn=None if os.name == "nt" else lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509
            )
        try:
            yield process
        finally:
            if os.name == "nt":  # the batch file has started Node.js
                subprocess.run(["taskkill", "/f", "/t", "/pid", str(process.pid)], capture_output=True, check=False)
            process.kill()
            process.wait()

    def output(self) -> str:
        return (self.folder / "output").read_text(encoding="utf-8")

    def await_from(self, process: "subprocess.Popen[bytes]", what: str, holds: Callable[[], object]) -> None:
        """Fails at once, with the output, if the process ends first."""

        def holds_while_running() -> bool:
            has_ended = process.poll() is not None
            is_met = bool(holds())
            self.assertTrue(is_met or not has_ended, f"the program has ended before {what}: {self.output()}")
            return is_met

        wait_until(what, holds_while_running)

    def interrupt(self, process: "subprocess.Popen[bytes]") -> None:
        process.send_signal(signal.SIGINT)
        process.wait(PATIENCE_S)
        self.assertEqual(list(self.folder.rglob(".slotscope.part.*")), [])

    def test_jobs(self) -> None:
        native = self.new_folder()
        for folder in (self.folder, native):
            write_inputs(folder)
        for status, text, words in JOBS:
            with self.subTest(words):
                output = self.slotscope(*words, status=status)
                self.assertIn(text, output)
                if OPTIONS.native:
                    native_status, expected_output = run(["env", f"PATH={OPTIONS.native.parent}", "slotscope", *words], native)
                    self.assertEqual((status, comparable(output)), (native_status, comparable(expected_output)))
        files = files_of(self.folder)
        self.assertLessEqual({"site/index.html", "marks/marks.csv", "sweep/results.csv", f"{FOLDER}/crash.trace"}, set(files))
        if OPTIONS.native:
            expected = files_of(native)
            self.assertEqual([name for name in sorted(files | expected) if files.get(name) != expected.get(name)], [])

    @needs_native
    def test_traces_of_lessons(self) -> None:
        lessons = sorted(path.name[:2] for path in (ROOT / "scenarios/lessons").glob("*.lua"))
        for lesson in lessons if IS_THOROUGH else ("10", "13"):
            with self.subTest(lesson):
                self.slotscope("run", lesson, "--trace", "package.trace")
                self.assertEqual(run([OPTIONS.native, "run", lesson, "--trace", "native.trace"], self.folder)[0], 0)
                files = files_of(self.folder)
                self.assertTrue(files["package.trace"] == files["native.trace"])

    def test_assignment(self) -> None:
        for client in ("reference.py", "reference.js"):
            with self.subTest(client):
                self.assertIn("5 of 5 stages passed", self.slotscope("serve", "client", "--", *client_command(CLIENTS / client)))
        starter = client_command(ROOT / "scenarios/assignment/starter.py")
        self.assertIn("Load the slot map", self.slotscope("serve", "client", "--", *starter, status=1))
        self.assertIn("was not found", self.slotscope("serve", "client", "--", "no-such-client", status=2))

    def test_alternatives(self) -> None:
        for words in (["render", "9", "-o", "9.png"], ["plot", "9", "-o", "9.png"], ["serve", "--view"], ["exam", "--seed", "7", "--view"]):
            with self.subTest(words):
                self.assertRegex(self.slotscope(*words, status=2), r"^slotscope: [^\n]*npm package[^\n]*; [^\n]+\n$")
        self.assertEqual(files_of(self.folder), {})

    def test_help_has_only_what_the_package_runs(self) -> None:
        self.assertIn("follow the link Manual", self.slotscope("--help"))
        self.assertNotRegex(self.slotscope("--help"), r"slotscope (render|plot)")
        for command, option in (("view", "--lens"), ("exam", "--view"), ("serve", "--view"), ("fork", "--show"), ("grade", "--zip")):
            with self.subTest(command):
                self.assertNotIn(f"\n  {option} ", self.slotscope("help", command))

    def test_limits_of_a_grader(self) -> None:
        records = {
            "fine": "seed 7\n",
            "large": 'seed 7\nrepair for i = 1, 9 do for _, n in ipairs(c.nodes) do n:call("SETRANGE", i, 500000000, "x") end end\n',
        }
        if IS_THOROUGH:
            records["loop"] = 'seed 7\nrepair while c.n1:call "PING" do end\n'
        for name, text in records.items():
            (self.folder / f"{name}.txt").write_text(text)
        output = run([*self.program, "grade", "--rules", "1", *(f"{name}.txt" for name in records)], self.folder)[1]
        self.assertRegex(output, "large.txt: not graded: .* memory")
        self.assertEqual("loop.txt: not graded: it exceeded the CPU time limit" in output, IS_THOROUGH)
        self.assertRegex((self.folder / "marks/marks.csv").read_text(encoding="utf-8"), r"\nfine,\d")

    def with_failing_threads(self, role: str, failure: str, *words: str) -> tuple[int, str]:
        """Runs a command whose threads of this role fail in one of the ways of failing_threads.cjs."""
        shutil.copy(ROOT / "tests/npm/failing_threads.cjs", self.folder)
        with self.running(*words, NODE_OPTIONS="--require ./failing_threads.cjs", FAILING_ROLE=role, FAILURE=failure) as process:
            return process.wait(PATIENCE_S), self.output()

    def test_thread_that_cannot_start(self) -> None:
        write_inputs(self.folder)
        pooled = [words for _, _, words in JOBS if "--jobs" in words] + [["grade", "submissions", "--course", "course.txt"]]
        cases = [("pool", "throw", words) for words in pooled]
        cases += [(role, failure, pooled[0]) for role in ("program", "pool") for failure in ("refuse", "exit")]
        for role, failure, words in cases:
            with self.subTest(role=role, failure=failure, words=words):
                shutil.rmtree(self.folder / "sweep", ignore_errors=True)
                status, output = self.with_failing_threads(role, failure, *words)
                self.assertEqual(status, 2, output)
                self.assertRegex(output, r"slotscope: a worker thread cannot be started \([^\n]+\); free some memory")
        self.assertFalse((self.folder / "small.lua").exists())

    def test_thread_that_dies(self) -> None:
        status, output = self.with_failing_threads("program", "die", "run", "crash")
        self.assertEqual(status, 134, output)
        self.assertIn("slotscope: internal error: a thread has exited", output)

        status, output = self.with_failing_threads("pool", "die", "sweep", "crash", "--seeds", "1..3", "--jobs", "1", "-o", "sweep")
        self.assertEqual(status, 1, output)
        rows = (self.folder / "sweep/results.csv").read_text().splitlines()[1:]
        self.assertEqual(["crashed" in row for row in rows], [False, True, False], rows)

    def test_view_shows_a_result_folder(self) -> None:
        shutil.copytree(ROOT / "tests/viz/folders/sweep", self.folder / "sweep")
        with self.running("view", "sweep", BROWSER="no-such-browser") as process:
            self.await_from(process, "the page", lambda: "in a browser" in self.output())
            (name,) = re.findall(r"open (.*) in a browser", self.output())
            page = Path(subprocess.check_output(["winepath", name], text=True).strip() if OPTIONS.wine else name)
            self.assertIn(b'"folder":{"sweep.json":', page.read_bytes())
            if os.name != "nt" and not OPTIONS.wine:
                self.interrupt(process)

    def test_view_follows_the_file(self) -> None:
        self.assertIn("browser", self.slotscope("new", "my.lua"))
        scenario = self.folder / "my.lua"
        scenario.write_text('cluster { primaries = 3, requirepass = "Pr0dSecret" }\n')  # a local view never refuses
        with self.running("view", "--theme=light", "my.lua", "--scale", "1.5", BROWSER="no-such-browser") as process:
            self.await_from(process, "the first page", lambda: "in a browser" in self.output())
            (name,) = re.findall(r"open (.*) in a browser", self.output())
            page = Path(subprocess.check_output(["winepath", name], text=True).strip() if OPTIONS.wine else name)
            self.assertRegex(page.read_text(encoding="utf-8")[:200], r'<html data-viewed="\d+" [^>]*1\.50[^>]*-theme="light"')
            scenario.write_text("error(")
            self.await_from(process, "the syntax error", lambda: "my.lua:1" in self.output())
            self.await_from(process, "the error in the page", lambda: b"my.lua:1" in page.read_bytes())
            scenario.write_text('title "A second title"\ncluster { primaries = 3 }\nwait "1s"\n')
            self.await_from(process, "the second page", lambda: b"<title>A second title" in page.read_bytes())
            self.assertNotIn(b"my.lua:1", page.read_bytes())
            if os.name != "nt" and not OPTIONS.wine:
                self.interrupt(process)
                self.assertFalse(page.parent.exists())

    @needs_signals
    def test_interrupted_run_keeps_its_trace(self) -> None:
        (self.folder / "long.lua").write_text('local c = cluster { primaries = 3 }\nwhile true do say "again" wait "1s" end\n')
        with self.running("run", "long.lua", "--trace", "long.trace") as process:
            self.await_from(process, "the run", lambda: "again" in self.output())
            self.interrupt(process)
        self.slotscope("check", "long.trace")

    @needs_signals
    def test_interrupted_sweep_resumes(self) -> None:
        words = ["sweep", "crash", "--seeds", "1..100", "--jobs", "2", "-o", "sweep"]
        results = self.folder / "sweep/results.csv"
        with self.running(*words) as process:
            self.await_from(process, "a result", lambda: any(path.stat().st_size for path in self.folder.glob("sweep/*.jsonl")))
            self.interrupt(process)
        self.assertIn(len(results.read_text().splitlines()), range(2, 101))
        self.slotscope(*words, "--resume")
        self.assertEqual(len(results.read_text().splitlines()), 101)

    @needs_signals
    def test_interrupted_server_leaves_no_process(self) -> None:
        child = self.folder / "child"
        with self.running("serve", "--record", "day.trace", "--", "sh", "-c", "sleep 1000 & echo $! >child; wait") as process:
            self.await_from(process, "the command", lambda: child.exists() and child.read_text())
            self.interrupt(process)
        wait_until("the end of the command's child", lambda: not is_running(int(child.read_text())))
        self.slotscope("check", "day.trace")


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *(["-k", OPTIONS.k] if OPTIONS.k else [])])
