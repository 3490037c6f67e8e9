/* submit.c -- the door: commands are checked, kept, and carried out at once, by their rows in
 * commands.def. */
#include "sim/world/long_turn.h"
#include "sim/world/carry.h"
#include "sim/world/workload/light.h"
#include "sim/world/fast/refusals.h"
#include "sim/world/observe/watch.h"
#include "sim/world/observe/lost_keys.h"

#include <string.h>

typedef struct Row {
    CommandNeeds needs;
    const char *refusal;
    CommandAllow *allow;
    CommandCarry *carry_out;
} Row;

static const Row rows[CMD_KIND_COUNT] = {
#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua)                               \
    {NEEDS_##needs, refusal, allow_##allow, command_##carry_out},
#include "sim/world/commands.def"
#undef COMMAND
};

bool allow_any(Sim *sim, const Command *command, Error *err)
{
    (void)sim, (void)command, (void)err;
    return true;
}

static const char *status_word(ProcessStatus status)
{
    switch (status) {
    case PROCESS_ABSENT: return "was never started";
    case PROCESS_RUNNING: return "is running";
    case PROCESS_IS_FROZEN: return "is frozen";
    case PROCESS_DEAD: return "is down";
    case PROCESS_NEVER: return "is a client";
    }
    return "?";
}

static bool is_in_state(const Host *host, CommandNeeds needs)
{
    bool alive = host_has_process(host);
    switch (needs) {
    case NEEDS_DOWN: return !alive && !host->booting;
    case NEEDS_UP: return alive || host->booting;
    case NEEDS_ALIVE: return alive;
    case NEEDS_RUNNING: return host->status == PROCESS_RUNNING;
    case NEEDS_FROZEN: return host->status == PROCESS_IS_FROZEN;
    case NEEDS_NOTHING:
    case NEEDS_ANY:
    case NEEDS_NODE: break;
    }
    return true;
}

static bool check_host(const Sim *sim, const Command *command, Error *err)
{
    const Row *row = &rows[command->kind];
    if (row->needs == NEEDS_NOTHING) return true;
    if (command->host >= sim->hosts.count) {
        return error_set(err, "host number %u does not exist; there are %u", command->host,
                         sim->hosts.count);
    }
    const Host *host = &sim->hosts.items[command->host];
    bool stops_machine = command->kind == CMD_KILL && command->u.power && host->powered;
    if (stops_machine && host->status == PROCESS_DEAD) return true; /* it outlives its process */
    if (host->is_client && row->needs != NEEDS_ANY)
        return error_set(err, "%s is a client: no redis-server runs on it", host->name);
    if (is_in_state(host, row->needs)) return true;
    const char *name = strstr(row->refusal, "{}");
    SIM_ASSERT(name);
    return error_set(err, "%.*s%s%s: it %s", (int)(name - row->refusal), row->refusal, host->name,
                     name + 2, host->booting ? "is starting" : status_word(host->status));
}

static bool check_command(Sim *sim, const Command *command, Error *err)
{
    if (command->kind >= CMD_KIND_COUNT)
        return error_set(err, "command of kind %d is unknown", (int)command->kind);
    return check_host(sim, command, err) && rows[command->kind].allow(sim, command, err);
}

static void keep(Sim *sim, const Command *command)
{
    ByteWriter bytes = {.mem = sim->mem}; /* the buffer of an RDB file is reused for its keys */
    Command stamped = *command;
    stamped.time = sim->now;
    stamped.after_event = sim->event_count;
    command_encode(&stamped, &bytes);
    trace_append_command(sim->trace, bytes.bytes, (uint32_t)bytes.size);
    bytes_deinit(&bytes);
}

static void finish_command(Sim *sim, const Command *command)
{
    bool adds_keys = command->kind == CMD_FORM || command->kind == CMD_IMPORT;
    for (uint32_t i = 0; sim->watch && adds_keys && i < sim->hosts.count; i++)
        watch_keys_record(sim, (HostId)i);
    world_drain_net(sim);
    for (uint32_t i = 0; command->kind == CMD_RULE_REMOVE && i < sim->hosts.count; i++)
        observe_replication_link(sim, (HostId)i);
    if (command->kind == CMD_WIPE || command->kind == CMD_DELETE_DATA ||
        command->kind == CMD_KILL) {
        observe_condition(sim, command->host);
        lost_keys_check(sim, command->host);
        sim->observer.copies_changed = true;
    }
    if (sim->observer.copies_changed) observe_losses(sim);
    if (sim->observer.keys.has_changed) keys_at_risk_update(sim);
}

bool sim_submit(Sim *sim, const Command *command, uint32_t *number, Error *err)
{
    SIM_ASSERT(!sim_has_incomplete_command(sim));
    sim_continue_event(sim);
    if (!check_command(sim, command, err)) return false;

    light_catch_up(sim);
    refusals_expand_all(sim);
    revision_note_change(sim);
    bool is_gate = command->kind == CMD_REAL_CLIENTS || command->kind == CMD_GATE_BACKLOG ||
                   command->kind == CMD_AUDIT ||
                   (command->kind >= CMD_GATE_OPEN && command->kind <= CMD_GATE_CLOSE);
    if (!is_gate || !sim->gate.is_forgotten) keep(sim, command);
    sim->cause = 0;
    net_set_time(sim->net, sim->now);
    uint32_t given = rows[command->kind].carry_out(sim, command);
    if (number) *number = given;
    sim->slice.is_in_command = sim->forming || sim_has_incomplete_turn(sim);
    if (!sim->slice.is_in_command) finish_command(sim, command);
    return true;
}

bool sim_has_incomplete_command(const Sim *sim)
{
    return sim->slice.is_in_command;
}

bool sim_is_forming(const Sim *sim)
{
    return sim->forming != NULL;
}

void sim_continue_command(Sim *sim)
{
    Command command = {.kind = sim->forming ? CMD_FORM : CMD_KILL, .host = sim->long_turn.host};
    if (sim->forming) form_continue(sim);
    else long_turn_continue(sim);
    sim->slice.is_in_command = sim->forming || sim_has_incomplete_turn(sim);
    if (!sim->slice.is_in_command) finish_command(sim, &command);
}
