/* replay.c -- running a recorded run again, and putting a run back to where it was. */
#include "sim/world/world.h"

#include "sim/trace/record.h"
#include "sim/world/external/gate.h"
#include "sim/world/fast/refusals.h"
#include "sim/world/live_replay.h"

#include <string.h>

/* Refusals are counted late (refusals.h), so the events of the last instant run without that short way. */
void world_run_to_event(Sim *sim, uint64_t count, SimTime time)
{
    while (sim->event_count < count && sim->now < time && sim_step(sim, time - 1)) continue;
    refusals_expand_all(sim);
    while (sim->event_count < count && sim_step(sim, time)) continue;
}

bool sim_run_to_command(Sim *sim, const Command *command)
{
    world_run_to_event(sim, command->after_event, command->time);
    if (sim->event_count != command->after_event || sim->now > command->time) return false;
    if (sim_next_time(sim) < command->time) return false; /* the recorded run had no such event */
    sim->now = command->time;
    return true;
}

static uint64_t first_at(const Trace *trace, SimTime time)
{
    return time == 0 ? 1 : trace_last_at(trace, time - 1) + 1;
}

/* The record of the replay with the same time and type, and the same position among those; 0 if there is none. */
static uint32_t find_counterpart(const Trace *replayed, const Trace *recorded, uint32_t number)
{
    TraceRecord wanted, record;
    uint64_t earlier = 0;
    if (number == 0 || number > trace_count(recorded)) return 0;
    trace_get(recorded, number, &wanted);
    for (uint64_t seq = first_at(recorded, wanted.time); seq < number; seq++) {
        trace_get(recorded, seq, &record);
        earlier += record.type == wanted.type;
    }
    uint64_t last = trace_last_at(replayed, wanted.time);
    for (uint64_t seq = first_at(replayed, wanted.time); seq <= last; seq++) {
        trace_get(replayed, seq, &record);
        if (record.type == wanted.type && earlier-- == 0) return (uint32_t)seq;
    }
    return 0;
}

typedef struct Replaying {
    const Trace *recorded;
    uint32_t number, counterpart; /* of the record that was last referred to */
} Replaying;

/* Commands refer to operations and questions by record number, and another version may record more observations. */
static void renumber(const Sim *sim, Replaying *replaying, Command *command)
{
    uint32_t *number = NULL;
    if (command->kind == CMD_OPERATION) number = &command->u.operation.number;
    if (command->kind == CMD_NOTE && command->u.note.type == TRACE_OUTCOME)
        number = &command->u.note.question;
    if (!number) return;
    if (*number != replaying->number) {
        replaying->number = *number;
        replaying->counterpart = find_counterpart(sim->trace, replaying->recorded, *number);
    }
    if (replaying->counterpart > 0) *number = replaying->counterpart;
}

static bool replay_command(Sim *sim, Replaying *replaying, uint32_t index, SimTime until,
                           bool *over, Error *err)
{
    Text texts = {0};
    Command command;
    bool ok = command_read(replaying->recorded, index, &command, &texts, err);
    if (ok && command.time > until) *over = true;
    if (ok && !*over) {
        renumber(sim, replaying, &command);
        ok = sim_run_to_command(sim, &command)
                 ? sim_submit(sim, &command, NULL, err)
                 : error_set(err,
                             "command %u was given after event %llu, which this run does not reach",
                             index, (unsigned long long)command.after_event);
    }
    text_deinit(&texts);
    return ok;
}

/* The header does not say so. */
static bool records_lag(const Trace *recorded)
{
    TraceRecord record;
    if (trace_header(recorded)->level != 1) return false;
    for (uint64_t seq = trace_last_at(recorded, 0) + 1; seq <= trace_count(recorded); seq++) {
        trace_get(recorded, seq, &record);
        if (record.type == TRACE_REPLICA_BEHIND) return true;
    }
    return false;
}

bool sim_replay_commands(Sim *sim, const Trace *recorded, uint32_t *next, SimTime until, Error *err)
{
    Replaying replaying = {.recorded = recorded};
    bool over = false;
    if (*next == 0 && sim->hosts.count == 0 && records_lag(recorded)) sim_tell_lag(sim);
    for (; *next < trace_command_count(recorded); ++*next) {
        if (!replay_command(sim, &replaying, *next, until, &over, err)) return false;
        if (over) break;
    }
    return true;
}

bool sim_replay_records(Sim *sim, const Trace *recorded, uint32_t *next, uint64_t records,
                        SimTime time)
{
    Replaying replaying = {.recorded = recorded};
    Text texts = {0};
    bool ok = true, over = false;
    refusals_expand_all(sim);
    while (ok && trace_count(sim->trace) < records) {
        Command command = {.time = SIM_TIME_NEVER};
        if (*next < trace_command_count(recorded))
            ok = command_read(recorded, *next, &command, &texts, NULL);
        if (ok && command.time <= time && command.after_event <= sim->event_count)
            ok = replay_command(sim, &replaying, (*next)++, time, &over, NULL);
        else if (!sim_step(sim, time)) break;
    }
    trace_set_end(sim->trace, sim->now);
    text_deinit(&texts);
    return ok;
}

RunPosition live_replay_position_of(Sim *run)
{
    refusals_expand_all(run); /* makes the count of events exact */
    return (RunPosition){run->now, sim_event_count(run), trace_command_count(run->trace)};
}

LiveReplay live_replay_begin(const Sim *run, uint8_t level)
{
    SimConfig config = run->config, first = sim_config_of(run->trace);
    config.seed = first.seed; /* commands may have changed the seed and the rules since the start */
    config.rules = first.rules;
    memcpy(config.profile, first.profile, sizeof(config.profile));
    config.trace_level = level;
    config.skips_keyframes = true;
    Sim *sim = sim_create(&config, NULL);
    SIM_ASSERT(sim != NULL);
    assert_set_context(&run->assert_context);
    return (LiveReplay){.sim = sim};
}

bool live_replay_has_passed(const LiveReplay *replay, RunPosition position)
{
    return replay->position.time > position.time || replay->position.events > position.events ||
           replay->position.commands > position.commands;
}

bool live_replay_advance(LiveReplay *replay, const Sim *run, RunPosition position, Error *err)
{
    Replaying replaying = {.recorded = run->trace};
    bool over = false;
    SIM_ASSERT(!live_replay_has_passed(replay, position));
    for (uint32_t *next = &replay->position.commands; *next < position.commands; ++*next) {
        if (!replay_command(replay->sim, &replaying, *next, SIM_TIME_MAX, &over, err)) return false;
    }
    world_run_to_event(replay->sim, position.events, position.time);
    trace_set_end(replay->sim->trace, position.time);
    replay->position = position;
    return true;
}

Sim *sim_replay(const SimConfig *config, const Trace *recorded, SimTime until, Error *err)
{
    Sim *sim = sim_create(config, err);
    uint32_t next = 0;
    if (!sim) return NULL;
    if (!sim_replay_commands(sim, recorded, &next, until, err)) {
        sim_destroy(sim);
        return NULL;
    }
    sim_run_until(sim, until);
    return sim;
}

bool sim_recorded_reads(const Trace *recorded)
{
    bool reads = false;
    for (uint32_t i = 0; i < trace_command_count(recorded) && !reads; i++) {
        Text texts = {0};
        Command command;
        if (command_read(recorded, i, &command, &texts, NULL) && command.kind == CMD_WORKLOAD_ADD)
            reads = command.u.workload.config.gets + command.u.workload.config.mgets > 0;
        text_deinit(&texts);
    }
    return reads;
}

/* --- snapshot: the memory of the Sim, and how long its trace was --- */

struct SimImage {
    MemImage *memory;
    uint64_t records;
    uint32_t keyframes, commands;
    SimTime end;
};

SimImage *sim_save(const Sim *sim)
{
    SIM_ASSERT(!sim->keyframe.state);
    SIM_ASSERT(sim->long_turn.step_count == 0);
    SIM_ASSERT(!sim->forming);
    SimImage *image = mem_alloc(NULL, sizeof(*image));
    image->memory = mem_save(sim->mem);
    image->records = trace_count(sim->trace);
    image->keyframes = trace_keyframe_count(sim->trace);
    image->commands = trace_command_count(sim->trace);
    image->end = trace_end(sim->trace);
    return image;
}

void sim_load(Sim *sim, const SimImage *image)
{
    Trace *trace = sim->trace;
    mem_load(sim->mem, image->memory);
    SIM_ASSERT(sim->trace == trace);
    trace_truncate(trace, image->records, image->keyframes, image->commands, image->end);
}

void sim_image_destroy(SimImage *image)
{
    if (!image) return;
    mem_image_destroy(image->memory);
    mem_free(NULL, image, sizeof(*image));
}
