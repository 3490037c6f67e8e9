"""Types a case into bash on a pseudo-terminal, with the real command line tool and real servers on loopback."""

import os
import pty
import re
import resource
import select
import signal
import socket
import subprocess
import sys
import termios
from contextlib import ExitStack, suppress
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / "broken"))

from broken_cluster import BUS_OFFSET, encode, read_reply, wait_until
from real_release import bus_directives
from terminal_case import CLOSED_PORT, DIRECTIVES, PORTS, SHELL_PROMPT, Exchange, name_ids

HOST = "127.0.0.1"
PROMPT = re.compile(r"\x1e(\d+)\$ \Z|^(?:(?:\S+:\d+\S*|not connected)?> |.*\? |.* to accept\): |Source node #\d+: )\Z", re.MULTILINE)
SILENCE_MAX_S = 120


def reserve_ports(stack: ExitStack) -> int:
    """Returns the distance from the ports of a case to free ones. The closed port stays bound, which keeps other runs away."""
    for shift in range(12000, 14000, 10):
        with suppress(OSError), ExitStack() as attempt:
            attempt.enter_context(socket.socket()).bind((HOST, CLOSED_PORT + shift))
            for port in PORTS:
                for offset in (0, BUS_OFFSET):
                    socket.create_server((HOST, port + shift + offset)).close()
            stack.push(attempt.pop_all())
            return shift
    raise OSError("no ten consecutive ports are free between 19000 and 21000")


class Servers:
    def __init__(self, stack: ExitStack, program: Path, folder: Path) -> None:
        self.stack, self.program, self.folder = stack, program, folder
        self.shift = reserve_ports(stack)
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        for port in PORTS:
            self.start(port)
        self.ids = {port: self.call(port, "CLUSTER", "MYID") for port in PORTS}

    def start(self, port: int) -> None:
        folder = self.folder / str(port)
        folder.mkdir(exist_ok=True)
        lines = [f"bind {HOST}", f"port {port + self.shift}", "logfile log", *DIRECTIVES, *bus_directives(self.program), ""]
        (folder / "redis.conf").write_text("\n".join(lines))
        process = self.processes[port] = self.stack.enter_context(subprocess.Popen([self.program, "redis.conf"], cwd=folder))
        self.stack.callback(process.kill)
        wait_until(f"{port} starts", lambda: f"process_id:{process.pid}\r" in self.call(port, "INFO", "server"))

    def call(self, port: int, *words: str) -> str:
        with suppress(ConnectionError), socket.create_connection((HOST, port + self.shift), 20) as link, link.makefile("rb") as stream:
            link.sendall(encode(words))
            return read_reply(stream)[0]
        return ""

    def table(self, port: int) -> list[list[str]]:
        """ID, flags, primary, epoch and slots of each node that this one knows."""
        lines = self.call(port, "CLUSTER", "NODES").replace("myself,", "").splitlines()
        return sorted([row[0], row[2], row[3], row[6], *row[8:]] for row in (line.split(" [")[0].split() for line in lines))

    def are_settled(self) -> bool:
        running = [port for port in PORTS if self.processes[port].poll() is None]
        tables = {self.ids[port]: self.table(port) for port in running}
        for port in running:
            table = tables[self.ids[port]]
            if not all(tables[row[0]] == table and "fail" not in row[1] if row[0] in tables else row[1].endswith("fail") for row in table):
                return False
            if "master_link_status:down" in self.call(port, "INFO", "replication"):
                return False
            if re.match(r"(?s)cluster_state:fail.*cluster_slots_ok:16384", self.call(port, "CLUSTER", "INFO")):
                return False
        return True

    def to_real(self, line: str) -> str:
        return re.sub(r"<(700\d)>|\b700\d\b", lambda found: self.ids[int(found[1])] if found[1] else str(int(found[0]) + self.shift), line)

    def from_real(self, text: str) -> str:
        ports = {str(port + self.shift + offset): str(port + offset) for port in [*PORTS, CLOSED_PORT] for offset in (0, BUS_OFFSET)}
        return re.sub(r"\b\d{5}\b", lambda found: ports.get(found[0], found[0]), name_ids(text, self.ids))


class Shell:
    def __init__(self, stack: ExitStack, programs: Path, folder: Path) -> None:
        # With TERM=dumb, the tool uses no colours and does not edit lines.
        environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(folder), "TERM": "dumb", "PS1": "\x1e$?$ "}
        pid, self.terminal = pty.fork()
        if pid == 0:
            modes = termios.tcgetattr(0)
            modes[1] &= ~termios.OPOST
            modes[3] &= ~termios.ECHO
            termios.tcsetattr(0, termios.TCSANOW, modes)
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            signal.signal(signal.SIGPIPE, signal.SIG_DFL)
            os.chdir(folder)
            os.execvpe("bash", ["bash", "--norc", "--noediting", "+H"], environment)
        stack.callback(os.waitpid, pid, 0)
        stack.callback(os.close, self.terminal)
        self.read()

    def read(self) -> tuple[str, str, int | None]:
        """The output up to the next prompt, that prompt, and the exit status."""
        text = ""
        while not (prompt := PROMPT.search(text, text.rfind("\n") + 1)):
            if not select.select([self.terminal], [], [], SILENCE_MAX_S)[0]:
                raise TimeoutError(f"no prompt after {text[-200:]!r}")
            text += os.read(self.terminal, 65536).decode("latin-1")
        output = text[: prompt.start()].encode("latin-1").decode()
        return (output, SHELL_PROMPT, int(prompt[1])) if prompt[1] else (output, prompt[0], None)

    def enter(self, line: str) -> tuple[str, str, int | None]:
        os.write(self.terminal, {"^C": "\x03", "^D": "\x04"}.get(line, line + "\n").encode())
        return self.read()


def play_real(lines: list[str], server: Path, folder: Path) -> list[Exchange]:
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # for DEBUG SEGFAULT
    exchanges: list[Exchange] = []
    with ExitStack() as stack:
        servers, shell = Servers(stack, server, folder), Shell(stack, server.parent, folder)
        for line in lines:
            if line == "@settle":
                wait_until(f"the nodes settle after {exchanges[-1].line}", servers.are_settled, 90)
            elif line.startswith("@start "):
                servers.start(int(line.split()[1]))
            else:
                output, prompt, status = shell.enter(servers.to_real(line))
                exchanges.append(Exchange(line, servers.from_real(output), servers.from_real(prompt), status))
    return exchanges
