/* requests.c -- finds out with real requests whether a broken cluster serves its client (broken.h). */
#include "tests/cluster/diagnosis/broken.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/world/branch.h"

#include <stdio.h>
#include <string.h>

#define VALUE_SIZE  1500 /* a few such values fill the last block of a file on a full disk */
#define ROUND       (250 * SIM_MS)
#define QUIET_ROUND (5 * SIM_SEC) /* between requests, once nothing has changed for a while */

static uint32_t submit(Broken *broken, const Command *command)
{
    Error err = {{0}};
    uint32_t number = 0;
    if (!sim_submit(broken->sim, command, &number, &err)) assert_fail(err.text, __FILE__, __LINE__);
    return number;
}

/* Returns the client's machine. If the cluster has no client, adds a machine beside the nodes that are not cut off. */
static HostId find_machine(Broken *broken, bool obeys_partitions)
{
    if (broken->has_client) return sim_find_host(broken->sim, "shop");
    Command add = {
        .kind = CMD_CLIENT_ADD, .host = HOST_NONE, .u.add = {.name = "late", .ip = 0x0A070001}};
    Command cut = {.kind = CMD_RULE_ADD, .host = HOST_NONE, .u.rule = {.id = 999, .cut = true}};
    HostId machine = (HostId)submit(broken, &add);
    bitset_add(cut.u.rule.from, machine);
    for (HostId node = 0; node < broken->node_count; node++) {
        if (broken->nodes[node].side != 0) bitset_add(cut.u.rule.to, node);
    }
    if (obeys_partitions && cut.u.rule.to[0] != 0) submit(broken, &cut);
    return machine;
}

/* Chooses the seed node: an owner that imports a slot, since its slot map may differ, or else the first owner. */
static HostId choose_seed(const Broken *broken)
{
    for (uint32_t i = 0; i < broken->primaries; i++) {
        HostId owner = sim_owner(broken->sim, broken->shards[i].slot);
        for (uint32_t k = 0; k < broken->primaries; k++) {
            if (broken->shards[k].target == owner) return owner;
        }
    }
    return sim_owner(broken->sim, broken->shards[0].slot);
}

/* Adds a client library that has just started, and that asks one node for the slot map. */
static uint32_t add_library(Broken *broken, HostId machine)
{
    Command add = {.kind = CMD_WORKLOAD_ADD, .host = machine, .text = slice_of("unused")};
    add.u.workload.config = workload_config_default();
    add.u.workload.config.rate = add.u.workload.config.loops = 0;
    add.u.workload.config.attempts = 1;
    add.u.workload.config.refresh = false;
    bitset_add(add.u.workload.known, choose_seed(broken));
    return submit(broken, &add);
}

static bool has_owners(const Broken *broken)
{
    for (uint32_t i = 0; i < broken->primaries; i++) {
        if (sim_owner(broken->sim, broken->shards[i].slot) == HOST_NONE) return false;
    }
    return true;
}

/* Returns whether each shard serves a write of a new key, and a read of that key together with old ones. */
static bool is_served(Broken *broken, uint32_t library)
{
    uint32_t calls[2 * BROKEN_SHARDS_MAX] = {0};
    for (uint32_t i = 0; i < 2 * broken->primaries; i++) {
        char line[VALUE_SIZE + 40];
        const char *tag = broken->shards[i / 2].tag;
        if (i % 2 == 0) snprintf(line, sizeof(line), "SET {%s}new %0*d", tag, VALUE_SIZE, 1);
        else snprintf(line, sizeof(line), "MGET {%s}0 {%s}1 {%s}2 {%s}new", tag, tag, tag, tag);
        Command call = {.kind = CMD_CLIENT_CALL, .host = HOST_NONE, .text = slice_of(line)};
        call.u.number = library;
        calls[i] = submit(broken, &call);
    }
    broken_run_until(broken, sim_now(broken->sim) + ROUND);
    for (uint32_t i = 0; i < 2 * broken->primaries; i++) {
        if (sim_call_status(broken->sim, calls[i], NULL) != CALL_DONE) return false;
        if (sim_call_resp(broken->sim, calls[i]).chars[0] == '-') return false;
    }
    return true;
}

SimTime requests_served_since(Broken *broken, SimTime end, bool obeys_partitions)
{
    Sim *sim = broken->sim;
    SimTime since = SIM_TIME_NEVER, changed_at = sim_now(sim);
    uint32_t library = 0;
    bool is_quiet = false;
    sim_mark_branch(sim);
    HostId machine = find_machine(broken, obeys_partitions);
    while (sim_now(sim) < end) {
        SimTime begin = sim_now(sim);
        bool was_served = since != SIM_TIME_NEVER, can_ask = has_owners(broken);
        /* Use a new library, because an established connection would hide a wrong address. */
        if (can_ask && (!was_served || is_quiet)) library = add_library(broken, machine);
        bool serves = can_ask && is_served(broken, library);
        if (serves != was_served) {
            since = serves ? begin : SIM_TIME_NEVER;
            changed_at = begin;
        }
        is_quiet = can_ask && begin > changed_at + (serves ? 1 : 4) * broken->timeout + 2 * SIM_SEC;
        broken_run_until(broken, begin + (is_quiet ? QUIET_ROUND : ROUND));
    }
    return since;
}

uint32_t requests_missing_keys(const Broken *broken, uint32_t shard)
{
    Text value = {0};
    uint32_t missing = 0;
    for (uint32_t i = 0; i < BROKEN_KEYS; i++) {
        char key[32];
        uint16_t slot;
        snprintf(key, sizeof(key), "{%s}%u", broken->shards[shard].tag, i);
        missing += !sim_value(broken->sim, key, NULL, &slot, &value);
    }
    text_deinit(&value);
    return missing;
}

static void isolate_and_start(Broken *broken, HostId node)
{
    Command cut = {
        .kind = CMD_RULE_ADD, .host = HOST_NONE, .u.rule = {.id = 900u + node, .cut = true}};
    bitset_add(cut.u.rule.from, node);
    for (HostId other = 0; other < broken->node_count; other++) {
        if (other != node) bitset_add(cut.u.rule.to, other);
    }
    submit(broken, &cut);
    if (broken_runs(broken, node)) return;
    bool is_frozen = sim_host_status(broken->sim, node) == PROCESS_IS_FROZEN;
    Error err; /* ignored: the node may be starting already */
    (void)sim_submit(broken->sim,
                     &(Command){.kind = is_frozen ? CMD_THAW : CMD_START, .host = node}, NULL,
                     &err);
}

/* Returns the reply to the command as text; empty if none arrives in time. */
static Text reply_to(Broken *broken, const Command *command)
{
    Text reply = {0};
    uint32_t call = submit(broken, command);
    sim_run_until(broken->sim, sim_now(broken->sim) + ROUND);
    if (sim_call_status(broken->sim, call, NULL) != CALL_DONE) return reply;
    Slice resp = sim_call_resp(broken->sim, call);
    text_append_bytes(&reply, resp.chars, resp.size);
    return reply;
}

uint32_t requests_held_keys(Broken *broken)
{
    uint32_t held = 0;
    SimImage *image = sim_save(broken->sim);
    sim_mark_branch(broken->sim);
    for (HostId node = 0; node < broken->node_count; node++) isolate_and_start(broken, node);
    sim_run_until(broken->sim, sim_now(broken->sim) + SIM_SEC);
    for (HostId node = 0; node < broken->node_count; node++) {
        Command call = {.kind = CMD_CALL,
                        .host = node,
                        .text = slice_of("KEYS *"),
                        .text2 = slice_of(CALL_TRUSTED)};
        Text reply = reply_to(broken, &call);
        for (uint32_t i = 0; i < broken->primaries * BROKEN_KEYS; i++) {
            char key[32];
            snprintf(key, sizeof(key), "{%s}%u\r", broken->shards[i / BROKEN_KEYS].tag,
                     i % BROKEN_KEYS);
            if (strstr(text_chars(&reply), key)) held |= 1u << i;
        }
        text_deinit(&reply);
    }
    sim_load(broken->sim, image);
    sim_image_destroy(image);
    return held;
}

uint32_t requests_readable_keys(Broken *broken)
{
    uint32_t readable = 0;
    uint32_t library =
        add_library(broken, sim_find_host(broken->sim, broken->has_client ? "shop" : "late"));
    for (uint32_t i = 0; i < broken->primaries * BROKEN_KEYS; i++) {
        char line[32];
        snprintf(line, sizeof(line), "EXISTS {%s}%u", broken->shards[i / BROKEN_KEYS].tag,
                 i % BROKEN_KEYS);
        Command call = {.kind = CMD_CLIENT_CALL, .host = HOST_NONE, .text = slice_of(line)};
        call.u.number = library;
        Text reply = reply_to(broken, &call);
        if (strcmp(text_chars(&reply), ":1\r\n") == 0) readable |= 1u << i;
        text_deinit(&reply);
    }
    return readable;
}
