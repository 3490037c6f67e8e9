/* history_claims.c -- who accepts writes for which slots, and which shard each node carries. */
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

void history_carry(History *history, NodeId node, uint16_t shard, const TraceRecord *record)
{
    if (history->nodes.items[node].shard == shard) return;
    history->nodes.items[node].shard = shard;
    history_mark(history, MARK_CARRIES, record, node, shard);
}

/* Does any process know that node? A dead one that nobody knows belongs to no cluster. */
static bool is_known(const History *history, NodeId node)
{
    for (uint32_t i = 0; i < history->hosts.count; i++) {
        if (bitset_has(history->hosts.items[i].knows, node)) return true;
    }
    return false;
}

/* The first shard that the present identity of no host carries, in any cluster. */
static uint16_t first_free_shard(const History *history)
{
    uint64_t carried[BITSET_WORDS(NODES_MAX)] = {0};
    for (uint32_t i = 0; i < history->hosts.count; i++) {
        const HostTrack *host = &history->hosts.items[i];
        uint16_t shard =
            host->node == NODE_NONE ? SHARD_NONE : history->nodes.items[host->node].shard;
        if (shard != SHARD_NONE && (host->status != PROCESS_DEAD || is_known(history, host->node)))
            bitset_add(carried, shard);
    }
    uint16_t first = 0;
    while (first < history->shards && bitset_has(carried, first)) first++;
    return first;
}

/* A node owns slots for the first time: it gets the next letter, or the first one whose nodes are
 * all gone with their disks, or dead and forgotten, so that a cluster that is made anew looks like
 * the former one. */
static void found_shard(History *history, NodeId node, const TraceRecord *record)
{
    uint16_t shard = first_free_shard(history);
    if (shard == history->shards) history->shards++;
    history_carry(history, node, shard, record);
    history_mark(history, MARK_FOUNDED, record, node, shard);
}

/* The slots for which a process takes writes: it is a primary that serves them. A
 * slot that it migrates and has no key of is none of them: it answers ASK (protocol.md §9.4).
 * Nor is one whose writes it has paused. */
static uint32_t accepted(History *history, const HostTrack *host)
{
    HostState server = {.status = host->status,
                        .state = host->state,
                        .node_timeout_ms = 1,
                        .observed.condition = host->condition};
    if (!(host->flags & FLAG_PRIMARY) || observed_result(&server, ACCESS_WRITE) != RESULT_SERVED)
        return SLOTS_EMPTY;
    uint64_t words[SLOT_COUNT / 64];
    memcpy(words, bitpool_words(history->outline.slots, host->slots), sizeof(words));
    for (uint32_t i = 0; host->open && i < SLOT_COUNT / 64; i++)
        words[i] &= ~host->open->migrating[i] | host->open->has_keys[i];
    const uint64_t *paused = bitpool_words(history->outline.slots, host->paused);
    for (uint32_t i = 0; i < SLOT_COUNT / 64; i++) words[i] &= ~paused[i];
    return bitpool_intern(history->accepted, words);
}

static void count_writers(History *history, uint32_t slots, int change)
{
    const uint64_t *words = bitpool_words(history->accepted, slots);
    for (uint32_t i = 0; i < SLOT_COUNT / 64; i++) {
        for (uint64_t word = words[i]; word; word &= word - 1) {
            uint16_t *writers = &history->writers[i * 64 + (uint32_t)__builtin_ctzll(word)];
            bool was = *writers >= 2;
            *writers = (uint16_t)(*writers + change);
            bool is = *writers >= 2;
            if (is && !was) history->contested++;
            if (was && !is) history->contested--;
        }
    }
}

/* Do two hosts of one cluster accept writes for one slot? Looked into only when several clusters have
 * slots; else every contest is one. */
static bool is_split(const History *history)
{
    uint32_t count = history->hosts.count;
    if (history->contested == 0) return false;
    Acquaintance *hosts = mem_alloc(NULL, count * sizeof(*hosts));
    uint16_t *cluster_of = mem_alloc(NULL, count * sizeof(*cluster_of));
    for (uint32_t i = 0; i < count; i++)
        hosts[i] = (Acquaintance){history->hosts.items[i].node, history->hosts.items[i].knows};
    bool split = clusters_find(hosts, count, history->nodes.count, cluster_of) == 1;
    for (uint32_t a = 0; a < count && !split; a++) {
        const uint64_t *mine = bitpool_words(history->accepted, history->hosts.items[a].accepts);
        for (uint32_t b = a + 1; b < count && !split && history->hosts.items[a].accepts; b++) {
            uint32_t accepts = history->hosts.items[b].accepts;
            if (accepts == SLOTS_EMPTY || cluster_of[a] != cluster_of[b]) continue;
            const uint64_t *others = bitpool_words(history->accepted, accepts);
            for (uint32_t i = 0; i < SLOT_COUNT / 64 && !split; i++) split = mine[i] & others[i];
        }
    }
    mem_free(NULL, hosts, count * sizeof(*hosts));
    mem_free(NULL, cluster_of, count * sizeof(*cluster_of));
    return split;
}

/* Something of the host has changed that decides on its claims. */
void history_claim(History *history, HostId id, const TraceRecord *record)
{
    HostTrack *host = &history->hosts.items[id];
    bool holds = (host->flags & FLAG_PRIMARY) && host->slots != SLOTS_EMPTY;
    if (holds && history->nodes.items[host->node].shard == SHARD_NONE) {
        found_shard(history, host->node, record);
    }

    uint32_t now = accepted(history, host);
    if (now == host->accepts) return;
    count_writers(history, host->accepts, -1);
    count_writers(history, now, +1);
    host->accepts = now;
    history_mark(history, MARK_CLAIM, record, host->node, now);
    bool was_split = history->is_split;
    history->is_split = is_split(history);
    if (history->is_split != was_split)
        history_mark(history, was_split ? MARK_SETTLED : MARK_CONTESTED, record, NODE_NONE, 0);
}

void history_pause(History *history, const TraceRecord *record, SlotsId slots)
{
    HostTrack *host = &history->hosts.items[record->host];
    if (host->paused == slots) return;
    host->paused = slots;
    history_mark(history, MARK_PAUSED, record, host->node, slots);
    history_claim(history, record->host, record);
}

static void put(uint64_t *set, uint32_t slot, bool is_in)
{
    if (is_in) bitset_add(set, slot);
    else bitset_remove(set, slot);
}

/* Is it a mark that was not there before, or one that was? */
static bool turns(const uint64_t *marks, uint32_t slot, bool is_set)
{
    return bitset_has(marks, slot) != is_set;
}

/* The newcomer has its letter and its hue from the moment it begins to import: what moves towards it
 * is drawn in that hue. */
static void begin_to_move(History *history, const TraceRecord *record)
{
    const TraceSLOT_OPENED *opened = &record->u.SLOT_OPENED;
    const HostTrack *host = &history->hosts.items[record->host];
    HostId peer =
        opened->peer < history->nodes.count ? history->nodes.items[opened->peer].host : HOST_NONE;
    bool is_newcomer = opened->importing && (host->flags & FLAG_PRIMARY) &&
                       history->nodes.items[host->node].shard == SHARD_NONE;
    if (is_newcomer) found_shard(history, host->node, record);
    if (opened->importing) history_pair(history, peer, record->host, record);
    else history_pair(history, record->host, peer, record);
}

void history_open(History *history, const TraceRecord *record)
{
    HostTrack *host = &history->hosts.items[record->host];
    if (!host->open) host->open = mem_alloc(NULL, sizeof(*host->open));
    OpenTrack *open = host->open;
    int32_t marks = 0;
    if (record->type == TRACE_SLOT_OPENED) {
        uint32_t slot = record->u.SLOT_OPENED.slot;
        bool is_new = !bitset_has(open->migrating, slot) && !bitset_has(open->importing, slot);
        if (is_new) bitset_remove(open->has_keys, slot); /* else both marks have the same keys */
        uint64_t *set = record->u.SLOT_OPENED.importing ? open->importing : open->migrating;
        marks = turns(set, slot, true);
        put(set, slot, true);
        begin_to_move(history, record);
    } else if (record->type == TRACE_SLOT_CLOSED) {
        uint32_t slot = record->u.SLOT_CLOSED.slot;
        uint64_t *set = record->u.SLOT_CLOSED.importing ? open->importing : open->migrating;
        marks = -turns(set, slot, false);
        put(set, slot, false);
    } else {
        put(open->has_keys, record->u.SLOT_KEYS.slot, record->u.SLOT_KEYS.keys > 0);
    }
    if (marks != 0) history_open_marks(history, marks, record);
    history_opened_slot(history, record);
    history_claim(history, record->host, record);
}
