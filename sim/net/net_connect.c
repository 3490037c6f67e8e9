/* net_connect.c -- opening a connection: SYN and SYN-ACK, their loss, refusal, time-out. */
#include "sim/net/net_internal.h"

/* Waits after each SYN without an answer. Linux since 6.5 sends it again after 1, 2, 3, 4, 5, 7,
 * 11, 19, 35, 67 s and gives up after 131 s (tcp_syn_linear_timeouts 4, tcp_syn_retries 6); before
 * that after 1, 3, 7, 15, 31, 63 s, and it gave up after 127 s. */
static const uint8_t waits_s[] = {1, 1, 1, 1, 1, 2, 4, 8, 16, 32, 64};
static const uint8_t doubling_waits_s[] = {1, 2, 4, 8, 16, 32, 64};

/* A random number of this attempt. */
static uint64_t draw(const Net *net, const Connection *connection, uint64_t purpose)
{
    return hash_u64(hash_u64(net_key(net, connection), purpose), connection->syn_retries);
}

SimSpan net_round_trip(const Net *net, const Connection *connection, const NetProfile *there,
                       const NetProfile *back)
{
    SimSpan jitter = there->jitter + back->jitter;
    SimSpan extra = jitter ? draw(net, connection, 2) % (jitter + 1) : 0;
    return there->latency + back->latency + extra;
}

void net_begin_connect(Net *net, uint32_t id, SimTime now)
{
    const Connection *connection = &net->connections.items[id];
    NetProfile there, back;
    net_way(net, connection, 0, &there);
    net_way(net, connection, 1, &back);
    net_post(net, now + net_round_trip(net, connection, &there, &back), NET_EVENT_CONNECT, id,
             connection->generation);
}

/* Does the SYN get through, and its answer? */
static bool is_answered(const Net *net, const Connection *connection)
{
    for (int end = 0; end < 2; end++) {
        NetProfile path;
        if (!net_way(net, connection, end, &path)) return false;
        if (path.loss_ppm > 0 && draw(net, connection, 3 + (uint64_t)end) % 1000000 < path.loss_ppm)
            return false;
    }
    return true;
}

/* The opener's end comes to nothing. */
static void fail(Net *net, uint32_t id, NetHappeningKind kind)
{
    Connection *connection = &net->connections.items[id];
    net_stream_drop(net, 2 * id, false);
    net_happen(net, (NetHappening){.kind = kind, .host = connection->host[0], .link = 2 * id});
    connection->open[0] = false;
    net_maybe_free(net, id);
}

static bool is_given_up(const Net *net, const Connection *connection)
{
    size_t waits = net->config.syn_doubles ? sizeof(doubling_waits_s) : sizeof(waits_s);
    return connection->syn_retries >= waits;
}

static void send_again(Net *net, uint32_t id)
{
    Connection *connection = &net->connections.items[id];
    const uint8_t *waits = net->config.syn_doubles ? doubling_waits_s : waits_s;
    SimSpan wait = waits[connection->syn_retries++] * SIM_SEC;
    net_post(net, net->now + wait, NET_EVENT_CONNECT, id, connection->generation);
}

void net_on_connect(Net *net, uint32_t id)
{
    Connection *connection = &net->connections.items[id];
    HostId from = connection->host[0], to = connection->host[1];
    if (!connection->open[0]) return;
    if (is_given_up(net, connection)) {
        fail(net, id, NET_TIMED_OUT);
        return;
    }
    if (!is_answered(net, connection)) {
        send_again(net, id);
        return;
    }
    if (!net->hosts.items[to].listening || connection->closed_port) {
        fail(net, id, NET_REFUSED);
        return;
    }
    connection->established = true;
    connection->open[1] = true;
    net_happen(net, (NetHappening){.kind = NET_CONNECTED, .host = from, .link = 2 * id});
    net_stream_flush(net, 2 * id, net->now);
}
