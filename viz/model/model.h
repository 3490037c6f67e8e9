/* model.h -- A Model is the state of the cluster at one moment of a trace, with what the view derives from it: islands,
 * factions, contested slots, elections and deadlines.
 *
 * A Model is a pure function of (trace, time). It keeps the last state, so playing forward applies only the new
 * records; seeking backwards gives the same result (tests/viz/test_scrub.c). The trace may grow meanwhile, but after
 * trace_truncate a new Model is needed.
 *
 * For a process that does not run, the "truth" is what the largest faction believes about it.
 *
 * An island is a side of a partition: nodes that reach each other in both directions, directly or through other
 * nodes. Clients forward nothing, so they join no islands. A slot's holder is the node whose claim has the highest
 * epoch, even if it is down, unless it is flagged FAIL and refuses the slot while another node accepts it. */
#ifndef MODEL_MODEL_H
#define MODEL_MODEL_H

#include "sim/analysis/facts/migrations.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/analysis/facts/sides.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/trace/clusters.h"
#include "sim/trace/state/state.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/trace.h"

#define SHARD_NONE   0xFFFF
#define FACTION_NONE 0xFFFF

/* A shard as the view shows it: a letter (index 0 is A) that the first owner of some slots gets, and that a promoted
 * replica inherits. */
typedef struct Shard {
    NodeId founder;
    /* The host, running or not, that claims the shard's slots with the highest epoch; HOST_NONE if there is none. */
    HostId owner;
    uint32_t slots; /* number of slots that the shard holds */
    uint64_t epoch; /* the configEpoch of `owner` */
} Shard;

typedef struct Island { /* hosts that reach each other in both directions */
    uint16_t number;    /* the island's index; islands are ordered by their lowest HostId */
    uint16_t hosts;     /* number of running hosts */
    uint16_t voters; /* primaries with slots on this side of the partition, as one node sees it */
    uint16_t size; /* primaries with slots in the whole cluster, as the host `observer` believes */
    bool has_majority; /* a majority of the primaries with slots runs on this side */
    /* The host whose node table is used to count this island's primaries; HOST_NONE if no process runs there. */
    HostId observer;
    /* When the last primary on this side of a partition will stop accepting writes; 0 if none will, or if unknown. */
    SimTime write_stop;
} Island;

typedef struct Faction { /* processes that agree on all slot owners and their config epochs */
    uint64_t hash;
    HostId first; /* the first of the agreeing hosts; its slot table stands for all */
    uint16_t hosts, voters;
} Faction;

typedef enum DeadlineKind {
    DEADLINE_NONE,
    /* A ping times out, and the peer becomes PFAIL. Known only at trace level 2, with up to 128 hosts. */
    DEADLINE_PONG,
    DEADLINE_ELECTION, /* a replica will request votes */
    DEADLINE_VOTES,    /* an election expires */
    /* A primary in a minority stops accepting writes, once it suspects enough peers (trace level 2). */
    DEADLINE_WRITE_STOP
} DeadlineKind;

typedef struct VersionName {
    char chars[32]; /* "valkey-9.1", or "valkey-9.1.0" if that is not the latest patch */
} VersionName;

/* Returns the name of the release in a set of rules as traces write it. */
VersionName version_name_of(Slice rules);
typedef struct VersionModel { /* a server version that some nodes run or have run */
    VersionName name;
    uint32_t running; /* number of nodes that run it now */
} VersionModel;

typedef struct HostModel {
    uint16_t shard;  /* index, or SHARD_NONE; a replica has its primary's shard */
    uint16_t island; /* its side of a partition, as an index into Model.islands */
    /* The group of nodes whose slot table it shares (index into Model.factions); FACTION_NONE unless running or
     * frozen. */
    uint16_t faction;
    /* Hosts of one cluster have the same number; CLUSTER_NONE if the host has never run a node. */
    uint16_t cluster;
    /* The host belongs to a cluster other than the one shown. A cluster is a group of nodes that know each other and
     * have slots. */
    bool is_apart;
    /* Role and slots are as the node believes or, if it is dead, as the largest group of agreeing nodes does. */
    bool is_primary;
    NodeId primary; /* NODE_NONE for primaries */
    SlotsId slots;  /* SLOTS_EMPTY for replicas */
    uint16_t slot_count;
    uint64_t epoch; /* the node's configEpoch; for a replica, that of its primary */
    /* The worst flag that other running nodes have set for this node: FLAG_FAIL, FLAG_PFAIL or 0. */
    uint16_t worst_flag;
    /* How many other running nodes flag this node PFAIL, and how many FAIL. */
    uint16_t suspected_by, failed_by;
    bool accepts;          /* the node would accept a write for its slots now */
    DeadlineKind deadline; /* the pending timer that the view counts down for this host */
    SimTime deadline_at, deadline_from;
    /* The time at which this primary will stop accepting writes is only an upper bound, as the trace has no pings. */
    bool deadline_at_latest;
    /* For DEADLINE_PONG and DEADLINE_WRITE_STOP: the peer whose reply is awaited; otherwise NODE_NONE. */
    NodeId deadline_peer;
    bool voted; /* it has voted in the epoch of the current election */
    NodeId voted_for;
    uint8_t version; /* index into Model.versions */
} HostModel;

/* The election in progress with the highest epoch. Other replicas may request votes in the same epoch, and a voter has
 * one vote for all of them. */
typedef struct ElectionModel {
    bool active;
    HostId candidate;
    uint64_t epoch;
    uint16_t votes;  /* votes that the candidate has received */
    uint16_t given;  /* votes granted so far, including those in flight */
    uint16_t needed; /* votes needed to win, according to the candidate */
    SimTime asked_at;
} ElectionModel;

typedef struct Contest { /* slots that two processes would both accept a write for */
    HostId a, b;         /* both accept writes for first_slot; a has the higher epoch */
    uint64_t epoch_a, epoch_b;
    uint16_t first_slot;
    uint32_t count; /* number of slots for which both a and b accept writes */
    uint32_t total; /* number of slots for which any two hosts accept writes */
    SimTime since;  /* since when some slot has had two such hosts, without interruption */
} Contest;

/* An "open" slot: one that is MIGRATING on its source, IMPORTING on its target, or both (protocol.md §9.2). */
typedef struct OpenSlotModel {
    uint16_t slot;
    HostId source, target;             /* HOST_NONE if the node is no longer known */
    bool migrating, importing;         /* set to MIGRATING on the source; IMPORTING on the target */
    uint32_t source_keys, target_keys; /* the slot's keys on each side; 0 if it is not open there */
} OpenSlotModel;

/* Slots that an operation moves from one node to another. */
typedef struct OperationPart {
    HostId from, to;
    uint32_t planned, moved;
} OperationPart;

/* The last atomic slot migration, in which slots change owner all at once while the source pauses writes. */
typedef struct AtomicModel {
    bool is_there;
    HostId source, target;
    SlotsId set;
    AtomicStep gives, takes; /* the progress of the source, and of the target */
    uint32_t keys, came;     /* keys at the source before the handover; keys at the target */
    /* When the copy began, when writes were paused, when the target took over the slots, and when the source finished
     * or failed. SIM_TIME_NEVER means "not yet". */
    SimTime copied, paused, taken, released;
    bool is_lost; /* the target took over the slots, but died before any other node learned of it */
} AtomicModel;

/* The last operation that had slots to move, such as redis-cli --cluster reshard. */
typedef struct OperationModel {
    uint64_t seq;                  /* the record that began it; 0 if there was no operation */
    char name[16];                 /* such as "reshard", "rebalance", "move_slot" or "fix" */
    SimTime begun, ended;          /* `ended` is 0 while the operation runs */
    SimTime last_moved;            /* when the last slot was moved; 0 if none was */
    bool done;                     /* the operation has ended successfully */
    bool is_broken;                /* it was interrupted and left slots MIGRATING or IMPORTING */
    uint32_t planned, moved, keys; /* slots to move, slots moved so far, and keys moved so far */
    uint32_t recent, recent_keys;  /* slots and keys moved in the last second */
    SimSpan left; /* estimated time until all slots have moved; 0 if unknown or finished */
    AtomicModel atomic;
    ARRAY_OF(OperationPart) parts; /* slot counts for each source and target, in planned order */
    ARRAY_OF(PlannedRange) plan;   /* the slot ranges to migrate, in order */
    uint64_t planned_slots[BITSET_WORDS(SLOT_COUNT)], moved_slots[BITSET_WORDS(SLOT_COUNT)];
    uint64_t recent_slots[BITSET_WORDS(SLOT_COUNT)];
} OperationModel;

/* A step of a "procedure": an operation that records its steps, such as a rolling restart. ProcedureModel holds the
 * running procedure, or else the last one, and includes the steps done by interrupted procedures of the same name. */
typedef struct ProcedureStep {
    StepKind kind;
    HostId host, other; /* the node that the step acts on, and its primary or the slots' target */
    uint32_t slots;
    uint16_t shard;       /* the shard that this step of the operation acts on, or SHARD_NONE */
    SimTime begun, ended; /* SIM_TIME_NEVER means "not yet" */
} ProcedureStep;
typedef struct ProcedureModel {
    uint64_t seq; /* the record that began the multi-step operation; 0 if there was none */
    /* The records that listed the operation's steps, reported its latest progress, and ended it; 0 if there is none. */
    uint64_t steps_seq, waits_seq, ended_seq;
    char name[16];        /* the operation's name, such as "rolling_restart" */
    SimTime begun, ended; /* `ended` is 0 while the operation runs */
    bool done;            /* the operation has ended successfully */
    bool is_first;        /* it is the run's first multi-step operation */
    uint32_t before;      /* steps already done by interrupted operations of the same name */
    ARRAY_OF(ProcedureStep) steps;
    uint32_t now; /* index of the operation's current step; steps.count when all are done */
    uint64_t restarted[BITSET_WORDS_HOSTS]; /* hosts that the operation has restarted */
} ProcedureModel;

/* Slot moves less than this far apart count as one migration, so that the nodes keep their places in the figure between
 * two slots. */
#define MIGRATION_PAUSE (10 * SIM_SEC)
typedef struct MigrationNode {
    HostId host;
    /* The node first received slots, not gave them, since slots last changed direction (see `round`). */
    bool is_target;
    SimTime since;
    /* The migration's round. A new one begins when, after all slots were closed, slots move the opposite way. */
    uint32_t round;
} MigrationNode;
typedef struct MigrationModel { /* the most recent migration */
    /* The sources and targets, in the order in which they joined the migration; empty if there was no migration. */
    ARRAY_OF(MigrationNode) nodes;
    uint16_t slot; /* the slot that began to migrate last; SLOT_COUNT if there is none yet */
    HostId source, target; /* of the latest slot migration; HOST_NONE if unknown */
    /* When the last slot stopped migrating; SIM_TIME_NEVER while the migration continues. */
    SimTime ended;
} MigrationModel;

typedef struct ModelCache ModelCache;

typedef struct Model {
    const Trace *trace;
    SimTime time;
    HostId looked_at; /* if there are several clusters, this host's is shown */
    uint16_t cluster; /* if there are several clusters, the one whose slots are shown */
    bool is_belief;   /* the model holds one observer's knowledge, not the true state */
    TraceState state;
    ARRAY_OF(Shard) shards;
    ARRAY_OF(Island) islands; /* the sides of a partition, even those with no running host */
    /* The groups of nodes that have the same slot table: largest first, but those of clusters not shown come last. */
    ARRAY_OF(Faction) factions;
    uint32_t opinions;                  /* number of different slot tables in the cluster shown */
    ARRAY_OF(HostModel) hosts;          /* by HostId */
    ARRAY_OF(OpenSlotModel) open_slots; /* MIGRATING or IMPORTING on any node; sorted by slot */
    uint16_t owner_shard[SLOT_COUNT];   /* the shard of each slot's owner, or SHARD_NONE */
    /* Each slot's owner, running or not: the host whose claim counts, or HOST_NONE. */
    HostId holder_host[SLOT_COUNT];
    HostId owner_host[SLOT_COUNT]; /* the host that would accept a write now, or HOST_NONE */
    /* A second host that would accept a write (the slot is contested), or HOST_NONE. */
    HostId second_host[SLOT_COUNT];
    uint32_t covered;                /* number of slots whose owner is running */
    ARRAY_OF(VersionModel) versions; /* empty if all nodes have always run one version */
    ElectionModel election;
    OperationModel operation;
    MigrationModel migration;
    ProcedureModel procedure;
    Contest contest;                 /* slots that two nodes accept writes for; count 0 if none */
    uint16_t running;                /* number of running processes, without frozen ones */
    uint16_t states_ok, states_fail; /* running processes by their cluster_state */
    /* Nodes in cluster_state:fail only because they are starting or have not joined yet. They are counted here only
     * while all other nodes are ok, and otherwise in states_fail. */
    uint16_t states_new;
    /* The range of currentEpoch among the running nodes; both 0 if none runs. */
    uint64_t epoch_low, epoch_high;
    uint64_t derived_seq; /* the state.seq for which the other fields were derived */
    ModelCache *cache;
} Model;

void model_init(Model *model, const Trace *trace);
void model_deinit(Model *model);
/* Moves the model to the virtual time `time` (at most the end of the trace), and recomputes its derived fields. */
void model_seek(Model *model, SimTime time);
/* Moves the model to the state right after record `seq` (0: before the first record). */
void model_seek_record(Model *model, uint64_t seq);
/* Moves the model to the state right after record `seq`, at a `time` that must not be after the next record. */
void model_seek_moment(Model *model, uint64_t seq, SimTime time);
/* Returns the record from which a seek to `seq` would start: the current one, that of a keyframe, or 0. */
uint64_t model_seek_origin(const Model *model, uint64_t seq);
/* Indexes up to `count` more records of the trace, so that a later seek is fast. The model's time does not change. */
void model_prepare(Model *model, uint32_t count);
bool model_is_prepared(const Model *model); /* true once the whole trace is indexed */
/* Selects the cluster whose slots the model shows: that of `host`, or the first cluster for HOST_NONE. */
void model_look_at(Model *model, HostId host);
/* Creates a model with the roles, flags and slots that one node believes, or that a client's slot map holds. A host
 * that the observer does not know has CLUSTER_NONE. The result borrows from `truth`, is valid until `truth` seeks, and
 * is only for drawing the cluster figure. */
Model *model_seen_create(const Model *truth, HostId observer);
void model_seen_destroy(Model *seen); /* NULL is allowed */
/* The nodes that one process knows, flags PFAIL and flags FAIL, as bit sets. A node flagged FAIL is not in `suspected`.
 * The sets are empty if the host has no process. Use this to examine many hosts: the matrix of beliefs is too large to
 * read in one frame. */
typedef struct Opinion {
    const uint64_t *known, *suspected, *failed; /* bit sets of nodes; valid until the model seeks */
} Opinion;
Opinion model_opinion(const Model *model, HostId host);

/* Writes the shard that each host had as a primary at the earlier record `seq`, or SHARD_NONE. `shards` holds the
 * result for the record `from`, unless that is 0. */
void model_shards_at(const Model *model, uint64_t from, uint64_t seq, uint16_t shards[HOSTS_MAX]);
/* Returns the current state of the last atomic transfer in `migration` that includes `slot` (SLOT_COUNT: any slot). */
AtomicModel model_atomic_move(const Model *model, const SlotMigration *migration, uint32_t slot);

/* Do running nodes have different versions now? */
bool model_is_mixed(const Model *model);
/* Returns true if two hosts can really reach each other in both directions, whatever the nodes believe. */
bool model_reachable(const Model *model, HostId a, HostId b);
/* model_zone_name turns a one-character name into "zone a", and leaves longer names such as "room 1" unchanged. */
#define ZONE_NAME_SIZE 32
void model_zone_name(const char *zone, char out[ZONE_NAME_SIZE]);
/* model_island_name names one side of a partition after its zones ("zone a + zone b"), or after its first node ("n1's
 * side") if it splits a zone or there are no zones. */
#define ISLAND_NAME_SIZE 48
void model_island_name(const Model *model, uint16_t island, char out[ISLAND_NAME_SIZE]);
/* Returns when the oldest network cut or firewall rule still in force began; SIM_TIME_NEVER if there is none. */
SimTime model_cut_since(const Model *model);
/* Returns true if `observer` itself has this slot as MIGRATING or IMPORTING, which no other node can know. HOST_NONE
 * stands for the true state, and sees every such slot. */
static inline bool model_open_slot_seen(const OpenSlotModel *entry, HostId observer)
{
    return observer == HOST_NONE || (entry->migrating && entry->source == observer) ||
           (entry->importing && entry->target == observer);
}
/* Returns true, and sets *found, if `slot` is MIGRATING or IMPORTING on `observer` (HOST_NONE: on any node). */
bool model_slot_is_open(const Model *model, uint16_t slot, HostId observer, OpenSlotModel *found);
/* Returns the next (direction +1) or previous (-1) notable record from `seq`, or 0: a fault, PFAIL, FAIL, an election,
 * a change of role or cluster_state, or a step or question of the script. */
uint64_t model_interesting(Model *model, uint64_t seq, int direction);
/* Returns the record of the fault behind a past SUSPECTED record, such as a crash, a freeze or a partition; 0 if no
 * fault affected the two nodes. */
uint64_t model_fault_behind(const Model *model, const TraceRecord *suspicion);

/* Compares the state and all derived fields. If they differ, *why (may be NULL) names the first difference. */
bool model_equal(const Model *a, const Model *b, Text *why);
/* Writes all derived fields as lines of text, for tests and debugging. */
void model_dump(const Model *model, Text *out);

/* A period in which one host, or none, accepted writes for a slot. */
typedef struct ServiceSpan {
    SimTime from, to;
    HostId host; /* HOST_NONE if no host accepted writes */
} ServiceSpan;
typedef ARRAY_OF(ServiceSpan) ServiceSpans;
/* Replaces *spans with the hosts that accepted writes for a slot, from its first owner up to `until`. */
void model_service(const Model *model, uint16_t slot, SimTime until, ServiceSpans *spans);

/* Whether the trace records the conditions of servers, such as pauses. Also true for a test's model without a trace. */
static inline bool model_has_observations(const Model *model)
{
    return !model->trace || trace_has_observations(model->trace);
}

/* Returns the shard of a host; SHARD_NONE for HOST_NONE and for clients. */
static inline uint16_t model_shard_of(const Model *model, uint32_t host)
{
    return host < model->hosts.count ? model->hosts.items[host].shard : SHARD_NONE;
}

/* Returns when `host` sent the ping that `node` has not answered for unusually long. Returns SIM_TIME_NEVER if there is
 * none, if the node is already suspected, or below trace level 2. */
SimTime model_overdue_ping(const Model *model, HostId host, NodeId node);

#endif
