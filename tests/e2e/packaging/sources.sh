#!/bin/sh
# .packaging/sources.sh with a table of its own and a curl that reads a folder: what it accepts, and what it says when it cannot
# get a file. Nothing is downloaded.
#   tests/e2e/packaging/sources.sh
set -u
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
suite=sources
. tests/e2e/count.sh

cp .packaging/sources.sh "$work/"
cd "$work" || exit 2
mkdir -p bin demo-1.0 mirror/pool/main/d
cat >bin/curl <<'END'
#!/bin/sh
while [ "$1" != --output ]; do shift; done
cp "${4#https://}" "$2" 2>/dev/null || { echo "curl: error 404" && exit 22; }
END
chmod +x bin/curl
echo 'int demo;' >demo-1.0/demo.c
tar -czf demo.tar.gz demo-1.0
checksum_of() { { sha256sum || shasum -a 256; } <"$1" 2>/dev/null | cut -d ' ' -f 1; }
checksum=$(checksum_of demo.tar.gz)
printf '# A comment.\ndemo d/demo_1.0.orig.tar.gz\n  %s\n  https://demo.invalid/demo.tar.gz\n' "$checksum" >sources.txt
pooled=mirror/pool/main/d/demo_1.0.orig.tar.gz

fetch() { PATH=$work/bin:$PATH DEBIAN_MIRROR=mirror/ ./sources.sh "$1" >out 2>&1; }

# refuses LIBRARY PATTERN
refuses() {
    checks=$((checks + 1))
    fetch "$1"
    if [ $? != 2 ] || [ -e "build/source/$1" ] || ! tr '\n' ' ' <out | grep -q "$2"; then
        fail "expected a refusal with '$2': $(cat out)"
    fi
}

# unpacks WHAT
unpacks() {
    checks=$((checks + 1))
    if ! fetch demo || ! cmp -s demo-1.0/demo.c build/source/demo/demo.c; then fail "$1 is not used: $(cat out)"; fi
}

refuses other 'has no library other'
refuses demo "$pooled cannot be fetched (curl: error 404).*DEBIAN_MIRROR.*save https://demo.invalid/demo.tar.gz in"
echo 'another file' >$pooled
refuses demo 'does not have the SHA-256'
cp demo.tar.gz $pooled
unpacks "the mirror's archive"
rm -r mirror build/source/demo
mv build/source/archives/demo_1.0.orig.tar.gz "build/source/archives/any name"
unpacks "a saved archive"
rm -r build/source/archives
unpacks "the unpacked folder"

mkdir -p demo.invalid "${pooled%/*}"
cp demo.tar.gz demo.invalid/
rm -r build
unpacks "the second address, after a missing file,"
echo 'another file' >$pooled
rm -r build
unpacks "the second address, after a wrong file,"
echo 'not in Debian' >demo-1.0/manual.txt
tar -czf demo.invalid/demo.tar.gz demo-1.0
rm -r build
refuses demo 'demo.invalid/demo.tar.gz does not have the SHA-256'
echo "  $(checksum_of demo.invalid/demo.tar.gz)" >>sources.txt
unpacks "an archive with the second checksum"
rm -r demo.invalid build/source/demo
unpacks "a saved archive with the second checksum"

verdict "fetching"
