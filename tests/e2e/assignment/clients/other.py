"""Correct clients that work differently from the reference: other.py CLASS."""

from __future__ import annotations

import random
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any

from reference import STARTER, Address, Reference


class Lazy(Reference):
    """It learns its map from MOVED, and loads it only after a failure."""

    def start(self) -> None:
        pass


class Reloads(Reference):
    """It reloads the whole map after MOVED, from a random node, and keeps no connection."""

    def map_sources(self) -> list[Address]:
        return random.sample(self.seeds, len(self.seeds))

    def on_moved(self, slot: int, address: Address) -> None:
        self.load_map()

    def execute(self, words: list[str]) -> str:
        self.connections.clear()
        return super().execute(words)


class Backwards(Reference):
    """It loads its map from the last address that answers."""

    def map_sources(self) -> list[Address]:
        return self.seeds[::-1]


class ReadsNodes(Reference):
    """It reads its map from CLUSTER NODES, and pipelines ASKING with the request."""

    is_asking = False

    def start(self) -> None:
        for fields in map(str.split, self.connect(self.seeds[0]).call("CLUSTER", "NODES").splitlines()):
            for first, last in (map(int, each.split("-")) for each in fields[8:]):
                self.owners.update(dict.fromkeys(range(first, last + 1), STARTER["parse_address"](fields[1].split("@")[0])))

    def send_asking(self, connection: Any) -> None:
        self.is_asking = True

    def send(self, connection: Any, words: list[str]) -> Any:
        if not self.is_asking:
            return super().send(connection, words)
        self.is_asking = False
        connection.socket.sendall(f"ASKING\r\n{' '.join(words)}\r\n".encode())
        connection.read_reply()
        return connection.read_reply()


class Slow(Reference):
    pause = 0.9

    def execute(self, words: list[str]) -> str:
        time.sleep(0.1)
        return super().execute(words)


class Transactions(Reference):
    """It greets each node, reads its map from CLUSTER SHARDS, and wraps each request in MULTI."""

    greetings = ("HELLO 2", "PING", "CLIENT SETNAME mine", "CLIENT SETINFO lib-name mine", "COMMAND COUNT", "INFO", "READONLY")

    def connect(self, address: Address) -> Any:
        is_new = address not in self.connections
        connection = super().connect(address)
        for greeting in self.greetings if is_new else ():
            with suppress(STARTER["ReplyError"]):
                connection.call(*greeting.split())
        return connection

    def start(self) -> None:
        for _, slots, _, members in self.connect(self.seeds[0]).call("CLUSTER", "SHARDS"):
            fields = (dict(zip(member[::2], member[1::2], strict=True)) for member in members)
            primary = next(each for each in fields if each["role"] == "master")
            self.owners.update(dict.fromkeys(range(slots[0], slots[1] + 1), (primary["ip"], primary["port"])))

    def send(self, connection: Any, words: list[str]) -> Any:
        connection.call("MULTI")
        try:
            connection.call(*words)
        except STARTER["ReplyError"]:
            connection.call("DISCARD")
            raise
        return connection.call("EXEC")[0]


class Idempotent(Reference):
    """A transaction stores the result of each INCR under a token, so that the client can repeat it."""

    token = 0

    def may_repeat(self, words: list[str]) -> bool:
        return True

    def execute(self, words: list[str]) -> str:
        self.token += 1
        return super().execute(words)

    def send(self, connection: Any, words: list[str]) -> Any:
        if words[0] != "INCR":
            return super().send(connection, words)
        token = f"{{{words[1]}}}:{self.token}"
        while (result := connection.call("GET", token)) is None:
            connection.call("WATCH", words[1])
            count = int(connection.call("GET", words[1]) or 0)
            for command in (["MULTI"], words, ["SET", token, str(count + 1)], ["EXEC"]):
                connection.call(*command)
        return result


class Windows(Reference):
    """It writes a byte order mark, CRLF and empty lines, debugs on standard error, and leaves a process behind."""

    def start(self) -> None:
        super().start()
        sys.stdout.buffer.write(b"\xef\xbb\xbf")
        subprocess.run(["sh", "-c", "setsid sleep 600 & echo $! >child"], check=True)

    def answer(self, text: str) -> None:
        print("debug", file=sys.stderr)
        sys.stdout.buffer.write(text.encode() + b" \r\n\r\n")
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    globals()[sys.argv[1]]().run()
