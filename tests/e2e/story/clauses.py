"""Splits the text of a step into clauses. Each must match a pattern that has a predicate."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from timeline import Record, Timeline

ROUNDING = 0.061  # a story gives times in tenths of a second, and reports a condition once it has lasted for 10 ms
COUNTED = r"(?:the other |all |these )?(\d+) (?:of the \d+ )?(?:nodes|(?:old )?primaries|replicas)"
ZONES = r"zones? [abc](?:(?:, | and )[abc]\b)*"
ITEM = rf"(?:n\d+|app|web|(?:{COUNTED}|{ZONES})(?:, with \d+ primar(?:y|ies)(?:, and (?:app|web)|,))?)"
HOSTS = rf"(?:(?:old )?primar(?:y|ies) |replicas? )?{ITEM}(?:(?:, | and | and from |(?<=[abc]), and (?=app|web)){ITEM})*"
NUMBER = r"\d+(?:,\d{3})*"
FIELDS = {"who": HOSTS, "other": HOSTS, "n": NUMBER, "m": NUMBER, "k": NUMBER, "t": r"[\d.]+ m?s"}
WORDS = {"is": "(?:is|are)", "has": "(?:has|have)", "its": "(?:its|their)", "it": "(?:it|they)", "was": "(?:was|were)"}
JOINT = r"(?: \((?P<times>\d+) times\))?(?P<joint>\.$|\. |, and |, but |, then |[,;:] |(?<= s) and )"


class Form(NamedTuple):
    pattern: re.Pattern[str]
    holds: Callable[["Clause"], object]
    tag: str  # what the checks of omissions need to know about it, such as "obstacle", "share", "fault" or "stop"


FORMS: list[Form] = []


@dataclass
class Clause:
    run: Timeline
    begin: float  # of the step
    end: float
    form: Form
    match: re.Match[str]
    before: tuple["Clause", ...]  # the earlier clauses of its step

    def __getitem__(self, field: str) -> str:
        return (self.match.groupdict().get(field) or "").lower()

    def number(self, field: str = "n") -> int:
        return int(self[field].replace(",", ""))

    @property
    def seconds(self) -> float:
        return float(self["t"].split()[0]) / (1000 if self["t"].endswith("ms") else 1)

    @cached_property
    def moments(self) -> list[float]:
        return sorted([*self.run.moments(self.begin, self.end), min(self.begin + 2 * ROUNDING, self.end)])

    def find(self, kind: str, **fields: object) -> list[Record]:
        return self.run.find(kind, self.begin, self.end, **fields)

    def names(self, field: str) -> list[str]:
        zones = re.findall(r"\b[abc]\b", self[field])
        return [node for node, zone in self.run.zones.items() if zone in zones] + re.findall(r"n\d+|app|web", self[field])

    def each(self, test: Callable[[str], object], field: str = "who") -> bool:
        """Does the test hold for each named host, and for as many further nodes as are counted?"""
        names, counted = self.names(field), re.match(COUNTED, self[field])
        return all(map(test, names)) and (not counted or sum(bool(test(node)) for node in self.run.nodes) >= int(counted[1]))

    def pairs(self, test: Callable[[str, str], object]) -> bool:
        return self.each(lambda a: self.each(lambda b: test(a, b), "other"))

    def has_roles(self, time: float) -> bool:
        """Checks the roles in a subject such as "Replica n4" or "Zone a, with 2 primaries"."""
        if count := re.search(r"with (\d+)", self["who"]):
            side = set(self.run.nodes) - set(self.names("other")) if re.match(COUNTED, self["who"]) else set(self.names("who"))
            return any(len(side.intersection(self.run.voters(node, time))) == int(count[1]) for node in self.run.nodes)
        role = "".join(re.findall("primar|replica", self["who"]))
        return self.each(lambda host: host not in self.run.nodes or role in self.run.at(host, time).own.flags)

    def is_true(self) -> bool:
        return bool(self.form.holds(self)) and any(map(self.has_roles, self.moments))


def event(template: str, holds: Callable[[Clause], object], tag: str = "") -> None:
    """Adds a form. Its template is a regular expression with the placeholders of FIELDS and WORDS."""
    pattern = template.format(**WORDS, **{name: f"(?P<{name}>{field})" for name, field in FIELDS.items()})
    FORMS.append(Form(re.compile(f"(?:{pattern}){JOINT}", re.IGNORECASE), holds, tag))


def state(template: str, holds: Callable[[Clause, float], object], tag: str = "") -> None:
    """Adds a form that must hold at one moment of its step."""
    event(template, lambda clause: any(holds(clause, time) for time in clause.moments), tag)


def parse(run: Timeline, begin: float, end: float, text: str, before: tuple[Clause, ...] = ()) -> list[Clause] | None:
    """Returns the clauses of a text, or None unless they cover all of it."""
    if not text:
        return []
    matches = [(form, match) for form in FORMS if (match := form.pattern.match(text))]
    for form, match in sorted(matches, key=lambda pair: -pair[1].end()):
        clause = Clause(run, begin, end, form, match, before)
        subject = clause["who"] + " " if clause["joint"] == ", then " else ""
        if (rest := parse(run, begin, end, subject + text[match.end() :], (*before, clause))) is not None:
            return [clause, *rest]
    return None
