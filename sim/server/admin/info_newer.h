/* info_newer.h -- fields and sections of INFO that Redis 7.0 does not have. Each function appends nothing in a
 * version without its fields. */
#ifndef SERVER_INFO_NEWER_H
#define SERVER_INFO_NEWER_H

#include "sim/base/text/text.h"

typedef struct Request Request;

/* The end of the sections of these names. */
void info_newer_server(const Request *request, Text *out);
void info_newer_clients(const Request *request, Text *out);
void info_newer_stats(const Request *request, Text *out);
void info_newer_modules(const Request *request, Text *out);

/* Valkey's section with the fields of CLUSTER INFO. */
void info_cluster_info(const Request *request, Text *out);

#endif
