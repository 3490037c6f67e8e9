/* audit.c -- This file starts, ends and periodically updates the audit of what real clients get (audit.h). */
#include "sim/world/audit/audit_internal.h"

#include "sim/server/persistence/persist.h"
#include "sim/world/carry.h"

#include <stdio.h>
#include <string.h>

/* --- programs --- */

static uint8_t program_of(Sim *sim, const char *name)
{
    Audit *audit = sim->audit;
    Program added = {0};
    for (uint32_t i = 1; i < audit->programs.count; i++)
        if (strcmp(audit->programs.items[i].name, name) == 0) return (uint8_t)i;
    if (name[0] == '\0' || audit->programs.count > REAL_PROGRAMS_MAX) return 1;
    snprintf(added.name, sizeof(added.name), "%s", name);
    array_push(sim->mem, &audit->programs, added);
    return (uint8_t)(audit->programs.count - 1);
}

ClientNodeStats *audit_client_node_stats(Sim *sim, const char *name, HostId host)
{
    Audit *audit = sim->audit;
    uint8_t program = program_of(sim, name);
    for (uint32_t i = 0; i < audit->stats.count; i++) {
        ClientNodeStats *stats = audit->stats.items[i];
        if (stats->program == program && stats->host == host) return stats;
    }
    ClientNodeStats *stats = mem_alloc(sim->mem, sizeof(*stats));
    stats->program = program;
    stats->host = host;
    array_push(sim->mem, &audit->stats, stats);
    return stats;
}

/* --- the tick --- */

void audit_want_tick(Sim *sim)
{
    if (sim->audit->has_tick) return;
    sim->audit->has_tick = true;
    queue_post(sim->queue,
               (Event){.time = (sim->now / AUDIT_TICK + 1) * AUDIT_TICK, .kind = EVENT_AUDIT});
}

/* Runs the audit's periodic tick. Counts of replies go into the trace only once a second, so a run can last days. */
void audit_on_event(Sim *sim)
{
    Audit *audit = sim->audit;
    if (audit->has_ended) return;
    sim->cause = 0;
    bool has_waits = audit_check_waits(sim), has_outages = outages_on_tick(sim);
    audit_record_errors(sim);
    if (sim->now >= audit->replies_due) {
        audit_record_replies(sim);
        audit->replies_due = (sim->now / SIM_SEC + 1) * SIM_SEC;
    }
    audit->has_tick = false;
    if (has_waits || has_outages || audit->has_unrecorded) audit_want_tick(sim);
}

/* --- commands --- */

static void begin(Sim *sim)
{
    Audit *audit = mem_alloc(sim->mem, sizeof(*audit));
    sim->audit = audit;

    audit->scratch.mem = sim->mem;
    array_push(sim->mem, &audit->programs, (Program){0});
    array_push(sim->mem, &audit->programs, (Program){.name = REAL_UNNAMED});
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (host_has_process(&sim->hosts.items[i])) observe_attach(sim, (HostId)i);
}

static void flush(Sim *sim)
{
    outages_record(sim);
    audit_record_errors(sim);
    audit_record_replies(sim);
}

static void note_disconnect(Sim *sim, const Command *command)
{
    char name[REAL_PROGRAM_SIZE] = "";
    if (command->text.size > 0) memcpy(name, command->text.chars, command->text.size);
    ClientNodeStats *stats = audit_client_node_stats(sim, name, command->host);
    outage_note_disconnect(sim, stats);
    if (stats->outage && command->u.number == AUDIT_LATE_REQUEST)
        stats->outage->may_have_paused = false;
}

bool allow_audit(Sim *sim, const Command *command, Error *err)
{
    uint32_t step = command->u.number;
    if (step >= AUDIT_STEP_COUNT) return error_set(err, "an audit has no step %u", step);
    if (step == AUDIT_BEGIN || step == AUDIT_BEGIN_1_0)
        return !sim->audit || error_set(err, "the audit has begun already");
    if (!sim->audit || sim->audit->has_ended) return error_set(err, "no audit is in progress");
    if (step != AUDIT_DISCONNECT && step != AUDIT_LATE_REQUEST) return true;
    bool is_node = command->host < sim->hosts.count && !sim_host_is_client(sim, command->host);
    return (is_node && command->text.size < REAL_PROGRAM_SIZE) ||
           error_set(err, "a closed connection needs a node and the name of a program");
}

uint32_t command_audit(Sim *sim, const Command *command)
{
    switch ((AuditStep)command->u.number) {
    case AUDIT_BEGIN: begin(sim); break;
    case AUDIT_BEGIN_1_0:
        begin(sim);
        sim->audit->replays_1_0 = true;
        break;
    case AUDIT_FLUSH: flush(sim); break;
    case AUDIT_CONTROL: sim->audit->controlled_until = sim->now + AUDIT_GRACE; break;
    case AUDIT_LATE_REQUEST:
    case AUDIT_DISCONNECT: note_disconnect(sim, command); break;
    case AUDIT_END:
        audit_end_conns(sim);
        audit_end_failures(sim);
        if (!sim->audit->replays_1_0) outages_end(sim);
        flush(sim);
        sim->audit->has_ended = true;
        sim->audit->ended = sim->now;
        break;
    case AUDIT_STEP_COUNT: break;
    }
    return 0;
}

static void submit(Sim *sim, AuditStep step, HostId host, const char *text)
{
    Error refusal; /* ignored: the command is refused only if it would have no effect */
    Command command = {.kind = CMD_AUDIT, .host = host, .u.number = step, .text = slice_of(text)};
    (void)sim_submit(sim, &command, NULL, &refusal);
}

void sim_audit_begin(Sim *sim)
{
    submit(sim, AUDIT_BEGIN, HOST_NONE, "");
}

void sim_audit_flush(Sim *sim)
{
    if (sim->audit && sim->audit->has_unrecorded) submit(sim, AUDIT_FLUSH, HOST_NONE, "");
}

void sim_audit_note_disconnect(Sim *sim, HostId host, const char *program)
{
    submit(sim, AUDIT_DISCONNECT, host, program);
}

void sim_audit_note_late_request(Sim *sim, HostId host, const char *program)
{
    submit(sim, AUDIT_LATE_REQUEST, host, program);
}

void sim_audit_note_control(Sim *sim)
{
    if (sim->audit && sim->audit->controlled_until + AUDIT_TICK < sim->now + AUDIT_GRACE)
        submit(sim, AUDIT_CONTROL, HOST_NONE, "");
}

void sim_audit_end(Sim *sim)
{
    submit(sim, AUDIT_END, HOST_NONE, "");
}
