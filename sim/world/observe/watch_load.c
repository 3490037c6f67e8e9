/* watch_load.c -- This file writes the LOAD_SAMPLED records: queue length, busy time and executed requests (watch.h).
 *
 * The whole duration of a turn is counted when the turn begins, and that of an aggregated request when it joins the
 * queue. A sample reports only the part that has passed. */
#include "sim/trace/record.h"
#include "sim/world/observe/watch.h"

#include <string.h>

#define SAMPLE_INTERVAL (20 * SIM_MS) /* the least time between two samples of the load */

static HostLoad *load_of(Sim *sim, HostId host)
{
    Watch *watch = sim->watch;
    while (watch->loads.count <= host) array_push(sim->mem, &watch->loads, (HostLoad){0});
    return &watch->loads.items[host];
}

static SimSpan booked_ahead(const Sim *sim, const Host *host)
{
    return host_has_process(host) && host->busy_until > sim->now ? host->busy_until - sim->now : 0;
}

void watch_load_book(Sim *sim, HostId host, SimSpan span)
{
    load_of(sim, host)->booked += span;
}

void watch_load_enqueue(Sim *sim, HostId host, SimTime start)
{
    HostLoad *load = load_of(sim, host);
    array_push(sim->mem, &load->starts, start);
}

/* Starts sampling the load. It misses the aggregated requests already queued, but those finish within milliseconds. */
void watch_load_begin(Sim *sim)
{
    sim->watch->sampled = sim->now;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        HostLoad *load = load_of(sim, (HostId)i);
        load->booked = booked_ahead(sim, &sim->hosts.items[i]);
        array_clear(&load->starts);
        sim->hosts.items[i].executed = 0;
    }
}

static uint32_t requests_in_inbox(const Sim *sim, const Host *host)
{
    uint32_t count = host->light_waits.count - host->light_waits_head;
    for (uint32_t i = host->inbox_head; i < host->inbox.count; i++) {
        const NetHappening *happening = &host->inbox.items[i];
        count += happening->kind == NET_ARRIVED && !conns_is_outbound(sim, happening) &&
                 sim->link_use.items[happening->link >> 1] == LINK_CLIENT;
    }
    return count;
}

/* Removes the start times up to `now` from the host's queued aggregated requests, and returns how many there were. */
static uint32_t take_started(HostLoad *load, SimTime now)
{
    uint32_t started = array_until(&load->starts, now);
    if (started == 0) return 0;
    load->starts.count -= started;
    memmove(load->starts.items, load->starts.items + started, load->starts.count * sizeof(SimTime));
    return started;
}

static void sample_host(Sim *sim, HostId number, SimSpan span)
{
    Host *host = world_host(sim, number);
    HostLoad *load = load_of(sim, number);
    SimSpan ahead = booked_ahead(sim, host);
    SimSpan busy = load->booked > ahead ? load->booked - ahead : 0;
    TraceRecord record = {.type = TRACE_LOAD_SAMPLED};
    record.u.LOAD_SAMPLED.span = span;
    record.u.LOAD_SAMPLED.busy = busy < span ? busy : span;
    record.u.LOAD_SAMPLED.executed = host->executed + take_started(load, sim->now);
    record.u.LOAD_SAMPLED.waiting = requests_in_inbox(sim, host) + load->starts.count;
    load->booked = ahead;
    host->executed = 0;
    if (!host_has_process(host)) array_clear(&load->starts);
    else if (watch_includes(sim->watch, number)) watch_note(sim, number, &record);
}

static void sample_workload(Sim *sim, const WorkloadHost *client, SimSpan span)
{
    TraceRecord record = {.type = TRACE_LOAD_SAMPLED};
    record.u.LOAD_SAMPLED.span = span;
    record.u.LOAD_SAMPLED.waiting = workload_loops(client->workload);
    if (record.u.LOAD_SAMPLED.waiting > 0) watch_note(sim, client->host, &record);
}

void watch_load_sample(Sim *sim)
{
    SimSpan span = sim->now - sim->watch->sampled;
    if (span < SAMPLE_INTERVAL) return;
    sim->watch->sampled = sim->now;
    sim->cause = 0;
    for (uint32_t i = 0; i < sim->hosts.count; i++) sample_host(sim, (HostId)i, span);
    for (uint32_t i = 1; i < sim->workloads.count; i++)
        sample_workload(sim, &sim->workloads.items[i], span);
}
