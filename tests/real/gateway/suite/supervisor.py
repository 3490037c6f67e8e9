"""Puts a virtual node behind each server that a unit of tests/unit/cluster starts.

The tests start, signal and watch processes, and read their standard output. So each server is a process that does nothing
(server.sh), and the supervisor keeps it and its node in step:

- The process reports its start and SIGTERM on a pipe. It cannot report SIGSTOP and SIGKILL, so `kill` (kill.sh) reports each signal.
- When a node ends by itself, the supervisor kills its process. When it stops by itself, the supervisor stops its process.
  `ps` (ps.sh) waits for both.
- `slotscope serve --logs` appends a node's log to the standard output of its process, before it sends the replies that follow.

A server that starts again in the same folder is the same node, with its nodes.conf and its data. These lie on its virtual disk.
For a unit that reads nodes.conf, the supervisor copies that file to the real disk.
"""
import contextlib
import os
import select
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from control import Control, Refused

POLL_S, EXIT_POLL_S = 0.25, 0.03  # between two looks at the nodes; the second while one is shutting down
SIGNALS = {"STOP": "FREEZE", "CONT": "THAW", "KILL": "KILL", "9": "KILL", "SEGV": "KILL"}


@dataclass
class Server:
    node: str
    pid: int
    is_terminated: bool = False
    is_stopped: bool = False
    was_dead: bool = False  # at the last poll; a node that restarts is dead for a few milliseconds


def directive(conf: str, name: str) -> str:
    return [line.split(None, 1)[1] for line in conf.splitlines() if line.startswith(name + " ")][-1]


def is_alive(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


class Supervisor:
    def __init__(self, program: Path, profile: str, work: Path, port: int, copies_nodes_conf: bool) -> None:
        self.program, self.work, self.port, self.copies_nodes_conf = program, work, port, copies_nodes_conf
        self.profile = profile
        self.pipe = os.open(work / "events", os.O_RDWR | os.O_NONBLOCK)
        self.synced = os.open(work / "synced", os.O_RDWR)
        self.gateway: subprocess.Popen[bytes] | None = None
        self.control: Control | None = None
        self.servers: dict[int, Server] = {}  # by PID
        self.nodes: dict[str, str] = {}  # by folder
        self.crashes = 0
        self.polled = 0.0

    def ask(self, *words: str) -> list[str]:
        assert self.control
        return self.control.ask("SLOTSCOPE", *words)

    def start_gateway(self) -> None:
        """Each group of servers gets a new one, so that a failure does not spread to the next group."""
        self.stop_gateway()
        (self.work / "control.lua").write_text(f'profile "{self.profile}"\nnode {{ name = "control" }}\n')
        with open(self.work / "serve.log", "ab") as output:
            command = [str(self.program), "serve", "control.lua", "--port", str(self.port), "--logs", "logs"]
            self.gateway = subprocess.Popen(command, cwd=self.work, stdout=output, stderr=output)
        while not self.control and self.gateway.poll() is None:
            try:
                self.control = Control(self.port)
            except ConnectionRefusedError:
                time.sleep(0.01)
        if not self.control:
            raise ConnectionError("slotscope serve does not start")

    def stop_gateway(self) -> None:
        if self.gateway:
            self.gateway.kill()
            self.gateway.wait()
        self.gateway, self.control, self.nodes = None, None, {}

    def start_node(self, pid: int, conf: str, folder: str) -> str:
        assert self.control
        port = directive(conf, "port")
        name = self.nodes.get(folder) or self.control.node_at(int(port))[0]
        is_new = not name
        name = name or f"n{len(self.control.nodes()) + 1}"
        stdout, link = self.work / folder / "stdout", self.work / "logs" / f"{name}.log"
        link.unlink(missing_ok=True)
        link.symlink_to(stdout)
        with open(stdout, "a", encoding="utf-8") as output:  # a real server has its PID in the logo
            output.write(f"{pid}:M Virtual node {name}, PID: {pid}\n")
        conf = "cluster-enabled no\n" + conf  # the default of a real server
        self.ask("PID", str(pid))
        if is_new:
            self.ask("ADDNODE", port, conf)
        elif folder in self.nodes:
            self.ask("RESTART", name)
        else:
            self.ask("REPLACE", name, conf)
        return name

    def on_start(self, pid: int, path: str) -> None:
        conf = (self.work / path).read_text()
        folder = directive(conf, "dir")
        self.poll()
        self.servers[pid] = server = Server("", pid)
        if len(self.servers) == 1 and folder not in self.nodes:
            self.start_gateway()
        try:
            if not self.control:
                raise Refused("slotscope serve has ended")
            server.node = self.nodes[folder] = self.start_node(pid, conf, folder)
        except Refused as refusal:
            (self.work / folder / "stderr").write_text(f"*** FATAL CONFIG FILE ERROR ***\n{refusal}\n")
            print(f"a node does not start: {refusal}", flush=True)
            self.end(server)

    def send(self, verb: str, server: Server) -> None:
        with contextlib.suppress(Refused):  # as a signal, it does nothing to a node in another state
            self.ask(verb, server.node)
        server.is_stopped = verb == "FREEZE"

    def on_sync(self) -> None:
        try:
            self.poll()
            if any(server.was_dead for server in self.servers.values()):
                time.sleep(EXIT_POLL_S)
                self.poll()
        finally:
            os.write(self.synced, b"\n")

    def on_event(self, kind: str, argument: str, pid: str) -> None:
        server = self.servers.get(int(pid))
        if kind == "start":
            self.on_start(int(pid), argument)
        elif kind == "sync":
            self.on_sync()
        elif server and kind == "term":
            server.is_terminated = True
            self.send("THAW", server)  # the process has noticed the signal, so it runs
            self.send("TERMINATE", server)
        elif server and (verb := SIGNALS.get(argument.lstrip("-").removeprefix("SIG"))):
            self.send(verb, server)
            if verb == "KILL":
                del self.servers[server.pid]

    def end(self, server: Server) -> None:
        del self.servers[server.pid]
        with contextlib.suppress(ProcessLookupError):
            os.kill(server.pid, signal.SIGKILL)
        while is_alive(server.pid):
            time.sleep(0.001)

    def poll(self) -> None:
        self.polled = time.monotonic()
        states = {name: state for name, _, state in self.control.nodes()} if self.control and self.servers else {}
        for server in list(self.servers.values()):
            is_dead = states.get(server.node) == "dead"
            if not is_alive(server.pid):
                self.send("KILL", server)
                del self.servers[server.pid]
            elif is_dead and (server.was_dead or server.is_terminated):
                self.end(server)
            elif states.get(server.node) == "frozen" and not server.is_stopped:
                server.is_stopped = True
                os.kill(server.pid, signal.SIGSTOP)
            server.was_dead = is_dead
        for folder, node in self.nodes.items() if self.copies_nodes_conf else ():
            with contextlib.suppress(IsADirectoryError, Refused):
                (self.work / folder / "nodes.conf").write_text(self.ask("NODESCONF", node)[0] + "\n")

    def step(self) -> None:
        """Waits for events for a short time, and handles them."""
        pause = EXIT_POLL_S if any(server.is_terminated or server.was_dead for server in self.servers.values()) else POLL_S
        ready = select.select([self.pipe], [], [], pause)[0]
        for line in [*(os.read(self.pipe, 65536).decode().splitlines() if ready else []), ""]:
            try:
                if line:
                    self.on_event(*line.split())
                elif time.monotonic() - self.polled >= pause:
                    self.poll()
            except ConnectionError:
                self.crashes += 1
                self.end_all()

    def end_all(self) -> None:
        for server in list(self.servers.values()):
            self.end(server)
        self.stop_gateway()

    def close(self) -> None:
        self.end_all()
        os.close(self.pipe)
        os.close(self.synced)
