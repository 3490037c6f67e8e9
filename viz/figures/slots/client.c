/* client.c -- a client's slot map, and the requests that it sends by that map; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>

#define SAMPLES    8u /* most requests that are drawn at a time */
#define WINDOW_MIN ((SimSpan)400 * SIM_MS)
#define FALL       0.5f /* fraction of its visible time in which a request's dot falls */
#define DOT        10.0f
#define SCAN_MAX   400u /* most client operations searched for one request to draw */
#define FRAME_GAP  64u  /* most slots between two stale ranges that share one outline */

/* --- the map --- */

/* Joins out-of-date ranges of a client's slot map that only a few slots separate, so that they share one outline. */
static void join_stale_parts(HostId stale[SLOT_COUNT])
{
    /* `end` is the slot after the out-of-date slot seen last. */
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot++) {
        if (stale[slot] == HOST_NONE) continue;
        for (; end > 0 && slot - end <= FRAME_GAP && end < slot; end++) stale[end] = stale[slot];
        end = slot + 1;
    }
}

MapCounts slots_draw_client_map(Diagram *diagram, const Model *model, const ClientMap *map,
                                Rect bar)
{
    HostId hosts[SLOT_COUNT], stale_hosts[SLOT_COUNT];
    SlotRuns runs, stale;
    MapCounts counts = {0};
    for (uint32_t slot = 0, part = 0; slot < SLOT_COUNT; slot++) {
        while (part < map->count && map->items[part].first <= slot) part++;
        hosts[slot] = part > 0 ? map->items[part - 1].host : HOST_NONE;
        bool is_stale = hosts[slot] != HOST_NONE && hosts[slot] != model->holder_host[slot];
        stale_hosts[slot] = is_stale ? 0 : HOST_NONE;
        counts.known += hosts[slot] != HOST_NONE;
        counts.stale += is_stale;
    }
    slots_runs(&runs, hosts);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "map");
    if (counts.known < SLOT_COUNT)
        draw_rect(&diagram->list, bar, 0, COLOR_NONE, stroke_solid(diagram->colors.line2, 1.5f));
    for (uint32_t i = 0; i < runs.count; i++) {
        SlotRun run = runs.items[i];
        if (run.host == HOST_NONE) continue;
        RangeLook look = {run.host,   run.first,  run.last, slots_shard(model, run.host),
                          RANGE_COPY, .label = ""};
        diagram_range(diagram, look, range_rect(bar, run.first, run.last))->id += 3;
    }
    join_stale_parts(stale_hosts);
    slots_runs(&stale, stale_hosts);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "stale");
    for (uint32_t i = 0; i < stale.count; i++) {
        Rect frame = range_rect(bar, stale.items[i].first, stale.items[i].last);
        if (stale.items[i].host == HOST_NONE) continue;
        draw_rect(&diagram->list, rect_inset(frame, -1, -3), 0, COLOR_NONE,
                  stroke_solid(diagram->colors.text, 3));
        if (frame.w >= 3 * DOT) symbol_error(diagram, rect_center(frame), DOT + 1);
    }
    return counts;
}

/* --- requests --- */

/* How long a client's request stays visible, in virtual time: a fifth of the beat, but at least WINDOW_MIN. */
static SimSpan window_of(const FigureInput *input)
{
    SimSpan span = input->beats ? (input->end.time - input->begin.time) / 5 : 0;
    return span > WINDOW_MIN ? span : WINDOW_MIN;
}

static const Redirect *last_redirect(const FigureInput *input, HostId client, SimTime since)
{
    uint32_t end, first = run_index_redirects(input->index, input->model->state.seq, since, &end);
    for (uint32_t i = end; i-- > first;) {
        const Redirect *redirect = &input->index->redirects.items[i];
        if (redirect->client == client && redirect->seq > input->scene.seq &&
            redirect->by < input->model->hosts.count && redirect->to < input->model->hosts.count &&
            redirect->slot < SLOT_COUNT)
            return redirect;
    }
    return NULL;
}

/* Returns the x at which to draw a redirect's arrows: over the replying node's range that is nearest to the redirected
 * slot, which that node may no longer own. */
static float replier_x(const LaneLayout *layout, const Redirect *redirect)
{
    SlotRuns runs;
    float slot = slots_x(layout->bar, redirect->slot), nearest = slot, distance = INFINITY;
    slots_runs(&runs, layout->input->model->holder_host);
    for (const SlotRun *run = runs.items; run < runs.items + runs.count; run++) {
        Rect range = range_rect(layout->bar, run->first, run->last);
        float inset = fminf(range.w / 2, 40);
        float x = fmaxf(range.x + inset, fminf(slot, rect_right(range) - inset));
        if (run->host != redirect->by || fabsf(x - slot) >= distance) continue;
        distance = fabsf(x - slot);
        nearest = x;
    }
    return nearest;
}

/* Draws a redirect, and returns the rectangle that it covers. */
static Rect draw_redirect(Diagram *diagram, const LaneLayout *layout, const Redirect *redirect)
{
    const HostState *hosts = layout->input->model->state.hosts.items;
    const char *kind = redirect->ask ? "ASK" : "MOVED", *to = hosts[redirect->to].name;
    char text[96];
    snprintf(text, sizeof(text), "%.24s replies %s %u %.24s", hosts[redirect->by].name, kind,
             redirect->slot, to);
    float x = replier_x(layout, redirect);
    float top = rect_bottom(layout->map) + 5, bottom = layout->bar.y - 2, y = (top + bottom) / 2;
    PillLook look = {.kind = redirect->ask ? PILL_ASK : PILL_REPLY, .text = text};
    float room = fmaxf(rect_right(layout->bar) - x, x - layout->bar.x) - 32;
    if (diagram_pill_width(diagram, look) > room)
        snprintf(text, sizeof(text), "%s %u %.24s", kind, redirect->slot, to);
    if (diagram_pill_width(diagram, look) > room)
        snprintf(text, sizeof(text), "%s %.24s", kind, to);
    float width = diagram_pill_width(diagram, look);
    float side = x + 32 + width > rect_right(layout->bar) ? -1 : 1;
    Point request[] = {{x - 10 * side, top}, {x - 10 * side, bottom}};
    Point reply[] = {{x + 10 * side, bottom}, {x + 10 * side, top}};
    diagram_arrow(diagram, 0, request, 2, (ArrowStyle){0})->id += redirect->seq;
    diagram_arrow(diagram, 0, reply, 2, (ArrowStyle){.is_dashed = redirect->ask})->id +=
        redirect->seq;
    draw_line(&diagram->list, (Point){x + 10 * side, y}, (Point){x + 32 * side, y},
              stroke_solid(diagram->colors.text, 3));
    look.align = side > 0 ? ALIGN_LEFT : ALIGN_RIGHT;
    diagram_pill(diagram, look, (Point){x + 32 * side, y})->message = redirect->seq;
    snprintf(text, sizeof(text), "%s %u %.24s", kind, redirect->slot, to);
    description_add_message(&diagram->description,
                            (MessageStatement){redirect->seq, MESSAGE_REPLIES,
                                               hosts[redirect->by].name,
                                               hosts[redirect->client].name, .text = text});
    return (Rect){side > 0 ? x - 20 : x - 32 - width, top, width + 52, bottom - top};
}

/* Returns the client's first failed operation in a span of time, or else its first operation there. */
static const ClientEvent *sample(const FigureInput *input, HostId client, SimTime from,
                                 SimSpan span)
{
    const ClientEvent *found = NULL;
    uint32_t end, first = run_index_clients(input->index, input->model->state.seq, from, &end);
    for (uint32_t i = first; i < end && i - first < SCAN_MAX; i++) {
        const ClientEvent *event = &input->index->clients.items[i];
        if (event->time >= from + span) break;
        if (event->client != client || !event->operation.is_workload) continue;
        if (event->operation.end != CLIENT_OK) return event;
        if (!found) found = event;
    }
    return found;
}

/* Returns the slot of an operation's key, or -1 if its record names no key. */
static int slot_of_event(const FigureInput *input, const ClientEvent *event)
{
    TraceRecord record;
    trace_get(input->model->trace, event->seq, &record);
    if (record.type == TRACE_READ_ENDED) return request_key_slot(record.u.READ_ENDED.key);
    return record.type == TRACE_WRITE_ENDED ? request_key_slot(record.u.WRITE_ENDED.key) : -1;
}

/* Draws a request as a dot that falls from the client's slot map to the slot's owner, and then shows its result. */
static void draw_request(Diagram *diagram, const LaneLayout *layout, const ClientEvent *event,
                         float x, float age)
{
    float top = rect_bottom(layout->map) + 2, bottom = layout->bar.y - DOT - 5;
    diagram_object(diagram, OBJECT_SHAPE, event->client, "request")->id += event->seq;
    if (age >= FALL)
        description_add(
            &diagram->description,
            (Statement){TOPIC_KEYS, describe_host(layout->input->model, event->client),
                        "sends requests that",
                        .object = event->operation.end == CLIENT_OK ? "succeed" : "fail"});
    if (age < FALL) {
        Point at = {x, top + DOT + (bottom - top - DOT) * age / FALL};
        draw_line(&diagram->list, (Point){x, top}, at, stroke_solid(diagram->colors.text3, 2));
        draw_disc(&diagram->list, at, DOT - 2, diagram->background,
                  stroke_solid(diagram->colors.text, 2.5f));
    } else if (event->operation.end == CLIENT_OK) {
        symbol_success(diagram, (Point){x, bottom}, DOT);
    } else {
        symbol_error(diagram, (Point){x, bottom}, DOT);
    }
}

void slots_draw_requests(Diagram *diagram, const LaneLayout *layout, HostId client)
{
    const FigureInput *input = layout->input;
    SimTime now = input->model->time;
    SimSpan window = window_of(input), step = window / SAMPLES;
    const Redirect *redirect = last_redirect(input, client, now > window ? now - window : 0);
    Rect taken[SAMPLES + 1];
    uint32_t taken_count = 0;
    if (redirect) taken[taken_count++] = draw_redirect(diagram, layout, redirect);
    if (!layout->is_portrait)
        diagram_label(diagram, (Point){layout->label_x, layout->bar.y - 24},
                      (TextStyle){.size = TEXT_SIZE_SMALL,
                                  .align = ALIGN_CENTER,
                                  .color = diagram->colors.text3},
                      "requests");
    for (uint64_t i = SAMPLES; i-- > 0;) { /* oldest first: an older dot wins if two overlap */
        const ClientEvent *event =
            i <= now / step ? sample(input, client, (now / step - i) * step, step) : NULL;
        int slot = event ? slot_of_event(input, event) : -1;
        if (slot < 0) continue;
        Rect column = {slots_x(layout->bar, (uint16_t)slot) - DOT, layout->map.y, 2 * DOT,
                       layout->bar.y - layout->map.y};
        bool is_free = true;
        for (uint32_t k = 0; k < taken_count; k++)
            is_free = is_free && !rect_meets(column, taken[k]);
        if (!is_free) continue;
        taken[taken_count++] = column;
        draw_request(diagram, layout, event, column.x + DOT,
                     (float)(now - event->time) / (float)window);
    }
}
