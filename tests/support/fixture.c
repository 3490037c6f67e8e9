/* fixture.c -- a simulated cluster for tests. */
#include "tests/support/fixture.h"

#include "lua/eval/redis_script.h"
#include "sim/base/assert.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

FixtureConfig fixture_config(uint64_t seed, uint32_t primaries, uint32_t replicas,
                             uint32_t node_timeout_ms)
{
    FixtureConfig config = {.sim = sim_config_default(),
                            .node = config_default(),
                            .primaries = primaries,
                            .replicas = replicas};
    config.sim.seed = seed;
    config.sim.scripts = redis_script_engine();
    config.sim.trace_level = 1;
    config.node.node_timeout_ms = node_timeout_ms;
    config.node.repl_diskless_delay_s = 0;
    return config;
}

bool fixture_repeats(Fixture *fixture, void (*go_on)(Fixture *fixture))
{
    SimImage *image = sim_save(fixture->sim);
    uint64_t hashes[3];
    for (int i = 0; i < 3; i++) {
        go_on(fixture);
        hashes[i] = trace_hash(sim_trace(fixture->sim));
        sim_load(fixture->sim, image);
    }
    sim_image_destroy(image);
    return hashes[0] == hashes[1] && hashes[0] == hashes[2];
}

uint32_t fixture_submit(Fixture *fixture, const Command *command)
{
    Error err = {{0}};
    uint32_t number = 0;
    if (!sim_submit(fixture->sim, command, &number, &err)) {
        fprintf(stderr, "fixture: %s\n", err.text);
        abort();
    }
    return number;
}

/* The first slot of a primary, which is also one more than the last of the primary before it. */
static uint32_t first_slot(const Fixture *fixture, uint32_t primary)
{
    return SLOT_COUNT * primary / fixture->primaries;
}

static void form(Fixture *fixture)
{
    Text plan = {0};
    for (uint32_t i = 0; i < fixture->hosts; i++) {
        if (i < fixture->primaries) {
            text_append(&plan, "%u %u slots %u %u\n", i, i + 1, first_slot(fixture, i),
                        first_slot(fixture, i + 1) - 1);
        } else {
            text_append(&plan, "%u %u follows %u\n", i, i + 1, i % fixture->primaries);
        }
    }
    Command command = {.kind = CMD_FORM, .host = HOST_NONE, .text = slice_of(text_chars(&plan))};
    fixture_submit(fixture, &command);
    text_deinit(&plan);
}

void fixture_choose_profile(FixtureConfig *config, const char *profile)
{
    bool exists = rules_profile(profile, &config->sim.rules, NULL);
    SIM_ASSERT(exists);
    rules_text(config->sim.rules.release, &config->sim.rules, config->sim.profile);
}

Fixture fixture_open(const FixtureConfig *config)
{
    Error err = {{0}};
    Fixture fixture = {.sim = sim_create(&config->sim, &err),
                       .hosts = config->primaries * (config->replicas + 1),
                       .primaries = config->primaries,
                       .replicas = config->replicas,
                       .next_rule = 1};
    if (!fixture.sim) {
        fprintf(stderr, "fixture: %s\n", err.text);
        abort();
    }
    fixture_run(&fixture, config->start);
    for (uint32_t i = 0; i < fixture.hosts; i++) {
        Command add = {.kind = CMD_HOST_ADD, .host = HOST_NONE};
        snprintf(add.u.add.name, sizeof(add.u.add.name), "n%u", i + 1);
        add.u.add.ip = 0x0A000001u + i;
        add.u.add.port = 6379;
        add.u.add.bus_port = 16379;
        add.u.add.config = config->node;
        fixture_submit(&fixture, &add);
        if (config->formed) continue;
        fixture_command(&fixture, CMD_START, (HostId)i);
        fixture_run(&fixture, config->between);
    }
    if (config->formed) form(&fixture);
    return fixture;
}

void fixture_close(Fixture *fixture)
{
    sim_destroy(fixture->sim);
    fixture->sim = NULL;
}

void fixture_command(Fixture *fixture, CommandKind kind, HostId host)
{
    fixture_submit(fixture, &(Command){.kind = kind, .host = host});
}

void fixture_kill(Fixture *fixture, HostId host, bool power)
{
    Command kill = {.kind = CMD_KILL, .host = host};
    kill.u.power = power;
    fixture_submit(fixture, &kill);
}

uint32_t fixture_fault(Fixture *fixture, uint64_t from, uint64_t to, NetRule how)
{
    Command command = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    command.u.rule = how;
    command.u.rule.id = fixture->next_rule++;
    command.u.rule.from[0] = from;
    command.u.rule.to[0] = to;
    fixture_submit(fixture, &command);
    return command.u.rule.id;
}

void fixture_heal(Fixture *fixture, uint32_t rule)
{
    Command command = {.kind = CMD_RULE_REMOVE, .host = HOST_NONE};
    command.u.rule.id = rule;
    fixture_submit(fixture, &command);
}

void fixture_run(Fixture *fixture, SimSpan span)
{
    sim_run_until(fixture->sim, sim_now(fixture->sim) + span);
}

/* Runs until the call has its answer; "" when it was refused or lost. */
static const char *answer_of(Fixture *fixture, uint32_t call)
{
    const char *reply = "";
    SimTime limit = sim_now(fixture->sim) + 30 * SIM_SEC;
    while (sim_call_status(fixture->sim, call, &reply) == CALL_PENDING &&
           sim_now(fixture->sim) < limit) {
        sim_run_to_notice(fixture->sim, limit);
    }
    return reply ? reply : "";
}

const char *fixture_call(Fixture *fixture, HostId host, const char *format, ...)
{
    char line[512];
    va_list args;
    va_start(args, format);
    vsnprintf(line, sizeof(line), format, args);
    va_end(args);
    Command command = {.kind = CMD_CALL, .host = host, .text = slice_of(line)};
    return answer_of(fixture, fixture_submit(fixture, &command));
}

uint32_t fixture_connect(Fixture *fixture, HostId host)
{
    return fixture_submit(fixture, &(Command){.kind = CMD_CONNECT, .host = host});
}

const char *fixture_conn_call(Fixture *fixture, uint32_t connection, const char *format, ...)
{
    char line[512];
    va_list args;
    va_start(args, format);
    vsnprintf(line, sizeof(line), format, args);
    va_end(args);
    Command command = {.kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of(line)};
    command.u.number = connection;
    return answer_of(fixture, fixture_submit(fixture, &command));
}

static void must_be_ok(const char *reply, const char *what)
{
    if (strcmp(reply, "+OK") == 0) return;
    fprintf(stderr, "fixture: %s answered \"%s\"\n", what, reply);
    abort();
}

/* Does `host` know everybody, by their real IDs and connected? */
static bool knows_all(Fixture *fixture, HostId host)
{
    for (uint32_t i = 0; i < fixture->hosts; i++) {
        Belief belief;
        bool known =
            sim_belief(fixture->sim, host, sim_host_node(fixture->sim, (HostId)i), &belief);
        if (!known || (i != host && !belief.up)) return false;
    }
    return true;
}

/* Looks first at the one that was not ready the last time. */
static bool everybody_knows_all(Fixture *fixture, HostId *last)
{
    for (uint32_t i = 0; i < fixture->hosts; i++) {
        HostId host = (HostId)((*last + i) % fixture->hosts);
        if (knows_all(fixture, host)) continue;
        *last = host;
        return false;
    }
    return true;
}

static void meet(Fixture *fixture)
{
    uint16_t port;
    uint32_t ip = sim_host_ip(fixture->sim, 0, &port);
    for (uint32_t i = 1; i < fixture->hosts; i++) {
        must_be_ok(fixture_call(fixture, (HostId)i, "CLUSTER MEET %u.%u.%u.%u %u", ip >> 24,
                                ip >> 16 & 255, ip >> 8 & 255, ip & 255, port),
                   "CLUSTER MEET");
    }
}

SimSpan fixture_join(Fixture *fixture, SimSpan limit)
{
    SimTime start = sim_now(fixture->sim);
    HostId last = 0;
    meet(fixture);
    while (!everybody_knows_all(fixture, &last)) {
        if (sim_now(fixture->sim) - start > limit) return 0;
        fixture_run(fixture, 20 * SIM_MS);
    }
    return sim_now(fixture->sim) - start;
}

bool fixture_converge(Fixture *fixture, SimSpan limit)
{
    SimTime end = sim_now(fixture->sim) + limit;
    while (!sim_converged(fixture->sim, NULL)) {
        if (sim_now(fixture->sim) >= end) return false;
        fixture_run(fixture, 10 * SIM_MS);
    }
    return true;
}

static void assign(Fixture *fixture)
{
    for (uint32_t i = 0; i < fixture->primaries; i++) {
        uint32_t first = first_slot(fixture, i), end = first_slot(fixture, i + 1);
        must_be_ok(fixture_call(fixture, (HostId)i, "CLUSTER ADDSLOTSRANGE %u %u", first, end - 1),
                   "ADDSLOTSRANGE");
    }
    for (uint32_t i = 0; i < fixture->hosts; i++) {
        must_be_ok(fixture_call(fixture, (HostId)i, "CLUSTER SET-CONFIG-EPOCH %u", i + 1),
                   "SET-CONFIG-EPOCH");
    }
}

bool fixture_create(Fixture *fixture, SimSpan limit)
{
    assign(fixture);
    if (fixture_join(fixture, limit) == 0) return false;
    for (uint32_t i = fixture->primaries; i < fixture->hosts; i++) {
        HostId primary = (HostId)(i % fixture->primaries);
        const char *id = sim_node_id(fixture->sim, sim_host_node(fixture->sim, primary));
        must_be_ok(fixture_call(fixture, (HostId)i, "CLUSTER REPLICATE %s", id),
                   "CLUSTER REPLICATE");
    }
    return fixture_converge(fixture, limit);
}

HostId fixture_client(Fixture *fixture, const char *name)
{
    Command add = {.kind = CMD_CLIENT_ADD, .host = HOST_NONE};
    snprintf(add.u.add.name, sizeof(add.u.add.name), "%s", name);
    add.u.add.ip = 0x0A010000u + sim_host_count(fixture->sim);
    return (HostId)fixture_submit(fixture, &add);
}

uint32_t fixture_workload(Fixture *fixture, HostId client, const char *keys, WorkloadConfig config)
{
    Command command = {.kind = CMD_WORKLOAD_ADD, .host = client, .text = slice_of(keys)};
    command.u.workload.config = config;
    command.u.workload.known[0] = (UINT64_C(1) << fixture->hosts) - 1;
    return fixture_submit(fixture, &command);
}

void fixture_stop(Fixture *fixture, uint32_t workload)
{
    Command command = {.kind = CMD_WORKLOAD_STOP, .host = HOST_NONE};
    command.u.number = workload;
    fixture_submit(fixture, &command);
    for (int i = 0; i < 6000 && sim_workload_under_way(fixture->sim, workload) > 0; i++)
        fixture_run(fixture, 10 * SIM_MS);
}

uint32_t fixture_losses(const Ledger *ledger, LossWindow window)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < ledger_lost_count(ledger); i++)
        count += ledger_lost(ledger, i)->window == window;
    return count;
}

Ledger *fixture_ledger(Fixture *fixture)
{
    Ledger *ledger = ledger_create(50 * SIM_MS);
    const Trace *trace = sim_trace(fixture->sim);
    ledger_read(ledger, trace);
    for (uint32_t i = 0; i < ledger_key_count(ledger); i++) {
        uint16_t slot;
        Text value = {0};
        bool exists = sim_value(fixture->sim, ledger_key(ledger, i), NULL, &slot, &value);
        ledger_set_final(ledger, i, slot, exists, strtoull(text_chars(&value), NULL, 10));
        text_deinit(&value);
    }
    ledger_judge(ledger, trace);
    return ledger;
}
