/* ballots.c -- draws the voters, and whether those that run are a quorum (protocol.md §5.9); see cluster.h.
 *
 * A *ballot* is a box below a primary that says whether it can vote. If zones are rows, each zone has one ballot with
 * its number of voters instead. The tally covers the whole cluster. */
#include "viz/figures/cluster/cluster.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define BALLOT_WIDTH  124.0f
#define BALLOT_HEIGHT 42.0f
#define TALLY_HEIGHT  40.0f

typedef struct Tally {
    uint32_t voters, running;
} Tally;

static bool has_ballots(const Cluster *self)
{
    return !self->is_overview && self->side_count == 1 &&
           figure_lists(self->input, "show", "voters");
}

float cluster_ballots_height(const Cluster *self)
{
    return has_ballots(self) ? TALLY_HEIGHT : 0;
}

float cluster_ballots_width(const Cluster *self)
{
    return has_ballots(self) && self->zone_count > 0 && !self->is_portrait ? 148.0f : 0;
}

static void count(const Cluster *self, HostId host, Tally *tally)
{
    if (!figure_is_voter(self->model, host)) return;
    tally->voters++;
    tally->running += cluster_process(self, host)->status == PROCESS_RUNNING;
}

/* Counts the voters of one zone, or of the whole cluster if `zone` is NULL. */
static Tally tally_of(const Cluster *self, const char *zone)
{
    Tally tally = {0};
    uint16_t cluster = cluster_host_model(self, self->nodes[0].look.host)->cluster;
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (cluster_host_model(self, host)->cluster == cluster &&
            (!zone || strcmp(cluster_process(self, host)->zone, zone) == 0))
            count(self, host, &tally);
    }
    return tally;
}

/* Draws the box that stands for some voters: filled if any of them runs, dashed if none does, bare if none exist. */
static void draw_ballot(Diagram *diagram, const char *name, Tally tally, const char *text, Rect box)
{
    const Theme *colors = &diagram->colors;
    TextStyle style = {.weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .color = colors->text2};
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, name);
    object->bounds = box;
    snprintf(object->value, sizeof(object->value), "%s", text);
    if (diagram_text_width(diagram, style, text) > box.w - 4) style.size = TEXT_SIZE_SMALL;
    if (tally.running > 0) {
        draw_rect(&diagram->list, box, 8, colors->text, stroke_solid(colors->text, 2));
        style.color = colors->ink;
        style.on = colors->text;
    } else if (tally.voters > 0) {
        draw_rect(&diagram->list, box, 8, diagram->background,
                  stroke_dashed(colors->danger_text, 2, 6, 5));
        style.color = colors->danger_text;
    }
    diagram_text(diagram, rect_center(box), style, text);
}

bool cluster_has_ballot(const Cluster *self, const NodeBox *node)
{
    return has_ballots(self) && self->zone_count == 0 && node->row == 0 &&
           node->look.role != NODE_REPLICATES;
}

/* Draws a box below a node that says "votes", "down" or "no vote", with a voter's name if there is room. */
void cluster_draw_ballot(const Cluster *self, const NodeBox *node, Rect room)
{
    Tally tally = {0};
    char name[OBJECT_TEXT_SIZE], text[OBJECT_TEXT_SIZE] = "no vote";
    float width = fminf(BALLOT_WIDTH, room.w - 2);
    if (node->look.role == NODE_OWNS_SLOTS) {
        count(self, node->look.host, &tally);
        const char *state = tally.running > 0 ? "votes" : "down";
        snprintf(text, sizeof(text), "%s %s", node->look.name, state);
        if (diagram_text_width(self->diagram, (TextStyle){.weight = WEIGHT_BOLD}, text) > width - 8)
            snprintf(text, sizeof(text), "%s", state);
    }
    const char *verb = tally.running > 0 ? "can vote" : "cannot vote";
    description_add(&self->diagram->description,
                    (Statement){TOPIC_RESULT, node->look.name, verb, .plural = verb});
    snprintf(name, sizeof(name), "ballot %u", (uint32_t)node->column);
    diagram_focus(self->diagram, true);
    draw_ballot(self->diagram, name, tally, text, rect_inset(room, (room.w - width) / 2, 2));
}

static void draw_zone_ballot(const Cluster *self, uint32_t row)
{
    Tally tally = tally_of(self, self->zones[row]);
    char name[OBJECT_TEXT_SIZE], text[32] = "no voter";
    if (tally.running > 0 && tally.running < tally.voters)
        snprintf(text, sizeof(text), "%u of %u up", tally.running, tally.voters);
    else if (tally.voters > 0)
        snprintf(text, sizeof(text), "%u voter%s", tally.voters, tally.voters == 1 ? "" : "s");
    const Side *side = &self->sides[0];
    float middle = side->rows.y[row] + side->rows.height[row] / 2;
    Rect box = {rect_right(side->bar) + 20, middle - BALLOT_HEIGHT / 2,
                cluster_ballots_width(self) - 20, BALLOT_HEIGHT};
    if (self->is_portrait) /* in portrait, the box goes below the name of the zone */
        box =
            (Rect){side->rect.x + 8, middle + 12, cluster_zone_label_width(self) + 8, FLAG_HEIGHT};
    if (tally.voters > 0)
        description_add_text(&self->diagram->description, TOPIC_RESULT,
                             "In zone %s, %u of %u primaries can vote.", self->zones[row],
                             tally.running, tally.voters);
    snprintf(name, sizeof(name), "ballot %u", row);
    draw_ballot(self->diagram, name, tally, text, box);
}

static void draw_tally(const Cluster *self)
{
    Tally tally = tally_of(self, NULL);
    uint32_t quorum = sides_quorum(tally.voters);
    TextStyle style = {self->is_portrait ? 24 : 26, WEIGHT_BOLD, .align = ALIGN_CENTER};
    if (tally.voters == 0 || self->input->is_question) return;
    if (tally.running < quorum) style.color = self->diagram->colors.danger_text;
    Point at = {rect_center(self->is_portrait ? self->area : self->sides[0].bar).x,
                self->sides[0].rows.bottom + cluster_ballots_height(self) - TALLY_HEIGHT / 2 + 5};
    diagram_label(self->diagram, at, style, "%u of %u can vote. The quorum is %u.", tally.running,
                  tally.voters, quorum);
    description_add_text(&self->diagram->description, TOPIC_VERDICT,
                         "In all, %u of %u primaries can vote, and the quorum is %u.",
                         tally.running, tally.voters, quorum);
}

void cluster_draw_ballots(const Cluster *self)
{
    if (!has_ballots(self) || self->node_count == 0) return;
    diagram_focus(self->diagram, true);
    for (uint32_t row = 0; row < self->zone_count; row++) draw_zone_ballot(self, row);
    draw_tally(self);
}
