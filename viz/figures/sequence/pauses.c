/* pauses.c -- the periods in which a node holds requests; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/numbers.h"
#include "viz/ui/rect.h"

#include <stdio.h>

/* Returns the last record of `type` that a lane's host has written up to `seq`; it is all zero if there is none. */
static TraceRecord last_record(const Sequence *self, const Track *track, int type, uint64_t seq)
{
    return records_last_of(records_between(&self->input->index->records, type, 0, seq),
                           track->host);
}

static PauseKind pause_at(const Sequence *self, const Track *track, uint64_t seq)
{
    uint64_t exited = last_record(self, track, TRACE_PROCESS_EXITED, seq).seq;
    uint64_t frozen = last_record(self, track, TRACE_PROCESS_FROZEN, seq).seq;
    if (frozen > exited && frozen > last_record(self, track, TRACE_PROCESS_THAWED, seq).seq)
        return PAUSE_FROZEN;
    TraceRecord record = last_record(self, track, TRACE_SERVER_CONDITION, seq);
    unsigned flags = record.seq > exited ? record.u.SERVER_CONDITION.flags : 0u;
    if (flags & CONDITION_BLOCKED) return PAUSE_BLOCKED;
    if (flags & CONDITION_ALL_PAUSED) return PAUSE_ALL;
    return flags & CONDITION_WRITES_PAUSED ? PAUSE_WRITES : PAUSE_NONE;
}

/* Returns the next instant at which a node can begin or cease to hold requests, such as a freeze or a thaw. */
static Instant next_change(const Sequence *self, Instant after)
{
    static const int types[] = {TRACE_SERVER_CONDITION, TRACE_PROCESS_FROZEN, TRACE_PROCESS_THAWED,
                                TRACE_PROCESS_EXITED};
    Instant next = INSTANT_NEVER;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        TraceRecord record;
        Records records =
            records_between(&self->input->index->records, types[i], after.order / 2, self->end.seq);
        if (records_take_first(&records, &record) && 2 * record.seq < next.order)
            next = instant_of(record.seq, record.time);
    }
    return next;
}

void sequence_read_pauses(const Sequence *self, Track *track)
{
    array_clear(&track->pauses);
    if (figure_lists(self->input, "hide", "pauses")) return;
    PauseKind previous = PAUSE_NONE;
    for (Instant at = instant_of(self->start.seq, self->start.time); at.time != SIM_TIME_NEVER;
         at = next_change(self, at)) {
        PauseKind kind = pause_at(self, track, at.order / 2);
        if (kind == previous) continue;
        if (previous != PAUSE_NONE) track->pauses.items[track->pauses.count - 1].to = at;
        if (kind != PAUSE_NONE)
            array_push(NULL, &track->pauses, ((Pause){kind, at, INSTANT_NEVER}));
        previous = kind;
    }
}

/* Labels a node's pause, on an opaque background that hides the hatching. Returns false if the text does not fit. */
static bool draw_label(const Sequence *self, Rect rect, const char *text)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {self->has_columns ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL, .weight = WEIGHT_BOLD,
                       .align = ALIGN_CENTER, .color = diagram->colors.ink,
                       .on = diagram->colors.text};
    float width = diagram_text_width(diagram, style, text) + 8;
    if (width > rect.w || rect.h < 30) return false;
    draw_rect(&diagram->list, rect_inset(rect, (rect.w - width) / 2, rect.h / 2 - 15), 4, style.on,
              STROKE_NONE);
    diagram_text(diagram, rect_center(rect), style, text);
    return true;
}

void sequence_draw_pause(const Sequence *self, const Track *track, const Pause *pause, Rect band)
{
    static const char *const words[] = {[PAUSE_WRITES] = "paused",
                                        [PAUSE_ALL] = "paused",
                                        [PAUSE_BLOCKED] = "blocked",
                                        [PAUSE_FROZEN] = "frozen"};
    Rect rect = sequence_rect(self, band);
    char text[OBJECT_TEXT_SIZE];
    bool is_whole = pause->from.order > 2 * self->start.seq && sequence_has_passed(self, pause->to);
    snprintf(text, sizeof(text), "%s%s%s%.20s", pause->kind == PAUSE_WRITES ? "writes " : "",
             words[pause->kind], is_whole ? " for " : "",
             is_whole ? rounded_span_text(pause->to.time - pause->from.time).chars : "");
    sequence_state_event(self, track, pause->from, "%s %s",
                         pause->kind == PAUSE_WRITES ? "has its" : "becomes", text);
    diagram_object(self->diagram, OBJECT_SHAPE, track->host, words[pause->kind]);
    symbol_availability(self->diagram, rect,
                        pause->kind < PAUSE_BLOCKED ? RANGE_PAUSED : RANGE_WAITING, COLOR_NONE);
    if (!draw_label(self, rect, text)) draw_label(self, rect, words[pause->kind]);
}
