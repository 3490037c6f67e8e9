/* actions.c -- decides which user actions a menu lists and enables; see actions.h. */
#include "viz/scene/actions.h"

#include "sim/base/assert.h"
#include "viz/scene/panel.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

typedef enum ActionCondition {
    IF_ALWAYS,
    IF_RUNNING,
    IF_DOWN,
    IF_CONNECTED, /* the host is not yet cut off from all other hosts */
    IF_NET_FAULT,
    IF_CLUSTERED,
    IF_SELECTION, /* slots are selected */
    IF_UNSERVED /* no real clients use the cluster; the only condition that can hold for a trace file */
} ActionCondition;

static const struct {
    char key;
    ActionScreens screens;
    ActionTargets targets;
    ActionCondition condition;
    const char *label, *label_in_force;
} rows[USER_ACTION_COUNT] = {
#define USER_ACTION(NAME, ...) {__VA_ARGS__},
#include "viz/scene/actions.def"
#undef USER_ACTION
};

UserAction user_action_of_key(ActionScreens screen, uint32_t key)
{
    for (UserAction action = 0; action < USER_ACTION_COUNT && key != 0; action++) {
        if (rows[action].screens & screen && (uint32_t)rows[action].key == key) return action;
    }
    return USER_ACTION_COUNT;
}

char user_action_key(UserAction action)
{
    return rows[action].key;
}

ActionTargets user_action_targets(UserAction action)
{
    return rows[action].targets;
}

bool user_action_is_listed(UserAction action, ActionScreens screen, const Model *model, HostId host)
{
    ActionTargets target = FOR_CLUSTER;
    if (host != HOST_NONE)
        target = model->state.hosts.items[host].status == PROCESS_NEVER ? FOR_CLIENT : FOR_NODE;
    return (rows[action].screens & screen) != 0 && (rows[action].targets & target) != 0;
}

static bool is_connected(const Model *model, HostId host)
{
    for (uint32_t other = 0; other < model->hosts.count; other++) {
        if (other != host && model->hosts.items[other].island == model->hosts.items[host].island)
            return true;
    }
    return false;
}

bool user_action_is_enabled(UserAction action, const Model *model, const UiState *ui, HostId host)
{
    if (ui && !ui->live && rows[action].condition != IF_UNSERVED) return false;
    switch (rows[action].condition) {
    case IF_ALWAYS: break;
    case IF_RUNNING: return panel_is_running(model, host);
    case IF_DOWN: return !panel_is_running(model, host);
    case IF_CONNECTED: return host < model->hosts.count && is_connected(model, host);
    case IF_NET_FAULT: return model->state.rules.count > 0;
    case IF_CLUSTERED: return state_in_cluster(&model->state.hosts.items[host]);
    case IF_SELECTION: return ui && (ui->has_choice || ui->slot_by_key);
    case IF_UNSERVED: return !ui || !ui->is_served;
    }
    return true;
}

bool user_action_is_in_force(UserAction action, const Model *model, HostId host)
{
    if (host >= model->state.hosts.count) return false;
    const HostState *state = &model->state.hosts.items[host];
    return (action == USER_FREEZE && state->status == PROCESS_IS_FROZEN) ||
           (action == USER_SLOW && state->slow_permille != 1000) ||
           (action == USER_FILL_DISK && state->disk_full);
}

const char *user_action_label(UserAction action, const Model *model, HostId host)
{
    return user_action_is_in_force(action, model, host) ? rows[action].label_in_force
                                                        : rows[action].label;
}

uint32_t user_action_help(ActionScreens screen, ActionTargets targets, uint32_t width,
                          ActionHelp lines[USER_ACTION_COUNT])
{
    uint32_t count = 0;
    SIM_ASSERT(width < sizeof(lines->text));
    for (UserAction action = 0; action < USER_ACTION_COUNT; action++) {
        const char *label = rows[action].label;
        if (!rows[action].key || !(rows[action].screens & screen) ||
            !(rows[action].targets & targets))
            continue;
        if (count == 0 || strlen(lines[count - 1].text) + strlen("; ") + strlen(label) > width)
            lines[count++] = (ActionHelp){"", ""};
        ActionHelp *line = &lines[count - 1];
        size_t keys = strlen(line->keys), text = strlen(line->text);
        snprintf(line->keys + keys, sizeof(line->keys) - keys, "%s%c", keys > 0 ? " " : "",
                 toupper(rows[action].key));
        snprintf(line->text + text, sizeof(line->text) - text, "%s%c%s", text > 0 ? "; " : "",
                 tolower(label[0]), label + 1);
    }
    return count;
}
