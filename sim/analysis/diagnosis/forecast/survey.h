/* survey.h -- A Survey applies the rules of the protocol to a DiagnosisInput. It finds which nodes belong to the
 * cluster, which reach each other, which failovers will succeed, and which slots are served. Causes and repairs are
 * derived from it.
 *
 * Arrays are indexed by NodeId unless noted. The links are those that will exist once the nodes have reconnected and
 * exchanged addresses, and "will" always means: without intervention. */
#ifndef DIAGNOSIS_SURVEY_H
#define DIAGNOSIS_SURVEY_H

#include "sim/analysis/diagnosis/forecast/future.h"
#include "sim/analysis/diagnosis/input/input.h"
#include "sim/base/bitset_compare.h"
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
    BAR_UNSEEN = 16 /* the failover is overdue, for a reason that node lists do not show */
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
    bool is_replaced; /* the node's host now runs under another node ID */
    bool has_process; /* the node is running or frozen, so it has a node table */
    bool runs;        /* the node is running, or about to start */
    /* The node's role, primary, slots and epoch: from its own table, or if it has no process, from those of its
     * peers. */
    bool is_primary;
    NodeId primary;
    SlotsId slots;
    uint64_t epoch;
    SlotsId listed; /* the node's slots as the majority side of the network knows them */
    uint32_t owned; /* how many slots the node owns, without those that a newer claim has taken */
    NodeId first_replica, sibling; /* a linked list of the node's replicas; see EACH_REPLICA */
    NodeId side; /* for a running node, the number of its side of a partition; else NODE_NONE */

    /* The fields from is_lost to replaced_in apply only to a primary with slots. */
    bool is_lost;      /* this primary is down, cut off from the majority, or stays marked FAIL */
    SimSpan failed_in; /* the time until this primary is marked FAIL, or SPAN_NEVER */
    NodeId successor;  /* the replica that will replace this primary, or NODE_NONE */
    SimSpan replaced_in;
    /* BAR_* bits: why this replica cannot replace its primary, if that is unusable or will be marked FAIL. */
    uint8_t bars;
    uint32_t votes;  /* how many votes this replica can get in an election */
    bool must_retry; /* this replica's election has failed, and it must wait to retry */
    /* The fields from here to the end apply only to a primary with slots, or a replica that will be promoted. */
    bool will_serve; /* the node will own its slots and be in cluster_state:ok */
    SimSpan serves_in;
    uint8_t refuses, will_refuse;
    uint32_t good_replicas; /* how many working replicas the node will have */
    /* A slot whose new owner this node ignores because it is importing the slot (§9.8); else SLOT_COUNT. */
    uint32_t blocked_slot;
    bool misroutes_slot; /* the node redirects requests for `blocked_slot` to a wrong owner */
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
    Nodes outsiders; /* running nodes that were to be diagnosed, but have not met the cluster */
    Nodes voters;    /* the cluster's primaries that own slots */
    NodeId witness;  /* a well connected node on the majority side; NODE_NONE if none runs */
    NodeId *owner;   /* by slot: its owner as the majority side knows it, or NODE_NONE */
    NodeId *newest;  /* by slot: the node that claims it with the highest epoch, on any side */
    uint64_t unowned[SLOT_WORDS]; /* the slots whose `owner` is NODE_NONE */
    uint32_t assigned;            /* the number of slots that have an owner */
    uint32_t quorum;

    HostId *listener[PORT_COUNT]; /* by kind of port and AddrId: the host that listens there */
    Matrix cut; /* by pair of HostIds: packets are dropped in at least one direction */
    /* By kind of port and pair of HostIds: a firewall refuses new connections from the row's host to the column's. */
    Matrix closed[PORT_COUNT];
    Matrix dropped[PORT_COUNT]; /* by pair of HostIds: a firewall drops even open connections */
    /* Hosts whose client port is blocked for everyone. */
    uint64_t closed_to_all[BITSET_WORDS_HOSTS];
    Matrix links; /* by pair of NodeIds: the row's outbound bus link to the column works */
    Matrix hears; /* by pair of NodeIds: a bus link between them works in either direction */
    Matrix marks; /* by pair of NodeIds: the column's node marks the row's node FAIL, or will */

    SlotService present, future;
    bool majority_serves; /* a client on the majority side will be served on every slot */
    SimSpan served_in;    /* the time until the predicted recovery is complete for clients */
} Survey;

/* Analyses `input`, which it borrows. `hosts` selects one of several clusters (NULL: the one with the most slots). */
void survey_init(Survey *survey, const DiagnosisInput *input, const uint64_t *hosts);
void survey_deinit(Survey *survey);

/* The stages of the analysis, which survey_init calls in this order. */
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
/* Returns the node that will answer the MEET handshake that `node` has begun, or NODE_NONE if none will. */
NodeId survey_handshake_partner(const Survey *survey, NodeId node, const HandshakeState *handshake);
bool survey_is_on_main_side(const Survey *survey, NodeId node);

/* --- failover.c --- */

/* These return whether the observer will flag the node PFAIL or FAIL for good, and how soon (else SPAN_NEVER). */
bool survey_will_suspect(const Survey *survey, NodeId observer, NodeId node);
SimSpan survey_suspects_in(const Survey *survey, NodeId observer, NodeId node);
/* Returns whether the node serves, or will, but so many voters lack a link to it that its late ping will end that. */
bool survey_is_at_risk(const Survey *survey, NodeId node);
/* Returns whether the replica's data will be too old for a promotion once the time `later` has passed (§6.2). */
bool survey_is_stale(const Survey *survey, NodeId replica, SimSpan later);
/* Returns the time until the observer clears the FAIL flag of a primary that has returned (§5.5). */
SimSpan survey_clears_in(const Survey *survey, NodeId observer, NodeId node);
/* Returns whether the node, once promoted, claims each unowned slot in which it has keys (§13.8). */
bool survey_may_adopt(const Survey *survey, NodeId node);

/* --- states.c, writes.c and serving.c --- */

/* Stores in the node's Member why it refuses writes, or will. `old` is its shard's present primary, possibly itself. */
void survey_find_refusals(Survey *survey, NodeId node, NodeId old);
void survey_serve_clients(Survey *survey);
SyncProblem survey_sync_problem(const Survey *survey, NodeId replica, NodeId primary);
/* Returns the node that will own `slots`, now listed for `node`: that node itself, or one that takes them over. */
NodeId survey_future_owner(const Survey *survey, NodeId node, SlotsId slots);
/* Guesses whether `node` replaced `former`: a down or cut-off primary with no slots left and a lower epoch. */
bool survey_may_have_replaced(const Survey *survey, NodeId node, NodeId former);
/* Returns whether `node` will learn that `future_owner` has taken slots from it (is_own_claim) or from a third node. */
bool survey_learns_of(const Survey *survey, NodeId node, NodeId future_owner, bool is_own_claim);
/* Returns the time until a primary has waited out the delays after a start or a partition (§5.7). */
SimSpan survey_rejoins_in(const Survey *survey, NodeId node);
bool survey_accepts_writes(const Survey *survey, NodeId node); /* now, not as predicted */
const OpenSlotState *survey_open_slot(const Survey *survey, NodeId node, uint16_t slot,
                                      bool importing);
/* Returns whether some requests fail for a slot that `source` is migrating. */
bool survey_is_slot_split(const Survey *survey, NodeId source, const OpenSlotState *open);

/* --- small questions --- */

Matrix matrix_create(uint32_t size);
void matrix_deinit(Matrix *matrix);
/* Sets group_of[] for each node, so that nodes that the matrix connects, even through others, share a number. */
void matrix_find_groups(const Matrix *matrix, uint16_t *group_of);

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

/* Returns the IMPORTING and MIGRATING slots of a primary, or those that a replica would inherit on promotion. */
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

/* NOLINTBEGIN(bugprone-macro-parentheses): the first argument is the name of the loop variable */
/* Usage: for (EACH_NODE(node, &survey->members)) */
#define EACH_NODE(node, list)                                                                      \
    NodeId node##_at = 0, node = 0;                                                                \
    node##_at < (list)->count && (node = (list)->items[node##_at], true);                          \
    node##_at++
#define EACH_ITEM(Type, item, array)                                                               \
    const Type *item = (array)->items;                                                             \
    (item) && (item) < (array)->items + (array)->count;                                            \
    (item)++
#define EACH_CAUSE(cause, diagnosis) EACH_ITEM(Cause, cause, &(diagnosis)->causes)
#define EACH_SLOT(slot, slots)                                                                     \
    uint16_t slot = (uint16_t)bitset_next(slots, SLOT_COUNT, 0);                                   \
    slot < SLOT_COUNT;                                                                             \
    slot = (uint16_t)bitset_next(slots, SLOT_COUNT, slot + 1u)
#define EACH_REPLICA(replica, survey, primary)                                                     \
    NodeId replica = (survey)->nodes[primary].first_replica;                                       \
    replica != NODE_NONE;                                                                          \
    replica = (survey)->nodes[replica].sibling
/* NOLINTEND(bugprone-macro-parentheses) */

#endif
