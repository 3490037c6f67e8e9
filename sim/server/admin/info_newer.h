/* info_newer.h -- These functions append the fields and sections of INFO that were added after Redis 7.0. Each one
 * appends nothing if the server's version lacks its fields. */
#ifndef SERVER_INFO_NEWER_H
#define SERVER_INFO_NEWER_H

#include "sim/base/text/text.h"

typedef struct Request Request;

/* These append the newer fields to the INFO sections Server, Clients, Stats and Modules. */
void info_newer_server(const Request *request, Text *out);
void info_newer_clients(const Request *request, Text *out);
void info_newer_stats(const Request *request, Text *out);
void info_newer_modules(const Request *request, Text *out);

/* Appends Valkey's INFO section "Cluster Info", which repeats the fields of CLUSTER INFO. */
void info_cluster_info(const Request *request, Text *out);

#endif
