/* heat.c -- see heat.h. A second is summed up once and kept, since no frame has the time for it. */
#include "viz/scene/heat.h"

#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/record.h"
#include "viz/scene/many.h"
#include "viz/scene/panel.h"
#include "viz/scene/procedure.h"
#include "viz/scene/request.h"

#include <stdio.h>
#include <string.h>

#define SAMPLES    256u  /* requests of a hot slot whose keys are looked at */
#define NAMES      16u   /* keys that are told apart */
#define STANDS_OUT 4u    /* times as many requests as slots have on average that have any */
#define HOT_LEAST  5u    /* requests a second */
#define MANY       1000u /* a second: then the map shows heat by itself */

struct HeatCache {
    SimTime to[2]; /* of each; 0: empty */
    Heat heats[2];
};

void run_index_cool(RunIndex *index)
{
    if (index->heat) mem_free(NULL, index->heat, sizeof(*index->heat));
    index->heat = NULL;
}

void run_index_warm(RunIndex *index)
{
    if (!index->heat) index->heat = mem_alloc(NULL, sizeof(*index->heat));
}

/* ---- keys ---- */

typedef struct KeyCount {
    char key[HEAT_KEY_SIZE];
    uint32_t count;
} KeyCount;

static TraceText key_of(const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_WRITE_ENDED: return record->u.WRITE_ENDED.key;
    case TRACE_READ_ENDED: return record->u.READ_ENDED.key;
    case TRACE_REQUEST_SENT: return request_key(record->u.REQUEST_SENT.command);
    case TRACE_CALL_SENT: return request_key(record->u.CALL_SENT.command);
    default: return (TraceText){"", 0};
    }
}

/* One more of a key. When all places are taken, one that came once gives its place up. */
static void count_key(KeyCount counts[NAMES], TraceText key)
{
    uint32_t free = NAMES;
    uint32_t size = key.size < HEAT_KEY_SIZE - 1 ? key.size : HEAT_KEY_SIZE - 1;
    for (uint32_t i = 0; i < NAMES; i++) {
        bool is_it = strlen(counts[i].key) == size && memcmp(counts[i].key, key.chars, size) == 0;
        if (counts[i].count > 0 && is_it) {
            counts[i].count++;
            return;
        }
        if (counts[i].count <= 1 && free == NAMES) free = i;
    }
    if (free == NAMES) return;
    memcpy(counts[free].key, key.chars, size);
    counts[free].key[size] = '\0';
    counts[free].count = 1;
}

/* Of its requests in that second some are looked at, evenly spread. */
static void find_key(const Model *model, const RunIndex *index, SimTime from, SimTime to,
                     HotSlot *hot)
{
    KeyCount counts[NAMES] = {0};
    const SlotTouch *touches = index->touches.items;
    uint32_t end = array_until(&index->touches, model->state.seq), first, seen = 0, looked = 0;
    while (end > 0 && touches[end - 1].time >= to) end--;
    for (first = end; first > 0 && touches[first - 1].time >= from; first--)
        seen += touches[first - 1].slot == hot->slot;
    uint32_t every = seen / SAMPLES + 1, best = 0;
    for (uint32_t i = first, k = 0; i < end; i++) {
        TraceRecord record;
        if (touches[i].slot != hot->slot || k++ % every != 0) continue;
        trace_get(model->trace, touches[i].seq, &record);
        count_key(counts, key_of(&record));
        looked++;
    }
    for (uint32_t i = 1; i < NAMES; i++) {
        if (counts[i].count > counts[best].count) best = i;
    }
    memcpy(hot->key, counts[best].key, sizeof(hot->key));
    hot->percent = looked > 0 ? counts[best].count * 100 / looked : 0;
}

/* ---- slots and nodes ---- */

static void take_slots(Heat *heat, const MetricsRows *rows)
{
    uint32_t asked = 0;
    for (uint32_t i = 0; i < rows->count; i++) {
        const MetricsRow *row = &rows->items[i];
        uint64_t requests = row->operations + row->failed;
        heat->requests[row->number] = requests > UINT32_MAX ? UINT32_MAX : (uint32_t)requests;
        heat->total += requests;
        asked += requests > 0;
        if (heat->requests[row->number] > heat->most) heat->most = heat->requests[row->number];
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        uint32_t requests = heat->requests[slot];
        bool stands_out =
            requests >= HOT_LEAST && (uint64_t)requests * asked >= STANDS_OUT * heat->total;
        if (asked <= HEAT_SLOTS) stands_out = requests >= HOT_LEAST;
        if (!stands_out) continue;
        uint32_t at = heat->count < HEAT_SLOTS ? heat->count++ : HEAT_SLOTS;
        for (; at > 0 && heat->hottest[at - 1].requests < requests; at--) {
            if (at < HEAT_SLOTS) heat->hottest[at] = heat->hottest[at - 1];
        }
        if (at < HEAT_SLOTS) heat->hottest[at] = (HotSlot){(uint16_t)slot, requests, "", 0};
    }
}

static void take_nodes(const Model *model, Heat *heat, const MetricsRows *rows)
{
    heat->busiest = HOST_NONE;
    for (uint32_t i = 0; i < rows->count; i++) {
        const MetricsRow *row = &rows->items[i];
        uint64_t requests = row->operations + row->failed;
        if (requests <= heat->busiest_requests) continue;
        heat->busiest = (HostId)row->number;
        heat->busiest_requests = requests;
    }
    for (uint32_t i = 0; i < model->hosts.count; i++)
        heat->primaries += model->hosts.items[i].is_primary && model->hosts.items[i].slot_count > 0;
}

static void sum_up(const Model *model, const RunIndex *index, SimTime to, Heat *heat)
{
    MetricsRows rows = {0};
    SimTime from = to - SIM_SEC;
    memset(heat, 0, sizeof(*heat));
    heat->to = to;
    metrics_table(index->measure, METRIC_SLOT, from, to, &rows);
    take_slots(heat, &rows);
    metrics_table(index->measure, METRIC_NODE, from, to, &rows);
    take_nodes(model, heat, &rows);
    array_deinit(NULL, &rows);
    for (uint32_t i = 0; i < heat->count; i++) find_key(model, index, from, to, &heat->hottest[i]);
}

static const Heat *second_that_ends(const Model *model, const RunIndex *index, SimTime to)
{
    struct HeatCache *cache = index->heat;
    uint32_t place = (uint32_t)(to / SIM_SEC % 2);
    if (cache->to[place] != to) {
        sum_up(model, index, to, &cache->heats[place]);
        cache->to[place] = to;
    }
    return &cache->heats[place];
}

const Heat *heat_now(const Model *model, const UiState *ui, const Heat **before)
{
    const RunIndex *index = ui->index;
    SimTime to = model->time / SIM_SEC * SIM_SEC;
    if (before) *before = NULL;
    if (!index || !index->measure || !index->heat || to == 0) return NULL;
    if (!panel_is_truth(model, ui) || !metrics_has_clients(index->measure)) return NULL;
    if (before && to > SIM_SEC) *before = second_that_ends(model, index, to - SIM_SEC);
    return second_that_ends(model, index, to);
}

uint32_t heat_keys(const Model *model, const UiState *ui, uint32_t keys[SLOT_COUNT])
{
    uint32_t most = 0;
    memset(keys, 0, SLOT_COUNT * sizeof(*keys));
    if (!ui->index) return 0;
    uint32_t end = array_until(&ui->index->keys, model->state.seq);
    for (uint32_t i = 0; i < end; i++) {
        uint32_t count = ++keys[ui->index->keys.items[i].slot];
        if (count > most) most = count;
    }
    return most;
}

/* ---- the switch ---- */

/* By itself the map shows requests while an operation works on a cluster that is used, or when there are
 * many of them. */
HeatMode heat_mode(const Model *model, const UiState *ui)
{
    if (!panel_is_truth(model, ui) || many_slots(model, ui) || model->open_slots.count > 0)
        return HEAT_OFF;
    if (ui->heat_chosen) return (HeatMode)ui->heat;
    const Heat *heat = heat_now(model, ui, NULL);
    if (!heat || heat->total == 0) return HEAT_OFF;
    return procedure_shown(model, ui) || heat->total >= MANY ? HEAT_REQUESTS : HEAT_OFF;
}
