"""Judges one printed story: its clauses, its omissions, the explanation of its long outages, and the faults in its verdict."""

import re
from collections.abc import Generator, Iterator
from typing import NamedTuple

import event_claims
import harm_claims
import obstacle_claims
import verdict_claims
from clauses import COUNTED, ROUNDING, Clause, parse
from generate import Fault
from runs import Harm
from timeline import Timeline
from verdict_claims import SHUTDOWN_TIMEOUT, open_at_end, with_unserved_slots

for module in (event_claims, harm_claims, obstacle_claims, verdict_claims):
    module.add_forms()


class Finding(NamedTuple):
    measure: str
    passed: bool
    detail: str


def story_in(output: str) -> str:
    return re.split(r"^To see what|^--- summary", output, flags=re.MULTILINE)[0].strip()


def count_words(story: str) -> int:
    return len(re.sub(r"(?m)^ *[\d.]+ s  ", "", story).split())


def steps_of(story: str, end: float) -> Iterator[tuple[float, float, str]]:
    """Yields the period and the text of each step, and then of the verdict."""
    body, _, verdict = story.partition("\n\n")
    before, *parts = re.split(r"(?m)^ *([\d.]+) s  ", body)
    times = [*map(float, parts[::2]), end]
    for i, text in enumerate(parts[1::2]):
        yield times[i] - ROUNDING, times[i + 1] + ROUNDING, " ".join(text.split())
    yield 0, end, " ".join((before + verdict).split()) or "The verdict is missing."


def check_tables(run: Timeline) -> Iterator[Finding]:
    """Compares the tables that were rebuilt from the trace with those of the nodes."""
    for name, *probed in run.probed("table"):
        node = run.at(name, run.end)
        rebuilt = [node.state, str(node.own.slots.bit_count()), str(sum("fail" in peer.flags for peer in node.table.values()))]
        yield Finding("tables match the nodes", rebuilt == probed, f"{name}: {rebuilt}, {probed}")


def check_outages(run: Timeline, clauses: list[Clause]) -> Iterator[Finding]:
    """Only the steps during an outage count, and the verdict for the longest one. An outage can begin before a gap in the sample."""
    longest = max((end - begin for begin, end in run.outages), default=0)
    for begin, end in run.outages:
        if end - begin > 2 * run.scenario.timeout:
            onset = max(since for since, _ in with_unserved_slots(run) if since <= begin)
            tags = {c.form.tag for c in clauses if c.begin < end and onset < c.end and (c.begin > 0 or end - begin == longest)}
            is_named = bool(tags & {"obstacle", "reason"})
            yield Finding("long outages name an obstacle", is_named, f"{begin:.1f} to {end:.1f} s")
            yield Finding("long outages name one or say unknown", is_named or "unknown" in tags, f"{begin:.1f} to {end:.1f} s")


def names_fault(c: Clause, fault: Fault) -> bool:
    """Can the clause be about this fault? It must be in the right step, and name or count the nodes, or speak of the network."""
    rules = [rule for rule in c.run.rules if rule.begin == fault.start.time]
    hosts = set(fault.nodes).union(*(rule.senders | rule.receivers for rule in rules))
    is_named = hosts.intersection(c.names("who") + c.names("other")) or re.match(COUNTED, c["who"])
    is_in_step = c.begin <= fault.start.time + SHUTDOWN_TIMEOUT * (fault.kind == "shutdown") and fault.start.time <= c.end
    return is_in_step and bool(is_named or (rules and re.search("network|such change", c.match[0])))


def check_omissions(run: Timeline, steps: list[Clause], verdict: list[Clause], harm: Harm) -> Iterator[Finding]:
    """Requires each fault, the beginning and the end of each operation, and the harm."""

    def mentions(tag: str, time: float) -> bool:
        return any(c.form.tag == tag and c.begin <= time <= c.end for c in steps)

    concluded = {c.form.tag for c in verdict}
    for fault in run.scenario.faults:
        yield Finding("stories name each fault", any(names_fault(c, fault) for c in steps), f"{fault.kind} at {fault.start.time} s")
    for stop in run.find("PROCESS_EXITED", reason_id="fatal-error"):
        is_named = any(" exit" in c.match[0] and c.begin <= stop["time"] <= c.end for c in steps)
        yield Finding("stories name each fault", is_named, f"the exit of {stop['host']} at {stop['time']:.1f} s")
    for plan in run.records["OPERATION_PLAN"]:
        is_named = any(mentions(tag, plan["time"]) for tag in ("plan", "done", "stop"))
        yield Finding("stories name the beginning and the end of an operation", is_named, f"the plan at {plan['time']:.1f} s")
    for end in run.records["OPERATION_ENDED"]:
        detail = f"the end at {end['time']:.1f} s {end['why']}"
        if end["done"]:
            # An operation can go on after its last move, to remove nodes.
            is_named = any(mentions("done", last["time"]) for last in (end, *run.records["OPERATION_MOVED"][-1:]))
            yield Finding("stories name the beginning and the end of an operation", is_named, detail)
        else:
            yield Finding("stories name a stopped operation", mentions("stop", end["time"]), detail)
            yield Finding("verdicts name a stopped operation", "stop" in concluded, detail)
            yield Finding("verdicts name what it left open", "open" in concluded or not open_at_end(run), detail)
    yield Finding("verdicts name the outage and the loss", "outage" in concluded and ("data" in concluded or not harm.lost), str(harm))


def check_blame(run: Timeline, clauses: list[Clause], harm: Harm) -> Iterator[Finding]:
    """A fault is decisive if omitting it more than halves the outage or the loss."""
    named = {fault for c in clauses if c.form.tag == "fault" for fault in verdict_claims.faults_named(c)}
    without = {fault: run.simulator.harm(run.scenario.without(fault)) for fault in run.scenario.faults}
    decisive = {fault for fault, rest in without.items() if 2 * rest.outage < harm.outage or 2 * rest.lost < harm.lost}
    detail = f"{tuple(harm)}; without " + ", ".join(
        f"{fault.kind} at {fault.start.time}{' (named)' * (fault in named)} {tuple(rest)}" for fault, rest in without.items()
    )
    if decisive:
        yield Finding("verdicts name a decisive fault", bool(named & decisive), detail)
        yield Finding("verdicts name all decisive faults, up to two", len(named & decisive) >= min(len(decisive), 2), detail)
    for fault in named:
        has_effect = any(abs(rest - whole) > whole / 20 for rest, whole in zip(without[fault], harm, strict=True))
        yield Finding("omitting a named fault changes the harm by over 5%", has_effect, detail)


def check_story(run: Timeline, story: str, harm: Harm) -> Generator[Finding, None, list[Clause]]:
    """Checks what a story says and what it omits, and returns its clauses."""
    clauses: list[Clause] = []
    for begin, end, text in steps_of(story, run.end):
        for ended in run.find("OPERATION_ENDED", done=False):  # a quoted error is one clause, whatever its punctuation
            text = text.replace(ended["why"].rstrip("."), re.sub(r"[.,;](?= |$)", "", ended["why"]))
        parsed = parse(run, begin, end, text)
        yield Finding("steps are parsed", parsed is not None, text)
        clauses += parsed or []
    for c in clauses:
        measure = "shares are within 10 points" if c.form.tag == "share" else "statements are true"
        yield Finding(measure, c.is_true(), f"{c.begin + ROUNDING:.1f} s: {c.match[0]}")
    verdict = parsed or []
    yield from check_omissions(run, clauses[: len(clauses) - len(verdict)], verdict, harm)
    return clauses


def review(run: Timeline, story: str, harm: Harm) -> Iterator[Finding]:
    clauses = yield from check_story(run, story, harm)
    yield from check_outages(run, clauses)
    if any(harm):
        yield from check_blame(run, clauses, harm)
