#!/bin/sh
# The build generates the same sources with other implementations of its tools, and calls only the tools listed here.
#   tests/e2e/packaging/portable_build.sh BUILD
set -u
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
suite=portable_build
. tests/e2e/count.sh
unset MAKEFLAGS MFLAGS MAKELEVEL

posix='awk cat cmp cut dirname find grep mkdir mv od rm sed sh touch uname wc'
mkdir "$work/bin"
for tool in $posix make pkg-config; do ln -s "$(command -v "$tool")" "$work/bin/"; done

# In place of luac, a program whose output has every byte value, repeated lines and a short last line.
python3 -c 'import sys; sys.stdout.buffer.write(bytes(range(256)) + bytes(67))' >"$work/chunk"
cat >"$work/bin/luac" <<END
#!/bin/sh
cat "$work/chunk" >"\$2"
END
chmod +x "$work/bin/luac"

# generate NAME: prints the generated files. The tools in the folder NAME take precedence.
generate() (
    PATH=$work/$1:$work/bin
    out=$work/$1-out
    set -- "$out/gen/api.inc" "$out/gen/suites.inc" "$out/gen/units.mk"
    make SHELL="$(command -v sh)" OUT="$out" WEB="$out/web" LTO= FROM_SOURCE= LUAC=luac API_SRC=lua/api/drill.lua "$@" >/dev/null &&
        cat "$@" && sh .packaging/version.sh && sh .packaging/packages.sh --fonts
)

# agrees NAME
agrees() {
    checks=$((checks + 1))
    generate "$1" >"$work/actual" 2>&1
    diff -b "$work/expected" "$work/actual" >"$work/difference" || fail "with $1: $(head -n 5 "$work/difference")"
}

checks=$((checks + 1))
if ! generate system >"$work/expected" 2>"$work/errors" || [ -s "$work/errors" ]; then
    fail "with only the listed tools: $(cat "$work/errors")"
fi

# The od of macOS pads its lines at both ends, and prints an empty one last.
mkdir "$work/padded-od"
cat >"$work/padded-od/od" <<END
#!/bin/sh
"$work/bin/od" "\$@" | sed 's/.*/         &    /'
echo
END
chmod +x "$work/padded-od/od"
agrees padded-od

if available busybox "the tools of BusyBox"; then
    mkdir "$work/busybox"
    for tool in $posix; do ln -s "$(command -v busybox)" "$work/busybox/$tool"; done
    agrees busybox
fi
if available original-awk "the awk of macOS"; then
    mkdir "$work/original-awk"
    ln -s "$(command -v original-awk)" "$work/original-awk/awk"
    agrees original-awk
fi

verdict "the build's tools"
