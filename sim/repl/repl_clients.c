/* repl_clients.c -- connections of replication as the clients that they are in redis-server: CLIENT
 * LIST shows them, CLIENT KILL closes them, CLIENT PAUSE holds those that are not replicas yet
 * (redis-server 7.0: networking.c, replication.c). */
#include "sim/repl/repl_state.h"

#define CLIENT_ID_FIRST 3 /* redis-server takes two for clients of its own */

uint32_t repl_next_client_id(Repl *repl)
{
    return CLIENT_ID_FIRST + repl->client_ids++;
}

void repl_new_primary_client(Repl *repl, const NodeEnv *env)
{
    repl->primary_client = repl_next_client_id(repl);
    repl->primary_client_since_s = repl_now_s(env);
}

static ReplClient primary_client(const Repl *repl, const NodeEnv *env)
{
    return (ReplClient){.id = repl->primary_client,
                        .link = repl->link,
                        .addr = repl->primary_addr,
                        .is_primary = true,
                        .age_s = repl_now_s(env) - repl->primary_client_since_s,
                        .idle_s = repl_now_s(env) - repl->last_io_s};
}

static ReplClient attached_client(const Attached *attached, const NodeEnv *env)
{
    bool is_replica = attached->phase != ATTACH_HANDSHAKE;
    return (ReplClient){.id = attached->client,
                        .link = attached->link,
                        .addr = attached->listens,
                        .is_replica = is_replica,
                        .is_rdb_channel =
                            attached->is_rdb_channel && attached->channel == CHANNEL_REDIS,
                        .waits = attached->is_held,
                        .last = attached->last,
                        .age_s = repl_now_s(env) - attached->opened_s,
                        .idle_s = repl_now_s(env) - attached->since_s};
}

bool repl_client_after(const Repl *repl, uint32_t id, const NodeEnv *env, ReplClient *client)
{
    bool found = repl->state == REPL_CONNECTED && repl->primary_client > id;
    if (found) *client = primary_client(repl, env);
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const Attached *attached = &repl->attached.items[i];
        if (attached->client <= id || (found && attached->client > client->id)) continue;
        *client = attached_client(attached, env);
        found = true;
    }
    return found;
}

void repl_close_client(Repl *repl, uint32_t id, NodeEnv *env)
{
    if (repl->state == REPL_CONNECTED && repl->primary_client == id) {
        repl_drop_primary(repl, env);
        return;
    }
    for (uint32_t i = repl->attached.count; i-- > 0;)
        if (repl->attached.items[i].client == id) primary_disconnect(repl, i, env);
}

/* --- CLIENT PAUSE --- */

/* A replica waits for the answer to each word of its handshake: one is held at most. */
void repl_hold_message(Attached *attached, const ReplMsg *msg, Mem *mem)
{
    SIM_ASSERT(!attached->is_held);
    attached->is_held = true;
    attached->held = *msg;
    attached->held.content = blob_copy(mem, blob_slice(msg->content));
}

void repl_hold_handshakes(Repl *repl, bool hold, NodeEnv *env)
{
    bool was_held = repl->holds_handshakes;
    repl->holds_handshakes = hold;
    if (hold || !was_held) return;
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (!attached->is_held) continue;
        ReplMsg msg = attached->held;
        attached->is_held = false;
        attached->held = (ReplMsg){0};
        primary_on_message(repl, attached->link, &msg, env);
        blob_free(env->mem, &msg.content);
    }
    repl_note_changes(repl, env);
}
