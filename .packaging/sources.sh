#!/bin/sh
# Puts the sources of libraries (.packaging/sources.txt) into build/source/NAME. It needs neither root nor apt.
#   .packaging/sources.sh NAME...
# An archive comes from build/source/archives, else from the mirror of Debian in DEBIAN_MIRROR. It is unpacked only if it
# has the SHA-256 in the table.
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
    [ -f "$1" ] && [ "$(if has sha256sum; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1)" = "$checksum" ]
}

# Sets path, checksum and upstream. An entry continues on indented lines.
read_entry() {
    read -r _ path checksum upstream <<END
$(awk -v name="$name" '/^[^ ]/ { wanted = $1 == name } wanted { printf "%s ", $0 }' "$table")
END
    [ -n "$checksum" ] || refuse "$table has no library $name"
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

refuse_download() {
    refuse "$url $1.
Either set DEBIAN_MIRROR to a mirror that has this file (Debian moves old releases to its archive server),
or save ${upstream:-"${path##*/} from Debian's snapshot service"} in $archives; then run make again."
}

# Sets archive.
download() {
    echo "fetch the sources of $name"
    url=${mirror%/}/pool/main/$path
    get "$url" "$work/download" >"$work/log" 2>&1 || refuse_download "cannot be fetched ($(tail -n 1 "$work/log"))"
    is_pinned "$work/download" || refuse_download "does not have the SHA-256 given in $table"
    archive=$archives/${path##*/}
    mv "$work/download" "$archive"
}

# Lua 5.1 gets no more releases. As in Debian, a call reserves stack for the parameters too (CVE-2014-5461).
correct_lua51() {
    sed '/^int luaD_precall/,$s/\(luaD_checkstack(L, p->maxstacksize\));/\1 + p->numparams);/' \
        "$1/src/ldo.c" >"$work/ldo.c"
    mv "$work/ldo.c" "$1/src/ldo.c"
}

unpack() {
    mkdir "$work/unpacked"
    tar -x -o -f "$archive" -C "$work/unpacked" --strip-components 1 ||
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
