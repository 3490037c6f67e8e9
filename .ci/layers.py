#!/usr/bin/env python3
"""Checks the sources against .ci/layers.txt. Prints one line for each finding.

    .ci/layers.py                  includes, and the public headers of sim
    .ci/layers.py OBJECTS SUFFIX   also linker symbols: calls to a higher layer, and functions that nothing calls

OBJECTS is the folder of the objects of a full build. SUFFIX is the ending of those that belong to libsim.
"""

import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

LAYERS = Path(".ci/layers.txt")
PRODUCT = ("sim", "lua", "viz")

PUBLIC = "public "

Layers = dict[str, set[str]]  # a layer, and all layers that it may use


def read_layers() -> Layers:
    layers: Layers = {}
    for line in LAYERS.read_text().splitlines():
        if not line or line.startswith(("#", PUBLIC)):
            continue
        folder, _, named = line.partition(":")
        allowed = {folder}
        for lower in named.split():
            if lower not in layers:
                sys.exit(f"{LAYERS}: {folder} names {lower}, which is not listed above it")
            allowed |= layers[lower]
        layers[folder] = allowed
    return layers


def read_public_headers() -> set[Path]:
    rows = [line.removeprefix(PUBLIC).partition(":") for line in LAYERS.read_text().splitlines() if line.startswith(PUBLIC)]
    return {Path(folder, name) for folder, _, names in rows for name in names.split()}


def layer_of(layers: Layers, path: Path) -> str:
    """The nearest folder around the file that is a layer, or an empty string."""
    if path.match("viz/screens/*/control/*"):
        return "viz/app"
    return next((str(folder) for folder in path.parents if str(folder) in layers), "")


def includes(path: Path) -> list[Path]:
    """The project's files that this file includes, without the generated ones."""
    return [Path(name) for name in re.findall(r'^#include "([^"/]+/[^"]+)"', path.read_text(), re.MULTILINE)]


def sources(*roots: str) -> list[Path]:
    return sorted(path for root in roots for path in Path(root).rglob("*") if path.suffix in (".c", ".h", ".def"))


def words(path: Path) -> list[str]:
    """The names in a C file, without those in comments."""
    return re.findall(r"\w+", re.sub(r"/\*.*?\*/", "", path.read_text(), flags=re.DOTALL))


def is_native(path: Path) -> bool:
    return path.suffix == ".c" and path.parent not in (Path("viz/web"), Path("viz/node"))


def check_includes(layers: Layers) -> Iterator[str]:
    for path in sources(*PRODUCT):
        layer = layer_of(layers, path)
        if not layer:
            yield f"{path}: {path.parent} is not listed in {LAYERS}"
            continue
        for header in includes(path):
            if layer_of(layers, header) not in layers[layer]:
                yield f"{path} includes {header}, which {LAYERS} does not allow for {layer}"


def check_public_headers() -> Iterator[str]:
    public = read_public_headers()
    uses = [(path, header) for path in sources("lua", "viz") for header in includes(path) if header.parts[0] == "sim"]
    for path, header in uses:
        if header not in public:
            yield f"{path} includes {header}, which {LAYERS} does not list as public"
    for header in sorted(public - {header for _, header in uses}):
        yield f"{LAYERS} lists {header} as public, but neither lua nor viz includes it; remove it from the list"


def object_of(path: Path, sim_suffix: str) -> Path:
    is_in_libsim = path.is_relative_to("sim") and not path.is_relative_to("sim/gateway")
    return path.with_suffix(sim_suffix if is_in_libsim else ".o")


def check_symbols(layers: Layers, objects: Path, sim_suffix: str) -> Iterator[str]:
    """A header can declare a function that a higher layer defines; only the linker sees that."""
    source_of = {str(objects / object_of(path, sim_suffix)): path for path in sources(*PRODUCT) if is_native(path)}
    listing = subprocess.run(["nm", "-gPA", *source_of], check=True, capture_output=True, text=True).stdout
    symbols = [line.split()[:3] for line in listing.splitlines()]
    declared = {name for path in sources(*PRODUCT) if path.suffix == ".h" for name in words(path)}
    defined = {name: source_of[file[:-1]] for file, name, kind in symbols if kind != "U" and name in declared}
    for file, name, kind in symbols:
        user = source_of[file[:-1]]
        if kind == "U" and name in defined and layer_of(layers, defined[name]) not in layers[layer_of(layers, user)]:
            yield f"{user} uses {name} of {defined[name]}, which {LAYERS} does not allow"

    # Tests count as callers. A macro may form a name, so a symbol that an object needs is used, too.
    needed = {name for _, name, kind in symbols if kind == "U"}
    lua51 = subprocess.run(["nm", "-uP", objects.parents[1] / "lua51.a"], check=True, capture_output=True, text=True).stdout
    needed |= set(lua51.split()) | set(re.findall(r"\w+", Path("lua/eval/eval.mk").read_text()))  # the hooks of Lua 5.1
    mentions = Counter(word for path in sources(*PRODUCT, "tests") for word in words(path))
    for name, path in defined.items():
        if name not in needed and 0 < mentions[name] <= 2:  # its declaration and its definition
            yield f"{path}: nothing uses {name}; delete it"


def main() -> int:
    layers = read_layers()
    findings = [*check_includes(layers), *check_public_headers()]
    if len(sys.argv) > 1:
        findings += check_symbols(layers, Path(sys.argv[1]), sys.argv[2])
    for finding in findings:
        print(f"lint: {finding}")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
