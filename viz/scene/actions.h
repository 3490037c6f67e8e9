/* actions.h -- A ViewAction names what a key or a click does in a lesson or on the run screen. The functions query the
 * table of the actions on a cluster (actions.def), so that menus, buttons and keys agree. */
#ifndef SCENE_ACTIONS_H
#define SCENE_ACTIONS_H

#include "viz/scene/scene.h"

/* With this argument, RUN_SETUP_START ignores the choices that were made in the setup. */
#define SETUP_UNCHANGED 1

/* A comment after an action describes its argument. */
typedef enum ViewAction {
    LESSON_NEXT = 1,
    LESSON_BACK,
    LESSON_GO_TO,  /* the index of a beat or step; -1 for the end */
    LESSON_CHOOSE, /* an answer to the question, or another numbered choice, from 1 */
    LESSON_PLAY,   /* continues as free play */
    LESSON_ALL_LESSONS,
    LESSON_MOTION,        /* pauses, resumes or replays the beat's animation */
    LESSON_MORE_SETTINGS, /* the first of the header's settings to show */
    LESSON_OTHER_BRANCH,
    LESSON_TURN, /* an input in the learner's task; packs a TurnCommand and an index */
    LESSON_WORK, /* a CardCommand of the panel "Your work" */
    LESSON_CONFIRM,
    LESSON_SLOW_REPLAY,
    LESSON_ADJUST, /* moves a slider by 1 or -1 */
    LESSON_HANDS,
    LESSON_STILL,
    LESSON_SKIP,

    LAB_ACTION_HINT,
    LAB_ACTION_USE_HINT, /* puts the hint's command into the prompt */
    LAB_ACTION_EVIDENCE,
    LAB_ACTION_RESTART_GOAL,
    LAB_ACTION_NEXT_GOAL,

/* The actions of actions.def apply to the selected host. Their argument is the node that completes the label. */
#define USER_ACTION(NAME, ...) RUN_##NAME,
#include "viz/scene/actions.def"
#undef USER_ACTION
    RUN_CUT,           /* partitions the hosts in RunScreen.cut from the others */
    RUN_GIVE_SLOTS,    /* the node that gets some slots of the selected one */
    RUN_TAKE_SLOTS,    /* the node that gives some slots to the selected one */
    RUN_MOVE_AMOUNT,   /* how many slots those two move at most */
    RUN_MESSAGE_FAULT, /* the delay of the selected message as a SimSpan; 0 drops it */
    RUN_REPAIR,        /* the index of a repair of the diagnosis, or OFFERED_REPAIR */
    RUN_RESUME,
    RUN_TERMINAL, /* enters the lines that are queued in the terminal */
    RUN_UNDO,

    RUN_SELECT,      /* a host */
    RUN_SELECT_NEXT, /* 1 or -1 */
    RUN_TOGGLE_PAUSE,
    RUN_SCRUB,
    RUN_NUDGE, /* moves the time by this many ms */
    RUN_EVENT, /* goes to the next (1) or previous (-1) important event */
    RUN_REPLAY,
    RUN_CONFIRM,
    RUN_SPEED,  /* the speed in permille; 0 for Auto */
    RUN_FASTER, /* 1 or -1 */
    RUN_ZOOM,
    RUN_REQUEST,       /* tries a request, or switches between GET and SET */
    RUN_REQUEST_WRITE, /* 1 for SET, 0 for GET */
    RUN_REQUEST_KEY,   /* begins to type its key */
    RUN_REQUEST_CLIENT,
    RUN_REQUEST_SIMULATE,
    RUN_REQUEST_FOLLOW, /* shows how its slot has moved */
    RUN_REQUEST_DONE,
    RUN_TRUTH, /* ends one node's view */
    RUN_LEAVE, /* leads a newcomer to the tour, or after the tour to the course */
    RUN_TOGGLE_MESSAGES,
    RUN_EXAMINE, /* the key of a message on the stage (message.h) */
    RUN_TOGGLE_DATA,
    RUN_TOGGLE_COMMANDS,
    RUN_TOGGLE_SCRIPT,
    RUN_COPY_SCRIPT,
    RUN_SAVE_SCRIPT,
    RUN_OPEN_EDITOR,
    RUN_OPEN_SAVED,
    RUN_CLOSE_BANNER,
    RUN_TOGGLE_TERMINAL,
    RUN_TOGGLE_DETAILS,
    RUN_MENU,     /* a MenuKind */
    RUN_MENU_ROW, /* highlights the next (1) or previous (-1) row of the menu */
    RUN_CUT_ZONE, /* a host of the zone */
    RUN_CUT_ONE_WAY,
    RUN_SETUP_CHOICE, /* packs a row of the setup and one of its choices */
    RUN_SETUP_START,  /* 0 or SETUP_UNCHANGED */
    RUN_NOTHING,      /* a click that has no effect, such as on the background of a menu */

    DOCK_ACTION_TAB, /* a DockTab */
    DOCK_ACTION_NEXT_TAB,
    DOCK_ACTION_ROUTINE,
    DOCK_ACTION_HOST,    /* a host to add to the Messages tab, or to remove */
    DOCK_ACTION_MESSAGE, /* the MSG_SENT record of a message to select */
    DOCK_ACTION_STEP,    /* goes to the next (1) or previous (-1) message */
    DOCK_ACTION_FILTER,
    DOCK_ACTION_EVENT, /* the record to seek to */
    DOCK_ACTION_FOLLOW,
    DOCK_ACTION_TEST,   /* tests the repairs that the Why tab proposes */
    DOCK_ACTION_SCROLL, /* 1 is down, -1 up */
    DOCK_ACTION_FIRST,  /* the first item of the panel to show */
    DOCK_ACTION_HEAT,   /* a HeatMode of the slot map */
    DOCK_ACTION_MOMENT, /* the virtual time to seek to */
    VIEW_ACTION_COUNT
} ViewAction;

/* A host's actions are in its menu or below "More". Those of the cluster are buttons, or below "More". */
typedef enum ActionPlace { IN_MENU = 1, IN_MORE } ActionPlace;

typedef enum ActionTargets {
    FOR_NODE = 1,
    FOR_CLIENT = 2,
    FOR_CLUSTER = 4,
    FOR_HOST = FOR_NODE | FOR_CLIENT
} ActionTargets;

char user_action_key(ViewAction action); /* returns the shortcut key in lower case, or 0 */
bool user_action_needs_host(ViewAction action);
/* Returns true if the host offers the action in this place. Here and below, HOST_NONE stands for the whole cluster. */
bool user_action_is_listed(ViewAction action, ActionPlace place, const Model *model, HostId host);
bool user_action_is_enabled(ViewAction action, const Model *model, const UiState *ui, HostId host);
/* Returns true if the action's fault is active on the host, so that the action now ends it (Thaw instead of Freeze). */
bool user_action_is_in_force(ViewAction action, const Model *model, HostId host);
const char *user_action_label(ViewAction action, const Model *model, HostId host);

#endif
