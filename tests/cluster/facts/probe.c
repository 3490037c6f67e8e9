/* probe.c -- sends a GET or SET in a simulator, and compares its result with the prediction (probe.h). */
#include "tests/cluster/facts/probe.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"

#define TIMEOUT       (BLOCKED_MIN + 10 * SIM_MS) /* a shorter stall is only latency */
#define REDIRECTS_MAX 8

/* Returns a number whose decimal digits hash to the slot, for use as a hash tag. */
static uint32_t tag_of(uint16_t slot)
{
    static uint32_t tags[SLOT_COUNT], next = 1;
    for (; tags[slot] == 0; next++) {
        char digits[16];
        int size = snprintf(digits, sizeof(digits), "%u", next);
        tags[keyslot_of(digits, (uint32_t)size)] = next;
    }
    return tags[slot];
}

static uint32_t submit(Sim *sim, Command command)
{
    uint32_t number = 0;
    bool is_accepted = sim_submit(sim, &command, &number, NULL);
    SIM_ASSERT(is_accepted);
    return number;
}

static uint32_t send_line(Sim *sim, uint32_t conn, const char *line)
{
    return submit(sim, (Command){.kind = CMD_CONN_CALL,
                                 .host = HOST_NONE,
                                 .text = slice_of(line),
                                 .u.number = conn});
}

static HostId host_in(const TraceState *state, const char *redirect)
{
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        char address[32];
        uint32_t ip = state->addrs.items[state->hosts.items[i].addr].ip;
        snprintf(address, sizeof(address), " %u.%u.%u.%u:", ip >> 24, ip >> 16 & 255, ip >> 8 & 255,
                 ip & 255);
        if (strstr(redirect, address)) return (HostId)i;
    }
    return HOST_NONE;
}

static RequestResult result_of(const char *reply)
{
    static const struct {
        const char *start;
        RequestResult result;
    } errors[] = {{"-CLUSTERDOWN Hash", RESULT_NO_OWNER},
                  {"-CLUSTERDOWN", RESULT_CLUSTERDOWN},
                  {"-OOM", RESULT_OOM},
                  {"-MISCONF", RESULT_MISCONF},
                  {"-NOREPLICAS", RESULT_NOREPLICAS},
                  {"-LOADING", RESULT_LOADING},
                  {"-BUSY", RESULT_BUSY},
                  {"-", RESULT_COUNT}};
    for (size_t i = 0; i < ARRAY_LENGTH(errors); i++)
        if (strncmp(reply, errors[i].start, strlen(errors[i].start)) == 0) return errors[i].result;
    return RESULT_SERVED;
}

SlotResult probe_send(Sim *sim, const TraceState *state, SlotRequest request, HostId entry)
{
    char line[64];
    bool is_asking = false, writes = request.access == ACCESS_WRITE;
    HostId at = entry;
    snprintf(line, sizeof(line), "%s {%u}probe%s", writes ? "SET" : "GET", tag_of(request.slot),
             writes ? " v" : "");
    for (uint32_t i = 0; i <= REDIRECTS_MAX; i++) {
        const char *reply = "";
        uint32_t conn = submit(
            sim, (Command){.kind = CMD_CLIENT_CONNECT, .host = request.from, .u.number = at});
        if (is_asking) send_line(sim, conn, "ASKING");
        uint32_t call = send_line(sim, conn, line);
        SimTime end = sim_now(sim) + TIMEOUT;
        while (sim_call_status(sim, call, &reply) == CALL_PENDING && sim_now(sim) < end)
            sim_run_to_notice(sim, end);
        CallStatus status = sim_call_status(sim, call, &reply);
        if (status != CALL_DONE)
            return (SlotResult){status == CALL_PENDING ? RESULT_NO_REPLY : RESULT_REFUSED, at};
        is_asking = strncmp(reply, "-ASK ", 5) == 0;
        if (!is_asking && strncmp(reply, "-MOVED ", 7) != 0)
            return (SlotResult){result_of(reply), at};
        at = host_in(state, reply);
    }
    return (SlotResult){RESULT_NO_OWNER, at};
}

bool probe_agrees(SlotResult fact, SlotResult real)
{
    RequestResult seen = result_is_wait(fact.result) ? RESULT_NO_REPLY : fact.result;
    return seen == real.result && fact.host == real.host;
}

bool probe_becomes_true(const Sim *sim, const TraceState *before, SlotRequest request, HostId entry,
                        SlotResult real)
{
    TraceState state;
    bool matches = false;
    state_init(&state, NULL);
    state_copy(&state, before);
    while (!matches && state.seq < trace_count(sim_trace(sim))) {
        TraceRecord record;
        trace_get(sim_trace(sim), state.seq + 1, &record);
        trace_fold(sim_trace(sim), &state, &record);
        matches = probe_agrees(service_through(&state, request, entry), real);
    }
    state_deinit(&state);
    return matches;
}
