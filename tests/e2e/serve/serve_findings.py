#!/usr/bin/env python3
"""`slotscope serve --fail-on`, and a chaos reshard, with small clients on real sockets.

tests/e2e/serve/serve_findings.py BUILD

The evidence for each kind of finding is tested in virtual time, in tests/cluster/test_verdict.c.
"""

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any, NamedTuple
from xml.etree import ElementTree

LIMIT = 60  # seconds; only a failing test waits that long

# --- the clients, which `serve` starts as `serve_findings.py --client NAME` ---


def send(address: str, *lines: str) -> str:
    """Returns the first line of the last reply, or "" if that reply is lost. Each earlier reply must be one line."""
    host, port = address.rsplit(":", 1)
    with socket.create_connection((host, int(port)), LIMIT) as connection, connection.makefile() as replies:
        connection.sendall("".join(line + "\r\n" for line in lines).encode())
        try:
            return [replies.readline().strip() for _ in lines][-1]
        except ConnectionResetError:
            return ""


def lose_reply(node: str, line: str) -> None:
    assert send(os.environ["SLOTSCOPE_CONTROL"], "SLOTSCOPE LOSEREPLY n1") == "+OK"
    assert send(node, line) == ""


def counts_visits(node: str) -> None:
    """Is correct: the second INCR is another visit."""
    lose_reply(node, "INCR b")
    assert send(node, "INCR b") == ":2"


def repeats_an_order(node: str) -> None:
    for order in range(5):
        send(node, f"RPUSH b order{order}")
    lose_reply(node, "RPUSH b order5")
    assert send(node, "RPUSH b order5") == ":7"


def write_until_asked(node: str) -> str:
    """Returns the address in the first ASK."""
    deadline = time.monotonic() + LIMIT
    while not (reply := send(node, "SET b 1")).startswith("-ASK"):
        assert time.monotonic() < deadline
        node = reply.split()[2] if reply.startswith("-MOVED") else node
        time.sleep(0.15)
    return reply.split()[2]


def follows_ask(node: str) -> None:
    assert send(write_until_asked(node), "ASKING", "SET b 1") == "+OK"


def treats_ask_as_moved(node: str) -> None:
    while send(node := write_until_asked(node), "SET b 1") == "+OK":  # the slot has closed meanwhile
        pass


def only_pings(node: str) -> None:
    assert send(node, "PING") == "+PONG"


# --- the tests ---


class Run(NamedTuple):
    text: str
    report: Any
    cases: dict[str, str]  # the JUnit cases of the findings, by name: "passed", "failure" or "skipped"

    def findings(self) -> list[tuple[str, bool]]:
        return [(finding["kind"], finding["certain"]) for finding in self.report["findings"]]

    def failures(self) -> list[str]:
        return [name for name, result in self.cases.items() if result == "failure"]


class Findings(unittest.TestCase):
    def serve(self, status: int, client: str, *options: str) -> Run:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        files = ["--json", str(folder / "json"), "--junit", str(folder / "xml")]
        command = [f"{sys.argv[1]}/slotscope", "serve", *options, *files, "--", sys.executable, __file__, "--client", client]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        text = (folder / "json").read_text()
        self.assertIn(f'"status": {status},', text)
        report = json.loads(text)
        self.assertEqual((report["status"], report["command_status"]), (status, 0), done.stderr)
        cases = ElementTree.parse(folder / "xml").iterfind(".//testcase[@classname='findings']")
        return Run(done.stderr, report, {case.attrib["name"]: case[0].tag if len(case) else "passed" for case in cases})

    def test_the_next_incr_is_only_a_possible_duplicate(self) -> None:
        run = self.serve(0, "counts_visits", "--fail-on", "all")
        self.assertEqual(run.findings(), [("duplicate_writes", False)])
        self.assertEqual(run.report["summary"]["verdict"], "The command passed. Possible: duplicate writes.")
        self.assertEqual(set(run.cases.values()), {"passed"})

    def test_a_named_kind_covers_possible_findings(self) -> None:
        run = self.serve(1, "counts_visits", "--fail-on", "no_retry,duplicate_writes")
        self.assertEqual(run.cases, {"duplicate_writes": "failure", "no_retry": "passed"})
        self.assertIn("--fail-on: duplicate_writes (possible)", run.text)

    def test_a_repeated_order_is_a_certain_duplicate(self) -> None:
        run = self.serve(1, "repeats_an_order", "--fail-on", "all")
        self.assertEqual(run.findings(), [("duplicate_writes", True)])
        self.assertEqual(run.report["summary"]["verdict"], "The run failed with status 1. Found: duplicate writes.")
        self.assertEqual(run.failures(), ["duplicate_writes"])
        self.assertEqual(self.serve(0, "repeats_an_order").cases, {})
        self.serve(0, "repeats_an_order", "--fail-on", "discarded_writes", "--fail-on-loss")

    def test_a_run_without_requests_is_no_pass(self) -> None:
        for status, options, result in ((0, "", "skipped"), (1, "--fail-on all", "failure")):
            run = self.serve(status, "only_pings", *options.split())
            self.assertEqual(run.findings(), [("no_requests", True)])
            self.assertEqual(run.cases["no_requests"], result)
            self.assertNotIn("passed", [*run.cases.values(), *run.text.replace(".", " ").split()])

    def test_a_reshard_exposes_a_client_without_asking(self) -> None:
        options = ("--faults", "reshard", "--seed", "1", "--fail-on", "all")
        self.assertEqual(self.serve(1, "treats_ask_as_moved", *options).failures(), ["no_asking"])
        self.assertEqual(self.serve(0, "follows_ask", *options).findings(), [])

    def test_an_unknown_kind_is_refused(self) -> None:
        command = [f"{sys.argv[1]}/slotscope", "serve", "--fail-on", "all,duplicate_write", "--", "echo", "ran"]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertRegex(done.stderr, r'^slotscope: --fail-on: "duplicate_write" is unknown; .* no_requests, all\n$')


if __name__ == "__main__":
    if sys.argv[1] == "--client":
        globals()[sys.argv[2]](os.environ["SLOTSCOPE_NODES"].split(",")[0])
    else:
        unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
