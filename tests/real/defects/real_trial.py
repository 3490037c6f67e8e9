"""One run of a scenario on real servers: it serves the requests of real_api.lua. Call `enter_namespace` first."""

import os
import random
import socket
import subprocess
import sys
import time
from dataclasses import dataclass, field
from io import BufferedRWPair
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "broken"))

from broken_cluster import Cluster, Node, Setup, encode, wait_until

API = Path(__file__).resolve().with_name("real_api.lua")
PORT = 6379
SINK_TABLE = 9
# `Node.start` changes these, and virtual nodes do not.
DEFAULTS = ["repl-ping-replica-period 10", "cluster-allow-replica-migration yes", "repl-diskless-sync-delay 5"]


@dataclass
class Outcome:
    reports: dict[str, float] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)


def run_ip(commands: list[str]) -> None:
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


def enter_namespace() -> None:
    """Restarts the program in a new network namespace. A partition routes packets to a device that discards them without an error."""
    if os.environ.get("DEFECTS_NAMESPACE") != str(os.getpid()):
        environment = {**os.environ, "DEFECTS_NAMESPACE": str(os.getpid()), "PATH": os.environ["PATH"] + ":/usr/sbin:/sbin"}
        os.execvpe("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv], environment)
    run_ip(["link set lo up", "link add name sink type veth peer name drain", "link set sink arp off up", "link set drain up"])
    run_ip([f"route add default dev sink table {SINK_TABLE}", "rule add pref 100 table local", "rule del pref 0"])
    Path("/proc/sys/net/ipv4/conf/sink/route_localnet").write_text("1")


def lua_string(data: bytes) -> str:
    return repr(data)[1:]


def read_as_lua(stream: BufferedRWPair, null: str = "nil") -> str:
    line = stream.readline()
    if not line:
        raise ConnectionError("connection closed")
    kind, rest = line[:1], line[1:-2]
    if kind in b"+-":
        return ("nil, " if kind == b"-" else "") + lua_string(rest)
    if kind == b":":
        return rest.decode()
    if int(rest) < 0:
        return null
    if kind == b"$":
        return lua_string(stream.read(int(rest) + 2)[:-2])
    return "{" + ", ".join(read_as_lua(stream, "false") for _ in range(int(rest))) + "}"


class Trial:
    """Each `do_` method is a request, and returns its results as Lua."""

    def __init__(self, server: str, cli: str, folder: Path, network: int) -> None:
        self.cluster = Cluster(server, folder, network, PORT, Setup())
        self.cli = cli
        self.nodes: dict[str, Node] = {}
        self.connections: dict[str, BufferedRWPair] = {}
        self.cuts: set[str] = set()
        self.outcome = Outcome()

    def run(self, scenario: Path, settings: list[str]) -> Outcome:
        with subprocess.Popen(["lua5.4", API, scenario, *settings], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as lua:
            assert lua.stdin and lua.stdout
            try:
                for line in lua.stdout:
                    name, *words = (bytes.fromhex(word).decode("latin-1") for word in line.split(","))
                    print(getattr(self, f"do_{name}")(*words) or "", file=lua.stdin, flush=True)
                if lua.wait():
                    self.do_fail("the scenario ended with an error")
            except (OSError, RuntimeError, subprocess.SubprocessError) as error:
                self.do_fail(str(error))
            finally:
                lua.kill()
                self.cluster.close()
                self.do_heal()
        return self.outcome

    def run_tool(self, *words: str) -> bool:
        command = [self.cli, "--cluster", *words, "--cluster-yes"]
        with (self.cluster.folder / "tool.log").open("a+") as log:
            start = log.tell()
            done = subprocess.run(command, input=b"yes\n" * 3, stdout=log, stderr=log, timeout=120, check=False)
            log.seek(start)
            # valkey-cli 9.1 exits with status 0 after a failed reshard.
            return done.returncode == 0 and "clusterManagerMoveSlot failed" not in log.read()

    def do_create(self, primaries: str, replicas: str, *directives: str) -> str:
        """Like `formed = true`: the layout of redis-cli, with synchronized replicas whose offsets are not 0."""
        self.cluster.directives += directives
        nodes = [self.cluster.add() for _ in range(int(primaries) * (1 + int(replicas)))]
        self.nodes = {f"n{i + 1}": node for i, node in enumerate(nodes)}
        if not self.run_tool("create", *(node.address for node in nodes), "--cluster-replicas", replicas):
            raise RuntimeError("the cluster was not created")
        copies = nodes[int(primaries) :]
        self.cluster.await_all("the roles spread", nodes, lambda text: text.count("slave") == len(copies))
        wait_until("the replicas synchronize", lambda: all(int(node.call("ROLE").split()[-1]) > 0 for node in copies))
        wait_until("the cluster is up", lambda: all("cluster_state:ok" in node.call("CLUSTER", "INFO") for node in nodes))
        for node in nodes:
            node.directives = [line for line in DEFAULTS if line.split()[0] not in " ".join(directives)]
            for line in node.directives:
                node.must("CONFIG", "SET", *line.split())
        time.sleep(random.random())  # or every run would begin at the same phase of the heartbeats
        return "{" + ", ".join(f"{{'{node.ip}', {PORT}, '{node.id()}'}}" for node in nodes) + "}"

    def do_tool(self, subcommand: str, *options: str) -> str:
        return "true" if self.run_tool(subcommand, self.cluster.answering()[0].address, *options) else "nil"

    def do_call(self, name: str, *words: str) -> str:
        try:
            if name not in self.connections:
                with socket.create_connection((self.nodes[name].ip, PORT), 60, ("127.0.0.1", 0)) as connection:
                    self.connections[name] = connection.makefile("rwb")
            self.connections[name].write(encode(words))
            self.connections[name].flush()
            return read_as_lua(self.connections[name])
        except OSError as error:
            self.connections.pop(name, None)
            return "nil, " + lua_string(str(error).encode())

    def do_kill(self, name: str) -> None:
        self.nodes[name].kill()
        self.connections.pop(name, None)

    def do_restart(self, name: str) -> None:
        self.do_kill(name)
        self.nodes[name].start()

    def do_freeze(self, name: str) -> None:
        self.nodes[name].freeze()

    def do_thaw(self, name: str) -> None:
        self.nodes[name].bring_back()

    def do_cut(self, *paths: str) -> None:
        run_ip([f"rule add pref 1 {path} table {SINK_TABLE}" for path in set(paths) - self.cuts])
        self.cuts.update(paths)

    def do_heal(self) -> None:
        run_ip([f"rule del pref 1 {path} table {SINK_TABLE}" for path in self.cuts])
        self.cuts.clear()

    def do_sleep(self, seconds: str) -> str:
        time.sleep(float(seconds))
        return str(time.monotonic())

    def do_report(self, name: str, value: str) -> None:
        self.outcome.reports[name] = float(value)

    def do_fail(self, text: str) -> None:
        self.outcome.failures.append(text)
