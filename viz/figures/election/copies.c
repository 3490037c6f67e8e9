/* copies.c -- see forms.h. */
#include "viz/figures/election/forms.h"

#include "sim/trace/record.h"
#include "viz/figures/election/arrows.h"
#include "viz/figures/election/voters.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>

#define ROW_MAX   12u
#define PITCH_MAX 230.0f

typedef struct Copies {
    Diagram *diagram;
    const FigureInput *input;
    const Failover *failover;
    TraceText key;
    TraceRecord write;
    /* The drawn nodes, in four groups: the shard's nodes that stored the last write, its other nodes, the primaries
     * that voted for the new primary, and other voters. The four counters below are the end indices of the groups. */
    HostId hosts[ROW_MAX];
    uint32_t stored, members, voted, count;
    uint32_t voters;
    bool is_raft, is_lost;
    Rect row;
    float pitch, size;
} Copies;

static void add_host(Copies *self, HostId host)
{
    if (self->count < ROW_MAX) self->hosts[self->count] = host;
    self->count++;
}

static uint32_t add_replicas(Copies *self, uint64_t until, bool with_write)
{
    for (uint32_t host = 0; host < self->input->model->hosts.count; host++) {
        if (!form_is_replica(self->input, self->failover, (HostId)host)) continue;
        TraceRecord copy = form_last_value(self->input, self->key, (HostId)host, until);
        bool has_write =
            copy.seq && trace_text_equal(copy.u.KEY_CHANGED.value, self->write.u.KEY_CHANGED.value);
        if (has_write == with_write) add_host(self, (HostId)host);
        if (self->failover->promoted.seq && host == self->failover->candidate)
            self->is_lost = !has_write && !self->is_raft;
    }
    return self->count;
}

static bool read_copies(Copies *self)
{
    const Failover *failover = self->failover;
    uint64_t until =
        failover->promoted.seq ? failover->promoted.seq : self->input->model->state.seq;
    if (!figure_option(self->input, "key", 0, &self->key)) return false;
    self->write = form_last_value(self->input, self->key, failover->subject, until);
    if (!self->write.seq) return false;
    add_host(self, failover->subject);
    self->stored = add_replicas(self, until, true);
    self->voted = self->members = add_replicas(self, until, false);
    Voters meter = voters_of_votes(self->input, failover);
    self->voters = meter.size;
    for (uint32_t i = 0; i < meter.boxes.count && !self->is_raft; i++) {
        Voter voter = meter.boxes.items[i];
        if (voter.host == failover->subject) continue;
        add_host(self, voter.host);
        if (voter.state == VOTER_COUNTED && failover->begin.seq) self->voted = self->count;
    }
    voters_deinit(&meter);
    return self->count <= ROW_MAX;
}

static Rect frame_of(const Copies *self, uint32_t first, uint32_t end, float drop)
{
    return (Rect){self->row.x + (float)first * self->pitch, self->row.y - 26 + drop,
                  (float)(end - first) * self->pitch, self->row.h + 40};
}

static void draw_frames(const Copies *self)
{
    Diagram *diagram = self->diagram;
    uint32_t quorum = sides_quorum(self->members);
    Rect stored = frame_of(self, 0, self->stored, 0);
    Rect voted = self->is_raft ? frame_of(self, self->members - quorum, self->members, 10)
                               : frame_of(self, self->members, self->voted, 0);
    form_frames(diagram, stored, voted);
    TextStyle style = {figure_is_narrow(self->input) ? TEXT_SIZE_LABEL : 28, WEIGHT_BOLD,
                       .width = self->row.w};
    diagram_label(diagram, (Point){stored.x, stored.y - 24}, style, "Stored %s%s: %u of %u copies",
                  figure_text(self->write.u.KEY_CHANGED.value).chars,
                  self->is_raft ? " on disk" : "", self->stored, self->members);
    style.align = ALIGN_RIGHT;
    description_add_text(&diagram->description, TOPIC_RESULT,
                         "%u of the shard's %u nodes had stored %s = %s.", self->stored,
                         self->members, figure_text(self->key).chars,
                         figure_text(self->write.u.KEY_CHANGED.value).chars);
    Point at = {rect_right(voted), rect_bottom(voted) + 26};
    if (self->is_raft) {
        diagram_label(diagram, at, style, "Must vote: %u of the same %u", quorum, self->members);
        diagram_flag(diagram, HOST_NONE, FLAG_NOTICE, "not simulated",
                     (Point){rect_right(self->row), stored.y - 62}, ALIGN_RIGHT);
        description_add_text(&diagram->description, TOPIC_VERDICT,
                             "In Raft, which is not simulated, %u of the same %u nodes must vote.",
                             quorum, self->members);
    } else if (voted.w > 0) {
        diagram_label(diagram, at, style, "Voted for %s: %u of %u voters",
                      form_name(self->input, self->failover->candidate),
                      self->voted - self->members, self->voters);
        for (uint32_t i = self->members; i < self->voted; i++)
            arrows_describe(diagram, self->input,
                            (Arrow){ARROW_VOTE, self->hosts[i], self->failover->candidate, 0, 0});
    }
}

/* Whether to draw a vote that Raft would refuse: one replica lacks the last write, and a running node has it. */
static bool is_rejecting(const Copies *self)
{
    if (!self->is_raft || self->stored == self->members) return false;
    NodeLook voter = figure_node_look(self->input->model, self->hosts[self->stored - 1]);
    return !voter.is_down && !voter.is_frozen;
}

static void draw_message(const Copies *self, float from, float to, float rise, const char *text)
{
    float base = self->row.y - 6, top = base - rise;
    Point path[] = {{from, base}, {from, top}, {to, top}, {to, base}};
    diagram_arrow(self->diagram, 0, path, 4,
                  (ArrowStyle){.color = self->diagram->colors.text, .width = 3});
    float size = figure_is_narrow(self->input) ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL;
    diagram_label(self->diagram, (Point){(from + to) / 2, top - 20},
                  (TextStyle){size, WEIGHT_BOLD, .align = ALIGN_CENTER}, "%s", text);
}

static void draw_rejection(const Copies *self)
{
    float voter = self->row.x + ((float)self->stored - 0.5f) * self->pitch;
    float candidate = voter + self->pitch;
    draw_message(self, candidate + 14, voter - 14, 100, "Vote for me?");
    draw_message(self, voter + 14, candidate - 14, 40, "No");
    diagram_flag(self->diagram, HOST_NONE, FLAG_NOTICE, "Raft, not simulated",
                 (Point){self->row.x + self->row.w / 2, rect_bottom(self->row) + 44}, ALIGN_CENTER);
    description_add_text(
        &self->diagram->description, TOPIC_VERDICT,
        "In Raft, which is not simulated, %s refuses to vote for %s, which lacks the last write.",
        form_name(self->input, self->hosts[self->stored - 1]),
        form_name(self->input, self->hosts[self->stored]));
}

static const char *role_of(const Copies *self, uint32_t index, NodeLook look)
{
    if (look.is_down) return "crashed";
    if (look.is_frozen) return "frozen";
    if (self->is_raft) return index < self->stored ? "votes no" : "is behind";
    if (index >= self->members) return "voter";
    return look.role == NODE_REPLICATES ? "replica" : "primary";
}

static void draw_column(const Copies *self, uint32_t index)
{
    Diagram *diagram = self->diagram;
    HostId host = self->hosts[index];
    NodeLook look = figure_node_look(self->input->model, host);
    float x = self->row.x + ((float)index + 0.5f) * self->pitch,
          width = fminf(self->pitch - 10, 200);
    float size = width < 200 ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL;
    Point center = {x, self->row.y + self->size / 2};
    /* Raft would not have promoted the replica, so the comparison with Raft draws it as a replica again. */
    bool is_demoted = self->is_raft && index > 0 && look.role != NODE_REPLICATES;
    if (is_demoted) look.role = NODE_REPLICATES;
    DiagramObject *node = diagram_node(diagram, look, center, self->size);
    if (is_demoted) node->kind = OBJECT_SHAPE;
    diagram_label(diagram, (Point){x, self->row.y + self->size + 22},
                  (TextStyle){size, .align = ALIGN_CENTER}, "%s", role_of(self, index, look))
        ->host = host;
    TraceRecord copy = index < self->stored ? self->write
                                            : form_last_value(self->input, self->key, host,
                                                              self->input->model->state.seq);
    if (index >= self->members || !copy.seq) return;
    FigureText key = figure_text(self->key), value = figure_text(copy.u.KEY_CHANGED.value);
    bool is_lost = (look.is_down && !self->is_raft) || (self->is_lost && index < self->stored);
    KeyLook card = {host,        key.chars, NULL, value.chars, is_lost ? KEY_LOST : KEY_SHOWN,
                    .size = size};
    relation_state_with(
        diagram, self->input,
        (Relation){TOPIC_KEYS, host, "has stored", "have stored", .object = HOST_NONE}, "%s = %s%s",
        key.chars, value.chars, is_lost ? ", but that copy is lost" : "");
    if (width < 200) card = (KeyLook){host, value.chars, .state = card.state, .size = size};
    DiagramObject *drawn =
        diagram_key(diagram, card,
                    (Rect){x - width / 2, rect_bottom(self->row) - KEY_HEIGHT, width, KEY_HEIGHT});
    /* Under Raft, a crashed node would still have the key on disk. In this run it has not, so draw a mere shape. */
    if (self->is_raft && look.is_down) drawn->kind = OBJECT_SHAPE;
}

bool copies_draw(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    Copies self = {diagram, input, failover, .is_raft = figure_lists(input, "show", "raft")};
    if (!read_copies(&self)) return false;
    Rect area = input->area;
    self.pitch = fminf(area.w / (float)self.count, PITCH_MAX);
    if (self.pitch < FORM_PITCH_MIN) return false;
    self.size = figure_is_narrow(input) ? 60 : 100;
    self.row = rect_inset(area, (area.w - self.pitch * (float)self.count) / 2,
                          (area.h - self.size - 46 - KEY_HEIGHT) / 2);
    self.row.y += 16;
    if (is_rejecting(&self)) draw_rejection(&self);
    else draw_frames(&self);
    for (uint32_t i = 0; i < self.count; i++) draw_column(&self, i);
    return true;
}
