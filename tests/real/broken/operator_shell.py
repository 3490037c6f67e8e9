"""Runs the text that `slotscope explain` has printed, on a terminal, and answers its questions as an operator would."""

import os
import re
import select
import shlex
import shutil
import signal
import subprocess
import threading
import time
from dataclasses import dataclass, field
from pathlib import Path

from broken_cluster import Cluster

HERE = Path(__file__).resolve().parent
INTERACTIVE = {"bash": ["bash", "--norc", "-i"], "zsh": ["zsh", "-f", "-i"]}
QUESTION = re.compile(r"At stake:((?:\n  - .*)+)\nType yes to continue: \Z")
INSTRUCTION = re.compile(r"^Now ([^%\n]*)\. The script waits", re.MULTILINE)
STATUS = re.compile(r"status=(\d+)\s")
READ_ONLY = re.compile(r" (CLUSTER (NODES|INFO|\w+KEYSINSLOT)|DBSIZE|INFO|PING|ACL WHOAMI|CONFIG GET|--cluster check)\b")
SILENCE_LIMIT_S = 150
TIME_LIMIT_S = 300


@dataclass
class PrintedRepair:
    prose: str  # its title on the first line, and then its loss and warnings
    script: str

    @property
    def title(self) -> str:
        return self.prose.partition("\n")[0]

    @property
    def is_block(self) -> bool:
        return self.script.lstrip().startswith("(")

    @property
    def sends_commands(self) -> bool:
        """A block can also consist of checks around instructions to the operator."""
        return self.is_block and re.search(r"show_command|CONFIG SET|ssh ", self.script) is not None

    @property
    def warns_of_loss(self) -> bool:
        return re.search(r"This (can lose|loses)|abandons|erases|restarts? empty", self.prose) is not None

    def announces(self, question: str) -> bool:
        """No evidence shows keys, so only the script can find hidden or duplicate ones."""
        return self.warns_of_loss or re.search(r" keys(, such as .*,)? of slot \d+", question) is not None


@dataclass
class Outcome:
    status: int = 0
    output: str = ""
    losses: list[str] = field(default_factory=list)  # the risks that its questions have named


class Operator:
    def __init__(self, cluster: Cluster, shell: str) -> None:
        self.cluster, self.shell = cluster, shell
        self.tools = cluster.folder / "tools"
        self.tools.mkdir()
        self.cli = shutil.which("redis-cli", path=f"{Path(cluster.program).parent}:{os.environ['PATH']}") or "redis-cli"
        for name in ("redis-cli", "valkey-cli"):
            (self.tools / name).symlink_to(self.cli)
        (self.tools / "ssh").symlink_to(HERE / "stand-ins/ssh.sh")
        if shell == "zsh":  # as on macOS, without the extensions of GNU
            for name in ("awk", "env", "grep", "sed", "seq", "tr"):
                (self.tools / name).symlink_to(shutil.which("busybox") or "/busybox is missing")
        self.environment = {"PATH": f"{self.tools}:{os.environ['PATH']}", "HOME": str(cluster.folder), "TERM": "dumb"}
        self.environment["WAIT_SECONDS"] = "40"
        self.environment["CLI_OPTIONS"] = shlex.join(cluster.cli_options)
        if cluster.setup.password:
            self.environment["REDISCLI_AUTH"] = cluster.setup.password

    def follow(self, instruction: str) -> None:
        """A step outside Redis."""
        named = re.search(r"start or resume (?:([\d.]+)|node (\w+))", instruction)
        for node in self.cluster.nodes:
            if not named or node.answers:
                continue
            if node.ip == named[1] or re.search(f"^{named[2]}.*myself", (node.folder / "nodes.conf").read_text(), re.MULTILINE):
                node.bring_back()
                return
        self.cluster.blocked.clear()

    def mark_holder(self, outcome: Outcome) -> bool:
        """Sends the command that a script has asked for because it had guessed a wrong successor, if it has."""
        asked = re.search(r"Stopped: the target seems to be (\S+), and not \S+ Send it ([^.]*)\.", outcome.output)
        if not asked or not (holder := self.cluster.find(asked[1])):
            return False
        holder.must(*asked[2].split())
        return True

    def consider_question(self) -> None:
        """Whatever happens while the script waits for an answer."""

    def converse(self, terminal: int, accepts_loss: bool) -> Outcome:
        outcome, deadline = Outcome(), time.monotonic() + TIME_LIMIT_S
        followed = 0
        while not (status := STATUS.search(outcome.output)):
            remaining = deadline - time.monotonic()
            if remaining <= 0 or not select.select([terminal], [], [], min(remaining, SILENCE_LIMIT_S))[0]:
                raise TimeoutError(f"the script hangs: {outcome.output}")
            outcome.output += os.read(terminal, 65536).decode(errors="replace").replace("\r", "")
            for instruction in INSTRUCTION.findall(outcome.output)[followed:]:
                followed += 1
                self.follow(instruction)
            if question := QUESTION.search(outcome.output):
                outcome.output += "\n"
                outcome.losses += question[1].split("\n  - ")[1:]
                self.consider_question()
                os.write(terminal, b"yes\n" if accepts_loss else b"no\n")
        outcome.status = int(status[1])
        return outcome

    def run(self, repair: PrintedRepair, accepts_loss: bool = True) -> Outcome:
        if repair.script.lstrip().startswith("#"):
            for line in repair.script.splitlines():
                self.follow(line)
            return Outcome()
        text = f'{repair.script}; echo "status=$?"\n'
        terminal, device = os.openpty()
        command = INTERACTIVE.get(self.shell, ["sh", "-c", text])
        with subprocess.Popen(command, stdin=device, stdout=device, stderr=device, env=self.environment, start_new_session=True) as shell:
            try:
                if self.shell in INTERACTIVE:
                    select.select([terminal], [], [], SILENCE_LIMIT_S)  # its prompt
                    threading.Thread(target=os.write, args=(terminal, text.encode()), daemon=True).start()
                outcome = self.converse(terminal, accepts_loss)
            finally:
                os.killpg(shell.pid, signal.SIGKILL)
                os.close(terminal)
                os.close(device)
        if self.cluster.setup.password and self.cluster.setup.password in outcome.output:
            raise RuntimeError("the password is on the terminal")
        return outcome

    def run_failing(self, repair: PrintedRepair) -> tuple[Outcome, int]:
        """Lets the servers refuse each call of redis-cli in turn, until the script ends. Returns the number of calls too.

        The calls before it were executed by the earlier runs and are replayed, so one cluster passes through all steps.
        """
        calls = self.cluster.folder / "calls"
        calls.mkdir()
        for name in ("redis-cli", "valkey-cli", "sleep"):
            (calls / name).symlink_to(HERE / "stand-ins/failing.sh")
        (calls / "real-cli").symlink_to(self.cli)
        (calls / "real-sleep").symlink_to(shutil.which("sleep") or "sleep")
        usual, held, number = self.environment, self.cluster.held_keys(), 0
        while True:
            number += 1
            (calls / "count").write_text("0\n")
            (calls / "failed").write_text("")
            self.environment = {**usual, "PATH": f"{calls}:{usual['PATH']}", "FAILING_CALL": str(number), "WAIT_SECONDS": "6"}
            outcome = self.run(repair)
            self.environment = usual
            failed, *later = (calls / "failed").read_text().splitlines() or [""]
            if not failed:
                return outcome, number - 1
            changes = [call for call in later if not READ_ONLY.search(call)]
            if changes or outcome.status == 0 or "Stopped: " not in outcome.output:
                raise RuntimeError(f"the script goes on after the failure of {failed}: {changes}\n{outcome.output}")
            if not repair.warns_of_loss and (lost := held - self.cluster.held_keys()):
                raise RuntimeError(f"{len(lost)} keys are lost after the failure of {failed}")
