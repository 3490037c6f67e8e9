/* content_draw.c -- draws a Content in the window, as a column of texts or a row of buttons; see surface.h. */
#include "viz/screens/surface/surface.h"

#include "sim/base/text/utf8.h"
#include "viz/ui/rect.h"

#include <math.h>

#define SMALL_BUTTON 32.0F /* the height of a small button */
#define PADDING      14.0F
#define ARROW_ROOM   18.0F
#define GAP          8.0F
#define TEXT_SIZE    18.0F
#define FIELD_WIDTH  140.0F
#define CODE_LINE    19.0F

static const TextStyle button_style = {
    .size = TEXT_SIZE, .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .width = 560};

/* --- buttons --- */

float content_button_width(const Surface *surface, const ContentItem *item)
{
    if (item->kind == CONTENT_FIELD) return FIELD_WIDTH;
    return diagram_text_width(&surface->page, button_style, text_chars(&item->text)) + 2 * PADDING +
           (item->kind == CONTENT_MENU ? ARROW_ROOM : 0);
}

/* A long text is scrolled so that the cursor shows. */
static void draw_field(Surface *surface, const ContentItem *item, Rect rect)
{
    Diagram *page = &surface->page;
    TextStyle style = {TEXT_SIZE, .is_mono = true, .on = page->colors.well,
                       .width = rect.w - 2 * GAP};
    Text before = {0};
    text_append_bytes(&before, text_chars(&item->value), item->number - (item->number > 0));
    uint32_t first = 0;
    TextStyle whole = {TEXT_SIZE, .is_mono = true};
    while (diagram_text_width(page, whole, text_chars(&before) + first) > style.width)
        first += utf8_size_at(slice_of(text_chars(&before)), first);
    float x = rect.x + GAP + diagram_text_width(page, whole, text_chars(&before) + first);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, text_chars(&item->text));
    draw_rect(&page->list, rect, 6, style.on,
              stroke_solid(item->number > 0 ? page->colors.text : page->colors.ghost, 1.5F));
    diagram_text(page, (Point){rect.x + GAP, rect_center(rect).y}, style,
                 text_chars(&item->value) + first);
    if (item->number > 0)
        draw_rect(&page->list, (Rect){x, rect.y + 6, 2, rect.h - 12}, 0, page->colors.text,
                  STROKE_NONE);
    hit_add(&surface->hits, rect, (uint32_t)item->action, item->argument);
    text_deinit(&before);
}

void content_draw_button(Surface *surface, const ContentItem *item, Rect rect)
{
    if (item->kind == CONTENT_FIELD) {
        draw_field(surface, item, rect);
        return;
    }
    Diagram *page = &surface->page;
    const Theme *colors = &page->colors;
    bool is_filled = item->mark != CONTENT_UNMARKED, is_menu = item->kind == CONTENT_MENU;
    TextStyle style = button_style;
    Point center = rect_center(rect);
    style.color = is_filled ? colors->ink : item->action ? colors->text : colors->text3;
    style.on = is_filled ? colors->text : is_menu ? colors->raised : page->background;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, text_chars(&item->text))->state = SHAPE_BUTTON;
    draw_rect(&page->list, rect, rect.h / 2, style.on,
              is_filled || is_menu
                  ? STROKE_NONE
                  : stroke_solid(item->action ? colors->ghost : colors->line, 1.5F));
    if (is_menu) symbol_chevron(page, (Point){rect_right(rect) - 18, center.y}, 0, style.color);
    center.x -= is_menu ? ARROW_ROOM / 2 : 0;
    diagram_text(page, center, style, text_chars(&item->text));
    hit_add(&surface->hits, rect, item->action ? (uint32_t)item->action : RUN_NOTHING,
            item->argument);
}

void content_draw_row(Surface *surface, const Content *content, Rect *row, TextAlign align)
{
    const ContentItem *items = content->items.items;
    uint32_t count = content->items.count, shown = 0;
    if (count == 0) return;
    float width = content_button_width(surface, &items[count - 1]) + GAP;
    if (width > row->w + GAP) return;
    for (; shown + 1 < count && width + content_button_width(surface, &items[shown]) <= row->w;
         shown++)
        width += content_button_width(surface, &items[shown]) + GAP;
    Rect room = align == ALIGN_RIGHT ? rect_take_right(row, width) : rect_take_left(row, width);
    if (align == ALIGN_RIGHT) room.x += room.w - width + GAP;
    for (uint32_t i = 0; i <= shown; i++) {
        const ContentItem *item = &items[i < shown ? i : count - 1];
        room.w = content_button_width(surface, item);
        content_draw_button(surface, item, room);
        room.x += room.w + GAP;
    }
}

/* --- a column --- */

static bool is_button(const ContentItem *item)
{
    return item->kind == CONTENT_BUTTON || item->kind == CONTENT_SWITCH ||
           item->kind == CONTENT_MENU;
}

static TextStyle value_style(const Surface *surface, const ContentItem *item)
{
    const Theme *colors = &surface->page.colors;
    return (TextStyle){.size = TEXT_SIZE_DENSE,
                       .align = ALIGN_RIGHT,
                       .color = item->mark == CONTENT_WRONG ? colors->danger_text : colors->text2};
}

static Prose prose_of(const Surface *surface, const ContentItem *item, float width)
{
    const Theme *colors = &surface->page.colors;
    bool is_harm = item->kind == CONTENT_WARNING || item->mark == CONTENT_WRONG;
    bool is_faint = item->kind == CONTENT_NOTE || item->kind == CONTENT_HEADING;
    float size = item->kind == CONTENT_TITLE ? TEXT_SIZE_LABEL : TEXT_SIZE;
    if (item->value.size > 0)
        width -=
            diagram_text_width(&surface->page, value_style(surface, item), item->value.chars) + GAP;
    return (Prose){size, roundf(size * 1.3F),
                   item->kind == CONTENT_CHOICE ? width - 2 * PADDING : width,
                   item->kind == CONTENT_HEADING ? FONT_SANS_SEMIBOLD : FONT_SANS_MEDIUM,
                   is_harm    ? colors->danger_text
                   : is_faint ? colors->text2
                              : colors->text};
}

/* Returns the height of a line of code, which keeps its spaces and continues in further rows. Draws it if `at` is not
 * NULL. */
static float write_code(Diagram *page, const ContentItem *item, float width, const Point *at)
{
    TextStyle style = {.size = TEXT_SIZE_DENSE, .is_mono = true};
    uint32_t columns = (uint32_t)fmaxf(width / diagram_text_width(page, style, "0"), 1);
    Slice line = slice_of(text_chars(&item->value));
    float height = 0;
    if (item->mark == CONTENT_WRONG) style.color = page->colors.danger_text;
    for (uint32_t start = 0, end = 0; start < line.size; start = end) {
        for (uint32_t i = 0; i < columns && end < line.size; i++) end += utf8_size_at(line, end);
        if (at)
            diagram_label(page, (Point){at->x, at->y + height + CODE_LINE / 2}, style, "%.*s",
                          (int)(end - start), text_chars(&item->value) + start);
        height += CODE_LINE;
    }
    return height;
}

static float item_height(Surface *surface, const ContentItem *item, float width)
{
    if (item->kind == CONTENT_CODE) return write_code(&surface->page, item, width, NULL);
    Prose prose = prose_of(surface, item, width);
    if (is_button(item)) return SMALL_BUTTON + GAP;
    return (float)prose_lines(surface, prose, trace_text(text_chars(&item->text))) * prose.line +
           (item->kind == CONTENT_CHOICE ? 3 * GAP : GAP);
}

static void draw_item(Surface *surface, const ContentItem *item, Rect rect)
{
    Diagram *page = &surface->page;
    if (item->kind == CONTENT_CODE) {
        write_code(page, item, rect.w, &(Point){rect.x, rect.y});
        return;
    }
    Prose prose = prose_of(surface, item, rect.w);
    Point at = {rect.x, rect.y + GAP / 2};
    if (is_button(item)) {
        content_draw_button(surface, item,
                            (Rect){at.x, at.y, content_button_width(surface, item), SMALL_BUTTON});
        return;
    }
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "item");
    if (item->kind == CONTENT_CHOICE) {
        draw_rect(&page->list, rect_inset(rect, 0, GAP / 2), 12, page->colors.raised,
                  stroke_solid(page->colors.text3, 1.5F));
        at = (Point){at.x + PADDING, at.y + GAP};
    } else if (item->kind == CONTENT_ROW || item->kind == CONTENT_HEADING) {
        draw_line(&page->list, (Point){rect.x, rect.y}, (Point){rect_right(rect), rect.y},
                  stroke_solid(page->colors.line, 1));
    }
    if (item->kind == CONTENT_ROW && item->mark == CONTENT_CHOSEN)
        draw_rect(&page->list, rect_inset(rect, -GAP, 0), 6, page->colors.raised,
                  stroke_solid(page->colors.text2, 1.5F));
    prose_draw(surface, prose, at, trace_text(text_chars(&item->text)));
    if (item->value.size > 0)
        diagram_label(page, (Point){rect_right(rect), at.y + prose.line / 2},
                      value_style(surface, item), "%s", item->value.chars);
    if (item->action) hit_add(&surface->hits, rect, (uint32_t)item->action, item->argument);
}

/* Returns where button `index` begins in its row. Buttons that follow each other share a row as far as they fit. */
static float button_offset(const Surface *surface, const ContentItem *items, uint32_t first,
                           uint32_t index, float width)
{
    if (index == first || !is_button(&items[index]) || !is_button(&items[index - 1])) return 0;
    uint32_t start = index - 1;
    float offset = 0;
    while (start > first && is_button(&items[start - 1])) start--;
    for (uint32_t i = start; i < index; i++) {
        offset += content_button_width(surface, &items[i]) + GAP;
        if (offset + content_button_width(surface, &items[i + 1]) > width) offset = 0;
    }
    return offset;
}

/* Returns the index after the last item that fits into `room`. A choice stays together with the warnings after it. */
static uint32_t page_end(Surface *surface, const Content *content, uint32_t first, Rect room)
{
    const ContentItem *items = content->items.items;
    uint32_t end = first;
    for (; end < content->items.count; end++) {
        if (button_offset(surface, items, first, end, room.w) == 0)
            room.h -= item_height(surface, &items[end], room.w);
        if (room.h < 0) break;
    }
    while (end > first + 1 && end < content->items.count &&
           (items[end].kind == CONTENT_WARNING || items[end - 1].kind == CONTENT_HEADING))
        end--;
    return end > first ? end : first + 1;
}

uint32_t content_last_page(Surface *surface, const Content *content, Rect room)
{
    uint32_t count = content->items.count;
    if (count == 0 || page_end(surface, content, 0, room) == count) return 0;
    uint32_t first = count - 1;
    room.h -= SMALL_BUTTON;
    while (first > 0 && page_end(surface, content, first - 1, room) == count) first--;
    return first;
}

uint32_t content_column_end(Surface *surface, const Content *content, uint32_t first, Rect room)
{
    if (first > 0 || page_end(surface, content, 0, room) < content->items.count)
        rect_take_bottom(&room, SMALL_BUTTON);
    return page_end(surface, content, first, room);
}

void content_draw_column(Surface *surface, const Content *content, uint32_t first, Rect room)
{
    uint32_t count = content->items.count;
    if (count == 0) return;
    if (first >= count) first = count - 1;
    uint32_t end = content_column_end(surface, content, first, room);
    if (first > 0 || end < count) {
        Content buttons = {0};
        Rect row = rect_take_bottom(&room, SMALL_BUTTON);
        content_add_button(&buttons, "Top", first > 0 ? DOCK_ACTION_FIRST : 0, 0);
        content_add_button(&buttons, "Next page", end < count ? DOCK_ACTION_FIRST : 0, end);
        if (!surface->is_export) content_draw_row(surface, &buttons, &row, ALIGN_RIGHT);
        content_deinit(&buttons);
    }
    Rect row = {0};
    for (uint32_t i = first; i < end; i++) {
        const ContentItem *item = &content->items.items[i];
        float offset = button_offset(surface, content->items.items, first, i, room.w);
        if (offset == 0) row = rect_take_top(&room, item_height(surface, item, room.w));
        draw_item(surface, item, (Rect){row.x + offset, row.y, row.w - offset, row.h});
    }
}
