/* forms.c -- helpers that the alternative forms of the election figure share; see forms.h. */
#include "viz/figures/election/forms.h"

#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <math.h>

void form_node(Diagram *diagram, const FigureInput *input, HostId host, Point center, float size)
{
    diagram_node(diagram, figure_node_look(input->model, host), center, size);
}

const char *form_name(const FigureInput *input, HostId host)
{
    return input->model->state.hosts.items[host].name;
}

bool form_is_replica(const FigureInput *input, const Failover *failover, HostId host)
{
    uint64_t seq = failover->begin.seq ? failover->begin.seq : input->model->state.seq;
    return failover->subject != HOST_NONE && figure_has_actor(input, host) &&
           failover_primary_of(input, host, seq) == failover->subject;
}

TraceRecord form_last_value(const FigureInput *input, TraceText key, HostId host, uint64_t until)
{
    TraceRecord record;
    Records records = records_between(&input->index->records, TRACE_KEY_CHANGED, 0, until);
    while (records_take_last(&records, &record)) {
        if (record.host == host && record.u.KEY_CHANGED.exists &&
            trace_text_equal(record.u.KEY_CHANGED.key, key))
            return record;
    }
    return (TraceRecord){0};
}

void form_frames(Diagram *diagram, Rect solid, Rect dashed)
{
    const Theme *colors = &diagram->colors;
    float radius = fminf(14, fmaxf(solid.h, dashed.h) / 4);
    if (solid.w > 0 && dashed.w > 0 && rect_meets(solid, dashed)) {
        Rect both = {fmaxf(solid.x, dashed.x), fmaxf(solid.y, dashed.y), 0, 0};
        both.w = fminf(rect_right(solid), rect_right(dashed)) - both.x;
        both.h = fminf(rect_bottom(solid), rect_bottom(dashed)) - both.y;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "overlap")->bounds = both;
        draw_rect(&diagram->list, both, radius, colors->raised, STROKE_NONE);
    }
    if (solid.w > 0) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "solid frame")->bounds = solid;
        draw_rect(&diagram->list, solid, radius, COLOR_NONE, stroke_solid(colors->text, 3));
    }
    if (dashed.w > 0) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "dashed frame")->bounds = dashed;
        draw_rect(&diagram->list, dashed, radius, COLOR_NONE,
                  stroke_dashed(colors->text2, 3, 8, 6));
    }
}
