/* text.c -- draws sentences, with symbols for the nodes that they name; see surface.h. */
#include "viz/screens/surface/surface.h"

#include "viz/ui/rect.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <string.h>

#define GLYPH_TEXT_MIN 26.0f /* in smaller text, a node's name is not drawn as a node symbol */
#define GLYPH_SIZE     1.3f  /* height of a node symbol within text, relative to the font size */
#define DENSE_GLYPH    1.18f /* the same where lines stand close */
#define DENSE_NAME     18.0f
#define GLYPH_GAP      2.0f
#define EXPORTED_NAME                                                                              \
    0.82f /* size of a symbol's name relative to the text; PDF readers misplace smaller ones */
#define TEXT_BOTTOM 686.0f

/* Draws a node as the stage does, if that shows it as replaced or as a cause of harm. Returns false otherwise. */
static bool copy_symbol(Surface *surface, NodeLook look, Rect rect)
{
    const Diagram *stage = surface->page.is_dense ? surface->stage : NULL;
    const DiagramObject *node = stage ? diagram_find(stage, OBJECT_NODE, look.host, NULL) : NULL;
    if (!node || node->count == 0 || look.is_down) return false;
    const DrawItem *shape = &stage->list.items.items[node->first];
    if (shape->kind != DRAW_RECT ||
        (shape->fill != stage->colors.danger_bg && shape->stroke.color != stage->colors.text2))
        return false;
    Stroke edge = shape->stroke;
    edge.width = 2;
    diagram_object(&surface->page, OBJECT_NODE, look.host, look.name);
    draw_rect(&surface->page.list, rect_inset(rect, 1, 1), shape->radius * rect.h / shape->rect.h,
              shape->fill, edge);
    diagram_text(&surface->page, rect_center(rect),
                 (TextStyle){look.name_size, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = shape->fill},
                 look.name);
    return true;
}

static float place_glyph(void *state, const char *chars, uint32_t count, float size,
                         const Point *at)
{
    Surface *surface = state;
    NodeLook look;
    if (size < (surface->page.is_dense ? TEXT_SIZE_LABEL : GLYPH_TEXT_MIN) || !surface->source ||
        !figure_find_node(surface->source->model, (TraceText){chars, count}, &look))
        return 0;
    look.hides_badge = surface->page.is_dense; /* in a compact layout, omit the status icon */
    if (surface->page.is_dense) look.name_size = DENSE_NAME;
    if (surface->is_export) look.name_size = size * EXPORTED_NAME;
    float height = roundf(size * (surface->page.is_dense ? DENSE_GLYPH : GLYPH_SIZE)),
          width = diagram_node_width(&surface->page, look, height);
    if (at) {
        Point center = {at->x + GLYPH_GAP + width / 2, at->y - type_cap_middle(size)};
        if (!copy_symbol(surface, look,
                         (Rect){center.x - width / 2, center.y - height / 2, width, height}))
            diagram_node(&surface->page, look, center, height);
        diagram_object(&surface->page, OBJECT_LABEL, HOST_NONE, "");
    }
    return width + 2 * GLYPH_GAP;
}

static Ui ui_of(Surface *surface)
{
    return (Ui){.list = &surface->page.list,
                .metrics = surface->page.metrics,
                .theme = &surface->page.colors};
}

static RichStyle style_of(Surface *surface, Prose prose)
{
    return (RichStyle){.type = {prose.face, prose.size, prose.line},
                       .color = prose.color,
                       .bold_color = prose.color,
                       .glyph = place_glyph,
                       .glyph_state = surface};
}

static uint32_t count_lines(Surface *surface, Prose prose, const Text *text)
{
    Ui ui = ui_of(surface);
    RichStyle style = style_of(surface, prose);
    return (uint32_t)ceilf(rich_height(&ui, prose.width, &style, text_chars(text)) / prose.line -
                           0.01f);
}

static bool begins_clause(const char *text)
{
    static const char *const words[] = {"and ",     "but ",   "so ",   "yet ",
                                        "because ", "while ", "which "};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strncmp(text, words[i], strlen(words[i])) == 0) return true;
    }
    return false;
}

/* Moves the line break of a two-line text to the end of a sentence, or else of a clause, if both lines then fit. */
static void break_well(Surface *surface, Prose prose, Text *text)
{
    static const char *const endings[] = {".?!", ":;", ","};
    if (count_lines(surface, prose, text) != 2 || memchr(text->chars, '\n', text->size)) return;
    for (size_t kind = 0; kind < ARRAY_LENGTH(endings); kind++) {
        for (uint32_t at = text->size - 1; at > 0; at--) {
            if (text->chars[at] != ' ' || !strchr(endings[kind], text->chars[at - 1])) continue;
            if (text->chars[at - 1] == ',' && !begins_clause(text->chars + at + 1)) continue;
            text->chars[at] = '\n';
            if (count_lines(surface, prose, text) == 2) return;
            text->chars[at] = ' ';
        }
    }
}

uint32_t prose_lines(Surface *surface, Prose prose, TraceText text)
{
    Text copy = {0};
    text_append_bytes(&copy, text.chars, text.size);
    uint32_t lines = count_lines(surface, prose, &copy);
    text_deinit(&copy);
    return lines;
}

float prose_width(Surface *surface, Prose prose, TraceText text)
{
    Text copy = {0};
    Ui ui = ui_of(surface);
    RichStyle style = style_of(surface, prose);
    text_append_bytes(&copy, text.chars, text.size);
    float width = rich_width(&ui, prose.width, &style, text_chars(&copy));
    text_deinit(&copy);
    return width;
}

void prose_draw(Surface *surface, Prose prose, Point top_left, TraceText text)
{
    prose_draw_emphasized(surface, prose, top_left, text, prose.color);
}

void prose_draw_emphasized(Surface *surface, Prose prose, Point top_left, TraceText text,
                           Color emphasis)
{
    Text copy = {0};
    Ui ui = ui_of(surface);
    RichStyle style = style_of(surface, prose);
    text_append_bytes(&copy, text.chars, text.size);
    style.bold_color = emphasis;
    break_well(surface, prose, &copy);
    diagram_object(&surface->page, OBJECT_LABEL, HOST_NONE, "");
    rich_draw(&ui, (Rect){top_left.x, top_left.y, prose.width, 0}, &style, text_chars(&copy));
    text_deinit(&copy);
}

float sentence_draw(Surface *surface, TraceText text)
{
    Prose prose =
        prose_enlarged(surface, (Prose){32, 48, 990, FONT_SANS_MEDIUM, surface->page.colors.text});
    float lines = fmaxf((float)prose_lines(surface, prose, text), 2);
    float top = fmaxf(TEXT_BOTTOM - lines * prose.line, FIGURE_AREA.y);
    prose_draw(surface, prose, (Point){MARGIN, top}, text);
    return top;
}
