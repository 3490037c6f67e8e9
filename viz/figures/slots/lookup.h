/* lookup.h -- This form of the slots figure follows keys to their owners. From the top, it has the *path* from a key
 * through its hash to its slot (or a range of keys, or one magnified slot), the keys as cards (*pins*), the bar of all
 * slots, and the nodes that own them. */
#ifndef SLOTS_LOOKUP_H
#define SLOTS_LOOKUP_H

#include "viz/figures/slots/key_range.h"
#include "viz/figures/slots/owners.h"
#include "viz/figures/slots/pins.h"

#define PATHS_MAX 3u

/* How much of the way from a key to its owner is shown; the script chooses it with the figure's option `upto`. */
typedef enum Stage { STAGE_KEY, STAGE_HASH, STAGE_SLOT, STAGE_OWNER } Stage;

typedef struct Path {
    TraceText key;
    uint16_t slot;
    bool is_asked;  /* an open question asks about this key, so its hash and slot are hidden */
    bool is_dimmed; /* the beat's sentence names other keys, but not this one */
    Rect key_box, slot_box; /* where slots_draw_paths has drawn the key and its slot number */
} Path;

typedef struct Lookup {
    const FigureInput *input;
    Stage stage;
    uint32_t servers; /* if not 0, show the key's hash modulo this number instead of its slot */
    Rect area;
    Rect top; /* the area for the rows "key, hash, slot", above the key cards */
    Rect bar;
    float pin_y, node_y, node_size; /* pin_y: y of the lowest row of key cards */
    bool is_portrait;
    bool has_landed; /* all keys of a pattern have fallen into their slots */
    Path paths[PATHS_MAX];
    uint32_t path_count;
    bool has_subject; /* the beat's sentence names some of the figure's keys, but not all */
} Lookup;

/* --- lookup.c --- */

/* Draws keys, slots and owners. `fallen` (0..1) is the progress of keys like "k{1..99}" falling into slots. */
void slots_draw_lookup(Diagram *diagram, const FigureInput *input, Rect area, float fallen);
Stage slots_stage(const FigureInput *input);
/* Sets *name to the first pattern such as "order:{1..100}" among the figure's keys. Returns false if there is none. */
bool slots_find_range(const FigureInput *input, TraceText *name);
/* Returns the elapsed fraction of the figure's first beat, from 0 to 1; always 1 in later beats. */
float slots_beat_progress(const FigureInput *input);

/* --- rows.c --- */

#define PATH_ROW_MAX 72.0f

typedef enum PathForm {
    PATH_WIDE,  /* key, hash and slot in a row, joined by labelled arrows */
    PATH_TABLE, /* a narrow row: "CRC16" and "mod" are in column headings, not on the arrows */
    PATH_CHAIN  /* key, hash and slot below each other; for a single key in portrait layout */
} PathForm;

typedef struct PathRow { /* where to draw one key, its hash, its slot and the arrows between them */
    PathForm form;
    Rect key, first_arrow, hash, second_arrow, slot;
    Point bits; /* the centre of the hash written in binary */
    float size; /* text size of the numbers */
} PathRow;

PathRow slots_path_row(const Lookup *lookup, uint32_t index);

/* --- path.c --- */

/* Draws the row "key, hash, slot" for each key in lookup->paths. */
void slots_draw_paths(Diagram *diagram, Lookup *lookup);
/* A slot and its neighbours, magnified, with the keys in them. */
void slots_draw_zoom(Diagram *diagram, const Lookup *lookup, const Pins *pins, uint16_t slot);

/* --- remainders.c --- */

/* Draws sharding without slots, where a key belongs on the server whose index is its hash modulo the server count. */
void slots_draw_remainders(Diagram *diagram, const FigureInput *input, Rect area, float progress);

/* --- rain.c --- */

/* Draws the keys of the pattern `name` as piles above their slots, and adds each host's number of them to `keys`. */
void rain_draw(Diagram *diagram, const Lookup *lookup, TraceText name, float fallen,
               uint32_t keys[HOSTS_MAX]);

/* --- funnels.c --- */

/* Draws the bar of all slots and the nodes that own them. `keys` is the number of keys of each host, or NULL. The
 * `count` slots in `marked` are highlighted on the bar, with arrows to their owners. */
void funnels_draw(Diagram *diagram, const Lookup *lookup, const uint16_t *marked, uint32_t count,
                  const uint32_t *keys);

/* Draws a table of which server gets each of the hashes 0 to 11, with `count` - 1 servers and with `count` (>= 2). */
void slots_draw_pattern(Diagram *diagram, const FigureInput *input, Rect area,
                        const HostId *servers, uint32_t count);

#endif
