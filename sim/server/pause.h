/* pause.h -- CLIENT PAUSE, the pause of a manual failover (protocol.md §7), and that of an atomic slot
 * migration.
 *
 * Each purpose has its own pause: the end of one leaves the other. The stricter one counts. While
 * writes are paused the data stands still: nothing expires (redis-server 7.0: pauseClients). */
#ifndef SERVER_PAUSE_H
#define SERVER_PAUSE_H

#include "sim/base/text/text.h"

#include <stdint.h>

typedef struct Server Server;

typedef enum PauseKind { PAUSE_OFF, PAUSE_WRITES, PAUSE_ALL } PauseKind; /* the stricter, later */
typedef enum PausePurpose {
    PAUSE_BY_CLIENT, /* CLIENT PAUSE */
    PAUSE_BY_FAILOVER,
    PAUSE_BY_SLOTS, /* an atomic slot migration hands over */
    PAUSE_PURPOSE_COUNT
} PausePurpose;

typedef struct Pause {
    PauseKind kind;
    uint64_t until_ms; /* Unix ms */
} Pause;

/* A purpose that has a pause already gets the longer time and the stricter kind of both. */
void pause_begin(Server *server, PausePurpose purpose, Pause pause, uint64_t now_ms);
void pause_end(Server *server, PausePurpose purpose);
/* What is paused now; a SHUTDOWN that waits for replicas pauses writes, too. */
PauseKind pause_now(const Server *server, uint64_t now_ms);
/* The fields paused_* of Valkey's INFO clients. */
void pause_append_info(const Server *server, uint64_t now_ms, Text *out);

#endif
