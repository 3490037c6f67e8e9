/* recorded_credentials.h -- This function finds out whether a trace contains passwords. A trace must keep them to be
 * replayed, so the user has to be warned. */
#ifndef WORLD_RECORDED_CREDENTIALS_H
#define WORLD_RECORDED_CREDENTIALS_H

#include "sim/trace/trace.h"

/* Returns true if a redis.conf, a call of the scenario or a request of a real client contains a credential. */
bool recorded_credentials_exist(const Trace *trace);

#endif
