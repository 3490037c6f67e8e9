/* slotmove_cmd.c -- CLUSTER MIGRATESLOTS and CANCELSLOTMIGRATIONS, and what DEBUG does to migrations
 * (slotmove.h). Errors are those of Valkey 9. */
#include "sim/base/assert.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotmove_words.h"

#include <string.h>

typedef struct Wish { /* one SLOTSRANGE ... NODE ... */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    Text ranges;
    NodeId target;
} Wish;

typedef ARRAY_OF(Wish) Wishes;

static bool refuse(const Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

/* --- words --- */

static bool read_slot(Slice word, int64_t *slot)
{
    return slice_integer(word, slot) && *slot >= 0 && *slot < SLOT_COUNT;
}

/* The range of those before that this one meets, in the same words. */
static bool meets(const Request *request, uint32_t first, uint32_t at, int64_t low, int64_t high)
{
    for (uint32_t i = first; i < at; i += 2) {
        int64_t a = 0, b = 0;
        read_slot(request->argv[i], &a);
        read_slot(request->argv[i + 1], &b);
        if (high < a || low > b) continue;
        reply_error(&request->client->reply,
                    "ERR Slot range %d-%d overlaps with previous range %d-%d.", (int)low, (int)high,
                    (int)a, (int)b);
        return true;
    }
    return false;
}

/* All slots of a command have one owner, so far. */
static bool has_one_owner(const Request *request, uint32_t low, uint32_t high, NodeId *owner)
{
    const Node *node = request->server->parts.node;
    for (uint32_t slot = low; slot <= high; slot++) {
        if (node->owner[slot] == NODE_NONE) {
            reply_error(&request->client->reply, "ERR Slot %u has no node served.", slot);
            return false;
        }
        if (*owner == NODE_NONE) *owner = node->owner[slot];
        if (node->owner[slot] != *owner)
            return refuse(request, "Requested slots span multiple shards");
    }
    return true;
}

bool slotmove_read_ranges(const Request *request, uint32_t *at, uint64_t *slots, Text *ranges,
                          NodeId *owner)
{
    int64_t low, high;
    uint32_t first = *at;
    for (; *at < request->argc && slice_integer(request->argv[*at], &low); *at += 2) {
        bool is_slot = read_slot(request->argv[*at], &low);
        if (is_slot && *at + 1 == request->argc)
            return refuse(request, "No end slot for final slot range");
        if (!is_slot || !read_slot(request->argv[*at + 1], &high))
            return refuse(request, "Invalid or out of range slot");
        if (low > high) {
            reply_error(&request->client->reply,
                        "ERR Start slot number %d is greater than end slot number %d.", (int)low,
                        (int)high);
            return false;
        }
        if (meets(request, first, *at, low, high)) return false;
        if (owner && !has_one_owner(request, (uint32_t)low, (uint32_t)high, owner)) return false;
        bitset_add_range(slots, (uint32_t)low, (uint32_t)high + 1);
        text_append(ranges, "%s%d-%d", ranges->size > 0 ? " " : "", (int)low, (int)high);
    }
    return *at > first || refuse(request, "No slot ranges specified");
}

NodeId slotmove_find_node(const Server *server, Slice id, const NodeEnv *env)
{
    const Node *node = server->parts.node;
    for (uint32_t i = 0; id.size == NODE_ID_SIZE && i < node->known.count; i++) {
        PeerRef ref = node->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        if (memcmp(env->directory->nodes.items[ref].id, id.chars, NODE_ID_SIZE) == 0) return ref;
    }
    return NODE_NONE;
}

/* --- MIGRATESLOTS --- */

static bool check_target(const Request *request, Slice id, Wish *wish)
{
    int size = id.size < 128 ? (int)id.size : 128;
    wish->target = slotmove_find_node(request->server, id, request->env);
    if (wish->target == NODE_NONE) {
        reply_error(&request->client->reply, "ERR %s node name: %.*s",
                    id.size == NODE_ID_SIZE ? "Unknown" : "Invalid", size, id.chars);
        return false;
    }
    return wish->target != request->server->parts.node->self ||
           refuse(request, "Target node can not be this node.");
}

/* The first slot that is in both sets; SLOT_COUNT: none. */
static uint32_t common_slot(const uint64_t *a, const uint64_t *b)
{
    uint64_t both[BITSET_WORDS(SLOT_COUNT)];
    for (uint32_t i = 0; i < ARRAY_LENGTH(both); i++) both[i] = a[i] & b[i];
    return bitset_next(both, SLOT_COUNT, 0);
}

static bool check_others(const Request *request, const Wishes *wishes, const Wish *wish)
{
    const SlotMoves *moves = &request->server->slotmoves;
    for (uint32_t i = 0; i < moves->items.count; i++) {
        const SlotMove *move = moves->items.items[i];
        if (move->is_import || !slotmove_is_open(move)) continue;
        uint32_t slot = common_slot(move->slots, wish->slots);
        if (slot == SLOT_COUNT) continue;
        reply_error(&request->client->reply, "ERR I am already migrating slot %u.", slot);
        return false;
    }
    for (uint32_t i = 0; i < wishes->count; i++) {
        if (common_slot(wishes->items[i].slots, wish->slots) < SLOT_COUNT)
            return refuse(request, "Slot ranges in migrations overlap");
    }
    return true;
}

/* SLOTSRANGE a b [a b ...] NODE id. The slots are looked at before the words that follow. */
static bool read_wish(const Request *request, uint32_t *at, const Wishes *wishes, Wish *wish)
{
    NodeId owner = NODE_NONE;
    Slice word = request->argv[*at];
    /* valkey-cli 9.1 sends the word with its NUL, at which the server stops comparing. */
    if (word.size > 0 && word.chars[word.size - 1] == '\0') word.size--;
    if (!slice_is(word, "slotsrange")) return refuse(request, "syntax error");
    ++*at;
    if (!slotmove_read_ranges(request, at, wish->slots, &wish->ranges, &owner)) return false;
    if (owner != request->server->parts.node->self)
        return refuse(request, "Slots are not served by this node.");
    if (!check_others(request, wishes, wish)) return false;
    if (*at + 1 >= request->argc || !slice_is(request->argv[*at], "node"))
        return refuse(request, "syntax error");
    *at += 2;
    return check_target(request, request->argv[*at - 1], wish);
}

static void begin(const Request *request, const Wish *wish)
{
    static const char digits[] = "0123456789abcdef";
    Server *server = request->server;
    SlotMove *move = slotmove_add(server, false, SLOTMOVE_CONNECTING, request->env);
    for (uint32_t i = 0; i < NODE_ID_SIZE; i++)
        move->name[i] = digits[rng_below(request->env->rng, 16)];
    memcpy(move->slots, wish->slots, sizeof(move->slots));
    text_append(&move->ranges, "%s", text_chars(&wish->ranges));
    move->source = server->parts.node->self;
    move->target = wish->target;
    slotmove_connect(server, move, request->env);
}

bool slotmove_may_begin(const Request *request)
{
    const Node *node = request->server->parts.node;
    if (!node_is_primary(node))
        return refuse(request, "Slot migration can only be used on primary nodes.");
    for (uint32_t i = 0; i < node->open_slots.count; i++) {
        if (node->open_slots.items[i].importing)
            return refuse(request, "Slots are being manually imported");
    }
    return node->open_slots.count == 0 || refuse(request, "Slots are being manually migrated");
}

/* Nothing begins unless all words are right. The first one of the command is the newest of the list. */
void cluster_migrateslots(Request *request)
{
    Wishes wishes = {0};
    Mem *mem = request->server->mem;
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    bool fine = slotmove_may_begin(request);
    for (uint32_t at = 2; fine && at < request->argc;) {
        Wish wish = {.ranges.mem = mem};
        fine = read_wish(request, &at, &wishes, &wish);
        array_push(mem, &wishes, wish);
    }
    for (uint32_t i = wishes.count; i-- > 0;) {
        if (fine) begin(request, &wishes.items[i]);
        text_deinit(&wishes.items[i].ranges);
    }
    array_deinit(mem, &wishes);
    if (fine) reply_status(&request->client->reply, "OK");
}

/* --- CANCELSLOTMIGRATIONS --- */

void cluster_cancelslotmigrations(Request *request)
{
    Server *server = request->server;
    if (!server_in_cluster(server)) {
        reply_cluster_disabled(request);
        return;
    }
    if (!slotmove_exports(server)) {
        refuse(request, "No migrations ongoing");
        return;
    }
    for (uint32_t i = 0; i < server->slotmoves.items.count; i++) {
        SlotMove *move = server->slotmoves.items.items[i];
        if (move->is_import || !slotmove_is_open(move)) continue;
        slotmove_end(server, move, SLOTMOVE_CANCELLED, "", request->env);
    }
    reply_status(&request->client->reply, "OK");
}

/* --- others --- */

bool slotmove_refuses_setslot(const Request *request)
{
    const Server *server = request->server;
    if (server->slotmoves.open == 0 || server_is_replica(server)) return false;
    if (!slice_is(request->argv[1], "setslot")) return false;
    uint64_t importing[BITSET_WORDS(SLOT_COUNT)] = {0};
    slotmove_add_hidden(server, importing);
    bool imports = bitset_next(importing, SLOT_COUNT, 0) < SLOT_COUNT;
    refuse(request, imports ? "Slot import in progress." : "Slot export in progress.");
    return true;
}

/* DEBUG SLOTMIGRATION PREVENT-PAUSE|PREVENT-FAILOVER 0|1: a migration stays in the state before. */
void debug_slotmigration(Request *request)
{
    SlotMoves *moves = &request->server->slotmoves;
    int64_t number;
    bool on = slice_integer(request->argv[3], &number) && number != 0;
    if (slice_is(request->argv[2], "prevent-pause")) moves->prevents_pause = on;
    else if (slice_is(request->argv[2], "prevent-failover")) moves->prevents_takeover = on;
    else {
        reply_wrong_form(request);
        return;
    }
    reply_status(&request->client->reply, "OK");
}
