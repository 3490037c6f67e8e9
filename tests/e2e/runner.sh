#!/bin/sh
# tests/run.py with suites that pass, fail, skip and hang.
#   tests/e2e/runner.sh
set -u
suite=runner
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. tests/e2e/count.sh
unset NO_SKIPS TEST_TIMEOUT

cat >"$work/tests" <<'END'
#!/bin/sh
suite=$1
. tests/e2e/count.sh
case $1 in
passes) available sh "a shell" || fail "no shell" ;;
fails) fail "the reason" ;;
skips) if available "$0.absent" "a film"; then fail "the check has run"; fi ;;
unittest) python3 -c 'import unittest
class Case(unittest.TestCase):
    def test(self): self.skipTest("no library")
unittest.main()' ;;
hangs) trap 'exit 0' TERM; sleep 1000 ;;
esac
verdict "the runner"
END
chmod +x "$work/tests"

# ends STATUS PATTERN SUITE [VARIABLE=VALUE]
ends() {
    checks=$((checks + 1))
    env ${4:+"$4"} tests/run.py "$work" "$3" >"$work/out" 2>&1
    if [ $? != "$1" ] || ! grep -q "$2" "$work/out"; then fail "$*: $(cat "$work/out")"; fi
}
ends 0 '^1 of 1 .* Skipped checks: 0' passes NO_SKIPS=1
ends 1 'fails: the reason' fails
ends 0 '^skipped .* skips' skips
ends 0 '^0 of 1 .* Skipped checks: 1' skips
ends 1 'skips: a film: .*absent is missing' skips NO_SKIPS=1
ends 1 'Skipped checks: 1' unittest NO_SKIPS=1
ends 1 'hangs did not end within 1 s' hangs TEST_TIMEOUT=1
ends 1 'TEST_TIMEOUT=soon is invalid' passes TEST_TIMEOUT=soon
verdict "the test runner"
