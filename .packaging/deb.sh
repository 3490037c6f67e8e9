#!/bin/sh
# `make deb`: a package for the Debian (or Ubuntu) on which it is built, BUILD/slotscope_VERSION_ARCHITECTURE.deb.
#   .packaging/deb.sh BUILD PROGRAMS      PROGRAMS is the folder with the programs
# DEBFULLNAME and DEBEMAIL name the maintainer, as for Debian's own tools. The default address is in a reserved domain.
set -eu
umask 022
out=$1
programs=$2
folder=$out/deb
root=$folder/debian/slotscope
version=$(.packaging/version.sh)
maintainer="${DEBFULLNAME:-The Slotscope authors} <${DEBEMAIL:-maintainer@slotscope.invalid}>"
architecture=$(dpkg --print-architecture)
# The files of the package get the time of the last commit.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git --git-dir=.git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH

if [ ! -f "$programs/slotscope-view" ]; then
    echo "slotscope: a package needs $programs/slotscope-view; \`make deb\` builds it" >&2
    exit 2
fi
rm -rf "$folder"
mkdir -p "$root/DEBIAN"
DESTDIR=$PWD/$root PREFIX=/usr .packaging/install.sh install "$programs" >/dev/null
rm "$root/usr/share/slotscope/installed" # dpkg keeps a list of its own
printf 'slotscope (%s) unstable; urgency=medium\n\n  * Built from the sources.\n\n -- %s  %s\n' \
    "$version" "$maintainer" "$(date -R -u -d "@$SOURCE_DATE_EPOCH")" | gzip -9n >"$root/usr/share/doc/slotscope/changelog.gz"

# dpkg-shlibdeps reads the libraries' packages off the programs; it wants a source package around it.
printf 'Source: slotscope\n\nPackage: slotscope\nArchitecture: any\n' >"$folder/debian/control"
libraries=$(cd "$folder" && dpkg-shlibdeps -O debian/slotscope/usr/bin/slotscope debian/slotscope/usr/bin/slotscope-view |
    sed -n 's/^shlibs:Depends=//p')
fonts=$(.packaging/packages.sh --fonts | sed 's/ /, /g')
cat >"$root/DEBIAN/control" <<END
Package: slotscope
Version: $version
Architecture: $architecture
Maintainer: $maintainer
Installed-Size: $(du -sk --apparent-size "$root/usr" | cut -f1)
Depends: $libraries
Recommends: $fonts, man-db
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
(cd "$root" && find usr -type f | LC_ALL=C sort | xargs md5sum >DEBIAN/md5sums)
package=$out/slotscope_${version}_$architecture.deb
dpkg-deb --root-owner-group --build "$root" "$package" >/dev/null
echo "slotscope: $package is built; apt-get install ./$package installs it"
