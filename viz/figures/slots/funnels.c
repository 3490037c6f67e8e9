/* funnels.c -- the bar of all slots, joined to the nodes that own them; see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/slots/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define STRIPES_MAX  32u
#define LABELLED_MIN 162.0f /* least width of a slot range that shows its first and last slot */
#define COLUMN_MIN   96.0f
#define OTHERS       130.0f /* width of the label "N others", for primaries that are not drawn */

typedef struct Funnels {
    const Lookup *lookup;
    const uint16_t *marked;
    uint32_t marked_count;
    Owners owners;
    Rect nodes[OWNERS_MAX];
    float column;  /* the width of each node's column */
    bool is_short; /* the slot bar is narrow: owners' names that do not fit on it go below it */
} Funnels;

static float widest_node(const Diagram *diagram, const Funnels *self)
{
    float width = 0;
    for (uint32_t i = 0; i < self->owners.count; i++) {
        NodeLook look = figure_node_look(self->lookup->input->model, self->owners.hosts[i]);
        width = fmaxf(width, diagram_node_width(diagram, look, self->lookup->node_size));
    }
    return width;
}

static void lay_out(Funnels *self, const Diagram *diagram)
{
    const Lookup *lookup = self->lookup;
    const Model *model = lookup->input->model;
    uint64_t wanted[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < self->marked_count; i++) {
        if (model->holder_host[self->marked[i]] != HOST_NONE)
            bitset_add(wanted, model->holder_host[self->marked[i]]);
    }
    slots_choose_owners(&self->owners, lookup->input, wanted, OWNERS_MAX);
    float column = fmaxf(widest_node(diagram, self) + 14, lookup->is_portrait ? 0 : COLUMN_MIN);
    if (column * (float)self->owners.count > lookup->area.w || self->owners.others > 0)
        slots_choose_owners(&self->owners, lookup->input, wanted,
                            (uint32_t)fminf((lookup->area.w - OTHERS) / column + 1, 6));
    float width = lookup->area.w - (self->owners.others > 0 ? OTHERS : 0);
    self->column = width / fmaxf((float)self->owners.count, 1);
    for (uint32_t i = 0; i < self->owners.count; i++) {
        float size = lookup->node_size, x = lookup->area.x + self->column * ((float)i + 0.5f);
        float own =
            diagram_node_width(diagram, figure_node_look(model, self->owners.hosts[i]), size);
        self->nodes[i] = (Rect){roundf(x - own / 2), lookup->node_y - size / 2, own, size};
    }
}

/* Returns the rectangle of a node, or NULL if the node is not drawn. */
static const Rect *node_of(const Funnels *self, HostId host)
{
    for (uint32_t i = 0; i < self->owners.count; i++) {
        if (self->owners.hosts[i] == host) return &self->nodes[i];
    }
    return NULL;
}

/* --- the bar --- */

static bool is_leaving(const FigureInput *input, uint16_t slot)
{
    const OperationModel *operation = slots_operation(input);
    return operation && operation->ended == 0 && bitset_has(operation->planned_slots, slot) &&
           !bitset_has(operation->moved_slots, slot);
}

static bool is_marked(const Funnels *self, float x, float width)
{
    for (uint32_t i = 0; i < self->marked_count; i++) {
        float mark = slots_x(self->lookup->bar, self->marked[i]);
        if (mark >= x - 6 && mark <= x + width + 6) return true;
    }
    return false;
}

/* Labels a range on the slot bar with its first and last slot, except where a highlight or a planned move is. */
static void draw_ends(Diagram *diagram, const Funnels *self, RangeLook look, Rect rect)
{
    char texts[2][8];
    float widths[2];
    bool is_portrait = self->lookup->is_portrait;
    TextStyle style = {.size = is_portrait ? TEXT_SIZE_SMALL : 0,
                       .weight = WEIGHT_BOLD,
                       .is_mono = true,
                       .color = diagram_ink(diagram, look.shard),
                       .on = diagram_fill(diagram, look.shard)};
    for (uint32_t end = 0; end < 2; end++) {
        snprintf(texts[end], sizeof(texts[end]), "%d", end == 0 ? look.first : look.last);
        widths[end] = diagram_text_width(diagram, style, texts[end]);
    }
    float inset = is_portrait ? 5 : 8;
    float least = is_portrait ? widths[0] + widths[1] + 24 : LABELLED_MIN;
    for (uint32_t end = 0; end < 2 && rect.w >= least; end++) {
        float x = end == 0 ? rect.x + inset : rect_right(rect) - inset - widths[1];
        bool is_free = !is_leaving(self->lookup->input, end == 0 ? look.first : look.last);
        if (is_free && !is_marked(self, x, widths[end]))
            diagram_text(diagram, (Point){x, rect_center(rect).y - 2}, style, texts[end]);
    }
}

/* Aligns the owner's name within a slot range so that no highlighted slot crosses it; false if that is impossible. */
static bool place_name(const Diagram *diagram, const Funnels *self, RangeLook *look, Rect rect)
{
    static const TextAlign aligns[] = {ALIGN_CENTER, ALIGN_LEFT, ALIGN_RIGHT};
    TextStyle style = {TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD};
    float width = diagram_text_width(diagram, style, look->label), spare = rect.w - width;
    for (size_t i = 0; i < ARRAY_LENGTH(aligns); i++) {
        float inset = fminf(10, spare / 2);
        look->align = aligns[i];
        if (!is_marked(self, rect.x + (i == 0 ? spare / 2 : i == 1 ? inset : spare - inset), width))
            return true;
    }
    return false;
}

/* Draws a range of slots on the slot bar. Returns true if its owner's name was written on it. */
static bool draw_run(Diagram *diagram, const Funnels *self, RangeLook look)
{
    Rect rect = range_rect(self->lookup->bar, look.first, look.last);
    if (!place_name(diagram, self, &look, rect)) look.label = "";
    diagram_range(diagram, look, rect);
    const DrawList *list = &diagram->list;
    bool is_named = list->items.items[list->items.count - 1].kind == DRAW_TEXT;
    float name = diagram_text_width(diagram, (TextStyle){0}, look.label);
    bool has_room =
        !look.label[0] || (look.align == ALIGN_CENTER && rect.w >= LABELLED_MIN + name + 16);
    if (look.state == RANGE_OWNED && has_room) draw_ends(diagram, self, look, rect);
    return is_named;
}

/* Writes the owner's name below a range of the slot bar, clear of highlighted slots and of the labels in `taken`.
 * Returns the name's rectangle, which is empty if there is no room. */
static Rect draw_name_below(Diagram *diagram, const Funnels *self, RangeLook look,
                            const Rect *taken, uint32_t count)
{
    static const float shifts[] = {0, 1, -1};
    Rect bar = self->lookup->bar;
    TextStyle style = {TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    float width = diagram_text_width(diagram, style, look.label);
    for (size_t i = 0; i < ARRAY_LENGTH(shifts); i++) {
        float x =
            rect_center(range_rect(bar, look.first, look.last)).x + shifts[i] * (width / 2 + 12);
        Rect place = {fmaxf(fminf(x - width / 2, rect_right(bar) - width), bar.x),
                      rect_bottom(bar) + 4, width, 20};
        bool is_free = !is_marked(self, place.x, width);
        for (uint32_t k = 0; k < count; k++)
            is_free = is_free && !rect_meets(rect_inset(place, -6, 0), taken[k]);
        if (!is_free) continue;
        diagram_text(diagram, rect_center(place), style, look.label);
        return place;
    }
    return (Rect){0};
}

/* Returns the rectangle of the node that owns a slot range, if it is drawn and has most of its slots there; or NULL. */
static const Rect *funnel_target(const Funnels *self, SlotRun run)
{
    const Rect *node = node_of(self, run.host);
    return node && 2 * (run.last - run.first + 1) > self->owners.slots[run.host] ? node : NULL;
}

/* Whether each drawn owner can be joined to its main slot range by a funnel (a tapering band), with none crossing. */
static bool are_funnels_clear(const Funnels *self, const SlotRuns *runs)
{
    uint32_t funnels = 0, owners = 0;
    for (uint32_t i = 0; i < self->owners.count; i++)
        owners += self->owners.slots[self->owners.hosts[i]] > 0;
    for (uint32_t i = 0; i < runs->count; i++) {
        const Rect *node = funnel_target(self, runs->items[i]);
        funnels += node != NULL;
        for (uint32_t k = 0; node && k < i; k++) {
            const Rect *other = funnel_target(self, runs->items[k]);
            if (other && (other->x < node->x) != (runs->items[k].first < runs->items[i].first))
                return false;
        }
    }
    return funnels == owners;
}

/* Whether a node is drawn undimmed. Nodes are dimmed only if the beat's sentence names some of the drawn keys but not
 * all; even then, the owners of highlighted slots and the nodes that figure_in_focus accepts are not. */
static bool is_in_focus(const Funnels *self, HostId host)
{
    const FigureInput *input = self->lookup->input;
    for (uint32_t i = 0; i < self->marked_count; i++) {
        if (input->model->holder_host[self->marked[i]] == host) return true;
    }
    return !self->lookup->has_subject || figure_in_focus(input, host);
}

/* Draws the ranges of the slot bar. A range is joined to its owner by a funnel (a tapering band), or bears its name. */
static void draw_owned(Diagram *diagram, const Funnels *self)
{
    const Model *model = self->lookup->input->model;
    SlotRuns runs;
    slots_runs(&runs, model->holder_host);
    Rect names[OWNERS_MAX];
    uint32_t below = 0;
    bool has_funnels = are_funnels_clear(self, &runs);
    for (uint32_t i = 0; i < runs.count; i++) {
        SlotRun run = runs.items[i];
        RangeLook look = slots_range_look(model, run);
        const Rect *node = node_of(self, run.host);
        diagram_focus(diagram, (node && is_in_focus(self, run.host)) || run.host == HOST_NONE);
        if (has_funnels && funnel_target(self, run))
            diagram_funnel(diagram, run.host, look.shard,
                           range_rect(self->lookup->bar, run.first, run.last),
                           rect_inset(*node, 10, 0));
        else if (node) look.label = model->state.hosts.items[run.host].name;
        bool is_named = draw_run(diagram, self, look);
        if (is_named || !node || has_funnels || !self->is_short || below == OWNERS_MAX) continue;
        names[below] = draw_name_below(diagram, self, look, names, below);
        below += names[below].w > 0;
    }
    diagram_focus(diagram, true);
}

static void draw_leaving(Diagram *diagram, const Lookup *lookup)
{
    const OperationModel *operation = slots_operation(lookup->input);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "leaving");
    for (uint32_t i = 0; operation && i < operation->plan.count && i < STRIPES_MAX; i++) {
        SlotRun run = slots_remaining(operation, operation->plan.items[i]);
        if (run.first <= run.last && is_leaving(lookup->input, run.first))
            symbol_stripes(diagram, range_rect(lookup->bar, run.first, run.last),
                           slots_shard(lookup->input->model, operation->plan.items[i].to));
    }
}

/* Marks slot marked[index] on the slot bar, with an arrow to its owner. In a transition, it glides to the next key. */
static void draw_mark(Diagram *diagram, const Funnels *self, uint32_t index)
{
    uint16_t slot = self->marked[index];
    const Lookup *lookup = self->lookup;
    HostId owner = lookup->input->model->holder_host[slot];
    const Rect *node = node_of(self, owner);
    float x = slots_x(lookup->bar, slot), top = rect_bottom(lookup->bar) + 2;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "mark");
    draw_rect(&diagram->list, (Rect){x - 4, lookup->bar.y, 8, lookup->bar.h}, 0,
              diagram->colors.text, stroke_solid(diagram->background, 2.5f));
    if (!node || lookup->stage < STAGE_OWNER) return;
    float y = top + (node->y - top) * (self->is_short ? 0.5f : 0.38f), to = rect_center(*node).x;
    Point points[] = {{x, top}, {x, y}, {to, y}, {to, node->y - 2}};
    diagram_arrow(diagram, 1 + index, points, ARRAY_LENGTH(points), (ArrowStyle){0});
    char name[16];
    snprintf(name, sizeof(name), "Slot %u", slot);
    description_add(&diagram->description,
                    (Statement){TOPIC_RESULT, name, "belongs to",
                                .object = describe_host(lookup->input->model, owner),
                                .message = 1 + index});
}

/* --- nodes --- */

/* Draws a dashed line and a "?" to a node: before the hash is known, the key could be on any node. */
static void draw_guess(Diagram *diagram, const Funnels *self, uint32_t index)
{
    Rect key = self->lookup->paths[0].key_box, node = self->nodes[index];
    float share = ((float)index + 0.5f) / (float)self->owners.count;
    Point from = {key.x + key.w * share, rect_bottom(key) + 10};
    Point points[] = {from, {rect_center(node).x, node.y - 44}};
    DiagramObject *line = diagram_arrow(
        diagram, 0, points, 2,
        (ArrowStyle){.color = diagram->colors.text3, .is_dashed = true, .has_no_head = true});
    line->id -= 1; /* a distinct id, or a transition would turn this line into another arrow */
    description_add(
        &diagram->description,
        (Statement){TOPIC_RESULT,
                    describe_host(self->lookup->input->model, self->owners.hosts[index]),
                    "could have it", .plural = "could each have it"});
    diagram_label(diagram, (Point){rect_center(node).x, node.y - 22},
                  (TextStyle){.size = 28, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER}, "?");
}

static void draw_line_of_note(Diagram *diagram, HostId host, Point at, TextStyle style,
                              const char *line)
{
    DiagramObject *label = diagram_label(diagram, at, style, "%s", line);
    label->host = host;
    label->id += host;
}

/* Draws the last two of `lines` below a node, for the portrait layout. Returns false if they do not fit. */
static bool draw_note_below(Diagram *diagram, const Funnels *self, uint32_t index,
                            const char *const *lines, uint32_t count, uint32_t bold_line)
{
    Rect node = self->nodes[index];
    TextStyle bold = {TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER};
    TextStyle plain = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2};
    if (diagram_text_width(diagram, bold, lines[bold_line]) > self->column - 4) return false;
    for (uint32_t line = count - 2; line < count; line++) {
        Point at = {rect_center(node).x, rect_bottom(node) + (line + 1 < count ? 19.0f : 44.0f)};
        draw_line_of_note(diagram, self->owners.hosts[index], at, line == bold_line ? bold : plain,
                          lines[line]);
    }
    return true;
}

/* Draws `count` lines beside a node, with `bold_line` in bold. Returns false if they do not fit. */
static bool draw_note(Diagram *diagram, const Funnels *self, uint32_t index,
                      const char *const *lines, uint32_t count, uint32_t bold_line)
{
    if (self->lookup->is_portrait)
        return draw_note_below(diagram, self, index, lines, count, bold_line);
    Rect node = self->nodes[index];
    float size = count > 2 ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL, pitch = count > 2 ? 24 : 28;
    TextStyle bold = {size, .weight = WEIGHT_BOLD}, plain = {size, .color = diagram->colors.text2};
    float x = rect_right(node) + (count > 2 ? 10.0f : 14.0f);
    float y = rect_center(node).y - pitch * (float)(count - 1) / 2;
    float end = index + 1 < self->owners.count
                    ? self->nodes[index + 1].x - 8
                    : rect_center(node).x + self->column / 2 + (count > 2 ? FIGURE_BLEED : 0);
    for (uint32_t line = 0; line < count; line++) {
        if (x + diagram_text_width(diagram, bold, lines[line]) > end) return false;
    }
    for (uint32_t line = 0; line < count; line++)
        draw_line_of_note(diagram, self->owners.hosts[index], (Point){x, y + pitch * (float)line},
                          line == bold_line ? bold : plain, lines[line]);
    return true;
}

static void draw_owns(Diagram *diagram, const Funnels *self, uint32_t index)
{
    const FigureInput *input = self->lookup->input;
    uint32_t slot = SLOT_COUNT;
    char text[24];
    for (uint32_t i = 0; i < self->marked_count; i++) {
        if (input->model->holder_host[self->marked[i]] != self->owners.hosts[index]) continue;
        if (slot != SLOT_COUNT && slot != self->marked[i]) return;
        slot = self->marked[i];
    }
    if (slot == SLOT_COUNT) return;
    if (figure_lists(input, "show", "steps")) {
        Point at = {rect_right(self->nodes[index]) + 14, self->lookup->node_y};
        if (self->lookup->is_portrait) {
            Rect node = self->nodes[index], area = self->lookup->area;
            float width = diagram_flag_width(diagram, FLAG_NOTICE, "can change");
            at.x = fmaxf(fminf(rect_center(node).x - width / 2, rect_right(area) - width), area.x);
            at.y = rect_bottom(node) + 28;
        }
        diagram_flag(diagram, self->owners.hosts[index], FLAG_NOTICE, "can change", at, ALIGN_LEFT);
        return;
    }
    snprintf(text, sizeof(text), "slot %u", slot);
    if (!draw_note(diagram, self, index, (const char *[]){"owns", text}, 2, 1))
        draw_note(diagram, self, index, (const char *[]){"owns", "slot", text + strlen("slot ")}, 3,
                  2);
}

/* Draws a node's number of keys next to the node, or above it if the nodes are close together. */
static void draw_key_count(Diagram *diagram, const Funnels *self, uint32_t index, uint32_t keys)
{
    Rect node = self->nodes[index];
    if (self->lookup->has_landed)
        description_add_text(&diagram->description, TOPIC_RESULT, "%s gets %s of the keys.",
                             describe_host(self->lookup->input->model, self->owners.hosts[index]),
                             count_text(keys).chars);
    if (self->lookup->is_portrait || (self->column - node.w) / 2 >= 96) {
        CountText count = count_text(keys);
        draw_note(diagram, self, index, (const char *[]){count.chars, keys == 1 ? "key" : "keys"},
                  2, 0);
        return;
    }
    diagram_label(diagram, (Point){rect_center(node).x, node.y - 14},
                  (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_CENTER}, "%s",
                  count_text(keys).chars)
        ->host = self->owners.hosts[index];
}

void funnels_draw(Diagram *diagram, const Lookup *lookup, const uint16_t *marked, uint32_t count,
                  const uint32_t *keys)
{
    const Model *model = lookup->input->model;
    Funnels self = {.lookup = lookup, .marked = marked, .marked_count = count};
    self.is_short = lookup->area.w < FIGURE_AREA.w;
    lay_out(&self, diagram);
    if (lookup->stage == STAGE_OWNER) {
        draw_owned(diagram, &self);
        draw_leaving(diagram, lookup);
        slots_describe_owners(diagram, model, &self.owners, false);
        slots_describe_plan(diagram, lookup->input);
    }
    if (lookup->stage == STAGE_SLOT) {
        draw_run(diagram, &self,
                 (RangeLook){HOST_NONE, 0, SLOT_COUNT - 1, SHARD_NONE, RANGE_OWNED, .label = ""});
        description_add_text(&diagram->description, TOPIC_SLOTS,
                             "A bar has all slots, from 0 to 16383.");
    }
    for (uint32_t i = 0; i < count; i++) draw_mark(diagram, &self, i);
    for (uint32_t i = 0; i < self.owners.count; i++) {
        HostId host = self.owners.hosts[i];
        diagram_focus(diagram, lookup->stage < STAGE_OWNER || is_in_focus(&self, host));
        diagram_node(diagram, figure_node_look(model, host), rect_center(self.nodes[i]),
                     lookup->node_size);
        diagram_focus(diagram, true);
        if (lookup->stage == STAGE_KEY && lookup->path_count == 1) draw_guess(diagram, &self, i);
        if (lookup->stage < STAGE_OWNER) continue;
        if (keys) draw_key_count(diagram, &self, i, keys[host]);
        else draw_owns(diagram, &self, i);
    }
    if (self.owners.others > 0)
        diagram_label(diagram, (Point){rect_right(lookup->area), lookup->node_y},
                      (TextStyle){.align = ALIGN_RIGHT, .color = diagram->colors.text2},
                      self.owners.others == 1 ? "%u other" : "%u others", self.owners.others);
}
