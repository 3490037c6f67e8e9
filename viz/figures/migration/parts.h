/* parts.h -- what the parts of the migration figure share: the facts of the moment and the layout. */
#ifndef MIGRATION_PARTS_H
#define MIGRATION_PARTS_H

#include "viz/figures/migration/keys.h"
#include "viz/figures/migration/traffic.h"

#define CARD_INSET        18.0f
#define MAP_SCREEN_HEIGHT 84.0f /* of a client that shows its map */
#define LANE_GAP          48.0f /* between a request and its reply */

typedef struct MigrationLayout {
    Rect frame;
    Rect cards[SIDE_COUNT], strips[SIDE_COUNT];
    Rect middle;   /* between the cards */
    float lane_y;  /* of requests from above; replies are LANE_GAP lower */
    float guest_y; /* the centre of a third node, or of the operator below a client */
    float path_y;  /* of the arrow from the source to the target */
    float steps_y;
    bool has_rules, has_guest; /* there is room for them */
} MigrationLayout;

typedef struct MigrationScene {
    Diagram *diagram;
    const FigureInput *input;
    Migration migration;
    MigrationKeys keys;
    Traffic traffic;
    MigrationLayout layout;
    uint32_t prefix; /* bytes that the cells leave out of every name; set by migration_draw_grids */
} MigrationScene;

void migration_draw_cards(const MigrationScene *scene); /* cards.c: with the slot's strip */
void migration_draw_grids(MigrationScene *scene);       /* grid.c */
void migration_draw_path(const MigrationScene *scene);  /* path.c: what lies between the cards */
void migration_draw_steps(const MigrationScene *scene); /* steps.c */
void migration_draw_detours(Diagram *diagram, const FigureInput *input, uint16_t slot);

/* --- senders.c --- */

void migration_draw_senders(const MigrationScene *scene);
/* A laptop whose screen shows the owner of a slot in its map. Returns the screen. */
Rect migration_draw_client(Diagram *diagram, const Model *model, HostId client, uint16_t slot,
                           HostId owner, Point top);

/* The places of an exchange: two arrows of three points each, and their pills. */
typedef struct ExchangePlace {
    Point request[3], reply[3];
    Point request_pill, reply_pill;
    float pill_width;
    bool is_beside; /* the request's pill ends at its point, and the reply's begins at its own */
} ExchangePlace;

/* `number` is that of the request, or 0; the reply has the next one. */
void migration_draw_exchange(Diagram *diagram, const Exchange *exchange, const ExchangePlace *place,
                             uint32_t number);

#endif
