/* panel.c -- draws the terminal's header, prompt and footer around its rows of output; see panel.h. */
#include "viz/panels/terminal/panel.h"

#include "viz/panels/terminal/flow.h"
#include "viz/ui/rect.h"

#include <math.h>

#define RADIUS        12.0F
#define PADDING       18.0F
#define HEADER_HEIGHT 38.0F
#define HEADER_SIZE   18.0F
#define LINK_GAP      24.0F
/* The footer explains a row of output. It always has room for two lines, so that the rows do not move. */
#define FOOTER_HEIGHT 56.0F
#define FOOTER_LINE   25.0F
#define LOW_HEIGHT 300.0F /* a lower terminal shows no hints, and its footer replaces the header */
#define BODY_PADDING 7.0F
#define NO_CURSOR    UINT32_MAX

/* --- the header --- */

static void draw_link(TerminalPanel *panel, Rect *bar, const char *label, TerminalLink link)
{
    TextStyle style = {.size = HEADER_SIZE, .color = panel->page.colors.text2};
    float width = diagram_text_width(&panel->page, style, label);
    if (width > bar->w) return;
    Rect box = rect_take_right(bar, width);
    rect_take_right(bar, LINK_GAP);
    diagram_text(&panel->page, (Point){box.x, rect_center(box).y + 1}, style, label);
    hit_add(&panel->links, rect_inset(box, -LINK_GAP / 2, 0), link, 0);
}

static void draw_header(TerminalPanel *panel, const TerminalScene *scene, Rect rect)
{
    Diagram *page = &panel->page;
    TextStyle title = {.size = HEADER_SIZE, .weight = WEIGHT_BOLD};
    Rect bar = rect_inset(rect, PADDING, 0);
    draw_rect(&page->list, (Rect){rect.x, rect_bottom(rect) - 1, rect.w, 2}, 0, page->colors.line,
              STROKE_NONE);
    diagram_text(page, (Point){bar.x, rect_center(bar).y + 1}, title, "Terminal");
    if (scene->is_export) return;
    rect_take_left(&bar, diagram_text_width(page, title, "Terminal") + LINK_GAP);
    if (scene->is_running && scene->prompt)
        draw_link(panel, &bar, "Running \xC2\xB7 Ctrl+C interrupts", TERMINAL_LINK_INTERRUPT);
    else
        draw_link(panel, &bar,
                  scene->shows_full ? "Shorten IDs and times" : "Show full IDs and times",
                  TERMINAL_LINK_FULL);
}

/* --- the prompt --- */

/* A wrapped text below the terminal's output: the prompt, or a command that was just entered. */
typedef struct Block {
    Flow flow;
    uint32_t cursor;
    uint32_t lines; /* how many wrapped lines of the text have room on the screen */
} Block;

/* Takes the height that the wrapped `text` needs from the bottom of *room, but at most two thirds of *room. */
static Block take_block(Diagram *page, const StyledText *text, uint32_t cursor, Rect *room)
{
    Block block = {{.page = page, .text = text, .size = TERMINAL_TEXT_SIZE}, cursor, 0};
    uint32_t most = (uint32_t)fmaxf(1, room->h / TERMINAL_LINE_HEIGHT * 2 / 3);
    if (text->shown.size > 0) block.lines = flow_count_lines(&block.flow, room->w, 0);
    if (block.lines > most) block.lines = most;
    rect_take_bottom(room, TERMINAL_LINE_HEIGHT * (float)block.lines);
    return block;
}

/* Draws the text cursor at offset `cursor`, and the characters from there up to offset `to`. */
static void draw_cursor(Flow flow, uint32_t cursor, uint32_t to, Point at, bool has_focus)
{
    Diagram *page = flow.page;
    uint32_t next = flow_next(&flow, cursor);
    Rect box = {at.x, at.y - 10, flow_width(&flow, cursor, next), 20};
    flow_draw(&flow, next, to, (Point){rect_right(box), at.y});
    page->list.caret = box;
    if (has_focus) {
        draw_rect(&page->list, box, 0, page->colors.invert, STROKE_NONE);
        flow.color = page->colors.ink;
    } else {
        draw_rect(&page->list, box, 0, COLOR_NONE, stroke_solid(page->colors.text3, 1.5F));
    }
    if (flow.text->shown.chars[cursor] != ' ') flow_draw(&flow, cursor, next, at);
}

static uint32_t first_shown(const Block *block, float width)
{
    uint32_t first = 0;
    if (block->cursor == NO_CURSOR) return 0;
    for (uint32_t line = 0, end = 0; end <= block->cursor; line++) {
        end = flow_break(&block->flow, end, width, 0);
        if (line >= block->lines) first = flow_break(&block->flow, first, width, 0);
    }
    return first;
}

/* Draws the wrapped lines of `block`, the first one in *box, and moves *box down to the line after the last. */
static void draw_block(const Block *block, Rect *box, bool has_focus)
{
    const Flow *flow = &block->flow;
    uint32_t from = first_shown(block, box->w);
    for (uint32_t line = 0; line < block->lines; line++) {
        uint32_t to = flow_break(flow, from, box->w, 0);
        Point at = {box->x, rect_center(*box).y};
        bool has_cursor = block->cursor >= from && block->cursor < to;
        flow_draw(flow, from, has_cursor ? block->cursor : to, at);
        if (has_cursor)
            draw_cursor(*flow, block->cursor, to,
                        (Point){at.x + flow_width(flow, from, block->cursor), at.y}, has_focus);
        from = to;
        box->y += box->h;
    }
}

/* Writes the prompt, the typed line and a space for the cursor to `text`. Returns the cursor's offset or NO_CURSOR. */
static uint32_t compose_prompt(const TerminalScene *scene, StyledText *text)
{
    const EditLine *line = scene->line;
    if (!scene->prompt) return NO_CURSOR;
    bool is_question = terminal_status(scene->terminal).context == TERMINAL_IN_QUESTION;
    terminal_text_add(text, is_question ? TERMINAL_NOTE : TERMINAL_PROMPT, slice_of(scene->prompt));
    if (scene->is_export) return NO_CURSOR;
    terminal_text_add(text, TERMINAL_INPUT, (Slice){line->chars, line->cursor});
    uint32_t cursor = text->shown.size;
    terminal_text_add(text, TERMINAL_INPUT, slice_of(line->chars + line->cursor));
    terminal_text_add(text, TERMINAL_PROMPT, slice_of(" "));
    return cursor;
}

static void draw_end_link(TerminalPanel *panel, Rect line)
{
    static const char label[] = "More below: PgDn";
    Diagram *page = &panel->page;
    TextStyle style = {.size = TERMINAL_TEXT_SIZE,
                       .align = ALIGN_CENTER,
                       .color = page->colors.ink,
                       .on = page->colors.text2};
    Rect box = rect_take_right(&line, diagram_text_width(page, style, label) + 24);
    draw_rect(&page->list, box, box.h / 2, style.on, STROKE_NONE);
    diagram_text(page, rect_center(box), style, label);
    hit_add(&panel->links, box, TERMINAL_LINK_END, 0);
}

/* Draws the terminal's output, and the prompt after the last visible row, so that the prompt never scrolls away. */
static void draw_body(TerminalPanel *panel, const TerminalScene *scene, Rect room)
{
    StyledText text = {0};
    Rect last = {room.x, rect_bottom(room) - TERMINAL_LINE_HEIGHT, room.w, TERMINAL_LINE_HEIGHT};
    uint32_t cursor = compose_prompt(scene, &text);
    Block prompt = take_block(&panel->page, &text, cursor, &room);
    Block echo = take_block(&panel->page, scene->echo, NO_CURSOR, &room);
    Rect line = {room.x, terminal_panel_draw_rows(panel, scene, room), room.w,
                 TERMINAL_LINE_HEIGHT};
    draw_block(&echo, &line, false);
    draw_block(&prompt, &line, scene->has_focus);
    if (panel->is_scrolled && !scene->is_export) draw_end_link(panel, last);
    terminal_text_deinit(&text);
}

/* --- the footer --- */

/* Draws the terminal's footer. If its text needs more than two lines, it covers part of the output. */
static void draw_footer(Diagram *page, const TerminalScene *scene, Rect rect, bool is_on_top)
{
    const Theme *theme = &page->colors;
    float width = rect.w - 2 * PADDING;
    Flow flow = {.page = page,
                 .text = scene->footer,
                 .size = scene->footer_is_hint ? HEADER_SIZE : TEXT_SIZE_SMALL,
                 .color = scene->footer_is_hint ? theme->text2 : theme->text};
    if (flow_count_lines(&flow, width, 0) > 1) flow.size = HEADER_SIZE;
    if (flow_count_lines(&flow, width, 0) > 2) flow.size = TERMINAL_TEXT_SIZE;
    float lines = fminf((float)flow_count_lines(&flow, width, 0), floorf(rect.h / FOOTER_LINE));
    Rect box = (is_on_top ? rect_take_top : rect_take_bottom)(
        &rect, FOOTER_HEIGHT + FOOTER_LINE * fmaxf(lines - 2, 0));
    draw_rect(&page->list, box, RADIUS, theme->raised, STROKE_NONE);
    draw_rect(&page->list,
              (Rect){box.x, is_on_top ? rect_bottom(box) - RADIUS : box.y, box.w, RADIUS}, 0,
              theme->raised, STROKE_NONE);
    Point at = {box.x + PADDING, rect_center(box).y - FOOTER_LINE * (lines - 1) / 2};
    for (uint32_t line = 0, from = 0; line < (uint32_t)lines; line++) {
        uint32_t to = flow_break(&flow, from, width, 0);
        flow_draw(&flow, from, to, at);
        from = to;
        at.y += FOOTER_LINE;
    }
}

/* --- the panel --- */

void terminal_panel_draw(TerminalPanel *panel, const TerminalScene *scene, Rect rect)
{
    Diagram *page = &panel->page;
    Rect rest = rect;
    bool is_low = rect.h < LOW_HEIGHT;
    bool has_footer = scene->footer->shown.size > 0 && !(is_low && scene->footer_is_hint);
    hit_clear(&panel->links);
    diagram_begin(page, scene->metrics, scene->palette);
    page->is_dense = true;
    page->background = page->colors.well;
    draw_rect(&page->list, rect, RADIUS, page->background, STROKE_NONE);
    Rect header = rect_take_top(&rest, is_low ? FOOTER_HEIGHT - BODY_PADDING : HEADER_HEIGHT);
    if (!is_low || !has_footer) draw_header(panel, scene, header);
    if (!is_low && has_footer) rect_take_bottom(&rest, FOOTER_HEIGHT);
    draw_body(panel, scene, rect_inset(rest, PADDING, BODY_PADDING));
    if (has_footer) draw_footer(page, scene, rect, is_low);
    draw_rect(&page->list, rect, RADIUS, COLOR_NONE,
              stroke_solid(scene->has_focus ? page->colors.text3 : page->colors.line2, 2));
}

void terminal_panel_deinit(TerminalPanel *panel)
{
    diagram_deinit(&panel->page);
    hit_deinit(&panel->links);
    array_deinit(NULL, &panel->lines);
    terminal_text_deinit(&panel->row.text);
}
