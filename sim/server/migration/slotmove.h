/* slotmove.h -- This module implements Valkey's atomic slot migration: CLUSTER MIGRATESLOTS, GETSLOTMIGRATIONS and
 * CANCELSLOTMIGRATIONS (protocol.md §13.6; Valkey 9). A SlotMove is one such migration.
 *
 * The operator sends the command to the source, which connects to the target as a client and transfers the slots with
 * all their keys. No client is redirected until the target owns the slots; then all clients are. The states are:
 *
 *   source                                     target
 *   connecting, sending-establish-command
 *   reading-establish-response  --ESTABLISH--> waiting-for-ack
 *   waiting-to-snapshot         <--+OK, ACK--> receiving-snapshot
 *   snapshotting (at a tick)    ----keys---->
 *   replicating, waiting-to-pause              waiting-for-paused: has asked for the pause
 *   failover-paused             ---PAUSED--->  failover-requested
 *   failover-granted            ---GRANTED-->  failover-granted, success: a new epoch without a vote
 *   success, when it hears of the new owner: deletes its keys
 *
 * The source executes no writes in failover-paused and failover-granted. Either side gives up when the other is
 * disconnected, silent or no longer a primary. After GRANTED, however, the source waits for the change of owner until
 * its pause ends.
 *
 * The target's replicas learn of an import from the replication stream, so that a promoted replica can clean up. A
 * process that loads a file or its primary's snapshot learns of it from there (slotstates.h). */
#ifndef SERVER_SLOTMOVE_H
#define SERVER_SLOTMOVE_H

#include "sim/cluster/log/serverlog.h"
#include "sim/server/client.h"
#include "sim/server/migration/outbound.h"
#include "sim/server/migration/slotkeys.h"
#include "sim/server/migration/slotnews.h"

typedef enum SlotMoveState {
    SLOTMOVE_CONNECTING,
    SLOTMOVE_SENDING_AUTH,
    SLOTMOVE_READING_AUTH,
    SLOTMOVE_ESTABLISHING,
    SLOTMOVE_READING_RESPONSE,
    SLOTMOVE_WAITING_TO_SNAPSHOT,
    SLOTMOVE_SNAPSHOTTING,
    SLOTMOVE_REPLICATING,
    SLOTMOVE_WAITING_TO_PAUSE,
    SLOTMOVE_PAUSED,
    SLOTMOVE_WAITING_FOR_ACK,
    SLOTMOVE_RECEIVING_SNAPSHOT,
    SLOTMOVE_WAITING_FOR_PAUSED,
    SLOTMOVE_REQUESTED,
    SLOTMOVE_ON_PRIMARY, /* on a replica: its primary is importing the slots */
    SLOTMOVE_GRANTED,    /* a state of both the source and the target */
    SLOTMOVE_CLEANING_UP,
    SLOTMOVE_SUCCESS, /* this state and the following ones are final */
    SLOTMOVE_FAILED,
    SLOTMOVE_CANCELLED,
    SLOTMOVE_STATE_COUNT
} SlotMoveState;

/* The state that only the source of a migration has. */
typedef struct SlotExport {
    OutboundId conn; /* the connection to the target; 0 if it is lost or closed */
    /* Represents the connection in CLIENT LIST and CLIENT KILL; NULL before ESTABLISH and after the connection ends. */
    Client *client;
    Text input;
    /* A sequence number: the export whose target was ready first gets the next snapshot. */
    uint32_t ready;
    SlotCopy copy;
    uint64_t paused_until_ms; /* Unix ms */
    /* Bytes of changes that were sent, and that the target has acknowledged. */
    uint64_t streamed, confirmed;
    uint64_t asked_at; /* the value of `streamed` at the last request for an acknowledgement */
    bool is_asked, is_granted;
    uint32_t greetings; /* unanswered keepalive ACKs, whose replies confirm no changes */
    OutputExcess excess;
    bool had_no_owner; /* some of the slots were unassigned for a time, as after DELSLOTS */
} SlotExport;

typedef struct SlotMove {
    SlotMoveState state;
    bool is_import;
    bool was_told;    /* learned from the replication stream or a file, so the nodes are unknown */
    bool was_demoted; /* the target has become a replica, and now only tracks the import */
    /* For an import: the reason to fail it before the event loop sleeps, or NULL. */
    const char *failure;
    char name[NODE_ID_SIZE];
    NodeId source, target;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    SlotsId seen;                            /* the source's slots at the last check of ownership */
    Text ranges, message;                    /* `ranges` lists the slots, as in "0-99 200-200" */
    uint64_t created_s, updated_s, heard_ms; /* Unix time */
    ClientId client;                         /* for an import: the source's connection */
    SlotExport export;
    SlotNews news;
} SlotMove;

/* The Valkey slot migrations of one Server. */
typedef struct SlotMoves {
    ARRAY_OF(SlotMove *) items; /* the oldest first */
    uint32_t open;              /* the number of unfinished migrations */
    uint32_t ready;             /* the last sequence number given to SlotExport.ready */
    bool announces; /* a takeover or SETSLOT is to be broadcast (PONG) in the next turn */
    bool prevents_pause, prevents_takeover; /* DEBUG SLOTMIGRATION */
} SlotMoves;

/* The rest of the server calls the following functions. */
void slotmove_on_cron(Server *server, NodeEnv *env);
void slotmove_before_sleep(Server *server, NodeEnv *env);
void slotmove_deinit(Server *server);
/* These forward the writes in migrating slots to the targets, at the end of each command or transaction. */
bool slotmove_is_fed(const Server *server);
void slotmove_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slotmove_end_feed(Server *server, NodeEnv *env);
/* Adds the slots that are being imported to the set `hidden`. */
void slotmove_add_hidden(const Server *server, uint64_t *hidden);
bool slotmove_has_child(const Server *server);
/* The fields of INFO memory: bytes that wait in the connections of imports and exports. */
void slotmove_append_memory(const Server *server, Text *out);
/* Is this server the source of an unfinished migration? */
bool slotmove_exports(const Server *server);
/* Fails the unfinished imports that a starting primary has found in its data file. */
void slotmove_after_loading(Server *server, NodeEnv *env);
/* Called when a replica becomes an empty primary: fails its imports before the flush, which is not propagated. */
void slotmove_on_detach(Server *server, NodeEnv *env);
/* Fails all migrations and empties the list, because the data set was replaced. */
void slotmove_clear(Server *server, NodeEnv *env);
/* Adds an import that the primary, or an earlier process, has begun. `ranges` is "0-99 200-200". */
void slotmove_track(Server *server, Slice name, Slice ranges, NodeEnv *env);
/* Fails the import of this client if the reply in its buffer is an error. */
void slotmove_check_reply(Server *server, Client *client, const NodeEnv *env);
/* Returns the export connection with the smallest client ID above `shown_id`, or NULL. */
Client *slotmove_client_after(const Server *server, uint32_t shown_id);

/* The following functions are for the slotmove*.c files only. A migration is open until it reaches a final state. */
static inline bool slotmove_is_open(const SlotMove *move)
{
    return move->state < SLOTMOVE_SUCCESS;
}
/* Appends a new migration to the list. The caller fills in its `slots` and `ranges`. */
SlotMove *slotmove_add(Server *server, bool is_import, SlotMoveState state, NodeEnv *env);
void slotmove_enter(Server *server, SlotMove *move, SlotMoveState state, NodeEnv *env);
/* Writes a line to the server's log; the description of the migration replaces "{}". */
void slotmove_log(const SlotMove *move, const NodeEnv *env, LogLevel level, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Ends a migration in the final state `state`. An unsuccessful import deletes the keys that it has received. */
void slotmove_end(Server *server, SlotMove *move, SlotMoveState state, const char *message,
                  NodeEnv *env);

void slotmove_connect(Server *server, SlotMove *move, NodeEnv *env);
/* Starts the snapshot of the first waiting export, unless a child process is running. */
void slotmove_start_snapshot(Server *server, NodeEnv *env);
void slotmove_send_changes(Server *server, SlotMove *move);
/* Closes the connection of an export whose unsent changes exceed client-output-buffer-limit. */
void slotmove_limit(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_step_export(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_free_client(Server *server, SlotExport *export);
void slotmove_close_export(Server *server, SlotMove *move);
/* Sends a keepalive to the target, so that the migration does not time out. */
void slotmove_greet(Server *server, SlotMove *move);
/* Returns the bytes of changes that wait in the output buffer of an export, beyond what the sockets hold. */
uint64_t slotmove_waits(const SlotMove *move);

void slotmove_step_import(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_close_import(Server *server, SlotMove *move, NodeEnv *env);

#endif
