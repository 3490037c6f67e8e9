#!/bin/sh
# Takes the place of ps: it first waits until supervisor.py has ended the processes whose nodes have ended.
echo "sync - $$" >"$SUITE_WORK/events"
read -r _ <"$SUITE_WORK/synced"
exec "$SUITE_PS" "$@"
