/* signals.c -- the messages between nodes that a script asks for: those of a failover or an atomic
 * migration, claims of a slot, ACKs, restarts, and unanswered pings; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PING_OVERDUE (500 * SIM_MS)

typedef struct Reader {
    Sequence *self;
    const TraceRecord *record;
    uint32_t track;             /* the lane of the record's host */
    uint32_t paused, candidate; /* lanes: a paused primary, and the replica awaiting its offset */
    uint32_t winner, replaced;  /* lanes: a new primary, and the old one yet to get its PONG */
    AtomicStep steps[TRACKS_MAX];
} Reader;

static Instant instant_now(const Reader *reader)
{
    return instant_of(reader->record->seq, reader->record->time);
}

/* Adds a message from the host of reader->record to timeline `to`. Returns NULL for TRACK_NONE or a full list. */
static Signal *add(const Reader *reader, uint32_t to, PillKind kind, const char *text)
{
    Sequence *self = reader->self;
    if (to == TRACK_NONE || self->signal_count == SIGNALS_MAX) return NULL;
    Signal *signal = &self->signals[self->signal_count++];
    *signal = (Signal){{reader->track, to, instant_now(reader), INSTANT_NEVER, {0}, false},
                       .kind = kind,
                       .awaits = ATOMIC_COUNT};
    snprintf(signal->text, sizeof(signal->text), "%s", text);
    return signal;
}

static void add_offset(const Reader *reader, uint32_t to)
{
    uint64_t offset;
    Signal *signal = add(reader, to, PILL_REPLY, "PING offset");
    if (signal && sequence_offset(reader->self, reader->track, reader->record->seq, &offset))
        snprintf(signal->text, sizeof(signal->text), "%soffset %" PRIu64,
                 reader->self->has_columns ? "" : "PING ", offset);
}

static void read_failover(Reader *reader)
{
    const TraceRecord *record = reader->record;
    const Sequence *self = reader->self;
    if (record->type == TRACE_MSG_RECEIVED && record->u.MSG_RECEIVED.kind == MSG_MFSTART) {
        reader->paused = reader->track;
        reader->candidate = sequence_track(self, record->u.MSG_RECEIVED.from);
    } else if (record->type == TRACE_ELECTION_WON) {
        reader->winner = reader->track;
        reader->replaced = sequence_track(
            self,
            sequence_role_at(&self->tracks[reader->track], (Instant){record->time, 0}).primary);
    }
    if (record->type != TRACE_MSG_SENT) return;
    const TraceMSG_SENT *sent = &record->u.MSG_SENT;
    uint32_t to = sequence_track(self, sent->to);
    if (sent->kind == MSG_MFSTART) {
        add(reader, to, PILL_REQUEST, "MFSTART");
    } else if (sent->kind == MSG_AUTH_ACK || sent->kind == MSG_AUTH_REQUEST) {
        /* Leave out the vote of the candidate's own primary, whose timeline shows the manual failover's messages. */
        bool is_vote = sent->kind == MSG_AUTH_ACK;
        if (to == TRACK_NONE || sequence_role_at(&self->tracks[is_vote ? to : reader->track],
                                                 instant_of(self->start.seq, self->start.time))
                                        .primary == (is_vote ? record->host : sent->to))
            return;
        add(reader, to, is_vote ? PILL_REPLY : PILL_REQUEST, is_vote ? "vote" : "AUTH_REQUEST");
    } else if (sent->kind == MSG_PING && reader->track == reader->paused &&
               to == reader->candidate) {
        add_offset(reader, to);
        reader->paused = TRACK_NONE;
    } else if (sent->kind == MSG_PONG && reader->track == reader->winner &&
               to == reader->replaced) {
        char text[SIGNAL_TEXT_SIZE];
        snprintf(text, sizeof(text), "PONG epoch %" PRIu64, (uint64_t)sent->epoch);
        Signal *signal = add(reader, to, PILL_REPLY, text);
        if (signal) signal->is_queued = sent->due == 0;
        reader->winner = TRACK_NONE;
    }
}

/* Adds the messages of an atomic migration. The trace has only the steps of the source and the target, so a message is
 * drawn from a step of one node to the step that it causes at the other. */
static void read_migration(Reader *reader)
{
    static const struct {
        bool importing;
        AtomicStep step, causes;
        const char *text, *part; /* drawn if `part` is NULL or is listed in the option `show` */
    } messages[] = {{false, ATOMIC_COPIES, ATOMIC_FOLLOWS, "snapshot", "migration"},
                    {true, ATOMIC_FOLLOWS, ATOMIC_PAUSES, "pause", "migration"},
                    {false, ATOMIC_PAUSES, ATOMIC_PAUSES, "paused", "handover"},
                    {true, ATOMIC_PAUSES, ATOMIC_GRANTS, "take over?", "handover"},
                    {false, ATOMIC_GRANTS, ATOMIC_GRANTS, "grant", NULL},
                    {true, ATOMIC_DONE, ATOMIC_DONE, "claim", NULL}};
    Sequence *self = reader->self;
    const TraceATOMIC_MIGRATION *side = &reader->record->u.ATOMIC_MIGRATION;
    if (reader->record->type != TRACE_ATOMIC_MIGRATION ||
        side->step == reader->steps[reader->track])
        return;
    reader->steps[reader->track] = side->step;
    uint32_t peer = sequence_track(self, figure_host_of(self->input->model, side->peer));
    for (size_t i = 0; i < ARRAY_LENGTH(messages); i++) {
        if (messages[i].importing != side->importing || messages[i].step != side->step) continue;
        if (messages[i].part && !figure_lists(self->input, "show", messages[i].part)) continue;
        Signal *signal =
            add(reader, peer, side->importing ? PILL_REQUEST : PILL_REPLY, messages[i].text);
        if (!signal) continue;
        signal->awaits = messages[i].causes;
        /* The message leaves after all records of this time, so that a fault at the same time stops it. */
        uint64_t last = trace_last_at(self->input->model->trace, reader->record->time);
        signal->flight.sent.order = 2 * (last < self->end.seq ? last : self->end.seq);
    }
}

/* Removes the drawn pings that are not overdue at `now`: those from timeline `from` to `to`, or all for TRACK_NONE. */
static void drop_recent_pings(Sequence *self, uint32_t from, uint32_t to, SimTime now)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < self->signal_count; i++) {
        const Transfer *flight = &self->signals[i].flight;
        bool matches = from == TRACK_NONE || (flight->from == from && flight->to == to);
        if (!self->signals[i].is_ping || !matches || now - flight->sent.time >= PING_OVERDUE)
            self->signals[kept++] = self->signals[i];
    }
    self->signal_count = kept;
}

static void read_pings(const Reader *reader)
{
    const TraceRecord *record = reader->record;
    Sequence *self = reader->self;
    if (record->type == TRACE_MSG_SENT && record->u.MSG_SENT.kind == MSG_PING) {
        Signal *signal =
            add(reader, sequence_track(self, record->u.MSG_SENT.to), PILL_REQUEST, "PING");
        if (!signal) return;
        signal->is_ping = true;
        /* The ping reaches the host, even if the process does not read it. */
        if (record->u.MSG_SENT.due)
            signal->flight.arrived = (Instant){record->u.MSG_SENT.due, 2 * record->seq + 1};
    } else if (record->type == TRACE_MSG_RECEIVED && record->u.MSG_RECEIVED.kind == MSG_PONG) {
        drop_recent_pings(self, reader->track, sequence_track(self, record->u.MSG_RECEIVED.from),
                          record->time);
    } else if (record->type == TRACE_SUSPECTED &&
               sequence_track(self, figure_host_of(self->input->model, record->u.SUSPECTED.peer)) !=
                   TRACK_NONE) {
        const Model *model = self->input->model;
        char text[SIGNAL_TEXT_SIZE];
        snprintf(text, sizeof(text), "suspects %.12s",
                 model->state.hosts.items[figure_host_of(model, record->u.SUSPECTED.peer)].name);
        add(reader, reader->track, PILL_REPLY, text);
    }
}

/* Adds a message for each heartbeat of the first actor, labelled with whether it claims the slot. */
static void read_claims(const Reader *reader, uint32_t slot)
{
    const TraceRecord *record = reader->record;
    const TraceMSG_SENT *sent = &record->u.MSG_SENT;
    if (reader->track != 0 || record->type != TRACE_MSG_SENT ||
        (sent->kind != MSG_PING && sent->kind != MSG_PONG))
        return;
    Signal *signal = add(reader, sequence_track(reader->self, sent->to), PILL_REQUEST, "");
    if (!signal) return;
    snprintf(signal->text, sizeof(signal->text), "%s %u",
             sequence_claims_at(reader->self, record->host, slot, record->seq) ? "claims"
                                                                               : "without",
             slot);
}

/* Adds a message for a replica's REPLCONF ACK. Once it is synchronised, all that it sends to its primary are ACKs. */
static void read_ack(const Reader *reader)
{
    const TraceRecord *record = reader->record;
    const Sequence *self = reader->self;
    if (record->type != TRACE_MSG_SENT || record->u.MSG_SENT.kind != MSG_REPL) return;
    Records links = records_between(&self->input->index->records, TRACE_SELF_REPL, 0, record->seq);
    if (records_last_of(links, record->host).u.SELF_REPL.link != REPL_CONNECTED) return;
    Signal *signal = add(reader, sequence_track(self, record->u.MSG_SENT.to), PILL_REQUEST, "ACK");
    if (signal) signal->is_periodic = true;
}

static bool delivers(const Sequence *self, const TraceRecord *record, const Signal *signal)
{
    if (record->type == TRACE_MSG_RECEIVED)
        return signal->awaits == ATOMIC_COUNT && 2 * record->cause == signal->flight.sent.order;
    if (record->type == TRACE_SLOTS_MOVED)
        return signal->awaits == ATOMIC_DONE &&
               sequence_track(self,
                              figure_host_of(self->input->model, record->u.SLOTS_MOVED.peer)) ==
                   signal->flight.from;
    return record->type == TRACE_ATOMIC_MIGRATION &&
           record->u.ATOMIC_MIGRATION.step >= signal->awaits &&
           record->u.ATOMIC_MIGRATION.step <= ATOMIC_DONE;
}

/* Estimates the departure of messages that were queued until their sender woke up, which the trace does not record.
 * Each gets the transit time of an earlier message on its link, or is left out if it has not arrived. */
static void place_queued(Sequence *self)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < self->signal_count; i++) {
        Signal signal = self->signals[i];
        Transfer *flight = &signal.flight;
        if (signal.is_queued && flight->arrived.time == SIM_TIME_NEVER) continue;
        for (uint32_t k = 0; signal.is_queued && k < kept; k++) {
            const Transfer *earlier = &self->signals[k].flight;
            SimSpan took = earlier->arrived.time - earlier->sent.time;
            if (earlier->from == flight->from && earlier->to == flight->to &&
                took < flight->arrived.time - flight->sent.time)
                flight->sent.time = flight->arrived.time - took;
        }
        self->signals[kept++] = signal;
    }
    self->signal_count = kept;
}

void sequence_read_signals(Sequence *self)
{
    bool failover = figure_lists(self->input, "show", "failover"),
         pings = figure_lists(self->input, "show", "pings");
    bool migration = figure_lists(self->input, "show", "migration") ||
                     figure_lists(self->input, "show", "handover") ||
                     figure_lists(self->input, "show", "grant");
    bool acks = figure_lists(self->input, "show", "acks");
    uint32_t slot = 0;
    bool claims = figure_lists(self->input, "show", "claims") &&
                  figure_number(self->input, "slot", SLOT_COUNT - 1, &slot);
    TraceRecord record;
    Reader reader = {self, &record, .paused = TRACK_NONE, .winner = TRACK_NONE};
    self->signal_count = 0;
    if (!failover && !pings && !migration && !claims && !acks) return;
    for (uint64_t seq = self->start.seq + 1;
         seq <= self->end.seq && seq - self->start.seq < RECORDS_MAX; seq++) {
        trace_get(self->input->model->trace, seq, &record);
        reader.track = sequence_track(self, record.host);
        if (reader.track == TRACK_NONE) continue;
        for (Signal *signal = self->signals; signal < self->signals + self->signal_count;
             signal++) {
            if (signal->flight.to == reader.track &&
                signal->flight.arrived.time == SIM_TIME_NEVER && delivers(self, &record, signal))
                signal->flight.arrived = instant_now(&reader);
        }
        if (!sequence_shows(self, seq)) continue;
        if (failover) read_failover(&reader);
        if (migration) read_migration(&reader);
        if (pings) read_pings(&reader);
        if (acks) read_ack(&reader);
        if (claims) read_claims(&reader, slot);
    }
    drop_recent_pings(self, TRACK_NONE, TRACK_NONE, self->end.time);
    place_queued(self);
}

void sequence_stop_at_signal(Sequence *self, uint32_t number)
{
    if (number == 0 || number >= self->signal_count) return;
    Instant arrived = self->signals[number - 1].flight.arrived;
    self->signal_count = number;
    if (arrived.time >= self->now.time) return;
    self->now =
        (Instant){arrived.time, 2 * trace_last_at(self->input->model->trace, arrived.time) + 1};
}

void sequence_draw_signals(const Sequence *self)
{
    bool has_numbers = !figure_lists(self->input, "show", "pings") &&
                       !figure_lists(self->input, "show", "grant") &&
                       !figure_lists(self->input, "show", "acks");
    for (uint32_t i = self->signal_count; i-- > 0;) { /* the last label queued is placed first */
        const Signal *signal = &self->signals[i];
        Transfer flight = signal->flight;
        if (!sequence_has_passed(self, flight.sent)) continue;
        Point from = sequence_port(self, flight.from, flight.to, flight.sent), to = from;
        if (flight.to != flight.from) {
            to = sequence_port(self, flight.to, flight.from, flight.arrived);
            to = sequence_draw_flight(self, flight, from, to,
                                      (ArrowStyle){.color = self->diagram->colors.text});
        }
        const char *space = strchr(signal->text, ' ');
        if (flight.to == flight.from && space)
            sequence_state(self, flight.sent,
                           (Statement){TOPIC_EVENTS, sequence_name(self, flight.from), "suspects",
                                       "suspect", space + 1,
                                       .message = sequence_message(flight.sent, flight.to)});
        else sequence_state_flight(self, flight, signal->text, true);
        if (signal->is_periodic && sequence_cut(self, flight.from, flight.to, flight.sent))
            continue;
        if (sequence_has_passed(self, flight.arrived) &&
            sequence_cut(self, flight.from, flight.to, flight.sent))
            from.x = to.x; /* the message has waited at the network cut */
        sequence_note(self, from, to, (TextStyle){0}, signal->text);
        self->notes->items[self->notes->count - 1].is_of_link = true;
        self->notes->items[self->notes->count - 1].pill =
            (PillLook){.message = sequence_message(flight.sent, flight.to),
                       .kind = signal->kind,
                       .text = signal->text,
                       .number = has_numbers ? i + 1 : 0,
                       .align = ALIGN_CENTER,
                       .size = TEXT_SIZE_SMALL};
    }
}
