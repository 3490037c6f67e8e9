/* state_text.c -- the state of the cluster at the start and at the end of a run, and the faults that remain. */
#include "sim/analysis/episodes/internal.h"

#include <string.h>

#include "sim/analysis/facts/sides.h"

void state_text_start(const Episodes *self, const TraceState *state, Text *out)
{
    uint32_t nodes = 0, servers = 0, slots = 0;
    Clause clause = {0};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        servers += host->status == PROCESS_RUNNING;
        if (!state_runs_node(host)) continue;
        uint32_t owned = bitpool_members(state->slots, service_claim(state, (HostId)i));
        nodes++;
        slots += owned;
        clause.n += owned > 0;
        clause.m += (state_belief(state, (HostId)i, host->node)->flags & FLAG_REPLICA) != 0;
    }
    Sentence sentence = clause.m > 0 ? SENTENCE_ALL_SLOTS : SENTENCE_ALL_UNCOPIED;
    if (slots != SLOT_COUNT) sentence = SENTENCE_ROLES;
    if (slots == 0) {
        clause.n = nodes > 0 ? nodes : servers;
        sentence = trace_header(self->trace)->level == 0 ? SENTENCE_NO_BELIEFS : SENTENCE_NO_SLOTS;
        if (nodes == 0) sentence = servers > 0 ? SENTENCE_STANDALONE : SENTENCE_NO_NODES;
    }
    template_say(self, sentence, &clause, out);
}

static bool append_if_any(const Episodes *self, Sentence sentence, const Clause *clause, Text *out)
{
    if (hosts_count(&clause->who) == 0) return false;
    template_fill(self, template_text(sentence), clause, out);
    return true;
}

bool state_text_exposed(const Episodes *self, const TraceState *state, Text *out)
{
    Clause clause = {.seq = state->seq};
    uint8_t roles[HOSTS_MAX];
    roles_at(self, state->seq, roles);
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (roles[i] == HOST_OWNER && service_claim(state, (HostId)i) != SLOTS_EMPTY)
            bitset_add(clause.who.words, i);
    uint32_t owners = hosts_count(&clause.who);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        HostId primary = state_host_of(state, host->repl_primary);
        if (state_runs_node(host) && primary != HOST_NONE && host->repl == REPL_CONNECTED &&
            state_reachable_both_ways(state, (HostId)i, primary))
            bitset_remove(clause.who.words, primary);
    }
    return append_if_any(
        self, hosts_count(&clause.who) == owners ? SENTENCE_ALL_EXPOSED : SENTENCE_EXPOSED, &clause,
        out);
}

/* Finds the nodes that a partition separates from the majority side. If no side has a majority, it finds none. */
static void find_cut_off(const TraceState *state, const uint8_t *roles, HostBits *out)
{
    HostBits majority, outside = {{0}};
    sides_find_majority(state, majority.words);
    uint16_t side_of[HOSTS_MAX];
    uint32_t count = state->hosts.count, main = bitset_next(majority.words, count, 0);
    for (uint32_t i = 0; i < count; i++)
        if (roles[i] == HOST_ABSENT || roles[i] >= HOST_IDLE) bitset_add(outside.words, i);
    sides_find((RuleList){state->rules.items, state->rules.count}, outside.words, count, side_of);
    for (uint32_t i = 0; i < count && main < count; i++)
        if (!bitset_has(outside.words, i) && side_of[i] != side_of[main]) bitset_add(out->words, i);
}

static bool append_open_slot(const Episodes *self, const TraceState *state, Text *out)
{
    const SlotMigration *last = migrations_last(&self->facts->migrations, state->seq);
    if (last && last->planned > 0 && (last->end.seq == 0 || last->end.seq > state->seq)) {
        text_append(out, "%s", template_text(SENTENCE_STILL_MOVING));
        return true;
    }
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const OpenSlotStates *open = &state->hosts.items[i].open_slots;
        if (open->count == 0) continue;
        Text slot = {0};
        text_append(&slot, "%d", open->items[0].slot);
        template_fill(self, template_text(SENTENCE_STILL_OPEN),
                      &(Clause){.text = text_chars(&slot)}, out);
        text_deinit(&slot);
        return true;
    }
    return false;
}

static bool has_present_host(const TraceState *state, const uint8_t *roles, const uint64_t *hosts)
{
    for (uint32_t i = bitset_next(hosts, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(hosts, HOSTS_MAX, i + 1))
        if (i >= state->hosts.count || roles[i] != HOST_ABSENT) return true;
    return false;
}

bool state_text_fault(const Episodes *self, const TraceState *state, Text *out)
{
    static const Sentence sentences[FAULT_NETWORK] = {
        [FAULT_EXIT] = SENTENCE_STILL_DOWN,      [FAULT_FREEZE] = SENTENCE_STILL_FROZEN,
        [FAULT_SLOW] = SENTENCE_STILL_SLOW,      [FAULT_DISK_FULL] = SENTENCE_STILL_FULL,
        [FAULT_DISK_SLOW] = SENTENCE_STILL_DISK, [FAULT_CLOCK] = SENTENCE_STILL_CLOCK};
    Clause clause = {.seq = state->seq, .names_zones = true};
    uint8_t roles[HOSTS_MAX];
    roles_at(self, state->seq, roles);
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (faults_is_forgotten(&self->facts->faults, state, (HostId)i)) roles[i] = HOST_ABSENT;
    find_cut_off(state, roles, &clause.who);
    if (append_if_any(self, SENTENCE_STILL_CUT, &clause, out)) return true;
    for (uint32_t kind = FAULT_EXIT; kind < FAULT_NETWORK; kind++) {
        for (uint32_t i = 0; i < self->facts->faults.all.count; i++) {
            const Fault *fault = &self->facts->faults.all.items[i];
            if ((uint32_t)fault->kind == kind && fault_is_active(fault, state->seq) &&
                fault->planned == PLANNED_NONE && roles[fault->host] != HOST_ABSENT)
                bitset_add(clause.who.words, fault->host);
        }
        if (append_if_any(self, sentences[kind], &clause, out)) return true;
    }
    for (uint32_t i = 0; i < state->rules.count; i++)
        clause.n += has_present_host(state, roles, state->rules.items[i].from) &&
                    has_present_host(state, roles, state->rules.items[i].to);
    if (clause.n == 0) return append_open_slot(self, state, out);
    template_fill(self, template_text(SENTENCE_STILL_LINK), &clause, out);
    return true;
}

/* Appends what the final picture does not show: a shard that lost its keys, or a migration that was not completed.
 * Returns false if there is neither. */
static bool append_aftermath(const Episodes *self, Text *out)
{
    Clause clause = {.seq = self->now.seq};
    const SlotMigration *last = migrations_last(&self->facts->migrations, self->now.seq);
    const EmptyRestarts *restarts = &self->facts->empty_restarts;
    clause.n =
        discards_within(&self->facts->lost_keys, HOST_NONE, (Stretch){0, self->now.time + 1});
    for (uint32_t i = 0; i < restarts->count && clause.n > 0; i++)
        if (!restarts->items[i].is_recovered) bitset_add(clause.who.words, restarts->items[i].host);
    if (append_if_any(self, SENTENCE_EMPTIED, &clause, out)) return true;
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        clause.m += bitpool_members(self->facts->outline.slots, self->hosts.items[i].emptied_slots);
        if (self->hosts.items[i].emptied_slots != SLOTS_EMPTY) bitset_add(clause.who.words, i);
    }
    if (append_if_any(self, SENTENCE_KEPT_EMPTY, &clause, out)) return true;
    for (uint32_t i = 0; i < self->unsynced.count && roles_emptied_shards(self) > 0; i++)
        bitset_add(clause.who.words, self->unsynced.items[i].host);
    if (append_if_any(self, SENTENCE_TOOK_EMPTY, &clause, out)) return true;
    while (last && strcmp(last->name, "fix") == 0)
        last = migrations_last(&self->facts->migrations, last->begin.seq - 1);
    if (!last || last->status != MIGRATION_STOPPED || last->moves.count >= last->planned)
        return false;
    clause.n = last->moves.count;
    clause.m = last->planned;
    template_fill(self, template_text(SENTENCE_UNFINISHED), &clause, out);
    return true;
}

static void append_cost(const Episodes *self, const RunResult *result, Caption *out)
{
    const ClientImpact *impact = &result->impact;
    Clause clause = {.t = impact->outage, .n = impact->failed}, lost = {.n = impact->discarded};
    Sentence requests = impact->has_requests ? SENTENCE_COST_NONE : SENTENCE_COST_IDLE;
    if (impact->failed > 0) requests = SENTENCE_COST_FAILED;
    if (impact->outage > 0) requests = SENTENCE_COST_OUTAGE;
    if (impact->is_open) requests = SENTENCE_COST_OPEN;
    out->is_harmful = impact->failed > 0 || impact->outage > 0 || impact->is_open || lost.n > 0;
    if (trace_header(self->trace)->level > 0) template_say(self, requests, &clause, &out->effect);
    if (!impact->knows_writes) template_say(self, SENTENCE_COST_UNKNOWN, &lost, &out->effect);
    else if (lost.n > 0) template_say(self, SENTENCE_COST_WRITES, &lost, &out->effect);
    else if (impact->has_requests && impact->at_risk == 0 && result->emptied_slots == 0 &&
             result->emptied_shards == 0)
        template_say(self, SENTENCE_COST_NO_LOSS, &lost, &out->effect);
}

/* Names a zone without which the other voters have no majority, if there is one (protocol.md §5.9). */
static void say_critical_zone(const Episodes *self, const TraceState *state, Text *out)
{
    const HostState *hosts = state->hosts.items;
    HostBits counted = {{0}};
    Clause first = {0};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (bitset_has(counted.words, i) || !hosts[i].zone[0] ||
            service_claim(state, (HostId)i) == SLOTS_EMPTY)
            continue;
        Clause clause = {.m = hosts[i].size, .seq = state->seq, .names_zones = true};
        bool has_other_zone = false;
        for (uint32_t k = 0; k < state->hosts.count; k++) {
            if (!state_in_cluster(&hosts[k]) || hosts[k].status == PROCESS_NEVER) continue;
            if (strcmp(hosts[k].zone, hosts[i].zone) != 0) {
                has_other_zone |= state_runs_node(&hosts[k]);
                continue;
            }
            bitset_add(counted.words, k);
            bitset_add(clause.who.words, k);
            clause.n += self->hosts.items[k].role == HOST_OWNER;
        }
        if (!has_other_zone || clause.n > clause.m ||
            clause.m - clause.n >= sides_quorum(hosts[i].size))
            continue;
        if (first.n == 0) {
            first = clause;
        } else if (first.n == clause.n) {
            hosts_add_all(&first.who, clause.who.words);
            template_say(self, SENTENCE_CRITICAL_ZONES, &first, out);
            return;
        }
    }
    if (first.n > 0) template_say(self, SENTENCE_CRITICAL_ZONE, &first, out);
}

/* Says when the last administrative operation completed, if it has succeeded and an episode describes it. */
static void say_completion(const Episodes *self, Text *out)
{
    TraceRecord record;
    Sample end = samples_at(&self->steps, self->now.seq);
    if (end.seq == 0 || template_length(out) > LINE_LENGTH) return;
    trace_get(self->trace, end.seq, &record);
    if (record.type != TRACE_OPERATION_ENDED || !record.u.OPERATION_ENDED.done) return;
    uint64_t begun = record.u.OPERATION_ENDED.operation;
    const RunEvent *last = groups_opener(self, groups_find(self, (Moment){end.seq, end.value}));
    if (begun == 0 || last->at.seq <= begun) return;
    trace_get(self->trace, begun, &record);
    if (record.type != TRACE_OPERATION_BEGUN) return;
    Text name = {0};
    text_append_bytes(&name, record.u.OPERATION_BEGUN.name.chars,
                      record.u.OPERATION_BEGUN.name.size);
    template_say(self, SENTENCE_COMPLETED, &(Clause){.text = text_chars(&name), .t = end.value},
                 out);
    text_deinit(&name);
}

void state_text_end(Episodes *self, const TraceState *state, Caption *out)
{
    Caption now = {0};
    Text rest = {0};
    RunResult result = episodes_result(self);
    if (state->expect_failed > 0)
        template_say(self, SENTENCE_END_FAILED, &(Clause){.n = state->expect_failed}, &out->event);
    if (effect_text(self, state, self->now.time, true, &now)) {
        bool has_fault = append_aftermath(self, &rest) || state_text_fault(self, state, &rest);
        bool has_rest = has_fault || state_text_exposed(self, state, &rest);
        template_say(self, has_rest ? SENTENCE_END_FAULTY : SENTENCE_END_HEALTHY,
                     &(Clause){.text = text_chars(&rest)}, &out->event);
        text_clear(&rest);
        say_critical_zone(self, state, &out->reason);
        if (out->reason.size == 0 && has_fault && state_text_exposed(self, state, &rest))
            template_sentence(self, "{text}.", &(Clause){.text = text_chars(&rest)}, &out->reason);
        say_completion(self, &out->reason);
    } else if (now.effect.size > 0) {
        text_append(&out->reason, "%s", text_chars(&now.reason));
        template_sentence(self, "{text}", &(Clause){.text = text_chars(&now.effect)}, &out->event);
        if (state_text_fault(self, state, &rest) &&
            template_length(&out->event) + rest.size < LINE_LENGTH)
            template_sentence(self, "{text}.", &(Clause){.text = text_chars(&rest)}, &out->event);
    } else {
        state_text_start(self, state, &out->event);
    }
    append_cost(self, &result, out);
    caption_deinit(&now);
    text_deinit(&rest);
}
