/* internal.h -- This header declares what the files of viz/model share: the History of a trace and the caches of a
 * Model.
 *
 * The state at one moment cannot say which letter a shard got, since when slots are contested, or which nodes have
 * voted. So a History reads the records once, in order, and keeps lists of such events ("marks"), which queries search.
 * A History may have read beyond the moment of its Model. */
#ifndef MODEL_INTERNAL_H
#define MODEL_INTERNAL_H

#include "sim/analysis/facts/membership.h"
#include "sim/base/bitset.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/moment.h"
#include "viz/model/model.h"
#include "sim/trace/names.h"

/* What a node's clock shows at virtual time 0, in ms (auth_ms and ping_ms in sim/trace/state/state.h). */
#define MODEL_CLOCK_BASE_MS UINT64_C(100000000)

typedef enum MarkKind {
    MARK_STARTED,
    MARK_EXITED,
    MARK_LAST_ROLE, /* a process exits; other: its primary, or NODE_NONE */
    MARK_FROZEN,
    MARK_THAWED,
    /* The node timeout changes; value: ms. The initial timeout is in HostTrack. */
    MARK_TIMEOUT,
    MARK_SUSPECTED, /* other: peer; the first few observers only */
    MARK_FAILED,    /* other: peer */
    MARK_CLEARED,   /* other: peer; the first few observers only */
    MARK_DELAYED,   /* an election is scheduled; value: its delay */
    MARK_ASKED,     /* a replica requests votes; value: epoch */
    MARK_WON,       /* an election is won; value: epoch */
    MARK_EXPIRED,   /* an election expires; value: epoch */
    MARK_VOTE,      /* other: candidate, value: epoch */
    MARK_ROLE,      /* other: primary, value: RoleReason */
    MARK_STATE,     /* value: ClusterState */
    /* The set of slots for which the host accepts writes changes; value: the id of the new set in History.accepted. */
    MARK_CLAIM,
    MARK_CARRIES,   /* a node now belongs to a shard; other: node, value: shard */
    MARK_FOUNDED,   /* like MARK_CARRIES, for a new shard or a reused letter */
    MARK_CONTESTED, /* History.is_split becomes true */
    MARK_SETTLED,   /* History.is_split becomes false */
    /* An atomic migration pauses writes; value: the SlotsId of the slots, or SLOTS_EMPTY when writes resume. */
    MARK_PAUSED,
    MARK_JOINED,       /* value: Membership.has_joined */
    MARK_COPY_REFUSED, /* other: primary */
    /* A client was redirected; value: slot. Not listed in History.changes. */
    MARK_REDIRECTED,
    /* A client operation failed. Not listed in History.changes. */
    MARK_ERROR,
    MARK_KIND_COUNT
} MarkKind;

typedef struct Mark {
    uint64_t seq;
    SimTime time;
    uint64_t value;
    HostId host;
    NodeId other;
} Mark;

typedef ARRAY_OF(Mark) Marks;

/* Bit sets of the slots that one process marks as open, and of the open slots in which it has keys. */
typedef struct OpenTrack {
    uint64_t migrating[SLOT_COUNT / 64], importing[SLOT_COUNT / 64];
    uint64_t has_keys[SLOT_COUNT / 64];
} OpenTrack;

typedef struct HostTrack { /* a host's state at the last record that the History has read */
    uint64_t seq;          /* the record that added the host */
    char name[24], zone[24];
    uint32_t node_timeout_ms;
    ProcessStatus status;
    NodeId node;
    NodeId primary; /* as the node itself believes */
    uint16_t flags; /* as the node itself believes */
    SlotsId slots;  /* as the node itself believes */
    SlotsId paused; /* slots whose writes an atomic migration has paused */
    ClusterState state;
    uint16_t condition;
    Membership membership;
    uint64_t knows[BITSET_WORDS(NODES_MAX)];
    OpenTrack *open;  /* NULL if the host has never opened a slot */
    uint32_t accepts; /* the slots that it accepts writes for; id in History.accepted */
} HostTrack;

typedef struct NodeTrack {
    HostId host;
    uint16_t shard;       /* the node's shard, or SHARD_NONE */
    uint16_t ordinal;     /* 1 for the first node created on its host, and so on */
    uint32_t doubted;     /* roughly how many observers suspect the node */
    uint32_t cleared;     /* CLEARED records since the last SUSPECTED */
    uint64_t adopted_seq; /* the node's NODE_ADOPTED record; 0 if there is none */
    HostId former_host;   /* `host` before the NODE_ADOPTED record */
} NodeTrack;

typedef struct StepList { /* what an operation will do; a later list replaces it */
    uint64_t seq;
    ARRAY_OF(OperationStep) steps; /* without `words`, which would point into the trace */
} StepList;

typedef struct StepNews { /* an operation begins a step, or a new wait within a step */
    uint64_t seq;
    SimTime time;
    uint16_t step; /* counted from 1 */
} StepNews;

typedef struct VersionNews { /* a host, or all hosts (HOST_NONE), changed the server version */
    uint64_t seq;
    HostId host;
    uint8_t version; /* index into History.version_names */
} VersionNews;

typedef struct OperationTrack {
    uint64_t seq, ended_seq; /* ended_seq is 0 while the operation runs */
    SimTime begun, ended;
    char name[16];
    bool done;
    bool has_plan;
    ARRAY_OF(StepList) lists;
    ARRAY_OF(StepNews) news;
} OperationTrack;

typedef struct MigrationPair { /* slots begin to move from one host to another */
    uint64_t seq;
    SimTime time;
    HostId source, target;
    bool is_first;   /* this pair begins a new migration */
    bool after_rest; /* no slot was open immediately before */
} MigrationPair;

typedef struct OpenedSlot { /* one period in which a slot is open */
    uint64_t seq;
    /* `closed` refers to the target. A seq of 0 means "not yet". */
    Moment imported, migrated, closed;
    uint16_t slot;
    HostId target;
    uint32_t keys; /* in this slot at the target, so far */
} OpenedSlot;

/* The events of a migrating slot (slot_news.c). SlotNews.host is the host that acts. */
typedef enum SlotNewsKind {
    NEWS_IMPORTS,
    NEWS_IMPORTS_NOT,
    NEWS_MIGRATES,
    NEWS_MIGRATES_NOT,
    NEWS_KEYS,
    NEWS_OWNED, /* the target regards itself as the owner */
    /* All running nodes know the new owner; the host learned it last. */
    NEWS_KNOWN,
    NEWS_ASK,    /* the first ASK redirect to the target */
    NEWS_MOVED,  /* the first MOVED redirect to the target */
    NEWS_LEARNT, /* a client's slot map now names the target */
    /* A node learns the new owner; kept for the first few nodes. */
    NEWS_HEARD
} SlotNewsKind;

typedef struct SlotNews { /* one event of a migrating slot */
    uint64_t seq;
    SimTime time;
    uint32_t keys; /* for NEWS_KEYS: the host's keys in the slot */
    HostId host;
    uint16_t slot;
    uint8_t kind;
} SlotNews;

#define SLOTS_WATCHED 4u
typedef struct WatchedSlot { /* a recently opened slot, and which nodes know its new owner */
    bool is_used, is_owned, is_known, has_ask, has_moved;
    uint16_t slot;
    HostId target;
    uint32_t heard_count;
    uint64_t heard[BITSET_WORDS_HOSTS];
} WatchedSlot;

typedef struct MigrationPulse { /* the first slot is opened, or the last open slot is closed */
    uint64_t seq;
    SimTime time;
    bool goes_on;
} MigrationPulse;

/* The service that real clients (programs outside the simulator) get from a node; see lane_real.c. */
typedef enum RealLuck { REAL_WELL, REAL_WAITS, REAL_REFUSED } RealLuck; /* from best to worst */
typedef struct RealAtNode {
    uint64_t program; /* hash of the program's name */
    HostId host;
    RealLuck luck;
} RealAtNode;
typedef struct RealMark { /* the worst RealLuck has changed, or connections were lost */
    uint64_t seq;
    SimTime time;
    uint32_t lost;
    HostId host;
    RealLuck luck;
} RealMark;
typedef struct RealTrack {
    ARRAY_OF(RealAtNode) pairs;
    ARRAY_OF(RealMark) marks;
    RealLuck luck; /* the current worst among `pairs` */
} RealTrack;

typedef struct History {
    const Trace *trace;
    uint64_t seq; /* number of records read so far */
    ARRAY_OF(HostTrack) hosts;
    ARRAY_OF(NodeTrack) nodes;
    FaultList faults;
    TraceState outline;
    Migrations migrations;
    ARRAY_OF(uint64_t) interesting; /* the records at which model_interesting stops */
    /* Records that require the lanes to be rebuilt. A record may be listed twice. */
    ARRAY_OF(uint64_t) changes;
    Marks marks[MARK_KIND_COUNT];
    ARRAY_OF(OperationTrack) operations;
    ARRAY_OF(VersionNews) versions;
    ARRAY_OF(VersionName) version_names; /* the first is the version in the trace header */
    ARRAY_OF(MigrationPair) pairs;
    ARRAY_OF(MigrationPulse) pulses;
    ARRAY_OF(OpenedSlot) opened;
    ARRAY_OF(SlotNews) slot_news;
    WatchedSlot watched[SLOTS_WATCHED];
    uint32_t next_watched, running; /* `running` counts the running processes */
    ClientParts parts;
    uint64_t answered_seq; /* the record at which the first client request ended; 0 if none has */
    /* The open-slot marks of all processes, plus running atomic migrations and operations that have a plan. */
    uint32_t open_marks;
    BitPool *accepted;            /* the sets of slots for which nodes accept writes */
    uint16_t writers[SLOT_COUNT]; /* how many nodes accept writes for each slot */
    uint32_t contested;           /* number of slots with two or more writers */
    bool is_split;                /* two writers of one slot belong to the same cluster */
    uint16_t shards;              /* number of shard letters assigned so far */
    RealTrack real;
    Text scratch;
} History;

void history_init(History *history, const Trace *trace);
void history_deinit(History *history);
/* Reads the records up to `seq` that have not been read yet. */
void history_extend(History *history, uint64_t seq);
/* Reads the next record, which the caller has already decoded. */
void history_take(History *history, const TraceRecord *record);
/* The index of the first mark at or after `time`, among the first `count`. */
uint32_t marks_from(const Marks *marks, SimTime time, uint32_t count);

/* Recomputes the slots for which a host accepts writes, and gives it a shard if it needs one (history_claims.c). */
void history_claim(History *history, HostId host, const TraceRecord *record);
/* Notes that the source of an atomic migration pauses writes to these slots; SLOTS_EMPTY means that it resumes. */
void history_pause(History *history, const TraceRecord *record, SlotsId slots);
/* Reads a SLOT_OPENED, SLOT_CLOSED or SLOT_KEYS record. */
void history_open(History *history, const TraceRecord *record);
void history_carry(History *history, NodeId node, uint16_t shard, const TraceRecord *record);
/* Reads an OPERATION_* record, such as those of redis-cli --cluster (operation.c). */
void history_operation(History *history, const TraceRecord *record);
void operations_deinit(History *history);
/* Returns the operation that a migration belongs to. For an atomic migration outside an operation, the result describes
 * the migration itself. For a series of moves without any command, its `seq` is 0. */
OperationTrack history_command(const History *history, const SlotMigration *migration);
void history_atomic(History *history, const TraceRecord *record);  /* atomic.c: ATOMIC_MIGRATION */
void history_version(History *history, const TraceRecord *record); /* versions.c: RULES_SET */
/* Reads an OPERATION_STEPS or OPERATION_STEP record (procedure.c). */
void track_steps(OperationTrack *track, const TraceRecord *record);
void track_steps_deinit(OperationTrack *track);
/* Returns the multi-step operation that is running at record `seq`, or else the most recent one; NULL if there is
 * none. */
const OperationTrack *history_procedure(const History *history, uint64_t seq);
/* Replaces *procedure with the state of the multi-step operation at a moment that the History has already read. */
void procedure_at(const Model *model, uint64_t seq, SimTime time, ProcedureModel *procedure);
/* history_pair notes that slots begin to move between two hosts, and history_open_marks adds `change` to
 * History.open_marks (migration.c). */
void history_pair(History *history, HostId source, HostId target, const TraceRecord *record);
void history_open_marks(History *history, int32_t change, const TraceRecord *record);
/* Updates History.opened from a SLOT_OPENED, SLOT_KEYS or SLOT_CLOSED record. */
void history_opened_slot(History *history, const TraceRecord *record);
/* These five functions collect History.slot_news (slot_news.c). In order, they read: the records of open slots,
 * PEER_SLOTS, a change of a process's status, REDIRECTED, and CLIENT_MAP. */
void history_slot_news(History *history, const TraceRecord *record);
void history_hears(History *history, const TraceRecord *record);
void history_set_status(History *history, const TraceRecord *record, ProcessStatus status);
void history_sent_on(History *history, const TraceRecord *record);
void history_client_learns(History *history, const TraceRecord *record, const char *changes);
void history_real(History *history, const TraceRecord *record); /* lane_real.c */
void history_real_deinit(History *history);
void history_mark(History *history, MarkKind kind, const TraceRecord *record, NodeId other,
                  uint64_t value);

/* A summary of what one process believes about the other nodes. The sets leave out the process itself. */
typedef struct RowSummary {
    uint64_t hash; /* of its normalised slot table */
    uint16_t size; /* primaries with slots */
    bool stale;
    uint64_t known[NODE_SET_WORDS], suspected[NODE_SET_WORDS], failed[NODE_SET_WORDS];
} RowSummary;

struct ModelCache {
    History history;
    ARRAY_OF(RowSummary) rows; /* by HostId */
    uint64_t rules_hash, claims_hash;
    bool fresh; /* true until the first derivation */
};

/* Writes the name of an island of the partition `island_of`: "zone a + zone b", or "zone a+b" in the label style. */
void islands_name(const TraceState *state, const uint16_t *island_of, uint16_t island,
                  NameStyle style, char out[ISLAND_NAME_SIZE]);

/* The steps that derive a Model from its TraceState. model.c calls them in this order. */
void model_derive_rows(Model *model);
void model_derive_islands(Model *model);
void model_derive_factions(Model *model);
void model_derive_hosts(Model *model);
void model_derive_clusters(Model *model);
void model_derive_slots(Model *model);
void model_derive_shards(Model *model);
void model_derive_majorities(Model *model);
void model_derive_contest(Model *model);
void model_derive_open_slots(Model *model);
void model_derive_versions(Model *model);
void model_derive_election(Model *model);
void model_derive_deadlines(Model *model);
void model_derive_operation(Model *model);
void model_derive_migration(Model *model);
void model_derive_procedure(Model *model);

/* Returns true if the host has requested votes, and its election has not expired. */
bool model_is_asking(const Model *model, HostId id);
/* Updates the host's RowSummary after a record has changed its belief about `node` from `before`. */
void model_touch_belief(Model *model, HostId host, NodeId node, const Belief *before);

/* Converts a reading of the host's clock to virtual time; 0 for readings before the start of the run. */
static inline SimTime model_time_of(const HostState *host, uint64_t node_ms)
{
    uint64_t start_ms = MODEL_CLOCK_BASE_MS + (uint64_t)(int64_t)host->clock_ms;
    return node_ms > start_ms ? (node_ms - start_ms) * SIM_MS : 0;
}

static inline bool model_is_live(const HostState *host)
{
    return host->status == PROCESS_RUNNING || host->status == PROCESS_IS_FROZEN;
}

#endif
