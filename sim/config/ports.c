/* ports.c -- see ports.h. */
#include "sim/config/ports.h"

#include "sim/config/conffile.h"

#define PORT_DEFAULT 6379

static uint16_t port_of(Slice value)
{
    int64_t port;
    return slice_integer(value, &port) && port > 0 && port <= UINT16_MAX ? (uint16_t)port : 0;
}

ConfPorts ports_read(Slice conf)
{
    ConfLine line;
    ConfPorts ports = {.is_set = false};
    uint16_t plain = PORT_DEFAULT, tls = 0;
    while (conf_next(&conf, &line)) {
        Slice name = slice_of(line.name), value = slice_of(line.value);
        ports.is_set |= slice_is(name, "port");
        if (slice_is(name, "port")) plain = port_of(value);
        if (slice_is(name, "tls-port")) tls = port_of(value);
        if (slice_is(name, "tls-cluster")) ports.has_tls_cluster = slice_is(value, "yes");
        if (slice_is(name, "tls-replication")) ports.replicates_in_tls = slice_is(value, "yes");
    }
    ports.is_tls = ports.has_tls_cluster || plain == 0;
    ports.is_set |= ports.is_tls;
    ports.main = ports.is_tls ? tls : plain;
    ports.other = ports.is_tls ? plain : tls;
    return ports;
}

bool ports_check(const ConfPorts *ports, bool is_cluster, Error *err)
{
    if (ports->main == 0 && ports->other == 0)
        return error_set(
            err,
            "with port 0 and no tls-port the server has no port; write port 6379, or set tls-port");
    if (ports->main == 0)
        return error_set(
            err, "with tls-cluster yes a node announces its tls-port, which is 0; set tls-port");
    if (ports->main == ports->other)
        return error_set(err,
                         "port and tls-port are both %u; change one, or write port 0 for TLS only",
                         ports->main);
    if (is_cluster && ports->is_tls && !ports->has_tls_cluster)
        return error_set(
            err, "with port 0 and tls-cluster no a node announces port 0; write tls-cluster yes");
    return true;
}
