"""Compares the program's outputs with the findings. Each function yields its disagreements as a kind and a text."""

import re
from collections.abc import Iterator

from findings import INTERVAL, Findings, Json, Range

Disagreements = Iterator[tuple[str, str]]

# All that this test knows about the wording. A text is searched after its lines have been joined.
PATTERNS = {
    # Where the texts are
    "summary": r"^  impact  (.*(?:\n {10}.*)*)",
    "closing paragraph": r"\n\n((?:.+\n)+)\n--- summary",
    "so far": r"^So far: ((?:.+\n)+)",
    # The summary line, and "So far" of explain
    "outage": r"outage ([\d.]+) s",
    "no outage": r"no outage",
    "open outage": r"still open",
    "failed requests": r"(\d+) of \d+ requests? failed",
    "unserved time": r"slots unserved for ([\d.]+) s",
    "unserved slots": r"(\d+) slots? still unserved",
    "discarded writes": r"(\d+) writes? discarded",
    "lost keys": r"(\d+) keys? lost",
    "evicted keys": r"(\d+) keys? evicted",
    "at risk": r"(\d+) (?:keys? |writes? )?at risk",
    "open slots": r"(\d+) open slots?",
    "failed operation": r"\b(?!requests?\b)[a-z_-]+ failed",
    # The closing paragraph of the story
    "story: no failure": r"[Nn]o request failed",
    "story: no loss": r"[Nn]o acknowledged write was lost",
    "story: outage": r"outage lasted|an outage|unserved|not served|not ended",
    "story: down": r"not ended|still (?:refuse|not served)",
    "story: risk": r"writes? (?:is|are) at risk",
    "story: loss": r"\d (?:acknowledged writes?|keys?) (?:was|were|is|are) (?:lost|at risk|hidden)|do not see|cannot see",
    "story: eviction": r"evicted",
    "story: open slot": r"(?:is|are) still open",
    "story: failed operation": r"stopped after|did not finish|(?<!request )(?<!requests )\bfail(?:ed|s)\b",
    # The first line of explain, and the last one of drill
    "healthy": r"the cluster is healthy",
    "serves": r"the cluster is healthy|serves all slots",
    "survives": r"^The cluster survives",
}

NOTICEABLE_OUTAGE = 3  # seconds; a text must mention a longer outage
OUTAGE_MAX = 60  # seconds; a longer outage fails a drill
LAST_WRITES = 1  # the seconds before a crash whose writes a drill does not count
ROUNDING = 0.05  # texts give tenths of a second


def says(name: str, text: str) -> bool:
    return re.search(PATTERNS[name], text, re.MULTILINE) is not None


def number(name: str, text: str) -> float:
    found = re.search(PATTERNS[name], re.sub(r"(?<=\d),(?=\d{3})", "", text))
    return float(found[1]) if found else 0


def extract(name: str, output: str) -> str:
    found = re.search(PATTERNS[name], output, re.MULTILINE)
    return " ".join(found[1].split()) if found else ""


def within(what: str, value: float, found: Range) -> Disagreements:
    if value not in found:
        yield f"{'understates' if value < found.least else 'overstates'} {what}", f"it has {value:g}, and the judge finds {found}"


def mentions(what: str, is_mentioned: bool, found: Range) -> Disagreements:
    if found.least > 0 and not is_mentioned:
        yield f"omits {what}", f"the judge finds {found}"
    if found.most == 0 and is_mentioned:
        yield f"invents {what}", "the judge finds none"


def failed_operations(found: Findings) -> Range:
    """An output may also say that an operation which still runs has not finished."""
    failed = len(found.operations_that("failed"))
    return Range(failed, failed + len(found.operations_that("running")))


def harmed_keys(found: Findings) -> Range:
    """The keys that are lost or hidden. A lost key that a client has created again still counts."""
    return Range(max(found.missing_keys.least - found.evicted.most, 0), found.missing_keys.most + found.rewritten_keys)


# --- JSON


def compare_keys(lost: int, hidden: int, evicted: int, found: Findings) -> Disagreements:
    yield from within("evicted keys", evicted, found.evicted)
    # An evicted key is missing too, unless it has been written again.
    unexplained = Range(max(found.missing_keys.least - evicted, 0), harmed_keys(found).most - (0 if found.overwritten else evicted))
    yield from within("lost and hidden keys", lost + hidden, Range(unexplained.least, max(unexplained.most, 0)))
    # The prober cannot see a copy in an undelivered message.
    least = 0 if found.replies["delays_messages"] else max(found.without_probe(found.keys_without_copy) - evicted, 0)
    yield from within("lost keys", lost, Range(least, found.keys_without_copy + found.rewritten_keys))


def compare_writes(writes: int, excused: int, found: Findings) -> Disagreements:
    yield from within("lost and hidden writes", writes, Range(max(found.missing_writes.least - excused, 0), found.missing_writes.most))


def compare_outcome(outcome: Json, found: Findings) -> Disagreements:
    yield from within("unreadable slots", outcome["unreadable_slots"], found.unserved("reads"))
    yield from within("unwritable slots", outcome["unwritable_slots"], found.unserved("writes"))
    yield from within("the longest outage", outcome["longest_outage_s"], found.longest_outage)
    yield from compare_keys(outcome["lost_keys"], outcome["hidden_keys"], outcome["evicted_keys"], found)
    excused = outcome["evicted_keys"] + outcome.get("last_writes", 0)
    yield from compare_writes(outcome["lost_writes"] + outcome["hidden_writes"], excused, found)
    yield from within("open slots", outcome["open_slots"], found.open_slots)
    operations = [(each["name"], each["status"]) for each in outcome["operations"]]
    if operations != found.operations:
        yield "has other operations", f"it has {operations}, and the judge finds {found.operations}"
    if any(each["status"] == "failed" and not each.get("reason", {}).get("text") for each in outcome["operations"]):
        yield "omits why an operation failed", str(outcome["operations"])
    if outcome.get("outlook", "unknown") not in {"unknown", *found.outlooks}:
        yield "has a wrong outlook", f"it has {outcome['outlook']}, and the judge finds {found.outlooks}"


def compare_fields(fields: Json, found: Findings) -> Disagreements:
    """Checks the figures that release 1.4 has in place of an outcome."""
    if fields.get("outage_open") in (False, 0) and found.down.least > 0:
        yield "omits unserved slots", f"outage_open is false, and the judge finds {found.down}"
    if found.longest_outage.least >= NOTICEABLE_OUTAGE and found.requests and not fields["outage_s"] and not fields.get("unserved_s"):
        yield "omits an outage", f"the judge finds {found.longest_outage} s"
    if "lost_keys" in fields:
        yield from within("lost and hidden keys", fields["lost_keys"] + fields["keys_at_risk"], harmed_keys(found))
    if "lost_keys" in fields and "clusters" in fields:  # only a diagnosis has the evicted keys
        yield from compare_keys(fields["lost_keys"], fields["keys_at_risk"], fields.get("evicted", 0), found)
        yield from compare_writes(fields["discarded"] + fields["at_risk"], fields.get("evicted", 0), found)


def compare_json(document: Json, fields: Json, found: Findings) -> Disagreements:
    yield from compare_outcome(document["outcome"], found) if "outcome" in document else compare_fields(fields, found)


# --- texts


def compare_summary(text: str, found: Findings) -> Disagreements:
    outage = max(number("outage", text), number("unserved time", text))
    if found.longest_outage.least >= NOTICEABLE_OUTAGE and outage == 0:
        yield "omits an outage", f"the judge finds {found.longest_outage} s"
    yield from within("the outage", outage, Range(0, found.total_outage_most + ROUNDING))
    if says("no outage", text) and found.failed_requests.least > 0:
        yield "denies an outage", f"{found.failed_requests} requests have failed"
    yield from within("failed requests", number("failed requests", text), found.failed_requests)
    if says("unserved slots", text):
        yield from within("unserved slots", number("unserved slots", text), found.down)
    elif found.down.least > 0 and not says("open outage", text):
        yield "omits unserved slots", f"the judge finds {found.down}"
    if says("open outage", text) and not found.may_be_in_outage:
        yield "invents an open outage", "the judge finds none"
    # The line gives either the keys or the writes of a loss, whichever are more.
    lost, at_risk = max(number("lost keys", text), number("discarded writes", text)), number("at risk", text)
    keys = harmed_keys(found)
    most = keys.most + found.missing_writes.most + min(at_risk, found.unreplicated_writes)
    yield from within("the loss", lost + at_risk, Range(keys.least, most))
    yield from within("evicted keys", number("evicted keys", text), found.evicted)
    yield from within("open slots", number("open slots", text), found.open_slots)
    yield from mentions("a failed operation", says("failed operation", text), failed_operations(found))


def compare_story(text: str, found: Findings) -> Disagreements:
    if says("story: no failure", text) and found.failed_requests.least > 0:
        yield "denies failed requests", f"the judge finds {found.failed_requests}"
    if says("story: no loss", text) and found.missing_writes.least > found.evicted.most:
        yield "denies lost writes", f"the judge finds {found.missing_writes}"
    has_outage = says("story: outage", text) or says("story: down", text)
    is_noticeable = found.longest_outage.least >= NOTICEABLE_OUTAGE
    # Any run can have an outage between two samples.
    yield from mentions("an outage", has_outage, Range(found.longest_outage.least if is_noticeable else 0, found.longest_outage.most))
    yield from mentions("unserved slots", says("story: down", text), Range(found.down.least, found.down.most or found.may_be_in_outage))
    is_mere_risk = found.unreplicated_writes > 0 and harmed_keys(found).most == 0 and says("story: risk", text)
    yield from mentions("a loss", says("story: loss", text) and not is_mere_risk, harmed_keys(found))
    yield from mentions("evictions", says("story: eviction", text), found.evicted)
    yield from mentions("an open slot", says("story: open slot", text), found.open_slots)
    if failed_operations(found).least > 0 and not says("story: failed operation", text):
        yield "omits a failed operation", f"the judge finds {found.operations}"


def compare_explanation(headline: str, status: int, diagnosis: Json, found: Findings) -> Disagreements:
    if says("serves", headline) and found.down.least > 0:
        yield "denies unserved slots", f"the judge finds {found.down}"
    harms = {"unserved slots": found.down, "missing keys": harmed_keys(found), "open slots": found.open_slots}
    for what, harm in harms.items():
        # The exit status tells whether the cluster works now, which it can do after a loss.
        passes = what != "missing keys" and (status == 0 or diagnosis["healthy"])
        if harm.least > 0 and (says("healthy", headline) or passes):
            yield f"is healthy despite {what}", f"the judge finds {harm}"
    if not says("serves", headline) and found.down.most == 0 and not found.may_be_in_outage and found.open_slots.most == 0:
        yield "invents unserved slots", "the judge finds none"
    outlook = diagnosis.get("outcome", diagnosis["clusters"][0]).get("outlook")
    if found.down.least > 0 and outlook is None:
        yield "omits the outlook", f"the judge finds {found.outlooks}"
    if found.down.least > 0 and "outcome" not in diagnosis and outlook not in {"unknown", *found.outlooks}:
        yield "has a wrong outlook", f"it has {outlook}, and the judge finds {found.outlooks}"


# --- drills


def loss_in_drill(found: Findings, fault: str, failed_at: float, is_during: bool, has_slow_link: bool) -> Range:
    victim = fault.split()[0]

    def may_be_last(write: Json | None, margin: float) -> bool:
        return write is not None and write["node"] == victim and write["end"] >= failed_at - LAST_WRITES - margin

    # A reply takes time, so a write at the limit of the last second can count either way.
    certain = {each.key for each in found.missing if each.is_certain and not may_be_last(each.write, INTERVAL)}
    if is_during:  # a repair may bring back any key that has a copy
        certain -= {each.key for each in found.missing if each.has_copy}
    is_replaced = found.down.most == 0
    possible = [each for each in found.missing if not (is_replaced and may_be_last(each.write, -INTERVAL))]
    # The drill's own workload overwrites its keys, which conceals the writes that a disk or a lagging replica has missed.
    concealed = len(found.overwritten) if fault == "power" or has_slow_link or not is_replaced else 0
    return Range(max(found.without_probe(len(certain)) - found.evicted.most, 0), len(possible) + concealed)


def reasons_to_fail(found: Findings, fault: str, failed_at: float, is_during: bool, has_slow_link: bool) -> dict[str, Range]:
    """A run must fail for a reason whose range is above 0, and must not fail for one whose range is 0."""
    outage = found.certain_outage(counts_loading=fault not in ("restart", "power"))
    # Left alone, a run evicts only to make room for its writes. Its keys differ in size by less than a factor of two.
    evicted_alone = 2 * len(found.writes)
    is_undisturbed, failed = fault == "undisturbed", failed_operations(found)
    return {
        "down": found.down,
        "outage": Range(outage > OUTAGE_MAX, found.longest_outage.most > OUTAGE_MAX),
        "loss": loss_in_drill(found, fault, failed_at, is_during, has_slow_link),
        "eviction": Range(is_undisturbed and found.evicted.least > 1.1 * evicted_alone + 10, found.evicted.most > 10),
        "operation": Range(failed.least if is_undisturbed else 0, failed.most if is_undisturbed or fault == "rolling" else 0),
    }


def compare_survival(survives: bool, reasons: list[dict[str, Range]]) -> Disagreements:
    certain = sorted({name for run in reasons for name, found in run.items() if found.least > 0})
    if survives and certain:
        yield f"survives despite {' and '.join(certain)}", "the judge finds that harm"
    if not survives and not any(found.most > 0 for run in reasons for found in run.values()):
        yield "fails without harm", "the judge finds no reason to fail"


def compare_drill_line(line: Json, found: Findings, reasons: dict[str, Range]) -> Disagreements:
    yield from compare_survival(line["end"] == "held", [reasons])
    if "outcome" not in line:
        return
    outcome = line["outcome"]
    yield from compare_outcome(outcome, found)
    for name, harm in reasons.items():
        yield from mentions(f'"{name}" in fails_by', name in outcome["fails_by"], harm)
    if not outcome["survived"] == (line["end"] == "held") == (not outcome["fails_by"]):
        yield "contradicts itself", f"survived is {outcome['survived']}, end is {line['end']}, fails_by is {outcome['fails_by']}"
    yield from within("last writes", outcome["last_writes"], Range(0, found.missing_writes.most))
