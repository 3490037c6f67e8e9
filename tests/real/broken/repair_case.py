"""One broken state: each of its printed repairs is run on a cluster of its own, and judged by requests."""

import re
import tempfile
import time
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path

from broken_cluster import PASSWORD, SLOTS, Cluster, Setup, wait_until
from evidence import Json, diagnose, read_all, read_check, read_lists, shows_fault, slotscope, summary
from faults import Fault, settle
from operator_shell import Operator, PrintedRepair
from state_cluster import Row

RECORDED = Path(__file__).resolve().parent / "recorded"
FOLLOW_UPS = 4
STILL_DOWN = re.compile(r"Checking the result\nStopped: the steps are done, but \S+ does not report cluster_state:ok")
REFUSED = "refused by its checks"
OUTAGE = "reports an outage"


@dataclass(frozen=True)
class Mode:
    evidence: str = "all"  # or "one" list, the "check" output, or the run of a "twin"
    setup: Setup = field(default_factory=Setup)
    shell: str = "sh"
    fails_steps: bool = False


MODES = {
    "plain": Mode(),
    "password": Mode(setup=Setup(password=PASSWORD)),
    "binary": Mode(setup=Setup(has_binary_keys=True)),
    "failing": Mode(fails_steps=True),
    "bash": Mode(setup=Setup(password=PASSWORD, has_binary_keys=True), shell="bash"),
    "zsh": Mode(setup=Setup(password="secret-7", user="admin", has_tls=True, has_binary_keys=True), shell="zsh"),
    "one": Mode("one"),
    "check": Mode("check"),
    "twin": Mode("twin", Setup(password=PASSWORD, has_binary_keys=True)),
}


def printed(repair: Json) -> PrintedRepair:
    return PrintedRepair(f"{repair['title']}\n{repair.get('loss', '')} {repair.get('warning', '')}", repair["script"])


def fingerprint(cluster: Cluster) -> list[object]:
    """All that a repair can change: processes, the network, settings, and node tables without their times and flags."""
    state: list[object] = [sorted(cluster.blocked)]
    for node in cluster.answering():
        rows = [line.split() for line in node.call("CLUSTER", "NODES").splitlines()]
        state += [sorted([*row[:2], row[3], *row[8:]] for row in rows), sorted(node.call("CONFIG", "GET", "*").split())]
        state += re.findall(r"rdb_last_bgsave_status:\w+", node.call("INFO", "persistence"))
    return state


def lacks_owners(cluster: Cluster) -> bool:
    """Whether some slot is claimed by no running node."""
    rows = [Row.parse(node.line_of(node.id())) for node in cluster.answering()]
    return len({slot for row in rows for each in row.ranges for slot in each}) < SLOTS


def awaits_missing_node(cluster: Cluster, output: str) -> bool:
    awaited = re.search(r"Stopped: the step has had no effect on (\S+)", output)
    return awaited is not None and all(node.address != awaited[1] for node in cluster.nodes)


def justify_stop(cluster: Cluster, repair: PrintedRepair, mode: Mode, output: str, before: list[object], held: set[str]) -> str:
    """Returns why a script was right to stop, and raises an error if the cluster shows no reason."""
    # Partial input can be misleading, which the script must notice before it changes anything.
    if mode.evidence in ("one", "check") and fingerprint(cluster) == before:
        return REFUSED
    # No list shows that a node no longer exists, so a script that only waits for it must give up.
    if not repair.sends_commands and awaits_missing_node(cluster, output):
        return REFUSED
    # `--cluster check` omits the primaries that are down, and so cannot show which slots their replicas leave uncovered.
    if mode.evidence == "check" and STILL_DOWN.search(output) and lacks_owners(cluster):
        return OUTAGE
    # The final checks find keys that the faults have stranded, or that a restarted primary lacks. No list shows either.
    if re.search("Stopped: (all steps are done|.* has lost keys)", output) and held - cluster.served_keys():
        return "reports a loss"
    raise RuntimeError(f"the script has failed: {output[-400:]}")


@dataclass
class Case:
    fault: Fault
    version: str
    mode_name: str
    program: str
    slotscope: str
    records: bool
    results: list[str] = field(default_factory=list)
    transcript: str = ""

    @property
    def mode(self) -> Mode:
        return MODES[self.mode_name]

    def check_causes(self, cluster: Cluster) -> None:
        texts = read_lists(cluster, self.fault.with_info)
        if self.records:
            head = f"# all lists: {self.fault.expected}\n# first list: {self.fault.from_first}\n"
            (RECORDED / f"{self.fault.name}.{self.version}.txt").write_text(head + "\n".join(texts))
        for given, expected in ((texts, self.fault.expected), (texts[:1], self.fault.from_first)):
            if (found := summary(diagnose(self.slotscope, "\n".join(given)))) != expected:
                raise RuntimeError(f"from {len(given)} lists: {found}; expected: {expected}")

    def explain(self, text: str) -> list[PrintedRepair]:
        """Takes each script from `--script`, as an operator does. A repair that is only advice is left out."""
        self.transcript += text + slotscope(self.slotscope, text, "explain", "-")
        repairs = []
        for number, each in enumerate(diagnose(self.slotscope, text)["repairs"], 1):
            if each["script"].startswith("("):
                each["script"] = slotscope(self.slotscope, text, "explain", "-", "--script", str(number)).rstrip()
            repairs += [printed(each)] if each["script"] else []
        return repairs

    def find_repairs(self, operator: Operator) -> list[PrintedRepair]:
        cluster = operator.cluster
        if self.mode.evidence == "all":
            return self.explain(read_all(cluster))
        if self.mode.evidence == "twin":
            twin = cluster.folder / "twin.lua"
            slotscope(self.slotscope, read_all(cluster), "twin", "-", "-o", str(twin))
            self.transcript += twin.read_text()
            return [printed(each) for each in diagnose(self.slotscope, twin.read_text())["repairs"]]
        node = cluster.answering()[self.fault.witness % len(cluster.answering())]
        text = node.call("CLUSTER", "NODES") if self.mode.evidence == "one" else read_check(operator, node.address)
        repairs = self.explain(text) if text else []
        if shows_fault(text) and diagnose(self.slotscope, text)["healthy"]:
            raise RuntimeError("healthy, although the input shows a fault")
        if any(re.search("ADDSLOTS|FORGET|RESET|--cluster fix", repair.script) for repair in repairs):
            raise RuntimeError("partial input leads to a repair that assigns slots or removes a node")
        return repairs

    def is_repaired(self, cluster: Cluster) -> bool:
        """Only a repair that does without a node may leave a cause."""
        time.sleep(0.5)
        members = {node.address for node in cluster.members()}
        texts = [text for text in read_lists(cluster, self.fault.with_info) if text.split(">")[0] in members]
        allowed = {"unreachable", "lost-replica"} if len(cluster.answering()) < len(cluster.nodes) else set()
        if not cluster.serves():
            return False
        after = diagnose(self.slotscope, "\n".join(texts))
        return after["impact"] == "none" and {cause["id"] for cause in after["causes"]} <= allowed

    def perform(self, operator: Operator, repair: PrintedRepair, mode: Mode) -> str:
        cluster = operator.cluster
        before, held = fingerprint(cluster), cluster.held_keys()
        counts = {node: len(node.held_keys()) for node in cluster.answering()}
        outcome, calls = operator.run_failing(repair) if mode.fails_steps else (operator.run(repair), 0)
        self.transcript += outcome.output
        # After several failovers, only the keys show which node has replaced the target of a migration.
        if fingerprint(cluster) == before and operator.mark_holder(outcome):
            return self.perform(operator, self.explain(read_all(cluster))[0], Mode())
        result = "works" if outcome.status == 0 else justify_stop(cluster, repair, mode, outcome.output, before, held)
        if mode.evidence != "twin" and any(not repair.announces(question) for question in outcome.losses):
            raise RuntimeError(f"only the script warns: {outcome.losses}")
        if repair.sends_commands and result != REFUSED:
            wait_until("the repair has an effect", lambda: fingerprint(cluster) != before, 10)
        settle()
        if not repair.warns_of_loss and (lost := held - cluster.held_keys()):
            raise RuntimeError(f"{len(lost)} keys are deleted without a warning")
        emptied = [node.address for node in cluster.answering() if 2 * len(node.held_keys()) < counts.get(node, 0)]
        if emptied and outcome.status == 0 and re.search(r"copies it and loses its \d", repair.prose):
            raise RuntimeError(f"the script reports success, although {emptied} have lost most keys")
        return f"{calls} calls failed in turn" if calls and result not in (REFUSED, OUTAGE) else result

    def repair(self, operator: Operator, repair: PrintedRepair) -> int:
        """Returns the number of keys that some node or disk held, and that clients do not get afterwards."""
        cluster = operator.cluster
        held, is_warned = cluster.held_keys(), repair.warns_of_loss
        result = self.perform(operator, repair, self.mode)
        may_need_more = self.mode.evidence != "all" or "only a first step" in repair.prose
        tried: set[str] = set()  # a node that no longer exists cannot be brought back
        for _ in range(FOLLOW_UPS if may_need_more else 0):
            with suppress(TimeoutError):  # an election may still be running
                wait_until("the cluster recovers", lambda: self.is_repaired(cluster), 8)
                break
            if not (more := [each for each in self.explain(read_all(cluster)) if each.title not in tried]):
                break
            tried.add(more[0].title)
            self.perform(operator, more[0], Mode())
            is_warned |= more[0].warns_of_loss
        wait_until("writes succeed, and explain finds the cluster repaired", lambda: self.is_repaired(cluster))
        lost = len(held - cluster.served_keys())
        if lost and not is_warned:
            raise RuntimeError(f"{lost} keys are lost or stranded without a warning")
        self.results[-1] += f": {result}; loses {lost} of {len(held)} keys"
        return lost

    def refuse(self, operator: Operator, repair: PrintedRepair) -> int:
        """The cluster is not as the diagnosis assumed, so the script must stop without a loss."""
        assert self.fault.surprise
        self.fault.surprise(operator.cluster)
        held, served = operator.cluster.held_keys(), operator.cluster.served_keys()
        outcome = operator.run(repair, accepts_loss=False)
        self.transcript += outcome.output
        settle()
        stopped = re.search(r"^Stopped: .*", outcome.output, re.MULTILINE)
        if outcome.status == 0 or not stopped or held - operator.cluster.held_keys() or served - operator.cluster.served_keys():
            raise RuntimeError(f"the script does not stop in time: {outcome.output[-400:]}")
        self.results[-1] += f": {' '.join([*outcome.losses, stopped[0]])}"
        return 0

    def run(self, network: int, port: int) -> None:
        losses: list[int] = []
        count = 1
        while len(losses) < count:
            with (
                tempfile.TemporaryDirectory() as folder,
                closing(Cluster(self.program, Path(folder), network, port, self.mode.setup)) as cluster,
            ):
                operator, self.transcript = Operator(cluster, self.mode.shell), ""
                self.fault.cause(cluster)
                if not losses and self.mode_name == "plain" and self.fault.expected:
                    self.check_causes(cluster)
                repairs = self.find_repairs(operator)
                if self.mode.evidence == "all" and not any(self.fault.sends in repair.script for repair in repairs) and self.fault.sends:
                    raise RuntimeError(f"no repair has {self.fault.sends}")
                if self.fault.surprise or (self.mode.evidence == "all" and self.mode_name != "plain"):
                    repairs = [repair for repair in repairs if repair.is_block]
                if self.fault.surprise:  # an instruction to bring a node back does no harm if it is back already
                    repairs = [repair for repair in repairs if repair.sends_commands]
                count = len(repairs)
                if len(losses) < count:
                    self.results.append(repairs[len(losses)].title)
                    losses.append((self.refuse if self.fault.surprise else self.repair)(operator, repairs[len(losses)]))
        if self.mode_name == "plain" and losses and losses[0] > 0:
            raise RuntimeError(f"the first repair loses {losses[0]} keys")
