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

#define STATE_DELAY (200 * SIM_MS) /* cluster_state follows its cause within this time */
#define SHOWN_LEAD  (100 * SIM_MS) /* the usual time from a slide to the end of its episode */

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
    bool drains;        /* for MIGRATE: the sources give away all their slots */
    bool awaited_fsync; /* for DISCARD: the power failed before the fsync of `everysec` */
} RunEvent;

typedef struct Purpose {
    const char *text;    /* a sentence template, or NULL */
    HostId removed;      /* the host for {who} in the template, or HOST_NONE */
    uint64_t known_from; /* the record from which the purpose can be stated */
} Purpose;

typedef struct EventGroup {
    uint32_t first;   /* the index of its first event */
    uint64_t verbs;   /* the VERB_BIT of each of its events */
    uint64_t instant; /* the last record before the time at which the group begins */
    uint64_t failed;  /* number of requests that failed before the group */
    Moment handover;  /* its first planned promotion; seq is 0 if there is none */
    Purpose purpose;  /* of the operation that begins with this group */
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
    bool is_ok, syncs; /* it reports cluster_state:ok; it loads or has the data of its primary */
    bool has_saved;    /* while the host is down: its disk has data */
    bool is_emptied;   /* the host has restarted without data after it was replaced */
    SlotsId emptied_slots; /* the slots that it still owned at that empty restart */
    HostId replacement;    /* the replica that took over the other slots */
    HostId shard, primary;
    HostId data_shard; /* the shard whose keys the host has, or HOST_NONE */
    bool lacks_keys;   /* its data was copied from a replica in Episodes.unsynced */
    SlotsId first_claim, claim;
    uint64_t epoch;
    uint16_t conditions;            /* the server conditions for which an event was added */
    SimTime suspected_at, heard_at; /* when it last suspected a node, and last learned of a FAIL */
    SimTime handover_at;            /* when this primary began to hand over, or SIM_TIME_NEVER */
    HostId successor;
    bool is_too_old;   /* its data was too old for it to start an election */
    Sentence eligible; /* the sentence on what made the replica eligible again */
    /* The remaining fields are only for a client. */
    ClientMap map;
    uint32_t weight;
    bool is_affected, rests; /* rests: its workload is idle */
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
    HostId host; /* HOST_NONE for all hosts */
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
    uint64_t instant;      /* the last record before now.time */

    ARRAY_OF(HostTrack) hosts;
    Samples roles;
    ARRAY_OF(Candidacy) candidacies;
    ARRAY_OF(RuleChange) rule_changes;
    ARRAY_OF(RunEvent) events;
    ARRAY_OF(EventGroup) groups;
    ARRAY_OF(IndexRange) parts; /* the groups of each episode */
    ARRAY_OF(Episode) list;

    HostBits majority; /* the nodes that reach a quorum, if knows_majority */
    bool knows_majority;
    uint64_t formed; /* the record at which the first node joined a cluster, or 0 */
    /* Silences that began before this time have a detection event already. */
    SimTime detected_until;
    /* The outage verbs that have had a group since the last fault or repair. */
    uint64_t outage_verbs;
    SimTime timers[TIMER_COUNT]; /* SIM_TIME_NEVER if not set */
    ARRAY_OF(Explanation) explanations;
    uint64_t explained_causes, explained_records;
    RunEvent forgetting; /* a FORGET event that a later record must confirm; at.seq is 0 if none */
    uint64_t creation;   /* the running operation that creates the first cluster, or 0 */
    uint32_t migration_count;
    ARRAY_OF(uint32_t) migrating;

    uint64_t operation; /* the running operation that has a Purpose, or 0 */
    Purpose purpose;    /* kept here until a group takes it */
    Samples steps;      /* the times of OPERATION_STEP and OPERATION_ENDED */

    ClientParts client_parts;
    uint64_t failed;
    Samples failures;    /* the times and clients of failed requests, a few for each second */
    Samples redirects;   /* running totals of redirects, sampled during migrations */
    Samples resumptions; /* the times at which an owner's cluster_state became ok */
    Samples thaws;       /* the writes at risk of a node when it resumed */
    Samples unsynced;    /* election winners that lack their shard's keys, and whom they replaced */
    HostBits emptied_shards; /* the shards of the winners in `unsynced` */
    Samples latencies;       /* the highest latency in a group so far */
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

/* roles.c tracks the role and the slots of each host. */
/* Counts the shards that were taken over without their keys, except those that a node with the keys owns again. */
uint32_t roles_emptied_shards(const Episodes *self);
void roles_take(Episodes *self, const TraceRecord *record);
void roles_set(Episodes *self, HostId host, HostRole role);
void roles_at(const Episodes *self, uint64_t seq, uint8_t roles[HOSTS_MAX]);

/* The events_*.c files turn records into events. They get each record after the RunFacts, and before roles_take. */
void node_events_take(Episodes *self, const TraceRecord *record);
void node_events_read_conditions(Episodes *self);
void node_events_expire_handovers(Episodes *self);
void admin_events_take(Episodes *self, const TraceRecord *record);
void client_events_take(Episodes *self, const TraceRecord *record);
void client_events_explain(Episodes *self); /* adds the cause of an outage that lasts */

/* groups.c decides which events form a group. */
RunEvent *groups_add(Episodes *self, Verb verb, HostId host, HostId other, uint64_t number);
/* Whether the network heals only to get another fault at the same time. */
bool event_is_superseded(const Episodes *self, const RunEvent *event);
EpisodeKind groups_kind(const Episodes *self, uint32_t group);
IndexRange groups_events(const Episodes *self, IndexRange groups, Moment until);
uint32_t groups_find(const Episodes *self, Moment moment);

/* Decides which groups form an episode, and replaces Episodes.parts (shorten.c). */
void shorten_groups(Episodes *self);

/* template.c fills in the templates of sentences.def with the values of a Clause. */
#define NAMES_MAX 4U
typedef struct Clause {
    /* Templates for the label, the sentence and the short sentence. */
    const char *label, *full, *brief;
    HostBits who, other;
    HostId pairs[2][NAMES_MAX]; /* if is_paired, the hosts of `who` and `other` in matching order */
    uint64_t seq;               /* hosts are named by their roles after this record */
    uint64_t n, m;
    SimSpan t;
    const char *text, *state;
    const char *noun; /* the noun for a count of `who`; NULL to use their roles */
    Text buffer;      /* storage to which `text` may point */
    char name[32];    /* storage to which `state` may point */
    uint32_t times;   /* the number of events, if one host has several */
    uint64_t total;   /* {n} including earlier episodes; 0 if they add nothing */

    bool is_paired, names_zones;
    uint32_t more_links; /* network faults that the sentence leaves out */
    uint32_t names_max;  /* 0 means NAMES_MAX */
} Clause;

const VerbRow *template_verb(Verb verb);
const char *template_text(Sentence sentence);
void template_fill(const Episodes *self, const char *text, const Clause *clause, Text *out);
/* Like template_fill, but starts with a capital letter, and adds a space after an earlier sentence. */
void template_sentence(const Episodes *self, const char *text, const Clause *clause, Text *out);
void template_say(const Episodes *self, Sentence sentence, const Clause *clause, Text *out);
uint32_t template_length(const Text *text); /* without markup */
#define LINE_LENGTH 90U                     /* optional sentences are left out beyond this length */

/* These functions fill a zero-initialized *clause from the events of one verb. The caller frees clause->buffer. */
void clause_of(const Episodes *self, Verb verb, IndexRange events, Moment at, Clause *clause);
void clause_of_network(const Episodes *self, Verb verb, IndexRange events, Clause *clause);

/* event_text.c writes the labels, and the first line of a caption. */
Verb event_text_verb(const Episodes *self, IndexRange groups); /* the verb that names the groups */
void event_text_label(const Episodes *self, IndexRange groups, Episode *episode);
void event_text(const Episodes *self, IndexRange events, Moment at, Text *out);

/* Writes what clients get, the second line of a caption, and returns whether every slot is served. With is_end, the
 * last event needs no reason. */
bool effect_text(const Episodes *episodes, const TraceState *state, SimTime time, bool is_end,
                 Caption *out);

/* state_text.c describes the cluster at the start and the end, and its remaining faults. */
void state_text_start(const Episodes *self, const TraceState *state, Text *out);
void state_text_end(Episodes *self, const TraceState *state, Caption *out);
/* These append the part of a sentence after "but", and return false if there is nothing to say. */
bool state_text_fault(const Episodes *self, const TraceState *state, Text *out);
bool state_text_exposed(const Episodes *self, const TraceState *state, Text *out);

#endif
