/* pause.h -- This module keeps the pauses of a server: those of CLIENT PAUSE, of a manual failover (protocol.md §7)
 * and of an atomic slot migration. Each purpose has its own pause, so ending one does not end the others, and the
 * strictest applies. While writes are paused, no key expires (redis-server 7.0: pauseClients). */
#ifndef SERVER_PAUSE_H
#define SERVER_PAUSE_H

#include "sim/base/text/text.h"

#include <stdint.h>

typedef struct Server Server;

/* The kinds of pause, in order of increasing strictness. */
typedef enum PauseKind { PAUSE_OFF, PAUSE_WRITES, PAUSE_ALL } PauseKind;
typedef enum PausePurpose {
    PAUSE_BY_CLIENT,
    PAUSE_BY_FAILOVER,
    PAUSE_BY_SLOTS, /* an atomic slot migration is handing over its slots */
    PAUSE_PURPOSE_COUNT
} PausePurpose;

typedef struct Pause {
    PauseKind kind;
    uint64_t until_ms; /* when the pause ends, in Unix ms */
} Pause;

/* Starts a pause of clients. If one with this purpose is in effect, the later end and the stricter kind apply. */
void pause_begin(Server *server, PausePurpose purpose, Pause pause, uint64_t now_ms);
void pause_end(Server *server, PausePurpose purpose);
/* Returns the strictest pause in effect. A SHUTDOWN that waits for replicas also pauses writes. */
PauseKind pause_now(const Server *server, uint64_t now_ms);
/* Appends the paused_* fields of Valkey's INFO clients. */
void pause_append_info(const Server *server, uint64_t now_ms, Text *out);

#endif
