#!/usr/bin/env python3
"""Generates the Lua reference from lua/api/slotscope.d.lua. Run it from the project's root.

usage: .ci/lua_docs.py [--check]

With --check nothing is written, and the exit status is 1 if a page is out of date.

The pages follow the order of the declarations:
- A long comment is copied as Markdown. One that begins with a title starts the next page.
- Functions without an empty line between them share one entry, which has their descriptions and then their examples.
- A class becomes a table in the next entry, or before the next long comment. A field's description follows ` # `.
  A field without one must be named in the text of that entry.
"""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

SOURCE = Path("lua/api/slotscope.d.lua")
PAGES = [Path("docs/reference/lua.md"), Path("docs/reference/lua-lessons.md")]
RULES = Path("sim/analysis/check/check_rules.def")
NOTICE = f"<!-- Generated from {SOURCE} by `make docs`; do not edit. -->"
BLOCK = re.compile(r"^--\[=\[\n(.*?)\n\]=\]$|((?:^[^\n]+\n)+)", re.MULTILINE | re.DOTALL)
DECLARATION = re.compile(r"((?:^---.*\n)*)^(?:function ([\w.:]+)\((.*)\) end|(\w+) = .*)$", re.MULTILINE)
EXAMPLE = re.compile(r"^```lua\n.*?^```$", re.MULTILINE | re.DOTALL)


@dataclass
class Class:
    name: str
    description: str
    fields: list[tuple[str, str]]


def description_of(comment: str) -> str:
    """Returns the lines of a documentation comment that are not annotations."""
    return "\n".join(re.findall(r"^---(?!@)(.*)$", comment, re.MULTILINE)).strip()


def signature(name: str, parameters: str, comment: str) -> str:
    """Returns a call as a scenario writes it, with its optional arguments in brackets."""
    name = name[0].lower() + name[1:]
    types = dict(re.findall(r"^---@param (\w+)(\??\s.*)$", comment, re.MULTILINE))
    optional = {each for each, kind in types.items() if re.search(r"^\?|^(?!.* fun|.*\|fun).*\?$", kind)}
    if re.fullmatch(r" \w+(Options|Spec)(\|\w+)?", types.get(parameters, "")):
        return f"{name} {{ options }}"
    return f"{name}({', '.join(f'[{each}]' if each in optional else each for each in parameters.split(', '))})"


def tables(classes: list[Class]) -> Iterator[str]:
    """Yields each class's description and table. Equal descriptions of adjacent fields share a row."""
    for each in classes:
        rows: list[tuple[list[str], str]] = []
        for name, text in each.fields:
            if rows and rows[-1][1] == text:
                rows[-1][0].append(f"`{name}`")
            elif text:
                rows.append(([f"`{name}`"], text))
        yield each.description
        if rows:
            head = "Option" if each.name.endswith(("Options", "Spec")) else "Field"
            yield "\n".join([f"| {head} | Meaning |", "|---|---|", *(f"| {', '.join(names)} | {text} |" for names, text in rows)])


def join(parts: list[str], classes: list[Class]) -> str:
    """Joins the paragraphs of an entry, and exits if they omit a field of its classes."""
    text = "\n\n".join(part.strip() for part in parts if part.strip())
    code = " ".join(re.findall(r"`([^`\n]+)`", EXAMPLE.sub("", text)))
    for each in classes:
        for name, _ in each.fields:
            if not re.search(rf"\b{name}\b", code):
                sys.exit(f"{SOURCE}: the field {name} of {each.name} has no description")
    return text


def entry(block: str, classes: list[Class]) -> str:
    """Returns the entry of adjacent functions. The first paragraphs of their descriptions form one paragraph."""
    names, summaries, details = [], [], []
    for comment, function, parameters, variable in DECLARATION.findall(block):
        is_callable = "---@overload" in comment
        names.append(signature(function, parameters, comment) if function else variable + " { options }" * is_callable)
        summary, _, rest = description_of(comment).partition("\n\n")
        summaries += [summary] if summary else []
        details.append(rest)
    if not summaries:
        sys.exit(f"{SOURCE}: {names[0]} has no description")
    text = "\n\n".join(filter(None, details))
    before, fence, after = text.partition("```lua\n")
    paragraphs = before.strip().split("\n\n")
    caption = paragraphs.pop() if fence and paragraphs[-1].endswith(":") else ""
    heading = "### " + ", ".join(f"`{name}`" for name in names)
    return join([heading, "\n".join(summaries), *paragraphs, *tables(classes), caption, fence + after], classes)


def rules_table() -> str:
    rules = re.findall(r'^CHECK_RULE\(\w+,\s*"(.*?)",\s*"(.*?)",\s*"(.*?)"\)', RULES.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)
    rows = (f"| `{name}` | {condition} | {section} |" for name, section, condition in rules)
    return "\n".join(["| Name | Condition | Section |", "|---|---|---|", *rows])


def generate() -> dict[Path, str]:
    pages: list[list[str]] = []
    classes: list[Class] = []
    for markdown, block in BLOCK.findall(SOURCE.read_text(encoding="utf-8")):
        if markdown:
            if classes:
                pages[-1].append(join(list(tables(classes)), classes))
            if markdown.startswith("# "):
                pages.append([])
                markdown = markdown.replace("\n", f"\n\n{NOTICE}\n", 1)
            pages[-1].append(markdown)
            classes = []
        elif "---@overload" not in block and (match := re.search(r"^---@class (\w+)", block, re.MULTILINE)):
            fields = re.findall(r"^---@field (\w+)\?? .*?(?: # (.*))?$", block, re.MULTILINE)
            classes.append(Class(match[1], description_of(block), fields))
        elif DECLARATION.search(block) and not re.fullmatch(r"\w+ = {}\n", block):
            pages[-1].append(entry(block, classes))
            classes = []
    texts = ("\n\n".join(filter(None, parts)).replace(f"<!-- {RULES.name} -->", rules_table()) + "\n" for parts in pages)
    return dict(zip(PAGES, texts, strict=True))


def main() -> int:
    stale = {path: text for path, text in generate().items() if not path.exists() or path.read_text(encoding="utf-8") != text}
    for path, text in stale.items():
        if "--check" in sys.argv:
            print(f"{path} is out of date; run `make docs`")
        else:
            path.write_text(text, encoding="utf-8")
    return 1 if stale and "--check" in sys.argv else 0


if __name__ == "__main__":
    sys.exit(main())
