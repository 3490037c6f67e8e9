/* scene.h -- This header defines the UiState (the user's choices) and the Layout. With a Model, they are all that the
 * panels draw from, so drawing needs no SDL, clock or simulator. */
#ifndef SCENE_SCENE_H
#define SCENE_SCENE_H

#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/model/model.h"
#include "viz/scene/run_index.h"
#include "viz/ui/ask.h"
#include "viz/ui/edit.h"

/* The point of view: the true state, one node's beliefs, or one client's slot map (keys 1, 2, 3). */
typedef enum Lens { LENS_TRUTH, LENS_NODE, LENS_CLIENT } Lens;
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
    DOCK_REQUESTS, /* a second page of DOCK_CONSOLE, without a title in the bar */
    DOCK_COUNT
} DockTab;
typedef enum SlotLayout { SLOTS_AUTO, SLOTS_TAPE, SLOTS_HILBERT } SlotLayout;

#define UI_MARKS_MAX 16

/* A Film lists, in time order, the periods in which playback nearly stops so that short events can be seen
 * (viz/scene/film.h). */
#define FILM_SLOW_MAX 10u
typedef struct Film {
    uint32_t count; /* 0 if playback is never slowed */
    struct {
        SimTime from, to;
    } slow[FILM_SLOW_MAX];
} Film;

typedef struct TabsUi TabsUi; /* viz/panels/dock/tabs.h */

/* The user's choices and the state of playback. Everything else in a frame comes from the trace. */
typedef struct UiState {
    float width, height; /* logical px */
    float scale;         /* device px per logical px */
    ThemeName theme;
    bool projector; /* the window is too small for the full layout, as on a projector */
    bool is_bare;   /* draw only the stage, without the other panels */
    bool is_export; /* a slide or a film, without key hints and play button */
    Lens lens;
    HostId selected; /* HOST_NONE if no host is selected */
    HostId hovered;
    uint64_t chosen_message, hovered_message; /* their MSG_SENT records; 0 if none */
    int hovered_slot;                         /* -1 if none */
    DockTab dock;
    bool dock_follows; /* the user has opened no tab, so the dock follows the run */
    SlotLayout slot_layout;
    bool heat_chosen; /* the user has set `heat`; otherwise heavy load turns it on */
    uint8_t heat;     /* HeatMode (viz/scene/heat.h) */
    bool paused;
    int64_t speed_permille; /* playback speed: 1000 is real time, 1 is x1/1000 */
    bool live;              /* a simulator is running, so the user can inject faults */
    bool is_served;     /* real clients are connected: a pause blocks them, and there is no undo */
    bool show_keys;     /* the key help (F1) is open */
    int prediction;     /* the user's answer to the question, from 1; 0 if none yet */
    bool question_open; /* a question awaits its answer, so the future is hidden */
    SimTime view_from, view_to; /* timeline window */
    SimTime known_to;           /* end of what has been simulated */
    SimTime seen_to;            /* the latest time shown so far; 0 if that is now */
    Point mouse;
    bool dragging_wall; /* a partition is being drawn from drag_from to mouse */
    Point drag_from;
    char message[160]; /* status line, such as a hint or the Lua just executed; "" if none */

    /* All of the following fields may be zero. */
    const RunIndex *index;   /* NULL if there is none; the panels then show less */
    const char *source_text; /* the script, NULL for a trace file */
    const char *source_name;
    uint32_t source_line; /* the script's current line, from 1; 0 if none */
    uint32_t steps_total; /* the lesson's number of steps; 0 if unknown */
    uint32_t dock_first;  /* the dock's scroll position, in rows */
    /* The dock is open over the other panels. The small layout can show it only in this way. */
    bool dock_over;
    bool menu_open; /* the menu of menu_host is open at menu_at */
    Point menu_at;
    HostId menu_host;
    uint32_t menu_row;    /* the row selected with the keyboard */
    bool timeline_focus;  /* arrow keys move through time, not over the slots */
    uint32_t slow_factor; /* playback is slowed to 1/slow_factor; 0 if speed_permille applies */
    Film film;            /* the slow periods, which animations depend on */
    bool looks_closer;    /* paused to show one slot, although many are moving */
    bool is_reading;      /* playback waits until the sentence on the card has been read */
    bool slot_by_key;     /* hovered_slot was set with the keyboard; its label is at the map */
    bool mouse_gone;      /* the mouse is outside the window, so there is no tooltip */
    SimTime marks[UI_MARKS_MAX]; /* bookmarks */
    uint32_t mark_count;
    const DrawList *terminal; /* the contents of the Console tab; NULL if it is empty */
    const TabsUi *tabs;    /* the state of Why?, Sequence, Events and Log; NULL if they are empty */
    bool question_void;    /* the user has changed the run, so the answer is not graded */
    bool at_end;           /* the script or trace has ended here */
    const uint16_t *hands; /* a class's show of hands for each choice; NULL if not counted */
    const EditLine *remark; /* the note that is being typed, or NULL */
    int hands_at;           /* the choice whose hands are being entered, from 1; 0 if none */
    float card_more;        /* extra height of the small layout's card, for a long question */
    /* The user has selected the slots between choice_from and choice_to, in order to move them. */
    bool has_choice;
    uint16_t choice_from, choice_to; /* in any order */
    bool choosing, carrying; /* the mouse is selecting slots; it is dragging the selection */
    const char *caption;     /* the current episode's caption, with markup, or NULL */
    const char *other_view;  /* the name of the view that the V key opens, or NULL */
    const Ask *ask;          /* the open dialog, or NULL */
} UiState;

/* Where the panels are (view tokens §5). */
typedef struct Layout {
    bool full; /* the full layout; otherwise the small one, as on a projector */
    Rect header, stage, card, slots, dock, timeline;
    Point map;  /* top left of the slot map */
    float cell; /* logical px of one slot */
    uint32_t lanes;
} Layout;
#define SCENE_LANES 4 /* lanes of the timeline in the full layout, besides the events */
/* A stage lower than this has no title and no legend; other panels give the same information. */
#define STAGE_LOW 420.0f
Layout scene_layout(const UiState *ui, uint32_t lane_count);

#endif
