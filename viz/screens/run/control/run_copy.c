/* run_copy.c -- see run_copy.h. */
#include "viz/screens/run/control/run_copy.h"

#include "sim/analysis/episodes/episodes.h"

constexpr uint64_t SLICE_EVENTS = 5'000;

static void forget_request(RunCopy *self)
{
    if (self->has_view) {
        model_deinit(&self->model);
        run_index_deinit(&self->index);
    }
    request_trial_destroy(self->trial);
    self->trial = nullptr;
    self->has_view = false;
}

void run_copy_restore(RunCopy *self)
{
    if (!self->trial) return;
    forget_request(self);
    sim_load(self->replay.sim, self->image);
}

void run_copy_deinit(RunCopy *self)
{
    forget_request(self);
    sim_image_destroy(self->image);
    sim_destroy(self->replay.sim);
    *self = (RunCopy){};
}

static void begin(RunCopy *self, const Source *source)
{
    run_copy_deinit(self);
    self->replay = replay_create(source->trace, source->guard);
    self->replay.is_own = source->script != nullptr;
    self->commands = trace_command_count(source->trace);
    self->has_begun = true;
}

bool run_copy_reach(RunCopy *self, const Source *source, Moment moment)
{
    if (!self->has_begun || moment_is_after(self->wanted, moment)) begin(self, source);
    if (moment_is_after(moment, self->wanted)) {
        run_copy_restore(self);
        sim_image_destroy(self->image);
        self->image = nullptr;
        self->has_arrived = false;
    }
    self->wanted = moment;
    if (self->has_arrived) return true;
    self->has_arrived = replay_reach(&self->replay, source->trace, moment, SLICE_EVENTS);
    /* The replay may have passed the time of a command before the user gave it. */
    if (!self->replay.sim && self->commands < trace_command_count(source->trace))
        begin(self, source);
    return self->has_arrived;
}

int run_copy_percent(const RunCopy *self)
{
    uint64_t done = self->replay.sim ? trace_count(sim_trace(self->replay.sim)) : 0;
    return done < self->wanted.seq ? (int)(100 * done / self->wanted.seq) : self->has_begun * 99;
}

void run_copy_send(RunCopy *self, const RequestPlan *plan)
{
    run_copy_restore(self);
    if (!self->image) self->image = sim_save(self->replay.sim);
    self->trial = request_trial_create(self->replay.sim, plan);
}

const RequestPath *run_copy_advance(RunCopy *self)
{
    return request_trial_advance(self->trial, SLICE_EVENTS);
}

void run_copy_view(RunCopy *self, Moment moment)
{
    const Trace *trace = sim_trace(self->replay.sim);
    self->has_view = true;
    self->index = (RunIndex){};
    model_init(&self->model, trace);
    run_index_update(&self->index, trace);
    model_seek_moment(&self->model, moment.seq, moment.time);
}
