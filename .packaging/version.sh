#!/bin/sh
# Prints the version of these sources, or their commit.
#   .packaging/version.sh           1.5
#   .packaging/version.sh commit    the first ten digits of the commit; nothing if it is unknown
set -eu
cd "$(dirname "$0")/.."

# `git archive` replaces the placeholder (.gitattributes). In a clone, --git-dir keeps git from searching the folders above,
# which may belong to another repository.
find_commit() {
    # shellcheck disable=SC2016 # no variable
    archived='$Format:%H$'
    case $archived in
    *Format*) git --git-dir=.git rev-parse --quiet --verify HEAD 2>/dev/null || true ;;
    *) echo "$archived" ;;
    esac
}

case ${1:-} in
"") sed -n 's/^#define SLOTSCOPE_VERSION "\(.*\)"$/\1/p' sim/base/version.h ;;
commit) find_commit | cut -c 1-10 ;;
*)
    echo "slotscope: version.sh $1: expected no argument, or commit" >&2
    exit 2
    ;;
esac
