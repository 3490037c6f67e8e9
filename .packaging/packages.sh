#!/bin/sh
# Finds what is missing for a build, and names its packages for this system (.packaging/dependencies.txt). With apt it installs
# them: as root at once, through sudo after asking on a terminal. Prints nothing when all is there.
#   .packaging/packages.sh            what `make` needs. It succeeds without the window's libraries and without fonts.
#   .packaging/packages.sh TASK...    also these groups of the table, and the window's libraries. Some tasks do more:
#       test, clients, no-skips  ioredis, node-redis and BullMQ from npm into build/npm (test: only where there is npm)
#       tools                    the linters that Debian lacks or that must know C23, from conda-forge into build/tools
#       drivers                  geckodriver, which Debian lacks too, into build/geckodriver
#   .packaging/packages.sh --fonts    only prints Debian's packages of the fonts, for the .deb
# The command in WHILE_INSTALLING runs beside apt. Its output and its errors are discarded, because the build repeats it.
set -eu
table=$(dirname "$0")/dependencies.txt
# shellcheck source=.packaging/dependencies.sh
. "$(dirname "$0")/dependencies.sh"
if [ "${1:-}" = --fonts ]; then
    rows apt font | grep '^font:' | package_names
    exit 0
fi
PATH=$PATH:${SBIN_PATH-/usr/sbin:/sbin} # an ordinary user's PATH lacks sshd and nft
manager=$(package_manager)
declined=build/declined-packages # optional packages that the user does not want to be asked about again
gcc_remedy="name a newer compiler, as in \`make CC=gcc-16\`, or let .packaging/conda.sh build with that of conda-forge"

say() { echo "slotscope: $*" >&2; }
refuse() {
    say "$@"
    exit 1
}
names() { printf '%s\n' "$@" | package_names; }

# Sets `required`, `embedded`, `view` and `optional` to the rows that are missing. A task makes the view a requirement.
find_missing() {
    libraries='' embedded='' view=''
    for library in uv zstd; do
        case " ${FROM_SOURCE:-} " in *" all "* | *" $library "*) ;; *) libraries="$libraries $library" ;; esac
    done
    [ "${FROM_SOURCE:-}" = all ] || embedded=$(missing "$manager" embedded)
    # shellcheck disable=SC2086 # several groups
    required=$(missing "$manager" build $libraries ${1:+view} "$@")
    [ $# != 0 ] || view=$(missing "$manager" view)
    optional=$(missing "$manager" desktop font)
}

# --- installing ---

# Succeeds if apt-get may be run, and sets `sudo`.
may_install() {
    sudo=
    [ "$manager" = apt ] || return 1
    [ "$(id -u)" != 0 ] || return 0
    has_program sudo && [ -t 0 ] && [ -t 2 ] || return 1
    [ "$(cat "$declined" 2>/dev/null)" != "$1" ] || [ -n "$required" ] || return 1
    printf 'slotscope: install with sudo apt-get: %s? [y/N] ' "$1" >&2
    read -r answer || answer=
    case $answer in [yY] | [yY][eE][sS]) sudo=sudo && return 0 ;; esac
    { mkdir -p build && echo "$1" >"$declined"; } 2>/dev/null
    return 1
}

apt_install() {
    # shellcheck disable=SC2086 # several packages
    [ -z "$1" ] || $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $1
}

# On a system without a compiler, only the package lists show whether the GCC of apt is new enough.
refuse_old_gcc_package() {
    minimum=$(echo "$required" | sed -n 's/^version:gcc>=\([0-9]*\) .*/\1/p')
    [ -n "$minimum" ] || return 0
    offered=$(apt-cache show --no-all-versions gcc 2>/dev/null | sed -n 's/^Version: [0-9]*:\([0-9]*\).*/\1/p')
    [ "${offered:-$minimum}" -lt "$minimum" ] || return 0
    say "missing: gcc $minimum or later (apt offers $offered)"
    refuse "$gcc_remedy"
}

# apt-get installs all or nothing, so a package that it cannot get must not keep out more important ones.
install_missing() {
    $sudo apt-get update -q -o Acquire::Retries=1 || say "some package lists could not be updated; using the old ones"
    refuse_old_gcc_package
    say "installing the missing packages: $1"
    tried=
    for packages in "$1" "$(names "$required" "$embedded" "$view")" "$(names "$required")"; do
        [ "$packages" != "$tried" ] || continue
        tried=$packages
        if apt_install "$packages"; then return; fi
        say "apt-get could not install $packages; its messages above say why"
    done
}

# --- reporting ---

# Lists what these rows check for.
describe() {
    echo "$1" | awk -v compiler="${CC:-gcc}" '{
        name = $1
        if (name == "compiler") name = "a C compiler (" compiler ")"
        else if (name == "sanitizers") name = "the sanitizers of clang"
        else if (sub(/^source:/, "", name)) name = "the sources of " name
        else if (sub(/^(python|system):/, "", name)) name = "the Python modules " name
        else sub(/^[a-z]*:/, "", name)
        if (sub(/>=/, " ", name)) name = name " or later" (NF > 2 ? " (this system has " $3 ")" : "")
        printf "%s%s", (NR > 1 ? ", " : ""), name
    }'
}

install_command() {
    root=
    if [ "$(id -u)" != 0 ] && has_program sudo; then root="sudo "; fi
    case $manager in
    apt) echo "${root}apt-get install $1" ;;
    dnf) echo "${root}dnf install $1" ;;
    pacman) echo "${root}pacman -S --needed $1" ;;
    brew) echo "brew install $1" ;;
    conda) echo "$(conda_program || echo conda) install -c conda-forge $1" ;;
    esac
}

report() {
    [ -z "$required" ] || say "missing: $(describe "$required")"
    [ -z "$(names "$embedded")" ] || say "compiled from source instead of packages: $(names "$embedded")"
    old=$(echo "$embedded" | grep '^old:' || true)
    [ -z "$old" ] || say "compiled from source to get: $(describe "$old")"
    [ -z "$view" ] || say "the window and pictures (slotscope-view) are not built without: $(describe "$view")"
    [ -z "$(names "$optional")" ] || say "optional packages are missing: $(names "$optional")"
    packages=$(names "$required" "$embedded" "$view" "$optional")
    [ -z "$packages" ] || say "to install them: $(install_command "$packages")"
    unknown=$(printf '%s\n' "$required" "$view" | grep ' -$' || true)
    [ -z "$unknown" ] || say "no package is known on this system for: $(describe "$unknown")"
    if echo "$required" | grep -q '^old:gcc'; then
        say "$gcc_remedy"
    elif echo "$required" | grep -q ':node>='; then
        say "install Node.js from https://nodejs.org"
    elif printf '%s\n' "$required" "$view" | grep -q '^old:'; then
        say "upgrade these libraries, or let .packaging/conda.sh build with those of conda-forge"
    elif [ -n "$required$view" ] && [ "$manager" != conda ] && [ "$(id -u)" != 0 ]; then
        say "without root, .packaging/conda.sh builds in a conda-forge environment"
    fi
}

find_missing "$@"
wanted=$(names "$required" "$embedded" "$view" "$optional")
if [ -n "$wanted" ] && ! echo "$required" | grep -q '^old:' && may_install "$wanted"; then
    if [ -n "${WHILE_INSTALLING:-}" ]; then
        $WHILE_INSTALLING </dev/null >/dev/null 2>&1 &
        trap 'kill $! 2>/dev/null; exit 130' INT TERM # a command in the background ignores Ctrl-C
    fi
    install_missing "$wanted"
    [ -z "${WHILE_INSTALLING:-}" ] || say "compiling the simulator"
    wait
    trap - INT TERM
    find_missing "$@"
fi
report
[ -z "$required" ] || exit 1

# --- what no system package provides ---

# Libraries for Node.js, in the versions with which virtual nodes have been compared.
npm_libraries() {
    versions='ioredis@6.2.0 redis@6.4.0 bullmq@6.9.14' record=build/npm/node_modules/.versions
    [ "$(cat $record 2>/dev/null)" != "$versions" ] || return 0
    # shellcheck disable=SC2086 # several packages
    npm install --silent --no-save --no-package-lock --prefix build/npm "$@" $versions || return
    echo "$versions" >$record
}
# from_conda_forge FOLDER PACKAGE...: the first package has a program of the same name
from_conda_forge() {
    folder=$1
    shift
    [ ! -x "$folder/bin/${1%=*}" ] || return 0
    has_program micromamba || refuse "this task needs $* from conda-forge; install micromamba and try again"
    micromamba create --quiet --yes --prefix "$PWD/$folder" --channel conda-forge "$@"
}
for task; do
    case $task in
    clients | no-skips) npm_libraries ;;
    test) # a real job queue is one of the tests, where there is npm and its registry answers
        if command -v npm >/dev/null 2>&1; then npm_libraries --fetch-retries=0 --fetch-timeout=10000 || true; fi
        ;;
    tools) from_conda_forge build/tools cppcheck=2.20 ruff=0.16 actionlint=1.7 lua-language-server=3.17 ;;
    drivers) from_conda_forge build/geckodriver geckodriver=0.37 ;;
    esac
done
