/* draw.h -- A DrawList describes a frame as shapes and texts, independently of how it is painted. Panels, figures and
 * widgets append to it; viz/sdl or the browser paints it, and tests read its text form.
 *
 * Coordinates are logical px, with the origin at the top left and y downwards. They are floats, which the view may use
 * but the simulation may not. The painter multiplies them by the UI scale and snaps hairlines to pixels. Items are
 * painted in list order. There are only flat fills and alpha: no blur, shadow or gradient. */
#ifndef DRAW_DRAW_H
#define DRAW_DRAW_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#include <stdint.h>

typedef uint32_t Color; /* 0xRRGGBBAA; alpha 0 draws nothing */

#define COLOR_NONE ((Color)0)
Color color_mix(Color a, Color b, float k);  /* a*(1-k) + b*k per sRGB channel; a's alpha */
Color color_alpha(Color color, float alpha); /* the same colour with alpha 0..1 */

typedef struct Point {
    float x, y;
} Point;

typedef struct Rect {
    float x, y, w, h;
} Rect;

typedef enum FontFace {
    FONT_SANS,          /* the font Inter, weight 400 */
    FONT_SANS_MEDIUM,   /* Inter, weight 500 */
    FONT_SANS_SEMIBOLD, /* Inter, weight 600 */
    FONT_SANS_BOLD,     /* Inter, weight 700 */
    FONT_MONO,          /* the font JetBrains Mono, weight 400 */
    FONT_MONO_MEDIUM,   /* JetBrains Mono, weight 500 */
    FONT_MONO_SEMIBOLD, /* JetBrains Mono, weight 600 */
    FONT_FACE_COUNT
} FontFace;

typedef enum TextAlign { ALIGN_LEFT, ALIGN_CENTER, ALIGN_RIGHT } TextAlign;

/* A dash pattern: `on` px are drawn, then `off` px skipped, shifted by `phase`. {0, 0} is a solid line. */
typedef struct Dash {
    float on, off, phase;
} Dash;

typedef struct Stroke {
    Color color; /* COLOR_NONE: no stroke */
    float width; /* px; 1 is a hairline: exactly one device px */
    Dash dash;
    bool round_caps;
} Stroke;

/* Fill patterns in screen space. DrawItem.period is their spacing, .weight their thickness, in px. */
typedef enum Pattern {
    PATTERN_NONE,
    PATTERN_HATCH,      /* lines at 45 degrees */
    PATTERN_CROSS_HATCH /* crossing lines at 45 and 135 degrees */
} Pattern;

typedef enum DrawKind {
    DRAW_RECT,    /* `rect` with corners rounded by `radius`; filled and stroked */
    DRAW_DISC,    /* the ellipse inside `rect`; filled and stroked */
    DRAW_PIE,     /* a filled sector in `rect` from a0 to a1, in degrees clockwise from the top */
    DRAW_ARC,     /* the arc of a DRAW_PIE, as a stroke */
    DRAW_LINE,    /* points[0..count-1] as an open polyline */
    DRAW_CURVE,   /* a quadratic Bezier curve; its points are start, control and end */
    DRAW_POLYGON, /* the closed polygon of the item's points; filled and stroked */
    DRAW_TEXT,    /* rect.x, rect.y is the start, centre or end of the baseline, by `align` */
    DRAW_PATTERN, /* fills `rect`, with corners rounded by `radius`, with `pattern` */
    DRAW_CELLS,   /* a grid of columns x rows coloured squares of `cell` px, at rect.x, rect.y */
    DRAW_CLIP,    /* clips all items up to the matching DRAW_UNCLIP to rect; may be nested */
    DRAW_UNCLIP
} DrawKind;

typedef struct DrawItem {
    DrawKind kind;
    Rect rect;
    float radius;
    float a0, a1;
    Color fill;
    Stroke stroke;
    Pattern pattern;
    float period, weight;
    FontFace face;
    float size; /* the font size in px */
    TextAlign align;
    uint32_t first; /* where the item's data begins in DrawList.points, .chars or .colors */
    uint32_t count; /* the number of the item's points, bytes of text, or colours */
    uint16_t columns, rows;
    float cell;
    /* For a grid of cells: how much of the colour `fill` is mixed into each cell's bottom and right edge, or 0. */
    float shade;
} DrawItem;

typedef struct DrawList {
    ARRAY_OF(DrawItem) items;
    ARRAY_OF(Point) points;
    ARRAY_OF(char) chars;
    ARRAY_OF(Color) colors;
    /* The text cursor, for input methods. Its height is 0 if no field accepts text. */
    Rect caret;
    uint32_t figure_first, figure_end; /* the items that a description of the figure stands for */
} DrawList;

void draw_clear(DrawList *list); /* removes all items, but keeps the memory */
void draw_deinit(DrawList *list);

/* Callbacks that measure a text, and find its line breaks and writing directions. The painter implements them with real
 * fonts and the full rules of Unicode. Tests and headless code use draw_metrics_plain, which estimates by character
 * class. */
typedef struct TextMetrics {
    void *state;
    float (*width)(void *state, FontFace face, float size, const char *chars, uint32_t count);
    /* Flags the bytes at which a character or a line may begin. If NULL, letters_mark (letters.h) does so. */
    void (*marks)(void *state, const char *chars, uint32_t count, uint8_t *marks);
    /* Computes the Unicode bidirectional level of each byte. If NULL, letters_level (letters.h) does so. */
    void (*levels)(void *state, const char *chars, uint32_t count, bool is_leftward,
                   uint8_t *levels);
} TextMetrics;

TextMetrics draw_metrics_plain(void);
float text_width(const TextMetrics *metrics, FontFace face, float size, const char *chars);
/* Sets marks[i] to the LETTER_* flags (letters.h) of byte i: whether a character or a line may begin there. */
void text_marks(const TextMetrics *metrics, const char *chars, uint32_t count, uint8_t *marks);
/* Computes the bidirectional level of each byte of a line; odd levels run from right to left. `is_leftward` is the
 * direction of the paragraph. To get the display order, reverse each run of a level or higher, from the highest level
 * down to 1 (Unicode's rule L2). */
void text_levels(const TextMetrics *metrics, const char *chars, uint32_t count, bool is_leftward,
                 uint8_t *levels);

#define STROKE_NONE ((Stroke){0})
Stroke stroke_solid(Color color, float width);
Stroke stroke_dashed(Color color, float width, float on, float off);

void draw_rect(DrawList *list, Rect rect, float radius, Color fill, Stroke stroke);
void draw_disc(DrawList *list, Point center, float radius, Color fill, Stroke stroke);
void draw_pie(DrawList *list, Point center, float radius, float a0, float a1, Color fill);
void draw_arc(DrawList *list, Point center, float radius, float a0, float a1, Stroke stroke);
void draw_line(DrawList *list, Point a, Point b, Stroke stroke);
void draw_polyline(DrawList *list, const Point *points, uint32_t count, Stroke stroke);
void draw_curve(DrawList *list, Point a, Point control, Point b, Stroke stroke);
void draw_polygon(DrawList *list, const Point *points, uint32_t count, Color fill, Stroke stroke);
void draw_text(DrawList *list, Point at, TextAlign align, FontFace face, float size, Color color,
               const char *chars);
void draw_pattern(DrawList *list, Rect rect, float radius, Pattern pattern, Color color,
                  float period, float weight);
void draw_cells(DrawList *list, Point at, uint16_t columns, uint16_t rows, float cell,
                const Color *colors, float shade, Color shade_to);
void draw_clip(DrawList *list, Rect rect);
void draw_unclip(DrawList *list);

/* Writes one line per item, with numbers rounded to 0.1, for golden tests and debugging. */
void draw_dump(const DrawList *list, Text *out);

#endif
