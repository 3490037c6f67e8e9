/* slotmove.h -- atomic slot migration: CLUSTER MIGRATESLOTS, GETSLOTMIGRATIONS, CANCELSLOTMIGRATIONS
 * (protocol.md §13.6; Valkey 9).
 *
 * The command goes to the source. It connects to the target as a client and gives it slots with all their
 * keys. Nobody is redirected before the target owns them, and then everybody is at once:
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
 * While the source is paused or has granted, no write is executed there. Either side gives up when the other is lost,
 * silent or no longer a primary; but a source that has granted waits for the owner to change until its pause ends.
 *
 *   slotmove.c         the list, the end of a move, what both sides do     slotmove_cmd.c     what people ask for
 *   slotmove_source.c  snapshot, changes, pause                           slotmove_target.c  import, takeover
 *   slotmove_log.c     lines of the server's log
 *
 * Replicas of the target hear of an import by the stream, so that a promoted one can clean up; so does a process that
 * loads a file or the snapshot of its primary (slotstates.h). */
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
    SLOTMOVE_ON_PRIMARY, /* a replica knows that its primary imports */
    SLOTMOVE_GRANTED,    /* either side */
    SLOTMOVE_CLEANING_UP,
    SLOTMOVE_SUCCESS, /* from here on it is over */
    SLOTMOVE_FAILED,
    SLOTMOVE_CANCELLED,
    SLOTMOVE_STATE_COUNT
} SlotMoveState;

/* The source's side. */
typedef struct SlotExport {
    OutboundId conn; /* 0: lost, or closed */
    Client *
        client; /* the connection as CLIENT LIST and KILL see it; NULL before ESTABLISH and after its end */
    Text input;
    uint32_t ready; /* the order in which targets were ready */
    SlotCopy copy;
    uint64_t paused_until_ms;     /* Unix ms */
    uint64_t streamed, confirmed; /* bytes of changes sent, and of these read by the target */
    uint64_t asked_at;            /* streamed, when the target was asked what it has read */
    bool is_asked, is_granted;
    uint32_t greetings; /* ACKs that ask for nothing, and are not answered yet */
    OutputExcess excess;
    bool had_no_owner; /* some slots, for a time: DELSLOTS */
} SlotExport;

typedef struct SlotMove {
    SlotMoveState state;
    bool is_import;
    bool was_told;       /* by the stream: nodes are not known */
    bool was_demoted;    /* the target became a replica, and only tracks the import since */
    const char *failure; /* import: why it fails before the event loop sleeps; NULL */
    char name[NODE_ID_SIZE];
    NodeId source, target;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    SlotsId seen;         /* slots of the source when ownership was last looked at */
    Text ranges, message; /* "0-99 200-200" */
    uint64_t created_s, updated_s, heard_ms; /* Unix time */
    ClientId client;                         /* import: the connection of the source */
    SlotExport export;
    SlotNews news;
} SlotMove;

/* Part of a Server. */
typedef struct SlotMoves {
    ARRAY_OF(SlotMove *) items; /* the oldest first */
    uint32_t open;              /* of them, not over */
    uint32_t ready;             /* targets that were ready so far */
    bool announces;             /* slots were taken over: all nodes hear of it in the next turn */
    bool prevents_pause, prevents_takeover; /* DEBUG SLOTMIGRATION */
} SlotMoves;

/* For the server. */
void slotmove_on_cron(Server *server, NodeEnv *env);
void slotmove_before_sleep(Server *server, NodeEnv *env);
void slotmove_deinit(Server *server);
/* Commands on slots that go are sent to their targets, at the end of what one command or transaction did. */
bool slotmove_is_fed(const Server *server);
void slotmove_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slotmove_end_feed(Server *server, NodeEnv *env);
void slotmove_add_hidden(const Server *server, uint64_t *hidden); /* for slotkeys_hide */
bool slotmove_has_child(const Server *server);
/* The fields of INFO memory: bytes that wait in the connections of imports and exports. */
void slotmove_append_memory(const Server *server, Text *out);
/* Slots are on their way from here. */
bool slotmove_exports(const Server *server);
/* A primary has started: the unfinished imports of its data file have failed. */
void slotmove_after_loading(Server *server, NodeEnv *env);
/* A replica becomes an empty primary. Its imports fail before the flush, which is not propagated. */
void slotmove_on_detach(Server *server, NodeEnv *env);
/* The data set was replaced: all migrations fail, and the list is emptied. */
void slotmove_clear(Server *server, NodeEnv *env);
/* Adds an import that the primary, or an earlier process, has begun. `ranges` is "0-99 200-200". */
void slotmove_track(Server *server, Slice name, Slice ranges, NodeEnv *env);
/* Fails the import of this client if the reply in its buffer is an error. */
void slotmove_check_reply(Server *server, Client *client, const NodeEnv *env);
/* The export connection with the smallest client ID above this one; NULL. */
Client *slotmove_client_after(const Server *server, uint32_t shown_id);

/* For its own files. */
static inline bool slotmove_is_open(const SlotMove *move)
{
    return move->state < SLOTMOVE_SUCCESS;
}
/* A move of these slots, the newest; slots and ranges are the caller's to fill in. */
SlotMove *slotmove_add(Server *server, bool is_import, SlotMoveState state, NodeEnv *env);
void slotmove_enter(Server *server, SlotMove *move, SlotMoveState state, NodeEnv *env);
/* Writes a line to the server's log; the description of the migration replaces "{}". */
void slotmove_log(const SlotMove *move, const NodeEnv *env, LogLevel level, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* It is over, with this state; an import that has not succeeded deletes what has come. */
void slotmove_end(Server *server, SlotMove *move, SlotMoveState state, const char *message,
                  NodeEnv *env);

void slotmove_connect(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_start_snapshot(Server *server,
                             NodeEnv *env); /* of the first that waits, if one can */
void slotmove_send_changes(Server *server, SlotMove *move);
/* client-output-buffer-limit: it ends when too much waits. */
void slotmove_limit(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_step_export(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_free_client(Server *server, SlotExport *export);
void slotmove_close_export(Server *server, SlotMove *move);
/* Says something, so that the target knows that this side is there. */
void slotmove_greet(Server *server, SlotMove *move);
/* Bytes of changes that no socket has taken. */
uint64_t slotmove_waits(const SlotMove *move);

void slotmove_step_import(Server *server, SlotMove *move, NodeEnv *env);
void slotmove_close_import(Server *server, SlotMove *move, NodeEnv *env);

#endif
