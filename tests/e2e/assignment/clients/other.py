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
    """A script stores the result of each INCR under a token, so that the client can repeat it."""

    script = "return redis.call('GET', KEYS[2]) or redis.call('SET', KEYS[2], redis.call('INCR', KEYS[1])) and redis.call('GET', KEYS[2])"
    token = 0

    def may_repeat(self, words: list[str]) -> bool:
        return True

    def execute(self, words: list[str]) -> str:
        self.token += 1
        return super().execute(words)

    def send(self, connection: Any, words: list[str]) -> Any:
        if words[0] != "INCR":
            return super().send(connection, words)
        return connection.call("EVAL", self.script, "2", words[1], f"{{{words[1]}}}:{self.token}")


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
