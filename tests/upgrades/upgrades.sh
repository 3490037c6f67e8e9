#!/bin/sh
# Upgrades and the way back: virtual nodes do what real servers of three versions did in tests/upgrades/stories.
#   tests/upgrades/upgrades.sh BUILD
set -u
here=$PWD/tests/upgrades
suite=upgrades
. tests/e2e/wants.sh

for story in "$here"/stories/*.txt; do
    name=$(basename "$story" .txt)
    { printf 'local story = [==[\n%s]==]\n' "$(cat "$story")"; cat "$here/virtual.lua"; } >"$name.lua"
    holds "$name has no record of real servers" grep -q '^= ' "$story"
    wants 0 run "$name.lua" --quiet
    [ "$status" = 0 ] || cat out
done

verdict "upgrades beside real servers"
