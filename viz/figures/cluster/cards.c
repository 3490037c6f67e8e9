/* cards.c -- draws the keys inside nodes that are enlarged to cards; see cluster.h.
 *
 * A key has the same position in the cards of all nodes of a shard. */
#include "viz/figures/cluster/cluster.h"

#include "sim/base/keyslot.h"
#include "viz/scene/stale_read.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CARD_WIDTH_MIN 170.0f
#define INSET          18.0f
#define CELL_GAP       8.0f
#define VALUE_SAMPLE   "0123456789" /* sets the width for a key's value; longer ones may be cut */
#define NAME_WIDTH_MAX 420.0f

static const struct {
    float text_size, height, inset, foot, least_width;
} forms[] = {
    [KEYS_LARGE] = {TEXT_SIZE_LABEL, KEY_HEIGHT, INSET + 4, 16, CARD_WIDTH_MIN},
    [KEYS_SMALL] = {TEXT_SIZE_SMALL, 32, INSET, 14, CARD_WIDTH_MIN},
    [KEYS_TWO_LINES] = {TEXT_SIZE_SMALL, KEY_HEIGHT_TWO_LINES, INSET, 14, CARD_WIDTH_MIN},
    [KEYS_TIGHT] = {TEXT_SIZE_SMALL, KEY_HEIGHT_TWO_LINES, 5, 14, 120},
    [KEYS_NAMES] = {TEXT_SIZE_SMALL, 32, INSET, 14, CARD_WIDTH_MIN},
    [KEYS_CUT] = {TEXT_SIZE_SMALL, 32, INSET, 14, CARD_WIDTH_MIN},
};

static KeyState state_at(const Cluster *self, uint32_t key, HostId host, uint64_t seq)
{
    return watched_state(&self->input->index->watched, self->keys[key], host, seq);
}

static KeyState state_now(const Cluster *self, uint32_t key, HostId host)
{
    return state_at(self, key, host, self->model->state.seq);
}

static bool is_lost_at(const Cluster *self, uint32_t key, HostId host, KeyState *last)
{
    return watched_is_lost(&self->input->index->watched, self->keys[key], self->model->state.seq,
                           last) &&
           last->host == host;
}

/* --- sizes --- */

/* Whether to reserve room for a key in a node: if the node owns its slot, holds it in this beat, or has lost it. */
static bool has_cell(const Cluster *self, uint32_t key, HostId host)
{
    const uint64_t *slots =
        bitpool_words(self->model->state.slots, cluster_host_model(self, host)->slots);
    if (bitset_has(slots, keyslot_of(self->keys[key].chars, self->keys[key].size))) return true;
    KeyState now = state_now(self, key, host);
    return now.exists || now.change == KEY_CRASHED || now.seq > self->input->begin.seq ||
           state_at(self, key, host, self->input->end.seq).exists ||
           is_lost_at(self, key, host, &now);
}

uint64_t cluster_column_keys(const Cluster *self, const Column *column)
{
    uint64_t keys = 0;
    for (uint32_t key = 0; key < self->key_count && !self->is_overview; key++) {
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            if (has_cell(self, key, self->nodes[i].look.host)) bitset_add(&keys, key);
        }
    }
    return keys;
}

bool cluster_has_key_in_play(const Cluster *self, const Column *column)
{
    const FigureInput *input = self->input;
    for (uint32_t key = 0; key < self->key_count; key++) {
        if (!bitset_has(&column->keys, key)) continue;
        if (figure_names(input, figure_text(self->keys[key]).chars)) return true;
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            KeyState last = state_at(self, key, self->nodes[i].look.host, input->end.seq);
            if (last.seq > input->messages && last.change != KEY_INITIAL) return true;
        }
    }
    return false;
}

/* Returns the least width that shows the key's name and, if `value` is given, the start of the value. */
static float key_width(const Cluster *self, uint32_t key, const TraceText *value)
{
    FigureText name = figure_text(self->keys[key]);
    char sample[] = VALUE_SAMPLE;
    if (value && value->size < sizeof(sample)) sample[value->size] = '\0';
    KeyLook look = {.name = name.chars,
                    .value = value && !cluster_hides(self, "values") ? sample : NULL,
                    .size = forms[self->key_form].text_size};
    return diagram_key_width(self->diagram, look) - (value ? 0.0f : 14.0f);
}

/* Returns the width of the cards that show a shard's keys, with room for `value_size` characters of each value. */
static float card_width(const Cluster *self, const Column *column, uint32_t per_row,
                        uint32_t value_size)
{
    float cell = self->key_form == KEYS_CUT ? 130 : 0;
    for (uint32_t key = 0; key < self->key_count && self->key_form != KEYS_CUT; key++) {
        if (!bitset_has(&column->keys, key)) continue;
        TraceText longest = {"", value_size};
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            HostId host = self->nodes[i].look.host;
            TraceText now = state_now(self, key, host).value;
            TraceText later = state_at(self, key, host, self->input->end.seq).value;
            KeyState lost;
            if (is_lost_at(self, key, host, &lost)) now = lost.value;
            if (now.size > longest.size) longest = now;
            if (later.size > longest.size) longest = later;
        }
        float width = key_width(self, key, self->key_form <= KEYS_SMALL ? &longest : NULL);
        cell = fmaxf(cell, fminf(width, NAME_WIDTH_MAX));
    }
    return fmaxf(forms[self->key_form].least_width,
                 (float)per_row * (cell + CELL_GAP) - CELL_GAP + 2 * forms[self->key_form].inset);
}

float cluster_card_width(const Cluster *self, const Column *column, uint32_t per_row)
{
    return card_width(self, column, per_row, 3);
}

float cluster_card_reserve(const Cluster *self, const Column *column)
{
    return card_width(self, column, 1, sizeof(VALUE_SAMPLE));
}

static float row_pitch(const Cluster *self)
{
    return forms[self->key_form].height + (self->key_form == KEYS_LARGE ? CELL_GAP : 5);
}

float cluster_card_height(const Cluster *self, uint32_t rows)
{
    return CARD_HEADER + (float)(rows - 1) * row_pitch(self) + forms[self->key_form].height +
           forms[self->key_form].foot;
}

static Rect cell_rect(const Cluster *self, const NodeBox *node, uint32_t cell)
{
    uint32_t per_row = self->columns[node->column].keys_per_row, row = cell / per_row;
    Rect line = rect_inset(node->rect, forms[self->key_form].inset, 0);
    line.y += CARD_HEADER + (float)row * row_pitch(self);
    line.h = forms[self->key_form].height;
    return rect_column(line, cell % per_row, per_row, CELL_GAP);
}

static uint32_t cell_of(const Column *column, uint32_t key)
{
    uint64_t before = column->keys & ((UINT64_C(1) << key) - 1);
    return bitset_count(&before, 1);
}

/* --- drawing --- */

/* Whether `value`, the key's value on `host`, differs from that on the host's primary, or else on the slot's owner. */
static bool differs(const Cluster *self, uint32_t key, HostId host, TraceText value)
{
    HostId source = cluster_primary_of(self, host);
    if (source == HOST_NONE)
        source = self->model->holder_host[keyslot_of(self->keys[key].chars, self->keys[key].size)];
    if (source == HOST_NONE || source == host) return false;
    KeyState original = state_now(self, key, source);
    return original.exists && !trace_text_equal(original.value, value);
}

static KeyStyle style_of(const Cluster *self, const NodeBox *node, uint32_t key, KeyState state)
{
    const FigureInput *input = self->input;
    bool shows_risk = !input->is_question;
    if (shows_risk && node->look.role == NODE_REPLICATES &&
        differs(self, key, node->look.host, state.value))
        return KEY_STALE;
    bool is_new = state.seq > input->messages && state.change != KEY_INITIAL &&
                  figure_shows_record(input, state.seq);
    return is_new || figure_names(input, figure_text(self->keys[key]).chars) ? KEY_HIGHLIGHTED
                                                                             : KEY_SHOWN;
}

bool cluster_reply_is_stale(const Cluster *self, const Exchange *read)
{
    return !self->input->is_question &&
           stale_read_detect(self->input->index, &self->model->state, read,
                             cluster_primary_of(self, read->node));
}

/* Chooses the style for a key that the node no longer has, or does not have yet. Returns false if nothing is drawn. */
static bool style_of_missing(const Cluster *self, const NodeBox *node, uint32_t key,
                             KeyState *state, KeyStyle *style)
{
    HostId host = node->look.host, primary = cluster_primary_of(self, host);
    KeyState last = state->seq > 0 ? state_at(self, key, host, state->seq - 1) : *state;
    bool is_emptied = node->look.role == NODE_OWNS_SLOTS && !node->look.is_down &&
                      state->change == KEY_CRASHED &&
                      watched_is_lost(&self->input->index->watched, self->keys[key],
                                      self->model->state.seq, &(KeyState){0});
    *style = KEY_LOST;
    if (is_lost_at(self, key, host, state)) return true;
    if (last.exists &&
        (is_emptied || (node->writes.is_lost && differs(self, key, host, last.value)))) {
        state->value = last.value;
        return true;
    }
    *style = KEY_ABSENT;
    return state->change == KEY_CRASHED || state->seq > self->input->messages ||
           (primary != HOST_NONE && state_now(self, key, primary).exists);
}

/* Animates a key that was copied to this node during the beat, so that it flies in from the sending node. */
static void set_flight(const Cluster *self, DiagramObject *object, uint32_t key, KeyState state)
{
    const NodeBox *sender = cluster_node(self, state.from);
    bool is_copy = state.change == KEY_REPLICATED || state.change == KEY_SYNCED ||
                   state.change == KEY_IMPORTED;
    if (!sender || !is_copy || !state.exists || state.seq <= self->input->begin.seq) return;
    const Column *column = &self->columns[sender->column];
    uint32_t cell = cell_of(column, key);
    bool has_place = sender->is_open && bitset_has(&column->keys, key) &&
                     cell < self->key_rows * column->keys_per_row;
    object->entrance = ENTRANCE_FLY;
    object->origin = rect_center(has_place ? cell_rect(self, sender, cell) : sender->rect);
}

static void draw_key(const Cluster *self, const NodeBox *node, uint32_t key, Rect rect)
{
    KeyState state = state_now(self, key, node->look.host);
    KeyLook look = {.host = node->look.host,
                    .on = diagram_card_text(self->diagram, node->look).on,
                    .size = forms[self->key_form].text_size};
    bool is_unused = false;
    if (state.exists) look.state = style_of(self, node, key, state);
    else is_unused = !style_of_missing(self, node, key, &state, &look.state);
    if (is_unused && self->node_count > 1) return; /* only a lone server shows unused key cells */
    FigureText name = figure_text(self->keys[key]), value = figure_text(state.value);
    look.name = name.chars;
    look.label = is_unused ? "" : name.chars;
    bool has_room = self->key_form <= KEYS_TIGHT || key_width(self, key, &state.value) <= rect.w;
    if (look.state != KEY_ABSENT && has_room && !cluster_hides(self, "values"))
        look.value = value.chars;
    bool was_in_focus = diagram_focus(self->diagram, self->diagram->in_focus ||
                                                         figure_names(self->input, name.chars));
    DiagramObject *object = diagram_key(self->diagram, look, rect);
    if (look.state != KEY_ABSENT) snprintf(object->value, sizeof(object->value), "%s", value.chars);
    set_flight(self, object, key, state);
    if (!cluster_hides(self, "values") && look.state != KEY_ABSENT) look.value = value.chars;
    if (!is_unused && !(look.state == KEY_ABSENT && node->look.is_down))
        describe_key(self->diagram, self->model, look);
    diagram_focus(self->diagram, was_in_focus);
}

void cluster_draw_keys(const Cluster *self, const NodeBox *node)
{
    const Column *column = &self->columns[node->column];
    uint32_t cells = self->key_rows * column->keys_per_row, more = 0;
    if (bitset_count(&column->keys, 1) > cells) cells--;
    for (uint32_t key = 0; key < self->key_count; key++) {
        if (!bitset_has(&column->keys, key)) continue;
        uint32_t cell = cell_of(column, key);
        if (cell < cells) draw_key(self, node, key, cell_rect(self, node, cell));
        else more += state_now(self, key, node->look.host).exists;
    }
    if (more == 0) return;
    char label[32];
    snprintf(label, sizeof(label), "%u %s", more, cells > 0 ? "more" : more == 1 ? "key" : "keys");
    KeyLook look = {node->look.host, "", label, .is_stack = true, .size = TEXT_SIZE_SMALL};
    diagram_key(self->diagram, look, cell_rect(self, node, cells))->kind = OBJECT_SHAPE;
}
