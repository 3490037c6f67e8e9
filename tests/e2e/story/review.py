"""Judges one printed story: its clauses, the explanation of its long outages, and the faults in its verdict."""

import re
from collections.abc import Iterator
from typing import NamedTuple

import event_claims
import harm_claims
import obstacle_claims
import verdict_claims
from clauses import ROUNDING, Clause, parse
from runs import Harm
from timeline import Timeline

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
    """Only the steps during an outage count, and the verdict for the longest one."""
    longest = max((end - begin for begin, end in run.outages), default=0)
    for begin, end in run.outages:
        if end - begin > 2 * run.scenario.timeout:
            tags = {c.form.tag for c in clauses if c.begin < end and begin < c.end and (c.begin > 0 or end - begin == longest)}
            yield Finding("long outages name an obstacle", "obstacle" in tags, f"{begin:.1f} to {end:.1f} s")
            yield Finding("long outages name one or say unknown", bool(tags & {"obstacle", "unknown"}), f"{begin:.1f} to {end:.1f} s")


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


def review(run: Timeline, story: str, harm: Harm) -> Iterator[Finding]:
    clauses: list[Clause] = []
    for begin, end, text in steps_of(story, run.end):
        parsed = parse(run, begin, end, text)
        yield Finding("steps are parsed", parsed is not None, text)
        clauses += parsed or []
    for c in clauses:
        measure = "shares are within 10 points" if c.form.tag == "share" else "statements are true"
        yield Finding(measure, c.is_true(), f"{c.begin + ROUNDING:.1f} s: {c.match[0]}")
    yield from check_outages(run, clauses)
    if any(harm):
        yield from check_blame(run, clauses, harm)
