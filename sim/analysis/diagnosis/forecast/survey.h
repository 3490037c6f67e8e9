/* survey.h -- A Survey applies the rules of the protocol to a DiagnosisInput. It finds which nodes belong to the
 * cluster, which reach each other, which failovers will succeed, and which slots are served. Causes and repairs are
 * derived from it.
 *
 * Arrays are indexed by NodeId unless noted. The links are those that will exist once the nodes have reconnected and
 * exchanged addresses, and "will" always means: without intervention. */
#ifndef DIAGNOSIS_SURVEY_H
#define DIAGNOSIS_SURVEY_H

#include "sim/analysis/diagnosis/input/input.h"
#include "sim/base/bitset.h"

#define SLOT_WORDS BITSET_WORDS(SLOT_COUNT)
#define SPAN_NEVER SIM_TIME_NEVER

typedef ARRAY_OF(NodeId) Nodes;

typedef struct Matrix { /* a square matrix of bits */
    uint64_t *bits;
    uint32_t rows, words;
} Matrix;

/* The bits of Member.bars: the reasons why a replica will not replace its primary. */
enum {
    BAR_NO_FAILOVER = 1,
    BAR_NEVER_SYNCED = 2,
    BAR_STALE = 4,
    BAR_VOTES = 8,
    BAR_UNSEEN = 16 /* a reason that node lists do not show */
};

/* The bits of Member.refuses: the reasons why a primary refuses writes until it is repaired. */
enum { REFUSES_MEMORY = 1, REFUSES_DISK = 2, REFUSES_REPLICAS = 4 };

typedef enum SyncProblem {
    SYNC_WORKS,
    SYNC_PRIMARY_DOWN,
    SYNC_NO_PATH,
    SYNC_OLD_ADDRESS,
    SYNC_PASSWORD,
    SYNC_VERSION,
    SYNC_DISK
} SyncProblem;

typedef struct Member {
    HostId host; /* the host on which the node runs, or last ran */
    bool is_member;
    bool is_replaced; /* its host has another node ID now */
    bool has_process; /* it is running or frozen, so it has a node table */
    bool runs;        /* it is running, or about to */
    bool is_primary; /* this and the next three: from its own table, or else from those of others */
    NodeId primary;
    SlotsId slots;
    uint64_t epoch;
    SlotsId listed;                /* its slots as the majority side knows them */
    uint32_t owned;                /* the number of `listed` slots that no newer claim has taken */
    NodeId first_replica, sibling; /* a linked list of its replicas; see EACH_REPLICA */
    NodeId side;                   /* if it runs: the first node of its side of the network */

    /* The next four fields are for a primary with slots. */
    bool is_lost;      /* the majority side cannot use this primary */
    SimSpan failed_in; /* time until it is marked FAIL, or SPAN_NEVER */
    NodeId successor;  /* the replica that will replace it, or NODE_NONE */
    SimSpan replaced_in;
    /* The next three fields are for a replica whose primary is lost or will be marked FAIL. */
    uint8_t bars;
    uint32_t votes;  /* votes that it can get */
    bool must_retry; /* its election has failed, and it must wait to retry */
    /* The remaining fields are for a primary with slots, or a successor. */
    bool will_serve; /* it will keep its slots, in cluster_state:ok */
    SimSpan serves_in;
    uint8_t refuses, will_refuse;
    uint32_t good_replicas; /* number of working replicas that it will have */
    /* A slot that it imports, and so still lists at a former owner; or SLOT_COUNT. */
    uint32_t blocked_slot;
    bool misroutes_slot; /* its redirects for blocked_slot do not lead to the owner */
} Member;

typedef struct SlotService {
    uint64_t readable[SLOT_WORDS], writable[SLOT_WORDS]; /* slots usable by every client */
    uint64_t by_any[SLOT_WORDS];                         /* slots readable by at least one client */
} SlotService;

typedef struct Survey {
    const DiagnosisInput *input;
    uint32_t node_count;
    Member *nodes;
    Nodes members;
    Nodes outsiders;   /* running nodes of the chosen hosts that have not met the members */
    Nodes voters;      /* the members that own slots */
    NodeId witness;    /* a well connected node of the majority side; NODE_NONE if none runs */
    NodeId *owner;     /* by slot: the newest claimant that the majority side knows, or NODE_NONE */
    NodeId *newest;    /* by slot: the newest claimant on any side */
    uint32_t assigned; /* slots with an owner */
    uint32_t quorum;

    HostId *listener[PORT_COUNT]; /* by AddrId: the host that listens there */
    Matrix cut;                   /* by HostId: packets are dropped in at least one direction */
    /* By HostId: a firewall refuses new connections from row to column. */
    Matrix closed[PORT_COUNT];
    Matrix dropped[PORT_COUNT]; /* like `closed`, but established connections are dropped too */
    /* Hosts whose client port is blocked for everyone. */
    uint64_t closed_to_all[BITSET_WORDS_HOSTS];
    Matrix links; /* the row's outbound bus link to the column works */
    Matrix hears; /* a link works in either direction */
    Matrix marks; /* the column has marked the row FAIL, or will */

    SlotService present, future;
    bool majority_serves; /* a client on the majority side will be served on every slot */
    SimSpan served_in;    /* time until `future` is reached */
} Survey;

/* Computes the survey, which borrows its input. `hosts` is as for diagnose_sim. */
void survey_init(Survey *survey, const DiagnosisInput *input, const uint64_t *hosts);
void survey_deinit(Survey *survey);

/* The steps of survey_init, in order. */
void survey_find_paths(Survey *survey);
void survey_find_members(Survey *survey, const uint64_t *hosts);
void survey_find_links(Survey *survey);
void survey_find_witness(Survey *survey);
void survey_find_owners(Survey *survey);
void survey_predict_failovers(Survey *survey);
void survey_predict_service(Survey *survey);

/* --- paths.c and links.c --- */

/* Returns the host that a connection from `from` to this address reaches, or HOST_NONE. */
HostId survey_route(const Survey *survey, HostId from, AddrId addr, ServerPort port);
bool survey_finds_announced(const Survey *survey, HostId from, HostId to, ServerPort port);
/* Returns whether no cut or firewall prevents a new connection. */
bool survey_can_connect(const Survey *survey, HostId from, HostId to, ServerPort port);
/* Returns whether no cut or firewall breaks an established connection. */
bool survey_stays_connected(const Survey *survey, HostId from, HostId to, ServerPort port);
/* Returns the node that will answer a handshake, or NODE_NONE. */
NodeId survey_handshake_partner(const Survey *survey, NodeId node, const HandshakeState *handshake);
bool survey_is_on_main_side(const Survey *survey, NodeId node);

/* --- failover.c --- */

/* These return whether the observer will keep the node flagged PFAIL or FAIL, and in how long (SPAN_NEVER if never). */
bool survey_will_suspect(const Survey *survey, NodeId observer, NodeId node);
SimSpan survey_suspects_in(const Survey *survey, NodeId observer, NodeId node);
/* Returns the time until a quorum of primaries suspects the node, or SPAN_NEVER. */
SimSpan survey_quorum_suspects_in(const Survey *survey, NodeId node);
/* Returns whether the node serves, or will, but so many voters lack a link to it that a late ping of its own will end
 * that. */
bool survey_is_at_risk(const Survey *survey, NodeId node);
/* Returns whether the replica's data will be too old for a promotion `later` from now (§6.2). */
bool survey_is_stale(const Survey *survey, NodeId replica, SimSpan later);
/* Returns the time until the observer clears the FAIL flag of a primary that has returned (§5.5). */
SimSpan survey_clears_in(const Survey *survey, NodeId observer, NodeId node);

/* --- side_effects.c --- */

/* Returns whether the node will be promoted and will then claim each unowned slot in which it has keys. */
bool survey_may_adopt(const Survey *survey, NodeId node);
/* Adds the unowned slots that the node will claim on its promotion. Only a simulator knows the keys that this needs. */
void survey_add_adopted(const Survey *survey, NodeId node, uint64_t *slots);
/* Returns a primary that will exit because of its full disk, and whose failover will end the outage; or NODE_NONE. */
NodeId survey_find_ending_exit(const Survey *survey, SimSpan *served_in);

/* --- states.c, writes.c and serving.c --- */

/* Finds why `node` refuses writes, or will. It is the primary of the shard of `old`, or will be. */
void survey_find_refusals(Survey *survey, NodeId node, NodeId old);
void survey_serve_clients(Survey *survey);
SyncProblem survey_sync_problem(const Survey *survey, NodeId replica, NodeId primary);
/* Returns the node that will own `slots`, which are listed for `node` now: that node itself, or its successor. */
NodeId survey_future_owner(const Survey *survey, NodeId node, SlotsId slots);
/* Returns whether `former` is an absent primary that has lost its slots, and `node` has a higher epoch. */
bool survey_may_have_replaced(const Survey *survey, NodeId node, NodeId former);
/* Returns whether `node` will learn that `future_owner` has taken over slots: its own (is_own_claim), or a third
 * node's. */
bool survey_learns_of(const Survey *survey, NodeId node, NodeId future_owner, bool is_own_claim);
/* Returns the time until a primary has waited out the delays after a start or a partition (§5.7). */
SimSpan survey_rejoins_in(const Survey *survey, NodeId node);
bool survey_accepts_writes(const Survey *survey, NodeId node); /* now */
/* Returns whether the client reaches the node. HOST_NONE stands for a client next to Survey.witness. */
bool survey_client_reaches(const Survey *survey, HostId client, NodeId node);
const OpenSlotState *survey_open_slot(const Survey *survey, NodeId node, uint16_t slot,
                                      bool importing);
/* Returns whether some requests fail for a slot that `source` is migrating. */
bool survey_is_slot_split(const Survey *survey, NodeId source, const OpenSlotState *open);

/* --- small questions --- */

Matrix matrix_create(uint32_t size);
void matrix_deinit(Matrix *matrix);

static inline uint64_t *matrix_row(const Matrix *matrix, uint32_t row)
{
    return matrix->bits + (size_t)row * matrix->words;
}

static inline bool matrix_has(const Matrix *matrix, uint32_t row, uint32_t column)
{
    return bitset_has(matrix_row(matrix, row), column);
}

static inline const HostState *survey_state(const Survey *survey, NodeId node)
{
    return input_host(survey->input, survey->nodes[node].host);
}

static inline const HostDetails *survey_details(const Survey *survey, NodeId node)
{
    return &survey->input->details[survey->nodes[node].host];
}

/* Returns the observer's table entry for the node, which is blank if the observer has no process. */
static inline const Belief *survey_belief(const Survey *survey, NodeId observer, NodeId node)
{
    return state_belief(&survey->input->state, survey->nodes[observer].host, node);
}

/* Returns the slots of a primary, or those that a replica would take over from its primary. */
static inline SlotsId survey_future_slots(const Survey *survey, NodeId node)
{
    const Member *member = &survey->nodes[node];
    return member->primary == NODE_NONE ? member->slots : survey->nodes[member->primary].listed;
}

/* The open slots of a primary, or those that a replica would inherit. */
static inline const OpenSlotStates *survey_marks(const Survey *survey, NodeId node)
{
    if (survey->nodes[node].is_primary) return &survey_state(survey, node)->open_slots;
    return &survey->input->copied_marks[survey->nodes[node].host];
}

static inline SimSpan survey_timeout(const Survey *survey, NodeId node)
{
    return survey_details(survey, node)->config.node_timeout_ms * SIM_MS;
}

/* Returns whether a command or script keeps the node from answering for long enough that clients notice. */
static inline bool survey_is_busy(const Survey *survey, NodeId node)
{
    const HostDetails *details = survey_details(survey, node);
    return survey_state(survey, node)->observed.condition & CONDITION_BLOCKED ||
           details->server.is_in_script || details->busy_for >= SIM_SEC / 2;
}

static inline void slots_add(uint64_t *to, const uint64_t *slots)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) to[i] |= slots[i];
}

static inline SimSpan span_max(SimSpan a, SimSpan b)
{
    return a > b ? a : b;
}

static inline SimSpan span_min(SimSpan a, SimSpan b)
{
    return a < b ? a : b;
}

/* Usage: for (EACH_NODE(node, &survey->members)) */
#define EACH_NODE(node, list)                                                                      \
    NodeId node##_at = 0, node = 0;                                                                \
    node##_at < (list)->count && (node = (list)->items[node##_at], true);                          \
    node##_at++
#define EACH_SLOT(slot, slots)                                                                     \
    uint16_t slot = (uint16_t)bitset_next(slots, SLOT_COUNT, 0);                                   \
    slot < SLOT_COUNT;                                                                             \
    slot = (uint16_t)bitset_next(slots, SLOT_COUNT, slot + 1u)
#define EACH_REPLICA(replica, survey, primary)                                                     \
    NodeId replica = (survey)->nodes[primary].first_replica;                                       \
    replica != NODE_NONE;                                                                          \
    replica = (survey)->nodes[replica].sibling

#endif
