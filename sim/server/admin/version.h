/* version.h -- A ServerVersion holds the name and version number by which a server identifies itself, so that INFO,
 * HELLO and LOLWUT agree. */
#ifndef SERVER_VERSION_H
#define SERVER_VERSION_H

#include "sim/base/text/text.h"
#include "sim/config/rules.h"

/* For compatibility with old clients, Valkey also reports the version of Redis from which it was forked. */
#define VERSION_REDIS_OF_VALKEY "7.2.4"

typedef struct ServerVersion {
    const char *name, *title; /* for example "valkey" and "Valkey" */
    ReleaseText number;
    const char *mode; /* the name of the INFO field whose value is "cluster" in cluster mode */
    /* The name, path and options of the module that this version has built in; NULL if there is none. */
    const char *module, *module_path, *module_options;
} ServerVersion;

ServerVersion version_of(const Rules *rules);
/* Appends the first lines of INFO server. */
void version_append_info(const Rules *rules, Text *out);

#endif
