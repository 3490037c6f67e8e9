/* twin.c -- what several texts say together, in order (twin.h). */
#include "sim/twin/twin.h"

#include "sim/base/hash/hash.h"
#include "sim/cluster/admin/nodestext.h"
#include "sim/twin/address.h"
#include "sim/twin/assumptions.h"
#include "sim/twin/data.h"
#include "sim/twin/logs.h"
#include "sim/twin/missing.h"
#include "sim/twin/problems.h"
#include "sim/twin/settings.h"
#include "sim/twin/versions.h"
#include "sim/twin/view.h"
#include "sim/twin/zones.h"

#include <inttypes.h>
#include <string.h>

bool twin_is_dead(const TwinNode *node)
{
    return (node->flags & (FLAG_FAIL | FLAG_PFAIL | FLAG_NOADDR)) != 0;
}

uint16_t twin_id_hash(const char *id)
{
    return (uint16_t)(hash_bytes(HASH_START, id, NODE_ID_SIZE) % TWIN_ID_HASHES);
}

uint32_t twin_find(const Twin *twin, const char *id)
{
    uint32_t guess = twin->likely_node[twin_id_hash(id)];
    if (guess < twin->nodes.count && memcmp(twin->nodes.items[guess].id, id, NODE_ID_SIZE) == 0)
        return guess;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (memcmp(twin->nodes.items[i].id, id, NODE_ID_SIZE) == 0) return i;
    }
    return TWIN_NO_NODE;
}

Twin *twin_create(void)
{
    return mem_alloc(NULL, sizeof(Twin));
}

void twin_destroy(Twin *twin)
{
    if (!twin) return;
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
}

void twin_deinit(Twin *twin)
{
    for (uint32_t i = 0; i < twin->views.count; i++) twin_view_deinit(&twin->views.items[i]);
    array_deinit(NULL, &twin->views);
    for (uint32_t i = 0; i < twin->files.count; i++) text_deinit(&twin->files.items[i]);
    account_deinit(twin);
    logs_deinit(twin);
    text_deinit(&twin->directive_lines);
    array_deinit(NULL, &twin->files);
    array_deinit(NULL, &twin->problems);
    for (uint32_t i = 0; i < twin->nodes.count; i++)
        array_deinit(NULL, &twin->nodes.items[i].ranges);
    array_deinit(NULL, &twin->nodes);
    array_deinit(NULL, &twin->moves);
    array_deinit(NULL, &twin->directives);
    array_deinit(NULL, &twin->settings);
    array_deinit(NULL, &twin->zones);
    array_deinit(NULL, &twin->pods);
}

bool twin_node_is_at(const TwinNode *node, const char *address)
{
    TwinNode at = {0};
    int64_t port;
    const char *colon = strrchr(address, ':');
    if (!colon || !slice_integer(slice_of(colon + 1), &port)) return false;
    if (port != node->port && (port == 0 || port != node->other_port)) return false;
    Slice host = {address, (uint32_t)(colon - address)};
    if (host.size == 0) return !node->ip[0];
    return slice_equal(host, slice_of(node->host_name)) ||
           (twin_set_ip(&at, host) && at.ip[0] && strcmp(at.ip, node->ip) == 0);
}

void twin_node_line(const Twin *twin, uint32_t index, Text *out)
{
    const TwinNode *node = &twin->nodes.items[index];
    text_append(out, "%s ", node->id);
    twin_append_address(node, out);
    text_append(out, " ");
    nodestext_flags(node->flags & (uint16_t)~FLAG_MYSELF, out);
    bool is_away = twin_is_dead(node);
    text_append(out, " %s 0 0 %" PRIu64 " %s", node->primary[0] ? node->primary : "-", node->epoch,
                is_away ? "disconnected" : "connected");
    if (bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT)) > 0) {
        text_append(out, " ");
        text_append_ranges(out, node->slots, SLOT_COUNT, ' ');
    }
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        const TwinMove *move = &twin->moves.items[i];
        if (move->node != index) continue;
        text_append(out, " [%u-%c-%s]", move->slot, move->importing ? '<' : '>',
                    twin->nodes.items[move->to].id);
    }
}

/* --- nodes --- */

static const char *file_of(const Twin *twin, const TwinNode *node)
{
    return text_chars(&twin->files.items[node->file]);
}

/* A handshake has an ID that lives for seconds. */
static void drop_handshakes(Twin *twin)
{
    for (uint32_t i = twin->nodes.count; i-- > 0;) {
        const TwinNode *node = &twin->nodes.items[i];
        if (!(node->flags & FLAG_HANDSHAKE)) continue;
        account_cite(twin, TWIN_UNUSED, place_of_line(node->file, node->line),
                     "nodes in handshake, which are not members yet", NULL);
        array_remove(&twin->nodes, i);
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
            if (twin->slot_epoch[slot] && twin->slot_node[slot] > i) twin->slot_node[slot]--;
        }
    }
}

static void give_slots(Twin *twin)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++)
        memset(twin->nodes.items[i].slots, 0, sizeof(twin->nodes.items[i].slots));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (twin->slot_epoch[slot])
            bitset_add(twin->nodes.items[twin->slot_node[slot]].slots, slot);
    }
}

/* The input does not show which of the nodes from `first` on owns which slots, so each gets an equal part. */
static void share_unassigned_slots(Twin *twin, uint32_t first)
{
    uint32_t owners = twin->nodes.count - first, slots = 0, given = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) slots += twin->slot_epoch[slot] == 0;
    if (owners == 0 || slots == 0) return;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (twin->slot_epoch[slot] == 0)
            bitset_add(twin->nodes.items[first + given++ * owners / slots].slots, slot);
    }
    twin_note(twin, TWIN_ASSUMED, "%s the %u unassigned slots",
              owners == 1 ? "that node owns" : "those nodes own equal parts of", slots);
}

/* `--cluster check` leaves out dead nodes, but replicas name them. */
static void add_unlisted(Twin *twin)
{
    uint32_t count = twin->nodes.count;
    for (uint32_t i = 0; i < count; i++) {
        TwinNode node = {.flags = FLAG_PRIMARY | FLAG_FAIL | FLAG_NOADDR,
                         .is_omitted = true,
                         .file = twin->nodes.items[i].file};
        const TwinNode *replica = &twin->nodes.items[i];
        bool is_checked = replica->rank == 0 && replica->primary[0];
        if (!is_checked || twin_find(twin, replica->primary) != TWIN_NO_NODE) continue;
        memcpy(node.id, replica->primary, sizeof(node.id));
        array_push(NULL, &twin->nodes, node);
        twin_note(twin, TWIN_ASSUMED,
                  "node " TWIN_PRIVATE(
                      "%.8s...") " is down, because redis-cli --cluster check does not list it",
                  node.id);
    }
    share_unassigned_slots(twin, count);
}

/* Who follows whom. A replica of a replica, which lasts for a moment, follows the primary of both. */
static bool find_primaries(Twin *twin, Error *err)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        node->follows = node->primary[0] ? twin_find(twin, node->primary) : TWIN_NO_NODE;
        if (!node->primary[0] || node->follows != TWIN_NO_NODE) continue;
        return error_set(err,
                         "%s, line %" PRIu32 ": node %.8s... replicates %.8s..., but there is no "
                         "line for %.8s...; copy the whole output",
                         file_of(twin, node), node->line, node->id, node->primary, node->primary);
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        for (uint32_t steps = 0; node->follows != TWIN_NO_NODE && steps < 8; steps++) {
            const TwinNode *primary = &twin->nodes.items[node->follows];
            if (primary->follows == TWIN_NO_NODE) break;
            node->follows = primary->follows;
        }
        if (node->follows == i) node->follows = TWIN_NO_NODE;
        if (node->follows == TWIN_NO_NODE) node->primary[0] = '\0';
        else memcpy(node->primary, twin->nodes.items[node->follows].id, sizeof(node->primary));
    }
    return true;
}

/* In Redis a replica owns nothing. A text that says so was changed by hand. */
static void drop_replica_slots(Twin *twin)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        if (node->follows == TWIN_NO_NODE) continue;
        uint32_t slots = bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT));
        if (slots == 0) continue;
        memset(node->slots, 0, sizeof(node->slots));
        account_cite(twin, TWIN_UNUSED, place_of_line(node->file, node->line),
                     "the slots of a replica", NULL);
    }
}

/* `--cluster check` tells no epochs: each primary gets one of its own, as `create` does it. */
static void make_epochs(Twin *twin)
{
    bool made = false;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        if (node->has_epoch || node->follows != TWIN_NO_NODE) continue;
        node->epoch = ++twin->epoch;
        made = true;
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        if (node->follows != TWIN_NO_NODE) node->epoch = twin->nodes.items[node->follows].epoch;
    }
    if (made)
        twin_note(twin, TWIN_ASSUMED, "the input has no config epochs, so they are generated");
}

/* --- order --- */

/* Primaries by their first slot, empty ones, replicas in the order of their primaries. */
static bool is_before(const Twin *twin, uint32_t a, uint32_t b)
{
    const TwinNode *left = &twin->nodes.items[a], *right = &twin->nodes.items[b];
    bool follows = left->follows != TWIN_NO_NODE;
    if (follows != (right->follows != TWIN_NO_NODE)) return !follows;
    const TwinNode *main_left = follows ? &twin->nodes.items[left->follows] : left;
    const TwinNode *main_right = follows ? &twin->nodes.items[right->follows] : right;
    uint32_t slot_left = bitset_next(main_left->slots, SLOT_COUNT, 0);
    uint32_t slot_right = bitset_next(main_right->slots, SLOT_COUNT, 0);
    if (slot_left != slot_right) return slot_left < slot_right;
    if (strcmp(left->ip, right->ip) != 0) return twin_compare_ips(left, right) < 0;
    if (left->port != right->port) return left->port < right->port;
    return memcmp(left->id, right->id, NODE_ID_SIZE) < 0;
}

static void sort_nodes(Twin *twin)
{
    uint32_t count = twin->nodes.count;
    uint32_t *order = mem_alloc(NULL, count * sizeof(*order));
    uint32_t *place = mem_alloc(NULL, count * sizeof(*place));
    TwinNode *sorted = mem_alloc(NULL, count * sizeof(*sorted));
    for (uint32_t i = 0; i < count; i++) {
        uint32_t at = i;
        for (; at > 0 && is_before(twin, i, order[at - 1]); at--) order[at] = order[at - 1];
        order[at] = i;
    }
    for (uint32_t i = 0; i < count; i++) place[order[i]] = i;
    for (uint32_t i = 0; i < count; i++) {
        sorted[i] = twin->nodes.items[order[i]];
        if (sorted[i].follows != TWIN_NO_NODE) sorted[i].follows = place[sorted[i].follows];
    }
    memcpy(twin->nodes.items, sorted, count * sizeof(*sorted));
    mem_free(NULL, order, count * sizeof(*order));
    mem_free(NULL, place, count * sizeof(*place));
    mem_free(NULL, sorted, count * sizeof(*sorted));
}

/* --- open slots --- */

static const TwinMove *find_half(const Twin *twin, uint32_t upto, const char *id, uint16_t slot,
                                 bool importing)
{
    for (uint32_t i = 0; i < upto; i++) {
        const TwinMove *move = &twin->moves.items[i];
        bool fits = move->slot == slot && move->importing == importing;
        if (fits && (!id || strcmp(move->id, id) == 0)) return move;
    }
    return NULL;
}

/* Returns the mark of the only primary that imports the slot, or that migrates it; NULL if there are none or several.
 * Replicas of newer versions only repeat the marks of their primaries. */
static const TwinMove *find_only_half(const Twin *twin, uint16_t slot, bool importing)
{
    const TwinMove *found = NULL;
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        const TwinMove *half = &twin->moves.items[i];
        if (half->slot != slot || half->importing != importing) continue;
        uint32_t node = twin_find(twin, half->id);
        if (node == TWIN_NO_NODE || twin->nodes.items[node].follows != TWIN_NO_NODE) continue;
        if (found && strcmp(found->id, half->id) != 0) return NULL;
        found = half;
    }
    return found;
}

/* `--cluster check` prints each mark without its peer. The peer is known only if the slot has one mark of each kind. */
static void find_other(const Twin *twin, TwinMove *move)
{
    if (move->other[0] || !find_only_half(twin, move->slot, move->importing)) return;
    const TwinMove *half = find_only_half(twin, move->slot, !move->importing);
    if (half) memcpy(move->other, half->id, sizeof(move->other));
}

/* Whether such a half can be: who migrates a slot owns it, who imports it does not. */
static bool can_be(const Twin *twin, TwinMove *move)
{
    move->node = twin_find(twin, move->id);
    move->to = move->other[0] ? twin_find(twin, move->other) : TWIN_NO_NODE;
    if (move->node == TWIN_NO_NODE || move->to == TWIN_NO_NODE || move->node == move->to)
        return false;
    if (twin->nodes.items[move->node].follows != TWIN_NO_NODE) return false;
    return bitset_has(twin->nodes.items[move->node].slots, move->slot) != move->importing;
}

static void settle_moves(Twin *twin)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < twin->moves.count; i++) find_other(twin, &twin->moves.items[i]);
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        TwinMove move = twin->moves.items[i];
        if (find_half(twin, kept, move.id, move.slot, move.importing)) continue; /* said twice */
        if (can_be(twin, &move)) {
            twin->moves.items[kept++] = move;
            continue;
        }
        /* New versions pass open slots on to their replicas. */
        if (move.node == TWIN_NO_NODE || twin->nodes.items[move.node].follows != TWIN_NO_NODE)
            continue;
        Text slot = {0};
        text_append(&slot, "%u at n%" PRIu32, move.slot, move.node + 1);
        account_cite(twin, TWIN_UNUSED, (TwinPlace){0},
                     "open slots whose other node is unknown, or whose migration has ended",
                     text_chars(&slot));
        text_deinit(&slot);
    }
    twin->moves.count = kept;
    for (uint32_t i = 0; i < kept; i++) {
        const TwinMove *move = &twin->moves.items[i];
        TwinMove half = {.slot = move->slot, .importing = !move->importing, .is_guessed = true};
        memcpy(half.id, move->other, sizeof(half.id));
        memcpy(half.other, move->id, sizeof(half.other));
        bool is_there = find_half(twin, twin->moves.count, half.id, half.slot, half.importing);
        if (!is_there && can_be(twin, &half)) array_push(NULL, &twin->moves, half);
    }
}

bool twin_finish(Twin *twin, Error *err)
{
    twin->reading_notes = twin->notes.count;
    drop_handshakes(twin);
    if (twin->nodes.count == 0)
        return error_set(err,
                         "the input lists no nodes; add the output of CLUSTER NODES of any node");
    give_slots(twin);
    add_unlisted(twin);
    if (twin->nodes.count > TWIN_NODES_MAX)
        return error_set(err, "there are %" PRIu32 " nodes; the limit for a twin is %d",
                         twin->nodes.count, TWIN_NODES_MAX);
    if (!find_primaries(twin, err)) return false;
    drop_replica_slots(twin);
    make_epochs(twin);
    twin_settle_ports(twin);
    sort_nodes(twin);
    settle_moves(twin);
    twin_views_resolve(twin);
    if (!missing_check(twin, err)) return false;
    data_settle(twin);
    versions_settle(twin);
    settings_settle(twin);
    zones_settle(twin);
    assumptions_note(twin);
    return true;
}
