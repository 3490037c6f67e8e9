/* lab_standby.c -- This file replays a lab in a second run, so that "Restart goal" is instant (lab_standby.h). */
#include "viz/screens/run/control/lab_standby.h"

#include "lua/host/lab.h"
#include "viz/app/actions.h"
#include "viz/app/live_run.h"

#include <string.h>

void lab_standby_close(LabStandby *standby)
{
    if (!standby->source.script) return;
    model_deinit(&standby->model);
    run_index_deinit(&standby->index);
    standby->index = (RunIndex){0};
    source_close(&standby->source);
}

/* Counts the learner's actions up to `met_at`, when a goal was met. Moving on to the next goal is not counted. */
static uint32_t actions_before(const Source *source, SimTime met_at)
{
    uint32_t count = 0;
    for (; count < source->by_hand.count; count++) {
        const HandCommand *action = &source->by_hand.items[count];
        if (action->time > met_at ||
            (action->time == met_at && strcmp(action->text, LAB_CONTINUE) == 0))
            break;
    }
    return count;
}

void lab_standby_aim(LabStandby *standby, const Source *original, SimTime met_at)
{
    const Source *source = &standby->source;
    standby->until = met_at == SIM_TIME_NEVER ? 0 : met_at;
    standby->actions = met_at == SIM_TIME_NEVER ? 0 : actions_before(original, met_at);
    if (source->script &&
        (source_end(source) > standby->until || source->by_hand.count > standby->actions))
        lab_standby_close(standby);
}

bool lab_standby_is_ready(const LabStandby *standby)
{
    const Source *source = &standby->source;
    return source->script && source->by_hand.count == standby->actions &&
           source_end(source) >= standby->until;
}

bool lab_standby_work(LabStandby *standby, const Source *original, Error *err)
{
    Source *source = &standby->source;
    if (!source->script) {
        if (!source_open_script(source, original->name, original->text, original->text_size,
                                &original->options, err)) {
            source_close(source);
            return false;
        }
        model_init(&standby->model, source->trace);
        source_run(source, 0);
    }
    uint32_t done = source->by_hand.count;
    const HandCommand *next = done < standby->actions ? &original->by_hand.items[done] : NULL;
    live_run_towards(source, next ? next->time : standby->until);
    run_index_update(&standby->index, source->trace);
    model_seek(&standby->model, source_end(source));
    if (!next || source_end(source) < next->time) return true;
    return next->is_line ? source_do(source, next->text, err)
                         : source_submit(source, &next->command, err);
}

void lab_standby_take(LabStandby *standby, App *app)
{
    live_replace_run(app, &standby->source, &standby->model, &standby->index);
    *standby = (LabStandby){0};
    hand_log(app, app->time, "-- rewound: a new branch starts here");
}
