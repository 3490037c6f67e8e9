/* enums.h -- This header defines the small enumerations that trace records contain, and the text for each value.
 *
 * Each enum, its texts and its JSON are generated from one list. Only append to a list: trace files store the
 * numbers. In the lists for the field `reason` of a record, each text is followed by an identifier that never
 * changes (record_reason_id). */
#ifndef TRACE_ENUMS_H
#define TRACE_ENUMS_H

#include <stdint.h>

#define ENUM_NAME(name, ...)    name,
#define ENUM_WORD(name, ...)    ENUM_NAME(__VA_ARGS__, )
#define ENUM_ID(name, word, id) id,

/* clang-format off */
/* The kinds of message: those of the cluster bus (protocol.md §3.3), replication and client traffic. Only append. */
#define MSG_VALUES(V) \
    V(MSG_PING, "PING") \
    V(MSG_PONG, "PONG") \
    V(MSG_MEET, "MEET") \
    V(MSG_FAIL, "FAIL") \
    V(MSG_PUBLISH, "PUBLISH") \
    V(MSG_AUTH_REQUEST, "AUTH_REQUEST") \
    V(MSG_AUTH_ACK, "AUTH_ACK") \
    V(MSG_UPDATE, "UPDATE") \
    V(MSG_MFSTART, "MFSTART") \
    V(MSG_MODULE, "MODULE") \
    V(MSG_PUBLISHSHARD, "PUBLISHSHARD") \
    V(MSG_REPL, "REPL") \
    V(MSG_CALL, "CALL") \
    V(MSG_REPLY, "REPLY") \
    V(MSG_AUTH_NACK, "AUTH_NACK")
typedef enum MsgKind : uint8_t { MSG_VALUES(ENUM_NAME) MSG_COUNT } MsgKind;
static inline bool msg_is_of_bus(MsgKind kind) { return kind < MSG_REPL || kind == MSG_AUTH_NACK; }

/* The values of cluster_state on one node (§5.6). */
#define STATE_VALUES(V) \
    V(STATE_FAIL, "fail") \
    V(STATE_OK, "ok")
typedef enum ClusterState : uint8_t { STATE_VALUES(ENUM_NAME) STATE_COUNT } ClusterState;

/* why a process ended */
#define EXIT_VALUES(V) \
    V(EXIT_KILLED, "killed", "killed") \
    V(EXIT_POWER, "power lost", "power-lost") \
    V(EXIT_SHUTDOWN, "shut down", "shutdown") \
    V(EXIT_REFUSED, "refuses to start", "start-refused") \
    V(EXIT_FAILED, "ends with an error", "fatal-error")
typedef enum ExitReason { EXIT_VALUES(ENUM_NAME) EXIT_COUNT } ExitReason;

/* why a sent message never arrived */
#define LOST_VALUES(V) \
    V(LOST_RESET, "connection reset", "connection-reset") \
    V(LOST_DEAD, "receiver dead", "receiver-dead") \
    V(LOST_CLOSED, "connection closed", "connection-closed")
typedef enum LostReason { LOST_VALUES(ENUM_NAME) LOST_COUNT } LostReason;

/* The states of a replica's replication link to its primary (§10). */
#define REPL_VALUES(V) \
    V(REPL_NONE, "none") \
    V(REPL_CONNECT, "connect") \
    V(REPL_CONNECTING, "connecting") \
    V(REPL_SYNC, "sync") \
    V(REPL_CONNECTED, "connected")
typedef enum ReplState { REPL_VALUES(ENUM_NAME) REPL_COUNT } ReplState;

/* the state of a node's outbound bus link to a peer, §3.10 */
#define PLINK_VALUES(V) \
    V(PLINK_NONE, "none") \
    V(PLINK_CONNECTING, "connecting") \
    V(PLINK_CONNECTED, "connected")
typedef enum PeerLink : uint8_t { PLINK_VALUES(ENUM_NAME) PLINK_COUNT } PeerLink;

/* the phase of one side of an atomic slot migration, §13.4 and §13.6 */
#define ATOMIC_VALUES(V) \
    V(ATOMIC_CONNECTS, "connects") \
    V(ATOMIC_COPIES, "copies") \
    V(ATOMIC_FOLLOWS, "follows") \
    V(ATOMIC_PAUSES, "pauses") \
    V(ATOMIC_GRANTS, "grants") \
    V(ATOMIC_DONE, "done") \
    V(ATOMIC_FAILED, "failed") \
    V(ATOMIC_CANCELLED, "cancelled")
typedef enum AtomicStep { ATOMIC_VALUES(ENUM_NAME) ATOMIC_COUNT } AtomicStep;

/* why a failure flag was cleared, §5.5 */
#define CLEAR_VALUES(V) \
    V(CLEAR_PFAIL, "reachable again", "pfail-reachable") \
    V(CLEAR_REPLICA, "replica is reachable again", "replica-reachable") \
    V(CLEAR_NO_SLOTS, "primary without slots is reachable again", "no-slots") \
    V(CLEAR_NOBODY_SERVES, "reachable again and nobody is serving its slots", "not-replaced")
typedef enum ClearReason { CLEAR_VALUES(ENUM_NAME) CLEAR_COUNT } ClearReason;

/* The answers to a request for a failover vote, in the order in which a primary checks them (§6.6). */
#define VOTE_VALUES(V) \
    V(VOTE_GRANTED, "granted", "granted") \
    V(VOTE_NOT_A_VOTER, "not a voter", "not-a-voter") \
    V(VOTE_EPOCH_TOO_OLD, "its epoch is older than mine", "epoch-too-old") \
    V(VOTE_ALREADY_CAST, "already voted in this epoch", "already-voted") \
    V(VOTE_IS_PRIMARY, "it is a primary", "candidate-is-primary") \
    V(VOTE_PRIMARY_UNKNOWN, "its primary is unknown", "primary-unknown") \
    V(VOTE_PRIMARY_UP, "its primary is up", "primary-not-failed") \
    V(VOTE_TOO_SOON, "voted about this primary less than 2T ago", "voted-recently") \
    V(VOTE_SLOT_EPOCH, "a slot has a newer owner", "newer-owner") \
    V(VOTE_JUST_STARTED, "started less than 2 s ago", "voter-starting")
typedef enum VoteVerdict { VOTE_VALUES(ENUM_NAME) VOTE_COUNT } VoteVerdict;

/* why a replica does not fail over now, §6.1-6.3 */
#define ELECT_VALUES(V) \
    V(ELECT_NONE, "none", "none") \
    V(ELECT_DATA_AGE, "its data is too old", "data-too-old") \
    V(ELECT_WAITING_DELAY, "waiting for the delay", "election-delay") \
    V(ELECT_EXPIRED, "the attempt expired", "election-expired") \
    V(ELECT_WAITING_VOTES, "waiting for votes", "awaiting-votes") \
    V(ELECT_NO_FAILOVER, "failover is switched off", "no-failover")
typedef enum ElectRefusal : uint8_t { ELECT_VALUES(ENUM_NAME) ELECT_COUNT } ElectRefusal;

/* why a node changed its own role or primary */
#define ROLE_VALUES(V) \
    V(ROLE_PROMOTED, "promoted", "promoted") \
    V(ROLE_LOST_SLOTS, "lost its last slot", "lost-slots") \
    V(ROLE_COMMAND, "told by command", "command") \
    V(ROLE_CHAIN, "its primary is a replica", "primary-is-replica") \
    V(ROLE_RESET, "reset", "reset") \
    V(ROLE_MIGRATION, "it helps a primary without replicas", "replica-migration")
typedef enum RoleReason { ROLE_VALUES(ENUM_NAME) ROLE_COUNT } RoleReason;

/* how a connection of a client ended */
#define HANGUP_VALUES(V) \
    V(HANGUP_CLIENT, "closed by the client", "closed-by-client") \
    V(HANGUP_SERVER, "closed by the server", "closed-by-server") \
    V(HANGUP_REFUSED, "refused", "refused") \
    V(HANGUP_TIMED_OUT, "no answer", "timed-out")
typedef enum HangupReason { HANGUP_VALUES(ENUM_NAME) HANGUP_COUNT } HangupReason;

/* the outcome of a workload's write, as its client sees it */
#define WRITE_VALUES(V) \
    V(WRITE_ACKED, "acknowledged") \
    V(WRITE_UNKNOWN, "unknown") \
    V(WRITE_REFUSED, "refused") \
    V(WRITE_REPEATED, "acknowledged, sent more than once")
typedef enum WriteEnd { WRITE_VALUES(ENUM_NAME) WRITE_COUNT } WriteEnd;

/* the outcome of a workload's read */
#define READ_VALUES(V) \
    V(READ_VALUE, "a value") \
    V(READ_NOTHING, "nothing there") \
    V(READ_REFUSED, "refused") \
    V(READ_LOST, "no answer")
typedef enum ReadEnd { READ_VALUES(ENUM_NAME) READ_COUNT } ReadEnd;
/* the kind of picture that a script displays instead of the nodes, or beside them (picture.h) */
#define PICTURE_VALUES(V) \
    V(PICTURE_NONE, "none") \
    V(PICTURE_KEY, "key") \
    V(PICTURE_BARS, "bars") \
    V(PICTURE_BOXES, "boxes") \
    V(PICTURE_RECEIPTS, "receipts") \
    V(PICTURE_MAPS, "maps")
typedef enum PictureKind { PICTURE_VALUES(ENUM_NAME) PICTURE_COUNT } PictureKind;

/* the kinds of figure that a lesson can show; lua/api/figures.lua lists them in the same order */
#define FIGURE_VALUES(V) \
    V(FIGURE_CLUSTER, "cluster") \
    V(FIGURE_SLOTS, "slots") \
    V(FIGURE_MIGRATION, "migration") \
    V(FIGURE_SEQUENCE, "sequence") \
    V(FIGURE_GOSSIP, "gossip") \
    V(FIGURE_ELECTION, "election") \
    V(FIGURE_QUEUE, "queue") \
    V(FIGURE_CHART, "chart") \
    V(FIGURE_EVIDENCE, "evidence") \
    V(FIGURE_BRANCHES, "branches")
typedef enum FigureKind { FIGURE_VALUES(ENUM_NAME) FIGURE_COUNT } FigureKind;

/* why a key that a figure shows has changed on a node */
#define KEY_CHANGE_VALUES(V) \
    V(KEY_INITIAL, "initial") /* the node has the key when watching begins */ \
    V(KEY_STORED, "stored") /* a client's write, including DEL */ \
    V(KEY_REPLICATED, "replicated") \
    V(KEY_SYNCED, "synced") /* a full synchronisation replaced the data */ \
    V(KEY_LOADED, "loaded") \
    V(KEY_IMPORTED, "imported") /* it arrived by MIGRATE or an atomic migration */ \
    V(KEY_MIGRATED, "migrated") /* the source deleted it after handing it over */ \
    V(KEY_DROPPED, "dropped") /* the node lost the slot, or was flushed or reset */ \
    V(KEY_EXPIRED, "expired") /* it expired or was evicted */ \
    V(KEY_CRASHED, "crashed")
typedef enum KeyChange { KEY_CHANGE_VALUES(ENUM_NAME) KEY_CHANGE_COUNT } KeyChange;

/* The decisions for which a process has a current Reason (observed.h). */
#define DECISION_VALUES(V) \
    V(DECISION_STATE, "state") \
    V(DECISION_ELECTION, "election") \
    V(DECISION_VOTE, "vote") \
    V(DECISION_BLOCK, "block")
typedef enum Decision { DECISION_VALUES(ENUM_NAME) DECISION_COUNT } Decision;

/* The recorded reasons. Their texts are identifiers that never change. `make docs` copies the comments to
 * docs/reference/trace.md. The reasons for a refused vote are in the order of VoteVerdict. */
#define REASON_VALUES(V) \
    V(REASON_NONE, "none") \
    /* -- `state` -- */ \
    /* The cluster is down until `at`, because the primary has just started. */ \
    V(REASON_STARTING, "starting") \
    /* A slot has no owner in this node's table. */ \
    V(REASON_UNCOVERED, "uncovered-slots") \
    /* `peer` owns slots and is marked FAIL. */ \
    V(REASON_FAILED_OWNER, "failed-owner") \
    /* The primaries that this node has not flagged are no majority. */ \
    V(REASON_MINORITY, "minority") \
    /* The cluster is down until `at`, because the primary was recently in a minority. */ \
    V(REASON_REJOIN_DELAY, "rejoin-delay") \
    /* -- `election` -- */ \
    /* `cluster-replica-no-failover` forbids an election to replace `peer`. */ \
    V(REASON_NO_FAILOVER, "no-failover") \
    /* The replica has not synchronised since its start or demotion. */ \
    V(REASON_NEVER_SYNCED, "never-synced") \
    /* The replica's data is too old. */ \
    V(REASON_STALE_DATA, "stale-data") \
    /* The replica will request votes at `at`. */ \
    V(REASON_ELECTION_DELAY, "election-delay") \
    /* The replica has too few votes so far. */ \
    V(REASON_AWAITING_VOTES, "awaiting-votes") \
    /* The replica got too few votes, and may not try again before `at`. */ \
    V(REASON_ELECTION_LOST, "election-lost") \
    /* The election expired for another reason, such as a freeze. None is possible before `at`. */ \
    V(REASON_ELECTION_MISSED, "election-missed") \
    /* -- `vote` -- */ \
    /* The candidate's epoch is older than the voter's. */ \
    V(REASON_EPOCH_TOO_OLD, "epoch-too-old") \
    /* The voter has voted in this epoch. */ \
    V(REASON_ALREADY_VOTED, "already-voted") \
    /* The candidate is a primary. */ \
    V(REASON_IS_PRIMARY, "candidate-is-primary") \
    /* The voter does not know the candidate's primary. */ \
    V(REASON_PRIMARY_UNKNOWN, "primary-unknown") \
    /* The candidate's primary is not marked FAIL. */ \
    V(REASON_PRIMARY_UP, "primary-not-failed") \
    /* The voter voted to replace this primary less than two node timeouts ago. */ \
    V(REASON_VOTED_RECENTLY, "voted-recently") \
    /* A slot that the candidate claims has a newer owner. */ \
    V(REASON_NEWER_OWNER, "newer-owner") \
    /* The voter started less than 2 s ago. */ \
    V(REASON_VOTER_STARTING, "voter-starting") \
    /* -- `block` -- */ \
    /* The server waits in MIGRATE for a reply from `peer`. */ \
    V(REASON_MIGRATE, "migrate") \
    /* The server runs a long script. */ \
    V(REASON_SCRIPT, "script") \
    /* The server runs a long command. */ \
    V(REASON_LONG_COMMAND, "long-command") \
    /* The server waits for its disk. */ \
    V(REASON_DISK_WAIT, "disk-wait") \
    /* -- Keys -- */ \
    /* The replica has replaced its data with that of its primary `peer`. */ \
    V(REASON_FULL_SYNC, "full-sync") \
    /* The keys were only in the memory of a process that has exited. */ \
    V(REASON_PROCESS_EXIT, "process-exit") \
    /* The keys were only in a file that was deleted, overwritten or not loaded. */ \
    V(REASON_FILE_LOST, "file-lost") \
    /* The server has deleted the keys of slots that it lost, or was reset. */ \
    V(REASON_KEYS_DROPPED, "keys-dropped")
typedef enum ReasonId : uint8_t { REASON_VALUES(ENUM_NAME) REASON_COUNT } ReasonId;

/* clang-format on */

/* These return the text for a value of an enumeration, or "?" if the value is out of range. */
const char *msg_word(MsgKind value);
const char *state_word(ClusterState value);
const char *exit_word(ExitReason value);
const char *lost_word(LostReason value);
const char *repl_word(ReplState value);
const char *plink_word(PeerLink value);
const char *clear_word(ClearReason value);
const char *vote_word(VoteVerdict value);
const char *elect_word(ElectRefusal value);
const char *role_word(RoleReason value);
const char *hangup_word(HangupReason value);
const char *write_word(WriteEnd value);
const char *read_end_word(ReadEnd value);
const char *picture_word(PictureKind value);
const char *atomic_word(AtomicStep value);
const char *figure_word(FigureKind value);
const char *key_change_word(KeyChange value);
const char *decision_word(Decision value);
const char *reason_word(ReasonId value);

#endif
