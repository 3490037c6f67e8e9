#!/bin/sh
# Builds the programs of the Debian package with profile-guided and link-time optimisation (docs/internals/hacking.md).
#   .packaging/profiled_build.sh FOLDER      MAKE and CC name the tools
# gcc finds a file's profile by the name of its object, so the instrumented build and the final one use the same folder.
set -eu
folder=$1
: "${MAKE:=make}" "${CC:=gcc}"
# Code that the scenarios do not reach is optimised as usual, instead of for size.
use_profile='-fprofile-use -fprofile-partial-training -fprofile-correction'

# build FLAGS ARGUMENT...: -w hides the warnings that depend on the profile; the full build reports all others.
build() {
    flags="-w -fno-plt $1"
    shift
    "$MAKE" --no-print-directory -j"$(.packaging/cores.sh)" OUT="$folder" OPTIMIZE=full \
        CFLAGS="$flags ${CFLAGS:-}" LDFLAGS="$flags ${LDFLAGS:-}" "$@"
}

rm -rf "$folder"
if ! $CC -Werror -fprofile-partial-training -fsyntax-only -x c /dev/null 2>/dev/null; then
    echo "slotscope: profile-guided optimisation needs GCC, so $CC builds without it"
    build "" programs
    exit
fi

build -fprofile-generate LTO= "$folder/slotscope"
echo "run the scenarios to record a profile"
for scenario in scenarios/lessons/*.lua scenarios/examples/*.lua scenarios/incidents/*.lua \
    scenarios/drills/big-300.lua scenarios/drills/outage.lua scenarios/drills/zones-60.lua; do
    "$folder/slotscope" run "$scenario" --story </dev/null >/dev/null
done
find "$folder" \( -name '*.o' -o -name '*.a' \) -delete
# LTO= turns off the separate link-time optimisation of the simulator, because -flto covers each whole program.
build "-flto=auto $use_profile" LTO= AR=gcc-ar programs
