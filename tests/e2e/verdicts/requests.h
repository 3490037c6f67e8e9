/* requests.h -- These functions send real requests to the servers of a simulator, and return the replies. They advance
 * the simulator, so the caller restores a snapshot afterwards. */
#ifndef VERDICTS_REQUESTS_H
#define VERDICTS_REQUESTS_H

#include "sim/base/array.h"
#include "sim/world/sim.h"

#define PROBE_HOSTS_MAX 64u

typedef struct Probe {
    HostId from;  /* a client machine, or HOST_NONE for a connection on the server's own machine */
    HostId to;    /* the first server to ask; with HOST_NONE, the request fails */
    Text line;    /* the command */
    Text reply;   /* the last reply in RESP; empty if none has arrived */
    SimSpan took; /* the time until that reply, including redirects */
    uint32_t call, redirects;
} Probe;
typedef ARRAY_OF(Probe) Probes;

[[gnu::format(printf, 4, 5)]] void probes_add(Probes *probes, HostId from, HostId to,
                                              const char *format, ...);
/* Sends all requests at once, follows MOVED and ASK, and waits for the replies for at most `limit`. */
void probes_send(Sim *sim, Probes *probes, SimSpan limit);
void probes_deinit(Probes *probes);
bool probe_has_succeeded(const Probe *probe);

/* Submits a command that must be accepted, and returns the number of what it creates. */
uint32_t submit_accepted(Sim *sim, Command command);

#endif
