#!/bin/sh
# Builds programs of an older commit and prints the folder they are in: a git work tree under build/base, which is kept.
#   .ci/base.sh OUT COMMIT PROGRAM...     OUT: build or build/MODE, as for today's programs
set -eu
out=$1
base=$2
shift 2
refuse() {
    echo "slotscope: $*" >&2
    exit 2
}
[ -n "$base" ] || refuse "BASE is missing: which commit shall today's be compared with? BASE=HEAD~1, for example"
command -v git >/dev/null 2>&1 || refuse "BASE=$base needs git, which is not installed"
why=$(git rev-parse --git-dir 2>&1) || refuse "BASE=$base: there are no older commits here: $why"
commit=$(git rev-parse --verify --quiet --end-of-options "$base^{commit}") ||
    refuse "BASE=$base: there is no such commit; \`git log --oneline\` lists them"
tree=build/base/$(printf %.12s "$commit")
if [ ! -e "$tree/.git" ]; then
    why=$(git worktree add --force --detach "$tree" "$commit" 2>&1) || refuse "BASE=$base: no work tree: $why"
fi
programs=
for program; do programs="$programs $out/$program"; done
mode=${out#build}
mode=${mode#/}
# What was said to the make that called us (BASE itself, a job server) is not meant for the older Makefile.
# shellcheck disable=SC2086
env -u MAKEFLAGS -u MFLAGS -u MAKEOVERRIDES -u MAKELEVEL -u BASE \
    make -C "$tree" --no-print-directory -j"$(.packaging/cores.sh)" MODE="${mode:-release}" CC="${CC:-gcc}" $programs >build/base/log 2>&1 ||
    refuse "BASE=$base: its programs cannot be built: $(grep -m 1 -i error build/base/log || tail -n 1 build/base/log) (build/base/log)"
echo "$tree/$out"
