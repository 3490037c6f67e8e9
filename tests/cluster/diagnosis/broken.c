/* broken.c -- builds a random cluster with data, and injects random faults (broken.h). */
#include "tests/cluster/diagnosis/broken.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/base/keyslot.h"
#include "sim/world/branch.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define FAULTS_MOST 3

bool broken_runs(const Broken *broken, HostId node)
{
    return node != HOST_NONE && sim_host_status(broken->sim, node) == PROCESS_RUNNING;
}

static void observe(Broken *broken)
{
    for (HostId host = 0; host < broken->node_count; host++) {
        BrokenNode *node = &broken->nodes[host];
        NodeId id = sim_host_node(broken->sim, host);
        Belief self;
        if (!sim_belief(broken->sim, host, id, &self)) continue;
        node->is_primary = (self.flags & FLAG_PRIMARY) != 0;
        node->primary =
            self.primary == NODE_NONE ? HOST_NONE : sim_node_host(broken->sim, self.primary);
        node->epoch = self.epoch;
        node->shards = 0;
        for (uint32_t i = 0; i < broken->primaries; i++) {
            /* Unlike the shard's own slot, the next slot is never migrated or unassigned by a fault. */
            uint16_t neighbour = (uint16_t)(broken->shards[i].slot + 1);
            if (sim_owner_seen(broken->sim, host, neighbour) == id) node->shards |= 1u << i;
        }
    }
    for (uint32_t i = 0; i < broken->primaries; i++) {
        if (sim_owner(broken->sim, broken->shards[i].slot) != HOST_NONE)
            broken->shards[i].missing_keys = requests_missing_keys(broken, i);
    }
}

HostId broken_owner(const Broken *broken, uint32_t shard)
{
    HostId owner = HOST_NONE;
    for (HostId host = 0; host < broken->node_count; host++) {
        if (!(broken->nodes[host].shards >> shard & 1)) continue;
        if (owner == HOST_NONE || broken->nodes[host].epoch > broken->nodes[owner].epoch)
            owner = host;
    }
    return owner;
}

void broken_run_until(Broken *broken, SimTime time)
{
    Error err = {{0}};
    if (script_run(broken->script, time, &err) == SCRIPT_FAILED)
        assert_fail(err.text, __FILE__, __LINE__);
    sim_run_until(broken->sim, time);
}

void broken_wait(Broken *broken, SimSpan span)
{
    uint64_t ms = span / SIM_MS;
    if (ms == 0) return;
    text_append(&broken->scenario, "wait \"%" PRIu64 "ms\"\n", ms);
    broken_run_until(broken, sim_now(broken->sim) + ms * SIM_MS);
    observe(broken);
}

/* Runs a line of Lua and appends it to the scenario. The line may wait for replies, so it runs as a task. */
void broken_do(Broken *broken, const char *lua, ...)
{
    char body[400], line[440];
    Error err = {{0}};
    va_list args;
    va_start(args, lua);
    vsnprintf(body, sizeof(body), lua, args);
    va_end(args);
    snprintf(line, sizeof(line), "spawn(function() %s end)", body);
    text_append(&broken->scenario, "%s ", line);
    if (!script_do(broken->script, line, &err)) assert_fail(err.text, __FILE__, __LINE__);
    broken_wait(broken, 10 * SIM_MS);
}

/* Chooses a hash tag for each primary, whose slot is more than 100 slots from both ends of the primary's range. */
static void choose_tags(Broken *broken)
{
    uint32_t share = SLOT_COUNT / broken->primaries;
    for (uint32_t i = 0; i < broken->primaries; i++) {
        BrokenShard *shard = &broken->shards[i];
        *shard = (BrokenShard){.source = HOST_NONE, .target = HOST_NONE, .released_by = HOST_NONE};
        for (uint32_t n = 0; shard->slot <= i * share + 100 || shard->slot >= (i + 1) * share - 100;
             n++) {
            snprintf(shard->tag, sizeof(shard->tag), "t%u", n % 1000);
            shard->slot = keyslot_of(shard->tag, (uint32_t)strlen(shard->tag));
        }
    }
}

static void write_cluster(Broken *broken)
{
    Text *out = &broken->scenario;
    Rng *rng = &broken->rng;
    text_append(out, "profile \"%s\"\n", broken->profile);
    text_append(out,
                "local c = cluster { primaries = %u, replicas = %u, node_timeout = \"%" PRIu64
                "ms\", formed = true,\n  repl_ping_replica_period = %u, min_replicas_max_lag = 3",
                broken->primaries, broken->replicas, broken->timeout / SIM_MS, BROKEN_PING_S);
    if (rng_below(rng, 2) == 0) text_append(out, ", appendonly = true");
    if (rng_below(rng, 5) == 0) text_append(out, ", cluster_require_full_coverage = false");
    if (broken->has_password)
        text_append(out, ", requirepass = \"secret\", masterauth = \"secret\"");
    text_append(out, " }\n");
    for (uint32_t i = 0; i < broken->primaries; i++) {
        text_append(out, "for i = 0, %u do c:owner(%u):admin(\"SET\", \"{%s}\" .. i, i) end\n",
                    BROKEN_KEYS - 1, broken->shards[i].slot, broken->shards[i].tag);
    }
    if (broken->has_client)
        text_append(out, "c:client { name = \"shop\", rate = 3, keys = \"order:{1..50}\" }\n");
    text_append(out, "wait \"%ums\"\n", 2000 + rng_below(rng, 2000));
}

static void start(Broken *broken, uint64_t seed)
{
    Error err = {{0}};
    ScriptOptions options = {.seed = seed, .has_level = true, .level = 1};
    broken->node_count = (HostId)(broken->primaries * (1 + broken->replicas));
    choose_tags(broken);
    write_cluster(broken);
    broken->script = script_create("broken.lua", text_chars(&broken->scenario),
                                   broken->scenario.size, &options, &err);
    if (!broken->script || script_run(broken->script, SIM_TIME_MAX, &err) != SCRIPT_FINISHED)
        assert_fail(err.text, __FILE__, __LINE__);
    broken->sim = script_sim(broken->script);
    observe(broken);
}

/* Returns whether no running process has the key, and no dead process had it when it ended. */
static bool is_key_gone(const Broken *broken, const char *key)
{
    KeyMarks keys = {0};
    uint64_t hash = hash_bytes(HASH_START, key, strlen(key));
    bool is_held = false;
    for (HostId host = 0; host < broken->node_count; host++)
        sim_mark_keys(broken->sim, host, NULL, &keys);
    for (uint32_t i = 0; i < keys.count; i++) is_held |= keys.items[i].hash == hash;
    array_deinit(NULL, &keys);
    return !is_held;
}

/* An uncovered slot has no owner to ask, but a later fault can still destroy its keys. */
static void observe_uncovered_keys(Broken *broken)
{
    for (uint32_t i = 0; i < broken->primaries; i++) {
        BrokenShard *shard = &broken->shards[i];
        uint32_t gone = 0;
        for (uint32_t k = 0; shard->released_by != HOST_NONE && k < BROKEN_KEYS; k++) {
            char key[32];
            snprintf(key, sizeof(key), "{%s}%u", shard->tag, k);
            gone += is_key_gone(broken, key);
        }
        if (gone > shard->missing_keys) shard->missing_keys = gone;
    }
}

/* Returns a random wait after a fault, which ends during failure detection, during the failover, or long afterwards. */
static SimSpan random_span(Broken *broken)
{
    const SimSpan limits[] = {broken->timeout, 2 * broken->timeout, 4 * broken->timeout,
                              40 * SIM_SEC};
    return rng_below64(&broken->rng, limits[rng_below(&broken->rng, ARRAY_LENGTH(limits))]);
}

/* Consecutive numbers cycle through the profiles, and through the faults that are injected last. The earlier faults are
 * random; crashes and frozen processes are more likely than the others. */
void broken_open(Broken *broken, uint64_t number)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    static const uint32_t primaries[] = {3, 3, 3, 4, 5}, replicas[] = {0, 1, 1, 1, 1, 2};
    static const uint32_t timeouts_ms[] = {1000, 2000, 2000, 3000, 5000};
    static const uint32_t counts[] = {1, 1, 2, 2, FAULTS_MOST};
    const Fault *faults[FAULTS_MOST];
    *broken = (Broken){.rng = rng_derive(number, "broken", 0), .profile = profiles[number % 3]};
    Rng *rng = &broken->rng;
    uint32_t count = counts[rng_below(rng, ARRAY_LENGTH(counts))];
    broken->primaries = primaries[rng_below(rng, ARRAY_LENGTH(primaries))];
    broken->replicas = replicas[rng_below(rng, ARRAY_LENGTH(replicas))];
    broken->timeout = timeouts_ms[rng_below(rng, ARRAY_LENGTH(timeouts_ms))] * SIM_MS;
    broken->has_client = rng_below(rng, 5) > 0;
    broken->has_password = rng_below(rng, 8) == 0;
    for (uint32_t i = 0; i < count; i++) {
        faults[i] =
            fault_at(i + 1 == count ? number : rng_below(rng, rng_below(rng, 3) ? 1000 : 4));
        if (faults[i]->replicas > broken->replicas) broken->replicas = faults[i]->replicas;
        broken->has_password |= faults[i]->needs_password;
    }
    start(broken, number);
    for (uint32_t i = 0; i < count; i++) {
        text_append(&broken->scenario, "-- %s\n", faults[i]->name);
        if (!faults[i]->inject(broken)) continue;
        bool is_last = i + 1 == count;
        if (is_last && faults[i]->is_brief)
            broken_wait(broken, rng_below64(rng, broken->timeout * 3 / 4));
        else if (is_last || rng_below(rng, 3) > 0) broken_wait(broken, random_span(broken));
    }
    observe_uncovered_keys(broken);
}

void broken_close(Broken *broken)
{
    script_destroy(broken->script);
    text_deinit(&broken->scenario);
}
