#!/bin/sh
# `slotscope serve --view` in a window that nobody sees: real clients are in its trace, Ctrl-C ends it with a record, and that plays again.
#   [PORT=18290] tests/real/gateway/view.sh BUILD
set -u
suite=view
. tests/e2e/wants.sh
port=${PORT:-18290}

echo 'cluster { primaries = 3, replicas = 1, formed = true }' >formed.lua
python3 - "$program" serve formed.lua --view --port "$port" --record run.trace <<'END_OF_PYTHON' &
import os, signal, sys
signal.signal(signal.SIGINT, signal.SIG_DFL) # a shell lets what runs in the background ignore it
os.environ["SDL_VIDEODRIVER"] = "dummy"
os.execv(sys.argv[1], sys.argv[1:])
END_OF_PYTHON
server=$!
trap 'kill "$server" 2>/dev/null; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

for _ in $(seq 50); do redis-cli -p "$port" PING >/dev/null 2>&1 && break; sleep 0.1; done
holds "a client gets no answer" sh -c "redis-cli -c -p "$port" SET foo bar | grep -q OK"
sleep 1.5
kill -INT "$server"
wait "$server"
holds "Ctrl-C does not end it well" test $? = 0
wants 0 run run.trace
holds "the run that was played again is another one" grep -q 'the same run' out
wants 0 render run.trace --at end -o end.png
holds "there is no picture" test -s end.png
wants 2 serve formed.lua --view --port "$port" --record nowhere/run.trace

verdict "a served view"
