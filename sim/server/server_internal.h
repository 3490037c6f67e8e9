/* server_internal.h -- the inside of a Server, shared by the files of sim/server only. */
#ifndef SERVER_INTERNAL_H
#define SERVER_INTERNAL_H

#include "sim/commands/command_cache.h"
#include "sim/commands/newer.h"
#include "sim/server/acl/acl_log.h"
#include "sim/server/admin/callstats.h"
#include "sim/server/migration/migrate.h"
#include "sim/server/pause.h"
#include "sim/server/persistence/persist.h"
#include "sim/server/redirect.h"
#include "sim/server/server.h"
#include "sim/server/migration/slotmove.h"
#include "sim/server/migration/slottask.h"
#include "sim/server/migration/slottrim.h"
#include "sim/server/admin/slotusage.h"
#include "sim/server/admin/slowlog.h"
#include "sim/server/admin/usage.h"
#include "sim/store/eviction.h"

typedef struct Output { /* bytes for a client, waiting to be taken */
    ClientId client;
    Blob bytes;
    SimSpan delay; /* they leave so much later */
    bool close;
    Blob writes; /* as in ServerOutput */
} Output;

typedef struct ShardSlot { /* a slot with sharded channels, as the node last saw it */
    uint16_t slot;
    NodeId owner;
    NodeId primary; /* of this node's shard: node_owner_here */
    bool is_replica;
} ShardSlot;

typedef struct Renamed { /* rename-command */
    const CommandRow *row;
    Blob name; /* empty: it is forbidden */
} Renamed;

typedef struct Backlogs { /* backlog.c */
    bool is_known;        /* a client outside the simulator has connected */
    uint64_t of_replicas, of_others;
    uint64_t peak, peak_ms; /* of one client, and when that was */
} Backlogs;

struct Server {
    ServerParts parts;
    Mem *mem;
    const AddrState *addrs;
    ARRAY_OF(Client *) clients; /* in the order they came */
    ARRAY_OF(Client *) by_id;   /* the same, by ClientId */
    ARRAY_OF(Client *) heard; /* those with input that is not executed yet, perhaps some without */
    uint32_t turn;            /* index of the client whose turn is next */
    ARRAY_OF(Output) outputs;
    uint32_t output_head;
    Blob taken;          /* what server_next_output gave last */
    Client *primary;     /* a client of its own for the stream of the primary */
    uint32_t apply_left; /* bytes of the stream in hand, from the command being applied on */
    uint64_t block_orders, started_ms;
    ARRAY_OF(ShardSlot) shard_slots;
    Pause pauses[PAUSE_PURPOSE_COUNT];
    bool holds_replicas; /* CLIENT PAUSE: their handshakes wait */
    bool pause_ended;    /* by a manual failover that is over: whoever waits goes on at once */
    SimSpan cron_cost;   /* CPU time of the last tick's work that is not yet accounted for */
    uint32_t monitors;   /* clients in MONITOR */
    uint32_t followers;  /* clients that follow as replicas do */
    bool has_followers;  /* the replication side keeps the stream for them */
    bool has_blocked;    /* perhaps a client waits */
    bool keys_signalled; /* a key that somebody may wait for has got a value */
    ARRAY_OF(Renamed) renamed;
    ARRAY_OF(Blob) settings; /* what no row of config.def keeps, by row of settings.def */
    bool port_is_new;        /* CONFIG SET port */
    AclUsers users;
    AclLog acl_log;
    bool expiry_off;       /* DEBUG SET-ACTIVE-EXPIRE 0 */
    bool wants_rewrite;    /* CONFIG REWRITE: the world writes redis.conf */
    bool wants_acks;       /* a client waits in WAIT: the replicas are asked before sleeping */
    ServerExit exit;       /* the process ends after this turn */
    bool restarts;         /* DEBUG RESTART: and starts again, ... */
    SimSpan restart_delay; /* ... so much later */
    Persist persist;
    SimSpan copy_left, copy_slice; /* copyload.c; slice 0: no copy is being loaded */
    ARRAY_OF(Blob) logs;           /* lines that the world has not taken yet */
    uint32_t log_head;
    Blob taken_log;
    struct Scripting *scripting; /* scripting_internal.h */
    Outbound outbound;
    Migrate migrate;
    SlotMoves slotmoves;
    SlotTasks slottasks;
    SlotTrims *trims; /* NULL until the first trim */
    Client *importer; /* carries out what comes from the source of a slot migration; NULL */
    SlowLog slowlog;
    CallStats callstats;
    CommandCache command_cache;
    uint64_t cached_slots[2]; /* price.c: digests of the last CLUSTER SLOTS in RESP2 and RESP3 */
    Text spare_stream;        /* an empty buffer for what the next request propagates */
    SlotUsage slot_usage;
    uint64_t link_memory; /* of the send buffers of the bus, as last measured */
    Backlogs backlogs;
    bool has_published; /* since the last tick */
    Tracking tracking;
    Usage usage;
    bool tracks_latency;    /* latency-tracking */
    Client *current;        /* whose command is executed now; NULL */
    uint32_t current_reply; /* where the reply to it begins in what the client gets */
    ErrorCounts errors;
    SimSpan extra_cost; /* of what the request under way has executed so far (request_run) */
    uint64_t commands, connections, expired, hits, misses; /* for INFO */
    uint64_t rejected, evicted;
    uint64_t forks_noted, dirty_at_fork; /* forks.c */
    EvictionPool eviction;
    bool is_full; /* above maxmemory, and nothing could go, at the last request */
};

/* One request being processed. */
struct Request {
    Server *server;
    Client *client;
    const CommandRow *row;
    uint32_t flags; /* the row's, or what a script says of itself */
    const Slice *argv;
    uint32_t argc;
    Slice encoded;    /* argv as resp_request has written it, if that is at hand; else empty */
    bool is_old_name; /* rename-command has taken this name away */
    NodeEnv *env;
    uint64_t now_ms;    /* Unix ms */
    Text *stream;       /* where what is propagated is gathered; set by request_run */
    uint32_t *streamed; /* commands in it */
    bool waited;        /* for keys, and runs again */
    bool called;        /* it was executed: neither refused nor queued */
    bool replicated;    /* SETSLOT, which the replicas have carried out */
};

/* What answers the server's own commands: commands.def names it. */
typedef void ServerFunction(Request *request);
#define BY_STORE(function)
#define BY_SERVER(function) void function(Request *request);
#define BY_SUBCOMMANDS
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function) function
#define SUBCOMMAND(name, arity, flags, first, last, step, categories, function)           function
#include "sim/commands/all_commands.def"

/* databases.c */
void databases_init(Server *server, const NodeEnv *env);
/* Where the next command of the client runs: in MULTI, after the SELECT commands that are queued. */
AclDatabase databases_current(const Server *server, const Client *client);
/* After loading: false, and the process exits, if keys are in a database that the server lacks. */
bool databases_check_loaded(Server *server, const NodeEnv *env);

/* absent.c: is it modelled in cluster mode only (where it is refused)? */
bool absent_without_cluster(const Request *request);

/* server.c */
Client *server_client(const Server *server, ClientId id);      /* NULL */
Client *server_client_shown(const Server *server, int64_t id); /* by Client.shown_id; NULL */
/* Moves what the client's reply holds into the outputs. */
void server_flush(Server *server, Client *client, NodeEnv *env);
void server_push(Server *server, Client *client, Slice resp, NodeEnv *env); /* out of turn */
void server_push_later(Server *server, const Client *client, Slice resp, SimSpan delay);
/* A client of the server's own, which may do everything and gets no replies. */
Client *server_importer(Server *server);
bool server_is_replica(const Server *server);
bool server_is_readonly(const Server *server); /* a replica, unless replica-read-only is no */
bool server_in_cluster(const Server *server);  /* cluster-enabled */
Keyspace *server_keys(Server *server, const Client *client); /* the database that it has selected */
/* Executes commands of an append-only file or an import, which begin in database 0. */
void server_replay(Server *server, Slice commands, NodeEnv *env);
void server_log(Server *server, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* "10.0.0.2:6379" of a node as its record says (§9.3). */
void server_endpoint(const Server *server, NodeId node, ClientSide client, Text *out);

/* A client that ended while its script ran goes now. */
void server_forget_if_gone(Server *server, Client *client);

/* scripting.c */
void scripting_create(Server *server, const Rules *rules);
void scripting_destroy(Server *server);
uint32_t scripting_command_flags(const Request *request);
bool scripting_is_script(const Server *server,
                         const Client *client); /* its commands come by this one */
bool scripting_is_caller(const Server *server, const Client *client);
/* It is the client as which scripts call commands. */
bool scripting_runs(const Server *server, const Client *client);
Client *scripting_caller(const Server *server);       /* of the script that runs */
void scripting_info(const Server *server, Text *out); /* for INFO memory */
const char *scripting_busy_text(const Server *server);

/* request.c */
void request_answer(Request *request);
/* Runs a command whose checks are passed: the function, then propagation, statistics, signals. */
void request_call(Request *request);
/* The checks for a command inside a script or transaction being executed are others: these two
 * are request_call's parts. Appends what is to be propagated to *stream. */
void request_run(Request *request, Text *stream, uint32_t *commands);
void server_propagate(Server *server, const Text *stream, uint32_t commands, bool transaction,
                      NodeEnv *env);
ServerFunction *request_function(const CommandRow *row);
const CommandRow *request_find_row(const NodeEnv *env, const Slice *argv,
                                   uint32_t argc); /* or NULL */
void reply_arity(Reply *reply, const char *name);

/* pending.c: a command that has run for long is over; statistics and the slow log learn it. */
typedef struct PendingEnd {
    SimTime time;
    bool failed;
    NodeEnv *env;
} PendingEnd;
void pending_note(Server *server, Client *client, const Pending *pending, SimTime started,
                  const PendingEnd *end);

/* client_list.c */
void client_append_addr(AddrState addr, Text *out);
/* Connections of replicas that are none yet, and the one to the primary: INFO counts them as clients. */
uint32_t client_plain_links(const Server *server, const NodeEnv *env, uint32_t *waiting);

void client_append_line(const Request *request, Client *client, Text *out);
int64_t client_redirect(const Client *client); /* client_tracking.c: CLIENT GETREDIR */

/* client_command.c */
bool client_check_name(Client *client, Slice name); /* false after an error reply */
bool client_set_name(Client *client, Slice name);   /* false after an error reply */

/* configure.c: directives that are not in NodeConfig */
/* rename.c */
void rename_read(Server *server, Slice conf);
void rename_deinit(Server *server);
bool server_check_renames(Slice conf, Profile version, Error *err);
typedef enum RenamedAs {
    RENAMED_NOT,
    RENAMED_OLD, /* the old name of a command that has another one now, or none */
    RENAMED_NEW  /* *name is the old one */
} RenamedAs;
RenamedAs rename_find(const Server *server, Slice word, Slice *name);
void configure_keyspaces(Server *server);
void configure_read(Server *server, Slice conf); /* a redis.conf that conf_read took */
/* address.c */
void address_init(Server *server);
uint16_t address_port(const Server *server, bool is_tls); /* at which it listens; 0: it has none */
/* Would CONFIG SET change the use of TLS, or a port of a TLS node? That takes a restart here. */
bool address_is_fixed(const Server *server, const char *directive, Slice value);
/* Connects to the client port of a node. */
OutboundId address_connect(Server *server, NodeId node, OutboundListener *listener);
/* CONFIG SET port; false if the port is in use */
bool address_listen(Server *server, Slice port, const Rules *rules);
void address_on_config(Request *request, bool told_ip); /* told_ip: it announced an IP before */
/* Has this CONFIG SET the directive? */
bool configure_sets(const Request *request, const char *name);
Slice configure_kept(const Server *server, const char *name);
/* Is `word` its value, or one of its words? False in a version without the directive. */
bool configure_has(const Server *server, const char *name, const char *word);
/* Its value as a number; `otherwise` if that is negative. */
uint64_t configure_number(const Server *server, const char *name, uint64_t otherwise);

/* memory.c */
uint64_t memory_startup(Profile version);
uint64_t memory_used(const Server *server);
/* Send buffers are part of the used memory. Each call walks over all links. */
void memory_measure_links(Server *server, const NodeEnv *env);
uint64_t memory_data(const Server *server); /* of it: the keys */
/* Evicts keys until maxmemory is kept; false when it cannot be. */
bool memory_make_room(Server *server, uint64_t now_ms, NodeEnv *env);
void memory_append_human(uint64_t bytes, Text *out);

uint64_t memory_of_key(const Key *key);              /* info_memory.c: MEMORY USAGE */
void info_memory(const Request *request, Text *out); /* info_memory.c */

/* forks.c */
void forks_note(Server *server, const NodeEnv *env); /* the latest fork, if there was one */
uint64_t forks_copied(const Server *server);         /* bytes, because a child has the pages */

/* limits.c */
const char *limits_refuse(Server *server); /* what a client too many is told, or NULL */
void limits_close_for_input(Server *server, Client *client,
                            NodeEnv *env); /* it has sent too much */
void limits_on_cron(Server *server, uint64_t now_ms, NodeEnv *env);

/* auth.c */
const AclUser *auth_replica_user(const Server *server);
void auth_create(Server *server, Slice conf);           /* the users of a redis.conf */
void auth_on_config(Server *server, bool has_password); /* CONFIG SET, of requirepass? */
void auth_on_users(Server *server);                     /* ACL has changed some */
bool auth_check_users(Slice conf, Profile version, Error *err);
void auth_new_client(const Server *server, Client *client);
bool auth_refuses(const Request *request);                     /* NOAUTH */
const char *auth_too_large(const Request *request);            /* a protocol error, or NULL */
bool auth_login(Request *request, Slice user, Slice password); /* false after an error reply */
bool auth_refuses_hello(const Request *request);
/* A node of the same cluster logs in with this name, and with a secret that all of them know. */
#define AUTH_INTERNAL_USER "internal connection"
void auth_append_secret(const Server *server, Text *out);

/* connection.c */
void reply_unknown_subcommand(Reply *reply, Slice name, Slice command);
/* addReplySubcommandSyntaxError: a sub-command that exists, with arguments of another form. */
void reply_wrong_form(Request *request);
void reply_cluster_disabled(Request *request);

/* follower.c */
void follower_end(Server *server, Client *client);               /* if it is one */
bool follower_note(Request *request, Slice option, Slice value); /* of REPLCONF */
void follower_serve(Server *server, NodeEnv *env);               /* sends them the stream */
void follower_on_cron(Server *server, uint64_t now_ms, NodeEnv *env);

/* monitor.c */
void monitor_end(Server *server, Client *client); /* if it is one */
void monitor_show(const Request *request);

/* notify.c */
void notify_on_config(Server *server);

/* copyload.c: repl-diskless-load and rdb-key-save-delay have their say */
void copyload_on_config(Server *server);
void notify_publish(Server *server,
                    NodeEnv *env); /* what has happened to keys since the last call */

/* slotmove_cmd.c */
bool slotmove_refuses_setslot(const Request *request); /* after an error reply */
void debug_slotmigration(Request *request);

/* slottask_cmd.c */
bool slottask_refuses_setslot(const Request *request); /* after an error reply */
void debug_failpoint(Request *request);
/* slottrim_cmd.c */
void debug_trim_method(Request *request);
/* setslot.c */
bool setslot_goes_first(Request *request);

/* digest.c */
void debug_digest(Request *request);
void debug_digest_value(Request *request);

/* pubsub.c */
void pubsub_info(const Server *server, Text *out);
void pubsub_leave_all(Server *server, Client *client);
void pubsub_drop_slot(Server *server, uint16_t slot,
                      NodeEnv *env);                   /* ends its sharded subscriptions */
void pubsub_check_slots(Server *server, NodeEnv *env); /* channels whose slot went elsewhere */

/* Propagates these words as what the command did: for the server's own commands that write. */
void request_also(Request *request, const Slice *words, uint32_t count);

/* multi.c */
void multi_queue(Request *request);
bool multi_is_aborted(const Request *request); /* by an error, or by a change of a watched key */
void multi_fail(Client *client);               /* flagTransaction */
bool multi_has(const Client *client, uint32_t flags); /* a queued command with one of these */
/* EXEC goes on after a script that took longer than its slice. */
void multi_go_on(Server *server, Client *client, NodeEnv *env);

/* blocked.c */
void blocked_on_keys(Request *request, Cmd *cmd);
void blocked_by_pause(Request *request);
/* SETSLOT: until so many replicas have what is in the stream now; 0 ms: for ever. */
void blocked_on_replicas(Request *request, uint32_t count, uint64_t timeout_ms);
bool blocked_is_paused(const Server *server, const Request *request);
void blocked_on_cron(Server *server, NodeEnv *env); /* whose slot went elsewhere, §9.5 */
void blocked_serve(Server *server, NodeEnv *env);   /* time-outs; whoever waits for what has come */
/* CLIENT UNBLOCK: as if its time were over, or with an error; false when it does not wait. */
bool blocked_end(Server *server, Client *client, bool error, NodeEnv *env);
/* The node has a new primary: blocked clients get an error and are disconnected, or are redirected (§13.6). */
void blocked_on_new_primary(Server *server, NodeEnv *env);

/* backlog.c */
void backlog_set(Server *server, Client *client, uint64_t bytes);
void backlog_append_info(const Server *server, uint64_t now_ms, Text *out); /* INFO clients */

#endif
