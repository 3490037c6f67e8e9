/* tracking.h -- CLIENT TRACKING: clients that keep keys are told when those change (redis-server
 * 7.0: tracking.c).
 *
 * Usually a client is told of the keys that it has read, once each; with BCAST of all keys that
 * begin with one of its prefixes. Clients are named by Client.shown_id, also those that are gone. */
#ifndef SERVER_TRACKING_H
#define SERVER_TRACKING_H

#include "sim/base/text/text.h"
#include "sim/store/types/dict.h"

typedef struct Client Client;
typedef struct Request Request;
typedef struct Server Server;
typedef struct NodeEnv NodeEnv;

typedef struct TrackingClient { /* what a client has asked for */
    bool is_on, broadcasts, opt_in, opt_out, no_loop;
    bool caches;       /* CLIENT CACHING, for the next command or transaction */
    bool is_broken;    /* the client that was to hear is gone */
    uint32_t redirect; /* who hears in its place; 0 nobody */
    Text own;          /* messages about its own command, which come behind the reply */
} TrackingClient;

typedef struct ChangedKey {
    Blob name;
    uint32_t by; /* who changed it last; 0 nobody */
} ChangedKey;

typedef struct TrackedPrefix {
    Blob prefix;
    ARRAY_OF(uint32_t) clients;
    ARRAY_OF(ChangedKey) keys; /* in order, until the event loop sleeps */
} TrackedPrefix;

typedef struct Tracking {
    uint32_t clients;  /* that track */
    Dict *keys;        /* by name: the uint32_t numbers of those who have read it; NULL at first */
    uint64_t items;    /* such numbers */
    uint64_t keys_max; /* tracking-table-max-keys; 0 no limit */
    ARRAY_OF(TrackedPrefix) prefixes; /* in order */
} Tracking;

void tracking_deinit(Server *server);
void tracking_end(Server *server, Client *client); /* if it tracks */
/* The keyspaces have noted what has changed: whoever tracks it is told. */
void tracking_on_changes(Server *server);
/* A command has been executed: its client may know these keys now. */
void tracking_remember(const Request *request);
void tracking_before_sleep(Server *server); /* BCAST */
void tracking_on_config(Server *server);    /* also when there is a new keyspace */

/* For client_tracking.c. */
void tracking_begin(Server *server, Client *client);
void tracking_add_prefix(Server *server, const Client *client, Slice name);
bool tracking_has_prefix(const TrackedPrefix *prefix, const Client *client);

#endif
