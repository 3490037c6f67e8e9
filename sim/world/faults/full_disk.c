/* full_disk.c -- the disk of a host takes nothing more, until somebody makes room (protocol.md §2.10;
 * what its server does about it: sim/server/diskerror.c).
 *
 * nodes.conf is written in place. So a save fails only when the file needs one more block: then the
 * disk keeps the first part of the new text, and the process ends before anything leaves
 * (clusterSaveConfigOrDie). Newer versions write a new file: every save fails, and the old file stays. */
#include "sim/config/rule.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/observe/logs.h"

static uint32_t whole_blocks(uint32_t size)
{
    return (size + DISK_BLOCK - 1) / DISK_BLOCK * DISK_BLOCK;
}

/* Bytes of nodes.conf. Simplified: of a process that runs, those that a save would write now. */
static uint32_t file_size(Sim *sim, HostId number)
{
    NodeFacts facts;
    Host *host = world_host(sim, number);
    Text file = {.mem = sim->mem};
    if (host->node) {
        NodeEnv env = process_env(sim, host, &facts);
        server_set_addrs(host->server, sim->addrs.items);
        (void)server_nodes_fit(host->server, &env, &file);
    } else {
        sim_conf_text(sim, number, &file);
    }
    uint32_t size = file.size;
    text_deinit(&file);
    return size;
}

void full_disk_tell(Sim *sim, HostId host, bool full)
{
    TraceRecord record = {.type = TRACE_DISK_FULL};
    record.u.DISK_FULL.full = full;
    world_note(sim, host, &record);
}

uint32_t command_fill_disk(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    bool full = command->u.number != 0;
    if (!host->data) host->data = mem_alloc(sim->mem, sizeof(*host->data));
    if (full == host->data->is_full) return 0;
    if (full) host->data->nodes_room = whole_blocks(file_size(sim, command->host));
    host->data->is_full = full;
    if (full && host->server) server_on_full_disk(host->server, sim->now);
    host->disk_trouble = true;
    host->quiet = false;
    full_disk_tell(sim, command->host, full);
    return 0;
}

static bool saves(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->effects.items.count; i++) {
        if (sim->effects.items.items[i].kind == EFFECT_PERSIST) return true;
    }
    return false;
}

/* False: the next start finds the part of nodes.conf that fits. */
static bool can_save(Sim *sim, HostId number)
{
    NodeFacts facts;
    Host *host = world_host(sim, number);
    Text *file = &host->written_nodes;
    NodeEnv env = process_env(sim, host, &facts);
    server_set_addrs(host->server, sim->addrs.items);
    text_clear(file);
    bool fits = server_nodes_fit(host->server, &env, file);
    host->nodes_is_new = !fits && !rule_on(&host->rules, RULE_SAVE_RENAMES);
    if (host->nodes_is_new) text_cut(file, host->data->nodes_room);
    else text_clear(file);
    return fits;
}

/* cluster-config-save-behavior best-effort: the turn goes on without its saves. */
static void skip_saves(Sim *sim, HostId number)
{
    for (uint32_t i = sim->effects.items.count; i-- > 0;) {
        if (sim->effects.items.items[i].kind == EFFECT_PERSIST)
            array_remove(&sim->effects.items, i);
    }
    logs_warn(sim, number,
              "Cluster config updated even though writing the cluster config file to disk failed.");
}

bool full_disk_ends(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    if (host->fails) return true;
    bool has_failed = host->data->is_full && saves(sim) && !can_save(sim, number);
    if (has_failed && host->disk.self != NODE_NONE && server_may_skip_nodes(host->server)) {
        skip_saves(sim, number);
    } else if (has_failed) {
        logs_warn(sim, number, "Fatal: can't update cluster config file.");
        host->fails = true;
    }
    if (server_wants_exit(host->server) == SERVER_FAILS) host->fails = true;
    return host->fails;
}
