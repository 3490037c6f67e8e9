/* marks.c -- a client's slot map, the moments of a failover, offsets, and a transaction's queue; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- the slot map --- */

typedef struct MapEntry {
    uint16_t slot;
    HostId owner;
    bool is_reloaded;
    float left;
    Instant at;
} MapEntry;

static void draw_entry(const Sequence *self, const Track *track, MapEntry entry, float right)
{
    Diagram *diagram = self->diagram;
    const Model *model = self->input->model;
    if (entry.owner == HOST_NONE || right - entry.left < 8) return;
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "%s: %u \xE2\x86\x92 %.16s",
             entry.is_reloaded ? "reloaded" : "map", entry.slot,
             model->state.hosts.items[entry.owner].name);
    sequence_state_event(self, track, entry.at, "has a %sslot map that assigns slot %u to %s",
                         entry.is_reloaded ? "reloaded " : "", entry.slot,
                         model->state.hosts.items[entry.owner].name);
    TextStyle style = {
        .weight = WEIGHT_BOLD, .color = diagram->colors.text, .on = diagram->colors.well};
    if (self->has_columns) {
        sequence_note(self, (Point){entry.left, track->y}, (Point){right, track->y}, style, text);
        return;
    }
    Rect band = {entry.left, track->y - MAP_HEIGHT / 2, right - entry.left - 4, MAP_HEIGHT};
    diagram_object(diagram, OBJECT_SHAPE, track->host, text);
    draw_rect(&diagram->list, band, 6, style.on,
              stroke_solid(diagram_stroke(diagram, model_shard_of(model, entry.owner)), 2.5f));
    if (diagram_text_width(diagram, style, text) + 24 <= band.w)
        diagram_text(diagram, (Point){band.x + 14, track->y}, style, text);
}

void sequence_draw_map(const Sequence *self, const Track *track)
{
    int slot = -1;
    for (uint32_t i = 0; i < self->call_count && slot < 0; i++) {
        TraceText key = self->calls[i].exchange.key;
        if (key.size > 0) slot = request_key_slot(key);
    }
    if (slot < 0) return;
    MapEntry entry = {(uint16_t)slot, HOST_NONE, false, self->plot.x, {0, 0}};
    Records records =
        records_between(&self->input->index->records, TRACE_CLIENT_MAP, 0, self->now.order / 2);
    for (TraceRecord record; records_take_first(&records, &record);) {
        ClientMap changes = {0};
        MapEntry next = entry;
        if (record.host == track->host &&
            clientmap_change(NULL, &(ClientMap){0}, record.u.CLIENT_MAP.slots,
                             self->input->model->state.hosts.count, &changes))
            next.owner = clientmap_host(&changes, entry.slot);
        if (record.seq > self->start.seq) {
            next.at = instant_of(record.seq, record.time);
            next.left = sequence_x(self, next.at);
            /* A redirect changes only one slot, so if the neighbouring slot has changed too, the map was reloaded. */
            next.is_reloaded = clientmap_host(&changes, entry.slot ^ 1) != HOST_NONE;
        }
        array_deinit(NULL, &changes);
        if (next.owner == HOST_NONE || next.owner == entry.owner) continue;
        draw_entry(self, track, entry, next.left);
        entry = next;
    }
    draw_entry(self, track, entry, rect_right(self->plot) + 4);
}

/* --- offsets --- */

bool sequence_offset(const Sequence *self, uint32_t track, uint64_t seq, uint64_t *offset)
{
    if (!figure_lists(self->input, "show", "offsets")) return false;
    for (uint64_t at = seq; at > 0 && seq - at < RECORDS_MAX; at--) {
        TraceRecord record;
        trace_get(self->input->model->trace, at, &record);
        if (record.host != self->tracks[track].host) continue;
        if (record.type == TRACE_PROCESS_EXITED) return false;
        if (record.type != TRACE_SELF_OFFSET) continue;
        *offset = record.u.SELF_OFFSET.offset;
        return true;
    }
    return false;
}

static bool is_behind(const Sequence *self, uint64_t offset, uint64_t seq)
{
    for (uint32_t i = 0; i < self->track_count; i++) {
        uint64_t other;
        if (sequence_offset(self, i, seq, &other) && other > offset) return true;
    }
    return false;
}

/* Labels each value on a node's lane with the last replication offset at which the node had that value. */
static void draw_offsets(const Sequence *self, uint32_t index)
{
    const Track *track = &self->tracks[index];
    const ValueChange *values = track->values.items;
    const Theme *colors = &self->diagram->colors;
    for (uint32_t i = 0; i < track->values.count && sequence_has_passed(self, values[i].at); i++) {
        bool is_old = i + 1 < track->values.count && sequence_has_passed(self, values[i + 1].at);
        uint64_t offset, seq = self->now.order / 2;
        if (is_old) seq = trace_last_at(self->input->model->trace, values[i + 1].at.time - 1);
        if (!sequence_offset(self, index, seq, &offset)) continue;
        char text[OBJECT_TEXT_SIZE];
        snprintf(text, sizeof(text), "offset %" PRIu64, offset);
        if (!is_old)
            description_add(&self->diagram->description,
                            (Statement){TOPIC_RESULT, sequence_name(self, index), "is now at",
                                        "are now at", .object = text});
        else if (is_behind(self, offset, seq))
            sequence_state_event(self, track, instant_of(seq, values[i + 1].at.time - 1),
                                 "is still at %s", text);
        TextStyle style = {.weight = WEIGHT_BOLD, .color = is_old ? colors->text2 : colors->text};
        Point at = {(i > 0 ? sequence_x(self, values[i].at) : self->plot.x) + 14, track->y};
        if (self->has_columns) {
            sequence_note(self, at, (Point){at.x + 8, at.y}, style, text);
            continue;
        }
        at.y += (index > 0 ? 1.0f : -1.0f) * (track->breadth / 2 + 16);
        sequence_label(self, at, style, text);
    }
}

/* --- failovers --- */

Instant sequence_timeout(const Sequence *self, uint32_t track)
{
    if (!figure_lists(self->input, "show", "timeout")) return INSTANT_NEVER;
    Records records = records_between(&self->input->index->records, TRACE_SUSPECTED,
                                      self->start.seq, self->end.seq);
    for (TraceRecord record; records_take_first(&records, &record);) {
        Instant at = instant_of(record.seq, record.time);
        if (record.host == self->tracks[track].host)
            return sequence_role_at(&self->tracks[track], at).is_replica ? INSTANT_NEVER : at;
    }
    return INSTANT_NEVER;
}

/* Shades the first election of an actor, from its start until it is won or has expired. */
void sequence_draw_election(const Sequence *self)
{
    static const int ends[] = {TRACE_ELECTION_WON, TRACE_ELECTION_EXPIRED, TRACE_PROCESS_EXITED};
    const RunIndex *index = self->input->index;
    Instant to = self->now;
    TraceRecord asked;
    Records records =
        records_between(&index->records, TRACE_ELECTION_STARTED, self->start.seq, to.order / 2);
    do {
        if (!records_take_first(&records, &asked)) return;
    } while (sequence_track(self, asked.host) == TRACK_NONE);
    for (size_t i = 0; i < ARRAY_LENGTH(ends); i++) {
        records = records_between(&index->records, ends[i], asked.seq, to.order / 2);
        for (TraceRecord end; records_take_first(&records, &end);) {
            if (end.host == asked.host && 2 * end.seq < to.order)
                to = instant_of(end.seq, end.time);
        }
    }
    char label[OBJECT_TEXT_SIZE];
    snprintf(label, sizeof(label), "%.16s waits for votes",
             self->input->model->state.hosts.items[asked.host].name);
    sequence_state_event(self, &self->tracks[sequence_track(self, asked.host)],
                         instant_of(asked.seq, asked.time), "waits for votes");
    sequence_draw_period(self, sequence_x(self, instant_of(asked.seq, asked.time)),
                         sequence_x(self, to), FLAG_NOTICE, label);
}

Instant sequence_promotion(const Sequence *self, uint32_t track)
{
    if (!figure_lists(self->input, "show", "promotion")) return INSTANT_NEVER;
    for (uint32_t i = 1; i < self->tracks[track].roles.count; i++) {
        const RoleChange *role = &self->tracks[track].roles.items[i];
        if (role->at.order > 2 * self->start.seq && role[-1].is_replica && !role->is_replica &&
            !role->is_down)
            return role->at;
    }
    return INSTANT_NEVER;
}

const Transfer *sequence_lost_copy(const Sequence *self, uint32_t track, Instant instant)
{
    if (instant_is_before(instant, sequence_promotion(self, track))) return NULL;
    for (uint32_t i = self->copies.count; i-- > 0;) {
        const Transfer *copy = &self->copies.items[i];
        if (copy->to == track && copy->arrived.time == SIM_TIME_NEVER) return copy;
    }
    return NULL;
}

bool sequence_loses_write(const Sequence *self, const Track *track, const ValueChange *value)
{
    if (!figure_lists(self->input, "show", "lost") || value == track->values.items ||
        (value->change != KEY_DROPPED && value->change != KEY_MIGRATED) ||
        value[-1].change != KEY_STORED)
        return false;
    for (const Track *other = self->tracks; other < self->tracks + self->track_count; other++) {
        for (uint32_t i = 0; other != track && i < other->values.count; i++) {
            if (trace_text_equal(other->values.items[i].value, value[-1].value)) return false;
        }
    }
    return true;
}

bool sequence_is_overwritten(const Sequence *self, const Track *track, const ValueChange *value)
{
    const ValueChange *newest = &track->values.items[track->values.count - 1];
    if (!figure_lists(self->input, "show", "lost") || !value->exists || value == newest ||
        newest->change != KEY_SYNCED || !sequence_has_passed(self, newest->at))
        return false;
    for (uint32_t i = 0; i < self->track_count; i++) {
        const Transfer *lost = sequence_lost_copy(self, i, self->now);
        if (lost && &self->tracks[lost->from] == track &&
            trace_text_equal(lost->value, value->value))
            return true;
    }
    return false;
}

bool sequence_marks_below(const Sequence *self, uint32_t track)
{
    return !self->has_columns && self->track_count > 3 && track > 0 &&
           !self->tracks[track - 1].is_client;
}

/* Draws a word beside a host's lane, with a line to the point in time that it describes. */
static void draw_mark(const Sequence *self, uint32_t index, Instant at, Color color,
                      const char *text, const char *event)
{
    const Track *track = &self->tracks[index];
    sequence_state_event(self, track, at, "%s", event);
    TextStyle style = {.weight = WEIGHT_BOLD, .color = color};
    float x = sequence_x(self, at), half = track->breadth / 2;
    bool has_node_before = index > 0 && !track[-1].is_client; /* a cut may lie between the two */
    float side =
        sequence_marks_below(self, index) || (self->has_columns && has_node_before) ? 1 : -1;
    /* Start at the edge of the host's timeline, clear of the text on it; cross it if requests are drawn unlabelled. */
    Point from = {x, track->y + side * (self->detail == DETAIL_BULK ? -half : half)},
          to = {x, track->y + side * (half + (self->has_columns ? 12.0f : 30.0f))};
    diagram_object(self->diagram, OBJECT_SHAPE, track->host, "mark");
    sequence_draw_line(self, from, to, stroke_solid(color, 4));
    if (self->has_columns) sequence_note(self, from, to, style, text);
    else sequence_label(self, (Point){x + 10, to.y - side * 10}, style, text);
}

void sequence_draw_marks(const Sequence *self, uint32_t track)
{
    const Theme *colors = &self->diagram->colors;
    if (self->tracks[track].is_client || self->tracks[track].is_unknown) return;
    if (self->detail != DETAIL_BULK) draw_offsets(self, track);
    for (uint32_t i = 1; i < self->tracks[track].values.count; i++) {
        const ValueChange *value = &self->tracks[track].values.items[i];
        if (sequence_has_passed(self, value->at) &&
            sequence_loses_write(self, &self->tracks[track], value))
            draw_mark(self, track, value->at, colors->danger_text, "lost",
                      "loses a write that no other node has");
    }
    Instant at = sequence_timeout(self, track);
    if (sequence_has_passed(self, at))
        draw_mark(self, track, at, colors->text, "node timeout", "reaches its node timeout");
    at = sequence_promotion(self, track);
    if (!sequence_has_passed(self, at)) return;
    draw_mark(self, track, at, colors->text, "promoted", "is promoted");
    const Transfer *lost = sequence_lost_copy(self, track, at);
    if (lost && self->detail != DETAIL_BULK && self->track_count <= 3)
        draw_mark(self, lost->from, lost->sent, colors->danger_text, "not copied",
                  "holds a write that has not been copied");
}

/* --- transactions --- */

void sequence_draw_queue(const Sequence *self)
{
    Text label = {0};
    Instant from = self->now, to = self->now;
    for (const Call *call = self->calls; call < self->calls + self->call_count; call++) {
        TraceText command = request_word(call->exchange.command, 0);
        if (!sequence_has_passed(self, call->ended)) break;
        if (request_is_word(command, "exec") || request_is_word(command, "discard")) {
            to = call->arrived;
            break;
        }
        if (call->exchange.reply_type != '+' || strcmp(call->exchange.reply, "QUEUED") != 0)
            continue;
        if (label.size == 0) from = call->arrived;
        text_append(&label, "%s%s", label.size > 0 ? ", " : "queued: ", figure_text(command).chars);
        TraceText key = call->exchange.key;
        if (key.size == 0) continue;
        /* When time runs downwards, the labels of the requests already show their keys. */
        if (!self->has_columns) text_append(&label, " %s", figure_text(key).chars);
        text_append(&label, " (slot %d)", request_key_slot(key));
    }
    if (label.size > 0) {
        sequence_draw_period(self, sequence_x(self, from), sequence_x(self, to), FLAG_NOTICE,
                             text_chars(&label));
        description_add_text(&self->diagram->description, TOPIC_RESULT, "The transaction has %s.",
                             label.chars);
    }
    text_deinit(&label);
}
