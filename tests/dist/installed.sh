#!/bin/sh
# `make test-install`: lesson 13 runs and renders from another folder, without the sources, after two kinds of installation.
#   tests/dist/installed.sh PACKAGE [ROOT]
# The first is `make install` in a clone of the last commit. The second needs root and ROOT, a bare system of this Debian release
# (debootstrap): the package is installed in a copy of it without its recommendations, which proves its dependencies.
# shellcheck disable=SC2016,SC2317 # texts for another shell; functions that are called by their name
set -u
package=$1 bare=${2:-}
suite=installed
. tests/e2e/count.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

check() {
    sentence=$1
    shift
    checks=$((checks + 1))
    "$@" >"$work/out" 2>&1 || fail "$sentence: $(tail -c 500 "$work/out")"
}
lesson='slotscope run 13 >run.txt && grep -q ASK run.txt && slotscope render 13 --beat 9 -o 13.png && test -s 13.png'

check "git clone" git clone --quiet "file://$PWD" "$work/clone"
check "make install" make -C "$work/clone" install PREFIX="$work/prefix"
rm -rf "$work/clone"
check "lesson 13 after make install" env PATH="$work/prefix/bin:$PATH" sh -c 'cd "$1" && '"$lesson" sh "$work"

check "lintian" lintian --fail-on error "$package"
site='slotscope site usr/share/slotscope/scenarios/course.txt -o var/site && grep -q createSlotscope var/site/player.js'
dpkg-deb --extract "$package" "$work/package" && mkdir "$work/package/var"
check "the site from the package's files" env PATH="$work/package/usr/bin:$PATH" sh -c 'cd "$1" && '"$site" sh "$work/package"

# The package is optimised with a profile, and `make install` is not. Both must write the same traces.
same_trace() {
    "$work/prefix/bin/slotscope" run "$1" --quiet --trace "$work/installed.trace" &&
        "$work/package/usr/bin/slotscope" run "$1" --quiet --trace "$work/package.trace" &&
        cmp "$work/installed.trace" "$work/package.trace"
}
for scenario in scenarios/lessons/*.lua tests/scenarios/plain/*.lua; do
    check "the package's trace of $scenario" same_trace "$scenario"
done

# The mounts are private, and end with the command.
in_root() {
    unshare --mount --propagation private sh -ec 'mount -t proc proc "$1/proc"; mount --rbind /dev "$1/dev"
        exec chroot "$1" env -i DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin sh -c "$2"' sh "$work/root" "$1"
}
if [ -n "$bare" ]; then
    cp -a "$bare/." "$work/root" && cp /etc/resolv.conf /etc/hosts "$work/root/etc" && cp "$package" "$work/root/tmp/package.deb"
    check "apt-get install" in_root 'apt-get update && apt-get install -y --no-install-recommends /tmp/package.deb'
    check "lesson 13 from the package" in_root "cd /var/tmp && $lesson"
    check "the site from the package" in_root "cd / && $site"
else
    skip "installing the package" "ROOT is not set"
fi

verdict "the installed programs"
