/* repair.h -- the inside of repairs, shared by the files repair*.c only.
 *
 *   repairs.c          searches for combinations of remedies that work
 *   repair_guess.c     the same without a branch
 *   repair_lists.c     the same for the node lists of a real cluster; repair_silent.c for nodes that do not answer
 *   repair_proposal.c  the data that those plans risk, and their warnings
 *   repair_run.c       carries out one combination on a branch, and judges the result
 *   repair_plans.c     orders the combinations, and names them
 *   repair_remedies.c  what may help against each cause; repair_topology.c for node tables and the
 *                      owners of slots, repair_open_slots.c for migrations
 *   repair_steps.c     an action as Lua, and on a branch; repair_commands.c as a command
 *   repair_script.c    a plan as a shell script (repair_shell.c), with the checks of repair_checks.c
 *                      and repair_slot_checks.c; repair_slot_loops.c for its loops over open slots
 *   repair_overwrites.c  the copies of data that a plan replaces
 *   repair_trial.c     runs a branch within a budget, and sends requests to it
 *   repair_loss.c      the keys and acknowledged writes that a branch has lost
 *   repair_risks.c     the data that a plan risks, whatever keys the run has */
#ifndef DIAGNOSIS_REPAIR_H
#define DIAGNOSIS_REPAIR_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/diagnosis/forecast/survey.h"
#include "sim/world/branch.h"

#define REPAIRS_MOST  3
#define REMEDIES_MOST 12             /* of one repair */
#define STEP_GAP      (100 * SIM_MS) /* steps lie at multiples of it */

#define TAKEOVER_WARNING                                                                           \
    "Before `TAKEOVER`, make sure that the old primary is really down. If it still runs, the "     \
    "writes that it accepts are lost."

typedef enum ActionKind {
    ACTION_START,
    ACTION_POWER_OFF,
    ACTION_THAW,
    ACTION_FREE_DISK,
    ACTION_SET_CLOCK,
    ACTION_FULL_SPEED,
    ACTION_DISK_SPEED,
    ACTION_WAIT,          /* number: ms; it is no step, and only delays the next ones */
    ACTION_HEAL,          /* number: the network fault */
    ACTION_CALL,          /* line; other: the node that MEET names; number: the open slot */
    ACTION_FIX_COVERAGE,  /* --cluster fix; of node lists only */
    ACTION_ADD_REPLICA,   /* --cluster add-node; other: the primary; of node lists only */
    ACTION_FIND_ADDRESS,  /* and send MEET from `other`; of node lists only */
    ACTION_MIGRATE_KEYS,  /* number: the slot; other: the target */
    ACTION_SET_MASTERAUTH /* other: the primary */
} ActionKind;

/* What an action does for the open slot in its `number`. */
typedef enum SlotStep {
    SLOT_STEP_NONE,       /* the action is not about an open slot */
    SLOT_STEP_CORRECTION, /* names the owner at a node that imports the slot */
    SLOT_STEP_PLAIN,
    SLOT_STEP_GATHERING, /* moves stray keys; a script finds these by itself */
    SLOT_STEP_RELEASE,   /* closes the slot at a node whose stray keys have moved */
    SLOT_STEP_HANDOVER,  /* takes the slot from `other` */
    SLOT_STEP_ABANDON    /* closes the slot, and leaves stray keys where they are */
} SlotStep;

#define SLOT_OF_LOOP SLOT_COUNT /* in place of a slot: the variable of a loop in a shell */

typedef struct Action {
    ActionKind kind;
    HostId host, other;
    uint32_t number;
    char line[128];
    SlotStep slot_step;
    SimSpan after; /* since the start of the repair */
} Action;

/* In ascending order of risk. */
typedef enum Harm {
    HARM_NONE,        /* restores what has failed */
    HARM_SETTING,     /* changes a setting or a node table */
    HARM_FORCE,       /* promotes a replica that may be behind */
    HARM_TAKEOVER,    /* the same without a majority */
    HARM_ABANDON_DATA /* leaves keys behind, or deletes a copy of them */
} Harm;

/* What is done against one cause. */
typedef struct Remedy {
    char title[160]; /* "restart *n1*" */
    Harm harm;
    uint32_t cause; /* its index in the diagnosis */
    ARRAY_OF(Action) actions;
} Remedy;
typedef ARRAY_OF(Remedy) Remedies;

static inline bool remedy_starts_node(const Remedy *remedy)
{
    return remedy->actions.items[0].kind == ACTION_START;
}

static inline bool diagnosis_has(const Diagnosis *diagnosis, CauseKind kind)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        if (diagnosis->causes.items[i].kind == kind) return true;
    }
    return false;
}

static inline bool is_lasting_outage(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_STAYS ||
           (diagnosis->outlook == OUTLOOK_UNKNOWN && !diagnosis->is_at_risk);
}

/* repair_remedies.c: appends the remedies for the causes, in their order. In these files,
 * `hosts` is never NULL: it has the nodes of the cluster, and those that have yet to meet it. */
void remedies_list(Remedies *out, const Diagnosis *diagnosis, const Facts *facts,
                   const uint64_t *hosts);
bool remedies_have(const Remedies *remedies, const Remedy *remedy); /* each of its actions */
void remedies_push_copy(Remedies *remedies, const Remedy *remedy);
void remedies_deinit(Remedies *remedies);

/* repair_trial.c */
typedef enum TrialClients { CLIENTS_STOP, CLIENTS_GO_ON } TrialClients;

typedef struct Trial {
    Sim *sim;
    const uint64_t *hosts;
    SimImage *image; /* of the run */
    SimTime start;
    SimSpan node_timeout; /* the longest */
    uint32_t workloads;   /* of the run; later ones are probes */
    uint64_t budget;      /* events that all trials together may still take */
    uint64_t stop_event;  /* the clients of the run stop at this event; 0: they have stopped */
    bool is_used;
    uint64_t restarted_owners[BITSET_WORDS_HOSTS]; /* as in Outcome */
    uint32_t overwritten;                          /* differing values that MIGRATE has replaced */
} Trial;

/* False, and nothing is opened, if the run is too large to be copied and simulated quickly. */
bool trial_open(Trial *trial, Sim *sim, const uint64_t *hosts);
void trial_close(Trial *trial); /* the run is as it was */
void trial_rewind(Trial *trial, TrialClients clients);
bool trial_has_client(const Trial *trial, uint32_t workload); /* it uses this cluster */
void trial_submit(Trial *trial, const Command *command, uint32_t *number);
bool trial_run_until(Trial *trial, SimTime time); /* false: the budget is spent */
/* The reply as RESP; empty if none came in time. */
Slice trial_await(Trial *trial, uint32_t call, SimSpan limit);
/* Runs until the voters have opened those links to the replica that they can. After a firewall or a
 * partition that takes until their next SYN, and a vote without a link is lost (§6.6). */
void trial_await_voters(Trial *trial, HostId replica);
/* Runs for so long; false as soon as an owner of slots stops serving or is replaced. */
bool trial_stays_up(Trial *trial, SimSpan span);
/* Do writes to every owner of slots succeed, from each client machine? */
bool trial_serves(Trial *trial);
/* The same on a branch of the trial, because requests change its timing. */
bool trial_would_serve(Trial *trial);

/* repair_steps.c */
bool action_perform(Trial *trial, const Action *action); /* false: it has failed */
RepairStep action_step(const Action *action, const Facts *facts);
/* One statement, for a scenario that waits for each step. */
void action_append_lua(Text *out, const Action *action, const TraceState *state);

/* repair_commands.c */
typedef struct Endpoint {
    char chars[IP_TEXT_SIZE + 8];
} Endpoint;

Endpoint action_endpoint(const TraceState *state, HostId host); /* "IP:PORT", without brackets */
const char *action_program(const Facts *facts);                 /* "redis-cli" */
bool action_calls_redis(const Action *action);
bool action_brings_back(const Action *action);                /* it starts or resumes its node */
bool action_sends(const Action *action, const char *command); /* "CLUSTER MEET" */
bool action_needs_tls(const Action *action, const Facts *facts);
/* As an operator types it, without any check. */
void action_append_command(Text *out, const Action *action, const Facts *facts);
/* The same, but a command that would strand or delete keys of its slot runs only if they have moved. */
void action_append_guarded_command(Text *out, const Action *action, const Facts *facts);

/* repair_risks.c */
typedef struct Outcome {      /* of a plan: measured on a branch, or predicted */
    HostId owner[SLOT_COUNT]; /* HOST_NONE: not known */
    uint64_t restarted_owners[BITSET_WORDS_HOSTS]; /* started before any node had replaced them */
    uint64_t had_keys[SLOT_WORDS], keeps_keys[SLOT_WORDS]; /* empty without a branch */
} Outcome;

typedef enum RiskKind {
    /* All keys of a shard: */
    RISK_EMPTY_RESTART,
    RISK_ERASED_REPLICA, /* it copies a primary with RISK_EMPTY_RESTART */
    RISK_EMPTY_REPLICA,  /* it is promoted, and has never synchronized */
    RISK_ABANDONED,      /* its slots go to a node without a copy */
    /* Its latest writes: */
    RISK_SNAPSHOT,
    RISK_BEHIND,    /* it gets the slots with an outdated copy */
    RISK_OVERRULED, /* its claim loses to a newer one */
    RISK_KIND_COUNT
} RiskKind;

typedef struct Risks {
    uint64_t erased[BITSET_WORDS_HOSTS]; /* a host for each shard that keeps no key */
    uint64_t hosts[RISK_KIND_COUNT][BITSET_WORDS_HOSTS]; /* what no count of lost keys shows */
} Risks;

Risks risks_judge(const Survey *survey, const Outcome *outcome);
void risks_describe(const Risks *risks, const Survey *survey, Repair *repair); /* appends */

/* repair_loss.c */
typedef struct Holdings {
    const Survey *survey; /* of the run */
    KeyMarks keys;        /* that any node holds, or would load from its disk; sorted */
    uint64_t stale[BITSET_WORDS_HOSTS]; /* primaries whose claim has lost to another one */
    uint64_t down[BITSET_WORDS_HOSTS];  /* primaries without a process */
} Holdings;

typedef struct Loss {
    uint32_t keys, writes, overwritten;
    uint64_t owners; /* loss_owners when they were counted */
    /* The primary whose restart explains all lost keys, and a replica of it; HOST_NONE. */
    HostId restarted, replica;
    bool is_empty; /* it has none of its keys */
    bool had_keys; /* the cluster had any */
    Risks risks;
} Loss;

void holdings_read(Holdings *holdings, const Survey *survey);
Loss loss_measure(const Trial *trial, const Holdings *before);
uint64_t loss_owners(const Trial *trial);       /* a hash of the owner of each slot */
int loss_compare(const Loss *a, const Loss *b); /* negative: `a` is the smaller one */
bool loss_is_none(const Loss *loss);
void loss_describe(const Loss *loss, const Survey *survey, Repair *repair);

/* repair_plans.c */
typedef struct Plan {
    Remedies remedies;
    Loss loss;
    SimSpan takes;
} Plan;
typedef ARRAY_OF(Plan) Plans;

/* They are the same, or it is TAKEOVER and the other is FORCE at the same node. */
bool remedy_stands_for(const Remedy *remedy, const Remedy *other);
/* It does all that one of them does, and is no better. A loss that is not measured yet counts as none. */
bool plans_cover(const Plans *plans, const Plan *plan);
bool plan_starts_node(const Plan *plan);
bool plan_has_harm(const Plan *plan, Harm harm);
void plan_append_title(const Plan *plan, Text *out);
void plans_keep(Plans *plans,
                Plan *plan); /* takes it over; the list stays sorted, the best first */
/* Adds the best ones to the diagnosis, and frees all. */
void plans_offer(Diagnosis *diagnosis, Plans *plans, const Survey *survey, bool is_tested);

/* repair_script.c */
void plan_write_steps(const Plan *plan, const Survey *survey, Repair *repair); /* and its script */

/* repair_run.c */
typedef struct Search {
    Trial trial;
    /* An outage that lasts is repaired when requests succeed, and no cause will stop them later.
     * Any other state needs no help with that, so its repair must remove every cause. */
    bool must_be_healthy;
    bool has_fenced; /* this trial powers a node off, which then has to stay down */
    Holdings holdings;
    Diagnosis now; /* of the branch */
} Search;

bool plan_complete(Search *search, Plan *plan); /* extends a plan of one remedy until it works */
/* Performs the actions at their times; true if that repairs the cluster. */
bool plan_replay(Search *search, Plan *plan, TrialClients clients);

/* repair_guess.c */
void repairs_guess(Diagnosis *diagnosis, const Survey *survey, const uint64_t *hosts);

#endif
