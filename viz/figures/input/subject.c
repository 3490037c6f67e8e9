/* subject.c -- see subject.h. */
#include "viz/figures/input/subject.h"

#include "sim/base/keyslot.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/terminal/event.h"

#define RECENT_RECORDS 1024U
#define RECENT_KEYS    5U
#define SLOT_FIELD     2U /* index of the slot among a request's fields; the keys follow it */

static bool equals(TraceText text, const char *word)
{
    return trace_text_equal(text, trace_text(word));
}

static void add_key(FigureSubject *self, TraceText name, bool is_pinned)
{
    for (SubjectKey *key = self->keys; key < self->keys + self->key_count; key++) {
        if (!equals(name, key->name.chars)) continue;
        key->is_pinned = key->is_pinned || is_pinned;
        return;
    }
    if (self->key_count == SUBJECT_KEYS_MAX) return;
    SubjectKey key = {figure_text(name), keyslot_of(name.chars, name.size), is_pinned,
                      .is_earlier = !is_pinned};
    uint32_t at = self->key_count++;
    for (; at > 0 && self->keys[at - 1].slot > key.slot; at--) self->keys[at] = self->keys[at - 1];
    self->keys[at] = key;
}

/* --- the goal --- */

static void read_task(FigureSubject *self, const Model *model, TraceText rows)
{
    Slice text = {rows.chars, rows.size};
    for (uint32_t at = 0; at < text.size && self->node_count < SUBJECT_NODES_MAX;) {
        uint32_t end = scan_over(text, at, SCAN_ALNUM "-_");
        NodeLook look;
        if (end > at && figure_find_node(model, (TraceText){text.chars + at, end - at}, &look) &&
            (self->node_count == 0 || self->nodes[0] != look.host))
            self->nodes[self->node_count++] = look.host;
        at = end + 1;
    }
}

/* Reads which keys and details a lab's goal wants the figure to show. The keys' slot is marked on the bar of all slots
 * only if they share one; keys in several slots are taken to be mere sample data. */
static void read_options(FigureSubject *self, TraceText rows)
{
    PictureRow row;
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        if (row.count < 2) continue;
        if (equals(row.cells[0], "key")) add_key(self, row.cells[1], false);
        if (!equals(row.cells[0], "shows")) continue;
        self->shows_votes = equals(row.cells[1], "votes");
        self->shows_members = equals(row.cells[1], "members");
    }
    for (uint32_t i = 0; i < self->key_count; i++) {
        self->keys[i].is_earlier = false;
        self->keys[i].is_pinned = self->keys[0].slot == self->keys[self->key_count - 1].slot;
    }
}

static void read_goal(FigureSubject *self, const FigureInput *input)
{
    Records records = figure_records(input, TRACE_LAB, 0);
    TraceRecord record;
    while (records_take_last(&records, &record) && !equals(record.u.LAB.kind, "end")) {
        if (equals(record.u.LAB.kind, "task") && self->node_count == 0)
            read_task(self, input->model, record.u.LAB.rows);
        if (equals(record.u.LAB.kind, "met")) self->is_met = true;
        if (!equals(record.u.LAB.kind, "goal")) continue;
        read_options(self, record.u.LAB.rows);
        self->names_keys = self->key_count > 0;
        self->begun = record.seq;
        self->prepared = records.count > 0 ? records.seqs[records.count - 1] : 0;
        return;
    }
}

/* --- typed keys --- */

static void read_request(FigureSubject *self, const TerminalEvent *event, bool is_last)
{
    for (uint32_t i = 0; i < SUBJECT_KEYS_MAX; i++) {
        Slice key = terminal_event_field(event, SLOT_FIELD + 1 + i);
        if (key.size == 0) break;
        add_key(self, (TraceText){key.chars, key.size}, is_last);
    }
}

static void read_typed(FigureSubject *self, const FigureInput *input)
{
    Records records = figure_records(input, TRACE_TERMINAL, 0);
    TraceRecord record;
    bool is_last = true, has_succeeded = false;
    for (uint32_t i = 0; i < RECENT_RECORDS && (is_last || self->key_count < RECENT_KEYS) &&
                         records_take_last(&records, &record);
         i++) {
        TerminalEvent event = terminal_event(&record);
        if (record.seq < self->begun || slice_is(event.kind, "tool")) is_last = false;
        if (slice_is(event.kind, "reply"))
            has_succeeded = slice_is(terminal_event_field(&event, 1), "ok");
        if (!slice_is(event.kind, "request")) continue;
        if (is_last || has_succeeded) read_request(self, &event, is_last);
        is_last = has_succeeded = false;
    }
}

FigureSubject figure_subject(const FigureInput *input)
{
    FigureSubject self = {0};
    read_goal(&self, input);
    read_typed(&self, input);
    for (uint32_t i = 0; i < self.key_count; i++) self.pin_count += self.keys[i].is_pinned;
    return self;
}
