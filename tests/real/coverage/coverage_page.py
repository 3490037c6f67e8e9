"""Writes docs/reference/coverage.md from the coverage tables."""

import textwrap
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

SIMULATED, NO_EFFECT, ABSENT = "simulated", "accepted without effect", "not simulated"


class Row(NamedTuple):
    status: str
    detail: str = ""  # the default of a directive, or the section of an INFO field
    note: str = ""
    is_named: bool = False  # a run names the directive if it does not have its default


Table = dict[tuple[str, str], Row]
TITLES = {
    "command": "Commands and subcommands",
    "option": "Options added after 7.0",
    "directive": "Directives and aliases",
    "info": "INFO fields",
}

INTRODUCTION = """# Coverage

This page lists the commands, options, directives and INFO fields of Redis 7.0.15, Redis 8.12.2 and Valkey 9.2.2 that are not fully
simulated. [Fidelity](fidelity.md) describes how closely the others follow the real servers.

`make coverage-tables` generates the page from the tables in `tests/real/coverage/tables`, which also cover Redis 8.6.2 and Valkey 9.1.0,
and have every entry and default. A test compares the tables with the recorded replies of real servers, and with those of simulated nodes.
"""

# Kind, title, introduction, and which rows are listed.
SECTIONS: list[tuple[str, str, str, Callable[[Row], bool]]] = [
    (
        "command",
        "Commands that are not simulated",
        "A node replies `ERR Slotscope does not simulate 'NAME'`. These commands still appear in COMMAND, and ACL rules can name them.",
        lambda row: row.status == ABSENT and not row.note,
    ),
    ("option", "Options that are not simulated", "A node replies with an error that names the option.", lambda row: row.status == ABSENT),
    ("directive", "Directives that are not simulated", "A node accepts only their default.", lambda row: row.status == ABSENT),
    (
        "directive",
        "Directives without effect",
        "Nodes validate these directives, return them from CONFIG GET and write them with CONFIG REWRITE.\n"
        "The directives could change what a real server does, so the summary that `slotscope run` prints at the end\n"
        "names each one that does not have its default.",
        lambda row: row.is_named,
    ),
    (
        "directive",
        "Directives that cannot change a run",
        "These concern file names, the process, or a feature that is off. Nodes accept them without effect, "
        "and the summary of a run does not warn about them.",
        lambda row: row.status == NO_EFFECT and not row.is_named,
    ),
    (
        "info",
        "INFO fields that are missing",
        "The list also covers the fields of CLUSTER INFO. Fields that appear only while a server loads, saves or transfers data "
        "may be missing from simulated nodes without being listed here.",
        lambda row: row.status == ABSENT,
    ),
    (
        "info",
        "INFO fields with a constant value",
        "Simulated nodes print these fields, but their values do not change.",
        lambda row: row.status == NO_EFFECT,
    ),
]


def counts(tables: dict[str, Table]) -> list[str]:
    lines = ["| Profile | Entries | Simulated | Accepted without effect | Not simulated |", "|---|---|---|---|---|"]
    for profile, table in tables.items():
        for kind, title in TITLES.items():
            count = Counter(row.status for entry, row in table.items() if entry[0] == kind)
            if count:
                lines.append(f"| `{profile}` | {title} | {count[SIMULATED]} | {count[NO_EFFECT]} | {count[ABSENT]} |")
    return lines


def quoted(kind: str, names: list[str]) -> str:
    return ", ".join(f"`{name.replace('|', ' ').upper() if kind in ('command', 'option') else name}`" for name in names)


def lists(tables: dict[str, Table], kind: str, belongs: Callable[[Row], bool]) -> list[str]:
    """One list for each set of profiles."""
    groups: dict[tuple[str, ...], list[str]] = {}
    for entry in sorted({entry for table in tables.values() for entry, row in table.items() if entry[0] == kind and belongs(row)}):
        groups.setdefault(tuple(name for name, table in tables.items() if entry in table and belongs(table[entry])), []).append(entry[1])
    lines = []
    for profiles in sorted(groups, key=lambda each: (-len(each), each)):
        label = "All server versions" if len(profiles) == len(tables) else " and ".join(profiles)
        text = f"- **{label}:** " + quoted(kind, [name.replace(" ", "\0").replace("|", "\0") for name in groups[profiles]])
        lines.append(textwrap.fill(text, 150, subsequent_indent="  ", break_on_hyphens=False).replace("\0", " "))
    return lines


def notes(tables: dict[str, Table]) -> list[str]:
    groups: dict[tuple[str, str, str], set[str]] = {}
    for table in tables.values():
        for (kind, name), row in table.items():
            if row.note:
                groups.setdefault((kind, row.status, row.note), set()).add(name)
    rows = [f"| {quoted(kind, sorted(names))} | {status} | {note} |" for (kind, status, note), names in sorted(groups.items())]
    return ["| Entry | Status | Note |", "|---|---|---|", *rows]


def page_text(tables: dict[str, Table]) -> str:
    lines = [INTRODUCTION, *counts(tables)]
    for kind, title, text, belongs in SECTIONS:
        lines += ["", f"## {title}", "", text, "", *lists(tables, kind, belongs)]
    return "\n".join([*lines, "", "## Special cases", "", *notes(tables)]) + "\n"
