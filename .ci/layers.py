#!/usr/bin/env python3
"""Checks the sources against .ci/layers.txt. Prints one line for each finding.

    .ci/layers.py            includes, and the table of docs/internals/architecture.md
    .ci/layers.py build/obj  also linker symbols: calls to a higher layer, and functions that nothing calls
"""

import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

LAYERS = Path(".ci/layers.txt")
ARCHITECTURE = Path("docs/internals/architecture.md")
PRODUCT = ("sim", "lua", "viz")

Layers = dict[str, set[str]]  # a folder, and all folders that it may use


def read_layers() -> Layers:
    layers: Layers = {}
    for line in LAYERS.read_text().splitlines():
        if not line or line.startswith("#"):
            continue
        folder, _, named = line.partition(":")
        allowed = {folder}
        for lower in named.split():
            if lower not in layers:
                sys.exit(f"{LAYERS}: {folder} names {lower}, which is not listed above it")
            allowed |= layers[lower]
        layers[folder] = allowed
    return layers


def sources(*roots: str) -> list[Path]:
    return sorted(path for root in roots for path in Path(root).rglob("*") if path.suffix in (".c", ".h", ".def"))


def words(path: Path) -> list[str]:
    """The names in a C file, without those in comments."""
    return re.findall(r"\w+", re.sub(r"/\*.*?\*/", "", path.read_text(), flags=re.DOTALL))


def is_native(path: Path) -> bool:
    return path.suffix == ".c" and path.parent != Path("viz/web")


def check_includes(layers: Layers) -> Iterator[str]:
    for path in sources(*PRODUCT):
        folder = str(path.parent)
        if folder not in layers:
            yield f"{path}: {folder} is not listed in {LAYERS}"
            continue
        for used in sorted(set(re.findall(r'^#include "(.+)/[^/]+"', path.read_text(), re.MULTILINE))):
            if used not in layers[folder]:
                yield f"{path} includes from {used}, which {LAYERS} does not allow for {folder}"


def check_architecture(layers: Layers) -> Iterator[str]:
    described = re.findall(r"^\| `((?:sim|lua|viz)/[a-z/]+)` \|", ARCHITECTURE.read_text(), re.MULTILINE)
    if described != list(layers):
        different = ", ".join(sorted(set(described) ^ set(layers))) or "their order"
        yield f"the folders of {ARCHITECTURE} differ from those of {LAYERS}: {different}"


def check_symbols(layers: Layers, objects: Path) -> Iterator[str]:
    """A header can declare a function that a higher layer defines; only the linker sees that."""
    source_of = {str(objects / path.with_suffix(".o")): path for path in sources(*PRODUCT) if is_native(path)}
    listing = subprocess.run(["nm", "-gPA", *source_of], check=True, capture_output=True, text=True).stdout
    symbols = [line.split()[:3] for line in listing.splitlines()]
    declared = {name for path in sources(*PRODUCT) if path.suffix == ".h" for name in words(path)}
    defined = {name: source_of[file[:-1]] for file, name, kind in symbols if kind != "U" and name in declared}
    for file, name, kind in symbols:
        user = source_of[file[:-1]]
        if kind == "U" and name in defined and str(defined[name].parent) not in layers[str(user.parent)]:
            yield f"{user} uses {name} of {defined[name]}, which {LAYERS} does not allow"

    # Tests count as callers. A macro may form a name, so a symbol that an object needs is used, too.
    needed = {name for _, name, kind in symbols if kind == "U"}
    lua51 = subprocess.run(["nm", "-uP", objects.parent / "lua51.a"], check=True, capture_output=True, text=True).stdout
    needed |= set(lua51.split()) | set(re.findall(r"\w+", Path("lua/eval/eval.mk").read_text()))  # the hooks of Lua 5.1
    mentions = Counter(word for path in sources(*PRODUCT, "tests") for word in words(path))
    for name, path in defined.items():
        if name not in needed and 0 < mentions[name] <= 2:  # its declaration and its definition
            yield f"{path}: nothing uses {name}; delete it"


def main() -> int:
    layers = read_layers()
    findings = [*check_includes(layers), *check_architecture(layers)]
    if len(sys.argv) > 1:
        findings += check_symbols(layers, Path(sys.argv[1]))
    for finding in findings:
        print(f"lint: {finding}")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
