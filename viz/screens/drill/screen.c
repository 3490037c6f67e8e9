/* screen.c -- see screen.h: what is on it and where, and what is chosen. */
#include "viz/screens/drill/screen.h"

#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LEGEND      32.0f
#define PITCH_MOST  200.0f
#define RADIUS_MOST 26.0f
#define BAND_MOST   260.0f
#define PAIRS_SHARE 0.3f
#define STAGE_HEIGHT                                                                               \
    420.0f /* the least that the cluster figure needs; in less, it is scaled down */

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
    *board = (DrillScreen){.plan = *plan, .results = *results, .cluster = *cluster};
    *plan = (SweepPlan){0};
    *results = (SweepResults){0};
    *cluster = (DrillCluster){0};
    results_sort(&board->results);
    drill_read(&board->drill, &board->cluster, &board->plan, &board->results);
    if (board->drill.places.count > 0) board->selection = (DrillSelection){DRILL_SCREEN_PLACE, 0};
    else if (board->cluster.is_during)
        board->selection = (DrillSelection){DRILL_SCREEN_ROW, DRILL_UNDISTURBED};
}

void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster)
{
    forget_repaired(board);
    board->better = *cluster;
    *cluster = (DrillCluster){0};
    drill_read(&board->repaired, &board->better, plan, results);
    board->is_repairing = !board->repaired.is_finished;
    board->has_repaired = true;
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
}

void drill_screen_replace(DrillScreen *board, DrillScreen *newer)
{
    DrillScreen before = *board;
    *board = *newer;
    *newer = (DrillScreen){0};
    board->drill.cluster = &board->cluster;
    board->repaired.cluster = &board->better;
    if (!board->has_repaired) board->is_repairing = before.is_repairing; /* it has just begun */
    DrillSelection kept = before.selection;
    uint32_t count = kept.action == DRILL_SCREEN_PLACE   ? board->drill.places.count
                     : kept.action == DRILL_SCREEN_FAULT ? board->drill.faults.count
                                                         : DRILL_KINDS;
    if (kept.action && kept.index < count) board->selection = kept;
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
    float left = board->map.x + (has_names ? DRILL_ZONE_NAMES : 8);
    float room = rect_right(board->map) - left - 8;
    board->pitch = fminf(PITCH_MOST, room / (float)count);
    board->radius = fminf(RADIUS_MOST, board->pitch * 0.38f);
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
    board->radius = fmaxf(board->radius, 0.1f);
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
    Rect rest = board->map;
    rect_take_top(&rest, LEGEND);
    float high =
        fminf(BAND_MOST * (count == 1 ? 2 : 1), (rest.h - 8 * (float)(count - 1)) / (float)count);
    for (uint32_t i = 0; i < count; i++)
        board->zones.items[i].band = (Rect){rest.x, rest.y + (high + 8) * (float)i, rest.w, high};
}

static void place_pairs(DrillScreen *board, Rect *area)
{
    float count = (float)board->cluster.nodes.count - 1;
    board->cells = (Rect){0};
    board->cell = 0;
    if (board->drill.rows[DRILL_PAIRS].tried == 0 || count < 1) return;
    float cell = fminf(16, area->h * PAIRS_SHARE / count);
    if (cell < 1) return;
    board->cell = floorf(cell);
    board->cells = rect_take_bottom(area, fmaxf(board->cell * count, 80));
    board->cells.w = board->cells.h = board->cell * count;
    rect_take_bottom(area, 20);
}

void drill_screen_place(DrillScreen *board, Rect area)
{
    place_pairs(board, &area);
    board->map = area;
    find_zones(board);
    place_bands(board);
    place_nodes(board);
}

/* --- the frame --- */

static void draw_stage_title(const DrillScreen *board, ResultsPage *page, Rect row)
{
    const DrillExample *example = drill_screen_example(board);
    DrillKind kind = board->drill.faults.items[drill_screen_chosen(board)].kind;
    Text text = {0};
    text_append(&text, "%s", drill_kind_title(kind));
    if (kind != DRILL_UNDISTURBED && kind != DRILL_TOOL)
        text_append(&text, " (%.*s)", (int)strcspn(example->fault, " "), example->fault);
    if (kind != DRILL_UNDISTURBED) text_append(&text, " at %.1f s", example->at);
    text_append(&text, ", seed %" PRIu64 "%s", example->seed,
                drill_screen_shows_end(board) ? ": the end of the run" : "");
    diagram_label(&page->surface.page, (Point){row.x + FIGURE_BLEED, rect_center(row).y},
                  (TextStyle){18, WEIGHT_SEMIBOLD, .width = row.w}, "%s", text_chars(&text));
    description_add_text(&page->figure.description, TOPIC_OVERVIEW, "%s", text_chars(&text));
    text_deinit(&text);
}

static void draw_stage(const DrillScreen *board, DrillStage stage, ResultsPage *page)
{
    const Diagram *texts = &page->surface.page;
    Rect room = page->area, title = rect_take_top(&room, LEGEND);
    if (stage.model) {
        FigureInput input = {.model = stage.model,
                             .index = stage.index,
                             .kind = FIGURE_CLUSTER,
                             .rows = trace_text("show\tservice\nhide\toperator\n"),
                             .area = rect_inset(room, FIGURE_BLEED, 8)};
        float enlarged = fmaxf(STAGE_HEIGHT / input.area.h, 1);
        input.area.w *= enlarged;
        input.area.h *= enlarged;
        figure_input_follow(&input, stage.model->state.seq);
        figure_input_prepare(&input);
        ShardPalette palette = figure_palette(&input, page->theme);
        figure_draw_with(&page->figure, &input, texts->metrics, &palette);
        page->surface.to_room = transform_fit(figure_frame(input.area), room);
    } else {
        diagram_label(&page->figure, rect_center(room),
                      (TextStyle){.align = ALIGN_CENTER, .color = texts->colors.text2},
                      "Simulating the run");
    }
    draw_stage_title(board, page, title);
}

void drill_screen_frame(DrillScreen *board, DrillStage stage, ResultsPage *page)
{
    drill_screen_place(board, page->area);
    if (stage.model || stage.is_loading) draw_stage(board, stage, page);
    else drill_screen_draw_map(board, page);
    drill_screen_add_content(board, page);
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

bool drill_screen_selects(const DrillScreen *board, DrillAction action, uint32_t index)
{
    return board->selection.action == action && board->selection.index == index;
}

/* The rows of the table are numbered by their kind, and the weak places follow them. */
void drill_screen_step(DrillScreen *board, int direction)
{
    DrillSelection *selection = &board->selection;
    uint32_t count = DRILL_KINDS + board->drill.places.count;
    uint32_t at = selection->action == DRILL_SCREEN_ROW     ? selection->index
                  : selection->action == DRILL_SCREEN_PLACE ? DRILL_KINDS + selection->index
                  : direction > 0                           ? count - 1
                                                            : 0;
    for (uint32_t i = 0; i < count; i++) {
        at = (at + (direction > 0 ? 1 : count - 1)) % count;
        if (at < DRILL_KINDS && board->drill.rows[at].tried == 0) continue;
        *selection = at < DRILL_KINDS ? (DrillSelection){DRILL_SCREEN_ROW, at}
                                      : (DrillSelection){DRILL_SCREEN_PLACE, at - DRILL_KINDS};
        return;
    }
}

/* Returns the first failure of this kind that was not survived, or else the first that was tried. */
static uint32_t example_of_kind(const Drill *drill, uint32_t kind)
{
    uint32_t first = DRILL_NONE;
    for (uint32_t i = 0; i < drill->faults.count; i++) {
        const DrillFault *fault = &drill->faults.items[i];
        if (fault->kind != kind || fault->runs == 0) continue;
        if (fault->failed > 0) return i;
        if (first == DRILL_NONE) first = i;
    }
    return first;
}

uint32_t drill_screen_chosen(const DrillScreen *board)
{
    DrillSelection selection = board->selection;
    if (selection.action == DRILL_SCREEN_FAULT) return selection.index;
    if (selection.action == DRILL_SCREEN_ROW)
        return example_of_kind(&board->drill, selection.index);
    if (selection.action != DRILL_SCREEN_PLACE) return DRILL_NONE;
    return board->drill.places.items[selection.index].fault;
}

const DrillExample *drill_screen_example(const DrillScreen *board)
{
    const Drill *drill = &board->drill;
    if (board->selection.action == DRILL_SCREEN_PLACE)
        return drill_place_example(drill, &drill->places.items[board->selection.index]);
    return &drill->faults.items[drill_screen_chosen(board)].example;
}

bool drill_screen_shows_end(const DrillScreen *board)
{
    return board->selection.action == DRILL_SCREEN_PLACE &&
           board->drill.places.items[board->selection.index].kind == PLACE_OUTAGE;
}

bool drill_screen_is_marked(const DrillScreen *board, uint32_t node)
{
    if (board->selection.action != DRILL_SCREEN_FAULT) return false;
    const DrillFault *fault = &board->drill.faults.items[board->selection.index];
    return fault->kind == DRILL_PAIRS && (fault->nodes[0] == node || fault->nodes[1] == node);
}

bool drill_screen_has_weak_place(const DrillScreen *board, const DrillFault *fault)
{
    for (uint32_t i = 0; i < fault->places.count; i++)
        if (fault->places.items[i] < board->drill.weak) return true;
    return false;
}

/* During an operation, a repair would come too late. */
bool drill_screen_can_repair(const DrillScreen *board)
{
    return board->drill.weak > 0 && !board->cluster.is_during && !board->is_repairing &&
           !board->has_repaired;
}

void drill_screen_command(const DrillScreen *board, Text *out)
{
    uint32_t chosen = drill_screen_chosen(board);
    if (chosen == DRILL_NONE) return;
    drill_example_command(&board->plan, chosen, drill_screen_example(board), "run",
                          board->plan.scenario, out);
}
