/* gateway.h -- The gateway puts virtual nodes behind real TCP ports, so that unmodified clients can use them
 * (docs/howto/test-an-application.md). This is the only folder with sockets.
 *
 *   Gateway *gateway = gateway_create(sim, &config, &err);
 *   while (gateway_turn(gateway, 100, &err)) ...
 *
 * Each turn submits what clients have sent as commands, advances the run to the present real time, and sends the
 * replies. Each TCP connection is one connection in the run. The port of a node listens while its process exists: a
 * dead node refuses connections, and a frozen one accepts them but does not answer. When a process dies, the
 * connections of its clients end.
 *
 * A reply is ready after its command's execution time, which is shorter than a real timer can measure. So virtual time
 * runs ahead of real time until the reply is ready, but only by a few milliseconds.
 *
 * If the simulation is slower than real time, virtual time falls behind, and catches up in later turns. */
#ifndef GATEWAY_GATEWAY_H
#define GATEWAY_GATEWAY_H

#include "sim/gateway/control.h"
#include "sim/gateway/free_ports.h"
#include "sim/world/sim.h"

typedef struct GatewayConfig {
    const char *address; /* the IP address to listen on, such as "127.0.0.1" */
    bool records;        /* what real clients send is kept in the trace */
    bool is_seen; /* the run is being shown, so the activity of clients is reported (account.h) */
    const FreePorts *free_ports; /* the reservations of the nodes' ports; NULL: there are none */
    void *state;
    void (*run)(void *state, SimTime until); /* advances the run to `until` */
    ControlObey *obey;                       /* the callback that executes a SLOTSCOPE request */
    bool has_control_port;
    uint16_t control_port; /* the TCP port for SLOTSCOPE commands; 0 chooses any free port */
    /* Called in each gateway_turn after the nodes' ports are opened or closed, before replies are sent. May be NULL. */
    void (*before_replies)(void *state);
} GatewayConfig;

typedef struct Gateway Gateway; /* opaque; defined in gateway_internal.h */

/* Returns NULL and sets *err if a socket cannot be opened. The configuration's strings and `state` are borrowed. */
Gateway *gateway_create(Sim *sim, const GatewayConfig *config, Error *err);
void gateway_destroy(Gateway *gateway);
/* Runs one pass of the gateway's loop, waiting for input at most `wait_ms`, and not beyond the next simulated event.
 * Returns false and sets *err if a node's port cannot be opened in the first pass; later, the node is killed. */
[[nodiscard]] bool gateway_turn(Gateway *gateway, uint32_t wait_ms, Error *err);
/* Stops or resumes virtual time for all nodes. Clients wait during the pause. */
void gateway_pause(Gateway *gateway, bool paused);
uint16_t gateway_control_port(const Gateway *gateway); /* 0 if there is no control port */
/* Returns true if a client has ever connected to a node. Clients of the control port do not count. */
bool gateway_has_had_client(const Gateway *gateway);
/* Returns the number of connections that were rejected because this process had reached its limit of open files. */
uint64_t gateway_rejected_count(const Gateway *gateway);

#endif
