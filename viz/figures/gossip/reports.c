/* reports.c -- see reports.h. */
#include "viz/figures/gossip/reports.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/lineup.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define LABELS_WIDTH  230.0f
#define TRUTH_HEIGHT  116.0f
#define TABLE_GAP     12.0f
#define HEADER_HEIGHT 88.0f
#define ROW_HEIGHT    76.0f /* at most */
#define PADDING       20.0f
#define REPORTERS_MAX 5u

static uint32_t find_reporters(const FigureInput *input, const Lineup *lineup, HostId *reporters)
{
    uint32_t count = 0;
    reporters[0] = figure_node_option(input, "observer");
    if (reporters[0] != HOST_NONE) return 1;
    for (uint32_t i = 0; i < lineup->count && count < REPORTERS_MAX; i++) {
        if (figure_is_voter(input->model, lineup->hosts[i])) reporters[count++] = lineup->hosts[i];
    }
    return count;
}

/* With `hide = "truth"`, the row keeps its place, and shows what an operator sees of it. */
static void draw_truth(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    diagram_label(diagram, (Point){input->area.x + PADDING, rect_center(lineup->row).y},
                  (TextStyle){.size = 24, .weight = WEIGHT_BOLD}, "True state");
    if (!figure_lists(input, "hide", "truth")) {
        lineup_draw(diagram, input, lineup);
        return;
    }
    Rect cover = rect_inset(lineup->row, 8, PADDING);
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "unknown");
    draw_rect(&diagram->list, cover, 13, COLOR_NONE, stroke_dashed(diagram->colors.text3, 2, 6, 5));
    diagram_text(diagram, rect_center(cover),
                 (TextStyle){24, .align = ALIGN_CENTER, .color = diagram->colors.text2}, "unknown");
}

static void draw_header(Diagram *diagram, const FigureInput *input, const Lineup *lineup, Rect row)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (!figure_has_actor(input, (HostId)i) || !figure_is_client(input, (HostId)i)) continue;
        ClientLook look = figure_client_look(model, (HostId)i);
        float width = fminf(diagram_client_width(diagram, look), LABELS_WIDTH - 2 * PADDING);
        diagram_client(diagram, look, (Rect){row.x + PADDING + 12, row.y + 14, width, 54});
        break;
    }
    for (uint32_t i = 0; i < lineup->count; i++) {
        Rect cell = lineup_cell(lineup, i);
        TextStyle style = {lineup->node_size < NODE_SIZE ? TEXT_SIZE_SMALL : 28, WEIGHT_BOLD,
                           .align = ALIGN_CENTER, .width = cell.w};
        diagram_label(diagram, (Point){rect_center(cell).x, rect_bottom(row) - 30}, style, "%s",
                      model->state.hosts.items[lineup->hosts[i]].name);
    }
}

/* A flag that is too wide for its cell is drawn as a text. */
static void draw_entry(Diagram *diagram, const TraceState *state, HostId reporter, HostId subject,
                       Rect cell)
{
    NodeId node = state->hosts.items[subject].node;
    uint16_t flags = node == NODE_NONE ? 0 : state_belief(state, reporter, node)->flags;
    const char *text = flags & FLAG_FAIL    ? "FAIL"
                       : flags & FLAG_PFAIL ? "PFAIL"
                       : flags              ? "ok"
                                            : "?";
    FlagKind kind = flags & FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    bool is_failing = flags & (FLAG_FAIL | FLAG_PFAIL);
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

static void draw_report(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                        HostId reporter, Rect row)
{
    const TraceState *state = &input->model->state;
    float y = rect_center(row).y;
    diagram_object(diagram, OBJECT_SHAPE, reporter, "report");
    draw_line(&diagram->list, (Point){row.x + PADDING, row.y},
              (Point){rect_right(row) - PADDING, row.y}, stroke_solid(diagram->colors.line, 1));
    if (figure_lists(input, "hide", "truth")) {
        NodeLook look = figure_node_look(input->model, reporter);
        float size = fminf(row.h - 8, 56), width = diagram_node_width(diagram, look, size);
        diagram_node(diagram, look, (Point){row.x + PADDING + width / 2, y}, size);
        diagram_label(diagram, (Point){row.x + PADDING + width + 10, y},
                      (TextStyle){.size = 24, .weight = WEIGHT_BOLD}, "reports");
    } else {
        diagram_label(diagram, (Point){row.x + PADDING, y},
                      (TextStyle){24, WEIGHT_BOLD, .width = LABELS_WIDTH - PADDING}, "%s reports",
                      state->hosts.items[reporter].name);
    }
    if (!state_runs_node(&state->hosts.items[reporter])) {
        diagram_label(diagram, (Point){rect_center(lineup->row).x, y},
                      (TextStyle){24, .align = ALIGN_CENTER, .color = diagram->colors.danger_text},
                      "no reply");
        return;
    }
    for (uint32_t i = 0; i < lineup->count; i++) {
        Rect cell = lineup_cell(lineup, i);
        draw_entry(diagram, state, reporter, lineup->hosts[i],
                   (Rect){cell.x, row.y, cell.w, row.h});
    }
}

void reports_draw(Diagram *diagram, const FigureInput *input)
{
    Rect area = rect_inset(input->area, 0, PADDING);
    Lineup lineup = lineup_of(
        input, (Rect){area.x + LABELS_WIDTH, area.y, area.w - LABELS_WIDTH, TRUTH_HEIGHT});
    HostId reporters[REPORTERS_MAX];
    uint32_t count = find_reporters(input, &lineup, reporters);
    float room = area.h - TRUTH_HEIGHT - TABLE_GAP - HEADER_HEIGHT;
    float height = fminf(ROW_HEIGHT, room / fmaxf((float)count, 1));
    area = rect_inset(area, 0, floorf((room - height * (float)count) / 2));
    lineup.row.y = rect_take_top(&area, TRUTH_HEIGHT + TABLE_GAP).y;
    draw_truth(diagram, input, &lineup);
    lineup_draw_omitted(diagram, input, &lineup);

    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "reports");
    diagram->background = diagram->colors.hull1;
    draw_rect(&diagram->list, area, 16, diagram->background, stroke_solid(diagram->colors.line, 1));
    draw_header(diagram, input, &lineup, rect_take_top(&area, HEADER_HEIGHT));
    for (uint32_t i = 0; i < count; i++)
        draw_report(diagram, input, &lineup, reporters[i], rect_take_top(&area, height));
}

Cue reports_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_FAILED || record->type == TRACE_CLEARED)
        return figure_is_voter(input->model, record->host) ? CUE_CONCURRENT : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
