/* requests.c -- see requests.h. */
#include "tests/e2e/verdicts/requests.h"

#include "sim/base/assert.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REDIRECTS_MAX 8u

/* The connections by client, server, and whether they carry writes. A paused write must not delay the reads. */
typedef struct Connections {
    uint32_t numbers[PROBE_HOSTS_MAX][PROBE_HOSTS_MAX][2];
} Connections;

uint32_t submit_accepted(Sim *sim, Command command)
{
    Error err;
    uint32_t number = 0;
    if (sim_submit(sim, &command, &number, &err)) return number;
    fprintf(stderr, "prober: %s\n", err.text);
    exit(2);
}

void probes_add(Probes *probes, HostId from, HostId to, const char *format, ...)
{
    Probe probe = {.from = from, .to = to};
    va_list args;
    va_start(args, format);
    text_vappend(&probe.line, format, args);
    va_end(args);
    array_push(nullptr, probes, probe);
}

void probes_deinit(Probes *probes)
{
    for (uint32_t i = 0; i < probes->count; i++) {
        text_deinit(&probes->items[i].line);
        text_deinit(&probes->items[i].reply);
    }
    array_deinit(nullptr, probes);
}

bool probe_has_succeeded(const Probe *probe)
{
    return probe->reply.size > 0 && probe->reply.chars[0] != '-';
}

static uint32_t call_on(Sim *sim, uint32_t connection, const char *line)
{
    Command call = {.kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of(line)};
    uint32_t number = 0;
    call.u.number = connection;
    return sim_submit(sim, &call, &number, nullptr) ? number
                                                    : 0; /* the connection may have ended */
}

static void send_probe(Sim *sim, Connections *connections, Probe *probe, bool is_asking)
{
    const char *line = text_chars(&probe->line);
    probe->call = 0;
    if (probe->to == HOST_NONE) return;
    if (probe->from == HOST_NONE) {
        probe->call = submit_accepted(
            sim, (Command){.kind = CMD_CALL, .host = probe->to, .text = slice_of(line)});
        return;
    }
    SIM_ASSERT(probe->from < PROBE_HOSTS_MAX && probe->to < PROBE_HOSTS_MAX);
    uint32_t *connection =
        &connections->numbers[probe->from][probe->to][strncmp(line, "SET ", 4) == 0];
    if (*connection == 0) {
        *connection = submit_accepted(
            sim, (Command){.kind = CMD_CLIENT_CONNECT, .host = probe->from, .u.number = probe->to});
    }
    if (is_asking) call_on(sim, *connection, "ASKING");
    probe->call = call_on(sim, *connection, line);
}

/* Returns the server that a reply such as "-MOVED 12 10.0.0.1:6379" names. */
static HostId redirect_target(const Sim *sim, const char *reply)
{
    const char *ip = strrchr(reply, ' ') + 1, *colon = strrchr(reply, ':');
    return sim_host_at(sim, (Slice){ip, (uint32_t)(colon - ip)},
                       (uint16_t)strtoul(colon + 1, nullptr, 10));
}

static void receive(Sim *sim, Connections *connections, Probe *probe, SimTime start)
{
    const char *reply;
    CallStatus status = sim_call_status(sim, probe->call, &reply);
    if (status == CALL_PENDING) return;
    bool is_ask = strncmp(reply, "-ASK ", 5) == 0;
    if ((is_ask || strncmp(reply, "-MOVED ", 7) == 0) && probe->redirects++ < REDIRECTS_MAX) {
        probe->to = redirect_target(sim, reply);
        send_probe(sim, connections, probe, is_ask);
        return;
    }
    if (status == CALL_DONE) {
        Slice bytes = sim_call_resp(sim, probe->call);
        text_append_bytes(&probe->reply, bytes.chars, bytes.size);
    }
    probe->took = sim_now(sim) - start;
    probe->call = 0;
}

void probes_send(Sim *sim, Probes *probes, SimSpan limit)
{
    Connections connections = {};
    SimTime start = sim_now(sim);
    for (uint32_t i = 0; i < probes->count; i++)
        send_probe(sim, &connections, &probes->items[i], false);
    for (bool is_waiting = true; is_waiting && sim_now(sim) < start + limit;) {
        sim_run_until(sim, sim_now(sim) + SIM_MS / 4 + (sim_now(sim) - start) / 4);
        is_waiting = false;
        for (uint32_t i = 0; i < probes->count; i++) {
            Probe *probe = &probes->items[i];
            if (probe->call != 0) receive(sim, &connections, probe, start);
            is_waiting |= probe->call != 0;
        }
    }
}
