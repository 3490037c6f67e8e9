#!/bin/sh
# A damaged block of a trace is refused with one sentence: by the view when it reaches the block, and by `check` always.
#   tests/e2e/cli/damaged_trace.sh BUILD
set -u
suite=damaged_trace
. tests/e2e/wants.sh

# damage TAG [FIRST]: copies good.trace to TAG.trace, with a bit flipped in the sections that have this tag. FIRST is
# the index of the first of them; -1 is the last.
damage() {
    python3 - "$1" "${2:-0}" <<'END'
import sys
data, at = bytearray(open("good.trace", "rb").read()), 12
middles = []
while at < len(data):
    size = int.from_bytes(data[at + 4:at + 12], "little")
    if data[at:at + 4] == sys.argv[1].encode():
        middles.append(at + 12 + size // 2)
    at += 20 + size
for middle in middles[int(sys.argv[2]):]:
    data[middle] ^= 1
open(sys.argv[1] + ".trace", "wb").write(data)
END
}
# refused SECTION ARGUMENTS...
refused() {
    section=$1
    shift
    wants 2 "$@"
    holds "slotscope $*: $(head -c 300 err)" grep -q "section \"$section\", byte [0-9]*: .* the file is damaged$" err
    holds "slotscope $*: more than one line" test "$(wc -l <err)" -eq 1
}

echo 'cluster { primaries = 6, replicas = 1, formed = true } wait "200s"' >idle.lua
wants 0 run idle.lua --quiet --level 2 --trace good.trace
wants 0 check good.trace
damage RECS
damage KEYS
refused records check RECS.trace
refused records render RECS.trace --at 1 --size 640x360 -o no.png
refused keyframes check KEYS.trace
wants 0 render KEYS.trace --at 1 --size 640x360 -o early.png # before the first keyframe
refused keyframes render KEYS.trace --at end --size 640x360 -o no.png

# A picture of a moment reads the trace only that far.
echo 'cluster { primaries = 6, replicas = 1, formed = true } wait "2000s"' >long.lua
wants 0 run long.lua --quiet --level 2 --trace good.trace
damage RECS -1
wants 0 render RECS.trace --at 1 --size 640x360 -o early.png
refused records render RECS.trace --at end --size 640x360 -o no.png
holds "a refused picture left a file" test -z "$(find . -name '*no.png*')"

verdict "damaged traces"
