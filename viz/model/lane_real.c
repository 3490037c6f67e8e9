/* lane_real.c -- what real clients met, on the timeline: a lane for all of them, if they had trouble in the window.
 *
 * The trace tells of a program and a node (TRACE_REAL_CLIENTS). The lane shows the worst of them. */
#include "viz/model/lanes.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"

/* Keeps how the program fares at the node, and returns the worst of all. */
static RealLuck keep(RealTrack *track, uint64_t program, HostId host, RealLuck luck)
{
    RealLuck worst = luck;
    bool is_known = false;
    for (uint32_t i = 0; i < track->pairs.count; i++) {
        RealAtNode *pair = &track->pairs.items[i];
        bool is_it = pair->program == program && pair->host == host;
        if (is_it) pair->luck = luck;
        if (pair->luck > worst) worst = pair->luck;
        is_known |= is_it;
    }
    if (!is_known) array_push(NULL, &track->pairs, (RealAtNode){program, host, luck});
    return worst;
}

void history_real(History *history, const TraceRecord *record)
{
    RealTrack *track = &history->real;
    const TraceREAL_CLIENTS *told = &record->u.REAL_CLIENTS;
    uint64_t program = hash_bytes(HASH_START, told->program.chars, told->program.size);
    RealLuck luck = told->errors > 0 ? REAL_REFUSED : told->waiting > 0 ? REAL_WAITS : REAL_WELL;
    luck = keep(track, program, record->host, luck);
    if (luck == track->luck && told->lost == 0) return;
    track->luck = luck;
    array_push(NULL, &track->marks,
               (RealMark){record->seq, record->time, told->lost, record->host, luck});
    array_push(NULL, &history->changes, record->seq);
}

void history_real_deinit(History *history)
{
    array_deinit(NULL, &history->real.pairs);
    array_deinit(NULL, &history->real.marks);
}

static void show(LaneWork *work, Lane *lane, RealLuck luck, SimTime from, SimTime to)
{
    if (luck == REAL_WELL || from == to) return;
    LaneSpan *bar = lane_bar(work, lane, from, to, luck == REAL_WAITS ? "waiting" : "errors");
    if (bar) bar->danger = luck == REAL_REFUSED;
}

/* Connections to one node that ended at the same moment are told together; returns the last mark of them. */
static uint32_t show_lost(LaneWork *work, Lane *lane, uint32_t first, uint32_t count)
{
    const RealMark *marks = work->history->real.marks.items;
    uint32_t lost = marks[first].lost, i = first;
    while (lost > 0 && i + 1 < count && marks[i + 1].time == marks[first].time &&
           marks[i + 1].host == marks[first].host)
        lost += marks[++i].lost;
    if (lost > 0)
        lane_tick(work, lane, marks[first].time, "%u lost at %s", lost,
                  lane_host(work, marks[first].host));
    return i;
}

bool lanes_real(LaneWork *work)
{
    const RealMark *marks = work->history->real.marks.items;
    uint32_t before = work->used, count = array_until(&work->history->real.marks, work->seq);
    if (count == 0) return false;
    Lane *lane = lane_add(work, "Real clients");
    RealLuck luck = REAL_WELL;
    SimTime since = 0;
    for (uint32_t i = 0; i < count; i++) {
        i = show_lost(work, lane, i, count);
        if (marks[i].luck == luck) continue;
        show(work, lane, luck, since, marks[i].time);
        luck = marks[i].luck;
        since = marks[i].time;
    }
    show(work, lane, luck, since, SIM_TIME_NEVER);
    if (lane->spans.count == 0) work->used = before; /* they are well */
    return lane->spans.count > 0;
}
