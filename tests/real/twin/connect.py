#!/usr/bin/env python3
"""`slotscope twin --connect` against Debian's redis-server on loopback, with a password and TLS.

tests/real/twin/connect.py BUILD
"""

import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from servers import PASSWORD, Cluster, Server, free_ports, wait_until

PROGRAM = str(Path(sys.argv[1], "slotscope").resolve())
SERVER = str(Path("tests/real/bin/redis-server").resolve())
READER = "user reader on >reader-7b20 -@all +cluster|nodes +cluster|info +info"
MEASURING = ("cluster|countkeysinslot", "cluster|getkeysinslot", "memory|usage")


class Connect(unittest.TestCase):
    cluster: Cluster
    first: Server

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.cluster = cls.enterClassContext(Cluster(folder, SERVER, "redis-cli", tls=True))
        servers = [cls.cluster.start(f"127.0.0.{i}", "cluster-node-timeout 47000", READER) for i in (1, 2, 3)]
        cls.cluster.join(servers)
        cls.first = servers[0]
        wait_until("the cluster is up", lambda: all("cluster_state:ok" in each.call("CLUSTER", "INFO") for each in servers))
        # Slot 0 has most of the keys, and slot 3300 a big one. The names need quoting.
        fill = "for i = 1, 3000 do redis.call('SET', KEYS[1] .. i, ARGV[1]) end"
        cls.first.call("EVAL", fill, 1, '{06S}"private", \\\n', "private" * 100)
        cls.first.call("SETRANGE", "{b}private", 4_000_000, "x")
        servers[2].call("SET", "{a}private", "private")

    def twin(self, *words: str, status: int = 0, **variables: str) -> "subprocess.CompletedProcess[str]":
        environment = {**os.environ, "REDISCLI_AUTH": PASSWORD, **variables}
        done = subprocess.run([PROGRAM, "twin", *words], env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertNotIn(PASSWORD, done.stdout + done.stderr)
        return done

    def connect(self, *words: str, status: int = 0, timeout: int = 60, **variables: str) -> "subprocess.CompletedProcess[str]":
        arguments = ["--connect", self.first.address, "--timeout", str(timeout), "--", *self.cluster.tls_options, *words]
        return self.twin(*arguments, status=status, **variables)

    def test_the_twin_has_each_node_and_its_configuration(self) -> None:
        script = self.connect().stdout
        for server in self.cluster.servers:
            script += f'expect(c.n1:call("CLUSTER NODES"):find("{server.call("CLUSTER", "MYID")} {server.address}@", 1, true), "node")\n'
        script += 'expect(c.n3:call("CONFIG GET cluster-node-timeout")[2] == "47000", "timeout")\n'
        done = subprocess.run([PROGRAM, "run", "--quiet", "-"], input=script, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_only_the_commands_of_the_help_are_sent(self) -> None:
        server = self.cluster.servers[2]
        server.call("CONFIG", "RESETSTAT")
        self.connect()
        sent = set(re.findall(r"cmdstat_([^:]+)", server.call("INFO", "commandstats"))) - {"auth", "config|resetstat"}
        self.assertEqual(sent, {"cluster|nodes", "cluster|info", "info", "config|get", "command|docs", *MEASURING})
        for command in sent:
            self.assertIn(command.rpartition("|")[2].upper(), self.twin("--help").stdout)

    def test_the_twin_has_the_data_of_each_slot(self) -> None:
        done = self.connect("-c")
        self.assertNotIn("private", done.stdout + done.stderr)
        self.assertNotIn("unmeasured", done.stdout)
        script = done.stdout + 'local function used(node) return node:call("INFO memory"):match "used_memory:(%d+)" + 0 end\n'
        for slot, keys, size in ((0, 3000, 2_500_000), (3300, 1, 5_000_000)):
            script += f"local before = used(c.n2) c:move_slot({slot}, c.n2)\n"
            script += f'expect(c.n2:call "CLUSTER COUNTKEYSINSLOT {slot}" == {keys}, "keys")\n'
            script += f'expect(math.abs((used(c.n2) - before) / {size} - 1) < 0.25, "%d bytes", used(c.n2) - before)\n'
        done = subprocess.run([PROGRAM, "run", "--quiet", "-"], input=script, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_permissions_of_the_manual_suffice(self) -> None:
        rules = re.findall(r"^\+cluster\|nodes .*", Path("docs/howto/twin.md").read_text(), re.MULTILINE)[0].split()
        for server in self.cluster.servers:
            server.call("ACL", "SETUSER", "manual", "on", f">{PASSWORD}", *rules)
        script = self.connect("--user", "manual").stdout
        self.assertIn("slots = {", script)
        self.assertNotRegex(script, "unmeasured|refused|NOPERM")

    def test_a_denied_measurement_is_named_and_not_repeated(self) -> None:
        for i, denied in enumerate(MEASURING):
            for server in self.cluster.servers:
                server.call("ACL", "SETUSER", f"user{i}", "on", f">{PASSWORD}", "~*", "+@all", f"-{denied}")
            self.first.call("CONFIG", "RESETSTAT")
            done = self.connect("--user", f"user{i}")
            self.assertIn(f"because {denied.replace('|', ' ').upper()} was refused", " ".join(done.stderr.split()))
            self.assertEqual("unmeasured" in done.stdout, i > 0)
            self.assertIn("errorstat_NOPERM:count=1\n", self.first.call("INFO", "errorstats") + "\n")

    def test_a_refused_command_is_named(self) -> None:
        account = self.connect("--user", "reader", REDISCLI_AUTH="reader-7b20").stderr
        self.assertRegex(account, r"(?s)CONFIG.*NOPERM|NOPERM.*CONFIG")

    def test_a_node_that_does_not_answer_is_named_and_kept(self) -> None:
        frozen = self.cluster.servers[1]
        identity = frozen.call("CLUSTER", "MYID")
        frozen.process.send_signal(signal.SIGSTOP)
        self.addCleanup(frozen.process.send_signal, signal.SIGCONT)
        done = self.connect(timeout=2)
        self.assertIn(identity, done.stdout)
        self.assertIn(frozen.address, done.stderr)
        self.assertIn("no answer within 2 s", " ".join(done.stderr.split()))

    def test_the_address_of_a_failed_node_gets_no_password(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        cluster = self.enterContext(Cluster(folder, SERVER, "redis-cli", tls=False))
        servers = [cluster.start(f"127.0.0.{i}", "cluster-node-timeout 1000") for i in (1, 2, 3, 4)]
        cluster.join(servers[:3])
        first, dead = servers[0], servers[3]
        identity = dead.call("CLUSTER", "MYID")
        dead.process.kill()
        dead.process.wait()
        wait_until("the node is flagged", lambda: "fail " in first.call("CLUSTER", "NODES"))
        stranger = self.enterContext(socket.create_server((dead.ip, dead.port)))
        stranger.setblocking(False)
        for options, variable in [("", PASSWORD), (f"-a {PASSWORD}", "")]:
            done = self.twin("--connect", first.address, "--timeout", "2", "--", *options.split(), REDISCLI_AUTH=variable)
            self.assertRaises(BlockingIOError, stranger.accept)
            self.assertIn(identity, done.stdout)
            self.assertIn(f"{dead.address}: not asked", " ".join(done.stderr.split()))

    def test_a_node_that_only_a_later_list_flags_is_not_asked(self) -> None:
        """The first node suspects the third, and the second has a flag for it. Without credentials, it is asked."""
        cli, asked = self.cluster.folder / "listing-cli", self.cluster.folder / "asked"
        for flag in ("fail", "noaddr", "handshake"):
            script = f'#!/bin/sh\necho "$3" >>"{asked}"\n[ "$7" = NODES ] || exit 0\ncase $3 in\n'
            for me, third in ((1, "fail?"), (2, flag)):
                flags = ["myself,master" if me == i else "master" for i in (1, 2)] + [f"master,{third}"]
                rows = [f"{i:040} 127.0.0.{i}:1@2 {each} - 0 0 {i} connected {i}" for i, each in enumerate(flags, 1)]
                script += f"127.0.0.{me}) printf '%s\\n' {shlex.join(rows)} ;;\n"
            cli.write_text(script + "esac\n")
            cli.chmod(0o755)
            for password in (PASSWORD, ""):
                asked.write_text("")
                self.twin("--connect", "127.0.0.1:1", "--cli", str(cli), REDISCLI_AUTH=password)
                self.assertEqual("127.0.0.3" in asked.read_text(), not password, flag)

    def test_a_failure_at_the_first_node_has_a_remedy(self) -> None:
        self.assertRegex(self.connect(status=2, REDISCLI_AUTH="wrong").stderr, "WRONGPASS.*set REDISCLI_AUTH")
        self.assertIn("TLS", self.twin("--connect", self.first.address, "--timeout", "1", status=2).stderr)
        self.assertIn("refused", self.twin("--connect", f"127.0.0.1:{free_ports(1)[0]}", status=2).stderr)
        old = self.cluster.folder / "old-cli"
        old.write_text("#!/bin/sh\necho \"Unrecognized option or bad number of args for: '-t'\" >&2\nexit 1\n")
        old.chmod(0o755)
        refused = self.twin("--connect", self.first.address, "--cli", str(old), "--", "-t", "2", status=2)
        self.assertIn("remove that option", refused.stderr)
        self.assertIn("install one", self.connect(status=2, PATH=str(self.cluster.folder)).stderr)

    def test_options_cannot_add_a_command(self) -> None:
        for words in (["DEL"], ["--eval", "x.lua"], ["--cluster", "fix"], ["-r", "9"], ["-h", "127.0.0.2"], ["--user"]):
            self.assertIn("after --", self.connect(*words, status=2).stderr)
        self.connect(f"--pass={PASSWORD}", status=2)
        self.connect(PASSWORD, status=2)
        for address in ("127.0.0.1", "127.0.0.1:0", "a b:1", "$(id):1", f"redis://:{PASSWORD}@127.0.0.1:1"):
            self.assertIn("HOST:PORT", self.twin("--connect", address, status=2).stderr)

    def test_a_signal_ends_the_programs_too(self) -> None:
        cli, started = self.cluster.folder / "slow-cli", self.cluster.folder / "pid"
        cli.write_text(f'#!/bin/sh\necho $$ >"{started}"\nexec {shutil.which("sleep")} 60\n')
        cli.chmod(0o755)
        with subprocess.Popen([PROGRAM, "twin", "--connect", self.first.address, "--cli", cli, "--timeout", "60"]) as twin:
            wait_until("the program starts", lambda: started.exists() and started.read_text().endswith("\n"))
            twin.terminate()
            self.assertEqual(twin.wait(10), 128 + signal.SIGTERM)
        self.assertRaises(ProcessLookupError, os.kill, int(started.read_text()), 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
