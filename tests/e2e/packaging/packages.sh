#!/bin/sh
# .packaging/packages.sh on simulated systems: what counts as missing, how it is named for each package manager, and when
# apt-get and sudo are called. PATH has only mocks and text tools, so nothing is installed.
#   tests/e2e/packaging/packages.sh
# shellcheck disable=SC2016,SC2086,SC2317 # scripts for another shell; words of a command; functions as arguments
set -u
top=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
suite=packages
. tests/e2e/count.sh
unset CC CONDA_PREFIX FROM_SOURCE MAMBA_EXE CONDA_EXE
cd "$work" || exit 1
mkdir tools mocks prefix prefix/src prefix/src/liblzf prefix/libdecor prefix/libdecor/plugins-1
: >prefix/src/liblzf/lzf_c.c
for tool in awk cat dirname env grep ls mkdir rm sed tr uname; do ln -s "$(command -v $tool)" tools/; done

mock() { printf '#!/bin/sh\n%s\n' "$2" >"mocks/$1" && chmod +x "mocks/$1"; }
# A library or font is missing if absent/NAME exists. That file names the package whose installation removes it.
# A library is too old if old/NAME exists. That file has its version.
mock pkg-config '[ ! -f "old/$2" ] || case $1 in --modversion) exec cat "old/$2" ;; --atleast-version=*) exit 1 ;; esac
[ ! -f "absent/$2" ] && echo "$PWD/prefix"'
mock fc-list '[ ! -f "absent/$2" ]'
mock id 'cat uid'
mock sudo 'echo "sudo $1" >>asked; exec "$@"'
mock apt-get 'echo "$@" >>asked
for word; do [ ! -f "fails-$word" ] || { echo "E: $word failed"; exit 100; }; done
for word; do for file in $(grep -lsx -- "$word" absent/*); do rm "$file"; done; done'
mock apt-cache 'echo "Version: 4:$(cat offered-gcc).2.0-3"'
mock npm 'echo "$@" >>asked; [ ! -f fails-npm ] && mkdir -p build/npm/node_modules/bullmq'
mock micromamba 'echo "$@" >>"$WORK/asked"; [ "$1" != create ] || mkdir -p "$SLOTSCOPE_CONDA/conda-meta"'
mock gcc '[ ! -f absent/gcc ] || exit 127; [ -f old/gcc ] || exit 0; case $1 in -dumpversion) cat old/gcc ;; -std=*) exit 1 ;; esac'
mock node 'cat old/node 2>/dev/null || echo 26.0.0'
for program in make ar luac5.4 dnf pacman brew; do mock $program :; done

# system UID PROGRAM...: a complete system that also has these programs
system() {
    echo "$1" >uid
    shift
    rm -rf absent old bin build fails-*
    mkdir absent old bin
    (cd mocks && ln gcc make ar luac5.4 pkg-config fc-list id "$@" ../bin)
}
lacks() { echo "$2" >"absent/$1"; }

# ends STATUS COMMAND...
ends() {
    checks=$((checks + 1))
    wanted=$1
    shift
    : >asked
    "$@" >out 2>&1 </dev/null
    status=$?
    [ $status = "$wanted" ] || fail "$*: status $status, not $wanted: $(cat out)"
}
isolated="env SBIN_PATH=$work/bin PATH=$work/bin:$work/tools"
packages() { $isolated "$top/.packaging/packages.sh" "$@"; }
answering() { echo "$1" | on_terminal "$isolated '$top/.packaging/packages.sh'"; }
asked() { grep -qE -- "$1" asked || fail "\"$1\" is not run, but: $(cat asked)"; }
runs_nothing() { [ ! -s asked ] || fail "$1: runs $(cat asked)"; }
says() { grep -qF -- "$1" out || fail "\"$1\" is not in: $(cat out)"; }
omits() { ! grep -qF -- "$1" out || fail "\"$1\" is in: $(cat out)"; }

system 1000 # no package manager, and no dpkg
ends 0 packages
[ ! -s out ] || fail "a complete system gets a message: $(cat out)"
lacks libuv libuv1-dev
ends 1 packages
says "no package is known on this system for: libuv"
says .packaging/conda.sh
ends 0 $isolated FROM_SOURCE=all "$top/.packaging/packages.sh"
ends 0 $isolated FROM_SOURCE="lua uv" "$top/.packaging/packages.sh"
ends 1 $isolated FROM_SOURCE=zstd "$top/.packaging/packages.sh"

# A library that is too old is named with both versions. Its package is not installed again.
system 0 apt-get
echo 2.0.14 >old/sdl2 && echo 1.7.10 >old/libcjson
ends 0 packages
says "are not built without: sdl2 2.0.18 or later (this system has 2.0.14)"
says "compiled from source to get: libcjson 1.7.14 or later (this system has 1.7.10)"
runs_nothing "with old libraries"
echo 1.34.2 >old/libuv
ends 1 packages
says "missing: libuv 1.40 or later (this system has 1.34.2)"
says "upgrade these libraries"

# An old compiler is refused before anything is installed. Only some tasks need Node.js.
system 0 apt-get
echo 14 >old/gcc && lacks libuv libuv1-dev
ends 1 packages
says "missing: gcc 16 or later (this system has 14)"
says ".packaging/conda.sh"
runs_nothing "with an old compiler"
system 0 apt-get node
ends 1 packages web
omits "node 26"
echo 24.21.0 >old/node
ends 0 packages
ends 1 packages web
says "node 26 or later (this system has 24.21.0)"
says "install Node.js from"

# Without a compiler, nothing is installed unless apt offers one that is new enough.
system 0 apt-get apt-cache
lacks gcc gcc && lacks libuv libuv1-dev
echo 14 >offered-gcc
ends 1 packages
says "missing: gcc 16 or later (apt offers 14)"
says ".packaging/conda.sh"
! grep -q '^install' asked || fail "with an old compiler in apt: runs $(cat asked)"
echo 16 >offered-gcc
ends 0 packages
asked '^install .*recommends gcc libc6-dev libuv1-dev$'

# Libraries from npm are installed again until they have the pinned versions.
system 0 apt-get node npm
sed -n 's/^no-skips[^ ]* program:\([^ ]*\) .*/\1/p' "$top/.packaging/dependencies.txt" | while read -r program; do
    ln mocks/make "bin/$program"
done
mkdir -p build/npm/node_modules/bullmq
touch fails-npm
ends 1 packages no-skips
rm fails-npm
ends 0 packages no-skips
asked '^install .* bullmq@'
ends 0 packages no-skips
runs_nothing "with the pinned libraries"

# As root, apt installs at once.
system 0 apt-get
lacks libuv libuv1-dev && lacks liblzf liblzf-dev && lacks sdl2 libsdl2-dev && lacks Inter fonts-inter
touch fails-update
ends 0 packages
says "using the old ones"
asked '^install .*recommends libuv1-dev liblzf-dev libsdl2-dev fonts-inter$'
omits "to install them"

# A font that apt-get cannot get does not keep out the libraries; a missing library stops the build.
lacks libuv libuv1-dev && lacks sdl2 libsdl2-dev && lacks :lang=zh-cn fonts-wqy-microhei
touch fails-fonts-wqy-microhei
ends 0 packages
asked '^install .*recommends libuv1-dev libsdl2-dev$'
says "optional packages are missing: fonts-wqy-microhei"
lacks libuv libuv1-dev
touch fails-install
ends 1 packages
says "apt-get could not install libuv1-dev;"

# Several tasks make one call, with each package once.
system 0 apt-get
lacks cunit libcunit1-dev
ends 1 packages unit browser unit
asked '^install .*recommends libcunit1-dev chromium$'
says "missing: chromium"

# sudo runs only after a yes on a terminal.
system 1000 apt-get sudo
lacks libuv libuv1-dev
ends 1 packages
runs_nothing "without a terminal"
says "sudo apt-get install libuv1-dev"
for answer in n "" n; do
    ends 1 answering "$answer"
    says "[y/N]"
    runs_nothing "after the answer \"$answer\""
done
ends 0 answering y
asked '^sudo env'
asked '^install .* libuv1-dev$'

# An optional package is offered once.
lacks Inter fonts-inter
ends 0 answering n
says "[y/N]"
ends 0 answering n
omits "[y/N]"

# Without sudo: fonts, the window and libraries that have sources do not stop a build. Tests need the window.
system 1000 apt-get
lacks :lang=zh-cn fonts-wqy-microhei && lacks sdl2 libsdl2-dev && lacks libcjson libcjson-dev
ends 0 packages
says "are not built without: sdl2"
says "them: apt-get install libcjson-dev libsdl2-dev fonts-wqy-microhei"
runs_nothing "without sudo"
ends 1 packages unit

# Other systems get the command, even as root.
for case in "dnf:dnf install libzstd-devel cairo-devel" "pacman:pacman -S --needed zstd cairo" \
    "brew:brew install zstd cairo"; do
    system 0 "${case%%:*}"
    lacks libzstd - && lacks cairo - && lacks lua5.1-cjson -
    ends 1 packages
    says "${case#*:}"
    omits cjson
done
system 0 apt-get micromamba
lacks libzstd libzstd-dev
ends 1 $isolated CONDA_PREFIX="$work" "$top/.packaging/packages.sh"
says "micromamba install -c conda-forge zstd"
runs_nothing "in a conda environment"
ends 0 $isolated CONDA_PREFIX="$work/prefix" "$top/.packaging/packages.sh" # an environment without build tools
asked '^install .* libzstd-dev$'

# conda.sh creates its environment once, and adds to it only what a target needs.
in_conda() { $isolated WORK="$work" SLOTSCOPE_CONDA="$work/env" "$top/.packaging/conda.sh" "$@"; }
ends 0 in_conda install PREFIX=/opt
asked '^create .* conda-forge gcc=16 .* sdl2 .* font-inter'
asked '^run .* make install PREFIX=/opt$'
ends 0 in_conda
[ "$(cut -d ' ' -f 1 asked)" = run ] || fail "the environment is changed again: $(cat asked)"
ends 0 in_conda test
asked '^install .* conda-forge cunit '
system 1000
ends 1 in_conda
says "there is no micromamba"

# Objects are kept, except when the build moves into or out of a conda environment.
toolchain() { $isolated "$@" "$top/.packaging/toolchain.sh" build; }
for case in kept:"$work/prefix" removed:"$work" kept:"$work" removed:; do
    mkdir -p build/obj
    ends 0 toolchain CONDA_PREFIX="${case#*:}"
    if [ -d build/obj ]; then objects=kept; else objects=removed; fi
    [ $objects = "${case%%:*}" ] || fail "with CONDA_PREFIX=${case#*:} the objects are $objects"
done

# The manual names the same minimum versions.
# shellcheck disable=SC2013 # each is one word
for minimum in $(sed -n 's/^[a-z].* library:\([^ ]*>=[^ ]*\).*/\1/p' "$top/.packaging/dependencies.txt"); do
    grep -qF "\`${minimum%>=*}\` | ${minimum#*>=} |" "$top/docs/howto/install.md" || fail "install.md lacks $minimum"
done

ends 0 packages --fonts
says "fonts-inter fonts-jetbrains-mono fonts-dejavu-core"

verdict "the search for packages"
