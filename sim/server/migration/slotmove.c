/* slotmove.c -- the list of atomic slot migrations, their end, and the work of both sides in each turn
 * (slotmove.h). */
#include "sim/base/assert.h"
#include "sim/cluster/link.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <string.h>

static const char *const state_words[] = {
    [SLOTMOVE_CONNECTING] = "connecting",
    [SLOTMOVE_SENDING_AUTH] = "sending-auth-command",
    [SLOTMOVE_READING_AUTH] = "reading-auth-response",
    [SLOTMOVE_ESTABLISHING] = "sending-establish-command",
    [SLOTMOVE_READING_RESPONSE] = "reading-establish-response",
    [SLOTMOVE_WAITING_TO_SNAPSHOT] = "waiting-to-snapshot",
    [SLOTMOVE_SNAPSHOTTING] = "snapshotting",
    [SLOTMOVE_REPLICATING] = "replicating",
    [SLOTMOVE_WAITING_TO_PAUSE] = "waiting-to-pause",
    [SLOTMOVE_PAUSED] = "failover-paused",
    [SLOTMOVE_WAITING_FOR_ACK] = "waiting-for-ack",
    [SLOTMOVE_RECEIVING_SNAPSHOT] = "receiving-snapshot",
    [SLOTMOVE_WAITING_FOR_PAUSED] = "waiting-for-paused",
    [SLOTMOVE_REQUESTED] = "failover-requested",
    [SLOTMOVE_ON_PRIMARY] = "occurring-on-primary",
    [SLOTMOVE_GRANTED] = "failover-granted",
    [SLOTMOVE_CLEANING_UP] = "cleaning-up",
    [SLOTMOVE_SUCCESS] = "success",
    [SLOTMOVE_FAILED] = "failed",
    [SLOTMOVE_CANCELLED] = "cancelled",
};
static_assert(ARRAY_LENGTH(state_words) == SLOTMOVE_STATE_COUNT, "one word a state");

static const char FLUSHED[] = "Data was flushed";

static uint64_t unix_ms(const Server *server, const NodeEnv *env)
{
    return server_unix_ms(server->parts.unix_base_ms, env->now);
}

/* --- the list --- */

static void free_move(Server *server, SlotMove *move)
{
    SlotExport *export = &move->export;
    Text *texts[] = {&move->ranges, &move->message, &export->input};
    for (uint32_t i = 0; i < ARRAY_LENGTH(texts); i++) text_deinit(texts[i]);
    slotkeys_deinit(&export->copy, server->mem);
    slotmove_free_client(server, export);
    mem_free(server->mem, move, sizeof(*move));
}

void slotmove_deinit(Server *server)
{
    SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) free_move(server, moves->items.items[i]);
    array_deinit(server->mem, &moves->items);
    moves->open = 0;
}

/* Only those that are over are forgotten, the oldest first. */
static void shorten(Server *server)
{
    SlotMoves *moves = &server->slotmoves;
    if (moves->items.count == 0) return;
    uint64_t most = configure_number(server, "cluster-slot-migration-log-max-len", 1000);
    for (uint32_t i = 0; i < moves->items.count && moves->items.count > most; i++) {
        SlotMove *move = moves->items.items[i];
        if (slotmove_is_open(move)) continue;
        free_move(server, move);
        array_remove(&moves->items, i--);
    }
}

SlotMove *slotmove_add(Server *server, bool is_import, SlotMoveState state, NodeEnv *env)
{
    SlotMove *move = mem_alloc(server->mem, sizeof(*move));
    Mem *mem = server->mem;
    *move = (SlotMove){.state = state,
                       .is_import = is_import,
                       .source = NODE_NONE,
                       .target = NODE_NONE,
                       .ranges.mem = mem,
                       .message.mem = mem,
                       .news.step = ATOMIC_COUNT,
                       .heard_ms = unix_ms(server, env),
                       .export.input.mem = mem};
    slotkeys_init(&move->export.copy, mem);
    move->created_s = move->updated_s = move->heard_ms / 1000;
    array_push(mem, &server->slotmoves.items, move);
    server->slotmoves.open++;
    return move;
}

bool slotmove_exports(const Server *server)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        const SlotMove *move = moves->items.items[i];
        if (!move->is_import && slotmove_is_open(move)) return true;
    }
    return false;
}

Client *slotmove_client_after(const Server *server, uint32_t shown_id)
{
    const SlotMoves *moves = &server->slotmoves;
    Client *next = NULL;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        Client *client = moves->items.items[i]->export.client;
        if (client && client->shown_id > shown_id && (!next || client->shown_id < next->shown_id))
            next = client;
    }
    return next;
}

bool slotmove_has_child(const Server *server)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        if (moves->items.items[i]->state == SLOTMOVE_SNAPSHOTTING) return true;
    }
    return false;
}

void slotmove_append_memory(const Server *server, Text *out)
{
    const SlotMoves *moves = &server->slotmoves;
    uint64_t imported = 0, exported = 0;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        const Client *client = server_client(server, moves->items.items[i]->client);
        if (client) imported += client->input.size;
        exported += slotmove_waits(moves->items.items[i]);
    }
    text_append(out,
                "mem_cluster_slot_import:%" PRIu64 "\r\nmem_cluster_slot_export:%" PRIu64 "\r\n",
                imported, exported);
}

/* --- states --- */

void slotmove_enter(Server *server, SlotMove *move, SlotMoveState state, NodeEnv *env)
{
    Text peer = {.mem = server->mem};
    NodeId other = move->is_import ? move->source : move->target;
    if (state != move->state)
        slotmove_log(move, env, LL_NOTICE, "Slot migration {} state transition: %s -> %s",
                     state_words[move->state], state_words[state]);
    move->state = state;
    move->updated_s = unix_ms(server, env) / 1000;
    bool is_known = other != NODE_NONE && server->parts.node->peers[other].used; /* FORGET */
    if (is_known) server_endpoint(server, other, (ClientSide){0}, &peer);
    server_log(server, "Slot migration %s %s, slots %.100s: %s%s%s",
               move->is_import ? "from" : "to", peer.size > 0 ? text_chars(&peer) : "another node",
               text_chars(&move->ranges), state_words[state], move->message.size > 0 ? ": " : "",
               text_chars(&move->message));
    text_deinit(&peer);
    slotnews_of_move(server, move, env);
}

void slotmove_add_hidden(const Server *server, uint64_t *hidden)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        const SlotMove *move = moves->items.items[i];
        bool hides = move->is_import && slotmove_is_open(move);
        for (uint32_t k = 0; hides && k < BITSET_WORDS(SLOT_COUNT); k++)
            hidden[k] |= move->slots[k];
    }
}

/* Replicas hear how an import has ended, and the append-only file keeps it. */
static void propagate_end(Server *server, const SlotMove *move, NodeEnv *env)
{
    Text stream = {.mem = server->mem};
    Slice words[] = {slice_of("CLUSTER"),
                     slice_of("SYNCSLOTS"),
                     slice_of("FINISH"),
                     slice_of("STATE"),
                     slice_of(state_words[move->state]),
                     slice_of("NAME"),
                     {move->name, NODE_ID_SIZE},
                     slice_of("MESSAGE"),
                     {text_chars(&move->message), move->message.size}};
    resp_request(&stream, words, ARRAY_LENGTH(words));
    server_propagate(server, &stream, 1, false, env);
    text_deinit(&stream);
}

/* A promoted replica may have heard of the takeover on the bus, but not in the stream: it then owns the slots, and
 * keeps their keys. Valkey: delKeysNotOwnedByMyself(). */
static void drop_imported_keys(Server *server, const SlotMove *move, NodeEnv *env)
{
    const Node *node = server->parts.node;
    const uint64_t *owned = bitpool_words(env->slots, node->peers[node->self].slots);
    uint64_t foreign[BITSET_WORDS(SLOT_COUNT)];
    for (size_t i = 0; i < ARRAY_LENGTH(foreign); i++) foreign[i] = move->slots[i] & ~owned[i];
    slotkeys_drop(server, foreign, env);
}

void slotmove_end(Server *server, SlotMove *move, SlotMoveState state, const char *message,
                  NodeEnv *env)
{
    SIM_ASSERT(slotmove_is_open(move) && state >= SLOTMOVE_SUCCESS);
    /* FINISH in an append-only file follows the deletions. */
    bool cleans = move->is_import && state != SLOTMOVE_SUCCESS && !server_is_replica(server) &&
                  !server->persist.is_loading;
    if (cleans) slotmove_enter(server, move, SLOTMOVE_CLEANING_UP, env);
    text_append(&move->message, "%s", message);
    if (cleans) {
        slotmove_log(move, env, LL_NOTICE, "Cleaning up slot migration {} after %s",
                     state_words[state]);
        drop_imported_keys(server, move, env);
    }
    slotmove_enter(server, move, state, env);
    slotmove_log(move, env, state == SLOTMOVE_FAILED ? LL_WARNING : LL_NOTICE,
                 "Slot migration {} finished. State: %s, Message: %s", state_words[state],
                 message[0] ? message : "none");
    server->slotmoves.open--;
    if (move->is_import) {
        if (!server_is_replica(server)) propagate_end(server, move, env);
        slotmove_close_import(server, move, env);
        slotkeys_hide(server);
    } else {
        slotmove_close_export(server, move);
    }
}

static void fail_all(Server *server, const char *message, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (slotmove_is_open(move)) slotmove_end(server, move, SLOTMOVE_FAILED, message, env);
    }
}

/* A replica keeps them: it may continue with a partial resynchronization. */
void slotmove_after_loading(Server *server, NodeEnv *env)
{
    if (!server_is_replica(server)) fail_all(server, "Process restarted", env);
}

void slotmove_on_detach(Server *server, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (move->state == SLOTMOVE_ON_PRIMARY) slotmove_step_import(server, move, env);
    }
}

void slotmove_clear(Server *server, NodeEnv *env)
{
    fail_all(server, server_is_replica(server) ? "Full resynchronization occurred" : FLUSHED, env);
    slotmove_deinit(server);
}

/* --- what was written --- */

static bool streams(const SlotMove *move)
{
    return !move->is_import &&
           (move->state == SLOTMOVE_GRANTED ||
            (move->state >= SLOTMOVE_SNAPSHOTTING && move->state <= SLOTMOVE_PAUSED));
}

bool slotmove_is_fed(const Server *server)
{
    return server->slotmoves.open > 0 && !server_is_replica(server);
}

void slotmove_feed(Server *server, const SlotChange *change, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    if (!slotmove_is_fed(server)) return;
    if (change->flush) fail_all(server, FLUSHED, env);
    for (uint32_t i = 0; change->slot < SLOT_COUNT && i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (streams(move) && bitset_has(move->slots, change->slot))
            slotkeys_add_change(&move->export.copy, change);
    }
}

/* Transactions need no MULTI: clients see no key before the takeover. */
void slotmove_end_feed(Server *server, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (move->export.copy.changes.size == 0) continue;
        slotmove_send_changes(server, move);
        slotmove_limit(server, move, env);
    }
}

/* --- time --- */

/* Each side says something every second, so that silence means that the other is gone. */
static void keep_in_touch(Server *server, SlotMove *move, uint64_t now_ms, NodeEnv *env)
{
    uint64_t limit_s = server->parts.node->cfg.repl_timeout_s;
    bool listens =
        move->state != SLOTMOVE_ON_PRIMARY && (move->is_import || move->state != SLOTMOVE_GRANTED);
    if (listens && clock_since(now_ms / 1000, move->heard_ms / 1000) > limit_s) {
        slotmove_log(move, env, LL_WARNING,
                     "Timing out slot migration {} after not receiving ack for too long");
        slotmove_end(server, move, SLOTMOVE_FAILED, "Timed out after too long with no interaction",
                     env);
        return;
    }
    if (move->is_import) return;
    if (now_ms / 1000 != (now_ms - 100) / 1000) slotmove_greet(server, move);
    slotmove_limit(server, move, env);
}

void slotmove_on_cron(Server *server, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    uint64_t now_ms = unix_ms(server, env);
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (slotmove_is_open(move)) keep_in_touch(server, move, now_ms, env);
    }
    if (moves->open > 0) slotmove_start_snapshot(server, env);
}

void slotmove_before_sleep(Server *server, NodeEnv *env)
{
    SlotMoves *moves = &server->slotmoves;
    if (moves->announces) link_broadcast_pong(server->parts.node, PONG_TO_ALL, env);
    moves->announces = false;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (!slotmove_is_open(move)) continue;
        if (move->is_import) slotmove_step_import(server, move, env);
        else slotmove_step_export(server, move, env);
    }
    shorten(server);
}

/* --- CLUSTER GETSLOTMIGRATIONS --- */

static void reply_node(const Request *request, const char *label, NodeId node)
{
    const NodeEntry *entries = request->env->directory->nodes.items;
    reply_bulk_text(&request->client->reply, label);
    reply_bulk(&request->client->reply, (Slice){entries[node].id, NODE_ID_SIZE});
}

static void reply_number(Reply *reply, const char *label, uint64_t value)
{
    reply_bulk_text(reply, label);
    reply_integer(reply, (int64_t)value);
}

static void reply_text(Reply *reply, const char *label, const Text *text)
{
    reply_bulk_text(reply, label);
    reply_bulk(reply, (Slice){text_chars(text), text->size});
}

/* Simplified: the child copies no pages, so cow_size is 0. */
static void reply_move(const Request *request, const SlotMove *move)
{
    Reply *reply = &request->client->reply;
    bool has_nodes = !move->was_told && !move->was_demoted;
    reply_map(reply, has_nodes ? 12 : 10);
    reply_bulk_text(reply, "name");
    reply_bulk(reply, (Slice){move->name, NODE_ID_SIZE});
    reply_bulk_text(reply, "operation");
    reply_bulk_text(reply, move->is_import ? "IMPORT" : "EXPORT");
    reply_text(reply, "slot_ranges", &move->ranges);
    if (has_nodes) {
        reply_node(request, "target_node", move->target);
        reply_node(request, "source_node", move->source);
    }
    reply_number(reply, "create_time", move->created_s);
    reply_number(reply, "last_update_time", move->updated_s);
    reply_number(reply, "last_ack_time", move->heard_ms / 1000);
    reply_bulk_text(reply, "state");
    reply_bulk_text(reply, state_words[move->state]);
    reply_text(reply, "message", &move->message);
    reply_number(reply, "cow_size", 0);
    reply_number(reply, "remaining_repl_size", slotmove_waits(move));
}

void cluster_getslotmigrations(Request *request)
{
    const SlotMoves *moves = &request->server->slotmoves;
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    reply_array(&request->client->reply, moves->items.count);
    for (uint32_t i = moves->items.count; i-- > 0;) reply_move(request, moves->items.items[i]);
}
