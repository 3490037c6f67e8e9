#!/bin/sh
# Takes the place of the server program: a process that only waits, while supervisor.py runs its virtual node. $1 is its configuration.
trap 'echo "term - $$" >"$SUITE_WORK/events"' TERM
echo "start $1 $$" >"$SUITE_WORK/events"
while :; do read -r _ <>"$SUITE_WORK/idle"; done
