/* effect_text.c -- This file writes the second line of a caption: what clients get at one moment. The line says that
 * all is served only if every client is served on every slot, no request waits, and none has just failed. */
#include "sim/analysis/episodes/effect.h"

#include "sim/analysis/facts/sides.h"

#define RECENT SIM_SEC
/* The top bit of the score for how badly a client is served. It is set if the client's requests wait or fail. */
#define NOTICED (UINT64_C(1) << 63)

#define SLOW_REQUEST (5 * SIM_MS)

static uint64_t harm_of(const Availability *availability)
{
    const uint32_t *slots = availability->slots;
    if (unserved_slots(availability) == SLOT_COUNT) return UINT64_MAX;
    return (uint64_t)unserved_slots(availability) << 48 | (uint64_t)slots[SERVICE_REFUSED] << 32 |
           (slots[SERVICE_AT_RISK] + slots[SERVICE_DEGRADED]) << 16 | slots[SERVICE_PAUSED];
}

const RunEvent *effect_event(const ClientEffect *self, Verb verb)
{
    for (const RunEvent *event = self->opener; event <= self->last; event++)
        if (event->verb == verb) return event;
    return NULL;
}

/* Returns the node whose table a client would fetch: preferably one that it reaches, and on the majority side. */
HostId effect_observer(const ClientEffect *self, HostId client)
{
    HostId best = HOST_NONE;
    uint32_t best_score = 0;
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        const HostState *host = &self->state->hosts.items[i];
        if (!state_runs_node(host) || host->size == 0) continue;
        bool reaches = client == HOST_NONE || state_reachable(self->state, client, (HostId)i);
        uint32_t score = 1U + (host->state == STATE_OK) + 2U * bitset_has(self->majority.words, i) +
                         4U * reaches;
        if (score <= best_score) continue;
        best = (HostId)i;
        best_score = score;
    }
    return best;
}

HostBits effect_hosts(const Availability *availability, ServiceState state)
{
    HostBits hosts = {{0}};
    for (uint32_t i = 0; i < availability->ranges.count; i++)
        if (availability->ranges.items[i].state == state)
            bitset_add(hosts.words, availability->ranges.items[i].host);
    return hosts;
}

/* Returns whether requests of the client are waiting, or have failed in the last three seconds. */
static bool notices(const ClientEffect *self, HostId client)
{
    const Samples *failures = &self->episodes->failures;
    for (uint32_t i = array_until(failures, self->state->seq);
         i-- > 0 && self->time < failures->items[i].value + 3 * RECENT;)
        if (failures->items[i].host == client) return true;
    return self->state->hosts.items[client].observed.waiting > 0;
}

static bool is_served_elsewhere(const TraceState *state, HostId client, const ServiceRange *range)
{
    SlotResult found = service_of_slot(state, (SlotRequest){client, range->first, ACCESS_WRITE});
    return found.result == RESULT_SERVED && found.host != range->entry;
}

/* Adds the client to self->stale if an outdated slot map is its only problem: a current one would get all its requests
 * served. To save time, only one slot range is tested for each node in the map. */
static void survey_map(ClientEffect *self, HostId client, const Availability *availability)
{
    HostBits asked = {{0}};
    for (uint32_t i = 0; i < availability->ranges.count; i++) {
        const ServiceRange *range = &availability->ranges.items[i];
        if (range->state < SERVICE_WAITING) continue;
        if (range->entry == HOST_NONE || range->entry != range->host ||
            (!bitset_has(asked.words, range->entry) &&
             !is_served_elsewhere(self->state, client, range)))
            return;
        bitset_add(asked.words, range->entry);
    }
    if (hosts_count(&asked) > 0) bitset_add(self->stale.words, client);
    hosts_add_all(&self->asked, asked.words);
}

static void survey_client(ClientEffect *self, HostId client, Availability *scratch)
{
    uint64_t replica_read = self->episodes->hosts.items[client].replica_read;
    self->reads_replicas |= replica_read > 0 && replica_read <= self->state->seq;
    availability_from(scratch, self->state, client, effect_observer(self, client));
    bitset_add(self->clients.words, client);
    for (uint32_t i = 0; i < scratch->ranges.count; i++) {
        if (scratch->ranges.items[i].state != SERVICE_AT_RISK) continue;
        bitset_add(self->risky.words, scratch->ranges.items[i].host);
        self->is_replaced &= scratch->ranges.items[i].replaced;
    }
    if (unserved_slots(scratch) == 0 && self->state->hosts.items[client].observed.waiting == 0)
        bitset_add(self->served.words, client);
    uint64_t harm =
        harm_of(scratch) | (unserved_slots(scratch) > 0 && notices(self, client) ? NOTICED : 0);
    if (harm < self->harm) return;
    if (harm > self->harm) self->harmed = self->stale = self->asked = (HostBits){{0}};
    survey_map(self, client, scratch);
    self->harm = harm;
    bitset_add(self->harmed.words, client);
    Availability previous = self->worst;
    self->worst = *scratch;
    *scratch = previous;
}

/* Counts, for the caption, the writes that `writer` has acknowledged and that could still be lost. They are not counted
 * if a slot owner on the majority side has them, since it keeps them even if they are not replicated. */
static void survey_writes(ClientEffect *self, HostId writer, const uint8_t *roles)
{
    const Episodes *episodes = self->episodes;
    uint64_t at_risk = self->state->hosts.items[writer].observed.at_risk;
    if (at_risk == 0) return;
    WriteHolders holders = holders_find(episodes->facts, self->state, writer);
    uint8_t role = roles[holders.primary];
    if (role != HOST_OWNER || !bitset_has(self->majority.words, holders.primary)) {
        self->at_risk += at_risk;
        bitset_add(self->endangered.words, holders.primary);
    } else {
        self->has_other_risks = true;
    }
    if (role != HOST_REPLACED && role != HOST_REPLICA) return;
    bitset_add(self->outdated.words, holders.primary);
    hosts_add_all(&self->holders, holders.hosts);
    self->on_outdated += at_risk;
}

static bool reaches_majority_nodes(const ClientEffect *self, HostId host)
{
    for (uint32_t i = 0; i < self->state->hosts.count; i++)
        if (bitset_has(self->majority.words, i) &&
            !state_reachable_both_ways(self->state, host, (HostId)i))
            return false;
    return true;
}

/* Returns a node that represents the majority side of a partition: if possible, one that reaches all nodes there. */
static HostId majority_place(const ClientEffect *self, HostId observer)
{
    if (observer == HOST_NONE || reaches_majority_nodes(self, observer)) return observer;
    for (uint32_t i = 0; i < self->state->hosts.count; i++)
        if (bitset_has(self->majority.words, i) && reaches_majority_nodes(self, (HostId)i))
            return (HostId)i;
    return observer;
}

/* Finds what the worst-affected client gets. Without a workload, uses what a client on the majority side would get. */
static void survey(ClientEffect *self)
{
    uint8_t roles[HOSTS_MAX];
    Availability scratch = {0};
    roles_at(self->episodes, self->state->seq, roles);
    sides_find_majority(self->state, self->majority.words);
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        self->waiting += self->state->hosts.items[i].observed.waiting;
        survey_writes(self, (HostId)i, roles);
        if (roles[i] == HOST_CLIENT) survey_client(self, (HostId)i, &scratch);
    }
    if (hosts_count(&self->clients) == 0) {
        HostId observer = effect_observer(self, HOST_NONE);
        availability_from(&self->worst, self->state, majority_place(self, observer), observer);
    }
    availability_deinit(&scratch);
}

static void say(const ClientEffect *self, Sentence sentence, Clause clause)
{
    clause.seq = self->state->seq;
    template_say(self->episodes, sentence, &clause, &self->out->effect);
}

/* --- harm --- */

static bool serves_some_reads(const ClientEffect *self)
{
    for (uint32_t i = 0; i < self->worst.ranges.count; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->result >= RESULT_CLUSTERDOWN &&
            observed_result(&self->state->hosts.items[range->host], ACCESS_READ) == RESULT_SERVED)
            return true;
    }
    return self->reads_replicas;
}

static void say_unserved(const ClientEffect *self)
{
    const Availability *worst = &self->worst;
    uint32_t clients = hosts_count(&self->clients), slots = unserved_slots(worst);
    Sentence state = worst->slots[SERVICE_REFUSED] == 0   ? SENTENCE_HANG
                     : worst->slots[SERVICE_WAITING] == 0 ? SENTENCE_REFUSED
                                                          : SENTENCE_HANG_REFUSED;
    Clause clause = {.who = self->harmed,
                     .n = availability_percent(worst, SERVICE_WAITING) +
                          availability_percent(worst, SERVICE_REFUSED),
                     .text = serves_some_reads(self) ? "write" : "request",
                     .state = template_text(self->harm & NOTICED ? state : SENTENCE_WOULD_FAIL)};
    Sentence sentence = SENTENCE_SOME_SERVED;
    if (clients > 0 && slots == SLOT_COUNT) sentence = SENTENCE_NONE_SERVED;
    else if (hosts_count(&self->harmed) < clients) sentence = SENTENCE_WORST_SERVED;
    else if (slots <= SLOT_COUNT / 200) sentence = SENTENCE_FEW_SERVED;
    if (sentence == SENTENCE_FEW_SERVED) clause.n = slots;
    say(self, sentence, clause);
}

/* Names the primaries that are still down, frozen or cut off from an earlier episode, if their slots are not served. */
static void say_earlier_fault(const ClientEffect *self)
{
    static const Sentence sentences[] = {SENTENCE_STILL_DOWN, SENTENCE_STILL_FROZEN,
                                         SENTENCE_STILL_CUT};
    HostBits owners[ARRAY_LENGTH(sentences)] = {{{0}}};
    EpisodeKind kind = groups_kind(self->episodes, self->group);
    if (hosts_count(&self->stale) > 0 || kind == EPISODE_OUTAGE || self->is_end) return;
    bool names_cuts =
        kind != EPISODE_FAULT && kind != EPISODE_DETECTION && hosts_count(&self->majority) > 0;
    for (uint32_t i = 0; i < self->worst.ranges.count; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->state < SERVICE_WAITING || range->host == HOST_NONE) continue;
        ProcessStatus status = self->state->hosts.items[range->host].status;
        if (status == PROCESS_DEAD) bitset_add(owners[0].words, range->host);
        else if (status == PROCESS_IS_FROZEN) bitset_add(owners[1].words, range->host);
        else if (names_cuts && range->result == RESULT_UNREACHABLE &&
                 !bitset_has(self->majority.words, range->host))
            bitset_add(owners[2].words, range->host);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(sentences); i++) {
        for (const RunEvent *event = self->opener; event <= self->last; event++) {
            if (event->host != HOST_NONE) bitset_remove(owners[i].words, event->host);
            if (event->other != HOST_NONE) bitset_remove(owners[i].words, event->other);
        }
        if (hosts_count(&owners[i]) == 0 || hosts_count(&owners[i]) > 2) continue;
        say(self, sentences[i], (Clause){.who = owners[i]});
        text_append(&self->out->effect, ".");
        return;
    }
}

static bool has_just_failed(const ClientEffect *self)
{
    Sample failure = samples_at(&self->episodes->failures, self->state->seq);
    return failure.seq > (self->opener->verb == VERB_SERVED ? self->opener->at.seq : 0) &&
           self->time < failure.value + RECENT;
}

static void say_at_risk(const ClientEffect *self)
{
    Sentence sentence = hosts_count(&self->majority) > 0 ? SENTENCE_AT_RISK : SENTENCE_UNREPLICATED;
    if (self->has_other_risks) sentence = SENTENCE_AT_RISK_ON;
    say(self, self->on_outdated == self->at_risk ? SENTENCE_LACKING : sentence,
        (Clause){.who = self->endangered, .n = self->at_risk, .names_max = 2});
    self->out->effect_counts_writes = true;
}

static bool say_harm(const ClientEffect *self)
{
    bool is_unserved = unserved_slots(&self->worst) > 0;
    uint32_t paused = availability_percent(&self->worst, SERVICE_PAUSED);
    if (is_unserved) say_unserved(self);
    if (self->at_risk > 0) say_at_risk(self);
    else if (is_unserved && hosts_count(&self->served) > 0)
        say(self, SENTENCE_OTHERS_SERVED, (Clause){.who = self->served, .names_max = 2});
    else if (is_unserved) say_earlier_fault(self);
    else if (self->emptied)
        say(self, SENTENCE_SERVES_EMPTY, (Clause){.who = self->emptied_hosts, .names_max = 3});
    else if (self->worst.slots[SERVICE_DEGRADED] > 0)
        say(self, has_just_failed(self) ? SENTENCE_SLOW_FAILING : SENTENCE_SLOW,
            (Clause){.who = effect_hosts(&self->worst, SERVICE_DEGRADED),
                     .names_max = 2,
                     .n = availability_percent(&self->worst, SERVICE_DEGRADED)});
    else if (self->worst.slots[SERVICE_AT_RISK] > 0)
        say(self, SENTENCE_RISKY_SLOTS,
            (Clause){.n = availability_percent(&self->worst, SERVICE_AT_RISK)});
    else if (has_just_failed(self))
        say(self, paused > 0 ? SENTENCE_HELD_FAILING : SENTENCE_FAILING, (Clause){.m = paused});
    else if (self->waiting > 0)
        say(self, paused > 0 ? SENTENCE_HELD : SENTENCE_WAITING, (Clause){.m = paused});
    else return false;
    return true;
}

/* --- no harm --- */

static void say_served(const ClientEffect *self)
{
    const Episodes *episodes = self->episodes;
    const RunEvent *opener = self->opener;
    EpisodeKind kind = groups_kind(episodes, self->group);
    bool has_clients = hosts_count(&self->clients) > 0;
    bool is_planned = kind == EPISODE_START || kind == EPISODE_HANDOVER || kind == EPISODE_JOIN ||
                      kind == EPISODE_MIGRATION;
    Sample slowest = samples_at(&episodes->latencies, self->state->seq);
    Text rest = {0};
    Clause clause = {.t = slowest.seq > opener->at.seq ? slowest.value : 0,
                     .n = samples_at(&episodes->redirects, self->state->seq).value -
                          samples_at(&episodes->redirects, opener->at.seq).value,
                     .state = has_clients ? "request" : "slot"};
    Sentence sentence = SENTENCE_EVERY_SERVED;
    if (has_clients && opener->verb == VERB_MIGRATE && clause.n > 0) sentence = SENTENCE_REDIRECTED;
    else if (has_clients && kind == EPISODE_FAULT && clause.t >= SLOW_REQUEST)
        sentence = SENTENCE_SERVED_SLOWLY;
    else if (kind == EPISODE_FAULT || kind == EPISODE_DETECTION
                 ? state_text_exposed(episodes, self->state, &rest)
                 : !is_planned && state_text_fault(episodes, self->state, &rest))
        sentence = SENTENCE_SERVED_BUT;
    clause.text = text_chars(&rest);
    say(self, sentence, clause);
    text_deinit(&rest);
}

static void find_empty_restarts(ClientEffect *self)
{
    const EmptyRestarts *all = &self->episodes->facts->empty_restarts;
    uint32_t count = array_until(all, self->state->seq);
    for (uint32_t i = 0; i < count; i++) {
        if (all->items[i].end_seq <= self->state->seq) continue;
        self->emptied = &all->items[i];
        bitset_add(self->emptied_hosts.words, self->emptied->host);
    }
}

bool effect_text(const Episodes *episodes, const TraceState *state, SimTime time, bool is_end,
                 Caption *out)
{
    ClientEffect self = {.episodes = episodes,
                         .state = state,
                         .time = time,
                         .out = out,
                         .is_replaced = true,
                         .is_end = is_end,
                         .group = groups_find(episodes, (Moment){state->seq, time})};
    bool is_served = false;
    /* Refused requests do not count as harm until a cluster has formed. */
    if (episodes->formed == 0 || state->seq < episodes->formed) return false;
    IndexRange events = groups_events(episodes, (IndexRange){self.group, self.group + 1},
                                      (Moment){state->seq, time});
    self.opener = &episodes->events.items[events.first];
    self.last = &episodes->events.items[events.end - 1];
    find_empty_restarts(&self);
    survey(&self);
    if (self.group == 0 && hosts_count(&self.clients) == 0 && unserved_slots(&self.worst) > 0)
        say(&self, SENTENCE_NOT_READY, (Clause){0});
    else if (say_harm(&self)) out->is_harmful = true;
    else if (self.worst.slots[SERVICE_PAUSED] > 0)
        say(&self, SENTENCE_PAUSED,
            (Clause){.n = availability_percent(&self.worst, SERVICE_PAUSED)});
    else if (!trace_has_observations(episodes->trace)) say(&self, SENTENCE_UNOBSERVED, (Clause){0});
    else is_served = true;
    if (is_served) say_served(&self);
    if (is_end) reason_of_outage(&self);
    else reason_text(&self);
    availability_deinit(&self.worst);
    return is_served;
}
