/* band_handover.c -- the steps and the arrow of a manual failover; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"

#include <math.h>

#define ARROW_ROOM 32.0F /* the least length of a straight arrow, and the width of a bent one */

void bands_find_handover(Bands *self)
{
    const Model *model = self->model;
    Records requests = figure_records(self->input, TRACE_MANUAL_FAILOVER, 0);
    TraceRecord record;
    FailoverRequest request;
    if (self->is_overview || model->is_belief || self->input->is_question ||
        !records_take_last(&requests, &record) ||
        !failovers_read_request(model->trace, &record, &request) || request.kind != FAILOVER_MANUAL)
        return;
    const Promotion *won =
        failovers_last(&self->input->index->facts->failovers, model->state.seq, request.host);
    if (won && won->seq < record.seq) won = NULL;
    if (won ? won->kind != FAILOVER_MANUAL || won->time < self->input->begin.time
            : !failovers_is_pending(&request, model->time))
        return;
    Member *to = bands_member(self, request.host);
    Member *from =
        bands_member(self, won ? won->replaced
                               : figure_host_of(model, model->hosts.items[request.host].primary));
    if (!from || !to || from->look.is_down || to->look.is_down || (won && from->is_rolled)) return;
    uint32_t done = bands_process(self, from)->observed.condition & CONDITION_WRITES_PAUSED ? 1 : 0;
    if (model->election.active && model->election.candidate == request.host) done = 2;
    if (won) done = from->look.role == NODE_OWNS_SLOTS ? 3 : BAND_STEPS;
    from->is_affected = to->is_affected = true;
    self->handover = (Handover){from, to, done};
}

/* Draws the four steps of a manual failover in a row. A narrow area shows only the present step. */
void bands_draw_handover(const Bands *self)
{
    static const char *const verbs[BAND_STEPS] = {"pauses writes", "catches up",
                                                  "wins the election", "learns and redirects"};
    static const char *const ongoing[BAND_STEPS] = {"is asked to pause", "catches up",
                                                    "requests votes", "has yet to learn of it"};
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    const Handover *handover = &self->handover;
    Rect room = {self->steps.x, self->steps.y + 2, self->steps.w, 44};
    bool shows_all = room.w >= 1100;
    for (uint32_t i = 0; i < BAND_STEPS; i++) {
        bool is_now = i == handover->done;
        if (!shows_all && !is_now && (i + 1 < BAND_STEPS || handover->done < BAND_STEPS)) continue;
        Rect rect = shows_all ? rect_column(room, i, BAND_STEPS, 12) : room;
        Point at = {rect.x + 22, rect_center(rect).y};
        TextStyle style = {18, WEIGHT_SEMIBOLD, .color = is_now ? colors->ink : colors->text2,
                           .on = is_now ? colors->text : colors->raised, .width = rect.w - 48};
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, verbs[i])->state = i < handover->done;
        draw_rect(&diagram->list, rect, 8, style.on, STROKE_NONE);
        if (i < handover->done) symbol_tick(diagram, at, 7, style.color, 3);
        else diagram_text(diagram, (Point){at.x - 6, at.y}, style, count_text(i + 1).chars);
        const Member *actor = i == 1 || i == 2 ? handover->to : handover->from;
        diagram_text(diagram, (Point){at.x + 20, at.y}, style,
                     bands_text("%s %s", actor->look.name, is_now ? ongoing[i] : verbs[i]).chars);
    }
}

bool bands_is_in_handover(const Bands *self, const NodePlace *place)
{
    return self->handover.done < BAND_STEPS && !place->is_gap &&
           (place->member == self->handover.from || place->member == self->handover.to);
}

static bool is_clear(const Bands *self, Rect rect)
{
    for (uint32_t i = 0; i < self->places.count; i++)
        if (rect_meets(self->places.items[i].rect, rect)) return false;
    return rect.x >= self->left - 8;
}

/* Draws the arrow from the old primary to the new one; it bends to the left if they are close or a node is between. */
void bands_draw_handover_arrow(Bands *self)
{
    const NodePlace *ends[2] = {0};
    for (const NodePlace *place = self->places.items;
         place < self->places.items + self->places.count; place++)
        if (bands_is_in_handover(self, place)) ends[place->member == self->handover.to] = place;
    if (!ends[0] || !ends[1] || ends[0]->band != ends[1]->band || ends[0]->row == ends[1]->row)
        return;
    Rect source = ends[0]->rect, target = ends[1]->rect;
    Point from = rect_center(source), to = rect_center(target);
    float sign = to.y > from.y ? 1.0F : -1.0F, x = fminf(source.x, target.x) - ARROW_ROOM;
    Point straight[] = {{from.x, from.y + sign * (source.h / 2 + 3)},
                        {to.x, to.y - sign * (target.h / 2 + 3)}};
    Point bent[] = {{source.x - 3, from.y}, {x, from.y}, {x, to.y}, {target.x - 3, to.y}};
    Rect between = {fminf(from.x, to.x) - 8, fminf(straight[0].y, straight[1].y),
                    fabsf(to.x - from.x) + 16, fabsf(straight[1].y - straight[0].y)};
    Rect beside = {x - 4, fminf(from.y, to.y), fmaxf(source.x, target.x) - x, fabsf(to.y - from.y)};
    bool is_open = between.h >= 6 && is_clear(self, between);
    bool bends = (!is_open || between.h < ARROW_ROOM) && is_clear(self, beside);
    if (!bends && !is_open) return;
    array_push(NULL, &self->taken, bends ? beside : between);
    diagram_arrow(self->diagram, 0, bends ? bent : straight, bends ? 4 : 2,
                  (ArrowStyle){.width = bends ? 4 : 5});
}
