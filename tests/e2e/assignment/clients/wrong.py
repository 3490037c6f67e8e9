"""Clients with one mistake each: wrong.py CLASS. stages.py and output.py list the verdict that each must get."""

from __future__ import annotations

import binascii
import os
import re
import subprocess
import sys
import time
from typing import Any

from reference import Address, Reference

# Stage 1


class IgnoresTags(Reference):
    def tag(self, key: bytes) -> bytes:
        return key


class LastBrace(Reference):
    def tag(self, key: bytes) -> bytes:
        found = re.search(rb"\{(.+)\}", key)
        return found[1] if found else key


class EmptyTag(Reference):
    def tag(self, key: bytes) -> bytes:
        found = re.search(rb"\{(.*?)\}", key)
        return found[1] if found else key


class HashesCharacters(Reference):
    def slot(self, key: str) -> int:
        return binascii.crc_hqx(self.tag(key.encode("latin-1")), 0) % 16384


# Stage 2


class IgnoresMoved(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return (kind != "MOVED" or words[0] != "GET") and super().follows(kind, words)


class ForgetsMoved(Reference):
    def execute(self, words: list[str]) -> str:
        self.moved: dict[int, Address] = {}
        reply = super().execute(words)
        self.owners.update(self.moved)
        return reply

    def on_moved(self, slot: int, address: Address) -> None:
        self.moved.setdefault(slot, self.owners[slot])
        super().on_moved(slot, address)


class LoadsEachTime(Reference):
    def execute(self, words: list[str]) -> str:
        self.load_map()
        return super().execute(words)


# Stage 3


class NoAsking(Reference):
    patience = 5

    def send_asking(self, connection: Any) -> None:
        time.sleep(self.pause)


class AskingOnce(NoAsking):
    has_asked = False

    def send_asking(self, connection: Any) -> None:
        if self.has_asked:
            super().send_asking(connection)
        else:
            connection.call("ASKING")
        self.has_asked = True


class AskingElsewhere(NoAsking):
    def send_asking(self, connection: Any) -> None:
        super().send_asking(connection)
        type(connection)(connection.socket.getpeername()).call("ASKING")


class StoresAsk(Reference):
    def on_ask(self, slot: int, address: Address) -> None:
        self.owners[slot] = address


class FailsOnTryagain(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return kind != "TRYAGAIN" and super().follows(kind, words)


class SplitsMget(Reference):
    def execute(self, words: list[str]) -> str:
        if words[0] != "MGET":
            return super().execute(words)
        return " ".join(self.execute(["GET", key]) for key in words[1:])


# Stage 4


class OnlyFirstSeed(Reference):
    patience = 3

    def map_sources(self) -> list[Address]:
        return self.seeds[:1]


class FailsOnClusterdown(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return kind != "CLUSTERDOWN" and super().follows(kind, words)


class NoPause(Reference):
    pause = 0


class NoTimeout(Reference):
    timeout = None


# Stage 5


class RepeatsIncr(Reference):
    def may_repeat(self, words: list[str]) -> bool:
        return True


class RepeatsIncrAfterTimeout(Reference):
    def may_repeat(self, words: list[str]) -> bool:
        return words[0] != "INCR" or isinstance(sys.exc_info()[1], TimeoutError)


class DeniesIncr(Reference):
    def answer(self, text: str) -> None:
        super().answer(text.replace("UNKNOWN", "ERROR connection reset"))


class FailsOnRedirectedIncr(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return words[0] != "INCR" and super().follows(kind, words)


# Mistakes that have nothing to do with the cluster


class WithoutNetwork(Reference):
    def execute(self, words: list[str]) -> str:
        return "OK"


class Hangs(Reference):
    def execute(self, words: list[str]) -> str:
        subprocess.run(["sh", "-c", 'trap "" TERM; echo $$ >child; exec sleep 600'], check=False)
        return "OK"


class Exits(Reference):
    def execute(self, words: list[str]) -> str:
        sys.exit(3)


class Crashes(Reference):
    def execute(self, words: list[str]) -> str:
        os.kill(os.getpid(), 9)
        return "OK"


class Buffers(Reference):
    def answer(self, text: str) -> None:
        self.buffer = getattr(self, "buffer", "") + text + "\n"

    def run(self) -> None:
        super().run()
        print(self.buffer, end="")


class NoLineFeed(Reference):
    def answer(self, text: str) -> None:
        print(text, end="", flush=True)


class DebugsBefore(Reference):
    def execute(self, words: list[str]) -> str:
        print("sending", words, flush=True)
        return super().execute(words)


class DebugsAfter(Reference):
    def answer(self, text: str) -> None:
        super().answer(text)
        super().answer("done")


class QuotesAnswers(Reference):
    def answer(self, text: str) -> None:
        super().answer(repr(text.encode()))


if __name__ == "__main__":
    globals()[sys.argv[1]]().run()
