/* look.c -- the names and states of hosts, for the layers of the stage. */
#include "viz/panels/stage/stage.h"

#include "sim/base/bitset.h"
#include "viz/scene/panel.h"

#include <stdio.h>

const char *stage_host_name(const Stage *stage, HostId host)
{
    if (real_is_program(host)) return real_name(stage->state, host);
    if (host >= stage->model->state.hosts.count) return "?";
    return stage->model->state.hosts.items[host].name;
}

HostId stage_host_of(const Stage *stage, NodeId node)
{
    return state_host_of(&stage->model->state, node);
}

bool stage_is_running(const Stage *stage, HostId host)
{
    return host < stage->model->state.hosts.count &&
           stage->model->state.hosts.items[host].status == PROCESS_RUNNING;
}

bool stage_is_known(const Model *model, HostId host)
{
    NodeId node = model->state.hosts.items[host].node;
    if (!model->cache) return true; /* a model made by hand has no opinions */
    for (uint32_t i = 0; i < model->hosts.count && node != NODE_NONE; i++) {
        if (i == host || model->state.hosts.items[i].status != PROCESS_RUNNING) continue;
        if (bitset_has(model_opinion(model, (HostId)i).known, node)) return true;
    }
    return false;
}

bool stage_is_believer(const Stage *stage)
{
    ProcessStatus status = stage->model->state.hosts.items[stage->observer].status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

bool stage_is_present(const Stage *stage, NodeId node)
{
    HostId host = stage_host_of(stage, node);
    return stage_is_running(stage, host) && stage->model->state.hosts.items[host].node == node;
}

void stage_seconds(const Stage *stage, SimSpan span, char out[24])
{
    panel_time(span, stage->state->paused || stage->state->speed_permille <= 100 ? 3 : 1, out, 24);
}

const char *stage_count_word(uint32_t count, char out[16])
{
    static const char *const words[] = {"no",    "one",   "two",  "three", "four",   "five",  "six",
                                        "seven", "eight", "nine", "ten",   "eleven", "twelve"};
    if (count < ARRAY_LENGTH(words)) return words[count];
    snprintf(out, 16, "%u", count);
    return out;
}

/* Stopped by an operation that will start it again; until it has its copy it is not back. */
bool stage_restarts(const Stage *stage, HostId host)
{
    const ProcedureModel *procedure = stage->map.steps.procedure;
    if (!procedure || procedure->ended || procedure->now >= procedure->steps.count) return false;
    const ProcedureStep *step = &procedure->steps.items[procedure->now];
    return step->kind == STEP_RESTART && step->host == host;
}

uint32_t stage_islands_count(const Model *model)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->islands.count; i++) count += model->islands.items[i].hosts > 0;
    return count;
}

bool stage_is_cut(const Stage *stage)
{
    return stage->observer == HOST_NONE && stage_islands_count(stage->model) > 1;
}
