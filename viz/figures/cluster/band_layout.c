/* band_layout.c -- places the bands, the columns and the nodes; see bands.h.
 *
 * A *cell* is the nodes of one column in one row of one band. The rows are the zones, or else the primaries and the
 * replicas. Nothing here may depend on the caption, on flags or on service. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/zone_label.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define ROOMY_BAND   190.0F /* with less height for each band, the layout is tight */
#define LEAST_BAND   110.0F /* with less, there is no footer, and groups have no labels */
#define HEADER_LEAST 420.0F /* least width of a header beside the meter */
#define MARKED_BAND  300.0F /* with less height for each band, a failure usually covers the bar */
#define GROUP_INSET  8.0F
#define NAME_ROOM    20.0F /* below the affected marks, for the names of a few */
#define ZONE_ARROWS  44.0F /* room for the arrows of faulty links between zones */
#define RIBBON_NODE  76.0F /* the largest node, if there must be room for ribbons */
#define ZONED_MARK   5.0F  /* the zones give up their rows rather than have smaller marks */

typedef enum RowKind { ROWS_ZONES, ROWS_ROLES, ROWS_SINGLE } RowKind;

typedef struct Grid {
    RowKind rows;
    uint16_t counts[BAND_COLUMNS_MAX][BANDS_MAX][BAND_ROWS_MAX];
    float sizes[BAND_COLUMNS_MAX]; /* the height of the nodes of each column */
    float name_width;              /* of the node with the longest name */
} Grid;

FigureText bands_zone_label(const Bands *self, uint32_t zone)
{
    TextStyle style = {BAND_TEXT, WEIGHT_BOLD, .width = self->is_narrow ? 80 : 130};
    return zone_label(self->diagram, style, self->zones, self->zone_count, zone);
}

/* --- bands --- */

static float margin_of(const Bands *self)
{
    return self->is_narrow ? 10 : 20;
}

/* Takes the row of the failure marks from the top of *room, and returns the height that is left for a bar of `height`.
 * A migration keeps the owners visible in any case, if necessary in a lower bar. */
static float place_marks(const Bands *self, Band *band, Rect *room, float height)
{
    bool has_room = self->is_stage && self->frame.h >= MARKED_BAND * (float)self->band_count;
    band->marks = (Rect){0};
    if (height <= 0 || (!has_room && !self->shows_migration)) return height;
    if (height < LABELLED_BAR) {
        band->marks = (Rect){self->left, room->y - 7, self->right - self->left, 5};
        return height;
    }
    band->marks =
        (Rect){self->left, room->y, self->right - self->left, has_room ? 24 : LABELLED_BAR};
    rect_take_top(room, band->marks.h + (has_room ? 4.0F : 2.0F));
    return has_room ? height : self->is_tight ? 8.0F : 12.0F;
}

/* Places the header and the slot bar of a band, and returns their height. */
static float place_head(const Bands *self, Band *band, float top)
{
    Rect room = {self->frame.x + margin_of(self), top, self->frame.w - 2 * margin_of(self),
                 INFINITY};
    bool has_meter = band == self->bands && rect_meets(self->meter, self->frame);
    bool is_beside = has_meter && self->meter.x - room.x >= HEADER_LEAST;
    bool has_words = band == self->bands && self->frame.h >= LEAST_BAND * (float)self->band_count;
    for (uint32_t i = 0; i < self->band_count; i++) has_words &= !self->bands[i].has_clients;
    has_words |= band->has_clients;
    if (has_meter && !is_beside) rect_take_top(&room, self->meter.h);
    float title = is_beside ? 52.0F : self->is_tight ? 36.0F : 44.0F;
    band->header = band->title =
        rect_take_top(&room, title + (has_words && !self->is_tight ? 14.0F : 0.0F));
    band->title.h = title;
    if (is_beside) band->title.w = self->meter.x - room.x;
    float bar = has_words ? (self->is_tight ? 26.0F : 36.0F) : self->is_tight ? 8.0F : 12.0F;
    bar = place_marks(self, band, &room,
                      self->has_bar && (has_words || band->side_count == 1) ? bar : 0);
    band->bar = (Rect){self->left, room.y, self->right - self->left, bar};
    return rect_bottom(band->bar) - top;
}

/* Shares the height among the bands in proportion to what their nodes need. Returns false if they get less. */
static bool place_bands(Bands *self, const float *needs)
{
    Rect room = self->frame;
    bool has_footer =
        !self->is_overview && room.h >= LEAST_BAND * (float)self->band_count + 2 * BAND_LINE;
    self->footer =
        rect_inset(rect_take_bottom(&room, has_footer ? BAND_LINE : 0), margin_of(self), 0);
    float wall = self->is_tight ? 20 : 28, free = room.h + wall, total = 0;
    for (uint32_t i = 0; i < self->band_count; i++) {
        free -= place_head(self, &self->bands[i], 0) + wall;
        total += needs[i];
    }
    for (uint32_t i = 0; i < self->band_count; i++) {
        Band *band = &self->bands[i];
        float head = place_head(self, band, room.y);
        band->body = (Rect){self->left, room.y + head, self->right - self->left,
                            floorf(fmaxf(free * needs[i] / total, 4))};
        band->rect = (Rect){room.x, room.y, room.w, head + band->body.h};
        room.y += band->rect.h + wall;
    }
    self->bands[self->band_count - 1].rect.h += self->footer.h;
    return total <= free;
}

/* --- columns --- */

/* A group is as wide as its part of the slot bar, as far as each keeps room for its label. */
static float weight_of(const Bands *self, const BandColumn *column)
{
    if (!self->is_grouped) return 1;
    if (!column->shard) return 0;
    if (column->slots == 0) return fmaxf((float)column->nodes / (float)self->members.count, 0.2F);
    float least = self->is_narrow ? 0.5F : 0.33F;
    return fminf(fmaxf((float)column->shards / (float)self->owning_shards, least), 1 - least);
}

static void place_columns(Bands *self)
{
    float gutter = 0, weights = 0;
    for (uint32_t i = 0; self->has_zone_rows && i < self->zone_count; i++)
        gutter = fmaxf(gutter,
                       12 + ceilf(diagram_text_width(self->diagram,
                                                     (TextStyle){BAND_TEXT, .weight = WEIGHT_BOLD},
                                                     bands_zone_label(self, i).chars)));
    float x = self->left = self->frame.x + margin_of(self) + gutter;
    self->right = rect_right(self->frame) - margin_of(self);
    if (self->has_zone_rows && self->faults.count > 0 && !self->is_narrow)
        self->right -= ZONE_ARROWS;
    for (uint32_t i = 0; i < self->column_count; i++) weights += weight_of(self, &self->columns[i]);
    for (BandColumn *column = self->columns; column < self->columns + self->column_count;
         column++) {
        column->x = x;
        column->width = (self->right - self->left) * weight_of(self, column) / weights;
        x += column->width;
    }
}

/* --- cells --- */

/* Below its slots, a shard has one place for a primary on each side. The owner has the first claim to it. */
static void count_cells(Bands *self, Grid *grid)
{
    const Member *longest = self->members.items;
    for (uint32_t i = 0; i < 2 * self->members.count; i++) {
        Member *member =
            &self->members.items[i < self->members.count ? i : i - self->members.count];
        uint16_t column = bands_column(self, member);
        if (column == INDEX_NONE || member->was_owner != (i < self->members.count)) continue;
        uint16_t *counts = grid->counts[column][member->band];
        member->row = grid->rows == ROWS_ZONES
                          ? member->zone
                          : grid->rows == ROWS_ROLES &&
                                (member->was_replica || (!self->is_grouped && counts[0] > 0));
        counts[member->row]++;
        int longer = (int)strlen(member->look.name) - (int)strlen(longest->look.name);
        if (longer > 0 || (longer == 0 && member->look.host > longest->look.host)) longest = member;
    }
    NodeLook look = longest->look;
    look.name_size = BAND_TEXT;
    grid->name_width = diagram_node_width(self->diagram, look, 0) + 4;
}

static float node_width(const Grid *grid, float size)
{
    return size < BAND_NODE_LEAST ? size : fmaxf(size, grid->name_width);
}

static Point pitch_of(const Bands *self, const Grid *grid, uint32_t column)
{
    float size = grid->sizes[column], gap = size < BAND_NODE_LEAST ? size / 3 : size / 4 - 3;
    return (Point){node_width(grid, size) + gap,
                   size + (self->is_grouped ? gap : size * 0.6F - 14)};
}

static uint32_t count_across(const Bands *self, const Grid *grid, uint32_t column)
{
    float width = self->columns[column].width - (self->is_grouped ? 2 * GROUP_INSET : 0);
    return (uint32_t)(fmaxf(width, 0) / pitch_of(self, grid, column).x);
}

static float cell_height(const Bands *self, const Grid *grid, uint32_t column, uint32_t count)
{
    uint32_t across = count_across(self, grid, column);
    if (across == 0) return count > 0 ? self->frame.h : 0;
    return ceilf((float)count / (float)across) * pitch_of(self, grid, column).y;
}

/* Whether each group begins its replicas directly below its own primaries, so that the groups share no rows. */
static bool flows(const Bands *self)
{
    return self->is_grouped && !self->has_zone_rows;
}

/* Sets the least height of a band's rows, and returns the height that its nodes need. */
static float measure_rows(Bands *self, const Grid *grid, uint32_t band)
{
    Rect *rows = self->bands[band].rows;
    float shared = 0, highest = 0;
    memset(rows, 0, BAND_ROWS_MAX * sizeof(*rows));
    for (uint32_t column = 0; column < self->column_count; column++) {
        float sum = 0;
        for (uint32_t row = 0; row < BAND_ROWS_MAX; row++) {
            float height = cell_height(self, grid, column, grid->counts[column][band][row]);
            if (height > 0 && self->has_zone_rows) height = fmaxf(height + 6, BAND_LINE);
            rows[row].h = fmaxf(rows[row].h, height);
            sum += height;
        }
        if (column == GROUP_AFFECTED && sum > 0 && !self->is_tight &&
            grid->sizes[column] < BAND_NODE_LEAST)
            sum += NAME_ROOM;
        highest = fmaxf(highest, sum);
    }
    for (uint32_t row = 0; row < BAND_ROWS_MAX; row++) shared += rows[row].h;
    return flows(self) ? highest : shared;
}

static bool fits(Bands *self, const Grid *grid)
{
    float needs[BANDS_MAX] = {0}, heights[BANDS_MAX] = {0};
    /* The figure around an overview draws flags above the nodes that have names. */
    float gap = self->is_overview && grid->sizes[GROUP_AFFECTED] >= BAND_NODE_LEAST ? 22 : 4;
    float above = self->is_grouped ? self->label_height + gap : 6;
    for (uint32_t i = 0; i < self->band_count; i++) {
        heights[i] = measure_rows(self, grid, i);
        needs[i] = heights[i] > 0 ? above + heights[i] : 4;
    }
    bool has_room = place_bands(self, needs);
    for (uint32_t i = 0; i < self->band_count; i++) {
        if (heights[i] <= 0) continue;
        Band *band = &self->bands[i];
        float spare = fmaxf(band->body.h - needs[i], 0), funnel = self->is_grouped  ? 0
                                                                  : self->has_order ? spare * 0.55F
                                                                                    : spare / 4;
        float y = band->body.y + above + funnel;
        for (Rect *row = band->rows; row < band->rows + BAND_ROWS_MAX; row++) {
            *row =
                (Rect){band->body.x, y, band->body.w, row->h * (1 + (spare - funnel) / heights[i])};
            y += row->h;
        }
    }
    return has_room;
}

/* --- nodes --- */

/* Returns place number `index` of a cell. A shard's nodes are centred, and those of a group begin at its left. */
static Rect place_in(const Bands *self, const Grid *grid, uint32_t column, const Member *member,
                     uint32_t index)
{
    const uint16_t *counts = grid->counts[column][member->band];
    const Rect *rows = self->bands[member->band].rows;
    uint32_t across = (uint32_t)fmaxf((float)count_across(self, grid, column), 1),
             line = index / across;
    uint32_t count = counts[member->row] > 0 ? counts[member->row] : 1;
    Point pitch = pitch_of(self, grid, column);
    float size = grid->sizes[column], width = node_width(grid, size);
    float x =
        self->is_grouped
            ? GROUP_INSET
            : (self->columns[column].width - fminf((float)count, (float)across) * pitch.x) / 2;
    float y = flows(self)
                  ? rows[0].y + cell_height(self, grid, column, member->row > 0 ? counts[0] : 0)
                  : rect_center(rows[member->row]).y - cell_height(self, grid, column, count) / 2;
    return (Rect){roundf(self->columns[column].x + x + ((float)(index % across) + 0.5F) * pitch.x -
                         width / 2),
                  roundf(y + ((float)line + 0.5F) * pitch.y - size / 2), width, size};
}

/* Moves each replica that has been promoted since the anchor below its slots. A primary there takes its place. */
static void raise_promoted(Bands *self, const Grid *grid)
{
    const Failovers *failovers = &self->input->index->facts->failovers;
    uint32_t end = array_until(&failovers->promotions, self->model->state.seq);
    for (uint32_t i = array_until(&failovers->promotions, self->anchor.seq); i < end; i++) {
        Member *member = bands_member(self, failovers->promotions.items[i].host);
        if (!member || member->row == 0 || member->rect.w <= 0 ||
            self->bands[member->band].rows[0].h <= 0)
            continue;
        for (Member *old = self->members.items; old < self->members.items + self->members.count;
             old++) {
            if (old->home != member->home || old->band != member->band || old->row > 0) continue;
            old->rect = member->rect;
            old->row = 1;
        }
        member->row = 0;
        member->rect = place_in(self, grid, bands_column(self, member), member, 0);
    }
}

/* A replica that has migrated since the anchor joins its new shard, if there is room beside the nodes of its row. */
static void move_migrated(Bands *self, const Grid *grid, Member *member,
                          uint16_t (*used)[BANDS_MAX][BAND_ROWS_MAX])
{
    uint16_t column = self->shards.items[member->shard].column;
    if (member->home == member->shard || column == INDEX_NONE || member->rect.w <= 0) return;
    uint16_t index = used[column][member->band][member->row]++;
    Rect rect = place_in(self, grid, column, member, index);
    if (index >= count_across(self, grid, column) || rect_right(rect) > rect_right(self->frame))
        return;
    for (uint32_t i = 0; i < self->members.count; i++)
        if (rect_meets(rect_inset(rect, -4, 0), self->members.items[i].rect)) return;
    member->rect = rect;
    member->home = member->shard;
}

static int by_value(const void *a, const void *b)
{
    return *(const int *)a - *(const int *)b;
}

/* Fills each cell with its primaries and then its replicas, by shard, so that the marks of two sides correspond. */
static void place_nodes(Bands *self, const Grid *grid)
{
    uint16_t used[BAND_COLUMNS_MAX][BANDS_MAX][BAND_ROWS_MAX] = {0};
    int order[HOSTS_MAX] = {0};
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        order[i] = (int)(((member->was_owner ? 0U : HOSTS_MAX) + member->home) * HOSTS_MAX +
                         member->look.host);
    }
    qsort(order, self->members.count, sizeof(*order), by_value);
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = bands_member(self, (uint32_t)order[i] % HOSTS_MAX);
        uint16_t column = member ? bands_column(self, member) : INDEX_NONE;
        if (column == INDEX_NONE) continue;
        member->rect =
            place_in(self, grid, column, member, used[column][member->band][member->row]++);
        member->has_name = member->rect.h >= BAND_NODE_LEAST;
    }
    if (self->is_grouped || self->anchor.seq == 0) return;
    for (uint32_t i = 0; i < self->members.count; i++)
        move_migrated(self, grid, &self->members.items[i], used);
    if (grid->rows == ROWS_ROLES) raise_promoted(self, grid);
}

/* Places the nodes in the largest size from `most` down to `least` that fits. If `least` is 0, it cannot fail. */
static bool fit_rows(Bands *self, RowKind rows, float most, float least)
{
    static const float sizes[] = {
        88, 76, 64, 56, 48, 42, BAND_NODE_LEAST, 27, 24, 21, 18, 15, 12, 10.5F, 9, 7.5F,
        6,  5,  4,  3,  2,  1};
    Grid grid = {.rows = rows};
    self->has_zone_rows = rows == ROWS_ZONES;
    self->is_tight = self->frame.h < ROOMY_BAND * (float)self->band_count;
    if (self->has_zone_rows && (self->zone_count == 0 || self->sides.count > 1)) return false;
    place_columns(self);
    count_cells(self, &grid);
    size_t at = 0;
    for (;; at++) {
        if (sizes[at] < least) return false;
        for (uint32_t i = 0; i < self->column_count; i++) grid.sizes[i] = sizes[at];
        if (sizes[at] <= most && (fits(self, &grid) || at + 1 == ARRAY_LENGTH(sizes))) break;
    }
    /* The affected nodes grow into the room that is left. */
    for (size_t i = 0; self->is_grouped && i <= at; i++) {
        grid.sizes[GROUP_AFFECTED] = fminf(sizes[i], 56);
        if (fits(self, &grid)) break;
    }
    place_nodes(self, &grid);
    return true;
}

bool bands_fit_columns(Bands *self)
{
    float most = fmaxf(self->is_overview ? 48 : self->frame.w / (float)self->column_count / 3, 48);
    if (self->has_order) most = fminf(most, RIBBON_NODE);
    if (self->zone_count > 0 && self->sides.count == 1 && !self->is_zoomed)
        return fit_rows(self, ROWS_ZONES, most, BAND_NODE_LEAST);
    for (RowKind rows = ROWS_ZONES; rows <= ROWS_SINGLE; rows++)
        if (fit_rows(self, rows, most, BAND_NODE_LEAST)) return true;
    return false;
}

void bands_fit_groups(Bands *self)
{
    float share = self->frame.h / (float)self->band_count;
    float most = self->affected_shards > 0 && self->members.count > 48 ? 27 : 48;
    self->is_grouped = true;
    self->column_count = GROUP_COUNT;
    self->label_height = share >= ROOMY_BAND               ? 34
                         : share >= LEAST_BAND + BAND_LINE ? BAND_LINE - 2
                                                           : 0;
    memset(self->columns, 0, sizeof(self->columns));
    for (BandShard *shard = self->shards.items; shard < self->shards.items + self->shards.count;
         shard++) {
        BandColumn *column = &self->columns[shard->group];
        shard->column = (uint16_t)shard->group;
        if (column->shards++ == 0) column->shard = shard;
        column->nodes += shard->count;
        column->slots += shard->slots;
    }
    if (!fit_rows(self, ROWS_ZONES, most, ZONED_MARK) && !fit_rows(self, ROWS_ROLES, most, 18))
        fit_rows(self, ROWS_SINGLE, most, 0);
}
