/* cost.c -- service times. */
#include "sim/server/cost/cost.h"

#include "sim/base/placeholder.h"

SimSpan cost_of_large(uint64_t bytes, SimSpan kib)
{
    return bytes > 16 * 1024 ? kib * (bytes / 1024 - 16) : 0;
}

static SimSpan cost_of_value(uint64_t bytes)
{
    return COST_KIB * ((bytes + 1023) / 1024) + cost_of_large(bytes, COST_READ);
}

/* An atomic migration sends a placeholder with SET, which takes as long as all of its keys would. MIGRATE sends it with
 * RESTORE, which takes as long as one key; the tool waits for the others (lua/api/admin/migrate.lua). */
static SimSpan cost_of_placeholder(const Request *request)
{
    const CommandRow *row = request->row;
    bool restores = command_is(row, COMMAND_RESTORE_ASKING) || command_is(row, COMMAND_RESTORE);
    if (restores && request->argc > 3)
        return cost_of_value(placeholder_sum(request->argv[3]).mean_bytes);
    if (!command_is(row, COMMAND_SET) || request->argc < 3) return 0;
    Represented real = placeholder_read(request->argv[2]);
    return real.more_keys * (COST_COMMAND + COST_KEY) + real.keys * cost_of_value(real.mean_bytes);
}

SimSpan cost_of(const Request *request, uint32_t reply_bytes)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < request->argc; i++) bytes += request->argv[i].size;
    SimSpan cost = COST_COMMAND + COST_KIB * ((bytes + reply_bytes + 1023) / 1024) +
                   cost_of_large(bytes, COST_READ) + cost_of_large(reply_bytes, COST_WRITE);
    if (request->argc > 8) cost += COST_WORD * (request->argc - 8);
    if (!request->row) return cost;
    cost += cost_of_placeholder(request);
    return cost + COST_KEY * command_key_count(request->row, request->argv, request->argc,
                                               request->server->mem);
}

SimSpan cost_of_work(Server *server)
{
    return work_take(keyspace_work(server->parts.keys));
}
