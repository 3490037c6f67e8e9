#!/bin/sh
# Manual faults at the beats of every lesson (tests/beats/faults.c): a fixed sample, or with THOROUGH=1 all cases.
#   tests/e2e/view/faults.sh BUILD
set -u
suite=faults
beats=$PWD/$1/beats
root=$PWD
one_in=19
[ -z "${THOROUGH:-}" ] || one_in=1
. tests/e2e/wants.sh

for lesson in "$root"/scenarios/lessons/*.lua; do
    is_selected "${lesson#"$root"/}" || continue
    checks=$((checks + 1))
    "$beats" "$lesson" --faults "$one_in" >out 2>&1 || fail "--faults $one_in: $(cat out)"
done
verdict "faults by hand"
