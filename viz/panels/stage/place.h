/* place.h -- a search for free room on the stage: words go where they cover nothing. */
#ifndef PANELS_STAGE_PLACE_H
#define PANELS_STAGE_PLACE_H

#include "viz/panels/stage/stage.h"

#define PLACER_RECTS_MAX  400u
#define PLACER_POINTS_MAX 2400u

typedef struct Placer {
    Rect bounds;
    uint32_t rect_count, point_count;
    Rect rects[PLACER_RECTS_MAX];    /* never covered */
    Point points[PLACER_POINTS_MAX]; /* covered only if there is no better place: lines */
} Placer;

void placer_init(Placer *placer, Rect bounds);
void placer_add_rect(Placer *placer, Rect rect);
void placer_add_point(Placer *placer, Point point);
void placer_add_path(Placer *placer, const StagePath *path);
void placer_add_clients(Placer *placer, const Stage *stage); /* client.c: their lines */
void placer_add_programs(Placer *placer,
                         const Stage *stage);             /* program.c: the same of real clients */
void placer_add_legs(Placer *placer, const Stage *stage); /* legs.c: a client that is sent on */
void placer_add_beside(Placer *placer, const Stage *stage); /* beside.c: words beside clients */
/* The way of a message with a letter, as a row of squares that are never covered. */
void placer_add_way(Placer *placer, const StagePath *path);
/* All nodes with their rings. */
void placer_add_nodes(Placer *placer, const Stage *stage);
bool placer_is_free(const Placer *placer, Rect rect);

typedef struct Placed {
    bool found;
    bool crosses; /* a line runs behind it */
    Rect rect;
    TextAlign align;
    float cost; /* of placer_near */
} Placed;

/* Looks only at the places that it agrees to. */
typedef bool PlaceAccepts(const void *context, Rect rect);
/* Words are read as those of the nearest node: whose would they be there? */
HostId place_nearest_host(const Stage *stage, Rect rect);
typedef struct PlaceOwner {
    const Stage *stage;
    HostId host;
} PlaceOwner;
bool place_is_of_owner(const void *owner, Rect rect); /* a PlaceAccepts */
/* Beside, below or above a node of that reach; the side away from `center` is tried first. The rect
 * found is not yet added. `accepts` may be NULL. */
Placed placer_beside(const Placer *placer, Point node, float reach, float w, float h, Point center,
                     PlaceAccepts *accepts, const void *context);
/* The free place nearest to a point, on a grid over the bounds. */
Placed placer_near(const Placer *placer, Point point, float w, float h);
Placed placer_near_if(const Placer *placer, Point point, float w, float h, PlaceAccepts *accepts,
                      const void *context);

/* Words on links, above the nodes; what they cover is added to `covered`. (link.c) */
void stage_link_words(const Stage *stage, Placer *covered);
/* Messages with letters are not hidden by words: neither where they fly nor where they wait.
 * (flight.c) */
void stage_keep_ways(const Stage *stage, Placer *placer);
/* Whether words there would cover one where it is now; only in the ring form. (flight.c) */
bool stage_hides_token(const Stage *stage, Rect words);

#endif
