#!/usr/bin/env python3
"""Prints the release of a server program, such as valkey-9.1.0, which is also the profile to compare it with."""

import re
import subprocess
import sys
from functools import cache
from pathlib import Path

SYSTEM_SERVER = Path(__file__).resolve().with_name("redis-server")


@cache
def release_of(program: str | Path) -> str:
    banner = subprocess.run([program, "--version"], capture_output=True, text=True, check=False).stdout
    found = re.search(r" v=(\d+\.\d+\.\d+)", banner)
    if not found:
        sys.exit(f"{program} is neither Redis nor Valkey")
    return f"{'valkey' if banner.startswith('Valkey') else 'redis'}-{found[1]}"


def line_of(release: str) -> str:
    """Returns the name without its patch number, such as valkey-9.1."""
    return ".".join(release.split(".")[:2])


def is_since(release: str, first: str) -> bool:
    """Returns whether the release is of the same product as `first`, such as redis-8.12, and not older."""
    (product, number), (wanted, least) = release.split("-"), first.split("-")
    return product == wanted and [*map(int, number.split("."))] >= [*map(int, least.split("."))]


def bus_directives(program: str | Path) -> list[str]:
    """Returns the lines without which this server does not open a bus port that has no TLS."""
    return ["cluster-bus-port-protected-mode no"] if is_since(release_of(program), "redis-8.12") else []


def bus_options(program: str | Path) -> list[str]:
    """Returns bus_directives as arguments of the server."""
    return [word for line in bus_directives(program) for word in f"--{line}".split()]


if __name__ == "__main__":
    print(release_of(sys.argv[1] if sys.argv[1:] else SYSTEM_SERVER))
