#!/bin/sh
# `make dist`: gathers the files of a release in a folder, with their checksums.
#   .packaging/dist.sh BUILD STATIC FOLDER      BUILD has the programs and the .deb, STATIC the static program and its notices
set -eu
umask 022
out=$1
static=$2
folder=$3
version=$(.packaging/version.sh)
name=slotscope-$version
# The time of the last commit, so that the same files give the same archive.
epoch=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# pack FOLDER ARCHIVE
pack() {
    tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mode=a+rX,go-w --mtime="@$epoch" -cf "$folder/$2.tar" "$1"
    gzip -9n "$folder/$2.tar"
}

rm -rf "$folder"
mkdir -p "$folder"

# The archive has the layout of an installation, in which the program finds its files relative to itself.
DESTDIR=$work PREFIX=/$name .packaging/install.sh install "$static" >/dev/null
rm "$work/$name/share/slotscope/installed" # only `make uninstall` reads it
cat build/web/notices.txt "$static/notices.txt" >"$work/$name/share/doc/slotscope/copyright"
cp "$work/$name/share/doc/slotscope/copyright" "$work/$name/NOTICES.txt"
pack "$name" "$name-linux-$(uname -m)"

cp -R build/site "$work/$name-site"
pack "$name-site" "$name-site"

mkdir "$work/$name-slides"
for lesson in scenarios/lessons/*.lua; do
    SOURCE_DATE_EPOCH=$epoch "$out/slotscope" render "$lesson" -o "$work/$name-slides/$(basename "$lesson" .lua).pdf" >/dev/null
done
pack "$name-slides" "$name-slides"

cp "build/node/$name.0.tgz" "$folder/"
cp "$out/slotscope_${version}_$(dpkg --print-architecture).deb" "$folder/"

(cd "$folder" && sha256sum -- * >"$work/SHA256SUMS")
cp "$work/SHA256SUMS" "$folder/"
echo "slotscope: the release is in $folder:"
sed 's/^[^ ]*//' "$folder/SHA256SUMS"
