/* vocabulary.h -- These functions draw nodes, clients, keys, slot ranges and messages, so that they look the same in
 * all figures.
 *
 * A function that returns an object starts a new one, which the caller may adjust or add to. The symbol_* functions add
 * to the current object. */
#ifndef DIAGRAM_VOCABULARY_H
#define DIAGRAM_VOCABULARY_H

#include "sim/analysis/facts/availability.h"
#include "viz/figures/diagram/diagram.h"

/* --- actors.c --- */

#define NODE_SIZE   76.0f
#define NARROW_CARD 169.0f /* up to this width, an enlarged node has a smaller header */
#define CARD_HEADER 56.0f  /* from the top of an enlarged node to its keys */

typedef enum NodeRole { NODE_OWNS_SLOTS, NODE_WITHOUT_SLOTS, NODE_REPLICATES } NodeRole;
#define NODE_STATE_DOWN 0x100u /* added to the role in DiagramObject.state */
/* Added to the role in DiagramObject.state while the learner's commands have not revealed the node's role. */
#define NODE_STATE_UNKNOWN 0x200U

typedef enum Badge {
    BADGE_NONE,
    BADGE_DOWN,
    BADGE_FROZEN,
    BADGE_IMPAIRED, /* a fault of the node that has no badge of its own */
    BADGE_LINK,     /* a fault of some of the node's network links */
    BADGE_SUSPECTED,
    BADGE_PAUSED,
    BADGE_STOPPED /* a planned shutdown */
} Badge;

typedef struct NodeLook {
    HostId host;
    const char *name;
    uint16_t shard;
    NodeRole role;
    bool is_down, is_frozen;
    float name_size;  /* text size of the name; 0: chosen from the size of the node */
    Badge badge;      /* the status symbol; BADGE_NONE: derived from is_down and is_frozen */
    bool hides_badge; /* omit the status symbol, as when a heading states it for many nodes */
} NodeLook;

/* Draws a *closed* node: a square or disc with only its name. A long name widens it, up to twice `size`;
 * diagram_node_width returns the width. */
DiagramObject *diagram_node(Diagram *diagram, NodeLook look, Point center, float size);
float diagram_node_width(const Diagram *diagram, NodeLook look, float size);
void symbol_badge(Diagram *diagram, Badge badge, Point center, float radius);
/* Draws a node enlarged to a card, with room for keys. Its header has the name, `role` and `note`, which may be "". */
DiagramObject *diagram_card(Diagram *diagram, NodeLook look, Rect rect, const char *role,
                            const char *note);
/* Returns the style for text inside this node when it is enlarged to a card. */
TextStyle diagram_card_text(const Diagram *diagram, NodeLook look);

/* Height of the screen of the laptop that depicts a client; its base adds 12 px below and at each side. */
#define CLIENT_HEIGHT 58.0f
#define OPERATOR_NAME ">_ redis-cli"

typedef struct ClientLook {
    HostId host; /* HOST_NONE: the operator */
    const char *name;
    bool is_down;
} ClientLook;

float diagram_client_width(const Diagram *diagram, ClientLook look);
/* Draws a client as a laptop. On a screen higher than 70 px, the name is at the top and leaves room below it. */
DiagramObject *diagram_client(Diagram *diagram, ClientLook look, Rect screen);
/* Draws the replication link from a primary to its replica. */
DiagramObject *diagram_link(Diagram *diagram, HostId replica, uint16_t shard, Point from, Point to,
                            bool is_broken);

/* --- keys.c --- */

#define KEY_HEIGHT           40.0f
#define KEY_HEIGHT_TWO_LINES 58.0f /* a key of this height has its value below its name */

typedef enum KeyStyle {
    KEY_SHOWN,
    KEY_HIGHLIGHTED, /* just changed or requested */
    KEY_ABSENT,      /* an empty outline: the node does not have the key */
    KEY_MISSED,      /* an empty outline: a request looked for the key here in vain */
    KEY_STALE,
    KEY_AT_RISK,
    KEY_LOST
} KeyStyle;

typedef struct KeyLook {
    HostId host; /* the node that stores the key; HOST_NONE if none does */
    const char *name;
    const char *label; /* the text shown; NULL: the name, or nothing for an absent key */
    const char *value; /* the key's value; NULL: not shown */
    KeyStyle state;
    bool is_stack; /* drawn as a stack that stands for several keys */
    Color on;      /* the colour behind the key; COLOR_NONE: diagram->background */
    float size;    /* text size; 0 means 22 px */
} KeyLook;

/* Returns the least width at which the key's text is not truncated. */
float diagram_key_width(const Diagram *diagram, KeyLook look);
DiagramObject *diagram_key(Diagram *diagram, KeyLook look, Rect rect);
/* Draws only the shape of a key, a card with a cut corner, in any size. */
void symbol_key(Diagram *diagram, Rect rect, float corner, Color fill, Stroke stroke);

/* --- ranges.c --- */

#define RANGE_HEIGHT    34.0f
#define RANGE_WIDTH_MIN 6.0f

typedef enum RangeState {
    RANGE_OWNED,
    RANGE_COPY,        /* a range as a client's slot map has it, drawn without tick marks */
    RANGE_PLANNED,     /* slots that are only planned or claimed: a dashed outline */
    RANGE_UNREACHABLE, /* its owner is on another side of a partition */
    RANGE_NOT_SERVED,  /* its owner is down, or there is none */
    RANGE_SERVED,      /* from here on: what a request gets, in the order of ServiceState */
    RANGE_AT_RISK,
    RANGE_DEGRADED,
    RANGE_PAUSED,
    RANGE_WAITING,
    RANGE_REFUSED
} RangeState;

static inline RangeState range_state_of(ServiceState state)
{
    return (RangeState)(RANGE_SERVED + (int)state);
}

/* These three accept only the states that say what a request gets (RANGE_SERVED and later). They return its name,
 * return whether it is a failure, and fill `rect` with its pattern and return the style for a label on it. */
const char *range_word(RangeState state);
bool range_is_harm(RangeState state);
TextStyle symbol_availability(Diagram *diagram, Rect rect, RangeState state, Color hue);

typedef struct RangeLook {
    HostId host; /* the owner of the slots */
    uint16_t first, last, shard;
    RangeState state;
    const char *label; /* NULL: the slot numbers, as "0-5460". Left out if it does not fit. */
    bool is_prose;     /* the label has words, not slot numbers */
    TextAlign align;
} RangeLook;

DiagramObject *diagram_range(Diagram *diagram, RangeLook look, Rect rect);
/* Returns the rectangle of slots first..last on a bar of all slots, less a gap to the next range. */
Rect range_rect(Rect bar, uint16_t first, uint16_t last);
float range_slot_x(Rect bar, uint16_t slot);
/* Draws a funnel: the tapering link from the bottom of a slot range to `mouth`, on the top edge of its owner. */
DiagramObject *diagram_funnel(Diagram *diagram, HostId owner, uint16_t shard, Rect range,
                              Rect mouth);
/* Draws only the shape of the tapering link from a slot range to its owner, down to the bottom of `mouth`. */
void symbol_funnel(Diagram *diagram, Rect range, Rect mouth, Color fill);
/* Marks slots that are leaving their owner, with stripes in the hue of the target shard. */
void symbol_stripes(Diagram *diagram, Rect rect, uint16_t target_shard);
/* Draws a frame around slots that two nodes claim. */
void symbol_contested(Diagram *diagram, Rect rect);

/* --- messages.c --- */

#define PILL_HEIGHT      38.0f
#define FLAG_HEIGHT      34.0f
#define ARROW_POINTS_MAX 32u

/* Draws an arrow with rounded corners. `message` identifies it, usually by its record number; a new message grows along
 * its path in the animation. If `message` is 0, the arrow is a fixed part of the figure and fades in. */
DiagramObject *diagram_arrow(Diagram *diagram, uint64_t message, const Point *points,
                             uint32_t count, ArrowStyle style);
float path_length(const Point *points, uint32_t count);
Point path_point(const Point *points, uint32_t count, float length); /* at most the last point */
/* Draws the first `part` of an arrow's length, from 0 to 1. The style's colour and width must be set. */
void arrow_draw(DrawList *list, const Point *points, uint32_t count, ArrowStyle style, float part);

typedef enum PillKind { PILL_REQUEST, PILL_REPLY, PILL_ASK, PILL_ERROR } PillKind;

typedef struct PillLook {
    uint64_t message; /* the same id as for the arrow of the message */
    PillKind kind;
    const char *text;
    uint32_t number; /* step number shown in the message's label, 1 to 9; 0: none */
    TextAlign align;
    Color color;  /* COLOR_NONE: the text colour */
    float size;   /* text size; 0 means 22 px */
    float width;  /* greatest width of the label; 0: no limit */
    float height; /* height of the label; 0 means PILL_HEIGHT */
} PillLook;

float diagram_pill_width(const Diagram *diagram, PillLook look);
DiagramObject *diagram_pill(Diagram *diagram, PillLook look, Point at);

typedef enum FlagKind { FLAG_NOTICE, FLAG_HARM, FLAG_WARNING /* with a triangle */ } FlagKind;

float diagram_flag_width(const Diagram *diagram, FlagKind kind, const char *text);
DiagramObject *diagram_flag(Diagram *diagram, HostId host, FlagKind kind, const char *text,
                            Point at, TextAlign align);

/* --- symbols.c --- */

#define PARTITION_WIDTH 40.0f

/* Draws a network partition as a wall of bricks. */
DiagramObject *diagram_partition(Diagram *diagram, Rect rect);

void symbol_tick(Diagram *diagram, Point center, float radius, Color color, float width);
void symbol_cross(Diagram *diagram, Point center, float radius, Color color, float width);
/* Draws an arrowhead that points left (`direction` -1), right (1) or down (0). */
void symbol_chevron(Diagram *diagram, Point center, float direction, Color color);
void symbol_diamond(Diagram *diagram, Point center, float radius, Color fill, Stroke stroke);
/* These two draw the small dot for one request among many: a tick if it succeeded, a cross if it failed. */
void symbol_success(Diagram *diagram, Point center, float radius);
void symbol_error(Diagram *diagram, Point center, float radius);
void symbol_waiting(Diagram *diagram, Point center, float radius); /* draws a clock */
Stroke stroke_round(Color color, float width);

#endif
