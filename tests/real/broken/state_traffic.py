"""A client that increments, deletes and overwrites keys while a script runs.

It is the only writer of its keys, and each reply shows the value before the request. So it notices every acknowledged change that is
lost or undone, even for a moment.
"""

import itertools
import random
import socket
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from io import BufferedReader

from broken_cluster import encode, read_reply
from state_client import ERROR, REDIRECTIONS, Client, slot_of
from state_oracle import CHANGE_LOST, DELETION_UNDONE, Harm

PAUSE_S = 0.008  # between two requests
Value = int | None


class Traffic:
    def __init__(self, client: Client, seed: int) -> None:
        """Takes the counters away from `client`, whose census cannot follow them any more."""
        self.cluster, self.rng = client.cluster, random.Random(seed)
        self.keys = [key.name for key in client.keys.values() if key.type == "counter"]
        client.keys = {name: key for name, key in client.keys.items() if key.type != "counter"}
        self.cluster.keys = list(client.keys)
        self.possible: dict[str, set[Value]] = {}  # several values after a request without a reply
        self.numbers = itertools.count(10**6, 1000)
        self.owners: dict[int, str] = {}
        self.connections: dict[str, tuple[socket.socket, BufferedReader]] = {}
        self.harm: list[Harm] = []
        self.acknowledged = 0
        self.lock = threading.Lock()  # whoever holds it pauses the client between two requests
        self.shadowed: set[str] = set()
        self.deletes = True
        self.avoided_addresses: set[str] = set()
        self.avoided_slots: set[int] = set()

    def exchange(self, address: str, requests: Sequence[Sequence[object]]) -> str:
        if address not in self.connections:
            host, _, port = address.rpartition(":")
            opened = socket.create_connection((host, int(port)), timeout=20)
            self.connections[address] = opened, opened.makefile("rb")
        self.connections[address][0].sendall(b"".join(map(encode, requests)))
        return [read_reply(self.connections[address][1]) for _ in requests][-1][0]

    def disconnect(self) -> None:
        for opened, stream in self.connections.values():
            stream.close()
            opened.close()
        self.connections.clear()

    def reaches(self, address: str) -> bool:
        return address not in self.avoided_addresses and self.cluster.at(address) is not None

    def send(self, key: str, request: Sequence[object]) -> str | None:
        """Returns None if the request was refused. Raises OSError if its outcome is unknown."""
        slot = slot_of(key)
        if slot in self.avoided_slots:
            return None
        prefix: list[Sequence[object]] = []
        address = self.owners.get(slot, "")
        if not self.reaches(address):
            address = self.rng.choice(self.cluster.running()).address
        for _ in range(REDIRECTIONS):
            if not self.reaches(address):
                break
            reply = self.exchange(address, [*prefix, request])
            if not reply.startswith(("-MOVED", "-ASK")):
                return None if ERROR.match(reply) else reply
            address, prefix = reply.split()[2], [["ASKING"]] if reply.startswith("-ASK") else []
            if not prefix:
                self.owners[slot] = address
        return None

    def step(self, key: str, verb: str) -> None:
        number, expected = next(self.numbers), self.possible.get(key)

        def after(value: Value) -> Value:
            return {"GET": value, "INCR": (value or 0) + 1, "DEL": None, "SET": number}[verb]

        def reply_for(value: Value) -> int:
            return {"INCR": (value or 0) + 1, "DEL": int(value is not None)}.get(verb, -1 if value is None else value)

        try:
            reply = self.send(key, [verb, key, number, "GET"] if verb == "SET" else [verb, key])
        except OSError:
            self.disconnect()
            if expected:
                expected |= set(map(after, expected))
            return
        if reply is None:
            return
        if expected and int(reply) not in map(reply_for, expected):
            kind = DELETION_UNDONE if expected == {None} else CHANGE_LOST
            self.harm.append(Harm(key, kind, f"The client expected the value {expected}, but {verb} replied {reply}."))
        self.possible[key] = {int(reply) if verb == "INCR" else after(None if reply == "-1" else int(reply))}
        self.acknowledged += verb != "GET"

    def read_all(self) -> None:
        for key in self.keys:
            self.step(key, "GET")

    def shadowed_keys(self) -> set[str]:
        """Deleting a key that is on both ends of a migration reveals the other copy, with or without a script."""
        views = self.cluster.views()
        primaries = [node for node, view in views.items() if "master" in view.myself.flags]
        migrating = {slot for view in views.values() for slot, arrow, _ in view.myself.open_slots if arrow == ">"}
        digests = [node.pipeline([["DEBUG", "DIGEST-VALUE", *self.keys]])[0] for node in primaries]
        copies = {key: sum(int(each[i], 16) != 0 for each in digests) for i, key in enumerate(self.keys)}
        return {key for key in self.keys if copies[key] > 1 and slot_of(key) in migrating}

    def start_afresh(self) -> None:
        """What has happened to the keys before is not held against the script."""
        self.shadowed = self.shadowed_keys()
        self.possible.clear()
        self.read_all()
        self.harm = []

    @contextmanager
    def running(self) -> Iterator[None]:
        stopped = threading.Event()
        self.start_afresh()

        def write() -> None:
            for key in itertools.cycle(self.keys):
                if stopped.wait(PAUSE_S):
                    return
                with self.lock:
                    may_delete = self.deletes and key not in self.shadowed
                    self.step(key, self.rng.choice(["INCR", "INCR", "DEL", "SET"] if may_delete else ["INCR", "SET"]))

        with ThreadPoolExecutor(1) as pool:
            writer = pool.submit(write)
            try:
                yield
            finally:
                stopped.set()
            writer.result()
