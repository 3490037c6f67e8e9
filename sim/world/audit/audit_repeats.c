/* audit_repeats.c -- see audit_repeats.h. */
#include "sim/world/audit/audit_repeats.h"

#include "sim/world/audit/audit_conns.h"

#include <string.h>

#define BACKLOG_WITHIN SIM_SEC /* a library sends its queued requests this soon after an outage */
/* a write counts as a duplicate only this long after an outage; some attempts first wait for a connect timeout */
#define REPEAT_WITHIN  (15 * SIM_SEC)
#define ORDINARY_MIN   3u
#define RATE_FACTOR    10u
#define SEEN_PLACES    65536u
#define DELAYED_PLACES 4096u
#define REPEATS_MAX    10000u

typedef struct EndedOutage {
    SimTime began, ended;
    HostId node;
} EndedOutage;

typedef struct Tally {
    uint64_t writes, repeats;
} Tally;

/* How often a program writes with one command, and repeats such a write: right after an outage, and at other times. */
typedef struct CommandUse {
    Tally delayed, ordinary;
} CommandUse;

/* A write that was first executed at the end of an outage. */
typedef struct DelayedWrite {
    uint64_t digest;
    EndedOutage outage;
    Execution last;
} DelayedWrite;

typedef struct Repeat {
    DelayedWrite of;
    Execution execution;
    const CommandUse *use;
    Text request;
    uint8_t program;
} Repeat;

struct Repeats {
    ARRAY_OF(Repeat) list;
    EndedOutage outages[UINT8_MAX + 1]; /* the last outage of each program */
    CommandUse *uses[UINT8_MAX + 1];    /* counts of writes and repeats, by program and command */
    uint32_t seen[SEEN_PLACES]; /* hashes of recent writes, to tell new writes from repeated ones */
    DelayedWrite delayed[DELAYED_PLACES];
};

static Repeats *state_of(Sim *sim)
{
    if (!sim->audit->repeats) sim->audit->repeats = mem_alloc(sim->mem, sizeof(Repeats));
    return sim->audit->repeats;
}

static bool has_ended_within(const Sim *sim, const EndedOutage *outage, SimSpan span)
{
    return outage->ended > 0 && sim->now - outage->ended <= span;
}

void repeats_note_recovery(Sim *sim, const ClientNodeStats *stats, SimTime began)
{
    if (sim->now - began < CLIENT_TIMEOUT_MIN) return;
    state_of(sim)->outages[stats->program] = (EndedOutage){began, sim->now, stats->host};
}

static void add_repeat(Sim *sim, Repeat repeat, Slice bytes)
{
    Repeats *state = state_of(sim);
    Asked asked;
    if (state->list.count == REPEATS_MAX) return;
    if (audit_parse(sim, &bytes, &asked)) audit_describe_request(&asked, &repeat.request);
    array_push(sim->mem, &state->list, repeat);
}

void repeats_note_write(Sim *sim, const EndedRequest *request, uint64_t digest,
                        const Execution *execution)
{
    Repeats *state = state_of(sim);
    const CommandRow *row = request->asked->row;
    size_t command = command_is(row, COMMAND_EVAL) ? COMMAND_EVALSHA : (size_t)(row - command_rows);
    if (command >= COMMAND_COUNT) return;
    uint8_t program = request->stats->program;
    if (!state->uses[program])
        state->uses[program] = mem_alloc(sim->mem, COMMAND_COUNT * sizeof(CommandUse));
    CommandUse *use = &state->uses[program][command];
    DelayedWrite *delayed = &state->delayed[digest % DELAYED_PLACES];
    bool is_occupied = has_ended_within(sim, &delayed->outage, REPEAT_WITHIN);
    bool is_new = state->seen[digest % SEEN_PLACES] != (uint32_t)(digest >> 32);
    state->seen[digest % SEEN_PLACES] = (uint32_t)(digest >> 32);
    if (is_occupied && delayed->digest == digest) {
        add_repeat(sim, (Repeat){*delayed, *execution, use, {.mem = sim->mem}, program},
                   request->asked->bytes);
        delayed->last = *execution;
        use->delayed.writes++;
        use->delayed.repeats++;
    } else if (has_ended_within(sim, &state->outages[program], BACKLOG_WITHIN)) {
        if (is_new && !is_occupied)
            *delayed = (DelayedWrite){digest, state->outages[program], *execution};
        use->delayed.writes++;
    } else {
        use->ordinary.writes++;
        use->ordinary.repeats += !is_new;
    }
}

/* Returns true if the program may repeat this command routinely: outside outages it has too few writes to compare, or
 * at least 1/RATE_FACTOR of the rate of repeats. Fewer repeats there may be due to an outage that no node saw. */
static bool may_be_routine(const CommandUse *use)
{
    return use->ordinary.writes < ORDINARY_MIN ||
           use->delayed.repeats * use->ordinary.writes <=
               RATE_FACTOR * use->ordinary.repeats * use->delayed.writes;
}

RepeatedWrites sim_audit_repeats(const Sim *sim, const char *program)
{
    RepeatedWrites writes = {0};
    const Repeats *state = sim->audit ? sim->audit->repeats : NULL;
    if (!state || state->list.count == 0) return writes;
    Judging *judging = judging_create(sim);
    for (uint32_t i = 0; i < state->list.count; i++) {
        const Repeat *repeat = &state->list.items[i];
        if (strcmp(sim->audit->programs.items[repeat->program].name, program) != 0 ||
            may_be_routine(repeat->use) ||
            !execution_is_duplicated(judging, &repeat->of.last, &repeat->execution))
            continue;
        if (writes.count++ > 0) continue;
        writes.request = text_chars(&repeat->request);
        writes.node = repeat->of.outage.node;
        writes.began = repeat->of.outage.began;
    }
    judging_destroy(judging);
    return writes;
}
