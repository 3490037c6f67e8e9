/* parts.h -- This internal header defines the MigrationScene from which all parts of the migration figure draw: the
 * state of the migration at one moment, and the layout. */
#ifndef MIGRATION_PARTS_H
#define MIGRATION_PARTS_H

#include "viz/figures/migration/keys.h"
#include "viz/figures/migration/traffic.h"

#define CARD_INSET        18.0f
#define MAP_SCREEN_HEIGHT 84.0f /* screen height of a client that shows its slot map */
#define LANE_GAP          48.0f /* distance between the arrows of a request and its reply */
#define OPERATOR_LANE     28.0f /* in portrait, room for the arrow of an operator beside a client */

typedef struct MigrationLayout {
    Rect frame;
    Rect cards[SIDE_COUNT], strips[SIDE_COUNT];
    Rect middle;   /* the area between the boxes of the source and the target */
    float lane_y;  /* y of the topmost request arrow; the reply's arrow is LANE_GAP lower */
    float guest_y; /* y of the centre of a third node, or of the operator below a client */
    float path_y;  /* y of the arrow from the source to the target */
    Rect steps;
    bool has_rules, has_guest; /* room for: how each node redirects; a third node or the operator */

    bool is_portrait; /* the following fields are set only in portrait */
    bool is_shared;   /* the requester shares the middle with a third node or the operator */
    bool has_way;     /* the arrow from the source to the target is drawn, at x = way_x */
    float way_x, pills_end;
    Rect counts;
} MigrationLayout;

typedef struct Grid {
    Rect room; /* the area for the keys within the source's box */
    uint32_t rows, columns;
    uint32_t shown; /* keys with their own cell; one further cell represents all others */
    float text_size;
    float gap;
    uint32_t columns_max;
    bool fits; /* no key's name is truncated */
} Grid;

typedef struct MigrationStream {
    const MigrationKey *key;  /* the key whose values are shown; NULL without show = "stream" */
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
    Grid grid;       /* the layout of the keys' cells, set by migration_plan_grids */
    uint32_t prefix; /* length of the common prefix that is omitted from the keys' names */
} MigrationScene;

/* --- describe.c: the sentences of the figure's description that several parts share --- */

const char *migration_name(const MigrationScene *scene, Side side);
/* States the source, the target and the owner of the slot. */
void migration_describe_roles(const MigrationScene *scene);
/* States that a node stores, lacks or has lost the key in `look`. `keys` is that key's name, or a number of keys. */
void migration_describe_key(const MigrationScene *scene, KeyLook look, const char *keys);
/* States a request and its reply, if it has one. Call it before their texts are shortened to fit. */
void migration_describe_exchange(const MigrationScene *scene, const Exchange *exchange);
/* States a message between source and target. It follows the commands, so `tail` says when it is sent. */
void migration_describe_across(const MigrationScene *scene, Side from, PillLook look,
                               const char *tail);

/* Draws the source and the target as boxes, and the migrating slot above its owner. */
void migration_draw_cards(const MigrationScene *scene);
/* Lays out the cells of the keys. To make room, it may hide the nodes' redirect rules (layout.has_rules). */
void migration_plan_grids(MigrationScene *scene);
void migration_draw_grids(const MigrationScene *scene);
void migration_draw_path(const MigrationScene *scene);  /* what is between source and target */
void migration_draw_steps(const MigrationScene *scene); /* the row of the migration's steps */
/* Draws the last ASK and the last MOVED redirect for comparison. It uses neither scene->layout nor scene->keys. */
void migration_draw_detours(const MigrationScene *scene);

/* --- stream.c --- */

void migration_find_stream(MigrationScene *scene); /* needs scene->keys and scene->traffic */
/* Overwrites `note`, the status of a node in an atomic migration, with "paused" etc. if that applies. */
void migration_stream_note(const MigrationScene *scene, Side side, char *note, size_t size);
void migration_draw_values(const MigrationScene *scene); /* the keys' values, for show = "stream" */
void migration_draw_stream(const MigrationScene *scene);
/* Draws the place where paused writes wait, and returns the y of its top. */
float migration_draw_gate(const MigrationScene *scene);

/* --- senders.c --- */

void migration_draw_senders(const MigrationScene *scene);
float migration_client_width(const Diagram *diagram, const Model *model, HostId client,
                             uint16_t slot, HostId owner);
/* Draws a laptop whose screen shows the owner of a slot according to its slot map. Returns the screen. */
Rect migration_draw_client(Diagram *diagram, const Model *model, HostId client, uint16_t slot,
                           HostId owner, Point top);

/* --- pills.c --- */

/* Where a request and its reply are drawn: an arrow of three points and a label (*pill*) for each. */
typedef struct ExchangePlace {
    Point request[3], reply[3];
    Point request_pill, reply_pill;
    float pill_width;
    float reply_width; /* largest width of the reply's label; 0: the same as for the request */
    /* Labels stand beside the arrows: request_pill is then a label's right end, and reply_pill a label's left end. */
    bool is_beside;
} ExchangePlace;

/* Draws a request and its reply. `number` is the step number of the request, or 0 for none; the reply gets the next. */
void migration_draw_exchange(Diagram *diagram, const Exchange *exchange, const ExchangePlace *place,
                             uint32_t number);
/* Shortens the request's text until its label fits into `width`, and returns the label's width. */
float migration_fit_request(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                            float width);
/* Shortens the reply's text until its label fits into `width`, and returns the label's width. */
float migration_fit_reply(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                          float width);

/* --- portrait.c --- */

MigrationLayout migration_lay_out_portrait(const MigrationScene *scene, Rect area);
/* Returns the centre of the screen of the laptop that represents the sending client or operator. */
Point migration_sender_center(const MigrationLayout *layout, float width);
/* In portrait, places a request to the source or target and its reply, and shortens their texts to fit. */
ExchangePlace migration_place_portrait(const MigrationScene *scene, Exchange *exchange, Rect screen,
                                       uint32_t number);
/* In portrait, places a request to a node other than source and target, and its reply; shortens their texts to fit. */
ExchangePlace migration_place_third_portrait(const MigrationScene *scene, Exchange *exchange,
                                             Rect screen, Rect node, uint32_t number);

#endif
