/* script_panel.c -- draws the lines of the script with their times; see script_panel.h. */
#include "viz/screens/run/parts.h"

#include "sim/base/text/utf8.h"
#include "viz/scene/markup.h"

#include <string.h>

#define ROW_HEIGHT    23.0F
#define BUTTON_ROW    32.0F
#define PADDING       12.0F
#define GUTTER        58.0F
#define NUMBER_WIDTH  30.0F
#define INDENT        3U   /* of the further rows of a long line, in characters */
#define ROW_SIZE      512U /* the most bytes of a row */
#define ROWS_PER_LINE 8U   /* a longer line is cut on the screen */

static const TextStyle code_style = {.size = TEXT_SIZE_DENSE, .is_mono = true};

/* Returns the bytes of `rest` that go into a row of `columns` characters. A row ends after a late comma, or else after
 * a space, if that leaves it at least half full. */
static uint32_t row_size(Slice rest, uint32_t columns)
{
    uint32_t at = 0, comma = 0, space = 0;
    for (uint32_t column = 0; at < rest.size && column < columns && at + 8 < ROW_SIZE; column++) {
        if (rest.chars[at] == ' ' && column > columns / 2) {
            space = at + 1;
            comma = rest.chars[at - 1] == ',' ? space : comma;
        }
        at += utf8_size_at(rest, at);
    }
    if (at >= rest.size) return rest.size;
    return comma > columns * 3 / 4 ? comma : space > 0 ? space : at;
}

static Slice text_of(const ScriptPanel *panel, uint32_t number)
{
    const ScriptLine *line = &panel->lines.items[number - 1];
    return (Slice){panel->text.chars + line->at, line->size};
}

static uint32_t count_rows(Slice rest, uint32_t columns)
{
    uint32_t rows = 0;
    do {
        uint32_t size = row_size(rest, rows++ > 0 ? columns - INDENT : columns);
        rest = (Slice){rest.chars + size, rest.size - size};
    } while (rest.size > 0 && rows < ROWS_PER_LINE);
    return rows;
}

/* Returns the earliest line from which `last` still fits into `rows`. */
static uint32_t first_before(const ScriptPanel *panel, uint32_t last, uint32_t rows,
                             uint32_t columns)
{
    uint32_t first = last, used = count_rows(text_of(panel, last), columns);
    while (first > 1 && (used += count_rows(text_of(panel, first - 1), columns)) <= rows) first--;
    return first;
}

/* Unless the user has scrolled, the panel follows the running line, or else shows the first one that has failed. */
static uint32_t first_line(const RunScreen *screen, uint32_t rows, uint32_t columns)
{
    const ScriptPanel *panel = &screen->script;
    uint32_t latest = first_before(panel, panel->lines.count, rows, columns);
    uint32_t first = screen->ui->dock_first, wanted = panel->running;
    for (uint32_t i = 0; wanted == 0 && i < panel->lines.count; i++)
        wanted = panel->lines.items[i].has_failed ? i + 1 : 0;
    if (first == 0)
        first = wanted > 0 ? first_before(panel, wanted, rows * 3 / 4, columns) : panel->top;
    return first == 0 ? 1 : first < latest ? first : latest;
}

static void draw_code(Diagram *page, Slice rest, Rect rect, uint32_t columns, TextStyle style)
{
    bool in_comment = false; /* the further rows of a comment repeat its dashes */
    for (uint32_t row = 0; rest.size > 0 && (float)(row + 1) * ROW_HEIGHT <= rect.h + 1; row++) {
        char text[ROW_SIZE];
        uint32_t size = row_size(rest, row > 0 ? columns - INDENT : columns);
        bool is_cut = size < rest.size && (float)(row + 2) * ROW_HEIGHT > rect.h + 1;
        snprintf(text, sizeof(text), "%*s%.*s%s", row > 0 ? (int)INDENT : 0,
                 in_comment ? "-- " : "", (int)size, rest.chars, is_cut ? "…" : "");
        for (char *tab = strchr(text, '\t'); tab; tab = strchr(tab, '\t')) *tab = ' ';
        diagram_text(page, (Point){rect.x, rect.y + ((float)row + 0.5F) * ROW_HEIGHT}, style, text);
        rest = (Slice){rest.chars + size, rest.size - size};
        in_comment |= strncmp(text, "--", 2) == 0 || strstr(text, " -- ");
    }
}

/* Returns the time of a line, unless it would reveal what follows an open question. */
static SimTime time_of(const RunScreen *screen, const ScriptLine *line)
{
    bool is_hidden = screen->hidden_after > 0 && line->time > screen->source->model->time;
    return is_hidden ? SIM_TIME_NEVER : line->time;
}

static void draw_script_line(RunScreen *screen, uint32_t number, Rect rect, uint32_t columns,
                             SimTime *dated)
{
    const ScriptLine *line = &screen->script.lines.items[number - 1];
    Diagram *page = &screen->surface->page;
    const Theme *colors = &page->colors;
    Slice text = text_of(&screen->script, number);
    SimTime time = time_of(screen, line);
    bool is_running = number == screen->script.running;
    TextStyle style = code_style;
    style.on = line->has_failed ? colors->danger_bg : is_running ? colors->line : colors->panel;
    style.color = line->has_failed ? colors->danger_text : colors->text;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "line");
    if (line->has_failed || is_running) {
        draw_rect(&page->list, rect, 3, style.on, STROKE_NONE);
        draw_rect(&page->list, (Rect){rect.x, rect.y, 4, rect.h}, 0, style.color, STROKE_NONE);
    }
    bool is_setup = screen->setup[0] && !line->is_action;
    if (is_setup || strncmp(text.chars + strspn(text.chars, " \t"), "--", 2) == 0)
        style.color = colors->text3;
    if (time != SIM_TIME_NEVER)
        hit_add(&screen->surface->hits, rect, DOCK_ACTION_MOMENT, (int64_t)time);
    Rect gutter = rect_take_left(&rect, GUTTER + PADDING);
    Rect margin = rect_take_left(&rect, screen->script.can_edit ? NUMBER_WIDTH : 0);
    if (line->number > 0 && line->number < 1000)
        diagram_label(
            page, (Point){rect_right(margin) - 8, margin.y + ROW_HEIGHT / 2},
            (TextStyle){style.size, .align = ALIGN_RIGHT, .on = style.on, .color = colors->text3},
            "%u", line->number);
    style.width = rect.w;
    draw_code(page, text, rect, columns, style);
    if (time == SIM_TIME_NEVER || time == *dated) return;
    *dated = time;
    style = (TextStyle){style.size, .align = ALIGN_RIGHT, .on = style.on,
                        .color = line->is_action ? colors->text : colors->text3};
    diagram_label(page, (Point){gutter.x + GUTTER, gutter.y + ROW_HEIGHT / 2}, style, "%.*f s",
                  time < 100 * SIM_SEC && time % SIM_SEC > 0, (double)time / 1e9);
}

static void draw_lines(RunScreen *screen, Rect room)
{
    ScriptPanel *panel = &screen->script;
    float letter = diagram_text_width(&screen->surface->page, code_style, "0000000000") / 10;
    float margin = GUTTER + PADDING + (panel->can_edit ? NUMBER_WIDTH : 0);
    uint32_t columns = (uint32_t)fmaxf((room.w - margin) / letter - 1, 2 * INDENT);
    SimTime dated = SIM_TIME_NEVER;
    if (panel->lines.count == 0 || room.h < ROW_HEIGHT) return;
    panel->top = first_line(screen, (uint32_t)(room.h / ROW_HEIGHT), columns);
    for (uint32_t number = panel->top; number <= panel->lines.count && room.h >= ROW_HEIGHT;
         number++) {
        float rows =
            fminf((float)count_rows(text_of(panel, number), columns), floorf(room.h / ROW_HEIGHT));
        draw_script_line(screen, number, rect_take_top(&room, rows * ROW_HEIGHT), columns, &dated);
    }
}

static void draw_name_field(RunScreen *screen, Rect row)
{
    Diagram *page = &screen->surface->page;
    const EditLine *name = &screen->script.name;
    TextStyle style = code_style;
    Text before = {0};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "file name");
    draw_rect(&page->list, row, 6, page->colors.stage, stroke_solid(page->colors.text, 1.5F));
    row = rect_inset(row, 8, 6);
    text_append_bytes(&before, name->chars, name->cursor);
    uint32_t from = 0; /* a long name is shown from where its cursor is in sight */
    while (from < before.size && diagram_text_width(page, style, before.chars + from) > row.w - 20)
        from += utf8_size_at(slice_of(before.chars), from);
    float x = row.x + diagram_text_width(page, style, text_chars(&before) + from);
    style.width = row.w;
    style.on = page->colors.stage;
    diagram_text(page, (Point){row.x, rect_center(row).y}, style, name->chars + from);
    draw_rect(&page->list, (Rect){x, row.y, 1.5F, row.h}, 0, page->colors.text, STROKE_NONE);
    text_deinit(&before);
}

static void draw_header_row(RunScreen *screen, Rect row)
{
    const ScriptPanel *panel = &screen->script;
    Content buttons = {0};
    if (panel->saved.size > 0 && !panel->is_naming)
        content_add_button(&buttons, "Open the file", RUN_OPEN_SAVED, 0);
    else if (panel->can_edit && !panel->is_naming)
        content_add_button(&buttons, "Open in editor", RUN_OPEN_EDITOR, 0);
    if (panel->can_save && !panel->is_naming)
        content_add_button(&buttons, "Copy", RUN_COPY_SCRIPT, 0);
    if (panel->can_save)
        content_add_button(&buttons, panel->is_naming ? "Save" : "Save as", RUN_SAVE_SCRIPT, 0)
            ->mark = CONTENT_PRIMARY;
    if (!screen->surface->is_export) content_draw_row(screen->surface, &buttons, &row, ALIGN_RIGHT);
    content_deinit(&buttons);
    if (panel->is_naming) draw_name_field(screen, row);
    else if (row.w > GUTTER)
        diagram_label(&screen->surface->page, (Point){row.x, rect_center(row).y},
                      (TextStyle){18, WEIGHT_SEMIBOLD, .width = row.w}, "%s",
                      screen->setup[0] ? "Script" : screen->file_name);
}

static const char *footer_of(const RunScreen *screen)
{
    const ScriptPanel *panel = &screen->script;
    if (!panel->has_script)
        return "A trace does not contain its script. Open the scenario to follow its source while "
               "it runs.";
    if (panel->notice.size > 0) return panel->notice.chars;
    if (screen->surface->is_export || run_screen_is_upright(screen)) return "";
    return panel->can_edit   ? "Saving the file reloads it. A click on a line goes to its time."
           : panel->can_save ? "Each action adds a line. A click on a line goes to its time."
                             : "A click on a line goes to its time.";
}

void script_panel_draw(RunScreen *screen, Rect rect)
{
    const Theme *colors = &screen->surface->page.colors;
    Text footer = {0};
    rect = rect_inset(rect, 4, 8);
    draw_header_row(screen, rect_inset(rect_take_top(&rect, BUTTON_ROW), PADDING, 0));
    rect_take_top(&rect, 6);
    markup_escape(footer_of(screen), &footer);
    Prose prose = {TEXT_SIZE_DENSE, 21, rect.w - 2 * PADDING, FONT_SANS_MEDIUM,
                   screen->script.notice.size > 0 ? colors->text : colors->text2};
    if (footer.size > 0) {
        float height = (float)prose_lines(screen->surface, prose, live_text(&footer)) * prose.line;
        Rect row = rect_take_bottom(&rect, fminf(height, rect.h));
        prose_draw(screen->surface, prose, (Point){row.x + PADDING, row.y}, live_text(&footer));
    }
    draw_lines(screen, rect);
    text_deinit(&footer);
}
