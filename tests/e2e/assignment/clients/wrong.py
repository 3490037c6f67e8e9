"""Clients with one mistake each: wrong.py CLASS. stages.py and output.py list the verdict that each must get."""

from __future__ import annotations

import binascii
import os
import re
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any

from reference import STARTER, Address, Reference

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


class OmitsLastSlot(Reference):
    omitted = (5460, 10922, 16383)

    def load_map(self) -> None:
        super().load_map()
        for slot in self.omitted:
            self.owners.pop(slot, None)


class OmitsFirstSlot(OmitsLastSlot):
    omitted = (0, 5461, 10923)


class PrintsNone(Reference):
    def answer(self, text: str) -> None:
        super().answer(text.replace("nil", "None"))


class OmitsNilInMget(Reference):
    def answer(self, text: str) -> None:
        super().answer(text.replace("nil ", ""))


class AsksAllNodes(Reference):
    def probe(self, connection: Any, key: str) -> None:
        connection.call("GET", key)

    def execute(self, words: list[str]) -> str:
        for address in self.seeds:
            with suppress(STARTER["ReplyError"]):
                self.probe(self.connect(address), words[1])
        return super().execute(words)


class ProbesInAdvance(Reference):
    def start(self) -> None:
        super().start()
        for number in range(100):
            with suppress(STARTER["ReplyError"]):
                self.connect(self.seeds[0]).call("GET", f"user:{number}")


class ProbesWithCrossslot(Reference):
    def send(self, connection: Any, words: list[str]) -> Any:
        with suppress(STARTER["ReplyError"]):
            if words[1].startswith("user:"):
                connection.call("MGET", words[1], "other")
        return super().send(connection, words)


class ReadsReplicas(Reference):
    def send(self, connection: Any, words: list[str]) -> Any:
        if words[0] == "GET":
            _, _, _, replica = next(each for each in connection.call("CLUSTER", "SLOTS") if each[0] <= self.slot(words[1]) <= each[1])
            connection = self.connect((replica[0], replica[1]))
            connection.call("READONLY")
            time.sleep(0.1)
        return super().send(connection, words)


class Sends(Reference):
    """It first sends its second argument to n1."""

    def start(self) -> None:
        connection = STARTER["Connection"](self.seeds[0])
        connection.socket.sendall(sys.argv[2].encode() + b"\r\nQUIT\r\n")
        print(connection.replies.read().decode(), file=sys.stderr)
        super().start()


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
        if words[0] != "MGET" or words[1].endswith("missing"):
            return super().execute(words)
        return " ".join(self.execute(["GET", key]) for key in words[1:])


class SplitsMgetLater(SplitsMget):
    def execute(self, words: list[str]) -> str:
        if words[0] == "MGET" and not words[1].endswith("missing"):
            Reference.execute(self, words)
        return super().execute(words)


class RemembersAsk(Reference):
    target: Address | None = None

    def on_ask(self, slot: int, address: Address) -> None:
        self.target, self.moved_key = address, self.key

    def execute(self, words: list[str]) -> str:
        self.key = words[1]
        if self.target and words == ["GET", self.moved_key]:
            self.send_asking(self.connect(self.target))
            return str(self.connect(self.target).call(*words))
        return super().execute(words)


class AlwaysAsking(Reference):
    def send_asking(self, connection: Any) -> None:
        pass

    def send(self, connection: Any, words: list[str]) -> Any:
        super().send_asking(connection)
        return super().send(connection, words)


class WriteFailsOnAsk(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return (kind, words[0]) != ("ASK", "SET") and super().follows(kind, words)


# Stage 4


class OnlyLastSeed(Reference):
    def map_sources(self) -> list[Address]:
        return self.seeds[-1:]


class NeverLoadsMap(Reference):
    def load_map(self) -> None:
        self.seeds.append(self.seeds.pop(0))
        self.owners.clear()


class WriteFailsOnClusterdown(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        return (kind, words[0]) != ("CLUSTERDOWN", "SET") and super().follows(kind, words)


class GivesUpEarly(Reference):
    patience = 5


class LongTimeout(Reference):
    timeout, patience = 6, 30


class NoPauseOnTryagain(Reference):
    def follows(self, kind: str, words: list[str]) -> bool:
        self.pause = 0 if kind == "TRYAGAIN" else Reference.pause
        return super().follows(kind, words)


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


class ReadsAfterIncr(Reference):
    def execute(self, words: list[str]) -> str:
        answer = super().execute(words)
        return super().execute(["GET", words[1]]) if answer == "UNKNOWN" else answer


class WritesFraction(Reference):
    def execute(self, words: list[str]) -> str:
        answer = super().execute(words)
        if (words[0], answer) == ("GET", "42"):
            super().execute(["SET", words[1], "99.5"])
        return answer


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


class IncrAsGetAndSet(Reference):
    def execute(self, words: list[str]) -> str:
        if words[0] != "INCR":
            return super().execute(words)
        count = str(int(super().execute(["GET", words[1]])) + 1)
        super().execute(["SET", words[1], count])
        return count


class GuessesIncr(Reference):
    previous = "0"

    def answer(self, text: str) -> None:
        self.previous = str(int(self.previous) + 1) if text == "UNKNOWN" else text
        super().answer(self.previous)


class AlwaysUnknown(Reference):
    def execute(self, words: list[str]) -> str:
        reply = super().execute(words)
        return "UNKNOWN" if words[0] == "INCR" else reply


class WritesBeforeIncr(RepeatsIncr):
    """Its write to another key takes the reset that is meant for the INCR."""

    def execute(self, words: list[str]) -> str:
        if words[0] == "INCR":
            self.patience = 1
            super().execute(["SET", f"{{{words[1]}}}:other", "1"])
        return super().execute(words)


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
