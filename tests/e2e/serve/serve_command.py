#!/usr/bin/env python3
"""`slotscope serve` as scripts use it: the command after `--`, exit statuses, signals, free ports and readiness.

tests/e2e/serve/serve_command.py BUILD
"""

import json
import os
import pty
import resource
import select
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
FORMED = "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
LIMIT = 60  # seconds; only a failing test waits that long
# Prints its variables, and then waits for the end of its input.
HOLD = ["sh", "-c", 'echo "$SLOTSCOPE_NODES $REDIS_URL $SLOTSCOPE_CONTROL"; exec cat']


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the condition did not become true")
        time.sleep(0.01)


def port_of(address: str) -> int:
    return int(address.rsplit(":", 1)[1])


def ask(address: str, line: str) -> str:
    """All that the node at this port of loopback replies to an inline command."""
    with socket.create_connection(("127.0.0.1", port_of(address)), LIMIT) as connection:
        connection.sendall(line.encode() + b"\r\n")
        connection.shutdown(socket.SHUT_WR)
        return connection.makefile().read().strip()


def is_listening(address: str) -> bool:
    try:
        return ask(address, "PING") == "+PONG"
    except ConnectionRefusedError:
        return False


def is_running(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rsplit(") ", 1)[1][0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def have_ended(pids: list[int]) -> bool:
    return not any(map(is_running, pids))


def read_line(process: "subprocess.Popen[str]") -> str:
    assert process.stdout
    return str(process.stdout.readline().strip())


class Serve(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def scenario(self, text: str) -> str:
        (self.folder / "my.lua").write_text(text)
        return "my.lua"

    def start(self, *words: str) -> "subprocess.Popen[str]":
        pipe = subprocess.PIPE
        process = subprocess.Popen([PROGRAM, "serve", *words], cwd=self.folder, stdin=pipe, stdout=pipe, stderr=pipe, text=True)
        self.enterContext(process)
        self.addCleanup(process.kill)
        return process

    def finish(self, process: "subprocess.Popen[str]", status: int, text: str = "") -> tuple[str, str]:
        out, err = process.communicate(text, LIMIT)
        self.assertEqual(process.returncode, status, err)
        return out, err

    def serve(self, status: int, *words: str) -> str:
        return self.finish(self.start(*words), status)[1]

    def start_ready(self, *words: str) -> tuple["subprocess.Popen[str]", Any]:
        process = self.start("--port", "0", "--ready-file", "ready.json", *words)
        line = read_line(process)
        ready = json.loads((self.folder / "ready.json").read_text())
        self.assertEqual(line, f"ready: nodes {','.join(ready['nodes'])} control {ready['control']}")
        return process, ready


class Command(Serve):
    @unittest.skipUnless(hasattr(resource, "prlimit"), "needs prlimit")
    def test_connections_beyond_the_limit_of_open_files_are_reported(self) -> None:
        process = self.start("--", *HOLD)
        address = ("127.0.0.1", port_of(read_line(process).split()[1]))
        resource.prlimit(process.pid, resource.RLIMIT_NOFILE, (64, 64))
        replies = []
        for _ in range(64):
            connection = self.enterContext(socket.create_connection(address, LIMIT))
            connection.sendall(b"PING\r\n")
            replies.append(connection.recv(100))
        full = b"-ERR max number of clients reached\r\n"
        self.assertEqual(set(replies), {b"+PONG\r\n", full})
        self.assertIn(f"omits {replies.count(full)} connections rejected", self.finish(process, 0)[1])

    def test_closed_standard_streams(self) -> None:
        for closed in ("<&-", ">&-", "2>&-", "<&- >&- 2>&-"):
            done = subprocess.run(["sh", "-c", f'"$0" serve -- sh -c "exit 7" {closed}', PROGRAM], capture_output=True, check=False)
            self.assertEqual(done.returncode, 7, closed)

    def test_the_streams_and_words_are_those_of_the_command(self) -> None:
        process = self.start("--", "sh", "-c", 'cat; echo "$1"; ls /proc/$$/fd; exit 7', "sh", "$HOME; --seed")
        out, err = self.finish(process, 7, "input\n")
        self.assertEqual(out, "input\n$HOME; --seed\n0\n1\n2\n")
        self.assertEqual(err.count("ready: "), 1)

    def test_statuses_are_those_of_a_shell(self) -> None:
        self.assertIn("was not found", self.serve(127, "--", "./missing"))
        (self.folder / "run.sh").write_text("true")
        self.assertIn("cannot be executed", self.serve(126, "--", "./run.sh"))
        self.serve(128 + signal.SIGPIPE, "--", "sh", "-c", "kill -PIPE $$")

    def test_the_cluster_serves_at_once_with_the_given_shape(self) -> None:
        process = self.start("--primaries", "4", "--replicas", "2", "--node-timeout", "700ms", "--", *HOLD)
        nodes, url, control = read_line(process).split()
        self.assertEqual(len(nodes.split(",")), 12)
        self.assertEqual(url, "redis://" + nodes.split(",")[0])
        self.assertEqual(ask(url, "SET b 1"), "+OK")
        self.assertIn("cluster_size:4", ask(url, "CLUSTER INFO"))
        self.assertTrue(ask(url, "CONFIG GET cluster-node-timeout").endswith("\n700"))
        self.assertEqual(ask(control, "SLOTSCOPE NODES").count("running"), 12)
        self.finish(process, 0)

    def test_a_signal_reaches_the_command_while_the_nodes_still_serve(self) -> None:
        script = "trap 'echo signal; read line; exit 5' TERM; echo $REDIS_URL; while :; do sleep 0.02; done"
        process = self.start("--", "sh", "-c", script)
        url = read_line(process)
        process.terminate()
        self.assertEqual(read_line(process), "signal")
        self.assertEqual(ask(url, "PING"), "+PONG")
        self.assertEqual(self.finish(process, 5)[0], "")

    def test_no_descendant_outlives_serve(self) -> None:
        script = "sleep 600 & a=$!; setsid sh -c 'echo $1 $$; exec sleep 600' sh $a & read line"
        for is_killed in (False, True):
            process = self.start("--", "sh", "-c", script)
            pids = [int(word) for word in read_line(process).split()]
            self.assertEqual([is_running(pid) for pid in pids], [True, True])
            if is_killed:
                process.kill()
                process.wait()
                wait_until(partial(have_ended, pids))
            else:
                self.assertIn("left processes running", self.finish(process, 0, "\n")[1])
                self.assertTrue(have_ended(pids))

    def test_the_command_gets_the_terminal_and_its_ctrl_c(self) -> None:
        command = ["--", "sh", "-c", 'read word; echo "got $word"; read word']
        # As a job of its own, and as a line of a script.
        for words in ([PROGRAM, "serve", *command], ["/bin/sh", "-c", '"$@"; exit $?', "sh", PROGRAM, "serve", *command]):
            pid, terminal = pty.fork()
            if pid == 0:
                os.execv(words[0], words)
            self.addCleanup(os.close, terminal)
            os.write(terminal, b"this\n")
            seen = b""
            while b"got this" not in seen:
                self.assertTrue(select.select([terminal], [], [], LIMIT)[0], seen)
                seen += os.read(terminal, 4096)
            os.write(terminal, b"\x03")
            self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), 130)


class Scenario(Serve):
    def test_an_expectation_after_the_end_of_the_command_is_checked(self) -> None:
        late = self.scenario(FORMED + 'wait "2min"\nexpect(setting("ok", false), "the order is paid")')
        self.assertIn("the order is paid", self.serve(1, late, "--", "true"))
        self.assertIn("my.lua:2: the command ended", self.serve(0, late, "--set", "ok=true", "--", "true"))
        self.assertIn("were not checked", self.serve(3, late, "--", "sh", "-c", "exit 3"))

    def test_an_endless_scenario_passes_only_without_expectations(self) -> None:
        endless = 'node "cluster-enabled no"\nwhile true do wait "1min" end\n'
        self.assertIn("the rest was not run", self.serve(0, self.scenario(endless), "--", "true"))
        remark = '-- We expect no error.\nsay "No errors."'
        self.assertIn("the rest was not run", self.serve(0, self.scenario(endless + remark), "--", "true"))
        self.assertIn("has not ended", self.serve(1, self.scenario(endless + "expect(true)"), "--", "true"))

    def test_a_failure_gives_a_status_without_a_command(self) -> None:
        for status, line in ((1, "expect(false)"), (2, "no_such_function()"), (0, "expect(true)")):
            process, _ = self.start_ready(self.scenario(FORMED + line))
            process.terminate()
            self.finish(process, status)

    def test_a_scenario_may_follow_the_separator(self) -> None:
        for name, nodes, status in ((self.scenario("node {}"), 1, 0), ("whole", 6, 143)):  # the second has checks left
            process, ready = self.start_ready("--", name)
            self.assertEqual(len(ready["nodes"]), nodes)
            process.terminate()
            self.finish(process, status)

    def test_an_error_counts_after_a_fault_by_a_client(self) -> None:
        text = FORMED + 'while #c:running() == 6 do wait "10ms" end\nerror "a node is missing"'
        process = self.start(self.scenario(text), "--", *HOLD)
        self.assertEqual(ask(read_line(process).split()[2], "SLOTSCOPE KILL n4"), "+OK")
        self.assertIn("my.lua:3: a node is missing", self.finish(process, 2)[1])

    def test_a_scenario_that_cannot_serve_is_refused(self) -> None:
        self.assertIn("my.lua:1:", self.serve(2, self.scenario("cluster { primaries = {} }"), "--port", "0"))
        self.assertIn("creates no nodes", self.serve(2, self.scenario('title "Empty"'), "--port", "0"))
        self.serve(2, self.scenario(FORMED + "no_such_function()"), "--", "touch", "ran")
        self.assertIn("have not formed a cluster", self.serve(2, "fresh", "--ready-timeout", "1", "--", "touch", "ran"))
        self.assertFalse((self.folder / "ran").exists())
        self.serve(0, "fresh", "--ready-timeout", "0", "--", "true")

    def test_the_command_waits_for_a_cluster_that_is_formed_later(self) -> None:
        process = self.start(self.scenario('node {}\nwait "200ms"\n' + FORMED), "--", *HOLD)
        nodes, url, _ = read_line(process).split()
        self.assertEqual(len(nodes.split(",")), 6)  # without the empty node
        self.assertEqual(ask(url, "SET b 1"), "+OK")
        self.finish(process, 0)

    def test_the_command_waits_for_the_replicas_of_a_created_cluster(self) -> None:
        text = 'cluster { primaries = 3, replicas = 1, node_timeout = "1s", repl_diskless_sync_delay = 0 }:create()'
        process = self.start(self.scenario(text), "--", *HOLD)
        nodes = read_line(process).split()[0].split(",")
        self.assertEqual(sum("master_link_status:up" in ask(node, "INFO replication") for node in nodes), 3)
        self.finish(process, 0)

    def test_directives_without_effect_are_named(self) -> None:
        err = self.serve(0, self.scenario('node "cluster-enabled no\\nactivedefrag yes"'), "--", "true")
        self.assertEqual(err.count("no effect in the simulation: activedefrag"), 1, err)

    def test_bad_options_get_one_sentence(self) -> None:
        for words, cause in (
            ("--", "expected a command"),
            ("whole make test", "only after --"),
            ("whole --replicas 2", "with a scenario"),
            ("--node-timeout 5000", "needs a unit"),
            ("--node-timeout 0", "from 1ms"),
            ("--view -- true", "with a command"),
            ("--view --port 0", "--port 0"),
            ("--ready-timeout 5", "requires a command"),
            ("--announce app.test:7000", "without a port"),
            ("--ready-file missing/ready.json -- true", "missing/ready.json"),
        ):
            err = self.serve(2, *words.split())
            self.assertIn(cause, err)
            self.assertEqual(err.count("\n"), 1, err)


class Ports(Serve):
    def test_eight_at_once_do_not_collide(self) -> None:
        processes = [self.start("--", *HOLD) for _ in range(8)]
        clusters = [read_line(process).split() for process in processes]
        addresses = [address for nodes, _, control in clusters for address in (*nodes.split(","), control)]
        self.assertEqual(len(set(addresses)), 8 * 7)
        for _, url, _ in clusters:
            self.assertEqual(ask(url, "INCR b"), ":1")
        for process in processes:
            self.finish(process, 0)

    def test_the_port_of_a_dead_node_stays_reserved(self) -> None:
        process, ready = self.start_ready()
        self.assertEqual(ready["pid"], process.pid)
        self.assertEqual(ask(ready["control"], "SLOTSCOPE ADDNODE"), "+OK")
        added = ":" + ask(ready["control"], "SLOTSCOPE NODES").split()[-2]
        for name, address in (("n2", ready["nodes"][1]), ("n7", added)):
            self.assertEqual(ask(ready["control"], f"SLOTSCOPE KILL {name}"), "+OK")
            self.assertFalse(is_listening(address))
            self.assertRaises(OSError, socket.create_server, ("127.0.0.1", port_of(address)))
            self.assertEqual(ask(ready["control"], f"SLOTSCOPE RESTART {name}"), "+OK")
            wait_until(partial(is_listening, address))
            self.assertIn(f":{port_of(address)}@{port_of(address) + 10000}", ask(address, "CLUSTER NODES"))

    def test_the_ready_line_waits_for_a_node_that_is_starting(self) -> None:
        text = 'local one = node "cluster-enabled no"\none:restart { conf = "cluster-enabled no" }'
        _, ready = self.start_ready(self.scenario(text))
        self.assertTrue(is_listening(ready["url"]))

    def test_a_stale_ready_file_is_removed(self) -> None:
        (self.folder / "ready.json").write_text("{}")
        self.serve(2, self.scenario(""), "--port", "0", "--ready-file", "ready.json")
        self.assertEqual([path.name for path in self.folder.iterdir()], ["my.lua"])

    def test_clients_are_given_the_announced_host(self) -> None:
        for host in ("cluster.test", "127.0.0.9"):
            process = self.start("--announce", host, "--", *HOLD)
            nodes, url, control = read_line(process).split()
            self.assertEqual({address.split(":")[0] for address in (*nodes.split(","), control)}, {host})
            self.assertEqual(ask(url, "GET foo"), f"-MOVED 12182 {nodes.split(',')[2]}")
            self.assertEqual(ask(control, 'SLOTSCOPE REPLACE n6 "appendonly yes"'), "+OK")
            for command in ("NODES", "SLOTS", "SHARDS"):
                reply = ask(url, f"CLUSTER {command}")
                self.assertIn(host, reply)
                self.assertNotIn("127.0.0.1", reply)
            wait_until(partial(is_listening, nodes.split(",")[5]))
            self.assertNotIn("127.0.0.1", ask(nodes.split(",")[5], "CLUSTER NODES"))
            self.finish(process, 0)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
