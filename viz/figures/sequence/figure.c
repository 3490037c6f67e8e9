/* figure.c -- see figure.h. */
#include "viz/figures/sequence/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/sequence/sequence.h"
#include "viz/ui/rect.h"

#include <math.h>

#define PITCH_MAX   230.0f
#define CHANGES_MAX 8u /* if a node's value changes more often, messages are drawn unlabelled */

/* Returns the first of the figure's keys that the node has ever had, or else the figure's first key. */
static TraceText key_of(const Sequence *self, HostId host)
{
    TraceText key, first = {0};
    for (uint32_t i = 0; figure_option(self->input, "key", i, &key); i++) {
        if (watched_state(&self->input->index->watched, key, host, self->end.seq).seq) return key;
        if (i == 0) first = key;
    }
    return first;
}

static void choose_tracks(Sequence *self)
{
    HostId hosts[TRACKS_MAX];
    self->track_count = figure_actors(self->input, hosts, TRACKS_MAX);
    for (uint32_t i = 0; i < self->track_count; i++) {
        Track *track = &self->tracks[i];
        *track = (Track){.host = hosts[i], .is_client = figure_is_client(self->input, hosts[i])};
        track->is_unknown =
            (self->input->is_question || figure_lists(self->input, "show", "unknown")) &&
            figure_node_option(self->input, "unknown") == hosts[i];
        if (!track->is_client) track->key = key_of(self, hosts[i]);
        else track->has_map = figure_lists(self->input, "show", "map");
    }
}

/* If the last actor is a node and the figure has two keys, gives that node two lanes (timelines), one for each key. */
static void add_second_key(Sequence *self)
{
    TraceText key;
    if (self->track_count == 0 || self->track_count == TRACKS_MAX) return;
    Track *last = &self->tracks[self->track_count - 1];
    if (last->is_client || !figure_option(self->input, "key", 1, &key)) return;
    figure_option(self->input, "key", 0, &last->key);
    self->tracks[self->track_count++] =
        (Track){.host = last->host, .key = key, .is_unknown = last->is_unknown, .is_second = true};
}

static void place_rows(Sequence *self, Rect area)
{
    const Model *model = self->input->model;
    float width = 112;
    float gaps = fmaxf((float)self->track_count - 1, 1), margin = gaps > 2 ? 36 : 50;
    rect_take_top(&area, 40);
    rect_take_bottom(&area, 30);
    self->pitch = fminf((area.h - 2 * margin) / gaps, PITCH_MAX);
    area = rect_inset(area, 0, (area.h - 2 * margin - gaps * self->pitch) / 2);
    for (uint32_t i = 0; i < self->track_count; i++) {
        Track *track = &self->tracks[i];
        track->y = area.y + margin - 4 + (float)i * self->pitch;
        track->breadth = BAND_HEIGHT;
        if (track->is_second) track[-1].y = track->y - BAND_HEIGHT - 10;
        if (track->is_client) {
            ClientLook look = figure_client_look(model, track->host);
            width = fmaxf(width, diagram_client_width(self->diagram, look) + 8);
            continue;
        }
        NodeLook look = figure_node_look(model, track->host);
        width = fmaxf(width, diagram_node_width(self->diagram, look, NODE_SIZE));
    }
    rect_take_left(&area, width + 18);
    self->plot = area;
}

/* Returns the start of the axis: the time in the option `since`, or else the start of the figure's first beat. */
static Moment start_of(Sequence *self)
{
    const FigureInput *input = self->input;
    Moment start = input->begin;
    self->hides_backstage = !figure_since(input, &start);
    for (uint32_t i = input->beats ? input->beats->count : 0; self->hides_backstage && i-- > 0;) {
        Moment begin = input->beats->items[i].begin;
        if (begin.seq >= input->scene.seq && begin.seq < start.seq) start = begin;
    }
    return start;
}

/* Whether all message labels fit between the vertical lanes. A label with both request and reply may be truncated. */
static bool pills_fit_columns(const Sequence *self)
{
    for (uint32_t i = 0; i < self->call_count; i++) {
        const Call *call = &self->calls[i];
        float least = call->is_compact ? PILL_ROOM_MIN : sequence_call_widths(self, call).request;
        if (!call->is_held && sequence_pill_room(self, call) < least) return false;
    }
    return true;
}

static bool fits_axis(Sequence *self, Moment start, Detail detail)
{
    self->start = start;
    self->detail = detail;
    sequence_read_events(self);
    bool is_few = self->call_count <= CALLS_MAX;
    for (uint32_t i = 0; i < self->track_count; i++)
        is_few = is_few && self->tracks[i].values.count <= 1 + CHANGES_MAX;
    return (is_few || detail == DETAIL_BULK) && sequence_scale(self);
}

static bool fits(Sequence *self, Moment start, Detail detail)
{
    return fits_axis(self, start, detail) && (!self->has_columns || pills_fit_columns(self));
}

/* Chooses how fully messages are labelled, and where the time axis starts. If room is short, it drops the messages of
 * earlier beats first; with the option show = "timeout" it keeps them, and shortens the labels instead. */
static void choose_detail(Sequence *self)
{
    Moment scene = start_of(self), beat = self->input->begin;
    bool has_earlier = self->hides_backstage && scene.seq < beat.seq;
    for (uint32_t i = 0; has_earlier && i < self->input->beats->count; i++) {
        const Beat *other = &self->input->beats->items[i];
        if (other->begin.seq == self->input->messages) beat = other->begin;
    }
    self->start = scene;
    bool has_messages = figure_lists(self->input, "show", "failover") ||
                        figure_lists(self->input, "show", "migration") ||
                        figure_lists(self->input, "show", "claims") ||
                        figure_lists(self->input, "show", "grant");
    for (uint32_t i = 0; i < self->track_count; i++)
        has_messages = has_messages || self->tracks[i].is_client || self->tracks[i].key.size > 0;
    if (has_messages && !figure_lists(self->input, "show", "writes") &&
        !sequence_has_workload(self)) {
        for (Detail detail = DETAIL_FULL; detail < DETAIL_BULK; detail++) {
            if (fits(self, scene, detail)) return;
            if (has_earlier && figure_lists(self->input, "show", "timeout") &&
                fits(self, scene, DETAIL_COMPACT))
                return;
            if (has_earlier && fits(self, beat, detail) && self->call_count > 0) return;
        }
        if (fits_axis(self, scene, DETAIL_FULL))
            return; /* requests that lose their last words are better than none */
    }
    fits(self, scene, DETAIL_BULK);
}

static void lay_out(Sequence *self, Rect area)
{
    if (self->has_columns) sequence_place_columns(self, area);
    else place_rows(self, area);
    choose_detail(self);
}

static void release(Sequence *self)
{
    for (uint32_t i = 0; i < self->track_count; i++) {
        array_deinit(NULL, &self->tracks[i].values);
        array_deinit(NULL, &self->tracks[i].roles);
        array_deinit(NULL, &self->tracks[i].pauses);
    }
    array_deinit(NULL, &self->copies);
    array_deinit(NULL, &self->links);
    array_deinit(NULL, &self->anchors);
}

static void draw_timeline(const Sequence *self)
{
    const FigureInput *input = self->input;
    if (figure_lists(input, "show", "writes")) sequence_draw_handover(self);
    else if (self->detail != DETAIL_BULK && !figure_lists(input, "hide", "lag"))
        sequence_draw_lag(self);
    if (figure_lists(input, "show", "queue")) sequence_draw_queue(self);
    if (figure_lists(input, "show", "election")) sequence_draw_election(self);
    if (figure_lists(input, "show", "cap")) sequence_draw_cap(self);
    if (figure_lists(input, "show", "acks")) sequence_draw_ack_age(self);
    sequence_draw_axis(self);
    sequence_draw_lane_lines(self);
    if (self->detail == DETAIL_BULK) sequence_draw_bulk(self);
    sequence_draw_lanes(self);
    if (self->detail != DETAIL_BULK) sequence_draw_messages(self);
    sequence_draw_signals(self);
    if (figure_lists(input, "show", "timers")) sequence_draw_timers(self);
}

void sequence_figure_draw(Diagram *diagram, const FigureInput *input)
{
    const Model *model = input->model;
    Notes notes = {0};
    Instants instants = {0};
    Sequence self = {.diagram = diagram,
                     .input = input,
                     .has_columns = figure_lists(input, "show", "rows") ? figure_is_portrait(input)
                                                                        : figure_is_narrow(input),
                     .notes = &notes,
                     .instants = &instants,
                     .end = input->end,
                     .now = {model->time, 2 * model->state.seq + 1}};
    if (self.end.seq < model->state.seq) self.end = (Moment){model->state.seq, model->time};
    Rect area = figure_title(diagram, input, NULL);
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "A timeline shows the events in order.");
    choose_tracks(&self);
    if (figure_lists(input, "show", "pair")) add_second_key(&self);
    sequence_read_roles(&self);
    self.span = figure_span(input);
    lay_out(&self, area);
    if (!self.has_columns && self.detail == DETAIL_BULK && figure_is_narrow(input)) {
        /* The option "rows" must not cost the labels of the messages. */
        self.has_columns = true;
        lay_out(&self, area);
        self.has_columns = self.detail != DETAIL_BULK && self.call_count > 0;
        if (!self.has_columns) lay_out(&self, area);
    }
    uint32_t upto;
    if (figure_number(input, "upto", SIGNALS_MAX, &upto)) sequence_stop_at_signal(&self, upto);

    if (!sequence_draw_thread(&self)) draw_timeline(&self);
    sequence_draw_notes(&self);
    array_deinit(NULL, &notes);
    array_deinit(NULL, &instants);
    release(&self);
}

void sequence_figure_draw_traffic(Diagram *diagram, const FigureInput *input,
                                  const SequenceTraffic *traffic)
{
    Sequence self = {
        .diagram = diagram, .input = input, .end = input->end, .detail = DETAIL_TRAFFIC};
    choose_tracks(&self);
    place_rows(&self, input->area);
    sequence_read_roles(&self);
    sequence_draw_traffic(&self, traffic);
    release(&self);
}

/* Returns whether a record gets its own step in the animation. The operator is not drawn, so its commands get none. */
Cue sequence_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_CALL_SENT || record->type == TRACE_CALL_REPLIED) return CUE_NONE;
    return figure_usual_cue(input, record);
}
