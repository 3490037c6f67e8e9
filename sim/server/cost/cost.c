/* cost.c -- service times. */
#include "sim/server/cost/cost.h"

SimSpan cost_of_large(uint64_t bytes, SimSpan kib)
{
    return bytes > 16 * 1024 ? kib * (bytes / 1024 - 16) : 0;
}

SimSpan cost_of(const Request *request, uint32_t reply_bytes)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < request->argc; i++) bytes += request->argv[i].size;
    SimSpan cost = COST_COMMAND + COST_KIB * ((bytes + reply_bytes + 1023) / 1024) +
                   cost_of_large(bytes, COST_READ) + cost_of_large(reply_bytes, COST_WRITE);
    if (request->argc > 8) cost += COST_WORD * (request->argc - 8);
    if (!request->row) return cost;
    return cost + COST_KEY * command_key_count(request->row, request->argv, request->argc,
                                               request->server->mem);
}

SimSpan cost_of_work(Server *server)
{
    return work_take(keyspace_work(server->parts.keys));
}
