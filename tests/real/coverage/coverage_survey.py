"""What a server shows of its commands, options, directives and INFO fields, whether it is real or virtual.

A survey maps each entry to these fields:
    command    arity, flags, key positions, ACL categories, tips and key specifications, as COMMAND has them
    option     the outcome of its example in options.tsv, if a command of Redis 7.0 has gained the option; otherwise none
    directive  the default, whether CONFIG GET * lists it, and the errors for invalid values
    info       the section
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "bin"))

from coverage_nodes import RealServer, Reply, Request, lua_words, real_server, run_virtual
from real_release import bus_options

Entry = tuple[str, str]  # kind and name
Survey = dict[Entry, list[str]]

HERE = Path(__file__).resolve().parent
KINDS = ["command", "option", "directive", "info"]
NOT_SIMULATED = "Slotscope does not simulate"
RECORDER_SETS = {"bind", "dir", "port"}
VALUES = ["?/ ?", "-9223372036854775807", "9223372036854775807", "0"]  # the errors for these show a directive's type and limits
INFO = [["INFO", "everything"], ["CLUSTER", "INFO"]]
FAMILIES = r"(cmdstat_|errorstat_|latency_percentiles_usec_|cluster_stats_messages_(?=\w+_(?:sent|received)$))"


def read_rows(path: Path) -> list[list[str]]:
    return [line.split("\t") for line in path.read_text().splitlines() if not line.startswith("#")]


def pairs(reply: Reply) -> dict[str, Reply]:
    result = dict(zip(reply[::2], reply[1::2], strict=True))
    assert 2 * len(result) == len(reply), f"a name occurs twice: {reply}"
    return result


def flat(reply: Reply) -> str:
    return " ".join(flat(part) for part in reply if part != []) if isinstance(reply, list) else str(reply)


# --- commands and their options ---


def key_spec(reply: Reply) -> str:
    spec = pairs(reply)
    return flat([spec["flags"], *([part[1], part[3][1::2]] for part in (spec["begin_search"], spec["find_keys"]))])


def commands_in(reply: Reply) -> Iterator[tuple[Entry, list[str]]]:
    for row in reply:
        yield (
            ("command", row[0].lower()),
            [flat(part) for part in (row[1], row[2], row[3:6], row[6], row[7])] + [", ".join(map(key_spec, row[8]))],
        )
        yield from commands_in(row[9])


def tokens_in(arguments: Reply) -> Iterator[str]:
    for argument in map(pairs, arguments):
        if "token" in argument:
            yield argument["token"].lower()
        yield from tokens_in(argument.get("arguments", []))


def options_in(docs: Reply) -> Iterator[tuple[str, str]]:
    for name, doc in pairs(docs).items():
        yield from ((name.lower(), token) for token in tokens_in(pairs(doc).get("arguments", [])))
        yield from options_in(pairs(doc).get("subcommands", []))


def option_examples() -> dict[str, Request]:
    rows = read_rows(HERE / "options.tsv")
    return {f"{name} {word}": request.replace("%", word).split() for name, words, request in rows for word in words.split()}


def outcome(reply: Reply) -> str:
    return reply if isinstance(reply, str) and reply.startswith("-") else "accepted"


# --- directives ---


def directive_requests(names: list[str]) -> list[Request]:
    """CONFIG SET is atomic, so a second, invalid pair keeps each probe from changing anything."""
    probes = [["CONFIG", "SET", name, value, "hz" if name == "timeout" else "timeout", "x"] for name in names for value in VALUES]
    return [["CONFIG", "GET", "*"], ["CONFIG", "GET", *names], *probes]


def directives_in(names: list[str], replies: list[Reply]) -> Iterator[tuple[Entry, list[str]]]:
    listed, values = pairs(replies[0]), pairs(replies[0]) | pairs(replies[1])
    for name, value in values.items():
        first = 2 + names.index(name) * len(VALUES) if name in names else len(replies)
        errors = [reply.partition("') - ")[2] or reply for reply in replies[first : first + len(VALUES)] if f"argument '{name}')" in reply]
        yield (
            ("directive", name),
            ["(varies)" if name in RECORDER_SETS else value, "listed" if name in listed else "hidden", *dict.fromkeys(errors)],
        )


def directive_names(server: RealServer) -> list[str]:
    """CONFIG GET * omits hidden directives. Their names are among the strings of the program, possibly as the end of a longer one."""
    program = Path(f"/proc/{server.process.pid}/exe").read_bytes()
    words = {word.decode() for word in re.findall(rb"[a-z][a-z0-9_-]{1,70}(?=\0)", program)}
    words |= {word[at + 1 :] for word in words for at, letter in enumerate(word[:-1]) if letter == "-"}
    return sorted(pairs(server.call("CONFIG", "GET", "*", *words)))


# --- INFO ---


def info_in(texts: list[str]) -> Iterator[tuple[Entry, list[str]]]:
    """One name stands for all fields of a family, such as cmdstat_* and slave<n>."""
    for text in texts:
        section = "clusterinfo"
        for line in filter(None, text.splitlines()):
            if line.startswith("#"):
                section = line[2:].lower().replace(" ", "")
                continue
            field = line.split(":")[0]
            family = re.match(FAMILIES, field)
            yield ("info", family[1] + "*" if family else re.sub(r"(?<=[a-z_])\d(?=_distrib|$)(?<!sha1)", "<n>", field)), [section]


def real_info(program: str, port: int) -> list[str]:
    """Of a primary with a key, of its replica, and of the replica after the primary has crashed."""
    options = ["--cluster-enabled", "yes", "--appendonly", "yes", "--repl-diskless-sync-delay", "0", *bus_options(program)]
    with real_server(program, port, *options) as primary, real_server(program, port + 1, *options) as replica:
        primary.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
        primary.call("CLUSTER", "MEET", "127.0.0.1", str(replica.port))
        replica.wait_for("0-16383", "CLUSTER", "NODES")
        replica.call("CLUSTER", "REPLICATE", primary.call("CLUSTER", "MYID"))
        replica.wait_for("master_link_status:up", "INFO")
        primary.wait_for("cluster_state:ok", "CLUSTER", "INFO")
        primary.call("SET", "bar", "1")
        primary.call("GET")
        texts = [server.call(*request) for server in (primary, replica) for request in INFO]
        primary.process.kill()
        replica.wait_for("master_link_status:down", "INFO")
        return [*texts, replica.call(*INFO[0])]


def virtual_info(program: str, profile: str) -> list[str]:
    lines = [
        'local c = cluster { primaries = 3, replicas = 1, formed = true, appendonly = true, machine = { memory = "16GB" } }',
        "local primary, replica = c.n1, c:replicas_of(c.n1)[1]",
        'primary:call "SET bar 1"; primary:call "GET"; wait "2s"',
        *(f"keep({node}:call({lua_words(request)}))" for node in ("primary", "replica") for request in INFO),
        f'primary:kill(); wait "200ms"; keep(replica:call({lua_words(INFO[0])}))',
    ]
    return run_virtual(program, profile, lines)[0]


# --- whole surveys ---


def survey_real(program: str, port: int, oldest: Survey | None) -> Survey:
    """`oldest` is the survey of Redis 7.0. Options that its commands have gained since then are tried with their examples."""
    with real_server(program, port) as server:
        names = directive_names(server)
        survey = dict(directives_in(names, [server.call(*request) for request in directive_requests(names)]))
    with real_server(program, port, "--cluster-enabled", "yes", *bus_options(program)) as server:
        survey.update(commands_in(server.call("COMMAND")))
        server.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
        server.wait_for("cluster_state:ok", "CLUSTER", "INFO")
        examples = option_examples()
        for name, token in sorted(set(options_in(server.call("COMMAND", "DOCS")))):
            option = f"{name} {token}"
            if oldest is None or ("option", option) in oldest or ("command", name) not in oldest:
                survey["option", option] = []
            elif option in examples:
                survey["option", option] = [outcome(server.call(*examples[option]))]
            else:
                raise SystemExit(f"{program} has the new option '{option}'; add an example to {HERE}/options.tsv")
    return survey | dict(info_in(real_info(program, port)))


def survey_virtual(program: str, profile: str, real: Survey, directives: list[str]) -> Survey:
    """Asks for `directives` by name, and tries the options that the real server was tried with."""
    options = [name for (kind, name), fields in real.items() if kind == "option" and fields]
    examples = option_examples()
    requests = [["COMMAND"], *directive_requests(directives), *(examples[name] for name in options)]
    lines = ['local n = node {}; n:call "CLUSTER ADDSLOTSRANGE 0 16383"; wait "3s"']
    replies = run_virtual(program, profile, lines + [f"keep(n:call({lua_words(request)}))" for request in requests])[0]
    end = len(replies) - len(options)
    survey = dict(commands_in(replies[0])) | dict(directives_in(directives, replies[1:end]))
    survey.update((("option", name), [outcome(reply)]) for name, reply in zip(options, replies[end:], strict=True))
    return survey | dict(info_in(virtual_info(program, profile)))


def try_commands(program: str, profile: str, arities: dict[str, int]) -> dict[str, str]:
    """Sends each command inside MULTI, where a node refuses or queues it but runs nothing."""
    lines = ["local n = node {}", 'local function try(...) local c = n:connect(); c:call "MULTI"; keep(c:call(...)); c:close() end']
    for name, arity in arities.items():
        words = name.split("|")
        lines.append(f"try({lua_words(words + ['1'] * (abs(arity) - len(words)))})")
    return dict(zip(arities, map(outcome, run_virtual(program, profile, lines)[0]), strict=True))
