# A trace as a scenario: sourced by cli.sh, whose words it uses.
# shellcheck shell=sh disable=SC2154

group "the scenario of a trace"
mkdir -p "$work/again"
wants 0 run "$story" --quiet --trace "$work/told.trace"
wants 0 run "$work/told.trace" --lua
prints "c.n1:kill()" "$work/out"
cp "$work/out" "$work/again/${story##*/}"
# the same name, because a trace names its scenario
wants 0 run "$work/again/${story##*/}" --quiet --trace "$work/again.trace"
checks=$((checks + 1))
cmp -s "$work/told.trace" "$work/again.trace" || fail "the scenario of a trace gives another trace"
"$program" run - <"$work/again/${story##*/}" >"$work/out" 2>"$work/err" || fail "standard input: $(cat "$work/err")"

refused "is not a trace, which --lua requires" run "$story" --lua
refused "cannot be read" run "$work/nosuch.trace" --lua
refused "a trace file, not standard input" run - --lua
refused "cannot be combined with --quiet" run "$work/told.trace" --lua --quiet
refused "--seed has no effect" run "$work/told.trace" --lua --seed 3
