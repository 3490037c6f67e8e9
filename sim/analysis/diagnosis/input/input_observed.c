/* input_observed.c -- This file adds the servers' conditions (OOM, pauses) and the clients' failures to an input. */
#include "sim/analysis/diagnosis/input/input.h"
#include "sim/trace/client_end.h"
#include "sim/trace/record.h"

#define RECENT SIM_SEC

void input_apply_condition(HostDetails *details, uint16_t condition)
{
    ServerCondition *server = &details->server;
    server->pause = condition & CONDITION_ALL_PAUSED      ? PAUSE_ALL
                    : condition & CONDITION_WRITES_PAUSED ? PAUSE_WRITES
                                                          : PAUSE_OFF;
    server->is_out_of_memory = condition & CONDITION_OOM;
    server->has_disk_error = condition & CONDITION_MISCONF;
    server->has_save_error = condition & CONDITION_SAVE_FAILS;
    server->is_in_script = condition & CONDITION_BUSY;
}

/* Derives a host's CONDITION_* flags (paused, OOM, loading) from its details, for node lists, which lack the flags. */
static uint16_t implied_condition(const HostDetails *details)
{
    uint16_t condition = 0;
    if (details->server.pause == PAUSE_WRITES) condition |= CONDITION_WRITES_PAUSED;
    if (details->server.pause == PAUSE_ALL) condition |= CONDITION_ALL_PAUSED;
    if (details->server.is_out_of_memory) condition |= CONDITION_OOM;
    if (details->is_starting) condition |= CONDITION_LOADING;
    if (details->config.allow_reads_when_down) condition |= CONDITION_READS_WHEN_DOWN;
    return condition;
}

RequestResult input_result(const DiagnosisInput *input, HostId host, Access access)
{
    HostState state = *input_host(input, host);
    if (!input->has_conditions) state.observed.condition = implied_condition(&input->details[host]);
    return observed_result(&state, access);
}

void input_read_failures(DiagnosisInput *input, const Trace *trace, uint64_t seq)
{
    ClientParts parts = {0};
    for (uint64_t i = trace_last_at(trace, clock_since(input->now, RECENT)) + 1; i <= seq; i++) {
        TraceRecord record;
        ClientOperation operation;
        trace_get(trace, i, &record);
        if (client_operation_ended(&parts, &record, &operation) && operation.is_workload &&
            operation.end != CLIENT_OK)
            bitset_add(input->failing_clients, record.host);
    }
}
