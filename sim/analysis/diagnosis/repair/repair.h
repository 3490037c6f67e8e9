/* repair.h -- This header declares the types and functions that the search for repairs shares between its files.
 *
 * An *action* is one command. A *remedy* is a list of actions against one cause, and a *plan* is a combination of
 * remedies. In a simulator, a plan is tested by a *trial* on a branch of the run. For a trace or the node lists of a
 * real cluster, plans are only predicted. The best plans become the Repairs of a Diagnosis. */
#ifndef DIAGNOSIS_REPAIR_H
#define DIAGNOSIS_REPAIR_H

#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/world/branch.h"

#define REPAIRS_MOST  3
#define REMEDIES_MOST 12             /* the most remedies that one repair combines */
#define STEP_GAP      (100 * SIM_MS) /* the steps of a repair start at multiples of this time */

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
    ACTION_WAIT, /* delays the following actions by `number` ms; it is not shown as a step */
    ACTION_HEAL, /* removes the network fault with the rule number `number`, or restores the link between `zones` */
    ACTION_CALL, /* sends the command in `line`; `other` is a MEET's target, and `number` the slot, if any */
    ACTION_FIX_COVERAGE, /* runs redis-cli --cluster fix; only for a real cluster */
    ACTION_ADD_REPLICA, /* runs --cluster add-node, as a replica of `other`; only for a real cluster */
    ACTION_FIND_ADDRESS, /* asks the operator of a real cluster to find the host's address and MEET it from `other` */
    ACTION_MIGRATE_KEYS,  /* moves the keys of slot `number` to `other` */
    ACTION_SET_MASTERAUTH /* sets the host's masterauth to the password of the primary `other` */
} ActionKind;

/* The part that an action of a repair plays in closing an open slot, which is in Action.number. */
typedef enum SlotStep {
    SLOT_STEP_NONE,       /* the action is not about an open slot */
    SLOT_STEP_CORRECTION, /* SETSLOT NODE, to name the true owner at a node that imports the slot */
    SLOT_STEP_PLAIN,
    SLOT_STEP_REDIRECTION, /* SETSLOT MIGRATING, to replace a target that is down by its successor `other` */
    SLOT_STEP_RELEASE, /* SETSLOT STABLE at a node whose leftover keys of the slot have been moved */
    SLOT_STEP_HANDOVER, /* SETSLOT NODE, to pass the slot from the source `other` to the target */
    SLOT_STEP_ABANDON   /* SETSLOT STABLE that leaves keys on a node that does not own the slot */
} SlotStep;

typedef struct Action {
    ActionKind kind;
    HostId host, other;
    uint32_t number;
    char line[128];
    bool is_zone_link;
    char zones[2][24];
    SlotStep slot_step;
    bool
        is_guess; /* the nodes do not show that `other` is the target, so only a trial can confirm it */
    /* The node that gets the slots, or the keys of a slot, is taken to have replaced `former` (successor.h). */
    bool is_for_successor;
    NodeId former;
    bool clears_claiming_bit; /* a DELSLOTS that only releases with the defect lost-slot need */
    bool may_miss_owner; /* the input does not show that `other` lists `host` as the slot's owner */
    SimSpan after;       /* when the action is due, counted from the start of the repair */
} Action;

static inline bool action_heals(const Action *action, const NetRuleState *rule)
{
    return action->kind == ACTION_HEAL && action->number == rule->rule &&
           action->is_zone_link == rule->is_zone_link;
}

/* How much harm a remedy can do, in ascending order. */
typedef enum Harm {
    HARM_NONE,        /* the remedy only restores what has failed */
    HARM_SETTING,     /* changes a setting or a node table */
    HARM_FORCE,       /* promotes a replica that may be behind */
    HARM_TAKEOVER,    /* promotes a replica that may be behind, and without a vote */
    HARM_ABANDON_DATA /* leaves keys behind, or deletes a copy of them */
} Harm;

/* One part of a repair: the actions that remove one cause of a diagnosis. */
typedef struct Remedy {
    char title[160]; /* what the remedy does, such as "restart *n1*" */
    Harm harm;
    uint32_t cause; /* the index of the cause in the diagnosis */
    ARRAY_OF(Action) actions;
} Remedy;
typedef ARRAY_OF(Remedy) Remedies;
#define EACH_REMEDY(remedy, plan)   EACH_ITEM(Remedy, remedy, &(plan)->remedies)
#define EACH_ACTION(action, remedy) EACH_ITEM(Action, action, &(remedy)->actions)

static inline bool remedy_starts_node(const Remedy *remedy)
{
    return remedy->actions.items[0].kind == ACTION_START;
}

static inline bool diagnosis_is_served(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_HEALTHY ||
           (diagnosis->outlook == OUTLOOK_RECOVERS && diagnosis->recovers_in == 0);
}

static inline bool is_lasting_outage(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_STAYS ||
           (diagnosis->outlook == OUTLOOK_UNKNOWN && !diagnosis->is_at_risk);
}

/* Appends the remedies for the diagnosis's causes, in their order. Here and in all repair files, the bit set `hosts` is
 * never NULL: it has the nodes of the cluster, and those that have yet to meet it. */
void remedies_list(Remedies *out, const Diagnosis *diagnosis, const DiagnosisInput *input,
                   const uint64_t *hosts);
/* Returns whether each action of `remedy` is already in one of `remedies`. */
bool remedies_have(const Remedies *remedies, const Remedy *remedy);
void remedies_push_copy(Remedies *remedies, const Remedy *remedy);
void remedies_deinit(Remedies *remedies);

/* Whether the run's own clients keep sending requests while a repair is tested on a branch. */
typedef enum TrialClients { CLIENTS_STOP, CLIENTS_GO_ON } TrialClients;

typedef struct Trial {
    Sim *sim;
    const uint64_t *hosts;
    SimImage *image; /* the snapshot of the simulator from which each test of a repair starts */
    SimTime start;
    SimSpan node_timeout; /* the longest cluster-node-timeout in the cluster */
    uint32_t workloads;   /* the number of the run's own workloads; higher ones send test writes */
    uint64_t budget;      /* how many more events all tests of repairs together may simulate */
    uint64_t stop_event;  /* the event count at which the run's workloads stop; 0 afterwards */
    bool is_used;
    /* The hosts that the repair has restarted before a failover had replaced them. */
    uint64_t restarted_owners[BITSET_WORDS_HOSTS];
    /* The number of keys that the repair's MIGRATE has overwritten with a different value. */
    uint32_t overwritten;
} Trial;

/* Snapshots the simulator for branches. Returns false, with nothing to close, if the run is too large for `budget`. */
bool trial_open(Trial *trial, Sim *sim, const uint64_t *hosts, uint64_t budget);
void trial_close(Trial *trial); /* restores the simulator to its state before the repairs */
void trial_rewind(Trial *trial, TrialClients clients);
/* Postpones the moment at which the run's clients stop, unless they have stopped. */
void trial_keep_clients(Trial *trial);
void trial_submit(Trial *trial, const Command *command, uint32_t *number);
bool trial_run_until(Trial *trial, SimTime time); /* false if the event budget is spent */
/* Runs the simulator until the command with the ID `call` is answered. Returns the RESP reply, or empty on timeout. */
Slice trial_await(Trial *trial, uint32_t call, SimSpan limit);
/* Runs until each voter that can open a link to the replica has done so. After a firewall or a partition, that takes
 * until its next SYN, and a vote without a link is lost (§6.6). */
void trial_await_voters(Trial *trial, HostId replica);
/* Simulates the time `span`. Returns false as soon as an owner of slots stops serving or is failed over. */
bool trial_stays_up(Trial *trial, SimSpan span);
/* Do writes to every owner of slots succeed, from each client machine? */
bool trial_serves(Trial *trial);
/* Returns whether test writes to every owner of slots succeed. Undoes them, as they change the run's timing. */
bool trial_would_serve(Trial *trial);

/* Performs an action of a repair in the simulator. Returns false if the action has failed. */
bool action_perform(Trial *trial, const Action *action);
RepairStep action_step(const Action *action, const DiagnosisInput *input);
/* Appends the action as one Lua statement, for a scenario that waits for each step. */
void action_append_lua(Text *out, const Action *action, const TraceState *state);

const char *action_program(const DiagnosisInput *input); /* "redis-cli" or "valkey-cli" */
bool action_calls_redis(const Action *action);
bool action_brings_back(const Action *action); /* true if it starts or resumes a server */
/* Returns whether the action's command line begins with `command`, such as "CLUSTER MEET". */
bool action_sends(const Action *action, const char *command);
bool action_needs_tls(const Action *action, const DiagnosisInput *input);
/* Appends the action as the shell command that an operator types, without any safety check. */
void action_append_command(Text *out, const Action *action, const DiagnosisInput *input);
/* Appends the action as a shell command. One that would strand or delete keys runs only if those keys have moved. */
void action_append_guarded_command(Text *out, const Action *action, const DiagnosisInput *input);

/* The result of a repair plan, measured on a branch, from which its risks to data are judged. */
typedef struct Outcome {
    HostId owner[SLOT_COUNT]; /* the owner of each slot after the repair; HOST_NONE if unknown */
    /* The hosts that the repair has restarted before a failover had replaced them. */
    uint64_t restarted_owners[BITSET_WORDS_HOSTS];
    /* The slots that had keys before the repair, and those that still have some. */
    uint64_t had_keys[SLOT_WORDS], keeps_keys[SLOT_WORDS];
} Outcome;

typedef enum RiskKind {
    /* A primary restarts without an AOF. This risk and the next three can lose all keys of a shard. */
    RISK_EMPTY_RESTART,
    RISK_ERASED_REPLICA, /* a replica loses its data by copying a primary that has restarted empty */
    RISK_EMPTY_REPLICA,  /* a replica that has never synchronized is promoted */
    RISK_ABANDONED,      /* the slots go to a node that has no copy of their keys */
    /* A primary restarts from its last snapshot. This risk and the next two can lose the latest writes of a shard. */
    RISK_SNAPSHOT,
    RISK_BEHIND,    /* a node with an outdated copy of the data gets the slots */
    RISK_OVERRULED, /* a node's slot claim loses to a newer one, so writes that only it has are lost */
    RISK_KIND_COUNT
} RiskKind;

typedef struct Risks {
    uint64_t erased[BITSET_WORDS_HOSTS]; /* one host of each shard that the repair leaves empty */
    /* For each kind of risk: the hosts to warn about. A risk is left out if the count of lost keys shows it already. */
    uint64_t hosts[RISK_KIND_COUNT][BITSET_WORDS_HOSTS];
} Risks;

Risks risks_judge(const Survey *survey, const Outcome *outcome);
/* Appends sentences about the risks to repair->loss and repair->warning. */
void risks_describe(const Risks *risks, const Survey *survey, Repair *repair);

/* The data that the cluster holds before a repair, against which the repair's losses are counted. */
typedef struct Holdings {
    const Survey *survey; /* the analysis of the cluster before the repair */
    KeyMarks keys;        /* the keys that any node holds or would load from its disk; sorted */
    uint64_t down[BITSET_WORDS_HOSTS]; /* primaries without a process */
} Holdings;

typedef struct Loss {
    uint32_t keys, writes, overwritten;
    MissingData change;
    uint64_t owners; /* a hash of the slots' owners at the time when the loss was counted */
    /* The primary whose restart explains all keys lost in the repair, and a replica of it. Each may be HOST_NONE. */
    HostId restarted, replica;
    bool is_empty;     /* the primary `restarted` came back without any of its keys */
    bool had_keys;     /* the cluster had keys before the repair */
    bool lacks_writes; /* the run does not record lost writes, so `writes` is unknown */
    Risks risks;
} Loss;

void holdings_read(Holdings *holdings, const Survey *survey);
Loss loss_measure(const Trial *trial, const Holdings *before);
uint64_t loss_owners(const Trial *trial);       /* a hash of the owner of each slot */
int loss_compare(const Loss *a, const Loss *b); /* negative if `a` is the smaller loss */
bool loss_is_none(const Loss *loss);
void loss_describe(const Loss *loss, const Survey *survey, Repair *repair);

/* A candidate repair: the remedies that it combines, the data that it loses, and how long it takes. */
typedef struct Plan {
    Remedies remedies;
    Loss loss;
    SimSpan takes;
    bool
        leaves_outage; /* some nodes may still refuse requests, so its script does not wait for them */
} Plan;
typedef ARRAY_OF(Plan) Plans;

/* Returns whether `remedy` does all that `other` does: it is equal, or a FAILOVER TAKEOVER where `other` is a FORCE. */
bool remedy_stands_for(const Remedy *remedy, const Remedy *other);
/* Returns whether `plan` is redundant, because one of `plans` uses only a subset of its remedies and is at least as
 * good. If the data that `plan` loses has not been measured yet, it is assumed to lose none. */
bool plans_cover(const Plans *plans, const Plan *plan);
bool plan_starts_node(const Plan *plan);
bool plan_includes(const Plan *plan, const Plan *part);
bool plan_has_action(const Plan *plan, ActionKind kind, const char *command);
bool plan_has_harm(const Plan *plan, Harm harm);
void plan_append_title(const Plan *plan, Text *out);
/* Times an untested plan, with a pause after each action, and another after each remedy of at least `least_harm`. */
void plan_set_times(Plan *plan, SimSpan action_gap, SimSpan remedy_gap, Harm least_harm);
/* Takes ownership of the plan, and inserts it unless it is redundant. The list stays sorted, the best first. */
void plans_keep(Plans *plans, Plan *plan);
/* Adds the best plans to the diagnosis as repairs, and frees all plans. */
void plans_offer(Diagnosis *diagnosis, Plans *plans, const Survey *survey, bool is_tested);

/* The state of the search for repairs, which carries out each plan on a branch and judges the result. */
typedef struct Search {
    Trial trial;
    /* If true, requests will succeed even without a repair, so a repair must remove every cause. If false, there is a
     * lasting outage, which counts as repaired once requests succeed and no cause will stop them later. */
    bool must_be_healthy;
    bool has_fenced; /* the plan being tested powers a node off, which then has to stay down */
    bool
        fails_operation; /* an unfinished operation cannot go on, so a repair must close its slots */
    bool is_last_pass;   /* no plan has worked so far, so every remedy is tried */
    Holdings holdings;
    Diagnosis now; /* the latest diagnosis of the branch */
} Search;

/* Tests a plan of one remedy on a branch, and adds further remedies until it works. Returns false if it never does. */
bool plan_complete(Search *search, Plan *plan);
/* Runs the plan again on a branch, with each action at its recorded time. Returns whether that repairs the cluster. */
bool plan_replay(Search *search, Plan *plan, TrialClients clients);

/* Adds the likely repairs without testing them on a branch. */
void repairs_guess(Diagnosis *diagnosis, const Survey *survey, const uint64_t *hosts);

#endif
