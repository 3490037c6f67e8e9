/* compact_keys.c -- draws the keys of each node, and markers ("pins") at their slots on the bar; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define CARD_PADDING 14.0F
#define CARD_CUT     104.0F /* least width of a key in which a long name is truncated */
#define PIN_STEM     7.0F
#define PIN_STEP     2.0F
#define PIN_PLACES   56U    /* positions tried for a slot marker, alternately right and left */
#define PIN_WIDTH    120.0F /* greatest width of a key's name on a slot marker */

static const TextStyle key_style = {TEXT_SIZE_DENSE, .is_mono = true};

/* --- cards --- */

static KeyState state_on(const Cluster *cluster, const SubjectKey *key, HostId host, uint64_t seq)
{
    return watched_state(&cluster->input->index->watched, trace_text(key->name.chars), host, seq);
}

/* Whether clients cannot reach a key on this primary: it neither claims the slot nor takes part in its migration. */
static bool is_stranded(const Cluster *cluster, NodeLook look, uint16_t slot)
{
    const Model *model = cluster->model;
    OpenSlotModel open;
    if (look.role == NODE_REPLICATES || !state_in_cluster(cluster_process(cluster, look.host)) ||
        bitset_has(bitpool_words(model->state.slots, cluster_host_model(cluster, look.host)->slots),
                   slot))
        return false;
    return !model_slot_is_open(model, slot, look.host, &open) || !open.migrating || !open.importing;
}

static bool is_stale(const Cluster *cluster, const SubjectKey *key, KeyState copy)
{
    HostId primary = cluster_primary_of(cluster, copy.host);
    if (primary == HOST_NONE || cluster_link_is_up(cluster, copy.host)) return false;
    FigureText value = figure_text(copy.value);
    KeyState original = state_on(cluster, key, primary, cluster->model->state.seq);
    return original.exists && strcmp(value.chars, figure_text(original.value).chars) != 0;
}

bool compact_is_stale(const Cluster *cluster, const SubjectKey *key, HostId host)
{
    return is_stale(cluster, key, state_on(cluster, key, host, cluster->model->state.seq));
}

/* Fills in *card with the key's state on this node at record `seq`. Returns false if the key is not drawn there. */
static bool find_card(const Cluster *cluster, NodeLook look, uint64_t seq, KeyCard *card)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    const SubjectKey *key = card->key;
    KeyState state = state_on(cluster, key, look.host, seq), last;
    if (look.is_down) {
        card->style = KEY_ABSENT;
        return state.change == KEY_CRASHED && state.seq > terminal->subject.begun;
    }
    if (!state.exists) {
        HostId owner = cluster->model->holder_host[key->slot];
        card->style = KEY_LOST;
        return owner != HOST_NONE && !compact_is_down(cluster, owner) &&
               !(cluster_process(cluster, owner)->observed.condition & CONDITION_LOADING) &&
               (owner == look.host || owner == cluster_primary_of(cluster, look.host)) &&
               watched_is_lost(&cluster->input->index->watched, trace_text(key->name.chars), seq,
                               &last);
    }
    bool is_new = terminal->command.input_seq > 0 && state.seq > terminal->command.input_seq &&
                  state.change != KEY_INITIAL;
    if (key->is_pinned && terminal->subject.pin_count == 1) card->value = figure_text(state.value);
    /* A new key flies in even on the node that wrote it; if it faded in, a replica's copy would appear first. */
    if (is_new) card->source = cluster_node(cluster, state.from) ? state.from : look.host;
    card->style = is_stranded(cluster, look, key->slot)    ? KEY_AT_RISK
                  : is_stale(cluster, key, state)          ? KEY_STALE
                  : is_new && look.role != NODE_REPLICATES ? KEY_HIGHLIGHTED
                                                           : KEY_SHOWN;
    return true;
}

/* Finds the keys to draw in a node. They keep their old state until all messages of the typed command are animated. */
void compact_find_keys(const Cluster *cluster, NodeLook look, NodeLabels *labels)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    const TerminalHops *command = &terminal->command;
    bool is_early =
        command->count > 0 && terminal->shown < figure_message_count(command) && !look.is_down;
    for (uint32_t i = 0; !terminal->revealed && i < terminal->subject.key_count; i++) {
        KeyCard now = {&terminal->subject.keys[i], .source = HOST_NONE}, before = now;
        if (!find_card(cluster, look, cluster->model->state.seq, &now)) continue;
        before.is_hidden =
            is_early && !find_card(cluster, look, command->hops[0].request_seq, &before);
        labels->cards[labels->card_count++] = is_early ? before : now;
    }
}

static void draw_card(const Compact *self, HostId host, const KeyCard *card, const char *label,
                      Rect room)
{
    Diagram *diagram = self->cluster->diagram;
    const NodeBox *source = cluster_node(self->cluster, card->source);
    float least = diagram_text_width(diagram, key_style, label) + CARD_PADDING,
          width = fminf(least, room.w);
    Rect rect = {compact_label_x(self, host, room, width), room.y + 1, width, COMPACT_CARD - 2};
    if (card->is_hidden) return;
    bool had_focus = diagram_focus(diagram, diagram->in_focus && !card->key->is_earlier);
    DiagramObject *object = diagram_key(diagram,
                                        (KeyLook){host, card->key->name.chars, label,
                                                  .state = card->style, .size = TEXT_SIZE_DENSE},
                                        rect);
    diagram_focus(diagram, had_focus);
    if (strncmp(label, card->key->name.chars, strlen(card->key->name.chars)) == 0 &&
        card->style != KEY_ABSENT)
        describe_key(diagram, self->cluster->model,
                     (KeyLook){host, card->key->name.chars, .value = card->value.chars,
                               .state = card->style});
    if (!source) return;
    object->entrance = ENTRANCE_FLY;
    object->origin = rect_center(source->rect);
}

static bool fits(const Compact *self, const char *label, float width)
{
    return diagram_text_width(self->cluster->diagram, key_style, label) + 12 <= width;
}

uint32_t compact_card_rows(const Compact *self, uint32_t index, float width)
{
    const NodeLabels *labels = &self->labels[index];
    uint32_t rows = 0, most = self->style.cards[self->cluster->nodes[index].row];
    /* If no key concerns the lab's goal or last command, show only one, leaving room for vote or member counts. */
    bool are_earlier = self->tally_count > 0 && most > 1;
    for (uint32_t i = 0; i < labels->card_count; i++)
        are_earlier = are_earlier && labels->cards[i].key->is_earlier;
    if (are_earlier) most = 1;
    while (rows < most && rows < labels->card_count) {
        const SubjectKey *key = labels->cards[rows++].key;
        if (width < CARD_CUT && !fits(self, key->name.chars, width)) break;
    }
    return rows;
}

/* Draws a node's keys, one per row. If not all fit, the last row has a count such as "+3 keys". */
float compact_draw_keys(const Compact *self, uint32_t index, Rect room)
{
    const NodeLabels *labels = &self->labels[index];
    uint32_t rows = compact_card_rows(self, index, room.w);
    for (uint32_t i = 0; i < rows; i++) {
        const KeyCard *card = &labels->cards[i];
        uint32_t rest = labels->card_count - i;
        FigureText label = bands_text("%s=%s", card->key->name.chars, card->value.chars);
        if (!card->value.chars[0] || !fits(self, label.chars, room.w)) label = card->key->name;
        if ((i + 1 == rows && rest > 1) || (room.w < CARD_CUT && !fits(self, label.chars, room.w)))
            label = bands_text("%s%u key%s", i > 0 ? "+" : "", rest, rest == 1 ? "" : "s");
        if (room.w < CARD_CUT && !fits(self, label.chars, room.w)) break;
        draw_card(self, self->cluster->nodes[index].look.host, card, label.chars, room);
        room.y += COMPACT_CARD;
    }
    return room.y;
}

/* --- pins --- */

bool compact_has_pin(const Cluster *cluster, float left, float right)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    if (terminal->revealed || !cluster->has_bar || cluster->side_count > 1) return false;
    for (uint32_t i = 0; i < terminal->subject.key_count; i++) {
        float x = range_slot_x(cluster->area, terminal->subject.keys[i].slot);
        if (terminal->subject.keys[i].is_pinned && x >= left && x <= right) return true;
    }
    return false;
}

/* Returns the title of a slot marker: the name of its key or, for several keys, their hash tag or their number. */
static FigureText pin_title(const SubjectKey *key, uint32_t count)
{
    const char *open = strchr(key->name.chars, '{'), *close = open ? strchr(open, '}') : NULL;
    if (count == 1) return key->name;
    if (close && close > open + 1) return bands_text("%.*s", (int)(close + 1 - open), open);
    return bands_text("%u keys", count);
}

static bool is_free(const Diagram *diagram, Rect rect)
{
    for (const DiagramObject *object = diagram->objects.items;
         object < diagram->objects.items + diagram->objects.count; object++) {
        if (object->kind == OBJECT_FLAG && rect_meets(rect_inset(rect, -3, 0), object->bounds))
            return false;
        for (uint32_t i = 1; i < object->path_count; i++) {
            const Point *ends = &diagram->paths.items[object->path_first + i - 1];
            if (rect_meets(rect_inset(rect, -4, 0), diagram_box(ends[0], ends[1], 0))) return false;
        }
    }
    return true;
}

/* Moves a slot marker's label to the nearest place that covers no arrow or other marker. Returns false if none does. */
static bool place_head(const Cluster *cluster, Rect *head)
{
    Rect room = rect_inset(cluster->area, -FIGURE_BLEED + 1, 0);
    for (uint32_t i = 0; i < PIN_PLACES; i++) {
        head->x += (i % 2 ? PIN_STEP : -PIN_STEP) * (float)i;
        if (head->x >= room.x && rect_right(*head) <= rect_right(room) &&
            is_free(cluster->diagram, *head))
            return true;
    }
    return false;
}

/* Draws a labelled marker at a slot of the slot bar. Returns false if there is no room for it. */
static bool draw_pin(const Compact *self, uint16_t slot, FigureText text, FigureText title)
{
    Diagram *diagram = self->cluster->diagram;
    const Theme *colors = &diagram->colors;
    Rect bar = self->cluster->sides[0].bar;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = colors->raised};
    bool has_title =
        title.chars[0] && self->style.pins >= PINS_HIGH && fits(self, title.chars, PIN_WIDTH);
    float width = 8 + fmaxf(diagram_text_width(diagram, style, text.chars),
                            has_title ? diagram_text_width(diagram, key_style, title.chars) : 0);
    float height = (has_title ? PINS_HIGH : PINS_LOW) - PIN_STEM;
    Point tip = {range_slot_x(bar, slot), bar.y};
    Rect head = {tip.x - width / 2, bar.y - PIN_STEM - height, width, height};
    if (!place_head(self->cluster, &head)) return false;
    Point foot = {fminf(fmaxf(tip.x, head.x + 3), rect_right(head) - 3), rect_bottom(head)};
    diagram_object(diagram, OBJECT_FLAG, HOST_NONE, text.chars)->bounds = head;
    draw_disc(&diagram->list, tip, 5, colors->text, stroke_solid(colors->stage, 1.5F));
    draw_line(&diagram->list, foot, tip, stroke_solid(colors->text, 2));
    draw_rect(&diagram->list, head, 4, style.on, stroke_solid(colors->text2, 1));
    diagram_text(diagram, (Point){rect_center(head).x, foot.y - 10}, style, text.chars);
    style.is_mono = true;
    style.weight = WEIGHT_MEDIUM;
    if (has_title)
        diagram_text(diagram, (Point){rect_center(head).x, head.y + 10}, style, title.chars);
    return true;
}

void compact_draw_pins(const Compact *self)
{
    const FigureSubject *subject = &self->cluster->input->terminal->subject;
    diagram_focus(self->cluster->diagram, true);
    for (uint32_t first = 0, end = 0; self->style.pins > 0 && first < subject->key_count;
         first = end) {
        const SubjectKey *key = &subject->keys[first];
        bool is_pinned = false;
        for (; end < subject->key_count && subject->keys[end].slot == key->slot; end++)
            is_pinned = is_pinned || subject->keys[end].is_pinned;
        for (uint32_t i = first; is_pinned && i < end; i++)
            cluster_describe_slot(self->cluster->diagram, trace_text(subject->keys[i].name.chars),
                                  key->slot);
        if (is_pinned && !draw_pin(self, key->slot, bands_text("slot %u", key->slot),
                                   pin_title(key, end - first)))
            draw_pin(self, key->slot, bands_text("%u", key->slot), (FigureText){""});
    }
}
