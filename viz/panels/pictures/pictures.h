/* pictures.h -- what a script shows beside its words (PICTURE; sim/trace/picture.h has its rows).
 *
 * Most pictures stand in place of the nodes. Receipts stand below them. A picture is drawn from the
 * script's rows and from the run itself; its motion depends on the virtual time since its record.
 *
 *   picture.c   which picture stands now, and what all of them share
 *   key.c       from a key to its owner
 *   bars.c      numbers side by side
 *   boxes.c     keys that fall into servers by the remainder of their hash
 *   maps.c      where clients believe the slots to be
 *   receipts.c  the writes of a client that were acknowledged, and which of them are lost */
#ifndef PANELS_PICTURES_PICTURES_H
#define PANELS_PICTURES_PICTURES_H

#include "sim/trace/picture.h"
#include "viz/scene/scene.h"
#include "viz/scene/shard.h"
#include "viz/ui/ui.h"

typedef struct Picture {
    Ui ui;
    const Model *model;
    const UiState *state;
    ShardPalette palette;
    PictureKind kind;
    TraceText rows;
    SimTime since; /* when the script showed it */
    Rect rect;
} Picture;

/* The picture that stands now; PICTURE_NONE: there is none. Its Ui, palette and rect are not set. */
Picture picture_now(const Model *model, const UiState *state);
/* Does it stand in place of the nodes? */
bool picture_hides_nodes(const Model *model, const UiState *state);
/* What it leaves of the stage for the nodes. */
Rect picture_room(const Model *model, const UiState *state, Rect stage);
/* Draws it over the stage, or below the nodes. */
void scene_picture(DrawList *list, const Model *model, const UiState *state, Rect stage,
                   const TextMetrics *metrics);

/* ---- inside ---- */

/* How much of a motion that takes so long is over: 0..1, slower at its end. */
float picture_motion(const Picture *picture, SimSpan delay, SimSpan takes);
/* A cell as a text with an end; cut if it is longer. */
void picture_chars(const PictureRow *row, uint32_t cell, char *out, size_t size);
HostId picture_host(const Picture *picture, const char *name); /* HOST_NONE: no host is called so */
/* The hue of a shard that this host belongs to; that of plain things when it has none. */
Color picture_hue(const Picture *picture, HostId host, Color *ink);
void picture_title(const Picture *picture, const char *title, const char *under);
/* What is left below the title. */
Rect picture_field(const Picture *picture);

void picture_draw_key(const Picture *picture);
void picture_draw_bars(const Picture *picture);
void picture_draw_boxes(const Picture *picture);
void picture_draw_maps(const Picture *picture);
void picture_draw_receipts(const Picture *picture);
float picture_receipts_height(Rect stage);

#endif
