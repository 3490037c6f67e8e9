/* server_internal.h -- This header defines the Server and Request structures, and declares the functions that the files
 * of sim/server call in each other. It is separate so that users of server.h do not depend on these details. */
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

typedef struct Output { /* bytes for a client that the simulator has not yet collected */
    ClientId client;
    Blob bytes;
    SimSpan delay; /* the bytes leave after this delay */
    bool close;
    Blob writes; /* which writes this reply acknowledges (an array of WriteRef) */
} Output;

/* A slot with sharded Pub/Sub subscribers, and its last known owner, so that they are unsubscribed when it moves. */
typedef struct ShardSlot {
    uint16_t slot;
    NodeId owner;
    NodeId primary; /* the primary of this node's shard, which may be the node itself */
    bool is_replica;
} ShardSlot;

typedef struct Renamed { /* a command renamed by rename-command */
    const CommandRow *row;
    Blob name; /* the new name; empty if the command is disabled */
} Renamed;

typedef struct Backlogs { /* totals of the output that real clients have not read yet (backlog.c) */
    bool is_known;        /* the gateway has reported a real client's unread output at least once */
    uint64_t of_replicas, of_others;
    uint64_t peak, peak_ms; /* the largest recent output buffer of one client, and its Unix time */
} Backlogs;

struct Server {
    ServerParts parts;
    Mem *mem;
    const AddrState *addrs;
    ARRAY_OF(Client *) clients; /* in the order in which they connected */
    ARRAY_OF(Client *) by_id;   /* the same clients, sorted by ClientId */
    ARRAY_OF(Client *) heard;   /* the clients that possibly have unexecuted input; no others do */
    uint32_t turn;              /* the index of the next client to serve in round-robin order */
    ARRAY_OF(Output) outputs;
    uint32_t output_head;
    Blob taken; /* the output that the simulator took last, kept so that its Slice stays valid */
    Client *primary; /* the internal client that applies the primary's replication stream */
    /* The bytes of the received replication stream that are not yet applied, including the current command. */
    uint32_t apply_left;
    uint64_t block_orders, started_ms;
    ARRAY_OF(ShardSlot) shard_slots;
    Pause pauses[PAUSE_PURPOSE_COUNT];
    bool holds_replicas; /* all clients are paused, so the handshakes of replicas wait too */
    /* A failover or slot migration has ended its pause; paused clients resume at once. */
    bool pause_ended;
    SimSpan cron_cost;  /* CPU time of background work, charged at the end of the turn */
    uint32_t monitors;  /* clients in MONITOR */
    uint32_t followers; /* the number of clients that have sent SYNC or PSYNC (follower.c) */
    bool has_followers; /* the replication stream is being kept for SYNC or PSYNC clients */
    bool has_blocked;   /* false if no client is blocked; true if one possibly is */
    /* A key has changed, so clients that are blocked on keys must be checked. */
    bool keys_signalled;
    ARRAY_OF(Renamed) renamed;
    /* The values of the directives that are not fields of NodeConfig, indexed like settings.def. */
    ARRAY_OF(Blob) settings;
    bool port_is_new; /* CONFIG SET has changed the port */
    AclUsers users;
    AclLog acl_log;
    bool expiry_off;    /* active expiry is disabled by DEBUG SET-ACTIVE-EXPIRE 0 */
    bool wants_rewrite; /* CONFIG REWRITE has run; sim/world then writes redis.conf */
    /* A client waits for replicas, as in WAIT, so the server sends them REPLCONF GETACK at the end of the turn. */
    bool wants_acks;
    ServerExit exit;       /* whether and how the process ends after this turn */
    bool restarts;         /* DEBUG RESTART: the process starts again after it exits */
    SimSpan restart_delay; /* the time between the exit for DEBUG RESTART and the new start */
    Persist persist;
    /* The time left to load the primary's snapshot, and the time between polls of the sockets (0 if not loading). */
    SimSpan copy_left, copy_slice;
    ARRAY_OF(Blob) logs; /* log lines that the simulator has not yet taken for the trace */
    uint32_t log_head;
    Blob taken_log;
    struct Scripting *scripting; /* the script cache, function libraries and running script */
    Outbound outbound;
    Migrate migrate;
    SlotMoves slotmoves;
    SlotTasks slottasks;
    SlotTrims *trims; /* the deletion of keys left by atomic slot migrations; NULL until needed */
    /* The internal client that executes the commands of a slot import; NULL until needed. */
    Client *importer;
    SlowLog slowlog;
    CallStats callstats;
    CommandCache command_cache;
    /* Hashes of the last CLUSTER SLOTS reply in RESP2 and RESP3. An unchanged reply is charged as cached. */
    uint64_t cached_slots[2];
    /* An empty buffer, reused for the commands that the next request propagates. */
    Text spare_stream;
    SlotUsage slot_usage;
    uint64_t link_memory; /* the bytes in the send buffers of the cluster bus, as last measured */
    Backlogs backlogs;
    bool has_published; /* a Pub/Sub message was published since the last tick */
    Tracking tracking;
    Usage usage;
    bool tracks_latency;    /* the value of the directive latency-tracking */
    Client *current;        /* the client whose command is being executed, or NULL */
    uint32_t current_reply; /* the offset of that command's reply in the client's reply buffer */
    ErrorCounts errors;
    SimSpan extra_cost; /* the CPU time that the current request has used so far (request_run) */
    uint64_t commands, connections, expired, hits, misses; /* counters that INFO reports */
    uint64_t rejected, evicted;
    /* The counts of forks and of unsaved changes as of the last fork, from which copy-on-write memory is estimated. */
    uint64_t forks_noted, dirty_at_fork;
    EvictionPool eviction;
    /* At the last request, memory was above maxmemory and eviction could not free enough. */
    bool is_full;
};

/* One request being processed. */
struct Request {
    Server *server;
    Client *client;
    const CommandRow *row;
    /* The command's flags in the command table, or those that its script declares. */
    uint32_t flags;
    const Slice *argv;
    uint32_t argc;
    Slice encoded;    /* argv as a RESP array, if that is already available; otherwise empty */
    bool is_old_name; /* the request uses a command name that rename-command has removed */
    NodeEnv *env;
    uint64_t now_ms;    /* Unix ms */
    Text *stream;       /* collects the commands to propagate to the replicas and the AOF */
    uint32_t *streamed; /* points to the number of commands collected for propagation */
    bool waited;        /* the request was blocked on keys, and is now running again */
    bool called;        /* the command was executed, not refused or queued */
    bool replicated; /* the request is a CLUSTER SETSLOT that the replicas have already executed */
};

/* The function that executes a command marked BY_SERVER in commands.def. */
typedef void ServerFunction(Request *request);
#define BY_STORE(function)
#define BY_SERVER(function) void function(Request *request);
#define BY_SUBCOMMANDS
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function) function
#define SUBCOMMAND(name, arity, flags, first, last, step, categories, function)           function
#include "sim/commands/all_commands.def"

void databases_init(Server *server, const NodeEnv *env);
/* Returns the database of the client's next command. Inside MULTI, this follows the queued SELECT commands. */
AclDatabase databases_current(const Server *server, const Client *client);
/* Call after loading. Returns false and makes the process exit if keys are in a database that the server lacks. */
bool databases_check_loaded(Server *server, const NodeEnv *env);

/* Is this a request that cluster mode refuses, such as REPLICAOF, and that is not simulated outside cluster mode? */
bool absent_without_cluster(const Request *request);

Client *server_client(const Server *server, ClientId id); /* NULL if there is no such client */
/* Returns the client with this ID, as CLIENT ID reports it, or NULL. */
Client *server_client_shown(const Server *server, int64_t id);
/* Moves the contents of the client's reply buffer to the queue of output that the simulator sends. */
void server_flush(Server *server, Client *client, NodeEnv *env);
/* Sends bytes that are not the reply to a request, such as a Pub/Sub message. */
void server_push(Server *server, Client *client, Slice resp, NodeEnv *env);
void server_push_later(Server *server, const Client *client, Slice resp, SimSpan delay);
/* Returns the internal client for slot imports, which has every permission and gets no replies. */
Client *server_importer(Server *server);
bool server_is_replica(const Server *server);
/* True on a replica, unless replica-read-only is no. */
bool server_is_readonly(const Server *server);
bool server_in_cluster(const Server *server);
/* Returns the client's selected database. */
Keyspace *server_keys(Server *server, const Client *client);
/* Executes commands of an append-only file or an import, which begin in database 0. */
void server_replay(Server *server, Slice commands, NodeEnv *env);
void server_log(Server *server, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Appends the endpoint of a node, such as "10.0.0.2:6379", according to this node's table (§9.3). */
void server_endpoint(const Server *server, NodeId node, ClientSide client, Text *out);

/* Frees a client that disconnected while its script was running. Does nothing for other clients. */
void server_forget_if_gone(Server *server, Client *client);

void scripting_create(Server *server, const Rules *rules);
void scripting_destroy(Server *server);
uint32_t scripting_command_flags(const Request *request);
/* Is this the internal client that executes the commands of scripts? */
bool scripting_is_script(const Server *server, const Client *client);
bool scripting_is_caller(const Server *server, const Client *client);
/* Is this the internal client that executes the commands of scripts? */
bool scripting_runs(const Server *server, const Client *client);
Client *scripting_caller(const Server *server); /* the client that started the running script */
void scripting_info(const Server *server, Text *out); /* appends script fields to INFO memory */
const char *scripting_busy_text(const Server *server);

void request_answer(Request *request);
/* Executes a command that has passed all checks, updates the statistics, and propagates its writes. */
void request_call(Request *request);
/* request_run executes a command, and appends what it replicates to *stream; server_propagate sends that to the
 * replicas and the AOF. They are separate so that a script or transaction can propagate its commands together. */
void request_run(Request *request, Text *stream, uint32_t *commands);
void server_propagate(Server *server, const Text *stream, uint32_t commands, bool transaction,
                      NodeEnv *env);
ServerFunction *request_function(const CommandRow *row);
/* Returns the request's entry in the command table, or NULL if this version has no such command. */
const CommandRow *request_find_row(const NodeEnv *env, const Slice *argv, uint32_t argc);
void reply_arity(Reply *reply, const char *name);

/* Describes how a blocked or long-running command has ended; pending_note adds it to the statistics and slow log. */
typedef struct PendingEnd {
    SimTime time;
    bool failed;
    NodeEnv *env;
} PendingEnd;
void pending_note(Server *server, Client *client, const Pending *pending, SimTime started,
                  const PendingEnd *end);

void client_append_addr(AddrState addr, Text *out);
/* Counts the server-to-server connections that INFO reports as clients: to the primary, from replicas still in the
 * handshake, and to targets of slot migrations. Adds those that CLIENT PAUSE holds back to *waiting. */
uint32_t client_plain_links(const Server *server, const NodeEnv *env, uint32_t *waiting);

void client_append_line(const Request *request, Client *client, Text *out);
/* Returns the reply to CLIENT GETREDIR: the client ID given to TRACKING REDIRECT, or -1 if tracking is off. */
int64_t client_redirect(const Client *client);

/* These check a name for CLIENT SETNAME; the second also stores it. They return false after an error reply. */
bool client_check_name(Client *client, Slice name);
bool client_set_name(Client *client, Slice name);

/* Applies the rename-command lines of a redis.conf. */
void rename_read(Server *server, Slice conf);
void rename_deinit(Server *server);
[[nodiscard]] bool server_check_renames(Slice conf, Family version, Error *err);
typedef enum RenamedAs {
    RENAMED_NOT,
    RENAMED_OLD, /* the original name of a command that was renamed or disabled */
    RENAMED_NEW  /* the new name of a renamed command; rename_find gives the original name */
} RenamedAs;
RenamedAs rename_find(const Server *server, Slice word, Slice *name);
void configure_keyspaces(Server *server);
void configure_read(Server *server, Slice conf); /* `conf` must be a validated redis.conf */
void address_init(Server *server);
/* The listening port; 0 if there is none. */
uint16_t address_port(const Server *server, bool is_tls);
/* Would this CONFIG SET change the use of TLS, or a port of a TLS node? In the simulator only a restart can do that. */
bool address_is_fixed(const Server *server, const char *directive, Slice value);
/* Connects to the client port of a node. */
OutboundId address_connect(Server *server, NodeId node, OutboundListener *listener);
/* Applies CONFIG SET port. Returns false if the port is in use. */
bool address_listen(Server *server, Slice port, const Rules *rules);
/* Updates the node's announced addresses after a CONFIG SET. `told_ip`: cluster-announce-ip was set before it. */
void address_on_config(Request *request, bool told_ip);
/* Does this CONFIG SET request set the directive `name`? */
bool configure_sets(const Request *request, const char *name);
Slice configure_kept(const Server *server, const char *name);
/* Is `word` one of the words in the value of the directive `name`? False if the version lacks the directive. */
bool configure_has(const Server *server, const char *name, const char *word);
/* Returns the value of the directive `name` as a number, or `otherwise` if it is negative or not a number. */
uint64_t configure_number(const Server *server, const char *name, uint64_t otherwise);

uint64_t memory_startup(const Server *server);
uint64_t memory_used(const Server *server);
/* Measures the send buffers of the cluster bus, which count as used memory. Each call visits all links. */
void memory_measure_links(Server *server, const NodeEnv *env);
uint64_t memory_data(const Server *server); /* the part of memory_used that the keys take */
/* Evicts keys until the used memory is within maxmemory. Returns false if that is impossible. */
bool memory_make_room(Server *server, uint64_t now_ms, NodeEnv *env);
void memory_append_human(uint64_t bytes, Text *out);

uint64_t memory_of_key(const Key *key);              /* the size that MEMORY USAGE reports */
void info_memory(const Request *request, Text *out); /* appends the section "memory" of INFO */

/* Records a latency event if the server has forked since the last call. */
void forks_note(Server *server, const NodeEnv *env);
/* The bytes duplicated by copy-on-write while a child runs. */
uint64_t forks_copied(const Server *server);

/* The error for a new client beyond maxclients, or NULL. */
const char *limits_refuse(Server *server);
/* Disconnects a client whose input buffer has grown too large. */
void limits_close_for_input(Server *server, Client *client, NodeEnv *env);
void limits_on_cron(Server *server, uint64_t now_ms, NodeEnv *env);

const AclUser *auth_replica_user(const Server *server);
void auth_create(Server *server, Slice conf); /* creates the users that redis.conf defines */
/* Applies a CONFIG SET to the users. `has_password` says that it has set requirepass. */
void auth_on_config(Server *server, bool has_password);
void auth_on_users(Server *server); /* call after ACL edits; updates replication's passwords */
[[nodiscard]] bool auth_check_users(Slice conf, Family version, Error *err);
void auth_new_client(const Server *server, Client *client);
bool auth_refuses(const Request *request); /* must the request be refused with NOAUTH? */
/* Returns a protocol error if the request is too large for an unauthenticated client; otherwise NULL. */
const char *auth_too_large(const Request *request);
/* Authenticates the client as `user`. Replies with WRONGPASS and returns false if that fails. */
bool auth_login(Request *request, Slice user, Slice password);
bool auth_refuses_hello(const Request *request);
/* The user name with which nodes of a cluster log in to each other. The password is a secret that they all know. */
#define AUTH_INTERNAL_USER "internal connection"
void auth_append_secret(const Server *server, Text *out);

void reply_unknown_subcommand(Reply *reply, Slice name, Slice command);
/* Replies that a known subcommand has invalid arguments (Redis: addReplySubcommandSyntaxError). */
void reply_wrong_form(Request *request);
void reply_cluster_disabled(Request *request);

/* Stops sending the replication stream to this client, if it receives it. */
void follower_end(Server *server, Client *client);
/* Applies a REPLCONF option. Returns false after an error reply. */
bool follower_note(Request *request, Slice option, Slice value);
/* Sends the new part of the replication stream to all clients that have sent SYNC or PSYNC. */
void follower_serve(Server *server, NodeEnv *env);
void follower_on_cron(Server *server, uint64_t now_ms, NodeEnv *env);

void monitor_end(Server *server, Client *client); /* does nothing unless the client is in MONITOR */
void monitor_show(const Request *request);

void notify_on_config(Server *server);

/* Passes repl-diskless-load, rdb-key-save-delay and the settings of the RDB channel to sim/repl (copyload.c). */
void copyload_on_config(Server *server);
/* Publishes the keyspace notifications that have been queued since the last call. */
void notify_publish(Server *server, NodeEnv *env);

/* Replies with an error and returns true for a CLUSTER SETSLOT during an atomic slot migration of Valkey. */
bool slotmove_refuses_setslot(const Request *request);
void debug_slotmigration(Request *request);

/* Replies with an error and returns true for a SETSLOT on a slot that Redis is migrating atomically or trimming. */
bool slottask_refuses_setslot(const Request *request);
void debug_failpoint(Request *request);
void debug_trim_method(Request *request);
/* Sends CLUSTER SETSLOT to the replicas before the primary executes it, in versions that do so (setslot.c). Returns
 * true if the request has been answered or blocked. */
bool setslot_goes_first(Request *request);

void debug_digest(Request *request);
void debug_digest_value(Request *request);

void pubsub_info(const Server *server, Text *out);
void pubsub_leave_all(Server *server, Client *client);
/* Ends the slot's sharded subscriptions. */
void pubsub_drop_slot(Server *server, uint16_t slot, NodeEnv *env);
/* Ends sharded subscriptions in slots that have moved. */
void pubsub_check_slots(Server *server, NodeEnv *env);

/* Propagates these arguments as a command. Server commands that write call this to replicate their effect. */
void request_also(Request *request, const Slice *words, uint32_t count);

void multi_queue(Request *request);
/* Will EXEC abort the transaction? It does after an error while queuing, or after a change of a watched key. */
bool multi_is_aborted(const Request *request);
/* Makes the open transaction fail at EXEC (Redis: flagTransaction). */
void multi_fail(Client *client);
/* Does a command that the client has queued in MULTI have any of `flags`? */
bool multi_has(const Client *client, uint32_t flags);
/* Resumes an EXEC that was suspended because one of its scripts ran too long to finish in one go. */
void multi_go_on(Server *server, Client *client, NodeEnv *env);

void blocked_on_keys(Request *request, Cmd *cmd);
void blocked_by_pause(Request *request);
/* Blocks a SETSLOT until `count` replicas have acknowledged the current offset. A timeout of 0 waits forever. */
void blocked_on_replicas(Request *request, uint32_t count, uint64_t timeout_ms);
bool blocked_is_paused(const Server *server, const Request *request);
/* Redirects blocked clients whose slot has moved (§9.5). */
void blocked_on_cron(Server *server, NodeEnv *env);
/* Handles timeouts, and resumes clients whose wait is over. */
void blocked_serve(Server *server, NodeEnv *env);
/* Implements CLIENT UNBLOCK: ends the wait like a timeout, or with an error. Returns false if it cannot be ended. */
bool blocked_end(Server *server, Client *client, bool error, NodeEnv *env);
/* Call when the node gets a new primary: disconnects blocked clients with an error, or redirects them (§13.6). */
void blocked_on_new_primary(Server *server, NodeEnv *env);

void backlog_set(Server *server, Client *client, uint64_t bytes);
/* Appends the size of the largest recent output buffer to INFO clients. */
void backlog_append_info(const Server *server, uint64_t now_ms, Text *out);

#endif
