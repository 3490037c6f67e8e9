/* slotmove_source.c -- the source of an atomic slot migration: it connects, sends the keys as they are at one
 * moment and every change since (slotkeys.h), pauses, and grants the takeover (slotmove.h). */
#include "sim/base/assert.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>

#define SOCKET_BYTES ((uint64_t)3900000) /* that the sockets of both sides take: sim/world/flow.c */

#define CONFIRM_BYTES                                                                              \
    (SOCKET_BYTES / 8)      /* of changes, after which the target is asked what it has read */
#define GRANT_PAUSE_MS 2000 /* the pause lasts at least so long after the grant */

static const char LOST_TARGET[] = "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on "
                                  "the target node for more information.";

static uint64_t unix_ms(const Server *server, const NodeEnv *env)
{
    return server_unix_ms(server->parts.unix_base_ms, env->now);
}

/* --- sending --- */

static void append_word(Text *out, const char *word)
{
    Slice words[] = {slice_of("CLUSTER"), slice_of("SYNCSLOTS"), slice_of(word)};
    resp_request(out, words, 3);
}

static void send_later(Server *server, const SlotExport *export, Slice bytes, SimSpan delay)
{
    server->usage.out += bytes.size;
    server->usage.slots_out += bytes.size;
    outbound_send_later(server, export->conn, bytes, delay);
}

static void send_word(Server *server, const SlotMove *move, const char *word)
{
    Text bytes = {.mem = server->mem};
    append_word(&bytes, word);
    send_later(server, &move->export, (Slice){text_chars(&bytes), bytes.size}, 0);
    text_deinit(&bytes);
}

/* AUTH as a replica of the target would do it. */
static void authenticate(Server *server, SlotMove *move, NodeEnv *env)
{
    Text request = {.mem = server->mem};
    Slice user = configure_kept(server, "masteruser"),
          password = configure_kept(server, "masterauth");
    Slice words[] = {slice_of("AUTH"), user, password}, plain[] = {slice_of("AUTH"), password};
    slotmove_enter(server, move, SLOTMOVE_SENDING_AUTH, env);
    if (user.size > 0) resp_request(&request, words, 3);
    else resp_request(&request, plain, 2);
    outbound_send(server, move->export.conn, (Slice){text_chars(&request), request.size});
    slotmove_enter(server, move, SLOTMOVE_READING_AUTH, env);
    text_deinit(&request);
}

/* It is not among the server's clients: its bytes go by the outbound connection. */
static void create_client(Server *server, SlotMove *move, const NodeEnv *env)
{
    Client *client = mem_alloc(server->mem, sizeof(*client));
    AddrState addr = server->addrs[server->parts.node->peers[move->target].addr];
    client_init(client, CLIENT_NONE, addr, unix_ms(server, env), server->mem);
    client->shown_id = repl_next_client_id(server->parts.repl);
    client->authenticated = client->exports = true;
    move->export.client = client;
}

void slotmove_free_client(Server *server, SlotExport *export)
{
    if (!export->client) return;
    client_deinit(export->client, server->mem);
    mem_free(server->mem, export->client, sizeof(*export->client));
    export->client = NULL;
}

/* CLUSTER SYNCSLOTS ESTABLISH SOURCE id NAME name SLOTSRANGE a b ... */
static void establish(Server *server, SlotMove *move, NodeEnv *env)
{
    Text request = {.mem = server->mem}, digits = {.mem = server->mem};
    Slices words = {0};
    const char *const start[] = {"CLUSTER", "SYNCSLOTS", "ESTABLISH", "SOURCE"};
    slotmove_enter(server, move, SLOTMOVE_ESTABLISHING, env);
    create_client(server, move, env);
    for (uint32_t i = 0; i < ARRAY_LENGTH(start); i++)
        array_push(server->mem, &words, slice_of(start[i]));
    array_push(server->mem, &words,
               (Slice){env->directory->nodes.items[move->source].id, NODE_ID_SIZE});
    array_push(server->mem, &words, slice_of("NAME"));
    array_push(server->mem, &words, (Slice){move->name, NODE_ID_SIZE});
    array_push(server->mem, &words, slice_of("SLOTSRANGE"));
    text_append(&digits, "%s", text_chars(&move->ranges));
    for (char *at = digits.chars, *end; *at; at = end) { /* "0-99 200-200": each number is a word */
        for (end = at; *end >= '0' && *end <= '9'; end++);
        array_push(server->mem, &words, (Slice){at, (uint32_t)(end - at)});
        if (*end) end++;
    }
    resp_request(&request, words.items, words.count);
    send_later(server, &move->export, (Slice){text_chars(&request), request.size}, 0);
    slotmove_enter(server, move, SLOTMOVE_READING_RESPONSE, env);
    array_deinit(server->mem, &words);
    text_deinit(&digits);
    text_deinit(&request);
}

/* Many changes have waited for the end of the snapshot: the target reads them a part at a time, too. */
static void send_changes(Server *server, SlotExport *export)
{
    Text *changes = &export->copy.changes;
    const uint32_t most = SLOTKEYS_PIECE_BYTES;
    for (uint32_t at = 0; export->conn > 0 && at < changes->size; at += most) {
        uint32_t left = changes->size - at;
        send_later(server, export, (Slice){changes->chars + at, left < most ? left : most}, 0);
    }
    export->streamed += changes->size;
    text_clear(changes);
}

/* --- what the target has read --- */

uint64_t slotmove_waits(const SlotMove *move)
{
    const SlotExport *export = &move->export;
    uint64_t unread = export->streamed - export->confirmed;
    return export->copy.changes.size + (unread > SOCKET_BYTES ? unread - SOCKET_BYTES : 0);
}

/* The answer comes when it has read all that was sent before. */
static void ask(Server *server, SlotMove *move)
{
    SlotExport *export = &move->export;
    if (export->is_asked) return;
    export->is_asked = true;
    export->asked_at = export->streamed;
    send_word(server, move, "ACK");
}

void slotmove_send_changes(Server *server, SlotMove *move)
{
    SlotExport *export = &move->export;
    if (move->state == SLOTMOVE_SNAPSHOTTING) return;
    send_changes(server, export);
    if (export->conn > 0 && export->streamed - export->confirmed > CONFIRM_BYTES) ask(server, move);
}

void slotmove_greet(Server *server, SlotMove *move)
{
    if (move->state == SLOTMOVE_WAITING_TO_SNAPSHOT) {
        move->export.greetings++;
        send_word(server, move, "ACK");
    } else if (move->state >= SLOTMOVE_REPLICATING && move->export.conn > 0) {
        ask(server, move);
    }
}

static void disconnect(Server *server, SlotExport *export)
{
    if (export->conn > 0) outbound_close(server, export->conn);
    export->conn = 0;
    export->confirmed = export->streamed;
    slotmove_free_client(server, export);
}

/* After the grant the target may have taken over or not, so the pause continues. */
static void lose_connection(Server *server, SlotMove *move, NodeEnv *env)
{
    disconnect(server, &move->export);
    slotmove_log(move, env, LL_NOTICE, "Slot migration {} connection lost");
    if (move->state != SLOTMOVE_GRANTED)
        slotmove_end(server, move, SLOTMOVE_FAILED, LOST_TARGET, env);
}

/* The limits of replicas apply, and none counts as lower than the size of the backlog. */
void slotmove_limit(Server *server, SlotMove *move, NodeEnv *env)
{
    const NodeConfig *cfg = &server->parts.node->cfg;
    OutputLimit limit = cfg->output[OUTPUT_REPLICA];
    if (limit.hard > 0 && limit.hard < cfg->repl_backlog_size) limit.hard = cfg->repl_backlog_size;
    if (limit.soft > 0 && limit.soft < cfg->repl_backlog_size) limit.soft = cfg->repl_backlog_size;
    if (output_is_over(&limit, &move->export.excess, slotmove_waits(move),
                       unix_ms(server, env) / 1000))
        lose_connection(server, move, env);
}

/* --- the snapshot --- */

/* The target answers the end of each piece. Behind the last one come the changes, as they were made. */
static void send_pieces(Server *server, SlotMove *move, uint32_t count, const NodeEnv *env)
{
    SlotExport *export = &move->export;
    SlotPiece piece;
    for (; count > 0 && slotkeys_next(&export->copy, env->now, &piece); count--) {
        Text bytes = {.mem = server->mem};
        text_append_bytes(&bytes, piece.bytes.chars, piece.bytes.size);
        append_word(&bytes, piece.is_last ? "SNAPSHOT-EOF" : "ACK");
        send_later(server, export, (Slice){text_chars(&bytes), bytes.size}, piece.delay);
        if (piece.is_last) send_changes(server, export);
        text_deinit(&bytes);
    }
}

void slotmove_start_snapshot(Server *server, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    SlotMove *first = NULL;
    if (persist_has_child(server)) return; /* one child at a time */
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *move = moves->items.items[i];
        if (move->state != SLOTMOVE_WAITING_TO_SNAPSHOT) continue;
        if (!first || move->export.ready < first->export.ready) first = move;
    }
    if (!first) return;
    slotmove_log(first, env, LL_NOTICE, "Beginning snapshot of slot migration {}.");
    slotmove_enter(server, first, SLOTMOVE_SNAPSHOTTING, env);
    first->export.copy.is_buffered = true;
    slotkeys_begin(server, &first->export.copy, first->slots, env->now);
    send_pieces(server, first, SLOTKEYS_AHEAD, env);
}

/* --- the end --- */

static bool is_paused(const SlotMove *move)
{
    return !move->is_import && (move->state == SLOTMOVE_PAUSED || move->state == SLOTMOVE_GRANTED);
}

/* After the grant, a claim for the slots is accepted whatever its epoch: the source may have taken a higher one
 * meanwhile (Valkey: clusterSlotFailoverGranted). That is the meaning of the not-claiming bit (§6.10). */
static void accept_any_claim(Node *node, SlotMove *move, bool accepts)
{
    move->export.is_granted = node->peers[move->target].is_granted = accepts;
    for (uint32_t i = 0; i < BITSET_WORDS(SLOT_COUNT); i++) {
        if (accepts) node->not_claiming[i] |= move->slots[i];
        else node->not_claiming[i] &= ~move->slots[i];
    }
}

void slotmove_close_export(Server *server, SlotMove *move)
{
    const SlotMoves *moves = &server->slotmoves;
    SlotExport *export = &move->export;
    bool paused = false;
    disconnect(server, export);
    if (export->is_granted) accept_any_claim(server->parts.node, move, false);
    slotkeys_deinit(&export->copy, server->mem);
    slotkeys_init(&export->copy, server->mem);
    for (uint32_t i = 0; i < moves->items.count; i++) paused |= is_paused(moves->items.items[i]);
    if (!paused) slotkeys_unpause(server);
}

/* A write would be lost that comes between the last change sent and the takeover. */
static void try_pause(Server *server, SlotMove *move, NodeEnv *env)
{
    uint64_t now_ms = unix_ms(server, env);
    /* -1, here the greatest number: however much waits */
    uint64_t most = configure_number(server, "slot-migration-max-failover-repl-bytes", UINT64_MAX);
    if (server->slotmoves.prevents_pause || slotmove_waits(move) > most) {
        if (move->state == SLOTMOVE_REPLICATING)
            slotmove_enter(server, move, SLOTMOVE_WAITING_TO_PAUSE, env);
        if (slotmove_waits(move) > 0) ask(server, move);
        return;
    }
    slotmove_log(move, env, LL_NOTICE,
                 "Pausing writes (remaining_repl_size is %" PRIu64
                 ") to allow slot migration {} to finalize failover.",
                 slotmove_waits(move));
    move->export.paused_until_ms =
        now_ms + 2 * (uint64_t)server->parts.node->cfg.manual_failover_ms;
    pause_begin(server, PAUSE_BY_SLOTS, (Pause){PAUSE_WRITES, move->export.paused_until_ms},
                now_ms);
    slotmove_enter(server, move, SLOTMOVE_PAUSED, env);
    send_word(server, move, "PAUSED");
}

typedef enum Ownership { OWNED_HERE, OWNED_BY_TARGET, OWNED_ELSEWHERE } Ownership;

/* Slots without an owner are still here, until somebody claims them. The target claims all at once. */
static Ownership look_at_owners(const Node *node, SlotMove *move)
{
    SlotsId mine = node->peers[node->self].slots;
    uint32_t here = 0, there = 0;
    if (mine == move->seen) return OWNED_HERE;
    move->seen = mine;
    uint32_t slot = bitset_next(move->slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(move->slots, SLOT_COUNT, slot + 1)) {
        NodeId owner = node->owner[slot];
        if (owner == NODE_NONE) move->export.had_no_owner = true;
        else if (owner != node->self && owner != move->target) return OWNED_ELSEWHERE;
        here += owner == node->self || owner == NODE_NONE;
        there += owner == move->target;
    }
    if (there == 0) return OWNED_HERE;
    return here == 0 ? OWNED_BY_TARGET : OWNED_ELSEWHERE;
}

/* The target owns the slots. The keys go in one piece: nobody is answered meanwhile. */
static void succeed(Server *server, SlotMove *move, NodeEnv *env)
{
    slotmove_log(move, env, LL_NOTICE, "Slot migration {} slots are now owned by target node.");
    if (!server_is_replica(server)) slotkeys_drop(server, move->slots, env);
    slotmove_end(server, move, SLOTMOVE_SUCCESS, "", env);
}

static bool pause_is_over(const Server *server, const SlotMove *move, const NodeEnv *env)
{
    return is_paused(move) && move->export.paused_until_ms < unix_ms(server, env);
}

static void time_out(Server *server, SlotMove *move, NodeEnv *env)
{
    if (move->state == SLOTMOVE_PAUSED) {
        slotmove_log(move, env, LL_WARNING, "Slot migration {} timed out during slot failover.");
        slotmove_end(server, move, SLOTMOVE_FAILED, "Timed out before streaming completed", env);
        return;
    }
    slotmove_log(move, env, LL_WARNING,
                 "Write loss risk! During slot migration {}, new owner did not broadcast ownership "
                 "before we unpaused ourselves. Any writes we have recorded since unpausing may be "
                 "lost!");
    slotmove_end(server, move, SLOTMOVE_FAILED,
                 "Unpaused before migration completed (migration may have succeeded with lost "
                 "writes)",
                 env);
}

void slotmove_step_export(Server *server, SlotMove *move, NodeEnv *env)
{
    Ownership owned = look_at_owners(server->parts.node, move);
    if (owned == OWNED_BY_TARGET && !move->export.had_no_owner) {
        succeed(server, move, env);
    } else if (owned != OWNED_HERE || server_is_replica(server)) {
        slotmove_log(move, env, LL_WARNING,
                     "Slot migration {} contains slots that are no longer all owned by myself");
        slotmove_end(server, move, SLOTMOVE_FAILED, "Slots are no longer owned by myself", env);
    } else if (pause_is_over(server, move, env)) {
        time_out(server, move, env);
    } else if (move->export.client && move->export.client->close_after_reply) { /* CLIENT KILL */
        lose_connection(server, move, env);
    } else if (move->state == SLOTMOVE_WAITING_TO_PAUSE) {
        try_pause(server, move, env);
    }
}

/* The pause is extended, so that the target has time to announce the takeover. */
static void grant(Server *server, SlotMove *move, NodeEnv *env)
{
    uint64_t now_ms = unix_ms(server, env), *until_ms = &move->export.paused_until_ms;
    if (pause_is_over(server, move, env)) {
        slotmove_log(move, env, LL_WARNING,
                     "Received CLUSTER SYNCSLOTS REQUEST-FAILOVER on slot migration {}, but we are "
                     "not paused. Denying failover.");
        slotmove_end(server, move, SLOTMOVE_FAILED, "Unpaused before failover completed", env);
        return;
    }
    if (*until_ms < now_ms + GRANT_PAUSE_MS) *until_ms = now_ms + GRANT_PAUSE_MS;
    pause_begin(server, PAUSE_BY_SLOTS, (Pause){PAUSE_WRITES, *until_ms}, now_ms);
    accept_any_claim(server->parts.node, move, true);
    slotmove_enter(server, move, SLOTMOVE_GRANTED, env);
    send_word(server, move, "FAILOVER-GRANTED");
}

/* --- what the target says --- */

static void on_word(Server *server, SlotMove *move, Slice word, NodeEnv *env)
{
    SlotExport *export = &move->export;
    if (slice_is(word, "ack")) {
        if (export->greetings > 0) {
            export->greetings--;
        } else if (move->state == SLOTMOVE_SNAPSHOTTING) {
            send_pieces(server, move, slotkeys_on_read(&export->copy, env->now), env);
        } else if (export->is_asked) {
            export->is_asked = false;
            export->confirmed = export->asked_at;
        }
    } else if (move->state == SLOTMOVE_SNAPSHOTTING && slice_is(word, "request-pause")) {
        slotmove_enter(server, move, SLOTMOVE_REPLICATING, env);
        slotmove_log(move, env, LL_NOTICE,
                     "Slot migration {} snapshot finished, starting streaming.");
        slotmove_send_changes(server, move);
        try_pause(server, move, env);
    } else if (move->state == SLOTMOVE_PAUSED && slice_is(word, "request-failover")) {
        grant(server, move, env);
    }
}

/* A reply to AUTH or ESTABLISH. */
static void on_reply(Server *server, SlotMove *move, Slice line, NodeEnv *env)
{
    bool is_auth = move->state == SLOTMOVE_READING_AUTH;
    if (line.chars[0] == '-') {
        Text message = {.mem = server->mem};
        text_append(&message,
                    is_auth ? "Failed to AUTH to target node: %.*s"
                            : "Received error during handshake to target: %.*s\r\n",
                    (int)line.size, line.chars);
        slotmove_end(server, move, SLOTMOVE_FAILED, text_chars(&message), env);
        text_deinit(&message);
        return;
    }
    if (is_auth) {
        slotmove_log(move, env, LL_NOTICE, "Successfully authenticated slot migration {}");
        establish(server, move, env);
        return;
    }
    move->export.ready = ++server->slotmoves.ready;
    slotmove_enter(server, move, SLOTMOVE_WAITING_TO_SNAPSHOT, env);
    send_word(server, move, "ACK");
}

/* One line or one command; returns its bytes, 0 when it is not all there. */
static uint32_t take_one(Server *server, SlotMove *move, Slice bytes, NodeEnv *env)
{
    Slices words = {0};
    Text scratch = {.mem = server->mem};
    Error err;
    uint32_t used = 0;
    if (bytes.chars[0] != '*') {
        while (used < bytes.size && bytes.chars[used] != '\n') used++;
        if (used == bytes.size) return 0;
        on_reply(server, move, (Slice){bytes.chars, used - 1}, env);
        return used + 1;
    }
    RespStatus status = resp_take_request(bytes, &words, &scratch, &used, &err, server->mem);
    if (status == RESP_DONE && words.count == 3 && move->export.client) {
        move->export.client->last = command_resolve(words.items, words.count);
        move->export.client->last_ms = move->heard_ms;
        on_word(server, move, words.items[2], env);
    }
    if (status != RESP_DONE) used = 0;
    array_deinit(server->mem, &words);
    text_deinit(&scratch);
    return used;
}

static void on_bytes(Server *server, SlotMove *move, Slice bytes, NodeEnv *env)
{
    Text input = move->export.input;
    uint32_t at = 0, used = 1;
    move->export.input = (Text){.mem = server->mem};
    move->heard_ms = unix_ms(server, env);
    text_append_bytes(&input, bytes.chars, bytes.size);
    while (slotmove_is_open(move) && at < input.size && used > 0) {
        used = take_one(server, move, (Slice){input.chars + at, input.size - at}, env);
        at += used;
    }
    text_append_bytes(&move->export.input, text_chars(&input) + at, input.size - at);
    text_deinit(&input);
}

static void on_closed(Server *server, SlotMove *move, ConnNews kind, NodeEnv *env)
{
    const char *message = NULL;
    move->export.conn = 0;
    if (move->state == SLOTMOVE_CONNECTING)
        message = kind == CONN_TIMED_OUT ? "Unable to connect to target node: Connection timed out"
                                         : "Unable to connect to target node: Connection refused";
    if (move->state == SLOTMOVE_READING_AUTH)
        message = "Target node did not respond to AUTH command";
    if (message) slotmove_end(server, move, SLOTMOVE_FAILED, message, env);
    else lose_connection(server, move, env);
}

static void on_news(Server *server, const OutboundNews *news, NodeEnv *env)
{
    const SlotMoves *moves = &server->slotmoves;
    SlotMove *move = NULL;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        SlotMove *one = moves->items.items[i];
        if (slotmove_is_open(one) && one->export.conn == news->id) move = one;
    }
    if (!move || news->kind == CONN_LATE) return;
    if (news->kind == CONN_BYTES) {
        on_bytes(server, move, news->bytes, env);
    } else if (news->kind != CONN_UP) {
        on_closed(server, move, news->kind, env);
    } else {
        slotmove_log(move, env, LL_NOTICE, "Slot migration {} connection established.");
        if (configure_kept(server, "masterauth").size > 0) authenticate(server, move, env);
        else establish(server, move, env);
    }
}

void slotmove_connect(Server *server, SlotMove *move, NodeEnv *env)
{
    const Node *node = server->parts.node;
    const AddrState *addr = &server->addrs[node->peers[move->target].addr];
    move->seen = node->peers[node->self].slots;
    slotmove_log(move, env, LL_NOTICE, "Connecting slot migration {} (ip: %s, port %u)",
                 addr_ip(addr).chars, addr->port);
    move->export.conn = address_connect(server, move->target, on_news);
    slotmove_enter(server, move, SLOTMOVE_CONNECTING, env);
}
