/* condition.h -- what keeps a server from serving or replicating, read without changing it. */
#ifndef SERVER_CONDITION_H
#define SERVER_CONDITION_H

#include "sim/base/slice.h"
#include "sim/base/time.h"
#include "sim/config/rules.h"
#include "sim/server/pause.h"

typedef struct ServerCondition {
    uint64_t used_memory;
    bool is_out_of_memory; /* as a primary it answers writes with OOM */
    bool has_disk_error;   /* it answers writes with MISCONF */
    bool has_save_error;   /* and does so until a snapshot succeeds, even with room on the disk */
    bool may_skip_nodes;   /* it survives a failed save of nodes.conf */
    bool is_in_script;     /* for longer than busy-reply-threshold */
    PauseKind pause;
    SimSpan pause_ends_in;
    uint64_t password,
        masterauth; /* password_hash of what replicas must give, and of what it gives */
} ServerCondition;

ServerCondition server_condition(const Server *server, SimTime now);
uint16_t server_condition_flags(const Server *server, SimTime now); /* sim/trace/observed.h */
uint64_t password_hash(Slice password);                             /* 0 for the empty one */
/* Is maxmemory so low that even a server without keys exceeds it? */
bool maxmemory_is_below_startup(uint64_t maxmemory, Profile version);

#endif
