/* candidates.c -- see forms.h. */
#include "viz/figures/election/forms.h"

#include "sim/trace/record.h"
#include "viz/figures/election/meters.h"
#include "viz/figures/election/protocol.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define ROW_MAX      9u
#define TALLY_WIDTH  390.0f
#define TALLY_HEIGHT 130.0f
#define COPY_WIDTH   200.0f
#define HEIGHT_MAX   484.0f
#define DELAY_SCALE  2.0f /* the election delay, in seconds, whose bar has the full width */

typedef struct Candidate {
    HostId host;
    /* The candidate's latest ELECTION_STARTED record; its seq is 0 if there is none, or a retry has been scheduled. */
    TraceRecord election;
    uint32_t votes, refusals;
    Point at;
    float outward; /* -1 if the candidate is drawn above the row of voters, 1 if below it */
} Candidate;

typedef struct Race {
    Diagram *diagram;
    const FigureInput *input;
    const Failover *failover;
    Candidate candidates[2];
    const Candidate *leader; /* the candidate whose quorum of voters gets a frame, or NULL */
    HostId voters[ROW_MAX];
    uint32_t count, quorum;
    Rect row; /* the area of the voters and the labels below them */
    float size, pitch;
} Race;

/* Returns a host's last record of `type` since the failed primary fell silent; its seq is 0 if there is none. */
static TraceRecord last_record(const Race *self, int type, HostId host)
{
    uint64_t begin = self->failover->begin.seq;
    return begin ? records_last_of(figure_records(self->input, type, begin), host)
                 : (TraceRecord){0};
}

static Arrow ballot(const Race *self, const Candidate *candidate, HostId voter)
{
    if (!candidate->election.seq) return (Arrow){.kind = ARROW_UNANSWERED};
    return protocol_ballot(self->input, &candidate->election, voter);
}

static bool has_vote(const Race *self, const Candidate *candidate, HostId voter)
{
    return arrow_is_vote(ballot(self, candidate, voter));
}

/* Returns a voter's sort key: the failed primary comes first, then the voters of the candidate that has a quorum. */
static uint32_t order_of(const Race *self, HostId voter)
{
    if (voter == self->failover->subject) return 0;
    return 1u + voter + (self->leader && has_vote(self, self->leader, voter) ? 0u : HOSTS_MAX);
}

static void sort_row(Race *self)
{
    for (uint32_t i = 1; i < self->count; i++) {
        HostId voter = self->voters[i];
        uint32_t k = i;
        for (; k > 0 && order_of(self, self->voters[k - 1]) > order_of(self, voter); k--)
            self->voters[k] = self->voters[k - 1];
        self->voters[k] = voter;
    }
}

static bool read_race(Race *self)
{
    Voters meter = voters_of_votes(self->input, self->failover);
    self->count = meter.boxes.count <= ROW_MAX ? meter.boxes.count : 0;
    self->quorum = voters_quorum(&meter);
    for (uint32_t i = 0; i < self->count; i++) self->voters[i] = meter.boxes.items[i].host;
    voters_deinit(&meter);
    uint32_t found = 0;
    for (uint32_t host = 0; host < self->input->model->hosts.count && found < 2; host++) {
        if (!form_is_replica(self->input, self->failover, (HostId)host)) continue;
        Candidate *candidate = &self->candidates[found++];
        candidate->host = (HostId)host;
        candidate->election = last_record(self, TRACE_ELECTION_STARTED, candidate->host);
        if (last_record(self, TRACE_ELECTION_DELAYED, candidate->host).seq >
            candidate->election.seq)
            candidate->election.seq = 0;
        for (uint32_t i = 0; i < self->count; i++) {
            Arrow arrow = ballot(self, candidate, self->voters[i]);
            candidate->votes += arrow_is_vote(arrow);
            candidate->refusals += arrow.kind == ARROW_REFUSED;
        }
        if (candidate->votes >= self->quorum && figure_lists(self->input, "show", "frames"))
            self->leader = candidate;
    }
    sort_row(self);
    return found == 2 && self->count > 1;
}

static float column_x(const Race *self, uint32_t index)
{
    return self->row.x + ((float)index + 0.5f) * self->pitch;
}

static void draw_frames(const Race *self)
{
    float width = (float)self->quorum * self->pitch;
    Rect row = self->row;
    form_frames(self->diagram, (Rect){row.x + self->pitch, row.y - 22, width, row.h + 28},
                (Rect){rect_right(row) - width, row.y - 12, width, row.h + 28});
    description_add_text(&self->diagram->description, TOPIC_VERDICT,
                         "Any two quorums of %u overlap, because there are only %u voters.",
                         self->quorum, self->count);
}

static void draw_voter(const Race *self, uint32_t index)
{
    Diagram *diagram = self->diagram;
    const Model *model = self->input->model;
    HostId host = self->voters[index];
    Point note = {column_x(self, index), rect_bottom(self->row) - 19};
    form_node(diagram, self->input, host, (Point){note.x, self->row.y + self->size / 2},
              self->size);
    TraceRecord vote = last_record(self, TRACE_VOTE_GRANTED, host);
    HostId chosen = vote.seq ? figure_host_of(model, vote.u.VOTE_GRANTED.candidate) : HOST_NONE;
    if (chosen == HOST_NONE) {
        if (model->hosts.items[host].worst_flag != FLAG_FAIL) return;
        diagram_flag(diagram, host, FLAG_HARM, "FAIL", note, ALIGN_CENTER);
        relation_state_flag(diagram, self->input, host, "FAIL");
        return;
    }
    if (!has_vote(self, &self->candidates[0], host) && !has_vote(self, &self->candidates[1], host))
        relation_state(diagram, self->input,
                       (Relation){TOPIC_RESULT, host, "voted earlier for", "voted earlier for",
                                  .object = chosen});
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "%s %s", self->pitch > 130 ? "voted:" : "for",
             form_name(self->input, chosen));
    if (self->pitch > 130 && figure_lists(self->input, "show", "epochs"))
        snprintf(text, sizeof(text), "epoch %" PRIu64 ": %s", vote.u.VOTE_GRANTED.epoch,
                 form_name(self->input, chosen));
    if (self->leader && index <= self->quorum && index >= self->count - self->quorum)
        diagram_flag(diagram, host, FLAG_NOTICE, text, note, ALIGN_CENTER);
    else
        diagram_label(diagram, note,
                      (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .width = self->pitch},
                      "%s", text)
            ->host = host;
}

/* Draws the message between a candidate and a voter. The arrow of a request still in transit stops short of the
 * voter. */
static void draw_message(const Race *self, const Candidate *candidate, uint32_t index)
{
    Diagram *diagram = self->diagram;
    HostId voter = self->voters[index];
    Arrow arrow = ballot(self, candidate, voter);
    Point port = {column_x(self, index),
                  candidate->outward < 0 ? self->row.y - 6 : rect_bottom(self->row) + 2};
    Point bend = {port.x, port.y + candidate->outward * self->size * 0.56f};
    Point rim = point_between(candidate->at, bend,
                              (self->size / 2 + 8) / point_distance(candidate->at, bend));
    arrow.epoch = 0; /* the epoch is shown once, beside the candidate */
    if (candidate->election.seq) arrows_describe(diagram, self->input, arrow);
    if (arrow_is_vote(arrow)) {
        diagram_arrow(diagram, arrow.message, (Point[]){port, bend, rim}, 3, (ArrowStyle){0});
        arrows_draw_ballot(diagram, arrow, bend);
        return;
    }
    bool is_cut = !model_reachable(self->input->model, candidate->host, voter);
    ArrowStyle style = {.color = diagram->colors.text2,
                        .is_dashed = true,
                        .has_no_head = is_cut || arrow.kind == ARROW_REFUSED};
    if (candidate->election.seq || is_cut)
        diagram_arrow(diagram, arrow.message, (Point[]){rim, bend}, 2, style);
    if (arrow.kind == ARROW_REFUSED) {
        diagram_object(diagram, OBJECT_SHAPE, voter, "refused");
        symbol_error(diagram, bend, 13);
    } else if (is_cut) {
        diagram_partition(diagram, (Rect){bend.x - 20, bend.y - 20, PARTITION_WIDTH, 40});
        relation_state_cut(diagram, self->input, candidate->host, voter, 0);
    }
}

/* Draws the value that a candidate has stored for the key in the figure's option `key`, without the key's name if
 * room is short. Returns false if there is no value. */
static bool draw_copy(const Race *self, HostId host, Point left)
{
    const FigureInput *input = self->input;
    TraceText name;
    if (!figure_option(input, "key", 0, &name) || figure_node_look(input->model, host).is_down)
        return false;
    TraceRecord copy = form_last_value(input, name, host, input->model->state.seq);
    if (!copy.seq) return false;
    FigureText key = figure_text(name), value = figure_text(copy.u.KEY_CHANGED.value);
    KeyLook look = {host, key.chars, NULL, value.chars, KEY_SHOWN, .size = TEXT_SIZE_LABEL};
    float width = fminf(COPY_WIDTH, rect_right(input->area) - left.x);
    if (width < COPY_WIDTH) {
        look.label = value.chars;
        look.value = NULL;
    }
    DiagramObject *card = diagram_key(self->diagram, look,
                                      (Rect){left.x, left.y - KEY_HEIGHT / 2, width, KEY_HEIGHT});
    snprintf(card->value, sizeof(card->value), "%s", value.chars);
    return true;
}

static void describe_candidate(const Race *self, const Candidate *candidate, bool has_won)
{
    Relation relation = {TOPIC_KEYS, candidate->host,
                         has_won ? "has won the election" : "has asked for votes",
                         "have asked for votes", .object = HOST_NONE};
    if (figure_lists(self->input, "hide", "epochs"))
        relation_state(self->diagram, self->input, relation);
    else
        relation_state_with(self->diagram, self->input, relation, "in epoch %" PRIu64,
                            candidate->election.u.ELECTION_STARTED.epoch);
    relation = (Relation){TOPIC_VERDICT, candidate->host, "has been given", "have each been given",
                          .object = HOST_NONE};
    relation_state_with(self->diagram, self->input, relation, "%u of %u votes, and a quorum is %u",
                        candidate->votes, self->count, self->quorum);
}

static void draw_candidate(const Race *self, const Candidate *candidate)
{
    Diagram *diagram = self->diagram;
    form_node(diagram, self->input, candidate->host, candidate->at, self->size);
    float gap = self->size / 2 + 14, y = candidate->at.y + candidate->outward * 14;
    Point left = {candidate->at.x - gap, y}, right = {candidate->at.x + gap, y};
    TextStyle style = {.align = ALIGN_RIGHT}, bold = {.weight = WEIGHT_BOLD};
    TraceRecord delay = last_record(self, TRACE_ELECTION_DELAYED, candidate->host);
    bool has_won = self->failover->promoted.seq && self->failover->candidate == candidate->host;
    if (candidate->election.seq && figure_lists(self->input, "hide", "epochs"))
        diagram_label(diagram, left, style, "%s", has_won ? "has won" : "candidate");
    else if (candidate->election.seq)
        diagram_label(diagram, left, style, "%s epoch %" PRIu64, has_won ? "has won" : "asked in",
                      candidate->election.u.ELECTION_STARTED.epoch);
    else if (delay.seq && figure_lists(self->input, "show", "delays"))
        diagram_label(diagram, left, style, "waits %.2f s",
                      (double)delay.u.ELECTION_DELAYED.delay / SIM_SEC);
    else diagram_label(diagram, left, style, "replica");
    if (candidate->election.seq) describe_candidate(self, candidate, has_won);
    if (delay.seq && figure_lists(self->input, "show", "delays"))
        relation_state_with(diagram, self->input,
                            (Relation){TOPIC_KEYS, candidate->host, "has an election delay of",
                                       .object = HOST_NONE},
                            "%.2f s", (double)delay.u.ELECTION_DELAYED.delay / SIM_SEC);

    if (figure_is_narrow(self->input)) {
        const Candidate *rival = &self->candidates[candidate == self->candidates];
        TraceRecord other = last_record(self, TRACE_ELECTION_DELAYED, rival->host);
        if (delay.seq && other.seq && figure_lists(self->input, "show", "delays") &&
            delay.u.ELECTION_DELAYED.rank < other.u.ELECTION_DELAYED.rank)
            diagram_label(diagram, (Point){left.x, y + 28}, style, "higher offset");
        /* There is room for the votes or for the key. The votes matter more while the election is open. */
        bool is_open = candidate->election.seq && !has_won;
        if ((is_open || !draw_copy(self, candidate->host, right)) && candidate->election.seq)
            diagram_label(diagram, right, bold, "%u vote%s", candidate->votes,
                          candidate->votes == 1 ? "" : "s");
    } else if (self->leader) {
        Rect key = {right.x, y - 12, 36, 24}, none = {0};
        bool leads = candidate == self->leader;
        form_frames(diagram, leads ? key : none, leads ? none : key);
        diagram_label(diagram, (Point){right.x + 46, y}, bold, "%s",
                      leads ? "its quorum" : "any other quorum");
    } else {
        draw_copy(self, candidate->host, right);
    }
}

/* Draws a candidate's election delay as a bar, on one scale for both candidates. Redis's delay is shown in its parts:
 * 0.5 s, up to 0.5 s at random, and 1 s for each replica with more data. Any other delay is undivided. */
static void draw_delay(const Race *self, const Candidate *candidate, Rect rect)
{
    Diagram *diagram = self->diagram;
    TraceRecord record = last_record(self, TRACE_ELECTION_DELAYED, candidate->host);
    if (!record.seq) return;
    uint32_t rank = record.u.ELECTION_DELAYED.rank;
    float seconds = (float)record.u.ELECTION_DELAYED.delay / (float)SIM_SEC;
    diagram_label(diagram, (Point){rect.x, rect.y + 16},
                  (TextStyle){24, WEIGHT_BOLD, .width = rect.w}, "%s waits %.2f s",
                  form_name(self->input, candidate->host), (double)seconds);
    diagram_object(diagram, OBJECT_SHAPE, candidate->host, "delay");
    Rect bar = {rect.x, rect.y + 38, rect.w * fminf(seconds / DELAY_SCALE, 1), 30};
    float drawn = seconds - (float)rank;
    if (drawn < 0.5f || drawn >= 1) {
        draw_rect(&diagram->list, bar, 4, diagram->colors.text, STROKE_NONE);
        return;
    }
    const Theme *colors = &diagram->colors;
    const Color fills[] = {colors->text3, colors->text, colors->danger_text};
    const float parts[] = {0.5f, drawn - 0.5f, (float)rank};
    for (uint32_t i = 0; i < (rank > 0 ? 3u : 2u); i++)
        draw_rect(&diagram->list,
                  rect_take_left(&bar, fminf(bar.w, rect.w * parts[i] / DELAY_SCALE)), 0, fills[i],
                  STROKE_NONE);
    Point at = {rect.x, rect_bottom(bar) + 20};
    diagram_label(diagram, at, (TextStyle){.size = TEXT_SIZE_SMALL}, "0.5 s fixed + %.2f s random",
                  (double)parts[1]);
    if (rank == 0) return;
    diagram_label(diagram, (Point){at.x, at.y + 28},
                  (TextStyle){TEXT_SIZE_SMALL, .color = fills[2]}, "+ %u s for less data", rank);
    description_add_text(&diagram->description, TOPIC_KEYS,
                         "The delay of %s includes %u s for having less data.",
                         form_name(self->input, candidate->host), rank);
}

static void draw_tally(const Race *self, const Candidate *candidate, Rect rect)
{
    Diagram *diagram = self->diagram;
    Voters meter = {.name = "ballots", .size = self->count, .counts_votes = true};
    for (uint32_t i = 0; i < self->count; i++) {
        if (has_vote(self, candidate, self->voters[i]))
            array_push(NULL, &meter.boxes, ((Voter){self->voters[i], VOTER_COUNTED, 0}));
    }
    while (meter.boxes.count < self->quorum)
        array_push(NULL, &meter.boxes, ((Voter){HOST_NONE, VOTER_PENDING, 0}));
    diagram_label(diagram, (Point){rect.x, rect.y + 16},
                  (TextStyle){24, WEIGHT_BOLD, .width = rect.w}, "Who votes for %s?",
                  form_name(self->input, candidate->host));
    meters_draw_boxes(diagram, self->input->model, &meter, (Rect){rect.x, rect.y + 44, rect.w, 48});
    voters_deinit(&meter);
    Point at = {rect.x, rect_bottom(rect) - 14};
    if (candidate->votes >= self->quorum)
        diagram_label(diagram, at, (TextStyle){0}, "%u of %u is a quorum.", candidate->votes,
                      self->count);
    else if (candidate->refusals > 0)
        diagram_label(diagram, at, (TextStyle){.color = diagram->colors.danger_text},
                      "%u of %u, and ignored by %u.", candidate->votes, self->count,
                      candidate->refusals);
    else
        diagram_label(diagram, at, (TextStyle){0}, "%u of %u. A quorum is %u.", candidate->votes,
                      self->count, self->quorum);
}

static void draw_tallies(const Race *self, Rect rect)
{
    Rect places[2];
    places[0] = rect_take_top(&rect, TALLY_HEIGHT);
    places[1] = rect_take_bottom(&rect, TALLY_HEIGHT);
    for (uint32_t i = 0; i < 2; i++) {
        if (figure_lists(self->input, "show", "delays"))
            draw_delay(self, &self->candidates[i], places[i]);
        else draw_tally(self, &self->candidates[i], places[i]);
    }
    if (!self->leader) return;
    float y = rect_center(rect).y;
    TextStyle style = {.color = self->diagram->colors.text2};
    diagram_label(self->diagram, (Point){rect.x, y - 32},
                  (TextStyle){.size = 44, .weight = WEIGHT_BOLD}, "%u + %u > %u", self->quorum,
                  self->quorum, self->count);
    diagram_label(self->diagram, (Point){rect.x, y + 14}, style, "Two winners would need %u votes.",
                  2 * self->quorum);
    diagram_label(self->diagram, (Point){rect.x, y + 42}, style, "There are only %u voters.",
                  self->count);
}

bool candidates_draw(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    Race self = {.diagram = diagram, .input = input, .failover = failover};
    if (!read_race(&self)) return false;
    bool is_narrow = figure_is_narrow(input);
    Rect room = rect_inset(input->area, 0, fmaxf((input->area.h - HEIGHT_MAX) / 2, 6));
    Rect tallies = rect_take_right(&room, is_narrow ? 0 : TALLY_WIDTH);
    rect_take_right(&room, is_narrow ? 2 : 44);
    self.pitch = room.w / (float)self.count;
    if (self.pitch < FORM_PITCH_MIN) return false;
    self.size = self.pitch < 130 || room.h < 440 ? 56 : NODE_SIZE;
    self.row = rect_inset(room, 0, (room.h - self.size - 44) / 2);

    if (self.leader) draw_frames(&self);
    for (uint32_t i = 0; i < 2; i++) {
        Candidate *candidate = &self.candidates[i];
        candidate->outward = i == 0 ? -1 : 1;
        candidate->at =
            (Point){rect_center(room).x + self.pitch / 2,
                    rect_center(room).y + candidate->outward * (room.h - self.size) / 2};
        for (uint32_t k = 0; k < self.count; k++) {
            if (self.voters[k] != failover->subject) draw_message(&self, candidate, k);
        }
        draw_candidate(&self, candidate);
    }
    for (uint32_t i = 0; i < self.count; i++) draw_voter(&self, i);
    if (!is_narrow) draw_tallies(&self, tallies);
    describe_keys(diagram, input);
    return true;
}
