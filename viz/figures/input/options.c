/* options.c -- the options of a figure; see options.h and input.h. */
#include "viz/figures/input/options.h"

#include "sim/base/text/text.h"
#include "viz/draw/letters.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/input.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define TITLE_HEIGHT 64.0F

FigureText figure_text(TraceText text)
{
    FigureText word = {{0}};
    bool is_cut = text.size >= sizeof(word.chars);
    uint32_t size =
        is_cut ? letters_whole(text.chars, sizeof(word.chars) - sizeof("…")) : text.size;
    if (size > 0) memcpy(word.chars, text.chars, size);
    if (is_cut) memcpy(word.chars + size, "…", sizeof("…"));
    return word;
}

bool figure_take_option(TraceText *rows, const char *name, PictureRow *row)
{
    while (picture_row(*rows, 0, row)) {
        const char *end = memchr(rows->chars, '\n', rows->size);
        uint32_t used = end ? (uint32_t)(end - rows->chars) + 1 : rows->size;
        *rows = (TraceText){rows->chars + used, rows->size - used};
        if (row->count >= 2 && trace_text_equal(row->cells[0], trace_text(name))) return true;
    }
    return false;
}

bool figure_option(const FigureInput *input, const char *name, uint32_t index, TraceText *value)
{
    TraceText rows = input->rows;
    PictureRow row;
    for (uint32_t i = 0; i <= index; i++) {
        if (!figure_take_option(&rows, name, &row)) return false;
        *value = row.cells[1];
    }
    return true;
}

bool figure_lists(const FigureInput *input, const char *name, const char *word)
{
    TraceText rows = input->rows;
    PictureRow row;
    while (figure_take_option(&rows, name, &row)) {
        if (trace_text_equal(row.cells[1], trace_text(word))) return true;
    }
    return false;
}

bool figure_number(const FigureInput *input, const char *name, uint32_t most, uint32_t *number)
{
    TraceText rows = input->rows;
    PictureRow row;
    if (!figure_take_option(&rows, name, &row)) return false;
    *number = (uint32_t)picture_number(&row, 1, most);
    return true;
}

SimSpan figure_span(const FigureInput *input)
{
    TraceText text;
    SimSpan span;
    Error error;
    if (!figure_option(input, "span", 0, &text)) return 0;
    return text_parse_span(figure_text(text).chars, &span, &error) ? span : 0;
}

HostId figure_node_option(const FigureInput *input, const char *name)
{
    uint32_t host = HOST_NONE;
    figure_number(input, name, HOSTS_MAX, &host);
    bool is_node = host < input->model->hosts.count && !figure_is_client(input, (HostId)host);
    return is_node ? (HostId)host : HOST_NONE;
}

bool figure_since(const FigureInput *input, Moment *since)
{
    TraceText text;
    SimTime time;
    Error error;
    if (!figure_option(input, "since", 0, &text) ||
        !text_parse_span(figure_text(text).chars, &time, &error) || time > input->begin.time)
        return false;
    *since = (Moment){time > 0 ? trace_last_at(input->model->trace, time - 1) : 0, time};
    return true;
}

Rect figure_title(Diagram *diagram, const FigureInput *input, const char *fallback)
{
    Rect area = input->area;
    TraceText title = trace_text(fallback ? fallback : "");
    if (!figure_option(input, "title", 0, &title) && !fallback) return area;
    char text[PARAGRAPH_LINE_SIZE];
    snprintf(text, sizeof(text), "%.*s", (int)title.size, title.chars);
    TextStyle style = {figure_is_portrait(input) ? 26 : 28, WEIGHT_BOLD,
                       .width = figure_is_narrow(input) ? area.w : area.w * 0.8F};
    Paragraph lines = paragraph_wrap(diagram, style, text);
    float extra = lines.height - lines.height / (float)lines.count;
    paragraph_label(diagram, (Point){area.x, area.y + 28 + extra / 2}, style, text);
    description_add_text(&diagram->description, TOPIC_OVERVIEW, "The title is \"%s\".", text);
    rect_take_top(&area, TITLE_HEIGHT + extra);
    return area;
}
