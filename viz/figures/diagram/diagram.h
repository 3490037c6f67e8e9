/* diagram.h -- a still picture of a figure: a draw list whose items are grouped into objects.
 *
 * A figure only draws stills. transition.h animates between two of them by matching their objects,
 * and tests and the mouse read the objects too. Lengths are px of the 1280 x 720 grid
 * (docs/internals/figures.md). */
#ifndef DIAGRAM_DIAGRAM_H
#define DIAGRAM_DIAGRAM_H

#include "sim/base/text/count.h"
#include "viz/scene/shard.h"

typedef enum ObjectKind {
    OBJECT_SHAPE, /* anything else */
    OBJECT_LABEL,
    OBJECT_NODE,
    OBJECT_CLIENT, /* or the operator, whose host is HOST_NONE */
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

/* How an object appears when the previous still does not have it. */
typedef enum Entrance {
    ENTRANCE_FADE,   /* after the messages of the transition have arrived */
    ENTRANCE_TRAVEL, /* fades in while they travel */
    ENTRANCE_GROW,   /* an arrow, along its path */
    ENTRANCE_FLY,    /* from `origin`; also when only its `value` is new */
    ENTRANCE_RISE    /* from its base */
} Entrance;

typedef struct ArrowStyle {
    Color color;      /* COLOR_NONE: the text colour */
    Color background; /* of its halo; COLOR_NONE: no halo */
    float width;      /* 0: 3 px */
    bool is_dashed, has_no_head;
} ArrowStyle;

#define OBJECT_TEXT_SIZE 72

typedef struct DiagramObject {
    ObjectKind kind;
    uint64_t id;                    /* objects of two stills with equal ids are the same thing */
    HostId host;                    /* the host that it is, or belongs to; else HOST_NONE */
    char name[OBJECT_TEXT_SIZE];    /* of a node or key; the text of a label, pill or flag */
    char value[OBJECT_TEXT_SIZE];   /* of a key */
    uint32_t state;                 /* the NodeRole, KeyStyle, RangeState, ... of its kind */
    uint16_t first_slot, last_slot; /* of a range */
    uint16_t zoom;                  /* 1 + the option `zoom` that enlarges it; 0: there is none */
    bool in_focus;
    Entrance entrance;
    bool follows;          /* a new message that starts when the other new ones have arrived */
    Point origin;          /* ENTRANCE_FLY: where its centre starts */
    Rect bounds;           /* unless the figure sets it, diagram_finish does */
    uint32_t first, count; /* items of the draw list */
    ArrowStyle arrow;      /* ENTRANCE_GROW */
    uint32_t path_first, path_count;
} DiagramObject;

typedef struct Diagram {
    DrawList list;
    ARRAY_OF(DiagramObject) objects; /* in painting order */
    ARRAY_OF(Point) paths;           /* of arrows */
    const TextMetrics *metrics;
    ShardPalette palette;
    Theme colors;     /* the theme, with weaker text colours while out of focus */
    Color background; /* what the next objects stand on; the stage unless the figure changes it */
    bool in_focus;
    bool is_dense; /* nodes and clients are tighter, and text goes down to TEXT_SIZE_DENSE */
} Diagram;

/* Empties the diagram and keeps its memory. An all-zero diagram is valid here. */
void diagram_begin(Diagram *diagram, const TextMetrics *metrics, const ShardPalette *palette);
void diagram_finish(Diagram *diagram); /* completes the objects */
void diagram_deinit(Diagram *diagram);

/* Starts an object: all that is drawn into diagram->list until the next one belongs to it. Its id
 * comes from the three arguments; objects that share them are matched in their order. The result
 * is valid until the next object starts. */
DiagramObject *diagram_object(Diagram *diagram, ObjectKind kind, HostId host, const char *name);
/* The first object of a kind with this host (HOST_NONE: any) and name (NULL: any), or NULL. */
const DiagramObject *diagram_find(const Diagram *diagram, ObjectKind kind, HostId host,
                                  const char *name);
bool diagram_is_host(
    const DiagramObject *object); /* a node or a client, but not the operator or a real client */
/* What an item covers. Of a text, the height of its capitals. */
Rect diagram_item_bounds(const DrawList *list, const DrawItem *item, const TextMetrics *metrics);

/* The following objects are in focus or out of it. Returns the previous setting. */
bool diagram_focus(Diagram *diagram, bool in_focus);
/* The colours of a shard with the present focus: as a fill, as text on that fill, and as a line. */
Color diagram_fill(const Diagram *diagram, uint16_t shard);
Color diagram_ink(const Diagram *diagram, uint16_t shard);
Color diagram_stroke(const Diagram *diagram, uint16_t shard);

/* What stands out against this colour does so on every zone and funnel of a dense figure. */
Color diagram_tinted(const Diagram *diagram);

#define TEXT_SIZE_LABEL 22.0f
#define TEXT_SIZE_SMALL 20.0f /* nothing is smaller, except in a dense figure */
#define TEXT_SIZE_DENSE 16.0F

typedef enum TextWeight { WEIGHT_MEDIUM, WEIGHT_SEMIBOLD, WEIGHT_BOLD } TextWeight;

typedef struct TextStyle { /* all zero: a left-aligned label */
    float size;
    TextWeight weight;
    bool is_mono;
    TextAlign align;
    Color color; /* COLOR_NONE: the text colour. It is adjusted until it is readable. */
    Color on;    /* what is behind the text; COLOR_NONE: diagram->background */
    float width; /* a longer text ends in an ellipsis; 0: no limit */
} TextStyle;

float diagram_text_width(const Diagram *diagram, TextStyle style, const char *text);
/* Adds text to the present object. `at.y` is the middle of its capitals. */
void diagram_text(Diagram *diagram, Point at, TextStyle style, const char *text);
/* The same as an object of its own. */
DiagramObject *diagram_label(Diagram *diagram, Point at, TextStyle style, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

#endif
