/* heartbeat.c -- see heartbeat.h. */
#include "viz/figures/gossip/heartbeat.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/describe.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define ENTRIES_SHOWN 3u
#define RANGES_MAX    64u

typedef struct Measures {
    float padding, glyph;
    float header, sender, heading, entry; /* heights of the parts of the heartbeat's card */
    /* Draw the heartbeat in fewer rows: its sender's role beside the heading, and its symbol beside the slot bitmap. */
    bool is_compact;
    bool has_footer; /* texts such as the message's size go to a footer, not beside a heading */
} Measures;

static const Measures wide = {24, 44, 74, 168, 52, 56, false, false};
static const Measures narrow = {16, 44, 66, 164, 52, 52, false, true};
static const Measures portrait = {16, 34, 52, 78, 34, 39, true, false};

static const TextStyle heading = {.weight = WEIGHT_BOLD};

static const char *name_of(const Model *model, HostId host)
{
    return host < model->state.hosts.count ? model->state.hosts.items[host].name : "?";
}

static void draw_rule(Diagram *diagram, const Measures *measures, Rect section)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "rule");
    draw_line(&diagram->list, (Point){section.x - measures->padding + 1, rect_bottom(section)},
              (Point){rect_right(section) + measures->padding - 1, rect_bottom(section)},
              stroke_solid(diagram->colors.line2, 1.5f));
}

/* Draws a small node symbol in a row of the heartbeat's card, with an object id other than that of the full-size node.
 * Returns the x after it. */
static float draw_glyph(Diagram *diagram, const Model *model, HostId host, Point left, float size,
                        uint64_t row)
{
    if (host >= model->hosts.count) return left.x;
    NodeLook look = figure_node_look(model, host);
    float width = diagram_node_width(diagram, look, size);
    DiagramObject *glyph = diagram_node(diagram, look, (Point){left.x + width / 2, left.y}, size);
    glyph->id = hash_u64(glyph->id, row);
    return left.x + width + 18;
}

static TextStyle aside_style(const Diagram *diagram)
{
    return (TextStyle){
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text3};
}

static void draw_size(Diagram *diagram, const TraceRecord *record, Point right)
{
    diagram_label(diagram, right, aside_style(diagram), "%s bytes",
                  count_text(record->u.HEARTBEAT.bytes).chars);
}

static void draw_header(Diagram *diagram, const Measures *measures, const Model *model,
                        const TraceRecord *record, Rect rect)
{
    const TraceHEARTBEAT *message = &record->u.HEARTBEAT;
    float y = rect_center(rect).y + 1;
    PillLook pill = {.kind = message->kind == MSG_PONG ? PILL_REPLY : PILL_REQUEST,
                     .text = msg_word(message->kind)};
    diagram_pill(diagram, pill, (Point){rect.x, y});
    float x = rect.x + diagram_pill_width(diagram, pill) + 14;
    diagram_label(
        diagram, (Point){x, y},
        (TextStyle){.color = diagram->colors.text2,
                    .width = rect_right(rect) - x - (measures->has_footer ? -8.0f : 130.0f)},
        "from %s to %s", name_of(model, message->from), name_of(model, record->host));
    if (!measures->has_footer) draw_size(diagram, record, (Point){rect_right(rect), y});
    draw_rule(diagram, measures, rect);
}

/* Draws the slot bitmap that a heartbeat carries, as a bar with the sender's slot ranges. */
static void draw_slots(Diagram *diagram, const Model *model, const TraceHEARTBEAT *message,
                       Rect bar)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "bitmap");
    draw_rect(&diagram->list, rect_inset(bar, 1, 1), 0, diagram->colors.well,
              stroke_solid(diagram->colors.line2, 1.5f));
    Rect free = {bar.x, bar.y, 0, bar.h};
    float left = bar.x;
    bool has_slots = message->slots < bitpool_count(model->state.slots);
    const uint64_t *words =
        bitpool_words(model->state.slots, has_slots ? message->slots : SLOTS_EMPTY);
    uint32_t first = bitset_next(words, SLOT_COUNT, 0);
    for (uint32_t count = 0; first < SLOT_COUNT && count < RANGES_MAX; count++) {
        uint32_t end = bitset_next_clear(words, SLOT_COUNT, first);
        RangeLook look = {.host = HOST_NONE,
                          .first = (uint16_t)first,
                          .last = (uint16_t)(end - 1),
                          .shard = model_shard_of(model, message->from),
                          .state = RANGE_COPY,
                          .align = ALIGN_CENTER};
        Rect rect = range_rect(bar, look.first, look.last);
        diagram_range(diagram, look, rect)->id += 1;
        if (rect.x - left > free.w) free = (Rect){left, bar.y, rect.x - left, bar.h};
        left = rect_right(rect);
        first = bitset_next(words, SLOT_COUNT, end);
    }
    if (first >= SLOT_COUNT && rect_right(bar) - left > free.w)
        free = (Rect){left, bar.y, rect_right(bar) - left, bar.h};
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .color = diagram->colors.text3, .on = diagram->colors.well};
    const char *text = "one bit for each slot";
    if (diagram_text_width(diagram, style, text) + 20 > free.w) text = "1 bit per slot";
    if (diagram_text_width(diagram, style, text) + 20 <= free.w)
        diagram_label(diagram, (Point){free.x + 12, rect_center(bar).y}, style, "%s", text);
}

/* Outlines and labels, in the heartbeat's slot bitmap, the slot in the figure's option `slot`, if its bit is set. */
static void draw_slot_mark(Diagram *diagram, const FigureInput *input, SlotsId slots, Rect bar,
                           float y)
{
    uint32_t slot = SLOT_COUNT;
    figure_number(input, "slot", SLOT_COUNT - 1, &slot);
    const TraceState *state = &input->model->state;
    if (slot == SLOT_COUNT || slots >= bitpool_count(state->slots) ||
        !bitset_has(bitpool_words(state->slots, slots), slot))
        return;
    diagram_label(diagram, (Point){rect_right(bar), y},
                  (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s%u",
                  figure_is_narrow(input) ? "" : "slot ", slot);
    description_add_text(&diagram->description, TOPIC_EVENTS, "Its bit for slot %u is set.", slot);
    Rect bit = rect_inset(range_rect(bar, (uint16_t)slot, (uint16_t)slot), -5, -3);
    Stroke stroke = stroke_solid(diagram->colors.text, 2);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "slot");
    draw_rect(&diagram->list, bit, 4, COLOR_NONE, stroke);
    draw_line(&diagram->list, (Point){rect_right(bar) - 16, y + 15},
              (Point){rect_center(bit).x, bit.y}, stroke);
}

static void draw_sender(Diagram *diagram, const Measures *measures, const FigureInput *input,
                        const TraceHEARTBEAT *message, Rect rect)
{
    char epoch[40] = "";
    if (figure_lists(input, "show", "epochs"))
        snprintf(epoch, sizeof(epoch), ", epoch %" PRIu64, message->epoch);
    bool is_compact = measures->is_compact;
    Point title = {rect.x, rect.y + (is_compact ? 18.0f : 28.0f)};
    diagram_label(diagram, title, heading, "About the sender");
    Point role = {rect.x, rect.y + (is_compact ? 53.0f : 76.0f)};
    role.x = draw_glyph(diagram, input->model, message->from, role, measures->glyph, 0);
    Rect bar = {rect.x, rect.y + 112, rect.w, RANGE_HEIGHT};
    if (is_compact) {
        bar = (Rect){role.x - 8, role.y - RANGE_HEIGHT / 2, rect_right(rect) - role.x + 8,
                     RANGE_HEIGHT};
        role = (Point){title.x + diagram_text_width(diagram, heading, "About the sender") + 14,
                       title.y};
    }
    diagram_label(diagram, role,
                  (TextStyle){.color = diagram->colors.text2, .width = rect_right(rect) - role.x},
                  "%s%s",
                  !(message->flags & FLAG_REPLICA)      ? "primary"
                  : epoch[0] || figure_is_narrow(input) ? "replica"
                                                        : "replica, with its primary's slots",
                  epoch);
    draw_slots(diagram, input->model, message, bar);
    SlotsId slots =
        message->slots < bitpool_count(input->model->state.slots) ? message->slots : SLOTS_EMPTY;
    description_add_text(
        &diagram->description, TOPIC_EVENTS,
        "This heartbeat of %s bytes says that %s is a %s %s slots%s.",
        count_text(message->bytes).chars, name_of(input->model, message->from),
        message->flags & FLAG_REPLICA ? "replica of a primary with" : "primary with",
        count_text(bitpool_members(input->model->state.slots, slots)).chars, epoch);
    if (!(message->flags & FLAG_REPLICA) && !epoch[0])
        draw_slot_mark(diagram, input, message->slots, bar, role.y);
    draw_rule(diagram, measures, rect);
}

typedef struct Entry {
    HostId host;
    uint16_t flags;
    bool is_new;         /* the receiver did not know this node */
    const char *verdict; /* a word such as "ignored", drawn instead of the entry's flag; or NULL */
} Entry;

/* Reads the first gossip entries, always including the one about `wanted`. Returns the total number of entries. */
static uint32_t read_entries(const Model *model, TraceText rows, HostId wanted,
                             Entry shown[ENTRIES_SHOWN])
{
    uint32_t count = 0;
    for (PictureRow row; rows.size > 0 && picture_row(rows, count, &row); count++) {
        Entry entry = {figure_host_of(model, (NodeId)picture_number(&row, 0, NODES_MAX)),
                       (uint16_t)picture_number(&row, 1, UINT16_MAX),
                       picture_number(&row, 2, 1) == 1, NULL};
        if (count < ENTRIES_SHOWN) shown[count] = entry;
        else if (entry.host == wanted) shown[ENTRIES_SHOWN - 1] = entry;
    }
    return count;
}

/* Draws, right of a gossip entry, a label with what the receiver learns, such as "PFAIL". Returns its left edge. */
static float draw_verdict(Diagram *diagram, Entry entry, const char *receiver, Point right,
                          float room)
{
    if (entry.verdict)
        return diagram_flag(diagram, entry.host, FLAG_NOTICE, entry.verdict, right, ALIGN_RIGHT)
            ->bounds.x;
    char text[48];
    FlagKind kind = entry.flags & FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    if (entry.flags & (FLAG_FAIL | FLAG_PFAIL))
        snprintf(text, sizeof(text), "%s", entry.flags & FLAG_FAIL ? "FAIL" : "PFAIL");
    else snprintf(text, sizeof(text), "new to %s", receiver);
    if (diagram_flag_width(diagram, kind, text) > fminf(room, 160) &&
        !(entry.flags & (FLAG_FAIL | FLAG_PFAIL)))
        snprintf(text, sizeof(text), "new");
    if (entry.is_new || entry.flags & (FLAG_FAIL | FLAG_PFAIL))
        return diagram_flag(diagram, entry.host, kind, text, right, ALIGN_RIGHT)->bounds.x;
    TextStyle style = aside_style(diagram);
    diagram_label(diagram, right, style, "known");
    return right.x - diagram_text_width(diagram, style, "known");
}

static void describe_entry(Diagram *diagram, const Model *model, Entry entry)
{
    const char *verdict = entry.verdict              ? entry.verdict
                          : entry.flags & FLAG_FAIL  ? "FAIL"
                          : entry.flags & FLAG_PFAIL ? "PFAIL"
                          : entry.is_new             ? "new to the receiver"
                                                     : NULL;
    char tail[OBJECT_TEXT_SIZE] = "";
    if (verdict) snprintf(tail, sizeof(tail), ", marked as %s", verdict);
    if (entry.host != HOST_NONE)
        description_add(&diagram->description,
                        (Statement){TOPIC_EVENTS, "Its gossip", "names", NULL,
                                    describe_host(model, entry.host), .tail = tail});
}

static void draw_entry(Diagram *diagram, const Measures *measures, const Model *model, Entry entry,
                       HostId receiver, bool is_marked, Rect row)
{
    const Theme *colors = &diagram->colors;
    float y = rect_center(row).y;
    if (is_marked) {
        diagram_object(diagram, OBJECT_SHAPE, entry.host, "entry");
        draw_rect(&diagram->list, rect_inset(row, -10, 0), 10, colors->raised,
                  stroke_solid(colors->text, 2));
        diagram->background = colors->raised;
    }
    float x = draw_glyph(diagram, model, entry.host, (Point){row.x + 2, y}, measures->glyph, 1);
    if (measures->has_footer) x -= 10;
    float right = draw_verdict(diagram, entry, name_of(model, receiver),
                               (Point){rect_right(row) - 2, y}, rect_right(row) - x - 84);
    TextStyle style = {.color = is_marked ? colors->text : colors->text2};
    diagram_label(diagram, (Point){x, y}, style, "%s",
                  entry.flags & FLAG_REPLICA ? "replica" : "primary");
    if (entry.host < model->state.hosts.count) {
        IpText address =
            addr_ip(&model->state.addrs.items[model->state.hosts.items[entry.host].addr]);
        style.is_mono = true;
        if (x + 104 + diagram_text_width(diagram, style, address.chars) + 8 < right)
            diagram_label(diagram, (Point){x + 104, y}, style, "%s", address.chars);
    }
    diagram->background = colors->panel;
}

/* Draws a dashed bar labelled with the extra bytes that a gossip entry would need if it included a slot bitmap. */
static void draw_absent_bitmap(Diagram *diagram, const Measures *measures, const Model *model,
                               HostId host, Rect row)
{
    float y = rect_center(row).y;
    float x = draw_glyph(diagram, model, host, (Point){row.x + 2, y}, measures->glyph, 1);
    Rect bar = {x, y - measures->glyph / 2, rect_right(row) - x, measures->glyph};
    diagram_object(diagram, OBJECT_SHAPE, host, "absent bitmap");
    draw_rect(&diagram->list, bar, 0, COLOR_NONE, stroke_dashed(diagram->colors.text, 2, 6, 5));
    diagram_label(diagram, rect_center(bar),
                  (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .width = bar.w},
                  "%s+%s bytes",
                  measures->has_footer ? "" : "with its slots: ", count_text(SLOT_COUNT / 8).chars);
    description_add_text(&diagram->description, TOPIC_RESULT,
                         "With its slots, each gossip entry would need %s more bytes.",
                         count_text(SLOT_COUNT / 8).chars);
}

static void draw_gossip(Diagram *diagram, const Measures *measures, const FigureInput *input,
                        const Fact *fact, const TraceRecord *record, Rect rect)
{
    const Model *model = input->model;
    Entry entries[ENTRIES_SHOWN];
    uint32_t count = read_entries(model, record->u.HEARTBEAT.gossip, fact->subject, entries);
    Point at = {rect.x, rect.y + measures->heading / 2 + 2};
    if (count == 0 || count > ENTRIES_SHOWN)
        description_add_text(&diagram->description, TOPIC_EVENTS,
                             "It has gossip about %u other nodes.", count);
    if (count == 0)
        diagram_label(diagram, at, heading,
                      measures->has_footer ? "No gossip" : "No gossip about other nodes");
    else
        diagram_label(diagram, at, heading, "Gossip about %u node%s", count, count == 1 ? "" : "s");
    if (measures->has_footer)
        at.y = rect.y + measures->heading + ENTRIES_SHOWN * measures->entry + 16;
    if (count > ENTRIES_SHOWN)
        diagram_label(diagram, (Point){rect_right(rect) - 2, at.y}, aside_style(diagram),
                      measures->is_compact ? "%u not shown" : "3 shown, and %u more",
                      count - ENTRIES_SHOWN);
    for (uint32_t i = 0; i < count && i < ENTRIES_SHOWN; i++) {
        Rect row = {rect.x, rect.y + measures->heading + measures->entry * (float)i, rect.w,
                    measures->entry};
        bool is_subject = entries[i].host == fact->subject;
        bool is_ignored = is_subject && fact_is_ignored(fact, model, record);
        if (entries[i].flags & (FLAG_FAIL | FLAG_PFAIL) && figure_lists(input, "hide", "flags"))
            entries[i].verdict = "silent";
        if (is_ignored) entries[i].verdict = "ignored";
        bool is_marked =
            is_ignored || (is_subject && fact->brings_fact && fact->kind != FACT_SLOTS);
        describe_entry(diagram, model, entries[i]);
        if (figure_lists(input, "show", "bitmaps"))
            draw_absent_bitmap(diagram, measures, model, entries[i].host, row);
        else draw_entry(diagram, measures, model, entries[i], record->host, is_marked, row);
    }
    if (count > 0 && !figure_lists(input, "show", "bitmaps"))
        description_add_text(&diagram->description, TOPIC_EVENTS,
                             "A gossip entry has a role and an address, but no slots.");
}

void heartbeat_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
                    const TraceRecord *record, Rect card)
{
    const Theme *colors = &diagram->colors;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "heartbeat");
    if (!record) {
        draw_rect(&diagram->list, card, 22, colors->stage,
                  stroke_dashed(colors->ghost, 2.5f, 8, 7));
        paragraph_label(diagram, rect_center(card),
                        (TextStyle){TEXT_SIZE_LABEL, .align = ALIGN_CENTER, .color = colors->text3,
                                    .width = card.w - 32},
                        input->model->running > 1 ? "Waiting for a heartbeat"
                                                  : "No other node to send to");
        return;
    }
    draw_rect(&diagram->list, card, 22, colors->panel, stroke_solid(colors->text, 2.5f));
    diagram->background = colors->panel;
    const Measures *measures = figure_is_portrait(input) ? &portrait
                               : figure_is_narrow(input) ? &narrow
                                                         : &wide;
    Rect rest = rect_inset(card, measures->padding, 0);
    draw_header(diagram, measures, input->model, record, rect_take_top(&rest, measures->header));
    draw_sender(diagram, measures, input, &record->u.HEARTBEAT,
                rect_take_top(&rest, measures->sender));
    if (!figure_lists(input, "hide", "entries"))
        draw_gossip(diagram, measures, input, fact, record, rest);
    if (measures->has_footer)
        draw_size(diagram, record, (Point){rect_right(rest) - 2, rect_bottom(card) - 20});
    diagram->background = colors->stage;
}
