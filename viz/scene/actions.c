/* actions.c -- decides which user actions a menu lists and enables; see actions.h. */
#include "viz/scene/actions.h"

#include "viz/scene/panel.h"
#include "viz/scene/procedure.h"

typedef enum ActionCondition {
    IF_ALWAYS,
    IF_RUNNING,
    IF_CONNECTED, /* the host is not yet cut off from all other hosts */
    IF_NET_FAULT,
    IF_CLUSTERED,
    IF_PRIMARY,
    IF_SELECTION, /* slots are selected */
    IF_STEPPING,  /* an operation in steps, such as a rolling restart, is not done */
    IF_UNSERVED   /* no real clients use the cluster */
} ActionCondition;

static const struct {
    char key;
    ActionPlace place;
    ActionTargets targets;
    ActionCondition condition;
    const char *label, *label_in_force;
} rows[VIEW_ACTION_COUNT] = {
#define USER_ACTION(NAME, ...) [RUN_##NAME] = {__VA_ARGS__},
#include "viz/scene/actions.def"
#undef USER_ACTION
};

char user_action_key(ViewAction action)
{
    return rows[action].key;
}

bool user_action_needs_host(ViewAction action)
{
    return rows[action].targets & FOR_HOST || action == RUN_GIVE_SLOTS || action == RUN_TAKE_SLOTS;
}

bool user_action_is_listed(ViewAction action, ActionPlace place, const Model *model, HostId host)
{
    ActionTargets target = FOR_CLUSTER;
    if (host != HOST_NONE)
        target = model->state.hosts.items[host].status == PROCESS_NEVER ? FOR_CLIENT : FOR_NODE;
    return rows[action].place == place && (rows[action].targets & target) != 0;
}

static bool is_connected(const Model *model, HostId host)
{
    for (uint32_t other = 0; other < model->hosts.count; other++) {
        if (other != host && model->hosts.items[other].island == model->hosts.items[host].island)
            return true;
    }
    return false;
}

/* Returns whether a running node lists a primary that is down or marked FAIL, even one without slots. An operation
 * that has slots left to move then refuses to work (protocol.md §9.14). */
static bool lists_lost_primary(const Model *model)
{
    const TraceState *state = &model->state;
    HostId observer = HOST_NONE;
    for (uint32_t i = 0; i < model->shards.count && !panel_is_running(model, observer); i++)
        observer = model->shards.items[i].owner;
    if (!panel_is_running(model, observer)) return true;
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, observer, (NodeId)node);
        if (!belief->known || !(belief->flags & FLAG_PRIMARY)) continue;
        HostId host = state_host_of(state, (NodeId)node);
        if (belief->flags & (FLAG_FAIL | FLAG_NOADDR) || host == HOST_NONE ||
            state->hosts.items[host].status != PROCESS_RUNNING)
            return true;
    }
    return false;
}

bool user_action_is_enabled(ViewAction action, const Model *model, const UiState *ui, HostId host)
{
    const ProcedureModel *procedure = procedure_now(model);
    switch (rows[action].condition) {
    case IF_ALWAYS: break;
    case IF_RUNNING: return panel_is_running(model, host);
    case IF_CONNECTED: return host < model->hosts.count && is_connected(model, host);
    case IF_NET_FAULT: return model->state.rules.count > 0;
    case IF_CLUSTERED: return state_in_cluster(&model->state.hosts.items[host]);
    case IF_PRIMARY:
        return state_runs_node(&model->state.hosts.items[host]) &&
               model->hosts.items[host].is_primary;
    case IF_SELECTION: return ui->has_choice;
    case IF_STEPPING:
        if (!procedure || procedure->done) return false;
        return !procedure->ended ||
               (action == RUN_KILL_STEPS &&
                (model->operation.moved >= model->operation.planned || !lists_lost_primary(model)));
    case IF_UNSERVED: return !ui->is_served;
    }
    return true;
}

bool user_action_is_in_force(ViewAction action, const Model *model, HostId host)
{
    if (action == RUN_STOP_STEPS) return procedure_stands(model);
    if (action == RUN_KILL_STEPS) return model->procedure.ended;
    if (host >= model->state.hosts.count) return false;
    const HostState *state = &model->state.hosts.items[host];
    return (action == RUN_FREEZE && state->status == PROCESS_IS_FROZEN) ||
           (action == RUN_SLOW && state->slow_permille != 1000) ||
           (action == RUN_FILL_DISK && state->disk_full);
}

const char *user_action_label(ViewAction action, const Model *model, HostId host)
{
    return user_action_is_in_force(action, model, host) ? rows[action].label_in_force
                                                        : rows[action].label;
}
