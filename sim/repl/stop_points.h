/* stop_points.h -- This module implements DEBUG REPL-PAUSE of Redis 8.6: the process sends itself SIGSTOP at a chosen
 * point of a full synchronization or an atomic migration (protocol.md §13.3). Simplified: it stops at the end of that
 * turn. */
#ifndef REPL_STOP_POINTS_H
#define REPL_STOP_POINTS_H

#include "sim/repl/repl.h"

typedef enum StopPoint {
    STOP_AFTER_FORK,
    STOP_BEFORE_RDB_CHANNEL,
    STOP_ON_STREAMING, /* after a part of the buffered stream has been applied */
    STOP_POINT_COUNT
} StopPoint;

/* Enables the point with this name; "clear" disables all. Returns false for any other word. */
bool stop_points_set(Repl *repl, Slice name);
/* Returns whether the point is enabled, so that the process will stop. */
bool stop_points_reach(Repl *repl, StopPoint point, const NodeEnv *env);
/* Whether an enabled point was reached since the last call. */
bool stop_points_take_stop(Repl *repl);

#endif
