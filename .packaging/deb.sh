#!/bin/sh
# `make deb`: a package for the Debian (or Ubuntu) on which it is built, BUILD/slotscope_VERSION_ARCHITECTURE.deb.
#   .packaging/deb.sh BUILD
set -eu
umask 022
out=$1
folder=$out/deb
root=$folder/debian/slotscope
version=$("$out/slotscope" --version | cut -d' ' -f2)
architecture=$(dpkg --print-architecture)
# The time of the last commit, so that the same sources give the same package.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH

rm -rf "$folder"
mkdir -p "$root/DEBIAN"
DESTDIR=$PWD/$root PREFIX=/usr .packaging/install.sh install "$out" >/dev/null
rm "$root/usr/share/slotscope/installed" # dpkg keeps a list of its own
printf 'slotscope (%s) unstable; urgency=medium\n\n  * Built from the sources.\n\n -- the Slotscope authors <slotscope@localhost>  %s\n' \
    "$version" "$(date -R -u -d "@$SOURCE_DATE_EPOCH")" | gzip -9n >"$root/usr/share/doc/slotscope/changelog.gz"

# dpkg-shlibdeps reads the libraries' packages off the programs; it wants a source package around it.
printf 'Source: slotscope\n\nPackage: slotscope\nArchitecture: any\n' >"$folder/debian/control"
libraries=$(cd "$folder" && dpkg-shlibdeps -O debian/slotscope/usr/bin/slotscope debian/slotscope/usr/bin/slotscope-view |
    sed -n 's/^shlibs:Depends=//p')
fonts=$(.ci/packages.sh --fonts | sed 's/ /, /g')
cat >"$root/DEBIAN/control" <<END
Package: slotscope
Version: $version
Architecture: $architecture
Maintainer: the Slotscope authors <slotscope@localhost>
Installed-Size: $(du -sk --apparent-size "$root/usr" | cut -f1)
Depends: $libraries, $fonts
Recommends: man-db
Suggests: ffmpeg
Section: education
Priority: optional
Description: flight simulator for Redis Cluster
 Many virtual nodes carry out the real protocol of Redis Cluster inside a
 deterministic simulator. Lua scripts break things, and a view shows who owns
 which slot, who can reach whom and what every node believes.
 .
 Lessons for a class or for yourself are included: type "slotscope run 9".
END
package=$out/slotscope_${version}_$architecture.deb
dpkg-deb --root-owner-group --build "$root" "$package" >/dev/null
echo "slotscope: $package is built; apt-get install ./$package installs it"
