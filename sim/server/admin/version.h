/* version.h -- A ServerVersion holds the name and version number by which a server identifies itself, so that INFO,
 * HELLO and LOLWUT agree. */
#ifndef SERVER_VERSION_H
#define SERVER_VERSION_H

#include "sim/config/rules.h"

/* For compatibility with old clients, Valkey also reports the version of Redis from which it was forked. */
#define VERSION_REDIS_OF_VALKEY "7.2.4"

typedef struct ServerVersion {
    const char *name, *number; /* for example "valkey" and "9.1.0" */
    const char *title;         /* the capitalized name, for example "Valkey" */
    const char *info;          /* the first lines of INFO server */
    const char *mode; /* the name of the INFO field whose value is "cluster" in cluster mode */
    /* The name, path and options of the module that this version has built in; NULL if there is none. */
    const char *module, *module_path, *module_options;
} ServerVersion;

ServerVersion version_of(const Rules *rules);

#endif
