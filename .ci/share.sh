#!/bin/sh
# Prints every N-th line of its input. The hash of the commit chooses the first, so that successive commits check other parts.
#   .ci/share.sh N
set -eu
hash=$(git rev-parse HEAD 2>/dev/null | cut -c1-7)
awk -v parts="$1" -v first="$((0x${hash:-0} % $1))" '(NR - 1) % parts == first'
