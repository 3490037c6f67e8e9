/* survey.h -- what follows from the facts: who belongs to the cluster, who reaches whom, which
 * failovers will succeed, and which slots are served. Causes and repairs are read from it.
 *
 * Everything is by NodeId. The links are those that will stand once the nodes have reconnected and
 * exchanged addresses, and "will" always means: without intervention.
 *
 *   paths.c     addresses, cuts and firewalls
 *   members.c   the nodes of the cluster, and the owner of each slot
 *   links.c     bus links and sides
 *   failover.c  failure detection and elections
 *   side_effects.c  failures and promotions that end another fault
 *   states.c    cluster states
 *   writes.c    replication, and refused writes
 *   serving.c   served slots */
#ifndef DIAGNOSIS_SURVEY_H
#define DIAGNOSIS_SURVEY_H

#include "sim/analysis/diagnosis/input/facts.h"
#include "sim/base/bitset.h"

#define SLOT_WORDS BITSET_WORDS(SLOT_COUNT)
#define SPAN_NEVER SIM_TIME_NEVER

typedef ARRAY_OF(NodeId) Nodes;

typedef struct Matrix { /* of bits */
    uint64_t *bits;
    uint32_t rows, words;
} Matrix;

/* Why a replica will not replace its primary: a bit each. */
enum {
    BAR_NO_FAILOVER = 1,
    BAR_NEVER_SYNCED = 2,
    BAR_STALE = 4,
    BAR_VOTES = 8,
    BAR_UNSEEN = 16 /* a reason that node lists do not show */
};

/* Why a primary refuses writes until it is repaired: a bit each. */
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
    HostId host; /* where it runs, or ran */
    bool is_member;
    bool is_replaced; /* its host has another node ID now */
    bool has_process; /* running or frozen: it has beliefs */
    bool runs;        /* it is running, or about to */
    bool is_primary;  /* this and the next three: its own word, or else that of the others */
    NodeId primary;
    SlotsId slots;
    uint64_t epoch;
    SlotsId listed;                /* its slots as the majority side knows them */
    uint32_t owned;                /* of these, those that no newer claim has taken */
    NodeId first_replica, sibling; /* its replicas, as a list */
    NodeId side; /* if it runs: the first of the nodes that it is connected with */

    /* Of a primary with slots: */
    bool is_lost;      /* the majority side cannot use it */
    SimSpan failed_in; /* until it is marked FAIL; SPAN_NEVER */
    NodeId successor;  /* the replica that will replace it; NODE_NONE */
    SimSpan replaced_in;
    /* Of a replica whose primary is in trouble: */
    uint8_t bars;
    uint32_t votes;  /* that it can get */
    bool must_retry; /* its election has failed */
    /* Of a primary with slots, or a successor: */
    bool will_serve; /* it will keep its slots, in cluster_state:ok */
    SimSpan serves_in;
    uint8_t refuses, will_refuse;
    uint32_t good_replicas; /* that it will have */
    uint32_t blocked_slot;  /* that it imports, and so keeps at a former owner; else SLOT_COUNT */
    bool misroutes_slot;    /* that one: its redirections do not lead to the owner */
} Member;

typedef struct SlotService {
    uint64_t readable[SLOT_WORDS], writable[SLOT_WORDS]; /* by every client */
    uint64_t by_any[SLOT_WORDS];                         /* readable by some client */
} SlotService;

typedef struct Survey {
    const Facts *facts;
    uint32_t node_count;
    Member *nodes;
    Nodes members;
    Nodes outsiders;   /* running nodes of the chosen hosts that have not met the members */
    Nodes voters;      /* the members that own slots */
    NodeId witness;    /* a well connected node of the majority side; NODE_NONE: none runs */
    NodeId *owner;     /* by slot: the newest claim that the majority side knows; NODE_NONE */
    NodeId *newest;    /* the same among all claims */
    uint32_t assigned; /* slots with an owner */
    uint32_t quorum;

    HostId *listener[PORT_COUNT]; /* by AddrId */
    Matrix cut;                   /* by HostId: packets are dropped in at least one direction */
    Matrix closed[PORT_COUNT];    /* by HostId: a firewall refuses new connections of the row */
    Matrix dropped[PORT_COUNT];   /* the same, and it drops established ones too */
    uint64_t closed_to_all[BITSET_WORDS_HOSTS]; /* a firewall blocks their client port for all */
    Matrix links; /* the row's outbound bus link to the column works */
    Matrix hears; /* a link works in either direction */
    Matrix marks; /* the column has marked the row FAIL, or will */

    SlotService present, future;
    bool majority_serves; /* a client on the majority side will be served on every slot */
    SimSpan served_in;    /* until the future */
} Survey;

/* `hosts` as in diagnose_sim. The survey borrows the facts. */
void survey_init(Survey *survey, const Facts *facts, const uint64_t *hosts);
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

/* Whom a connection from `from` to this address reaches; HOST_NONE. */
HostId survey_route(const Survey *survey, HostId from, AddrId addr, ServerPort port);
bool survey_finds_announced(const Survey *survey, HostId from, HostId to, ServerPort port);
/* No cut or firewall prevents a new connection. */
bool survey_can_connect(const Survey *survey, HostId from, HostId to, ServerPort port);
/* Nor do they break an established one. */
bool survey_stays_connected(const Survey *survey, HostId from, HostId to, ServerPort port);
/* The node that will answer a handshake; NODE_NONE. */
NodeId survey_handshake_partner(const Survey *survey, NodeId node, const HandshakeState *handshake);
bool survey_is_on_main_side(const Survey *survey, NodeId node);

/* --- failover.c --- */

/* Will the observer flag the node PFAIL or FAIL for good, and when? SPAN_NEVER if not. */
bool survey_will_suspect(const Survey *survey, NodeId observer, NodeId node);
SimSpan survey_suspects_in(const Survey *survey, NodeId observer, NodeId node);
/* Until a quorum of primaries suspects it; SPAN_NEVER. */
SimSpan survey_quorum_suspects_in(const Survey *survey, NodeId node);
/* It serves, or will, but so many voters lack a link to it that its late pings will end that. */
bool survey_is_at_risk(const Survey *survey, NodeId node);
/* The replica cannot be promoted `later` from now, because its data will be too old (§6.2). */
bool survey_is_stale(const Survey *survey, NodeId replica, SimSpan later);
/* Until the observer clears the FAIL of a primary that is back (§5.5). */
SimSpan survey_clears_in(const Survey *survey, NodeId observer, NodeId node);

/* --- side_effects.c --- */

/* It will be promoted, and then claims each slot without an owner in which it has keys. */
bool survey_may_adopt(const Survey *survey, NodeId node);
/* Adds those slots. Only a simulator knows the keys. */
void survey_add_adopted(const Survey *survey, NodeId node, uint64_t *slots);
/* A primary that will exit on its full disk, and whose failover ends the outage; NODE_NONE. */
NodeId survey_find_ending_exit(const Survey *survey, SimSpan *served_in);

/* --- states.c, writes.c and serving.c --- */

/* `node` is the primary of the shard of `old`, or will be. */
void survey_find_refusals(Survey *survey, NodeId node, NodeId old);
void survey_serve_clients(Survey *survey);
SyncProblem survey_sync_problem(const Survey *survey, NodeId replica, NodeId primary);
/* The node that will own what `slots` of `node` are now: itself, or one that replaces it. */
NodeId survey_heir(const Survey *survey, NodeId node, SlotsId slots);
/* `former` is an absent primary that has lost its slots, and `node` has a newer epoch. */
bool survey_may_have_replaced(const Survey *survey, NodeId node, NodeId former);
/* Will the node learn that `heir` has taken slots over: its own ones, or those of a third node? */
bool survey_learns_of(const Survey *survey, NodeId node, NodeId heir, bool is_own_claim);
/* Until a primary has waited out the delays of §5.7. */
SimSpan survey_rejoins_in(const Survey *survey, NodeId node);
bool survey_accepts_writes(const Survey *survey, NodeId node); /* now */
/* `client` HOST_NONE: one that is beside the witness. */
bool survey_client_reaches(const Survey *survey, HostId client, NodeId node);
const OpenSlotState *survey_open_slot(const Survey *survey, NodeId node, uint16_t slot,
                                      bool importing);
/* Some requests for a slot that `source` migrates fail. */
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
    return facts_host(survey->facts, survey->nodes[node].host);
}

static inline const HostDetails *survey_details(const Survey *survey, NodeId node)
{
    return &survey->facts->details[survey->nodes[node].host];
}

/* Blank unless the observer has a process. */
static inline const Belief *survey_belief(const Survey *survey, NodeId observer, NodeId node)
{
    return state_belief(&survey->facts->state, survey->nodes[observer].host, node);
}

/* Of a primary, or of a successor. */
static inline SlotsId survey_future_slots(const Survey *survey, NodeId node)
{
    const Member *member = &survey->nodes[node];
    return member->primary == NODE_NONE ? member->slots : survey->nodes[member->primary].listed;
}

/* The open slots of a primary, or those that a replica would inherit. */
static inline const OpenSlotStates *survey_marks(const Survey *survey, NodeId node)
{
    if (survey->nodes[node].is_primary) return &survey_state(survey, node)->open_slots;
    return &survey->facts->copied_marks[survey->nodes[node].host];
}

static inline SimSpan survey_timeout(const Survey *survey, NodeId node)
{
    return survey_details(survey, node)->config.node_timeout_ms * SIM_MS;
}

/* One command or script keeps it from answering for a time that clients notice. */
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

/* `for (EACH_NODE(node, &survey->members))` */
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
