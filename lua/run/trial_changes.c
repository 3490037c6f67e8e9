/* trial_changes.c -- chooses and names the changes to try: a fault to omit, or a directive that a cause suggests. */
#include "lua/run/trials.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/episodes/fault_name.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/base/text/emphasis.h"
#include "sim/world/injection.h"
#include "sim/world/query/details.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define OBSTACLE(name)      (UINT64_C(1) << RECORDED_##name)
#define NODE_TIMEOUT_MIN_MS 500U
#define RESTART_SPAN        (50 * SIM_MS) /* a crash that ends this soon is called a restart */
#define AFTERMATH           (7 * SIM_SEC) /* nodes may need this long to rejoin and synchronize */
#define STALE_MAP_MIN       (3 * SIM_SEC) /* every client has an old slot map for a moment */
#define FAULT_PLACES        4U /* directives leave at least this many of the trials to faults */

/* Sets the title and the clause. `pattern` has "@" in the place of `names`, if it names hosts. */
static void set_title(Alternative *change, const char *pattern, const char *names)
{
    int before = (int)strcspn(pattern, "@");
    snprintf(change->clause, sizeof(change->clause), "%.*s%s%s", before, pattern,
             pattern[before] ? names : "", pattern[before] ? pattern + before + 1 : "");
    memcpy(change->title, change->clause, sizeof(change->title));
    if (before > 0) change->title[0] = (char)toupper((unsigned char)change->title[0]);
}

/* --- directives --- */

/* What the configuration files of the nodes have. A flag is set if it holds for any node. */
typedef struct Configured {
    uint32_t node_timeout_ms; /* the longest */
    uint64_t maxmemory;       /* the highest */
    bool needs_coverage, checks_validity, forbids_failover, writes_alone, allows_lag, lacks_aof;
} Configured;

static Configured read_configured(const Sim *sim)
{
    Configured all = {0};
    for (uint32_t host = 0; host < sim_host_count(sim); host++) {
        if (sim_host_is_client(sim, (HostId)host)) continue;
        const NodeConfig *config = sim_host_config(sim, (HostId)host);
        if (config->node_timeout_ms > all.node_timeout_ms)
            all.node_timeout_ms = config->node_timeout_ms;
        if (config->maxmemory > all.maxmemory) all.maxmemory = config->maxmemory;
        all.needs_coverage |= config->require_full_coverage;
        all.checks_validity |= config->replica_validity_factor > 0;
        all.forbids_failover |= config->replica_no_failover != NO_FAILOVER_NO;
        all.writes_alone |= config->min_replicas_to_write == 0;
        all.allows_lag |= config->min_replicas_max_lag_s != 1;
        all.lacks_aof |= !config->appendonly;
    }
    return all;
}

/* Returns whether a replica without keys has lost the link to its primary. */
static bool has_empty_replica(const Sim *sim)
{
    uint32_t count = sim_host_count(sim);
    HostDetails *details = mem_alloc(NULL, count * sizeof(*details));
    bool found = false;
    sim_host_details(sim, details);
    for (const HostDetails *host = details; host < details + count; host++)
        found |=
            host->primary_addr != ADDR_NONE && host->keys == 0 && !host->replication.repl_link_up;
    mem_free(NULL, details, count * sizeof(*details));
    return found;
}

/* Returns whether a node has restarted after a crash without having been replaced, so that its files have counted. */
static bool has_quick_restart(const RunFacts *facts)
{
    for (uint32_t i = 0; i < facts->faults.all.count; i++) {
        const Fault *fault = &facts->faults.all.items[i];
        if (fault->kind == FAULT_EXIT && fault->to != SIM_TIME_NEVER && !fault->is_final &&
            fault->planned == PLANNED_NONE &&
            failovers_successor(&facts->failovers, fault->host, fault->end_seq) == HOST_NONE)
            return true;
    }
    return false;
}

/* Writes the directive for twice as much memory, in the largest unit that gives a whole number. */
static void double_memory(uint64_t bytes, char *out, size_t size)
{
    static const char *const units[] = {"", "kb", "mb", "gb"};
    uint64_t amount = 2 * bytes;
    size_t unit = 0;
    for (; amount % 1024 == 0 && unit + 1 < ARRAY_LENGTH(units); unit++) amount /= 1024;
    snprintf(out, size, "maxmemory %" PRIu64 "%s", amount, units[unit]);
}

static void add_directive(Alternatives *results, const char *title, const char *conf)
{
    Alternative *change = &results->items[results->count++];
    int first = (int)strcspn(conf, "\n");
    *change = (Alternative){.is_directive = true};
    set_title(change, title, "");
    snprintf(change->conf, sizeof(change->conf), "%s", conf);
    snprintf(change->change, sizeof(change->change), "%.*s%s%s", first, conf,
             conf[first] ? ", " : "", conf[first] ? conf + first + 1 : "");
}

/* Adds at most `most` directives to the results. The more specific causes come first. */
static void add_directives(Trials *self, uint32_t most)
{
    Configured has = read_configured(script_sim(self->subject.script));
    const ClientImpact *impact = &self->results.original;
    uint64_t obstacles = episodes_obstacles(self->subject.episodes);
    bool writes_in_vain = impact->discarded + impact->at_risk > 0 &&
                          (obstacles & (OBSTACLE(SPLIT_BRAIN) | OBSTACLE(UNREPLICATED)));
    /* No timeout closes a slot. It only moves the fault to another step of the migration. */
    bool stays_open =
        impact->is_open && (obstacles & (OBSTACLE(OPEN_SLOT) | OBSTACLE(IMPORT_BLOCKED)));
    bool awaits_timeout = writes_in_vain || (obstacles & OBSTACLE(DETECTING));
    /* The promotion of an empty replica abandons the shard's data, although no figure need get worse. */
    bool may_promote = impact->keys_at_risk + impact->lost_keys == 0 ||
                       !has_empty_replica(script_sim(self->subject.script));
    const RunFacts *facts = metrics_facts(self->subject.metrics);
    bool needs_files = facts->empty_restarts.count > 0 ||
                       (impact->discarded + impact->lost_keys > 0 && has_quick_restart(facts));
    bool lacks_memory = (self->conditions & CONDITION_OOM) || impact->evicted > 0;
    char timeout[48], memory[48];
    double_memory(has.maxmemory, memory, sizeof(memory));
    snprintf(timeout, sizeof(timeout), "cluster-node-timeout %u", has.node_timeout_ms / 2);
    const struct {
        bool applies;
        const char *title, *directive;
    } rows[] = {
        {has.forbids_failover && (obstacles & OBSTACLE(NO_FAILOVER)), "replicas may take over",
         "cluster-replica-no-failover no"},
        {has.checks_validity && may_promote &&
             (obstacles & (OBSTACLE(NEVER_SYNCED) | OBSTACLE(STALE_DATA))),
         "any replica may take over", "cluster-replica-validity-factor 0"},
        {self->conditions & CONDITION_NOREPLICAS, "writes need no replica",
         "min-replicas-to-write 0"},
        {has.lacks_aof && (self->conditions & CONDITION_MISCONF), "writes ignore a failed save",
         "stop-writes-on-bgsave-error no"},
        {lacks_memory && has.maxmemory > 0 && has.maxmemory <= INT64_MAX / 2,
         "nodes have more memory", memory},
        {self->conditions & CONDITION_OOM, "full nodes evict keys", "maxmemory-policy allkeys-lru"},
        {has.lacks_aof && needs_files, "writes are logged to disk", "appendonly yes"},
        {episodes_obstacle_span(self->subject.episodes, RECORDED_STALE_MAP) >= STALE_MAP_MIN,
         "clients reload their maps", SCRIPT_REFRESH_OPTION},
        {has.needs_coverage &&
             (obstacles & (OBSTACLE(FAILED_OWNER) | OBSTACLE(UNCOVERED) | OBSTACLE(STILL_MARKED))),
         "healthy shards keep serving", "cluster-require-full-coverage no"},
        /* With the default lag of 10 s, a lost replica still counts until after most node timeouts. */
        {has.writes_alone && writes_in_vain, "writes need a replica",
         "min-replicas-to-write 1\nmin-replicas-max-lag 1"},
        {!has.writes_alone && has.allows_lag && writes_in_vain, "writes need a current replica",
         "min-replicas-max-lag 1"},
        {has.node_timeout_ms / 2 >= NODE_TIMEOUT_MIN_MS && awaits_timeout && !stays_open,
         "failures are detected sooner", timeout},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows) && self->results.count < most; i++) {
        if (rows[i].applies) add_directive(&self->results, rows[i].title, rows[i].directive);
    }
}

/* --- the names of faults --- */

typedef struct FaultWords {
    const char *one, *several; /* the titles for one and for several hosts */
    const char *noun; /* precedes the hosts; NULL if the fault has its name from the verdict */
} FaultWords;

static FaultWords words_of(const Fault *fault)
{
    static const FaultWords kinds[] = {
        [FAULT_NONE] = {"", "", NULL},
        [FAULT_EXIT] = {"@ keeps running", "@ keep running", NULL},
        [FAULT_FREEZE] = {"@ does not freeze", "@ do not freeze", NULL},
        [FAULT_SLOW] = {"@ keeps its speed", "@ keep their speed", NULL},
        [FAULT_DISK_FULL] = {"@ has disk space", "@ have disk space", NULL},
        [FAULT_DISK_SLOW] = {"the disk of @ stays fast", "the disks stay fast", NULL},
        [FAULT_CLOCK] = {"the clock of @ is right", "the clocks are right", "clock jump on"},
        [FAULT_NETWORK] = {"@ stays connected", "the network is not cut", NULL},
        [FAULT_MESSAGE] = {"the message arrives in time", "the messages arrive in time",
                           "lost or late message of"}};
    if (fault->rule && fault->rule->port != PORT_ANY)
        return (FaultWords){"the port of @ stays open", "the ports stay open", NULL};
    if (fault->rule && !rule_cuts(fault->rule))
        return (FaultWords){"the link of @ stays good", "the links stay good", NULL};
    if (fault->reason == EXIT_KILLED && fault->to - fault->from <= RESTART_SPAN)
        return (FaultWords){"@ is not restarted", "@ are not restarted", "restart of"};
    return kinds[fault->kind];
}

/* Returns whether one name can stand for both. A cut has two sides, so it needs its own. */
static bool is_similar(const FaultInjection *a, const FaultInjection *b)
{
    const NetRuleState *rule = a->fault->rule;
    if (rule && rule->port == PORT_ANY && rule_cuts(rule)) return a == b;
    return a->time == b->time && a->fault->reason == b->fault->reason &&
           strcmp(words_of(a->fault).one, words_of(b->fault).one) == 0;
}

static bool follows_similar(const FaultInjections *all, const FaultInjection *injection)
{
    for (const FaultInjection *each = all->items; each < injection; each++)
        if (is_similar(each, injection)) return true;
    return false;
}

/* Names the faults that are similar to `first`, as in "crash of n1 and n2". */
static void name_similar(const RunFacts *facts, const FaultInjection *first,
                         const FaultInjection *end, Alternative *change, Text *out)
{
    const TraceState *state = &facts->outline;
    FaultWords words = words_of(first->fault);
    HostBits hosts = {{0}};
    for (const FaultInjection *each = first; each < end; each++) {
        if (!is_similar(first, each)) continue;
        HostBits own = fault_name_hosts(each->fault, state);
        hosts_add_all(&hosts, own.words);
    }
    uint8_t roles[HOSTS_MAX] = {HOST_ABSENT}; /* a name only depends on which hosts were nodes */
    for (uint32_t i = 0; i < facts->faults.nodes.count; i++) {
        FaultNode node = facts->faults.nodes.items[i];
        if (node.host != HOST_NONE && node.seq < first->fault->seq) roles[node.host] = HOST_EMPTY;
    }
    uint32_t count = hosts_count(&hosts);
    bool is_first = out->size == 0;
    Text names = {0};
    text_append(out, is_first ? "no " : " or ");
    if (words.noun) {
        text_append(out, "%s ", words.noun);
        clause_fill(&(Clause){.who = hosts, .noun = "nodes"}, "{who}", state, roles, out);
    } else {
        fault_name(first->fault, &hosts, state, roles, out);
    }
    if (count > 2) text_append(&names, "%u nodes", count);
    else names_of_hosts(state, hosts.words, NAMES_SENTENCE, &names);
    set_title(change,
              !is_first    ? "these faults do not happen"
              : count == 1 ? words.one
                           : words.several,
              text_chars(&names));
    text_deinit(&names);
}

/* --- faults --- */

/* Returns the exit that this fault is or causes, or NULL. */
static const Fault *resulting_exit(const FaultList *faults, const Fault *fault)
{
    for (const Fault *later = fault;
         later < faults->all.items + faults->all.count && later->seq < fault->end_seq; later++)
        if (later == fault ? fault->kind == FAULT_EXIT : faults_full_disk(faults, later) == fault)
            return later;
    return NULL;
}

/* Returns the time halfway between `restarted` and the next exit of one of the hosts, or 0 if none follows. The margin
 * is needed because an omission can shift the script's later steps in either direction. */
static SimTime expiry_time(const FaultList *faults, const uint64_t *hosts, SimTime restarted)
{
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *next = &faults->all.items[i];
        if (next->kind == FAULT_EXIT && next->from > restarted && bitset_has(hosts, next->host))
            return restarted + (next->from - restarted) / 2;
    }
    return 0;
}

static void describe_omission(const Trials *self, const FaultInjections *all, Alternative *change)
{
    const RunFacts *facts = metrics_facts(self->subject.metrics);
    Text text = {0};
    SimTime restarted = 0, began = SIM_TIME_NEVER;
    for (uint32_t i = 0; i < all->count; i++) {
        const FaultInjection *each = &all->items[i];
        if (each->time != change->time) continue;
        const Fault *stop = resulting_exit(&facts->faults, each->fault);
        if (stop) bitset_add(change->stopped, stop->host);
        if (stop && stop->to != SIM_TIME_NEVER && stop->to > restarted) restarted = stop->to;
        /* As in the story, a shutdown has the time of its exit. Only their commands tell faults of messages apart. */
        SimTime from = each->fault->kind == FAULT_MESSAGE ? each->time : each->fault->from;
        if (from < began) began = from;
        if (!follows_similar(all, each))
            name_similar(facts, each, all->items + all->count, change, &text);
    }
    if (restarted > 0) change->expires = expiry_time(&facts->faults, change->stopped, restarted);
    emphasis_strip(&text);
    snprintf(change->change, sizeof(change->change), "%.120s at %s s", text_chars(&text),
             impact_seconds(began).chars);
    text_deinit(&text);
}

/* A moment at which faults were injected. Its weight is the outage during the worst of them. */
typedef struct FaultMoment {
    SimTime time;
    SimSpan weight;
    bool may_matter; /* one of them, or its aftermath, coincides with harm */
} FaultMoment;
typedef ARRAY_OF(FaultMoment) FaultMoments;

/* Only an outage has a time to compare. A loss can show long after its fault, so any fault may be behind it. */
static bool may_matter(const Trials *self, const Stretches *outages, Stretch fault)
{
    const ClientImpact *impact = &self->results.original;
    if (impact->outage == 0 || impact->is_open || alternative_harm(impact, ALTERNATIVE_LOSS) > 0)
        return true;
    SimTime to = fault.to == SIM_TIME_NEVER ? fault.to : fault.to + AFTERMATH;
    return stretches_within(outages, fault.from, to) > 0;
}

static FaultMoments list_moments(const Trials *self, const FaultInjections *all)
{
    FaultMoments moments = {0};
    Stretches outages = {0};
    /* A restart has no duration, but its consequences do. */
    SimSpan least = read_configured(script_sim(self->subject.script)).node_timeout_ms * SIM_MS;
    metrics_gaps(self->subject.metrics, METRIC_ALL, 0, &outages);
    for (uint32_t i = 0; i < all->count; i++) {
        const Fault *fault = all->items[i].fault;
        SimTime to = fault->to > fault->from + least ? fault->to : fault->from + least;
        FaultMoment moment = {all->items[i].time, stretches_within(&outages, fault->from, to),
                              may_matter(self, &outages, (Stretch){all->items[i].time, to})};
        uint32_t at = 0;
        while (at < moments.count && moments.items[at].time != moment.time) at++;
        if (at == moments.count) array_push(NULL, &moments, moment);
        if (moment.weight > moments.items[at].weight) moments.items[at].weight = moment.weight;
        moments.items[at].may_matter |= moment.may_matter;
    }
    array_deinit(NULL, &outages);
    return moments;
}

static void keep_heaviest(FaultMoments *moments, uint32_t most)
{
    while (moments->count > most) {
        uint32_t lightest = 0;
        for (uint32_t i = 1; i < moments->count; i++) {
            if (moments->items[i].weight <= moments->items[lightest].weight) lightest = i;
        }
        array_remove(moments, lightest);
    }
}

void trials_choose_changes(Trials *self)
{
    Alternatives *results = &self->results;
    FaultInjections injections = injections_find(&metrics_facts(self->subject.metrics)->faults,
                                                 sim_trace(script_sim(self->subject.script)));
    FaultMoments moments = list_moments(self, &injections);
    if (moments.count == 1) array_clear(&moments); /* a run without its only fault shows nothing */
    for (uint32_t i = moments.count; i-- > 0;) {
        if (!moments.items[i].may_matter) array_remove(&moments, i);
    }
    add_directives(self, ALTERNATIVES_MAX -
                             (moments.count < FAULT_PLACES ? moments.count : FAULT_PLACES));
    keep_heaviest(&moments, ALTERNATIVES_MAX - results->count);
    memmove(results->items + moments.count, results->items, results->count * sizeof(Alternative));
    results->count += moments.count;
    for (uint32_t i = 0; i < moments.count; i++) {
        results->items[i] = (Alternative){.time = moments.items[i].time};
        describe_omission(self, &injections, &results->items[i]);
    }
    array_deinit(NULL, &moments);
    array_deinit(NULL, &injections);
}
