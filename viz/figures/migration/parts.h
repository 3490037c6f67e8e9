/* parts.h -- This internal header defines the MigrationScene from which all parts of the migration figure draw: the
 * state of the migration at one moment, and the layout. */
#ifndef MIGRATION_PARTS_H
#define MIGRATION_PARTS_H

#include "viz/figures/migration/keys.h"
#include "viz/figures/migration/traffic.h"

#define CARD_INSET        18.0f
#define MAP_SCREEN_HEIGHT 84.0f /* screen height of a client that shows its slot map */
#define LANE_GAP          48.0f /* between a request and its reply */
#define OPERATOR_LANE     28.0f /* in portrait, room for the arrow of an operator beside a client */

typedef struct MigrationLayout {
    Rect frame;
    Rect cards[SIDE_COUNT], strips[SIDE_COUNT];
    Rect middle;   /* between the cards */
    float lane_y;  /* of requests from above; replies are LANE_GAP lower */
    float guest_y; /* the centre of a third node, or of the operator below a client */
    float path_y;  /* of the arrow from the source to the target */
    Rect steps;
    bool has_rules, has_guest; /* whether the redirect rules fit; whether guest_y has room */

    bool is_portrait; /* the following fields are set only in portrait */
    bool is_shared;   /* the sender is at the left, beside a third node or the operator */
    bool has_way;     /* the arrow from the source to the target is drawn, at way_x */
    float way_x, pills_end;
    Rect counts;
} MigrationLayout;

typedef struct Grid {
    Rect room; /* on the source's card */
    uint32_t rows, columns;
    uint32_t shown; /* keys with their own cell; one stack represents the others */
    float text_size;
    float gap;
    uint32_t columns_max;
    bool fits; /* no label is truncated */
} Grid;

typedef struct MigrationStream {
    const MigrationKey *key; /* the key whose values the cards show; NULL without show = "stream" */
    const MigrationKey *next; /* the first key whose value the target does not have yet */
    uint32_t behind;          /* keys that differ between the two nodes */
    bool is_open, is_paused;
    Chain waiting; /* the client's requests that the paused source has not answered */
} MigrationStream;

typedef struct MigrationScene {
    Diagram *diagram;
    const FigureInput *input;
    Migration migration;
    MigrationKeys keys;
    Traffic traffic;
    MigrationStream stream;
    MigrationLayout layout;
    Grid grid;       /* `grid` and `prefix` are set by migration_plan_grids */
    uint32_t prefix; /* length of the common prefix that the cells omit from names */
} MigrationScene;

/* cards.c: draws the two nodes, and the slot above its owner. */
void migration_draw_cards(const MigrationScene *scene);
/* grid.c: lays out the keys, and may clear layout.has_rules to make room. */
void migration_plan_grids(MigrationScene *scene);
void migration_draw_grids(const MigrationScene *scene);
void migration_draw_path(const MigrationScene *scene);  /* path.c: what lies between the cards */
void migration_draw_steps(const MigrationScene *scene); /* steps.c */
/* detours.c: compares the last ASK and MOVED; needs neither layout nor keys. */
void migration_draw_detours(const MigrationScene *scene);

/* --- stream.c --- */

void migration_find_stream(MigrationScene *scene); /* call after finding the keys and the traffic */
/* Replaces the note of a side's card if the stream has one for it, such as "paused". */
void migration_stream_note(const MigrationScene *scene, Side side, char *note, size_t size);
void migration_draw_values(const MigrationScene *scene); /* instead of the grids */
void migration_draw_stream(const MigrationScene *scene);
/* Draws the place where paused writes wait, and returns the y of its top. */
float migration_draw_gate(const MigrationScene *scene);

/* --- senders.c --- */

void migration_draw_senders(const MigrationScene *scene);
/* Draws a laptop whose screen shows the owner of a slot according to its slot map. Returns the screen. */
Rect migration_draw_client(Diagram *diagram, const Model *model, HostId client, uint16_t slot,
                           HostId owner, Point top);

/* --- pills.c --- */

/* The places of an exchange: two arrows of three points each, and their pills. */
typedef struct ExchangePlace {
    Point request[3], reply[3];
    Point request_pill, reply_pill;
    float pill_width;
    float reply_width; /* 0: same as pill_width */
    /* The pills are not centred: the request's ends at request_pill, and the reply's begins at reply_pill. */
    bool is_beside;
} ExchangePlace;

/* Draws a request and its reply. `number` is the step number of the request, or 0 for none; the reply gets the next. */
void migration_draw_exchange(Diagram *diagram, const Exchange *exchange, const ExchangePlace *place,
                             uint32_t number);
/* These shorten a text of the exchange until its pill fits, and return the width of the pill. */
float migration_fit_request(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                            float width);
float migration_fit_reply(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                          float width);

/* --- portrait.c --- */

MigrationLayout migration_lay_out_portrait(const MigrationScene *scene, Rect area);
/* Returns the centre of its screen. */
Point migration_sender_center(const MigrationLayout *layout, float width);
/* These two lay out an exchange with the source or the target, and with a third node. Both shorten its texts to fit. */
ExchangePlace migration_place_portrait(const MigrationScene *scene, Exchange *exchange, Rect screen,
                                       uint32_t number);
ExchangePlace migration_place_third_portrait(const MigrationScene *scene, Exchange *exchange,
                                             Rect screen, Rect node, uint32_t number);

#endif
