/* compact_tally_rows.c -- draws the lines below the cluster that count votes or members; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/describe.h"

#define METER_WIDTH 100.0F
#define TALLY_NODE  28.0F
#define TALLY_GAP   6.0F

static float width_of(const Cluster *cluster, HostId host)
{
    return diagram_node_width(cluster->diagram, figure_node_look(cluster->model, host), TALLY_NODE);
}

static void append_node(const Cluster *cluster, const NodeTally *tally, HostId host, Rect *row)
{
    Point center = rect_center(rect_take_left(row, width_of(cluster, host) + TALLY_GAP));
    DiagramObject *object = compact_draw_node(cluster, host, center, TALLY_NODE);
    object->kind = OBJECT_VOTER;
    object->id += 2U + tally->subject;
}

static void append_text(Diagram *diagram, const char *text, Color color, Rect *row)
{
    TextStyle style = {TEXT_SIZE_DENSE + 1, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .color = color};
    float width = diagram_text_width(diagram, style, text) + 2 * TALLY_GAP;
    diagram_focus(diagram, true);
    if (text[0] && width <= row->w)
        diagram_label(diagram, rect_center(rect_take_left(row, width)), style, "%s", text);
}

/* Draws the steps of a failover, from "silent" to "replaced", and dims those that have not happened yet. */
static void draw_timeline(const Cluster *cluster, const NodeFailure *failure, Rect row)
{
    static const char *const names[] = {"silent", "suspected", "FAIL", "replaced"};
    const SimTime times[] = {failure->down, failure->suspect, failure->failed, failure->replaced};
    Diagram *diagram = cluster->diagram;
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        Rect cell = rect_column(row, i, ARRAY_LENGTH(names), 22);
        Point at = rect_center(cell), ends[] = {{cell.x - 20, at.y}, {cell.x - 2, at.y}};
        TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
        bool has_come = times[i] >= failure->down && times[i] <= cluster->model->time;
        diagram_focus(diagram, has_come);
        if (has_come && i > 0)
            description_add_text(&diagram->description, TOPIC_VERDICT,
                                 "The step \"%s\" came after %.1f s.", names[i],
                                 (double)(times[i] - failure->down) / SIM_SEC);
        if (i > 0)
            diagram_arrow(diagram, 0, ends, 2, (ArrowStyle){diagram->colors.text2, .width = 2});
        diagram_label(diagram, (Point){at.x, at.y - 8}, style, "%s", names[i]);
        style.color = diagram->colors.text2;
        diagram_label(
            diagram, (Point){at.x, at.y + 9}, style, "%s",
            has_come ? bands_text("at %.1f s", (double)(times[i] - failure->down) / SIM_SEC).chars
                     : "not yet");
    }
}

static void describe_tally(const Cluster *cluster, const NodeTally *tally)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Text text = {0};
    for (uint32_t i = 0; i < tally->count; i++) bitset_add(hosts, tally->hosts[i]);
    if (tally->subject != HOST_NONE)
        text_append(&text, "%s ", describe_host(cluster->model, tally->subject));
    text_append(&text, "%s", tally->failure ? "has gone silent" : tally->before.chars);
    if (tally->count > 0) text_append(&text, " %s", cluster_names(cluster->model, hosts).chars);
    if (tally->after.chars[0])
        text_append(&text, "%s %s", tally->after.chars[0] == '(' ? "" : ";", tally->after.chars);
    description_add_text(&cluster->diagram->description, TOPIC_VERDICT, "%s", text_chars(&text));
    text_deinit(&text);
}

static void draw_tally(const Cluster *cluster, const NodeTally *tally, Rect row)
{
    Diagram *diagram = cluster->diagram;
    describe_tally(cluster, tally);
    if (tally->subject != HOST_NONE) append_node(cluster, tally, tally->subject, &row);
    append_text(diagram, tally->before.chars, COLOR_NONE, &row);
    if (tally->failure) draw_timeline(cluster, tally->failure, row);
    if (tally->elapsed > 0) {
        Rect meter = rect_inset(rect_take_left(&row, METER_WIDTH), 2, 10);
        diagram_object(diagram, OBJECT_SHAPE, tally->subject, "silence");
        draw_rect(&diagram->list, meter, 3, COLOR_NONE, stroke_solid(diagram->colors.text2, 1.5F));
        meter.w *= tally->elapsed;
        draw_rect(&diagram->list, meter, 3, diagram->colors.danger_text, STROKE_NONE);
    }
    for (uint32_t i = 0; i < tally->count; i++) {
        if (width_of(cluster, tally->hosts[i]) + (i + 1 < tally->count ? 48 : TALLY_GAP) > row.w) {
            append_text(diagram, bands_text("+%u", tally->count - i).chars, COLOR_NONE, &row);
            return;
        }
        append_node(cluster, tally, tally->hosts[i], &row);
    }
    for (uint32_t i = tally->count; i < tally->needed && row.w >= TALLY_NODE + TALLY_GAP; i++) {
        Rect box = rect_inset(rect_take_left(&row, TALLY_NODE + TALLY_GAP), TALLY_GAP / 2,
                              (row.h - TALLY_NODE) / 2);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "missing vote");
        draw_rect(&diagram->list, box, 5, COLOR_NONE,
                  stroke_dashed(diagram->colors.danger_text, 2, 5, 4));
    }
    append_text(diagram, tally->after.chars,
                tally->count < tally->needed ? diagram->colors.danger_text : COLOR_NONE, &row);
}

void compact_draw_tallies(const Compact *self)
{
    Diagram *diagram = self->cluster->diagram;
    Rect room = self->tally_room;
    if (room.h <= 0) return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "tallies");
    draw_rect(&diagram->list, rect_inset(room, -2, -1), 6, diagram->colors.panel, STROKE_NONE);
    /* If only one of two lines fits, omit a first that lists no members, or is a timeline followed by its election. */
    const NodeTally *first = &self->tallies[0];
    bool skips_first = self->tally_count > 1 && room.h <= COMPACT_TALLY &&
                       (first->failure ? self->tallies[1].subject != HOST_NONE
                                       : self->cluster->input->terminal->subject.shows_members &&
                                             first->count == 0);
    for (uint32_t i = skips_first; i < self->tally_count && room.h > 0; i++)
        draw_tally(self->cluster, &self->tallies[i], rect_take_top(&room, COMPACT_TALLY));
}
