/* disk.c -- draws a node's files, which the lesson lists in its FIGURE record, beside its memory; see disk.h.
 * Simplified: the files are those of the moment of that record, and an append-only file is taken to hold all keys. */
#include "viz/figures/cluster/disk.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/remarks.h"
#include "viz/ui/rect.h"
#include "viz/figures/cluster/describe.h"
#include "viz/figures/cluster/bands.h"

#include <math.h>
#include <stdio.h>

#define WIDTH_MAX    860.0F
#define LABEL_HEIGHT 28.0F
#define FUNNEL       12.0F
#define LINK_MIN     30.0F
#define LID          20.0F /* half the height of the ellipse on top of the disk symbol */
#define ARC_POINTS   17U

typedef struct DiskFigure {
    Diagram *diagram;
    const FigureInput *input;
    HostId host;
    Rect disk, range, card, replica;
    float key_height;
    uint32_t key_count;
    bool has_restarted; /* the node has restarted since the figure began */
} DiskFigure;

static void lay_out(DiskFigure *self, Rect area)
{
    TraceText key;
    area = rect_inset(area, fmaxf(area.w - WIDTH_MAX, 0) / 2, 0);
    self->key_height = area.w < 500 ? KEY_HEIGHT_TWO_LINES : KEY_HEIGHT;
    float pitch = self->key_height + 6, card = CARD_HEADER + pitch + 4;
    float spare = area.h - LABEL_HEIGHT - RANGE_HEIGHT - FUNNEL - LINK_MIN - 2 * card;
    for (self->key_count = 1;
         spare >= 2 * pitch && figure_option(self->input, "key", self->key_count, &key);
         self->key_count++) {
        card += pitch;
        spare -= 2 * pitch;
    }
    float top = fmaxf(fminf(spare, 48), 0), link = LINK_MIN + fminf(spare - top, 50);
    rect_take_top(&area, (spare - top - (link - LINK_MIN)) / 2);
    Rect right = rect_column(area, 1, 2, area.w * 0.1F);
    rect_take_top(&right, top + LABEL_HEIGHT);
    self->range = rect_take_top(&right, RANGE_HEIGHT);
    self->card = (Rect){right.x, right.y + FUNNEL, right.w, card};
    self->replica = (Rect){right.x, rect_bottom(self->card) + link, right.w, card};
    self->disk = (Rect){area.x, area.y, right.w, rect_bottom(self->card) + LID - area.y};
}

static Rect key_rect(const DiskFigure *self, Rect card, uint32_t index)
{
    return (Rect){card.x + 18, card.y + CARD_HEADER - 2 + (float)index * (self->key_height + 6),
                  card.w - 36, self->key_height};
}

static TextStyle caption(const DiskFigure *self, TextAlign align)
{
    return (TextStyle){TEXT_SIZE_SMALL, .align = align, .color = self->diagram->colors.text2};
}

/* --- the disk --- */

static void draw_rim(Diagram *diagram, Rect disk, float y, float bulge, Stroke stroke)
{
    Point points[ARC_POINTS];
    for (uint32_t i = 0; i < ARC_POINTS; i++) {
        float angle = 3.14159265F * (float)i / (ARC_POINTS - 1);
        points[i] = (Point){disk.x + disk.w * (1 - cosf(angle)) / 2, y + bulge * sinf(angle)};
    }
    draw_polyline(&diagram->list, points, ARC_POINTS, stroke);
}

/* Draws the disk as a cylinder. If there is no room for its lid, the disk's name goes below it. */
static void draw_cylinder(const DiskFigure *self)
{
    Diagram *diagram = self->diagram;
    Rect disk = self->disk;
    Stroke stroke = stroke_round(diagram->colors.text2, 3);
    bool has_lid = self->range.y - LABEL_HEIGHT - disk.y >= 2 * LID;
    float top = disk.y + (has_lid ? LID : 4), bottom = rect_bottom(disk) - LID;
    diagram_object(diagram, OBJECT_SHAPE, self->host, "disk");
    draw_rim(diagram, disk, top, has_lid ? -LID : -8, stroke);
    if (has_lid) draw_rim(diagram, disk, top, LID, stroke);
    draw_rim(diagram, disk, bottom, LID, stroke);
    draw_line(&diagram->list, (Point){disk.x, top}, (Point){disk.x, bottom}, stroke);
    draw_line(&diagram->list, (Point){rect_right(disk), top}, (Point){rect_right(disk), bottom},
              stroke);
    diagram_label(diagram, (Point){rect_center(disk).x, has_lid ? top : bottom + 2 * LID},
                  (TextStyle){TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_CENTER, .width = disk.w},
                  "%s's disk", self->input->model->state.hosts.items[self->host].name);
}

static void describe_file(const DiskFigure *self, const char *file, const char *verb,
                          const char *contents)
{
    FigureText subject =
        bands_text("On the disk of %s, %s", describe_host(self->input->model, self->host), file);
    description_add(&self->diagram->description,
                    (Statement){TOPIC_RESULT, subject.chars, verb, .object = contents});
}

static void draw_loading(const DiskFigure *self, Rect file)
{
    float y = rect_center(file).y;
    Point path[] = {{rect_right(file) + 4, y}, {self->card.x - 6, y}};
    if (self->has_restarted) diagram_arrow(self->diagram, 0, path, 2, (ArrowStyle){0});
}

static void draw_empty(const DiskFigure *self, Rect rect, const char *label)
{
    KeyLook look = {HOST_NONE, "", label, .state = KEY_ABSENT, .size = TEXT_SIZE_SMALL};
    diagram_key(self->diagram, look, rect)->kind = OBJECT_SHAPE;
}

static void draw_slots(const DiskFigure *self, Rect rect, uint32_t count)
{
    char label[32];
    snprintf(label, sizeof(label), "%.8s slot%s", count_text(count).chars, count == 1 ? "" : "s");
    RangeLook look = {self->host, .shard = model_shard_of(self->input->model, self->host),
                      .label = label, .is_prose = true, .align = ALIGN_CENTER};
    if (count == 0) draw_empty(self, rect, "no slots");
    else diagram_range(self->diagram, look, rect)->kind = OBJECT_SHAPE;
}

/* Draws the data file with its keys: with values for an AOF, but not for an RDB file, since the trace lacks them. */
static void draw_data_file(const DiskFigure *self)
{
    const FigureInput *input = self->input;
    Rect file = {self->disk.x, self->card.y, self->disk.w, self->card.h},
         first = key_rect(self, file, 0);
    TraceText key;
    bool is_log = figure_lists(input, "disk file", "aof");
    if (!is_log && !figure_lists(input, "disk file", "rdb")) {
        draw_empty(self, first, "no data file");
        describe_file(self, "there", "is", "no data file");
        return;
    }
    diagram_label(self->diagram, (Point){first.x, first.y - 18}, caption(self, ALIGN_LEFT), "%s",
                  is_log ? "append-only file" : "dump.rdb");
    uint64_t seq = trace_last_at(input->model->trace, input->scene.time);
    for (uint32_t i = 0; i < self->key_count && figure_option(input, "key", i, &key); i++) {
        KeyState state = watched_state(&input->index->watched, key, self->host, input->scene.seq);
        if (state.seq == 0) /* the trace has no earlier state of the key: use the first one */
            state = watched_state(&input->index->watched, key, self->host, seq);
        FigureText name = figure_text(key), value = figure_text(state.value);
        bool is_saved = figure_lists(input, "disk key", name.chars);
        KeyLook look = {HOST_NONE,
                        name.chars,
                        name.chars,
                        is_saved && is_log && state.exists ? value.chars : NULL,
                        is_saved ? KEY_SHOWN : KEY_ABSENT,
                        .size = TEXT_SIZE_SMALL};
        diagram_key(self->diagram, look, key_rect(self, file, i));
        describe_file(self, is_log ? "the append-only file" : "dump.rdb",
                      is_saved ? "has" : "lacks", name.chars);
        if (is_saved) draw_loading(self, key_rect(self, file, i));
    }
}

static void draw_disk(const DiskFigure *self)
{
    Rect conf = {self->disk.x + 18, self->range.y, self->disk.w - 36, RANGE_HEIGHT};
    uint32_t slots = 0;
    draw_cylinder(self);
    if (figure_number(self->input, "disk slots", SLOT_COUNT, &slots)) {
        diagram_label(self->diagram, (Point){conf.x, conf.y - 16}, caption(self, ALIGN_LEFT),
                      "nodes.conf");
        draw_slots(self, conf, slots);
        describe_file(self, "nodes.conf", "gives it", bands_count(slots, "slot").chars);
        draw_loading(self, conf);
    }
    draw_data_file(self);
}

/* --- the nodes --- */

/* Draws a node with its keys. A key that is in no process and no file is struck out on every node that had it. */
static void draw_card(const DiskFigure *self, HostId host, Rect card)
{
    const WatchedIndex *watched = &self->input->index->watched;
    uint64_t now = self->input->model->state.seq;
    NodeLook node = figure_node_look(self->input->model, host);
    TraceText key;
    diagram_card(self->diagram, node, card, remark_on_role(self->input, node).chars, "");
    for (uint32_t i = 0; i < self->key_count && figure_option(self->input, "key", i, &key); i++) {
        KeyState state = watched_state(watched, key, host, now), last;
        FigureText name = figure_text(key);
        KeyLook look = {host, name.chars, .state = state.exists ? KEY_SHOWN : KEY_ABSENT,
                        .on = diagram_card_text(self->diagram, node).on, .size = TEXT_SIZE_SMALL};
        if (state.seq > 0 && watched_is_lost(watched, key, now, &last) &&
            !figure_lists(self->input, "disk key", name.chars)) {
            look.state = KEY_LOST;
            state = watched_state(watched, key, host, state.seq - 1);
        } else if (state.exists && state.change == KEY_LOADED && self->has_restarted) {
            look.state = KEY_HIGHLIGHTED;
        }
        FigureText value = figure_text(state.value);
        if (state.exists) look.value = value.chars;
        diagram_key(self->diagram, look, key_rect(self, card, i));
        if (!node.is_down || look.state == KEY_LOST)
            describe_key(self->diagram, self->input->model, look);
    }
}

static void draw_memory(const DiskFigure *self)
{
    NodeLook node = figure_node_look(self->input->model, self->host);
    uint32_t slots = node.is_down ? 0 : self->input->model->hosts.items[self->host].slot_count;
    diagram_label(self->diagram, (Point){rect_center(self->range).x, self->range.y - 16},
                  caption(self, ALIGN_CENTER), "memory%s",
                  self->has_restarted && self->range.w > 230 ? ", after a restart" : "");
    draw_slots(self, self->range, slots);
    if (self->has_restarted)
        description_add_text(&self->diagram->description, TOPIC_NODES, "%s has restarted.",
                             node.name);
    if (slots > 0)
        description_add_text(&self->diagram->description, TOPIC_SLOTS, "%s owns %s.", node.name,
                             bands_count(slots, "slot").chars);
    if (slots > 0)
        diagram_funnel(self->diagram, self->host, node.shard, self->range,
                       rect_inset(self->card, self->card.w / 4, 0));
    draw_card(self, self->host, self->card);
}

static void draw_partner(const DiskFigure *self, HostId host)
{
    const Model *model = self->input->model;
    Point from = {rect_center(self->card).x, rect_bottom(self->card)},
          to = {from.x, self->replica.y};
    HostId replica = model->hosts.items[host].is_primary ? self->host : host;
    bool is_up = model->state.hosts.items[replica].repl == REPL_CONNECTED;
    TraceRecord sync = records_last_of(
        figure_records(self->input, TRACE_REPL_SYNCED, self->input->scene.seq), replica);
    draw_card(self, host, self->replica);
    if (figure_host_of(model, model->hosts.items[replica].primary) !=
        (replica == host ? self->host : host))
        return;
    diagram_link(self->diagram, replica, model_shard_of(model, host), replica == host ? from : to,
                 replica == host ? to : from, !is_up);
    if (!is_up || !sync.seq || !sync.u.REPL_SYNCED.full) return;
    diagram_label(self->diagram, (Point){from.x + 14, (from.y + to.y) / 2 - 2},
                  caption(self, ALIGN_LEFT), "full copy");
    cluster_describe_copy(self->diagram, describe_host(model, replica == host ? self->host : host),
                          describe_host(model, replica), 0);
}

bool disk_figure_draw(Diagram *diagram, const FigureInput *input, Rect area)
{
    DiskFigure self = {diagram, input, .host = figure_node_option(input, "disk")};
    const Model *model = input->model;
    Records starts = figure_records(input, TRACE_PROCESS_STARTED, input->scene.seq);
    if (self.host == HOST_NONE) return false;
    self.has_restarted =
        records_last_of(starts, self.host).seq && !figure_node_look(model, self.host).is_down;
    lay_out(&self, area);
    draw_disk(&self);
    draw_memory(&self);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (host == self.host || !figure_has_actor(input, (HostId)host) ||
            figure_is_client(input, (HostId)host) ||
            model_shard_of(model, host) != model_shard_of(model, self.host))
            continue;
        draw_partner(&self, (HostId)host);
        break;
    }
    describe_nodes(diagram, input);
    return true;
}
