#!/bin/sh
# `make npm-package`: packs FOLDER/slotscope-VERSION.tgz from the files that viz/node/node.mk has built there.
#   .packaging/npm.sh FOLDER VERSION
# The package has the layout of an installation, in which the program finds its files relative to itself.
set -eu
folder=$1
package=$folder/package
share=$package/share/slotscope
web=build/web

rm -rf "$package"
mkdir -p "$package/bin" "$share/player" "$share/lua"
cp "$folder/slotscope.cjs" "$folder/runtime.wasm" "$package/bin/"
cp "$folder/runtime.js" "$package/bin/runtime.cjs"
chmod 755 "$package/bin/slotscope.cjs"
cp -R scenarios "$share/"
cp lua/api/slotscope.d.lua "$share/lua/"
cp -R "$web"/player.* "$web"/site*.* "$web/editor.js" "$web/notices.txt" "$web/manual" "$share/player/"
cp LICENSE "$package/"
{
    cat "$web/notices.txt"
    printf '\n\nZstandard\n---------\n\n'
    cat build/source/zstd/LICENSE
} >"$package/NOTICES.txt"
# `private` keeps npm from publishing the package, because the project does not own this name in the registry.
cat >"$package/package.json" <<END
{
  "name": "slotscope",
  "version": "$2",
  "description": "A flight simulator for Redis Cluster and Valkey",
  "license": "MIT",
  "private": true,
  "bin": { "slotscope": "bin/slotscope.cjs" },
  "engines": { "node": ">=26" }
}
END
(cd "$folder" && npm pack --silent --offline ./package >/dev/null)
echo "slotscope: the npm package is $folder/slotscope-$2.tgz"
