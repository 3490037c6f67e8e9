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
    uint64_t size, reported; /* unsent bytes: now, and as last reported to the simulator */
    uv_write_t write;
    uint32_t writing; /* the bytes that libuv is writing asynchronously; 0 if none */
    bool is_listed;   /* the client is in Gateway.slow, the list of clients with unsent replies */
} Backlog;

typedef struct Client {
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint32_t conn;  /* the number of its simulated connection; 0 once that has ended */
    uint32_t place; /* the index in Gateway.clients */
    Relay relay;
    struct Client *next_controlling;
    Text input;       /* received bytes that could not be passed to the node at once */
    uint32_t done;    /* how many bytes of Client.input have been passed to the node */
    uint32_t portion; /* the number of requests to pass to the node in one batch */
    size_t answered;  /* bytes of replies since the last batch of requests was passed on */
    Backlog backlog;
    bool is_waiting;     /* the client has input that its node is not yet ready to take */
    bool is_controlling; /* requests of the client are queued because of a SLOTSCOPE command */
    bool is_reading;
    bool has_finished; /* the client has shut down its sending side */
    bool is_ending;    /* the connection is closed once the unsent replies are written */
    bool is_closing;
    bool is_orphan; /* the client's server has died */
    Caller caller;
    char program[GREETING_NAME]; /* the client's program name, as last reported to the simulator */
} Client;

typedef ARRAY_OF(Client *) Clients;

struct Gateway {
    uv_loop_t loop;
    uv_timer_t timer;
    Sim *sim;
    GatewayConfig config;
    struct sockaddr_in address;
    ARRAY_OF(Listener *) listeners; /* by HostId; NULL if that host's port is closed */
    Clients clients;
    Clients by_conn;       /* the clients with a simulated connection, sorted by Client.conn */
    Clients waiting;       /* the clients whose input has to wait for their node */
    Clients orphans;       /* the clients that have not yet noticed that their server died */
    Clients slow;          /* the clients with replies that the kernel has not accepted yet */
    uint64_t backlog_size; /* the bytes of unsent replies of all clients together */
    uint64_t began;        /* the real time (uv_hrtime, ns) that corresponds to virtual time 0 */
    uint64_t paused;       /* the uv_hrtime at which the pause began; 0 if not paused */
    bool is_current;       /* clock_catch_up has advanced the run in this gateway_turn */
    bool is_owed;          /* a reply is expected, so virtual time is allowed ahead of real time */
    bool has_begun;        /* the ports of the initial nodes have been opened */
    bool has_had_client;
    uint64_t rejected_count;
    Control control;
    ControlPort *control_port; /* NULL if the gateway has no control port */
    Client *controlling;       /* list of clients with requests queued because of SLOTSCOPE */
    Account *account;
    /* True if a trace or window shows the clients' activity; if false, their replies are not counted. */
    bool shows_clients;
    char bytes[READ_SIZE];
};

/* Submits a simulator command about a client's connection, and returns the number that sim_submit assigns. */
uint32_t gateway_submit(Gateway *gateway, CommandKind kind, HostId host, uint32_t number,
                        Slice text);
/* Adds a remark to the trace. */
void gateway_say(Gateway *gateway, const char *text);

/* Ties virtual time to real time, so that both advance together from now on. */
void clock_start(Gateway *gateway);
/* Advances the run towards the present real time. Call this before input from a client is submitted. */
void clock_catch_up(Gateway *gateway);
/* Does the same at the end of a gateway_turn, and goes a little further while a client waits for a reply. */
void clock_run(Gateway *gateway);
/* Returns true if replies must be held back: virtual time is ahead, and would hide a simulated network delay. */
bool clock_holds_replies(const Gateway *gateway);
/* Returns the milliseconds, at most `most`, until there is work even if no client sends anything. */
uint32_t clock_wait_ms(const Gateway *gateway, uint32_t most);

/* Opens and closes the nodes' ports as processes start and end. Returns false and sets *err if one cannot be opened. */
[[nodiscard]] bool ports_follow(Gateway *gateway, Error *err);
void ports_close(Gateway *gateway);

/* Accepts a client's connection to a node's port; called by libuv. */
void connections_accept(uv_stream_t *listener, int status);
Client *connections_find(const Gateway *gateway, uint32_t conn); /* NULL if the client has gone */
/* Closes or resets the client's socket, because its connection has ended in the run. */
void connections_end(Client *client, const GateNews *news);
/* Sends FIN, and then closes the socket. */
void connections_shut_down(Client *client);
void connections_close(Client *client);
void connections_close_orphans(Gateway *gateway);
void clients_remove(Clients *clients, const Client *client);

/* Starts to read a new client's requests, and sets up the Relay that forwards them to its node. */
void requests_start(Client *client);
void requests_stop(Client *client);
/* Passes the next batch of requests to the simulator, for each waiting client whose node is ready for it. */
void requests_feed(Gateway *gateway);

/* Sets up the execution of SLOTSCOPE, and opens the control port, if any. Returns false and sets *err on failure. */
[[nodiscard]] bool controls_open(Gateway *gateway, Error *err);
void controls_close(Gateway *gateway);
/* Lists or unlists the client as one with requests queued because of SLOTSCOPE. Call it whenever that can change. */
void controls_watch(Client *client);
void controls_turn(Gateway *gateway);

/* Writes bytes to the client's socket, and buffers what the kernel does not accept. */
void replies_send(Client *client, Slice bytes);
/* Fetches the simulator's output for real clients, and writes it to their sockets. */
void replies_deliver(Gateway *gateway);
/* Frees the client's unsent replies. The socket must be closed, so that no write refers to them. */
void replies_deinit(Client *client);

#endif
