"""redis-py for `build/habits`: a command a line comes in, "ok" or "failed" goes out.

    /usr/bin/python3 redis_py.py PORT primaries|replicas TIMEOUT_MS
"""

import logging
import sys

from redis.cluster import RedisCluster  # type: ignore[import]
from redis.exceptions import RedisClusterException, RedisError  # type: ignore[import]


def say(word: str) -> None:
    """Tells build/habits."""
    print(word, flush=True)


def main(port: int, reads: str, timeout_ms: int) -> None:
    """Sends what it reads, as a user of the library would."""
    logging.disable(logging.CRITICAL)
    timeout = timeout_ms / 1000 if timeout_ms > 0 else None
    client = RedisCluster(
        host="127.0.0.1",
        port=port,
        read_from_replicas=reads == "replicas",
        socket_timeout=timeout,
    )
    say("ready")
    for line in sys.stdin:
        words = line.split()
        try:
            if words[0] == "DEL":  # the library splits it in this function only
                client.delete(*words[1:])
            else:
                client.execute_command(*words)
            say("ok")
        except (RedisError, RedisClusterException):
            say("failed")


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2], int(sys.argv[3]))
