#!/bin/sh
# Faults by hand at the beats of the lessons (tests/beats/faults.c). The commit chooses a share of the cases; THOROUGH=1 runs all.
#   tests/e2e/faults.sh BUILD
set -u
suite=faults
beats=$PWD/$1/beats
root=$PWD
parts=19 groups=5 # coprime, so that every pair of shares has its commits
[ -z "${THOROUGH:-}" ] || parts=1 groups=1
lessons=$(printf '%s\n' scenarios/lessons/*.lua | .ci/share.sh "$groups")
share=$(seq 0 $((parts - 1)) | .ci/share.sh "$parts")
. tests/e2e/wants.sh

for lesson in $lessons; do
    checks=$((checks + 1))
    "$beats" "$root/$lesson" --faults "$parts" --share "$share" >out 2>&1 || fail "--faults $parts --share $share: $(cat out)"
done
verdict "faults by hand"
