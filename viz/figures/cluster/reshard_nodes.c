/* reshard_nodes.c -- the row of sources and the row of targets; see reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include <math.h>

#define CHIP_MIN     25U
#define CHIP_MAX     40U
#define MARK_MAX     20U
#define CARD_INSET   10.0F
#define CARD_NODE    46.0F
#define CARD_TEXT    128.0F /* least width of the text in a target node's box */
#define CARD_MAX     300.0F
#define NOTE_WIDTH   190.0F /* width of the text beside a source node */
#define GROUP_HEIGHT 90.0F
#define GROUP_MIN    540.0F
#define GROUP_MOUTH  200.0F /* most width over which arrows meet a group of nodes */
#define TITLE_HEIGHT 26.0F

static float widest_node(const Reshard *self, const ReshardRow *row, float size)
{
    float width = size;
    for (uint32_t i = 0; i < row->host_count; i++) {
        NodeLook look = {.name = self->input->model->state.hosts.items[row->hosts[i]].name};
        width = fmaxf(width, diagram_node_width(self->diagram, look, size));
    }
    return width;
}

static void draw_panel(const Reshard *self, ReshardColumn *column, float width, bool is_active)
{
    Diagram *diagram = self->diagram;
    column->rect = rect_inset(column->rect, fmaxf(column->rect.w - width, 0) / 2, 0);
    column->width = column->rect.w - 2 * CARD_INSET;
    diagram->background = diagram->colors.raised;
    diagram_object(diagram, OBJECT_SHAPE, column->host, "card");
    draw_rect(&diagram->list, column->rect, 10, diagram->background,
              is_active ? stroke_solid(diagram->colors.text, 2)
                        : stroke_solid(diagram->colors.line, 1));
}

/* Draws `text` with `suffix`, or without it if both do not fit. Returns false if not even `text` fits. */
static bool draw_fitted(Diagram *diagram, Point at, TextStyle style, FigureText text,
                        const char *suffix)
{
    return reshard_label(diagram, at, style, bands_text("%s%s", text.chars, suffix).chars) ||
           reshard_label(diagram, at, style, text.chars);
}

/* --- shares --- */

/* Returns the slot count per host before and after the migration, as in "2,048 → 3,277". Counts within 5% of each
 * other are given as their mean, and others as a range. */
static FigureText change_text(const Reshard *self, const HostId *hosts, uint32_t count)
{
    FigureText ends[2];
    bool is_rounded = false;
    SIM_ASSERT(count > 0);
    for (size_t end = 0; end < ARRAY_LENGTH(ends); end++) {
        uint32_t least = SLOT_COUNT, most = 0, sum = 0;
        for (uint32_t i = 0; i < count; i++) {
            uint32_t share = self->shares[end == 0 ? BAR_BEFORE : BAR_PLAN][hosts[i]];
            if (share < least) least = share;
            if (share > most) most = share;
            sum += share;
        }
        bool is_even = most - least <= most / 20;
        const char *prefix = is_even && least < most && !is_rounded ? "about " : "";
        is_rounded = prefix[0] != '\0';
        ends[end] = is_even
                        ? bands_text("%s%s", prefix, count_text((sum + count / 2) / count).chars)
                        : bands_text("%s–%s", count_text(least).chars, count_text(most).chars);
    }
    return bands_text("%s → %s", ends[0].chars, ends[1].chars);
}

/* Draws the title of nodes that share a column, such as "40 sources, each about 410 → 328 slots". */
static void draw_title(const Reshard *self, const ReshardRow *row, Rect rect)
{
    uint32_t drained = 0;
    for (uint32_t i = 0; i < row->host_count; i++)
        drained += reshard_is_drained(self, row->hosts[i]);
    FigureText count = reshard_count(row->host_count, row == &self->sources ? "source" : "target");
    FigureText change = change_text(self, row->hosts, row->host_count);
    FigureText title =
        bands_text("%s, %s%s", count.chars, row->host_count > 1 ? "each " : "", change.chars);
    FigureText note =
        bands_text(" slots; %u %s now", drained, drained == 1 ? "is a replica" : "are replicas");
    TextStyle style = {figure_is_portrait(self->input) ? TEXT_SIZE_DENSE : 20, WEIGHT_BOLD,
                       .align = ALIGN_CENTER, .width = rect.w};
    if (!draw_fitted(self->diagram, rect_center(rect), style, title,
                     drained > 0 && !figure_is_portrait(self->input) ? note.chars : " slots"))
        draw_fitted(self->diagram, rect_center(rect), style, change, " slots each");
}

/* --- groups --- */

static uint32_t cells_in(Rect room, Point cell)
{
    if (room.w < cell.x || room.h < cell.y) return 0;
    return (uint32_t)(room.w / cell.x) * (uint32_t)(room.h / cell.y);
}

/* Draws a node with its name, or as a bare symbol if it is too small. */
static void draw_member(const Reshard *self, HostId host, Rect rect)
{
    Diagram *diagram = self->diagram;
    NodeLook look = reshard_look(self, host);
    Color hue = diagram_stroke(diagram, look.shard);
    float size = rect.h;
    if (size >= CHIP_MIN) {
        diagram_node(diagram, look, rect_center(rect), size);
    } else {
        diagram_object(diagram, OBJECT_NODE, look.host, look.name)->state = look.role;
        draw_rect(&diagram->list, rect_inset(rect, (rect.w - size) / 2, 0),
                  look.role == NODE_REPLICATES ? size / 2 : size / 12,
                  look.role == NODE_OWNS_SLOTS ? diagram_fill(diagram, look.shard) : COLOR_NONE,
                  stroke_solid(hue, 1.5F));
    }
}

/* Draws the nodes that share a column, as large as they fit. If not even symbols fit, only their count is shown. */
static void draw_group(const Reshard *self, ReshardRow *row)
{
    Rect room = rect_inset(row->columns[0].rect, 5, 2);
    /* Put the title on the side away from the arrows. */
    Rect title = row == &self->sources ? rect_take_top(&room, TITLE_HEIGHT)
                                       : rect_take_bottom(&room, TITLE_HEIGHT);
    uint32_t count = row->host_count, size = CHIP_MAX;
    Point cell;
    for (;; size -= size > MARK_MAX ? 5 : 1) {
        float side = (float)size, gap = fmaxf(side / 5, 3);
        cell = (Point){(size >= CHIP_MIN ? widest_node(self, row, side) : side) + gap, side + gap};
        if (cells_in(room, cell) >= count || size == 4) break;
    }
    uint32_t lines = (count - 1) / (uint32_t)(room.w / cell.x) + 1,
             across = (count - 1) / lines + 1;
    /* With several arrows, keep the nodes in the order of the migration, so that each arrow can reach its nodes. */
    bool is_aimed = self->sources.count + self->targets.count > 2;
    if (is_aimed && lines == 1 && size >= CHIP_MIN)
        cell.x = row->pitch =
            fmaxf(cell.x, fminf(floorf((room.w - 2 * CARD_INSET) / (float)count), 2 * cell.x));
    room = rect_inset(room, (room.w - cell.x * (float)across) / 2, 0);
    draw_panel(self, &row->columns[0], fmaxf(room.w + 2 * CARD_INSET, GROUP_MIN), false);
    row->columns[0].width = fminf(row->columns[0].width, GROUP_MOUTH);
    draw_title(self, row, rect_inset(title, (title.w - row->columns[0].rect.w) / 2 + 4, 0));
    if (cell.y * (float)lines > room.h) return;
    room.y += (room.h - cell.y * (float)lines) / 2;
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < count; i++) bitset_add(members, row->hosts[i]);
    for (uint32_t i = 0, host = 0; i < count; i++) {
        host = is_aimed ? row->hosts[i] : bitset_next(members, HOSTS_MAX, i > 0 ? host + 1 : 0);
        uint32_t line = is_aimed ? i % lines : i / across,
                 place = is_aimed ? i / lines : i % across;
        Rect rect = {roundf(room.x + cell.x * (float)place), roundf(room.y + cell.y * (float)line),
                     cell.x, cell.y};
        row->x_of[host] = rect_center(rect).x;
        draw_member(self, (HostId)host, rect_take_top(&rect, (float)size));
        if (lines == 1 && self->has_plan) /* progress bars only for a single line of nodes */
            reshard_meter(
                self->diagram, (Rect){rect.x + rect.h / 2, rect.y + 4, rect.w - rect.h, 4},
                row->sums[host].moved, row->sums[host].planned, self->diagram->colors.text2);
    }
}

/* --- single nodes --- */

static void draw_source(const Reshard *self, ReshardColumn *column, bool has_note)
{
    Diagram *diagram = self->diagram;
    HostId host = column->host;
    NodeLook look = reshard_look(self, host);
    float width = diagram_node_width(diagram, look, RESHARD_NODE_SIZE),
          y = rect_center(column->rect).y;
    column->width = width - 6;
    if (has_note) {
        column->x = fminf(column->x, rect_right(column->rect) - NOTE_WIDTH - width / 2);
        float x = column->x + width / 2 + 10;
        FigureText now =
            reshard_is_drained(self, host)
                ? bands_text("has become a replica")
                : bands_text("%s now", reshard_count(self->shares[BAR_NOW][host], "slot").chars);
        diagram_label(diagram, (Point){x, y - 13}, (TextStyle){20, .weight = WEIGHT_BOLD}, "%s",
                      change_text(self, &host, 1).chars);
        diagram_label(diagram, (Point){x, y + 13}, (TextStyle){17, .color = diagram->colors.text2},
                      "%s", now.chars);
    }
    diagram_node(diagram, look, (Point){column->x, y}, RESHARD_NODE_SIZE);
}

/* Draws the box of a target node, with the node above the text if `is_stacked`, and otherwise beside it. */
static void draw_target(const Reshard *self, ReshardColumn *column, bool is_stacked)
{
    Diagram *diagram = self->diagram;
    const PairProgress *sum = &column->sum;
    NodeLook look = reshard_look(self, column->host);
    float size = is_stacked ? 36 : CARD_NODE, width = diagram_node_width(diagram, look, size);
    draw_panel(self, column, CARD_MAX + width - size,
               sum->is_active && (!self->has_plan || sum->moved < sum->planned));
    Rect room = rect_inset(column->rect, CARD_INSET, 6);
    diagram_node(
        diagram, look,
        rect_center(is_stacked ? rect_take_top(&room, size + 2) : rect_take_left(&room, width)),
        size);
    if (!is_stacked) rect_take_left(&room, CARD_INSET);
    float y = rect_center(room).y, step = self->has_plan ? room.h / 2 - 11 : 13;
    TextStyle style = {room.w < 150 ? 17 : 20, WEIGHT_BOLD, .width = room.w + 8};
    reshard_label(diagram, (Point){room.x, y - step}, style,
                  change_text(self, &column->host, 1).chars);
    if (self->has_plan)
        reshard_meter(diagram, (Rect){room.x, y - 4, room.w, 9}, sum->moved, sum->planned,
                      diagram_stroke(diagram, self->shards[column->host]));
    style = (TextStyle){17, .color = diagram->colors.text2, .width = style.width};
    FigureText slots = reshard_count(self->shares[BAR_NOW][column->host], "slot");
    FigureText both = bands_text("%s, +%s", slots.chars, reshard_count(sum->keys, "key").chars);
    Point at = {room.x, y + step};
    if (sum->keys == 0 || !reshard_label(diagram, at, style, both.chars))
        draw_fitted(diagram, at, style, slots, " now");
}

/* --- rows --- */

static void count_columns(ReshardRow *row, float columns_max)
{
    row->is_grouped = (float)row->host_count > fmaxf(columns_max, 1);
    row->count = row->is_grouped ? 1 : row->host_count;
}

static void fill_columns(ReshardRow *row)
{
    for (uint32_t i = 0; i < row->host_count; i++) {
        HostId host = row->hosts[i];
        uint8_t index = row->is_grouped ? 0 : (uint8_t)i;
        row->column_of[host] = index;
        row->columns[index].host = row->hosts[index];
        reshard_add(&row->columns[index].sum, &row->sums[host]);
    }
}

void reshard_find_columns(Reshard *self, float width)
{
    float source = widest_node(self, &self->sources, RESHARD_NODE_SIZE) + 16;
    float target = fmaxf(widest_node(self, &self->targets, CARD_NODE), CARD_TEXT) + 2 * CARD_INSET;
    count_columns(&self->sources, fminf(width / source, RESHARD_COLUMNS_MAX));
    count_columns(&self->targets, fminf(width / target, SHARD_HUES));
    reshard_order(self);
    fill_columns(&self->sources);
    fill_columns(&self->targets);
}

static void place_columns(ReshardRow *row, Rect rect, float gap)
{
    for (uint32_t i = 0; i < row->count; i++) {
        row->columns[i].rect = rect_column(rect, i, row->count, gap);
        row->columns[i].x = rect_center(row->columns[i].rect).x;
    }
}

Rect reshard_draw_nodes(Reshard *self, Rect room)
{
    ReshardRow *sources = &self->sources, *targets = &self->targets;
    Color background = self->diagram->background;
    float gap = figure_is_narrow(self->input) ? 6 : 14;
    float group = fminf(fmaxf(room.h / 3, GROUP_HEIGHT), 4 * GROUP_HEIGHT / 3);
    bool has_notes = rect_column(room, 0, sources->count, gap).w >=
                     widest_node(self, sources, RESHARD_NODE_SIZE) + NOTE_WIDTH;
    bool is_stacked = rect_column(room, 0, targets->count, gap).w <
                      widest_node(self, targets, CARD_NODE) + CARD_TEXT + 3 * CARD_INSET;
    if (!sources->is_grouped && !has_notes)
        draw_title(self, sources, rect_take_top(&room, TITLE_HEIGHT + 4));
    place_columns(sources, rect_take_top(&room, sources->is_grouped ? group : RESHARD_NODE_SIZE),
                  gap);
    place_columns(targets,
                  rect_take_bottom(&room, targets->is_grouped ? group
                                          : is_stacked        ? 106
                                                              : 78),
                  gap);
    for (uint32_t i = 0; i < sources->count + targets->count; i++) {
        ReshardRow *row = i < sources->count ? sources : targets;
        if (row->is_grouped) draw_group(self, row);
        else if (row == sources) draw_source(self, &row->columns[i], has_notes);
        else draw_target(self, &row->columns[i - sources->count], is_stacked);
        self->diagram->background = background;
    }
    return room;
}
