/* slow_disk.c -- This fault makes every fsync, save and load take several times as long (protocol.md §2.12). The
 * factor belongs to the disk, so it survives a restart and the deletion of the data. */
#include "sim/trace/record.h"
#include "sim/world/carry.h"

bool allow_disk_factor(Sim *sim, const Command *command, Error *err)
{
    (void)sim;
    return (command->u.number >= 1 && command->u.number <= DISK_FACTOR_MAX) ||
           error_set(err, "a disk can be slowed by a factor from 1 to %d, not %u", DISK_FACTOR_MAX,
                     command->u.number);
}

uint32_t command_slow_disk(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    uint32_t factor = command->u.number > 1 ? command->u.number : 0;
    if (!host->data) host->data = mem_alloc(sim->mem, sizeof(*host->data));
    if (factor == host->data->slow_factor) return 0;
    if (host->server) server_slow_disk(host->server, factor, sim->now);
    else host->data->slow_factor = factor;
    TraceRecord record = {.type = TRACE_DISK_SLOWED};
    record.u.DISK_SLOWED.factor = command->u.number;
    world_note(sim, command->host, &record);
    return 0;
}
