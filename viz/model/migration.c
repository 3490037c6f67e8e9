/* migration.c -- who takes part while slots leave one node for another. It does not change between
 * two slots of one operation. */
#include "sim/base/assert.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#define OPENED_BACK 64u /* slots that are open at once and still found */

/* --- reading --- */

/* Has it been quiet for so long that what begins now has nothing to do with what was before? */
static bool is_apart(const History *history, const TraceRecord *record)
{
    if (history->pairs.count == 0) return true;
    bool is_same_plan = history->pairs.items[history->pairs.count - 1].seq == record->seq;
    if (is_same_plan || history->pulses.count == 0) return false;
    const MigrationPulse *last = &history->pulses.items[history->pulses.count - 1];
    return !last->goes_on && record->time >= last->time + MIGRATION_PAUSE;
}

void history_pair(History *history, HostId source, HostId target, const TraceRecord *record)
{
    bool is_apart_now = is_apart(history, record), rests = history->open_marks == 0;
    MigrationPair pair = {record->seq, record->time, source, target, is_apart_now, rests};
    if (!pair.is_first) {
        const MigrationPair *last = &history->pairs.items[history->pairs.count - 1];
        if (last->source == source && last->target == target) return;
    }
    array_push(NULL, &history->pairs, pair);
}

void history_open_marks(History *history, int32_t change, const TraceRecord *record)
{
    bool went_on = history->open_marks > 0;
    SIM_ASSERT(change >= 0 || history->open_marks >= (uint32_t)-change);
    history->open_marks = (uint32_t)((int32_t)history->open_marks + change);
    bool goes_on = history->open_marks > 0;
    if (went_on == goes_on) return;
    MigrationPulse pulse = {record->seq, record->time, goes_on};
    array_push(NULL, &history->pulses, pulse);
}

/* The entry of the slot that is open now; NULL: it is none of the last ones. */
static OpenedSlot *find_opened(History *history, uint16_t slot)
{
    for (uint32_t i = history->opened.count, n = 0; i-- > 0 && n < OPENED_BACK; n++) {
        OpenedSlot *opened = &history->opened.items[i];
        if (opened->slot == slot && !opened->is_closed) return opened;
    }
    return NULL;
}

void history_opened_slot(History *history, const TraceRecord *record)
{
    if (record->type == TRACE_SLOT_OPENED) {
        const TraceSLOT_OPENED *payload = &record->u.SLOT_OPENED;
        OpenedSlot *opened = find_opened(history, payload->slot);
        if (!opened) {
            OpenedSlot begun = {.seq = record->seq, .slot = payload->slot, .target = HOST_NONE};
            array_push(NULL, &history->opened, begun);
            opened = &history->opened.items[history->opened.count - 1];
        }
        if (payload->importing) opened->target = record->host;
    } else if (record->type == TRACE_SLOT_CLOSED) {
        OpenedSlot *opened = find_opened(history, record->u.SLOT_CLOSED.slot);
        bool is_end = opened && (opened->target == HOST_NONE || opened->target == record->host);
        if (is_end) opened->is_closed = true;
    }
}

/* --- deriving --- */

/* Of this migration, which began with record `from`. */
static void derive_slot(const History *history, uint64_t from, uint64_t seq,
                        MigrationModel *migration)
{
    uint32_t count = array_until(&history->opened, seq);
    if (count == 0) return;
    const OpenedSlot *last = &history->opened.items[count - 1];
    if (last->seq < from) return;
    migration->slot = last->slot;
}

static const MigrationPulse *last_pulse(const History *history, uint64_t seq)
{
    uint32_t count = array_until(&history->pulses, seq);
    return count > 0 ? &history->pulses.items[count - 1] : NULL;
}

/* Its entry in this round; NULL: it has no part in it so far. */
static const MigrationNode *find_node(const Model *model, HostId host, uint32_t round)
{
    const MigrationModel *migration = &model->migration;
    for (uint32_t i = migration->nodes.count; i-- > 0;) {
        const MigrationNode *node = &migration->nodes.items[i];
        if (node->round == round && node->host == host) return node;
    }
    return NULL;
}

static void add_node(Model *model, HostId host, bool is_target, SimTime since, uint32_t round)
{
    if (host >= model->state.hosts.count || find_node(model, host, round)) return;
    array_push(NULL, &model->migration.nodes, ((MigrationNode){host, is_target, since, round}));
}

/* Slots go the other way now: a source would sit at the right, or a target at the left. All pairs of one
 * plan are looked at, from this one on. */
static bool is_reversed(const Model *model, uint32_t first, uint32_t count, uint32_t round)
{
    const MigrationPair *pairs = model->cache->history.pairs.items;
    for (uint32_t i = first; i < count && pairs[i].seq == pairs[first].seq; i++) {
        const MigrationNode *source = find_node(model, pairs[i].source, round);
        const MigrationNode *target = find_node(model, pairs[i].target, round);
        if ((source && source->is_target) || (target && !target->is_target)) return true;
    }
    return false;
}

void model_derive_migration(Model *model)
{
    const History *history = &model->cache->history;
    MigrationModel *migration = &model->migration;
    uint32_t count = array_until(&history->pairs, model->state.seq), first = count;
    array_clear(&migration->nodes);
    *migration = (MigrationModel){
        .nodes = migration->nodes, .slot = SLOT_COUNT, .source = HOST_NONE, .target = HOST_NONE};
    uint32_t round = 0;
    if (count == 0) return;
    while (!history->pairs.items[--first].is_first) {
    }
    for (uint32_t i = first; i < count; i++) {
        const MigrationPair *pair = &history->pairs.items[i];
        bool begins = pair->after_rest && (i == first || pair->seq != pair[-1].seq);
        if (begins && is_reversed(model, i, count, round)) round++;
        add_node(model, pair->source, false, pair->time, round);
        add_node(model, pair->target, true, pair->time, round);
    }
    const MigrationPair *last = &history->pairs.items[count - 1];
    migration->source = last->source;
    migration->target = last->target;
    derive_slot(history, history->pairs.items[first].seq, model->state.seq, migration);
    const MigrationPulse *pulse = last_pulse(history, model->state.seq);
    migration->ended = pulse && !pulse->goes_on ? pulse->time : SIM_TIME_NEVER;
}
