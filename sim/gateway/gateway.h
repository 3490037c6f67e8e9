/* gateway.h -- virtual nodes behind real TCP ports (docs/howto/gateway.md). The only folder with sockets.
 *
 *     Gateway *gateway = gateway_create(sim, &config, &err);
 *     while (gateway_turn(gateway, 100, &err)) ...
 *
 * In a turn, what clients have sent becomes commands of the run; the run goes on to the time on the
 * wall; what it has for clients is sent. One TCP connection is one connection of the run. The port
 * of a node listens while its process is there: a dead one refuses, a frozen one accepts and is
 * silent. When a process dies, its clients' connections are reset.
 *
 * A reply exists when its command's service time is over, and no timer of a machine is that fine:
 * so the run goes ahead of the wall until the reply is there, but not far. */
#ifndef GATEWAY_GATEWAY_H
#define GATEWAY_GATEWAY_H

#include "sim/gateway/control.h"
#include "sim/gateway/free_ports.h"
#include "sim/world/sim.h"

typedef struct GatewayConfig {
    const char *address; /* to listen at: "127.0.0.1" */
    bool records;        /* what clients send is kept in the trace */
    bool is_seen;        /* somebody looks at the run: it is told who the clients are (account.h) */
    const FreePorts *free_ports; /* the reservations of the nodes' ports; NULL: there are none */
    void *state;
    void (*run)(void *state, SimTime until); /* brings the run there */
    ControlObey *obey;                       /* carries out SLOTSCOPE */
    bool has_control_port;
    uint16_t control_port; /* 0: any free one */
    /* Called in each turn when the ports are up to date, and before replies are sent. May be NULL. */
    void (*before_replies)(void *state);
} GatewayConfig;

typedef struct Gateway Gateway; /* opaque; sim/gateway/gateway.c */

/* The config's texts and state are borrowed. NULL and *err when no socket can be had. */
Gateway *gateway_create(Sim *sim, const GatewayConfig *config, Error *err);
void gateway_destroy(Gateway *gateway);
/* Lasts at most so many ms, and no longer than until the run has something to do. False and *err
 * when a port cannot be had in the first turn. Later the process that wants it ends. */
bool gateway_turn(Gateway *gateway, uint32_t wait_ms, Error *err);
/* The nodes stand still, all at once, and with them their time: clients wait. */
void gateway_pause(Gateway *gateway, bool paused);
uint16_t gateway_control_port(const Gateway *gateway); /* 0: there is none */
bool gateway_has_had_client(const Gateway *gateway);   /* on the port of a node */
/* Connections that were closed at once, because this process had reached its limit of open files. */
uint64_t gateway_rejected_count(const Gateway *gateway);

#endif
