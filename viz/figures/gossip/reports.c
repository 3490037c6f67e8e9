/* reports.c -- see reports.h. */
#include "viz/figures/gossip/reports.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/lineup.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define LABELS_WIDTH  230.0f
#define TRUTH_HEIGHT  116.0f
#define TABLE_GAP     12.0f
#define HEADER_HEIGHT 88.0f
#define ROW_HEIGHT    76.0f /* largest height of the table row with one node's view of the others */
#define PADDING       20.0f
#define REPORTERS_MAX 5u
#define LABELS_NARROW 184.0f

/* In portrait the table is transposed: a row for each node, and a column for each reporter. */
#define TRUTH_WIDTH     104.0f
#define NAMES_WIDTH     60.0f
#define COLUMNS_MAX     3u
#define OPERATOR_HEIGHT 80.0f

static uint32_t find_reporters(const FigureInput *input, const Lineup *lineup, HostId *reporters)
{
    uint32_t count = 0, most = lineup->is_column ? COLUMNS_MAX : REPORTERS_MAX;
    reporters[0] = figure_node_option(input, "observer");
    if (reporters[0] != HOST_NONE) return 1;
    for (uint32_t i = 0; i < lineup->count && count < most; i++) {
        if (figure_is_voter(input->model, lineup->hosts[i])) reporters[count++] = lineup->hosts[i];
    }
    return count;
}

/* Draws the nodes in their true states. */
static void draw_truth(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    Point at = {input->area.x + PADDING, rect_center(lineup->row).y};
    TextStyle style = {24, WEIGHT_BOLD, .width = LABELS_WIDTH};
    if (lineup->is_column) {
        at = (Point){rect_center(lineup->row).x, lineup->row.y - HEADER_HEIGHT / 2};
        style.align = ALIGN_CENTER;
        style.width = TRUTH_WIDTH;
    }
    paragraph_label(diagram, at, style, "True state");
    lineup_draw(diagram, input, lineup);
}

/* Draws the figure's client as a laptop no larger than `screen`. */
static void draw_operator(Diagram *diagram, const FigureInput *input, Rect screen)
{
    for (uint32_t i = 0; i < input->model->hosts.count; i++) {
        if (!figure_has_actor(input, (HostId)i) || !figure_is_client(input, (HostId)i)) continue;
        ClientLook look = figure_client_look(input->model, (HostId)i);
        screen.w = fminf(diagram_client_width(diagram, look), screen.w);
        diagram_client(diagram, look, screen);
        return;
    }
}

/* Draws the names of the nodes into `strip`, the table's header row or header column. */
static void draw_names(Diagram *diagram, const FigureInput *input, const Lineup *lineup, Rect strip)
{
    for (uint32_t i = 0; i < lineup->count; i++) {
        Rect cell = lineup_cell(lineup, i);
        Point at = {rect_center(cell).x, rect_bottom(strip) - 30};
        TextStyle style = {lineup->node_size < NODE_SIZE ? TEXT_SIZE_SMALL : 28, WEIGHT_BOLD,
                           .align = ALIGN_CENTER, .width = cell.w};
        if (lineup->is_column) {
            at = (Point){rect_center(strip).x, rect_center(cell).y};
            style.size = 24;
            style.width = strip.w;
        }
        diagram_label(diagram, at, style, "%s",
                      input->model->state.hosts.items[lineup->hosts[i]].name);
    }
}

/* Draws the table cell with what `reporter` says of `subject`: ok, PFAIL or FAIL, in a coloured box if that fits. */
static void draw_entry(Diagram *diagram, const FigureInput *input, HostId reporter, HostId subject,
                       Rect cell)
{
    const TraceState *state = &input->model->state;
    NodeId node = state->hosts.items[subject].node;
    uint16_t flags = node == NODE_NONE ? 0 : state_belief(state, reporter, node)->flags;
    const char *text = flags & FLAG_FAIL    ? "FAIL"
                       : flags & FLAG_PFAIL ? "PFAIL"
                       : flags              ? "ok"
                                            : "?";
    FlagKind kind = flags & FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    bool is_failing = flags & (FLAG_FAIL | FLAG_PFAIL);
    relation_state_with(diagram, input,
                        (Relation){TOPIC_RESULT, reporter, "reports", "report", .object = subject},
                        "as %s", flags ? text : "unknown");
    char name[OBJECT_TEXT_SIZE];
    snprintf(name, sizeof(name), "%u: %s", subject, text);
    if (is_failing && diagram_flag_width(diagram, kind, text) <= cell.w) {
        diagram_flag(diagram, reporter, kind, text, rect_center(cell), ALIGN_CENTER)->id += subject;
        return;
    }
    diagram_object(diagram, OBJECT_LABEL, reporter, name);
    diagram_text(
        diagram, rect_center(cell),
        (TextStyle){.size = is_failing ? TEXT_SIZE_SMALL : 24,
                    .align = ALIGN_CENTER,
                    .color = is_failing ? diagram->colors.danger_text : diagram->colors.text2},
        text);
}

/* Draws what `reporter` says of each node into `strip`, its row or column of the table. */
static void draw_entries(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                         HostId reporter, Rect strip)
{
    const TraceState *state = &input->model->state;
    if (!state_runs_node(&state->hosts.items[reporter])) {
        Point at = rect_center(strip);
        if (!lineup->is_column) at.x = rect_center(lineup->row).x;
        paragraph_label(diagram, at,
                        (TextStyle){24, .align = ALIGN_CENTER, .color = diagram->colors.danger_text,
                                    .width = strip.w - 8},
                        "no reply");
        relation_state(diagram, input,
                       (Relation){TOPIC_RESULT, reporter, "gives no report", "give no report",
                                  .object = HOST_NONE});
        return;
    }
    for (uint32_t i = 0; i < lineup->count; i++) {
        Rect cell = lineup_cell(lineup, i);
        draw_entry(diagram, input, reporter, lineup->hosts[i],
                   lineup->is_column ? (Rect){strip.x, cell.y, strip.w, cell.h}
                                     : (Rect){cell.x, strip.y, cell.w, strip.h});
    }
}

static void draw_report(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                        HostId reporter, Rect row)
{
    const TraceState *state = &input->model->state;
    float y = rect_center(row).y;
    diagram_object(diagram, OBJECT_SHAPE, reporter, "report");
    draw_line(&diagram->list, (Point){row.x + PADDING, row.y},
              (Point){rect_right(row) - PADDING, row.y}, stroke_solid(diagram->colors.line, 1));
    diagram_label(diagram, (Point){row.x + PADDING, y},
                  (TextStyle){24, WEIGHT_BOLD, .width = LABELS_WIDTH - PADDING}, "%s reports",
                  state->hosts.items[reporter].name);
    draw_entries(diagram, input, lineup, reporter, row);
}

static void draw_panel(Diagram *diagram, Rect rect)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "reports");
    diagram->background = diagram->colors.hull1;
    draw_rect(&diagram->list, rect, 16, diagram->background, stroke_solid(diagram->colors.line, 1));
}

static void draw_column(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                        HostId reporter, Rect column)
{
    NodeLook look = figure_node_look(input->model, reporter);
    Point at = {rect_center(column).x, column.y - 56};
    TextStyle style = {24, WEIGHT_BOLD, .align = ALIGN_CENTER, .width = column.w};
    diagram_label(diagram, (Point){at.x, at.y + 10}, style, "%s", look.name);
    style.size = TEXT_SIZE_SMALL;
    diagram_label(diagram, (Point){at.x, column.y - 18}, style, "reports");
    draw_entries(diagram, input, lineup, reporter, column);
}

static void draw_transposed(Diagram *diagram, const FigureInput *input)
{
    Rect table = input->area, truth = rect_take_left(&table, TRUTH_WIDTH);
    rect_take_left(&table, TABLE_GAP);
    rect_take_bottom(&table, PADDING + 4); /* room for the number of nodes that are left out */
    truth = (Rect){truth.x, table.y + OPERATOR_HEIGHT + HEADER_HEIGHT, truth.w,
                   table.h - OPERATOR_HEIGHT - HEADER_HEIGHT};
    Lineup lineup = lineup_of(input, truth);
    HostId reporters[REPORTERS_MAX];
    uint32_t count = find_reporters(input, &lineup, reporters);
    draw_truth(diagram, input, &lineup);
    lineup_draw_omitted(diagram, input, &lineup);
    draw_panel(diagram, table);
    for (uint32_t i = 0; i < lineup.count; i++) {
        float y = lineup_cell(&lineup, i).y;
        draw_line(&diagram->list, (Point){table.x + 10, y}, (Point){rect_right(table) - 10, y},
                  stroke_solid(diagram->colors.line, 1));
    }
    draw_operator(diagram, input,
                  (Rect){table.x + PADDING + 8, table.y + 14, table.w - 3 * PADDING, 46});
    table = (Rect){table.x, truth.y, table.w, truth.h};
    draw_names(diagram, input, &lineup, rect_take_left(&table, NAMES_WIDTH));
    for (uint32_t i = 0; i < count; i++)
        draw_column(diagram, input, &lineup, reporters[i], rect_column(table, i, count, 0));
}

void reports_draw(Diagram *diagram, const FigureInput *input)
{
    if (figure_is_portrait(input)) {
        draw_transposed(diagram, input);
        return;
    }
    float labels = figure_is_narrow(input) ? LABELS_NARROW : LABELS_WIDTH;
    Rect area = rect_inset(input->area, 0, PADDING);
    Lineup lineup =
        lineup_of(input, (Rect){area.x + labels, area.y, area.w - labels, TRUTH_HEIGHT});
    HostId reporters[REPORTERS_MAX];
    uint32_t count = find_reporters(input, &lineup, reporters);
    float room = area.h - TRUTH_HEIGHT - TABLE_GAP - HEADER_HEIGHT;
    float height = fminf(ROW_HEIGHT, room / fmaxf((float)count, 1));
    area = rect_inset(area, 0, floorf((room - height * (float)count) / 2));
    lineup.row.y = rect_take_top(&area, TRUTH_HEIGHT + TABLE_GAP).y;
    draw_truth(diagram, input, &lineup);
    lineup_draw_omitted(diagram, input, &lineup);

    draw_panel(diagram, area);
    draw_operator(diagram, input,
                  (Rect){area.x + PADDING + 12, area.y + 14, labels - 2 * PADDING, 54});
    draw_names(diagram, input, &lineup, rect_take_top(&area, HEADER_HEIGHT));
    for (uint32_t i = 0; i < count; i++)
        draw_report(diagram, input, &lineup, reporters[i], rect_take_top(&area, height));
}

Cue reports_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_FAILED || record->type == TRACE_CLEARED)
        return figure_is_voter(input->model, record->host) ? CUE_CONCURRENT : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
