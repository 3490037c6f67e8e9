/* scene.h -- what is drawn: from (model, ui state) to a draw list. Pure; no SDL, no clock, no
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
    DOCK_COUNT
} DockTab;
typedef enum SlotLayout { SLOTS_AUTO, SLOTS_TAPE, SLOTS_HILBERT } SlotLayout;

#define UI_MARKS_MAX 16

/* Spans in which the director lets time nearly stand, so that what happens then can be seen
 * (viz/scene/film.h). In the order of time. */
#define FILM_SLOW_MAX 4u
typedef struct Film {
    uint32_t count; /* 0: time passes evenly */
    struct {
        SimTime from, to;
    } slow[FILM_SLOW_MAX];
} Film;

typedef struct ConsoleUi ConsoleUi; /* viz/panels/dock/console.h */

/* What the person at the screen has chosen; everything else comes from the trace. */
typedef struct UiState {
    float width, height; /* logical px */
    float scale;         /* device px per logical px, for texts that say so */
    ThemeName theme;
    bool projector; /* big type, docks hidden (also when the window is small) */
    bool is_bare;   /* the stage alone: whoever shows the picture has the other panels beside it */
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
    Film film;                   /* of the slot that moves; what glides or flies goes by it */
    bool looks_closer;           /* stopped to see one slot, though many move */
    bool is_reading;             /* time stands until the sentence on the card has been read */
    bool slot_by_key;            /* hovered_slot was walked to: its label stands at the map */
    bool mouse_gone;             /* no hover label: the mouse is outside */
    SimTime marks[UI_MARKS_MAX]; /* bookmarks */
    uint32_t mark_count;
    /* The prompt of the Console tab; NULL: it only shows what was asked. */
    const ConsoleUi *console;
    bool question_void;     /* a fault by hand has made the answer of the question worthless */
    bool at_end;            /* the script or trace has ended here */
    const uint16_t *hands;  /* how many hands went up for each choice; NULL: nobody has counted */
    const EditLine *remark; /* being typed; NULL: none */
    int hands_at;           /* the choice whose hands are being typed, 1..; 0 none */
    float card_more;        /* so much higher is the small card, for a question with many words */
    /* Slots chosen by hand, for another node: from where the choice began to where it ended. */
    bool has_choice;
    uint16_t choice_from, choice_to; /* in any order */
    bool choosing, carrying;         /* the mouse does that now */
    /* The run stands beside another future of it: everybody has the place that he has in this model, whatever
     * happens. NULL: it is alone. */
    const Model *beside;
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

#define PROGRAMS_SHOWN 8u

/* Where every host stands on the stage, for drawing and for the mouse. */
typedef struct HostPlace {
    Point at;
    float radius;
} HostPlace;
typedef struct StagePlan {
    ARRAY_OF(HostPlace) places; /* by HostId */
    int form;                   /* 0 ring or zones, 1 capsules, 2 tiles */
    uint32_t program_count; /* real clients have boxes among those of client machines (real.h) */
    Rect programs[PROGRAMS_SHOWN];
} StagePlan;
void stage_plan(StagePlan *plan, const Model *model, const UiState *ui, Rect stage);
void stage_plan_deinit(StagePlan *plan);
/* The host under a point, HOST_NONE. */
HostId stage_host_at(const StagePlan *plan, Point at);

void scene_stage(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                 Rect rect, const TextMetrics *metrics);
/* The message whose token lies under a point of the stage, as the record that sent it; 0 none. */
uint64_t scene_message_at(const Model *model, const UiState *ui, const StagePlan *plan, Rect rect,
                          const TextMetrics *metrics, Point at);
void scene_slots(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                 const TextMetrics *metrics);
/* The slot under a point of the map, -1. */
int scene_slot_at(const Layout *layout, const UiState *ui, const Model *model, Point at);

/* Where a slot that is marked on the map has its frame. */
Rect scene_slot_rect(const Layout *layout, const UiState *ui, const Model *model, uint16_t slot);
/* A slot that its source is told of flies there from the map, over the panels. */
void scene_flying_slot(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                       const Layout *layout, const TextMetrics *metrics);
/* The slot of the map that is nearest to a point anywhere. */
uint16_t scene_slot_near(const Layout *layout, const UiState *ui, const Model *model, Point at);
/* Can the mouse take the chosen slots along here: is it on them, or on their label? */
bool scene_choice_is_at(const Layout *layout, const UiState *ui, const Model *model,
                        const TextMetrics *metrics, Point at);

/* What the switch in the title of the map would show at a point, as HeatMode; -1: it is elsewhere. */
int scene_heat_at(const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics, Point at);
/* The slot of the row under a point in the list of hot slots, -1. */
int scene_hot_slot_at(const Model *model, const UiState *ui, const Layout *layout, Point at);
/* How many requests for keys of that slot the map counts now. */
uint32_t scene_slot_requests(const Model *model, const UiState *ui, int slot);

/* Where the plot of the timeline lies, for the mouse: x of view_from and of view_to. */
void scene_timeline_span(const Layout *layout, const UiState *ui, float *left, float *right);
/* How far the timeline tells: what was seen before stays, unless a question hides it. */
SimTime scene_told_to(const Model *model, const UiState *ui);
/* The moment that the label under a point of the timeline stands for; SIM_TIME_NEVER: no label. */
SimTime scene_timeline_moment_at(const Model *model, const Lanes *lanes, const UiState *ui,
                                 const Layout *layout, const TextMetrics *metrics, Point at);
/* UiState.card_more, for the question that is on the card now. */
float scene_card_more(const Model *model, const UiState *ui);
/* The choice of the open question under a point: 1.., 0 for none. */
int scene_choice_at(const Model *model, const UiState *ui, const Layout *layout, Point at);

/* The button of an operation in steps under a point: 1.., 0 for none; and whether there are any now, so
 * that the digits are theirs. */
int scene_procedure_at(const Model *model, const UiState *ui, const Layout *layout, Point at);
bool scene_procedure_has_buttons(const Model *model, const UiState *ui, const Layout *layout);

void scene_header(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics);
void scene_card(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics);
void scene_timeline(DrawList *list, const Model *model, const Lanes *lanes, const UiState *ui,
                    const Layout *layout, const TextMetrics *metrics);
/* Inspector, Agreement, Why? and the other tabs. */
void scene_dock(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics);
/* Buttons of the header whose key has no character. */
typedef enum HeaderKey {
    HEADER_KEY_HELP = 1, /* F1 */
    HEADER_KEY_SIZE,     /* F9 */
    HEADER_KEY_THEME     /* F10 */
} HeaderKey;
/* The key that the button under a point of the header stands for (a character or a HeaderKey), 0.
 */
uint32_t scene_header_key_at(const Model *model, const UiState *ui, const Layout *layout,
                             const TextMetrics *metrics, Point at);
/* The tab of the dock under a point, -1. */
int scene_dock_tab_at(const UiState *ui, const Layout *layout, const TextMetrics *metrics,
                      Point at);
/* The tab that is shown: the one opened, or the one that tells of what happens now. */
DockTab scene_dock_tab(const Model *model, const UiState *ui);
/* Where the dock stands now: empty when it is hidden. */
Rect scene_dock_rect(const UiState *ui, const Layout *layout);
/* Hover label, key overlay, menu, message line. */
void scene_overlay(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                   const TextMetrics *metrics);

/* The menu of a node: each row is a key (viz/app/keys.c) with its words. */
#define MENU_ROWS_MAX 10
typedef struct MenuRow {
    char title[40];
    char key_name[8];
    uint32_t key;
    bool enabled;
} MenuRow;
uint32_t scene_menu_rows(const Model *model, const UiState *ui, MenuRow *rows);
/* The row of the open menu under a point, -1. */
int scene_menu_at(const Model *model, const UiState *ui, Point at);
/* The whole frame: all of the above. `plan` and `lanes` are made anew for it and stay with the
 * caller: the plan for the mouse, the lanes because making them again is cheap when little has
 * changed. All zero at first; what is drawn does not depend on what they held. */
void scene_frame(DrawList *list, const Model *model, const UiState *ui, StagePlan *plan,
                 Lanes *lanes, const TextMetrics *metrics);

#endif
