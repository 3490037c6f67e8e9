/* internal.h -- what the files of viz/model share: the history of a trace and the caches of a Model.
 *
 * Some of what a person asks is not in the state of one moment: whose letter a shard got, since
 * when slots are contested, who has voted. A History reads the records once, in order, and keeps
 * journals of such moments; questions about an earlier moment are answered by searching them. It
 * may have read further than the Model's moment. */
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

/* The node clock of virtual time 0, in ms (sim/trace/state/state.h: auth_ms, ping_ms). */
#define MODEL_CLOCK_BASE_MS UINT64_C(100000000)

typedef enum MarkKind {
    MARK_STARTED,
    MARK_EXITED,
    MARK_LAST_ROLE, /* at an exit; other: its primary, or NODE_NONE */
    MARK_FROZEN,
    MARK_THAWED,
    MARK_TIMEOUT,   /* value: ms; a host begins with that of its HostTrack */
    MARK_SUSPECTED, /* other: peer; the first few observers only */
    MARK_FAILED,    /* other: peer */
    MARK_CLEARED,   /* other: peer; the first few observers only */
    MARK_DELAYED,   /* value: delay */
    MARK_ASKED,     /* value: epoch */
    MARK_WON,       /* value: epoch */
    MARK_EXPIRED,   /* value: epoch */
    MARK_VOTE,      /* other: candidate, value: epoch */
    MARK_ROLE,      /* other: primary, value: RoleReason */
    MARK_STATE,     /* value: ClusterState */
    MARK_CLAIM, /* value: id in History.accepted: its slots that it takes writes for from now on */
    MARK_CARRIES,   /* other: node, value: shard that the node carries from now on */
    MARK_FOUNDED,   /* the same; it is the first to carry it, or the first after all were wiped */
    MARK_CONTESTED, /* a contest begins */
    MARK_SETTLED,   /* and ends */
    MARK_PAUSED, /* value: the SlotsId that it hands over with writes paused; SLOTS_EMPTY: the end */
    MARK_JOINED,       /* value: Membership.has_joined */
    MARK_COPY_REFUSED, /* other: primary */
    MARK_REDIRECTED,   /* a client was sent on, value: slot; no change of the lanes' marks */
    MARK_ERROR,        /* an operation of a client ended badly; the same */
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

/* The slots that a process marks as open, a bit each. */
typedef struct OpenTrack {
    uint64_t migrating[SLOT_COUNT / 64], importing[SLOT_COUNT / 64];
    uint64_t has_keys[SLOT_COUNT / 64];
} OpenTrack;

typedef struct HostTrack { /* what the history itself must remember of a host while it reads */
    uint64_t seq;          /* added by this record */
    char name[24], zone[24];
    uint32_t node_timeout_ms;
    ProcessStatus status;
    NodeId node;
    NodeId primary; /* own belief */
    uint16_t flags; /* own belief */
    SlotsId slots;  /* own belief */
    SlotsId paused; /* as in MARK_PAUSED */
    ClusterState state;
    uint16_t condition;
    Membership membership;
    uint64_t knows[BITSET_WORDS(NODES_MAX)];
    OpenTrack *open;  /* NULL: it has never opened a slot */
    uint32_t accepts; /* id in History.accepted */
} HostTrack;

typedef struct NodeTrack {
    HostId host;
    uint16_t shard;       /* carried; SHARD_NONE */
    uint16_t ordinal;     /* 1: the first node born on its host */
    uint32_t doubted;     /* SUSPECTED less CLEARED, about */
    uint32_t cleared;     /* CLEARED since the last SUSPECTED */
    uint64_t adopted_seq; /* of its NODE_ADOPTED; 0: none */
    HostId former_host;   /* `host` before that record */
} NodeTrack;

typedef struct StepList { /* what an operation will do; a later list replaces it */
    uint64_t seq;
    ARRAY_OF(OperationStep) steps; /* without their words, which belong to the trace */
} StepList;

typedef struct StepNews { /* an operation is at a step, or waits for something else there */
    uint64_t seq;
    SimTime time;
    uint16_t step; /* 1.. */
} StepNews;

typedef struct VersionNews { /* a host, or all (HOST_NONE), follows other rules */
    uint64_t seq;
    HostId host;
    uint8_t version; /* index of its name */
} VersionNews;

typedef struct OperationTrack {
    uint64_t seq, ended_seq; /* 0: not yet */
    SimTime begun, ended;
    char name[16];
    bool done;
    bool has_plan;
    ARRAY_OF(StepList) lists;
    ARRAY_OF(StepNews) news;
} OperationTrack;

typedef struct MigrationPair { /* slots begin to go from one host to another */
    uint64_t seq;
    SimTime time;
    HostId source, target;
    bool is_first;   /* of a migration */
    bool after_rest; /* nothing was open just before */
} MigrationPair;

typedef struct OpenedSlot { /* for the first time since all marks of it were gone */
    uint64_t seq;
    Moment imported, migrated, closed; /* closed at its target; seq 0: not yet */
    uint16_t slot;
    HostId target;
    uint32_t keys; /* at its target, so far */
} OpenedSlot;

typedef enum SlotNewsKind { /* slot_news.c; the host is who does it */
                            NEWS_IMPORTS,
                            NEWS_IMPORTS_NOT,
                            NEWS_MIGRATES,
                            NEWS_MIGRATES_NOT,
                            NEWS_KEYS,
                            NEWS_OWNED,  /* its target holds itself for the owner */
                            NEWS_KNOWN,  /* and all running nodes do; the host is the last one */
                            NEWS_ASK,    /* the first client is sent on with ASK */
                            NEWS_MOVED,  /* and with MOVED */
                            NEWS_LEARNT, /* a client looks for the slot at its target now */
                            NEWS_HEARD   /* a node holds its target for the owner; the first few */
} SlotNewsKind;

typedef struct SlotNews { /* of a slot that moves */
    uint64_t seq;
    SimTime time;
    uint32_t keys; /* KEYS */
    HostId host;
    uint16_t slot;
    uint8_t kind;
} SlotNews;

#define SLOTS_WATCHED 4u
typedef struct WatchedSlot { /* opened lately: who knows its new owner? */
    bool is_used, is_owned, is_known, has_ask, has_moved;
    uint16_t slot;
    HostId target;
    uint32_t heard_count;
    uint64_t heard[BITSET_WORDS_HOSTS];
} WatchedSlot;

typedef struct MigrationPulse { /* a first slot is open, or the last one is closed */
    uint64_t seq;
    SimTime time;
    bool goes_on;
} MigrationPulse;

/* lane_real.c: programs outside the simulator, and how they fare at each node. */
typedef enum RealLuck { REAL_WELL, REAL_WAITS, REAL_REFUSED } RealLuck; /* the worst last */
typedef struct RealAtNode {
    uint64_t program; /* hash of its name */
    HostId host;
    RealLuck luck;
} RealAtNode;
typedef struct RealMark { /* the worst of all has changed, or connections were lost */
    uint64_t seq;
    SimTime time;
    uint32_t lost;
    HostId host;
    RealLuck luck;
} RealMark;
typedef struct RealTrack {
    ARRAY_OF(RealAtNode) pairs;
    ARRAY_OF(RealMark) marks;
    RealLuck luck; /* the worst now */
} RealTrack;

typedef struct History {
    const Trace *trace;
    uint64_t seq; /* records read */
    ARRAY_OF(HostTrack) hosts;
    ARRAY_OF(NodeTrack) nodes;
    FaultList faults;
    TraceState outline;
    Migrations migrations;
    ARRAY_OF(uint64_t) interesting; /* seqs */
    ARRAY_OF(uint64_t) changes;     /* seqs at which a mark was made; a seq may be there twice */
    Marks marks[MARK_KIND_COUNT];
    ARRAY_OF(OperationTrack) operations;
    ARRAY_OF(VersionNews) versions;
    ARRAY_OF(VersionName) version_names; /* the first is that of the header */
    ARRAY_OF(MigrationPair) pairs;
    ARRAY_OF(MigrationPulse) pulses;
    ARRAY_OF(OpenedSlot) opened;
    ARRAY_OF(SlotNews) slot_news;
    WatchedSlot watched[SLOTS_WATCHED];
    uint32_t next_watched, running; /* processes */
    ClientParts parts;
    uint64_t answered_seq;        /* the first request of a client ended; 0: none has */
    uint32_t open_marks;          /* of all running processes, and operations with a plan */
    BitPool *accepted;            /* the slots of nodes, less those whose writes are sent on */
    uint16_t writers[SLOT_COUNT]; /* how many accept writes for it */
    uint32_t contested;           /* slots with two or more */
    bool is_split;                /* two of them are of one cluster */
    uint16_t shards;              /* founded */
    RealTrack real;
    Text scratch;
} History;

void history_init(History *history, const Trace *trace);
void history_deinit(History *history);
/* Reads on, up to record `seq`. */
void history_extend(History *history, uint64_t seq);
void history_take(History *history,
                  const TraceRecord *record); /* reads the next one, already decoded */
/* The index of the first mark at or after `time`, among the first `count`. */
uint32_t marks_from(const Marks *marks, SimTime time, uint32_t count);

/* history_claims.c: who accepts writes for what, and which shard a node carries. */
void history_claim(History *history, HostId host, const TraceRecord *record);
/* The source of an atomic migration pauses its writes to hand over these slots; SLOTS_EMPTY: it resumes. */
void history_pause(History *history, const TraceRecord *record, SlotsId slots);
/* A slot is opened or closed, or has keys or none. */
void history_open(History *history, const TraceRecord *record);
void history_carry(History *history, NodeId node, uint16_t shard, const TraceRecord *record);
/* operation.c: news of redis-cli --cluster. */
void history_operation(History *history, const TraceRecord *record);
void operations_deinit(History *history);
/* The command that a migration belongs to: its operation, or for a bare atomic command the migration itself. Of a
 * series of moves without a command, `seq` is 0. */
OperationTrack history_command(const History *history, const SlotMigration *migration);
void history_atomic(History *history, const TraceRecord *record);  /* atomic.c: ATOMIC_MIGRATION */
void history_version(History *history, const TraceRecord *record); /* versions.c: RULES_SET */
/* procedure.c: OPERATION_STEPS and OPERATION_STEP. */
void track_steps(OperationTrack *track, const TraceRecord *record);
void track_steps_deinit(OperationTrack *track);
/* The operation in steps that is told of at a record; NULL. */
const OperationTrack *history_procedure(const History *history, uint64_t seq);
/* It as it was at a moment up to which the history has read; *procedure is replaced. */
void procedure_at(const Model *model, uint64_t seq, SimTime time, ProcedureModel *procedure);
/* migration.c: slots will go from one host to another; so many marks of open slots came or went. */
void history_pair(History *history, HostId source, HostId target, const TraceRecord *record);
void history_open_marks(History *history, int32_t change, const TraceRecord *record);
/* SLOT_OPENED, SLOT_KEYS, SLOT_CLOSED. */
void history_opened_slot(History *history, const TraceRecord *record);
/* slot_news.c. SLOT_OPENED, SLOT_KEYS, SLOT_CLOSED; PEER_SLOTS; a process; REDIRECTED; CLIENT_MAP. */
void history_slot_news(History *history, const TraceRecord *record);
void history_hears(History *history, const TraceRecord *record);
void history_set_status(History *history, const TraceRecord *record, ProcessStatus status);
void history_sent_on(History *history, const TraceRecord *record);
void history_client_learns(History *history, const TraceRecord *record, const char *changes);
void history_real(History *history, const TraceRecord *record); /* lane_real.c */
void history_real_deinit(History *history);
void history_mark(History *history, MarkKind kind, const TraceRecord *record, NodeId other,
                  uint64_t value);

/* What one process believes, summed up. The sets leave out the process itself. */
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
    bool fresh; /* nothing derived yet */
};

/* What people call island `island` of these: "zone a + zone b", or as a label "zone a+b". */
void islands_name(const TraceState *state, const uint16_t *island_of, uint16_t island,
                  NameStyle style, char out[ISLAND_NAME_SIZE]);

/* The steps of deriving, in this order (model.c). */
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

/* Has the host asked for votes, and do they still count? */
bool model_is_asking(const Model *model, HostId id);
/* What the process of a host believes of a node was `before`, and has been folded. */
void model_touch_belief(Model *model, HostId host, NodeId node, const Belief *before);

/* Virtual time of a moment of the clock of `host`; 0 for moments before the start. */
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
