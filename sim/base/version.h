/* version.h -- the version of Slotscope. Traces, --version and packages (.packaging/version.sh) take it from here. */
#ifndef BASE_VERSION_H
#define BASE_VERSION_H

#define SLOTSCOPE_VERSION "1.1"

#endif
