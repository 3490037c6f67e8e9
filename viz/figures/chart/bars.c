/* bars.c -- see bars.h. */
#include "viz/figures/chart/bars.h"

#include "viz/figures/chart/chart.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define BAR_HEIGHT_MAX 60.0f
#define BAR_GAP        6.0f
#define AXIS_HEIGHT    36.0f
#define TEXT_GAP       14.0f
#define GLYPH_SIZE     44.0f
#define LABEL_HEIGHT   36.0f   /* px; the height of a label that stands above its bars */
#define NARROW         1000.0f /* px; a narrower chart uses smaller text */

typedef struct BarLayout {
    Axis axis;
    uint32_t series_count;
    float row_height, bar_height;
    float label_height; /* the height of a label above its bars; 0 if labels stand beside them */
    TextStyle label, value, series;
} BarLayout;

static float room_beside(const Diagram *diagram, const Bars *bars, const BarLayout *layout,
                         uint32_t row, uint32_t series)
{
    float width =
        diagram_text_width(diagram, layout->value, bars->rows[row].bars[series].text.chars);
    if (bars->series_count > 0)
        width += 10 + diagram_text_width(diagram, layout->series, bars->series[series].chars);
    return width + TEXT_GAP + 4;
}

/* Do the labels go above their bars? They do in a tall chart, or if one would take over a third of the width. */
static bool has_labels_above(const Diagram *diagram, const Bars *bars, Rect area)
{
    TextStyle style = {.size = 24, .weight = WEIGHT_SEMIBOLD};
    float room = area.h > area.w ? 0 : area.w / 3;
    for (uint32_t i = 0; i < bars->row_count; i++) {
        const BarRow *row = &bars->rows[i];
        if (!row->is_node && diagram_text_width(diagram, style, row->label.chars) > room)
            return true;
    }
    return false;
}

static BarLayout layout_of(const Diagram *diagram, const Bars *bars, Rect area)
{
    BarLayout layout = {.series_count = bars->series_count > 0 ? bars->series_count : 1};
    float count = (float)layout.series_count, labels = 0;
    if (has_labels_above(diagram, bars, area)) layout.label_height = LABEL_HEIGHT;
    rect_take_bottom(&area, AXIS_HEIGHT);
    layout.row_height = area.h / (float)bars->row_count;
    layout.bar_height = fminf(
        BAR_HEIGHT_MAX, (layout.row_height - layout.label_height) * 0.78f / count - BAR_GAP / 2);
    float size = layout.bar_height >= 44 ? 32 : layout.bar_height >= 30 ? 24 : TEXT_SIZE_SMALL;
    if (area.w < NARROW) size = fminf(size, 24);
    layout.value = (TextStyle){.size = size, .weight = WEIGHT_BOLD, .width = area.w * 0.4f};
    layout.series = (TextStyle){.size = fminf(size, 24), .width = fmaxf(area.w / 4, 160)};
    layout.label = (TextStyle){.size = fminf(size, 26),
                               .weight = WEIGHT_SEMIBOLD,
                               .width = layout.label_height > 0 ? area.w - 40 : area.w / 3};
    double most = bars->most;
    for (uint32_t row = 0; row < bars->row_count; row++) {
        const BarRow *own = &bars->rows[row];
        if (own->is_node)
            labels = fmaxf(labels, diagram_node_width(diagram, own->node, GLYPH_SIZE));
        else if (layout.label_height == 0)
            labels = fmaxf(labels, diagram_text_width(diagram, layout.label, own->label.chars));
        for (uint32_t i = 0; i < layout.series_count; i++)
            most = fmax(most, bars->rows[row].bars[i].value);
    }
    rect_take_left(&area, labels > 0 ? labels + 24 : 14);

    /* Lengthen the axis until the text of each value fits beside its bar. */
    double to = most > 0 ? most * 1.2 : 1;
    for (uint32_t row = 0; row < bars->row_count; row++) {
        for (uint32_t i = 0; i < layout.series_count; i++) {
            float rest = fmaxf(area.w - room_beside(diagram, bars, &layout, row, i), 1);
            to = fmax(to, bars->rows[row].bars[i].value * (double)(area.w / rest));
        }
    }
    layout.axis = (Axis){.to = to, .step = axis_step(to * (double)(130 / area.w)), .area = area};
    return layout;
}

static void draw_second_part(Diagram *diagram, Rect rect, bool is_harm)
{
    if (is_harm) chart_draw_harm(diagram, rect);
    else draw_rect(&diagram->list, rect, 0, diagram->colors.text, STROKE_NONE);
}

static void draw_stack(Diagram *diagram, const Bar *bar, Rect rect)
{
    float width = rect.w;
    if (bar->tail > 0) {
        Rect tail = rect_take_right(&rect, width * (float)(bar->tail / bar->value));
        draw_rect(&diagram->list, rect_inset(tail, 0, 1), 0, diagram->colors.raised,
                  stroke_solid(diagram->colors.text2, 2));
    }
    if (bar->part > 0)
        draw_second_part(diagram, rect_take_right(&rect, width * (float)(bar->part / bar->value)),
                         bar->is_harm);
    draw_rect(&diagram->list, rect, 0, diagram->colors.text3, STROKE_NONE);
}

static void draw_legend(Diagram *diagram, const Bars *bars, Rect *area)
{
    bool is_column = bars->stack[2].chars[0] && area->w < NARROW;
    Rect row = rect_take_top(area, (is_column ? 3.0f : 1.0f) * LABEL_HEIGHT + BAR_GAP);
    TextStyle style = {.size = TEXT_SIZE_LABEL};
    Rect swatch = {row.x + 2, row.y + 6, 28, 24};
    bool is_harm = false;
    for (uint32_t i = 0; i < bars->row_count; i++) is_harm |= bars->rows[i].bars[0].is_harm;
    for (uint32_t i = 0; i < BAR_SERIES_MAX && bars->stack[i].chars[0]; i++) {
        const char *name = bars->stack[i].chars;
        style.width = i == 0 && !is_column ? row.w / 2 : rect_right(row) - swatch.x - 40;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, name);
        draw_stack(diagram, &(Bar){.value = 1, .part = i == 1, .tail = i == 2, .is_harm = is_harm},
                   swatch);
        diagram_text(diagram, (Point){swatch.x + 38, rect_center(swatch).y}, style, name);
        if (is_column) swatch.y += LABEL_HEIGHT;
        else swatch.x += diagram_text_width(diagram, style, name) + 68;
    }
}

static void draw_bar(Diagram *diagram, const Bars *bars, const BarLayout *layout, const BarRow *row,
                     uint32_t series, float y)
{
    const Theme *colors = &diagram->colors;
    const Bar *bar = &row->bars[series];
    float left = layout->axis.area.x + 1, right = axis_position(&layout->axis, bar->value);
    Rect rect = {left, y, bar->value > 0 ? fmaxf(right - left, 3) : 0, layout->bar_height};
    TextStyle value = layout->value, name = layout->series;
    Point at = {rect_right(rect) + TEXT_GAP, y + rect.h / 2};
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, row->label.chars);
    snprintf(object->value, sizeof(object->value), "%s", bar->text.chars);
    object->state = bar->is_harm;
    bool is_within = bar->part > 0 && bar->value <= bars->limit;
    value.color = bar->is_harm && !is_within ? colors->danger_text : colors->text;
    name.color = bar->is_harm ? colors->danger_text : colors->text2;
    float width = diagram_text_width(diagram, value, bar->text.chars);
    float room = room_beside(diagram, bars, layout, (uint32_t)(row - bars->rows), series);
    draw_rect(&diagram->list, (Rect){rect_right(rect) + 2, y, room - 4, rect.h}, 0,
              diagram->background, STROKE_NONE); /* hides the grid behind the text */
    Color plain = series == 0 || row->bars[0].is_harm ? colors->text2 : colors->text3;
    if (series == 2) plain = colors->text;
    if (bars->stack[0].chars[0]) draw_stack(diagram, bar, rect);
    else if (bar->is_harm) chart_draw_harm(diagram, rect);
    else
        draw_rect(&diagram->list, rect, 0,
                  row->shard != SHARD_NONE ? diagram_fill(diagram, row->shard) : plain,
                  STROKE_NONE);
    diagram_text(diagram, at, value, bar->text.chars);
    if (bars->series_count > 0 && bar->text.chars[0])
        diagram_text(diagram, (Point){at.x + width + 10, at.y + (value.size - name.size) / 3}, name,
                     bars->series[series].chars);
}

static void draw_label_above(Diagram *diagram, const BarLayout *layout, const char *text, float top)
{
    Point at = {layout->axis.area.x + 10, top - layout->label_height / 2};
    float width = diagram_text_width(diagram, layout->label, text);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text);
    draw_rect(&diagram->list, (Rect){at.x - 4, at.y - 15, width + 8, 30}, 0, diagram->background,
              STROKE_NONE); /* hides the grid lines behind the label */
    diagram_text(diagram, at, layout->label, text);
}

static void draw_limit(Diagram *diagram, const Axis *axis, const Bars *bars)
{
    TextStyle style = {.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    Point top = {axis_position(axis, bars->limit), axis->area.y};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "limit");
    draw_line(&diagram->list, top, (Point){top.x, rect_bottom(axis->area)},
              stroke_dashed(diagram->colors.text, 3, 8, 6));
    top.y -= LABEL_HEIGHT / 2;
    const DiagramObject *label =
        bars->goal.chars[0] ? diagram_label(diagram, top, style, "goal: %s", bars->goal.chars)
                            : diagram_label(diagram, top, style, "limit: %s%s",
                                            count_text((uint64_t)bars->limit).chars,
                                            axis->unit && axis->unit[0] == '%' ? "%" : "");
    description_add_text(&diagram->description, TOPIC_RESULT, "A line marks the %s.", label->name);
}

/* States each value that has been reported. */
static void describe_bars(Description *description, const Bars *bars, uint32_t series_count)
{
    char name[2 * OBJECT_TEXT_SIZE + 16];
    description_add_text(description, TOPIC_OVERVIEW, "This is a bar chart.");
    for (uint32_t i = 0; i < BAR_SERIES_MAX && bars->stack[i].chars[0]; i++) {
        snprintf(name, sizeof(name), "\"%s\"", bars->stack[i].chars);
        description_add(description,
                        (Statement){TOPIC_OVERVIEW, "Each bar", "adds up", .object = name});
    }
    for (uint32_t i = 0; i < bars->row_count * series_count; i++) {
        const BarRow *row = &bars->rows[i / series_count];
        const Bar *bar = &row->bars[i % series_count];
        if (!bar->text.chars[0]) continue;
        snprintf(name, sizeof(name), bars->series_count > 0 ? "\"%s\", \"%s\"" : "\"%s\"",
                 row->label.chars, bars->series[i % series_count].chars);
        description_add_text(description, TOPIC_EVENTS, "%s is %s.", name, bar->text.chars);
    }
}

void bars_draw(Diagram *diagram, const Bars *bars, Rect area)
{
    if (bars->row_count == 0) return;
    if (bars->stack[0].chars[0]) draw_legend(diagram, bars, &area);
    if (bars->limit > 0) rect_take_top(&area, LABEL_HEIGHT);
    BarLayout layout = layout_of(diagram, bars, area);
    layout.axis.unit = bars->unit;
    describe_bars(&diagram->description, bars, layout.series_count);
    chart_draw_axis(diagram, &layout.axis);
    if (bars->limit > 0) draw_limit(diagram, &layout.axis, bars);
    for (uint32_t i = 0; i < bars->row_count; i++) {
        const BarRow *row = &bars->rows[i];
        float middle = area.y + ((float)i + 0.5f) * layout.row_height + layout.label_height / 2;
        float pitch = layout.bar_height + BAR_GAP;
        float top = middle - ((float)layout.series_count * pitch - BAR_GAP) / 2;
        if (row->is_node)
            diagram_node(diagram, row->node, (Point){(area.x + layout.axis.area.x) / 2 - 8, middle},
                         GLYPH_SIZE);
        else if (layout.label_height > 0) draw_label_above(diagram, &layout, row->label.chars, top);
        else diagram_label(diagram, (Point){area.x, middle}, layout.label, "%s", row->label.chars);
        for (uint32_t series = 0; series < layout.series_count; series++)
            draw_bar(diagram, bars, &layout, row, series, top + (float)series * pitch);
    }
}
