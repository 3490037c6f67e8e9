/* slots.h -- A SlotView holds the slot map as data before it is drawn: the owner of each slot, its place on the map,
 * and the tint of its shard. The files of viz/panels/slots share it.
 *
 * It is derived once per frame, in a few passes over the 16,384 slots. No pass takes time proportional to nodes times
 * slots. */
#ifndef PANELS_SLOTS_SLOTS_H
#define PANELS_SLOTS_SLOTS_H

#include "viz/scene/heat.h"
#include "viz/scene/many.h"
#include "viz/scene/panel.h"
#include "viz/scene/shard.h"

#define MAP_SIDE         128u /* cells on each side of the slot map: 128 x 128 = 16384 */
#define SLOTS_TAPE_MAX   6u   /* with more shards, the default layout is a Hilbert curve */
#define SLOTS_LABELS_MAX 60u  /* with more owners, only highlighted shards get labels */
#define SLOTS_LIST_MAX   60u  /* with more owners, the list beside the map is summarized */
#define SLOTS_WORDS_MAX  (2 * SLOTS_LABELS_MAX)

typedef enum SlotMark {
    MARK_NONE,
    MARK_SUSPECT,   /* the owner is PFAIL, or is down and no node has noticed */
    MARK_FAIL,      /* the owner is flagged FAIL */
    MARK_CONTESTED, /* two nodes would both accept a write for the slot */
    MARK_UNCOVERED, /* the slot has no owner */
    MARK_OLD        /* a client's slot map names an outdated owner */
} SlotMark;

/* Consecutive slots with the same owner and the same condition (SlotMark). */
typedef struct SlotRun {
    uint16_t first, last;
    uint16_t shard; /* SHARD_NONE if the slots have no owner */
    HostId owner;   /* running or not; HOST_NONE if the slots have no owner */
    SlotMark mark;
} SlotRun;

typedef struct SlotOwner {
    HostId host;
    uint16_t shard;
    SlotMark mark;
    uint16_t first, last; /* the owner's lowest and highest slot */
    uint32_t slots, runs;
    uint64_t epoch;
} SlotOwner;

/* The areas of the map that labels already cover. */
typedef struct SlotWords {
    uint32_t count;
    Rect rects[SLOTS_WORDS_MAX];
    uint64_t named[BITSET_WORDS_HOSTS]; /* bit set of the slot owners that already have a label */
} SlotWords;

typedef struct SlotView {
    Ui ui;
    const Model *model;
    const UiState *state;
    const Layout *layout;
    ShardPalette palette;
    bool is_hilbert, is_belief;
    HostId client; /* the client whose slot map is shown, or HOST_NONE */
    Point map;     /* the top left corner of the grid of slots */
    float cell;
    uint16_t slot_at[SLOT_COUNT]; /* the slot in each cell, at row * MAP_SIDE + column */
    HostId owner[SLOT_COUNT];
    uint16_t shard[SLOT_COUNT];
    uint8_t mark[SLOT_COUNT]; /* each slot's condition, as a SlotMark */
    HeatMode heat_mode;
    /* For the heat map of requests: the counts of the last whole second and of the one before it. Otherwise NULL. */
    const Heat *hot, *hot_before;
    uint32_t *heat; /* by slot: recent requests, or keys; NULL if there were none */
    uint32_t heat_total;
    uint16_t hottest;
    ARRAY_OF(SlotRun) runs;
    ARRAY_OF(SlotOwner) owners; /* in order of shards */
    ARRAY_OF(Color) tints;      /* each shard's colour on the map */
    /* How many slots have a running owner that is not flagged FAIL, and for how many two nodes accept writes. */
    uint32_t covered, contested;
    /* The MIGRATING or IMPORTING slots. When one node's view is shown, only those that are so on that node. */
    ARRAY_OF(OpenSlotModel) open;
    const OperationModel *many; /* an operation whose moving slots are shown together, or NULL */
} SlotView;

/* Computes the owner, condition and colour of every slot for the model's moment. */
void slots_view_init(SlotView *view, const Model *model, const UiState *state,
                     const Layout *layout);
void slots_view_deinit(SlotView *view);
/* Returns a SlotView with only the position and layout of the map, for hit tests. */
SlotView slots_place(const Layout *layout, const UiState *state, const Model *model);
/* Finds the first slot of `owner` in first..last for which a second host would also accept writes, and returns that
 * host; HOST_NONE if there is no such slot. */
HostId slots_rival(const SlotView *view, HostId owner, uint32_t first, uint32_t last);

/* The cell of a slot on the map (curve.c). Column and row are 0..127. */
typedef struct MapCell {
    uint8_t column, row;
} MapCell;
MapCell slots_cell(bool is_hilbert, uint32_t slot);
uint32_t slots_at(bool is_hilbert, MapCell cell);
/* Writes the slot of every cell, row by row. Use this instead of slots_at to go through the whole map. */
void slots_lay_out(bool is_hilbert, uint16_t slot_at[SLOT_COUNT]);
#define SLOTS_RECTS_MAX 48u
/* Writes rectangles, measured in cells of the map, that cover the slots first..last. Returns their number. */
uint32_t slots_rects(bool is_hilbert, uint32_t first, uint32_t last, Rect out[SLOTS_RECTS_MAX]);
/* Converts a rect from cells to px. */
Rect slots_px(const SlotView *view, Rect cells);

/* Chooses each shard's colour on the map: its own hue if it has one, or else a shade unlike its neighbours'. */
void slots_tint(SlotView *view);

/* Draws the borders between the slots of different owners on the map. */
void slots_draw_borders(const SlotView *view, float thickness);
void slots_outline_shard(const SlotView *view, uint16_t shard);
void slots_outline(const SlotView *view, uint32_t first, uint32_t last);
/* Draws the slots that the user has selected (choice.c). */
void slots_draw_choice(const SlotView *view);

/* Draws the grid of all slots, with the owners' colours and borders, but without the owners' labels. */
void slots_draw_map(const SlotView *view);
Color slots_cell_color(const SlotView *view, uint32_t slot);
void slots_draw_marks(const SlotView *view);
void slots_draw_labels(const SlotView *view, SlotWords *words);
/* Labels the slot owners that have no label yet. Call it last, or other labels' lines would cross the new labels. */
void slots_name_small_owners(const SlotView *view, SlotWords *words);
void slots_draw_hovered(const SlotView *view);
void slots_draw_list(const SlotView *view, Rect rect);
/* Fills the view with the slot owners according to a client's slot map, and marks the slots that are out of date. */
void slots_fill_client(SlotView *view);
void slots_draw_old(const SlotView *view); /* frames tiny out-of-date ranges of a client's map */
void slots_draw_client_list(const SlotView *view, Rect rect);
/* Draws a bar that shows how many slots of a client's slot map are up to date. */
void slots_draw_client_meter(const SlotView *view, Rect rect);
/* Draws the votes of the current election, and returns the y below them; rect.y if there is no election. */
float slots_draw_votes(const SlotView *view, Rect rect);
/* Lists the selected node's failure reports. Returns false if it has none. */
bool slots_draw_reports(const SlotView *view, Rect rect);
void slots_draw_meter(const SlotView *view, Rect rect); /* draws the votes or voters in one line */
/* During a reshard, puts dots on the map's cells of slots still to move, and brightens those that have just moved. */
void slots_color_moving(const SlotView *view, Color of_slot[SLOT_COUNT]);
/* Draws the progress of an operation that moves many slots, beside the map (progress.c). */
void slots_draw_progress(const SlotView *view, Rect rect);
/* Counts each slot's requests or keys for the heat map. */
void slots_heat(SlotView *view);
Color slots_heat_color(const SlotView *view, uint32_t slot, Color cell);
void slots_draw_glow(const SlotView *view);
bool slots_hottest(const SlotView *view, Rect *frame); /* sets *frame; false if none stands out */
void slots_draw_hottest(const SlotView *view, SlotWords *words);
#define HEAT_BRIGHT 0.85f /* how far the busiest slot's colour is mixed towards white */
void slots_draw_rings(const SlotView *view); /* draws rings around the busiest slots */
void slots_draw_hot_list(const SlotView *view, Rect rect);
/* Draws a line from the busiest slot's cell on the map to its row in the list of hot slots. */
void slots_draw_hot_leader(const SlotView *view, Rect list);
/* Draws the buttons Owners, Requests and Keys, which choose what the map shows. False if they are not offered. */
bool slots_draw_switch(const SlotView *view, Rect line);
/* Returns the part of the title line after the word "Slots" (slots.c). */
Rect slots_title_line(const Ui *ui, const Layout *layout);
Rect slots_list_rect(const SlotView *view); /* the area of the list beside the slot map */
/* Returns a frame around one slot's cell on the map. */
Rect slots_cell_frame(const SlotView *view, uint32_t slot);
/* Labels the frame around a slot on the map, avoiding the other labels in `words`. */
void slots_name_cell(const SlotView *view, SlotWords *words, Rect frame, Color color,
                     const char *chars, const char *short_chars);
/* slots_key_frames computes frames around the slots of a picture's keys, and returns their number, at most this. */
#define SLOTS_KEYS_MAX 3u
uint32_t slots_key_frames(const SlotView *view, Rect frames[SLOTS_KEYS_MAX]);
void slots_draw_keys(const SlotView *view, SlotWords *words);
/* Draws the MIGRATING or IMPORTING slots on the slot map. Other functions add frames that make tiny ranges visible. */
void slots_draw_open(const SlotView *view);
/* Returns the hue of a host's shard, or the text colour if the shard has no hue. */
Color slots_host_hue(const SlotView *view, HostId host);
void slots_draw_holes(const SlotView *view);
void slots_draw_open_frames(const SlotView *view);
#define SLOTS_FRAMES_MAX 64u /* most frames around tiny slot ranges; more would hide the map */
typedef struct SlotFrame {
    Rect rect;
    const OpenSlotModel *entry;
    bool is_square; /* the slots are too tiny to outline, so a square of fixed size marks them */
} SlotFrame;
/* Computes frames around the migrating slots that are too small to see on the map, and returns their number. */
uint32_t slots_open_frames(const SlotView *view, SlotFrame frames[SLOTS_FRAMES_MAX]);
/* Returns the migrating slot to show in detail: the one under the mouse, or else the first; NULL if there is none. */
const OpenSlotModel *slots_open_shown(const SlotView *view);
/* Draws a line from the map's cell of the migrating slot that is shown in detail to the list at x = `right`. */
void slots_draw_leader(const SlotView *view, float right, const SlotWords *labels);
/* Draws one migrating slot magnified, and returns the y below it. */
float slots_draw_open_section(const SlotView *view, Rect rect);
void slots_open_swatch(const SlotView *view, Rect rect, const OpenSlotModel *entry);
/* If all slots are covered but an owner rejects requests, writes a text such as "n1 rejects writes" and returns
 * true. */
bool slots_refused_words(const SlotView *view, char *out, size_t size);
/* Writes the share of covered slots, such as "66.7 %". */
void slots_covered_words(const SlotView *view, char *out, size_t size);
/* While one slot migrates, draws the table of what each node replies. Returns false if no single slot is migrating, or
 * if there is no room (answers.c). */
bool slots_draw_answers(const SlotView *view, Rect rect, float *below);
/* Draws a square for the legend, with the texture that slots in the condition `mark` have on the map. */
void slots_swatch(const SlotView *view, Rect rect, Color color, SlotMark mark);

#endif
