/* figure.c -- see figure.h. */
#include "viz/figures/cluster/figure.h"

void cluster_figure_draw(Diagram *diagram, const FigureInput *input)
{
    HostId actors[8];
    uint32_t count = figure_actors(input, actors, ARRAY_LENGTH(actors));
    for (uint32_t i = 0; i < count; i++) {
        Point at = {input->area.x + 75 + 150 * (float)i, input->area.y + 200};
        diagram_focus(diagram, figure_in_focus(input, actors[i]));
        if (figure_is_client(input, actors[i]))
            diagram_client(diagram, figure_client_look(input->model, actors[i]),
                           (Rect){at.x - 52, at.y - 35, 104, CLIENT_HEIGHT});
        else diagram_node(diagram, figure_node_look(input->model, actors[i]), at, NODE_SIZE);
    }
}

Cue cluster_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    return figure_usual_cue(input, record);
}
