/* rows.c -- the visible rows of the terminal; see panel.h. */
#include "viz/panels/terminal/panel.h"

#include "viz/panels/terminal/flow.h"
#include "viz/ui/rect.h"

#include <math.h>

#define FOLD_INDENT  20.0F
#define BADGE_INDENT 7.0F
#define THUMB_MIN    24.0F

typedef struct Rows {
    TerminalPanel *panel;
    const TerminalScene *scene;
    Rect rect;
    uint32_t count;
} Rows;

static Flow flow_of(TerminalPanel *panel)
{
    return (Flow){.page = &panel->page, .text = &panel->row.text, .size = TERMINAL_TEXT_SIZE};
}

static bool is_fold(const TerminalRow *row)
{
    return row->kind == TERMINAL_ROW_FOLDED || row->kind == TERMINAL_ROW_UNFOLDED;
}

static const char *badge_name(const Rows *rows)
{
    const TraceState *state = &rows->scene->model->state;
    HostId host = rows->panel->row.badge.host;
    return host < state->hosts.count ? state->hosts.items[host].name : NULL;
}

/* Loads row `index` of the output into panel->row. Returns its indentation in px, for a node's name or an icon. */
static float load(const Rows *rows, uint32_t index)
{
    TerminalPanel *panel = rows->panel;
    terminal_row(rows->scene->terminal, index, &panel->row);
    const char *name = badge_name(rows);
    if (name) return flow_badge_width(&panel->page, name) + BADGE_INDENT;
    return is_fold(&panel->row) ? FOLD_INDENT : 0;
}

/* --- scrolling --- */

static int line_count(const Rows *rows, uint32_t index)
{
    float margin = load(rows, index);
    Flow flow = flow_of(rows->panel);
    return (int)flow_count_lines(&flow, rows->rect.w - margin, rows->panel->row.wrap_at);
}

static TerminalPlace moved(const Rows *rows, TerminalPlace from, int lines)
{
    uint32_t row = from.row < rows->count ? from.row : rows->count;
    int line = (int)from.line + lines;
    while (line < 0 && row > 0) line += line_count(rows, --row);
    for (; line > 0 && row < rows->count; row++) {
        int count = line_count(rows, row);
        if (line < count) return (TerminalPlace){row, (uint32_t)line};
        line -= count;
    }
    return (TerminalPlace){row, 0};
}

static void find_top(const Rows *rows)
{
    TerminalPanel *panel = rows->panel;
    TerminalPlace last = moved(rows, (TerminalPlace){rows->count, 0}, -(int)panel->room);
    if (panel->cleared > rows->count) panel->cleared = 0;
    if (last.row < panel->cleared) last = (TerminalPlace){panel->cleared, 0};
    TerminalPlace top = moved(rows, panel->is_scrolled ? panel->top : last, panel->scroll);
    panel->is_scrolled = top.row < last.row || (top.row == last.row && top.line < last.line);
    panel->top = panel->is_scrolled ? top : last;
    panel->scroll = 0;
}

void terminal_panel_show_from(TerminalPanel *panel, uint32_t row)
{
    panel->is_scrolled = true;
    panel->top = (TerminalPlace){row, 0};
}

/* --- the selection --- */

static bool is_before(TerminalPosition a, TerminalPosition b)
{
    return a.row < b.row || (a.row == b.row && a.byte < b.byte);
}

bool terminal_panel_has_selection(const TerminalPanel *panel)
{
    return is_before(panel->anchor, panel->head) || is_before(panel->head, panel->anchor);
}

/* Returns the x offset of a position within a line, clamped to the ends of the line. */
static float offset_of(const Flow *flow, const TerminalLine *line, TerminalPosition position)
{
    if (is_before(position, (TerminalPosition){line->row, line->from})) return 0;
    return flow_width(flow, line->from,
                      is_before(position, (TerminalPosition){line->row, line->to}) ? position.byte
                                                                                   : line->to);
}

static void draw_selection(TerminalPanel *panel, const Flow *flow, const TerminalLine *line)
{
    float anchor = offset_of(flow, line, panel->anchor);
    float head = offset_of(flow, line, panel->head);
    Rect box = {line->box.x + fminf(anchor, head), line->box.y, fabsf(head - anchor), line->box.h};
    const Theme *theme = &panel->page.colors;
    if (box.w > 0)
        draw_rect(&panel->page.list, box, 0, color_mix(theme->well, theme->text, 0.22F),
                  STROKE_NONE);
}

const TerminalLine *terminal_panel_line_near(const TerminalPanel *panel, Point at)
{
    for (uint32_t i = 0; i < panel->lines.count; i++) {
        const TerminalLine *line = &panel->lines.items[i];
        if (at.y < rect_bottom(line->box) || i + 1 == panel->lines.count) return line;
    }
    return NULL;
}

TerminalPosition terminal_panel_position(TerminalPanel *panel, const TerminalModel *terminal,
                                         Point at)
{
    const TerminalLine *line = terminal_panel_line_near(panel, at);
    uint32_t count = terminal_status(terminal).row_count;
    if (!line || line->row >= count) return (TerminalPosition){count, 0};
    terminal_row(terminal, line->row, &panel->row);
    bool has_changed = line->to > panel->row.text.shown.size;
    if (at.y >= rect_bottom(line->box) || has_changed)
        return (TerminalPosition){line->row, line->to};
    Flow flow = flow_of(panel);
    return (TerminalPosition){line->row, flow_fit(&flow, line->from, line->to,
                                                  at.y < line->box.y ? 0 : at.x - line->box.x)};
}

/* --- drawing --- */

static void draw_margin(const Rows *rows, float y)
{
    Diagram *page = &rows->panel->page;
    const TerminalRow *row = &rows->panel->row;
    const char *name = badge_name(rows);
    float x = rows->rect.x;
    Point closed[] = {{x + 2, y - 5}, {x + 10, y}, {x + 2, y + 5}};
    Point open[] = {{x, y - 4}, {x + 10, y - 4}, {x + 5, y + 4}};
    if (name) flow_draw_badge(page, row->badge, name, (Point){x - 2, y});
    else if (is_fold(row))
        draw_polygon(&page->list, row->kind == TERMINAL_ROW_FOLDED ? closed : open, 3,
                     page->colors.text3, STROKE_NONE);
}

static void add_lines(const Rows *rows, uint32_t index, float margin)
{
    TerminalPanel *panel = rows->panel;
    Flow flow = flow_of(panel);
    uint32_t skipped = index == panel->top.row ? panel->top.line : 0;
    TerminalLine line = {
        .row = index,
        .box = {rows->rect.x + margin, 0, rows->rect.w - margin, TERMINAL_LINE_HEIGHT}};
    do {
        line.from = line.to;
        line.to = flow_break(&flow, line.from, line.box.w, panel->row.wrap_at);
        line.box.y = rows->rect.y + TERMINAL_LINE_HEIGHT * (float)panel->lines.count;
        if (skipped > 0) skipped--;
        else array_push(NULL, &panel->lines, line);
    } while (line.to < panel->row.text.shown.size && panel->lines.count < panel->room);
}

static void draw_row(const Rows *rows, uint32_t index)
{
    TerminalPanel *panel = rows->panel;
    Flow flow = flow_of(panel);
    uint32_t first = panel->lines.count;
    bool has_selection = terminal_panel_has_selection(panel);
    add_lines(rows, index, load(rows, index));
    if (index == rows->scene->highlighted && !has_selection) {
        Rect box = rect_inset(panel->lines.items[first].box, -6, 0);
        box.h *= (float)(panel->lines.count - first);
        draw_rect(&panel->page.list, box, 5, panel->page.colors.invert, STROKE_NONE);
        flow.color = panel->page.colors.ink;
        flow.is_bold = true;
    }
    for (uint32_t i = first; i < panel->lines.count; i++) {
        const TerminalLine *line = &panel->lines.items[i];
        float y = rect_center(line->box).y;
        if (has_selection) draw_selection(panel, &flow, line);
        if (line->from == 0) draw_margin(rows, y);
        flow_draw(&flow, line->from, line->to, (Point){line->box.x, y});
    }
}

static void draw_thumb(const Rows *rows, uint32_t end)
{
    Diagram *page = &rows->panel->page;
    uint32_t first = rows->panel->top.row;
    uint32_t hidden = first + rows->count - end;
    if (hidden == 0) return;
    float height = fmaxf(THUMB_MIN, rows->rect.h * (float)(end - first) / (float)rows->count);
    float y = rows->rect.y + (rows->rect.h - height) * (float)first / (float)hidden;
    draw_rect(&page->list, (Rect){rect_right(rows->rect) + 9, y, 4, height}, 2, page->colors.ghost,
              STROKE_NONE);
}

float terminal_panel_draw_rows(TerminalPanel *panel, const TerminalScene *scene, Rect rect)
{
    Rows rows = {panel, scene, rect, terminal_status(scene->terminal).row_count};
    panel->room = (uint32_t)(rect.h / TERMINAL_LINE_HEIGHT);
    array_clear(&panel->lines);
    find_top(&rows);
    uint32_t index = panel->top.row;
    while (index < rows.count && panel->lines.count < panel->room) draw_row(&rows, index++);
    draw_thumb(&rows, index);
    return rect.y + TERMINAL_LINE_HEIGHT * (float)panel->lines.count;
}
