/* recorded_credentials.h -- This function finds out whether a trace contains passwords. A trace must keep them to be
 * replayed, so it must not be published or readable by others. */
#ifndef WORLD_RECORDED_CREDENTIALS_H
#define WORLD_RECORDED_CREDENTIALS_H

#include "sim/trace/trace.h"

/* Returns true if a redis.conf, a call or the narration of the scenario, or a request of a real client contains
 * a password that is not a dummy. */
bool recorded_credentials_exist(const Trace *trace);

#endif
