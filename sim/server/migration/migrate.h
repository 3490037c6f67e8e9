/* migrate.h -- This module implements MIGRATE, which sends keys to another server over a connection that this server
 * opens (protocol.md §9.6; redis-server 7.0: cluster.c, migrateCommand).
 *
 * redis-server connects, writes and reads inside the command, and nothing else runs meanwhile. The simulator suspends
 * the server instead (outbound.h), and continues the command at each event of the connection:
 *
 * Connecting: a timeout ends the command with "IOERR connecting", and a refused connection with "IOERR writing".
 * Reading: the last reply ends it with +OK or the target's first error. A timeout or a closed connection ends it with
 * "IOERR reading"; the acknowledged keys are gone from this server, and the others stay.
 *
 * After an error other than a timeout, the command is retried once if no reply had arrived, because a cached connection
 * may have been closed. Each key is deleted when the target acknowledges it, and the deletions are propagated as one
 * DEL at the end. Simplified: the kernel accepts all bytes at once, so a write never blocks. */
#ifndef SERVER_MIGRATE_H
#define SERVER_MIGRATE_H

#include "sim/server/client.h"
#include "sim/server/migration/outbound.h"

#define MIGRATE_SOCKETS_MAX   64 /* the most cached connections (MIGRATE_SOCKET_CACHE_ITEMS) */
#define MIGRATE_SOCKET_IDLE_S 10 /* idle time before closing (MIGRATE_SOCKET_CACHE_TTL) */
#define MIGRATE_TIMEOUT_MS    1000

/* A connection that is cached for the next MIGRATE to the same address. */
typedef struct MigrateSocket {
    Blob place; /* "host:port", as given in the command */
    OutboundId id;
    int64_t last_db; /* the database of the last SELECT; -1 if SELECT must be sent */
    uint64_t used_s; /* Unix time of the last use */
    bool is_closed;  /* the peer has closed the connection; the next write will detect that */
} MigrateSocket;

typedef enum MigrateStep { MIGRATE_NONE, MIGRATE_CONNECTING, MIGRATE_READING } MigrateStep;

/* The state of a server's running MIGRATE, and its cached connections. */
typedef struct Migrate {
    MigrateStep step;
    ClientId client;
    Keyspace *from;  /* the client's selected database */
    Pending command; /* a copy of MIGRATE's arguments, into which the Slice fields point */
    bool copy, replace, may_retry;
    bool in_call; /* MIGRATE is still in its initial call, and has not waited for the network */
    Slice user, password; /* from AUTH or AUTH2; password.chars is NULL without them */
    int64_t db;
    SimSpan timeout; /* MIGRATE's timeout, which restarts at each wait for the target */
    SimTime started;
    Slices keys;       /* the keys that exist on this server and were sent */
    Slices deleted;    /* the DEL to propagate: "DEL", followed by the keys deleted so far */
    uint32_t answered; /* the number of RESTORE replies read so far */
    /* A reply to AUTH or SELECT is expected before the RESTORE replies. */
    bool wants_auth, wants_select;
    Text refusal; /* the error reply to AUTH or SELECT, which fails every key */
    Text error;   /* the first error reply that the target server has sent */
    Text input;   /* received bytes that do not form a complete line yet */
    OutboundId socket;
    ARRAY_OF(MigrateSocket) sockets;
} Migrate;

void migrate_init(Server *server);
bool migrate_is_running(const Server *server);
/* Closes the cached connections that have been idle for MIGRATE_SOCKET_IDLE_S (Redis: migrateCloseTimedoutSockets). */
void migrate_on_cron(Server *server, NodeEnv *env);
void migrate_deinit(Server *server);

#endif
