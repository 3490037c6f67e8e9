#!/bin/sh
# Builds the current commit on a Debian that has only its base system. For root; it needs debootstrap and git.
#   .ci/bare-system.sh apt SUITE [TARGET...]      as root: installs make, then makes each target (default: run, test)
#   .ci/bare-system.sh conda SUITE [ARGUMENT...]  as a user without sudo: .packaging/conda.sh ARGUMENT... (default: run)
# The system is kept in build/bare/ROUTE-SUITE, or in the folder ROOT. Remove it to start from nothing again.
set -eu
route=${1:-} suite=${2:-}
case $route:$suite in
apt:?*) home=/root ;;
conda:?*) home=/home/user ;;
*) echo "usage: $0 apt|conda SUITE [ARGUMENT...]" >&2 && exit 2 ;;
esac
shift 2
root=${ROOT:-$PWD/build/bare/$route-$suite}
tree=$root$home/slotscope

# inside COMMAND...: runs it in the source tree. The mounts end with the command.
inside() {
    # shellcheck disable=SC2016 # a script for another shell
    unshare --mount sh -ec 'mount -t proc proc "$1/proc"; mount --rbind /dev "$1/dev"; exec chroot "$@"' sh "$root" \
        env -i -C "$home/slotscope" HOME="$home" PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
}

if [ ! -d "$root/etc" ]; then
    mkdir -p "$root"
    debootstrap --variant=minbase "$suite" "$root"
    cp /etc/hosts "$root/etc/"
fi
[ -d "$tree" ] || git init --quiet "$tree"
git -C "$tree" -c safe.directory="$tree" fetch --quiet "$PWD" HEAD
# After chown, git would write every file again, and make would compile them all.
git -C "$tree" -c safe.directory="$tree" update-index -q --refresh || true
git -C "$tree" -c safe.directory="$tree" checkout --quiet --force --detach FETCH_HEAD

if [ "$route" = apt ]; then
    [ -x "$root/usr/bin/make" ] || inside sh -c 'apt-get update && apt-get install -y make'
    [ $# != 0 ] || set -- run test
    for target; do inside make "$target"; done
else
    mkdir -p "$root/etc/ssl/certs"
    cp /etc/ssl/certs/ca-certificates.crt "$root/etc/ssl/certs/"
    cp "$(command -v micromamba)" "$root/usr/local/bin/"
    grep -q '^user:' "$root/etc/passwd" || inside useradd user
    inside chown -R user:user "$home"
    [ $# != 0 ] || set -- run
    inside setpriv --reuid=user --regid=user --clear-groups \
        env SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt .packaging/conda.sh "$@"
fi
