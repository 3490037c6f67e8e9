#!/bin/sh
# `make test-dist`: the static archive, unpacked in a root without /proc, /dev, /tmp, shell or libraries, and run by an
# ordinary user. Without root, this needs user namespaces.
#   tests/dist/empty_root.sh BUILD RELEASE CLIENT      BUILD has the ordinary program; CLIENT is client.c, linked statically
set -eu
ordinary=$PWD/$1/slotscope
release=$PWD/$2
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
place="/opt/any folder"
work=$root # chroot starts there
failures=0

fail() {
    echo "empty root: FAILED: $*"
    failures=$((failures + 1))
}

# The program is called by its name, and must still find its own folder.
static() {
    if [ "$(id -u)" = 0 ]; then
        env -i PATH="$place/bin" "$(command -v chroot)" --userspec=65534:65534 "$root" slotscope "$@"
    else
        env -i PATH="$place/bin" "$(command -v unshare)" --map-current-user --root="$root" slotscope "$@"
    fi
}

# expect PATTERN ARGUMENT...: the program succeeds, and its output matches.
expect() {
    pattern=$1
    shift
    if static "$@" >"$work/output" 2>&1 && grep -qE "$pattern" "$work/output"; then
        echo "empty root: slotscope $*"
    else
        fail "slotscope $*: $(tail -n 5 "$work/output")"
    fi
}

# same_trace NAME FILE: both programs write the same bytes. NAME is what the static one is given.
same_trace() {
    rm -f "$work/ordinary.trace" "$work/static.trace"
    if (cd "$work" && "$ordinary" run "$2" --quiet --trace ordinary.trace &&
        static run "$1" --quiet --trace static.trace) >"$work/output" 2>&1; then
        cmp -s "$work/ordinary.trace" "$work/static.trace" || fail "the traces of $1 differ"
    else
        fail "$1 does not run: $(tail -n 5 "$work/output")"
    fi
    traces=$((traces + 1))
}

autograder_grades() (
    mkdir "$work/source" "$work/submission" && cd "$work" && python3 -m zipfile -e autograder.zip source &&
        sh source/setup.sh >/dev/null && source/run_autograder && grep -q max_score results/results.json
)

(cd "$release" && sha256sum --quiet --check SHA256SUMS)
mkdir -p "$root$place"
tar -xf "$release"/slotscope-*-linux-*.tar.gz -C "$root$place" --strip-components 1
cp "$3" "$work/client"
cp tests/scenarios/scripts/good/arithmetic.lua tests/scenarios/scripts/good/eval_order.lua scenarios/examples/nodes.txt "$work/"
echo 'say "Größe: 5 €"' | iconv -f UTF-8 -t UTF-16 >"$work/UTF-16.lua"
printf 'name,predictions\nAnna Müller,bca\n' | iconv -f UTF-8 -t WINDOWS-1252 >"$work/class.csv"
chmod -R a+rX "$root"
chmod a+w "$work"

expect '^slotscope [0-9]' --version
expect 'new owner after = ' run 9
expect 'slotscope run my.lua' new my.lua
expect 'failed requests' run my.lua
expect '^failover +4 ' sweep crash --seeds 1..4 --jobs 2
expect 'the cluster is healthy' explain crash --at 2s
expect 'the cluster is healthy' explain nodes.txt
expect 'nine.html' page 9 -o nine.html
grep -q createSlotscope "$work/nine.html" || fail "the page does not contain the player"
printf '9\nUTF-16.lua\n' >"$work/course.txt"
chmod a+r "$work/course.txt"
expect 'site/index.html' site course.txt -o site --answers
grep -q createSlotscope "$work/site/player.js" || fail "the site does not contain the player"
[ -s "$work/site/lesson-09.png" ] || fail "the site does not contain the picture of a guide"
expect '^hello from Lua 5.1' serve -- /client 'SET b hello' "EVAL \"return redis.call('GET', KEYS[1]) .. ' from ' .. _VERSION\" 1 b"
expect 'Größe: 5 €' run UTF-16.lua
expect '^1 student' grade 11 --answers class.csv
grep -q '^Anna Müller' "$work/marks/marks.csv" || fail "a table in Windows-1252 is misread"

expect 'ready to upload' grade --zip 10 -o autograder.zip
autograder_grades || fail "the autograder does not grade"
for notices in "$root$place/NOTICES.txt" "$work/source/NOTICES.txt"; do
    for name in musl Zig libuv Zstandard xxHash utf8proc liblzf cJSON 'Lua 5.1' 'Lua 5.4'; do
        grep -q "$name" "$notices" || fail "${notices#"$root"} does not name $name"
    done
done

traces=0
for file in "$PWD"/scenarios/lessons/*.lua "$PWD"/scenarios/labs/*.lua "$PWD"/scenarios/incidents/*.lua; do
    same_trace "$(basename "$file" .lua)" "$file"
done
for file in arithmetic.lua eval_order.lua; do same_trace $file $file; done
echo "empty root: $traces traces compared with those of $1/slotscope; $failures failures"
[ "$failures" = 0 ]
