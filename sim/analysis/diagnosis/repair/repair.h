/* repair.h -- This header declares the types and functions that the search for repairs shares between its files.
 *
 * An *action* is one command. A *remedy* is a list of actions against one cause, and a *plan* is a combination of
 * remedies. In a simulator, a plan is tested by a *trial* on a branch of the run. For a trace or the node lists of a
 * real cluster, plans are only predicted. The best plans become the Repairs of a Diagnosis. */
#ifndef DIAGNOSIS_REPAIR_H
#define DIAGNOSIS_REPAIR_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/diagnosis/forecast/survey.h"
#include "sim/world/branch.h"

#define REPAIRS_MOST  3
#define REMEDIES_MOST 12             /* in one repair */
#define STEP_GAP      (100 * SIM_MS) /* steps start at multiples of this time */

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
    ACTION_WAIT,          /* waits `number` ms; it is not a step, and only delays the next ones */
    ACTION_HEAL,          /* removes the network rule `number` */
    ACTION_CALL,          /* sends `line`; `other` is the node of a MEET, `number` the open slot */
    ACTION_FIX_COVERAGE,  /* --cluster fix; only for node lists */
    ACTION_ADD_REPLICA,   /* --cluster add-node with the primary `other`; only for node lists */
    ACTION_FIND_ADDRESS,  /* finds the host, then MEET from `other`; only for node lists */
    ACTION_MIGRATE_KEYS,  /* moves the keys of slot `number` to `other` */
    ACTION_SET_MASTERAUTH /* sets the password of the primary `other` */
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

#define SLOT_OF_LOOP SLOT_COUNT /* a slot number that stands for the variable of a shell loop */

typedef struct Action {
    ActionKind kind;
    HostId host, other;
    uint32_t number;
    char line[128];
    SlotStep slot_step;
    SimSpan after; /* since the start of the repair */
} Action;

/* How much harm a remedy can do, in ascending order. */
typedef enum Harm {
    HARM_NONE,        /* restores what has failed */
    HARM_SETTING,     /* changes a setting or a node table */
    HARM_FORCE,       /* promotes a replica that may be behind */
    HARM_TAKEOVER,    /* like HARM_FORCE, but without a vote */
    HARM_ABANDON_DATA /* leaves keys behind, or deletes a copy of them */
} Harm;

/* The actions against one cause. */
typedef struct Remedy {
    char title[160]; /* "restart *n1*" */
    Harm harm;
    uint32_t cause; /* the index of the cause in the diagnosis */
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

/* Appends the remedies for the causes, in the order of the causes. In all repair files, `hosts` is never NULL: it has
 * the nodes of the cluster, and those that have yet to meet it. */
void remedies_list(Remedies *out, const Diagnosis *diagnosis, const DiagnosisInput *input,
                   const uint64_t *hosts);
bool remedies_have(const Remedies *remedies, const Remedy *remedy); /* contains all its actions */
void remedies_push_copy(Remedies *remedies, const Remedy *remedy);
void remedies_deinit(Remedies *remedies);

/* repair_trial.c runs a branch of the run within a budget of events, and sends requests to it. */
typedef enum TrialClients { CLIENTS_STOP, CLIENTS_GO_ON } TrialClients;

typedef struct Trial {
    Sim *sim;
    const uint64_t *hosts;
    SimImage *image; /* the snapshot from which each trial starts */
    SimTime start;
    SimSpan node_timeout; /* the longest in the cluster */
    uint32_t workloads;   /* number of the run's own workloads; later ones are probes */
    uint64_t budget;      /* events that all trials together may still take */
    uint64_t stop_event;  /* the run's clients stop at this event count; 0 if they have stopped */
    bool is_used;
    uint64_t restarted_owners[BITSET_WORDS_HOSTS]; /* as in Outcome */
    uint32_t overwritten;                          /* differing values that MIGRATE has replaced */
} Trial;

/* Takes a snapshot for trials. Returns false, and opens nothing, if the run is too large to copy and simulate
 * quickly. */
bool trial_open(Trial *trial, Sim *sim, const uint64_t *hosts);
void trial_close(Trial *trial); /* restores the run */
void trial_rewind(Trial *trial, TrialClients clients);
bool trial_has_client(const Trial *trial, uint32_t workload); /* does it use this cluster? */
void trial_submit(Trial *trial, const Command *command, uint32_t *number);
bool trial_run_until(Trial *trial, SimTime time); /* false if the budget is spent */
/* Runs until the call has its reply, and returns that as RESP. The result is empty if no reply comes within `limit`. */
Slice trial_await(Trial *trial, uint32_t call, SimSpan limit);
/* Runs until each voter that can open a link to the replica has done so. After a firewall or a partition, that takes
 * until its next SYN, and a vote without a link is lost (§6.6). */
void trial_await_voters(Trial *trial, HostId replica);
/* Runs for `span`. Returns false as soon as an owner of slots stops serving or is replaced. */
bool trial_stays_up(Trial *trial, SimSpan span);
/* Do writes to every owner of slots succeed, from each client machine? */
bool trial_serves(Trial *trial);
/* Like trial_serves, but restores the trial afterwards, because the requests change its timing. */
bool trial_would_serve(Trial *trial);

/* repair_steps.c performs an action on a branch, and writes it as Lua. */
bool action_perform(Trial *trial, const Action *action); /* false if the action has failed */
RepairStep action_step(const Action *action, const DiagnosisInput *input);
/* Appends the action as one Lua statement, for a scenario that waits for each step. */
void action_append_lua(Text *out, const Action *action, const TraceState *state);

/* repair_commands.c writes an action as a command for an operator. */
typedef struct Endpoint {
    char chars[IP_TEXT_SIZE + 8];
} Endpoint;

Endpoint action_endpoint(const TraceState *state, HostId host); /* "IP:PORT", without brackets */
const char *action_program(const DiagnosisInput *input);        /* "redis-cli" */
bool action_calls_redis(const Action *action);
bool action_brings_back(const Action *action); /* does it start or resume its node? */
bool action_sends(const Action *action, const char *command); /* as in "CLUSTER MEET" */
bool action_needs_tls(const Action *action, const DiagnosisInput *input);
/* Appends the command as an operator types it, without any check. */
void action_append_command(Text *out, const Action *action, const DiagnosisInput *input);
/* Like action_append_command, but a command that would strand or delete keys of its slot runs only if they have
 * moved. */
void action_append_guarded_command(Text *out, const Action *action, const DiagnosisInput *input);

/* repair_risks.c finds the data that a plan risks, whatever keys the run has. */
typedef struct Outcome {      /* the result of a plan, measured on a branch or predicted */
    HostId owner[SLOT_COUNT]; /* HOST_NONE if unknown */
    /* Owners restarted before any node had replaced them. */
    uint64_t restarted_owners[BITSET_WORDS_HOSTS];
    uint64_t had_keys[SLOT_WORDS], keeps_keys[SLOT_WORDS]; /* empty without a branch */
} Outcome;

typedef enum RiskKind {
    /* These can lose all keys of a shard. */
    RISK_EMPTY_RESTART,
    RISK_ERASED_REPLICA, /* a replica copies a primary with RISK_EMPTY_RESTART */
    RISK_EMPTY_REPLICA,  /* a replica that has never synchronized is promoted */
    RISK_ABANDONED,      /* the slots go to a node without a copy */
    /* These can lose the latest writes of a shard. */
    RISK_SNAPSHOT,
    RISK_BEHIND,    /* a node with an outdated copy gets the slots */
    RISK_OVERRULED, /* a node's claim loses to a newer one */
    RISK_KIND_COUNT
} RiskKind;

typedef struct Risks {
    uint64_t erased[BITSET_WORDS_HOSTS]; /* a host for each shard that keeps no key */
    /* By kind: risks that no count of lost keys shows. */
    uint64_t hosts[RISK_KIND_COUNT][BITSET_WORDS_HOSTS];
} Risks;

Risks risks_judge(const Survey *survey, const Outcome *outcome);
void risks_describe(const Risks *risks, const Survey *survey, Repair *repair); /* appends to it */

/* repair_loss.c counts the keys and acknowledged writes that a branch has lost. */
typedef struct Holdings {
    const Survey *survey; /* of the run before the repair */
    KeyMarks keys;        /* the keys that any node holds or would load from its disk; sorted */
    uint64_t stale[BITSET_WORDS_HOSTS]; /* primaries whose claim has lost to another one */
    uint64_t down[BITSET_WORDS_HOSTS];  /* primaries without a process */
} Holdings;

typedef struct Loss {
    uint32_t keys, writes, overwritten;
    uint64_t owners; /* the result of loss_owners at the time of counting */
    /* The primary whose restart explains all lost keys, and a replica of it. Each may be HOST_NONE. */
    HostId restarted, replica;
    bool is_empty; /* `restarted` has none of its keys */
    bool had_keys; /* the cluster had keys before the repair */
    Risks risks;
} Loss;

void holdings_read(Holdings *holdings, const Survey *survey);
Loss loss_measure(const Trial *trial, const Holdings *before);
uint64_t loss_owners(const Trial *trial);       /* a hash of the owner of each slot */
int loss_compare(const Loss *a, const Loss *b); /* negative if `a` is the smaller loss */
bool loss_is_none(const Loss *loss);
void loss_describe(const Loss *loss, const Survey *survey, Repair *repair);

/* repair_plans.c orders the plans, and turns the best ones into repairs. */
typedef struct Plan {
    Remedies remedies;
    Loss loss;
    SimSpan takes;
} Plan;
typedef ARRAY_OF(Plan) Plans;

/* Returns whether the remedies are the same, or `remedy` is a TAKEOVER and `other` a FORCE at the same node. */
bool remedy_stands_for(const Remedy *remedy, const Remedy *other);
/* Returns whether `plan` is redundant: it includes one of `plans`, and is no better. A loss that is not measured yet
 * counts as none. */
bool plans_cover(const Plans *plans, const Plan *plan);
bool plan_starts_node(const Plan *plan);
bool plan_has_harm(const Plan *plan, Harm harm);
void plan_append_title(const Plan *plan, Text *out);
/* Takes ownership of the plan, and inserts it unless it is redundant. The list stays sorted, the best first. */
void plans_keep(Plans *plans, Plan *plan);
/* Adds the best plans to the diagnosis as repairs, and frees all plans. */
void plans_offer(Diagnosis *diagnosis, Plans *plans, const Survey *survey, bool is_tested);

/* Writes the steps of a plan and its shell script into *repair. */
void plan_write_steps(const Plan *plan, const Survey *survey, Repair *repair);

/* repair_run.c carries out one plan on a branch, and judges the result. */
typedef struct Search {
    Trial trial;
    /* If false, the state is a lasting outage, which counts as repaired once requests succeed and no cause will stop
     * them later. If true, requests will succeed anyway, so a repair must remove every cause. */
    bool must_be_healthy;
    bool has_fenced; /* this trial powers a node off, which then has to stay down */
    Holdings holdings;
    Diagnosis now; /* the latest diagnosis of the branch */
} Search;

bool plan_complete(Search *search, Plan *plan); /* extends a plan of one remedy until it works */
/* Performs the actions at their recorded times, and returns whether that repairs the cluster. */
bool plan_replay(Search *search, Plan *plan, TrialClients clients);

/* Adds the likely repairs without testing them on a branch. */
void repairs_guess(Diagnosis *diagnosis, const Survey *survey, const uint64_t *hosts);

#endif
