#!/bin/sh
# Makes GCC 16 from conda-forge the `gcc` of a Debian container, with Debian's headers and libraries. For root.
set -eu
prefix=/opt/gcc-16
micromamba create --quiet --yes --prefix $prefix --channel conda-forge gcc_impl_linux-64=16
tools=$prefix/bin/x86_64-conda-linux-gnu
printf '#!/bin/sh\nexec %s-gcc --sysroot=/ "$@"\n' $tools >/usr/local/bin/gcc
chmod +x /usr/local/bin/gcc
ln -sf $tools-gcc-ar /usr/local/bin/gcc-ar
