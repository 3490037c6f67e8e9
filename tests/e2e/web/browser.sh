#!/bin/sh
# Pages in a real browser, as users make them:
#   tests/e2e/web/browser.sh BUILD [FOLDER]      FOLDER gets pictures
set -eu
out=$(realpath "$1")
pictures=${2:-}
[ -z "$pictures" ] || pictures=$(mkdir -p "$pictures" && realpath "$pictures")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$out/slotscope" page 9 -o "$work/lesson.html" >/dev/null
# What a scenario says is text, wherever it stands.
cat >"$work/hostile.lua" <<'END'
title '</title></script><img src=x onerror="document.body.dataset.broken=1">'
say '</script><img src=x onerror="document.body.dataset.broken=1">'
local c = cluster { primaries = 3, formed = true }
wait "5s"
END
"$out/slotscope" page "$work/hostile.lua" -o "$work/hostile.html" >/dev/null
"$out/slotscope" run 9 --quiet --until 20s --trace "$work/nine.trace" >/dev/null
"$out/slotscope" page "$work/nine.trace" -o "$work/trace.html" >/dev/null
cd "$out/web/player"
node browser.mjs "$work" $pictures
