#!/usr/bin/env python3
"""Records what a real redis-server says to several clients at once.

    tests/unit/server/talks/record.py PORT FILE...

starts a redis-server in cluster mode at 127.0.0.1:PORT for each file, sends its lines, and writes
what each connection has heard into the file. tests/unit/server/test_talks.c explains the format and plays
the files on a virtual node. The servers of the newer profiles are the programs in REDIS and VALKEY.
"""

import os
import re
import shlex
import socket
import subprocess
import sys
import tempfile
import time

QUIET_S = 0.1
PROGRAM_VARIABLES = {"redis-8.6": "REDIS", "valkey-9.1": "VALKEY"}


class Talker:
    """One connection, and what it has not told yet."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.has_ended = False
        self.number = self.ask("CLIENT ID")[1:]

    def say(self, line: str) -> None:
        words = [word.encode() for word in shlex.split(line)]
        request = b"*%d\r\n" % len(words)
        self.socket.sendall(request + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))

    def heard(self) -> str:
        heard = b""
        if self.has_ended:
            return ""
        self.socket.settimeout(QUIET_S)
        try:
            while data := self.socket.recv(65536):
                heard += data
            heard += b"(end)"
            self.has_ended = True
        except socket.timeout:
            pass
        return heard.decode().replace("\r\n", " ").strip()

    def ask(self, line: str) -> str:
        self.say(line)
        return self.heard()


def all_heard(talkers: dict[str, Talker], besides: str) -> list[str]:
    out = []
    for name, talker in sorted(talkers.items()):
        heard = talker.heard()
        for other, who in talkers.items():
            heard = re.sub(rf"(redirect|-broken) :{who.number}\b", rf"\1 :@{other}", heard)
        if heard and name != besides:
            out.append(f"{name}: {heard}")
    return out


def play(port: int, lines: list[str]) -> list[list[str]]:
    """What was heard after each line."""
    talkers: dict[str, Talker] = {}
    out: list[list[str]] = []
    for line in lines:
        said = re.match(r"([a-z-])([>~]?) (.*)", line)
        if not said:
            out.append([])
            continue
        name, sign, words = said.groups()
        if name == "-":
            time.sleep(float(words) / 1000)
            out.append(all_heard(talkers, ""))
            continue
        for other in re.findall(r"@([a-z])\b", words) + [name]:
            if other not in talkers:
                talkers[other] = Talker(port)
        for other, talker in talkers.items():
            words = words.replace("@" + other, talker.number)
        talkers[name].say(words)
        time.sleep(QUIET_S)
        out.append(all_heard(talkers, name if sign == "~" else ""))
    return out


def wait_for(port: int) -> None:
    for _ in range(100):
        try:
            socket.create_connection(("127.0.0.1", port)).close()
            return
        except ConnectionRefusedError:
            time.sleep(0.1)


def play_on_server(port: int, profile: str, lines: list[str]) -> list[list[str]]:
    # Debian's redis-tools has the server of 7.0 under the name redis-check-rdb.
    program = os.environ[PROGRAM_VARIABLES[profile]] if profile in PROGRAM_VARIABLES else "redis-check-rdb"
    with tempfile.TemporaryDirectory() as folder:
        options = ["--port", str(port), "--cluster-enabled", "yes", "--dir", folder, "--save", "", "--enable-debug-command", "yes"]
        with subprocess.Popen(["redis-server", "--bind", "127.0.0.1", *options], executable=program, stdout=subprocess.DEVNULL) as server:
            try:
                wait_for(port)
                Talker(port).ask("CLUSTER ADDSLOTSRANGE 0 16383")
                time.sleep(3)
                return play(port, lines)
            finally:
                server.kill()


def record(port: int, path: str) -> None:
    with open(path, encoding="utf-8") as file:
        lines = [line for line in file.read().splitlines() if not re.match(r"(\S+-\d\S* )?[a-z]: ", line)]
    profiles = lines[0].split()[2:] if lines[0].startswith("# profiles:") else ["redis-7.0"]
    heard = {profile: play_on_server(port, profile, lines) for profile in profiles}
    out = []
    for i, line in enumerate(lines):
        out.append(line)
        if all(heard[profile][i] == heard[profiles[0]][i] for profile in profiles):
            out += heard[profiles[0]][i]
        else:
            out += [f"{profile} {reply}" for profile in profiles for reply in heard[profile][i]]
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(out) + "\n")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    for name in sys.argv[2:]:
        record(int(sys.argv[1]), name)
