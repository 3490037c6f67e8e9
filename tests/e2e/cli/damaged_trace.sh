#!/bin/sh
# A damaged block of a trace is refused with one sentence: by the view when it reaches the block, and by `check` always.
#   tests/e2e/cli/damaged_trace.sh BUILD
set -u
suite=damaged_trace
. tests/e2e/wants.sh

# damage TAG: copies good.trace to TAG.trace, with a bit flipped in every section that has this tag.
damage() {
    python3 - "$1" <<'END'
import sys
data, at = bytearray(open("good.trace", "rb").read()), 12
while at < len(data):
    size = int.from_bytes(data[at + 4:at + 12], "little")
    if data[at:at + 4] == sys.argv[1].encode():
        data[at + 12 + size // 2] ^= 1
    at += 20 + size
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
holds "a refused picture left a file" test -z "$(find . -name '*no.png*')"

verdict "damaged traces"
