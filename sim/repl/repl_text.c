/* repl_text.c -- the section Replication of INFO, as redis-server 7.0 prints it (§11.2). */
#include "sim/config/rule.h"
#include "sim/repl/repl_state.h"

#include <inttypes.h>

static void append_ip(const AddrState *addrs, AddrId addr, Text *out)
{
    text_append(out, "%s", addr_ip(&addrs[addr]).chars);
}

static void append_hex(const ReplHistory *id, Text *out)
{
    text_append(out, "%s", repl_history_text(id).chars);
}

void repl_append_id(const Repl *repl, Text *out)
{
    append_hex(&repl->id, out);
}

static void append_id(const char *name, const ReplHistory *id, Text *out)
{
    text_append(out, "%s:", name);
    append_hex(id, out);
    text_append(out, "\r\n");
}

static void append_buffer(const Repl *repl, const NodeEnv *env, Text *out)
{
    bool is_redis = rule_on(env->rules, RULE_RDB_CHANNEL);
    const char *name = is_redis ? "replica_full_sync_buffer" : "replicas_repl_buffer";
    if (!is_redis && !rule_on(env->rules, RULE_DUAL_CHANNEL)) return;
    text_append(out, "%s_size:%" PRIu64 "\r\n%s_peak:%" PRIu64 "\r\n", name, repl_buffer_size(repl),
                name, repl->buffer_peak);
    if (!is_redis) return;
    text_append(out, "master_current_sync_attempts:%" PRIu64 "\r\n", repl->attempts);
    text_append(out, "master_total_sync_attempts:%" PRIu64 "\r\n", repl->attempts_total);
    if (repl->state == REPL_CONNECTED)
        text_append(out, "master_link_up_since_seconds:%" PRId32 "\r\n",
                    (int32_t)(repl_now_s(env) - repl->up_since_s));
}

static void append_replica_side(const Repl *repl, const AddrState *addrs, const NodeEnv *env,
                                Text *out)
{
    bool is_up = repl->state == REPL_CONNECTED;
    text_append(out, "role:slave\r\nmaster_host:");
    append_ip(addrs, repl->primary_addr, out);
    text_append(out, "\r\nmaster_port:%u\r\n", addrs[repl->primary_addr].port);
    text_append(out, "master_link_status:%s\r\n", is_up ? "up" : "down");
    if (is_up) {
        text_append(out, "master_last_io_seconds_ago:%" PRId32 "\r\n",
                    (int32_t)(repl_now_s(env) - repl->last_io_s));
    } else {
        text_append(out, "master_last_io_seconds_ago:-1\r\n");
    }
    text_append(out, "master_sync_in_progress:%d\r\n", repl->state == REPL_SYNC);
    uint64_t offset = is_up || repl->cached ? repl_offset(repl) : 1; /* 1: it has no history */
    text_append(out, "slave_read_repl_offset:%" PRIu64 "\r\nslave_repl_offset:%" PRIu64 "\r\n",
                offset, offset);
    append_buffer(repl, env, out);
    if (!is_up) {
        int64_t down_s = repl->down_since_s ? (int32_t)(repl_now_s(env) - repl->down_since_s) : -1;
        text_append(out, "master_link_down_since_seconds:%" PRId64 "\r\n", down_s);
    }
    text_append(out, "slave_priority:100\r\nslave_read_only:1\r\nreplica_announced:1\r\n");
}

static const char *phase_word(const Attached *attached)
{
    switch (attached->phase) {
    case ATTACH_HANDSHAKE:
    case ATTACH_WAIT_CHANNEL:
    case ATTACH_WAIT_START:
    case ATTACH_SAVING:
    case ATTACH_SENDING: return "wait_bgsave"; /* as long as there is a child */
    case ATTACH_SENDING_FILE: return "send_bulk";
    case ATTACH_BUFFERING:
        return attached->channel == CHANNEL_REDIS ? "send_bulk_and_stream" : "bg_transfer";
    case ATTACH_ONLINE: return "online";
    }
    SIM_ASSERT(attached->phase <= ATTACH_ONLINE);
    return "";
}

/* Valkey lists both connections of a replica, and Redis only the main one. */
static bool is_listed(const Attached *attached)
{
    if (attached->is_rdb_channel && attached->channel == CHANNEL_REDIS) return false;
    return attached->phase != ATTACH_HANDSHAKE;
}

static void append_type(const Attached *attached, const NodeEnv *env, Text *out)
{
    const char *type = attached->phase == ATTACH_BUFFERING ? "main-channel" : "replica";
    if (rule_on(env->rules, RULE_DUAL_CHANNEL))
        text_append(out, ",type=%s", attached->is_rdb_channel ? "rdb-channel" : type);
    if (rule_on(env->rules, RULE_REPLIES_OF_REDIS)) text_append(out, ",io-thread=0");
    text_append(out, "\r\n");
}

static void append_replicas(const Repl *repl, uint32_t others, const AddrState *addrs,
                            const NodeEnv *env, Text *out)
{
    uint32_t count = others;
    for (uint32_t i = 0; i < repl->attached.count; i++)
        count += is_listed(&repl->attached.items[i]);
    text_append(out, "connected_slaves:%" PRIu32 "\r\n", count);
    if (repl->cfg.min_replicas_to_write && repl->cfg.min_replicas_max_lag_s) {
        text_append(out, "min_slaves_good_slaves:%" PRIu32 "\r\n", repl_good_replicas(repl));
    }
    uint32_t number = 0;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (!is_listed(attached)) continue;
        bool is_online = attached->phase == ATTACH_ONLINE;
        int32_t lag_s = is_online ? (int32_t)(repl_now_s(env) - attached->since_s) : 0;
        text_append(out, "slave%" PRIu32 ":ip=", number++);
        append_ip(addrs, attached->addr, out);
        text_append(out, ",port=%u,state=%s,offset=%" PRIu64 ",lag=%" PRId32,
                    addrs[attached->addr].port, phase_word(attached), attached->acked, lag_s);
        append_type(attached, env, out);
    }
    if (rule_on(env->rules, RULE_DUAL_CHANNEL))
        text_append(out, "replicas_waiting_psync:%" PRIu32 "\r\n", channel_unclaimed_count(repl));
}

void repl_info_text(const Repl *repl, uint32_t others, const AddrState *addrs, const NodeEnv *env,
                    Text *out)
{
    text_append(out, "# Replication\r\n");
    if (repl->primary == NODE_NONE) text_append(out, "role:master\r\n");
    else append_replica_side(repl, addrs, env, out);
    append_replicas(repl, others, addrs, env, out);
    text_append(out, "master_failover_state:no-failover\r\n");
    append_id("master_replid", &repl->id, out);
    append_id("master_replid2", &repl->id2, out);
    text_append(out, "master_repl_offset:%" PRIu64 "\r\n", repl->offset);
    if (repl_no_id(&repl->id2)) text_append(out, "second_repl_offset:-1\r\n");
    else text_append(out, "second_repl_offset:%" PRIu64 "\r\n", repl->id2_end);
    uint64_t length = repl->has_backlog ? repl->offset + 1 - repl->backlog_start : 0;
    text_append(out, "repl_backlog_active:%d\r\n", repl->has_backlog);
    text_append(out, "repl_backlog_size:%" PRIu64 "\r\n", repl->cfg.repl_backlog_size);
    text_append(out, "repl_backlog_first_byte_offset:%" PRIu64 "\r\n",
                repl->has_backlog ? repl->backlog_start : 0);
    text_append(out, "repl_backlog_histlen:%" PRIu64 "\r\n", length);
}
