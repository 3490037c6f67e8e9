/* model.c -- moving to a moment, and the order in which everything is derived from it. */
#include "viz/model/model.h"

#include "sim/base/assert.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

#define FOLD_AT_MOST       20000 /* records; a jump further ahead goes by a keyframe */
#define BELIEFS_PER_RECORD 8     /* so many of a keyframe cost as much as folding one record */

void model_init(Model *model, const Trace *trace)
{
    memset(model, 0, sizeof(*model));
    model->trace = trace;
    model->looked_at = HOST_NONE;
    state_init(&model->state, NULL);
    model->cache = mem_alloc(NULL, sizeof(*model->cache));
    history_init(&model->cache->history, trace);
    model->cache->fresh = true;
    model_seek_record(model, 0);
}

void model_deinit(Model *model)
{
    ModelCache *cache = model->cache;
    history_deinit(&cache->history);
    array_deinit(NULL, &cache->rows);
    mem_free(NULL, cache, sizeof(*cache));
    array_deinit(NULL, &model->shards);
    array_deinit(NULL, &model->islands);
    array_deinit(NULL, &model->factions);
    array_deinit(NULL, &model->hosts);
    array_deinit(NULL, &model->open_slots);
    array_deinit(NULL, &model->versions);
    array_deinit(NULL, &model->operation.parts);
    array_deinit(NULL, &model->operation.plan);
    array_deinit(NULL, &model->migration.nodes);
    array_deinit(NULL, &model->procedure.steps);
    state_deinit(&model->state);
    memset(model, 0, sizeof(*model));
}

/* --- what has changed --- */

/* Whose row of beliefs a record changes in what RowSummary sums up; NODE_NONE: of nobody. */
static NodeId subject_of(const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_PEER_ADDED: return record->u.PEER_ADDED.peer;
    case TRACE_PEER_REMOVED: return record->u.PEER_REMOVED.peer;
    case TRACE_PEER_FLAGS: return record->u.PEER_FLAGS.peer;
    case TRACE_PEER_EPOCH: return record->u.PEER_EPOCH.peer;
    case TRACE_PEER_SLOTS: return record->u.PEER_SLOTS.peer;
    default: return NODE_NONE;
    }
}

/* Folds one record; the sums of the row that it changes go along. */
static void fold(Model *model, const TraceRecord *record)
{
    TraceState *state = &model->state;
    NodeId subject = subject_of(record);
    bool counts = subject < state->nodes.count && record->host < state->hosts.count;
    Belief before = counts ? *state_belief(state, record->host, subject) : belief_blank();
    trace_fold(model->trace, state, record);
    if (counts) model_touch_belief(model, record->host, subject, &before);
    bool is_new = record->type == TRACE_PROCESS_STARTED || record->type == TRACE_PROCESS_EXITED ||
                  record->type == TRACE_IDENTIFIED;
    if (is_new && record->host < model->cache->rows.count) {
        model->cache->rows.items[record->host].stale = true;
    }
}

static void touch_all(Model *model)
{
    ModelCache *cache = model->cache;
    for (uint32_t i = 0; i < cache->rows.count; i++) cache->rows.items[i].stale = true;
    cache->fresh = true;
}

/* --- moving --- */

/* The record of the last keyframe up to `seq`, or 0. */
static uint64_t keyframe_before(const Trace *trace, uint64_t seq)
{
    uint32_t at;
    array_search(at, 0, trace_keyframe_count(trace), trace_keyframe_seq(trace, at) <= seq);
    return at > 0 ? trace_keyframe_seq(trace, at - 1) : 0;
}

/* Is there a keyframe between here and `seq` that shortens the way? Decoding one and summing up its rows costs time for
 * every belief. */
static bool keyframe_pays(const Model *model, uint64_t seq)
{
    const TraceState *state = &model->state;
    if (seq - state->seq <= FOLD_AT_MOST) return false;
    uint32_t cost = state->hosts.count * state->nodes.count / BELIEFS_PER_RECORD;
    return keyframe_before(model->trace, seq) > state->seq + cost;
}

uint64_t model_seek_origin(const Model *model, uint64_t seq)
{
    bool restarts = seq < model->state.seq || keyframe_pays(model, seq);
    return restarts ? keyframe_before(model->trace, seq) : model->state.seq;
}

static void fold_to(Model *model, uint64_t seq)
{
    History *history = &model->cache->history;
    while (model->state.seq < seq) {
        TraceRecord record;
        trace_get(model->trace, model->state.seq + 1, &record);
        fold(model, &record);
        if (history->seq + 1 == record.seq) history_take(history, &record);
    }
}

static void move_state(Model *model, uint64_t seq)
{
    if (model_seek_origin(model, seq) != model->state.seq) {
        trace_state_at(model->trace, seq, &model->state);
        touch_all(model);
    } else {
        fold_to(model, seq);
    }
    history_extend(&model->cache->history, seq);
}

void model_prepare(Model *model, uint32_t count)
{
    History *history = &model->cache->history;
    uint64_t last = trace_count(model->trace);
    history_extend(history, history->seq + count < last ? history->seq + count : last);
}

bool model_is_prepared(const Model *model)
{
    return model->cache->history.seq >= trace_count(model->trace);
}

/* --- deriving --- */

/* Returns whether any node has joined a cluster. */
static bool find_joined(const Model *model, uint64_t *joined)
{
    const Marks *marks = &model->cache->history.marks[MARK_JOINED];
    for (uint32_t i = 0, count = array_until(marks, model->state.seq); i < count; i++) {
        if (marks->items[i].value) bitset_add(joined, marks->items[i].host);
        else bitset_remove(joined, marks->items[i].host);
    }
    return bitset_count(joined, BITSET_WORDS_HOSTS) > 0;
}

static void count_states(Model *model)
{
    uint64_t joined[BITSET_WORDS_HOSTS] = {0};
    bool has_cluster = find_joined(model, joined);
    model->running = model->states_ok = model->states_fail = model->states_new = 0;
    model->epoch_low = model->epoch_high = 0;
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        const HostState *host = &model->state.hosts.items[i];
        if (!state_runs_node(host)) continue;
        uint64_t epoch = host->current_epoch;
        if (model->running == 0 || epoch < model->epoch_low) model->epoch_low = epoch;
        if (model->running == 0 || epoch > model->epoch_high) model->epoch_high = epoch;
        model->running++;
        bool is_starting =
            host->since == model->state.time || host->observed.condition & CONDITION_LOADING;
        if (host->state == STATE_OK) model->states_ok++;
        else if (!has_cluster || (bitset_has(joined, i) && !is_starting) ||
                 model->hosts.items[i].slot_count > 0)
            model->states_fail++;
        else model->states_new++;
    }
    if (model->states_fail == 0 && model->states_ok > 0) return;
    model->states_fail += model->states_new;
    model->states_new = 0;
}

static void derive(Model *model)
{
    bool moved = model->cache->fresh || model->derived_seq != model->state.seq;
    if (moved) {
        model_derive_rows(model);
        model_derive_islands(model);
        model_derive_factions(model);
        model_derive_hosts(model);
        model_derive_clusters(model);
        model_derive_slots(model);
        model_derive_shards(model);
        model_derive_majorities(model);
        model_derive_contest(model);
        model_derive_open_slots(model);
        model_derive_versions(model);
        count_states(model);
        model->derived_seq = model->state.seq;
        model->cache->fresh = false;
    }
    model_derive_election(model); /* these depend on the time, too */
    model_derive_deadlines(model);
    model_derive_operation(model);
    model_derive_migration(model);
    model_derive_procedure(model);
}

void model_seek(Model *model, SimTime time)
{
    SimTime end = trace_end(model->trace);
    model->time = time < end ? time : end;
    move_state(model, trace_last_at(model->trace, model->time));
    derive(model);
}

void model_seek_moment(Model *model, uint64_t seq, SimTime time)
{
    SIM_ASSERT(seq <= trace_count(model->trace));
    model->time = time;
    move_state(model, seq);
    derive(model);
}

void model_seek_record(Model *model, uint64_t seq)
{
    SIM_ASSERT(seq <= trace_count(model->trace));
    TraceRecord record = {0};
    if (seq > 0) trace_get(model->trace, seq, &record);
    model->time = record.time;
    move_state(model, seq);
    derive(model);
}

void model_look_at(Model *model, HostId host)
{
    if (model->looked_at == host) return;
    uint16_t cluster = model->cluster;
    model->looked_at = host;
    model_derive_clusters(model);
    if (model->cluster == cluster) return;
    model->cache->fresh = true;
    derive(model);
}

bool model_reachable(const Model *model, HostId a, HostId b)
{
    return state_reachable_both_ways(&model->state, a, b);
}

SimTime model_cut_since(const Model *model)
{
    if (!model->cache) return SIM_TIME_NEVER; /* made by hand */
    const History *history = &model->cache->history;
    uint64_t seq = model->state.seq; /* the history may have read further */
    for (uint32_t i = 0; i < history->faults.all.count; i++) {
        const Fault *fault = &history->faults.all.items[i];
        if (fault_is_cut(fault) && fault_is_active(fault, seq)) return fault->from;
    }
    return SIM_TIME_NEVER;
}

uint64_t model_fault_behind(const Model *model, const TraceRecord *suspicion)
{
    const Fault *fault = faults_behind(&model->cache->history.faults, suspicion);
    return fault ? fault->seq : 0;
}
