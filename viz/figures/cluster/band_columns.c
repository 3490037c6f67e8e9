/* band_columns.c -- the layout with a column for each shard; see bands.h.
 *
 * A *cell* is the nodes of one column in one row of one band. A wide cell may overhang a neighbouring column that has
 * nothing in its row. */
#include "viz/figures/cluster/bands.h"

#include <math.h>

#define LANES        (BANDS_MAX * BAND_ROWS_MAX)
#define MARK_LEAST   12.0F
#define NODE_GAP     4.0F
#define FUNNEL_LEAST 8.0F
/* The most px by which spare height stretches the rows of nodes of one partition side, unless the rows are zones. */
#define EXTRA_MAX 190.0F
/* With more nodes than this affected by faults or changes, shards are drawn in groups and not one by one. */
#define MIXED_AFFECTED_MAX 24U
#define FULL_COLUMN        280.0F /* least column width for the most detailed node texts */
#define NOTED_COLUMNS      6U     /* from this many columns, node texts get reserved room */
#define NOTED_SHARDS       3U     /* most shards that get extra room for notes on their nodes */
#define NOTED_IN_ZONES     9U     /* with zones, most columns to reserve room for node texts */
#define NOTE_WIDTH         140.0F
#define WIDE_NOTE          176.0F
#define ROW_NODES_MAX      8U /* limits the nodes to this many times the most columns */

/* Which shards get room for notes: all with a fault or change, only the featured ones, or none. */
typedef enum NoteRoom { NOTES_ALL, NOTES_FEATURED, NOTES_NONE } NoteRoom;

typedef struct Attempt {
    float size, mark;
    bool has_gaps;
    NoteRoom notes;
    float cells[BAND_COLUMNS_MAX][LANES]; /* width of the nodes in each column and row */
    float heights[LANES];
} Attempt;

static uint32_t lane_of(const NodePlace *place)
{
    return place->band * BAND_ROWS_MAX + place->row;
}

static bool needs_name(const Bands *self, const BandShard *shard, const NodePlace *place)
{
    if (self->detail != DETAIL_MIXED) return true;
    if (self->affected == 0) return place->column == 0 || place->column + 1U == self->column_count;
    if (place->is_gap) return place->member == shard->members;
    if (shard->count == 2 && self->affected <= BAND_FEW)
        return shard->members[0].is_affected || shard->members[1].is_affected;
    return place->member->is_affected || shard->phase == SHARD_LEADERLESS;
}

/* Places one shard's nodes that are on partition side `band` into its column. False if they need too many rows. */
static bool add_places(Bands *self, Attempt *attempt, uint16_t column, uint16_t band)
{
    const BandShard *shard = self->columns[column].shard;
    uint32_t first = self->places.count;
    uint16_t followers = 0;
    /* During a manual failover, the old primary stays on top. */
    bool swaps = shard->count > 1 && self->handover.from == &shard->members[1] &&
                 shard->members[1].look.role == NODE_OWNS_SLOTS;
    for (uint32_t i = 0; i < shard->count; i++) {
        Member *member = &shard->members[swaps && i < 2 ? 1 - i : i];
        NodePlace place = {member, column, band, .is_gap = member->band != band};
        if (place.is_gap && (band > 0 || !attempt->has_gaps)) continue;
        bool leads = self->places.count == first && member->look.role != NODE_REPLICATES;
        if (self->rows == ROWS_ZONES) place.row = member->zone;
        else if (!leads && self->rows != ROWS_SINGLE)
            place.row = self->rows == ROWS_ROLES ? 1 : ++followers;
        if (place.row >= BAND_ROWS_MAX) return false;
        place.is_named = needs_name(self, shard, &place);
        place.rect.h = place.is_named ? attempt->size : attempt->mark;
        place.rect.w =
            place.is_named ? bands_node_width(self, member, attempt->size) : attempt->mark;
        float *cell = &attempt->cells[column][lane_of(&place)],
              gap = place.rect.h > 50 ? 3 * NODE_GAP : NODE_GAP;
        place.rect.x = *cell + gap / 2;
        *cell += place.rect.w + gap;
        attempt->heights[lane_of(&place)] = fmaxf(attempt->heights[lane_of(&place)], place.rect.h);
        uint32_t at = self->places.count;
        array_push(NULL, &self->places, place);
        for (; at > first && self->places.items[at - 1].row > place.row; at--)
            self->places.items[at] = self->places.items[at - 1];
        self->places.items[at] = place;
    }
    return true;
}

static bool needs_note(const BandShard *shard, NoteRoom notes)
{
    if (notes != NOTES_ALL || shard->has_notes) return notes != NOTES_NONE && shard->has_notes;
    if (shard->phase == SHARD_RESTARTED || shard->slots == 0) return false;
    for (uint32_t i = 0; i < shard->count; i++) {
        if (shard->members[i].is_demoted || shard->members[i].is_silent) return true;
    }
    return shard->phase <= SHARD_FAILED_OVER && shard->members->side == 0;
}

/* Returns the width to reserve to the right of a shard's column for notes on its nodes. */
static float note_room(const Bands *self, const Attempt *attempt, uint32_t column)
{
    const BandShard *shard = self->columns[column].shard;
    if (!needs_note(shard, attempt->notes)) return 0;
    return shard->has_notes && self->featured == 1 && self->column_count <= NOTED_IN_ZONES
               ? WIDE_NOTE
               : NOTE_WIDTH;
}

/* Returns how far right to move a shard's column from packed[column], its x without gaps, to space columns evenly. */
static float offset_near_slots(const Bands *self, const float *packed, uint32_t column, float spare)
{
    float count = (float)self->column_count, kept = spare / 4, most = 0, least = spare - kept;
    float pitch = (self->right - self->left - kept) / count;
    for (uint32_t i = 0; i < self->column_count; i++) {
        float wanted = fminf(fmaxf(((float)i + 0.5F) * pitch - packed[i], 0), spare - kept);
        if (i <= column) most = fmaxf(most, wanted);
        if (i >= column) least = fminf(least, wanted);
    }
    return (most + least) / 2 + ((float)column + 0.5F) * kept / count;
}

/* In a partition, the funnels are too flat to follow. A column with notes therefore moves left only within its equal
 * share of the width, and stays below its slots. Returns false if a column is wider than that share. */
static bool place_below_slots(Bands *self, const Attempt *attempt)
{
    float equal = (self->right - self->left) / (float)self->column_count;
    for (uint32_t i = 0; i < self->column_count; i++) {
        float spare = equal;
        for (uint32_t lane = 0; lane < LANES; lane++)
            spare = fminf(spare, equal - attempt->cells[i][lane]);
        if (spare < 0) return false;
        self->columns[i].width = equal;
        self->columns[i].x = self->left + ((float)i + 0.5F) * equal -
                             fminf(fmaxf(note_room(self, attempt, i) - spare, 0), spare / 2);
    }
    return true;
}

/* Gives all columns the same width if that fits. Otherwise packs them tightly, and shares out the remaining width. */
static bool place_columns(Bands *self, const Attempt *attempt)
{
    float edges[LANES] = {0}, x = 0, end = 0, widest = 0, count = (float)self->column_count;
    float packed[BAND_COLUMNS_MAX] = {0};
    if (self->band_count > 1 && self->detail != DETAIL_MIXED && attempt->notes != NOTES_NONE)
        return place_below_slots(self, attempt);
    for (uint32_t i = 0; i < self->column_count; i++) {
        const float *cells = attempt->cells[i];
        x += i > 0 ? attempt->mark + NODE_GAP : 0;
        for (uint32_t lane = 0; lane < LANES; lane++) {
            if (cells[lane] > 0) x = fmaxf(x, edges[lane] + cells[lane] / 2);
        }
        for (uint32_t lane = 0; lane < LANES; lane++) {
            if (cells[lane] > 0) edges[lane] = x + cells[lane] / 2;
            end = fmaxf(end, fmaxf(x, edges[lane]));
            widest = fmaxf(widest, cells[lane]);
        }
        packed[i] = x;
        if (note_room(self, attempt, i) <= 0) continue;
        end += note_room(self, attempt, i);
        widest = INFINITY;
        for (uint32_t lane = 0; lane < LANES; lane++) edges[lane] = end;
    }
    float room = self->right - self->left, equal = room / count;
    bool has_few =
        self->column_count < NOTED_COLUMNS && equal > NOTE_WIDTH + NODE_SIZE && !self->is_overview;
    float shift =
        (self->detail == DETAIL_FULL || self->shows_versions || has_few) && widest < equal / 2
            ? fminf(70, (equal - widest) / 3)
            : 0;
    for (uint32_t i = 0; i < self->column_count; i++) {
        BandColumn *column = &self->columns[i];
        float middle = (float)i + 0.5F;
        float offset = attempt->notes != NOTES_NONE ? offset_near_slots(self, packed, i, room - end)
                                                    : middle * (room - end) / count;
        column->x = self->left + (widest <= equal ? middle * equal - shift : packed[i] + offset);
        column->width = equal;
    }
    return end <= room;
}

static bool place_rows(Bands *self, const Attempt *attempt)
{
    bool has_zones = self->rows == ROWS_ZONES;
    uint32_t below_cut = bands_zone_below_cut(self);
    float cut = below_cut > 0 ? BAND_ZONE_CUT : 0;
    float gap = attempt->size > 50 ? (has_zones ? 16.0F : 22.0F) : 10.0F;
    for (uint32_t i = 0; i < self->band_count; i++) {
        Band *band = &self->bands[i];
        band->body_need = FUNNEL_LEAST + 4 + cut;
        band->weight = 0.5F;
        for (uint32_t row = 0; row < BAND_ROWS_MAX; row++) {
            float height = attempt->heights[i * BAND_ROWS_MAX + row];
            band->rows[row].h = height > 0 ? height + gap : 0;
            band->body_need += band->rows[row].h;
            band->weight += height > 0 ? 1.0F : 0.0F;
        }
    }
    if (!bands_place(self)) return false;
    for (Band *band = self->bands; band < self->bands + self->band_count; band++) {
        if (band->side_count != 1) continue;
        float spare = band->body.h - band->body_need;
        if (self->band_count == 1 && spare > 3 * BAND_KEY_HEIGHT) spare -= BAND_KEY_HEIGHT;
        float extra =
            floorf(fminf(spare / band->weight,
                         has_zones ? INFINITY : EXTRA_MAX / fmaxf(band->weight - 0.5F, 1)));
        float y = band->body.y + FUNNEL_LEAST + (has_zones ? floorf(extra / 2) : 0);
        for (Rect *row = band->rows; row < band->rows + BAND_ROWS_MAX; row++) {
            if (row == band->rows + below_cut) y += cut;
            *row = (Rect){band->body.x, y, band->body.w, row->h > 0 ? row->h + extra : 0};
            y += row->h;
        }
    }
    return true;
}

static bool try_size(Bands *self, float size, bool has_gaps, NoteRoom notes)
{
    float equal = (self->right - self->left) / (float)self->column_count;
    Attempt attempt = {size, size, .has_gaps = has_gaps, .notes = notes};
    if (self->detail == DETAIL_MIXED) {
        attempt.mark =
            size > 44 ? fmaxf(fminf(floorf(equal * size / 100), 28), MARK_LEAST + 2) : MARK_LEAST;
        attempt.size = fminf(size, 44);
    } else {
        self->detail = equal >= FULL_COLUMN ? DETAIL_FULL : DETAIL_NAMED;
        if (size > 60 && equal < 3 * size) return false;
    }
    if (attempt.mark + NODE_GAP > equal) return false;
    array_clear(&self->places);
    for (uint32_t column = 0; column < self->column_count; column++) {
        for (uint32_t band = 0; band < self->band_count; band++) {
            if (self->bands[band].side_count == 1 &&
                !add_places(self, &attempt, (uint16_t)column, (uint16_t)band))
                return false;
        }
    }
    if (!place_rows(self, &attempt) || !place_columns(self, &attempt)) return false;
    for (uint32_t i = 0; i < self->places.count; i++) {
        NodePlace *place = &self->places.items[i];
        place->rect.x += roundf(self->columns[place->column].x -
                                attempt.cells[place->column][lane_of(place)] / 2);
        place->rect.y =
            roundf(rect_center(self->bands[place->band].rows[place->row]).y - place->rect.h / 2);
    }
    return true;
}

/* Tries the node sizes from the largest. If a few shards need explanatory text, it prefers sizes that leave it room. */
static bool try_sizes(Bands *self, bool has_gaps)
{
    static const float sizes[] = {NODE_SIZE, 60, 50, 44, BAND_NODE_LEAST};
    for (NoteRoom notes = NOTES_ALL; notes <= NOTES_NONE; notes++) {
        uint32_t noted = 0;
        for (uint32_t i = 0; i < self->column_count; i++)
            noted += needs_note(self->columns[i].shard, notes);
        bool wants_notes = !self->is_overview && !self->is_narrow && !self->is_zoomed &&
                           self->column_count >= NOTED_COLUMNS &&
                           (self->rows != ROWS_ZONES || self->column_count <= NOTED_IN_ZONES ||
                            notes == NOTES_FEATURED) &&
                           noted > 0 && noted <= (self->detail == DETAIL_MIXED ? 1 : NOTED_SHARDS);
        if (!wants_notes && notes != NOTES_NONE) continue;
        for (size_t k = self->is_overview ? 2 : 0; k < ARRAY_LENGTH(sizes); k++) {
            if (try_size(self, sizes[k], has_gaps, notes)) return true;
        }
    }
    return false;
}

static bool try_rows(Bands *self, Crowding most)
{
    static const struct {
        RowKind rows;
        bool has_gaps;
    } forms[] = {{ROWS_ZONES, false},  {ROWS_ROLES, true},  {ROWS_STACKED, true},
                 {ROWS_SINGLE, false}, {ROWS_ROLES, false}, {ROWS_STACKED, false}};
    for (size_t i = self->zone_count > 0 ? 0 : 1; i < ARRAY_LENGTH(forms); i++) {
        self->rows = forms[i].rows;
        bands_set_margins(self);
        for (self->crowding = CROWDING_NONE; self->crowding <= most; self->crowding++) {
            if (try_sizes(self, forms[i].has_gaps)) return true;
        }
    }
    return false;
}

bool bands_fit_columns(Bands *self, Detail least, Crowding most)
{
    if (!self->is_zoomed && self->members.count > ROW_NODES_MAX * BAND_COLUMNS_MAX) return false;
    for (Detail detail = DETAIL_NAMED; detail <= least; detail++) {
        if (detail == DETAIL_MIXED && self->affected > MIXED_AFFECTED_MAX) break;
        self->detail = detail;
        if (try_rows(self, most)) return true;
    }
    array_clear(&self->places);
    return false;
}
