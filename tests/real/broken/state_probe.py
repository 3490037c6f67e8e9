"""A client that writes one key to one primary again and again, and measures for how long that fails."""

import socket
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from broken_cluster import encode, read_reply
from state_client import slot_of
from state_cluster import Member

SLOW_S = 1  # a later reply counts as a refusal


class Probe:
    def __init__(self, node: Member, pause_s: float) -> None:
        self.node, self.pause_s = node, pause_s
        myself = node.view().myself
        slots = {slot for each in myself.ranges for slot in each} - {slot for slot, _, _ in myself.open_slots}
        if not slots:
            raise RuntimeError(f"{node.name} should own slots")
        self.key = next(key for number in range(10**6) if slot_of(key := f"probe{number}") in slots)
        self.refused_s = 0.0
        self.errors: Counter[str] = Counter()  # by their first word
        self.is_served = True

    def write_until(self, stopped: threading.Event) -> None:
        with socket.create_connection((self.node.ip, self.node.port), timeout=90) as connection, connection.makefile("rb") as stream:
            last = time.monotonic()
            while not stopped.wait(self.pause_s):
                sent = time.monotonic()
                connection.sendall(encode(["SET", self.key, 1]))
                reply, now = read_reply(stream)[0], time.monotonic()
                # MOVED means that a replica has taken over, so the shard serves.
                self.is_served = reply == "OK" or reply.startswith("-MOVED")
                if not self.is_served:
                    self.errors[reply.split()[0]] += 1
                if not self.is_served or now - sent > SLOW_S:
                    self.refused_s += now - last
                last = now


@contextmanager
def probing(probes: Sequence[Probe]) -> Iterator[None]:
    stopped = threading.Event()
    with ThreadPoolExecutor(len(probes)) as pool:
        writers = [pool.submit(probe.write_until, stopped) for probe in probes]
        try:
            yield
        finally:
            stopped.set()
        for writer in writers:
            writer.result()
