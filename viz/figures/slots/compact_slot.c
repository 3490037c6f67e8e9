/* compact_slot.c -- one half-migrated slot, drawn beside the terminal with the route of an ASK; see lanes.h. */
#include "viz/figures/slots/lanes.h"

#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/outcomes.h"
#include "viz/figures/input/terminal.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <stdio.h>

#define SCREEN_WIDTH  230.0F
#define SCREEN_HEIGHT 72.0F
#define CARD_HEIGHT   164.0F
#define CARD_GAP      56.0F
#define MARKS_ACROSS  10U
#define MARKS         30U /* key symbols on a node's card; together they stand for all keys */

static bool is_pinned(const FigureSubject *subject, uint16_t slot)
{
    for (uint32_t i = 0; i < subject->key_count; i++) {
        if (subject->keys[i].is_pinned && subject->keys[i].slot == slot) return true;
    }
    return false;
}

/* Draws the source or the target as a card with a grid of key symbols, filled in proportion to its share of the slot's
 * keys. The two grids complement each other. */
static void draw_node(Diagram *diagram, const Model *model, OpenSlotModel open, bool is_source,
                      Rect card)
{
    NodeLook look = figure_node_look(model, is_source ? open.source : open.target);
    uint32_t keys = is_source ? open.source_keys : open.target_keys;
    uint64_t moved = (uint64_t)open.target_keys * MARKS / (open.source_keys + open.target_keys);
    diagram_card(diagram, look, card, is_source ? "migrating" : "importing", "");
    TextStyle style = diagram_card_text(diagram, look);
    Rect room = rect_inset(card, 18, 0);
    rect_take_top(&room, CARD_HEADER);
    for (uint32_t first = 0; first < MARKS; first += MARKS_ACROSS) {
        Rect row = rect_inset(rect_take_top(&room, 22), 0, 3);
        for (uint32_t i = 0; i < MARKS_ACROSS; i++)
            symbol_key(diagram, rect_column(row, i, MARKS_ACROSS, 4), 4,
                       (first + i < moved) != is_source ? style.color : COLOR_NONE,
                       stroke_solid(style.color, 1));
    }
    char count[48];
    snprintf(count, sizeof(count), "%s key%s", count_text(keys).chars, keys == 1 ? "" : "s");
    diagram_text(diagram, (Point){room.x, rect_center(room).y}, style, count);
    description_add_text(&diagram->description, TOPIC_KEYS, "%s is %s slot %u, and holds %s of it.",
                         look.name, is_source ? "migrating" : "importing", open.slot, count);
}

static void draw_client(Diagram *diagram, const Model *model, const Redirect *ask, Rect screen)
{
    HostId mapped = clientmap_host(&model->state.hosts.items[ask->client].client_map, ask->slot);
    diagram_client(diagram, figure_client_look(model, ask->client), screen);
    if (mapped == HOST_NONE) return;
    char entry[OBJECT_TEXT_SIZE];
    snprintf(entry, sizeof(entry), "its map: %u on %s", ask->slot, describe_host(model, mapped));
    diagram_text(diagram, (Point){rect_center(screen).x, rect_bottom(screen) - 19},
                 (TextStyle){18, .align = ALIGN_CENTER, .on = diagram->colors.raised,
                             .width = screen.w - 12},
                 entry);
}

static void draw_message(Diagram *diagram, PillLook look, Point at, const char *client,
                         const char *node)
{
    bool is_reply = look.kind == PILL_ASK;
    description_add_message(&diagram->description,
                            (MessageStatement){0, is_reply ? MESSAGE_REPLIES : MESSAGE_SENDS,
                                               is_reply ? node : client, is_reply ? client : node,
                                               .text = look.text});
    look.size = TEXT_SIZE_DENSE;
    look.height = 30;
    diagram_pill(diagram, look, at);
}

/* Draws arrows for the request, the ASK reply and the retry, across `gap` between the client and the two nodes. */
static void draw_route(Diagram *diagram, const Model *model, const Redirect *ask, Rect screen,
                       Rect gap)
{
    float left = gap.x + 36, right = rect_right(gap) - 36, middle = screen.x + 56;
    float top = rect_center(screen).y, bottom = rect_bottom(gap) - 4;
    const Point request[] = {{screen.x - 4, top}, {left, top}, {left, bottom}},
                reply[] = {{middle, bottom}, {middle, gap.y + 12}},
                retry[] = {{rect_right(screen) + 4, top}, {right, top}, {right, bottom}};
    diagram_arrow(diagram, 0, request, ARRAY_LENGTH(request), (ArrowStyle){0});
    diagram_arrow(diagram, 0, reply, ARRAY_LENGTH(reply), (ArrowStyle){0});
    diagram_arrow(diagram, 0, retry, ARRAY_LENGTH(retry), (ArrowStyle){0});
    const char *client = describe_host(model, ask->client), *source = describe_host(model, ask->by);
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "ASK %u %s", ask->slot, describe_host(model, ask->to));
    draw_message(diagram, (PillLook){.text = "request", .number = 1}, (Point){gap.x, gap.y + 30},
                 client, source);
    draw_message(diagram,
                 (PillLook){.kind = PILL_ASK,
                            .text = text,
                            .number = 2,
                            .align = ALIGN_CENTER,
                            .width = SCREEN_WIDTH},
                 (Point){middle, bottom - 26}, client, source);
    draw_message(diagram, (PillLook){.text = "ASKING + retry", .number = 3, .align = ALIGN_RIGHT},
                 (Point){rect_right(gap), gap.y + 34}, client, describe_host(model, ask->to));
}

bool slots_draw_compact_slot(Diagram *diagram, const FigureInput *input, Rect room)
{
    const Model *model = input->model;
    const Redirect *ask = outcomes_last_ask(input);
    OpenSlotModel open;
    if (!ask || !is_pinned(&input->terminal->subject, ask->slot) ||
        !model_slot_is_open(model, ask->slot, ask->by, &open) || !open.migrating ||
        !open.importing || open.source != ask->by || open.target != ask->to ||
        open.target_keys == 0)
        return false;
    char reason[3 * OBJECT_TEXT_SIZE];
    snprintf(reason, sizeof(reason),
             "%s owns slot %u until the move ends. It replies ASK only for keys that it lacks.",
             describe_host(model, open.source), open.slot);
    diagram_focus(diagram, true);
    description_add_text(&diagram->description, TOPIC_VERDICT, "%s", reason);
    Rect caption = rect_take_bottom(&room, 72);
    paragraph_label(diagram, rect_center(caption),
                    (TextStyle){18, .align = ALIGN_CENTER, .width = caption.w}, reason);
    Rect cards = rect_take_bottom(&room, CARD_HEIGHT);
    Rect screen = rect_inset(rect_take_top(&room, SCREEN_HEIGHT), (cards.w - SCREEN_WIDTH) / 2, 0);
    Rect between = rect_inset(cards, (cards.w - CARD_GAP) / 2 + 6, CARD_HEIGHT / 2);
    const Point move[] = {{between.x, between.y}, {rect_right(between), between.y}};
    draw_client(diagram, model, ask, screen);
    draw_node(diagram, model, open, true, rect_column(cards, 0, 2, CARD_GAP));
    draw_node(diagram, model, open, false, rect_column(cards, 1, 2, CARD_GAP));
    diagram_arrow(diagram, 0, move, ARRAY_LENGTH(move), (ArrowStyle){0});
    diagram_label(diagram, (Point){rect_center(between).x, between.y - 24},
                  (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_CENTER}, "keys");
    draw_route(diagram, model, ask, screen, room);
    return true;
}
