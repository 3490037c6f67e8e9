/* stream_lag.h -- the counter `entries-read` of a consumer group, and its lag.
 *
 * Both are unknown where deleted entries make them impossible to derive. The versions differ in when that is. */
#ifndef COMMANDS_STREAM_LAG_H
#define COMMANDS_STREAM_LAG_H

#include "sim/config/rules.h"
#include "sim/store/types/xgroup.h"
#include "sim/store/types/xstream.h"

/* The group has been delivered the entry `id`. */
void stream_lag_advance(XGroup *group, Stream *stream, StreamId id, const Rules *rules);
/* The number of entries that the group has not been delivered; false if that is unknown. */
bool stream_lag(const XGroup *group, Stream *stream, const Rules *rules, int64_t *lag);

#endif
