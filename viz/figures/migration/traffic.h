/* traffic.h -- This module selects the few requests for the migrating slot that the figure shows, out of all that
 * clients and the operator have sent. */
#ifndef MIGRATION_TRAFFIC_H
#define MIGRATION_TRAFFIC_H

#include "viz/figures/migration/migration.h"
#include "viz/scene/exchanges.h"
#include "viz/scene/request_path.h"

#define CHAIN_MAX 3u /* one request each to the source, the target and a third node */

/* The latest requests of one sender, oldest first: at most one to each node. */
typedef struct Chain {
    Exchange items[CHAIN_MAX];
    uint32_t count;
} Chain;

typedef struct Traffic {
    HostId client; /* the client that is drawn, or HOST_NONE */
    bool has_operator, is_operator_down;
    HostId third; /* another node that the client asks or the lesson names, or HOST_NONE */
    Chain requests, commands; /* the client's latest requests; the operator's latest commands */
    bool has_one_transfer;    /* the beat has exactly one MIGRATE */
    bool numbers_commands;    /* number the arrows, as the beat has several commands or a MIGRATE */
} Traffic;

void traffic_find(const FigureInput *input, const Migration *migration, Traffic *traffic);
/* Finds the last request that was redirected (by ASK if `is_ask`, else by MOVED), together with its retry. */
bool traffic_find_detour(const FigureInput *input, uint16_t slot, bool is_ask, Chain *chain);
/* Whether the client has changed its slot map for this slot after record `after`. */
bool traffic_updates_map(const FigureInput *input, HostId client, uint16_t slot, uint64_t after);

#endif
