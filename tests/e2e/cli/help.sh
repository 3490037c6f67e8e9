#!/bin/sh
# Every command's help has an example that works, the reference and the man pages match the help,
# and `list` shows names that work.
#   tests/e2e/cli/help.sh BUILD
set -u
suite=help
root=$PWD
. tests/e2e/wants.sh

wants 0 --help
sed -n 's/^  slotscope \([a-z][a-z]*\) .*  .*/\1/p' out | grep -vx help >commands
holds "the help does not begin with view, run and new" test "$(head -n 3 commands | xargs)" = "view run new"
holds "the help lacks a command" test "$(wc -l <commands)" = "$(grep -c '^COMMAND' "$root/viz/os/commands.def")"
while read -r command; do
    wants 0 "$command" --help
    sed -n '/^Example:$/,$s/^  slotscope //p' out >examples
    holds "the help of $command has no example" grep -q "^$command\\b" examples
    # The options are parsed before any work begins. The extra one is the last, so it must be the
    # one that is refused.
    while read -r example; do
        eval "wants 2 ${example%% -- *} --no-such-option"
        holds "slotscope $example: $(cat err)" grep -q '"--no-such-option" is unknown' err
    done <examples
done <commands

# A file or a name in place of a command gets the command to type.
# advises ADVICE ARGUMENTS...
advises() {
    advice=$1
    shift
    wants 2 "$@"
    holds "slotscope $*: $(cat err)" grep -qF "$advice" err
}
echo 'wait "1s"' >my.lua
wants 0 run my.lua --trace my.trace
cp "$root/scenarios/examples/nodes.txt" .
for name in my.lua my.trace 9 crash free-play; do advises "slotscope view $name" "$name"; done
advises "slotscope explain nodes.txt" nodes.txt
advises "slotscope new other.lua" other.lua
advises "did you mean view?" veiw
for name in my.lua 9; do advises "slotscope run $name" check "$name"; done

if available "$program-view" "the generated reference"; then
    (cd "$root" && .ci/cli_docs.py "$1" --check) >stale 2>&1
    holds "$(cat stale)" test ! -s stale
fi
(cd "$root" && .ci/reference_docs.py "$1" --check) >stale 2>&1
status=$?
holds "$(cat stale)" test "$status" = 0
(cd "$root" && .ci/lua_docs.py --check) >stale 2>&1
holds "$(cat stale)" test ! -s stale
if available groff "the syntax of the man pages"; then
    groff -man -Tutf8 -ww -z "$root"/docs/man/*.1 >warnings 2>&1
    holds "groff: $(cat warnings)" test ! -s warnings
fi

for word in help --help -h; do
    wants 0 help "$word"
    holds "help $word does not describe help" grep -q 'slotscope help COMMAND' out
done

mkdir scenarios
echo 'title "My own"' >"scenarios/my own.lua"
wants 0 list
cp out listed
holds "list does not begin with the lessons" test "$(head -n 1 listed)" = lessons:
holds "list is wider than a terminal" test "$(wc -L <listed)" -le 80
holds "list lacks a scenario of this folder" grep -q '^  my-own  *My own$' listed
sed -n 's/^  //p' listed >rows
while read -r name title; do
    folder=lessons
    case $title in "Lab: "*) folder=labs title=${title#Lab: } ;; esac
    case $title in
    *".lua)")
        file=${title##*  (} title=${title%  (*}
        holds "$name has another file" grep -qF "title \"$title\"" "$root/scenarios/$folder/${file%)}"
        ;;
    esac
    wants 0 run "$name" --until 0s --story
    holds "$name is not \"$title\"" grep -qxF "$title" out
done <rows

verdict "help and list"
