/* figures.c -- see figures.h. */
#include "viz/figures/motion/figures.h"

#include "viz/figures/chart/figure.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/diagram/step_row.h"
#include "viz/figures/election/figure.h"
#include "viz/figures/evidence/figure.h"
#include "viz/figures/gossip/figure.h"
#include "viz/figures/migration/figure.h"
#include "viz/figures/motion/control_loop.h"
#include "viz/figures/queue/figure.h"
#include "viz/figures/sequence/figure.h"
#include "viz/figures/slots/figure.h"
#include "viz/ui/rect.h"

static const struct {
    void (*draw)(Diagram *diagram, const FigureInput *input);
    Cue (*cue)(const FigureInput *input, const TraceRecord *record);
} figures[FIGURE_COUNT] = {
    [FIGURE_CLUSTER] = {cluster_figure_draw, cluster_figure_cue},
    [FIGURE_BRANCHES] = {cluster_figure_draw,
                         /* Falls back on the cluster figure if a branch is missing. */
                         cluster_figure_cue},
    [FIGURE_SLOTS] = {slots_figure_draw, slots_figure_cue},
    [FIGURE_MIGRATION] = {migration_figure_draw, migration_figure_cue},
    [FIGURE_SEQUENCE] = {sequence_figure_draw, sequence_figure_cue},
    [FIGURE_GOSSIP] = {gossip_figure_draw, gossip_figure_cue},
    [FIGURE_ELECTION] = {election_figure_draw, election_figure_cue},
    [FIGURE_QUEUE] = {queue_figure_draw, queue_figure_cue},
    [FIGURE_CHART] = {chart_figure_draw, chart_figure_cue},
    [FIGURE_EVIDENCE] = {evidence_figure_draw, evidence_figure_cue},
};

void figure_draw(Diagram *diagram, FigureInput *input, const TextMetrics *metrics, ThemeName theme)
{
    figure_input_prepare(input);
    ShardPalette palette = figure_palette(input, theme);
    figure_draw_with(diagram, input, metrics, &palette);
}

/* Draws the option `steps` as a row with step `current` highlighted, and removes that row from input->area. */
static void draw_steps(Diagram *diagram, FigureInput *input)
{
    FigureText names[STEP_ROW_MAX];
    StepRow row = {.is_short = figure_is_narrow(input)};
    TraceText text;
    uint32_t current;
    if (!figure_number(input, "current", STEP_ROW_MAX, &current)) return;
    for (uint32_t i = 0; i < STEP_ROW_MAX && figure_option(input, "steps", i, &text); i++) {
        names[i] = figure_text(text);
        row.steps[row.count++] = (Step){names[i].chars, i + 1 < current ? STEP_DONE : STEP_AHEAD};
        if (i + 1 == current) row.steps[i].state = STEP_CURRENT;
    }
    if (row.count < 2) return;
    step_row_draw(diagram, &row, rect_take_top(&input->area, 32));
    if (current >= 1 && current <= row.count)
        description_add_text(&diagram->description, TOPIC_OVERVIEW,
                             "This is step %u of %u, \"%s\".", current, row.count,
                             names[current - 1].chars);
    rect_take_top(&input->area, 12);
}

void figure_draw_with(Diagram *diagram, const FigureInput *input, const TextMetrics *metrics,
                      const ShardPalette *palette)
{
    diagram_begin(diagram, metrics, palette);
    FigureInput rest = *input;
    draw_steps(diagram, &rest);
    rest.area = control_loop_draw(diagram, &rest);
    figures[input->kind].draw(diagram, &rest);
    diagram_finish(diagram);
}

Cue figure_cue(const FigureInput *input, const TraceRecord *record)
{
    return figures[input->kind].cue(input, record);
}
