/* net_external.c -- connections whose opener is outside the simulation (net.h). */
#include "sim/net/net_internal.h"

void net_set_external(Net *net, LinkId link, HostId machine)
{
    uint32_t id = link >> 1;
    array_reserve(net->mem, &net->external.machines, id + 1);
    if (id >= net->external.machines.count) net->external.machines.count = id + 1;
    net->external.machines.items[id] = machine;
    net_connection(net, link)->is_external = true;
}

void net_set_external_machine(Net *net, HostId machine)
{
    net->external.machine_of_all = machine;
}

bool net_external_is_loopback(const Net *net)
{
    const NetProfile *path = &net->external.profile;
    return net->rules.count == 0 && path->latency + path->jitter <= net->config.loopback;
}
