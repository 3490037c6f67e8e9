#!/bin/sh
# `slotscope explain` on server logs as operators collect them: a fault ends only by a later line of the same server.
#   tests/e2e/explain/explain_logs.sh BUILD
set -u
suite=explain_logs
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

id() { printf "%040d" 0 | tr 0 "$1"; }
cat >nodes.txt <<END
$(id a) 10.1.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
$(id b) 10.1.0.2:6379@16379 master - 0 1700000100000 2 connected 5461-10922
$(id c) 10.1.0.3:6379@16379 master - 0 1700000100000 3 connected 10923-16383
END
# at PID HOUR MESSAGE [ROLE]
at() { echo "$1:${4-M} 05 Jan 2026 $2:00:00.300 $3"; }
fails() { at "$1" "$2" '# Background saving error'; }
saves() { at "$1" "$2" '* Background saving terminated with success'; }
exits() { at "$1" "$2" '# Redis is now ready to exit, bye bye...'; }
ready() { at "$1" "$2" '* Ready to accept connections tcp'; }
# starts PID HOUR PORT
starts() { at "$1" "$2" "* Running mode=cluster, port=$3."; ready "$1" "$2"; }
# log SUMMARY TEXT...
log() {
    result=$1
    shift
    printf '%s\n' "$@" >redis.log
    diagnoses "$result" nodes.txt redis.log
}
open='unknown disk-full'

# Joined logs.
log healthy "$(fails 101 10; saves 101 11)"
says 'ended at line 2 of redis.log'
log "$open" "$(fails 101 10; saves 202 09)"
log "$open" "$(fails 101 10; saves 202 11)"
log "$open" "$(fails 101 10; saves 102 11)"
log "$open" "$(fails 101 10; saves 101 09)"
log healthy "$(saves 101 11; fails 101 10)"
log "$open" "$(fails 101 09; saves 101 10; fails 101 11)"
log "$open" 'Background saving error' 'Background saving terminated with success'
# Two containers, or two cloned machines, have the same process ID.
log "$open" "$(ready 1 08; fails 1 10; ready 1 09; saves 1 11)"
log "$open" "$(saves 1 11; fails 1 10)"
log "$open" "$(ready 500 08; fails 500 10; saves 500 09; ready 600 07)" '==> more <==' "$(saves 500 11)"
log "$open" "$(starts 1 08 7000; fails 1 09; starts 1 10 7001; saves 1 11)"
log "$open" "$(saves 500 11; ready 500 09; ready 500 10; ready 500 08; fails 500 10)"

# Rotated files, in any order.
mkdir one two
for pid in 1 101; do
    fails $pid 10 | tee one/redis.log.2 >a.log
    at $pid 11 '* 1 changes in 3600 seconds. Saving...' >one/redis.log.1
    saves $pid 12 | tee one/redis.log two/redis.log >b.log
    diagnoses healthy nodes.txt one/redis.log one/redis.log.1 one/redis.log.2
    says 'ended at line 1 of one/redis.log\.'
    diagnoses healthy one/redis.log.2 nodes.txt one/redis.log
    log healthy "$(tail one/*)"
    log healthy "$(grep -n saving one/*)"
    diagnoses "$open" nodes.txt one/redis.log.2 two/redis.log
    log "$open" "$(grep saving one/redis.log.2 two/redis.log)"
    if [ $pid = 1 ]; then diagnoses "$open" nodes.txt a.log b.log; else diagnoses healthy nodes.txt a.log b.log; fi
done

# A restart changes the process ID.
log healthy "$(exits 101 10; ready 202 11)"
log healthy "$(fails 101 09; exits 101 10; ready 202 11; saves 202 12)"
log healthy "$(starts 101 08 7000; fails 101 09; starts 202 10 7000; saves 202 11)"
log "$open" "$(fails 101 09; starts 202 10 7000; saves 202 11)"
log 'unknown reported-error' "$(starts 101 08 7000; exits 101 09; starts 202 10 7001)"
log 'unknown reported-error' "$(exits 101 09; exits 303 10; ready 202 11)"
log healthy "$(starts 101 08 7000; starts 303 08 7001; exits 101 09; exits 303 09; starts 404 10 7001; starts 202 10 7000)"
loads() { at "$1" "$2" "* Node configuration loaded, I'm $(id "$3")"; starts "$1" "$2" 6379; }
log 'unknown reported-error' "$(loads 101 08 a; exits 101 09; loads 202 10 b)"

# A child logs under its own process ID.
child=$(at 150 10 '# Write error saving DB on disk: No space left on device' C)
log healthy "$(at 101 10 '* Background saving started by pid 150')" "$child" "$(saves 101 11)"
log healthy "$child" "$(fails 101 10; saves 101 11)"
log healthy "$(at 150 10 '# Error moving temp DB file temp-150.rdb on the final destination' C; fails 101 10; saves 101 11)"
log "$open" "$(at 101 10 '* Background saving started by pid 1500')" "$child" "$(saves 101 11)"
log "$open" "$(fails 101 10; at 250 11 '* DB saved on disk' C)"

# Journals, and other formats of lines and times. Each has PID and HOUR.
while read -r form; do
    line() { echo "$form" | sed "s/PID/$1/g; s/HOUR/$2/g; s/MESSAGE/Cluster state changed: $3/"; }
    log healthy "$(line 101 10 fail; line 202 11 ok; line 101 12 ok)"
    log 'unknown reported-error' "$(line 101 10 fail; line 202 11 ok)"
    log 'unknown reported-error' "$(line 101 10 fail; line 101 09 ok)"
done <<'END'
Jan 05 HOUR:00:00 host redis-server[PID]: PID:M 05 Jan 2026 HOUR:00:00.300 # MESSAGE
2026-01-05THOUR:00:00+0100 host redis-server[PID]: PID:M 05 Jan 2026 HOUR:00:00.300 # MESSAGE
Jan  5 HOUR:00:00 host redis[PID]: MESSAGE
2026-01-05THOUR:00:00.1+01:00 host valkey[PID]: MESSAGE
cache-PID | 1:M 05 Jan 2026 HOUR:00:00.300 # MESSAGE
PID:M 05 Jan HOUR:00:00.300 # MESSAGE
PID:M 2026-01-05THOUR:00:00.300+01:00 # MESSAGE
PID:M 17676HOUR200123 # MESSAGE
pid=PID role=primary timestamp="05 Jan 2026 HOUR:00:00.300" level=warning message="MESSAGE"
{"pid":PID,"role":"primary","timestamp":"2026-01-05THOUR:00:00.300+01:00","level":"warning","message":"MESSAGE"}
END
log "$open" '1:M 01 Jan 00:00:01.000 # Background saving error' '1:M 31 Dec 23:00:00.000 * DB saved on disk'
log healthy '1:M 31 Dec 2025 23:00:00.000 # Background saving error' '1:M 01 Jan 2026 00:00:01.000 * DB saved on disk'

# Gossip in a debug log is not a node line.
for prefix in '' '20:M ' ' 10:00:01.100200 :178] 20:M ' '20:M 05 Jan 2026 10:00:00.300 . '; do
    log healthy "$(ready 20 09)" "${prefix}GOSSIP $(id b) 10.1.0.2:6379@16379 master" "${prefix}GOSSIP $(id c) 10.1.0.3:6379@16379 master,fail?"
done

# A warning of any version is no fault if the server starts in spite of it.
log healthy "$(at 71 10 "# WARNING: the cluster bus port is not authenticated: 'tls-cluster' is disabled" C)"
log healthy "$(at 71 10 '# WARNING: a setting of the future is off' C; ready 73 10)"
log 'unknown reported-error' "$(ready 73 10; at 73 11 '# WARNING: a setting of the future is off')"
log 'unknown reported-error' "$(at 71 10 '# Warning: Could not create server TCP listening socket *:7000'; ready 73 11)"
log 'unknown reported-error' "$(at 71 10 '# cluster-bus-port-protected-mode is enabled but tls-cluster is disabled' C)"

verdict "explain"
