# Nothing that is read or was written before is lost: sourced by cli.sh, whose words it uses.
# shellcheck shell=sh disable=SC2154,SC2034,SC2094

spared() { # FILE KEPT: the file still holds what it held
    checks=$((checks + 1))
    cmp -s "$1" "$2" || fail "$1 was written over"
}
group "an output never names what is read"
mkdir -p "$work/own/a"
own=$work/own/my.lua
printf 'expect(true, "fine")\n' >"$own"
cp "$own" "$work/own/kept"
ln "$own" "$work/own/hard.lua"
ln -s my.lua "$work/own/soft.lua"
ln -s . "$work/own/round"
for name in "$own" "$work/own/./my.lua" "$work/own/a/../my.lua" "$work/own/hard.lua" "$work/own/soft.lua" "$work/own/round/my.lua"; do
    refused "would overwrite" run "$own" --trace "$name"
    refused "would overwrite" run "$own" --json "$name"
    spared "$own" "$work/own/kept"
done
refused "would overwrite" run "$work/own/soft.lua" --trace "$own"
"$program" run - --trace "$own" <"$own" >"$work/out" 2>"$work/err" && fail "standard input was written over"
prints "would overwrite standard input" "$work/err"
"$program" run "$own" >>"$own" 2>"$work/err" && fail "a scenario took its own text"
prints "standard output goes to $own, which is an input" "$work/err"
spared "$own" "$work/own/kept"
wants 0 run "$own" --trace /dev/null --json /dev/null --quiet

printf 'say "another"\n' >"$work/own/other.lua"
refused "would overwrite a scenario" run "$own" --trace "$work/own/other.lua"

group "two outputs are two files"
refused "the same file" run "$own" --trace "$work/own/new" --json "$work/own/a/../new"
refused "the same file" run "$own" --trace - --json -
ln -s new "$work/own/to-new"
refused "the same file" run "$own" --trace "$work/own/new" --json "$work/own/to-new"
printf 'old\n' >"$work/own/notes"
"$program" run "$own" --json "$work/own/notes" >>"$work/own/notes" 2>"$work/err" && fail "the text and the JSON lines went to one file"
prints "is also the standard output" "$work/err"

group "a file is replaced, everything else is written to as it is"
"$program" run "$own" --json /dev/stdout >>"$work/own/notes" 2>"$work/err" || fail "--json /dev/stdout: $(cat "$work/err")"
[ "$(head -n 1 "$work/own/notes")" = old ] || fail "--json /dev/stdout >> notes lost the notes"
sed 1d "$work/own/notes" >"$work/own/json"
"$helper" json "$work/own/json" >/dev/null || fail "--json /dev/stdout >> notes did not append JSON lines"
printf 'old\n' >"$work/own/notes"
"$program" run "$own" --quiet --json /dev/fd/3 3>>"$work/own/notes" || fail "--json /dev/fd/3 failed"
[ "$(head -n 1 "$work/own/notes")" = old ] || fail "--json /dev/fd/3 lost the notes"
[ "$(wc -l <"$work/own/notes")" -gt 1 ] || fail "--json /dev/fd/3 wrote nothing"
lines=$("$program" run "$own" --quiet --json /dev/stdout | grep -c '^{')
[ "$lines" -gt 1 ] || fail "--json /dev/stdout gave a pipe $lines lines"
wants 0 run "$own" --quiet --trace "$work/own/to-new"
[ -L "$work/own/to-new" ] || fail "a link was replaced by a file"
wants 0 check "$work/own/new"
chmod 600 "$work/own/new"
wants 0 run "$own" --quiet --trace "$work/own/new"
case $(ls -l "$work/own/new") in -rw-------*) ;; *) fail "a private file is one that others can read" ;; esac
refused "$work/nosuch/x cannot be written: No such file" run "$own" --json "$work/nosuch/x"
chmod 400 "$work/own/new"
denied "$work/own/new cannot be written: Permission denied" run "$own" --trace "$work/own/new"
long=$(printf '%0250d' 0)
wants 0 run "$own" --quiet --trace "$work/own/$long"
[ -z "$(find "$work/own" -name '*.part*')" ] || fail "a temporary file was left"

if available "$out/slotscope-view" "pictures as outputs"; then
    group "a picture never takes the place of what is read"
    wants 0 run "$story" --until 1s --quiet --trace "$work/own/x-2.trace"
    cp "$work/own/x-2.trace" "$work/own/trace"
    ln -s my.lua "$work/own/soft.png"
    ln "$work/own/x-2.trace" "$work/own/x-2.png"
    wants 2 render "$own" --at 1 -o "$work/own/soft.png"
    prints "would overwrite" "$work/err"
    wants 2 render "$work/own/x-2.trace" --at 1 -o "$work/own/a/../x-2.png"
    prints "would overwrite" "$work/err"
    wants 2 render "$work/own/x-2.trace" --at 1,end -o "$work/own/x.png"
    prints "would overwrite" "$work/err"
    checks=$((checks + 1))
    "$out/slotscope-view" --render "$own" --at 1 -o "$work/own/soft.png" >"$work/out" 2>"$work/err"
    [ $? = 2 ] || fail "slotscope-view wrote over a scenario"
    prints "would overwrite" "$work/err"
    printf 'old\n' >"$work/own/notes"
    "$program" render "$own" --at 0 -o /dev/stdout >>"$work/own/notes" 2>"$work/err" && fail "a picture went into notes"
    prints "a file that is already open" "$work/err"
    [ "$(cat "$work/own/notes")" = old ] || fail "-o /dev/stdout >> notes lost the notes"
    spared "$own" "$work/own/kept"
    spared "$work/own/x-2.trace" "$work/own/trace"
fi

group "a failed write names the file and the cause"
for option in --json --measures; do
    (ulimit -f 1 && "$program" run crash --quiet "$option" "$work/own/large") 2>"$work/err" && fail "$option ignores a failed write"
    prints "own/large cannot be written: File too large" "$work/err"
done

group "a signal leaves no temporary file"
mkdir "$work/own/stopped"
echo 'cluster { formed = true }:client { rate = 1000 } wait "100h"' >"$work/own/long.lua"
"$program" explain "$work/own/long.lua" --at 99h --json "$work/own/stopped/x.json" &
while [ -z "$(ls -A "$work/own/stopped")" ] && kill -0 $!; do sleep 0.05; done
sleep 0.2 # the file is registered just after its creation
kill -TERM $!
wait $! 2>/dev/null
[ $? = 143 ] || fail "explain does not end by the signal"
[ -z "$(ls -A "$work/own/stopped")" ] || fail "explain has left a temporary file"
