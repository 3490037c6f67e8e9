/* meters.c -- see meters.h. */
#include "viz/figures/election/meters.h"

#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#define METER_HEIGHT 130.0f /* largest height of a quorum meter: a row of voters with its texts */
#define TEXT_HEIGHT  82.0f  /* height of the two lines of text above and below a row of voters */
#define METER_GAP    36.0f  /* largest gap between the two quorum meters */
#define BOX_WIDTH    128.0f /* largest width of a voter's box */
#define BOX_GAP      10.0f
#define QUORUM_GAP   14.0f /* extra gap in a row of voters, at the line that marks the quorum */
#define NAMED_MAX    6u
#define MARK_WIDTH   22.0f

static void draw_mark(Diagram *diagram, const Voters *meter, VoterState state, Point at)
{
    const Theme *colors = &diagram->colors;
    if (state == VOTER_COUNTED && meter->counts_votes)
        symbol_diamond(diagram, at, 10, colors->ink, STROKE_NONE);
    else if (state == VOTER_COUNTED) symbol_tick(diagram, at, 8, colors->ink, 3);
    else if (state == VOTER_SILENT) symbol_cross(diagram, at, 7, colors->danger_text, 3);
    else if (state == VOTER_REFUSED)
        draw_line(&diagram->list, (Point){at.x - 8, at.y}, (Point){at.x + 8, at.y},
                  stroke_round(colors->danger_text, 4));
}

static void draw_voter(Diagram *diagram, const Voters *meter, Voter voter, const char *name,
                       bool has_mark, Rect box)
{
    const Theme *colors = &diagram->colors;
    DiagramObject *object = diagram_object(diagram, OBJECT_VOTER, voter.host, meter->name);
    object->state = voter.state;
    object->bounds = box;
    bool is_counted = voter.state == VOTER_COUNTED, is_narrow = box.w < MARK_WIDTH;
    Stroke edge = is_counted                                  ? stroke_solid(colors->text, 2)
                  : voter.state == VOTER_PENDING && is_narrow ? stroke_solid(colors->text3, 1.5f)
                  : voter.state == VOTER_PENDING ? stroke_dashed(colors->text2, 2, 6, 5)
                  : voter.state == VOTER_REFUSED || is_narrow ? stroke_solid(colors->danger_text, 2)
                                                              : stroke_solid(colors->ghost, 2);
    Color fill = is_counted ? colors->text : diagram->background;
    draw_rect(&diagram->list, rect_inset(box, fminf(1, box.w / 4), 1), fminf(8, box.w / 4), fill,
              edge);
    if (is_narrow) return;

    TextStyle style = {.size = box.w > 96 ? 24 : TEXT_SIZE_SMALL,
                       .weight = WEIGHT_BOLD,
                       .color = is_counted                    ? colors->ink
                                : voter.state == VOTER_SILENT ? colors->text3
                                                              : colors->text2,
                       .on = fill};
    float mark = !has_mark ? 0 : box.w > 96 ? MARK_WIDTH + 8 : MARK_WIDTH;
    style.width = box.w - mark - 6;
    bool has_name = name[0] && meter->boxes.count <= NAMED_MAX && style.width >= 24;
    float width = has_name ? diagram_text_width(diagram, style, name) : 0;
    Point center = rect_center(box);
    float left = has_name ? center.x - (mark + width) / 2 : center.x - MARK_WIDTH / 2 + 1;
    if (has_name) diagram_text(diagram, (Point){left + mark, center.y}, style, name);
    if (has_mark)
        draw_mark(diagram, meter, voter.state, (Point){left + MARK_WIDTH / 2 - 1, center.y});
}

/* Whether the box that stands for a voter gets a symbol, such as a cross. When failure reports are counted, a voter
 * that is unreachable but up gets none, because a cross would suggest that it has really failed. */
static bool is_marked(const Model *model, const Voters *meter, Voter voter)
{
    if (voter.state != VOTER_SILENT) return voter.state != VOTER_PENDING;
    return !meter->counts_reports || voter.host == HOST_NONE ||
           figure_node_look(model, voter.host).is_down;
}

void meters_draw_boxes(Diagram *diagram, const Model *model, const Voters *meter, Rect row)
{
    uint32_t count = meter->boxes.count, quorum = voters_quorum(meter);
    if (count == 0) return;
    float gap = count <= 3 ? BOX_GAP : fminf(6, row.w / (float)count / 4);
    float step = fminf((row.w - QUORUM_GAP + gap) / (float)count, BOX_WIDTH + gap);
    for (uint32_t i = 0; i < count; i++) {
        Voter voter = meter->boxes.items[i];
        Rect box = {row.x + (float)i * step + (i >= quorum ? QUORUM_GAP : 0), row.y, step - gap,
                    row.h};
        draw_voter(diagram, meter, voter,
                   voter.host == HOST_NONE ? "" : model->state.hosts.items[voter.host].name,
                   is_marked(model, meter, voter), box);
    }
    float x = row.x + (float)quorum * step + (QUORUM_GAP - gap) / 2;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, meter->name);
    draw_line(&diagram->list, (Point){x, row.y - 6}, (Point){x, rect_bottom(row) + 6},
              stroke_round(diagram->colors.text, 3));
}

static void describe_voter(Diagram *diagram, const FigureInput *input, const Voters *meter,
                           HostId host)
{
    Relation relation = {TOPIC_RESULT, meter->counter, "reaches", .object = host};
    if (meter->counts_votes)
        relation = (Relation){TOPIC_RESULT, host, "has voted for", "have voted for",
                              .object = meter->counter};
    else if (meter->is_decided)
        relation = (Relation){TOPIC_RESULT, host, "has suspected", "have suspected",
                              .object = meter->subject};
    else if (meter->counts_reports)
        relation = (Relation){TOPIC_RESULT, host, "suspects", "suspect", .object = meter->subject};
    if (relation.subject != relation.object) relation_state(diagram, input, relation);
}

void meters_describe(Diagram *diagram, const FigureInput *input, const Voters *meter)
{
    const Model *model = input->model;
    if (meter->placeholder && meter->outcome)
        description_add_text(&diagram->description, TOPIC_RESULT, "%s %s",
                             describe_host(model, meter->subject), meter->outcome);
    for (uint32_t i = 0; i < meter->counted && meter->boxes.count <= NAMED_MAX; i++)
        describe_voter(diagram, input, meter, meter->boxes.items[i].host);
    if (meter->size > 0 && (meter->counted > 0 || !meter->explains)) {
        Text text = {0};
        text_append(&text, "%s ", describe_host(model, meter->counter));
        if (meter->counts_reports)
            text_append(&text, "%s failure reports about %s from",
                        meter->is_decided ? "has counted" : "counts",
                        describe_host(model, meter->subject));
        else text_append(&text, "%s", meter->counts_votes ? "has votes from" : "reaches");
        text_append(&text, " %u of %u primaries", meter->counted, meter->size);
        if (meter->epoch > 0) text_append(&text, " in epoch %" PRIu64, meter->epoch);
        if (meter->outcome) text_append(&text, ", %s", meter->outcome);
        else if (meter->counted >= voters_quorum(meter)) text_append(&text, ", which is a quorum");
        else text_append(&text, ", but a quorum is %u", voters_quorum(meter));
        description_add_text(&diagram->description, TOPIC_RESULT, "%s", text.chars);
        text_deinit(&text);
    }
    if (meter->explains)
        description_add_text(&diagram->description, TOPIC_RESULT, "%s", meter->answer);
}

static void draw_placeholder(Diagram *diagram, const Voters *meter, Rect row)
{
    Color color = meter->is_harm ? diagram->colors.danger_text : diagram->colors.text2;
    TextStyle style = {
        .size = 24, .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .color = color};
    row.w = diagram_text_width(diagram, style, meter->placeholder) + 48;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, meter->placeholder);
    draw_rect(&diagram->list, rect_inset(row, 1, 1), 8, COLOR_NONE, stroke_dashed(color, 2, 6, 5));
    diagram_text(diagram, rect_center(row), style, meter->placeholder);
}

/* Draws a quorum meter (a box for each voter) and frees it. While a lesson's question is open, a meter that has counted
 * nothing is left out, because its boxes would reveal which nodes can vote. */
static void draw_meter(Diagram *diagram, const FigureInput *input, Voters meter, Rect rect)
{
    if (!input->is_question || meter.counted > 0) {
        bool is_narrow = rect.w < 400;
        Rect row = {rect.x, rect.y + 44, rect.w, rect.h - TEXT_HEIGHT};
        if (figure_is_portrait(input)) row = rect_inset(row, 0, -7);
        diagram_label(diagram, (Point){rect.x, rect.y + 16},
                      (TextStyle){.size = is_narrow ? TEXT_SIZE_SMALL : 24,
                                  .weight = WEIGHT_BOLD,
                                  .width = rect.w},
                      "%s", meter.question);
        if (meter.placeholder) draw_placeholder(diagram, &meter, row);
        else meters_draw_boxes(diagram, input->model, &meter, row);
        diagram_label(
            diagram, (Point){rect.x, rect_bottom(rect) - 11},
            (TextStyle){.size = is_narrow || figure_is_portrait(input) ? TEXT_SIZE_SMALL : 0,
                        .color = meter.is_harm ? diagram->colors.danger_text : COLOR_NONE,
                        .width = rect.w},
            "%s", meter.answer);
        if (diagram->in_focus) meters_describe(diagram, input, &meter);
    }
    voters_deinit(&meter);
}

static HostId first_running(const FigureInput *input)
{
    const TraceState *state = &input->model->state;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (state_runs_node(&state->hosts.items[host]) && figure_has_actor(input, (HostId)host))
            return (HostId)host;
    }
    return HOST_NONE;
}

void meters_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect rect)
{
    const Model *model = input->model;
    float height = figure_is_portrait(input)
                       ? METERS_PITCH - 6
                       : fmaxf(fminf((rect.h - 8) / 2, METER_HEIGHT), TEXT_HEIGHT + 28);
    Rect upper = {rect.x, rect.y, rect.w, height}, lower = upper;
    lower.y += height + fmaxf(fminf(rect.h - 2 * height, METER_GAP), 0);
    bool has_quorum = !figure_lists(input, "hide", "quorum");
    if (failover->subject == HOST_NONE || failover->is_inside) {
        HostId observer = failover->is_inside ? failover->observer : first_running(input);
        if (has_quorum && observer != HOST_NONE)
            draw_meter(diagram, input, voters_of_reach(input, observer), upper);
        return;
    }
    const HostModel *subject = &model->hosts.items[failover->subject];
    bool needs_successor = !failover->recovered.seq &&
                           (figure_is_voter(model, failover->subject) || model->running == 0) &&
                           (failover->failed.seq || failover->candidate == HOST_NONE);
    bool has_votes = !figure_lists(input, "hide", "votes") &&
                     (failover->asked.seq || failover->promoted.seq || needs_successor);
    bool is_cut_off = state_runs_node(&model->state.hosts.items[failover->subject]) &&
                      subject->island < model->islands.count &&
                      !model->islands.items[subject->island].has_majority;
    if (rect.h < 2 * height) { /* only one row of voters fits: votes, or else failure reports */
        has_quorum = has_quorum && !has_votes;
        is_cut_off = false;
        lower = upper;
    }
    diagram_focus(diagram, !has_votes || !failover->failed.seq);
    if (has_quorum) draw_meter(diagram, input, voters_of_suspicions(input, failover), upper);
    diagram_focus(diagram, true);
    if (has_votes) draw_meter(diagram, input, voters_of_votes(input, failover), lower);
    else if (has_quorum && is_cut_off && !input->beats)
        draw_meter(diagram, input, voters_of_reach(input, failover->subject), lower);
}
