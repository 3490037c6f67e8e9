/* follow.c -- what the dock shows while nobody has chosen: what the run is about at this moment.
 *
 * A node that somebody selects, and a tab that somebody opens, stay. All of it follows from the
 * moment, so going back shows what was there before. */
#include "sim/trace/record.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/many.h"
#include "viz/scene/procedure.h"
#include "viz/scene/real.h"

#define LATELY     (3 * SIM_SEC) /* how long a new primary is news, or a decision */
#define TALK_LASTS (5 * SIM_SEC) /* and what clients asked */

typedef struct DockStory {
    DockTab tab;
    HostId host;        /* HOST_NONE: all */
    const char *reason; /* why this node: "candidate" */
} DockStory;

static bool is_recent(SimTime now, SimTime then, SimSpan span)
{
    return then != 0 && then <= now && now - then < span;
}

/* Who asks for votes, will do so next, or has just won. */
static HostId find_candidate(const Model *model, const RunIndex *index)
{
    HostId next = HOST_NONE;
    if (model->election.active) return model->election.candidate;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->deadline != DEADLINE_ELECTION || host->deadline_at <= model->time) continue;
        if (next == HOST_NONE || host->deadline_at < model->hosts.items[next].deadline_at)
            next = (HostId)i;
    }
    for (uint32_t i = index ? index->facts->failovers.failures.count : 0;
         next == HOST_NONE && i-- > 0;) {
        const NodeFailure *story = &index->facts->failovers.failures.items[i];
        if (is_recent(model->time, story->replaced, LATELY)) next = story->successor;
    }
    return next;
}

static bool is_cut(const Model *model)
{
    uint32_t islands = 0;
    for (uint32_t i = 0; i < model->islands.count; i++)
        islands += model->islands.items[i].hosts > 0;
    return islands > 1;
}

/* Whom a client asked last; HOST_NONE when nobody was. */
static const IndexEntry *last_request(const Model *model, const RunIndex *index)
{
    uint32_t count = index ? array_until(&index->calls, model->state.seq) : 0;
    while (count > 0 && index->calls.items[count - 1].host == HOST_NONE) count--;
    return count > 0 ? &index->calls.items[count - 1] : NULL;
}

static HostId first_running(const Model *model)
{
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        if (panel_is_running(model, (HostId)i)) return (HostId)i;
    }
    return HOST_NONE;
}

/* The last decision, if it was made lately and something led to it. */
static bool has_reason(const Model *model, const RunIndex *index)
{
    TraceRecord record;
    uint32_t count = index ? array_until(&index->reasons, model->state.seq) : 0;
    if (count == 0) return false;
    const IndexEntry *last = &index->reasons.items[count - 1];
    if (!is_recent(model->time, last->time, LATELY)) return false;
    trace_get(model->trace, last->seq, &record);
    return record.cause != 0;
}

/* Who will notice most of a process that is gone: its replica. HOST_NONE: nobody is gone. */
static HostId find_heir(const Model *model)
{
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        HostId primary = panel_node_host(model, host->primary);
        bool is_orphan = primary < model->state.hosts.count &&
                         model->state.hosts.items[primary].status != PROCESS_RUNNING;
        if (is_orphan && panel_is_running(model, (HostId)i)) return (HostId)i;
    }
    return HOST_NONE;
}

/* Does somebody move the slots by commands? A trace may have no calls in it. */
static bool has_orders(const Model *model, const RunIndex *index)
{
    return index && array_until(&index->orders, model->state.seq) > 0;
}

static DockStory story_now(const Model *model, const UiState *ui)
{
    const RunIndex *index = ui->index;
    HostId candidate = procedure_shown(model, ui) ? HOST_NONE : find_candidate(model, index);
    if (candidate != HOST_NONE) return (DockStory){DOCK_INSPECTOR, candidate, "election:"};
    if (is_cut(model)) return (DockStory){DOCK_AGREEMENT, first_running(model), NULL};
    if (many_slots(model, ui)) return (DockStory){DOCK_METRICS, HOST_NONE, NULL};
    if (procedure_shown(model, ui)) return (DockStory){DOCK_METRICS, HOST_NONE, NULL};
    if (model_is_migrating(model) && has_orders(model, index))
        return (DockStory){DOCK_COMMANDS, HOST_NONE, NULL};
    if (model->open_slots.count > 0) {
        const OpenSlotModel *open = &model->open_slots.items[0];
        HostId host = open->source != HOST_NONE ? open->source : open->target;
        return (DockStory){DOCK_INSPECTOR, host, "migrating:"};
    }
    const IndexEntry *request = last_request(model, index);
    HostId asked = !request ? HOST_NONE : request->to != HOST_NONE ? request->to : request->host;
    if (!panel_is_running(model, asked)) asked = first_running(model);
    if (request && is_recent(model->time, request->time, TALK_LASTS))
        return (DockStory){DOCK_REQUESTS, asked, "last request:"};
    if (has_reason(model, index)) return (DockStory){DOCK_WHY, HOST_NONE, NULL};
    HostId heir = find_heir(model), program = real_busiest(model, ui);
    if (heir == HOST_NONE && program != HOST_NONE)
        return (DockStory){DOCK_INSPECTOR, program, NULL};
    return (DockStory){DOCK_INSPECTOR, heir != HOST_NONE ? heir : asked, NULL};
}

DockTab scene_dock_tab(const Model *model, const UiState *ui)
{
    bool is_free = ui->dock_follows && ui->selected == HOST_NONE && ui->chosen_message == 0;
    return is_free ? story_now(model, ui).tab : ui->dock;
}

const char *dock_follow(const Model *model, UiState *ui)
{
    if (ui->selected != HOST_NONE || ui->chosen_message != 0) return NULL;
    DockStory story = story_now(model, ui);
    if (ui->dock_follows) ui->dock = story.tab;
    /* The other tabs tell of all nodes when none is selected. */
    if (ui->dock != DOCK_INSPECTOR) return NULL;
    ui->selected = story.host;
    return story.reason;
}
