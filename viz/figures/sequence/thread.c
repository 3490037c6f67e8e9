/* thread.c -- the thread of a node that two clients write to at once; see sequence.h.
 *
 * The trace has each write at the start of its command, and the reply at the end. A command
 * therefore runs from the previous reply to its own. */
#include "viz/figures/sequence/sequence.h"

#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define NODE 1u /* index of the node's lane, which lies between the lanes of the two clients */

/* The node executes two writes, one after the other. These are the start of the first, the start of the second and its
 * end, as fractions of the time axis, which is not to scale here. */
static const float command_bounds[] = {0.16f, 0.52f, 0.88f};

static float bound_x(const Sequence *self, uint32_t index)
{
    return self->plot.x + self->plot.w * command_bounds[index];
}

static const Call *call_by_reply(const Sequence *self, uint32_t index)
{
    return &self->calls[instant_is_before(self->calls[1].ended, self->calls[0].ended) ? 1 - index
                                                                                      : index];
}

static FigureText value_after(const Sequence *self, uint32_t writes)
{
    return figure_text(self->tracks[NODE].values.items[writes].value);
}

static void draw_block(const Sequence *self, uint32_t track, float left, float right, Color fill,
                       Color ink, const char *text)
{
    float breadth = self->tracks[NODE].breadth;
    Rect rect = {left, self->tracks[track].y - breadth / 2, right - left - 4, breadth};
    TextStyle style = {
        .weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .color = ink, .on = fill, .width = rect.w};
    diagram_object(self->diagram, OBJECT_SHAPE, self->tracks[track].host, text);
    draw_rect(&self->diagram->list, sequence_rect(self, rect), 4, fill, STROKE_NONE);
    if (self->has_columns) sequence_label_column(self, rect, style, text);
    else diagram_text(self->diagram, rect_center(rect), style, text);
}

static void draw_command(const Sequence *self, const Call *call, uint32_t track, uint32_t turn)
{
    const Model *model = self->input->model;
    uint16_t shard = model_shard_of(model, self->tracks[NODE].host);
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "%.12s's %.8s: %.6s \xE2\x86\x92 %.6s",
             model->state.hosts.items[self->tracks[call->client].host].name,
             figure_text(request_word(call->exchange.command, 0)).chars,
             value_after(self, turn).chars, value_after(self, turn + 1).chars);
    draw_block(self, track, bound_x(self, turn), bound_x(self, turn + 1),
               diagram_fill(self->diagram, shard), diagram_ink(self->diagram, shard), text);
}

/* Draws a labelled arrow straight from one lane to another. It ends at the edge of a lane that has boxes on it. */
static void draw_step(const Sequence *self, uint32_t from, uint32_t to, float x, const char *text)
{
    float edge = (to > from ? 1.0f : -1.0f) * (self->tracks[NODE].breadth / 2 + 3);
    bool has_bands = figure_lists(self->input, "show", "race");
    Point a = {x, self->tracks[from].y + (has_bands || from == NODE ? edge : 0)};
    Point b = {x, self->tracks[to].y - (has_bands || to == NODE ? edge : 0)};
    TextStyle style = {.weight = WEIGHT_BOLD, .color = self->diagram->colors.text};
    diagram_arrow(self->diagram, from * TRACKS_MAX + to,
                  (Point[]){sequence_point(self, a), sequence_point(self, b)}, 2,
                  (ArrowStyle){.color = style.color});
    if (self->has_columns) sequence_note(self, a, b, style, text);
    else sequence_label(self, (Point){x + 14, (a.y + b.y) / 2}, style, text);
}

static void describe_step(const Sequence *self, uint32_t from, uint32_t to, uint32_t order,
                          const char *verb, const char *text)
{
    char words[2 * EXCHANGE_LABEL_SIZE];
    snprintf(words, sizeof(words), "%s \"%s\" to", verb, text);
    sequence_state(self, (Instant){0, order},
                   (Statement){TOPIC_EVENTS, sequence_name(self, from), words, NULL,
                               sequence_name(self, to), .message = from * TRACKS_MAX + to});
}

static void draw_one_thread(const Sequence *self)
{
    const Theme *colors = &self->diagram->colors;
    for (uint32_t i = 0; i < self->track_count; i++) sequence_draw_actor(self, &self->tracks[i]);
    for (uint32_t turn = 0; turn < 2; turn++) {
        const Call *call = call_by_reply(self, turn);
        if (!sequence_has_passed(self, call->sent)) continue;
        draw_step(self, call->client, NODE, bound_x(self, 0) + 4, call->exchange.request);
        describe_step(self, call->client, NODE, 0, "sends", call->exchange.request);
        if (turn > 0) {
            draw_block(self, call->client, bound_x(self, 0) + 12, bound_x(self, 1), colors->raised,
                       colors->text, "waits for the thread");
            sequence_state_event(self, &self->tracks[call->client], (Instant){0, 0},
                                 "waits for the thread");
        }
        if (sequence_has_passed(self, self->tracks[NODE].values.items[turn + 1].at)) {
            draw_command(self, call, NODE, turn);
            sequence_state_event(self, &self->tracks[NODE], (Instant){0, turn + 1},
                                 "now has %s = %s", figure_text(self->tracks[NODE].key).chars,
                                 value_after(self, turn + 1).chars);
        }
        if (sequence_has_passed(self, call->ended)) {
            draw_step(self, NODE, call->client, bound_x(self, turn + 1) - 10, call->exchange.reply);
            describe_step(self, NODE, call->client, turn + 1, "replies", call->exchange.reply);
        }
    }
}

/* Draws the lost update that two threads would cause: both read the key's old value, and both store the same new one.
 * This is an illustration, and is not simulated. */
static void draw_race(const Sequence *self)
{
    static const char *const names[] = {"thread 1", "memory", "thread 2"};
    const Theme *colors = &self->diagram->colors;
    char text[OBJECT_TEXT_SIZE];
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        Point at = {self->plot.x - (self->has_columns ? 20.0f : 70.0f), self->tracks[i].y};
        diagram_label(self->diagram, sequence_point(self, at),
                      (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_CENTER}, "%s", names[i]);
    }
    for (const Call *call = self->calls; call < self->calls + 2; call++) {
        draw_command(self, call, call->client, 0);
        snprintf(text, sizeof(text), "reads %.8s", value_after(self, 0).chars);
        draw_step(self, NODE, call->client, bound_x(self, 0) + 10, text);
        const char *thread = call->client == 0 ? "Thread 1" : "Thread 2";
        sequence_state(self, (Instant){0, 0},
                       (Statement){TOPIC_EVENTS, thread, text, NULL, "from memory",
                                   .message = NODE * TRACKS_MAX + call->client});
        snprintf(text, sizeof(text), "stores %.8s", value_after(self, 1).chars);
        draw_step(self, call->client, NODE, bound_x(self, 1) - 10, text);
        sequence_state(self, (Instant){0, 1},
                       (Statement){TOPIC_EVENTS, thread, text, NULL, "in memory",
                                   .message = call->client * TRACKS_MAX + NODE});
    }
    FigureText key = figure_text(self->tracks[NODE].key);
    float stored = bound_x(self, 1) - 18;
    snprintf(text, sizeof(text), "%.16s %.8s", key.chars, value_after(self, 0).chars);
    draw_block(self, NODE, self->plot.x, stored, colors->raised, colors->text, text);
    snprintf(text, sizeof(text), "%.16s %.8s, not %.8s", key.chars, value_after(self, 1).chars,
             value_after(self, 2).chars);
    description_add_text(&self->diagram->description, TOPIC_RESULT, "So %s ends at %s, not %s.",
                         key.chars, value_after(self, 1).chars, value_after(self, 2).chars);
    draw_block(self, NODE, stored, rect_right(self->plot) + 4, colors->danger_bg,
               colors->danger_text, text);
}

bool sequence_draw_thread(Sequence *self)
{
    bool is_race = figure_lists(self->input, "show", "race");
    if (!is_race && !figure_lists(self->input, "show", "thread")) return false;
    if (self->track_count != 3 || self->call_count != 2 || self->tracks[NODE].values.count != 3)
        return false;
    const Call *first = call_by_reply(self, 0), *second = call_by_reply(self, 1);
    if (first->client == second->client || !instant_is_before(second->sent, first->ended))
        return false;
    /* When time runs downwards, give the clients' lanes the same width as the node's, since they hold boxes too. */
    for (uint32_t i = 0; self->has_columns && i < self->track_count; i++) {
        self->tracks[i].y = self->plot.y + self->plot.h * (0.14f + 0.36f * (float)i);
        self->tracks[i].breadth = self->plot.h * 0.22f;
    }
    sequence_draw_time_arrow(self);
    sequence_draw_lane_lines(self);
    if (is_race) draw_race(self);
    else draw_one_thread(self);
    return true;
}
