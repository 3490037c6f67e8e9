/* histories.c -- see histories.h. */
#include "sim/analysis/facts/histories.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"

static void take_rule(Histories *histories, const TraceRecord *record)
{
    NetRuleState rule;
    Error err;
    if (!rule_read(record, &rule, &err)) return;
    for (uint32_t i = 0; i < histories->hosts.count; i++) {
        if (bitset_has(rule.from, i) || bitset_has(rule.to, i))
            histories->hosts.items[i].cut_at = record->time;
    }
}

static void take_link(HostHistory *host, const TraceRecord *record)
{
    ProcessHistory *process = &host->process;
    ReplState link = record->u.SELF_REPL.link;
    if (link == REPL_CONNECTED || link == REPL_NONE) {
        process->unlinked_at = 0;
    } else if (process->is_linked) {
        process->unlinked_at = record->time;
        process->unlinked_clock_ms = host->clock_ms;
    }
    if (link != REPL_CONNECTING)
        process->gave_up_at = link == REPL_CONNECT && !process->is_linked ? record->time : 0;
    if (link == REPL_SYNC || link == REPL_CONNECTED) process->readdressed_at = 0;
    process->is_linked = link == REPL_CONNECTED;
    process->primary = record->u.SELF_REPL.primary;
}

static void close_slot(OpenSlotStates *marks, const TraceSLOT_CLOSED *closed)
{
    for (uint32_t i = marks->count; i-- > 0;) {
        if (marks->items[i].slot == closed->slot && marks->items[i].importing == closed->importing)
            array_remove(marks, i);
    }
}

static void take_own_record(HostHistory *host, const TraceRecord *record)
{
    ProcessHistory *process = &host->process;
    const TraceSLOT_OPENED *opened = &record->u.SLOT_OPENED;
    switch (record->type) {
    case TRACE_HOST_ADDED: host->addr = record->u.HOST_ADDED.addr; break;
    case TRACE_HOST_MOVED:
        host->old_addr = host->addr;
        host->addr = record->u.HOST_MOVED.addr;
        break;
    case TRACE_CLOCK_SET:
        host->clock_set_at = record->time;
        host->old_clock_ms = host->clock_ms;
        host->clock_ms = (int32_t)(record->u.CLOCK_SET.by / SIM_MS % INT32_MAX);
        if (record->u.CLOCK_SET.behind) host->clock_ms = -host->clock_ms;
        break;
    case TRACE_PROCESS_STARTED:
        array_deinit(NULL, &process->marks);
        *process = (ProcessHistory){.started_at = record->time, .primary = NODE_NONE};
        break;
    case TRACE_PROCESS_EXITED:
        process->unique_keys = 0;
        process->ended_badly = record->u.PROCESS_EXITED.reason == EXIT_FAILED ||
                               record->u.PROCESS_EXITED.reason == EXIT_REFUSED;
        break;
    case TRACE_SELF_REPL: take_link(host, record); break;
    case TRACE_REPL_SYNCED: process->unique_keys = 0; break;
    case TRACE_ROLE_CHANGED: process->readdressed_at = process->unique_keys = 0; break;
    case TRACE_PEER_ADDR:
        if (record->u.PEER_ADDR.peer == process->primary) process->readdressed_at = record->time;
        break;
    case TRACE_SLOT_OPENED:
        array_push(NULL, &process->marks,
                   (OpenSlotState){opened->slot, opened->peer, opened->importing, 0});
        break;
    case TRACE_SLOT_CLOSED: close_slot(&process->marks, &record->u.SLOT_CLOSED); break;
    default: break;
    }
}

void histories_take(Histories *histories, const TraceState *names, const TraceRecord *record)
{
    uint32_t count = names->hosts.count;
    while (histories->hosts.count < count) array_push(NULL, &histories->hosts, (HostHistory){0});
    HostHistory *hosts = histories->hosts.items;
    const TraceRESTARTED_EMPTY *empty = &record->u.RESTARTED_EMPTY;
    if (rule_begins(record)) {
        take_rule(histories, record);
    } else if (record->type == TRACE_FAILED) {
        HostId failed = state_host_of(names, record->u.FAILED.peer);
        if (failed < count) hosts[failed].failed_at = record->time;
    } else if (record->type == TRACE_RESTARTED_EMPTY) {
        if (empty->replica < count) hosts[empty->replica].process.unique_keys = empty->replica_keys;
    } else if (record->host < count) {
        take_own_record(&hosts[record->host], record);
    }
}

void histories_deinit(Histories *histories)
{
    for (uint32_t i = 0; i < histories->hosts.count; i++)
        array_deinit(NULL, &histories->hosts.items[i].process.marks);
    array_deinit(NULL, &histories->hosts);
    if (histories->commands) histories->destroy_commands(histories->commands);
}
