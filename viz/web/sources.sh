#!/bin/sh
# Fetches what the player is made from and no package has in a form for browsers: the sources of Debian's Lua 5.4
# and 5.1, lua-cjson, cJSON and utf8proc.
#   viz/web/sources.sh FOLDER
# Many machines have no lists of sources. On Debian a list of our own, under FOLDER, does; it changes nothing of the machine.
set -eu
folder=$PWD/$1
mkdir -p "$folder/source" "$folder/apt/lists/partial"

apt_own() {
    apt-get -q -o Dir::Etc::sourcelist="$folder/apt/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::Lists="$folder/apt/lists" "$@"
}

refuse() {
    echo "slotscope: the source of $1 cannot be had: this system has no lists of sources." >&2
    echo "Add \"deb-src\" to the types in /etc/apt/sources.list.d/*.sources (or a line deb-src beside each line deb in" >&2
    echo "/etc/apt/sources.list), type \"apt-get update\", and call \"make web\" again." >&2
    exit 1
}

download() { # download PACKAGE: into the present folder
    apt-get -q source --download-only "$1" >"$folder/apt/log" 2>&1 && return
    # shellcheck source=/dev/null
    (. /etc/os-release && [ "$ID" = debian ]) || refuse "$1"
    suite=$(. /etc/os-release && echo "${VERSION_CODENAME:-stable}")
    key=/usr/share/keyrings/debian-archive-keyring.gpg
    echo "deb-src [signed-by=$key] http://deb.debian.org/debian $suite main" >"$folder/apt/sources.list"
    [ -e "$folder/apt/updated" ] || apt_own update >"$folder/apt/log" 2>&1 || refuse "$1"
    touch "$folder/apt/updated"
    apt_own source --download-only "$1" >"$folder/apt/log" 2>&1 || refuse "$1"
}

fetch() { # fetch PACKAGE NAME
    [ ! -e "$folder/source/$2/.whole" ] || return 0
    echo "fetch the source of $1"
    rm -rf "$folder/source/$2" "$folder/download"
    mkdir "$folder/download"
    (cd "$folder/download" && download "$1" && dpkg-source --no-check --no-copy -x ./*.dsc "$folder/source/$2" >/dev/null)
    rm -rf "$folder/download"
    touch "$folder/source/$2/.whole"
}

fetch lua5.4 lua
fetch lua5.1 lua51
fetch lua-cjson lua-cjson
fetch cjson cjson
fetch utf8proc utf8proc
mkdir -p "$folder/include/cjson"
cp -p "$folder/source/cjson/cJSON.h" "$folder/include/cjson/"
cp -p /usr/include/xxhash.h "$folder/include/"
# Debian's luaconf.h wants to know for which machine it is.
for version in 5.1 5.4; do
    header=$folder/include/lua$version-deb-multiarch.h
    [ -e "$header" ] || echo '#define DEB_HOST_MULTIARCH "wasm32"' >"$header"
done
