/* tracking.h -- This module sends the invalidation messages of CLIENT TRACKING, on which client-side caching relies
 * (redis-server 7.0: tracking.c). By default, a client is notified once for each key that it has read; with BCAST, for
 * every key that has one of its prefixes. Clients are identified by Client.shown_id, even after they disconnect. */
#ifndef SERVER_TRACKING_H
#define SERVER_TRACKING_H

#include "sim/base/text/text.h"
#include "sim/store/types/dict.h"

typedef struct Client Client;
typedef struct Request Request;
typedef struct Server Server;
typedef struct NodeEnv NodeEnv;

typedef struct TrackingClient { /* the CLIENT TRACKING options of one client */
    bool is_on, broadcasts, opt_in, opt_out, no_loop;
    bool caches;    /* CLIENT CACHING was sent, and applies to the next command or transaction */
    bool is_broken; /* the client named by REDIRECT has disconnected */
    /* The ID of the client that receives this client's invalidation messages (REDIRECT); 0 if none. */
    uint32_t redirect;
    Text own; /* invalidations caused by the client's own command; they are sent after the reply */
} TrackingClient;

typedef struct ChangedKey {
    Blob name;
    uint32_t by; /* the ID of the client that changed the key last; 0 if none */
} ChangedKey;

typedef struct TrackedPrefix {
    Blob prefix;
    ARRAY_OF(uint32_t) clients;
    /* The changed keys with this prefix, sorted. Their invalidations are sent before the event loop sleeps. */
    ARRAY_OF(ChangedKey) keys;
} TrackedPrefix;

typedef struct Tracking {
    uint32_t clients; /* the number of clients with tracking on */
    /* Maps a key to the uint32_t IDs of the clients that have read it; NULL until needed. */
    Dict *keys;
    uint64_t items;                   /* the total number of client IDs in `keys` */
    uint64_t keys_max;                /* tracking-table-max-keys; 0 means no limit */
    ARRAY_OF(TrackedPrefix) prefixes; /* the key prefixes of clients in BCAST mode, sorted */
} Tracking;

void tracking_deinit(Server *server);
void tracking_end(Server *server, Client *client); /* turns tracking off, if it is on */
/* Notifies the tracking clients of the changes that the keyspace has recorded. */
void tracking_on_changes(Server *server);
/* Records the keys that an executed command has read, because its client may now cache them. */
void tracking_remember(const Request *request);
void tracking_before_sleep(Server *server); /* sends the BCAST invalidations */
void tracking_on_config(Server *server); /* applies the settings; also call it for a new keyspace */

/* This and the following functions serve the CLIENT TRACKING command (client_tracking.c). */
void tracking_begin(Server *server, Client *client);
void tracking_add_prefix(Server *server, const Client *client, Slice name);
bool tracking_has_prefix(const TrackedPrefix *prefix, const Client *client);

#endif
