/* host_address.h -- These functions give the address at which an operator reaches a server, for the commands that are
 * shown to users. */
#ifndef TRACE_HOST_ADDRESS_H
#define TRACE_HOST_ADDRESS_H

#include "sim/base/text/text.h"
#include "sim/trace/state/state.h"

/* Returns the address on which the host listens. It may announce a different one. */
const AddrState *host_address(const TraceState *state, HostId host);
/* Appends the program name `cli` and the options that connect it to the host. */
void host_append_cli(Text *out, const TraceState *state, HostId host, const char *cli);

#endif
