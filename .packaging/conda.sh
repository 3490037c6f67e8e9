#!/bin/sh
# Runs make in a conda-forge environment that has the compiler, the libraries and the fonts. Needs no root.
#   .packaging/conda.sh [ARGUMENTS OF MAKE]      such as `run`, `test` or `install PREFIX=~/.local`
# The programs load their libraries from the environment, so it lies outside the source tree. SLOTSCOPE_CONDA names
# another folder for it.
set -eu
cd "$(dirname "$0")/.."
table=.packaging/dependencies.txt
. .packaging/dependencies.sh
prefix=${SLOTSCOPE_CONDA:-${XDG_DATA_HOME:-$HOME/.local/share}/slotscope-conda}
case $prefix in /*) ;; *) prefix=$PWD/$prefix ;; esac
list=$prefix/slotscope-packages

refuse() {
    echo "slotscope: $*" >&2
    exit 1
}

# The packages of these groups that the environment does not have yet. macOS has its own system tools.
new_packages() {
    have=" "
    [ ! -f "$list" ] || have=" $(tr '\n' ' ' <"$list")"
    [ "$(uname -s)" = Linux ] || have="$have gcc=16 binutils procps-ng util-linux "
    for package in $(rows conda "$@" | package_names); do
        case $have in *" $package "*) ;; *) echo "$package" ;; esac
    done
}

# The shell function that an installer sets up is not visible here, but its variable is.
conda=$(conda_program) || conda=${MAMBA_EXE:-${CONDA_EXE:-}}
[ -n "$conda" ] || refuse "there is no micromamba, mamba or conda in PATH; install one of them, which needs no root"
case $prefix in
*[[:space:]]*) refuse "make cannot use libraries in \"$prefix\"; set SLOTSCOPE_CONDA to a path without spaces" ;;
esac

tests=
for argument; do [ "$argument" != test ] || tests="test"; done
packages=$(new_packages build uv zstd embedded download view font $tests)
if [ -n "$packages" ]; then
    if [ -d "$prefix/conda-meta" ]; then
        action=install
    elif [ -e "$prefix" ]; then
        refuse "$prefix exists and is not a conda environment; set SLOTSCOPE_CONDA to a new folder"
    else
        action=create
    fi
    echo "slotscope: installing packages from conda-forge into $prefix"
    # shellcheck disable=SC2086 # several packages
    "$conda" $action --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge $packages ||
        refuse "$conda could not install the packages; its messages above say why"
    echo "$packages" >>"$list"
fi

# conda holds back the output of a command unless it is told not to.
case $conda in *mamba) live= ;; *) live=--no-capture-output ;; esac
exec "$conda" run $live --prefix "$prefix" make "$@"
