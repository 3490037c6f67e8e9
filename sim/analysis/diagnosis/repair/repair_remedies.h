/* repair_remedies.h -- A Planner builds the remedies for the causes of a diagnosis. The files that write remedies share
 * it and its helpers. */
#ifndef DIAGNOSIS_REPAIR_REMEDIES_H
#define DIAGNOSIS_REPAIR_REMEDIES_H

#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/base/bitset.h"

typedef struct Planner {
    Remedies *out;
    const Diagnosis *diagnosis;
    const DiagnosisInput *input;
    const TraceState *state;
    const uint64_t *hosts;
    Hosts members;
    uint32_t cause; /* the index of the cause whose remedies are being written */
} Planner;

#define EACH_MEMBER(host, planner) EACH_NODE(host, &(planner)->members)

/* Begins a remedy, to which remedy_add and remedy_call add actions. A remedy that gets no action is dropped. */
void remedy_begin(Planner *planner, Harm harm, const char *title, ...)
    __attribute__((format(printf, 3, 4)));
void remedy_add(Planner *planner, Action action);
void remedy_call(Planner *planner, HostId host, const char *line, ...)
    __attribute__((format(printf, 3, 4)));

/* repair_topology.c has the remedies that change node tables and the owners of slots. */
void remedies_meet(Planner *planner, const Hosts *lost);
void remedies_announce(Planner *planner, HostId host);
void remedies_forget(Planner *planner, HostId host);
void remedies_replace_identity(Planner *planner, HostId host);
void remedies_forget_absent(Planner *planner, HostId host);
void remedies_cover(Planner *planner, const Hosts *former_owners);
void remedies_unassign_replicas(Planner *planner, HostId host);
/* Gives the slots that have stayed with a replaced primary to its successor. Returns false if there are none. */
bool remedies_complete_failover(Planner *planner, HostId primary);
void remedies_abandon(Planner *planner, HostId primary);

/* repair_open_slots.c has the remedies that finish or cancel migrations. */
void remedies_close_slots(Planner *planner, HostId host);
/* Adds a remedy that finishes the migration of each of these open slots, leaving out those where it is impossible. */
void remedies_finish(Planner *planner, const uint64_t *slots);
/* Adds to the present remedy the actions that make `successor` the target of all migrations to `former`. */
void remedies_redirect(Planner *planner, NodeId former, HostId successor);
/* Returns whether the marks leave open which running primary is the target of the slot's migration. */
bool remedies_lack_target(const Planner *planner, uint16_t slot);
/* Returns the target of the slot's migration if its server version cannot RESTORE the owner's keys; else HOST_NONE. */
HostId remedies_find_incompatible_target(const Planner *planner, uint16_t slot);

static inline Action *last_action(const Planner *planner)
{
    const Remedy *remedy = &planner->out->items[planner->out->count - 1];
    return &remedy->actions.items[remedy->actions.count - 1];
}

static inline const HostState *host_of(const Planner *planner, HostId host)
{
    return &planner->state->hosts.items[host];
}

static inline const char *name_of(const Planner *planner, HostId host)
{
    return host_of(planner, host)->name;
}

/* Returns the node's ID as NODE_ID_SIZE digits without a NUL. */
static inline const char *id_of(const Planner *planner, HostId host)
{
    return planner->state->nodes.items[host_of(planner, host)->node].id;
}

static inline bool is_member(const Planner *planner, HostId host)
{
    return bitset_has(planner->hosts, host);
}

static inline bool runs(const Planner *planner, HostId host)
{
    return is_member(planner, host) && host_of(planner, host)->status == PROCESS_RUNNING;
}

/* Returns the table entry that a running node has for itself. */
static inline const Belief *self_of(const Planner *planner, HostId host)
{
    return state_own_entry(planner->state, host);
}

/* Returns the primary of a running replica, and HOST_NONE for any other host. */
static inline HostId primary_of(const Planner *planner, HostId host)
{
    NodeId primary = runs(planner, host) ? self_of(planner, host)->primary : NODE_NONE;
    return state_host_of(planner->state, primary);
}

static inline bool is_primary(const Planner *planner, HostId host)
{
    return runs(planner, host) && self_of(planner, host)->flags & FLAG_PRIMARY;
}

static inline const uint64_t *slots_of(const Planner *planner, const Belief *belief)
{
    return input_slots(planner->input, belief->slots);
}

/* Returns the running primary with the newest claim to the slot, or HOST_NONE. */
static inline HostId claimant_of(const Planner *planner, uint32_t slot)
{
    HostId best = HOST_NONE;
    for (uint32_t i = 0; i < planner->members.count && slot < SLOT_COUNT; i++) {
        HostId host = planner->members.items[i];
        if (is_primary(planner, host) &&
            bitset_has(slots_of(planner, self_of(planner, host)), slot) &&
            (best == HOST_NONE || self_of(planner, host)->epoch > self_of(planner, best)->epoch))
            best = host;
    }
    return best;
}

#endif
