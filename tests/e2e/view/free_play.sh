#!/bin/sh
# Free play in the real window on a virtual X11 screen, by mouse alone. The window prints each action as a line of Lua with its
# virtual time. The places are those of a window of 1280 x 720.
# shellcheck disable=SC2317 # functions that are called by their name
set -u
suite=free_play
. tests/e2e/wants.sh
for tool in Xvfb xdotool setxkbmap; do
    available $tool "free play in the real window" || verdict "free play"
done
unset WAYLAND_DISPLAY SDL_VIDEODRIVER
export XDG_STATE_HOME="$work"
# By default, SDL discards a click that it reads within 10 ms of a focus event. A slow window reads the first click together with that event.
export SDL_MOUSE_FOCUS_CLICKTHROUGH=1

screen='' viewer=''
trap 'kill $viewer $screen 2>/dev/null; wait; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

eventually() {
    for _ in $(seq 300); do
        "$@" && return 0
        sleep 0.2
    done
    return 1
}
open_window() {
    "$program" view free-play --size 1280x720 >log 2>&1 &
    viewer=$!
    window=$(timeout 60 xdotool search --sync --onlyvisible --class slotscope | head -n 1)
    xdotool windowmove --sync "$window" 0 0 windowfocus --sync "$window"
}
click() { xdotool mousemove "$1" "$2" click 1 sleep 0.3; }
drag() {
    xdotool mousemove "$1" "$2" mousedown 1 sleep 0.1 mousemove $((($1 + $3) / 2)) $((($2 + $4) / 2)) sleep 0.1 \
        mousemove "$3" "$4" sleep 0.1 mouseup 1 sleep 0.3
}
prints() {
    holds "$1 does not print $2: $(tail -n 3 log)" eventually grep -qE -- "$2" log
    [ "$failures" = 0 ] || verdict "free play"
}
time_of() { grep -E -- "$1" log | tail -n 1 | cut -d ' ' -f 1; }
is_true() { awk "BEGIN { exit !($1) }"; }
# Each frame is a write to the X server, and Linux counts the writes of a process.
draws() {
    writes=$(grep syscw "/proc/$viewer/io")
    sleep 0.5
    [ "$writes" != "$(grep syscw "/proc/$viewer/io")" ]
}
draws_nothing() { ! draws && ! draws; }
has_ended() { ! kill -0 "$viewer" 2>/dev/null; }

Xvfb -displayfd 3 -noreset -nolisten tcp -screen 0 1400x900x24 3>number 2>/dev/null &
screen=$!
eventually test -s number || exit 1
DISPLAY=:$(cat number)
export DISPLAY
open_window
xdotool key m # without motion, each node is in its place at once

# The setup: Valkey with a node timeout of 15 s. Then the speed 1/100, so that the picture waits for the next action.
click 250 27 && click 588 281 && click 472 331 && click 905 431
began=$(date +%s)
click 120 696 && click 140 362

click 242 432 && click 350 413
prints "Crash" 'n4:kill'
click 242 432 && click 350 449
prints "Restart" 'n4:restart'

drag 840 200 840 500
prints "A drawn cut" 'isolate \{ c.n3, c.n6 \}'
click 1208 307
prints "Heal" ':heal\(\)'
holds "the speed 1/100 has no effect" is_true "$(time_of heal) - $(time_of kill) <= ($(date +%s) - $began + 1) / 100"

# One node's view has that node's table beside it, and a click on Details closes the panel again.
click 640 268 && click 750 501
xdotool key k
prints "The selection of a node's view" 'n2:kill'
xdotool key Escape sleep 0.3 key Escape sleep 0.3
click 792 26
prints "Undo" 'undone'

# An action in the past replaces the later ones.
drag 900 693 300 693
click 1036 432 && click 900 413
prints "An action in the past" 'rewound'
prints "An action in the past" 'n6:kill'
holds "the action is not in the past" is_true "$(time_of n6:kill) <= $(time_of n4:kill)"

click 120 696 && click 140 326
click 684 26
prints "Add a node" 'add_node.*node_timeout = "15s"'
drag 100 164 1086 290
prints "Dragged slots" '(reshard|move).*n7'

# Only the setup of five shards has a node n10, which is the last host before the client.
click 250 27 && click 430 82 && click 905 431
xdotool key shift+Tab sleep 0.3 key shift+Tab sleep 0.3 key k
prints "A setup of five shards" 'n10:kill'
# SDL reports Super as it does Cmd on a Mac.
xdotool key super+z
has_undone() { tail -n 1 log | grep -q undone; }
holds "Cmd+Z does not undo" eventually has_undone
xdotool key ctrl+q
holds "Ctrl+Q does not quit" eventually has_ended

# On a Russian keyboard, the keys in the places of K and Q (codes 45 and 24) type Cyrillic letters.
setxkbmap -layout ru
rm -rf "$work/slotscope"
open_window
if [ -r "/proc/$viewer/io" ]; then
    holds "a playing window does not draw" eventually draws
    xdotool key space
    holds "a paused window draws" eventually draws_nothing
    xdotool key space
    holds "a window does not draw after a pause" eventually draws
    xdotool windowunmap --sync "$window"
    holds "a hidden window draws" eventually draws_nothing
    xdotool windowmap --sync "$window" windowfocus --sync "$window"
    holds "a window that is shown again does not draw" eventually draws
fi
xdotool key Tab sleep 0.3 key 45
prints "K on a Russian keyboard" 'n1:kill'
xdotool key 37+24
holds "Ctrl+Q does not quit on a Russian keyboard" eventually has_ended

verdict "free play"
