#!/bin/sh
# Writes the notices of what a static program contains beyond docs/notices/program.txt. The texts come from the sources
# that are compiled. An unchanged file keeps its time.
#   .packaging/static_notices.sh ZIG FILE
set -eu
file=$2
zig_library=$($1 env | sed -n 's/.*lib_dir[" :=]*"\(.*\)".*/\1/p')
uv=build/source/uv

heading() {
    printf '\n%s\n%s\n\n' "$1" "$(echo "$1" | sed 's/./-/g')"
}

first_comment() {
    sed '/\*\//q' "$1" | sed -E 's#^(/\*-?| \*/?) ?##'
}

{
    heading "musl, the C library"
    cat "$zig_library/libc/musl/COPYRIGHT"
    heading "The runtime functions of the Zig compiler"
    echo "Copyright (c) Zig contributors. They are under the MIT License, whose text is given above."
    for part in include/uv/tree.h src/inet.c src/idna.c src/queue.h src/heap-inl.h; do
        heading "libuv: $part"
        first_comment "$uv/$part"
    done
} >"$file.new"
if cmp -s "$file.new" "$file"; then rm "$file.new"; else mv "$file.new" "$file"; fi
