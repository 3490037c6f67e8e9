/* audit_repeats.c -- see audit_repeats.h. */
#include "sim/world/audit/audit_repeats.h"

#include "sim/base/hash/hash.h"
#include "sim/base/hash/xxh3.h"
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

struct WriteTally {
    uint64_t writes, repeats;
};

/* How often a program writes with one command, and repeats such a write: right after an outage, and at other times. */
typedef struct CommandUse {
    WriteTally delayed, ordinary;
    WriteTally values; /* at all times; a repeat has the same values, whatever its key */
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

/* Returns the counts for this program and command, or NULL if the command has none. */
static CommandUse *use_of(Sim *sim, uint8_t program, const CommandRow *row)
{
    Repeats *state = state_of(sim);
    size_t command = command_is(row, COMMAND_EVAL) ? COMMAND_EVALSHA : (size_t)(row - command_rows);
    if (command >= COMMAND_COUNT) return NULL;
    if (!state->uses[program])
        state->uses[program] = mem_alloc(sim->mem, COMMAND_COUNT * sizeof(CommandUse));
    return &state->uses[program][command];
}

/* Remembers a hash, and returns whether it is new. */
static bool note_seen(Repeats *state, uint64_t digest)
{
    bool is_new = state->seen[digest % SEEN_PLACES] != (uint32_t)(digest >> 32);
    state->seen[digest % SEEN_PLACES] = (uint32_t)(digest >> 32);
    return is_new;
}

/* Returns whether the command adds its arguments to its key, so that they can identify a request. The amount of an
 * INCRBY cannot, and neither can the arguments of a script, which may be amounts. */
static bool adds_values(const CommandRow *row)
{
    return command_is(row, COMMAND_LPUSH) || command_is(row, COMMAND_RPUSH) ||
           command_is(row, COMMAND_LPUSHX) || command_is(row, COMMAND_RPUSHX) ||
           command_is(row, COMMAND_XADD) || command_is(row, COMMAND_APPEND);
}

static void note_values(Sim *sim, const EndedRequest *request, WriteTally *tally)
{
    const Slices *words = &sim->audit->words;
    Slice bytes = request->asked->bytes;
    Asked asked;
    if (!audit_parse(sim, &bytes, &asked)) return;
    uint64_t digest = hash_u64((uint64_t)(asked.row - command_rows), request->stats->program);
    for (uint32_t i = 2; i < words->count; i++) digest = hash_u64(digest, xxh3_of(words->items[i]));
    tally->writes++;
    tally->repeats += !note_seen(state_of(sim), digest);
}

const WriteTally *repeats_value_tally(Sim *sim, uint8_t program, const CommandRow *row)
{
    return adds_values(row) ? &use_of(sim, program, row)->values : NULL;
}

bool repeats_are_values_unique(const WriteTally *tally)
{
    return tally && tally->writes >= ORDINARY_MIN && tally->repeats == 0;
}

void repeats_note_write(Sim *sim, const EndedRequest *request, uint64_t digest,
                        const Execution *execution)
{
    Repeats *state = state_of(sim);
    uint8_t program = request->stats->program;
    CommandUse *use = use_of(sim, program, request->asked->row);
    if (!use) return;
    if (adds_values(request->asked->row)) note_values(sim, request, &use->values);
    DelayedWrite *delayed = &state->delayed[digest % DELAYED_PLACES];
    bool is_occupied = has_ended_within(sim, &delayed->outage, REPEAT_WITHIN);
    bool is_new = note_seen(state, digest);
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
