# The measures of a run: at its end, as JSON, of a trace. Sourced by cli.sh, whose words it uses.
# shellcheck shell=sh disable=SC2154,SC2034

cat >"$work/busy.lua" <<'LUA'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
c:client { name = "shop", rate = 100, keys = "order:{1..500}", mix = { set = 1, get = 1 } }
wait "2s"
c.n1:kill()
wait "5s"
LUA
group "the measures of a run, and of its trace"
wants 0 run "$work/busy.lua" --measures "$work/busy.json" --trace "$work/busy.trace"
prints "  clients " "$work/out"
prints " operations/s" "$work/out"
wants 0 run "$work/busy.trace" --measures "$work/again.json"
prints " operations/s" "$work/out"
cmp -s "$work/busy.json" "$work/again.json" || fail "a trace has other measures than its run"
wants 0 run "$work/busy.trace" --measures -
cmp -s "$work/busy.json" "$work/out" || fail "--measures - writes something else"
wants 0 run "$work/busy.lua" --quiet
[ -s "$work/out" ] && fail "--quiet prints measures: $(cat "$work/out")"
wants 0 run "$work/busy.lua" --level 1 --quiet --measures "$work/one.json"
prints "--level 2 records" "$work/one.json"
grep -q bus_bytes "$work/one.json" && fail "level 1 has no bus_bytes, and tells some"
wants 0 run "$work/busy.lua" --level 0 --quiet --measures "$work/zero.json"
prints "--level 1 records" "$work/zero.json"
grep -q '"operations":[[:space:]]*[0-9]' "$work/zero.json" && fail "level 0 has no operations, and tells some"

wants 0 run "$work/busy.trace" --quiet # played again
refused "finished run, so --seed has no effect" run "$work/busy.trace" --seed 5
refused "finished run, so --seed has no effect" run "$work/busy.trace" --measures "$work/x.json" --seed 5
refused "finished run, so --set has no effect" run "$work/busy.trace" --measures "$work/x.json" --set a=5
[ -e "$work/x.json" ] && fail "a refused command leaves a file"
cp "$work/busy.trace" "$work/kept.trace"
refused "would overwrite" run "$work/busy.trace" --measures "$work/busy.trace"
cmp -s "$work/busy.trace" "$work/kept.trace" || fail "a trace was written over"
refused "the same file" run "$work/busy.lua" --measures "$work/x.json" --json "$work/x.json"
head -c 1000 "$work/busy.trace" >"$work/half.trace"
refused "half.trace: trace file" run "$work/half.trace" --measures "$work/x.json"

group "measures as a picture"
refused "missing file" plot -o "$work/plot.png"
refused "option -o FILE is required" plot "$work/busy.trace"
if available "$out/slotscope-view" "plot"; then
    wants 0 plot "$work/busy.trace" "$work/busy.lua" -o "$work/plot.png" --size 640x360 --theme light
    [ "$(head -c 4 "$work/plot.png" | tail -c 3)" = PNG ] || fail "plot wrote no PNG"
    wants 0 plot "$work/busy.trace" -o "$work/plot.png" --size 640x360 --client shop
    wants 2 plot "$work/busy.trace" -o "$work/none.png" --client shup
    prints 'has no client "shup"; it has shop' "$work/err"
    wants 2 plot "$work/busy.trace" -o "$work/none.png" --node n9
    prints "it has n1, n2, n3" "$work/err"
    wants 2 plot "$work/busy.trace" -o "$work/none.png" --node n1 --client shop
    prints "cannot be combined" "$work/err"
    wants 2 plot "$story" -o "$work/none.png"
    prints "has no client workload" "$work/err"
    wants 2 plot "$work/busy.lua" --level 0 -o "$work/none.png"
    prints "use --level 1" "$work/err"
    ln -s busy.lua "$work/linked.png"
    wants 2 plot "$work/busy.trace" "$work/busy.lua" -o "$work/linked.png"
    prints "would overwrite" "$work/err"
    wants 2 plot "$story" "$story" "$story" "$story" "$story" -o "$work/none.png"
    prints "unexpected argument" "$work/err"
    [ -e "$work/none.png" ] && fail "a plot that was refused leaves a picture"
fi
