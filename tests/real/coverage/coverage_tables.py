#!/usr/bin/env -S python3 -B
"""The coverage tables: is each command, option, directive and INFO field of a real server simulated?

    coverage_tables.py record [--port PORT] REDIS_7_0 SERVER...    writes recorded/ from real servers
    coverage_tables.py write BUILD                                 writes tables/ and the manual's page
    coverage_tables.py check BUILD                                 fails if they are not current

A status is not edited in a table. It follows from what a virtual node does, from sim/config/settings.def for a directive, and from
exceptions.tsv for what cannot be observed. Both write and check fail if a virtual node differs from the recording.
"""

import argparse
import difflib
import re
import sys
from pathlib import Path

from coverage_nodes import run_virtual
from coverage_page import ABSENT, NO_EFFECT, SIMULATED, Row, Table, page_text
from coverage_survey import HERE, KINDS, NOT_SIMULATED, Entry, Survey, read_rows, survey_real, survey_virtual, try_commands
from real_release import line_of, release_of

PROFILES = ["redis-7.0", "redis-8.6.2", "redis-8.12.2", "valkey-9.1.0", "valkey-9.2.2"]
ON_PAGE = ["redis-7.0", "redis-8.12.2", "valkey-9.2.2"]
# These directives need a build option that the recorded server lacked: compression or TLS. A virtual node must still accept them.
OPTIONAL = {"redis-8.12.2": ["repl-compression", "repl-compression-max-latency"], "valkey-9.2.2": ["tls-groups"]}
ROOT = HERE.parents[2]
PAGE = ROOT / "docs/reference/coverage.md"
STATUSES = {"SIMULATED": SIMULATED, "NO_EFFECT": NO_EFFECT, "HARMLESS": NO_EFFECT, "REFUSED": ABSENT}
ALL_FIELDS = slice(None)
# Valid values other than the default, where the recording does not show one.
OTHER_VALUES = {
    "cluster-announce-client-ipv4": "10.0.0.9",
    "cluster-announce-client-ipv6": "::1",
    "enable-debug-command": "local",
    "oom-score-adj-values": "1 2 3",
    "priority-subnets": "10.0.0.0/8",
    "supervised": "auto",
    "syslog-facility": "user",
}


def in_order(entry: Entry) -> tuple[int, str]:
    return KINDS.index(entry[0]), entry[1]


def record(programs: list[str], port: int) -> None:
    oldest = None
    for program in programs:
        release = release_of(program)
        profile = next((name for name in PROFILES if name in (release, line_of(release))), None)
        if not profile or (oldest is None and profile != PROFILES[0]):
            sys.exit(f"{program} is {release}; name the server of {PROFILES[0]}, and then any of {', '.join(PROFILES[1:])}")
        survey = survey_real(program, port, oldest)
        oldest = oldest or survey
        lines = [f"# Recorded from {profile} by `make record-coverage`; coverage_survey.py describes the fields."]
        lines += ["\t".join([*entry, *survey[entry]]) for entry in sorted(survey, key=in_order)]
        (HERE / "recorded" / f"{profile}.tsv").write_text("\n".join(lines) + "\n")


class Source:
    """What the code of the simulator says."""

    def __init__(self) -> None:
        files = [path for path in sorted((ROOT / "sim").rglob("*.[ch]")) if path.parent.name not in ("config", "twin")]
        code = re.sub(r'"\s+"', "", "".join(path.read_text() for path in files))
        fields = set(re.findall(r'^(?:DIRECTIVE|ADDED)\([^"]*"([^"]+)"', (ROOT / "sim/config/config.def").read_text(), re.M))
        self.obeyed = fields | {"save", "client-output-buffer-limit"} | set(re.findall(r'configure_\w+\([^"()]*"([^"]+)"', code))
        self.strings = set(re.findall(r'"([\w-]+)"', code))
        printed = re.findall(r'(?:"|\\n)(\w+):([^"\\]*)(?=["\\])', code)
        self.constant = {name for name, value in printed if value} - {name for name, value in printed if "%" in value} - self.strings
        self.directives: dict[str, tuple[str, str]] = {}  # any name -> status, and the name in the code
        pattern = r'(?:^SETTING\((\w+),|VARIANT\()[^"\n]*"([\w-]+)", "([\w-]*)"'
        row = ("", "")
        for status, name, alias in re.findall(pattern, (ROOT / "sim/config/settings.def").read_text(), re.M):
            row = (status, name) if status else row
            self.directives.update({name: row, alias: row})


class Comparison:
    """One profile: the recording against a virtual node."""

    def __init__(self, program: str, profile: str, recordings: dict[str, Survey], source: Source) -> None:
        self.program, self.profile, self.source, self.real = program, profile, source, recordings[profile]
        self.problems: list[str] = []
        self.exceptions = {
            (kind, name): (status, note) for kind, names, status, note in read_rows(HERE / "exceptions.tsv") for name in names.split()
        }
        known = {entry: fields for survey in recordings.values() for entry, fields in survey.items()} | self.real
        self.virtual = survey_virtual(program, profile, self.real, sorted(name for kind, name in known if kind == "directive"))
        self.replies = try_commands(program, profile, {name: int(fields[0]) for (kind, name), fields in known.items() if kind == "command"})
        for entry in sorted(self.virtual.keys() - self.real.keys() - {("directive", name) for name in OPTIONAL.get(profile, [])}):
            self.problems.append(f"{entry[0]} {entry[1]}: the real server does not have it")
        for entry in sorted(self.exceptions.keys() - known.keys()):
            self.problems.append(f"{entry[0]} {entry[1]}: exceptions.tsv has it, but no real server")
        for name, reply in self.replies.items():
            if ("-ERR unknown" in reply and "subcommand '1'" not in reply) == (("command", name) in self.real):
                self.problems.append(f"command {name}: replies {reply}")

    def compare(self, entry: Entry, fields: slice = ALL_FIELDS) -> None:
        real, virtual = self.real[entry][fields], self.virtual.get(entry, [])[fields]
        if real != virtual:
            self.problems.append(f"{entry[0]} {entry[1]}:\n    real    {real}\n    virtual {virtual}")

    def command(self, entry: Entry) -> Row:
        parts = [reply for name, reply in self.replies.items() if name.startswith(entry[1] + "|") and ("command", name) in self.real]
        if "module" not in self.real[entry][1].split():  # COMMAND describes the commands of a module like built-in ones here
            self.compare(entry)
        return Row(ABSENT if all(NOT_SIMULATED in reply for reply in parts or [self.replies[entry[1]]]) else SIMULATED)

    def option(self, entry: Entry) -> Row:
        if NOT_SIMULATED in self.virtual[entry][0]:
            return Row(ABSENT)
        self.compare(entry)
        return Row(SIMULATED)

    def directive(self, entry: Entry) -> Row:
        status, name = self.source.directives.get(entry[1], ("REFUSED", ""))
        if entry not in self.exceptions:
            is_read = name in self.source.obeyed or (status == "SIMULATED" and name in self.source.strings)
            if is_read != (status == "SIMULATED"):
                self.problems.append(
                    f"directive {name}: settings.def says {status}, but the code {'reads' if is_read else 'never reads'} it"
                )
        if entry in self.exceptions:
            self.compare(entry, slice(1, 3))  # whether it is hidden, and its type
        else:
            self.compare(entry, slice(2) if status == "REFUSED" else ALL_FIELDS)
        return Row(STATUSES[status], self.real[entry][0], is_named=status == "NO_EFFECT")

    def info(self, entry: Entry) -> Row:
        if entry not in self.virtual:
            return Row(ABSENT, self.real[entry][0])
        self.compare(entry)
        return Row(NO_EFFECT if entry[1] in self.source.constant else SIMULATED, self.real[entry][0])

    def other_value(self, name: str) -> str:
        value, _, *errors = self.real["directive", name]
        words = [word for error in errors if "one of the following" in error for word in error.split(": ")[1].split(", ")]
        words += {"yes": ["no"], "no": ["yes"]}.get(value, [])
        words += [str(int(value) + 1)] if re.fullmatch(r"-?\d+", value) else []
        others = [word for word in words if word != value]
        return OTHER_VALUES.get(name, others[0] if others else "x")

    def check_named(self, conf: list[str], expected: set[str], what: str) -> None:
        summary = run_virtual(self.program, self.profile, ["node { conf = [[", *conf, "]] }"])[1]
        found = re.search(r"no effect in the simulation: ((?:[\w-]+, )*[\w-]+)", summary)
        named = set(found[1].split(", ")) if found else set()
        for name in sorted(named ^ expected):
            self.problems.append(f"directive {name}: a run with {what} {'names' if name in named else 'does not name'} it")

    def check_summaries(self, table: Table) -> None:
        """Of the directives without effect, a run must name those that matter and do not have their default."""
        idle = sorted(name for (kind, name), row in table.items() if kind == "directive" and row.status == NO_EFFECT)
        matter = {self.source.directives[name][1] for name in idle if table["directive", name].is_named}
        self.check_named([f"{name} {self.other_value(name)}" for name in idle], matter, "other values")
        stock = [line for line, profiles in read_rows(HERE / "stock.tsv") if self.profile in profiles.split()]
        self.check_named(stock, {"bind"}, "the stock file")  # it would keep a real node from reaching other hosts

    def table(self) -> Table:
        judges = {"command": self.command, "option": self.option, "directive": self.directive, "info": self.info}
        table = {entry: judges[entry[0]](entry) for entry in self.real if entry[0] != "option" or self.real[entry]}
        for entry, (status, note) in self.exceptions.items():
            if entry in table and (table[entry].status != ABSENT or entry[0] == "directive"):
                table[entry] = table[entry]._replace(status=status or table[entry].status, note=note)
        self.check_summaries(table)
        return table


def table_text(profile: str, table: Table) -> str:
    lines = [f"# Coverage of {profile}, by `make coverage-tables`: kind, name, status, and the default or the section of INFO."]
    for entry in sorted(table, key=in_order):
        detail = table[entry].detail or ('""' if entry[0] == "directive" else "")
        lines.append("\t".join([*entry, table[entry].status, detail]).rstrip())
    return "\n".join(lines) + "\n"


def update(build: str, writes: bool) -> int:
    recordings = {name: {(row[0], row[1]): row[2:] for row in read_rows(HERE / "recorded" / f"{name}.tsv")} for name in PROFILES}
    source, tables, problems = Source(), {}, []
    for profile in PROFILES:
        comparison = Comparison(f"{build}/slotscope", profile, recordings, source)
        tables[profile] = comparison.table()
        problems += [f"{profile}: {problem}" for problem in comparison.problems]
    texts: dict[Path, str] = {HERE / "tables" / f"{profile}.tsv": table_text(profile, table) for profile, table in tables.items()}
    for path, text in (texts | {PAGE: page_text({name: tables[name] for name in ON_PAGE})}).items():
        if writes:
            path.write_text(text)
        elif changes := list(difflib.unified_diff(path.read_text().splitlines(), text.splitlines(), n=0, lineterm=""))[2:]:
            problems.append("\n".join([f"{path.relative_to(ROOT)} is not current; run `make coverage-tables`", *changes]))
    print("\n".join(problems) or f"coverage: {sum(map(len, tables.values()))} entries agree with the recordings and the virtual nodes")
    return 1 if problems else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("task", choices=["record", "write", "check"])
    parser.add_argument("paths", nargs="+")
    parser.add_argument("--port", type=int, default=22900)
    arguments = parser.parse_args()
    if arguments.task != "record" and len(arguments.paths) != 1:
        parser.error("write and check take the build folder")
    if arguments.task != "record":
        return update(arguments.paths[0], arguments.task == "write")
    record(arguments.paths, arguments.port)
    return 0


if __name__ == "__main__":
    sys.exit(main())
