/* net_refusal.c -- a shortcut that predicts the refusal of a connect to a dead server, instead of simulating it. */
#include "sim/net/net_internal.h"

/* A connect to a dead server skips the simulation of its packets only on paths with at least this much jitter. With
 * less, many events are simultaneous and are ordered by connection number, which a skipped connect does not have. */
#define JITTER_MIN SIM_US

static bool is_foreseeable(const NetProfile *path)
{
    return path->loss_ppm == 0 && path->jitter >= JITTER_MIN;
}

bool net_foresee_refusal(Net *net, HostId from, HostId to, SimTime now, NetAttempt *attempt)
{
    NetHost *opener = &net->hosts.items[from];
    Connection connection = {.host = {from, to}, .opened = opener->opened, .to_bus = true};
    const NetHost *target = &net->hosts.items[to];
    const NetProfile *there = &net->config.profile, *back = there;
    NetProfile paths[2];
    if (target->listening || !target->powered || from == to) return false;
    if (net->rules.count > 0 || net->zone_count > 0) { /* else all paths have the default profile */
        if (!net_way(net, &connection, 0, &paths[0]) || !net_way(net, &connection, 1, &paths[1]))
            return false;
        there = &paths[0];
        back = &paths[1];
    }
    if (!is_foreseeable(there) || !is_foreseeable(back)) return false;
    *attempt = (NetAttempt){.due = now + net_round_trip(net, &connection, there, back),
                            .opened = opener->opened++,
                            .serial = ++net->attempts,
                            .to = to};
    return true;
}

LinkId net_open_foreseen(Net *net, HostId from, const NetAttempt *attempt, bool nodelay,
                         NetHappening *refusal)
{
    uint32_t id = net_make_connection(net, from, attempt->to, attempt->opened, nodelay);
    Connection *connection = &net->connections.items[id];
    if (refusal) {
        *refusal = (NetHappening){.kind = NET_REFUSED, .host = from, .link = 2 * id};
        connection->open[0] = false;
        connection->untaken = 1;
    } else {
        net_post(net, attempt->due, NET_EVENT_CONNECT, id, connection->generation);
    }
    return 2 * id;
}

/* Does a connect's refusal run before a network event of the same time? Whichever was scheduled first runs first. */
bool net_refusal_precedes(const Net *net, const NetAttempt *attempt, const NetHappening *happening)
{
    if (happening->kind == NET_ARRIVED || happening->kind == NET_CLOSED)
        return (int32_t)(net->arrival_posted - attempt->serial) >= 0;
    return (int32_t)(net->connections.items[happening->link >> 1].opened - attempt->opened) > 0;
}
