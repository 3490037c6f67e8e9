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
#include "sim/base/pager.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/moment.h"
#include "viz/model/model.h"
#include "sim/trace/names.h"

/* What a node's clock shows at virtual time 0, in ms. auth_ms and ping_ms (sim/trace/state/state.h) use that clock. */
#define MODEL_CLOCK_BASE_MS UINT64_C(100000000)

typedef enum MarkKind {
    MARK_LAST_ROLE, /* a process exits; Mark.other: its primary, or NODE_NONE */
    MARK_FOLLOWS,   /* a node's own entry gets the primary Mark.other, or NODE_NONE */
    MARK_DELAYED,   /* a replica schedules an election; Mark.value: its delay */
    MARK_ASKED,     /* a replica requests votes; Mark.value: the epoch */
    MARK_VOTE,      /* a primary votes for the candidate Mark.other in the epoch Mark.value */
    MARK_ROLE,      /* a node changes role; Mark.other: its primary, Mark.value: a RoleReason */
    /* A host's set of writable slots changes; Mark.value: the id of the new set in the pool History.accepted. */
    MARK_CLAIM,
    MARK_CARRIES,   /* the node Mark.other now belongs to the shard Mark.value */
    MARK_FOUNDED,   /* the node Mark.other founds shard Mark.value, whose letter may be reused */
    MARK_CONTESTED, /* two nodes of one cluster begin to accept writes for the same slot */
    MARK_SETTLED,   /* two nodes of one cluster no longer accept writes for any one slot */
    /* An atomic migration pauses writes; Mark.value: the SlotsId of the slots, or SLOTS_EMPTY when writes resume. */
    MARK_PAUSED,
    MARK_JOINED, /* Mark.value: 1 once a node has reached cluster_state:ok, 0 after a reset */
    MARK_KIND_COUNT
} MarkKind;

typedef struct Mark {
    uint64_t seq;
    SimTime time;
    uint64_t value;
    HostId host;
    NodeId other;
} Mark;

typedef PAGED_ARRAY_OF(Mark) Marks;

/* Bit sets of the slots that one process has set to MIGRATING or IMPORTING, and of those in which it has keys. */
typedef struct OpenTrack {
    uint64_t migrating[SLOT_COUNT / 64], importing[SLOT_COUNT / 64];
    uint64_t has_keys[SLOT_COUNT / 64];
} OpenTrack;

typedef struct HostTrack { /* a host's state at the last record that the History has read */
    ProcessStatus status;
    NodeId node;
    NodeId primary; /* the node's primary, according to the node itself */
    uint16_t flags; /* the flags in the node's own entry of its node table */
    SlotsId slots;  /* the slots that the node believes it owns */
    SlotsId paused; /* slots whose writes an atomic migration has paused */
    ClusterState state;
    uint16_t condition;
    Membership membership;
    uint64_t knows[BITSET_WORDS(NODES_MAX)];
    OpenTrack *open;  /* its MIGRATING and IMPORTING slots; NULL if it has never had any */
    uint32_t accepts; /* the host's writable slots, as an id in the pool History.accepted */
} HostTrack;

typedef struct NodeTrack {
    HostId host;
    uint16_t shard;
    uint32_t doubted; /* roughly how many other nodes flag this node PFAIL */
    uint32_t cleared; /* how many times peers have unflagged this node since its last PFAIL */
} NodeTrack;

typedef struct StepList { /* an operation's planned steps, until a later list replaces them */
    uint64_t seq;
    ARRAY_OF(OperationStep) steps; /* without their texts (`words`), which point into the trace */
} StepList;

typedef struct StepNews { /* an operation such as a rolling restart begins a step or a wait */
    uint64_t seq;
    SimTime time;
    uint16_t step; /* the operation's current step, counted from 1 */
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
    bool is_first;   /* this source and target begin a new migration, rather than continue one */
    bool after_rest; /* no slot was migrating immediately before */
} MigrationPair;

typedef struct OpenedSlot { /* one period in which a slot is MIGRATING or IMPORTING */
    uint64_t seq;
    bool is_closed;
    uint16_t slot;
    HostId target;
} OpenedSlot;

typedef struct MigrationPulse { /* slot migration starts after a period without any, or stops */
    uint64_t seq;
    SimTime time;
    bool goes_on;
} MigrationPulse;

typedef struct History {
    const Trace *trace;
    uint64_t seq; /* number of records read so far */
    ARRAY_OF(HostTrack) hosts;
    ARRAY_OF(NodeTrack) nodes;
    FaultList faults;
    TraceState outline;
    Migrations migrations;
    ARRAY_OF(uint64_t) interesting; /* notable records, such as faults and elections */
    Marks marks[MARK_KIND_COUNT];
    ARRAY_OF(OperationTrack) operations;
    ARRAY_OF(VersionNews) versions;
    ARRAY_OF(VersionName) version_names; /* the first is the version in the trace header */
    ARRAY_OF(MigrationPair) pairs;
    ARRAY_OF(MigrationPulse) pulses;
    ARRAY_OF(OpenedSlot) opened;
    /* Counts the MIGRATING and IMPORTING states, atomic migrations and reshards in progress; 0 if no slot is moving. */
    uint32_t open_marks;
    BitPool *accepted;            /* the sets of slots for which nodes accept writes */
    uint16_t writers[SLOT_COUNT]; /* how many nodes accept writes for each slot */
    uint32_t contested;           /* number of slots for which several nodes accept writes */
    bool is_split;                /* two nodes of one cluster accept writes for the same slot */
    uint16_t shards;              /* number of letters (A, B, ...) given to shards so far */
} History;

void history_init(History *history, const Trace *trace);
void history_deinit(History *history);
/* Reads the records up to `seq` that have not been read yet. */
void history_extend(History *history, uint64_t seq);
/* Reads the next record, which the caller has already decoded. */
void history_take(History *history, const TraceRecord *record);

/* Recomputes the slots for which a host accepts writes, and gives it a shard if it needs one (history_claims.c). */
void history_claim(History *history, HostId host, const TraceRecord *record);
/* Notes that the source of an atomic migration pauses writes to these slots; SLOTS_EMPTY means that it resumes. */
void history_pause(History *history, const TraceRecord *record, SlotsId slots);
/* Updates the History from a record that sets or clears a slot's MIGRATING or IMPORTING state, or counts its keys. */
void history_open(History *history, const TraceRecord *record);
void history_carry(History *history, NodeId node, uint16_t shard, const TraceRecord *record);
/* Reads an OPERATION_* record, such as those of redis-cli --cluster (operation.c). */
void history_operation(History *history, const TraceRecord *record);
void operations_deinit(History *history);
/* Returns the operation, such as a reshard, that a migration belongs to. Without one, it returns a stand-in with the
 * migration's own times, whose `seq` is 0 if the number of slots to move was not known in advance. */
OperationTrack history_command(const History *history, const SlotMigration *migration);
/* Updates the History from an ATOMIC_MIGRATION record, which reports one phase of an atomic slot migration. */
void history_atomic(History *history, const TraceRecord *record);
/* Updates the History from a RULES_SET record, which changes the server version of one host or of all. */
void history_version(History *history, const TraceRecord *record);
/* Adds an operation's list of steps (OPERATION_STEPS), or its progress through them (OPERATION_STEP), to *track. */
void track_steps(OperationTrack *track, const TraceRecord *record);
void track_steps_deinit(OperationTrack *track);
/* Returns the multi-step operation that is running at record `seq`, or else the most recent one, or else NULL. */
const OperationTrack *history_procedure(const History *history, uint64_t seq);
/* Notes that slots begin to move from `source` to `target`. */
void history_pair(History *history, HostId source, HostId target, const TraceRecord *record);
/* Adds `change` to the count of migrations in progress (History.open_marks), and notes when it leaves or reaches 0. */
void history_open_marks(History *history, int32_t change, const TraceRecord *record);
/* Updates History.opened from a SLOT_OPENED, SLOT_KEYS or SLOT_CLOSED record. */
void history_opened_slot(History *history, const TraceRecord *record);
void history_mark(History *history, MarkKind kind, const TraceRecord *record, NodeId other,
                  uint64_t value);

/* A summary of what one process believes about the other nodes. Its bit sets leave out the process itself. */
typedef struct RowSummary {
    uint64_t hash; /* of the slot owners and their config epochs, as this process believes them */
    uint16_t size; /* number of primaries with slots, as this process believes */
    bool stale;
    uint64_t known[NODE_SET_WORDS], suspected[NODE_SET_WORDS], failed[NODE_SET_WORDS];
} RowSummary;

struct ModelCache {
    History history;
    ARRAY_OF(RowSummary) rows; /* a summary of each host's beliefs, by HostId */
    uint64_t rules_hash, claims_hash;
    bool fresh; /* the Model's derived fields must all be computed anew */
};

/* Each model_derive_* function computes one part of a Model from its TraceState. model.c calls them in this order. */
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
