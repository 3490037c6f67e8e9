"""Correct clients that work differently from the reference: other.py CLASS."""

from __future__ import annotations

import random
import subprocess
import sys
import time

from reference import Address, Reference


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
