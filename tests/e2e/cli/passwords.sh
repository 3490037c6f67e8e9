#!/bin/sh
# A password reaches no message or report, a trace that contains one is private, and no page gets it unasked.
#   tests/e2e/cli/passwords.sh BUILD      PORT=N uses the ports from N on, instead of free ones
set -u
suite=passwords
. tests/e2e/wants.sh
umask 022
secret=Zq7marker
port=${PORT:-0}
control_port=$((port > 0 ? port + 50 : 0))

# hides STATUS ARGUMENTS...
hides() {
    : >report.json
    : >report.xml
    wants "$@"
    if leak=$(grep -i "$secret" out err report.json report.xml); then fail "slotscope $*: $leak"; fi
}
# serves STATUS ARGUMENTS...
serves() {
    expected=$1
    shift
    hides "$expected" serve --port "$port" --control-port "$control_port" --json report.json --junit report.xml "$@"
}
# warned COUNT WHAT
warned() { holds "$2: not $1 warnings" test "$(grep -c 'contains credentials' err)" = "$1"; }
# refuses_page WHAT ARGUMENTS...
refuses_page() {
    what=$1
    shift
    rm -f run.html
    hides 2 page "$@" --player ./ -o run.html
    holds "$what: the option is not named" grep -q -e --allow-secrets err
    holds "$what: the page is written" test ! -e run.html
    hides 0 page "$@" --player ./ -o run.html --allow-secrets
}
# records COUNT ARGUMENTS...: `serve --record` prints so many warnings; with one, the trace is private and `page` refuses it
records() {
    count=$1
    shift
    rm -f run.trace
    serves 0 --record run.trace "$@"
    warned "$count" "serve $* ${REQUEST:-}"
    holds "serve $* ${REQUEST:-}: wrong permissions" test "$(find run.trace -perm 600 | wc -l)" -eq "$count"
    if [ "$count" = 0 ]; then hides 0 page run.trace --player ./ -o run.html; else refuses_page "page of $* ${REQUEST:-}" run.trace; fi
    hides 0 run run.trace
}

cat >protected.lua <<'END'
local password = setting("requirepass", "")
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "1s",
  requirepass = password, masterauth = password, conf = setting("conf", "") }
if password ~= "" then c.n1:call("AUTH " .. password) end
if setting("fails", false) then
  wait "1s"
  expect(false, "it passes")
end
END

# --- the command of serve ---
serves 0 --chaos -- env "REDIS_PASSWORD=a $secret" true "--password=$secret" -a "$secret" --pass "a $secret" \
    "redis://user:$secret@127.0.0.1" --requirepass "$secret" --verbose
for file in err report.json report.xml; do holds "$file lacks the command" grep -q 'redacted.* --verbose' "$file"; done
serves 3 --chaos -- sh -c "REDISCLI_AUTH=$secret true -a 'a $secret' --password=\"a $secret\" redis://:$secret@127.0.0.1; exit 3"
serves 0 -- sh -c "echo -a $secret >received"
holds "the command does not get its password" grep -q "$secret" received
serves 127 -- "REDIS_PASSWORD=$secret" true
serves 127 -- "missing -a $secret"
serves 0 protected.lua "--set=requirepass=$secret" -- true
serves 2 protected.lua --set "conf=user app on <$secret" -- true

# --- traces and pages ---
cat >send.py <<'END'
"""Sends REQUEST to the first node in two parts."""
import os, socket, time
host, port = os.environ["SLOTSCOPE_NODES"].split(",")[0].split(":")
words = os.environ["REQUEST"].encode().split(b" ")
request = b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
with socket.create_connection((host, int(port)), 30) as server:
    server.sendall(request[:10])
    time.sleep(0.05)
    server.sendall(request[10:])
    server.recv(1000)
END
export REQUEST
for REQUEST in "auth $secret" "HELLO 3 AUTH app $secret" "MIGRATE 127.0.0.1 1 b 0 1 AUTH $secret" "ACL SETUSER app >$secret" \
    "ACL SETUSER app <$secret" "CONFIG SET maxmemory 0 masterauth $secret"; do
    records 1 -- python3 send.py
done
for REQUEST in "SET AUTH requirepass" "HELLO 3" "ACL SETUSER app on nopass" "CONFIG SET requirepass " "AUHT $secret"; do
    records 0 -- python3 send.py
done
unset REQUEST
records 0 protected.lua -- true
for setting in "requirepass=$secret" "conf=masterauth $secret" "conf=user app on ~* >$secret"; do
    records 1 protected.lua --set "$setting" -- true
    refuses_page "page with $setting" protected.lua --set "$setting"
done
hides 0 page protected.lua --player ./ -o run.html
holds "a page without a password has a warning" test ! -s err

# --- commands that repeat a run ---
set -- protected.lua --set "requirepass=$secret" --set fails=true
hides 1 run "$@"
hides 0 explain "$@" --json report.json
hides 1 sweep "$@" --seeds 1..2
hides 0 fork "$@" --at 0.5 --reseed 2
hides 0 odds "$@" --when 'lost > 0' --runs 10
hides 0 shrink "$@" --runs 5
hides 1 drill protected.lua --set "requirepass=$secret" --seeds 1 --json report.json --junit report.xml

# --- errors ---
for command in run explain sweep drill fork odds exam grade shrink merge serve view render plot page site twin check list help; do
    for argument in "--password=$secret" "-a$secret" "redis://user:$secret@127.0.0.1" "requirepass=$secret"; do
        hides 2 "$command" "$argument"
    done
done
for line in "requirepass $secret" "masterauth \"$secret" "  REQUIREPASS 1$secret" "requirepass a$secret\$"; do
    printf '# Redis\n%s\n' "$line" | tee redis.conf >conf.lua
    for command in run shrink; do
        hides 2 "$command" redis.conf
        hides 2 "$command" conf.lua
    done
    hides 1 sweep conf.lua --seeds 1
    hides 2 render redis.conf -o run.png
    serves 2 redis.conf -- true
done

verdict "messages, reports and traces"
