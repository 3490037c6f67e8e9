/* band_groups.c -- the layout with a column for each group of shards that are in the same state; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <math.h>
#include <string.h>

#define GROUPS_MAX     5U
#define GROUP_WIDTH    170.0F /* least width of the column of a group of shards */
#define GROUP_GAP      8.0F
#define LARGE_GROUP    150.0F /* from this many nodes, the width of a group grows faster */
#define BLOCK_LEAST    46.0F  /* least height of a set of nodes with its caption */
#define TITLED_BODY    230.0F
#define SMALL_SIDE     0.7F /* a partition side's least relative share of spare height */
#define TITLE_LINE     28.0F
#define FEATURED_WIDTH 400.0F /* greatest width of the column of a featured shard */
#define FEATURED_ROW   56.0F  /* preferred least height for each node of a featured shard */

/* The criteria by which shards are grouped, from the finest to the coarsest. */
typedef enum Grouping { BY_ZONE, BY_SIDE, BY_STATE, BY_KIND, BY_AFFECTED } Grouping;

/* Returns the key of a shard's condition, which is lowest for the worst. */
static uint32_t condition_key(const Bands *self, const BandShard *shard, Grouping grouping)
{
    uint32_t is_spare = shard->phase == SHARD_SPARE, is_calm = shard->phase >= SHARD_WEAKENED;
    uint32_t state = SERVICE_REFUSED - shard->state;
    if (grouping == BY_AFFECTED) return is_calm && !is_spare;
    if (grouping == BY_KIND) return is_calm + is_spare;
    if (grouping == BY_STATE) return (is_calm + is_spare) * SERVICE_STATE_COUNT + state;
    /* Group failed-over shards whatever their requests get: a client learns the new owners one by one, which would
     * split the group. */
    if (shard->phase == SHARD_FAILED_OVER) state = 0;
    uint32_t key = (shard->phase * SERVICE_STATE_COUNT + state) * BANDS_MAX +
                   (is_spare ? 0U : shard->members->band);
    bool has_zone = grouping == BY_ZONE && self->zone_count > 0 && !is_spare &&
                    shard->phase != SHARD_FAILED_OVER && shard->phase != SHARD_RESTARTED &&
                    !bands_is_bystander(self, shard);
    return key * BAND_ROWS_MAX + (has_zone ? shard->members->zone : 0U);
}

/* Returns the key of a shard's group. Each featured shard is a group of its own, and comes first. */
static uint32_t key_of(const Bands *self, const BandShard *shard, Grouping grouping)
{
    return shard->is_featured ? (uint32_t)(shard - self->shards.items)
                              : HOSTS_MAX + condition_key(self, shard, grouping);
}

static bool try_grouping(Bands *self, Grouping grouping, uint32_t most)
{
    uint32_t keys[GROUPS_MAX], count = 0;
    for (uint32_t i = 0; i < self->shards.count; i++) {
        uint32_t key = key_of(self, &self->shards.items[i], grouping), at = 0;
        while (at < count && keys[at] != key) at++;
        if (at == most) return false;
        if (at == count) keys[count++] = key;
    }
    memset(self->columns, 0, sizeof(self->columns));
    self->column_count = count;
    for (uint32_t i = 0; i < self->shards.count; i++) {
        BandShard *shard = &self->shards.items[i];
        uint32_t key = key_of(self, shard, grouping);
        shard->column = 0;
        for (uint32_t k = 0; k < count; k++) {
            if (keys[k] < key) shard->column++;
        }
        BandColumn *column = &self->columns[shard->column];
        if (column->shards++ == 0) column->shard = shard;
        column->nodes += shard->count;
        column->slots += shard->slots;
        column->phases |= 1U << shard->phase;
    }
    return true;
}

void bands_find_groups(Bands *self)
{
    uint32_t most = (uint32_t)fminf(fmaxf((self->frame.w - 100) / GROUP_WIDTH, 2), GROUPS_MAX);
    Grouping grouping = BY_ZONE;
    while (!try_grouping(self, grouping, most)) grouping++;
}

/* --- places --- */

/* Returns the relative width of a group of shards. Groups with a fault or change get more, for their nodes' names. So
 * does a large group, whose symbols would otherwise shrink. */
static float weight_of(const Bands *self, const BandColumn *column)
{
    float nodes = (float)column->nodes;
    return sqrtf(nodes) *
           fmaxf(bands_is_bystander(self, column->shard) ? 1.0F : 1.6F, nodes / LARGE_GROUP);
}

static void place_groups(Bands *self)
{
    float x = self->rows == ROWS_ZONES ? self->left : self->bands[0].header.x, weights = 0;
    float count = (float)(self->column_count - self->featured), room = self->right - x + GROUP_GAP;
    float featured = floorf(
        fminf((room - count * GROUP_WIDTH) / fmaxf((float)self->featured, 1), FEATURED_WIDTH));
    room -= featured * (float)self->featured;
    float least = fminf(room / fmaxf(count, 1), GROUP_WIDTH + 40);
    for (uint32_t i = self->featured; i < self->column_count; i++)
        weights += weight_of(self, &self->columns[i]);
    for (BandColumn *column = self->columns; column < self->columns + self->column_count;
         column++) {
        column->width =
            column->shard->is_featured
                ? featured
                : floorf(least + (room - count * least) * weight_of(self, column) / weights);
        column->width -= GROUP_GAP;
        column->x = x + column->width / 2;
        x += column->width + GROUP_GAP;
    }
}

static float funnel_height(const Band *band)
{
    return floorf(fminf(band->body.h / 11, 32));
}

static float title_height(const Bands *self, const Band *band)
{
    if (band != self->bands) return 0;
    if (self->featured > 0) return TITLE_LINE;
    if (band->body.h < fmaxf(TITLED_BODY, band->body_need + 50)) return 0;
    return band->body.h >= band->body_need + 170 ? 2 * TITLE_LINE : TITLE_LINE;
}

static uint32_t count_zones(const Bands *self, uint32_t side)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->zone_count; i++) count += self->sides.items[side].in_zone[i] > 0;
    return count;
}

/* Returns the height that a partition side needs to draw its nodes as unnamed symbols BAND_MARK_PITCH apart, with
 * captions and links to the slot bar. Returns 0 if two lines of symbols suffice. */
static float spacious_height(const Bands *self, uint32_t side)
{
    float width = self->right - self->left - 3 * GROUP_GAP * (float)self->column_count, nodes = 0;
    float rows = fmaxf((float)count_zones(self, side), 1);
    for (uint32_t i = 0; i < BAND_ROWS_MAX; i++)
        nodes = fmaxf(nodes, (float)self->sides.items[side].in_zone[i]);
    float lines = ceilf(nodes / fmaxf(floorf(width / BAND_MARK_PITCH), 1));
    return lines > 2 ? 30 + (26 + lines * BAND_MARK_PITCH) * rows : 0;
}

/* Returns the most nodes that one featured shard has in a band. */
static uint32_t count_featured(const Bands *self, uint32_t band)
{
    uint32_t most = 0;
    for (uint32_t i = 0; i < self->featured; i++) {
        const BandShard *shard = self->columns[i].shard;
        uint32_t count = 0;
        for (uint32_t k = 0; k < shard->count; k++) count += shard->members[k].band == band;
        if (count > most) most = count;
    }
    return most;
}

/* Whether a side is folded into one row: it is a minority without clients, and the caption is about other nodes. */
static bool folds(const Bands *self, uint32_t index)
{
    const Band *band = &self->bands[index];
    return index > 0 && self->featured > 0 && band->side_count == 1 && !band_has_client(band) &&
           !self->has_no_majority && !self->has_two_majorities && count_featured(self, index) == 0;
}

static bool try_rows(Bands *self, bool is_spacious)
{
    bool has_zones = self->rows == ROWS_ZONES;
    bands_set_margins(self);
    for (uint32_t i = 0; i < self->band_count; i++) {
        Band *band = &self->bands[i];
        memset(band->rows, 0, sizeof(band->rows));
        band->is_folded = folds(self, i);
        band->weight = band->body_need = 0;
        if (band->side_count != 1 || band->is_folded) continue;
        float share = (float)self->sides.items[i].nodes / (float)self->members.count;
        band->weight = has_zones ? (float)count_zones(self, i) : fmaxf(sqrtf(share), SMALL_SIDE);
        band->body_need = 12 + (BLOCK_LEAST + 6) * (has_zones ? band->weight : 1.25F);
        if (is_spacious) band->body_need = fmaxf(band->body_need, spacious_height(self, i));
        if (!has_zones)
            band->body_need =
                fmaxf(band->body_need, 20 + FEATURED_ROW * (float)count_featured(self, i));
        if (i == 0 && self->featured > 0) band->body_need += TITLE_LINE;
    }
    bool fits = bands_place(self);
    place_groups(self);
    for (uint32_t i = 0; i < self->band_count && self->bands[i].side_count == 1; i++) {
        Band *band = &self->bands[i];
        Rect room = band->body;
        if (band->is_folded) continue;
        rect_take_top(&room, funnel_height(band) + title_height(self, band));
        rect_take_bottom(&room, fminf(6, room.h / 8));
        if (!has_zones) band->rows[0] = room;
        float height = floorf(room.h / band->weight);
        for (uint32_t zone = 0; has_zones && zone < self->zone_count; zone++) {
            if (self->sides.items[i].in_zone[zone] > 0)
                band->rows[zone] = rect_take_top(&room, height);
        }
    }
    return fits;
}

bool bands_fit_groups(Bands *self, Crowding most)
{
    self->detail = DETAIL_GROUPED;
    bands_find_groups(self);
    RowKind first = self->zone_count > 0 ? ROWS_ZONES : ROWS_ROLES;
    self->rows = first;
    for (self->crowding = CROWDING_NONE; self->crowding < CROWDING_MOST; self->crowding++) {
        if (try_rows(self, true)) return true;
    }
    for (RowKind rows = first; rows <= ROWS_ROLES; rows++) {
        for (Crowding crowding = CROWDING_NONE; crowding <= most; crowding++) {
            self->rows = rows;
            self->crowding = crowding;
            if (try_rows(self, false)) return true;
        }
    }
    return false;
}

/* --- drawing --- */

/* Draws the label with the slots of a group of shards, such as "Slots 0-233" or "136 or 137 slots each". */
static void draw_shares(const Bands *self, const BandColumn *column, Rect rect, TextAlign align)
{
    uint32_t least = SLOT_COUNT, most = 0, stale = 0;
    const BandShard *first = column->shard;
    for (const BandShard *shard = first; shard < self->shards.items + self->shards.count; shard++) {
        if (shard->column != first->column) continue;
        stale += shard->stale_entry != HOST_NONE;
        if (shard->slots < least) least = shard->slots;
        if (shard->slots > most) most = shard->slots;
    }
    FigureText text = bands_text("%s slot%s%s", count_text(most).chars, plural_s(most),
                                 column->shards > 1 ? " each" : "");
    if (least < most)
        text = bands_text("%s %s %s", count_text(least).chars, least + 1 == most ? "or" : "to",
                          text.chars);
    if (first->last_slot + 1U - first->first_slot == column->slots)
        text = bands_text("Slots %u\xE2\x80\x93%u", first->first_slot, first->last_slot);
    TextStyle style = {TEXT_SIZE_DENSE, .align = align, .color = self->diagram->colors.text2};
    Point at = align == ALIGN_LEFT ? (Point){rect.x, rect.y + 9}
                                   : (Point){rect_right(rect), rect_center(rect).y};
    if (stale > 0 && self->main_client) {
        text = bands_text("%s asks %u old owner%s", self->main_client, stale, plural_s(stale));
        style.color = self->diagram->colors.danger_text;
    }
    if (most > 0)
        diagram_label(self->diagram, at, style, "%s",
                      bands_fitting(self->diagram, style, rect.w, &text, 1));
}

static void draw_title(const Bands *self, const BandColumn *column, Rect rect)
{
    static const char *const phases[] = {[SHARD_STRANDED] = " with no node left",
                                         [SHARD_LEADERLESS] = " without a primary",
                                         [SHARD_IMPAIRED] = " impaired",
                                         [SHARD_FAILED_OVER] = " failed over",
                                         [SHARD_CHANGING] = " affected",
                                         [SHARD_WEAKENED] = " with a faulty replica",
                                         [SHARD_RESTARTED] = " restarted",
                                         [SHARD_STEADY] = "",
                                         [SHARD_SPARE] = ""};
    ShardPhase phase = column->shard->phase;
    const char *words = column->phases == 1U << phase ? phases[phase] : "";
    if (words[0] && column->shard->members->side > 0)
        words = phase == SHARD_STRANDED ? " out of reach" : " split";
    CountText count = count_text(column->shards);
    FigureText titles[] = {bands_text("%s shard%s%s", count.chars, plural_s(column->shards), words),
                           bands_text("%s%s", count.chars, words),
                           bands_text("%s shard%s", count.chars, plural_s(column->shards))};
    if (!words[0] && bands_is_bystander(self, column->shard))
        titles[0] = bands_text("%s other shard%s", count.chars, plural_s(column->shards));
    if (column->shard->is_featured)
        titles[0] = bands_text("Shard of %s", column->shard->members->look.name);
    if (column->phases & 1U << SHARD_SPARE) {
        if (phase != SHARD_SPARE || self->owning_shards == 0) return;
        titles[0] = bands_text("%s", bands_spare_word(self));
    }
    TextStyle style = {self->is_narrow ? TEXT_SIZE_DENSE : 20, WEIGHT_BOLD,
                       .color = phase <= SHARD_IMPAIRED ? self->diagram->colors.danger_text
                                                        : COLOR_NONE};
    const char *title = bands_fitting(self->diagram, style, rect.w, titles, ARRAY_LENGTH(titles));
    Rect line = rect_take_top(&rect, TITLE_LINE);
    diagram_label(self->diagram, (Point){line.x, rect_center(line).y}, style, "%s", title);
    rect_take_left(&line, diagram_text_width(self->diagram, style, title) + 16);
    draw_shares(self, column, rect.h > 0 ? rect : line, rect.h > 0 ? ALIGN_LEFT : ALIGN_RIGHT);
}

/* Draws the primaries (blocks[0]) above the other nodes (blocks[1]), or all together if the height is too small. */
static void draw_roles(const Bands *self, Block blocks[2], Rect rect)
{
    if (blocks[0].count > 0 && blocks[1].count > 0 && rect.h >= 2 * BLOCK_LEAST) {
        float upper = bands_block_height(self, &blocks[0], rect.w),
              lower = bands_block_height(self, &blocks[1], rect.w);
        float height =
            fmaxf(upper, lower) <= rect.h / 2 ? rect.h / 2 : rect.h * upper / (upper + lower);
        bands_draw_block(
            self, &blocks[0],
            rect_take_top(&rect, floorf(fminf(fmaxf(height, BLOCK_LEAST), rect.h - BLOCK_LEAST))),
            NULL);
        array_clear(&blocks[0]);
    }
    for (uint32_t i = 0; i < blocks[1].count; i++) array_push(NULL, &blocks[0], blocks[1].items[i]);
    bands_draw_block(self, &blocks[0], rect, NULL);
}

/* Sorts the nodes of one group of shards on one partition side into `blocks`, by zone or by role. Returns the y of the
 * lower edge of the lowest row that has a primary, or 0. */
static float fill_blocks(const Bands *self, const Band *band, uint32_t column, Block *blocks)
{
    float bottom = 0;
    /* In a group small enough for names, keep the shard order, so that a shard's nodes stand below each other. */
    bool by_shard = self->rows == ROWS_ZONES && self->columns[column].shards <= BAND_NAMED_MAX &&
                    !bands_is_bystander(self, self->columns[column].shard);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < self->members.count; i++) {
            Member *member = &self->members.items[i];
            if (&self->bands[member->band] != band ||
                self->shards.items[member->shard].column != column ||
                (by_shard || member->look.role == NODE_OWNS_SLOTS) != (turn == 0))
                continue;
            array_push(NULL, &blocks[self->rows == ROWS_ZONES ? member->zone : turn], member);
            if (member->look.role == NODE_OWNS_SLOTS)
                bottom = fmaxf(
                    bottom, rect_bottom(band->rows[self->rows == ROWS_ZONES ? member->zone : 0]));
        }
    }
    return bottom;
}

static void draw_absence(const Bands *self, const Block *blocks, Rect lane)
{
    const FigureText texts[] = {{"no node of these shards on this side"}, {"no node here"}};
    TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_CENTER,
                       .color = self->diagram->colors.text2};
    for (uint32_t row = 0; row < BAND_ROWS_MAX; row++) {
        if (blocks[row].count > 0) return;
    }
    diagram_label(self->diagram, rect_center(lane), style, "%s",
                  bands_fitting(self->diagram, style, lane.w - 12, texts, ARRAY_LENGTH(texts)));
}

/* Gives each node an equal share of `room`, as its place with a note. They stand below each other if they fit, and
 * otherwise side by side. Returns false if neither fits. */
static bool add_places(Bands *self, const Block *block, Rect room, uint32_t row)
{
    float count = (float)block->count;
    bool is_stacked = room.h >= (BAND_NODE_LEAST + 4) * count;
    Rect cell = {room.x, room.y, is_stacked ? room.w : room.w / count,
                 is_stacked ? room.h / count : room.h};
    float size = cell.h >= NODE_SIZE + 16 && cell.w >= 330 ? NODE_SIZE
                 : cell.h >= 68                            ? 60.0F
                 : cell.h >= 54                            ? 50.0F
                 : cell.h >= 48                            ? 44.0F
                                                           : BAND_NODE_LEAST;
    float width = 0;
    for (uint32_t i = 0; i < block->count; i++)
        width = fmaxf(width, diagram_node_width(self->diagram, block->items[i]->look, size));
    if (cell.h < size + 4 || cell.w < width + 16) return false;
    for (uint32_t i = 0; i < block->count; i++) {
        Member *member = block->items[i];
        Rect rect = {roundf(cell.x) + 12, roundf(rect_center(cell).y - size / 2), width, size};
        uint32_t own_row = is_stacked && self->rows != ROWS_ZONES ? i : row;
        array_push(NULL, &self->places,
                   ((NodePlace){member, self->shards.items[member->shard].column, member->band,
                                (uint16_t)own_row, .is_named = true, .rect = rect,
                                .room = rect_inset(is_stacked ? cell : room, -6, -2)}));
        if (is_stacked) cell.y += cell.h;
        else cell.x += cell.w;
    }
    return true;
}

/* Draws the nodes of a group in one row. Those of a featured shard only get their places here. */
static void draw_row(Bands *self, const BandColumn *column, Block *blocks, uint32_t row, Rect rect)
{
    bool has_zones = self->rows == ROWS_ZONES;
    if (!has_zones && row > 0) return;
    if (column->shard->is_featured) {
        for (uint32_t i = 0; !has_zones && i < blocks[1].count; i++)
            array_push(NULL, &blocks[0], blocks[1].items[i]);
        if (!has_zones) array_clear(&blocks[1]);
        if (blocks[row].count == 0 || add_places(self, &blocks[row], rect, row)) return;
    }
    if (has_zones) bands_draw_block(self, &blocks[row], rect, NULL);
    else draw_roles(self, blocks, rect);
}

static void draw_group(Bands *self, const Band *band, uint32_t index)
{
    Diagram *diagram = self->diagram;
    const BandColumn *column = &self->columns[index];
    Block blocks[BAND_ROWS_MAX] = {{0}};
    Color background = diagram->background;
    float bottom = fill_blocks(self, band, index, blocks);
    Rect lane = {column->x - column->width / 2, band->body.y + funnel_height(band), column->width,
                 0};
    for (uint32_t row = 0; row < BAND_ROWS_MAX && band == self->bands &&
                           (bottom <= 0 || self->rows != ROWS_ZONES || column->shard->is_featured);
         row++)
        lane.h = fmaxf(lane.h, rect_bottom(band->rows[row]) - lane.y);
    lane.h = fmaxf(lane.h, bottom - lane.y);
    if (lane.h > 0 && band->ranges[index].w > 0) {
        bool is_cause =
            band->states[index] >= SERVICE_WAITING && bands_is_cause(self, band, column->shard);
        Color hue = is_cause ? diagram->colors.danger : bands_column_hue(self, index);
        DiagramObject *object = diagram_object(diagram, OBJECT_FUNNEL, HOST_NONE, "group");
        object->zoom = bands_zoom_of(self, column->shard);
        object->bounds = lane;
        symbol_funnel(diagram, band->ranges[index], lane, color_alpha(hue, 0.16F));
        ShardPhase framed = self->rows == ROWS_ZONES ? SHARD_STRANDED : SHARD_LEADERLESS;
        if ((self->featured > 0 ? column->shard->is_featured : index == 0) &&
            column->phases < 2U << framed && !self->is_narrow && band == self->bands)
            draw_rect(&diagram->list, lane, 6, COLOR_NONE,
                      stroke_solid(diagram->colors.danger_text, 2));
    }
    diagram->background = diagram_tinted(diagram);
    if (band == self->bands && lane.h >= BLOCK_LEAST) draw_absence(self, blocks, lane);
    lane = (Rect){lane.x + (self->is_narrow ? 2.0F : 8.0F), lane.y,
                  lane.w - (self->is_narrow ? 3.0F : 16.0F), title_height(self, band)};
    if (lane.h > 0) draw_title(self, column, lane);
    for (uint32_t row = 0; row < BAND_ROWS_MAX; row++) {
        Rect rect = {lane.x, band->rows[row].y + 1, lane.w, band->rows[row].h - 4};
        if (self->rows == ROWS_ZONES && rect.h > 90) rect_take_top(&rect, 4);
        draw_row(self, column, blocks, row, rect);
        array_deinit(NULL, &blocks[row]);
    }
    diagram->background = background;
}

static void draw_folded(Bands *self, const Band *band)
{
    Block block = {0};
    for (uint32_t i = 0; i < self->members.count; i++)
        if (&self->bands[self->members.items[i].band] == band)
            array_push(NULL, &block, &self->members.items[i]);
    if (block.count > 2 || !add_places(self, &block, rect_inset(band->body, 0, 3), 0))
        bands_draw_block(self, &block, rect_inset(band->body, 0, 1), NULL);
    array_deinit(NULL, &block);
}

void bands_draw_groups(Bands *self, const Band *band)
{
    if (band->is_folded) draw_folded(self, band);
    for (uint32_t i = 0; i < self->column_count && !band->is_folded; i++) draw_group(self, band, i);
}
