#!/bin/sh
# A scenario with a replay block, as "Save as" writes it, fails on an error and plays its own seed in every command.
#   tests/e2e/cli/saved.sh BUILD
set -u
suite="saved scenarios"
. tests/e2e/wants.sh

cluster='local c = cluster { primaries = 3, replicas = 1, node_timeout = setting("node_timeout", "1s"), formed = true }'
crash='replay { actions = { { "1s", function() find("n2"):kill() end } }, ends = "9s" }'
# scenario FILE LINE...
scenario() {
    file=$1
    shift
    printf '%s\n' "$@" >"$file"
}
says() { holds "the output lacks \"$1\": $(head -c 300 err)" grep -qF -- "$1" out err; }

# --- an error after an action ---
scenario late.lua "$crash" "$cluster" 'wait "2s"' 'expect(c.faild == 0)'
scenario early.lua "$crash" "$cluster" 'expect(c.faild == 0)'
scenario table.lua "$crash" "$cluster" 'wait "2s"' 'error {}'
scenario plain.lua "" "$cluster" 'wait "2s"' 'expect(c.faild == 0)'
for file in late.lua early.lua table.lua; do
    wants 2 run "$file"
    wants 2 run "$file" --until 3s # before the end of the block
done
for command in "sweep --seeds 1..2" "drill --seeds 1..1" shrink "serve --port 0 -- sleep 3"; do
    arguments=${command#"${command%% *}"}
    # shellcheck disable=SC2086 # a list of arguments
    "$program" "${command%% *}" plain.lua $arguments >out 2>err </dev/null
    usual=$?
    holds "$command fails on an error" test "$usual" != 0
    # shellcheck disable=SC2086
    wants "$usual" "${command%% *}" late.lua $arguments
    says faild
done
for command in explain "fork --at 3s --reseed 2" "odds --when failed>0 --runs 10"; do
    # shellcheck disable=SC2086
    "$program" $command late.lua >out 2>err </dev/null
    holds "$command shows the run" test $? != 2
    says "late.lua:4: warning: the script stops here"
done
scenario lesson.lua "$crash" "$cluster" 'beat "One."' 'wait "2s"' 'assert(c.n2:status() ~= "dead")'
wants 0 run lesson.lua

# --- the seed ---
# plays SEED BLOCK [OPTION...]: BLOCK is a format of printf
plays() {
    seed=$1
    # shellcheck disable=SC2059
    printf "$2\n%s\n" "$cluster" >seed.lua
    shift 2
    wants 0 run seed.lua --quiet --trace seed.trace "$@"
    wants 0 check seed.trace
    holds "$(head -n 3 seed.lua) plays seed $seed" grep -q "^seed  *$seed," out
}
plays 7 '\n-- saved\nreplay {\n  seed = 7,\n};'
plays 7 'replay({ ends = "1s", --[[ why ]] ["seed"] = 0x7 })'
plays 7 'title "Saved" local chosen = 3 + 4 replay { seed = chosen }'
plays 7 'replay { seed = 7 } replay { seed = 8 }'
plays 7 'replay { seed = 7 } beat "One."'
plays 9 'replay { seed = setting("start", 7) }' --set start=9
plays 18446744073709551615 'replay { seed = 18446744073709551615 }'
plays 18446744073709551614 'replay { seed = 0xfffffffffffffffe }'
plays 1 'replay { seed = 7 }' --seed 1
plays 1 'local function replay() end replay { seed = 7 }'
for block in 'replay { seed = -1 }' 'replay { seed = 1.5 }' 'wait "1s" replay { seed = 7 }' "$cluster replay { seed = 7 }"; do
    scenario bad.lua "$block"
    wants 2 run bad.lua
    says "bad.lua:1: replay: the seed"
done
scenario seven.lua 'replay { seed = 7 }' 'assert(seed == 7, "another seed")' "$cluster" 'wait "2s"'
wants 0 fork seven.lua --at 1s --seed 2 # alone, this option only reseeds the second branch
wants 0 serve seven.lua --port 0 -- true
wants 2 serve seven.lua --port 0 --seed 1 -- true
scenario page.lua 'replay { seed = 7 }' "$cluster"
wants 0 page page.lua --seed 1 --player player/ -o page.html
holds "the page lacks the seed of the command line" grep -q '"seed":"1","isSeedGiven":true' page.html

# --- mistakes in the block ---
scenario action.lua 'replay { actions = { { "1s", function() c.n1:kill() end } } }' "$cluster"
wants 2 run action.lua
says "function(c)"
scenario setting.lua 'replay { settings = { node_timout = "1s", node_timeout = "2s", profile = "valkey-9.1" } }' "$cluster" 'wait "1s"'
for command in run "sweep --seeds 1..2" explain; do
    # shellcheck disable=SC2086
    wants 2 $command setting.lua
    says "settings.node_timout: the scenario has no such setting"
    holds "$command names only the misspelt setting" test "$(grep -c 'such setting' err)" = 1
done
for block in 'ends = "2000h"' 'ends = "1s", actions = { { "2000h", heal } }'; do
    scenario long.lua "replay { $block }" "$cluster"
    wants 2 run long.lua --until 2s
    says "long.lua:1: the run would exceed 48 days"
done

verdict "replay blocks"
