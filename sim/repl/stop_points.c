/* stop_points.c -- DEBUG REPL-PAUSE, which stops the process at a chosen step of a full sync or slot migration. */
#include "sim/repl/stop_points.h"

#include "sim/cluster/log/serverlog.h"
#include "sim/repl/repl_state.h"

bool stop_points_set(Repl *repl, Slice name)
{
    static const char *const names[STOP_POINT_COUNT] = {
        [STOP_AFTER_FORK] = "after-fork",
        [STOP_BEFORE_RDB_CHANNEL] = "before-rdb-channel",
        [STOP_ON_STREAMING] = "on-streaming-repl-buf",
    };
    if (slice_is(name, "clear")) {
        repl->stop_points = 0;
        return true;
    }
    for (uint32_t point = 0; point < STOP_POINT_COUNT; point++) {
        if (!slice_is(name, names[point])) continue;
        repl->stop_points |= 1U << point;
        return true;
    }
    return false;
}

bool stop_points_reach(Repl *repl, StopPoint point, const NodeEnv *env)
{
    if (!(repl->stop_points & 1U << point)) return false;
    if (!repl->wants_stop) SERVER_LOG(env, LL_NOTICE, "Process is about to stop.");
    repl->wants_stop = true;
    return true;
}

bool stop_points_take_stop(Repl *repl)
{
    bool wants_stop = repl->wants_stop;
    repl->wants_stop = false;
    return wants_stop;
}
