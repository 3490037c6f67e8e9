/* menu.c -- fills and draws the context menu of a node or client in a figure; see menu.h. */
#include "viz/screens/live/menu.h"

#include "viz/draw/transform.h"
#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <ctype.h>

#define ROW_HEIGHT    44.0f
#define PADDING       18.0f
#define KEY_ROOM      48.0f
#define WIDTH_MIN     220.0f
#define LABEL_WIDTH   420.0f
#define RING_GAP      6.0f
#define MENU_GAP      16.0f
#define SIDES_MAX     2u
#define PRIMARIES_MAX 4u

/* --- rows --- */

static const char *name_of(const Model *model, HostId host)
{
    return host == HOST_NONE ? "" : model->state.hosts.items[host].name;
}

static void add_row(NodeMenu *menu, const Model *model, UserAction action, HostId argument)
{
    NodeMenuRow row = {live_action_of(action), argument, (char)toupper(user_action_key(action)),
                       ""};
    if (menu->count == NODE_MENU_ROWS) return;
    snprintf(row.label, sizeof(row.label), "%s%s%s", user_action_label(action, model, menu->host),
             argument == HOST_NONE ? "" : " ", name_of(model, argument));
    menu->rows[menu->count++] = row;
}

static bool is_node(const Model *model, uint32_t host)
{
    return model->state.hosts.items[host].status != PROCESS_NEVER;
}

static bool runs(const Model *model, uint32_t host)
{
    return model->state.hosts.items[host].status == PROCESS_RUNNING;
}

static void add_side_rows(NodeMenu *menu, const Model *model)
{
    uint16_t island = model->hosts.items[menu->host].island;
    uint64_t offered[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t host = 0, sides = 0; host < model->hosts.count && sides < SIDES_MAX; host++) {
        uint16_t other = model->hosts.items[host].island;
        if (other == island || other >= HOSTS_MAX || !is_node(model, host) ||
            bitset_has(offered, other))
            continue;
        bitset_add(offered, other);
        sides++;
        add_row(menu, model, USER_JOIN_SIDE, (HostId)host);
    }
}

static HostId primary_of(const Model *model, uint32_t host)
{
    const HostModel *host_model = &model->hosts.items[host];
    return host_model->is_primary ? HOST_NONE : figure_host_of(model, host_model->primary);
}

static void add_failover_row(NodeMenu *menu, const Model *model)
{
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId primary = primary_of(model, host);
        if (primary == HOST_NONE || !runs(model, host)) continue;
        if (host != menu->host && primary != menu->host) continue;
        add_row(menu, model, USER_FAIL_OVER, (HostId)host);
        return;
    }
}

static void add_replica_rows(NodeMenu *menu, const Model *model)
{
    uint16_t cluster = model->hosts.items[menu->host].cluster;
    for (uint32_t host = 0, count = 0; host < model->hosts.count && count < PRIMARIES_MAX; host++) {
        if (!figure_is_voter(model, (HostId)host) || model->hosts.items[host].cluster != cluster ||
            host == primary_of(model, menu->host))
            continue;
        count++;
        add_row(menu, model, USER_REPLICATE, (HostId)host);
    }
}

void node_menu_fill(NodeMenu *menu, const Model *model, bool can_reconfigure)
{
    HostId host = menu->host;
    menu->count = 0;
    if (host >= model->hosts.count) return;
    for (UserAction action = 0; action < USER_ACTION_COUNT; action++) {
        bool is_added =
            menu->is_of_walkthrough && user_action_is_listed(action, ON_WALKTHROUGH, model, host);
        if ((!is_added && !user_action_is_listed(action, ON_LIVE, model, host)) ||
            !user_action_is_enabled(action, model, NULL, host))
            continue;
        if (action == USER_JOIN_SIDE) add_side_rows(menu, model);
        else if (action == USER_CONNECT) add_row(menu, model, action, host);
        else if (action == USER_FAIL_OVER) add_failover_row(menu, model);
        else if (action != USER_REPLICATE) add_row(menu, model, action, HOST_NONE);
        else if (can_reconfigure && runs(model, host) && !figure_is_voter(model, host))
            add_replica_rows(menu, model);
    }
    if (menu->row > menu->count) menu->row = 0;
}

void node_menu_content(const NodeMenu *menu, const Model *model, Content *content)
{
    if (!menu->is_open || menu->host >= model->hosts.count) return;
    markup_escape(name_of(model, menu->host),
                  &content_add(content, CONTENT_HEADING, trace_text(""))->text);
    if (menu->note) content_add(content, CONTENT_NOTE, trace_text(menu->note));
    for (uint32_t i = 0; i < menu->count && !menu->note; i++) {
        const NodeMenuRow *row = &menu->rows[i];
        markup_escape(row->label,
                      &content_add_button(content, "", (int)row->action, row->argument)->text);
    }
}

/* --- drawing --- */

static Rect bounds_of(const LessonScreen *lesson, const Diagram *still, HostId host)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (diagram_is_host(object) && object->host == host)
            return transform_rect(lesson->to_room, object->bounds);
    }
    return (Rect){0};
}

void node_menu_open(NodeMenu *menu, const LessonScreen *lesson, const Diagram *still, HostId host)
{
    menu->is_open = true;
    menu->host = host;
    menu->row = menu->count = 0;
    menu->note = NULL;
    menu->anchor = bounds_of(lesson, still, host);
}

static void draw_ring(Diagram *page, Rect bounds, Stroke stroke)
{
    if (bounds.w <= 0) return;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "selection");
    draw_rect(&page->list, rect_inset(bounds, -RING_GAP, -RING_GAP), 18, COLOR_NONE, stroke);
}

static Rect place_menu(const NodeMenu *menu, TextStyle style, Rect grid)
{
    float width = WIDTH_MIN;
    for (uint32_t i = 0; i < menu->count; i++)
        width =
            fmaxf(width, diagram_text_width(&menu->page, style, menu->rows[i].label) + KEY_ROOM);
    if (menu->note) width = fmaxf(width, diagram_text_width(&menu->page, style, menu->note));
    Rect rect = {.w = width + 2 * PADDING,
                 .h = (float)(1 + (menu->note ? 1 : menu->count)) * ROW_HEIGHT + 12};
    Rect anchor = menu->anchor, room = rect_inset(grid, 16, 16);
    if (anchor.w <= 0) anchor = (Rect){(room.w - rect.w) / 2, FIGURE_AREA.y + 80, 0, 0};
    rect.x = rect_right(anchor) + MENU_GAP;
    if (rect_right(rect) > rect_right(room)) rect.x = fmaxf(anchor.x - MENU_GAP - rect.w, room.x);
    rect.y = fmaxf(fminf(anchor.y, rect_bottom(room) - rect.h), FIGURE_AREA.y);
    return rect;
}

static void draw_menu(NodeMenu *menu, LessonScreen *lesson, Rect grid, Transform to_window)
{
    Diagram *page = &menu->page;
    const Theme *colors = &page->colors;
    TextStyle style = {.weight = WEIGHT_SEMIBOLD, .width = LABEL_WIDTH};
    Rect rect = place_menu(menu, style, grid), rest = rect_inset(rect, PADDING, 6);
    page->background = colors->raised;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "menu");
    draw_rect(&page->list, rect, 14, colors->raised, stroke_solid(colors->text3, 2));
    hit_add(&lesson->hits, transform_rect(to_window, rect), LIVE_NOTHING, 0);
    Rect row = rect_take_top(&rest, ROW_HEIGHT);
    diagram_label(page, (Point){row.x, rect_center(row).y},
                  (TextStyle){.weight = WEIGHT_BOLD, .color = colors->text2, .width = row.w}, "%s",
                  name_of(lesson->source.model, menu->host));
    if (menu->note)
        diagram_label(page, (Point){rest.x, rect_center(rest).y}, style, "%s", menu->note);
    for (uint32_t i = 0; i < menu->count && !menu->note; i++) {
        const NodeMenuRow *item = &menu->rows[i];
        bool is_chosen = menu->row == i + 1;
        row = rect_take_top(&rest, ROW_HEIGHT);
        Rect button = rect_inset(row, 6 - PADDING, 0);
        float y = rect_center(row).y;
        diagram_object(page, OBJECT_LABEL, menu->host, item->label);
        if (is_chosen) draw_rect(&page->list, button, 9, colors->text, STROKE_NONE);
        style.on = is_chosen ? colors->text : colors->raised;
        style.color = is_chosen ? colors->ink : colors->text;
        diagram_text(page, (Point){row.x, y}, style, item->label);
        TextStyle key = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .on = style.on,
                         .color = is_chosen ? colors->ink : colors->text3};
        diagram_text(page, (Point){rect_right(row) - 8, y}, key, (char[]){item->key, '\0'});
        hit_add(&lesson->hits, transform_rect(to_window, button), item->action, item->argument);
    }
}

void node_menu_frame(DrawList *list, NodeMenu *menu, LessonScreen *lesson, const Diagram *still,
                     Rect grid, Rect window)
{
    Transform to_window = transform_fit(grid, window);
    Diagram *page = &menu->page;
    diagram_begin(page, lesson->source.metrics, &lesson->page.palette);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object)) continue;
        Rect bounds = transform_rect(lesson->to_room, object->bounds);
        hit_add(&lesson->hits, transform_rect(to_window, bounds), LIVE_SELECT, object->host);
    }
    if (menu->has_hovered)
        draw_ring(page, bounds_of(lesson, still, menu->hovered),
                  stroke_solid(page->colors.text3, 2));
    if (menu->is_open && menu->host < lesson->source.model->hosts.count) {
        draw_ring(page, bounds_of(lesson, still, menu->host), stroke_solid(page->colors.text, 3));
        draw_menu(menu, lesson, grid, to_window);
    }
    diagram_finish(page);
    draw_copy(list, &page->list, 0, page->list.items.count, to_window, 1);
}
