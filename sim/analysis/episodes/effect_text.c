/* effect_text.c -- This file writes the second line of a caption: what clients get. Its first part reports the results
 * of their requests in the episode, and its second part what is waiting or at risk at one moment. */
#include "sim/analysis/episodes/caption.h"

#include "sim/analysis/facts/availability.h"
#include "sim/analysis/facts/sides.h"
#include "sim/trace/acquainted.h"

#define FEW_SLOTS    (SLOT_COUNT / 200U) /* these would round to 0%, so they are counted */
#define SLOW_REQUEST (5 * SIM_MS)        /* after a fault, a latency from this on is named */

/* Rounds a share that is not 0. Only the whole is 100%. */
static uint64_t percent_of(uint64_t part, uint64_t whole)
{
    uint64_t percent = (100 * part + whole / 2) / whole;
    return percent == 0 ? 1 : percent - (percent == 100 && part < whole);
}

/* --- the requests --- */

/* The requests of some clients. */
typedef struct ClientGroup {
    HostBits clients, waiting_clients;
    RequestCounts counts;
    uint64_t waiting;
} ClientGroup;

static void add_client(ClientGroup *group, HostId client, RequestCounts counts, uint32_t waiting)
{
    bitset_add(group->clients.words, client);
    group->counts.served += counts.served;
    group->counts.late += counts.late;
    group->counts.failed += counts.failed;
    group->counts.redirects += counts.redirects;
    if (counts.slowest > group->counts.slowest) group->counts.slowest = counts.slowest;
    group->waiting += waiting;
    if (waiting > 0) bitset_add(group->waiting_clients.words, client);
}

/* Returns the moment up to which requests are counted. Its `seq` is UINT64_MAX if only its time is a limit. */
static Moment measured_until(const Captioning *self, bool is_whole)
{
    const Episodes *episodes = self->episodes;
    if (!is_whole) return (Moment){UINT64_MAX, self->time / REQUESTS_PERIOD * REQUESTS_PERIOD};
    if (self->groups.end < episodes->groups.count)
        return groups_opener(episodes, self->groups.end)->at;
    return (Moment){episodes->now.seq + 1, episodes->now.time};
}

static void say_affected(const Captioning *self, const ClientGroup *group, Clause clause)
{
    const RequestCounts *counts = &group->counts;
    clause.n = counts->failed + counts->late;
    clause.m = clause.n + counts->served;
    Sentence sentence = counts->late == 0 ? SENTENCE_SOME_FAILED : SENTENCE_SOME_FAILED_LATE;
    if (counts->failed == 0) sentence = SENTENCE_SOME_LATE;
    if (counts->failed == clause.m && clause.m != 2) sentence = SENTENCE_ALL_FAILED;
    if (clause.n == 0) sentence = SENTENCE_SERVED_SOME;
    if (clause.m == 0) sentence = SENTENCE_SERVED_NONE;
    captioning_say(self, sentence, clause, &self->out->effect);
    /* A share that would round to 0% or 100% is left out. */
    if (sentence != SENTENCE_ALL_FAILED && 200 * clause.n >= clause.m && clause.n > 0 &&
        (clause.n == clause.m || 200 * clause.n < 199 * clause.m))
        template_suffix(self->episodes, SENTENCE_SHARE, percent_of(clause.n, clause.m),
                        &self->out->effect);
}

static void say_unaffected(const Captioning *self, const RequestCounts *counts, SimSpan span)
{
    const RunEvent *opener = &self->episodes->events.items[self->events.first];
    bool is_fault = template_verb(opener->verb)->kind == EPISODE_FAULT;
    Sentence sentence = SENTENCE_NONE_FAILED;
    if (self->groups.end == self->groups.first + 1 &&
        counts->slowest >= (is_fault ? SLOW_REQUEST : WAITING_MIN))
        sentence = SENTENCE_NONE_FAILED_SLOW;
    if (opener->verb == VERB_MIGRATE && counts->redirects > 0) sentence = SENTENCE_REDIRECTED;
    captioning_say(
        self, sentence,
        (Clause){.m = counts->served, .n = counts->redirects, .t = span, .u = counts->slowest},
        &self->out->effect);
}

/* Returns " of shop" for these clients, or "" if they are all that have sent requests. The text is kept in *buffer. */
static const char *name_clients(const Captioning *self, const HostBits *clients, bool are_all,
                                Text *buffer)
{
    text_clear(buffer);
    if (!are_all)
        clause_fill(&(Clause){.who = *clients, .names_max = 2}, template_text(SENTENCE_OF_CLIENTS),
                    self->state, self->roles, buffer);
    return text_chars(buffer);
}

/* Reports the requests that have ended in the episode, and then those that are waiting. If only some clients are
 * affected, the counts are theirs. Returns whether any is. */
static bool say_requests(const Captioning *self, bool is_whole)
{
    ClientGroup affected = {0}, others = {0};
    Moment begin = groups_opener(self->episodes, self->groups.first)->at,
           end = measured_until(self, is_whole);
    SimSpan span = clock_since(end.time, begin.time);
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        RequestCounts counts = requests_between(self->episodes, (HostId)i, begin, end);
        uint32_t waiting = self->state->hosts.items[i].observed.waiting;
        if (counts.failed + counts.late + waiting > 0)
            add_client(&affected, (HostId)i, counts, waiting);
        else if (counts.served > 0) add_client(&others, (HostId)i, counts, 0);
    }
    bool is_affected = hosts_count(&affected.clients) > 0, has_others = others.counts.served > 0;
    Text whose = {0};
    Clause clause = {.t = span, .text = name_clients(self, &affected.clients, !has_others, &whose)};
    bool has_ended = affected.counts.served + affected.counts.late + affected.counts.failed > 0;
    if (is_affected && (has_ended || span >= REQUESTS_PERIOD))
        say_affected(self, &affected, clause);
    if (is_affected && has_others)
        captioning_say(self, SENTENCE_OTHERS_SERVED,
                       (Clause){.who = others.clients, .names_max = 2}, &self->out->effect);
    if (!is_affected && has_others) say_unaffected(self, &others.counts, span);
    self->out->measured_size = self->out->effect.size;
    clause.n = affected.waiting;
    clause.text = name_clients(
        self, &affected.waiting_clients,
        !has_others && hosts_equal(&affected.waiting_clients, &affected.clients), &whose);
    if (clause.n > 0) captioning_say(self, SENTENCE_WAITING, clause, &self->out->effect);
    text_deinit(&whose);
    return is_affected;
}

/* --- the slots --- */

/* Returns a node that stands for a client on the majority side: if possible, one that reaches all nodes there. */
static HostId majority_place(const Captioning *self)
{
    const CauseQuery *query = &self->query;
    uint32_t count = hosts_count(&query->majority);
    for (uint32_t i = 0; i < self->state->hosts.count; i++)
        if (hosts_has(&query->majority, i) &&
            sides_count_reached(self->state, (HostId)i, query->majority.words) == count)
            return (HostId)i;
    return query->witness;
}

/* Counts the slots that `from` cannot write to. A node stands for a client that knows every owner. */
static uint32_t count_unserved(const TraceState *state, const Availability *slots, HostId from)
{
    uint64_t served[BITSET_WORDS(SLOT_COUNT)] = {0};
    uint32_t count = slots->slots[SERVICE_PAUSED] + slots->slots[SERVICE_WAITING] +
                     slots->slots[SERVICE_REFUSED];
    if (count == 0 || from == HOST_NONE || state->hosts.items[from].status == PROCESS_NEVER)
        return count;
    service_served_slots(state, from, served);
    return SLOT_COUNT - bitset_count(served, BITSET_WORDS(SLOT_COUNT));
}

uint32_t effect_text_slots(const Captioning *self, Text *out)
{
    Availability slots = {0};
    Clause worst = {0};
    bool has_client = false, is_paused = false, has_reads = false;
    /* The winner of the last election knows its slots before the others do. */
    const Promotion *last =
        failovers_last(&self->episodes->facts->failovers, self->state->seq, HOST_NONE);
    HostId observer =
        last && hosts_has(&self->query.majority, last->host) ? last->host : self->query.witness;
    for (uint32_t i = 0; i <= self->state->hosts.count; i++) {
        bool is_last = i == self->state->hosts.count;
        if (is_last ? has_client : self->roles[i] != HOST_CLIENT) continue;
        has_client = !is_last;
        HostId from = is_last ? majority_place(self) : (HostId)i;
        availability_from(&slots, self->state, from, observer);
        uint32_t count = count_unserved(self->state, &slots, from);
        if (count > worst.n) {
            is_paused = count == slots.slots[SERVICE_PAUSED];
            worst = (Clause){.n = count, .k = percent_of(count, SLOT_COUNT), .names_max = 2};
        }
        if (has_client && count == worst.n) bitset_add(worst.who.words, i);
        has_reads |= has_client && slots.serves_more_reads;
    }
    availability_deinit(&slots);
    Sentence sentence = has_client ? SENTENCE_UNREADABLE : SENTENCE_UNSERVED;
    if (has_reads) sentence = SENTENCE_UNSERVED_FOR;
    if (worst.n <= FEW_SLOTS) sentence = SENTENCE_UNSERVED_FEW;
    if (worst.n > 0) captioning_say(self, is_paused ? SENTENCE_PAUSED : sentence, worst, out);
    return (uint32_t)worst.n;
}

bool effect_text_other_clusters(const Captioning *self, Text *out)
{
    const TraceState *state = self->state;
    Clause clause = {0};
    for (uint32_t i = 0; i < state->hosts.count && self->query.witness != HOST_NONE; i++)
        if (self->roles[i] == HOST_OWNER &&
            observed_result(&state->hosts.items[i], ACCESS_WRITE) != RESULT_SERVED &&
            !faults_is_forgotten(&self->episodes->facts->faults, state, (HostId)i) &&
            !state_same_cluster(state, (HostId)i, self->query.witness))
            bitset_add(clause.who.words, i);
    return hosts_count(&clause.who) > 0 && captioning_say(self, SENTENCE_NO_WRITES, clause, out);
}

/* --- the data --- */

/* Reports the writes and keys at risk. Writes that an owner on the majority side has are only counted beside others at
 * risk, since it keeps them even if they are not replicated. */
static bool say_at_risk(const Captioning *self)
{
    Clause writes = {0}, keys = {0};
    uint64_t kept = 0, in_transit = 0;
    bool is_replaced = true;
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        const Observed *observed = &self->state->hosts.items[i].observed;
        keys.n += observed->keys_at_risk;
        in_transit += observed->keys_in_transit;
        if (observed->at_risk == 0) continue;
        WriteHolders holders = holders_find(self->episodes->facts, self->state, (HostId)i);
        HostId primary = holders.primary;
        if (self->roles[primary] == HOST_OWNER && hosts_has(&self->query.majority, primary)) {
            kept += observed->at_risk;
            continue;
        }
        writes.n += observed->at_risk;
        bitset_add(writes.who.words, primary);
        is_replaced &= !holders.is_unsure && (self->roles[primary] == HOST_REPLACED ||
                                              self->roles[primary] == HOST_REPLICA);
    }
    if (!is_replaced) writes.n += kept;
    if (writes.n > 0)
        captioning_say(self, is_replaced ? SENTENCE_LACKING : SENTENCE_AT_RISK, writes,
                       &self->out->effect);
    /* Keys in transit can arrive long before the next count. */
    bool has_keys = keys.n > writes.n && kept == 0 && in_transit == 0;
    if (has_keys) captioning_say(self, SENTENCE_KEYS_AT_RISK, keys, &self->out->effect);
    return writes.n > 0 || has_keys;
}

/* A client that is cut off from the majority fails for that reason, whatever else the episode is about. */
static bool say_cut_off_clients(const Captioning *self)
{
    const HostBits *majority = &self->query.majority;
    Clause clients = {.names_max = 2};
    uint32_t owners = 0, present = 0;
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        owners += self->roles[i] == HOST_OWNER;
        present += self->roles[i] == HOST_OWNER && hosts_has(majority, i);
        if (self->roles[i] == HOST_CLIENT && !hosts_has(&self->out->named, i) &&
            sides_count_reached(self->state, (HostId)i, majority->words) == 1)
            bitset_add(clients.who.words, i);
    }
    return hosts_count(&clients.who) > 0 && present >= sides_quorum(owners) &&
           captioning_say(self, SENTENCE_CLIENT_CUT_OFF, clients, &self->out->effect);
}

/* Names an earlier fault that remains or, after a fault that clients do not notice, the primaries without a replica.
 * With `is_slot_named`, it names the open slot instead. */
static void say_remaining(const Captioning *self, bool is_slot_named)
{
    EpisodeKind kind = groups_kind(self->episodes, self->groups.first);
    Caption *out = self->out;
    bool is_fault = kind == EPISODE_FAULT || kind == EPISODE_DETECTION;
    bool is_planned = kind == EPISODE_START || kind == EPISODE_HANDOVER || kind == EPISODE_JOIN ||
                      kind == EPISODE_MIGRATION;
    Text rest = {0};
    if (is_slot_named) state_text_open_slot(self, &rest);
    else if (is_fault && !out->is_harmful) state_text_exposed(self, &rest);
    else if (out->is_harmful || !is_planned) state_text_faults(self, &out->named, &rest);
    if (is_slot_named || template_length(&out->effect) + template_length(&rest) < LINE_LENGTH)
        state_text_say_list(self, &rest, &out->effect);
    text_deinit(&rest);
}

void effect_text(const Captioning *self, bool is_whole)
{
    Caption *out = self->out;
    out->is_harmful = say_requests(self, is_whole);
    /* Slots that are not served yet are no harm while the cluster is being created. */
    uint32_t unserved = out->is_harmful ? 0 : effect_text_slots(self, &out->effect);
    out->is_harmful |= unserved > 0 && self->groups.first > 0;
    if (out->effect.size == 0) out->is_harmful |= effect_text_other_clusters(self, &out->effect);
    bool is_observed = trace_has_observations(self->episodes->trace);
    Sentence served = is_observed ? SENTENCE_SLOTS_SERVED : SENTENCE_UNOBSERVED;
    if (out->effect.size == 0) captioning_say(self, served, (Clause){0}, &out->effect);
    bool is_cut_off = out->is_harmful && say_cut_off_clients(self);
    out->is_harmful |= say_at_risk(self);
    if (is_cut_off) return;
    say_remaining(self,
                  unserved > 0 && unserved <= FEW_SLOTS && !captioning_event(self, VERB_CAUSE));
}
