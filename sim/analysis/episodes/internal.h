/* internal.h -- what the files of this folder share.
 *
 * An *event* is one thing that happens to one host. Consecutive events form a *group*; events and groups are only ever
 * appended. An episode is one group, or several if there are too many.
 *
 *   episodes.c       reads the trace, and builds the list
 *   roles.c          the role and the slots of each host
 *   events_nodes.c   events of faults, failure detection and failovers
 *   events_admin.c   events of membership and migrations
 *   events_clients.c what clients get, and their recoveries
 *   groups.c         which events form a group
 *   shorten.c        which groups form an episode
 *   template.c       fills in the texts of sentences.def
 *   clauses.c        the values for the sentence of a verb
 *   network.c        the same for network faults
 *   event_text.c     labels, and the first line of a caption
 *   effect_text.c    the second line
 *   reason_text.c    the third line
 *   reason_outage.c  the same while slots are not served
 *   reason_admin.c   the same for operations
 *   state_text.c     the state of the cluster at the start and the end, and remaining faults */
#ifndef ANALYSIS_EPISODES_INTERNAL_H
#define ANALYSIS_EPISODES_INTERNAL_H

#include "sim/analysis/episodes/episodes.h"
#include "sim/analysis/facts/membership.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/config/rules.h"
#include "sim/trace/record.h"

#include <string.h>

#define STATE_DELAY (200 * SIM_MS) /* cluster_state follows its cause within this time */
#define SHOWN_LEAD  (100 * SIM_MS) /* a slide is usually this long before the end of its episode */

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
    bool drains;        /* MIGRATE: its sources give away all their slots */
    bool awaited_fsync; /* DISCARD: the power failed before the fsync of `everysec` */
} RunEvent;

typedef struct Purpose {
    const char *text;    /* a template; NULL: none */
    HostId removed;      /* its {who}; HOST_NONE */
    uint64_t known_from; /* the record from which it can be stated */
} Purpose;

typedef struct EventGroup {
    uint32_t first;   /* event */
    uint64_t verbs;   /* a bit each */
    uint64_t instant; /* the last record before the time at which it begins */
    uint64_t failed;  /* requests, before it */
    Moment handover;  /* its first planned promotion; seq 0: none */
    Purpose purpose;  /* of the operation that begins with it */
} EventGroup;

typedef struct IndexRange {
    uint32_t first, end;
} IndexRange;

typedef struct HostBits {
    uint64_t words[BITSET_WORDS_HOSTS];
} HostBits;

typedef enum HostRole {
    HOST_ABSENT, /* it has not been added, or was removed */
    HOST_EMPTY,  /* a primary without slots, or a server without cluster mode */
    HOST_OWNER,  /* a primary with slots, running or not */
    HOST_REPLACED,
    HOST_REPLICA,
    HOST_IDLE, /* a client without a running workload */
    HOST_CLIENT
} HostRole;

/* A value from record `seq` on. */
typedef struct Sample {
    uint64_t seq, value;
    HostId host;
} Sample;
typedef ARRAY_OF(Sample) Samples;

typedef struct HostTrack {
    HostRole role;
    Membership membership;
    bool has_run, has_served, is_suspected, is_marked, is_forgotten, has_left;
    bool is_ok, syncs;     /* its cluster_state; it loads or has the data of its primary */
    bool has_saved;        /* while it is down: its disk has data */
    bool is_emptied;       /* it has restarted without data after its replacement */
    SlotsId emptied_slots; /* that it kept even so */
    HostId replacement;    /* the replica that took over the other slots */
    HostId shard, primary;
    HostId data_shard; /* the shard whose keys it has; HOST_NONE */
    bool lacks_keys;   /* its data descends from that of a replica in `unsynced` */
    SlotsId first_claim, claim;
    uint64_t epoch;
    uint16_t conditions;            /* those that have an event */
    SimTime suspected_at, heard_at; /* it last suspected a node, or learned of a FAIL */
    SimTime handover_at;            /* of a primary that hands over; else SIM_TIME_NEVER */
    HostId successor;
    bool is_too_old;   /* its data has kept it from an election */
    Sentence eligible; /* if so, what has changed that */
    /* Of a client. */
    ClientMap map;
    uint32_t weight;
    bool is_affected, rests;
    SimTime affected_at, recovered_at, next_failure_sample;
    uint64_t replica_read; /* the first record of one; 0: none */
} HostTrack;

/* A replica schedules an election. */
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
    HostId host; /* HOST_NONE: all */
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
    const RunFacts *facts; /* of `metrics` */
    Moment now;            /* read so far */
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
    uint64_t formed; /* the record at which the first node has joined a cluster; 0: none has */
    SimTime detected_until;      /* silences that began before this have their detection */
    uint64_t outage_verbs;       /* those that have had a group since the last fault or repair */
    SimTime timers[TIMER_COUNT]; /* SIM_TIME_NEVER: not set */
    ARRAY_OF(Explanation) explanations;
    uint64_t explained_causes, explained_records;
    RunEvent forgetting; /* to be confirmed by a later instant; seq 0: none */
    uint64_t creation;   /* the running operation that creates the first cluster; 0 */
    uint32_t migration_count;
    ARRAY_OF(uint32_t) migrating;

    uint64_t operation; /* the running one that has a purpose; 0 */
    Purpose purpose;    /* until a group has taken it */
    Samples steps;      /* the times of OPERATION_STEP and OPERATION_ENDED */

    ClientParts client_parts;
    uint64_t failed;
    Samples failures;        /* their times and clients, a few each second */
    Samples redirects;       /* running totals, in the groups of migrations */
    Samples resumptions;     /* the times at which an owner's cluster_state became ok */
    Samples thaws;           /* the writes at risk of a node when it resumed */
    Samples unsynced;        /* winners without their shard's keys, and whom they replaced */
    HostBits emptied_shards; /* the shards of those */
    Samples latencies;       /* the highest of a group so far */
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

/* roles.c */
/* The shards that were taken over without their keys, unless a node with the keys owns them again. */
uint32_t roles_emptied_shards(const Episodes *self);
void roles_take(Episodes *self, const TraceRecord *record);
void roles_set(Episodes *self, HostId host, HostRole role);
void roles_at(const Episodes *self, uint64_t seq, uint8_t roles[HOSTS_MAX]);

/* events_*.c. The facts have read the record; roles_take has not. */
void node_events_take(Episodes *self, const TraceRecord *record);
void node_events_read_conditions(Episodes *self);
void node_events_expire_handovers(Episodes *self);
void admin_events_take(Episodes *self, const TraceRecord *record);
void client_events_take(Episodes *self, const TraceRecord *record);
void client_events_explain(Episodes *self); /* adds the cause of an outage that lasts */

/* groups.c */
RunEvent *groups_add(Episodes *self, Verb verb, HostId host, HostId other, uint64_t number);
/* Whether the network heals only to get another fault at the same time. */
bool event_is_superseded(const Episodes *self, const RunEvent *event);
EpisodeKind groups_kind(const Episodes *self, uint32_t group);
IndexRange groups_events(const Episodes *self, IndexRange groups, Moment until);
uint32_t groups_find(const Episodes *self, Moment moment);

/* shorten.c: replaces `parts`. */
void shorten_groups(Episodes *self);

/* template.c */
#define NAMES_MAX 4U
typedef struct Clause {
    const char *label, *full, *brief; /* templates */
    HostBits who, other;
    HostId pairs[2][NAMES_MAX]; /* if is_paired, their order */
    uint64_t seq;               /* roles are those after this record */
    uint64_t n, m;
    SimSpan t;
    const char *text, *state;
    const char *noun; /* for a count of `who`; NULL: by their roles */
    Text buffer;      /* may hold `text` */
    char name[32];    /* and this `state` */
    uint32_t times;   /* the events, if a host has several */
    uint64_t total;   /* {n} with that of earlier episodes; 0: there is none */

    bool is_paired, names_zones;
    uint32_t more_links; /* network faults that the sentence leaves out */
    uint32_t names_max;  /* 0: NAMES_MAX */
} Clause;

const VerbRow *template_verb(Verb verb);
const char *template_text(Sentence sentence);
void template_fill(const Episodes *self, const char *text, const Clause *clause, Text *out);
/* The same with a capital letter, and a space after an earlier sentence. */
void template_sentence(const Episodes *self, const char *text, const Clause *clause, Text *out);
void template_say(const Episodes *self, Sentence sentence, const Clause *clause, Text *out);
uint32_t template_length(const Text *text); /* without markup */
#define LINE_LENGTH 90U                     /* optional sentences stop here */

/* clauses.c, network.c. *clause is all zero; the caller releases its buffer. */
void clause_of(const Episodes *self, Verb verb, IndexRange events, Moment at, Clause *clause);
void clause_of_network(const Episodes *self, Verb verb, IndexRange events, Clause *clause);

/* event_text.c */
Verb event_text_verb(const Episodes *self, IndexRange groups); /* the one that names them */
void event_text_label(const Episodes *self, IndexRange groups, Episode *episode);
void event_text(const Episodes *self, IndexRange events, Moment at, Text *out);

/* effect_text.c. Returns whether every slot is served. At the end, the last event needs no reason. */
bool effect_text(const Episodes *episodes, const TraceState *state, SimTime time, bool is_end,
                 Caption *out);

/* state_text.c */
void state_text_start(const Episodes *self, const TraceState *state, Text *out);
void state_text_end(Episodes *self, const TraceState *state, Caption *out);
/* Append the part after "but"; false if there is nothing to say. */
bool state_text_fault(const Episodes *self, const TraceState *state, Text *out);
bool state_text_exposed(const Episodes *self, const TraceState *state, Text *out);

#endif
