/* lists.c -- see lists.h. A node has the same row in every table of known nodes, so a gap shows who is unknown. */
#include "viz/figures/gossip/lists.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/console.h"
#include "viz/figures/gossip/coverage.h"
#include "viz/figures/gossip/fact.h"
#include "viz/figures/gossip/lists_read.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LIST_WIDTH_MAX 384.0f
#define PITCH_MAX      56.0f
#define PITCH_NARROW   72.0f /* largest height of a row of a node's table in a narrow area */
#define STACKED_MAX    3u    /* in portrait, up to this many nodes' tables are stacked */
#define ARROWS_MAX     3u    /* with more nodes' tables, the messages between them are not drawn */
#define PADDING        5.0f
#define ID_DIGITS      6

/* --- entries --- */

typedef enum NoteForm { NOTE_DRAWN, NOTE_DESCRIBED } NoteForm;

/* Writes the first and the last slot if the slots form one range, and otherwise writes their number. */
static void write_slots(const Lists *self, SlotsId slots, NoteForm form, char *out, size_t size)
{
    const uint64_t *words = bitpool_words(self->state->slots, slots);
    uint32_t count = bitpool_members(self->state->slots, slots);
    uint32_t first = bitset_next(words, SLOT_COUNT, 0);
    if (count > 1 && bitset_next_clear(words, SLOT_COUNT, first) == first + count)
        snprintf(out, size, form == NOTE_DRAWN ? "%u\xE2\x80\x93%u" : "slots %u to %u", first,
                 first + count - 1);
    else if (count == 0) snprintf(out, size, "no slots");
    else snprintf(out, size, "%s slot%s", count_text(count).chars, count == 1 ? "" : "s");
}

typedef struct EntryNote {
    char chars[OBJECT_TEXT_SIZE];
    bool is_harm;
    const char
        *preposition; /* precedes the remark in the description; NULL leaves the remark out */
} EntryNote;

/* Returns the remark at the right of an entry in a node's table of known nodes; it may be empty. */
static EntryNote note_of(const Lists *self, uint32_t list, uint32_t row, NoteForm form, float width)
{
    const Entry *entry = &self->entries[list][row];
    Belief belief = lists_belief_at(self, list, row);
    EntryNote note = {0};
    size_t size = sizeof(note.chars);
    if (entry->state == ENTRY_FORGOTTEN) {
        bool has_room = width > 210 && !figure_lists(self->input, "show", "ids");
        if (entry->ignored && figure_is_narrow(self->input))
            snprintf(note.chars, size, "ignores gossip");
        else if (entry->left > 0)
            snprintf(note.chars, size, "%s%u s", has_room ? "tombstone " : "",
                     (unsigned)((entry->left + SIM_SEC - 1) / SIM_SEC));
    } else if (lists_shows_disk(self, self->hosts[list])) {
        note.is_harm = self->hosts[row] == self->subject && row != list;
        if (note.is_harm) snprintf(note.chars, size, "on disk");
    } else if (lists_shows_stored_addresses(self)) {
        note.is_harm = fact_is_outdated(self->state, &belief, self->hosts[row]);
        note.preposition = note.is_harm ? "with an address that is" : "at";
        snprintf(note.chars, size, "%s%.45s", note.is_harm ? "outdated: " : "",
                 addr_ip(&self->state->addrs.items[belief.addr]).chars);
    } else if (self->hosts[row] == self->subject && entry->state == ENTRY_NEW &&
               entry->from != HOST_NONE && entry->from != self->subject) {
        note.preposition = ", after gossip";
        snprintf(note.chars, size, "from %s", self->state->hosts.items[entry->from].name);
    } else if (belief.flags & (FLAG_FAIL | FLAG_PFAIL) &&
               !figure_lists(self->input, "hide", "flags")) {
        note.is_harm = (belief.flags & FLAG_FAIL) != 0;
        note.preposition = "as";
        snprintf(note.chars, size, "%s", note.is_harm ? "FAIL" : "PFAIL");
    } else if (figure_lists(self->input, "show", "slots")) {
        note.preposition = belief.flags & FLAG_REPLICA ? "as a" : "with";
        if (belief.flags & FLAG_REPLICA) snprintf(note.chars, size, "replica");
        else write_slots(self, belief.slots, form, note.chars, size);
    } else if (list == row) {
        snprintf(note.chars, size, "myself");
    }
    return note;
}

/* Draws a table entry's background: a frame if it is new, and a shrinking bar for the 60 s ban after CLUSTER FORGET. */
static void draw_entry_back(Diagram *diagram, const Entry *entry, Rect rect)
{
    const Theme *colors = &diagram->colors;
    if (entry->state == ENTRY_NEW)
        draw_rect(&diagram->list, rect, 7, colors->raised, stroke_solid(colors->text, 2));
    if (entry->left == 0) return;
    float part = (float)entry->left / (float)FORGET_SPAN;
    Rect bar = {rect.x + 6, rect_bottom(rect) - 3, rect.w - 12, 5};
    draw_rect(&diagram->list, bar, 2, colors->line2, STROKE_NONE);
    bar.w *= part;
    draw_rect(&diagram->list, bar, 2, colors->text, STROKE_NONE);
}

static Paragraph wrap_note(const Lists *self, uint32_t list, uint32_t row, TextStyle style,
                           float width)
{
    EntryNote note = note_of(self, list, row, NOTE_DRAWN, width);
    style.size = width > 340 ? 24 : TEXT_SIZE_SMALL;
    style.align = ALIGN_RIGHT;
    style.weight = note.is_harm || self->entries[list][row].left > 0 ? WEIGHT_BOLD : WEIGHT_MEDIUM;
    style.width = width;
    if (note.is_harm) style.color = self->diagram->colors.danger_text;
    return paragraph_wrap(self->diagram, style, note.chars);
}

/* States an entry with its remark. The remark "myself" adds nothing. */
static void describe_entry(const Lists *self, uint32_t list, uint32_t row)
{
    const Entry *entry = &self->entries[list][row];
    Relation relation = {TOPIC_KEYS, self->hosts[list], "lists", "list",
                         .object = self->hosts[row]};
    EntryNote note = note_of(self, list, row, NOTE_DESCRIBED, 0);
    if (entry->state == ENTRY_FORGOTTEN) {
        relation = (Relation){TOPIC_KEYS, relation.subject, "has forgotten", "have forgotten",
                              .object = relation.object};
        if (entry->left > 0)
            snprintf(note.chars, sizeof(note.chars), ", with a tombstone for another %u s",
                     (unsigned)((entry->left + SIM_SEC - 1) / SIM_SEC));
        relation_state_with(self->diagram, self->input, relation, "%s", note.chars);
    } else if (lists_shows_disk(self, relation.subject)) {
        relation_state_with(self->diagram, self->input, relation, "on disk");
    } else if (note.preposition) {
        relation_state_with(self->diagram, self->input, relation, "%s %s", note.preposition,
                            note.chars);
    } else {
        relation_state(self->diagram, self->input, relation);
    }
}

static void draw_entry(const Lists *self, uint32_t list, uint32_t row, Rect rect)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    const Entry *entry = &self->entries[list][row];
    const char *name = self->state->hosts.items[self->hosts[row]].name;
    bool is_minor = self->subject != HOST_NONE && self->hosts[row] != self->subject;
    diagram_object(diagram, OBJECT_SHAPE, self->hosts[list], name)->state = entry->state;
    draw_entry_back(diagram, entry, rect);
    describe_entry(self, list, row);

    Point at = {rect.x + 6, rect_center(rect).y};
    float right = rect_right(rect) - 6;
    TextStyle style = {.weight = is_minor ? WEIGHT_MEDIUM : WEIGHT_BOLD,
                       .color = is_minor ? colors->text3 : colors->text,
                       .on = entry->state == ENTRY_NEW ? colors->raised : colors->panel,
                       .width = right - at.x};
    TextStyle mono = {.is_mono = true, .color = style.color, .on = style.on};
    char id[ID_DIGITS + 4] = "";
    if (figure_lists(self->input, "show", "ids"))
        snprintf(id, sizeof(id), "%.*s...", ID_DIGITS,
                 self->state->nodes.items[lists_node_at(self, row)].id);
    float width = diagram_text_width(diagram, style, name), used = at.x + width + 6;
    float id_x = fmaxf(used, rect.x + 56), id_right = id_x + diagram_text_width(diagram, mono, id);
    if (id[0]) used = id_right + 8;

    /* A remark that does not fit beside the node's name stands below it, if there is room. */
    Paragraph note = wrap_note(self, list, row, style, rect.w - 2);
    bool is_beside = note.count == 1 && used + note.width <= right;
    bool is_below =
        !is_beside && note.lines[0][0] && !note.is_clipped && note.height + 26 <= rect.h;
    if (is_below) at.y -= note.height / 2;
    diagram_text(diagram, at, style, name);
    if (entry->state == ENTRY_FORGOTTEN)
        draw_line(
            &diagram->list, (Point){at.x - 3, at.y}, (Point){at.x + width + 3, at.y},
            stroke_solid(diagram->list.items.items[diagram->list.items.count - 1].fill, 2.5f));
    if (id_right <= right) diagram_text(diagram, (Point){id_x, at.y}, mono, id);
    if (is_beside) paragraph_draw(diagram, &note, (Point){right, at.y});
    note.style.align = ALIGN_LEFT;
    if (is_below)
        paragraph_draw(diagram, &note,
                       (Point){fminf(at.x, rect_center(rect).x - note.width / 2),
                               at.y + 13 + note.height / 2});
}

static void draw_gap(const Lists *self, uint32_t list, uint32_t row, Rect rect)
{
    Diagram *diagram = self->diagram;
    diagram_object(diagram, OBJECT_SHAPE, self->hosts[list], "gap")->id += row;
    draw_rect(&diagram->list, rect, 7, COLOR_NONE, stroke_dashed(diagram->colors.text, 2, 6, 5));
    diagram_label(diagram, rect_center(rect),
                  (TextStyle){.align = ALIGN_CENTER, .on = diagram->colors.panel, .width = rect.w},
                  "%s%s", self->state->hosts.items[self->hosts[row]].name,
                  rect.w > 200 ? " is a stranger" : "?");
    relation_state(diagram, self->input,
                   (Relation){TOPIC_KEYS, self->hosts[list], "does not know of", "do not know of",
                              .object = self->hosts[row]});
}

/* --- lists --- */

/* Shows that a node has ignored gossip: an arrow passes below the node's table, and stops at its edge. The arrow starts
 * at the neighbouring table if that belongs to the sender. */
static void draw_ignored_gossip(const Lists *self, uint32_t list, const Entry *entry, Rect table)
{
    Diagram *diagram = self->diagram;
    relation_state(diagram, self->input,
                   (Relation){TOPIC_EVENTS, self->hosts[list], "ignores the gossip of",
                              "ignore the gossip of", entry->gossiper, entry->ignored});
    float bottom = rect_bottom(table), y = bottom + 42, from = rect_right(table) + 48,
          to = table.x + 24;
    if (figure_is_narrow(self->input) || self->count > ARROWS_MAX || list + 1 == self->count)
        return;
    Point path[] = {{from, bottom + 2}, {from, y}, {to, y}, {to, bottom + 8}};
    uint32_t first = self->hosts[list + 1] == entry->gossiper ? 0 : 1;
    FigureText text;
    snprintf(text.chars, sizeof(text.chars), "%.20s's gossip: ignored",
             self->state->hosts.items[entry->gossiper].name);
    diagram_arrow(diagram, entry->ignored, path + first, 4 - first, (ArrowStyle){0});
    draw_line(&diagram->list, (Point){to - 18, bottom + 4}, (Point){to + 18, bottom + 4},
              stroke_round(diagram->colors.text, 5));
    diagram_pill(diagram,
                 (PillLook){entry->ignored, PILL_REQUEST, text.chars, .align = ALIGN_CENTER,
                            .size = TEXT_SIZE_SMALL},
                 (Point){(from + to) / 2, y});
}

/* Draws a node's table of known nodes. If it is narrow, the entry that the lesson is about gets a row twice as high. */
static void draw_table(const Lists *self, uint32_t list, Rect table)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    uint32_t tall = 0;
    while (tall < self->count && (self->hosts[tall] != self->subject || table.w > 140)) tall++;
    float footer = figure_lists(self->input, "show", "coverage") ? coverage_height(self->input) : 0;
    table.h -= footer;
    float rows = (float)(self->count + (tall < self->count));
    float pitch = fminf(floorf((table.h - 2 * PADDING) / rows),
                        figure_is_narrow(self->input) ? PITCH_NARROW : PITCH_MAX);
    table.h = pitch * rows + 2 * PADDING;
    diagram_object(diagram, OBJECT_SHAPE, self->hosts[list], "list");
    if (figure_node_look(self->input->model, self->hosts[list]).is_down) {
        draw_rect(&diagram->list, table, 10, colors->stage, stroke_dashed(colors->ghost, 2, 8, 7));
        if (!lists_shows_disk(self, self->hosts[list])) return;
    } else {
        draw_rect(&diagram->list, table, 10, colors->panel, stroke_solid(colors->line2, 1.5f));
    }
    Rect rest = rect_inset(table, table.w < 80 ? 2 : PADDING, PADDING);
    for (uint32_t row = 0; row < self->count; row++) {
        Rect rect = rect_inset(rect_take_top(&rest, row == tall ? 2 * pitch : pitch), 0, 2);
        const Entry *entry = &self->entries[list][row];
        if (entry->state != ENTRY_ABSENT) draw_entry(self, list, row, rect);
        else if (figure_lists(self->input, "show", "strangers")) draw_gap(self, list, row, rect);
        if (entry->ignored) draw_ignored_gossip(self, list, entry, table);
    }
    if (footer > 0)
        coverage_draw(diagram, self->input, self->hosts[list],
                      (Rect){table.x, rect_bottom(table), table.w, footer});
}

/* Returns the caption of a node whose table of known nodes is drawn; it may be "". */
static FigureText caption_of(const Lists *self, NodeLook look)
{
    FigureText text = {"lists"};
    if (figure_lists(self->input, "show", "addresses"))
        snprintf(
            text.chars, sizeof(text.chars), "at %.45s",
            addr_ip(&self->state->addrs.items[self->state->hosts.items[look.host].addr]).chars);
    if (look.is_down || figure_lists(self->input, "hide", "entries")) text.chars[0] = '\0';
    if (lists_shows_disk(self, look.host)) text = (FigureText){"its disk"};
    return text;
}

/* Draws a node above its table of known nodes, and returns the node's bounds. */
static Rect draw_column(const Lists *self, uint32_t list, Rect column)
{
    Diagram *diagram = self->diagram;
    NodeLook look = figure_node_look(self->input->model, self->hosts[list]);
    FigureText caption = caption_of(self, look);
    TextStyle style = {TEXT_SIZE_SMALL, .color = diagram->colors.text2};
    float size = self->count <= 4 ? NODE_SIZE : fminf(56, column.w - 6);
    float half = diagram_node_width(diagram, look, size) / 2;
    float beside = half + 6 + diagram_text_width(diagram, style, caption.chars);
    Rect head = rect_take_top(&column, size + 8);
    Point at = {rect_center(head).x, head.y + size / 2};
    if (self->count <= 4 && half + beside <= head.w) at.x = fminf(at.x, rect_right(head) - beside);
    diagram_node(diagram, look, at, size);
    if (caption.chars[0] && at.x + beside <= rect_right(head) + 0.5f)
        diagram_label(diagram, (Point){at.x + half + 6, rect_bottom(head) - 20}, style, "%s",
                      caption.chars);
    if (!figure_lists(self->input, "hide", "entries")) draw_table(self, list, column);
    return (Rect){at.x - half, head.y, 2 * half, size};
}

static bool is_changed(const Lists *self, const Entry *entry)
{
    return entry->state == ENTRY_NEW ||
           (entry->state == ENTRY_FORGOTTEN && entry->seq > self->input->messages);
}

/* Returns the row in the table of node `to` that a message from node `from` has changed, or self->count if none. */
static uint32_t changed_row(const Lists *self, uint32_t from, uint32_t to)
{
    const Entry *entries = self->entries[to];
    uint32_t row = 0;
    while (row < self->count &&
           ((row == to && !lists_shows_stored_addresses(self)) ||
            !is_changed(self, &entries[row]) || entries[row].from != self->hosts[from]))
        row++;
    return row;
}

/* Returns the label of a message that changed a table entry, such as "n3's slots". If the receiver learned an address
 * from the connection rather than from the message, the label reads like "PING from 10.0.0.1". */
static FigureText message_text(const Lists *self, uint32_t from, uint32_t to, uint32_t row)
{
    const Entry *entry = &self->entries[to][row];
    FigureText text;
    TraceRecord record;
    trace_get(self->input->model->trace, entry->seq, &record);
    if (record.type == TRACE_PEER_ADDR && (row == from || row == to))
        snprintf(text.chars, sizeof(text.chars), "%s %s %.39s",
                 fact_message_word(self->input->model, &record), row == to ? "to" : "from",
                 addr_ip(&self->state->addrs.items[record.u.PEER_ADDR.addr]).chars);
    else if (record.type == TRACE_PEER_ADDED && row != from &&
             figure_lists(self->input, "show", "addresses"))
        snprintf(text.chars, sizeof(text.chars), "%s's ID, address",
                 self->state->hosts.items[self->hosts[row]].name);
    else if (row == from) snprintf(text.chars, sizeof(text.chars), "my %s", entry->part);
    else
        snprintf(text.chars, sizeof(text.chars), "%s's %s",
                 self->state->hosts.items[self->hosts[row]].name, entry->part);
    return text;
}

/* Draws a message that has changed a node's table; its arrow passes above any node in between. Two opposite arrows
 * share one label, unless they name addresses. */
static void draw_message(const Lists *self, const Rect *nodes, uint32_t from, uint32_t to)
{
    const Entry *entries = self->entries[to];
    uint32_t row = changed_row(self, from, to);
    bool is_stranger = row == self->count;
    uint64_t seq = is_stranger ? entries[from].untrusted : entries[row].seq;
    if (seq == 0 || from == to) return;
    bool has_pill = from > to || changed_row(self, to, from) == self->count;
    float a = rect_center(nodes[from]).x, b = rect_center(nodes[to]).x, y = nodes[to].y,
          sign = from < to ? 1 : -1;
    Point above[] = {{a, y - 2}, {a, y - 28}, {b, y - 28}, {b, y - 2}};
    Point direct[] = {{a + sign * (nodes[from].w / 2 + 6), y + 24},
                      {b - sign * (nodes[to].w / 2 + 6), y + 24}};
    bool is_direct = from + 1 == to || to + 1 == from;
    if (is_direct && !has_pill && lists_shows_stored_addresses(self)) {
        is_direct = false;
        has_pill = true;
    }
    diagram_arrow(self->diagram, seq, is_direct ? direct : above, is_direct ? 2 : 4,
                  (ArrowStyle){.is_dashed = is_stranger});
    FigureText text = {"PING: not trusted"};
    if (!is_stranger) text = message_text(self, from, to, row);
    description_add_message(
        &self->diagram->description,
        (MessageStatement){seq, MESSAGE_SENDS, describe_host(self->input->model, self->hosts[from]),
                           describe_host(self->input->model, self->hosts[to]), .text = text.chars});
    if (has_pill && !figure_is_narrow(self->input))
        diagram_pill(self->diagram,
                     (PillLook){seq, PILL_REQUEST, text.chars, .align = ALIGN_CENTER,
                                .size = TEXT_SIZE_SMALL},
                     (Point){(a + b) / 2, is_direct ? direct[0].y : above[1].y});
}

/* Draws a node, and to the right of it its table of known nodes. */
static void draw_row(const Lists *self, uint32_t list, Rect row)
{
    NodeLook look = figure_node_look(self->input->model, self->hosts[list]);
    bool has_table = !figure_lists(self->input, "hide", "entries");
    Point at = {has_table ? rect_center(rect_take_left(&row, 124)).x - 6 : rect_center(row).x,
                row.y + 6 + NODE_SIZE / 2};
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER,
                       .color = self->diagram->colors.text2};
    diagram_node(self->diagram, look, at, NODE_SIZE);
    diagram_label(self->diagram, (Point){at.x, at.y + NODE_SIZE / 2 + 20}, style, "%s",
                  caption_of(self, look).chars);
    if (has_table) draw_table(self, list, row);
}

/* Draws one node's table of known nodes to represent its side of a partition. Above the table, that node is at the
 * left, and the side's other nodes are at the right. */
static void draw_side(const Lists *self, uint32_t list, Rect column)
{
    const Model *model = self->input->model;
    Rect head = rect_take_top(&column, 60);
    diagram_node(self->diagram, figure_node_look(model, self->hosts[list]),
                 rect_center(rect_take_left(&head, 54)), 50);
    diagram_label(self->diagram, rect_center(rect_take_left(&head, 48)),
                  (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER}, "lists");
    for (uint32_t i = self->count; --i > list && head.w >= 46;) {
        if (model->hosts.items[self->hosts[i]].island ==
            model->hosts.items[self->hosts[list]].island)
            diagram_node(self->diagram, figure_node_look(model, self->hosts[i]),
                         rect_center(rect_take_right(&head, 46)), 42);
    }
    draw_table(self, list, column);
}

/* Draws the table of known nodes of the first node on each side of a partition. Returns false if there is one side. */
static bool draw_sides(const Lists *self, Rect rect)
{
    const HostModel *hosts = self->input->model->hosts.items;
    uint32_t lists[LISTS_MAX], count = 0;
    for (uint32_t list = 0; list < self->count; list++) {
        uint32_t first = 0;
        while (hosts[self->hosts[first]].island != hosts[self->hosts[list]].island) first++;
        if (first == list) lists[count++] = list;
    }
    if (count < 2) return false;
    float gap = PARTITION_WIDTH + rect.w / 40;
    rect = rect_inset(rect, fmaxf(rect.w - (LIST_WIDTH_MAX + gap) * (float)count, 0) / 2, 0);
    for (uint32_t i = 0; i < count; i++) {
        Rect column = rect_column(rect, i, count, gap);
        draw_side(self, lists[i], column);
        for (uint32_t k = i + 1; k < count; k++) {
            if (!model_reachable(self->input->model, self->hosts[lists[i]], self->hosts[lists[k]]))
                relation_state_cut(self->diagram, self->input, self->hosts[lists[i]],
                                   self->hosts[lists[k]], 0);
        }
        if (i > 0)
            diagram_partition(self->diagram, (Rect){column.x - (gap + PARTITION_WIDTH) / 2, rect.y,
                                                    PARTITION_WIDTH, rect.h});
    }
    return true;
}

void lists_draw(Diagram *diagram, const FigureInput *input)
{
    Lists self = {diagram, input, &input->model->state,
                  .subject = figure_node_option(input, "subject")};
    lists_choose_nodes(&self);
    if (self.count == 0) return;
    lists_find_entries(&self);

    Rect rest = input->area;
    bool is_portrait = figure_is_portrait(input), is_narrow = figure_is_narrow(input);
    bool is_stacked = is_portrait && self.count <= STACKED_MAX;
    float height = console_height(is_stacked ? 6 : is_portrait ? 4 : 3);
    console_draw(diagram, input,
                 is_portrait ? rect_take_bottom(&rest, height) : rect_take_top(&rest, height));
    if (is_portrait) rest = rect_inset(rest, 0, 8);
    else rect_take_top(&rest, self.count <= 4 ? 54 : 14);
    if (self.total > self.count)
        diagram_label(diagram, (Point){rest.x, rect_center(rect_take_bottom(&rest, 30)).y},
                      (TextStyle){TEXT_SIZE_SMALL, .color = diagram->colors.text2},
                      "%u of %u nodes shown", self.count, self.total);
    if (figure_lists(input, "show", "sides") && draw_sides(&self, rest)) return;
    if (is_stacked) {
        for (uint32_t list = 0; list < self.count; list++) {
            float pitch = (rest.h + 12) / STACKED_MAX;
            draw_row(&self, list, (Rect){rest.x, rest.y + pitch * (float)list, rest.w, pitch - 12});
        }
        return;
    }
    float gap = is_narrow ? 4.0f : self.count <= 4 ? 24.0f : 10.0f;
    float width = fminf(rest.w, (LIST_WIDTH_MAX + gap) * (float)self.count - gap);
    rest = rect_inset(rest, (rest.w - width) / 2, 0);
    Rect nodes[LISTS_MAX] = {0};
    for (uint32_t list = 0; list < self.count; list++)
        nodes[list] = draw_column(&self, list, rect_column(rest, list, self.count, gap));
    for (uint32_t from = 0; self.count <= ARROWS_MAX && from < self.count; from++) {
        for (uint32_t to = 0; to < self.count; to++) draw_message(&self, nodes, from, to);
    }
}

Cue lists_cue(const FigureInput *input, const TraceRecord *record)
{
    /* The entries that a starting node loads from nodes.conf are not animated: that would show a half-loaded table. */
    if (record->cause > 0) {
        TraceRecord cause;
        trace_get(input->model->trace, record->cause, &cause);
        if (cause.type == TRACE_PROCESS_STARTED) return CUE_NONE;
    }
    switch ((int)record->type) {
    case TRACE_PEER_ADDED:
    case TRACE_PEER_SLOTS:
    case TRACE_PEER_ADDR:
    case TRACE_PEER_REMOVED:
    case TRACE_FAILED: return figure_has_actor(input, record->host) ? CUE_CONCURRENT : CUE_NONE;
    case TRACE_OPERATION_BEGUN:
    case TRACE_OPERATION_ENDED: return CUE_CHANGE;
    default: return figure_usual_cue(input, record) == CUE_NONE ? CUE_NONE : CUE_CHANGE;
    }
}
