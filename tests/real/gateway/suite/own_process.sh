#!/bin/sh
# Takes the place of kill and ps, and fails for a process outside the folder of the tests. Their runner also signals servers that have
# exited long ago, whose PIDs other programs can have by then.
for word; do case $word in [0-9]*) pid=$word ;; esac; done
case $(readlink "/proc/$pid/cwd")/ in
"$SUITE_WORK"/*) PATH=${PATH#*:} exec env "${0##*/}" "$@" ;;
*) exit 1 ;;
esac
