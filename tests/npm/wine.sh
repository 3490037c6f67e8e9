#!/bin/sh
# Runs a command with a Wine prefix that presents itself as Windows 10, and then ends the processes of that prefix.
#   tests/npm/wine.sh COMMAND...
set -eu
export WINEPREFIX="$PWD/build/wine" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=;winemenubuilder.exe=d' LANG=C.UTF-8
trap 'wineserver -k || true' EXIT
wine wineboot --init >/dev/null 2>&1
wine winecfg -v win10
"$@"
