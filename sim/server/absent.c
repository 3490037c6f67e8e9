/* absent.c -- what is modelled in cluster mode only. */
#include "sim/server/server_internal.h"

static bool has_option(const Request *request, const char *option)
{
    for (uint32_t i = 2; i < request->argc; i++) {
        if (slice_is(request->argv[i], option)) return true;
    }
    return false;
}

/* Cluster mode refuses these commands and options. */
bool absent_without_cluster(const Request *request)
{
    static const CommandId always[] = {COMMAND_FAILOVER, COMMAND_REPLICAOF, COMMAND_SLAVEOF,
                                       COMMAND_SWAPDB};
    const CommandRow *row = request->row;
    for (uint32_t i = 0; i < ARRAY_LENGTH(always); i++) {
        if (command_is(row, always[i])) return true;
    }
    if (!command_is(row, COMMAND_SORT) && !command_is(row, COMMAND_SORT_RO)) return false;
    return has_option(request, "by") || has_option(request, "get");
}
