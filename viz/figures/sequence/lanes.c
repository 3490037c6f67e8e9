/* lanes.c -- the actors of a sequence, and their values or roles; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define PADDING     14.0f
#define VALUE_WIDTH 200.0f /* largest width of the text of a key's value */
#define NAME_WIDTH  220.0f
#define RUN_WIDTH   70.0f /* in bulk traffic, a key's narrower values are merged into one box */
#define THIN_BAND   9.0f

static const TextStyle name_style = {.is_mono = true, .width = NAME_WIDTH};
static const TextStyle value_style = {.is_mono = true, .weight = WEIGHT_BOLD, .width = VALUE_WIDTH};

/* --- geometry --- */

Point sequence_port(const Sequence *self, uint32_t track, uint32_t other, Instant instant)
{
    float edge = self->tracks[track].is_client ? 2 : self->tracks[track].breadth / 2 + 3;
    if (self->tracks[track].has_map && !self->has_columns) edge += MAP_HEIGHT / 2;
    return (Point){sequence_x(self, instant),
                   self->tracks[track].y + (other > track ? edge : -edge)};
}

/* Returns the y of the middle of the gap between the lane with index `above` and the next one. */
static float gap_y(const Sequence *self, uint32_t above)
{
    const Track *upper = &self->tracks[above], *lower = upper + 1;
    float from = upper->y + (upper->is_client ? 0 : upper->breadth / 2);
    float to = lower->y - (lower->is_client ? 0 : lower->breadth / 2);
    return self->has_columns ? (from + to) / 2 : upper->y + self->pitch / 2;
}

void sequence_draw_line(const Sequence *self, Point from, Point to, Stroke stroke)
{
    draw_line(&self->diagram->list, sequence_point(self, from), sequence_point(self, to), stroke);
}

float sequence_stop_y(const Sequence *self, const Fault *cut, uint32_t from, uint32_t to)
{
    uint32_t above = sequence_wall_below(self, cut);
    if (above == TRACK_NONE) above = to > from ? to - 1 : to;
    return gap_y(self, above) + (to > from ? -1.0f : 1.0f) * WALL_HEIGHT / 2;
}

/* Returns the width of the box that shows a key's value on a lane; without the key's name if `track` is NULL. */
float sequence_band_width(const Sequence *self, const Track *track, const ValueChange *value)
{
    float width = diagram_text_width(self->diagram, value_style, figure_text(value->value).chars);
    if (track)
        width +=
            diagram_text_width(self->diagram, name_style, figure_text(track->key).chars) + PADDING;
    return fmaxf(width, value->exists ? 0 : 90) + 2 * PADDING + 6;
}

/* --- bands --- */

static Rect band_rect(const Track *track, float left, float right)
{
    return (Rect){left, track->y - track->breadth / 2, fmaxf(right - left - 4, 2), track->breadth};
}

static bool is_empty_after_restart(const Track *track, const ValueChange *value)
{
    return !value->exists && value->change != KEY_CRASHED && value != track->values.items &&
           value[-1].change == KEY_CRASHED;
}

static const char *down_word(RoleChange role)
{
    return role.is_shut_down ? "stopped" : "crashed";
}

/* Returns a word such as "deleted" that says why a key is gone; "" if it exists, or an arrow might cover the word. */
static const char *absence_of(const Sequence *self, const Track *track, const ValueChange *value)
{
    SimTime time = value == track->values.items ? self->start.time : value->at.time;
    if (value->change == KEY_CRASHED)
        return down_word(sequence_role_at(track, (Instant){time, UINT64_MAX}));
    if (is_empty_after_restart(track, value)) return "empty";
    if (value->exists || value == track->values.items || !value[-1].exists) return "";
    uint32_t lane = (uint32_t)(track - self->tracks);
    for (const Call *call = self->calls; call < self->calls + self->call_count; call++) {
        if (call->node != lane && (call->client < lane) != (call->node < lane)) return "";
    }
    return "deleted";
}

/* Draws one box on a node's lane for the key's successive values from `first`, the oldest, to `last`. */
static void draw_value(const Sequence *self, const Track *track, const ValueChange *first,
                       const ValueChange *last, Rect rect)
{
    Diagram *diagram = self->diagram;
    const ValueChange *after = track->values.items + track->values.count;
    bool is_newest = last + 1 == after || !sequence_has_passed(self, last[1].at);
    bool is_new = is_newest && last->change != KEY_INITIAL;
    FigureText name = figure_text(track->key), value = figure_text(last->value);
    const char *absence = absence_of(self, track, last);
    KeyLook look = {.host = track->host,
                    .name = name.chars,
                    .label = rect.w > 110 && !self->has_columns ? absence : "",
                    .state = !last->exists ? KEY_ABSENT
                             : is_new      ? KEY_HIGHLIGHTED
                                           : KEY_SHOWN};
    FigureText lost;
    if (!self->has_columns && sequence_loses_write(self, track, last)) {
        lost = figure_text(last[-1].value);
        look.label = lost.chars;
        look.state = KEY_LOST;
    } else if (sequence_is_overwritten(self, track, last)) {
        look.label = rect.w > BAND_HEIGHT ? value.chars : "";
        look.state = KEY_LOST;
    }
    DiagramObject *object = diagram_key(diagram, look, sequence_rect(self, rect));
    snprintf(object->value, sizeof(object->value), "%s", value.chars);
    object->id = hash_bytes(object->id, first->value.chars, first->value.size);
    if (!is_newest || (last + 1 < after && last[1].at.order <= 2 * self->input->model->state.seq))
        object->kind = OBJECT_SHAPE; /* the node no longer has this value */
    if (is_empty_after_restart(track, last)) {
        Color edge = diagram_stroke(diagram, model_shard_of(self->input->model, track->host));
        diagram_object(diagram, OBJECT_SHAPE, track->host, "running");
        draw_rect(&diagram->list, sequence_rect(self, rect), 4, COLOR_NONE, stroke_solid(edge, 3));
    }
    if (absence[0] && self->has_columns)
        sequence_label_column(self, rect, (TextStyle){.color = diagram->colors.text2}, absence);
    if (!last->exists || look.state == KEY_LOST) return;

    char text[2 * OBJECT_TEXT_SIZE + 8];
    TextStyle bold = value_style, plain = name_style;
    bold.on = plain.on = is_new ? diagram->colors.text : diagram->colors.well;
    bold.color = is_new ? diagram->colors.ink : diagram->colors.text;
    plain.color = is_new ? diagram->colors.ink : diagram->colors.text2;
    if (self->has_columns) { /* show only the value: the key's name is above the vertical lane */
        snprintf(text, sizeof(text), "%s to %s", figure_text(first->value).chars, value.chars);
        if (first == last || !sequence_label_column(self, rect, bold, text))
            sequence_label_column(self, rect, bold, value.chars);
        return;
    }
    Point at = {rect.x + PADDING, track->y};
    float room = rect.w - 2 * PADDING + 1;
    snprintf(text, sizeof(text), "%s \xE2\x80\xA6 %s", figure_text(first->value).chars,
             value.chars);
    if (first == last || diagram_text_width(diagram, bold, text) > room)
        snprintf(text, sizeof(text), "%s", value.chars);
    float width = diagram_text_width(diagram, bold, text);
    float name_width = diagram_text_width(diagram, plain, name.chars) + PADDING;
    if (name_width + width <= room) {
        diagram_text(diagram, at, plain, name.chars);
        at.x += name_width;
    }
    if (width <= room) diagram_text(diagram, at, bold, text);
}

static float lane_end(const Sequence *self)
{
    return self->detail == DETAIL_BULK ? sequence_x(self, self->now) + 4
                                       : rect_right(self->plot) + 4;
}

static Rect pause_rect(const Sequence *self, const Track *track, const Pause *pause)
{
    return band_rect(track, sequence_x(self, pause->from),
                     sequence_has_passed(self, pause->to) ? sequence_x(self, pause->to)
                                                          : lane_end(self));
}

/* Sets *band to the next part of a node's timeline, from x = *left to `right`, that has no pause; false if none. */
static bool take_band(const Sequence *self, const Track *track, float *left, float right,
                      Rect *band)
{
    float from = *left, to = right;
    for (uint32_t i = 0; i < track->pauses.count; i++) {
        if (!sequence_has_passed(self, track->pauses.items[i].from)) break;
        Rect pause = pause_rect(self, track, &track->pauses.items[i]);
        if (pause.x < from + 12) from = fmaxf(from, rect_right(pause) + 4);
        else to = fminf(to, pause.x);
    }
    if (to - from < (from > *left ? 12.0f : 0.01f)) return false;
    *band = band_rect(track, from, to);
    *left = to;
    return true;
}

static void describe_down(const Sequence *self, const Track *track, RoleChange role)
{
    if (role.at.order <= 2 * self->start.seq)
        sequence_state_start(self, track, "is", "are", "down");
    else sequence_state_event(self, track, role.at, role.is_shut_down ? "shuts down" : "crashes");
}

static void describe_value(const Sequence *self, const Track *track, const ValueChange *value)
{
    bool is_first = value == track->values.items;
    char text[2 * OBJECT_TEXT_SIZE + 4];
    snprintf(text, sizeof(text), "%s%s%s", figure_text(track->key).chars,
             value->exists ? " = " : "", value->exists ? figure_text(value->value).chars : "");
    if (value->change == KEY_CRASHED) {
        RoleChange role = sequence_role_at(
            track, (Instant){is_first ? self->start.time : value->at.time, UINT64_MAX});
        role.at = value->at;
        describe_down(self, track, role);
    } else if (is_first) {
        sequence_state_start(self, track, value->exists ? "has" : "lacks",
                             value->exists ? "have" : "lack", text);
    } else {
        sequence_state_event(self, track, value->at, "%s %s",
                             value->exists                          ? "now has"
                             : is_empty_after_restart(track, value) ? "restarts without"
                                                                    : "no longer has",
                             text);
    }
    if (sequence_is_overwritten(self, track, value))
        description_add_text(&self->diagram->description, TOPIC_RESULT, "The write %s is lost.",
                             text);
}

static void draw_values(const Sequence *self, const Track *track)
{
    const ValueChange *values = track->values.items;
    uint32_t count = 1, first = 0;
    while (count < track->values.count && sequence_has_passed(self, values[count].at)) count++;
    float left = self->plot.x, x = left, run = self->has_columns ? RUN_WIDTH / 2 : RUN_WIDTH;
    for (uint32_t i = 0; i < count; i++) {
        float right = i + 1 < count ? sequence_x(self, values[i + 1].at) : lane_end(self);
        float next = i + 2 < count ? sequence_x(self, values[i + 2].at) : lane_end(self);
        bool is_brief = right - x < (self->detail == DETAIL_BULK ? run : 1);
        bool is_joined = i + 1 < count && is_brief && (next - right < run || right - left < 8);
        x = right;
        bool is_one_of_many = self->detail == DETAIL_BULK && i > 0 && i + 1 < count &&
                              values[i].exists && values[i + 1].exists;
        if (!is_one_of_many) describe_value(self, track, &values[i]);
        if (is_joined) continue;
        for (Rect band; take_band(self, track, &left, right, &band);)
            draw_value(self, track, &values[first], &values[i], band);
        left = right;
        first = i + 1;
    }
}

static void draw_role(const Sequence *self, const Track *track, RoleChange role, Rect rect)
{
    Diagram *diagram = self->diagram;
    const char *word = role.is_down ? down_word(role) : role.is_replica ? "replica" : "primary";
    NodeLook look = figure_node_look(self->input->model, track->host);
    look.role = role.is_replica ? NODE_REPLICATES : NODE_OWNS_SLOTS;
    look.is_down = role.is_down;
    TextStyle style = diagram_card_text(diagram, look);
    Color edge = role.is_down ? diagram->colors.ghost : diagram_stroke(diagram, look.shard);
    diagram_object(diagram, OBJECT_SHAPE, track->host, word);
    if (self->detail == DETAIL_TRAFFIC) { /* in the Messages tab, labels stand on the lane */
        rect = rect_inset(rect, 0, (BAND_HEIGHT - THIN_BAND) / 2);
        draw_rect(&diagram->list, rect, 2, style.on,
                  role.is_down ? stroke_dashed(edge, 2, 6, 6) : stroke_solid(edge, 2));
        return;
    }
    draw_rect(&diagram->list, sequence_rect(self, rect),
              fminf(role.is_replica ? BAND_HEIGHT / 2 : 6, rect.w / 2), style.on,
              stroke_solid(edge, 2.5f));
    if (self->has_columns) sequence_label_column(self, rect, style, word);
    else if (diagram_text_width(diagram, style, word) + 2 * PADDING <= rect.w)
        diagram_text(diagram, (Point){rect.x + PADDING + 2, track->y}, style, word);
}

static void describe_role(const Sequence *self, const Track *track, RoleChange role)
{
    if (role.is_down) describe_down(self, track, role);
    else if (role.at.order > 2 * self->start.seq)
        sequence_state_event(self, track, role.at, "is now a %s",
                             role.is_replica ? "replica" : "primary");
    else if (role.is_replica)
        sequence_state_start(self, track, "is a replica", "are replicas", NULL);
    else sequence_state_start(self, track, "is a primary", "are primaries", NULL);
}

static void draw_roles(const Sequence *self, const Track *track)
{
    Instant start = instant_of(self->start.seq, self->start.time);
    RoleChange role = sequence_role_at(track, start);
    float left = self->plot.x;
    for (uint32_t i = 0; i < track->roles.count; i++) {
        RoleChange next = track->roles.items[i];
        if (!instant_is_before(start, next.at) || !sequence_has_passed(self, next.at)) continue;
        if (next.is_down == role.is_down && next.is_replica == role.is_replica) continue;
        float right = sequence_x(self, next.at);
        if (right - left >= 8) {
            describe_role(self, track, role);
            for (Rect band; take_band(self, track, &left, right, &band);)
                draw_role(self, track, role, band);
            left = right;
        }
        role = next;
    }
    describe_role(self, track, role);
    for (Rect band; take_band(self, track, &left, lane_end(self), &band);)
        draw_role(self, track, role, band);
}

static void draw_claim(const Sequence *self, const Track *track, bool is_owner, float left,
                       float right)
{
    Diagram *diagram = self->diagram;
    const char *word = is_owner ? "owner" : "not owner";
    NodeLook look = figure_node_look(self->input->model, track->host);
    look.role = is_owner ? NODE_OWNS_SLOTS : NODE_REPLICATES; /* an owner is drawn filled */
    look.is_down = false;
    TextStyle style = diagram_card_text(diagram, look);
    for (Rect band; take_band(self, track, &left, right, &band);) {
        diagram_object(diagram, OBJECT_SHAPE, track->host, word);
        draw_rect(&diagram->list, sequence_rect(self, band), fminf(6, band.w / 2), style.on,
                  stroke_solid(diagram_stroke(diagram, look.shard), 2.5f));
        if (self->has_columns) sequence_label_column(self, band, style, word);
        else if (diagram_text_width(diagram, style, word) + 2 * PADDING <= band.w)
            diagram_text(diagram, (Point){band.x + PADDING, track->y}, style, word);
    }
}

/* Draws a period in which the node does or does not claim the slot, interrupted wherever its process is down. */
static void draw_claim_or_crash(const Sequence *self, const Track *track, bool is_owner,
                                Instant from, Instant to)
{
    RoleChange role = sequence_role_at(track, from);
    float left = from.order > 2 * self->start.seq ? sequence_x(self, from) : self->plot.x;
    for (uint32_t i = 0; i <= track->roles.count; i++) {
        bool is_last = i == track->roles.count;
        RoleChange next = {.at = to};
        if (!is_last) {
            next = track->roles.items[i];
            if (next.is_down == role.is_down || !instant_is_before(from, next.at) ||
                !instant_is_before(next.at, to) || !sequence_has_passed(self, next.at))
                continue;
        }
        float right =
            sequence_has_passed(self, next.at) ? sequence_x(self, next.at) : lane_end(self);
        if (role.is_down) {
            if (!instant_is_before(role.at, from) || from.order <= 2 * self->start.seq)
                describe_down(self, track, role);
            for (Rect band; take_band(self, track, &left, right, &band);)
                draw_role(self, track, role, band);
        } else {
            draw_claim(self, track, is_owner, left, right);
        }
        left = right;
        role = next;
    }
}

/* If this PEER_SLOTS record lists the host's own slots, sets *is_owner to whether they include `slot`. */
static void read_own_slots(const Model *model, const TraceRecord *record, HostId host,
                           uint32_t slot, bool *is_owner)
{
    if (record->host != host || figure_host_of(model, record->u.PEER_SLOTS.peer) != host) return;
    SlotsId set = record->u.PEER_SLOTS.slots;
    *is_owner = set != SLOTS_EMPTY && bitset_has(bitpool_words(model->state.slots, set), slot);
}

bool sequence_claims_at(const Sequence *self, HostId host, uint32_t slot, uint64_t seq)
{
    uint64_t present = self->input->model->state.seq; /* the model lacks later records' slots */
    Records records = records_between(&self->input->index->records, TRACE_PEER_SLOTS, 0,
                                      seq < present ? seq : present);
    bool is_owner = false;
    for (TraceRecord record; records_take_first(&records, &record);)
        read_own_slots(self->input->model, &record, host, slot, &is_owner);
    return is_owner;
}

static void describe_claim(const Sequence *self, const Track *track, uint32_t slot, bool is_owner,
                           Instant from)
{
    char text[16];
    snprintf(text, sizeof(text), "slot %u", slot);
    if (sequence_role_at(track, from).is_down) return;
    if (from.order > 2 * self->start.seq)
        sequence_state_event(self, track, from, "%s claims %s", is_owner ? "now" : "no longer",
                             text);
    else
        sequence_state_start(self, track, is_owner ? "claims" : "does not claim",
                             is_owner ? "claim" : "do not claim", text);
}

/* The periods in which the node believes that it owns the slot. */
static void draw_claims(const Sequence *self, const Track *track, uint32_t slot)
{
    const Model *model = self->input->model;
    Records records =
        records_between(&self->input->index->records, TRACE_PEER_SLOTS, 0, self->now.order / 2);
    Instant from = instant_of(self->start.seq, self->start.time);
    bool was_owner = false;
    for (TraceRecord record; records_take_first(&records, &record);) {
        bool is_owner = was_owner;
        read_own_slots(model, &record, track->host, slot, &is_owner);
        if (is_owner != was_owner && record.seq > self->start.seq) {
            Instant to = instant_of(record.seq, record.time);
            draw_claim_or_crash(self, track, was_owner, from, to);
            describe_claim(self, track, slot, was_owner, from);
            from = to;
        }
        was_owner = is_owner;
    }
    draw_claim_or_crash(self, track, was_owner, from, INSTANT_NEVER);
    describe_claim(self, track, slot, was_owner, from);
}

static void draw_unknown(const Sequence *self, const Track *track)
{
    Diagram *diagram = self->diagram;
    Rect rect = sequence_rect(self, band_rect(track, self->plot.x, lane_end(self)));
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .align = ALIGN_CENTER,
                       .color = diagram->colors.text,
                       .on = diagram->colors.raised};
    diagram_object(diagram, OBJECT_SHAPE, track->host, "unknown");
    draw_rect(&diagram->list, rect, 6, style.on, STROKE_NONE);
    diagram_text(diagram, rect_center(rect), style, "?");
    description_add_text(&diagram->description, TOPIC_NODES, "What happens at %s is hidden.",
                         sequence_name(self, (uint32_t)(track - self->tracks)));
}

static void draw_bands(const Sequence *self, const Track *track)
{
    uint32_t slot;
    if (track->key.size > 0) draw_values(self, track);
    else if (figure_number(self->input, "slot", SLOT_COUNT - 1, &slot))
        draw_claims(self, track, slot);
    else draw_roles(self, track);
    for (uint32_t i = 0; i < track->pauses.count; i++) {
        const Pause *pause = &track->pauses.items[i];
        if (sequence_has_passed(self, pause->from))
            sequence_draw_pause(self, track, pause, pause_rect(self, track, pause));
    }
}

/* --- lanes --- */

void sequence_draw_actor(const Sequence *self, const Track *track)
{
    if (self->has_columns) sequence_draw_head(self, track);
    if (self->has_columns || track->is_second) return;
    const Model *model = self->input->model;
    Point center = {(self->input->area.x + self->plot.x) / 2 - 9, track->y};
    if (track + 1 < self->tracks + self->track_count && track[1].is_second)
        center.y = (track->y + track[1].y) / 2;
    if (!track->is_client) {
        diagram_node(self->diagram, figure_node_look(model, track->host), center,
                     fminf(NODE_SIZE, self->pitch - 22));
        return;
    }
    ClientLook look = figure_client_look(model, track->host);
    float width = diagram_client_width(self->diagram, look) - 12;
    float height = fminf(54, self->pitch - 38);
    diagram_client(self->diagram, look,
                   (Rect){center.x - width / 2, center.y - height / 2 - 6, width, height});
}

/* States a network cut below the lane `above`, and its end. */
static void describe_partition(const Sequence *self, const Fault *cut, uint32_t above)
{
    for (uint32_t a = 0; a <= above; a++) {
        for (uint32_t b = above + 1; b < self->track_count && !self->tracks[b].is_second; b++)
            sequence_state(self, instant_of(cut->seq, cut->from),
                           (Statement){TOPIC_EVENTS, sequence_name(self, a), "gets cut off from",
                                       "get cut off from", .object = sequence_name(self, b)});
    }
    if (cut->end_seq <= self->now.order / 2)
        sequence_state(self, instant_of(cut->end_seq, cut->to),
                       (Statement){TOPIC_EVENTS, "The network cut", .verb = "ends"});
}

static void draw_partitions(const Sequence *self)
{
    const FaultList *faults = &self->input->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (!fault->rule || !rule_cuts(fault->rule) || 2 * fault->seq > self->now.order ||
            fault->end_seq <= self->start.seq)
            continue;
        uint32_t above = sequence_wall_below(self, fault);
        if (above == TRACK_NONE) continue;
        float left = fault->seq <= self->start.seq
                         ? self->plot.x
                         : sequence_x(self, instant_of(fault->seq, fault->from));
        float right = fault->end_seq <= self->now.order / 2
                          ? sequence_x(self, instant_of(fault->end_seq, fault->to))
                          : lane_end(self) - 4;
        Rect rect = {left, gap_y(self, above) - WALL_HEIGHT / 2,
                     fmaxf(right - left, PARTITION_WIDTH), WALL_HEIGHT};
        diagram_partition(self->diagram, sequence_rect(self, rect));
        describe_partition(self, fault, above);
    }
}

/* Whether a node's timeline shows the periods in which it takes writes, instead of a key's values. In the figure for
 * the CAP theorem (show = "cap"), a node that gets no write still shows its old value. */
static bool shows_writes(const Sequence *self, const Track *track)
{
    return figure_lists(self->input, "show", "writes") &&
           (track->values.count > 1 || !figure_lists(self->input, "show", "cap"));
}

void sequence_draw_lane_lines(const Sequence *self)
{
    Diagram *diagram = self->diagram;
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Track *track = &self->tracks[i];
        diagram_object(diagram, OBJECT_SHAPE, track->host, "lane");
        bool has_bands = !track->is_client && !shows_writes(self, track);
        sequence_draw_line(
            self, (Point){has_bands ? lane_end(self) - 4 : self->plot.x, track->y},
            (Point){rect_right(self->plot), track->y},
            stroke_solid(track->is_client ? diagram->colors.line2 : diagram->colors.line, 2));
    }
}

void sequence_draw_lanes(const Sequence *self)
{
    draw_partitions(self);
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Track *track = &self->tracks[i];
        sequence_draw_actor(self, track);
        if (track->has_map) sequence_draw_map(self, track);
        if (track->is_client) continue;
        if (track->is_unknown) draw_unknown(self, track);
        else if (shows_writes(self, track)) sequence_draw_writes(self, track);
        else draw_bands(self, track);
    }
    for (uint32_t i = 0; i < self->track_count; i++) sequence_draw_marks(self, i);
}

void sequence_draw_period(const Sequence *self, float left, float right, FlagKind kind,
                          const char *label)
{
    Diagram *diagram = self->diagram;
    bool is_harm = kind != FLAG_NOTICE;
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .align = ALIGN_CENTER,
                       .color = is_harm ? diagram->colors.danger_text : diagram->colors.text};
    Color shade = is_harm ? diagram->colors.danger_bg : diagram->colors.raised;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "period");
    draw_rect(&diagram->list,
              sequence_rect(self, (Rect){left, self->plot.y, fmaxf(right - left, 3), self->plot.h}),
              0, shade, STROKE_NONE);
    if (!label) return;
    if (self->has_columns) {
        float middle = (left + right) / 2;
        style.on = shade;
        sequence_note(self, (Point){middle, self->plot.y}, (Point){middle, rect_bottom(self->plot)},
                      style, label);
        return;
    }
    float half = diagram_text_width(diagram, style, label) / 2;
    float x = fminf(fmaxf((left + right) / 2, self->plot.x + half), rect_right(self->plot) - half);
    diagram_label(diagram, (Point){x, self->plot.y - 20}, style, "%s", label);
}
