#!/bin/sh
# Installs a real server from conda-forge into a folder. VARIABLE is the one by which make accepts another program.
#   .packaging/servers.sh PACKAGE=VERSION FOLDER VARIABLE
set -eu
command -v micromamba >/dev/null 2>&1 || {
    echo "slotscope: $1 comes from conda-forge; install micromamba, or name your own program with $3=/path/to/${1%=*}" >&2
    exit 2
}
echo "install $1"
micromamba create --quiet --yes --prefix "$2" --channel conda-forge "$1" || {
    echo "slotscope: cannot install $1 from conda-forge; name your own program with $3=/path/to/${1%=*}" >&2
    exit 2
}
