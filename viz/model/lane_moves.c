/* lane_moves.c -- an operation that moves slots, on the timeline: its sources one after the other,
 * what its target has got so far, how often clients are sent on meanwhile. */
#include "viz/model/lanes.h"

#define HIGH_LEAST 6 /* redirects of a bin that fill the lane when there are few */

/* The last operation of the window that has moved several slots; NULL. */
static const SlotMigration *visible(const LaneWork *work)
{
    const History *history = work->history;
    for (uint32_t i = history->migrations.list.count; i > 0; i--) {
        const SlotMigration *migration = &history->migrations.list.items[i - 1];
        OperationTrack command = history_command(work->history, migration);
        bool is_over = command.ended_seq && command.ended_seq <= work->seq;
        bool is_atomic = migration->atomic.count > 0 && migration->atomic.items[0].seq <= work->seq;
        bool has_moved = migration->moves.count >= 2 && migration->moves.items[1].seq <= work->seq;
        if (command.seq == 0 || (!is_atomic && !has_moved)) continue;
        return is_over && command.ended < work->from ? NULL : migration;
    }
    return NULL;
}

uint64_t lanes_moves_key(const LaneWork *work)
{
    const SlotMigration *migration = visible(work);
    if (!migration) return 0;
    OperationTrack command = history_command(work->history, migration);
    bool is_over = command.ended_seq && command.ended_seq <= work->seq;
    uint64_t news =
        array_until(&migration->moves, work->seq) + array_until(&migration->atomic, work->seq);
    return command.seq << 16 | news << 1 | is_over;
}

static void add_sources(LaneWork *work, const SlotMigration *migration)
{
    Lane *lane = lane_add(work, "Slots out");
    uint32_t count = array_until(&migration->moves, work->seq);
    OperationTrack command = history_command(work->history, migration);
    bool is_over = command.ended_seq && command.ended_seq <= work->seq;
    for (uint32_t first = 0, end; first < count; first = end) {
        HostId from = migration->moves.items[first].from;
        for (end = first + 1; end < count && migration->moves.items[end].from == from;) end++;
        SimTime begun = first ? migration->moves.items[first - 1].time : command.begun;
        SimTime to = end < count || is_over ? migration->moves.items[end - 1].time : SIM_TIME_NEVER;
        LaneSpan *span = lane_bar(work, lane, begun, to, "%s: %u slot%s", lane_host(work, from),
                                  end - first, end - first == 1 ? "" : "s");
        if (span) span->shard = model_shard_of(work->model, from);
    }
}

/* HOST_NONE: there are several. */
static HostId only_target(const SlotMigration *migration)
{
    if (migration->plan.count == 0)
        return migration->moves.count > 0 ? migration->moves.items[0].to : HOST_NONE;
    HostId to = migration->plan.items[0].to;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        if (migration->plan.items[i].to != to) return HOST_NONE;
    }
    return to;
}

/* While slots go at once, the writes of a source wait: mostly for a moment, at worst for ten seconds. */
static void add_pauses(LaneWork *work, const SlotMigration *migration)
{
    uint32_t count = array_until(&migration->atomic, work->seq);
    if (count == 0) return;
    Lane *lane = lane_add(work, "Write pause");
    for (uint32_t i = 0; i < count; i++) {
        const AtomicEvent *news = &migration->atomic.items[i];
        SimTime end = SIM_TIME_NEVER;
        if (news->is_target || news->step != ATOMIC_PAUSES) continue;
        for (uint32_t k = i + 1; k < count && end == SIM_TIME_NEVER; k++) {
            const AtomicEvent *later = &migration->atomic.items[k];
            bool is_end =
                !later->is_target && later->source == news->source && later->step != ATOMIC_GRANTS;
            if (is_end) end = later->time;
        }
        LaneSpan *span = lane_bar(work, lane, news->time, end, "%s", lane_host(work, news->source));
        if (span) span->shard = model_shard_of(work->model, news->source);
    }
}

void lanes_moves(LaneWork *work)
{
    const SlotMigration *migration = visible(work);
    if (!migration) return;
    add_pauses(work, migration);
    add_sources(work, migration);
    HostId to = only_target(migration);
    Lane *lane = to == HOST_NONE ? lane_add(work, "Slots in")
                                 : lane_add(work, "Slots of %s", lane_host(work, to));
    lane->curve = CURVE_ARRIVED;
    lane->curve_host = to;
    lane->curve_shard = model_shard_of(work->model, to);
    if (lane_marks_all(work, MARK_REDIRECTED).count > 0)
        lane_add(work, "MOVED, ASK")->curve = CURVE_REDIRECTS;
    if (lane_has_clients(work)) lane_add(work, "Client errors")->curve = CURVE_ERRORS;
}

/* ---- curves: they grow with each frame ---- */

SimTime lane_bin_end(const LaneOptions *options, uint32_t bin)
{
    double part = (double)(bin + 1) / (double)options->bins;
    return options->from + (SimTime)((double)(options->to - options->from) * part);
}

static void fill_arrived(const LaneWork *work, Lane *lane)
{
    const SlotMigration *migration = visible(work);
    if (!migration) return;
    HostId to = lane->curve_host;
    uint32_t count = array_until(&migration->moves, work->seq), at = 0, arrived = 0, planned = 0;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        if (to == HOST_NONE || range->to == to) planned += range->last - range->first + 1u;
    }
    for (uint32_t bin = 0; bin < work->options->bins; bin++) {
        SimTime end = lane_bin_end(work->options, bin);
        for (; at < count && migration->moves.items[at].time < end; at++)
            arrived += to == HOST_NONE || migration->moves.items[at].to == to;
        array_push(NULL, &lane->values, arrived);
        if (end > work->now) break;
    }
    lane->high = planned > arrived ? planned : arrived;
}

/* How many marks lie in each bin; `slot` -1: for all slots. */
static void fill_counts(const LaneWork *work, Lane *lane, MarkKind kind, int slot)
{
    MarkSlice marks = lane_marks(work, kind);
    uint32_t at = 0;
    lane->high = HIGH_LEAST;
    for (uint32_t bin = 0; bin < work->options->bins; bin++) {
        SimTime end = lane_bin_end(work->options, bin);
        uint32_t count = 0;
        for (; at < marks.count && marks.items[at].time < end; at++)
            count += slot < 0 || marks.items[at].value == (uint64_t)slot;
        array_push(NULL, &lane->values, count);
        if (count > lane->high) lane->high = count;
        if (end > work->now) break;
    }
}

void lanes_curves(const LaneWork *work)
{
    for (uint32_t i = 0; i < work->lanes->lanes.count; i++) {
        Lane *lane = &work->lanes->lanes.items[i];
        array_clear(&lane->values);
        array_clear(&lane->under);
        switch (lane->curve) {
        case CURVE_NONE: break;
        case CURVE_ARRIVED: fill_arrived(work, lane); break;
        case CURVE_KEYS: lanes_fill_keys(work, lane); break;
        case CURVE_REDIRECTS: fill_counts(work, lane, MARK_REDIRECTED, -1); break;
        case CURVE_REDIRECTS_SLOT:
            fill_counts(work, lane, MARK_REDIRECTED, work->options->moving.slot);
            break;
        case CURVE_ERRORS: fill_counts(work, lane, MARK_ERROR, -1); break;
        case CURVE_REQUESTS:
        case CURVE_SLOWEST: break; /* viz/scene/measured.c fills them in */
        }
    }
}
