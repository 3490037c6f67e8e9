# The same script, saved the way people do, comes in by every way: sourced by cli.sh, whose words it uses.
# shellcheck shell=sh disable=SC2154,SC2034

group "a script is read the same by every way"
printf 'title "My lesson"\r\nlocal c = cluster { primaries = 3, formed = true }\r\nif #c ~= 3 then say "?" end\r\nexpect(#c == 3)\r\n' >"$work/typed.lua"
iconv -f UTF-8 -t UTF-16 "$work/typed.lua" >"$work/typed-16.lua"
for file in "$work/typed.lua" "$work/typed-16.lua"; do
    wants 0 run "$file"
    prints "My lesson" "$work/out"
    prints "1 of 1 expectations passed" "$work/out"
    "$program" run - <"$file" >"$work/read" 2>&1 || fail "run - refuses $file: $(cat "$work/read")"
    cmp -s "$work/out" "$work/read" || fail "$file is told differently when it comes by standard input"
    if available "$out/slotscope-view" "the picture of $file"; then wants 0 render "$file" --at 0 -o "$work/typed.png" --size 640x360; fi
done
