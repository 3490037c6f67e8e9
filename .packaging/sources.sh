#!/bin/sh
# Puts the sources of libraries (.packaging/sources.txt) into build/source/NAME. It needs neither root nor apt.
#   .packaging/sources.sh NAME...
# An archive comes from build/source/archives, else from the mirror of Debian in DEBIAN_MIRROR, else from its authors.
# It is unpacked only if its SHA-256 is in the table.
set -eu
table=$(dirname "$0")/sources.txt
folder=build/source
archives=$folder/archives
mirror=${DEBIAN_MIRROR:-http://deb.debian.org/debian}
mkdir -p $archives
work=$(mktemp -d $folder/.work.XXXXXX)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

refuse() {
    echo "slotscope: $*" >&2
    exit 2
}

has() { command -v "$1" >/dev/null 2>&1; }

is_pinned() {
    [ -f "$1" ] || return 1
    actual=$(if has sha256sum; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1)
    [ "$actual" = "$checksum" ] || [ "$actual" = "${upstream_checksum:-$checksum}" ]
}

# Sets path, checksum, upstream and upstream_checksum. An entry continues on indented lines.
read_entry() {
    read -r _ path checksum upstream upstream_checksum <<END
$(awk -v name="$name" '/^[^ ]/ { wanted = $1 == name } wanted { printf "%s ", $0 }' "$table")
END
    [ -n "$checksum" ] || refuse "$table has no library $name"
    [ -n "$upstream" ] || refuse "$table has no second address for $name"
}

# Sets archive. The name of a saved file does not matter.
find_archive() {
    for archive in "$archives"/*; do
        if is_pinned "$archive"; then return 0; fi
    done
    return 1
}

# get URL FILE
get() {
    if has curl; then
        curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --output "$2" --url "$1"
    elif has wget; then
        wget -nv -t 3 -T 20 -O "$2" -- "$1"
    else
        echo "neither curl nor wget is installed"
        return 1
    fi
}

# Sets archive.
download() {
    echo "fetch the sources of $name"
    for url in "${mirror%/}/pool/main/$path" "$upstream"; do
        if ! get "$url" "$work/download" >"$work/log" 2>&1; then
            echo "slotscope: $url cannot be fetched ($(tail -n 1 "$work/log"))" >&2
        elif ! is_pinned "$work/download"; then
            echo "slotscope: $url does not have the SHA-256 given in $table" >&2
        else
            [ "$url" != "$upstream" ] || echo "slotscope: using $url instead" >&2
            archive=$archives/${url##*/}
            mv "$work/download" "$archive"
            return
        fi
    done
    refuse "the sources of $name are missing.
Either set DEBIAN_MIRROR to a mirror that has them (Debian moves old releases to its archive server),
or save $upstream in $archives; then run make again."
}

# Lua 5.1 gets no more releases. As in Debian, a call reserves stack for the parameters too (CVE-2014-5461).
correct_lua51() {
    sed '/^int luaD_precall/,$s/\(luaD_checkstack(L, p->maxstacksize\));/\1 + p->numparams);/' \
        "$1/src/ldo.c" >"$work/ldo.c"
    mv "$work/ldo.c" "$1/src/ldo.c"
}

unpack() {
    mkdir "$work/unpacked"
    # The tar of BusyBox may not detect compression. That of macOS does, and needs no xz.
    { gzip -dc <"$archive" || xz -dc <"$archive" || cat "$archive"; } >"$work/archive.tar" 2>/dev/null
    tar -x -o -f "$work/archive.tar" -C "$work/unpacked" --strip-components 1 ||
        refuse "tar cannot unpack $archive; install gzip and xz"
    [ "$name" != lua51 ] || correct_lua51 "$work/unpacked"
    echo "$checksum" >"$work/unpacked/.checksum"
    rm -rf "${folder:?}/$name"
    mv "$work/unpacked" "$folder/$name"
}

has sha256sum || has shasum || refuse "the sources of libraries cannot be verified; install sha256sum or shasum"
for name; do
    read_entry
    [ "$(cat "$folder/$name/.checksum" 2>/dev/null)" != "$checksum" ] || continue
    find_archive || download
    unpack
done
