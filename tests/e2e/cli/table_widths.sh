#!/bin/sh
# Every table that a command prints fits 80 columns. Sentences and commands to copy may be longer.
#   tests/e2e/cli/table_widths.sh BUILD
set -u
suite=table_widths
. tests/e2e/wants.sh

export LC_ALL=C

# too_wide FILE: prints the first lines with more than 80 characters of UTF-8.
too_wide() { tr -d '\200-\277' <"$1" | grep -a '.\{81\}' | head -n 3; }
# fits STATUS ARGUMENTS...: a row of a table is a line with two spaces between its cells.
fits() {
    wants "$@"
    grep -aE '[^ ]  +[^ ]' out | grep -av '^   Remedy: \|^[0-9]*  [^ ]' >rows
    holds "slotscope $*: there is no table" test -s rows
    holds "slotscope $*: $(too_wide rows)" test -z "$(too_wide rows)"
}
# wholly_fits STATUS ARGUMENTS...
wholly_fits() {
    wants "$@"
    holds "slotscope $*: $(too_wide out)" test -s out -a -z "$(too_wide out)"
}

wholly_fits 0 --help
commands=$(sed -n 's/^  slotscope \([a-z]*\) .*  .*/\1/p' out | grep -vx help)
for command in $commands; do
    wants 0 help "$command"
    holds "the help of $command is too wide" sh -c '! sed 1d out | grep ".\{81\}"'
done
wholly_fits 0 list
wholly_fits 0 new my.lua
wholly_fits 0 run crash --story --trace crash.trace
wholly_fits 0 check crash.trace
wholly_fits 1 explain crash --at 8s

cat >wide.lua <<'END'
setting("a_setting_with_a_long_name", "")
report("a result with a name that is much longer than the first column", seed * 1234567891)
report("huge", -seed * 1e17)
report("failed", seed)
for i = 1, 9 do report("a constant with a long name " .. i, i) end
END
wholly_fits 0 sweep crash --seeds 1..3
wholly_fits 0 sweep wide.lua --seeds 1..3
holds "a large number is lost" grep -q ' 3703703673$' out
wholly_fits 0 sweep wide.lua --seeds 1..3 --vary a_setting_with_a_long_name=its_first_value,its_second_value --vary profile=redis-7.0,valkey-9.1
wants 0 sweep crash --seeds 1..2 --shard 1/1 -o part
wholly_fits 0 merge part -o whole

echo 'cluster { primaries = 13, formed = true, node_timeout = "1s" }' >bare.lua
fits 1 drill bare.lua --faults nodes --seeds 1
holds "the drill has no inferred failures" grep -q ' inferred$' out
holds "the drill does not list its weak places" grep -q '^  weak places: 1, 2' out
# It prints a command with the scenario's path, which for a shipped one depends on the folder of the sources.
wholly_fits 0 fork my.lua --at 6s --do 'c.n2:kill()'
echo 'local c = cluster { replicas = 1, node_timeout = "500ms", formed = true } c.n1:kill() wait "3s"' >quick.lua
wholly_fits 0 fork quick.lua --at 0s --rule best-replica-at-once=on --rule rank-delay=off --by-rule
fits 0 odds quick.lua --when 'failover > 1.5s' --runs 10
fits 1 exam
wants 0 serve -- true
grep -a "^  " err >rows
holds "the report of serve: $(too_wide rows)" test -s rows -a -z "$(too_wide rows)"

verdict "the widths of tables"
