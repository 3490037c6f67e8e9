#!/bin/sh
# .ci/words.py on a small repository: a commit, a branch, shallow clones, and a folder without git.
#   tests/e2e/ci/words.sh BUILD
set -u
suite=words
root=$PWD
. tests/e2e/wants.sh
available git "the counts of words" || verdict "the counts of words"

commit() { git add -A && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm "$1"; }
# prints FOLDER PATTERN
prints() {
    (cd "$1" && GIT_CEILING_DIRECTORIES=$work "$root/.ci/words.py") >"$work/out" 2>&1
    holds "$1: it fails" test $? = 0
    holds "$1: no \"$2\" in: $(cat "$work/out")" grep -q -- "$2" "$work/out"
}

mkdir -p plain origin/docs/howto && cd origin && git init -q && git symbolic-ref HEAD refs/heads/main || exit 1
echo 'one two' >docs/howto/site.md && echo 'one two three' >docs/tutorial.md && commit first
echo 'three four' >>docs/howto/site.md && rm docs/tutorial.md && commit second
cd .. || exit 1
for depth in 1 2; do git clone -q --depth $depth "file://$work/origin" depth$depth; done
git clone -q origin branch
(cd branch && for word in five six; do echo $word >>docs/howto/site.md && commit $word; done && echo new >docs/protocol.md)

prints depth2 '+2  docs/howto/site.md (2 to 4)'
prints depth2 '-3  docs/tutorial.md (3 to 0)'
prints depth2 '-1  in all'
prints branch '+2  docs/howto/site.md (4 to 6)'
prints branch '+1  docs/protocol.md (0 to 1)'
prints depth1 'no earlier commit'
prints plain 'no earlier commit'
verdict "the counts of words"
