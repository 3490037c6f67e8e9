"""The reference solution of the assignment. wrong.py and other.py override its methods."""

from __future__ import annotations

import binascii
import os
import runpy
import sys
import time
from pathlib import Path
from typing import Any

STARTER = runpy.run_path(str(Path(__file__).parents[4] / "scenarios/assignment/starter.py"))
Address = tuple[str, int]


class Reference:
    timeout: float | None = 2
    pause = 0.02
    patience = 10.0

    def __init__(self) -> None:
        self.seeds: list[Address] = [STARTER["parse_address"](text) for text in os.environ["SLOTSCOPE_NODES"].split(",")]
        self.owners: dict[int, Address] = {}
        self.connections: dict[Address, Any] = {}
        self.start()

    def start(self) -> None:
        self.load_map()

    def tag(self, key: bytes) -> bytes:
        begin = key.find(b"{")
        end = key.find(b"}", begin + 1)
        return key[begin + 1 : end] if begin >= 0 and end > begin + 1 else key

    def slot(self, key: str) -> int:
        return binascii.crc_hqx(self.tag(key.encode()), 0) % 16384

    def connect(self, address: Address) -> Any:
        if address not in self.connections:
            self.connections[address] = STARTER["Connection"](address, self.timeout)
        return self.connections[address]

    def disconnect(self, address: Address) -> None:
        if address in self.connections:
            self.connections.pop(address).close()

    def map_sources(self) -> list[Address]:
        return self.seeds

    def load_map(self) -> None:
        for address in self.map_sources():
            try:
                ranges = self.connect(address).call("CLUSTER", "SLOTS")
            except OSError:
                self.disconnect(address)
                continue
            for first, last, owner, *_ in ranges:
                self.owners.update(dict.fromkeys(range(first, last + 1), (owner[0], owner[1])))
            return

    def on_moved(self, slot: int, address: Address) -> None:
        self.owners[slot] = address

    def on_ask(self, slot: int, address: Address) -> None:
        """ASK changes nothing in the map."""

    def send_asking(self, connection: Any) -> None:
        connection.call("ASKING")

    def on_failure(self) -> None:
        self.load_map()

    def follows(self, kind: str, words: list[str]) -> bool:
        return kind in ("MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "LOADING")

    def may_repeat(self, words: list[str]) -> bool:
        return words[0] != "INCR"

    def send(self, connection: Any, words: list[str]) -> Any:
        return connection.call(*words)

    def execute(self, words: list[str]) -> str:
        slot = self.slot(words[1])
        asked: Address | None = None
        deadline = time.monotonic() + self.patience
        while time.monotonic() < deadline:
            owner = self.owners.get(slot, self.seeds[0])
            address, is_sent = asked or owner, False
            try:
                connection = self.connect(address)
                if asked:
                    self.send_asking(connection)
                is_sent, asked = True, None
                return str(STARTER["format_reply"](self.send(connection, words)))
            except STARTER["ReplyError"] as error:
                kind, *rest = str(error).split()
                if not self.follows(kind, words):
                    return f"ERROR {error}"
                if kind == "MOVED":
                    self.on_moved(int(rest[0]), STARTER["parse_address"](rest[1]))
                elif kind == "ASK":
                    asked = target = STARTER["parse_address"](rest[1])
                    self.on_ask(int(rest[0]), target)
                else:
                    time.sleep(self.pause)
            except OSError:
                self.disconnect(address)
                if is_sent and not self.may_repeat(words):
                    return "UNKNOWN"
                asked = None
                time.sleep(self.pause)
                self.on_failure()
        return "ERROR no node has served the request"

    def answer(self, text: str) -> None:
        print(text, flush=True)

    def run(self) -> None:
        for line in sys.stdin.buffer:
            self.answer(self.execute(line.decode().split()))


if __name__ == "__main__":
    Reference().run()
