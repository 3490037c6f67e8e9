/* vocabulary.h -- the things that all figures draw in the same way (docs/internals/figures.md).
 *
 * A function that returns an object starts one, which the caller may adjust or add to. The symbols
 * at the end are added to the present object. */
#ifndef DIAGRAM_VOCABULARY_H
#define DIAGRAM_VOCABULARY_H

#include "sim/analysis/facts/availability.h"
#include "viz/figures/diagram/diagram.h"

/* --- actors.c --- */

#define NODE_SIZE   76.0f
#define NARROW_CARD 169.0f /* up to this width, a card has smaller corners and a smaller header */
#define CARD_HEADER 56.0f  /* the contents of a card begin so far below its top */

typedef enum NodeRole { NODE_OWNS_SLOTS, NODE_WITHOUT_SLOTS, NODE_REPLICATES } NodeRole;
#define NODE_STATE_DOWN    0x100u /* added to the role in DiagramObject.state */
#define NODE_STATE_UNKNOWN 0x200U /* the same, while no command has revealed it */

typedef enum Badge {
    BADGE_NONE,
    BADGE_DOWN,
    BADGE_REFUSING,
    BADGE_FROZEN,
    BADGE_IMPAIRED, /* any other fault of the node */
    BADGE_LINK,     /* a fault of some of its links */
    BADGE_LOSS,     /* of acknowledged writes */
    BADGE_SUSPECTED,
    BADGE_PAUSED,
    BADGE_STOPPED, /* by plan */
    BADGE_PROMOTED
} Badge;

typedef struct NodeLook {
    HostId host;
    const char *name;
    uint16_t shard;
    NodeRole role;
    bool is_down, is_frozen;
    float name_size;  /* 0: it suits the size of the node */
    Badge badge;      /* BADGE_NONE: that of a node that is down or frozen */
    bool hides_badge; /* a heading says it for many nodes */
} NodeLook;

/* A closed node. A long name makes it wider, up to twice its size; node_width is the result. */
DiagramObject *diagram_node(Diagram *diagram, NodeLook look, Point center, float size);
float diagram_node_width(const Diagram *diagram, NodeLook look, float size);
void symbol_badge(Diagram *diagram, Badge badge, Point center, float radius);
/* An open node, with its name, a role and a note in the header. Both texts may be "". */
DiagramObject *diagram_card(Diagram *diagram, NodeLook look, Rect rect, const char *role,
                            const char *note);
/* A style for text on the card of this node. */
TextStyle diagram_card_text(const Diagram *diagram, NodeLook look);

#define CLIENT_HEIGHT 58.0f /* of the screen; the base adds 12 px below it and at each side */
#define OPERATOR_NAME ">_ redis-cli"

typedef struct ClientLook {
    HostId host; /* HOST_NONE: the operator */
    const char *name;
    bool is_down;
} ClientLook;

float diagram_client_width(const Diagram *diagram, ClientLook look);
/* A laptop. A screen higher than 70 px has the name at the top, and room below it. */
DiagramObject *diagram_client(Diagram *diagram, ClientLook look, Rect screen);
/* Replication, from a primary to its replica. */
DiagramObject *diagram_link(Diagram *diagram, HostId replica, uint16_t shard, Point from, Point to,
                            bool is_broken);

/* --- keys.c --- */

#define KEY_HEIGHT           40.0f
#define KEY_HEIGHT_TWO_LINES 58.0f /* a key of this height has its value below its name */

typedef enum KeyStyle {
    KEY_SHOWN,
    KEY_HIGHLIGHTED, /* just changed or requested */
    KEY_ABSENT,      /* an empty place */
    KEY_MISSED,      /* an empty place that a request has looked at */
    KEY_STALE,
    KEY_AT_RISK,
    KEY_LOST
} KeyStyle;

typedef struct KeyLook {
    HostId host;       /* where it is; HOST_NONE: on no node */
    const char *name;  /* the key */
    const char *label; /* what is written; NULL: the name, or nothing if it is absent */
    const char *value; /* NULL: not shown */
    KeyStyle state;
    bool is_stack; /* stands for several keys */
    Color on;      /* what is behind it; COLOR_NONE: diagram->background */
    float size;    /* of the text; 0: 22 px */
} KeyLook;

float diagram_key_width(const Diagram *diagram, KeyLook look); /* the least that shows it whole */
DiagramObject *diagram_key(Diagram *diagram, KeyLook look, Rect rect);
/* A card with a cut corner, for keys of other sizes and for fields of marks. */
void symbol_key(Diagram *diagram, Rect rect, float corner, Color fill, Stroke stroke);

/* --- ranges.c --- */

#define RANGE_HEIGHT    34.0f
#define RANGE_WIDTH_MIN 6.0f

typedef enum RangeState {
    RANGE_OWNED,
    RANGE_COPY,        /* in a client's slot map: no comb */
    RANGE_PLANNED,     /* a dashed outline */
    RANGE_UNREACHABLE, /* its owner is on another side of a partition */
    RANGE_NOT_SERVED,  /* its owner is down, or there is none */
    RANGE_SERVED, /* this and the following ones say what a request gets, in the order of ServiceState */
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

/* These three are for the states from RANGE_SERVED on. The symbol returns the style of a label on it. */
const char *range_word(RangeState state); /* "at risk" */
bool range_is_harm(RangeState state);
TextStyle symbol_service(Diagram *diagram, Rect rect, RangeState state, Color hue);

typedef struct RangeLook {
    HostId host; /* the owner */
    uint16_t first, last, shard;
    RangeState state;
    const char *label; /* NULL: "0-5460". Left out if it does not fit. */
    bool is_prose;     /* the label is words, not numbers */
    TextAlign align;
} RangeLook;

DiagramObject *diagram_range(Diagram *diagram, RangeLook look, Rect rect);
/* The part of a bar of all slots that shows a range, with a gap to its neighbour. */
Rect range_rect(Rect bar, uint16_t first, uint16_t last);
float range_slot_x(Rect bar, uint16_t slot);
/* Joins the bottom edge of a range to a part of the top edge of its owner. */
DiagramObject *diagram_funnel(Diagram *diagram, HostId owner, uint16_t shard, Rect range,
                              Rect mouth);
/* Its shape, which continues down to the bottom of `mouth`. */
void symbol_funnel(Diagram *diagram, Rect range, Rect mouth, Color fill);
/* Stripes in the target's hue: slots that are leaving. */
void symbol_stripes(Diagram *diagram, Rect rect, uint16_t target_shard);
/* A frame around slots that have two owners. */
void symbol_contested(Diagram *diagram, Rect rect);

/* --- messages.c --- */

#define PILL_HEIGHT      38.0f
#define FLAG_HEIGHT      34.0f
#define ARROW_POINTS_MAX 32u

/* An arrow with rounded corners. `message` identifies it, usually by the number of its record:
 * a new one grows along its path. With 0 it is a part of the figure, and fades in. */
DiagramObject *diagram_arrow(Diagram *diagram, uint64_t message, const Point *points,
                             uint32_t count, ArrowStyle style);
/* Draws the first part of an arrow, from 0 to 1. The style's colour and width must be set. */
void arrow_draw(DrawList *list, const Point *points, uint32_t count, ArrowStyle style, float part);

typedef enum PillKind { PILL_REQUEST, PILL_REPLY, PILL_ASK, PILL_ERROR } PillKind;

typedef struct PillLook {
    uint64_t message; /* as for its arrow */
    PillKind kind;
    const char *text;
    uint32_t number; /* 1 to 9; 0: none */
    TextAlign align;
    Color color;  /* COLOR_NONE: the text colour */
    float size;   /* of the text; 0: 22 px */
    float width;  /* at most; 0: no limit */
    float height; /* 0: PILL_HEIGHT */
} PillLook;

float diagram_pill_width(const Diagram *diagram, PillLook look);
DiagramObject *diagram_pill(Diagram *diagram, PillLook look, Point at);

typedef enum FlagKind { FLAG_NOTICE, FLAG_HARM, FLAG_WARNING /* with a triangle */ } FlagKind;

float diagram_flag_width(const Diagram *diagram, FlagKind kind, const char *text);
DiagramObject *diagram_flag(Diagram *diagram, HostId host, FlagKind kind, const char *text,
                            Point at, TextAlign align);

/* --- symbols.c --- */

#define PARTITION_WIDTH 40.0f

DiagramObject *diagram_partition(Diagram *diagram, Rect rect); /* bricks */

void symbol_tick(Diagram *diagram, Point center, float radius, Color color, float width);
void symbol_cross(Diagram *diagram, Point center, float radius, Color color, float width);
void symbol_diamond(Diagram *diagram, Point center, float radius, Color fill, Stroke stroke);
/* One of many requests: answered, or failed. */
void symbol_success(Diagram *diagram, Point center, float radius);
void symbol_error(Diagram *diagram, Point center, float radius);
void symbol_waiting(Diagram *diagram, Point center, float radius); /* a clock */
Stroke stroke_round(Color color, float width);

#endif
