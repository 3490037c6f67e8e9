/* gateway_internal.h -- This header defines the inside of a Gateway: its listening sockets, its clients and its clock.
 * Only the files of sim/gateway use it. */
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

typedef struct Listener { /* the listening socket of one host */
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint16_t port;
    bool is_silent; /* the socket ignores connection attempts (silence.h) */
} Listener;

/* The replies that the kernel has not accepted yet. They count as the virtual node's output buffer for the client. */
typedef struct Backlog {
    struct Block *first, *last;
    uint64_t size, reported; /* reported: the size that the simulator was last given */
    uv_write_t write;
    uint32_t writing; /* bytes of the first block that `write` is writing; 0 if it is idle */
    bool is_listed;   /* in Gateway.slow */
} Backlog;

typedef struct Client {
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint32_t conn;  /* the connection's number in the run; 0 once it has ended there */
    uint32_t place; /* the index in Gateway.clients */
    Relay relay;
    struct Client *next_controlling;
    Text input;       /* received bytes that had to be stored */
    uint32_t done;    /* the bytes at the start of `input` that have been passed on */
    uint32_t portion; /* the number of requests to pass on at once */
    size_t answered;  /* bytes of replies since the last portion */
    Backlog backlog;
    bool is_waiting;     /* in Gateway.waiting */
    bool is_controlling; /* in Gateway.controlling */
    bool is_reading;
    bool has_finished; /* the client has shut down its sending side */
    bool is_ending;    /* the connection ends when the backlog is written */
    bool is_closing;
    bool is_orphan; /* the client's server has died */
    Caller caller;
    char program[GREETING_NAME]; /* the program name that the simulator was last given */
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
    Clients by_conn;       /* the clients with a connection in the run, sorted by its number */
    Clients waiting;       /* the clients whose input has to wait for their node */
    Clients orphans;       /* the clients that have not yet noticed that their server died */
    Clients slow;          /* the clients that have a backlog */
    uint64_t backlog_size; /* of all clients */
    uint64_t began;        /* ns of uv_hrtime at virtual time 0 */
    uint64_t paused;       /* the uv_hrtime at which the pause began; 0 if not paused */
    bool is_current;       /* virtual time has caught up with real time in this turn */
    bool is_owed;          /* clients wait for replies */
    bool has_begun;        /* the initial nodes are listening */
    bool has_had_client;
    uint64_t rejected_count;
    Control control;
    ControlPort *control_port; /* NULL: there is none */
    Client *controlling;       /* a linked list of the clients whose relay is waiting */
    Account *account;
    /* A trace or window shows the clients; otherwise only their names are read. */
    bool shows_clients;
    char bytes[READ_SIZE];
};

/* gateway.c: submits a command about a connection, and returns the number that sim_submit assigns. */
uint32_t gateway_submit(Gateway *gateway, CommandKind kind, HostId host, uint32_t number,
                        Slice text);
/* Adds a remark to the trace. */
void gateway_say(Gateway *gateway, const char *text);

/* clock.c */
void clock_start(Gateway *gateway);
/* Advances the run to the present real time. Call this before input from a client is submitted. */
void clock_catch_up(Gateway *gateway);
/* Advances the run to real time at the end of a turn, and a little further while a client waits for a reply. */
void clock_run(Gateway *gateway);
/* Returns true if replies must wait: one that has crossed a slow simulated path must not leave ahead of real time. */
bool clock_holds_replies(const Gateway *gateway);
/* Returns the milliseconds, at most `most`, until there is work even if no client sends anything. */
uint32_t clock_wait_ms(const Gateway *gateway, uint32_t most);

/* ports.c: opens and closes ports as processes start and end. Returns false and sets *err if one cannot be opened. */
bool ports_follow(Gateway *gateway, Error *err);
void ports_close(Gateway *gateway);

/* connections.c */
void connections_accept(uv_stream_t *listener, int status);
Client *connections_find(const Gateway *gateway, uint32_t conn); /* NULL if the client has gone */
/* Closes or resets the client's socket, because its connection has ended in the run. */
void connections_end(Client *client, const GateNews *news);
/* Sends FIN, and then closes the socket. */
void connections_shut_down(Client *client);
void connections_close(Client *client);
void connections_close_orphans(Gateway *gateway);
void clients_remove(Clients *clients, const Client *client);

/* requests.c */
void requests_start(Client *client);
void requests_stop(Client *client);
/* Passes the next portion of requests to the simulator, for each waiting client whose node is ready for it. */
void requests_feed(Gateway *gateway);

/* controls.c */
bool controls_open(Gateway *gateway, Error *err);
void controls_close(Gateway *gateway);
/* Updates Gateway.controlling. Call this whenever the client's relay may have begun or ceased to wait. */
void controls_watch(Client *client);
void controls_turn(Gateway *gateway);

/* replies.c */
void replies_send(Client *client, Slice bytes);
/* Fetches the simulator's output for real clients, and writes it to their sockets. */
void replies_deliver(Gateway *gateway);
/* Frees the backlog. The socket must be closed, so that no write refers to it. */
void replies_deinit(Client *client);

#endif
