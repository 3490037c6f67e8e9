#!/bin/sh
# Runs end-to-end suites against the npm package.
#   tests/npm/suites.sh BUILD NPM      both are folders of the build
# The other suites have checks that need images, the window, an autograder, the program as one file, or workers that are processes.
set -eu
folder=$2/e2e
rm -rf "$folder"
mkdir -p "$folder"
ln -s "$PWD/$2/package/bin/slotscope.cjs" "$folder/slotscope"
ln -s "$PWD/$1/e2e-helper" "$PWD/build/web" "$folder/"
failed=
for suite in assignment/class_of_programs.py assignment/exchange.py assignment/stages.py classroom/grade_results.sh \
    classroom/gradebooks.py serve/serve_control.py serve/serve_findings.py \
    cli/help.sh cli/lua_warnings.py cli/passwords.sh cli/table_widths.sh cli/user_text.sh explain/explain.sh \
    sweeps/drill.sh sweeps/drill_verdict.sh sweeps/parts.sh sweeps/shrink.sh; do
    NO_SKIPS='' "tests/e2e/$suite" "$folder" </dev/null || failed="$failed $suite"
done
[ -z "$failed" ] || { echo "these suites fail with the npm package:$failed" >&2 && exit 1; }
