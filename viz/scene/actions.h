/* actions.h -- These functions query the table of user actions (actions.def), such as crashing a node. Menus, keys and
 * key help all use them, so that they agree.
 *
 * viz/app/keys.c performs the actions of the dashboard, and viz/app/live_actions.c those of the live screen. */
#ifndef SCENE_ACTIONS_H
#define SCENE_ACTIONS_H

#include "viz/scene/scene.h"

typedef enum UserAction {
#define USER_ACTION(NAME, ...) USER_##NAME,
#include "viz/scene/actions.def"
#undef USER_ACTION
    USER_ACTION_COUNT
} UserAction;

typedef enum ActionScreens {
    ON_DASHBOARD = 1,
    ON_WALKTHROUGH = 2, /* offered in a walkthrough, in addition to the ON_LIVE actions */
    ON_LIVE = 4,        /* the action is offered in lessons and free play */
    ON_RUN = ON_DASHBOARD | ON_WALKTHROUGH,
    ON_ALL = ON_RUN | ON_LIVE
} ActionScreens;

/* The kinds of menu that list an action: that of a node, of a client, or of the cluster. */
typedef enum ActionTargets {
    FOR_NODE = 1,
    FOR_CLIENT = 2,
    FOR_CLUSTER = 4,
    FOR_HOST = FOR_NODE | FOR_CLIENT,
    FOR_ANY = FOR_HOST | FOR_CLUSTER
} ActionTargets;

/* Returns the action that a key triggers on this screen, or USER_ACTION_COUNT if there is none. */
UserAction user_action_of_key(ActionScreens screen, uint32_t key);
char user_action_key(UserAction action); /* returns the shortcut key in lower case, or 0 */
ActionTargets user_action_targets(UserAction action);

/* Returns true if the host's menu lists the action. Here and below, HOST_NONE stands for the whole cluster. */
bool user_action_is_listed(UserAction action, ActionScreens screen, const Model *model,
                           HostId host);
/* Returns true if the action is possible now. `ui` is NULL outside the dashboard, such as in a lesson. */
bool user_action_is_enabled(UserAction action, const Model *model, const UiState *ui, HostId host);
/* Returns true if the action's fault is active on the host, so that the action now ends it (Thaw instead of Freeze). */
bool user_action_is_in_force(UserAction action, const Model *model, HostId host);
const char *user_action_label(UserAction action, const Model *model, HostId host);

typedef struct ActionHelp {
    char keys[16]; /* the shortcut keys, such as "K R" */
    char text[64]; /* what the keys do, such as "crash; restart" */
} ActionHelp;

/* Writes the help on the shortcut keys of the actions for `targets` (node, client or cluster), in lines of at most
 * `width` characters. Returns the number of lines. */
uint32_t user_action_help(ActionScreens screen, ActionTargets targets, uint32_t width,
                          ActionHelp lines[USER_ACTION_COUNT]);

#endif
