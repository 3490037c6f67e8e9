/* form_plan.h -- the plan that CMD_FORM carries: which nodes start as one cluster, and in which state.
 *
 * It is a text with one fact a line. Hosts are numbers. The first line about a node says what it is:
 *
 *     HOST EPOCH slots FIRST LAST      a primary and its slots
 *     HOST EPOCH follows HOST          a replica and its primary
 *     HOST EPOCH empty                 a primary without slots
 *
 * Further lines are for a cluster that is like a real one:
 *
 *     HOST also FIRST LAST             more slots of this primary
 *     HOST id ID                       its node ID; without it the ID is drawn
 *     HOST marked FLAGS                flags (FLAG_*) that all others have for it
 *     HOST seen IP PORT BUS-PORT       the address that all others have for it; 0 0 0: none
 *     HOST dead                        its process does not run
 *     HOST gives SLOT HOST             it migrates this slot to the other node
 *     HOST takes SLOT HOST             it imports this slot from the other node
 *     HOST keys COUNT                  it has so many keys
 *     epoch EPOCH                      the highest epoch that all have heard of */
#ifndef WORLD_FORM_PLAN_H
#define WORLD_FORM_PLAN_H

#include "sim/base/bitset.h"
#include "sim/base/slice.h"
#include "sim/trace/state/state.h"

#define FORM_KEYS_MAX 4000000 /* of one node */

/* Command.u.number of CMD_FORM. */
typedef enum FormKeys {
    FORM_KEYS_PERSISTED,
    FORM_KEYS_IN_MEMORY /* as up to release 1.1, so that its traces replay as the same run */
} FormKeys;

typedef struct FormNode {
    HostId host;
    uint64_t epoch;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* of a primary */
    bool is_replica, is_dead, has_id, is_elsewhere;
    HostId follows;
    char id[NODE_ID_SIZE];
    uint16_t marks;
    AddrState seen; /* if is_elsewhere */
    uint32_t keys;
} FormNode;

typedef struct FormMove {
    HostId host, other;
    uint16_t slot;
    bool importing;
} FormMove;

typedef struct FormPlan {
    ARRAY_OF(FormNode) nodes; /* on the plain heap */
    ARRAY_OF(FormMove) moves;
    uint64_t epoch;
} FormPlan;

/* False and *err for a malformed text. The caller calls formplan_deinit in any case. */
bool formplan_read(Slice text, FormPlan *plan, Error *err);
bool formplan_has_keys(Slice text);
void formplan_deinit(FormPlan *plan);
/* NULL when the plan has no such host. */
const FormNode *formplan_node(const FormPlan *plan, HostId host);

#endif
