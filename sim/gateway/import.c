/* import.c -- see import.h. */
#include "sim/gateway/import.h"

#include "sim/world/external/import.h"

#include <inttypes.h>

static HostId first_node(const Sim *sim)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (!sim_host_is_client(sim, (HostId)i) &&
            sim_host_status(sim, (HostId)i) == PROCESS_RUNNING)
            return (HostId)i;
    return HOST_NONE;
}

static void warn_of_losses(const ImportLosses *losses, const char *path, Text *warnings)
{
    uint64_t skipped = losses->skipped.count, hashes = losses->timeless_hashes;
    if (skipped > 0)
        text_append(warnings,
                    "warning: --rdb %s: skipped %" PRIu64 " %s whose type is not simulated%s %s\n",
                    path, skipped, skipped == 1 ? "key" : "keys",
                    skipped == 1 ? ":" : ", beginning with", losses->skipped.first);
    if (hashes > 0)
        text_append(warnings,
                    "warning: --rdb %s: the fields of %" PRIu64
                    " %s lost their expiry, which the nodes' release does not have: "
                    "use a profile such as redis-7.4 or valkey-9.0 to keep it\n",
                    path, hashes, hashes == 1 ? "hash" : "hashes");
}

bool import_rdb(Sim *sim, const char *path, const ByteWriter *contents, Text *warnings, Error *err)
{
    Error why = {{0}};
    Command command = {.kind = CMD_IMPORT,
                       .host = first_node(sim),
                       .text = {(const char *)contents->bytes, (uint32_t)contents->size}};
    if (command.host == HOST_NONE)
        return error_set(err, "--rdb %s: no node is running at the start of the scenario", path);
    if (!sim_submit(sim, &command, NULL, &why))
        return error_set(err, "--rdb %s: %s", path, why.text);
    warn_of_losses(import_losses(sim), path, warnings);
    return true;
}
