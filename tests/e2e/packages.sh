#!/bin/sh
# .ci/packages.sh beside a dpkg-query and an apt-get that only play: what counts as installed, what is asked for, and what a
# user is told when apt-get cannot do it. Nothing is installed.
#   tests/e2e/packages.sh
set -u
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
suite=packages
. tests/e2e/count.sh

# A package's status stands in the file with its name; without one it is installed.
cat >"$work/dpkg-query" <<'END'
#!/bin/sh
cd "$(dirname "$0")/status" || exit 2
shift 3 # -W -f FORMAT
status=0
for package; do
    if [ ! -f "$package" ]; then
        echo "$package install ok installed"
    elif [ -s "$package" ]; then
        awk -v package="$package" '{ print package, $0 }' "$package"
    else
        status=1
    fi
done
exit $status
END
# Keeps what it is asked for; "update" and "install" end with the status in the file of that name.
cat >"$work/apt-get" <<'END'
#!/bin/sh
cd "$(dirname "$0")" || exit 2
echo "$@" >>asked
[ ! -f "fails-$1" ] || { echo "E: $1 failed"; exit 100; }
END
printf '#!/bin/sh\necho 0\n' >"$work/id" # as root
chmod +x "$work/dpkg-query" "$work/apt-get" "$work/id"

# looks WANTED-STATUS ARGUMENTS...: calls packages.sh anew, with what was prepared
looks() {
    checks=$((checks + 1))
    wanted=$1
    shift
    : >"$work/asked"
    PATH=$work:$PATH .ci/packages.sh "$@" >"$work/out" 2>&1
    status=$?
    [ $status = "$wanted" ] || fail "$*: status $status, not $wanted: $(cat "$work/out")"
}
prepare() {
    rm -rf "$work/status" "$work"/fails-*
    mkdir "$work/status"
}
asked() { grep -qE -- "$1" "$work/asked" || fail "apt-get is not asked for \"$1\" but: $(cat "$work/asked")"; }
silent() {
    if [ -s "$work/out" ] || [ -s "$work/asked" ]; then fail "$1: not silent: $(cat "$work/out" "$work/asked")"; fi
}
told() { grep -qF -- "$1" "$work/out" || fail "\"$1\" is not told: $(cat "$work/out")"; }

prepare
looks 0
silent "all is installed"

prepare
printf 'hold ok installed' >"$work/status/gcc"
printf 'install ok installedinstall ok installed' >"$work/status/libcairo2-dev"
printf 'deinstall ok config-files\ninstall ok installed\n' >"$work/status/liblua5.4-dev"
looks 0
silent "held, two architectures"

prepare
: >"$work/status/make" # dpkg does not know it
printf 'deinstall ok config-files\n' >"$work/status/libcunit1-dev"
printf 'install ok half-installed\n' >"$work/status/libcjson-dev"
printf 'unknown ok not-installed\n' >"$work/status/fonts-inter"
looks 0
told "these packages are missing: make libcjson-dev libcunit1-dev fonts-inter"
asked '^update'
asked '^install .* make libcjson-dev libcunit1-dev fonts-inter$'

touch "$work/fails-update" # a source does not answer
looks 0
told "going on with those there are"
asked '^install '

touch "$work/fails-install"
looks 1
told "apt-get could not install make libcjson-dev libcunit1-dev fonts-inter"

prepare
looks 0 lint
silent "lint"
: >"$work/status/libclang-rt-dev"
looks 0 lint
asked '^install .* libclang-rt-dev$'
grep -q '[a-z]-[0-9][0-9]*\(-\| \|$\)' "$work/asked" && fail "a version of clang is asked for: $(cat "$work/asked")"

prepare # several tasks: one call of apt-get, with each package once
for package in clang chromium redis-tools; do : >"$work/status/$package"; done
looks 0 lint browser lint
asked '^install .*recommends clang chromium$'

verdict "the search for packages"
