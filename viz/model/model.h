/* model.h -- the trace at one moment, with what a person wants to know of it.
 *
 * A Model is a pure function of (trace, time): state, islands, factions, contested slots, elections
 * under way, deadlines. It keeps the last state as a cache, so that playing forward folds only what
 * is new; jumping back gives the same as a straight run (tests/viz/test_scrub.c). Reads the trace
 * only, which may grow meanwhile, but not be cut: after trace_truncate make a new Model.
 *
 * "Truth" about a process that does not run is what the largest faction believes of it. */
#ifndef MODEL_MODEL_H
#define MODEL_MODEL_H

#include "sim/analysis/facts/migrations.h"
#include "sim/analysis/facts/service.h"
#include "sim/analysis/facts/sides.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/trace/clusters.h"
#include "sim/trace/state/state.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/trace.h"

#define SHARD_NONE   0xFFFF
#define FACTION_NONE 0xFFFF

/* A shard for people: a letter (index 0 is A) for a set of slots, fixed at its first owner and
 * inherited by whoever is promoted. */
typedef struct Shard {
    NodeId founder;
    HostId owner; /* who holds its slots with the highest epoch, dead or alive; HOST_NONE nobody */
    uint32_t slots; /* how many it covers in truth (owner_shard) */
    uint64_t epoch; /* of the owner */
} Shard;

typedef struct Island { /* hosts that reach each other both ways */
    uint16_t number;    /* 0.. in order of first host */
    uint16_t hosts;     /* running */
    uint16_t voters;    /* primaries with slots that run in here, as this island believes */
    uint16_t size;      /* primaries with slots, wherever they are, as this island believes */
    bool has_majority;  /* the voters are a quorum */
    HostId observer;    /* whose belief that is; HOST_NONE when nobody runs in here */
    SimTime write_stop; /* when the last of its primaries will stop itself; 0: none will, or not
                           known */
} Island;

typedef struct Faction { /* processes with the same normalised slot table */
    uint64_t hash;
    HostId first; /* the first of them, to look its table up */
    uint16_t hosts, voters;
} Faction;

typedef enum DeadlineKind {
    DEADLINE_NONE,
    DEADLINE_PONG,      /* an answer is overdue: P? then (level 2, up to 128 hosts) */
    DEADLINE_ELECTION,  /* will ask for votes */
    DEADLINE_VOTES,     /* the attempt runs out of time */
    DEADLINE_WRITE_STOP /* a primary without majority stops itself: the last P? it needs (level 2)
                         */
} DeadlineKind;

typedef struct VersionName {
    char chars[24]; /* "valkey-9.1" */
} VersionName;
typedef struct VersionModel { /* that some nodes run, or have run */
    VersionName name;
    uint32_t running; /* nodes */
} VersionModel;

typedef struct HostModel {
    uint16_t shard;   /* index, SHARD_NONE; a replica's is that of its primary */
    uint16_t island;  /* index */
    uint16_t faction; /* index; by its own table; FACTION_NONE unless running or frozen */
    uint16_t cluster; /* equal numbers: they are of one cluster; CLUSTER_NONE: never was a node */
    bool
        is_apart; /* of another cluster than the one shown: nodes that know each other and have slots */
    bool is_primary; /* by its own belief; for dead ones what the largest faction believes */
    NodeId primary;  /* whom it follows, by the same; NODE_NONE for primaries */
    SlotsId slots;   /* its own, by the same; SLOTS_EMPTY for replicas */
    uint16_t slot_count;
    uint64_t epoch;      /* own configEpoch (replica: its primary's) */
    uint16_t worst_flag; /* FLAG_FAIL, FLAG_PFAIL or 0: the worst that running others believe */
    uint16_t suspected_by, failed_by; /* how many running others */
    bool accepts;                     /* would accept a write for its slots now */
    DeadlineKind deadline;            /* next meaningful timer */
    SimTime deadline_at, deadline_from;
    bool deadline_at_latest; /* a bound, since the trace does not tell the pings (WRITE_STOP) */
    NodeId deadline_peer;    /* PONG, WRITE_STOP: whose answer it waits for; NODE_NONE */
    bool voted;              /* gave its vote in the epoch of the election now under way */
    NodeId voted_for;
    uint8_t version; /* index */
} HostModel;

typedef struct ElectionModel { /* the one under way, if any (the highest epoch). Others may ask for
                                  votes in the same epoch: a voter has one for all of them */
    bool active;
    HostId candidate;
    uint64_t epoch;
    uint16_t votes;  /* counted by the candidate */
    uint16_t given;  /* granted so far, those still under way included */
    uint16_t needed; /* quorum, as the candidate counts */
    SimTime asked_at;
} ElectionModel;

typedef struct Contest { /* slots that two processes would both accept a write for */
    HostId a, b;         /* a has the higher epoch; of the first contested slot */
    uint64_t epoch_a, epoch_b;
    uint16_t first_slot;
    uint32_t count; /* slots contested by these two */
    uint32_t total; /* by any two */
    SimTime since;  /* without interruption */
} Contest;

/* A slot on its way from one process to another, as the two mark it (protocol.md §9.2). */
typedef struct OpenSlotModel {
    uint16_t slot;
    HostId source, target;             /* HOST_NONE: a node that nobody knows any more */
    bool migrating, importing;         /* the source says so; the target does */
    uint32_t source_keys, target_keys; /* in the slot, where the mark is */
} OpenSlotModel;

/* Slots that an operation moves from one node to another. */
typedef struct OperationPart {
    HostId from, to;
    uint32_t planned, moved;
} OperationPart;

/* Slots that go all at once, with a pause in which the source executes no write: the last such move. */
typedef struct AtomicModel {
    bool is_there;
    HostId source, target;
    SlotsId set;
    AtomicStep gives, takes; /* how far the source is, and the target */
    uint32_t keys, came;     /* at the source before it gave them away; at the target */
    /* When the copy began, the writes began to wait, the target took the slots, the source was done or had
     * failed. SIM_TIME_NEVER: not yet. */
    SimTime copied, paused, taken, released;
    bool is_lost; /* the target took them, and is gone before anybody has heard of it */
} AtomicModel;

/* redis-cli --cluster at work: the last operation that had slots to move. */
typedef struct OperationModel {
    uint64_t seq;         /* its number in the trace; 0: there was none */
    char name[16];        /* "reshard", "rebalance", "move_slot", "fix" */
    SimTime begun, ended; /* ended 0: it is at work */
    SimTime last_moved;   /* when the last slot went; 0: none has */
    bool done;            /* ended, and all was well */
    bool is_broken;       /* ended too soon, and slots are still open that it was about to move */
    uint32_t planned, moved, keys; /* slots; keys that have gone with them */
    uint32_t recent, recent_keys;  /* of them in the last second */
    SimSpan left;                  /* at the pace so far; 0: not known, or nothing is left */
    AtomicModel atomic;
    ARRAY_OF(OperationPart) parts; /* in the order of the plan */
    ARRAY_OF(PlannedRange) plan;   /* in the order of the moves */
    uint64_t planned_slots[BITSET_WORDS(SLOT_COUNT)], moved_slots[BITSET_WORDS(SLOT_COUNT)];
    uint64_t recent_slots[BITSET_WORDS(SLOT_COUNT)];
} OperationModel;

/* An operation that has told its steps, such as a rolling restart: the one at work, else the last. What was
 * done before it by one of its name that was broken off belongs to it, too. */
typedef struct ProcedureStep {
    StepKind kind;
    HostId host, other; /* as in sim/trace/narration/steps.h */
    uint32_t slots;
    uint16_t shard;       /* whose nodes it is about; SHARD_NONE: not known yet */
    SimTime begun, ended; /* SIM_TIME_NEVER: not yet */
    SimSpan guess;        /* how long such a step takes, by those that are done; 0: none is */
} ProcedureStep;
typedef struct ProcedureModel {
    uint64_t seq; /* its number in the trace; 0: there was none */
    uint64_t steps_seq, waits_seq,
        ended_seq;        /* records: the list, the last news, the end; 0: none */
    char name[16];        /* "rolling_restart" */
    SimTime begun, ended; /* ended 0: it is at work */
    bool done;            /* ended, and all was well */
    bool is_first;        /* of the run */
    uint32_t before;      /* so many steps were done before it */
    ARRAY_OF(ProcedureStep) steps;
    uint32_t now;       /* index of the step under way; steps.count: all are done */
    SimSpan left;       /* guessed, for the whole of it; 0: not known, or nothing is left */
    bool is_left_known; /* false: a kind of step is still to come that nobody has seen */
    uint64_t restarted[BITSET_WORDS_HOSTS]; /* by its steps */
} ProcedureModel;

/* Slots leave one node for another: who takes part. Moves that follow each other within
 * MIGRATION_PAUSE are one migration, so that nobody changes places between two slots. */
#define MIGRATION_PAUSE (10 * SIM_SEC)
typedef struct MigrationNode {
    HostId host;
    bool is_target; /* as it was when it came: a node that gives back later keeps its place */
    SimTime since;
    uint32_t round; /* a move the other way, after a rest, begins a new round */
} MigrationNode;
typedef struct MigrationModel {    /* the last one */
    ARRAY_OF(MigrationNode) nodes; /* in the order in which they came; empty: there was none */
    uint16_t slot;                 /* the last one that was opened; SLOT_COUNT: none yet */
    uint32_t keys;                 /* with so many keys it was closed at its target */
    /* When the target was told of it, and the source; when the target closed it. SIM_TIME_NEVER: not
     * yet. */
    SimTime imported, migrated, closed;
    /* Since when the last round goes on, and when the source of its first slot was told. */
    SimTime since, first_migrated;
    HostId source, target; /* of it; HOST_NONE: not known */
    SimTime ended;         /* no slot is open any more; SIM_TIME_NEVER: it goes on */
} MigrationModel;

typedef struct ModelCache ModelCache; /* viz/model/internal.h */

typedef struct Model {
    const Trace *trace;
    SimTime time;
    HostId looked_at; /* model_look_at */
    uint16_t cluster; /* of several: whose slots and contests are told here */
    bool is_belief;   /* from model_seen_create */
    TraceState state;
    ARRAY_OF(Shard) shards;
    ARRAY_OF(Island) islands;           /* empty islands (no running host) included */
    ARRAY_OF(Faction) factions;         /* largest first; those of hosts that are apart come last */
    uint32_t opinions;                  /* so many factions without these */
    ARRAY_OF(HostModel) hosts;          /* by HostId */
    ARRAY_OF(OpenSlotModel) open_slots; /* by slot, source, target: the union of all marks */
    uint16_t owner_shard[SLOT_COUNT];   /* shard of holder_host; SHARD_NONE uncovered */
    HostId holder_host[SLOT_COUNT];  /* whose claim counts (docs/internals/model.md); HOST_NONE */
    HostId owner_host[SLOT_COUNT];   /* would accept a write now; HOST_NONE */
    HostId second_host[SLOT_COUNT];  /* another one that would (contested), HOST_NONE */
    uint32_t covered;                /* slots whose holder runs */
    ARRAY_OF(VersionModel) versions; /* empty: all nodes have run the same all the time */
    ElectionModel election;
    OperationModel operation;
    MigrationModel migration;
    ProcedureModel procedure;
    Contest contest;                 /* count 0: none */
    uint16_t running;                /* processes, frozen ones not counted */
    uint16_t states_ok, states_fail; /* running processes by their cluster_state */
    uint16_t
        states_new; /* instead of states_fail, if all of those are starting or have not joined */
    uint64_t epoch_low, epoch_high; /* currentEpoch of the running ones; 0 0 when none runs */
    uint64_t derived_seq;           /* state.seq the derived parts belong to */
    ModelCache *cache;
} Model;

void model_init(Model *model, const Trace *trace);
void model_deinit(Model *model);
/* Moves to `time` (at most trace_end) and derives everything. */
void model_seek(Model *model, SimTime time);
/* Seeks by record: the state right after `seq` (0: before the first). */
void model_seek_record(Model *model, uint64_t seq);
/* The same at a later time, which is not after that of the next record. */
void model_seek_moment(Model *model, uint64_t seq, SimTime time);
/* The record from which a seek to `seq` would fold: the present one, that of a keyframe, or 0. */
uint64_t model_seek_origin(const Model *model, uint64_t seq);
/* Indexes up to `count` more records, so that a later seek is fast. The moment stays the same. */
void model_prepare(Model *model, uint32_t count);
bool model_is_prepared(const Model *model); /* for the whole trace */
/* The slots are those of the cluster of this host; HOST_NONE: of the first cluster. */
void model_look_at(Model *model, HostId host);
/* Roles, flags and slots as one node believes them to be, or as a client's slot map has them. A host
 * that the observer does not know has CLUSTER_NONE. The result borrows from `truth`, is valid until
 * that moves, and is only for drawing the cluster figure. */
Model *model_seen_create(const Model *truth, HostId observer);
void model_seen_destroy(Model *seen); /* NULL is allowed */
/* What the process of a host thinks of all others, as sets of nodes; a node that it holds for
 * failing is not among the suspected. Empty when no process is there. Whoever wants to know what
 * many think of many asks here: the beliefs themselves fill more memory than a frame has time to
 * read. */
typedef struct Opinion {
    const uint64_t *known, *suspected, *failed; /* good until the model moves */
} Opinion;
Opinion model_opinion(const Model *model, HostId host);
/* By host: of how many slots that the operation has moved it does not know the new owner yet. A node
 * knows what its table says, a client what its map says. */
void model_unheard(const Model *model, uint32_t behind[HOSTS_MAX]);
/* The first slot whose holder does not serve a write, as what happens there. RESULT_SERVED: there is none. */
SlotResult model_find_unserved(const Model *model);

/* The shard that a primary had at an earlier record; SHARD_NONE. */
uint16_t model_shard_at(const Model *model, HostId host, uint64_t seq);
/* The last atomic move of a migration that includes a slot (SLOT_COUNT: any), at the model's moment. */
AtomicModel model_atomic_move(const Model *model, const SlotMigration *migration, uint32_t slot);

/* Do running nodes have different versions now? */
bool model_is_mixed(const Model *model);
/* This replica cannot read the copies of its primary, which are of a later version. */
bool model_refuses_copy(const Model *model, HostId host);
/* Its process has ended by itself, with an error: for example at a file of a later version. */
bool model_ended_badly(const Model *model, HostId host);
/* How much longer the step under way will take, by those that are done; 0: not known, or any moment. */
SimSpan model_step_left(const Model *model);
/* Reachable in the sense of truth between two hosts: both ways, no cut between them. */
bool model_reachable(const Model *model, HostId a, HostId b);
/* "zone a", "room 1": longer names of zones stand for themselves. */
#define ZONE_NAME_SIZE 32
void model_zone_name(const char *zone, char out[ZONE_NAME_SIZE]);
/* An island that consists of whole zones has their names ("zone a + zone b"); one that parts a zone
 * that of its first node ("n1's side"). Without zones they are "Island 1" and so on. */
#define ISLAND_NAME_SIZE 48
void model_island_name(const Model *model, uint16_t island, char out[ISLAND_NAME_SIZE]);
/* When the oldest cut or firewall now in force was made; SIM_TIME_NEVER when there is none. */
SimTime model_cut_since(const Model *model);
/* Does the observer have a mark of this (HOST_NONE: anybody)? Nobody else knows of it. */
static inline bool model_open_slot_seen(const OpenSlotModel *entry, HostId observer)
{
    return observer == HOST_NONE || (entry->migrating && entry->source == observer) ||
           (entry->importing && entry->target == observer);
}
/* The first such entry of a slot. */
bool model_slot_is_open(const Model *model, uint16_t slot, HostId observer, OpenSlotModel *found);
/* The last recorded number of keys that a host has in a migrating slot, even if its mark is gone. */
uint32_t model_slot_keys(const Model *model, uint16_t slot, HostId host);
/* When a node, or a client, learned that the slot of the last migration is the target's now;
 * SIM_TIME_NEVER: it has not, or only the first few were kept. */
SimTime model_heard(const Model *model, HostId host);
/* The next or previous *interesting* record (faults, P?, FAIL, elections, promotions, state
 * changes, steps, questions) after or before `seq`; 0 when none. direction is +1 or -1. */
uint64_t model_interesting(Model *model, uint64_t seq, int direction);
/* The last one at or before the model's moment; 0 when none. */
uint64_t model_last_interesting(const Model *model);
/* The record of the fault that made a node silent, for a SUSPECTED of the past: a process that
 * ended or froze, a cut. 0: nothing was done to the two. */
uint64_t model_fault_behind(const Model *model, const TraceRecord *suspicion);

/* Equal in state and everything derived; when not, *why (may be NULL) names the first difference.
 */
bool model_equal(const Model *a, const Model *b, Text *why);
/* All that is derived, as lines of text; for tests and for looking. */
void model_dump(const Model *model, Text *out);

/* Who took writes for a slot, from the first one on; between two owners there may be nobody. */
typedef struct ServiceSpan {
    SimTime from, to;
    HostId host; /* HOST_NONE: nobody */
} ServiceSpan;
typedef ARRAY_OF(ServiceSpan) ServiceSpans;
/* *spans is replaced. */
void model_service(const Model *model, uint16_t slot, SimTime until, ServiceSpans *spans);

/* --- the timeline --- */

typedef enum LaneMark {
    LANE_BAR,
    LANE_TICK,
    LANE_EXPECTED, /* a moment that a timer already set points to; may lie after now */
    LANE_PLANNED   /* a bar after now: what an operation will do, as far as can be guessed */
} LaneMark;

typedef enum LaneTexture { LANE_PLAIN, LANE_DOTS, LANE_STRIPES } LaneTexture;

typedef struct LaneSpan {
    LaneMark mark;
    SimTime from, to; /* equal but for bars */
    char text[96];
    bool danger;
    bool open;      /* a bar that ends only because now is there */
    uint16_t shard; /* SHARD_NONE: neutral */
    LaneTexture texture;
    uint16_t toward; /* the shard in whose hue the texture is */
} LaneSpan;

typedef enum LaneCurve { /* what a lane counts, beside its spans */
                         CURVE_NONE,
                         CURVE_ARRIVED,   /* slots that a target has got from an operation so far */
                         CURVE_KEYS,      /* keys of the slot that moves: at its target, and all */
                         CURVE_REDIRECTS, /* how often clients were sent on, in each bin */
                         CURVE_REDIRECTS_SLOT, /* the same, for the slot that moves */
                         CURVE_ERRORS,         /* operations of clients that ended badly */
                         /* Whoever has numbers fills these two in: */
                         CURVE_REQUESTS, /* operations of clients */
                         CURVE_SLOWEST   /* how long the slowest 1 of 100 took */
} LaneCurve;

typedef struct Lane {
    char label[24];           /* "" continues the lane above */
    char short_label[24];     /* used where `label` does not fit */
    ARRAY_OF(LaneSpan) spans; /* by time of `from` */
    LaneCurve curve;
    HostId curve_host;         /* the target; HOST_NONE: all */
    uint16_t curve_shard;      /* SHARD_NONE: neutral */
    uint32_t high;             /* what fills the lane's height */
    ARRAY_OF(uint32_t) values; /* of the curve, by bin of the density; none after now */
    uint16_t under_shard;      /* KEYS: of the source */
    ARRAY_OF(uint32_t) under;  /* KEYS: at both; drawn below the values */
} Lane;

typedef struct LaneMoving { /* one slot that moves has lanes of its own */
    bool is_shown;
    bool hides_owner; /* a class is asked for it */
    uint16_t slot;
    HostId source, target;
    SimTime since;
} LaneMoving;

typedef struct LaneOptions {
    SimTime from, to; /* the window */
    SimTime until;    /* told up to here when it lies after the model's time; else 0 */
    uint32_t bins;    /* of density; 0 none */
    int slot;         /* a lane for the owners of this slot; -1 none */
    LaneMoving moving;
    uint32_t max_lanes; /* the least important ones are left out */
} LaneOptions;

typedef struct LanesCache LanesCache;

/* Lanes of the timeline: faults, beliefs on the nodes in trouble, roles, cluster_state (one lane
 * per island while there is a cut); and the density of records in `bins` bins. All zero is empty.
 * Only what lies at or before model->time or options->until, but for LANE_EXPECTED. */
typedef struct Lanes {
    ARRAY_OF(Lane) lanes; /* beyond count: kept for their memory */
    ARRAY_OF(uint32_t) density;
    LanesCache *cache;
} Lanes;
/* Cheap when little has changed since the last call with these lanes. Lanes remember the run: begin
 * with empty ones (lanes_deinit) for another. */
void lanes_build(Lanes *lanes, const Model *model, const LaneOptions *options);
void lanes_deinit(Lanes *lanes);
/* A line a lane, times in seconds; danger is marked by !, bars that end now by >, what is expected
 * by ~; then the density. */
void lanes_dump(const Lanes *lanes, Text *out);

/* False: the conditions of servers are unknown. A model that a test fills in has no trace. */
static inline bool model_has_observations(const Model *model)
{
    return !model->trace || trace_has_observations(model->trace);
}

/* SHARD_NONE for HOST_NONE and for clients. */
static inline uint16_t model_shard_of(const Model *model, uint32_t host)
{
    return host < model->hosts.count ? model->hosts.items[host].shard : SHARD_NONE;
}

/* True during a migration, also between two of its slots. */
static inline bool model_is_migrating(const Model *model)
{
    const MigrationModel *migration = &model->migration;
    return migration->nodes.count > 0 &&
           (migration->ended == SIM_TIME_NEVER || model->time < migration->ended + MIGRATION_PAUSE);
}

#endif
