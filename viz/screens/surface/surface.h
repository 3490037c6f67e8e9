/* surface.h -- A Surface holds one frame of a screen or a menu. These functions draw texts and buttons
 * into its page, in the px of a layout that is later scaled to the window. */
#ifndef SURFACE_SURFACE_H
#define SURFACE_SURFACE_H

#include "viz/draw/transform.h"
#include "viz/figures/motion/motion.h"
#include "viz/scene/actions.h"
#include "viz/screens/surface/banner.h"
#include "viz/screens/surface/content.h"
#include "viz/ui/hit.h"

#define LESSON_GRID   ((Rect){0, 0, 1280, 720})
#define MARGIN        40.0F
#define CONTENT_WIDTH 1200.0F
#define BUTTON_HEIGHT 52.0F

typedef struct Surface {
    const MotionSource *source; /* the run whose nodes are drawn as symbols in texts, or NULL */
    const Diagram *stage;       /* on the run screen, the figure whose symbols those repeat */
    bool is_export; /* the frame is a slide or part of a film, without buttons or input */
    Rect bare_area; /* in a browser, which draws the texts itself, the figure's area; else empty */
    float enlargement; /* of the main text: 0.5 makes it half as large again */
    Banner banner;

    Diagram page; /* everything except the figure */
    DrawList figure;
    Transform to_room; /* scales the figure down when a long text takes some of its room */
    HitList hits;      /* the clickable areas, in px of the window */
} Surface;

static inline bool surface_is_bare(const Surface *surface)
{
    return surface->bare_area.w > 0;
}

static inline void surface_deinit(Surface *surface)
{
    diagram_deinit(&surface->page);
    draw_deinit(&surface->figure);
    hit_deinit(&surface->hits);
}

/* The style and the wrapping width of a paragraph. */
typedef struct Prose {
    float size, line; /* the font size and the line height */
    float width;
    FontFace face;
    Color color;
} Prose;

/* Returns the style of a beat's sentence, a question or a caption, at the size that --scale asks for. */
static inline Prose prose_enlarged(const Surface *surface, Prose prose)
{
    prose.size *= 1 + surface->enlargement;
    prose.line *= 1 + surface->enlargement;
    return prose;
}

/* The prose_* functions measure and draw text with markup. Names of nodes in it are drawn as small node symbols. */
uint32_t prose_lines(Surface *surface, Prose prose, TraceText text);
float prose_width(Surface *surface, Prose prose, TraceText text); /* measures the widest line */
void prose_draw(Surface *surface, Prose prose, Point top_left, TraceText text);
void prose_draw_emphasized(Surface *surface, Prose prose, Point top_left, TraceText text,
                           Color emphasis);
/* Draws the main text of a beat, and returns the y of its top. Text of over two lines takes room from the figure. */
float sentence_draw(Surface *surface, TraceText text);

#define SHAPE_BUTTON 1U /* the state of a button's object in the page */

typedef enum ButtonKind { BUTTON_OUTLINED, BUTTON_FILLED, BUTTON_DISABLED } ButtonKind;

float button_width(const Surface *surface, const char *label, ViewAction action);
/* Draws a button. With the action LESSON_NEXT it has an arrow after its label, and with LESSON_BACK only an arrow. */
void button_draw(Surface *surface, Rect rect, ButtonKind kind, const char *label,
                 ViewAction action);
void keycap_draw(Surface *surface, Point center, const char *key, Color on);
/* Draws one of several answers, with a centred label. */
void option_draw(Surface *surface, Rect rect, TraceText label, float size, bool is_chosen);

/* Draws a Content's texts and buttons from item `first` on, as far as they fit into `room`, and buttons to scroll. */
void content_draw_column(Surface *surface, const Content *content, uint32_t first, Rect room);
/* Returns the `first` with which content_draw_column shows as much of a Content's end as possible. */
uint32_t content_last_page(Surface *surface, const Content *content, Rect room);
/* Returns the index after the last item that content_draw_column draws. */
uint32_t content_column_end(Surface *surface, const Content *content, uint32_t first, Rect room);
/* Draws a Content's buttons side by side at one end of *row, and removes their space from it. Buttons that do not fit
 * are left out, except for the last one. */
void content_draw_row(Surface *surface, const Content *content, Rect *row, TextAlign align);
float content_button_width(const Surface *surface, const ContentItem *item);
/* Draws a small button. An item without an action is dimmed, and a marked one is filled. */
void content_draw_button(Surface *surface, const ContentItem *item, Rect rect);

float banner_height(Surface *surface, float width); /* with its margin; 0 if there is none */
/* Draws surface->banner at the top of `room`. */
void banner_draw(Surface *surface, Rect room);
void banner_content(const Surface *surface, Content *content);

#endif
