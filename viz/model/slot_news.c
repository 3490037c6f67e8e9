/* slot_news.c -- the life of a slot that moves, as the timeline tells it: marks, keys, who owns it, who
 * has heard of that, when clients were sent on for it.
 *
 * The beliefs of a thousand nodes about a thousand slots are too many to keep. So only the slots that were
 * opened last are watched, and of those who hear of the new owner only the first few and the last one are
 * noted. */
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <stdlib.h>
#include <string.h>

#define HEARD_KEPT 16u /* nodes that learn of a new owner; of more nobody sees each of them learn */

static void add_news(History *history, const TraceRecord *record, SlotNewsKind kind, uint16_t slot,
                     uint32_t keys)
{
    SlotNews news = {.seq = record->seq,
                     .time = record->time,
                     .keys = keys,
                     .host = record->host,
                     .slot = slot,
                     .kind = (uint8_t)kind};
    array_push(NULL, &history->slot_news, news);
}

/* --- its marks and keys --- */

static WatchedSlot *watched(History *history, uint16_t slot)
{
    for (uint32_t i = 0; i < SLOTS_WATCHED; i++) {
        if (history->watched[i].is_used && history->watched[i].slot == slot)
            return &history->watched[i];
    }
    return NULL;
}

static void watch(History *history, uint16_t slot, HostId target)
{
    WatchedSlot *at = watched(history, slot);
    if (!at) at = &history->watched[history->next_watched++ % SLOTS_WATCHED];
    *at = (WatchedSlot){.is_used = true, .slot = slot, .target = target};
}

void history_slot_news(History *history, const TraceRecord *record)
{
    if (record->type == TRACE_SLOT_OPENED) {
        const TraceSLOT_OPENED *opened = &record->u.SLOT_OPENED;
        if (opened->importing) watch(history, opened->slot, record->host);
        add_news(history, record, opened->importing ? NEWS_IMPORTS : NEWS_MIGRATES, opened->slot,
                 0);
    } else if (record->type == TRACE_SLOT_CLOSED) {
        const TraceSLOT_CLOSED *closed = &record->u.SLOT_CLOSED;
        add_news(history, record, closed->importing ? NEWS_IMPORTS_NOT : NEWS_MIGRATES_NOT,
                 closed->slot, 0);
    } else {
        add_news(history, record, NEWS_KEYS, record->u.SLOT_KEYS.slot, record->u.SLOT_KEYS.keys);
    }
}

/* --- who has heard of the new owner --- */

static void look_whether_all_know(History *history, WatchedSlot *slot, const TraceRecord *record)
{
    if (slot->is_known || !slot->is_owned || slot->heard_count < history->running) return;
    slot->is_known = true;
    add_news(history, record, NEWS_KNOWN, slot->slot, 0);
}

static void set_heard(WatchedSlot *slot, HostId host, bool has_heard)
{
    if (bitset_has(slot->heard, host) == has_heard) return;
    if (has_heard) bitset_add(slot->heard, host);
    else bitset_remove(slot->heard, host);
    slot->heard_count += has_heard ? 1 : UINT32_MAX;
}

void history_hears(History *history, const TraceRecord *record)
{
    NodeId peer = record->u.PEER_SLOTS.peer;
    HostId owner = peer < history->nodes.count ? history->nodes.items[peer].host : HOST_NONE;
    for (uint32_t i = 0; i < SLOTS_WATCHED; i++) {
        WatchedSlot *slot = &history->watched[i];
        if (!slot->is_used || slot->is_known || slot->target != owner) continue;
        bool has = bitset_has(bitpool_words(history->outline.slots, record->u.PEER_SLOTS.slots),
                              slot->slot);
        bool is_news = has && !bitset_has(slot->heard, record->host);
        set_heard(slot, record->host, has);
        if (is_news && slot->heard_count <= HEARD_KEPT)
            add_news(history, record, NEWS_HEARD, slot->slot, 0);
        if (has && record->host == owner && !slot->is_owned) {
            slot->is_owned = true;
            add_news(history, record, NEWS_OWNED, slot->slot, 0);
        }
        look_whether_all_know(history, slot, record);
    }
}

void history_set_status(History *history, const TraceRecord *record, ProcessStatus status)
{
    HostTrack *host = &history->hosts.items[record->host];
    history->running += status == PROCESS_RUNNING;
    history->running -= host->status == PROCESS_RUNNING;
    host->status = status;
    for (uint32_t i = 0; i < SLOTS_WATCHED; i++) {
        WatchedSlot *slot = &history->watched[i];
        if (!slot->is_used || slot->is_known) continue;
        if (status != PROCESS_RUNNING) set_heard(slot, record->host, false);
        look_whether_all_know(history, slot, record);
    }
}

/* --- clients --- */

void history_sent_on(History *history, const TraceRecord *record)
{
    const TraceREDIRECTED *redirected = &record->u.REDIRECTED;
    WatchedSlot *slot = watched(history, redirected->slot);
    if (!slot || redirected->to != slot->target) return;
    bool *is_told = redirected->ask ? &slot->has_ask : &slot->has_moved;
    if (!*is_told)
        add_news(history, record, redirected->ask ? NEWS_ASK : NEWS_MOVED, redirected->slot, 0);
    *is_told = true;
}

/* To whom the changes of a map give a slot, "0-5460=0 5462=-"; HOST_NONE: it is not among them. */
static HostId host_in_changes(const char *changes, uint16_t slot)
{
    while (*changes) {
        char *end;
        unsigned long first = strtoul(changes, &end, 10), last = first;
        if (*end == '-') last = strtoul(end + 1, &end, 10);
        if (*end != '=') return HOST_NONE;
        if (first <= slot && slot <= last && end[1] != '-')
            return (HostId)strtoul(end + 1, NULL, 10);
        changes = strchr(end, ' ');
        if (!changes) return HOST_NONE;
        changes++;
    }
    return HOST_NONE;
}

void history_client_learns(History *history, const TraceRecord *record, const char *changes)
{
    for (uint32_t i = 0; i < SLOTS_WATCHED; i++) {
        const WatchedSlot *slot = &history->watched[i];
        if (slot->is_used && host_in_changes(changes, slot->slot) == slot->target)
            add_news(history, record, NEWS_LEARNT, slot->slot, 0);
    }
}

/* --- asking --- */

uint32_t model_slot_keys(const Model *model, uint16_t slot, HostId host)
{
    const History *history = &model->cache->history;
    for (uint32_t i = array_until(&history->slot_news, model->state.seq); i-- > 0;) {
        const SlotNews *news = &history->slot_news.items[i];
        if (news->slot != slot) continue;
        if (news->kind == NEWS_KEYS && news->host == host) return news->keys;
        if (news->kind == NEWS_OWNED) break; /* an earlier migration */
    }
    return 0;
}
