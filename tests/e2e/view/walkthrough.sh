#!/bin/sh
# The checks of tests/beats/walkthrough.c on the scenarios without beats. THOROUGH=1 has five seeds, and 300 nodes too.
#   tests/e2e/view/walkthrough.sh BUILD
set -u
suite=walkthrough
beats=$PWD/$1/beats
root=$PWD
seeds=1
[ -z "${THOROUGH:-}" ] || seeds=5
. tests/e2e/wants.sh

for scenario in "$root"/tests/scenarios/plain/*.lua; do
    case ${THOROUGH:-}:$scenario in :*-300.lua) continue ;; esac
    checks=$((checks + 1))
    "$beats" "$scenario" --seeds "$seeds" >out 2>&1 || fail "$(cat out)"
done
checks=$((checks + 1))
"$beats" "$root/tests/scenarios/random-story.lua" --seeds $((seeds * 6)) >out 2>&1 || fail "$(cat out)"
verdict "walkthroughs"
