/* banner.c -- see banner.h. */
#include "viz/screens/surface/surface.h"

#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#define PADDING     10.0F
#define SYMBOL_ROOM 40.0F
#define CODE_HEIGHT 24.0F

/* Returns the height of a plain text, and draws it at `at` unless that is NULL. */
static float write_text(Surface *surface, Prose prose, const Point *at, const char *text)
{
    Text escaped = {0};
    if (!text[0]) return 0;
    markup_escape(text, &escaped);
    float height = (float)prose_lines(surface, prose, trace_text(escaped.chars)) * prose.line;
    if (at) prose_draw(surface, prose, *at, trace_text(escaped.chars));
    text_deinit(&escaped);
    return height;
}

static Prose prose_of(const Surface *surface, float width, bool is_title)
{
    const Diagram *page = &surface->page;
    width -= 2 * PADDING + (surface->banner.can_close ? 2 * SYMBOL_ROOM : SYMBOL_ROOM);
    if (is_title)
        return (Prose){TEXT_SIZE_SMALL, 25, width, FONT_SANS_SEMIBOLD,
                       surface->banner.is_neutral ? page->colors.text : page->colors.danger_text};
    return (Prose){page->is_dense ? 18 : TEXT_SIZE_SMALL, 24, width, FONT_SANS_MEDIUM,
                   page->colors.text};
}

float banner_height(Surface *surface, float width)
{
    const Banner *banner = &surface->banner;
    if (!banner->title.text[0]) return 0;
    return 3 * PADDING + (banner->line[0] ? CODE_HEIGHT : 0) +
           write_text(surface, prose_of(surface, width, true), NULL, banner->title.text) +
           write_text(surface, prose_of(surface, width, false), NULL, banner->detail.text);
}

void banner_draw(Surface *surface, Rect room)
{
    const Banner *banner = &surface->banner;
    Diagram *page = &surface->page;
    const Theme *colors = &page->colors;
    Color background = page->background;
    bool can_close = banner->can_close;
    if (!banner->title.text[0]) return;
    Prose title = prose_of(surface, room.w, true), detail = prose_of(surface, room.w, false);
    Point at = {room.x + PADDING + SYMBOL_ROOM, room.y + PADDING};
    room.h = banner_height(surface, room.w) - PADDING;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "banner");
    page->background = banner->is_neutral ? colors->raised : colors->danger_bg;
    draw_rect(&page->list, room, 10, page->background,
              stroke_solid(banner->is_neutral ? colors->line : colors->danger_text, 2));
    (banner->is_neutral ? symbol_success : symbol_error)(
        page, (Point){room.x + PADDING + 16, at.y + title.line / 2}, 12);
    if (can_close)
        symbol_cross(page, (Point){rect_right(room) - 24, at.y + title.line / 2}, 7, colors->text,
                     2);
    if (banner->moment > 0)
        hit_add(&surface->hits, room, DOCK_ACTION_MOMENT, (int64_t)banner->moment);
    else hit_add(&surface->hits, room, can_close ? RUN_CLOSE_BANNER : RUN_NOTHING, 0);
    at.y += write_text(surface, title, &at, banner->title.text);
    if (banner->line[0]) {
        diagram_text(page, (Point){at.x, at.y + CODE_HEIGHT / 2},
                     (TextStyle){detail.size, .is_mono = true, .width = detail.width},
                     banner->line);
        at.y += CODE_HEIGHT;
    }
    write_text(surface, detail, &at, banner->detail.text);
    page->background = background;
}

void banner_content(const Surface *surface, Content *content)
{
    if (!surface->banner.title.text[0]) return;
    markup_escape(surface->banner.title.text,
                  &content_add(content, CONTENT_WARNING, trace_text(""))->text);
}
