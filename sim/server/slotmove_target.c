/* slotmove_target.c -- the target of an atomic slot migration: CLUSTER SYNCSLOTS, in which the source speaks to
 * it, the takeover, and what its replicas know (slotmove.h). */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/server_inside.h"
#include "sim/server/slotmove_words.h"

#include <string.h>

static bool refuse(const Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

/* --- speaking to the source --- */

static void say(Server *server, const SlotMove *move, const char *word, NodeEnv *env)
{
    Text bytes = {.mem = server->mem};
    Client *client = server_client(server, move->client);
    Slice words[] = {slice_of("CLUSTER"), slice_of("SYNCSLOTS"), slice_of(word)};
    resp_request(&bytes, words, 3);
    if (client) server_push(server, client, (Slice){text_chars(&bytes), bytes.size}, env);
    text_deinit(&bytes);
}

void slotmove_close_import(Server *server, SlotMove *move, NodeEnv *env)
{
    Client *client = server_client(server, move->client);
    move->client = CLIENT_NONE;
    if (!client) return;
    client->close_after_reply = true;
    server_flush(server, client, env);
}

/* --- ESTABLISH --- */

static bool check_slots(const Request *request, const SlotMove *wish)
{
    const Server *server = request->server;
    const Node *node = server->parts.node;
    uint32_t slot = bitset_next(wish->slots, SLOT_COUNT, 0);
    if (!slotmove_may_begin(request)) return false;
    for (; slot < SLOT_COUNT; slot = bitset_next(wish->slots, SLOT_COUNT, slot + 1)) {
        if (wish->source == NODE_NONE || node->owner[slot] != wish->source)
            return refuse(request, "Target node does not agree about current slot ownership");
        for (uint32_t i = 0; i < server->slotmoves.items.count; i++) {
            const SlotMove *move = server->slotmoves.items.items[i];
            if (!move->is_import || !slotmove_is_open(move) || !bitset_has(move->slots, slot))
                continue;
            return refuse(request, "Slot is already being imported on the target by a different "
                                   "migration");
        }
    }
    return true;
}

/* SOURCE id NAME name SLOTSRANGE a b ... */
static bool read_establish(const Request *request, SlotMove *wish)
{
    const Slice *argv = request->argv;
    uint32_t at = 8;
    bool fine = request->argc > 8 && slice_is(argv[3], "source") && argv[4].size == NODE_ID_SIZE &&
                slice_is(argv[5], "name") && argv[6].size == NODE_ID_SIZE &&
                slice_is(argv[7], "slotsrange");
    if (!fine) return refuse(request, "syntax error");
    memcpy(wish->name, argv[6].chars, NODE_ID_SIZE);
    wish->source = slotmove_find_node(request->server, argv[4], request->env);
    if (!slotmove_read_ranges(request, &at, wish->slots, &wish->ranges, NULL)) return false;
    return at == request->argc || refuse(request, "syntax error");
}

static void establish(Request *request)
{
    Server *server = request->server;
    SlotMove wish = {.ranges.mem = server->mem};
    bool is_told = request->client == server->primary;
    if (scripting_runs(server, request->client)) { /* it has no connection to go on with */
        refuse(request, "Slotscope does not model SYNCSLOTS in a script");
        return;
    }
    if (read_establish(request, &wish) && (is_told || check_slots(request, &wish))) {
        SlotMoveState state = is_told ? SLOTMOVE_ON_PRIMARY : SLOTMOVE_WAITING_FOR_ACK;
        SlotMove *move = slotmove_add(server, true, state, request->env);
        memcpy(move->name, wish.name, NODE_ID_SIZE);
        memcpy(move->slots, wish.slots, sizeof(move->slots));
        text_append(&move->ranges, "%s", text_chars(&wish.ranges));
        move->was_told = is_told;
        move->source = wish.source;
        move->target = server->parts.node->self;
        slotmove_enter(server, move, state, request->env);
        slotkeys_hide(server);
        if (!is_told) {
            move->seen = server->parts.node->peers[move->source].slots;
            move->client = request->client->id;
            request->client->imports = true;
            server_push(server, request->client, slice_of("+OK\r\n"), request->env);
        }
        request_also(request, request->argv, request->argc); /* replicas hide the keys, too */
    }
    text_deinit(&wish.ranges);
}

/* --- FINISH, from the stream of a primary --- */

static SlotMove *find_open(const Server *server, Slice name)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        Slice own = {move->name, NODE_ID_SIZE};
        if (move->is_import && slotmove_is_open(move) && slice_equal(own, name)) return move;
    }
    return NULL;
}

/* FINISH STATE state NAME name [MESSAGE text] */
static void finish(Request *request)
{
    const Slice *argv = request->argv;
    Server *server = request->server;
    Text message = {.mem = server->mem};
    bool has_message = request->argc == 9 && slice_is(argv[7], "message");
    if ((request->argc != 7 && !has_message) || !slice_is(argv[3], "state") ||
        !slice_is(argv[5], "name")) {
        refuse(request, "syntax error");
        return;
    }
    SlotMove *move = request->client == server->primary ? find_open(server, argv[6]) : NULL;
    if (has_message) text_append(&message, "%.*s", (int)argv[8].size, argv[8].chars);
    if (move)
        slotmove_end(server, move,
                     slice_is(argv[4], "success") ? SLOTMOVE_SUCCESS : SLOTMOVE_FAILED,
                     text_chars(&message), request->env);
    if (move) request_also(request, argv, request->argc);
    reply_status(&request->client->reply, "OK");
    text_deinit(&message);
}

/* --- the rest of the talk --- */

static SlotMove *of_client(const Request *request)
{
    const SlotMoves *moves = &request->server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (move->client != CLIENT_NONE && move->client == request->client->id) return move;
    }
    return NULL;
}

/* What the source says in which state, where that leads, and what is answered. */
static const struct {
    const char *word;
    SlotMoveState in, next;
    const char *answer;
} steps[] = {
    {"ack", SLOTMOVE_WAITING_FOR_ACK, SLOTMOVE_RECEIVING_SNAPSHOT, NULL},
    {"snapshot-eof", SLOTMOVE_RECEIVING_SNAPSHOT, SLOTMOVE_WAITING_FOR_PAUSED, "REQUEST-PAUSE"},
    {"paused", SLOTMOVE_WAITING_FOR_PAUSED, SLOTMOVE_REQUESTED, "REQUEST-FAILOVER"},
    {"failover-granted", SLOTMOVE_REQUESTED, SLOTMOVE_GRANTED, NULL},
};

static void step(const Request *request, SlotMove *move)
{
    Server *server = request->server;
    Slice word = request->argv[2];
    for (uint32_t i = 0; i < ARRAY_LENGTH(steps); i++) {
        if (move->state != steps[i].in || !slice_is(word, steps[i].word)) continue;
        slotmove_enter(server, move, steps[i].next, request->env);
        if (steps[i].answer) say(server, move, steps[i].answer, request->env);
        return;
    }
    if (slice_is(word, "ack")) say(server, move, "ACK", request->env);
}

static bool is_word_of_talk(Slice word)
{
    static const char *const others[] = {"request-pause", "request-failover"};
    for (uint32_t i = 0; i < ARRAY_LENGTH(others); i++)
        if (slice_is(word, others[i])) return true;
    for (uint32_t i = 0; i < ARRAY_LENGTH(steps); i++)
        if (slice_is(word, steps[i].word)) return true;
    return false;
}

void cluster_syncslots(Request *request)
{
    Slice word = request->argv[2];
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    if (request->client->is_internal || !rule_on(request->env->rules, RULE_ATOMIC_SLOT_MIGRATION)) {
        slottask_hear(request);
        return;
    }
    SlotMove *move = of_client(request);
    if (slice_is(word, "establish")) establish(request);
    else if (slice_is(word, "finish")) finish(request);
    else if (!is_word_of_talk(word)) refuse(request, "syntax error");
    else if (move) step(request, move);
    else {
        char upper[24] = {0};
        for (uint32_t i = 0; i < word.size; i++)
            upper[i] = (char)(word.chars[i] >= 'a' && word.chars[i] <= 'z' ? word.chars[i] - 32
                                                                           : word.chars[i]);
        reply_error(&request->client->reply,
                    "ERR CLUSTER SYNCSLOTS %s should only be used by slot migration clients",
                    upper);
    }
}

/* --- in each turn --- */

/* The slots are this node's from now on. Others hear of it in its next turn. */
static void take_over(Server *server, SlotMove *move, NodeEnv *env)
{
    slotkeys_take_over(server, move->slots, env);
    server->slotmoves.announces = true;
    slotmove_end(server, move, SLOTMOVE_SUCCESS, "", env);
}

/* Has the source lost one of the slots to somebody else? */
static bool source_lost(const Node *node, SlotMove *move)
{
    SlotsId slots = node->peers[move->source].slots;
    uint32_t slot = bitset_next(move->slots, SLOT_COUNT, 0);
    if (slots == move->seen) return false;
    move->seen = slots;
    for (; slot < SLOT_COUNT; slot = bitset_next(move->slots, SLOT_COUNT, slot + 1)) {
        NodeId owner = node->owner[slot];
        if (owner != move->source && owner != NODE_NONE) return true;
    }
    return false;
}

void slotmove_step_import(Server *server, SlotMove *move, NodeEnv *env)
{
    const char *problem = NULL;
    bool is_replica = server_is_replica(server);
    const Client *client = server_client(server, move->client);
    if (client) move->heard_ms = client->last_ms;
    if (move->state == SLOTMOVE_ON_PRIMARY) {
        if (!is_replica) problem = "A failover occurred during slot import";
    } else if (is_replica) { /* the new primary will say how it ends */
        slotmove_close_import(server, move, env);
        slotmove_enter(server, move, SLOTMOVE_ON_PRIMARY, env);
    } else if (source_lost(server->parts.node, move)) {
        problem = "Slots are no longer owned by source node";
    } else if (!client) {
        problem = "Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node "
                  "for more information.";
    } else if (move->state == SLOTMOVE_GRANTED && !server->slotmoves.prevents_takeover) {
        take_over(server, move, env);
    }
    if (problem) slotmove_end(server, move, SLOTMOVE_FAILED, problem, env);
    else slotnews_of_move(server, move, env);
}
