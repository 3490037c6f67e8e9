/* turn_curve.c -- draws a knob's tries as one or two charts with fixed scales and the slider as x axis; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include "viz/figures/chart/chart.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/scene/markup.h"
#include "viz/screens/lesson/slider.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define TITLE_WIDTH  236.0f
#define TITLE_HEIGHT 62.0f /* height of a chart's title if it stands above the chart */
#define SCALE_WIDTH  100.0f
#define AXIS_HEIGHT  80.0f
#define HEADROOM     44.0f
#define FEW_TRIES    4u
#define MARK_RADIUS  12.0f

typedef struct Plot {
    Diagram *diagram;
    const TurnScreen *turn;
    uint32_t measure;
    Axis scale;
    Rect track;
    bool has_goal_in_title;
    ARRAY_OF(Rect) taken; /* areas that a new label must avoid: points, labels and the goal line */
} Plot;

static bool is_wide(Rect area)
{
    return area.w > FIGURE_NARROW.w;
}

static Rect track_of(Rect area)
{
    rect_take_left(&area, SCALE_WIDTH + (is_wide(area) ? TITLE_WIDTH : 0));
    return (Rect){area.x + 32, rect_bottom(area) - AXIS_HEIGHT + 34, area.w - 72, 0};
}

static float stop_x(const Turn *turn, Rect track, uint32_t stop)
{
    return track.x + track.w * slider_position(turn, stop);
}

static double units(uint64_t thousandths)
{
    return (double)thousandths / 1000;
}

/* Formats a value with its unit, to at most three significant digits. */
static FigureText value_text(const TurnMeasure *measure, double value)
{
    FigureText text;
    TraceText unit = measure->unit;
    double step = value < 1000 ? 1 : pow(10, floor(log10(value)) - 2);
    CountText number = count_text((uint64_t)(round(value / step) * step));
    if (value < 100)
        snprintf(number.chars, sizeof(number.chars), value < 10 ? "%.2g" : "%.3g", value);
    snprintf(text.chars, sizeof(text.chars), "%s%.*s", number.chars,
             (int)(unit.size < 16 ? unit.size : 16), unit.chars);
    return text;
}

/* --- one measure --- */

/* Returns the label of the chart's goal line: "goal: " (unless the relation has a colon), the relation and a value. */
static FigureText goal_text(const TurnMeasure *measure)
{
    FigureText text, relation = figure_text(measure->relation);
    snprintf(text.chars, sizeof(text.chars), "%s%.16s%s%.20s",
             strchr(relation.chars, ':') ? "" : "goal: ", measure->goal > 0 ? relation.chars : "",
             measure->goal > 0 ? " " : "", value_text(measure, units(measure->goal)).chars);
    return text;
}

/* Draws the title of a chart. If its first word names a node, that word is drawn as the node's symbol. */
static void draw_title(const Plot *plot, Point at, float width)
{
    const TurnMeasure *measure = &plot->turn->turn.measures[plot->measure];
    Diagram *diagram = plot->diagram;
    Text text = {0};
    NodeLook look;
    markup_plain(measure->title, &text);
    const char *words = text_chars(&text);
    TraceText name = {words, (uint32_t)strcspn(words, " ")};
    float indent = 0;
    if (plot->has_goal_in_title) at.y -= 20;
    if (figure_find_node(plot->turn->source.model, name, &look)) {
        indent = diagram_node_width(diagram, look, 36);
        diagram_node(diagram, look, (Point){at.x + indent / 2, at.y}, 36);
        words += name.size + (words[name.size] == ' ');
        indent += 8;
    }
    Paragraph title = paragraph_wrap(
        diagram, (TextStyle){.size = 24, .weight = WEIGHT_SEMIBOLD, .width = width - indent},
        words);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, words);
    paragraph_draw(diagram, &title, (Point){at.x + indent, at.y});
    text_clear(&text);
    markup_plain(measure->note, &text);
    Paragraph note = paragraph_wrap(
        diagram,
        (TextStyle){.size = TEXT_SIZE_SMALL, .color = diagram->colors.text2, .width = width},
        text_chars(&text));
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text_chars(&text));
    paragraph_draw(diagram, &note, (Point){at.x, at.y + (title.height + note.height) / 2 + 8});
    if (plot->has_goal_in_title)
        diagram_label(
            diagram, (Point){at.x, at.y + title.height / 2 + note.height + 26},
            (TextStyle){.size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .width = width}, "%s",
            goal_text(measure).chars);
    text_deinit(&text);
}

static Point place_of(const Plot *plot, const TriedStop *tried)
{
    return (Point){stop_x(&plot->turn->turn, plot->track, tried->stop),
                   axis_position(&plot->scale,
                                 fmin(units(tried->values[plot->measure].number), plot->scale.to))};
}

/* Draws a label in the chart. Returns false, and draws nothing, if a data point or another label is in the way. */
static bool place_label(Plot *plot, Point center, TextStyle style, const char *text)
{
    Rect area = plot->scale.area;
    float width = diagram_text_width(plot->diagram, style, text) + 8;
    Rect rect = {fmaxf(fminf(center.x - width / 2, rect_right(area) - width), area.x - 8),
                 center.y - 11, width, 22};
    if (rect_bottom(rect) > rect_bottom(area)) return false;
    if (rect_meets_any(rect, plot->taken.items, plot->taken.count)) return false;
    array_push(NULL, &plot->taken, rect);
    diagram_object(plot->diagram, OBJECT_LABEL, HOST_NONE, text);
    draw_rect(&plot->diagram->list, rect, 6, style.on ? style.on : plot->diagram->colors.stage,
              STROKE_NONE);
    diagram_text(plot->diagram, (Point){rect.x + 4, center.y}, style, text);
    return true;
}

static void label_values(Plot *plot, bool is_chosen)
{
    const TurnScreen *turn = plot->turn;
    const Theme *colors = &plot->diagram->colors;
    for (uint32_t i = 0; i < turn->tried.count; i++) {
        const TriedStop *tried = &turn->tried.items[i];
        if ((tried->stop == turn->choice) != is_chosen) continue;
        MeasuredValue value = tried->values[plot->measure];
        FigureText text = value_text(&turn->turn.measures[plot->measure], units(value.number));
        Point at = place_of(plot, tried);
        TextStyle style = {.size = TEXT_SIZE_SMALL,
                           .weight = is_chosen ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                           .on = is_chosen ? colors->raised : colors->stage,
                           .color = value.meets_goal ? colors->text : colors->danger_text};
        float beside = diagram_text_width(plot->diagram, style, text.chars) / 2 + 22;
        Point places[] = {{at.x, at.y - 28},
                          {at.x, at.y + 28},
                          {at.x + beside, at.y},
                          {at.x - beside, at.y},
                          {at.x, at.y - 44}};
        for (uint32_t k = 0; k < sizeof(places) / sizeof(places[0]); k++) {
            if (place_label(plot, places[k], style, text.chars)) break;
        }
    }
}

/* Labels the horizontal line that marks the goal's value, at the first free place along it. */
static void label_goal(Plot *plot, const TurnMeasure *measure)
{
    FigureText text = goal_text(measure);
    Rect area = plot->scale.area;
    TextStyle style = {.size = TEXT_SIZE_SMALL, .color = plot->diagram->colors.text2};
    float y = axis_position(&plot->scale, units(measure->goal));
    for (uint32_t i = 0; i < 3 * 11; i++) {
        Point at = {area.x + area.w * (float)(i % 11) / 10, y + (i < 11   ? -15.0f
                                                                 : i < 22 ? 15.0f
                                                                          : -30.0f)};
        if (place_label(plot, at, style, text.chars)) return;
    }
}

/* Draws the data point of a try. A value beyond the scale is drawn as a triangle at the top of the scale. */
static void draw_mark(Plot *plot, const TriedStop *tried, bool has_goal)
{
    Diagram *diagram = plot->diagram;
    MeasuredValue value = tried->values[plot->measure];
    Point at = place_of(plot, tried);
    float radius = MARK_RADIUS + (tried->stop == plot->turn->choice ? 3.0f : 0.0f);
    Rect rect = {at.x - radius, at.y - radius, 2 * radius, 2 * radius};
    Point triangle[] = {{at.x, rect.y}, {rect_right(rect), at.y + 8}, {rect.x, at.y + 8}};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "try");
    if (units(value.number) > plot->scale.to)
        draw_polygon(&diagram->list, triangle, 3,
                     value.meets_goal ? diagram->colors.text : diagram->colors.danger_text,
                     STROKE_NONE);
    else if (!has_goal)
        draw_disc(&diagram->list, at, radius - 4, diagram->colors.text, STROKE_NONE);
    else if (value.meets_goal) symbol_success(diagram, at, radius);
    else symbol_error(diagram, at, radius);
    array_push(NULL, &plot->taken, rect);
}

/* Returns the smallest round interval between the ticks of the y axis that leaves room for their labels. */
static double scale_step(double max, float height)
{
    double step = axis_step(max * 40 / (double)fmaxf(height, 40));
    return max >= 1 ? fmax(step, 1) : step;
}

/* Connects the chart's points for neighbouring tries. It draws no line from a try that meets the goal to one that does
 * not if untried values lie between them, because the line would suggest where the threshold is. */
static void join_tries(const Plot *plot)
{
    for (uint32_t i = 1; i < plot->turn->tried.count; i++) {
        const TriedStop *to = &plot->turn->tried.items[i], *from = to - 1;
        bool crosses =
            from->values[plot->measure].meets_goal != to->values[plot->measure].meets_goal;
        if (crosses && to->stop > from->stop + 1) continue;
        diagram_object(plot->diagram, OBJECT_SHAPE, HOST_NONE, "segment");
        draw_line(&plot->diagram->list, place_of(plot, from), place_of(plot, to),
                  stroke_dashed(plot->diagram->colors.text2, 2.5f, 3, 6));
    }
}

static void describe_measure(const Plot *plot)
{
    const Turn *knob = &plot->turn->turn;
    const TurnMeasure *measure = &knob->measures[plot->measure];
    Description *description = &plot->diagram->description;
    bool has_goal = measure->relation.size > 0;
    Text title = {0}, note = {0};
    markup_plain(measure->title, &title);
    markup_plain(measure->note, &note);
    description_add_text(description, TOPIC_EVENTS, "A chart plots \"%s\" for each try%s%s%s.",
                         text_chars(&title), has_goal ? " (" : "",
                         has_goal ? goal_text(measure).chars : "", has_goal ? ")" : "");
    if (measure->note.size > 0)
        description_add_text(description, TOPIC_EVENTS, "Its note says: %s", text_chars(&note));
    text_deinit(&title);
    text_deinit(&note);
    if (plot->turn->tried.count == 0)
        description_add_text(description, TOPIC_VERDICT, "There is no try yet.");
    for (uint32_t i = 0; i < plot->turn->tried.count; i++) {
        const TriedStop *tried = &plot->turn->tried.items[i];
        MeasuredValue value = tried->values[plot->measure];
        description_add_text(description, TOPIC_EVENTS, "With %s it is %s%s.",
                             figure_text(knob->choices.items[tried->stop].label).chars,
                             value_text(measure, units(value.number)).chars,
                             !has_goal          ? ""
                             : value.meets_goal ? ", which meets the goal"
                                                : ", which misses the goal");
    }
}

static void draw_measure(Plot *plot, Rect area)
{
    Diagram *diagram = plot->diagram;
    const TurnScreen *turn = plot->turn;
    const TurnMeasure *measure = &turn->turn.measures[plot->measure];
    FigureText unit = figure_text(measure->unit);
    bool has_goal = measure->relation.size > 0;
    plot->scale =
        (Axis){.area = area,
               .is_vertical = true,
               .to = units(measure->max),
               .step = scale_step(units(measure->max), area.h),
               .unit = measure->unit.size > 3 ? NULL : unit.chars + (unit.chars[0] == ' ')};
    chart_draw_axis(diagram, &plot->scale);
    float y = axis_position(&plot->scale, units(measure->goal));
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "curve");
    if (has_goal) {
        draw_line(&diagram->list, (Point){area.x, y}, (Point){rect_right(area), y},
                  stroke_dashed(diagram->colors.text2, 2, 8, 6));
        array_push(NULL, &plot->taken, ((Rect){area.x, y - 1, area.w, 2}));
    }
    join_tries(plot);
    for (uint32_t i = 0; i < turn->tried.count; i++)
        draw_mark(plot, &turn->tried.items[i], has_goal);
    label_values(plot, true);
    /* With many tries, label the line that marks the goal before the points, whose labels could leave it no room. */
    bool is_crowded = turn->tried.count > FEW_TRIES;
    if (!is_crowded) label_values(plot, false);
    if (has_goal && !plot->has_goal_in_title) label_goal(plot, measure);
    if (is_crowded) label_values(plot, false);
    array_deinit(NULL, &plot->taken);
}

/* --- the whole curve --- */

/* Labels as many of the slider's positions as there is room for, and always the selected one. */
static void label_stops(Diagram *diagram, const TurnScreen *turn, Rect track)
{
    const Turn *knob = &turn->turn;
    TextStyle usual = {.size = TEXT_SIZE_SMALL, .color = diagram->colors.text3};
    TextStyle bold = {.size = TEXT_SIZE_LABEL, .weight = WEIGHT_BOLD};
    Plot plot = {
        .diagram = diagram,
        .scale.area = {track.x - SCALE_WIDTH, track.y, track.w + SCALE_WIDTH + 48, AXIS_HEIGHT}};
    float widest = 0;
    for (uint32_t i = 0; i < knob->choices.count; i++) {
        FigureText label = figure_text(knob->choices.items[i].label);
        widest = fmaxf(widest, diagram_text_width(diagram, usual, label.chars));
        if (i == turn->choice)
            place_label(&plot, (Point){stop_x(knob, track, i), track.y + 31}, bold, label.chars);
    }
    uint32_t every = (uint32_t)ceilf((widest + 14) * (float)(knob->choices.count - 1) / track.w);
    for (uint32_t i = 0; i < knob->choices.count; i += every)
        place_label(&plot, (Point){stop_x(knob, track, i), track.y + 31}, usual,
                    figure_text(knob->choices.items[i].label).chars);
    array_deinit(NULL, &plot.taken);
}

void curve_slider_draw(LessonScreen *screen)
{
    Rect area = controls_curve_area(screen), track = track_of(area);
    float margin = track.w * TURN_TRACK_MARGIN / (1 - 2 * TURN_TRACK_MARGIN);
    paragraph_label(&screen->surface.page, (Point){area.x, track.y},
                    (TextStyle){.size = 24, .weight = WEIGHT_SEMIBOLD, .width = TITLE_WIDTH + 60},
                    figure_text(screen->turn.turn.label).chars);
    slider_draw(screen, (Rect){track.x - margin, track.y - 24, track.w + 2 * margin, 48});
    label_stops(&screen->surface.page, &screen->turn, track);
}

bool curve_is_shown(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    if (turn->turn.measure_count == 0) return false;
    for (uint32_t i = turn->first + 1; i < turn->beats.count; i++) {
        const Beat *scene = &turn->beats.items[i];
        if (scene->end.time > scene->begin.time ||
            beat_text(turn->source.model->trace, scene).size > 0)
            return !turn_is_playing(screen);
    }
    return true;
}

void curve_draw(LessonScreen *screen)
{
    TurnScreen *turn = &screen->turn;
    Diagram *diagram = &turn->curve;
    bool is_bare = surface_is_bare(&screen->surface);
    Rect area = is_bare ? screen->surface.bare_area : controls_curve_area(screen),
         track = track_of(area);
    float height = (area.h - AXIS_HEIGHT) / (float)turn->turn.measure_count;
    diagram_begin(diagram, screen->source.metrics, &screen->surface.page.palette);
    for (uint32_t i = 0; i < turn->turn.measure_count; i++) {
        Plot plot = {.diagram = diagram, .turn = turn, .measure = i, .track = track};
        plot.has_goal_in_title = is_wide(area) && turn->turn.measures[i].relation.size > 0;
        Rect room = rect_take_top(&area, height);
        Rect title = is_wide(area) ? rect_take_left(&room, TITLE_WIDTH)
                                   : rect_take_top(&room, TITLE_HEIGHT + 16);
        draw_title(&plot, (Point){title.x, rect_center(title).y - 4}, title.w);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "chosen");
        if (turn->choice < turn->turn.choices.count)
            draw_rect(
                &diagram->list,
                (Rect){stop_x(&turn->turn, track, turn->choice) - 22, room.y + 16, 44, room.h - 16},
                8, diagram->colors.raised, STROKE_NONE);
        rect_take_left(&room, SCALE_WIDTH);
        rect_take_top(&room, HEADROOM + 12);
        draw_measure(&plot, room);
        describe_measure(&plot);
    }
    track.y -= 24;
    if (is_bare) label_stops(diagram, turn, track); /* the browser draws the slider itself */
    diagram_finish(diagram);
}
