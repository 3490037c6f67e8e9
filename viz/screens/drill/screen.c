/* screen.c -- see screen.h: what is on it and where, and what is chosen. */
#include "viz/screens/drill/screen.h"

#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define HEADER      56.0f
#define MARGIN      24.0f
#define GAP         12.0f
#define TITLE       44.0f /* of the stage: how many weak places, the legend */
#define ZONE_NAMES  190.0f
#define CARDS       196.0f
#define LEADS       40.0f  /* room for the lines to the cards */
#define FOOT        352.0f /* the table, and the pairs */
#define PITCH_MOST  200.0f
#define RADIUS_MOST 26.0f
#define BAND_MOST   260.0f
#define TABLE_PART  0.54f

/* --- life --- */

static void forget_repaired(DrillScreen *board)
{
    if (board->has_repaired) drill_deinit(&board->repaired);
    cluster_deinit(&board->better);
    board->has_repaired = false;
}

void drill_screen_open(DrillScreen *board, SweepPlan *plan, SweepResults *results,
                       DrillCluster *cluster)
{
    *board = (DrillScreen){
        .plan = *plan, .results = *results, .cluster = *cluster, .fault = DRILL_NONE, .kind = -1};
    *plan = (SweepPlan){0};
    *results = (SweepResults){0};
    *cluster = (DrillCluster){0};
    results_sort(&board->results);
    drill_read(&board->drill, &board->cluster, &board->plan, &board->results);
    board->place = board->drill.weak > 0 ? 0 : DRILL_NONE;
    board->dirty = true;
}

void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster)
{
    forget_repaired(board);
    board->better = *cluster;
    *cluster = (DrillCluster){0};
    drill_read(&board->repaired, &board->better, plan, results);
    board->repaired_runs = (uint32_t)board->repaired.runs;
    board->is_repairing = !board->repaired.is_finished;
    board->has_repaired = board->dirty = true;
}

void drill_screen_close(DrillScreen *board)
{
    forget_repaired(board);
    drill_deinit(&board->drill);
    plan_deinit(&board->plan);
    results_deinit(&board->results);
    cluster_deinit(&board->cluster);
    array_deinit(NULL, &board->zones);
    array_deinit(NULL, &board->nodes);
    draw_deinit(&board->list);
    hit_deinit(&board->hits);
}

void drill_screen_replace(DrillScreen *board, DrillScreen *newer)
{
    DrillScreen before = *board;
    *board = *newer;
    *newer = (DrillScreen){0};
    board->drill.cluster = &board->cluster;
    board->repaired.cluster = &board->better;
    board->theme = before.theme;
    if (!board->has_repaired) board->is_repairing = before.is_repairing; /* it has just begun */
    if (before.place < board->drill.weak) board->place = before.place;
    drill_screen_resize(board, before.width, before.height, before.projector);
    drill_screen_close(&before);
}

/* --- zones --- */

static int by_name(const void *a, const void *b)
{
    return strcmp(((const DrillScreenZone *)a)->name, ((const DrillScreenZone *)b)->name);
}

static uint32_t find_zone(const DrillScreen *board, const char *name)
{
    for (uint32_t i = 0; i < board->zones.count; i++)
        if (strcmp(board->zones.items[i].name, name) == 0) return i;
    return DRILL_NONE;
}

/* One whose zone nobody knows stands in one where nobody else of its shard is. */
static uint32_t zone_of(const DrillScreen *board, uint32_t node)
{
    const DrillNode *nodes = board->cluster.nodes.items;
    uint32_t zone = find_zone(board, nodes[node].zone);
    if (zone != DRILL_NONE) return zone;
    for (zone = 0; zone < board->zones.count; zone++) {
        bool is_taken = false;
        for (uint32_t i = 0; i < board->cluster.nodes.count; i++)
            is_taken = is_taken || (nodes[i].shard == nodes[node].shard &&
                                    strcmp(nodes[i].zone, board->zones.items[zone].name) == 0);
        if (!is_taken) return zone;
    }
    return 0;
}

static uint32_t fault_of_zone(const DrillScreen *board, const char *zone)
{
    for (uint32_t i = 0; i < board->drill.faults.count; i++) {
        const DrillFault *fault = &board->drill.faults.items[i];
        if (fault->kind == DRILL_ZONES && fault->runs > 0 && fault->nodes[0] != DRILL_NONE &&
            strcmp(board->cluster.nodes.items[fault->nodes[0]].zone, zone) == 0)
            return i;
    }
    return DRILL_NONE;
}

static void find_zones(DrillScreen *board)
{
    array_clear(&board->zones);
    for (uint32_t i = 0; i < board->cluster.nodes.count; i++) {
        const char *name = board->cluster.nodes.items[i].zone;
        if (name[0] == '\0' || find_zone(board, name) != DRILL_NONE) continue;
        DrillScreenZone zone = {.fault = fault_of_zone(board, name)};
        memcpy(zone.name, name, sizeof(zone.name));
        array_push(NULL, &board->zones, zone);
    }
    if (board->zones.count == 0)
        array_push(NULL, &board->zones, (DrillScreenZone){.fault = DRILL_NONE});
    if (board->zones.count > 1)
        qsort(board->zones.items, board->zones.count, sizeof(DrillScreenZone), by_name);
}

/* --- columns --- */

typedef struct Column { /* a shard, or a node that belongs to none */
    uint32_t shard, node;
    uint32_t primary_zone, replica_zone; /* shards with the same two stand together */
} Column;

static int by_zones(const void *left, const void *right)
{
    const Column *a = left, *b = right;
    if ((a->shard == DRILL_NONE) != (b->shard == DRILL_NONE))
        return a->shard == DRILL_NONE ? 1 : -1;
    if (a->primary_zone != b->primary_zone) return a->primary_zone < b->primary_zone ? -1 : 1;
    if (a->replica_zone != b->replica_zone) return a->replica_zone < b->replica_zone ? -1 : 1;
    return (a->node > b->node) - (a->node < b->node);
}

/* The columns in order; returns how many. `columns` has room for all nodes. */
static uint32_t find_columns(const DrillScreen *board, Column *columns)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < board->cluster.nodes.count; i++) {
        const DrillNode *node = &board->cluster.nodes.items[i];
        if (node->shard != DRILL_NONE && !node->is_primary) continue;
        Column column = {node->shard, i, zone_of(board, i), DRILL_NONE};
        for (uint32_t k = 0; k < board->cluster.nodes.count && node->shard != DRILL_NONE; k++) {
            bool is_replica = k != i && board->cluster.nodes.items[k].shard == node->shard;
            if (is_replica && column.replica_zone == DRILL_NONE)
                column.replica_zone = zone_of(board, k);
        }
        columns[count++] = column;
    }
    if (count > 1) qsort(columns, count, sizeof(*columns), by_zones);
    return count;
}

static bool is_in_column(const DrillScreen *board, const Column *column, uint32_t node)
{
    return node == column->node ||
           (column->shard != DRILL_NONE && board->cluster.nodes.items[node].shard == column->shard);
}

/* Those of one shard in one zone stand under each other. */
static void place_column(DrillScreen *board, const Column *column, float x)
{
    for (uint32_t z = 0; z < board->zones.count; z++) {
        uint32_t here = 0, at = 0;
        Rect band = board->zones.items[z].band;
        for (uint32_t i = 0; i < board->cluster.nodes.count; i++)
            here += zone_of(board, i) == z && is_in_column(board, column, i);
        float step = fminf(2 * board->radius + 8, band.h / (float)(here + 1));
        for (uint32_t turn = 0; turn < 2; turn++) { /* the primary first */
            for (uint32_t i = 0; i < board->cluster.nodes.count; i++) {
                if (zone_of(board, i) != z || !is_in_column(board, column, i)) continue;
                if ((i == column->node) != (turn == 0)) continue;
                float up = ((float)at++ - ((float)here - 1) / 2) * step;
                board->nodes.items[i] = (Point){x, band.y + band.h / 2 + up};
            }
        }
    }
}

static void place_nodes(DrillScreen *board)
{
    uint32_t all = board->cluster.nodes.count;
    Column *columns = mem_alloc(NULL, all * sizeof(*columns));
    uint32_t count = find_columns(board, columns);
    bool has_names = board->zones.items[0].name[0] != '\0';
    float left = board->stage.x + (!has_names ? 16 : board->projector ? 120 : ZONE_NAMES);
    float room = rect_right(board->stage) - left - 16;
    board->pitch = fminf(PITCH_MOST, room / (float)count);
    board->radius = fminf(RADIUS_MOST, board->pitch * 0.3f);
    float most = 1; /* of one shard in one zone: they stand under each other */
    for (uint32_t i = 0; i < all; i++) {
        uint32_t here = 0;
        for (uint32_t k = 0; k < all; k++)
            here += board->cluster.nodes.items[k].shard == board->cluster.nodes.items[i].shard &&
                    board->cluster.nodes.items[i].shard != DRILL_NONE &&
                    zone_of(board, k) == zone_of(board, i);
        most = fmaxf(most, (float)here);
    }
    board->radius = fminf(board->radius, (board->zones.items[0].band.h - 16) / most / 2 - 3);
    left += (room - board->pitch * (float)count) / 2;
    array_clear(&board->nodes);
    for (uint32_t i = 0; i < all; i++) array_push(NULL, &board->nodes, (Point){0});
    for (uint32_t i = 0; i < count; i++)
        place_column(board, &columns[i], left + ((float)i + 0.5f) * board->pitch);
    mem_free(NULL, columns, all * sizeof(*columns));
}

/* --- the whole --- */

static void place_bands(DrillScreen *board)
{
    uint32_t count = board->zones.count;
    Rect rest = {board->stage.x, board->stage.y + TITLE, board->stage.w, board->stage.h - TITLE};
    float high =
        fminf(BAND_MOST * (count == 1 ? 2 : 1), (rest.h - 8 * (float)(count - 1)) / (float)count);
    for (uint32_t i = 0; i < count; i++)
        board->zones.items[i].band = (Rect){rest.x, rest.y + (high + 8) * (float)i, rest.w, high};
}

static void place_pairs(DrillScreen *board)
{
    uint32_t count = board->cluster.nodes.count;
    Rect rest = board->pairs;
    rect_take_top(&rest, 44);
    float side = fminf(rest.h - 8, rest.w * 0.45f);
    board->cell = floorf(fminf(16, side / (float)(count > 1 ? count - 1 : 1)));
    float size = board->cell * (float)(count > 0 ? count - 1 : 0);
    board->cells = (Rect){rest.x + 24, rest.y, size, size};
}

void drill_screen_resize(DrillScreen *board, float width, float height, bool projector)
{
    board->width = width;
    board->height = height;
    board->projector = projector;
    Rect rest = {MARGIN, HEADER, width - 2 * MARGIN, height - HEADER - GAP};
    Rect foot = {0};
    if (!projector) {
        foot = rect_take_top(&rest, 0);
        foot = (Rect){rest.x, rect_bottom(rest) - FOOT, rest.w, FOOT};
        rest.h -= FOOT + GAP;
    }
    float cards = board->drill.weak > 0 ? CARDS : 0;
    board->cards = (Rect){rest.x, rect_bottom(rest) - cards, rest.w, cards};
    rest.h -= cards > 0 ? cards + LEADS : 0;
    board->stage = rest;
    board->tried = (Rect){foot.x, foot.y, foot.w * TABLE_PART, foot.h};
    board->pairs =
        (Rect){rect_right(board->tried) + GAP, foot.y, foot.w * (1 - TABLE_PART) - GAP, foot.h};
    find_zones(board);
    place_bands(board);
    place_nodes(board);
    place_pairs(board);
    board->dirty = true;
}

/* --- choosing --- */

static bool comes_before(const DrillFault *fault, uint32_t a, uint32_t b)
{
    return fault->kind != DRILL_PAIRS || fault->nodes[0] < a ||
           (fault->nodes[0] == a && fault->nodes[1] < b);
}

uint32_t drill_screen_find_pair(const DrillScreen *board, uint32_t a, uint32_t b)
{
    uint32_t at; /* pairs come last, in the order of their nodes */
    const DrillFault *faults = board->drill.faults.items;
    array_search(at, 0, board->drill.faults.count, comes_before(&faults[at], a, b));
    bool found =
        at < board->drill.faults.count && faults[at].nodes[0] == a && faults[at].nodes[1] == b;
    return found ? at : DRILL_NONE;
}

uint32_t drill_screen_pair_at(const DrillScreen *board, Point at)
{
    if (board->cell <= 0 || !rect_contains(board->cells, at)) return DRILL_NONE;
    uint32_t column = (uint32_t)((at.x - board->cells.x) / board->cell);
    uint32_t row = (uint32_t)((at.y - board->cells.y) / board->cell) + 1;
    return column < row ? drill_screen_find_pair(board, column, row) : DRILL_NONE;
}

void drill_screen_point(DrillScreen *board, Point at)
{
    const Hit *hit = hit_at(&board->hits, at);
    uint32_t fault = DRILL_NONE;
    int kind = -1;
    if (hit && hit->action == DRILL_SCREEN_PAIRS) fault = drill_screen_pair_at(board, at);
    if (hit && hit->action == DRILL_SCREEN_ROW) kind = (int)hit->argument;
    if (hit && hit->action == DRILL_SCREEN_ZONE) fault = board->zones.items[hit->argument].fault;
    if (hit && hit->action == DRILL_SCREEN_PLACE) board->place = (uint32_t)hit->argument;
    board->fault = fault;
    board->kind = kind;
    board->dirty = true;
}

void drill_screen_step(DrillScreen *board, int direction)
{
    uint32_t count = board->drill.weak;
    if (count == 0) return;
    board->place = (board->place + (direction > 0 ? 1 : count - 1)) % count;
    board->fault = DRILL_NONE;
    board->kind = -1;
    board->dirty = true;
}

static uint32_t first_failed(const DrillScreen *board, int kind)
{
    for (uint32_t i = 0; i < board->drill.faults.count; i++) {
        const DrillFault *fault = &board->drill.faults.items[i];
        if (fault->failed > 0 && (kind < 0 || fault->kind == (DrillKind)kind)) return i;
    }
    return DRILL_NONE;
}

uint32_t drill_screen_chosen(const DrillScreen *board)
{
    if (board->fault != DRILL_NONE) return board->fault;
    if (board->kind >= 0) return first_failed(board, board->kind);
    if (board->place < board->drill.weak) return board->drill.places.items[board->place].fault;
    return first_failed(board, -1);
}

const DrillExample *drill_screen_example(const DrillScreen *board)
{
    const Drill *drill = &board->drill;
    if (board->fault == DRILL_NONE && board->kind < 0 && board->place < drill->weak)
        return drill_place_example(drill, &drill->places.items[board->place]);
    return &drill->faults.items[drill_screen_chosen(board)].example;
}

bool drill_screen_is_marked(const DrillScreen *board, uint32_t node)
{
    const DrillFault *fault =
        board->fault == DRILL_NONE ? NULL : &board->drill.faults.items[board->fault];
    if (fault) return fault->nodes[0] == node || fault->nodes[1] == node;
    return false;
}

void drill_screen_command(const DrillScreen *board, Text *out)
{
    uint32_t chosen = drill_screen_chosen(board);
    if (chosen == DRILL_NONE) return;
    drill_example_command(&board->plan, chosen, drill_screen_example(board), "run",
                          board->plan.scenario, out);
}
