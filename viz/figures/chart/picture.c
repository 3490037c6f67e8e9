/* picture.c -- draws the bar charts that a script requests with picture.bars; see picture.h. */
#include "viz/figures/chart/picture.h"

#include "sim/trace/narration/picture.h"
#include "viz/figures/chart/bars.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define VALUE_MAX 1e15

static FigureText cell_text(const PictureRow *row, uint32_t cell)
{
    return cell < row->count ? figure_text(row->cells[cell]) : (FigureText){{0}};
}

/* Turns a number from the script's table into a bar, whose text keeps the decimals as the script wrote them. */
static Bar read_bar(const char *cell, const char *unit)
{
    char text[3 * OBJECT_TEXT_SIZE];
    double value = strtod(cell, NULL);
    Bar bar = {.value = value > 0 && value <= VALUE_MAX ? value : 0};
    const char *decimals = strchr(cell, '.');
    snprintf(text, sizeof(text), "%s%s%s%s", count_text((uint64_t)bar.value).chars,
             decimals ? decimals : "", unit[0] && unit[0] != '%' ? " " : "", unit);
    bar.text = figure_text(trace_text(text));
    return bar;
}

void chart_picture_bars(Diagram *diagram, const FigureInput *input, TraceText rows)
{
    PictureRow head, row;
    Bars bars = {0};
    Rect area = input->area;
    if (!picture_row(rows, 0, &head)) return;
    for (uint32_t i = 2; head.count > 3 && i < head.count && i < 2 + BAR_SERIES_MAX; i++)
        bars.series[bars.series_count++] = cell_text(&head, i);
    while (bars.row_count < BAR_ROWS_MAX && picture_row(rows, bars.row_count + 1, &row)) {
        BarRow *own = &bars.rows[bars.row_count++];
        own->label = cell_text(&row, 0);
        own->shard = model_shard_of(input->model, figure_host_named(input, row.cells[0]));
        for (uint32_t i = 0; i == 0 || i < bars.series_count; i++)
            own->bars[i] = read_bar(cell_text(&row, i + 1).chars, cell_text(&head, 1).chars);
    }
    char title[PARAGRAPH_LINE_SIZE];
    snprintf(title, sizeof(title), "%.*s", (int)head.cells[0].size, head.cells[0].chars);
    TextStyle style = {.size = 28, .weight = WEIGHT_BOLD, .width = area.w};
    Rect heading = rect_take_top(&area, paragraph_wrap(diagram, style, title).height + 18);
    paragraph_label(diagram, (Point){heading.x, rect_center(heading).y - 4}, style, title);
    description_add_text(&diagram->description, TOPIC_OVERVIEW, "The title is \"%s\".", title);
    if (bars.row_count > 0) bars_draw(diagram, &bars, area);
}
