"""A cluster client whose every write stores a new version number."""

import re
from binascii import crc_hqx
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from broken_cluster import SLOTS
from state_cluster import StateCluster

Request = Sequence[object]
REDIRECTIONS = 5
VERSION = re.compile(r"v(\d+);")
ERROR = re.compile(r"-[A-Z]")
# The write and the read of each type. After the write, the read returns the new value.
TYPES = {
    "string": ("SET {key} {value}", "GETRANGE {key} 0 15"),
    "hash": ("HSET {key} field {value}", "HGET {key} field"),
    "list": ("LPUSH {key} {value}", "LINDEX {key} 0"),
    "set": ("SADD {key} {value}", "SMEMBERS {key}"),
    "zset": ("ZADD {key} 1 {value}", "ZRANGE {key} 0 -1"),
    "stream": ("XADD {key} * field {value}", "XREVRANGE {key} + - COUNT 1"),
}


@cache
def slot_of(name: str) -> int:
    tag = re.match(r"[^{]*\{([^}]+)\}", name)
    return crc_hqx((tag[1] if tag else name).encode("latin-1"), 0) % SLOTS


@dataclass(frozen=True)
class Key:
    name: str
    type: str = "string"  # one of TYPES, or "counter" for a key of state_traffic.py
    has_ttl: bool = False
    padding: int = 0  # bytes

    @property
    def slot(self) -> int:
        return slot_of(self.name)

    def request(self, template: str, value: str = "") -> Request:
        return [word.format(key=self.name, value=value) for word in template.split()]


def value_of(key: Key, version: int) -> str:
    return str(version) if key.type == "counter" else f"v{version};" + "x" * key.padding


class Client:
    def __init__(self, cluster: StateCluster) -> None:
        self.cluster = cluster
        self.keys: dict[str, Key] = {}
        self.last_version = 0
        self.acknowledged: dict[str, int] = {}  # the newest version of each key
        self.versions: dict[tuple[str, str], int] = {}  # by key and digest, which covers the value and whether it has a TTL

    def send(self, keys: Iterable[Key], requests: Callable[[Key], list[Request]]) -> dict[Key, list[list[str]]]:
        """Follows MOVED and ASK by the first reply. Omits the keys for which that is an error, or whose node is down."""
        results = {}
        view = self.cluster.prevailing_view()
        pending: dict[tuple[str, bool], list[Key]] = defaultdict(list)  # by address, and whether ASK has led there
        for key in keys:
            pending[view.owner(key.slot), False].append(key)
        for _ in range(REDIRECTIONS):
            redirected = defaultdict(list)
            for (address, is_asking), group in pending.items():
                if not (node := self.cluster.at(address)):
                    continue
                prefix: list[Request] = [["ASKING"]] if is_asking else []
                batches = [requests(key) for key in group]
                replies = iter(node.pipeline([each for batch in batches for request in batch for each in (*prefix, request)]))
                for key, batch in zip(group, batches, strict=True):
                    own = [[next(replies) for _ in (*prefix, request)][-1] for request in batch]
                    first = own[0][0] if own[0] else ""
                    if first.startswith(("-MOVED", "-ASK")):
                        redirected[first.split()[2], first.startswith("-ASK")].append(key)
                    elif not ERROR.match(first):
                        results[key] = own
            pending = redirected
        return results

    def write(self, keys: Iterable[Key]) -> None:
        versions = {key: version for version, key in enumerate(keys, self.last_version + 1)}
        self.last_version += len(versions)
        self.keys |= {key.name: key for key in versions}
        self.cluster.keys = list(self.keys)

        def requests(key: Key) -> list[Request]:
            write = key.request(TYPES.get(key.type, TYPES["string"])[0], value_of(key, versions[key]))
            expire: list[Request] = [["EXPIRE", key.name, 36000]] if key.has_ttl else []
            return [write, *expire, ["DEBUG", "DIGEST-VALUE", key.name]]

        for key, replies in self.send(versions, requests).items():
            self.acknowledged[key.name] = self.versions[key.name, replies[-1][0]] = versions[key]
        self.cluster.await_replication()

    def read(self) -> dict[str, int]:
        """The version of each key, or 0 if the reply is that it does not exist. Omits the keys whose read fails."""
        replies = self.send(self.keys.values(), lambda key: [key.request(TYPES[key.type][1])])
        return {key.name: max(map(int, VERSION.findall(" ".join(reply[0]))), default=0) for key, reply in replies.items()}
