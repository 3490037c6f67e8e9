#!/bin/sh
# Takes the place of kill, as `kill [-SIGNAL] PID`: it sends the signal, and reports it to supervisor.py.
for pid; do :; done
if [ "$pid" -le 1 ]; then
    echo "kill: $pid is not a process of the tests" >&2
    exit 1
fi
"$SUITE_KILL" "$@" || exit
[ $# != 2 ] || [ "$1" = -0 ] || echo "signal $1 $2" >"$SUITE_WORK/events"
