#!/bin/sh
# Upgrades, the way back, and what differs: virtual nodes do what real servers of three versions did in tests/versions/stories.
#   tests/versions/versions.sh BUILD
set -u
here=$PWD/tests/versions
suite=versions
. tests/e2e/wants.sh

for story in "$here"/stories/*.txt; do
    name=$(basename "$story" .txt)
    { printf 'local story = [==[\n%s]==]\n' "$(cat "$story")"; cat "$here/virtual.lua"; } >"$name.lua"
    holds "$name has no record of real servers" grep -q '^= ' "$story"
    wants 0 run "$name.lua" --quiet
    [ "$status" = 0 ] || cat out
done

verdict "versions and upgrades beside real servers"
