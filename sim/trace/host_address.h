/* host_address.h -- where an operator reaches a server. */
#ifndef TRACE_HOST_ADDRESS_H
#define TRACE_HOST_ADDRESS_H

#include "sim/base/text/text.h"
#include "sim/trace/state/state.h"

/* The address on which it listens; it may announce another one. */
const AddrState *host_address(const TraceState *state, HostId host);
/* Appends the program `cli` with the options that connect it there. */
void host_append_cli(Text *out, const TraceState *state, HostId host, const char *cli);

#endif
