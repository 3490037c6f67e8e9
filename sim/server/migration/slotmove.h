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
    SLOTMOVE_GRANTED, /* source and target: the source has allowed the target to take the slots */
    SLOTMOVE_CLEANING_UP,
    SLOTMOVE_SUCCESS, /* this state and the following ones are final */
    SLOTMOVE_FAILED,
    SLOTMOVE_CANCELLED,
    SLOTMOVE_STATE_COUNT
} SlotMoveState;

/* The state that only the source of a migration has. */
typedef struct SlotExport {
    OutboundId conn; /* the connection to the target; 0 if it is lost or closed */
    /* The entry for the connection to the target in CLIENT LIST; NULL before SYNCSLOTS ESTABLISH, and after it ends. */
    Client *client;
    Text input;
    /* Orders the migrations that wait for a snapshot: the one whose target was ready first has the lowest number. */
    uint32_t ready;
    SlotCopy copy;
    uint64_t paused_until_ms; /* when the source's write pause for the handover ends, in Unix ms */
    /* Bytes of the writes made since the snapshot: those sent to the target, and those that it has acknowledged. */
    uint64_t streamed, confirmed;
    uint64_t asked_at; /* the bytes of writes sent when the target was last asked to acknowledge */
    bool is_asked, is_granted;
    uint32_t greetings; /* keepalives whose ACK is still due; those ACKs confirm no data */
    OutputExcess excess;
    bool had_no_owner; /* some of the slots were unassigned for a time, as after DELSLOTS */
} SlotExport;

typedef struct SlotMove {
    SlotMoveState state;
    bool is_import;
    bool was_told;    /* the import was learned from the primary or a data file, not the source */
    bool was_demoted; /* the importing node has become a replica, and only tracks the import */
    /* For an import that must be aborted before the event loop sleeps: the error message; otherwise NULL. */
    const char *failure;
    char name[NODE_ID_SIZE];
    NodeId source, target;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    SlotsId seen;         /* the source's slots at the last check, to detect a change of owner */
    Text ranges, message; /* `ranges` lists the slots, as in "0-99 200-200" */
    uint64_t created_s, updated_s, heard_ms; /* Unix times of creation, last change, last contact */
    ClientId client;                         /* for an import: the source's connection */
    SlotExport export;
    SlotNews news;
} SlotMove;

/* The Valkey slot migrations of one Server. */
typedef struct SlotMoves {
    ARRAY_OF(SlotMove *) items; /* the oldest first */
    uint32_t open;              /* the number of unfinished migrations */
    uint32_t ready; /* counts the migrations whose target has become ready for a snapshot */
    bool announces; /* a PONG to all nodes is due, to announce a change of slot ownership */
    bool prevents_pause, prevents_takeover; /* DEBUG SLOTMIGRATION stalls these two steps */
} SlotMoves;

void slotmove_on_cron(Server *server, NodeEnv *env);
void slotmove_before_sleep(Server *server, NodeEnv *env);
void slotmove_deinit(Server *server);
/* Returns true if this primary has an unfinished Valkey slot migration, which must see each propagated write. */
bool slotmove_is_fed(const Server *server);
void slotmove_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slotmove_end_feed(Server *server, NodeEnv *env);
/* Adds the slots that are being imported to the set `hidden`. */
void slotmove_add_hidden(const Server *server, uint64_t *hidden);
bool slotmove_has_child(const Server *server);
/* Appends to INFO memory the bytes that wait in the connections of incoming and outgoing slot migrations. */
void slotmove_append_memory(const Server *server, Text *out);
/* Is this server the source of an unfinished migration? */
bool slotmove_exports(const Server *server);
/* Marks as failed the unfinished slot imports that a starting primary has found in its data file. */
void slotmove_after_loading(Server *server, NodeEnv *env);
/* Call before a replica becomes an empty primary: aborts its tracked slot imports, as the flush is not propagated. */
void slotmove_on_detach(Server *server, NodeEnv *env);
/* Fails all migrations and empties the list, because the data set was replaced. */
void slotmove_clear(Server *server, NodeEnv *env);
/* Tracks a slot import that this node's primary, or an earlier process, has begun. `ranges` is like "0-99 200-200". */
void slotmove_track(Server *server, Slice name, Slice ranges, NodeEnv *env);
/* If `client` is the source of a slot import, and its last command got an error reply, aborts that import. */
void slotmove_check_reply(Server *server, Client *client, const NodeEnv *env);
/* For CLIENT LIST: returns the connection to a migration target with the lowest client ID above `shown_id`, or NULL. */
Client *slotmove_client_after(const Server *server, uint32_t shown_id);

/* Is the migration unfinished? This and the following functions are for the slotmove*.c files only. */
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
/* Starts the snapshot of the outgoing migration that has waited longest, unless a child process is running. */
void slotmove_start_snapshot(Server *server, NodeEnv *env);
void slotmove_send_changes(Server *server, SlotMove *move);
/* Closes the connection to the migration's target if the writes queued for it exceed client-output-buffer-limit. */
void slotmove_limit(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_step_export(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_free_client(Server *server, SlotExport *export);
void slotmove_close_export(Server *server, SlotMove *move);
/* Sends a keepalive to the target, so that the migration does not time out. */
void slotmove_greet(Server *server, SlotMove *move);
/* Returns the bytes of writes that wait in the source's output buffer for the target, beyond what the sockets hold. */
uint64_t slotmove_waits(const SlotMove *move);

void slotmove_step_import(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_close_import(Server *server, SlotMove *move, NodeEnv *env);

#endif
