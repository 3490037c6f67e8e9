/* stop_points.h -- This module implements DEBUG REPL-PAUSE of Redis 8.6: the process sends itself SIGSTOP at a chosen
 * point of a full synchronization or an atomic migration (protocol.md §13.3). Simplified: it stops at the end of that
 * turn. */
#ifndef REPL_STOP_POINTS_H
#define REPL_STOP_POINTS_H

#include "sim/repl/repl.h"

typedef enum StopPoint {
    STOP_AFTER_FORK,
    STOP_BEFORE_RDB_CHANNEL,
    STOP_ON_STREAMING, /* stop after applying changes that were buffered during the snapshot */
    STOP_POINT_COUNT
} StopPoint;

/* DEBUG REPL-PAUSE: makes the process stop at the named step; "clear" cancels all. Returns false for other words. */
bool stop_points_set(Repl *repl, Slice name);
/* Call at a step of a sync. Returns true, and schedules a SIGSTOP, if DEBUG REPL-PAUSE has named that step. */
bool stop_points_reach(Repl *repl, StopPoint point, const NodeEnv *env);
/* Returns true if the process must stop itself, having reached a step named by DEBUG REPL-PAUSE since the last call. */
bool stop_points_take_stop(Repl *repl);

#endif
