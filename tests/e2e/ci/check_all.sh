#!/bin/sh
# .ci/check-all.sh in a small repository, whose Makefile logs each part and fails where a file tells it to.
#   tests/e2e/ci/check_all.sh BUILD
set -u
suite=check_all
root=$PWD
. tests/e2e/wants.sh
{ available git "check-all" && available flock "check-all"; } || verdict "check-all"
unset COMMIT

mkdir -p project/.ci && cd project && cp "$root/.ci/check-all.sh" .ci || exit 1
cat >Makefile <<END
format-check lint test test-web test-browsers test-npm test-wine fidelity broken-clusters test-compilers asan:
	@echo "\$@:\$\$(cat version)\$(ONLY)" >>"$work/calls"
	@[ ! -e "$work/\$@.hook" ] || sh "$work/\$@.hook"
END
echo build >.gitignore
git init --quiet
commit() { echo "$1" >version && git add . && git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false commit --quiet -m "$1"; }

# runs STATUS CALLS [PART...]
runs() {
    wanted=$1 calls=$2
    shift 2
    : >../calls
    .ci/check-all.sh "$@" >../out 2>&1
    status=$?
    holds "check-all $*: status $status, not $wanted: $(cat ../out)" test "$status" = "$wanted"
    holds "check-all $* ran \"$(xargs <../calls)\", not \"$calls\"" test "$(xargs <../calls)" = "$calls"
}

commit 1
echo uncommitted >version
echo 'exit 1' >../fidelity.hook
# An edit and a second call during the run do not disturb it.
echo "cd '$PWD' && echo edited >version && ! .ci/check-all.sh" >../lint.hook
runs 1 'format-check:1 lint:1 test:1 test:1 test-web:1 test-browsers:1 test-npm:1 test-wine:1 fidelity:1 broken-clusters:1 test-compilers:1 asan:1'
holds "a second call is not refused" grep -q 'another check-all is running' ../out
holds "the failed part is not named" grep -q 'failed: fidelity$' ../out
runs 1 'fidelity:1'

# Other sources repeat everything, beginning with the part that failed.
rm ../fidelity.hook ../lint.hook
commit 2
export ONLY=selection
runs 0 'fidelity:2 asan:2' asan fidelity
holds "two parts count as a complete pass" grep -q 'still open: lint hot' ../out
runs 0 'format-check:2 lint:2 test:2 test:2 test-web:2 test-browsers:2 test-npm:2 test-wine:2 broken-clusters:2 test-compilers:2'
runs 0 ''
holds "the complete pass is not reported" grep -q 'passed all parts' ../out

export COMMIT=HEAD~1
runs 0 'fidelity:1'
runs 2 '' no-such-part
COMMIT=no-such-commit
runs 2 ''
verdict "check-all"
