/* lane_moves.c -- an operation that moves slots, on the timeline: its sources one after the other,
 * what its target has got so far, how often clients are sent on meanwhile. */
#include "viz/model/lanes.h"

#define HIGH_LEAST 6 /* redirects of a bin that fill the lane when there are few */

/* The last operation of the window that has moved several slots; NULL. */
static const OperationTrack *visible(const LaneWork *work)
{
    const History *history = work->history;
    for (uint32_t i = history->operations.count; i > 0; i--) {
        const OperationTrack *track = &history->operations.items[i - 1];
        bool is_over = track->ended_seq && track->ended_seq <= work->seq;
        bool is_atomic = track->atomic.count > 0 && track->atomic.items[0].seq <= work->seq;
        bool has_moved = track->moves.count >= 2 && track->moves.items[1].seq <= work->seq;
        if (!is_atomic && !has_moved) continue;
        return is_over && track->ended < work->from ? NULL : track;
    }
    return NULL;
}

uint64_t lanes_moves_key(const LaneWork *work)
{
    const OperationTrack *track = visible(work);
    if (!track) return 0;
    bool is_over = track->ended_seq && track->ended_seq <= work->seq;
    uint64_t news = array_until(&track->moves, work->seq) + array_until(&track->atomic, work->seq);
    return track->seq << 16 | news << 1 | is_over;
}

static void add_sources(LaneWork *work, const OperationTrack *track)
{
    Lane *lane = lane_add(work, "Slots out");
    uint32_t count = array_until(&track->moves, work->seq);
    bool is_over = track->ended_seq && track->ended_seq <= work->seq;
    for (uint32_t first = 0, end; first < count; first = end) {
        HostId from = track->moves.items[first].from;
        for (end = first + 1; end < count && track->moves.items[end].from == from;) end++;
        SimTime begun = first ? track->moves.items[first - 1].time : track->begun;
        SimTime to = end < count || is_over ? track->moves.items[end - 1].time : SIM_TIME_NEVER;
        LaneSpan *span = lane_bar(work, lane, begun, to, "%s: %u slot%s", lane_host(work, from),
                                  end - first, end - first == 1 ? "" : "s");
        if (span) span->shard = model_shard_of(work->model, from);
    }
}

/* HOST_NONE: there are several. */
static HostId only_target(const OperationTrack *track)
{
    if (track->plan.count == 0)
        return track->moves.count > 0 ? track->moves.items[0].to : HOST_NONE;
    HostId to = track->plan.items[0].to;
    for (uint32_t i = 0; i < track->plan.count; i++) {
        if (track->plan.items[i].to != to) return HOST_NONE;
    }
    return to;
}

/* While slots go at once, the writes of a source wait: mostly for a moment, at worst for ten seconds. */
static void add_pauses(LaneWork *work, const OperationTrack *track)
{
    uint32_t count = array_until(&track->atomic, work->seq);
    if (count == 0) return;
    Lane *lane = lane_add(work, "Write pause");
    for (uint32_t i = 0; i < count; i++) {
        const AtomicNews *news = &track->atomic.items[i];
        SimTime end = SIM_TIME_NEVER;
        if (news->is_target || news->step != ATOMIC_PAUSES) continue;
        for (uint32_t k = i + 1; k < count && end == SIM_TIME_NEVER; k++) {
            const AtomicNews *later = &track->atomic.items[k];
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
    const OperationTrack *track = visible(work);
    if (!track) return;
    add_pauses(work, track);
    add_sources(work, track);
    HostId to = only_target(track);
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
    const OperationTrack *track = visible(work);
    if (!track) return;
    HostId to = lane->curve_host;
    uint32_t count = array_until(&track->moves, work->seq), at = 0, arrived = 0, planned = 0;
    for (uint32_t i = 0; i < track->plan.count; i++) {
        const OperationRange *range = &track->plan.items[i];
        if (to == HOST_NONE || range->to == to) planned += range->last - range->first + 1u;
    }
    for (uint32_t bin = 0; bin < work->options->bins; bin++) {
        SimTime end = lane_bin_end(work->options, bin);
        for (; at < count && track->moves.items[at].time < end; at++)
            arrived += to == HOST_NONE || track->moves.items[at].to == to;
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
