/* walk_crash.h -- If the source or the target crashes while a slot moves, the slot's steps (walk.h) end with the crash
 * and its outcome, so that the close-up shows what has become of the keys. */
#ifndef MIGRATION_WALK_CRASH_H
#define MIGRATION_WALK_CRASH_H

#include "viz/figures/migration/walk.h"

/* Finds the first exit of one of the two hosts after `begin`. It may come at the time of `end`, but not later; end.seq
 * is 0 if the move has not ended. */
bool walk_crash_find(const RunIndex *index, HostId from, HostId to, Moment begin, Moment end,
                     TraceRecord *exit);
/* Replaces the steps after the exit by the crash and, as far as `index` has it, its outcome. */
void walk_crash_add(const RunIndex *index, const TraceRecord *exit, SlotWalk *walk);
/* Appends the caption of one of these steps. */
void walk_crash_caption(const SlotWalk *walk, const Model *model, const RunIndex *index,
                        Text *event, Text *effect);

#endif
