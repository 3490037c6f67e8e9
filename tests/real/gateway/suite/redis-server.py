"""Takes the place of redis-server in a test suite that starts, stops and kills processes: behind it is a virtual node.

    redis-server.py CONTROL_PORT REDIS_CONF

`slotscope serve` runs already; CONTROL_PORT is the port of any of its nodes that lives longer than this process. The virtual node
listens at the port of REDIS_CONF. It is killed and frozen when this process is, and this process ends when it does. SIGTERM ends both as
it ends redis-server. A node that had this port before starts again, with its disk.
"""
import contextlib
import os
import signal
import sys
import time

from control import Control

LOOK = 0.05  # seconds between two looks at the process
ASK = 10  # looks at the process for each look at the node


def read_conf(path: str) -> tuple[int, list[str]]:
    """The port, and the other lines."""
    port, lines = 6379, ["cluster-enabled no"]
    with open(path, encoding="utf-8") as file:
        for line in file:
            words = line.split()
            if not words or words[0].startswith("#"):
                continue
            if words[0] == "port":
                port = int(words[1])
            elif words[0] == "cluster-enabled":
                lines[0] = line.strip()
            elif words[0] == "logfile":
                open(os.path.join(os.path.dirname(path), words[1]), "a", encoding="utf-8").close()
            else:
                lines.append(line.strip())
    return port, lines


def state_of(process: int) -> str:
    """A letter as ps has it: T is stopped; none when there is no such process."""
    try:
        with open(f"/proc/{process}/stat", encoding="utf-8") as file:
            return file.read().rpartition(")")[2].split()[0]
    except (FileNotFoundError, ProcessLookupError):
        return ""


def bind_fates(process: int, control: Control, name: str, port: int) -> None:
    """Does to the node what is done to the process, and ends the process when the node has ended."""
    stopped = False
    while True:
        for _ in range(ASK):
            time.sleep(LOOK)
            state = state_of(process)
            if state in ("", "Z"):
                if control.node_at(port)[1] != "dead":
                    control.ask("SLOTSCOPE", "KILL", name)
                return
            if (state == "T") != stopped:
                stopped = state == "T"
                control.ask("SLOTSCOPE", "FREEZE" if stopped else "THAW", name)
        if control.node_at(port)[1] == "dead":
            with contextlib.suppress(ProcessLookupError):  # it may have ended meanwhile
                os.kill(process, signal.SIGKILL)
            return


def main() -> None:
    control_port, path = int(sys.argv[1]), sys.argv[2]
    port, lines = read_conf(path)
    control = Control(control_port)
    name, state = control.node_at(port)
    if state == "dead":
        control.ask("SLOTSCOPE", "RESTART", name)
    else:
        control.ask("SLOTSCOPE", "ADDNODE", str(port), *lines)
        name = control.node_at(port)[0]
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTERM, signal.SIGINT})
    process = os.getpid()
    if os.fork() == 0:
        bind_fates(process, Control(control_port), name, port)
        os._exit(0)
    signal.sigwait({signal.SIGTERM, signal.SIGINT})
    while control.node_at(port)[1] == "frozen":  # it was stopped, too, and wakes with this process
        time.sleep(LOOK)
    control.ask("SLOTSCOPE", "TERMINATE", name)
    while control.node_at(port)[1] != "dead":
        time.sleep(LOOK)


if __name__ == "__main__":
    main()
