/* record.c -- how the world writes the trace: time, level, cause, and definitions before use. */
#include "sim/trace/record.h"
#include "sim/world/observe/copies.h"
#include "sim/world/observe/logs.h"
#include "sim/world/observe/lost_keys.h"
#include "sim/world/world.h"

#include <string.h>

bool world_wants(const Sim *sim, int level)
{
    return level <= sim->config.trace_level;
}

/* Slot sets are defined in the order of their ids, before the first record that names them. */
static void define_slots(Sim *sim)
{
    uint32_t count = bitpool_count(sim->slots);
    sim->last_record = sim->now;
    for (; sim->slots_defined < count; sim->slots_defined++) {
        Text ranges = {0};
        text_append_ranges(&ranges, bitpool_words(sim->slots, sim->slots_defined), SLOT_COUNT, ' ');
        TraceRecord record = {.time = sim->now, .host = HOST_NONE, .type = TRACE_SLOTS_DEFINED};
        record.u.SLOTS_DEFINED.slots = sim->slots_defined;
        record.u.SLOTS_DEFINED.ranges = trace_text(text_chars(&ranges));
        trace_append(sim->trace, &record);
        text_deinit(&ranges);
    }
}

void world_define_addr(Sim *sim, AddrId addr)
{
    const AddrState *state = &sim->addrs.items[addr];
    TraceRecord record = {.host = HOST_NONE, .type = TRACE_ADDR_DEFINED};
    if (addr_is_extended(state)) {
        record.type = TRACE_ADDR_EXTENDED;
        record.u.ADDR_EXTENDED = (TraceADDR_EXTENDED){.addr = addr,
                                                      .ip = state->ip,
                                                      .port = state->port,
                                                      .bus_port = state->bus_port,
                                                      .other_port = state->other_port,
                                                      .name = trace_text(state->name.chars)};
    } else {
        record.u.ADDR_DEFINED = (TraceADDR_DEFINED){
            .addr = addr, .ip = state->ip, .port = state->port, .bus_port = state->bus_port};
    }
    world_record(sim, &record, 0);
}

/* When a second is over and a client does something: who was behind since the last time. */
static void tell_lags(Sim *sim)
{
    SimSpan lag;
    sim->lags_due = (sim->now / SIM_SEC + 1) * SIM_SEC;
    for (HostId host = lags_next(sim->lags, 0, sim->now, &lag); host != HOST_NONE;
         host = lags_next(sim->lags, host + 1, sim->now, &lag)) {
        TraceRecord record = {.type = TRACE_REPLICA_BEHIND, .host = host};
        record.u.REPLICA_BEHIND.lag = lag;
        world_record(sim, &record, 1);
    }
}

static void follow_lags(Sim *sim, TraceRecord *record)
{
    bool works = record->type == TRACE_READ_ENDED || record->type == TRACE_WRITE_ENDED;
    record->time = sim->now;
    lags_take(sim->lags, record);
    if (works && sim->now >= sim->lags_due) tell_lags(sim);
}

void sim_tell_lag(Sim *sim)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) SIM_ASSERT(sim->hosts.items[i].is_client);
    if (!sim->lags && sim->config.trace_level == 1) sim->lags = lags_create(sim->mem);
}

bool sim_tells_lag(const Sim *sim)
{
    return sim->lags || sim->config.trace_level >= 2;
}

static SlotsId slots_named(const TraceRecord *record)
{
    if (record->type == TRACE_PEER_SLOTS) return record->u.PEER_SLOTS.slots;
    return record->type == TRACE_ATOMIC_MIGRATION ? record->u.ATOMIC_MIGRATION.slots : SLOTS_EMPTY;
}

uint64_t world_record(Sim *sim, TraceRecord *record, int level)
{
    if (sim->lags) follow_lags(sim, record);
    if (trace_type_is_observation(record->type)) {
        if (sim->config.skips_observations) return 0;
    } else if (level < 2) {
        sim->notice_count++; /* at every trace level: whoever waits for a notice gets it */
        revision_note_record(sim, record);
        copies_note_record(sim, record);
        keys_at_risk_note_record(sim, record);
    }
    if (!world_wants(sim, level)) return 0;
    if (slots_named(record) >= sim->slots_defined) define_slots(sim);
    record->time = sim->now;
    sim->last_record = sim->now;
    return trace_append(sim->trace, record);
}

uint64_t world_note(Sim *sim, HostId host, TraceRecord *record)
{
    record->host = host;
    record->cause = sim->cause;
    return world_record(sim, record, trace_type_level((TraceType)record->type));
}

/* Lines of its log that are worth telling. */
void world_note_logs(Sim *sim, HostId number)
{
    Slice line;
    while (server_next_log(world_host(sim, number)->server, &line)) {
        TraceRecord record = {.type = TRACE_LOGGED};
        if (line.size > 0 && line.chars[0] == SERVER_WARNING[0]) {
            line = (Slice){line.chars + 1, line.size - 1};
            logs_on_error(sim, number, line);
        }
        record.u.LOGGED.text = (TraceText){line.chars, line.size};
        world_note(sim, number, &record);
    }
}
