/* version.h -- what a server says that it is: in INFO, HELLO and LOLWUT. */
#ifndef SERVER_VERSION_H
#define SERVER_VERSION_H

#include "sim/config/rules.h"

/* For old clients, Valkey names the last version of Redis that it was made from. */
#define VERSION_REDIS_OF_VALKEY "7.2.4"

typedef struct ServerVersion {
    const char *name, *number; /* "valkey", "9.1.0" */
    const char *title;         /* "Valkey" */
    const char *info;          /* its first lines in INFO */
    const char *mode;          /* the field of INFO that says "cluster" */
    /* The built-in module; NULL if there is none. */
    const char *module, *module_path, *module_options;
} ServerVersion;

const ServerVersion *version_of(const Rules *rules);

#endif
