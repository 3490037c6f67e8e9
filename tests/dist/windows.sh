#!/bin/sh
# `make test-desktop`: the start screen on virtual X11 and Wayland desktops of several sizes and scales. The window must fit the
# screen, have its ID and icon, show the whole picture, and open lesson 13 on a click. Screenshots go to BUILD/desktop.
#   tests/dist/windows.sh BUILD
# shellcheck disable=SC2317 # functions that are called by their name
set -u
suite=windows
pictures=$PWD/$1/desktop
. tests/e2e/wants.sh
mkdir -p "$pictures"
unset WAYLAND_DISPLAY SDL_VIDEODRIVER
export XDG_RUNTIME_DIR="$work" XDG_CONFIG_HOME="$work" XDG_CACHE_HOME="$work"

started=''
start() {
    "$@" >>log 2>&1 &
    started="$! $started"
}
stop_all() {
    for pid in $started; do kill "$pid" 2>/dev/null && wait "$pid"; done
    started=''
}
trap 'stop_all; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

eventually() {
    for _ in $(seq 60); do
        "$@" && return 0
        sleep 0.5
    done
    return 1
}

# open_screen NAME WIDTH HEIGHT DPI
open_screen() {
    name=$1 width=$2 height=$3
    rm -f log number
    start Xvfb -displayfd 3 -noreset -nolisten tcp -screen 0 "${width}x${height}x24" -dpi "$4" 3>number
    eventually test -s number || exit 1
    DISPLAY=:$(cat number) XDG_STATE_HOME=$work/$name
    export DISPLAY XDG_STATE_HOME
}

# The white card "Start with lesson 1" takes about a seventh of the screen's height, unless the picture is cropped or too small.
# Lesson 13 is drawn three such heights below its top; the file `row` gets that place, because weston puts windows anywhere.
shows_card() {
    import -window root "$pictures/$name.png" &&
        convert "$pictures/$name.png" -crop "1x$height+$((width * 7 / 10))+0" -depth 8 gray:- | od -A n -t u1 -v -w1 | awk '
            { run = $1 > 200 ? run + 1 : 0 } run > card { card = run; top = NR - run }
            END { print int(top + 3.1 * card); exit !(card > 0.11 * NR && card < 0.17 * NR) }' >row
}
# opens_lesson COMMAND...: a click on lesson 13; the command prints the window's title
opens_lesson() {
    xdotool mousemove $((width * 58 / 100)) "$(cat row)" sleep 0.5 mousemove_relative 2 0 sleep 0.5 click 1
    eventually prints "Moving one slot" "$@"
}
prints() {
    text=$1
    shift
    "$@" | grep -qF -- "$text"
}
fits_screen() {
    xwininfo -id "$window" | awk -v width="$width" -v height="$height" '
        /Absolute upper-left X/ { x = $NF } /Absolute upper-left Y/ { y = $NF } /Width:/ { w = $NF } /Height:/ { h = $NF }
        END { exit !(x >= 0 && y > 0 && w > 0 && x + w <= width && y + h < height) }'
}

# x11 NAME WIDTH HEIGHT DPI SCALE [XFT_DPI]
x11() {
    open_screen "$@"
    [ $# = 5 ] || echo "Xft.dpi: $6" | xrdb -nocpp -merge
    start openbox
    eventually prints "window id" xprop -root _NET_SUPPORTING_WM_CHECK
    start "$program" view
    holds "$name: the start screen is not shown whole" eventually shows_card
    window=$(xdotool search --onlyvisible --class slotscope)
    holds "$name: the window does not fit" fits_screen
    holds "$name: the scale is not $5" prints "minimum size: $((640 * $5)) by" xprop -id "$window" WM_NORMAL_HINTS
    holds "$name: wrong WM_CLASS" prints '"slotscope", "slotscope"' xprop -id "$window" WM_CLASS
    holds "$name: no icon" prints "= 128" xprop -id "$window" -len 8 32c _NET_WM_ICON
    holds "$name: a click misses" opens_lesson xdotool getwindowname "$window"
    stop_all
}

# wayland NAME SCALE: a desktop of 1440 x 900. The protocol's log shows what the window requests.
wayland() {
    open_screen "$1" $((1440 * $2)) $((900 * $2)) 96
    start weston --backend=x11-backend.so --use-pixman --width=1440 --height=900 --scale="$2" --socket="$1" --idle-time=0
    eventually test -S "$1"
    start env WAYLAND_DISPLAY="$1" WAYLAND_DEBUG=1 "$program" view
    holds "$name: the start screen is not shown whole" eventually shows_card
    holds "$name: the window does not fit" grep -qE 'set_window_geometry\(.*, 1424, (7[0-9][0-9]|8[0-5][0-9])\)' log
    holds "$name: the scale is not $2" grep -qE "create_buffer\(.*, $((1424 * $2)), $((788 * $2))," log
    holds "$name: wrong application ID" grep -qF 'set_app_id("slotscope")' log
    holds "$name: a click misses" opens_lesson grep set_title log
    stop_all
}

x11 x11-1280x720 1280 720 96 1
x11 x11-1440x900 1440 900 96 1
x11 x11-1920x1080 1920 1080 96 1
x11 x11-192-dpi 3840 2160 192 2
x11 x11-xft-192-dpi 3840 2160 96 2 192
wayland wayland-scale-1 1
wayland wayland-scale-2 2

open_screen wayland-unreachable 1280 720 96
start env WAYLAND_DISPLAY=absent "$program" view
holds "$name: the window does not open on X11" eventually shows_card

verdict "windows on X11 and Wayland"
