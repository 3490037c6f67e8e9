/* usage.c -- totals and rates for INFO (usage.h). */
#include "sim/server/admin/usage.h"

#include "sim/server/server_internal.h"

#define WINDOW ((USAGE_SAMPLES - 1) * 100 * SIM_MS)

UsageTotals usage_totals(const Server *server)
{
    ReplStats repl = repl_stats(server->parts.repl);
    return (UsageTotals){.commands = server->commands,
                         .in = server->usage.in + repl.received,
                         .out = server->usage.out + repl.sent,
                         .repl_in = repl.received,
                         .repl_out = repl.sent};
}

void usage_note_peak(Server *server)
{
    uint64_t used = memory_used(server);
    if (used > server->usage.memory_peak) server->usage.memory_peak = used;
}

void usage_note_over_limit(Server *server)
{
    server->usage.over_limit++;
}

void usage_on_cron(Server *server, const NodeEnv *env)
{
    Usage *usage = &server->usage;
    usage_note_peak(server);
    usage->samples[usage->next] = (UsageSample){env->now, usage_totals(server)};
    usage->next = (usage->next + 1) % USAGE_SAMPLES;
}

/* CONFIG RESETSTAT may have begun anew since. */
static uint64_t rate(uint64_t before, uint64_t now, SimSpan span)
{
    return now > before && span >= SIM_MS ? (now - before) * 1000 / (span / SIM_MS) : 0;
}

/* From the oldest sample in the window to the newest. An idle server takes none for some time: then
 * there is nothing in the window, and nothing has happened. */
UsageTotals usage_rates(const Server *server, const NodeEnv *env)
{
    const Usage *usage = &server->usage;
    const UsageSample *last = &usage->samples[(usage->next + USAGE_SAMPLES - 1) % USAGE_SAMPLES];
    const UsageSample *first = last;
    for (uint32_t i = 0; i < USAGE_SAMPLES; i++) {
        const UsageSample *sample = &usage->samples[i];
        bool is_late = sample->time + WINDOW + 100 * SIM_MS >= env->now && sample->time > 0;
        if (is_late && sample->time < first->time) first = sample;
    }
    const UsageTotals *from = &first->totals, *to = &last->totals;
    SimSpan span = last->time - first->time;
    return (UsageTotals){.commands = rate(from->commands, to->commands, span),
                         .in = rate(from->in, to->in, span),
                         .out = rate(from->out, to->out, span),
                         .repl_in = rate(from->repl_in, to->repl_in, span),
                         .repl_out = rate(from->repl_out, to->repl_out, span)};
}
