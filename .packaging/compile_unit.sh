#!/bin/sh
# Compiles several source files as one (.packaging/units.mk). If that fails, they are compiled separately and their objects
# merged. So a conflict between private names costs only time, and a real error is reported for the file that has it.
#   .packaging/compile_unit.sh OBJECT "SOURCE..." "LINKER" COMPILER FLAG...
set -eu
object=$1 sources=$2 linker=$3
shift 3
stem=${object%.o}

# The macros of a file are undefined after it.
# shellcheck disable=SC2086 # several files
awk 'FNR == 1 { printf "%s#include \"%s\"\n", undo, FILENAME; undo = "" }
    /^#define / { sub(/\(.*/, "", $2); undo = undo "#undef " $2 "\n" }' $sources >"$stem.c"
# A local name may hide a private name of another file, which is harmless.
if "$@" -Wno-shadow -c -o "$object" "$stem.c" 2>"$stem.log"; then
    cat "$stem.log" >&2
    exit 0
fi

rm -rf "$stem.parts"
mkdir "$stem.parts"
part=0
for source in $sources; do
    part=$((part + 1))
    "$@" -MT "$object" -c -o "$stem.parts/$part.o" "$source"
    echo "$source:" >>"$stem.parts/$part.d" # make must not stop when the file is deleted
done
cat "$stem.parts"/*.d >"$stem.d"
$linker -r -nostdlib -o "$object" "$stem.parts"/*.o
echo "slotscope: these files were compiled separately, which is slower; $stem.log says why: $sources" >&2
