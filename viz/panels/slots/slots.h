/* slots.h -- the slot map as data before it is drawn: who owns each slot, in runs; where a slot
 * lies; which tint its shard has. Used by slots*.c only.
 *
 * Everything is derived once a frame in a few passes over 16384 slots; no pass depends on the
 * number of nodes times slots. */
#ifndef PANELS_SLOTS_SLOTS_H
#define PANELS_SLOTS_SLOTS_H

#include "viz/scene/heat.h"
#include "viz/scene/many.h"
#include "viz/scene/panel.h"
#include "viz/scene/shard.h"

#define MAP_SIDE         128u /* cells; 128 x 128 = 16384 */
#define SLOTS_TAPE_MAX   6u   /* owners; more are laid out along Hilbert's curve */
#define SLOTS_LABELS_MAX 60u  /* owners; with more only pinned shards are labelled */
#define SLOTS_LIST_MAX   60u  /* owners; with more the list is a summary */
#define SLOTS_WORDS_MAX  (2 * SLOTS_LABELS_MAX)

typedef enum SlotMark {
    MARK_NONE,
    MARK_SUSPECT,   /* the owner is suspected (P?) or does not run and nobody has noticed */
    MARK_FAIL,      /* the owner is held for failing */
    MARK_CONTESTED, /* two would accept a write */
    MARK_UNCOVERED, /* nobody */
    MARK_OLD        /* in the map of a client: somebody else has it now */
} SlotMark;

/* Slots in a row with the same owner and mark. */
typedef struct SlotRun {
    uint16_t first, last;
    uint16_t shard; /* SHARD_NONE: uncovered */
    HostId owner;   /* who has them, alive or not; HOST_NONE: uncovered */
    SlotMark mark;
} SlotRun;

typedef struct SlotOwner {
    HostId host;
    uint16_t shard;
    SlotMark mark;
    uint16_t first, last; /* of all its slots */
    uint32_t slots, runs;
    uint64_t epoch;
} SlotOwner;

/* What words cover on the map. */
typedef struct SlotWords {
    uint32_t count;
    Rect rects[SLOTS_WORDS_MAX];
    uint64_t named[BITSET_WORDS_HOSTS]; /* owners that have a label */
} SlotWords;

typedef struct SlotView {
    Ui ui;
    const Model *model;
    const UiState *state;
    const Layout *layout;
    ShardPalette palette;
    bool is_hilbert, is_belief;
    HostId client; /* whose map it is; HOST_NONE: nobody's */
    Point map;     /* top left of the cells */
    float cell;
    uint16_t slot_at[SLOT_COUNT]; /* by cell: row * MAP_SIDE + column */
    HostId owner[SLOT_COUNT];
    uint16_t shard[SLOT_COUNT];
    uint8_t mark[SLOT_COUNT]; /* SlotMark */
    HeatMode heat_mode;
    const Heat *hot, *hot_before; /* HEAT_REQUESTS: of the last two seconds; else NULL */
    uint32_t *heat;               /* by slot: requests lately, or keys; NULL: there were none */
    uint32_t heat_total;
    uint16_t hottest;
    ARRAY_OF(SlotRun) runs;       /* in order of slots */
    ARRAY_OF(SlotOwner) owners;   /* in order of shards */
    ARRAY_OF(Color) tints;        /* by shard */
    uint32_t covered, contested;  /* slots */
    ARRAY_OF(OpenSlotModel) open; /* under migration; in a belief: as far as its node marks them */
    const OperationModel *many;   /* moves so many slots that they are shown together; else NULL */
} SlotView;

/* view.c */
void slots_view_init(SlotView *view, const Model *model, const UiState *state,
                     const Layout *layout);
void slots_view_deinit(SlotView *view);
/* Only where the map is, for the mouse. */
SlotView slots_place(const Layout *layout, const UiState *state, const Model *model);
/* Who else would accept a write for a slot of this owner, the first such in the range; HOST_NONE
 * when nobody would. */
HostId slots_rival(const SlotView *view, HostId owner, uint32_t first, uint32_t last);

/* curve.c: where slot and cell meet. Column and row are 0..127. */
typedef struct MapCell {
    uint8_t column, row;
} MapCell;
MapCell slots_cell(bool is_hilbert, uint32_t slot);
uint32_t slots_at(bool is_hilbert, MapCell cell);
/* The slots of all cells, row by row: who looks at the whole map asks here. */
void slots_lay_out(bool is_hilbert, uint16_t slot_at[SLOT_COUNT]);
/* The cells of slots first..last as rects in cells, at most SLOTS_RECTS_MAX of them: rows of the
 * tape, squares of the curve. Returns their number. */
#define SLOTS_RECTS_MAX 48u
uint32_t slots_rects(bool is_hilbert, uint32_t first, uint32_t last, Rect out[SLOTS_RECTS_MAX]);
/* Such a rect in px. */
Rect slots_px(const SlotView *view, Rect cells);

/* tint.c: a tint for every shard; with hues for all, they are the hues. */
void slots_tint(SlotView *view);

/* border.c: lines between the slots of different owners; round those of a shard; round a range. */
void slots_draw_borders(const SlotView *view, float thickness);
void slots_outline_shard(const SlotView *view, uint16_t shard);
void slots_outline(const SlotView *view, uint32_t first, uint32_t last);
/* choice.c: slots chosen by hand. */
void slots_draw_choice(const SlotView *view);

/* map.c, mark.c, list.c: drawing. */
void slots_draw_map(const SlotView *view);
Color slots_cell_color(const SlotView *view, uint32_t slot);
void slots_draw_marks(const SlotView *view);
void slots_draw_labels(const SlotView *view, SlotWords *words);
/* After all other labels, whose lines would cross these. */
void slots_name_small_owners(const SlotView *view, SlotWords *words);
void slots_draw_hovered(const SlotView *view);
void slots_draw_list(const SlotView *view, Rect rect);
/* client.c: the owners by the map of a client; frames round what is old and too small to be seen; the
 * list and the meter. */
void slots_fill_client(SlotView *view);
void slots_draw_old(const SlotView *view);
void slots_draw_client_list(const SlotView *view, Rect rect);
void slots_draw_client_meter(const SlotView *view, Rect rect);
/* votes.c. Votes of the election under way; the y below them, or the top when there is none.
 * Reports: what a node has heard of failures; false when it has heard of none. The meter: votes or
 * voters, in one line. */
float slots_draw_votes(const SlotView *view, Rect rect);
bool slots_draw_reports(const SlotView *view, Rect rect);
void slots_draw_meter(const SlotView *view, Rect rect);
/* moving.c: dots and bright cells of an operation that moves many. */
void slots_color_moving(const SlotView *view, Color of_slot[SLOT_COUNT]);
/* progress.c: the list beside the map meanwhile. */
void slots_draw_progress(const SlotView *view, Rect rect);
/* heat.c: counts requests; the colour of a cell that got some; the glow, the place and the name of
 * the hottest one, when it has one. */
void slots_heat(SlotView *view);
Color slots_heat_color(const SlotView *view, uint32_t slot, Color cell);
void slots_draw_glow(const SlotView *view);
bool slots_hottest(const SlotView *view, Rect *frame);
void slots_draw_hottest(const SlotView *view, SlotWords *words);
/* hot.c: the map by requests a second. Rings; the list, and a line to it from the hottest slot; the switch
 * in the title, false: it is not there. */
#define HEAT_BRIGHT 0.85f /* towards white, for the hottest */
void slots_draw_rings(const SlotView *view);
void slots_draw_hot_list(const SlotView *view, Rect rect);
void slots_draw_hot_leader(const SlotView *view, Rect list);
bool slots_draw_switch(const SlotView *view, Rect line);
/* slots.c: the line of the title, behind its first word. */
Rect slots_title_line(const Ui *ui, const Layout *layout);
Rect slots_list_rect(const SlotView *view); /* beside the map */
/* name.c: a frame round one cell, and a name for it where no other words are. */
Rect slots_cell_frame(const SlotView *view, uint32_t slot);
void slots_name_cell(const SlotView *view, SlotWords *words, Rect frame, Color color,
                     const char *chars, const char *short_chars);
/* keys.c: the slots of the keys that a picture follows; returns how many frames there are. */
#define SLOTS_KEYS_MAX 3u
uint32_t slots_key_frames(const SlotView *view, Rect frames[SLOTS_KEYS_MAX]);
void slots_draw_keys(const SlotView *view, SlotWords *words);
/* open.c: slots under migration, and small holes in the map, which need a frame to be seen.
 */
void slots_draw_open(const SlotView *view);
/* A host's hue; that of text for one whose shard is not told by a hue. */
Color slots_host_hue(const SlotView *view, HostId host);
void slots_draw_holes(const SlotView *view);
void slots_draw_open_frames(const SlotView *view);
#define SLOTS_FRAMES_MAX 64u /* more lie so close that frames would cover the map */
typedef struct SlotFrame {
    Rect rect;
    const OpenSlotModel *entry;
    bool is_square; /* round less than it takes itself */
} SlotFrame;
/* Where frames stand round open slots that are too small to be seen; returns how many. */
uint32_t slots_open_frames(const SlotView *view, SlotFrame frames[SLOTS_FRAMES_MAX]);
/* The one that is told of: the slot under the mouse, else the first; NULL when none is open. */
const OpenSlotModel *slots_open_shown(const SlotView *view);
/* The leader from its cell to the list at x `right`; its magnified cells: the y below them. */
void slots_draw_leader(const SlotView *view, float right, const SlotWords *labels);
float slots_draw_open_section(const SlotView *view, Rect rect);
void slots_open_swatch(const SlotView *view, Rect rect, const OpenSlotModel *entry);
/* "n1 refuses keys": owners that run and refuse, while every slot has one; false: none does. */
bool slots_refused_words(const SlotView *view, char *out, size_t size);
/* "66.7 %" */
void slots_covered_words(const SlotView *view, char *out, size_t size);
/* answers.c: while one slot moves, who answers what; false: none does, or there is no room. */
bool slots_draw_answers(const SlotView *view, Rect rect, float *below);
/* A square that looks as slots of that mark do on the map. */
void slots_swatch(const SlotView *view, Rect rect, Color color, SlotMark mark);

#endif
