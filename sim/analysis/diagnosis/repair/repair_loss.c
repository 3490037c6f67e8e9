/* repair_loss.c -- This file counts what a repair loses: keys that some node had before it and no client finds after
 * it, and acknowledged writes that are gone (protocol.md §10.5). Losses from before the repair do not count. */
#include "sim/analysis/diagnosis/repair/repair.h"

#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/world/query/service.h"

#include <stdlib.h>
#include <string.h>

static int by_hash(const void *a, const void *b)
{
    uint64_t first = ((const KeyMark *)a)->hash, second = ((const KeyMark *)b)->hash;
    return (first > second) - (first < second);
}

/* Orders keys by the hash of their name. Of several copies of one key, the one that expires last comes first. */
static int by_hash_expiry(const void *a, const void *b)
{
    const KeyMark *first = a, *second = b;
    if (first->hash != second->hash) return by_hash(a, b);
    return (first->expire_s < second->expire_s) - (first->expire_s > second->expire_s);
}

static void sort_keys(KeyMarks *keys)
{
    if (keys->count > 1) qsort(keys->items, keys->count, sizeof(*keys->items), by_hash_expiry);
}

static bool has_outdated_claim(const Survey *survey, NodeId node)
{
    const uint64_t *slots = input_slots(survey->input, survey->nodes[node].slots);
    for (EACH_SLOT(slot, slots))
        if (survey->newest[slot] != node) return true;
    return false;
}

static bool is_migration_target(const Survey *survey, NodeId target)
{
    for (EACH_NODE(node, &survey->members)) {
        for (EACH_ITEM(OpenSlotState, mark, survey_marks(survey, node))) {
            if (!mark->importing && mark->peer == target) return true;
        }
    }
    return false;
}

/* Removes, from index `first` on, the keys that were deleted, expired or evicted; those do not count as lost. */
static void remove_deleted(KeyMarks *keys, uint32_t first, const Sim *sim)
{
    uint32_t kept = first;
    for (uint32_t i = first; i < keys->count; i++) {
        if (!tombstones_have(sim_tombstones(sim), keys->items[i].hash))
            keys->items[kept++] = keys->items[i];
    }
    keys->count = kept;
}

/* Adds one node's keys to *holdings. Those that a crashed node had in memory count only if clients still need it. */
static void read_node(Holdings *holdings, NodeId node)
{
    const Survey *survey = holdings->survey;
    const Member *member = &survey->nodes[node];
    const Sim *sim = survey->input->sim;
    uint32_t first = holdings->keys.count;
    bool is_stale = has_outdated_claim(survey, node);
    bool is_needed = member->owned > 0 || survey->witness == NODE_NONE ||
                     (!member->has_process && is_migration_target(survey, node));
    if (member->has_process || is_needed) sim_mark_keys(sim, member->host, NULL, &holdings->keys);
    /* Keep a current owner's keys even if recorded as deleted: the deletion might have reached only an old primary. */
    if (member->owned > 0 && !is_stale) first = holdings->keys.count;
    if (!member->has_process) sim_mark_saved_keys(sim, member->host, NULL, &holdings->keys);
    remove_deleted(&holdings->keys, first, sim);
    if (!member->has_process && is_needed) bitset_add(holdings->down, member->host);
}

void holdings_read(Holdings *holdings, const Survey *survey)
{
    *holdings = (Holdings){.survey = survey};
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].is_replaced) read_node(holdings, node);
    }
    sort_keys(&holdings->keys);
}

static bool has_mark(const KeyMarks *keys, uint64_t hash)
{
    KeyMark mark = {.hash = hash};
    return keys->count > 0 && bsearch(&mark, keys->items, keys->count, sizeof(mark), by_hash);
}

static void read_created(const Trial *trial, HostId host, KeyMarks *created)
{
    const Tombstones *tombstones = sim_tombstones(trial->sim);
    array_clear(created);
    for (EACH_ITEM(KeyCreation, creation, &tombstones->creations)) {
        if (creation->host == host) array_push(NULL, created, (KeyMark){.hash = creation->key});
    }
    sort_keys(created);
}

/* Lists the keys that clients can find, at the owner of their slot or by ASK. Keys that were created on the branch are
 * left out, since a pending request can create a lost key again. */
static void read_served(const Trial *trial, const Service *service, KeyMarks *served)
{
    KeyMarks keys = {0}, created = {0};
    for (uint32_t i = 0; i < sim_host_count(trial->sim); i++) {
        array_clear(&keys);
        sim_mark_keys(trial->sim, (HostId)i, NULL, &keys);
        read_created(trial, (HostId)i, &created);
        for (uint32_t k = 0; k < keys.count; k++) {
            uint16_t slot = keys.items[k].slot;
            if ((service->owner[slot] == i || service->target[slot] == i) &&
                !has_mark(&created, keys.items[k].hash))
                array_push(NULL, served, keys.items[k]);
        }
    }
    sort_keys(served);
    array_deinit(NULL, &created);
    array_deinit(NULL, &keys);
}

/* Returns the host from which the slot's present data came: its former owner if the repair restarted that (a replica
 * could have copied it before taking over), and otherwise its present owner. */
static HostId source_of(const Trial *trial, const Holdings *holdings, const Service *service,
                        uint16_t slot)
{
    NodeId former = holdings->survey->newest[slot];
    HostId host = former == NODE_NONE ? HOST_NONE : holdings->survey->nodes[former].host;
    return host != HOST_NONE && bitset_has(trial->restarted_owners, host) ? host
                                                                          : service->owner[slot];
}

/* Returns a replica of the node, or the node that has replaced it, or HOST_NONE. */
static HostId find_replica(const Trial *trial, HostId primary)
{
    Belief own;
    if (sim_belief(trial->sim, primary, sim_host_node(trial->sim, primary), &own) &&
        own.primary != NODE_NONE)
        return sim_node_host(trial->sim, own.primary);
    for (uint32_t i = 0; i < sim_host_count(trial->sim); i++) {
        Belief self;
        if (bitset_has(trial->hosts, i) &&
            sim_belief(trial->sim, (HostId)i, sim_host_node(trial->sim, (HostId)i), &self) &&
            self.primary == sim_host_node(trial->sim, primary))
            return (HostId)i;
    }
    return HOST_NONE;
}

/* Counts in *loss the keys that a tested repair lost, and notes there any primary whose restart lost them all. Stores
 * in *outcome each slot's owner, and whether it had and still has keys. */
static void count_keys(const Trial *trial, const Holdings *holdings, Loss *loss, Outcome *outcome)
{
    const KeyMarks *before = &holdings->keys;
    uint64_t losing[BITSET_WORDS_HOSTS] = {0}, keeping[BITSET_WORDS_HOSTS] = {0};
    KeyMarks after = {0};
    uint32_t at = 0;
    bool is_replaced = false;
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    uint64_t base_ms = trace_header(sim_trace(trial->sim))->unix_base_ms;
    uint64_t now_s = (base_ms + sim_now(trial->sim) / SIM_MS) / 1000;
    read_served(trial, service, &after);
    memcpy(outcome->owner, service->owner, sizeof(outcome->owner));
    for (uint32_t i = 0; i < before->count; i++) {
        const KeyMark *key = &before->items[i];
        if (key->expire_s <= now_s || (i > 0 && key->hash == before->items[i - 1].hash)) continue;
        while (at < after.count && after.items[at].hash < key->hash) at++;
        bool is_lost = at == after.count || after.items[at].hash != key->hash;
        HostId owner = source_of(trial, holdings, service, key->slot);
        loss->keys += is_lost;
        is_replaced |= is_lost && owner != service->owner[key->slot];
        bitset_add(outcome->had_keys, key->slot);
        if (!is_lost) bitset_add(outcome->keeps_keys, key->slot);
        if (owner != HOST_NONE) bitset_add(is_lost ? losing : keeping, owner);
    }
    HostId owner = (HostId)bitset_next(losing, HOSTS_MAX, 0);
    /* Blame the lost keys on the owner's restart, unless a replica took over with some keys: it might have lagged. */
    if (bitset_count(losing, BITSET_WORDS_HOSTS) == 1 && bitset_has(holdings->down, owner) &&
        !(is_replaced && bitset_has(keeping, owner))) {
        loss->restarted = owner;
        loss->replica = find_replica(trial, owner);
        loss->is_empty = !bitset_has(keeping, owner);
    }
    mem_free(NULL, service, sizeof(*service));
    array_deinit(NULL, &after);
}

/* Takes the lost writes from the counts that the simulator records (observed.h), as the summary of a run does. They are
 * those discarded during the repair, and those still at risk on a primary that the repair has replaced. */
static void count_writes(const Trial *trial, const Survey *survey, const Outcome *outcome,
                         Loss *loss)
{
    const TraceState *state = &survey->input->state;
    uint64_t replaced[BITSET_WORDS_HOSTS] = {0}, count = 0;
    DiagnosisInput after;
    input_of_sim(&after, trial->sim);
    for (EACH_NODE(node, &survey->voters)) bitset_add(replaced, survey->nodes[node].host);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (outcome->owner[slot] != HOST_NONE) bitset_remove(replaced, outcome->owner[slot]);
    }
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (!bitset_has(trial->hosts, host)) continue;
        const Observed *now = &after.state.hosts.items[host].observed;
        count += now->discarded - state->hosts.items[host].observed.discarded;
        if (bitset_has(replaced, host)) count += now->at_risk;
    }
    loss->writes = (uint32_t)count;
    MissingData was = diagnosis_missing_data(state), is = diagnosis_missing_data(&after.state);
    loss->change = (MissingData){is.keys - was.keys, is.writes - was.writes};
    input_deinit(&after);
}

uint64_t loss_owners(const Trial *trial)
{
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(trial->sim, trial->hosts, service);
    uint64_t hash = hash_bytes(HASH_START, service->owner, sizeof(service->owner));
    mem_free(NULL, service, sizeof(*service));
    return hash;
}

Loss loss_measure(const Trial *trial, const Holdings *before)
{
    Loss loss = {.restarted = HOST_NONE, .replica = HOST_NONE};
    Outcome *outcome = mem_alloc(NULL, sizeof(*outcome));
    memcpy(outcome->restarted_owners, trial->restarted_owners, sizeof(trial->restarted_owners));
    count_keys(trial, before, &loss, outcome);
    loss.risks = risks_judge(before->survey, outcome);
    loss.lacks_writes = !trace_has_observations(sim_trace(trial->sim));
    count_writes(trial, before->survey, outcome, &loss);
    mem_free(NULL, outcome, sizeof(*outcome));
    loss.overwritten = trial->overwritten;
    loss.had_keys = before->keys.count > 0;
    loss.owners = loss_owners(trial);
    return loss;
}

/* Compares the data that two repairs lose: first the shards that lose all keys, then lost keys and writes, then shards
 * left with outdated data. Writes on a primary whose slot claim had already lost before the repair add no risk. */
int loss_compare(const Loss *a, const Loss *b)
{
    uint64_t sizes[2][3];
    for (int i = 0; i < 2; i++) {
        const Loss *loss = i == 0 ? a : b;
        sizes[i][0] = bitset_count(loss->risks.erased, BITSET_WORDS_HOSTS);
        sizes[i][1] = (uint64_t)loss->keys + loss->writes + loss->overwritten;
        sizes[i][2] = bitset_count(loss->risks.hosts[RISK_SNAPSHOT], BITSET_WORDS_HOSTS) +
                      bitset_count(loss->risks.hosts[RISK_BEHIND], BITSET_WORDS_HOSTS);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(sizes[0]); i++) {
        if (sizes[0][i] != sizes[1][i]) return sizes[0][i] < sizes[1][i] ? -1 : 1;
    }
    return 0;
}

bool loss_is_none(const Loss *loss)
{
    return loss_compare(loss, &(Loss){0}) == 0;
}

static void append_counts(const Loss *loss, const TraceState *state, Text *out)
{
    if (loss->keys + loss->writes == 0) return;
    text_append(out, "This loses ");
    if (loss->keys > 0) text_append(out, "%u key%s", loss->keys, loss->keys == 1 ? "" : "s");
    if (loss->keys > 0 && loss->writes > 0) text_append(out, " and ");
    if (loss->writes > 0)
        text_append(out, "%u acknowledged write%s", loss->writes, loss->writes == 1 ? "" : "s");
    if (loss->restarted != HOST_NONE) {
        text_append(out, ": *%s* restarts %s", state->hosts.items[loss->restarted].name,
                    loss->is_empty ? "empty" : "without the keys");
    }
    if (loss->replica != HOST_NONE)
        text_append(out, ", and *%s* copies it", state->hosts.items[loss->replica].name);
    text_append(out, ".");
}

void loss_describe(const Loss *loss, const Survey *survey, Repair *repair)
{
    Risks risks = loss->risks;
    repair->had_keys = loss->had_keys;
    repair->lost_keys = loss->keys;
    repair->change = loss->change;
    append_counts(loss, &survey->input->state, &repair->loss);
    if (loss->overwritten > 0)
        text_append(&repair->loss,
                    "%sThis loses the target's value of %u key%s, which may be the newer one.",
                    repair->loss.size > 0 ? " " : "", loss->overwritten,
                    loss->overwritten == 1 ? "" : "s");
    if (loss->keys > 0 && loss->restarted != HOST_NONE) /* this restart is already described */
        bitset_remove(risks.hosts[RISK_SNAPSHOT], loss->restarted);
    risks_describe(&risks, survey, repair);
    if (loss->lacks_writes)
        text_append(&repair->warning, "%sLost writes are unknown at trace level 0.",
                    repair->warning.size > 0 ? " " : "");
}
