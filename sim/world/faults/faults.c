/* faults.c -- what happens to processes, disks and the network. */
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/observe/logs.h"

#include <inttypes.h>
#include <string.h>

/* --- processes and disks --- */

uint32_t command_start(Sim *sim, const Command *command)
{
    process_start(sim, command->host);
    return 0;
}

uint32_t command_kill(Sim *sim, const Command *command)
{
    process_kill(sim, command->host, command->u.power);
    return 0;
}

uint32_t command_freeze(Sim *sim, const Command *command)
{
    process_freeze(sim, command->host);
    return 0;
}

uint32_t command_thaw(Sim *sim, const Command *command)
{
    process_thaw(sim, command->host);
    return 0;
}

uint32_t command_terminate(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    host->quiet = false; /* its next tick has something to do */
    server_terminate(host->server);
    logs_on_sigterm(sim, command->host);
    return 0;
}

uint32_t command_next_pid(Sim *sim, const Command *command)
{
    sim->next_pid = command->u.number;
    return 0;
}

uint32_t command_first_pid(Sim *sim, const Command *command)
{
    sim->free_pid = command->u.number;
    return 0;
}

uint32_t command_feed(Sim *sim, const Command *command)
{
    process_feed(sim, command->host, command->u.bytes);
    return 0;
}

bool allow_factor(Sim *sim, const Command *command, Error *err)
{
    (void)sim;
    return (command->u.permille >= 1 && command->u.permille <= 1000000) ||
           error_set(err, "a slowdown factor of %u/1000 is not between 1/1000 and 1000",
                     command->u.permille);
}

uint32_t command_slow(Sim *sim, const Command *command)
{
    world_host(sim, command->host)->slow_permille = command->u.permille;
    TraceRecord record = {.type = TRACE_PROCESS_SLOWED};
    record.u.PROCESS_SLOWED.permille = command->u.permille;
    world_note(sim, command->host, &record);
    return 0;
}

uint32_t command_delete_data(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    if (!host->data) return 0;
    disk_drop_rdb(host->data, sim->mem);
    disk_drop_aof(host->data, sim->mem);
    return 0;
}

uint32_t command_wipe(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    node_disk_deinit(&host->disk, sim->mem);
    host->disk.self = NODE_NONE;
    text_clear(&host->written_nodes);
    host->nodes_is_new = false;
    if (host->data && host->data->is_full) full_disk_tell(sim, command->host, false);
    if (host->data) disk_deinit(host->data, sim->mem);
    return 0;
}

/* --- network faults --- */

static bool rule_exists(const Sim *sim, uint32_t id)
{
    for (uint32_t i = 0; i < sim->rules.count; i++) {
        if (sim->rules.items[i].id == id) return true;
    }
    return false;
}

bool allow_old_rule(Sim *sim, const Command *command, Error *err)
{
    uint32_t id = command->u.rule.id;
    return rule_exists(sim, id) || error_set(err, "network fault %u is not active", id);
}

bool allow_new_rule(Sim *sim, const Command *command, Error *err)
{
    const NetRule *rule = &command->u.rule;
    if (rule_exists(sim, rule->id))
        return error_set(err, "network fault %u is already active", rule->id);
    if (sim->rules.count >= NET_RULES_MAX) {
        return error_set(err, "%" PRIu32 " network faults are active; heal some first",
                         sim->rules.count);
    }
    if (rule->loss_ppm > 1000000) {
        return error_set(err, "loss of %u parts per million exceeds 100%%", rule->loss_ppm);
    }
    if (bitset_next(rule->from, HOSTS_MAX, 0) >= sim->hosts.count ||
        bitset_next(rule->to, HOSTS_MAX, 0) >= sim->hosts.count) {
        return error_set(err, "a network fault needs at least one host on either side");
    }
    return true;
}

static void note_firewall(Sim *sim, const NetRule *rule, const Text *from, const Text *to)
{
    TraceRecord record = {.type = TRACE_FIREWALL_ADDED};
    record.u.FIREWALL_ADDED.rule = rule->id;
    record.u.FIREWALL_ADDED.from = trace_text(text_chars(from));
    record.u.FIREWALL_ADDED.to = trace_text(text_chars(to));
    record.u.FIREWALL_ADDED.bus = rule->port == PORT_BUS;
    record.u.FIREWALL_ADDED.only_new = rule->only_new;
    world_note(sim, HOST_NONE, &record);
}

static void note_rule(Sim *sim, const NetRule *rule, const Text *from, const Text *to)
{
    TraceRecord record = {.type = TRACE_NET_RULE_ADDED};
    record.u.NET_RULE_ADDED.rule = rule->id;
    record.u.NET_RULE_ADDED.from = trace_text(text_chars(from));
    record.u.NET_RULE_ADDED.to = trace_text(text_chars(to));
    record.u.NET_RULE_ADDED.oneway = rule->oneway;
    record.u.NET_RULE_ADDED.cut = rule->cut;
    record.u.NET_RULE_ADDED.loss_ppm = rule->loss_ppm;
    record.u.NET_RULE_ADDED.latency = rule->latency;
    record.u.NET_RULE_ADDED.jitter = rule->jitter;
    record.u.NET_RULE_ADDED.bytes_per_s = rule->bytes_per_s;
    world_note(sim, HOST_NONE, &record);
}

uint32_t command_add_rule(Sim *sim, const Command *command)
{
    const NetRule *rule = &command->u.rule;
    Text from = {.mem = sim->mem}, to = {.mem = sim->mem};
    text_append_ranges(&from, rule->from, HOSTS_MAX, ',');
    text_append_ranges(&to, rule->to, HOSTS_MAX, ',');
    if (rule->port == PORT_ANY) note_rule(sim, rule, &from, &to);
    else note_firewall(sim, rule, &from, &to);
    text_deinit(&from);
    text_deinit(&to);
    array_push(sim->mem, &sim->rules, *rule);
    net_add_rule(sim->net, rule, sim->now);
    return 0;
}

uint32_t command_remove_rule(Sim *sim, const Command *command)
{
    uint32_t id = command->u.rule.id;
    for (uint32_t i = 0; i < sim->rules.count; i++) {
        if (sim->rules.items[i].id == id) {
            array_remove(&sim->rules, i);
            break;
        }
    }
    TraceRecord record = {.type = TRACE_NET_RULE_REMOVED};
    record.u.NET_RULE_REMOVED.rule = id;
    world_note(sim, HOST_NONE, &record);
    net_remove_rule(sim->net, id, sim->now);
    return 0;
}
