/* diagram.h -- A Diagram is one still picture of a figure (a *still*): a draw list whose items are grouped into
 * objects, such as nodes, keys and arrows.
 *
 * A figure only draws stills. transition.h animates between two of them by matching their objects, and tests and the
 * mouse read the objects too. Lengths are px of the 1280 x 720 grid. */
#ifndef DIAGRAM_DIAGRAM_H
#define DIAGRAM_DIAGRAM_H

#include "sim/base/text/count.h"
#include "viz/figures/diagram/description.h"
#include "viz/scene/shard.h"

typedef enum ObjectKind {
    OBJECT_SHAPE, /* anything that has no kind of its own */
    OBJECT_LABEL,
    OBJECT_NODE,
    OBJECT_CLIENT, /* a client, or the operator, whose host is HOST_NONE */
    OBJECT_KEY,
    OBJECT_RANGE,
    OBJECT_FUNNEL,
    OBJECT_LINK,
    OBJECT_ARROW,
    OBJECT_PILL,
    OBJECT_FLAG,
    OBJECT_VOTER,
    OBJECT_PARTITION
} ObjectKind;

/* How an object enters the animation from one still picture to the next, if the earlier one does not have it. */
typedef enum Entrance {
    ENTRANCE_FADE,   /* fades in after the new messages have arrived */
    ENTRANCE_TRAVEL, /* fades in while the new messages' arrows grow */
    ENTRANCE_GROW,   /* an arrow that grows along its path */
    ENTRANCE_FLY,    /* flies in from `origin`, even if only its `value` has changed */
    ENTRANCE_RISE    /* grows upwards from its base */
} Entrance;

typedef struct ArrowStyle {
    Color color;      /* COLOR_NONE: the text colour */
    Color background; /* colour of the halo around the line; COLOR_NONE: no halo */
    float width;      /* line width; 0 means 3 px */
    bool is_dashed, has_no_head;
} ArrowStyle;

#define OBJECT_TEXT_SIZE 72

typedef struct DiagramObject {
    ObjectKind kind;
    uint64_t id; /* objects of two pictures with equal ids are animated as one thing */
    HostId host; /* the host that the object depicts or belongs to; else HOST_NONE */
    char name[OBJECT_TEXT_SIZE];    /* a node's or key's name, or a label's text */
    char value[OBJECT_TEXT_SIZE];   /* a key's value; other kinds keep a text here */
    uint32_t state;                 /* a NodeRole, KeyStyle, RangeState, ..., depending on `kind` */
    uint16_t first_slot, last_slot; /* the slots that a slot range covers */
    uint16_t zoom; /* 1 + the figure's `zoom` option that enlarges this object; 0 if none */
    bool in_focus;
    Entrance entrance;
    bool follows;          /* this message is animated after the other new messages have arrived */
    Point origin;          /* for ENTRANCE_FLY: where the object's centre starts */
    Rect bounds;           /* computed by diagram_finish unless the figure sets it */
    uint32_t first, count; /* the object's items in Diagram.list */
    uint64_t message;      /* the id of the message that an arrow or its label shows; else 0 */
    ArrowStyle arrow;      /* the arrow's style, for ENTRANCE_GROW */
    uint32_t path_first, path_count;
} DiagramObject;

typedef struct Diagram {
    DrawList list;
    ARRAY_OF(DiagramObject) objects; /* in painting order */
    ARRAY_OF(Point) paths;           /* the points of all arrows */
    Description description;         /* the text alternative */
    const TextMetrics *metrics;
    ShardPalette palette;
    Theme colors;     /* the theme, with weaker text colours while in_focus is false */
    Color background; /* the colour behind the next objects drawn; initially colors.stage */
    bool in_focus;
    bool is_dense; /* nodes and clients are tighter, and text goes down to TEXT_SIZE_DENSE */
    uint16_t default_zoom; /* the DiagramObject.zoom of the part that deserves it most; 0 if none */
    char zoom_title[OBJECT_TEXT_SIZE]; /* what a zoomed figure shows; else "" */
} Diagram;

/* Empties the diagram but keeps its memory. An all-zero diagram may be passed. */
void diagram_begin(Diagram *diagram, const TextMetrics *metrics, const ShardPalette *palette);
/* Sets the item count and the bounds of each object, and removes empty objects. */
void diagram_finish(Diagram *diagram);
void diagram_deinit(Diagram *diagram);

/* Starts an object, which gets all that is drawn into diagram->list until the next call. Animations match objects by
 * id, a hash of `kind`, `host` and `name`, and equal ids in their order. The result is valid until the next call. */
DiagramObject *diagram_object(Diagram *diagram, ObjectKind kind, HostId host, const char *name);
/* The first object of a kind with this host (HOST_NONE: any) and name (NULL: any), or NULL. */
const DiagramObject *diagram_find(const Diagram *diagram, ObjectKind kind, HostId host,
                                  const char *name);
/* Whether the object is a node or a simulated client, and not the operator or a real client. */
bool diagram_is_host(const DiagramObject *object);
/* Returns the rectangle that an item covers. A text counts only with the height of its capitals. */
Rect diagram_item_bounds(const DrawList *list, const DrawItem *item, const TextMetrics *metrics);
/* Returns the rectangle with two opposite corners at these points, enlarged by `margin` on each side. */
Rect diagram_box(Point a, Point b, float margin);
/* Whether `rect` meets something drawn by an object whose kind is in `kinds`, a set of bits. A shape that surrounds
 * `rect`, such as a panel, does not count. */
bool diagram_covers(const Diagram *diagram, unsigned kinds, Rect rect);

/* Sets whether the following objects are in focus or dimmed. Returns the previous setting. */
bool diagram_focus(Diagram *diagram, bool in_focus);
/* These three return a shard's colour for a fill, for text on that fill, and for a line; dimmed if out of focus. */
Color diagram_fill(const Diagram *diagram, uint16_t shard);
Color diagram_ink(const Diagram *diagram, uint16_t shard);
Color diagram_stroke(const Diagram *diagram, uint16_t shard);

/* Returns a worst-case background: what is readable on it is readable on all tinted areas of a figure. */
Color diagram_tinted(const Diagram *diagram);

#define TEXT_SIZE_LABEL 22.0f
#define TEXT_SIZE_SMALL 20.0f /* the smallest text size, unless Diagram.is_dense is set */
#define TEXT_SIZE_DENSE 16.0F

typedef enum TextWeight { WEIGHT_MEDIUM, WEIGHT_SEMIBOLD, WEIGHT_BOLD } TextWeight;

typedef struct TextStyle { /* all zero gives left-aligned text in the default size */
    float size;
    TextWeight weight;
    bool is_mono;
    TextAlign align;
    Color color; /* COLOR_NONE: the text colour. Any colour is adjusted for contrast. */
    Color on;    /* what is behind the text; COLOR_NONE: diagram->background */
    float width; /* a longer text ends in an ellipsis; 0: no limit */
} TextStyle;

float diagram_text_width(const Diagram *diagram, TextStyle style, const char *text);
/* Adds text to the current object. `at.y` is the middle of the capital letters. */
void diagram_text(Diagram *diagram, Point at, TextStyle style, const char *text);
/* Draws formatted text like diagram_text, but as a new OBJECT_LABEL. */
DiagramObject *diagram_label(Diagram *diagram, Point at, TextStyle style, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

#endif
