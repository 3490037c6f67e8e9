"""Clusters of real servers on loopback, with a password and optionally TLS. Each machine is an address of its own."""

import os
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Self

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import bus_directives

PASSWORD = "pass-3f9a1c"
SLOTS = 16384


def wait_until(what: str, condition: Callable[[], bool], seconds: float = 30) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.05)


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        ports = [each.getsockname()[1] for each in sockets]
    return ports


@dataclass
class Server:
    ip: str
    port: int
    bus_port: int
    process: "subprocess.Popen[bytes]"
    cli: list[str]  # the program and its connection options

    @property
    def address(self) -> str:
        return f"{self.ip}:{self.port}"

    def call(self, *words: object) -> str:
        command = [*self.cli, "-h", self.ip, "-p", str(self.port), *map(str, words)]
        environment = {**os.environ, "REDISCLI_AUTH": PASSWORD}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=10, check=False)
        return done.stdout.strip()


class Cluster:
    """Leaving the `with` block kills the servers."""

    def __init__(self, folder: Path, server: str, cli: str, tls: bool) -> None:
        self.folder, self.program, self.cli = folder, server, cli
        self.servers: list[Server] = []
        self.certificate, self.key = str(folder / "tls.crt"), str(folder / "tls.key")
        self.tls_options: list[str] = []
        if tls:
            request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test".split()
            subprocess.run([*request, "-keyout", self.key, "-out", self.certificate], check=True, capture_output=True)
            self.tls_options = ["--tls", "--cacert", self.certificate, "--cert", self.certificate, "--key", self.key]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for server in self.servers:
            server.process.kill()
            server.process.wait()

    def start(self, ip: str, *directives: str) -> Server:
        port, bus_port = free_ports(2)
        folder = self.folder / f"server-{len(self.servers) + 1}"
        folder.mkdir()
        lines = [f"bind {ip}", f"bind-source-addr {ip}", f"cluster-port {bus_port}", "cluster-enabled yes", 'save ""']
        lines += [f"requirepass {PASSWORD}", f"masterauth {PASSWORD}", "repl-diskless-sync-delay 0", "logfile log"]
        if self.tls_options:
            lines += ["port 0", f"tls-port {port}", "tls-cluster yes", "tls-replication yes"]
            lines += [f"tls-cert-file {self.certificate}", f"tls-key-file {self.key}"]
            lines += [f"tls-ca-cert-file {self.certificate}"]
        else:
            lines += [f"port {port}", *bus_directives(self.program)]
        (folder / "server.conf").write_text("\n".join([*lines, *directives, ""]))
        process = subprocess.Popen([self.program, "server.conf"], cwd=folder)
        server = Server(ip, port, bus_port, process, [self.cli, *self.tls_options])
        self.servers.append(server)
        wait_until(f"{server.address} starts", lambda: server.call("PING") == "PONG")
        return server

    def join(self, primaries: list[Server]) -> None:
        """Gives the slots to the primaries, and waits until all servers know each other."""
        for i, primary in enumerate(primaries):
            primary.call("CLUSTER", "ADDSLOTSRANGE", SLOTS * i // len(primaries), SLOTS * (i + 1) // len(primaries) - 1)
            primary.call("CLUSTER", "SET-CONFIG-EPOCH", i + 1)
        for i, server in enumerate(self.servers):
            for other in self.servers[:i]:
                server.call("CLUSTER", "MEET", other.ip, other.port, other.bus_port)
        wait_until("all nodes know each other", lambda: all(map(self.knows_all, self.servers)))

    def knows_all(self, server: Server) -> bool:
        nodes = server.call("CLUSTER", "NODES")
        return "handshake" not in nodes and nodes.count(" connected") == len(self.servers)

    def replicate(self, replica: Server, primary: Server) -> None:
        replica.call("CLUSTER", "REPLICATE", primary.call("CLUSTER", "MYID"))
        wait_until("the replica is in sync", lambda: "master_link_status:up" in replica.call("INFO", "replication"))
