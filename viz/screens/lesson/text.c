/* text.c -- the sentences of a lesson; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include "viz/ui/rich.h"

#include <math.h>
#include <string.h>

#define GLYPH_TEXT_MIN 26.0f /* in smaller text, a node's name is not drawn as a node symbol */
#define GLYPH_SIZE     1.3f  /* height of a node symbol within text, relative to the font size */
#define GLYPH_GAP      2.0f
#define EXPORTED_NAME                                                                              \
    0.82f /* size of a symbol's name relative to the text; PDF readers misplace smaller ones */
#define TEXT_BOTTOM 686.0f

static float place_glyph(void *state, const char *chars, uint32_t count, float size,
                         const Point *at)
{
    LessonScreen *screen = state;
    NodeLook look;
    if (size < (screen->page.is_dense ? TEXT_SIZE_LABEL : GLYPH_TEXT_MIN) ||
        !figure_find_node(lesson_screen_source(screen)->model, (TraceText){chars, count}, &look))
        return 0;
    look.hides_badge = screen->page.is_dense; /* in a compact layout, omit the status icon */
    if (screen->is_export) look.name_size = size * EXPORTED_NAME;
    float height = roundf(size * GLYPH_SIZE),
          width = diagram_node_width(&screen->page, look, height);
    if (at) {
        Point center = {at->x + GLYPH_GAP + width / 2, at->y - type_cap_middle(size)};
        diagram_node(&screen->page, look, center, height);
        diagram_object(&screen->page, OBJECT_LABEL, HOST_NONE, "");
    }
    return width + 2 * GLYPH_GAP;
}

static Ui ui_of(LessonScreen *screen)
{
    return (Ui){
        .list = &screen->page.list, .metrics = screen->page.metrics, .theme = &screen->page.colors};
}

static RichStyle style_of(LessonScreen *screen, Prose prose)
{
    return (RichStyle){.type = {prose.face, prose.size, prose.line},
                       .color = prose.color,
                       .bold_color = prose.color,
                       .glyph = place_glyph,
                       .glyph_state = screen};
}

static uint32_t count_lines(LessonScreen *screen, Prose prose, const Text *text)
{
    Ui ui = ui_of(screen);
    RichStyle style = style_of(screen, prose);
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
static void break_well(LessonScreen *screen, Prose prose, Text *text)
{
    static const char *const endings[] = {".?!", ":;", ","};
    if (count_lines(screen, prose, text) != 2 || memchr(text->chars, '\n', text->size)) return;
    for (size_t kind = 0; kind < ARRAY_LENGTH(endings); kind++) {
        for (uint32_t at = text->size - 1; at > 0; at--) {
            if (text->chars[at] != ' ' || !strchr(endings[kind], text->chars[at - 1])) continue;
            if (text->chars[at - 1] == ',' && !begins_clause(text->chars + at + 1)) continue;
            text->chars[at] = '\n';
            if (count_lines(screen, prose, text) == 2) return;
            text->chars[at] = ' ';
        }
    }
}

uint32_t prose_lines(LessonScreen *screen, Prose prose, TraceText text)
{
    Text copy = {0};
    text_append_bytes(&copy, text.chars, text.size);
    uint32_t lines = count_lines(screen, prose, &copy);
    text_deinit(&copy);
    return lines;
}

float prose_width(LessonScreen *screen, Prose prose, TraceText text)
{
    Text copy = {0};
    Ui ui = ui_of(screen);
    RichStyle style = style_of(screen, prose);
    text_append_bytes(&copy, text.chars, text.size);
    float width = rich_width(&ui, prose.width, &style, text_chars(&copy));
    text_deinit(&copy);
    return width;
}

void prose_draw(LessonScreen *screen, Prose prose, Point top_left, TraceText text)
{
    prose_draw_emphasized(screen, prose, top_left, text, prose.color);
}

void prose_draw_emphasized(LessonScreen *screen, Prose prose, Point top_left, TraceText text,
                           Color emphasis)
{
    Text copy = {0};
    Ui ui = ui_of(screen);
    RichStyle style = style_of(screen, prose);
    text_append_bytes(&copy, text.chars, text.size);
    style.bold_color = emphasis;
    break_well(screen, prose, &copy);
    diagram_object(&screen->page, OBJECT_LABEL, HOST_NONE, "");
    rich_draw(&ui, (Rect){top_left.x, top_left.y, prose.width, 0}, &style, text_chars(&copy));
    text_deinit(&copy);
}

float sentence_draw(LessonScreen *screen, TraceText text)
{
    Prose prose = {32, 48, 990, FONT_SANS_MEDIUM, screen->page.colors.text};
    float lines = fmaxf((float)prose_lines(screen, prose, text), 2);
    float top = fmaxf(TEXT_BOTTOM - lines * prose.line, FIGURE_AREA.y);
    prose_draw(screen, prose, (Point){MARGIN, top}, text);
    return top;
}
