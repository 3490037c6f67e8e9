/* heartbeat.c -- see heartbeat.h. */
#include "viz/figures/gossip/heartbeat.h"

#include "sim/base/hash.h"
#include "sim/trace/picture.h"
#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <stdio.h>

#define PADDING       24.0f
#define HEADER_HEIGHT 74.0f
#define SENDER_HEIGHT 168.0f
#define ENTRY_HEIGHT  56.0f
#define GLYPH_SIZE    44.0f
#define ENTRIES_SHOWN 3u
#define RANGES_MAX    64u

IpText heartbeat_ip_text(uint32_t ip)
{
    IpText text;
    snprintf(text.chars, sizeof(text.chars), "%u.%u.%u.%u", ip >> 24, ip >> 16 & 0xFF,
             ip >> 8 & 0xFF, ip & 0xFF);
    return text;
}

static const TextStyle heading = {.weight = WEIGHT_BOLD};

static const char *name_of(const Model *model, HostId host)
{
    return host < model->state.hosts.count ? model->state.hosts.items[host].name : "?";
}

static void draw_rule(Diagram *diagram, Rect section)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "rule");
    draw_line(&diagram->list, (Point){section.x - PADDING + 1, rect_bottom(section)},
              (Point){rect_right(section) + PADDING - 1, rect_bottom(section)},
              stroke_solid(diagram->colors.line2, 1.5f));
}

/* A small node at the left of a row; returns the x after it. It is not the node of the ring. */
static float draw_glyph(Diagram *diagram, const Model *model, HostId host, Point left, uint64_t row)
{
    if (host >= model->hosts.count) return left.x;
    NodeLook look = figure_node_look(model, host);
    float width = diagram_node_width(diagram, look, GLYPH_SIZE);
    DiagramObject *glyph =
        diagram_node(diagram, look, (Point){left.x + width / 2, left.y}, GLYPH_SIZE);
    glyph->id = hash_u64(glyph->id, row);
    return left.x + width + 18;
}

static void draw_header(Diagram *diagram, const Model *model, const TraceRecord *record, Rect rect)
{
    const TraceHEARTBEAT *message = &record->u.HEARTBEAT;
    float y = rect_center(rect).y + 1;
    PillLook pill = {.kind = message->kind == MSG_PONG ? PILL_REPLY : PILL_REQUEST,
                     .text = msg_word(message->kind)};
    diagram_pill(diagram, pill, (Point){rect.x, y});
    float x = rect.x + diagram_pill_width(diagram, pill) + 14;
    diagram_label(diagram, (Point){x, y},
                  (TextStyle){.color = diagram->colors.text2, .width = rect_right(rect) - x - 130},
                  "from %s to %s", name_of(model, message->from), name_of(model, record->host));
    diagram_label(
        diagram, (Point){rect_right(rect), y},
        (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text3},
        "%s bytes", count_text(message->bytes).chars);
    draw_rule(diagram, rect);
}

/* The bitmap of slots. It is a copy in a message, so its ranges need no funnel. */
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

static void draw_sender(Diagram *diagram, const FigureInput *input, const TraceHEARTBEAT *message,
                        Rect rect)
{
    char epoch[40] = "";
    if (figure_lists(input, "show", "epochs"))
        snprintf(epoch, sizeof(epoch), ", epoch %" PRIu64, message->epoch);
    diagram_label(diagram, (Point){rect.x, rect.y + 28}, heading, "About the sender");
    float x = draw_glyph(diagram, input->model, message->from, (Point){rect.x, rect.y + 76}, 0);
    diagram_label(diagram, (Point){x, rect.y + 76},
                  (TextStyle){.color = diagram->colors.text2, .width = rect_right(rect) - x},
                  "%s%s",
                  !(message->flags & FLAG_REPLICA) ? "primary"
                  : epoch[0]                       ? "replica"
                                                   : "replica, with its primary's slots",
                  epoch);
    draw_slots(diagram, input->model, message, (Rect){rect.x, rect.y + 112, rect.w, RANGE_HEIGHT});
    draw_rule(diagram, rect);
}

typedef struct Entry {
    HostId host;
    uint16_t flags;
    bool is_new; /* to the receiver */
} Entry;

/* Reads the first entries, among them the one about `wanted`; returns how many there are in all. */
static uint32_t read_entries(const Model *model, TraceText rows, HostId wanted,
                             Entry shown[ENTRIES_SHOWN])
{
    uint32_t count = 0;
    for (PictureRow row; rows.size > 0 && picture_row(rows, count, &row); count++) {
        Entry entry = {figure_host_of(model, (NodeId)picture_number(&row, 0, NODES_MAX)),
                       (uint16_t)picture_number(&row, 1, UINT16_MAX),
                       picture_number(&row, 2, 1) == 1};
        if (count < ENTRIES_SHOWN) shown[count] = entry;
        else if (entry.host == wanted) shown[ENTRIES_SHOWN - 1] = entry;
    }
    return count;
}

/* At the right of an entry: what it tells the receiver. Returns the x before it. */
static float draw_verdict(Diagram *diagram, Entry entry, const char *receiver, Point right)
{
    char text[48];
    FlagKind kind = entry.flags & FLAG_FAIL ? FLAG_HARM : FLAG_NOTICE;
    if (entry.flags & (FLAG_FAIL | FLAG_PFAIL))
        snprintf(text, sizeof(text), "%s", entry.flags & FLAG_FAIL ? "FAIL" : "PFAIL");
    else snprintf(text, sizeof(text), "new to %s", receiver);
    if (diagram_flag_width(diagram, kind, text) > 160) snprintf(text, sizeof(text), "new");
    if (entry.is_new || entry.flags & (FLAG_FAIL | FLAG_PFAIL))
        return diagram_flag(diagram, entry.host, kind, text, right, ALIGN_RIGHT)->bounds.x;
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text3};
    diagram_label(diagram, right, style, "known");
    return right.x - diagram_text_width(diagram, style, "known");
}

static void draw_entry(Diagram *diagram, const Model *model, Entry entry, HostId receiver,
                       bool is_marked, Rect row)
{
    const Theme *colors = &diagram->colors;
    float y = rect_center(row).y;
    if (is_marked) {
        diagram_object(diagram, OBJECT_SHAPE, entry.host, "entry");
        draw_rect(&diagram->list, rect_inset(row, -10, 0), 10, colors->raised,
                  stroke_solid(colors->text, 2));
        diagram->background = colors->raised;
    }
    float x = draw_glyph(diagram, model, entry.host, (Point){row.x + 2, y}, 1);
    float right =
        draw_verdict(diagram, entry, name_of(model, receiver), (Point){rect_right(row) - 2, y});
    TextStyle style = {.color = is_marked ? colors->text : colors->text2};
    diagram_label(diagram, (Point){x, y}, style, "%s",
                  entry.flags & FLAG_REPLICA ? "replica" : "primary");
    if (entry.host < model->state.hosts.count) {
        IpText address = heartbeat_ip_text(
            model->state.addrs.items[model->state.hosts.items[entry.host].addr].ip);
        style.is_mono = true;
        if (x + 104 + diagram_text_width(diagram, style, address.chars) + 8 < right)
            diagram_label(diagram, (Point){x + 104, y}, style, "%s", address.chars);
    }
    diagram->background = colors->panel;
}

static void draw_gossip(Diagram *diagram, const Model *model, const Fact *fact,
                        const TraceRecord *record, Rect rect)
{
    Entry entries[ENTRIES_SHOWN];
    uint32_t count = read_entries(model, record->u.HEARTBEAT.gossip, fact->subject, entries);
    Point at = {rect.x, rect.y + 28};
    if (count == 0) diagram_label(diagram, at, heading, "No gossip about other nodes");
    else
        diagram_label(diagram, at, heading, "Gossip about %u node%s", count, count == 1 ? "" : "s");
    if (count > ENTRIES_SHOWN)
        diagram_label(diagram, (Point){rect_right(rect) - 2, at.y},
                      (TextStyle){.size = TEXT_SIZE_SMALL,
                                  .align = ALIGN_RIGHT,
                                  .color = diagram->colors.text3},
                      "3 shown, and %u more", count - ENTRIES_SHOWN);
    for (uint32_t i = 0; i < count && i < ENTRIES_SHOWN; i++) {
        Rect row = {rect.x, rect.y + 52 + ENTRY_HEIGHT * (float)i, rect.w, ENTRY_HEIGHT};
        bool is_marked =
            fact->is_news && fact->kind != FACT_SLOTS && entries[i].host == fact->subject;
        draw_entry(diagram, model, entries[i], record->host, is_marked, row);
    }
}

void heartbeat_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
                    const TraceRecord *record, Rect card)
{
    const Theme *colors = &diagram->colors;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "heartbeat");
    if (!record) {
        draw_rect(&diagram->list, card, 22, colors->stage,
                  stroke_dashed(colors->ghost, 2.5f, 8, 7));
        diagram_label(diagram, rect_center(card),
                      (TextStyle){.align = ALIGN_CENTER, .color = colors->text3}, "%s",
                      input->model->running > 1 ? "Waiting for a heartbeat"
                                                : "No other node to send to");
        return;
    }
    draw_rect(&diagram->list, card, 22, colors->panel, stroke_solid(colors->text, 2.5f));
    diagram->background = colors->panel;
    Rect rest = rect_inset(card, PADDING, 0);
    draw_header(diagram, input->model, record, rect_take_top(&rest, HEADER_HEIGHT));
    draw_sender(diagram, input, &record->u.HEARTBEAT, rect_take_top(&rest, SENDER_HEIGHT));
    if (!figure_lists(input, "hide", "entries"))
        draw_gossip(diagram, input->model, fact, record, rest);
    diagram->background = colors->stage;
}
