#!/bin/sh
# Another name of unit_suite.sh.
exec "$(dirname "$0")/unit_suite.sh" "$@"
