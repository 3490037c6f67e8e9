/* repl_log.c -- lines of the server log about replication whose wording depends on the state. The texts are rows of
 * sim/cluster/log/log_lines.def. */
#include "sim/cluster/log/logevent.h"
#include "sim/repl/repl_state.h"

#include <inttypes.h>
#include <stdio.h>

HistoryText repl_history_text(const ReplHistory *id)
{
    HistoryText text;
    for (size_t i = 0; i < ARRAY_LENGTH(id->words); i++)
        snprintf(text.chars + 8 * i, 9, "%08" PRIx32, id->words[i]);
    return text;
}

void repl_log_refusal(const Repl *repl, const Attached *attached, const ReplMsg *psync,
                      const NodeEnv *env)
{
    if (!env->log) return;
    HistoryText asked = repl_history_text(&psync->history);
    HistoryText id = repl_history_text(&repl->id);
    HistoryText id2 = repl_history_text(&repl->id2);
    int64_t offset = (int64_t)psync->offset;
    bool is_current = repl_same_id(&psync->history, &repl->id);
    if (repl_no_id(&psync->history))
        LOG_EVENT(env, LOG_FULL_SYNC_REQUESTED, .addr = attached->addr);
    else if (!is_current && !repl_same_id(&psync->history, &repl->id2))
        LOG_EVENT(env, LOG_PSYNC_OTHER_ID, .texts = {asked.chars, id.chars, id2.chars});
    else if (!is_current && psync->offset > repl->id2_end)
        LOG_EVENT(env, LOG_PSYNC_BEYOND_ID2, .numbers = {offset, (int64_t)repl->id2_end});
    else
        LOG_EVENT(env, LOG_PSYNC_BEYOND_BACKLOG, .addr = attached->addr, .texts = {asked.chars},
                  .numbers = {offset, (int64_t)repl->backlog_start, (int64_t)repl->offset + 1});
}

void repl_log_lost_replica(const Attached *attached, const NodeEnv *env)
{
    if (attached->phase == ATTACH_HANDSHAKE) return;
    LOG_EVENT(env, attached->is_rdb_channel ? LOG_CHANNEL_CLOSED : LOG_REPLICA_LOST,
              .addr = attached->addr);
}

void repl_log_timeout(const Repl *repl, const NodeEnv *env)
{
    if (repl->state == REPL_CONNECTED) LOG_EVENT(env, LOG_PRIMARY_TIMEOUT);
    else if (repl->state == REPL_SYNC) LOG_EVENT(env, LOG_TRANSFER_TIMEOUT);
    else if (repl->state == REPL_CONNECTING) LOG_EVENT(env, LOG_CONNECT_TIMEOUT);
}

void repl_log_link_down(const Repl *repl, const NodeEnv *env)
{
    if (repl->state == REPL_SYNC) LOG_EVENT(env, LOG_TRANSFER_FAILED);
    else if (repl->state == REPL_CONNECTING && repl->step == FOLLOW_CONNECT)
        LOG_EVENT(env, LOG_CONNECT_REFUSED);
}

void repl_log_role(const Repl *repl, const NodeEnv *env)
{
    if (env->log) env->log->is_replica = repl->primary != NODE_NONE;
}
