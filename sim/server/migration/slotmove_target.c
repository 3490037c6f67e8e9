/* slotmove_target.c -- the target of an atomic slot migration: CLUSTER SYNCSLOTS, in which the source speaks to
 * it, the takeover, and what its replicas know (slotmove.h). */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotmove_words.h"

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

static SlotMove *of_client(const Server *server, const Client *client)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (move->client != CLIENT_NONE && move->client == client->id) return move;
    }
    return NULL;
}

/* No further command of the source is executed. The keys are deleted before the event loop sleeps. */
static void abort_import(SlotMove *move, Client *client, const char *failure)
{
    move->failure = failure;
    client->close_after_reply = true;
}

void slotmove_check_reply(Server *server, Client *client, const NodeEnv *env)
{
    const char *reply = text_chars(&client->reply.out);
    SlotMove *move = reply[0] == '-' ? of_client(server, client) : NULL;
    if (!move) return;
    bool is_oom = strncmp(reply, "-OOM ", 5) == 0;
    if (is_oom) slotmove_log(move, env, LL_WARNING, "Slot migration {} failed due to OOM");
    else
        SERVER_LOG(env, LL_WARNING,
                   "== CRITICAL == This slot-import-target is sending an error to its "
                   "slot-import-source: '%.*s' after processing the command '%s'",
                   (int)strcspn(reply, "\r"), reply,
                   client->last ? client->last->name : "<unknown>");
    abort_import(move, client,
                 is_oom ? "Ran out of memory (OOM) during slot import"
                        : "Failed to process command during slot migration. Check logs for more "
                          "information");
}

/* --- ESTABLISH --- */

typedef struct Establish {
    bool
        is_tracked; /* it comes from the primary or the append-only file, whose view of the nodes is not checked */
    bool has_source;
    NodeId source, owner;
    Slice name;
    Text ranges;
} Establish;

static bool read_source(const Request *request, Slice id, Establish *args)
{
    args->has_source = true;
    args->source = slotmove_find_node(request->server, id, request->env);
    if (args->is_tracked) return true;
    if (args->source == NODE_NONE)
        return refuse(request, "Target node does not know the source node");
    return args->source != request->server->parts.node->self ||
           refuse(request, "Source node is target node itself");
}

static bool read_slots(const Request *request, uint32_t *at, Establish *args)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0}, importing[BITSET_WORDS(SLOT_COUNT)] = {0};
    NodeId *owner = args->is_tracked ? NULL : &args->owner;
    if (!slotmove_read_ranges(request, at, slots, &args->ranges, owner)) return false;
    slotmove_add_hidden(request->server, importing);
    for (uint32_t i = 0; i < ARRAY_LENGTH(slots); i++) {
        if (!(slots[i] & importing[i])) continue;
        return refuse(request,
                      "Slot is already being imported on the target by a different migration");
    }
    return true;
}

/* SOURCE id, NAME name and SLOTSRANGE a b ..., in any order. */
static bool read_establish(const Request *request, Establish *args)
{
    const Slice *argv = request->argv;
    for (uint32_t at = 3; at < request->argc;) {
        Slice option = argv[at++];
        bool has_id = at < request->argc && argv[at].size == NODE_ID_SIZE;
        if (slice_is(option, "source") && has_id && !args->has_source) {
            if (!read_source(request, argv[at++], args)) return false;
        } else if (slice_is(option, "name") && has_id && args->name.size == 0) {
            args->name = argv[at++];
        } else if (slice_is(option, "slotsrange") && args->ranges.size == 0) {
            if (!read_slots(request, &at, args)) return false;
        } else {
            return refuse(request, "syntax error");
        }
    }
    if (args->name.size == 0 || args->ranges.size == 0 || (!args->has_source && !args->is_tracked))
        return refuse(request, "syntax error");
    return args->is_tracked || args->source == args->owner ||
           refuse(request, "Target node does not agree about current slot ownership");
}

static SlotMove *add_import(Server *server, const Establish *args, NodeEnv *env)
{
    SlotMoveState state = args->is_tracked ? SLOTMOVE_ON_PRIMARY : SLOTMOVE_WAITING_FOR_ACK;
    SlotMove *move = slotmove_add(server, true, state, env);
    memcpy(move->name, args->name.chars, NODE_ID_SIZE);
    text_append(&move->ranges, "%s", text_chars(&args->ranges));
    slotkeys_add_ranges((Slice){text_chars(&move->ranges), move->ranges.size}, move->slots);
    move->was_told = args->is_tracked;
    move->source = args->source;
    move->target = server->parts.node->self;
    slotmove_log(move, env, LL_NOTICE, "New slot import job created: {}.");
    slotmove_enter(server, move, state, env);
    slotkeys_hide(server);
    return move;
}

void slotmove_track(Server *server, Slice name, Slice ranges, NodeEnv *env)
{
    Establish args = {
        .is_tracked = true, .source = NODE_NONE, .name = name, .ranges.mem = server->mem};
    text_append_bytes(&args.ranges, ranges.chars, ranges.size);
    add_import(server, &args, env);
    text_deinit(&args.ranges);
}

static void establish(Request *request)
{
    Server *server = request->server;
    Client *client = request->client;
    Establish args = {.is_tracked = client == server->primary,
                      .source = NODE_NONE,
                      .owner = NODE_NONE,
                      .ranges.mem = server->mem};
    if (scripting_runs(server, client)) { /* it has no connection to go on with */
        refuse(request, "Slotscope does not model SYNCSLOTS in a script");
        return;
    }
    bool may_begin = args.is_tracked || slotmove_may_begin(request);
    if (may_begin && read_establish(request, &args)) {
        SlotMove *move = add_import(server, &args, request->env);
        if (!args.is_tracked) {
            move->seen = server->parts.node->peers[move->source].slots;
            move->client = client->id;
            client->imports = true;
            server_push(server, client, slice_of("+OK\r\n"), request->env);
        }
        request_also(request, request->argv, request->argc); /* replicas hide the keys, too */
    }
    text_deinit(&args.ranges);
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

typedef struct Finish {
    const Slice *state, *name, *message; /* NULL: not given */
} Finish;

/* STATE state, NAME name and an optional MESSAGE text, in any order. */
static bool read_finish(const Request *request, Finish *args)
{
    for (uint32_t at = 3; at < request->argc; at += 2) {
        Slice option = request->argv[at];
        const Slice **value = NULL;
        if (slice_is(option, "state")) value = &args->state;
        if (slice_is(option, "name")) value = &args->name;
        if (slice_is(option, "message")) value = &args->message;
        if (!value || *value || at + 1 == request->argc) return false;
        *value = &request->argv[at + 1];
    }
    return args->state && args->name && args->name->size == NODE_ID_SIZE;
}

/* Valkey replies OK before it looks for the migration, so an error is a second reply. */
static void finish(Request *request)
{
    Finish args = {0};
    if (!read_finish(request, &args)) {
        refuse(request, "syntax error");
        return;
    }
    reply_status(&request->client->reply, "OK");
    SlotMove *move = find_open(request->server, *args.name);
    bool succeeds = slice_is(*args.state, "success");
    if (!move || (!succeeds && !slice_is(*args.state, "failed"))) {
        refuse(request, move ? "syntax error" : "No such slot migration job");
        return;
    }
    Text message = {.mem = request->server->mem};
    if (args.message) text_append(&message, "%.*s", (int)args.message->size, args.message->chars);
    slotmove_end(request->server, move, succeeds ? SLOTMOVE_SUCCESS : SLOTMOVE_FAILED,
                 text_chars(&message), request->env);
    if (server_is_replica(request->server)) request_also(request, request->argv, request->argc);
    text_deinit(&message);
}

/* --- the rest of the talk --- */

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
        if (steps[i].next == SLOTMOVE_WAITING_FOR_PAUSED)
            slotmove_log(move, request->env, LL_NOTICE,
                         "Slot migration {} successfully received slot snapshot. Beginning "
                         "incremental stream...");
        slotmove_enter(server, move, steps[i].next, request->env);
        if (steps[i].answer) say(server, move, steps[i].answer, request->env);
        return;
    }
    if (slice_is(word, "ack")) say(server, move, "ACK", request->env);
    else abort_import(move, request->client, "Unexpected state machine transition");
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
    SlotMove *move = of_client(request->server, request->client);
    if (slice_is(word, "capa")) return; /* no capability is defined, and there is no reply */
    if (slice_is(word, "establish")) establish(request);
    else if (slice_is(word, "finish")) finish(request);
    else if (!is_word_of_talk(word) && move)
        abort_import(move, request->client, "Unknown SYNCSLOTS subcommand used");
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
    slotmove_log(
        move, env, LL_NOTICE,
        "Slot migration {} completed successfully. This node is now the owner of the slots");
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
        /* A promotion takes effect in the stream after its turn, and FINISH must be in the stream. */
        if (!is_replica && repl_primary(server->parts.repl) == NODE_NONE)
            problem = "A failover occurred during slot import";
    } else if (is_replica) { /* the new primary will say how it ends */
        slotmove_close_import(server, move, env);
        move->was_demoted = true;
        slotmove_enter(server, move, SLOTMOVE_ON_PRIMARY, env);
    } else if (move->failure) {
        problem = move->failure;
    } else if (source_lost(server->parts.node, move)) {
        problem = "Slots are no longer owned by source node";
    } else if (!client) {
        slotmove_log(move, env, LL_NOTICE, "Slot migration {} connection lost");
        problem = "Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node "
                  "for more information.";
    } else if (move->state == SLOTMOVE_GRANTED && !server->slotmoves.prevents_takeover) {
        take_over(server, move, env);
    }
    if (problem) slotmove_end(server, move, SLOTMOVE_FAILED, problem, env);
    else slotnews_of_move(server, move, env);
}
