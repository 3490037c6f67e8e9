/* internal.h -- This header declares the types and functions that the files of sim/analysis/episodes share.
 *
 * An *event* is one thing that happens to one host, and its *verb* says what. Consecutive events form a *group*; events
 * and groups are only ever appended. An episode is one group, or several if there are too many groups. */
#ifndef ANALYSIS_EPISODES_INTERNAL_H
#define ANALYSIS_EPISODES_INTERNAL_H

#include "sim/analysis/episodes/episodes.h"
#include "sim/analysis/facts/membership.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/config/rules.h"
#include "sim/trace/record.h"

#define STATE_DELAY (200 * SIM_MS) /* cluster_state changes within this time of its cause */
#define FAULT_DELAY (20 * SIM_MS)  /* the harm of a fault is assessed this long after it */
#define FLAP_TIME   (3 * SIM_SEC)  /* an outage that recurs within this time stays one episode */
#define SHOWN_LEAD  (100 * SIM_MS) /* an episode is usually pictured this long before its end */

typedef enum Verb {
#define VERB(NAME, ...) VERB_##NAME,
#include "sim/analysis/episodes/sentences.def"
    VERB_COUNT
} Verb;
/* The verbs up to VERB_QUESTION share one bit, because each is alone in its episode. */
static_assert(VERB_COUNT - VERB_QUESTION <= 64, "a set of verbs is one word");
#define VERB_BIT(verb) (UINT64_C(1) << ((verb) > VERB_QUESTION ? (verb) - VERB_QUESTION : 0))

typedef enum Sentence {
    SENTENCE_NONE,
#define SENTENCE(NAME, text) SENTENCE_##NAME,
#include "sim/analysis/episodes/sentences.def"
} Sentence;

typedef struct VerbRow {
    EpisodeKind kind;
    uint32_t weight;
    const char *label, *full, *brief;
} VerbRow;

typedef struct RunEvent {
    Moment at;
    Verb verb;
    HostId host, other;
    uint64_t number;  /* a count, a duration, or the index of a fault, migration or harm */
    Sentence rule;    /* the rule behind the event, or how data was lost */
    Sentence wording; /* replaces the sentence of the verb */
    uint32_t voters;  /* the number of primaries that its rule names */
    uint64_t done;    /* for VERB_HANDOVER: the record of its promotion in the same group, or 0 */
} RunEvent;

typedef struct EventGroup {
    uint32_t first;   /* the index of the group's first event in Episodes.events */
    uint32_t before;  /* the index of the harm that the previous group reports */
    uint64_t verbs;   /* a bit for each kind of event (Verb) in the group */
    uint64_t instant; /* the last record with an earlier time than the group's first event */
    Moment handover;  /* the group's first promotion by CLUSTER FAILOVER; seq is 0 if none */
} EventGroup;

typedef struct IndexRange {
    uint32_t first, end;
} IndexRange;

/* A Sample is a value that applies from record `seq` on. */
typedef struct Sample {
    uint64_t seq, value;
    HostId host;
} Sample;
typedef ARRAY_OF(Sample) Samples;

/* A replica's link to its primary, from one moment on. */
typedef struct ReplicaLink {
    Moment at;
    HostId replica, primary; /* the primary is HOST_NONE if the host is no longer a replica */
    bool is_up;
} ReplicaLink;

#define BLAMED_MAX 4U

typedef struct Blame {
    uint32_t faults[BLAMED_MAX], count; /* indexes into RunFacts.faults */
} Blame;

/* What clients suffer at one moment, and why. It holds until the next assessment that differs. */
typedef struct Harm {
    Moment at;
    SimTime since;       /* the first change that has led to this assessment */
    uint32_t slots;      /* that the clients who are worst off cannot write to */
    uint32_t unreadable; /* how many of those they cannot read either */
    Sentence share;      /* the sentence on those slots; SENTENCE_NONE if all are served */
    HostBits hosts; /* those clients, unless they are all; or the subject of SENTENCE_NO_WRITES */
    bool is_felt;   /* a client has had a failed or overdue request, and has not recovered */
    bool stops_importer; /* see obstacle_stops_importer */
    RecordedCause obstacle, risk;
    /* The question that the obstacle answers, or WHY_COUNT if it was found otherwise. The query has no state. */
    CauseQuestion question;
    CauseQuery query;
    Blame blame;
} Harm;
static_assert(RECORDED_COUNT <= 64, "a set of forms is one word");

/* The result of the last diagnosis, and the number of events and the recorded obstacle at that time. */
typedef struct Diagnosed {
    uint32_t events;
    CauseForm recorded;
    RecordedCause cause;
} Diagnosed;

typedef struct HostTrack {
    HostRole role;
    Membership membership;
    bool has_run, has_served, is_suspected, is_marked, is_forgotten, has_left;
    bool is_down;  /* the node has had cluster_state:ok, or has restarted, and now has `fail` */
    bool is_ok;    /* the node has cluster_state:ok */
    Reason reason; /* for its last cluster_state:fail */
    bool defers_refusal; /* that state has no event yet; see node_events_confirm_refusals */
    bool syncs;          /* the node is loading, or has, the data of its primary */
    /* It has won the same election again after a demotion. With that old epoch, it replaces no primary. */
    bool has_old_votes;
    HostId shard, primary;
    SlotsId first_claim, claim;
    SlotsId wiped_claim; /* its slots before its disk was wiped; other nodes still list them */
    uint64_t epoch;
    SimTime mark_new_until; /* until then, its last FAIL mark can be what makes a node refuse */
    uint16_t conditions;    /* CONDITION_* flags, such as OOM, that already have an event */
    /* When a CLUSTER FAILOVER of this primary began, or SIM_TIME_NEVER; and the replica that it was sent to. */
    SimTime handover_at;
    HostId successor;
    bool is_forced;
    bool cannot_save; /* the process has logged that it cannot write nodes.conf */
    uint32_t call; /* the number and the record of the last command that the scenario sent to it */
    uint64_t call_seq;
    SimTime risk_at; /* since when writes that it has acknowledged are at risk */
    bool has_risk;
    /* The writes that its last full synchronization has erased; `number` is 0 if there were none. */
    RunEvent discard;
    uint32_t link;           /* 1 + the index of its last entry in Episodes.links, or 0 */
    uint64_t writes;         /* the writes of workloads that it has acknowledged */
    uint32_t counted_faults; /* the number of faults at its last entry in Episodes.writes */
    /* The remaining fields are only for a client. */
    ClientMap map;
    uint32_t weight; /* the requests that each simulated one stands for; 0 means 1 */
    /* is_affected: a request failed or was overdue, and no recovery has followed. rests: the workload is idle. */
    bool is_affected, rests;
    SimTime affected_at;
    SimTime settled_at; /* by then, requests sent before the last wait ended count as waiting */
} HostTrack;

typedef struct RuleChange {
    uint64_t seq;
    HostId host; /* the host whose version rules change; HOST_NONE for all hosts */
    Rules rules;
} RuleChange;

/* An operation that has a list of steps, such as a scale-out or a rolling restart. */
typedef struct PlannedOperation {
    uint64_t seq; /* its first record */
    char name[32];
    SimTime begin;
    uint32_t restarts; /* the nodes in the first plan of a rolling restart; else 0 */
    HostBits restarted;
    bool has_failed;
} PlannedOperation;

typedef enum EpisodeTimer {
    TIMER_CONDITIONS,
    TIMER_HANDOVER,
    TIMER_REFUSALS,
    TIMER_ASSESS,
    TIMER_CONFIRM,
    TIMER_COUNT
} EpisodeTimer;

struct Episodes {
    const Trace *trace;
    Metrics *metrics;
    bool owns_metrics;
    const RunFacts *facts; /* owned by `metrics` */
    Moment now;            /* the moment up to which the trace has been read */
    uint64_t instant;      /* the last record with an earlier time than now.time */

    ARRAY_OF(HostTrack) hosts;
    Samples roles;
    ARRAY_OF(ReplicaLink) links;
    Samples writes; /* HostTrack.writes, before a host's first write after each new fault */
    ARRAY_OF(RuleChange) rule_changes;
    ARRAY_OF(RunEvent) events;
    ARRAY_OF(EventGroup) groups;
    ARRAY_OF(IndexRange) parts; /* for each episode, its range of indexes in `groups` */
    ARRAY_OF(Episode) list;

    HostBits majority; /* the nodes that reach a quorum, if knows_majority */
    bool knows_majority;
    uint64_t formed; /* the record at which the first node joined a cluster, or 0 */
    /* Suspecting a node that fell silent before this time begins no new episode, as an earlier one covers its fault. */
    SimTime detected_until;
    /* A bit for each kind of outage event (Verb) that has occurred since the last fault or repair. */
    uint64_t outage_verbs;
    SimTime timers[TIMER_COUNT]; /* when each EpisodeTimer is due; SIM_TIME_NEVER if not set */
    ARRAY_OF(Harm) harms;        /* the first one is empty */
    SimTime changed_at;          /* the first change since the last assessment */
    uint64_t forms;              /* see episodes_obstacles */
    Diagnosed diagnosed;
    /* cluster-require-full-coverage, as it was read when there were this many groups */
    bool needs_coverage;
    uint32_t coverage_groups;
    uint32_t failed_checks, excused_checks, open_operations;
    HostBits evictors;       /* the hosts that have ever evicted keys */
    HostBits cross_slot;     /* the clients with a request whose keys were in different slots */
    uint64_t last_operation; /* its first record, or 0 */
    TraceState
        state; /* the whole state at the last assessment; it only advances for the next one */
    RunEvent forgetting; /* a peer's removal that may be a FORGET or a RESET; at.seq is 0 if none */
    HostBits starts_down; /* the nodes that were down when a twin was copied */
    uint64_t creation;    /* the first record of the initial cluster creation while it runs, or 0 */
    uint32_t migration_count;
    ARRAY_OF(uint32_t) migrating;
    ARRAY_OF(PlannedOperation) operations;

    ClientParts client_parts;

    Sim *sim; /* may be NULL */
    Verdict verdict;
    Moment judged, judged_end; /* `now`, and the end of the trace, for which `verdict` holds */
};

static inline EventGroup *groups_last(const Episodes *self)
{
    return &self->groups.items[self->groups.count - 1];
}

static inline const RunEvent *groups_opener(const Episodes *self, uint32_t group)
{
    return &self->events.items[self->groups.items[group].first];
}

/* Returns whether the host accepts writes now. */
static inline bool roles_serves(const Episodes *self, HostId host)
{
    return observed_result(&self->facts->outline.hosts.items[host], ACCESS_WRITE) == RESULT_SERVED;
}

void roles_take(Episodes *self, const TraceRecord *record);
void roles_set(Episodes *self, HostId host, HostRole role);
void roles_at(const Episodes *self, uint64_t seq, uint8_t roles[HOSTS_MAX]);

/* These functions turn records into events. They get each record after self->facts has, and before roles_take. */
void node_events_take(Episodes *self, const TraceRecord *record);
void node_events_read_conditions(Episodes *self);
void node_events_expire_handovers(Episodes *self);
/* Adds the deferred events of the nodes that still reply CLUSTERDOWN, or of all if a request has failed. */
void node_events_confirm_refusals(Episodes *self, bool has_failed_request);
void loss_events_take(Episodes *self, const TraceRecord *record);
void admin_events_take(Episodes *self, const TraceRecord *record);
/* Returns the operation that began with record `seq`, or NULL if it has no list of steps. */
PlannedOperation *admin_events_operation(const Episodes *self, uint64_t seq);
/* Returns the name of the administrative command in a line, or NULL. */
const char *admin_events_command(TraceText line);
#define ERROR_REPLY "-ERR "
void client_events_take(Episodes *self, const TraceRecord *record);

void replication_take(Episodes *self, const TraceRecord *record); /* after roles_take */
void replication_count_write(Episodes *self, HostId client, HostId primary);

void harm_take(Episodes *self, const TraceRecord *record);
void harm_note_change(Episodes *self, bool is_fault); /* schedules harm_assess */
void harm_assess(Episodes *self);
/* Begins a new episode if the harm has differed for a while from what the last one reports. */
void harm_confirm(Episodes *self);
uint32_t harm_reported(const Episodes *self); /* by the last group, as an index into `harms` */

/* Appends an event, which joins the last group of events or begins a new one, and returns it. */
RunEvent *groups_add(Episodes *self, Verb verb, HostId host, HostId other, uint64_t number);
/* Returns whether the event is a healing of the network that another network fault follows at the same time. */
bool event_is_superseded(const Episodes *self, const RunEvent *event);
EpisodeKind groups_kind(const Episodes *self, uint32_t group);
IndexRange groups_events(const Episodes *self, IndexRange groups, Moment until);
uint32_t groups_find(const Episodes *self, Moment moment);
/* A node that is down at the start of a twin has failed in an unknown way, at an unknown time. */
bool groups_fault_precedes_run(const Episodes *self, const Fault *fault);
const RunEvent *groups_event_at(const Episodes *self,
                                uint64_t seq); /* of a fault's record, or NULL */

/* Rebuilds Episodes.parts, merging neighbouring groups of events until at most EPISODES_MAX episodes remain. */
void shorten_groups(Episodes *self);

/* The sentence about all events of one kind in an episode. */
typedef struct EventClause {
    /* The templates for an episode's short title, for its sentence, and for a shorter one to combine with others. */
    const char *label, *full, *brief;
    Clause values;
    uint64_t seq;        /* the record at which to look up the hosts' roles, such as "primary" */
    Text buffer;         /* storage to which values.text may point */
    char name[32];       /* storage to which values.state may point */
    uint32_t times;      /* the N of "(N times)", if a host has several such events; else 0 */
    bool lacks_other;    /* one of the events has no second host */
    uint32_t more_links; /* network faults that the sentence leaves out */
} EventClause;

const VerbRow *template_verb(Verb verb);
const char *template_text(Sentence sentence);
/* These are clause_fill and clause_append, with the roles that the hosts had at record `seq`. */
void template_fill(const Episodes *self, uint64_t seq, const char *text, const Clause *clause,
                   Text *out);
void template_sentence(const Episodes *self, uint64_t seq, const char *text, const Clause *clause,
                       Text *out);
/* Continues the sentence in *out, if there is one, with `joint` and this text. */
void template_join(const Episodes *self, uint64_t seq, const char *joint, const char *text,
                   const Clause *clause, Text *out);
/* Replaces the last full stop with a suffix such as " (3 times).", unless the count is 0. */
void template_suffix(const Episodes *self, Sentence sentence, uint64_t count, Text *out);
uint32_t template_length(const Text *text); /* its length without the markup characters */
#define LINE_LENGTH 90U /* a caption line beyond this length omits optional text */

/* These two choose the sentence and its values for all events of one kind. Zero *clause first; free its `buffer`. */
void clause_of(const Episodes *self, Verb verb, IndexRange events, Moment at, EventClause *clause);
void clause_of_network(const Episodes *self, Verb verb, IndexRange events, EventClause *clause);

/* Returns the kind of event that gives its title to the episode made of these event groups. */
Verb event_text_verb(const Episodes *self, IndexRange groups);
void event_text_label(const Episodes *self, IndexRange groups, Episode *episode);

#endif
