/* scene.h -- This header defines the UiState, which has the user's choices. With a Model, it is all that the
 * panels draw from, so drawing needs no SDL, clock or simulator. */
#ifndef SCENE_SCENE_H
#define SCENE_SCENE_H

#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/model/model.h"
#include "viz/scene/run_index.h"
#include "viz/ui/edit.h"

/* The quantity that the brightness of the slot map shows. */
typedef enum HeatMode : uint8_t { HEAT_OFF, HEAT_REQUESTS, HEAT_KEYS } HeatMode;

/* What the view shows: the true state, one node's beliefs, or one client's slot map. */
typedef enum Lens { LENS_TRUTH, LENS_NODE, LENS_CLIENT } Lens;
/* What the side panel shows. Those up to DOCK_SLOTS are in the order of the values of --tab. */
typedef enum DockTab {
    DOCK_INSPECTOR,
    DOCK_WHY,
    DOCK_AGREEMENT,
    DOCK_METRICS,
    DOCK_CONSOLE,
    DOCK_SOURCE,
    DOCK_COMMANDS,
    DOCK_SEQUENCE,
    DOCK_EVENTS,
    DOCK_LOG,
    DOCK_SLOTS,
    DOCK_TABLE, /* the CLUSTER NODES of the selected node */
    DOCK_COUNT
} DockTab;

typedef struct TabsUi TabsUi;

/* The user's choices and the state of playback. Everything else in a frame comes from the trace. */
typedef struct UiState {
    float width, height; /* the window's size in logical px */
    float scale;         /* device px per logical px */
    ThemeName theme;
    bool is_export; /* drawing an exported slide or video: no key hints, no play button */
    Lens lens;
    HostId selected; /* HOST_NONE if no host is selected */
    HostId hovered;
    uint64_t chosen_message; /* the key of the selected message (message.h); 0 if none */
    int hovered_slot;        /* -1 if none */
    bool has_panel;          /* the side panel is open */
    DockTab dock;
    bool heat_chosen; /* the user has set `heat`; otherwise heavy load turns the heat map on */
    HeatMode heat;    /* what the brightness of the slot map shows */
    bool paused;
    int64_t speed_permille; /* playback speed: 1000 is real time, 0 is Auto */
    bool is_served;     /* real clients are connected: a pause blocks them, and there is no undo */
    bool is_simplified; /* for a newcomer: fewer numbers and controls, a key and hints */
    int prediction;     /* the user's answer to the question, from 1; 0 if none yet */
    bool question_open; /* a question awaits its answer, so the future is hidden */
    SimTime known_to;   /* end of what has been simulated */
    Point mouse;
    char message[160]; /* the last message to the user, such as why an action was refused */

    /* All of the following fields may be zero. */
    const RunIndex *index;    /* the index of the trace; if NULL, the panels omit what needs it */
    const struct BusLog *bus; /* the latest heartbeats of a live run; NULL for a trace file */
    uint32_t dock_first;      /* the scroll position of the side panel, in rows */
    bool mouse_gone;          /* the mouse is outside the window */
    const TabsUi *tabs;       /* the state of the tabs Why, Messages, Events and Log, or NULL */
    bool question_void;       /* the user has changed the run, so the question is not graded */
    const uint16_t *hands;    /* votes of a class for each answer; NULL if not counted */
    const EditLine *remark;   /* the note that the user is typing, or NULL */
    int hands_at; /* the answer (from 1) for which a class's votes are being typed, or 0 */
    /* The user has selected the slots between choice_from and choice_to, in order to move them. */
    bool has_choice;
    uint16_t choice_from, choice_to; /* in any order */
    uint16_t move_amount; /* the most slots that a menu moves; 0 until the user chooses */
} UiState;

#endif
