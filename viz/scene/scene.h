/* scene.h -- the UI state and the layout, from which the panels draw. No SDL, no clock, no
 * simulator. */
#ifndef SCENE_SCENE_H
#define SCENE_SCENE_H

#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/model/model.h"
#include "viz/scene/run_index.h"
#include "viz/ui/ask.h"
#include "viz/ui/edit.h"

typedef enum Lens { LENS_TRUTH, LENS_NODE, LENS_CLIENT } Lens; /* as seen by (keys 1, 2, 3) */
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

/* Spans in which the director lets time nearly stand, so that what happens then can be seen
 * (viz/scene/film.h). In the order of time. */
#define FILM_SLOW_MAX 10u
typedef struct Film {
    uint32_t count; /* 0: time passes evenly */
    struct {
        SimTime from, to;
    } slow[FILM_SLOW_MAX];
} Film;

typedef struct TabsUi TabsUi; /* viz/panels/dock/tabs.h */

/* What the person at the screen has chosen; everything else comes from the trace. */
typedef struct UiState {
    float width, height; /* logical px */
    float scale;         /* device px per logical px, for texts that say so */
    ThemeName theme;
    bool projector; /* big type, docks hidden (also when the window is small) */
    bool is_bare;   /* the stage alone: whoever shows the picture has the other panels beside it */
    bool is_export; /* a slide or a film: it has no hints of keys, and no play button */
    Lens lens;
    HostId selected; /* HOST_NONE */
    HostId hovered;
    uint64_t chosen_message, hovered_message; /* the records that sent them; 0 none */
    int hovered_slot;                         /* -1 */
    DockTab dock;
    bool dock_follows; /* nobody has opened a tab: the dock shows what the run is about now */
    SlotLayout slot_layout;
    bool heat_chosen; /* else the map shows heat by itself when there is much */
    uint8_t heat;     /* HeatMode (viz/scene/heat.h) */
    bool paused;
    int64_t speed_permille; /* virtual / wall * 1000: 1000 real time, 1 = x1/1000 */
    bool live;              /* a simulator is running behind (faults by mouse are possible) */
    bool is_served;     /* it has real clients: a pause holds them, and nothing can be taken back */
    bool show_keys;     /* F1 */
    int prediction;     /* 0 none chosen yet, else 1.. */
    bool question_open; /* a PREDICT is waiting: the future is hidden */
    SimTime view_from, view_to; /* timeline window */
    SimTime known_to;           /* end of what has been simulated */
    SimTime seen_to;            /* end of what has been shown; 0: nothing later than now */
    Point mouse;
    bool dragging_wall; /* a wall is being drawn from drag_from to mouse */
    Point drag_from;
    char message[160]; /* last line for the person: the Lua line just done, a hint; "" none */

    /* From here on all may be zero: what there is beside the trace, and what is open. */
    const RunIndex *index;   /* the run's steps, calls, traffic; NULL: panels do without */
    const char *source_text; /* the script, NULL for a trace file */
    const char *source_name;
    uint32_t source_line; /* now executing, 1..; 0 none */
    uint32_t steps_total; /* of the lesson, as far as known; 0 unknown */
    uint32_t dock_first;  /* the dock is scrolled by so many rows */
    bool dock_over;       /* the dock is open over everything (in the small form its only form) */
    bool menu_open;       /* the menu of menu_host hangs at menu_at */
    Point menu_at;
    HostId menu_host;
    uint32_t menu_row;           /* chosen by key */
    bool timeline_focus;         /* arrows move in time, not over slots */
    uint32_t slow_factor;        /* the director slows time to 1/this; 0: speed_permille holds */
    Film film;                   /* animations take their time from it */
    bool looks_closer;           /* stopped to see one slot, though many move */
    bool is_reading;             /* time stands until the sentence on the card has been read */
    bool slot_by_key;            /* hovered_slot was walked to: its label stands at the map */
    bool mouse_gone;             /* no hover label: the mouse is outside */
    SimTime marks[UI_MARKS_MAX]; /* bookmarks */
    uint32_t mark_count;
    const DrawList *terminal; /* the contents of the Console tab; NULL: it is empty */
    const TabsUi *tabs;       /* the state of Why?, Sequence and Events; NULL: they are empty */
    bool question_void;       /* a fault by hand has made the answer of the question worthless */
    bool at_end;              /* the script or trace has ended here */
    const uint16_t *hands;    /* how many hands went up for each choice; NULL: nobody has counted */
    const EditLine *remark;   /* being typed; NULL: none */
    int hands_at;             /* the choice whose hands are being typed, 1..; 0 none */
    float card_more;          /* so much higher is the small card, for a question with many words */
    /* Slots chosen by hand, for another node: from where the choice began to where it ended. */
    bool has_choice;
    uint16_t choice_from, choice_to; /* in any order */
    bool choosing, carrying;         /* the mouse does that now */
    const char *caption;             /* of the episode, with markup; NULL: none */
    const char *other_view;          /* that V opens; NULL: none */
    const Ask *ask; /* a question of the view with its answers; NULL: none is open */
} UiState;

/* Where the panels are (view tokens §5). */
typedef struct Layout {
    bool full; /* the full form; else projector or small */
    Rect header, stage, card, slots, dock, timeline;
    Point map;  /* top left of the slot map */
    float cell; /* logical px of one slot */
    uint32_t lanes;
} Layout;
#define SCENE_LANES 4      /* lanes of the timeline in the full form, beside the events */
#define STAGE_LOW   420.0f /* a lower stage has no title and no legend: other panels say the same */
Layout scene_layout(const UiState *ui, uint32_t lane_count);

#endif
