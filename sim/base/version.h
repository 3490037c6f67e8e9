/* version.h -- This header defines the version of Slotscope for traces, --version and .packaging/version.sh. */
#ifndef BASE_VERSION_H
#define BASE_VERSION_H

#define SLOTSCOPE_VERSION "1.5"

#endif
