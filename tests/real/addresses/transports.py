#!/usr/bin/env python3
"""Compares what real servers and virtual nodes say of their addresses: IPv6, a name, TLS only, and both ports.

Usage: transports.py BUILD [PORT]. REDIS and VALKEY are the paths of two servers; redis-tools (7.0) and
openssl are installed. Each case has two primaries and a replica on loopback. The cases use the ports PORT to PORT + 399
and those 10000 higher.
"""

import difflib
import os
import re
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import SYSTEM_SERVER, bus_directives, release_of

NODES = 3
SECOND_PORT = 10  # above the main port of a node
TLS = "tls-port {main}\ntls-cluster yes\n"
SETTLE_LIMIT_S = 20


@dataclass(frozen=True)
class Case:
    """A configuration; {main} and {second} in it are the ports of a node."""

    name: str
    ip: str
    conf: str
    main_is_tls: bool = False


CASES = [
    Case("ipv6", "::1", "port {main}"),
    Case("name", "127.0.0.1", "port {main}\ncluster-announce-ip localhost\nreplica-announce-ip replica.example"),
    Case("tls only", "::1", TLS + "port 0\ntls-replication yes", main_is_tls=True),
    Case("both ports", "127.0.0.1", TLS + "port {second}\ntls-replication yes", main_is_tls=True),
    Case("plain replication", "127.0.0.1", TLS + "port {second}", main_is_tls=True),
    Case("tls for clients", "127.0.0.1", "port {main}\ntls-port {second}"),
]
# The node that is asked, the command, and a pattern for the lines that are compared.
QUESTIONS = [
    (0, "GET foo", "."),
    (0, "CLUSTER NODES", "."),
    (0, "CLUSTER SLOTS", "."),
    (0, "CLUSTER SHARDS", "."),
    (0, "INFO server", "^tcp_port|^listener"),
    (0, "INFO replication", "^slave0"),
    (2, "INFO replication", "^master_(host|port|link_status)"),
    (0, "CONFIG GET port", "."),
    (0, "CONFIG GET tls-port", "."),
    (0, "CLIENT INFO", "."),
    (0, "CLUSTER MEET localhost 1", "."),
]
SCRIPT = """
local nodes = {}
for i, conf in ipairs(confs) do
  nodes[i] = node { ip = ip, port = base + i - 1, conf = conf, profile = version }
end
nodes[1]:call "CLUSTER ADDSLOTSRANGE 0 8191"
nodes[2]:call "CLUSTER ADDSLOTSRANGE 8192 16383"
for i = 2, 3 do nodes[1]:call("CLUSTER", "MEET", ip, nodes[i].port) end
wait "5s"
nodes[3]:call("CLUSTER", "REPLICATE", nodes[1]:id())
wait "15s"
local function show(value)
  if type(value) ~= "table" then
    for line in tostring(value):gmatch "[^\\r\\n]+" do print("OUT " .. line:gsub(" ", "~") .. " END") end
    return
  end
  for _, each in ipairs(value) do show(each) end
end
for _, question in ipairs(questions) do
  local reply, err = nodes[question[1] + 1]:connect { port = question[2] }:call(question[3])
  print "OUT --- END"
  show(err or reply)
end
print "OUT --- END"
show(nodes[1]:conf())
"""

Question = tuple[int, int, str, str]  # node, port, command, pattern


def questions_of(case: Case, base: int) -> list[Question]:
    """Every question on each port of the node."""
    offsets = [0, SECOND_PORT] if "{second}" in case.conf else [0]
    return [(node, base + node + offset, line, pattern) for offset in offsets for node, line, pattern in QUESTIONS]


def conf_of(case: Case, port: int) -> str:
    """The directives of the node with this main port."""
    common = "\ncluster-node-timeout 1000\nrepl-diskless-sync-delay 0\nrepl-ping-replica-period 1\n"
    return case.conf.format(main=port, second=port + SECOND_PORT) + f"\nbind {case.ip}" + common


def comparable(question: Question, reply: str) -> list[str]:
    """The lines of a reply without what differs between runs, sorted where their order is random."""
    _, port, command, pattern = question
    lines = [line for line in reply.splitlines() if re.search(pattern, line)]
    text = re.sub(r"[0-9a-f]{40}", "ID", "\n".join(lines))
    text = re.sub(r" \d+ \d+ \d+ (dis)?connected|,state=.*|vars .*|^\(error\) ", "", text)
    text = re.sub(r"(replication-offset\n)\d+", r"\1N", text)
    text = re.sub(r"^id=\d+ addr=(\S+):\d+ (laddr=\S+).*", r"\1 \2", text)
    lines = text.splitlines()
    return [f"{port}> {command}", *(lines if command == "CLUSTER SLOTS" else sorted(lines))]


class RealCluster:
    """Three servers in a folder that has a certificate."""

    def __init__(self, server: str, case: Case, base: int, folder: Path) -> None:
        self.server, self.case, self.base, self.folder = server, case, base, folder

    def start(self, node: int) -> subprocess.Popen[bytes]:
        """Starts one server."""
        port = self.base + node
        files = "tls-cert-file tls.crt\ntls-key-file tls.key\ntls-ca-cert-file tls.crt\ntls-auth-clients no\n"
        own = f"cluster-enabled yes\ncluster-config-file {port}.nodes\ndbfilename {port}.rdb\nlogfile {port}.log\n"
        path = self.folder / f"{port}.conf"
        path.write_text(conf_of(self.case, port) + files + own + "\n".join(bus_directives(self.server)))
        return subprocess.Popen([self.server, str(path)], cwd=self.folder)

    def call(self, port: int, command: str) -> str:
        """The raw reply, over the kind of connection that the port expects."""
        is_tls = self.case.main_is_tls == (port < self.base + SECOND_PORT)
        options = ["--tls", "--insecure"] if is_tls else []
        words = ["redis-cli", "-h", self.case.ip, "-p", str(port), *options, *command.split()]
        return subprocess.run(words, capture_output=True, text=True, check=False, timeout=10).stdout

    def await_reply(self, port: int, command: str, pattern: str) -> None:
        """Repeats a command until its reply matches."""
        limit = time.monotonic() + SETTLE_LIMIT_S
        while not re.search(pattern, self.call(port, command)):
            if time.monotonic() > limit:
                sys.exit(f"{self.case.name}: port {port} never answered {command} with {pattern}")
            time.sleep(0.2)

    def form(self) -> None:
        """The same steps as in SCRIPT."""
        for node in range(NODES):
            self.await_reply(self.base + node, "PING", "PONG")
        self.call(self.base, "CLUSTER ADDSLOTSRANGE 0 8191")
        self.call(self.base + 1, "CLUSTER ADDSLOTSRANGE 8192 16383")
        for node in (1, 2):
            self.call(self.base, f"CLUSTER MEET {self.case.ip} {self.base + node}")
        self.await_reply(self.base + 2, "CLUSTER INFO", "cluster_state:ok")
        self.await_reply(self.base + 2, "CLUSTER REPLICATE " + self.call(self.base, "CLUSTER MYID"), "OK")
        time.sleep(5)  # for the first sync, if it succeeds, and a heartbeat with its offset

    def replies(self, questions: list[Question]) -> list[str]:
        """The reply to each question, and then nodes.conf."""
        processes = [self.start(node) for node in range(NODES)]
        try:
            self.form()
            replies = [self.call(port, command) for _, port, command, _ in questions]
            return [*replies, (self.folder / f"{self.base}.nodes").read_text()]
        finally:
            for process in processes:
                process.kill()
                process.wait()


def virtual_replies(program: Path, version: str, cluster: RealCluster, questions: list[Question]) -> list[str]:
    """The same from virtual nodes."""
    case, base = cluster.case, cluster.base
    confs = ", ".join(f"[[{conf_of(case, base + node)}]]" for node in range(NODES))
    rows = ", ".join(f'{{ {node}, {port}, "{command}" }}' for node, port, command, _ in questions)
    head = f'local ip, base, version, confs, questions = "{case.ip}", {base}, "{version}", {{ {confs} }}, {{ {rows} }}'
    script = cluster.folder / "case.lua"
    script.write_text(head + SCRIPT)
    run = subprocess.run([program, "run", script], capture_output=True, text=True, check=False)
    if run.returncode != 0:
        sys.exit(f"{case.name}: {run.stderr or run.stdout}")
    lines = re.findall("OUT(.*?)END", re.sub(r"\s", "", run.stdout))  # the narration wraps long lines
    return "\n".join(lines).replace("~", " ").split("---")[1:]


def compare(program: Path, version: str, cluster: RealCluster) -> bool:
    """Prints the differences of one case."""
    questions = questions_of(cluster.case, cluster.base)
    sides = [cluster.replies(questions), virtual_replies(program, version, cluster, questions)]
    questions.append((0, cluster.base, "nodes.conf", "."))
    real: list[str] = []
    virtual: list[str] = []
    for question, real_reply, virtual_reply in zip(questions, *sides, strict=True):
        real += comparable(question, real_reply)
        virtual += comparable(question, virtual_reply)
    print(f"{'same' if real == virtual else 'DIFFERENT'}: {version}, {cluster.case.name}, {len(real)} lines")
    for line in difflib.unified_diff(real, virtual, "real", "virtual", n=1, lineterm=""):
        print(line)
    return real == virtual


def main() -> int:
    """Plays every case with every version."""
    program = Path(sys.argv[1]).resolve() / "slotscope"
    base = int(sys.argv[2]) if sys.argv[2:] else 22000
    results = []
    with tempfile.TemporaryDirectory() as folder:
        request = "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=localhost"
        subprocess.run(request.split(), cwd=folder, capture_output=True, check=True)
        for server in (str(SYSTEM_SERVER), os.environ["REDIS"], os.environ["VALKEY"]):
            for case in CASES:
                results.append(compare(program, release_of(server), RealCluster(server, case, base, Path(folder))))
                base += 2 * SECOND_PORT
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
