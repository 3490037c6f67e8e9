#!/bin/sh
# tests/run.py with suites that pass, fail, skip, hang and wait for a core.
#   tests/e2e/ci/runner.sh
set -u
suite=runner
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/e2e/count.sh
unset NO_SKIPS TEST_TIMEOUT GITHUB_ACTIONS

cat >"$work/tests" <<'END'
#!/bin/sh
suite=$1
. tests/e2e/count.sh
echo "$1" >>"$0.calls"
case $1 in
passes) available sh "a shell" || fail "no shell" ;;
fails) fail "the reason" ;;
skips) if available "$0.absent" "a film"; then fail "the check has run"; fi ;;
unittest) python3 -c 'import unittest
class Case(unittest.TestCase):
    def test(self): self.skipTest("no library")
unittest.main()' ;;
hangs) trap 'exit 0' TERM; sleep 1000 ;;
spins) sh -c 'while :; do :; done' ;;
polls) while :; do sleep 0.05; done ;;
computes) perl -e '1 while (times)[0] + (times)[1] < 0.4' ;;
esac
verdict "the runner"
END
chmod +x "$work/tests"

# ends STATUS PATTERN ARGUMENTS [VARIABLE=VALUE]
ends() {
    checks=$((checks + 1))
    # shellcheck disable=SC2086 # several arguments
    env ${4:+"$4"} ${pinned:-} tests/run.py "$work" $3 >"$work/out" 2>&1
    if [ $? != "$1" ] || ! grep -q -- "$2" "$work/out"; then fail "$*: $(cat "$work/out")"; fi
}
ends 0 '^1 of 1 .* Skipped checks: 0' passes NO_SKIPS=1
ends 1 'fails: the reason' fails
ends 0 '^skipped .* skips' skips
ends 0 '^0 of 1 .* Skipped checks: 1' skips
ends 1 'skips: a film: .*absent is missing' skips NO_SKIPS=1
ends 1 'Skipped checks: 1' unittest NO_SKIPS=1
ends 1 'TEST_TIMEOUT=soon is invalid' passes TEST_TIMEOUT=soon
for kind in hangs spins polls; do ends 1 "$kind did not end within 1 s" $kind TEST_TIMEOUT=1; done

ends 0 '^Warning: .* budget of 0.2 s' 'computes --budget 0.2'
ends 0 '^1 of 1' 'passes --budget 100'
! grep -q budget "$work/out" || fail "tests within their budget get a warning"
ends 0 '^[1-9][0-9]* long test programs were left out; .make test-long' 'passes --tier quick'

# A second call repeats what has failed or skipped a check, and nothing else.
ends 1 'ONLY=fails$' "passes fails skips --resume $work/passed"
rm "$work/tests.calls"
ends 1 '^1 of 3 jobs have passed before' "passes fails skips --resume $work/passed"
[ "$(sort "$work/tests.calls" | xargs)" = "fails skips" ] || fail "the second call has run: $(xargs <"$work/tests.calls")"

# Beside five busy loops on its core, a job of 0.4 CPU seconds takes longer than the limit, and still passes.
if available taskset "a busy machine"; then
    pinned="taskset -c $(taskset -cp $$ | sed 's/.*[ ,-]//')" loops=
    for _ in 1 2 3 4 5; do
        $pinned setsid timeout 60 sh -c 'while :; do :; done' &
        loops="$loops $!"
    done
    ends 0 '^1 of 1' computes TEST_TIMEOUT=1
    # shellcheck disable=SC2086 # several processes
    kill $loops
fi
verdict "the test runner"
