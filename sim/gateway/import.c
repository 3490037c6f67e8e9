/* import.c -- see import.h. */
#include "sim/gateway/import.h"

static HostId first_node(const Sim *sim)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (!sim_host_is_client(sim, (HostId)i) &&
            sim_host_status(sim, (HostId)i) == PROCESS_RUNNING)
            return (HostId)i;
    return HOST_NONE;
}

bool import_rdb(Sim *sim, const char *path, const ByteWriter *contents, Error *err)
{
    Error why = {{0}};
    Command command = {.kind = CMD_IMPORT,
                       .host = first_node(sim),
                       .text = {(const char *)contents->bytes, (uint32_t)contents->size}};
    if (command.host == HOST_NONE)
        return error_set(err, "--rdb %s: no node is running at the start of the scenario", path);
    return sim_submit(sim, &command, NULL, &why) || error_set(err, "--rdb %s: %s", path, why.text);
}
