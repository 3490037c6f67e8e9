/* gateway_internal.h -- the inside of a Gateway, shared by these files only:
 *
 *   gateway.c      the life of a gateway, and its turns
 *   clock.c        keeps the run in step with real time
 *   ports.c        the listening socket of each node
 *   connections.c  accepts and ends connections
 *   requests.c     reads from clients, and passes their requests to the run
 *   controls.c     answers SLOTSCOPE, on the ports of nodes and on the control port
 *   replies.c      writes to clients, and keeps what they have not read */
#ifndef GATEWAY_GATEWAY_INTERNAL_H
#define GATEWAY_GATEWAY_INTERNAL_H

#include "sim/base/array.h"
#include "sim/gateway/account.h"
#include "sim/gateway/control_port.h"
#include "sim/gateway/gateway.h"
#include "sim/gateway/relay.h"
#include "sim/world/audit/audit.h"
#include "sim/world/external/gate.h"

#include <uv.h>

#define READ_SIZE (256 * 1024)

typedef struct Listener { /* of one host */
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint16_t port;
    bool is_silent; /* it does not answer connection attempts */
} Listener;

/* Replies that the kernel has not taken: the output buffer of the virtual node. */
typedef struct Backlog {
    struct Block *first, *last;
    uint64_t size, reported; /* reported: the size that the run knows */
    uv_write_t write;
    uint32_t writing; /* bytes of the first block that `write` has; 0: it is idle */
    bool is_listed;   /* in Gateway.slow */
} Backlog;

typedef struct Client {
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint32_t conn;  /* of the run; 0: it has ended there */
    uint32_t place; /* in Gateway.clients */
    Relay relay;
    struct Client *next_controlling;
    Text input;       /* that has not been passed on, ... */
    uint32_t done;    /* ... after so many bytes that have */
    uint32_t portion; /* requests to pass on at once */
    size_t answered;  /* bytes that came for it since the last portion */
    Backlog backlog;
    bool is_waiting;     /* in Gateway.waiting */
    bool is_controlling; /* in Gateway.controlling */
    bool is_reading;
    bool has_finished; /* it has sent all that it will send */
    bool is_ending;    /* the connection ends when the backlog is written */
    bool is_closing;
    bool is_orphan; /* its server has died */
    Caller caller;
    char program[GREETING_NAME]; /* as the run knows it */
} Client;

typedef ARRAY_OF(Client *) Clients;

struct Gateway {
    uv_loop_t loop;
    uv_timer_t timer;
    Sim *sim;
    GatewayConfig config;
    struct sockaddr_in address;
    ARRAY_OF(Listener *) listeners; /* by HostId; NULL: its port is closed */
    Clients clients;
    Clients by_conn;       /* those that have a connection in the run, sorted by its number */
    Clients waiting;       /* whose input has to wait for the node */
    Clients orphans;       /* whose server has died, and which have not noticed that yet */
    Clients slow;          /* that have a backlog */
    uint64_t backlog_size; /* of all clients */
    uint64_t began;        /* ns of uv_hrtime at virtual time 0 */
    uint64_t paused;       /* since then; 0: it is not */
    bool is_current;       /* the run was brought to the present in this turn */
    bool is_owed;          /* clients wait for replies */
    bool has_begun;        /* its first nodes listen */
    bool has_had_client;
    uint64_t rejected_count;
    Control control;
    ControlPort *control_port; /* NULL: there is none */
    Client *controlling;       /* a linked list of those whose relay is waiting */
    Account *account;
    bool shows_clients; /* in a trace or a window; else the account only finds their names */
    char bytes[READ_SIZE];
};

/* gateway.c: submits a command about a connection, and returns the number that it gives out. */
uint32_t gateway_submit(Gateway *gateway, CommandKind kind, HostId host, uint32_t number,
                        Slice text);
/* Adds a remark to the trace. */
void gateway_say(Gateway *gateway, const char *text);

/* clock.c */
void clock_start(Gateway *gateway);
/* Brings the run to the present, because something has come from a client. */
void clock_catch_up(Gateway *gateway);
/* The same at the end of a turn; if a client waits for a reply, the run goes ahead until there is one. */
void clock_run(Gateway *gateway);
/* A reply that has come over a slow path must not leave before real time has caught up with the run. */
bool clock_holds_replies(const Gateway *gateway);
/* Milliseconds until there is something to do if no client sends, at most `most`. */
uint32_t clock_wait_ms(const Gateway *gateway, uint32_t most);

/* ports.c: opens and closes ports as the processes of the run start and end. False and *err if one cannot be opened. */
bool ports_follow(Gateway *gateway, Error *err);
void ports_close(Gateway *gateway);

/* connections.c */
void connections_accept(uv_stream_t *listener, int status);
Client *connections_find(const Gateway *gateway, uint32_t conn); /* NULL: it has gone */
/* The connection has ended in the run. */
void connections_end(Client *client, const GateNews *news);
/* Sends FIN, and then closes the socket. */
void connections_shut_down(Client *client);
void connections_close(Client *client);
void connections_close_orphans(Gateway *gateway);
void clients_remove(Clients *clients, const Client *client);

/* requests.c */
void requests_start(Client *client);
void requests_stop(Client *client);
/* Passes on the next portion of each waiting client whose node is ready for it. */
void requests_feed(Gateway *gateway);

/* controls.c */
bool controls_open(Gateway *gateway, Error *err);
void controls_close(Gateway *gateway);
/* The client's relay may have begun or ceased to wait. */
void controls_watch(Client *client);
void controls_turn(Gateway *gateway);

/* replies.c */
void replies_send(Client *client, Slice bytes);
/* Sends what the run has for clients. */
void replies_deliver(Gateway *gateway);
/* Frees the backlog. The socket must be closed, so that no write refers to it. */
void replies_deinit(Client *client);

#endif
