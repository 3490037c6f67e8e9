#!/usr/bin/env python3
"""Generates the tables of docs/reference from the tables in the source, and from the help that the program prints.

usage: .ci/reference_docs.py BUILD [--check]

The text between `<!-- make docs: NAME -->` and `<!-- end -->` is replaced; the rest of a page is edited directly. A row
of a source table is described by the comment above it, and a comment of the form `-- Title --` begins a group of rows.
With --check nothing is written, and the exit status is 1 if a page is out of date.
"""

import json
import re
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

REFERENCE = Path("docs/reference")
ENUMS = Path("sim/trace/enums.h")
EVENTS = Path("sim/trace/trace_events.def")
RULES = Path("sim/config/rules.def")


@dataclass(frozen=True)
class Row:
    number: int
    name: str
    arguments: str  # the rest of the row's first line
    group: str
    comment: str

    @property
    def strings(self) -> list[str]:
        return re.findall(r'"([^"]*)"', self.arguments)

    @property
    def description(self) -> str:
        if not self.comment:
            sys.exit(f"the row {self.name} has no description; write it in a comment above the row")
        return self.comment


def read_rows(text: str, macro: str) -> list[Row]:
    rows: list[Row] = []
    group = comment = ""
    for match in re.finditer(rf"^ *(?:/\*((?s:.*?))\*/|{macro}\((\w+),(.*))", text, re.MULTILINE):
        if match[2]:
            rows.append(Row(len(rows), match[2], match[3], group, comment))
            comment = ""
            continue
        comment = re.sub(r"\s*\n *\* ", " ", match[1]).strip()
        if comment.startswith("-- "):
            group, comment = comment.strip("- "), ""
    return rows


def read_enum(name: str) -> list[Row]:
    return read_rows(ENUMS.read_text().split(f"#define {name}_VALUES(V)")[1].split("typedef")[0], "V")


def by_group(rows: Iterable[Row]) -> dict[str, list[Row]]:
    """A group's title is its first sentence. A title can recur, because a table with stored numbers only grows at its end."""
    groups: dict[str, list[Row]] = {}
    for row in rows:
        groups.setdefault(row.group.split(". ")[0], []).append(row)
    return groups


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (head, *rows)]
    return "\n".join([lines[0], "|" + "---|" * len(head), *lines[1:]])


def protocol_link(section: str) -> str:
    number = section.removeprefix("§")
    for page in Path("docs/protocol").glob(f"{int(number.split('.')[0]):02}-*.md"):
        if re.search(rf"^#+ {re.escape(number)}\.? ", page.read_text(), re.MULTILINE):
            return f"[{section}](../protocol/{page.name})"
    sys.exit(f"a table cites {section}, but docs/protocol has no such section")


def causes() -> Iterator[str]:
    for title, rows in by_group(read_rows(Path("sim/analysis/diagnosis/causes/causes.def").read_text(), "CAUSE")).items():
        yield f"## {title}"
        yield table(("Cause", "Meaning"), ((f"`{row.strings[0]}`", f"{row.description} {protocol_link(row.strings[1])}") for row in rows))


def forms() -> Iterator[str]:
    rows = read_rows(Path("sim/analysis/diagnosis/recorded/forms.def").read_text(), "FORM")
    groups = by_group(row for row in rows if row.arguments.lstrip().startswith('"'))
    yield "\n".join(
        f"- {title.split(' (')[0].rstrip('.')}: " + ", ".join(f"`{row.strings[0]}`" for row in group) + "."
        for title, group in groups.items()
    )


def range_text(word: str, arguments: str) -> str:
    """Describes when a rule holds in one product, without its backports: "since 7.2", or "never"."""
    changes = [change.split()[-1] for change in re.findall(r'"([^"]*)"', arguments)]
    return f"from {changes[0]} until {changes[1]}" if word == "BETWEEN" else " ".join([word.lower(), *changes])


def rules() -> Iterator[str]:
    groups: dict[tuple[str, ...], list[list[str]]] = {}
    for row in read_rows(RULES.read_text(), "RULE"):
        found = re.findall(r"\b(ALWAYS|NEVER|SINCE|BEFORE|BETWEEN)\b(\([^)]*\))?", row.arguments)[:2]
        groups.setdefault(tuple(range_text(*each) for each in found), []).append([row.strings[0], *row.strings[-2:]])
    order = ["always", "before", "since", "from", "never"]

    def place(text: str) -> tuple[int, list[int]]:
        return order.index(text.split()[0]), [int(part) for part in re.findall(r"\d+", text)]

    for redis, valkey in sorted(groups, key=lambda both: [*map(place, both)]):
        ordered = sorted(groups[redis, valkey], key=lambda rule: [int(part) for part in rule[1].removeprefix("§").split(".")])
        for name, _, effect in ordered:
            if not effect:
                sys.exit(f"the rule {name} has no description")
        yield f"## Redis {redis}, Valkey {valkey}"
        yield "\n".join(f"- `{name}`: {effect} ({protocol_link(section)})" for name, section, effect in ordered)


def profiles() -> Iterator[str]:
    rows = []
    for row in read_rows(Path("sim/config/profiles.def").read_text(), "PROFILE"):
        name, fully, by_histories = row.strings
        major, minor, patch, rdb = (cell.strip() for cell in row.arguments.split(",")[2:6])
        rows.append((f"`{name}`", f"{major}.{minor}.{patch}", rdb, fully or "–", by_histories or "–"))
    yield table(("Profile", "Simulates", "RDB version", "Checked fully", "Checked by histories"), rows)


def record_cells(row: Row) -> Sequence[str]:
    fields = " ".join(f"`{name}`:{kind}" for kind, name in re.findall(r"F\((\w+), (\w+)\)", row.arguments))
    meaning = row.description.removeprefix("Stateful. ")
    mark = "" if meaning == row.description else "*"
    return str(row.number), f"`{row.name}`{mark}", row.arguments.split(",")[0].strip(), fields or "–", meaning


def records() -> Iterator[str]:
    for title, rows in by_group(read_rows(EVENTS.read_text(), "TRACE_EVENT")).items():
        yield f"### {title}"
        if introduction := rows[0].group.partition(". ")[2]:
            yield introduction
        yield table(("#", "Type", "Level", "Fields", "Meaning"), map(record_cells, rows))


def reasons() -> Iterator[str]:
    rows = [row for row in read_enum("REASON") if row.group]
    yield table(("Subject", "`reason_id`", "Meaning"), ((row.group, f"`{row.strings[0]}`", row.description) for row in rows))


def reason_identifiers() -> Iterator[str]:
    lines = []
    for row in read_rows(EVENTS.read_text(), "TRACE_EVENT"):
        if field := re.search(r"F\(ENUM_(\w+), reason\)", row.arguments):
            lines += [("" if value.number else f"`{row.name}`", f"`{value.strings[1]}`", value.strings[0]) for value in read_enum(field[1])]
    yield table(("Record", "`reason_id`", "`reason`"), lines)


def terminal_help(program: str) -> Iterator[str]:
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder, "help.lua")
        scenario.write_text('cluster { primaries = 3, formed = true }\nterminal "help"\nterminal "redis-cli --help"\n')
        lines = subprocess.check_output([program, "run", scenario, "--quiet", "--json", "-"], text=True).splitlines()
    typed = [record for record in map(json.loads, lines) if record.get("type") == "TERMINAL"]
    layout = {"input": "$ {}\n", "output": "{}"}
    yield "```text\n" + "".join(layout.get(record["kind"], "").format(record["text"]) for record in typed) + "```"


def verbs(program: str) -> Iterator[str]:
    with subprocess.Popen([program, "serve", "--port", "0", "--control-port", "0"], stdout=subprocess.PIPE, text=True) as server:
        try:
            ready = next(line for line in server.stdout or () if line.startswith("ready:"))
            with socket.create_connection(("127.0.0.1", int(ready.rpartition(":")[2]))) as control, control.makefile() as reply:
                control.sendall(b"SLOTSCOPE HELP\r\n")
                lines = [reply.readline()[1:].strip() for _ in range(int(reply.readline()[1:]))]
        finally:
            server.kill()
    entries = lines[1 : lines.index("A <node> is one of:")]
    yield table(("Verb", "Effect"), ((f"`{usage}`", effect) for usage, effect in zip(entries[::2], entries[1::2], strict=True)))


def fill(text: str, name: str, blocks: Iterable[str]) -> str:
    before, marker, rest = text.partition(f"<!-- make docs: {name} -->")
    if "<!-- end -->" not in rest:
        sys.exit(f"a page of {REFERENCE} lacks the markers of its generated part '{name}'")
    return "\n\n".join([before + marker, *blocks, rest[rest.index("<!-- end -->") :]])


def main() -> int:
    program = f"{sys.argv[1]}/slotscope"
    pages = {
        "causes.md": {"causes.def": causes(), "forms.def": forms()},
        "fidelity.md": {"profiles.def": profiles()},
        "rules.md": {"rules.def": rules()},
        "trace.md": {"trace_events.def": records(), "REASON_VALUES": reasons(), "enums.h": reason_identifiers()},
        "terminal.md": {"help": terminal_help(program)},
        "slotscope-command.md": {"SLOTSCOPE HELP": verbs(program)},
    }
    status = 0
    for page, parts in pages.items():
        path = REFERENCE / page
        old = new = path.read_text()
        for name, blocks in parts.items():
            new = fill(new, name, blocks)
        if new != old and "--check" in sys.argv:
            print(f"{path} is out of date; run `make docs`")
            status = 1
        elif new != old:
            path.write_text(new)
    return status


if __name__ == "__main__":
    sys.exit(main())
