/* form_plan.h -- A FormPlan says which nodes start as an already formed cluster, and in which state. CMD_FORM carries
 * the plan as text, which this module parses.
 *
 * Hosts are given as numbers. The first line about a node states its role:
 *
 *   HOST EPOCH slots FIRST LAST    a primary and its slots
 *   HOST EPOCH follows HOST        a replica and its primary
 *   HOST EPOCH empty               a primary without slots
 *
 * Further lines are for a copy of a real cluster:
 *
 *   HOST also FIRST LAST           more slots of this primary
 *   HOST id ID                     its node ID; by default the ID is random
 *   HOST marked FLAGS              the flags (FLAG_*) that all other nodes have for it
 *   HOST seen IP PORT BUS-PORT     the address that all other nodes have for it; 0 0 0 for none
 *   HOST dead                      its process does not run
 *   HOST gives SLOT HOST           it migrates this slot to the other node
 *   HOST takes SLOT HOST           it imports this slot from the other node
 *   HOST keys COUNT                the number of its keys
 *   HOST keys COUNT BYTES EXPIRING the same with a size, for which it gets placeholders
 *   HOST has FIRST LAST COUNT BYTES  a part of those keys, in these slots; by default all are in one part
 *   HOST overhead BYTES            its used memory without the keys; its replicas have the same
 *   epoch EPOCH                    the highest epoch that all nodes know */
#ifndef WORLD_FORM_PLAN_H
#define WORLD_FORM_PLAN_H

#include "sim/base/bitset.h"
#include "sim/base/placeholder.h"
#include "sim/base/slice.h"
#include "sim/trace/state/state.h"

#define FORM_KEYS_MAX 4000000 /* the most keys with which one node can start */

/* The values of Command.u.number for CMD_FORM: whether the initial keys are also on disk. */
typedef enum FormKeys {
    FORM_KEYS_PERSISTED,
    FORM_KEYS_IN_MEMORY /* the behaviour up to release 1.1, kept to replay its traces */
} FormKeys;

typedef struct FormNode {
    HostId host;
    uint64_t epoch;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* the bit set of a primary's slots */
    bool is_replica, is_dead, has_id, is_elsewhere;
    HostId follows;
    char id[NODE_ID_SIZE];
    uint16_t marks;
    AddrState seen; /* the address that peers have for this node, if is_elsewhere is set */
    uint32_t keys;  /* the number of keys to store */
    DataSize real;  /* what those keys represent; `real.keys` is 0 unless they are placeholders */
    DataRanges ranges; /* as the plan gives them, and so perhaps none */
} FormNode;

typedef struct FormMove {
    HostId host, other;
    uint16_t slot;
    bool importing;
} FormMove;

typedef struct FormPlan {
    ARRAY_OF(FormNode) nodes; /* allocated outside the simulator's Mem */
    ARRAY_OF(FormMove) moves;
    uint64_t epoch;
    uint64_t real_keys; /* the keys that all placeholders represent */
} FormPlan;

/* Parses a plan. Returns false and sets *err if the text is malformed. Call formplan_deinit in either case. */
[[nodiscard]] bool formplan_read(Slice text, FormPlan *plan, Error *err);
bool formplan_has_keys(Slice text);
bool formplan_is_twin(Slice text); /* whether it is a copy of a real cluster */
void formplan_deinit(FormPlan *plan);
/* Returns range `index` of a node with placeholders, and their number. It is 0 after the last range. */
uint32_t formplan_range(const FormPlan *plan, const FormNode *node, uint32_t index,
                        DataRange *range);
/* Returns the plan's entry for this host, or NULL if it has none. */
const FormNode *formplan_node(const FormPlan *plan, HostId host);

#endif
