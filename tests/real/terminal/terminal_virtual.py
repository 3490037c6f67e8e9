"""Types a case into the simulated terminal, and reads the screen from the trace."""

import json
import re
import subprocess
from pathlib import Path

from terminal_case import DIRECTIVES, PORTS, SHELL_PROMPT, Exchange, name_ids

CONF = json.dumps("\n".join(DIRECTIVES))
PRELUDE = f"""
local nodes = cluster {{ primaries = {len(PORTS)}, ip = "127.0.0.1", port = {PORTS[0]}, conf = {CONF} }}.nodes
local ids = {{}}
wait "3s"
for _, each in ipairs(nodes) do
  ids[tostring(each.port)] = each:id()
  print("@id " .. each:id())
end
local function enter(line)
  local _, status = terminal((line:gsub("<(%d+)>", ids)))
  print("@status " .. tostring(status))
end
"""


def statement(line: str) -> str:
    if line == "@settle":
        return 'wait "15s"'
    if line.startswith("@start "):
        return f"nodes[{PORTS.index(int(line.split()[1])) + 1}]:restart()"
    return f"enter [==[{line}]==]"


def play_virtual(lines: list[str], program: Path, profile: str, folder: Path) -> list[Exchange]:
    scenario, records = folder / "case.lua", folder / "case.json"
    scenario.write_text(PRELUDE + "\n".join(map(statement, lines)))
    command = [str(program), "run", str(scenario), "--profile", profile, "--level", "0", "--quiet", "--json", str(records)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode or done.stderr:
        raise RuntimeError(f"the scenario has failed or warned: {done.stdout}{done.stderr}")
    ids: dict[int, str] = {}
    typed = (line for line in lines if not line.startswith("@"))
    exchanges, output, prompt, section = [], "", SHELL_PROMPT, ""
    for record in map(json.loads, re.findall(r'(?m)^.*"type":"(?:TERMINAL|SAY)".*', records.read_text())):
        kind, text = record.get("kind"), record["text"]
        if kind == "section":
            section = text
        elif kind == "output" and section != "note":
            output += text
        elif kind == "interrupt":
            output += "\n"
        elif kind == "prompt":
            prompt, section = text, ""
        elif text.startswith("@id "):
            ids[PORTS[len(ids)]] = text.split()[1]
        elif text.startswith("@status "):
            exchanges.append(Exchange(next(typed), name_ids(output, ids), prompt, int(text.split()[1]) if prompt == SHELL_PROMPT else None))
            output = ""
    return exchanges
