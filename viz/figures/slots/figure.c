/* figure.c -- chooses which form of the slots figure to draw, from the script's options; see figure.h. */
#include "viz/figures/slots/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/slots/lanes.h"
#include "viz/figures/slots/lookup.h"
#include "viz/figures/slots/routes.h"

static bool has_lanes(const FigureInput *input)
{
    static const char *const lookup_options[] = {"upto", "slot"};
    TraceText value;
    if (figure_lists(input, "show", "lanes") || figure_lists(input, "show", "bitmap")) return true;
    if (figure_lists(input, "hide", "lanes")) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(lookup_options); i++) {
        if (figure_option(input, lookup_options[i], 0, &value)) return false;
    }
    if (!figure_option(input, "key", 0, &value)) return true;
    Records plans = records_between(&input->index->records, TRACE_OPERATION_PLAN, input->scene.seq,
                                    input->end.seq);
    return plans.count > 0 || slots_operation(input) != NULL;
}

void slots_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Rect area = figure_title(diagram, input, NULL);
    if (input->terminal) slots_draw_compact_lanes(diagram, input);
    else if (figure_lists(input, "show", "remainders"))
        slots_draw_remainders(diagram, input, area, slots_beat_progress(input));
    else if (figure_lists(input, "show", "maps")) slots_draw_maps(diagram, input, area);
    else if (figure_lists(input, "show", "routes")) slots_draw_routes(diagram, input, area);
    else if (has_lanes(input)) slots_draw_lanes(diagram, input, area);
    else slots_draw_lookup(diagram, input, area, slots_beat_progress(input));
}

Cue slots_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_KEY_CHANGED:
        if (figure_lists(input, "show", "remainders")) return CUE_CONCURRENT;
        return record->u.KEY_CHANGED.change == KEY_STORED && !has_lanes(input) ? CUE_MESSAGE
                                                                               : CUE_NONE;
    case TRACE_OPERATION_PLAN: return CUE_CHANGE;
    case TRACE_ROLE_CHANGED:
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED: return figure_usual_cue(input, record);
    default: return CUE_NONE;
    }
}
