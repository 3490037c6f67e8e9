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

#include <string.h>

#define STATE_DELAY (200 * SIM_MS) /* cluster_state changes within this time of its cause */
#define SHOWN_LEAD  (100 * SIM_MS) /* an episode is usually pictured this long before its end */

typedef enum Verb {
#define VERB(NAME, ...) VERB_##NAME,
#include "sim/analysis/episodes/sentences.def"
    VERB_COUNT
} Verb;
_Static_assert(VERB_COUNT <= 64, "a set of verbs is one word");
#define VERB_BIT(verb) (UINT64_C(1) << (verb))

typedef enum Sentence {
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
    uint64_t number;    /* a count, a duration, or the index of a fault, migration or explanation */
    bool drains;        /* for VERB_MIGRATE: the sources give away all their slots */
    bool awaited_fsync; /* for VERB_DISCARD: a power loss came before the writes' fsync */
} RunEvent;

typedef struct Purpose {
    const char *text;    /* the template of a sentence on an operation's goal, or NULL */
    HostId removed;      /* the node that the operation replaces, or HOST_NONE */
    uint64_t known_from; /* the first record from which a caption is allowed to state the goal */
} Purpose;

typedef struct EventGroup {
    uint32_t first;   /* the index of the group's first event in Episodes.events */
    uint64_t verbs;   /* a bit for each kind of event (Verb) in the group */
    uint64_t instant; /* the last record with an earlier time than the group's first event */
    uint64_t failed;  /* number of requests that failed before the group */
    Moment handover;  /* the group's first promotion by CLUSTER FAILOVER; seq is 0 if none */
    Purpose purpose;  /* the goal of the administrative operation that begins with this group */
} EventGroup;

typedef struct IndexRange {
    uint32_t first, end;
} IndexRange;

typedef struct HostBits {
    uint64_t words[BITSET_WORDS_HOSTS];
} HostBits;

typedef enum HostRole {
    HOST_ABSENT, /* the host has not been added, or was removed */
    HOST_EMPTY,  /* a primary without slots, or a server without cluster mode */
    HOST_OWNER,  /* a primary with slots, running or not */
    HOST_REPLACED,
    HOST_REPLICA,
    HOST_IDLE, /* a client without a running workload */
    HOST_CLIENT
} HostRole;

/* A Sample is a value that applies from record `seq` on. */
typedef struct Sample {
    uint64_t seq, value;
    HostId host;
} Sample;
typedef ARRAY_OF(Sample) Samples;

typedef struct HostTrack {
    HostRole role;
    Membership membership;
    bool has_run, has_served, is_suspected, is_marked, is_forgotten, has_left;
    /* is_ok: the node reports cluster_state:ok. syncs: it is loading, or has, the data of its primary. */
    bool is_ok, syncs;
    bool has_saved;  /* while the host is down: its disk has data */
    bool is_emptied; /* a failover replaced this primary, and it then restarted without data */
    SlotsId emptied_slots; /* slots that it kept in a failover, but whose keys a restart erased */
    HostId replacement;    /* the replica that a failover promoted in this host's place */
    HostId shard, primary;
    HostId data_shard; /* the shard whose keys the host has, or HOST_NONE */
    bool lacks_keys; /* its data comes from a replica that was promoted without its shard's keys */
    SlotsId first_claim, claim;
    uint64_t epoch;
    uint16_t conditions;            /* CONDITION_* flags, such as OOM, that already have an event */
    SimTime suspected_at, heard_at; /* when it last suspected a node, and last learned of a FAIL */
    SimTime handover_at;            /* when its CLUSTER FAILOVER began, or SIM_TIME_NEVER */
    HostId successor;
    bool is_too_old;   /* its data was too old for it to start an election */
    Sentence eligible; /* the sentence on why the replica could stand for election again */
    /* The remaining fields are only for a client. */
    ClientMap map;
    uint32_t weight;
    /* is_affected: a request failed or was overdue, and no recovery has followed. rests: the workload is idle. */
    bool is_affected, rests;
    SimTime affected_at, recovered_at, next_failure_sample;
    uint64_t replica_read; /* the record of its first read from a replica, or 0 */
} HostTrack;

/* Records that a replica has scheduled an election. */
typedef struct Candidacy {
    SimTime time;
    HostId host, primary;
    Sentence why_late;
} Candidacy;

typedef struct Explanation {
    Text text;
    bool needs_repair;
} Explanation;

typedef struct RuleChange {
    uint64_t seq;
    HostId host; /* the host whose version rules change; HOST_NONE for all hosts */
    Rules rules;
} RuleChange;

typedef enum EpisodeTimer {
    TIMER_CONDITIONS,
    TIMER_HANDOVER,
    TIMER_EXPLAIN,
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
    ARRAY_OF(Candidacy) candidacies;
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
    ARRAY_OF(Explanation) explanations;
    uint64_t explained_causes, explained_records;
    RunEvent forgetting; /* a peer's removal that may be a FORGET or a RESET; at.seq is 0 if none */
    uint64_t creation;   /* the first record of the initial cluster creation while it runs, or 0 */
    uint32_t migration_count;
    ARRAY_OF(uint32_t) migrating;

    uint64_t operation; /* the first record of the operation that `purpose` describes, or 0 */
    Purpose purpose;    /* the running operation's goal, until it is stored with its first events */
    Samples steps;      /* when administrative operations took a step or ended */

    ClientParts client_parts;
    uint64_t failed;
    Samples failures;    /* the times and clients of failed requests, a few for each second */
    Samples redirects;   /* running totals of redirects, sampled during migrations */
    Samples resumptions; /* the times at which an owner's cluster_state became ok */
    Samples thaws;       /* for each frozen node that resumed: its acknowledged writes at risk */
    Samples unsynced;    /* election winners that lack their shard's keys, and whom they replaced */
    HostBits emptied_shards; /* the shards whose promoted replica lacked their keys */
    Samples latencies;       /* a sample each time a request is the slowest so far in its episode */
};

static inline uint32_t hosts_count(const HostBits *hosts)
{
    return bitset_count(hosts->words, BITSET_WORDS_HOSTS);
}

static inline bool hosts_equal(const HostBits *a, const HostBits *b)
{
    return memcmp(a, b, sizeof(*a)) == 0;
}

static inline void hosts_add_all(HostBits *hosts, const uint64_t *others)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) hosts->words[i] |= others[i];
}

static inline HostBits hosts_one(HostId host)
{
    HostBits hosts = {{0}};
    bitset_add(hosts.words, host);
    return hosts;
}

static inline Sample samples_at(const Samples *samples, uint64_t seq)
{
    uint32_t count = array_until(samples, seq);
    return count > 0 ? samples->items[count - 1] : (Sample){0};
}

static inline EventGroup *groups_last(const Episodes *self)
{
    return &self->groups.items[self->groups.count - 1];
}

static inline const RunEvent *groups_opener(const Episodes *self, uint32_t group)
{
    return &self->events.items[self->groups.items[group].first];
}

/* Counts the shards whose promoted replica lacked their keys, unless a node that has the keys is now their primary. */
uint32_t roles_emptied_shards(const Episodes *self);
void roles_take(Episodes *self, const TraceRecord *record);
void roles_set(Episodes *self, HostId host, HostRole role);
void roles_at(const Episodes *self, uint64_t seq, uint8_t roles[HOSTS_MAX]);

/* These functions turn records into events. They get each record after self->facts has, and before roles_take. */
void node_events_take(Episodes *self, const TraceRecord *record);
void node_events_read_conditions(Episodes *self);
void node_events_expire_handovers(Episodes *self);
void admin_events_take(Episodes *self, const TraceRecord *record);
void client_events_take(Episodes *self, const TraceRecord *record);
/* Diagnoses an outage that lasts, and adds an event with its cause. */
void client_events_explain(Episodes *self);

/* Appends an event, which joins the last group of events or begins a new one, and returns it. */
RunEvent *groups_add(Episodes *self, Verb verb, HostId host, HostId other, uint64_t number);
/* Returns whether the event is a healing of the network that another network fault follows at the same time. */
bool event_is_superseded(const Episodes *self, const RunEvent *event);
EpisodeKind groups_kind(const Episodes *self, uint32_t group);
IndexRange groups_events(const Episodes *self, IndexRange groups, Moment until);
uint32_t groups_find(const Episodes *self, Moment moment);

/* Rebuilds Episodes.parts, merging neighbouring groups of events until at most EPISODES_MAX episodes remain. */
void shorten_groups(Episodes *self);

/* A sentence names at most this many hosts, and otherwise counts them. */
#define NAMES_MAX 4U
typedef struct Clause {
    /* The templates for an episode's short title, for its sentence, and for a shorter one to combine with others. */
    const char *label, *full, *brief;
    HostBits who, other;
    HostId pairs[2][NAMES_MAX]; /* if is_paired, the hosts of `who` and `other` in matching order */
    uint64_t seq; /* the record at which to look up the hosts' roles, such as "primary" */
    uint64_t n, m;
    SimSpan t;
    const char *text, *state;
    const char *noun; /* the noun in "3 primaries" for `who`; NULL to derive it from their roles */
    Text buffer;      /* storage to which `text` may point */
    char name[32];    /* storage to which `state` may point */
    uint32_t times;   /* the N of "(N times)", if a host has several such events; else 0 */
    uint64_t total;   /* the run's lost writes so far; 0 if this episode has the first losses */

    bool is_paired, names_zones;
    uint32_t more_links; /* network faults that the sentence leaves out */
    uint32_t names_max;  /* the most hosts to list by name; 0 means NAMES_MAX */
} Clause;

const VerbRow *template_verb(Verb verb);
const char *template_text(Sentence sentence);
void template_fill(const Episodes *self, const char *text, const Clause *clause, Text *out);
/* Appends the filled-in template `text` as a sentence: capitalized, and after a space if *out is not empty. */
void template_sentence(const Episodes *self, const char *text, const Clause *clause, Text *out);
void template_say(const Episodes *self, Sentence sentence, const Clause *clause, Text *out);
uint32_t template_length(const Text *text); /* its length without the markup characters */
#define LINE_LENGTH 90U /* a caption line beyond this length omits optional text */

/* These two choose the sentence and its values for all events of one kind. Zero *clause first; free its `buffer`. */
void clause_of(const Episodes *self, Verb verb, IndexRange events, Moment at, Clause *clause);
void clause_of_network(const Episodes *self, Verb verb, IndexRange events, Clause *clause);

/* Returns the kind of event that gives its title to the episode made of these event groups. */
Verb event_text_verb(const Episodes *self, IndexRange groups);
void event_text_label(const Episodes *self, IndexRange groups, Episode *episode);
void event_text(const Episodes *self, IndexRange events, Moment at, Text *out);

/* Writes what clients get, and why, as the second and third lines of a caption. Returns whether every slot is served.
 * With is_end, for the end of the run, the third line explains only an outage. */
bool effect_text(const Episodes *episodes, const TraceState *state, SimTime time, bool is_end,
                 Caption *out);

/* Appends a sentence on the cluster's initial layout: its numbers of primaries and replicas, and its slots. */
void state_text_start(const Episodes *self, const TraceState *state, Text *out);
void state_text_end(Episodes *self, const TraceState *state, Caption *out);
/* These two end the sentence "All slots are served, but ..." with a fault or missing replicas; false if none. */
bool state_text_fault(const Episodes *self, const TraceState *state, Text *out);
bool state_text_exposed(const Episodes *self, const TraceState *state, Text *out);

#endif
