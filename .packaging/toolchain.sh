#!/bin/sh
# Removes the objects of a build that moves into or out of a conda environment: they belong to another C library.
#   .packaging/toolchain.sh BUILD
set -eu
# shellcheck source=.packaging/dependencies.sh
. "$(dirname "$0")/dependencies.sh"
out=${1:?}
environment=
if builds_in_conda; then environment=$CONDA_PREFIX; fi
[ "$(cat "$out/conda-prefix" 2>/dev/null)" != "$environment" ] || exit 0
[ ! -d "$out/obj" ] || echo "slotscope: the compiler and libraries have changed, so everything is compiled again" >&2
rm -rf "$out/obj" "$out/libraries" "$out/slotscope-view"
mkdir -p "$out"
echo "$environment" >"$out/conda-prefix"
