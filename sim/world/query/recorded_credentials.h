/* recorded_credentials.h -- finds credentials in a trace, which must keep them to repeat its run. */
#ifndef WORLD_RECORDED_CREDENTIALS_H
#define WORLD_RECORDED_CREDENTIALS_H

#include "sim/trace/trace.h"

/* Whether a redis.conf, a call of the scenario or a request of a real client has a credential. */
bool recorded_credentials_exist(const Trace *trace);

#endif
