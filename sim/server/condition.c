/* condition.c -- reports what keeps a server from serving or replicating: pauses, full memory and disk errors. */
#include "sim/server/condition.h"

#include "sim/base/hash/crc64.h"
#include "sim/server/server_internal.h"
#include "sim/trace/observed.h"

/* The length reported for a client pause without a deadline (default of cluster-slot-migration-write-pause-timeout). */
#define PAUSE_ASSUMED_MS 10000

uint64_t password_hash(Slice password)
{
    return password.size == 0 ? 0 : crc64_of(password.chars, password.size) | 1;
}

static bool is_out_of_memory(const Server *server)
{
    const NodeConfig *cfg = &server->parts.node->cfg;
    if (cfg->maxmemory == 0 || memory_used(server) <= cfg->maxmemory) return false;
    if (cfg->maxmemory_policy == POLICY_NOEVICTION) return true;
    bool only_volatile = eviction_is_volatile(cfg);
    if (only_volatile && keyspace_total_expires(server->parts.keys) == 0) return true;
    return memory_used(server) - memory_data(server) > cfg->maxmemory;
}

uint16_t server_condition_flags(const Server *server, SimTime now)
{
    PauseKind pause = pause_now(server, server_unix_ms(server->parts.unix_base_ms, now));
    uint16_t flags = 0;
    if (pause == PAUSE_WRITES) flags |= CONDITION_WRITES_PAUSED;
    if (pause == PAUSE_ALL) flags |= CONDITION_ALL_PAUSED;
    if (server->persist.is_loading || repl_loading(server->parts.repl) == REPL_LOADS)
        flags |= CONDITION_LOADING;
    if (server_is_busy(server)) flags |= CONDITION_BUSY;
    if (repl_lacks_replicas(server->parts.repl)) flags |= CONDITION_NOREPLICAS;
    /* Do not report OOM while clients are paused, because the server then does not check maxmemory. */
    if (pause == PAUSE_OFF && is_out_of_memory(server)) flags |= CONDITION_OOM;
    if (diskerror_awaits_save(server)) flags |= CONDITION_SAVE_FAILS;
    if (diskerror_misconf(server)) flags |= CONDITION_MISCONF;
    if (server->parts.node->cfg.allow_reads_when_down) flags |= CONDITION_READS_WHEN_DOWN;
    if (server->evicted > 0) flags |= CONDITION_HAS_EVICTED;
    return flags;
}

ReasonId server_block_reason(const Server *server, uint32_t *connection)
{
    *connection = server->migrate.socket;
    if (migrate_is_running(server)) return REASON_MIGRATE;
    return server_is_in_script(server) ? REASON_SCRIPT : REASON_LONG_COMMAND;
}

SimSpan server_disk_wait(const Server *server)
{
    return server->persist.waited;
}

ServerCondition server_condition(const Server *server, SimTime now)
{
    uint64_t now_ms = server_unix_ms(server->parts.unix_base_ms, now), left_ms = 0;
    for (uint32_t i = 0; i < PAUSE_PURPOSE_COUNT; i++) {
        const Pause *pause = &server->pauses[i];
        uint64_t left = pause->kind == PAUSE_OFF ? 0 : clock_since(pause->until_ms, now_ms);
        if (left > 0 && pause->until_ms == UINT64_MAX) left = PAUSE_ASSUMED_MS;
        if (left > left_ms) left_ms = left;
    }
    return (ServerCondition){
        .used_memory = memory_used(server),
        .is_out_of_memory = is_out_of_memory(server),
        .has_disk_error = diskerror_misconf(server) != NULL,
        .may_skip_nodes = server_may_skip_nodes(server),
        .has_save_error = diskerror_awaits_save(server),
        .is_in_script = server_is_busy(server),
        .pause = pause_now(server, now_ms),
        .pause_ends_in = left_ms * SIM_MS,
        .password = password_hash(blob_slice(auth_replica_user(server)->secret)),
        .masterauth = password_hash(configure_kept(server, "masterauth")),
    };
}
