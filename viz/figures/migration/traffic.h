/* traffic.h -- the requests for the migrating slot that the figure shows. */
#ifndef MIGRATION_TRAFFIC_H
#define MIGRATION_TRAFFIC_H

#include "viz/figures/migration/migration.h"
#include "viz/scene/exchanges.h"

#define CHAIN_MAX 3u /* the source, the target and a third node */

/* The latest requests of one sender, oldest first: at most one to each node. */
typedef struct Chain {
    Exchange items[CHAIN_MAX];
    uint32_t count;
} Chain;

typedef struct Traffic {
    HostId client; /* HOST_NONE: none is drawn */
    bool has_operator, is_operator_down;
    HostId third; /* another node that the client asks or the sentence names, or HOST_NONE */
    Chain requests, commands; /* of the client, and of the operator */
    bool has_one_transfer;    /* the beat has exactly one MIGRATE */
    bool numbers_commands;    /* it has several messages of the operator's, or that MIGRATE */
} Traffic;

void traffic_find(const FigureInput *input, const Migration *migration, Traffic *traffic);
/* The last request of the run that was redirected with ASK, or with MOVED, and its repetition. */
bool traffic_find_detour(const FigureInput *input, uint16_t slot, bool is_ask, Chain *chain);
/* Whether the client has changed its map for the slot after a record. */
bool traffic_updates_map(const FigureInput *input, HostId client, uint16_t slot, uint64_t after);

#endif
