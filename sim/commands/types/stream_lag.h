/* stream_lag.h -- These functions maintain a consumer group's `entries-read` counter and compute its lag. Deleted
 * entries can make both impossible to derive, and the server versions differ in when they report them as unknown. */
#ifndef COMMANDS_STREAM_LAG_H
#define COMMANDS_STREAM_LAG_H

#include "sim/config/rules.h"
#include "sim/store/types/xgroup.h"
#include "sim/store/types/xstream.h"

/* Records that the entry `id` has been delivered to the group. */
void stream_lag_advance(XGroup *group, Stream *stream, StreamId id, const Rules *rules);
/* Sets *lag to the number of entries not yet delivered to the group. Returns false if that number is unknown. */
bool stream_lag(const XGroup *group, Stream *stream, const Rules *rules, int64_t *lag);

#endif
