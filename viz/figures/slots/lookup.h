/* lookup.h -- This form of the slots figure follows keys to their owners. From the top, it has the *path* from a key
 * through its hash to its slot (or a range of keys, or one magnified slot), the pins, the bar, and the owners. */
#ifndef SLOTS_LOOKUP_H
#define SLOTS_LOOKUP_H

#include "viz/figures/slots/key_range.h"
#include "viz/figures/slots/owners.h"
#include "viz/figures/slots/pins.h"

#define PATHS_MAX 3u

typedef enum Stage { STAGE_KEY, STAGE_HASH, STAGE_SLOT, STAGE_OWNER } Stage; /* the option `upto` */

typedef struct Path {
    TraceText key;
    uint16_t slot;
    bool is_asked;  /* an open question asks about this key, so its hash and slot are hidden */
    bool is_dimmed; /* the sentence names another key */
    Rect key_box, slot_box; /* set by slots_draw_paths */
} Path;

typedef struct Lookup {
    const FigureInput *input;
    Stage stage;
    uint32_t servers; /* if not 0, a path ends in the hash modulo this number, not in a slot */
    Rect area;
    Rect top; /* above the pins */
    Rect bar;
    float pin_y, node_y, node_size; /* pin_y is that of the lowest row of pins */
    bool is_portrait;
    Path paths[PATHS_MAX];
    uint32_t path_count;
    bool has_subject; /* the sentence names some of the keys, but not all */
} Lookup;

/* --- lookup.c --- */

/* `fallen` is the fraction of a range's keys that have dropped onto the bar so far, from 0 to 1. */
void slots_draw_lookup(Diagram *diagram, const FigureInput *input, Rect area, float fallen);
Stage slots_stage(const FigureInput *input);
/* Sets *name to the first range of keys in the option `keys`. Returns false if there is none. */
bool slots_find_range(const FigureInput *input, TraceText *name);
/* Returns the elapsed fraction of the figure's first beat, from 0 to 1; always 1 in later beats. */
float slots_beat_progress(const FigureInput *input);

/* --- rows.c --- */

#define PATH_ROW_MAX 72.0f

typedef enum PathForm {
    PATH_WIDE,  /* a row with labelled arrows */
    PATH_TABLE, /* a row in portrait, where the headings name the operations */
    PATH_CHAIN  /* the only path of a portrait figure, which runs downwards */
} PathForm;

typedef struct PathRow { /* the parts of one path */
    PathForm form;
    Rect key, first_arrow, hash, second_arrow, slot;
    Point bits; /* the centre of the hash's bits */
    float size; /* text size of the numbers */
} PathRow;

PathRow slots_path_row(const Lookup *lookup, uint32_t index);

/* --- path.c --- */

/* Draws a row for each of lookup->paths. */
void slots_draw_paths(Diagram *diagram, Lookup *lookup);
/* A slot and its neighbours, magnified, with the keys in them. */
void slots_draw_zoom(Diagram *diagram, const Lookup *lookup, const Pins *pins, uint16_t slot);

/* --- remainders.c --- */

/* Servers without slots: the remainder of a key's hash selects one of the figure's nodes. */
void slots_draw_remainders(Diagram *diagram, const FigureInput *input, Rect area, float progress);

/* --- rain.c --- */

/* Draws the keys of a range, piled up above their slots, and adds the number that each host owns to `keys`. */
void rain_draw(Diagram *diagram, const Lookup *lookup, TraceText name, float fallen,
               uint32_t keys[HOSTS_MAX]);

/* --- funnels.c --- */

/* Draws the bar and its owners. `keys` is the number of keys of each host, or NULL. The `count` slots in `marked` are
 * highlighted on the bar, with arrows to their owners. */
void funnels_draw(Diagram *diagram, const Lookup *lookup, const uint16_t *marked, uint32_t count,
                  const uint32_t *keys);

/* pattern.c: draws where twelve hashes belong with `count` servers (at least two), and with one server fewer. */
void slots_draw_pattern(Diagram *diagram, const FigureInput *input, Rect area,
                        const HostId *servers, uint32_t count);

#endif
