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

/* What the view shows: the true state, one node's beliefs, or one client's slot map. */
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
    DOCK_REQUESTS, /* the list of requests; shares the Console tab, so it has no tab of its own */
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

typedef struct TabsUi TabsUi;

/* The user's choices and the state of playback. Everything else in a frame comes from the trace. */
typedef struct UiState {
    float width, height; /* the window's size in logical px */
    float scale;         /* device px per logical px */
    ThemeName theme;
    bool projector; /* the window is too small for the full layout, as on a projector */
    bool is_bare;   /* draw only the diagram of the nodes, without the other panels */
    bool is_export; /* drawing an exported slide or video: no key hints, no play button */
    Lens lens;
    HostId selected; /* HOST_NONE if no host is selected */
    HostId hovered;
    uint64_t chosen_message, hovered_message; /* messages, as MSG_SENT records; 0 if none */
    int hovered_slot;                         /* -1 if none */
    DockTab dock;
    bool dock_follows; /* the tabbed panel switches tabs by itself, until the user picks one */
    SlotLayout slot_layout;
    bool heat_chosen; /* the user has set `heat`; otherwise heavy load turns the heat map on */
    uint8_t heat;     /* a HeatMode: what the brightness of the slot map shows */
    bool paused;
    int64_t speed_permille; /* playback speed: 1000 is real time, 1 is x1/1000 */
    bool live;              /* a simulator is running, so the user can inject faults */
    bool is_served;     /* real clients are connected: a pause blocks them, and there is no undo */
    bool show_keys;     /* the key help (F1) is open */
    int prediction;     /* the user's answer to the question, from 1; 0 if none yet */
    bool question_open; /* a question awaits its answer, so the future is hidden */
    SimTime view_from, view_to; /* the range of time that the timeline shows */
    SimTime known_to;           /* end of what has been simulated */
    SimTime seen_to;            /* the latest virtual time shown so far; 0 means the current time */
    Point mouse;
    bool dragging_wall; /* the user is drawing a partition line from drag_from to the mouse */
    Point drag_from;
    char message[160]; /* status line, such as a hint or the Lua just executed; "" if none */

    /* All of the following fields may be zero. */
    const RunIndex *index;   /* the index of the trace; if NULL, the panels omit what needs it */
    const char *source_text; /* the script, NULL for a trace file */
    const char *source_name;
    uint32_t source_line; /* the script's current line, from 1; 0 if none */
    uint32_t steps_total; /* the expected number of steps in the whole script; 0 if unknown */
    uint32_t dock_first;  /* the scroll position of the tabbed panel, in rows */
    /* The tabbed panel is open on top of the other panels. In a small window, that is the only way to show it. */
    bool dock_over;
    bool menu_open; /* the context menu of host `menu_host` is open at position `menu_at` */
    Point menu_at;
    HostId menu_host;
    uint32_t menu_row;    /* the row selected with the keyboard */
    bool timeline_focus;  /* arrow keys move through time, not over the slots */
    uint32_t slow_factor; /* playback runs this many times slower; 0 if speed_permille applies */
    Film film;            /* the periods in which playback is slowed for short events */
    bool looks_closer;    /* playback is paused to show one of many migrating slots in detail */
    bool is_reading;      /* playback waits to give the user time to read the narration */
    bool slot_by_key;     /* hovered_slot was chosen by key or from a list, not by hovering */
    bool mouse_gone;      /* the mouse is outside the window, so there is no tooltip */
    SimTime marks[UI_MARKS_MAX]; /* the times that the user has bookmarked */
    uint32_t mark_count;
    const DrawList *terminal; /* the contents of the Console tab; NULL if it is empty */
    const TabsUi *tabs;       /* the state of the tabs Why?, Sequence, Events and Log, or NULL */
    bool question_void;       /* the user has changed the run, so the question is not graded */
    bool at_end;              /* the script or trace has ended here */
    const uint16_t *hands;    /* votes of a class for each answer; NULL if not counted */
    const EditLine *remark;   /* the annotation that the user is typing, or NULL */
    int hands_at;    /* the answer (from 1) for which a class's votes are being typed, or 0 */
    float card_more; /* extra height of the narration panel, for a long question */
    /* The user has selected the slots between choice_from and choice_to, in order to move them. */
    bool has_choice;
    uint16_t choice_from, choice_to; /* in any order */
    bool choosing, carrying;         /* the mouse is selecting slots; the mouse is dragging them */
    const char *caption;             /* the current episode's caption, with markup, or NULL */
    const char *other_view;          /* the name of the view that the V key opens, or NULL */
    const Ask *ask;                  /* the open dialog, or NULL */
} UiState;

/* The rectangles of the dashboard's panels (docs/internals/view.md §5). */
typedef struct Layout {
    bool full; /* the full layout; otherwise the small one, as on a projector */
    Rect header, stage, card, slots, dock, timeline;
    Point map;  /* top left of the slot map */
    float cell; /* logical px of one slot */
    uint32_t lanes;
} Layout;
#define SCENE_LANES 4 /* rows of the timeline in a large window, besides the event histogram */
/* If the panel that shows the nodes is less high than this, it omits its title and legend. */
#define STAGE_LOW 420.0f
Layout scene_layout(const UiState *ui, uint32_t lane_count);

#endif
