/* boxes.c -- a card for each server, with a square for each of its keys; see boxes.h. */
#include "viz/figures/slots/boxes.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define GAP       20.0f
#define PADDING   16.0f
#define LINE      28.0f
#define HEADING   52.0f
#define CARD_WIDE 210.0f /* a server's box of this width has room for "remainder N" in its header */

typedef struct Tally {
    uint32_t stored[PICTURE_CELLS_MAX];
    /* For each server, how many of its keys a client would seek on another server, now that servers were added. */
    uint32_t missed[PICTURE_CELLS_MAX];
    uint32_t most; /* most keys on one server at the end of the animation */
} Tally;

/* Counts each server's keys at `progress` (0 to 1) of an animation that stores them one by one. If servers were added
 * after the keys were stored, the animation instead counts up the keys that clients no longer find. */
static Tally tally_of(const Boxes *boxes, float progress)
{
    Tally tally = {.most = 1};
    uint32_t all[PICTURE_CELLS_MAX] = {0}, count = boxes->keys.count;
    uint32_t until = (uint32_t)(progress * (float)count);
    ARRAY_OF(uint16_t) hashes = {0};
    array_reserve(NULL, &hashes, count);
    key_range_hashes(&boxes->keys, hashes.items, count);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t server = hashes.items[i] % boxes->filled;
        if (++all[server] > tally.most) tally.most = all[server];
        tally.stored[server] += i < until || boxes->filled < boxes->names.count;
        tally.missed[server] += boxes->rule == BOX_MISSES && !boxes->hides_remainders &&
                                i < until && hashes.items[i] % boxes->names.count != server;
    }
    array_deinit(NULL, &hashes);
    return tally;
}

static float cell_size(Rect field, uint32_t count)
{
    static const float sizes[] = {20, 16, 12, 10, 8, 6, 5, 4, 3, 2, 1.5f};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        if (floorf(field.w / sizes[i]) * floorf(field.h / sizes[i]) >= (float)count)
            return sizes[i];
    }
    return 1;
}

/* Draws a square for each key of a server, from the bottom up. The keys that a client would not find are on top. */
static void draw_squares(Diagram *diagram, Rect field, const Tally *tally, uint32_t server)
{
    const Theme *colors = &diagram->colors;
    float cell = cell_size(field, tally->most);
    uint32_t columns = (uint32_t)fmaxf(field.w / cell, 1), stored = tally->stored[server];
    uint32_t rows = (stored + columns - 1) / columns, found = stored - tally->missed[server];
    if ((float)rows * cell > field.h) rows = (uint32_t)(field.h / cell);
    if (rows == 0) return;
    ARRAY_OF(Color) squares = {0};
    for (uint32_t row = rows; row-- > 0;) {
        for (uint32_t i = row * columns; i < (row + 1) * columns; i++)
            array_push(NULL, &squares,
                       i < found    ? colors->text2
                       : i < stored ? colors->danger
                                    : colors->panel);
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "keys");
    draw_cells(&diagram->list, (Point){field.x, rect_bottom(field) - (float)rows * cell},
               (uint16_t)columns, (uint16_t)rows, cell, squares.items, cell >= 3 ? 0.6f : 0,
               colors->panel);
    array_deinit(NULL, &squares);
}

static void draw_contents(Diagram *diagram, const Boxes *boxes, const Tally *tally, uint32_t server,
                          Rect inside)
{
    TextStyle style = {.weight = WEIGHT_BOLD, .on = diagram->colors.panel, .width = inside.w};
    if (inside.w < CARD_WIDE - 2 * PADDING) style.size = TEXT_SIZE_SMALL;
    Rect lines = rect_take_bottom(&inside, boxes->filled < boxes->names.count ? 2 * LINE : LINE);
    rect_take_bottom(&inside, 8);
    draw_squares(diagram, inside, tally, server);
    bool has_unit = diagram_text_width(diagram, (TextStyle){style.size, .weight = style.weight},
                                       "0,000 keys") <= inside.w;
    diagram_label(diagram, (Point){lines.x, lines.y + LINE / 2}, style, "%s%s",
                  count_text(tally->stored[server]).chars, has_unit ? " keys" : "");
    style.color = diagram->colors.danger_text;
    if (tally->missed[server] > 0)
        diagram_label(diagram, (Point){lines.x, lines.y + LINE * 1.5f}, style, "%s not found",
                      count_text(tally->missed[server]).chars);
}

/* Only final numbers are stated, and none that the animation is still counting up. */
static void describe_contents(Diagram *diagram, const Boxes *boxes, const Tally *tally,
                              uint32_t server, float progress)
{
    char missed[80] = "";
    if (progress < 1 && boxes->filled == boxes->names.count) return;
    if (progress >= 1 && tally->missed[server] > 0)
        snprintf(missed, sizeof(missed), ", and clients no longer find %s of those",
                 count_text(tally->missed[server]).chars);
    description_add_text(&diagram->description, TOPIC_KEYS, "%s stores %s of the keys%s.",
                         figure_text(boxes->names.cells[server]).chars,
                         count_text(tally->stored[server]).chars, missed);
}

Rect boxes_draw_server(Diagram *diagram, const FigureInput *input, const Boxes *boxes,
                       uint32_t server, Rect card)
{
    FigureText name = figure_text(boxes->names.cells[server]);
    HostId host = boxes->hosts[server];
    NodeLook look = {.host = host,
                     .name = name.chars,
                     .shard = SHARD_NONE,
                     .role = NODE_WITHOUT_SLOTS,
                     .is_down = host != HOST_NONE && figure_node_look(input->model, host).is_down};
    char remainder[24];
    snprintf(remainder, sizeof(remainder), "remainder %u", server);
    diagram_card(diagram, look, card,
                 card.w >= CARD_WIDE && !boxes->hides_remainders ? remainder : "", "");
    if (boxes->hides_remainders)
        description_add(&diagram->description, (Statement){TOPIC_NODES, look.name, "is a server",
                                                           .plural = "are servers"});
    else
        description_add_text(&diagram->description, TOPIC_NODES, "%s takes %s.", look.name,
                             remainder);
    if (look.is_down)
        description_add_text(&diagram->description, TOPIC_NODES, "%s is down.", look.name);
    rect_take_top(&card, CARD_HEADER - 10);
    if (card.w >= CARD_WIDE || input->area.w >= FIGURE_AREA.w) return rect_inset(card, PADDING, 10);

    /* In a narrow box, the hash remainder that selects this server goes on a second line. */
    TextStyle style = {TEXT_SIZE_SMALL, .color = diagram->colors.text2,
                       .on = diagram->colors.panel};
    Rect line = rect_inset(rect_take_top(&card, 22), 18, 0);
    if (diagram_text_width(diagram, style, remainder) > line.w + 8)
        snprintf(remainder, sizeof(remainder), "rem. %u", server);
    if (!boxes->hides_remainders && diagram_text_width(diagram, style, remainder) <= line.w + 8)
        diagram_text(diagram, (Point){line.x, line.y + 13}, style, remainder);
    return rect_inset(card, 8, 10);
}

static void draw_single(Diagram *diagram, const Boxes *boxes, Rect inside, Point from)
{
    FigureText name = figure_text(boxes->keys.before);
    KeyLook look = {.host = HOST_NONE, .name = name.chars, .state = KEY_HIGHLIGHTED};
    float width = fminf(fmaxf(diagram_key_width(diagram, look), 120), inside.w);
    float x = rect_center(inside).x, top = inside.y - CARD_HEADER - 2;
    Point points[] = {from, {from.x, from.y + 14}, {x, from.y + 14}, {x, top}};
    diagram_arrow(diagram, 0, points, ARRAY_LENGTH(points), (ArrowStyle){0});
    diagram_key(diagram, look, (Rect){x - width / 2, inside.y + 12, width, KEY_HEIGHT});
}

void boxes_draw_rule(Diagram *diagram, uint32_t servers, Rect heading)
{
    TextStyle style = {
        .size = 28, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .width = heading.w};
    Point at = rect_center(heading);
    if (heading.w < 480) style.size = 24;
    diagram_label(diagram, (Point){at.x, at.y - 4}, style, "server = hash of the key mod %u",
                  servers);
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "The server of a key is its hash modulo %u.", servers);
}

Rect boxes_card(const Boxes *boxes, Rect area, uint32_t server, uint32_t columns, float gap)
{
    uint32_t rows = (boxes->names.count + columns - 1) / columns, row = server / columns;
    area.h = (area.h - gap * (float)(rows - 1)) / (float)rows;
    area.y += (area.h + gap) * (float)row;
    return rect_column(area, server % columns, columns, gap);
}

void boxes_draw(Diagram *diagram, const FigureInput *input, const Boxes *boxes, float progress)
{
    Rect area = input->area, heading = rect_take_top(&area, HEADING);
    TextStyle style = {.size = 28, .weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .width = area.w};
    uint32_t servers = boxes->names.count, hash = key_crc16(boxes->keys.before);
    Point at = {rect_center(heading).x, heading.y + 22};
    Tally tally = {0};
    if (boxes->is_single) {
        diagram_label(diagram, at, style, "hash of %s = %u = %u \xC3\x97 %u + %u",
                      figure_text(boxes->keys.before).chars, hash, servers, hash / servers,
                      hash % servers);
        description_add_text(&diagram->description, TOPIC_KEYS,
                             "The key %s has the hash %u, which modulo %u is %u.",
                             figure_text(boxes->keys.before).chars, hash, servers, hash % servers);
        rect_take_top(&area, 44);
        area.h = fminf(area.h, 200);
    } else {
        boxes_draw_rule(diagram, servers, heading);
        tally = tally_of(boxes, progress);
    }
    uint32_t columns = figure_is_portrait(input) && servers > 2 ? 2 : servers;
    float gap = area.w < FIGURE_AREA.w ? 8 : GAP;
    for (uint32_t i = 0; i < servers; i++) {
        Rect inside =
            boxes_draw_server(diagram, input, boxes, i, boxes_card(boxes, area, i, columns, gap));
        if (!boxes->is_single) describe_contents(diagram, boxes, &tally, i, progress);
        if (!boxes->is_single) draw_contents(diagram, boxes, &tally, i, inside);
        else if (i == hash % boxes->filled)
            draw_single(diagram, boxes, inside, (Point){at.x, at.y + 24});
    }
}
