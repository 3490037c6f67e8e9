#!/usr/bin/env python3
"""Plays stories on real servers of several versions, on loopback.

    tests/real/versions/real.py [--record] [--port PORT] [--server PROGRAM]... STORY...

It shows where the servers do not do what the story says; --record writes what they did into the
story. Redis 7.0 is the one of Debian. virtual.lua explains the format, and plays the same stories on
virtual nodes. A story is skipped if it needs a server that was not named.
"""

import argparse
import binascii
import difflib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from real_release import SYSTEM_SERVER, bus_options, line_of, release_of

Reply = None | int | str | list["Reply"]

RANGES = [(0, 5460), (5461, 10922), (10923, 16383)]
TAGS = ["{bar}", "{c}", "{foo}"]  # one in each range
PATIENCE_S = 15
ABOUT_FORMATS = re.compile(r"Can't handle RDB|Wrong signature|Fatal error loading|Failed trying to load")


def flat(reply: Reply) -> str:
    if isinstance(reply, list):
        return "[" + " ".join(flat(each) for each in reply) + "]"
    return "nil" if reply is None else re.sub(r"^(-ASK \d+) .*", r"\1", str(reply))


class Connection:
    """An error is a text that begins with a minus."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=PATIENCE_S)
        self.file = self.socket.makefile("rb")

    def ask(self, *words: object) -> Reply:
        texts = [str(word).encode("latin1") for word in words]
        self.socket.sendall(b"*%d\r\n" % len(texts) + b"".join(b"$%d\r\n%s\r\n" % (len(t), t) for t in texts))
        return self.read()

    def read(self) -> Reply:
        line = self.file.readline().decode("latin1")
        if not line:
            raise ConnectionError("closed")
        kind, rest = line[0], line[1:-2]
        if kind in "+-":
            return rest if kind == "+" else "-" + rest
        if kind == ":":
            return int(rest)
        if int(rest) < 0:
            return None
        if kind == "$":
            return self.file.read(int(rest) + 2)[:-2].decode("latin1")
        return [self.read() for _ in range(int(rest))]


class Server:
    """A folder and a port, and the process that runs there."""

    def __init__(self, name: str, port: int, folder: Path, directives: list[str]) -> None:
        self.name, self.port, self.folder, self.directives = name, port, folder / name, directives
        self.process: subprocess.Popen[bytes] | None = None
        self.id, self.logged = "", 0
        self.folder.mkdir()

    def start(self, program: str) -> None:
        words = [program, "--port", str(self.port), "--bind", "127.0.0.1", "--logfile", "log", *bus_options(program)]
        words += ["--cluster-enabled", "yes", "--cluster-node-timeout", "2000", "--repl-diskless-sync-delay", "0"]
        words += [f"--{word}" if i % 2 == 0 else word for i, word in enumerate(self.directives)]
        self.process = subprocess.Popen(words, cwd=self.folder, stdout=subprocess.DEVNULL)
        while self.runs() and self.ask("PING") != "PONG":
            time.sleep(0.01)

    def runs(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def stop(self, is_killed: bool) -> None:
        if self.process and self.runs():
            if is_killed:
                self.process.kill()
            else:
                self.ask("SHUTDOWN")
            self.process.wait()

    def ask(self, *words: object) -> Reply:
        try:
            return Connection(self.port).ask(*words)
        except OSError:
            return "-no answer"

    def info(self) -> dict[str, str]:
        return dict(re.findall(r"(\w+):(.*)\r", str(self.ask("INFO", "everything"))))

    def news(self) -> list[str]:
        """What the log says about formats since the last look, each line once."""
        text = (self.folder / "log").read_text(errors="replace")
        lines, self.logged = text[self.logged :].splitlines(), len(text)
        return list(dict.fromkeys(line.split(" ", 6)[6] for line in lines if ABOUT_FORMATS.search(line)))


class Writer(threading.Thread):
    """Writes a new key every 2 ms, follows MOVED, and tries again after an error."""

    def __init__(self, ports: list[int]) -> None:
        super().__init__(daemon=True)
        self.ports, self.owners = ports, dict(zip(TAGS, ports))
        self.connections: dict[int, Connection] = {}
        self.written: list[str] = []
        self.errors: Counter[str] = Counter()
        self.longest_s, self.goes_on = 0.0, True

    def ask(self, key: str, *words: str) -> Reply:
        tag = key[: key.index("}") + 1]
        limit = time.monotonic() + PATIENCE_S
        while time.monotonic() < limit:
            port = self.owners[tag]
            try:
                if port not in self.connections:
                    self.connections[port] = Connection(port)
                reply = self.connections[port].ask(*words)
            except OSError:
                self.connections.pop(port, None)
                self.owners[tag] = self.ports[(self.ports.index(port) + 1) % len(self.ports)]
                reply = "-closed"
            if not (isinstance(reply, str) and reply.startswith("-")):
                return reply
            self.errors[reply.split()[0][1:]] += 1
            if reply.startswith("-MOVED"):
                self.owners[tag] = int(reply.rsplit(":", 1)[1])
            else:
                time.sleep(0.01)
        raise TimeoutError(f"nobody serves {key}")

    def run(self) -> None:
        while self.goes_on:
            key, began = f"{TAGS[len(self.written) % 3]}w{len(self.written)}", time.monotonic()
            self.ask(key, "SET", key, "x")
            self.longest_s = max(self.longest_s, time.monotonic() - began)
            self.written.append(key)
            time.sleep(0.002)

    def end(self) -> str:
        self.goes_on = False
        self.join()
        print(f"  {len(self.written)} writes, the slowest {self.longest_s * 1000:.0f} ms, {dict(self.errors)}")
        lost = any(self.ask(key, "GET", key) is None for key in self.written)
        for key in self.written:
            self.ask(key, "DEL", key)
        waited = "a second or more" if self.longest_s >= 1 else "less than a second"
        return f"{'some writes are' if lost else 'no write is'} lost; the slowest took {waited}"


class Cluster:
    """The steps of a story."""

    def __init__(self, programs: dict[str, str], port: int, folder: Path) -> None:
        self.programs, self.port, self.folder = programs, port, folder
        self.servers: dict[str, Server] = {}
        self.writer: Writer | None = None

    def create(self, version: str, *directives: str) -> None:
        servers = [Server(f"n{i + 1}", self.port + i, self.folder, list(directives)) for i in range(6)]
        for i, server in enumerate(servers):
            self.servers[server.name] = server
            server.start(self.programs[version])
            if not server.runs():
                sys.exit(f"a server does not start at port {server.port}: choose other ports with --port")
            server.id = str(server.ask("CLUSTER", "MYID"))
            server.ask("CLUSTER", "SET-CONFIG-EPOCH", i + 1)
            server.ask("CLUSTER", "MEET", "127.0.0.1", self.port)
        for server, slots in zip(servers, RANGES):
            server.ask("CLUSTER", "ADDSLOTSRANGE", *slots)
        time.sleep(4)
        for primary, replica in zip(servers, servers[3:]):
            replica.ask("CLUSTER", "REPLICATE", primary.id)
        time.sleep(3)
        for server, tag in zip(servers, TAGS):
            for i in range(100):
                server.ask("SET", f"{tag}{i}", i)
        time.sleep(2)

    def show(self, server: Server) -> str:
        if not server.runs():
            return f"{server.name} does not run"
        info, role = server.info(), "primary"
        if info["role"] == "slave":
            link = "with" if info["master_link_status"] == "up" else "without"
            role = f"replica of n{int(info['master_port']) - self.port + 1} {link} a link"
        marks = re.findall(r"\[(\d+-[<>]-)", str(server.ask("CLUSTER", "NODES")))
        return ", ".join([f"{server.name} {role}", f"{server.ask('DBSIZE')} keys", *marks])

    def call(self, connection: Connection, words: list[str]) -> str:
        """@n2 is the ID of n2; :n2 its address and port."""
        line: list[object] = []
        for word in words:
            other = self.servers.get(word[1:])
            line += [word] if not other else [other.id] if word[0] == "@" else ["127.0.0.1", other.port]
        reply = connection.ask(*line)
        return binascii.hexlify(str(reply).encode("latin1")).decode() if words[0] == "DUMP" else flat(reply)

    def step(self, word: str, rest: list[str]) -> list[str]:
        named = [self.servers[name] for name in rest if name in self.servers]
        if word == "create":
            self.create(*rest)
        elif word == "wait":
            time.sleep(float(rest[0]))
        elif word in ("stop", "kill"):
            named[0].stop(word == "kill")
        elif word == "start":
            named[0].start(self.programs[rest[1]])
        elif word == "remove":
            (named[0].folder / "dump.rdb").unlink(missing_ok=True)
            shutil.rmtree(named[0].folder / "appendonlydir", ignore_errors=True)
        elif word == "wipe":
            shutil.rmtree(named[0].folder)
            named[0].folder.mkdir()
            named[0].logged = 0
        elif word == "write":
            self.writer = Writer([server.port for server in self.servers.values()])
            self.writer.start()
        elif word == "written" and self.writer:
            return [self.writer.end()]
        elif word == "show":
            return [self.show(server) for server in named or self.servers.values()]
        elif word == "knows":
            return [str(str(named[0].ask("CLUSTER", "NODES")).count("\n"))]
        elif word == "shards":
            shards = named[0].ask("CLUSTER", "SHARDS")
            return [str(len(shards) if isinstance(shards, list) else shards)]
        elif word == "info":
            return [" ".join(named[0].info().get(field, "nil") for field in rest[1:])]
        elif word == "log":
            return named[0].news()
        elif word == "call":
            connection = Connection(named[0].port)
            return [self.call(connection, part.split()) for part in " ".join(rest[1:]).split(";")]
        else:
            sys.exit(f"no step is called {word}")
        return []


def play(lines: list[str], programs: dict[str, str], port: int) -> list[str]:
    """The story with what the servers did."""
    out = []
    with tempfile.TemporaryDirectory() as folder:
        cluster = Cluster(programs, port, Path(folder))
        try:
            for line in (line for line in lines if not line.startswith("=")):
                out.append(line)
                if line and not line.startswith("#"):
                    word, *rest = line.split()
                    out += [f"= {result}" for result in cluster.step(word, rest)]
        finally:
            for server in cluster.servers.values():
                server.stop(True)
    return out


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--port", type=int, default=21300, help="the first of six")
    parser.add_argument("--server", action="append", default=[], metavar="PROGRAM", help="the server of another release")
    parser.add_argument("stories", nargs="+", type=Path)
    options = parser.parse_args()
    programs = {}
    for program in (SYSTEM_SERVER, *options.server):
        found = shutil.which(program)
        if not found:
            parser.error(f"there is no program '{program}'")
        programs[line_of(release_of(found))] = str(Path(found).absolute())
    different = 0
    for story in options.stories:
        text = story.read_text()
        missing = sorted(set(re.findall(r"^(?:create|start \S+) (\S+)", text, re.MULTILINE)) - set(programs))
        print(story.stem + (f": skipped without a server for {', '.join(missing)}" if missing else ""), flush=True)
        if missing:
            continue
        recorded = text.splitlines()
        played = play(recorded, programs, options.port)
        for line in difflib.unified_diff(recorded, played, "recorded", "now", lineterm=""):
            print(line)
        different += played != recorded
        if options.record:
            story.write_text("\n".join(played) + "\n")
    return 1 if different and not options.record else 0


if __name__ == "__main__":
    sys.exit(main())
