#!/bin/sh
# Stands in for redis-cli and sleep (run_failing in operator_shell.py). Call number FAILING_CALL and its repetitions are sent as
# a user without permissions. An earlier call is executed once, and replayed afterwards. `failed` lists the calls from the failure on.
calls=${0%/*}
# The probe of a node that should be down has no environment, and its failure is no error.
[ -n "${FAILING_CALL-}" ] || exec "$calls/real-cli" "$@"
read -r count <"$calls/count"
count=$((count + 1))
if [ "${0##*/}" = sleep ]; then
    # Pauses between replayed calls are skipped. The 2 s of ping_node are the time that its probe has for a reply.
    if [ "$count" = "$FAILING_CALL" ] || [ "$1" = 2 ]; then exec "$calls/real-sleep" "$@"; fi
    exit 0
fi
echo "$count" >"$calls/count"
if [ "$count" -ge "$FAILING_CALL" ]; then
    call=$(printf %s "$*" | tr '\n' ' ')
    printf '%s\n' "$call" >>"$calls/failed"
    read -r failed <"$calls/failed"
    [ "$failed" != "$call" ] || set -- --user denied --pass none --no-auth-warning "$@"
    exec "$calls/real-cli" "$@"
fi
if [ ! -e "$calls/$count.status" ]; then
    "$calls/real-cli" "$@" >"$calls/$count.reply"
    echo $? >"$calls/$count.status"
fi
cat "$calls/$count.reply"
read -r status <"$calls/$count.status"
exit "$status"
