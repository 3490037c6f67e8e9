#!/bin/sh
# Faults by hand at the beats of every lesson (tests/beats/faults.c). The commit chooses a share of the cases; THOROUGH=1 runs all.
#   tests/e2e/faults.sh BUILD
set -u
suite=faults
beats=$PWD/$1/beats
root=$PWD
parts=100
[ -z "${THOROUGH:-}" ] || parts=1
share=$(seq 0 $((parts - 1)) | .ci/share.sh "$parts")
. tests/e2e/wants.sh

for lesson in "$root"/scenarios/lessons/*.lua; do
    grep -q '^beat[ (]' "$lesson" || continue
    checks=$((checks + 1))
    "$beats" "$lesson" --faults "$parts" --share "$share" >out 2>&1 || fail "--faults $parts --share $share: $(cat out)"
done
verdict "faults by hand"
