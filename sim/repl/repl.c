/* repl.c -- life of the data side of a process, its time, its facts, and its wishes (protocol.md
 * §10).
 *
 * Redis: replication.c, whose function names are cited. */
#include "sim/base/placeholder.h"
#include "sim/cluster/log/logevent.h"
#include "sim/repl/repl_state.h"
#include "sim/store/journal.h"
#include "sim/store/select.h"
#include "sim/trace/record.h"

#define TICKS_PER_CRON 10 /* replicationCron runs once a second */

/* --- small things --- */

uint32_t repl_now_s(const NodeEnv *env)
{
    return env->now_ms / 1000;
}

ReplHistory repl_draw_id(NodeEnv *env)
{
    ReplHistory id;
    for (uint32_t i = 0; i < ARRAY_LENGTH(id.words); i++)
        id.words[i] = (uint32_t)rng_next(env->rng);
    id.words[0] |= 1; /* never "none" */
    return id;
}

bool repl_same_id(const ReplHistory *a, const ReplHistory *b)
{
    uint32_t difference = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(a->words); i++) difference |= a->words[i] ^ b->words[i];
    return difference == 0;
}

bool repl_no_id(const ReplHistory *id)
{
    static const ReplHistory none = {{0}};
    return repl_same_id(id, &none);
}

void repl_wish(Repl *repl, ReplWish item, NodeEnv *env)
{
    if (repl->wish_head == repl->wishes.count) {
        array_clear(&repl->wishes);
        repl->wish_head = 0;
    }
    array_push(env->mem, &repl->wishes, item);
}

void repl_send(Repl *repl, LinkId link, ReplMsg msg, NodeEnv *env)
{
    SIM_ASSERT(link != LINK_NONE);
    if (msg.bytes == 0) msg.bytes = replmsg_wire_bytes(&msg);
    if (msg.kind == REPLMSG_RDB || msg.kind == REPLMSG_STREAM) repl->stats.sent += msg.bytes;
    repl_wish(repl, (ReplWish){.kind = REPL_WISH_SEND, .link = link, .msg = msg}, env);
}

void repl_close(Repl *repl, LinkId link, NodeEnv *env)
{
    repl_wish(repl, (ReplWish){.kind = REPL_WISH_CLOSE, .link = link}, env);
}

bool repl_next(Repl *repl, ReplWish *item)
{
    if (repl->wish_head == repl->wishes.count) return false;
    *item = repl->wishes.items[repl->wish_head++];
    return true;
}

void repl_note_changes(Repl *repl, NodeEnv *env)
{
    if (repl->state != repl->noted_state || repl->primary != repl->noted_primary) {
        TraceRecord *note = effect_note(env, TRACE_SELF_REPL);
        note->u.SELF_REPL.link = repl->state;
        note->u.SELF_REPL.primary = repl->primary;
        repl->noted_state = repl->state;
        repl->noted_primary = repl->primary;
    }
    uint64_t offset = repl_offset(repl);
    if (offset != repl->noted_offset) {
        effect_note(env, TRACE_SELF_OFFSET)->u.SELF_OFFSET.offset = offset;
        repl->noted_offset = offset;
    }
}

/* --- life --- */

Repl *repl_create(const NodeConfig *config, HostId host, AddrId addr, Keyspace *keys, NodeEnv *env)
{
    Repl *repl = mem_alloc(env->mem, sizeof(*repl));
    repl->cfg = *config;
    repl->host = host;
    repl->addr = repl->announced = addr;
    repl->keys = keys;
    repl->id = repl_draw_id(env);
    repl->no_replicas_since_s = repl_now_s(env);
    repl->primary = NODE_NONE;
    repl->noted_primary = NODE_NONE;
    repl->link = repl->channel.link = LINK_NONE;
    return repl;
}

void repl_destroy(Repl *repl, Mem *mem)
{
    if (!repl) return;
    for (uint32_t i = repl->wish_head; i < repl->wishes.count; i++) {
        blob_free(mem, &repl->wishes.items[i].msg.content);
    }
    stream_clear(repl);
    array_deinit(mem, &repl->blocks);
    blob_free(mem, &repl->own_password);
    blob_free(mem, &repl->primary_password);
    follow_drop_copy(repl, mem);
    channel_free(repl, mem);
    paused_drop(repl, mem);
    for (uint32_t i = 0; i < repl->attached.count; i++) slow_drop(&repl->attached.items[i], mem);
    text_deinit(&repl->apply);
    text_deinit(&repl->applied);
    for (uint32_t i = 0; i < repl->attached.count; i++)
        blob_free(mem, &repl->attached.items[i].held.content);
    array_deinit(mem, &repl->attached);
    array_deinit(mem, &repl->wishes);
    mem_free(mem, repl, sizeof(*repl));
}

void repl_set_config(Repl *repl, const NodeConfig *config, const NodeEnv *env)
{
    repl->cfg = *config;
    primary_count_good(repl, env);
}

ReplStats repl_stats(const Repl *repl)
{
    return repl->stats;
}

void repl_reset_stats(Repl *repl)
{
    repl->stats = (ReplStats){0};
}

void repl_set_passwords(Repl *repl, Slice own, Slice primary, Mem *mem)
{
    blob_free(mem, &repl->own_password);
    blob_free(mem, &repl->primary_password);
    repl->own_password = blob_copy(mem, own);
    repl->primary_password = blob_copy(mem, primary);
}

void repl_set_disk(Repl *repl, DataDisk *disk)
{
    repl->disk = disk;
}

bool repl_take_replaced(Repl *repl)
{
    bool is_replaced = repl->is_replaced;
    repl->is_replaced = false;
    return is_replaced;
}

bool repl_is_replaced(const Repl *repl)
{
    return repl->is_replaced;
}

/* --- moments --- */

ReplPoint repl_point(const Repl *repl)
{
    if (repl->primary == NODE_NONE) {
        return (ReplPoint){repl->has_backlog, repl->id, repl->offset, repl->database};
    }
    if (repl->state == REPL_CONNECTED)
        return (ReplPoint){true, repl->id, repl->offset, repl->database};
    return (ReplPoint){repl->cached, repl->cached_id, repl->cached_offset, repl->database};
}

ReplPoint repl_previous_point(const Repl *repl)
{
    if (repl_no_id(&repl->id2)) return (ReplPoint){0};
    return (ReplPoint){true, repl->id2, repl->id2_end - 1, repl->database};
}

void repl_restore(Repl *repl, const ReplPoint *point, uint64_t data, bool is_primary, NodeEnv *env)
{
    SIM_ASSERT(repl->primary == NODE_NONE && !repl->has_backlog);
    repl->data = data;
    if (!point->is_known) return;
    repl->offset = point->offset;
    repl->database = point->database;
    if (is_primary) {
        repl->id2 = point->history;
        repl->id2_end = point->offset + 1;
        primary_create_backlog(repl);
        repl->no_replicas_since_s = repl_now_s(env);
    } else {
        repl->id = point->history; /* repl_follow makes it what can be continued */
    }
    repl_note_changes(repl, env);
}

/* --- roles --- */

/* replicationSetMaster: own replicas stay, in the hope that they can go on with the same history.
 */
static void follow(Repl *repl, NodeId primary, AddrId addr, bool keeps_history, NodeEnv *env)
{
    SIM_ASSERT(primary != NODE_NONE);
    if (repl->primary == NODE_NONE) { /* replicationCacheMasterUsingMyself */
        repl->cached = true;
        repl->cached_id = repl->id;
        repl->cached_offset = repl->offset;
        repl_new_primary_client(repl, env);
    } else {
        follow_stop(repl, env);
    }
    bool was_primary = repl->primary == NODE_NONE;
    repl->primary = primary;
    repl_log_role(repl, env);
    if (was_primary && keeps_history) LOG_EVENT(env, LOG_OWN_HISTORY_CACHED);
    repl->primary_addr = addr;
    repl->was_copy_refused = false;
    repl->attempts = 0;
    repl->state = REPL_CONNECT;
    if (!keeps_history) repl->cached = false;
    follow_connect(repl, env);
    repl_note_changes(repl, env);
}

void repl_announce(Repl *repl, AddrId addr)
{
    repl->announced = addr != ADDR_NONE ? addr : repl->addr;
}

void repl_follow(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env)
{
    follow(repl, primary, addr, true, env);
}

void repl_follow_anew(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env)
{
    bool is_current = repl->primary == NODE_NONE || repl->state == REPL_CONNECTED;
    follow(repl, primary, addr, !is_current, env);
}

void repl_follow_unsynced(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env)
{
    follow(repl, primary, addr, false, env);
    repl->down_since_s = 0;
}

/* replicationUnsetMaster: the siblings and the old primary can continue from the present offset by
 * ID2. */
void repl_promote(Repl *repl, NodeEnv *env)
{
    if (repl->primary == NODE_NONE) return;
    repl->primary = NODE_NONE;
    repl_log_role(repl, env);
    follow_stop(repl, env);
    if (repl->cached) LOG_EVENT(env, LOG_CACHED_DISCARDED);
    repl->cached = false;
    repl->primary_addr = ADDR_NONE;
    repl->state = REPL_NONE;
    repl->id2 = repl->id;
    repl->id2_end = repl->offset + 1;
    repl->id = repl_draw_id(env);
    LOG_EVENT(env, LOG_SECOND_ID_SET, .numbers = {(int64_t)repl->id2_end},
              .texts = {repl_history_text(&repl->id2).chars, repl_history_text(&repl->id).chars});
    repl->is_selected = false;
    primary_disconnect_all(repl, env);
    repl->no_replicas_since_s = repl_now_s(env);
    repl->down_since_s = 0;
    repl_note_changes(repl, env);
}

void repl_change_id(Repl *repl, NodeEnv *env)
{
    repl->id = repl_draw_id(env);
    repl->id2 = (ReplHistory){{0}};
    repl->id2_end = 0;
}

/* --- data --- */

void repl_flush(Repl *repl)
{
    repl->data = 0;
    repl_set_lineage(repl, 0);
    if (!repl->keys) return;
    keyspace_clear_all(repl->keys);
    journal_commit(repl->keys, KEY_DROPPED, 0);
    keyspace_clear_libraries(repl->keys);
}

void repl_drop_keys(Repl *repl, uint32_t dropped, uint32_t owned)
{
    if (owned == 0) return;
    SIM_ASSERT(dropped <= owned);
    repl->data -= repl->data / owned * dropped; /* rounds towards keeping */
    if (dropped == owned) repl->data = 0;
}

static bool is_paused(const Repl *repl, const NodeEnv *env)
{
    return repl->paused_until_ms > env->now_ms;
}

/* Clients that waited for the end of a pause: at a primary their writes go on, at a replica they
 * are redirected. */
static void release_held(Repl *repl, NodeEnv *env)
{
    uint64_t held = repl->held;
    repl->held = 0;
    repl->paused_until_ms = 0;
    if (held > 0) repl_feed(repl, held, env);
}

void repl_pause_writes(Repl *repl, NodeMs until_ms, NodeEnv *env)
{
    if (until_ms == 0) release_held(repl, env);
    else repl->paused_until_ms = until_ms;
}

void repl_feed(Repl *repl, uint64_t bytes, NodeEnv *env)
{
    if (repl->primary != NODE_NONE) return;
    if (is_paused(repl, env)) {
        repl->held += bytes;
        return;
    }
    repl->data += bytes;
    primary_append(repl, bytes, (Slice){0}, env);
    repl_note_changes(repl, env);
}

void repl_feed_again(Repl *repl, uint64_t bytes, NodeEnv *env)
{
    if (repl->primary != NODE_NONE || is_paused(repl, env)) return;
    primary_append(repl, bytes, (Slice){0}, env);
    repl_note_changes(repl, env);
}

/* The commands with the SELECT commands that the stream needs. */
static void add_selects(Repl *repl, Slice commands, Text *out)
{
    if (repl->keys && keyspace_next_database(repl->keys)) {
        uint32_t selected = repl->is_selected ? repl->database : SELECT_NONE;
        select_minimize(commands, &selected, out, out->mem);
        if (selected == SELECT_NONE) return;
        repl->database = selected;
    } else {
        select_append(out, 0);
        text_append_bytes(out, commands.chars, commands.size);
        repl->database = 0;
    }
    repl->is_selected = true;
}

void repl_append(Repl *repl, Slice commands, NodeEnv *env)
{
    if (repl->primary != NODE_NONE || !repl->has_backlog) return;
    uint64_t represented = placeholder_sum(commands).bytes;
    if (represented > 0) { /* filler, which leaves in one message with the commands */
        repl->offset += represented;
        stream_add(repl, represented, (Slice){0}, env);
        repl->has_unsent = true;
    }
    if (repl->is_selected && !(repl->keys && keyspace_next_database(repl->keys))) {
        primary_append(repl, commands.size, commands, env);
    } else {
        Text all = {.mem = env->mem};
        add_selects(repl, commands, &all);
        primary_append(repl, all.size, (Slice){text_chars(&all), all.size}, env);
        text_deinit(&all);
    }
    repl_note_changes(repl, env);
}

void repl_count_unreplicated(Repl *repl, uint64_t commands, NodeEnv *env)
{
    if (repl->primary != NODE_NONE || repl->has_backlog) return;
    repl->offset += commands;
    repl_note_changes(repl, env);
}

bool repl_set_fsynced(Repl *repl, bool has_aof, uint64_t offset)
{
    bool changes = has_aof != repl->has_aof || offset != repl->fsynced;
    repl->has_aof = has_aof;
    repl->fsynced = offset;
    return changes;
}

bool repl_has_fsynced(const Repl *repl, uint64_t offset)
{
    return repl->has_aof && repl->fsynced >= offset;
}

uint32_t *repl_stream_database(Repl *repl)
{
    return &repl->database;
}

/* --- links and messages --- */

void repl_link_opened(Repl *repl, LinkId link)
{
    LinkId *opened = repl->channel.kind == CHANNEL_NONE ? &repl->link : &repl->channel.link;
    SIM_ASSERT(repl->state == REPL_CONNECTING && *opened == LINK_NONE);
    *opened = link;
}

void repl_on_link_up(Repl *repl, LinkId link, NodeEnv *env)
{
    if (repl->state != REPL_CONNECTING) return;
    if (link == repl->link) follow_on_link_up(repl, env);
    else if (link == repl->channel.link) channel_on_link_up(repl, env);
}

void repl_on_link_down(Repl *repl, LinkId link, NodeEnv *env)
{
    if (repl_buffers_link(repl, link)) channel_on_main_down(repl, env);
    else if (link == repl->channel.link) channel_on_link_down(repl, env);
    else if (link == repl->link) follow_on_link_down(repl, env);
    else primary_on_link_down(repl, link, env);
    repl_note_changes(repl, env);
}

void repl_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env)
{
    SIM_ASSERT(msg->kind < REPLMSG_KIND_COUNT);
    if (repl_buffers_link(repl, link)) channel_on_main_message(repl, msg, env);
    else if (link == repl->channel.link) channel_on_message(repl, msg, env);
    else if (link == repl->link) follow_on_message(repl, msg, env);
    else primary_on_message(repl, link, msg, env);
    repl_note_changes(repl, env);
}

bool repl_skip_tick(Repl *repl)
{
    bool alone = repl->primary == NODE_NONE && repl->attached.count == 0 && !repl->has_backlog;
    if (repl->paused_until_ms || repl->save_delay_us > 0 || follow_asks_again(repl)) return false;
    if (repl->paused_stream.count > 0) return false;
    bool full = repl->ticks % TICKS_PER_CRON == 0;
    if (full && !alone) return false;
    repl->ticks++;
    repl->cron_loops += full;
    return true;
}

bool repl_tick_will_save(const Repl *repl, const NodeEnv *env)
{
    return repl->ticks % TICKS_PER_CRON == 0 && repl->cfg.repl_diskless && sync_is_due(repl, env);
}

bool repl_message_will_save(const Repl *repl, const ReplMsg *msg)
{
    return msg->kind == REPLMSG_PSYNC && repl->cfg.repl_diskless &&
           repl->cfg.repl_diskless_delay_s == 0 &&
           !primary_can_continue(repl, &msg->history, msg->offset);
}

void repl_on_cron(Repl *repl, NodeEnv *env)
{
    if (repl->paused_until_ms && !is_paused(repl, env)) release_held(repl, env);
    slow_go_on(repl, env);
    paused_go_on(repl, env);
    if (follow_asks_again(repl)) {
        follow_connect(repl, env);
        repl_note_changes(repl, env);
    }
    if (repl->ticks++ % TICKS_PER_CRON != 0) return;
    follow_cron(repl, env);
    primary_cron(repl, env);
    repl->cron_loops++;
    repl_note_changes(repl, env);
}

/* --- facts --- */

/* A replica's offset is what it has processed, also while its link is down
 * (replicationGetSlaveOffset). */
uint64_t repl_offset(const Repl *repl)
{
    if (repl->primary == NODE_NONE || repl->state == REPL_CONNECTED) return repl->offset;
    return repl->cached ? repl->cached_offset : 0;
}

AddrId repl_primary_addr(const Repl *repl)
{
    return repl->primary_addr;
}

/* Asked in each turn; database 0 nearly always decides. */
static bool has_any_key(const Keyspace *keys)
{
    return keys && (keyspace_count(keys) > 0 || keyspace_total_count(keys) > 0);
}

void repl_facts(const Repl *repl, NodeFacts *facts)
{
    *facts = (NodeFacts){
        .repl_offset = repl_offset(repl),
        .repl_link_up = repl->state == REPL_CONNECTED,
        .repl_target_set = repl->primary != NODE_NONE,
        .repl_last_io_s = repl->last_io_s,
        .repl_down_since_s = repl->down_since_s,
        .has_keys = repl->data > 0 || has_any_key(repl->keys),
        .slot_keys = repl->keys && repl->data == 0 ? keyspace_slot_counts(repl->keys) : NULL,
    };
}

bool repl_is_in_handshake(const Repl *repl)
{
    return repl->state == REPL_CONNECTING && repl->step != FOLLOW_CONNECT;
}

ReplState repl_state(const Repl *repl)
{
    return repl->state;
}

LinkId repl_stream_link(const Repl *repl)
{
    return repl->state == REPL_CONNECTED ? repl->link : LINK_NONE;
}

NodeId repl_primary(const Repl *repl)
{
    return repl->primary;
}

uint64_t repl_backlog_used(const Repl *repl)
{
    return repl->has_backlog ? repl->offset + 1 - repl->backlog_start : 0;
}

uint64_t repl_data_size(const Repl *repl)
{
    return repl->data;
}
