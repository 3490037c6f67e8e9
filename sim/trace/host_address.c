/* host_address.c -- the address of a server, and the redis-cli options that connect to it. */
#include "sim/trace/host_address.h"

#define CLI_DEFAULT_PORT 6379

const AddrState *host_address(const TraceState *state, HostId host)
{
    return &state->addrs.items[state->hosts.items[host].addr];
}

void host_append_cli(Text *out, const TraceState *state, HostId host, const char *cli)
{
    const AddrState *address = host_address(state, host);
    text_append(out, "%s -h %s", cli, addr_ip(address).chars);
    if (address->port != CLI_DEFAULT_PORT) text_append(out, " -p %u", address->port);
}
