/* page.c -- see page.h. */
#include "viz/screens/results/page.h"

#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdarg.h>

#define WIDE_LEAST    ((Rect){0, 0, 900, 480}) /* the smallest grid, which --scale can ask for */
#define UPRIGHT_LEAST ((Rect){0, 0, 560, 800})
#define HEADER        52.0F
#define COLUMN_SHARE  0.36F
#define GAP           24.0F

/* --- layout --- */

/* Beyond the size of a lesson's grid, a window shows more, and not larger texts. */
static Rect grid_of(const ResultsPage *page)
{
    Rect window = page->window;
    bool is_upright = window.h > window.w;
    float usual = transform_fit(is_upright ? UPRIGHT_LEAST : LESSON_GRID, window).scale;
    float scale = fminf(fminf(usual, 1) * (1 + page->surface.enlargement),
                        transform_fit(is_upright ? UPRIGHT_LEAST : WIDE_LEAST, window).scale);
    return (Rect){0, 0, roundf(window.w / scale), roundf(window.h / scale)};
}

static void lay_out(ResultsPage *page)
{
    Rect grid = grid_of(page), room = rect_inset(grid, GAP, 0);
    page->to_window = transform_fit(grid, page->window);
    page->header = rect_inset(rect_take_top(&room, HEADER), MARGIN - GAP, 10);
    room = rect_inset(room, 0, 8);
    if (grid.h > grid.w) {
        page->column = rect_take_bottom(&room, roundf(room.h * 0.45F));
        rect_take_bottom(&room, GAP);
    } else {
        page->column = rect_take_right(&room, roundf(room.w * COLUMN_SHARE));
        rect_take_right(&room, GAP);
    }
    Rect banner = rect_take_top(&room, fminf(banner_height(&page->surface, room.w), room.h / 2));
    banner_draw(&page->surface, banner);
    page->area = room;
}

void results_page_begin(ResultsPage *page, const TextMetrics *metrics, ThemeName theme, Rect window)
{
    Surface *surface = &page->surface;
    ShardPalette palette = {.theme = theme_get(theme)};
    diagram_begin(&surface->page, metrics, &palette);
    diagram_begin(&page->figure, metrics, &palette);
    surface->page.is_dense = page->figure.is_dense = true;
    hit_clear(&surface->hits);
    text_clear(&page->title);
    content_deinit(&page->content);
    content_deinit(&page->buttons);
    page->window = window;
    page->theme = theme;
    surface->to_room = TRANSFORM_NONE;
    if (!surface_is_bare(surface)) {
        lay_out(page);
        return;
    }
    page->area = surface->bare_area;
    page->to_window = transform_fit(figure_frame(page->area), window);
    banner_content(surface, &page->content);
    if (surface->banner.title.text[0])
        results_page_add(page, CONTENT_TEXT, "%s", surface->banner.detail.text);
}

/* --- the frame --- */

static void draw_header(ResultsPage *page)
{
    Diagram *diagram = &page->surface.page;
    Rect row = page->header;
    if (!page->surface.is_export)
        content_draw_row(&page->surface, &page->buttons, &row, ALIGN_RIGHT);
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .width = fmaxf(row.w - 16, 1)};
    Point at = {row.x, rect_center(row).y};
    diagram_label(diagram, at, style, "%s", text_chars(&page->title));
    at.x += diagram_text_width(diagram, style, text_chars(&page->title)) + 16;
    style = (TextStyle){18, .color = diagram->colors.text2, .width = rect_right(row) - at.x - 8};
    if (style.width > 60) diagram_label(diagram, at, style, "%s", page->content.state.chars);
}

static uint32_t end_from(ResultsPage *page, uint32_t first)
{
    return content_column_end(&page->surface, &page->content, first, page->column);
}

/* Scrolls as little as shows the chosen row together with the texts that follow it. */
static void reveal_chosen(ResultsPage *page)
{
    const ContentItem *items = page->content.items.items;
    uint32_t count = page->content.items.count, row = 0;
    while (row < count && (items[row].kind != CONTENT_ROW || items[row].mark != CONTENT_CHOSEN))
        row++;
    if (row == count) return;
    uint32_t end = row + 1;
    while (end < count && (items[end].kind == CONTENT_TEXT || items[end].kind == CONTENT_NOTE))
        end++;
    if (row < page->first) page->first = row < end_from(page, 0) ? 0 : row;
    while (page->first < row && end_from(page, page->first) < end) page->first++;
}

static void draw_column(ResultsPage *page)
{
    Diagram *diagram = &page->surface.page;
    uint32_t count = page->content.items.count;
    if (page->first > count) page->first = count;
    while (page->first > 0 && end_from(page, page->first - 1) == count) page->first--;
    if (page->reveals_chosen) reveal_chosen(page);
    page->reveals_chosen = false;
    page->end = end_from(page, page->first);
    content_draw_column(&page->surface, &page->content, page->first, page->column);
    if (page->surface.is_export && page->end < count)
        diagram_label(diagram, (Point){page->column.x, rect_bottom(page->column) - 14},
                      (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2},
                      "slotscope view shows the rest.");
}

void results_page_finish(ResultsPage *page)
{
    Surface *surface = &page->surface;
    if (!surface_is_bare(surface)) {
        draw_header(page);
        draw_column(page);
    }
    diagram_finish(&surface->page);
    for (uint32_t i = 0; i < surface->hits.items.count; i++)
        surface->hits.items.items[i].rect =
            transform_rect(page->to_window, surface->hits.items.items[i].rect);
    draw_clear(&page->list);
    draw_rect(&page->list, page->window, 0, surface->page.colors.stage, STROKE_NONE);
    draw_copy_figure(&page->list, &page->figure.list,
                     transform_then(surface->to_room, page->to_window));
    draw_copy(&page->list, &surface->page.list, 0, surface->page.list.items.count, page->to_window,
              1);
}

void results_page_deinit(ResultsPage *page)
{
    surface_deinit(&page->surface);
    diagram_deinit(&page->figure);
    text_deinit(&page->title);
    content_deinit(&page->content);
    content_deinit(&page->buttons);
    draw_deinit(&page->list);
}

/* --- texts and actions --- */

ContentItem *results_page_add(ResultsPage *page, ContentKind kind, const char *format, ...)
{
    Text plain = {0};
    ContentItem *item = content_add(&page->content, kind, trace_text(""));
    va_list arguments;
    va_start(arguments, format);
    text_vappend(&plain, format, arguments);
    va_end(arguments);
    markup_escape(text_chars(&plain), &item->text);
    text_deinit(&plain);
    return item;
}

void results_page_warn(ResultsPage *page, const char *title, const char *detail)
{
    Banner *banner = &page->surface.banner;
    *banner = (Banner){.can_close = true};
    error_set(&banner->title, "%s", title);
    error_set(&banner->detail, "%s", detail);
    page->dirty = true;
}

bool results_page_act(ResultsPage *page, Hit hit)
{
    int64_t first = page->first, shown = page->end > page->first ? page->end - page->first : 1;
    switch (hit.action) {
    case DOCK_ACTION_FIRST: first = hit.argument; break;
    case RESULTS_SCROLL: first += hit.argument; break;
    case RESULTS_PAGE: first += hit.argument * shown; break;
    case RUN_CLOSE_BANNER: results_page_warn(page, "", ""); break;
    case RUN_NOTHING: break;
    default: return false;
    }
    page->first = first > 0 ? (uint32_t)first : 0;
    page->dirty = true;
    return true;
}
