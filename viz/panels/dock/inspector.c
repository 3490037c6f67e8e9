/* inspector.c -- the selected node's CLUSTER NODES text (protocol.md §11.4) as a table, with names for IDs. */
#include "viz/panels/dock/dock.h"

#include "sim/base/bitset.h"
#include "sim/cluster/admin/nodestext.h"
#include "viz/scene/real.h"
#include "viz/ui/table.h"

#include <stdio.h>

#define PADDING   4.0f
#define COLUMNS   9
#define CELL_SIZE 40
#define ROWS_MAX  256
#define HIDDEN    0.01f /* width of a column for which there is no room */

typedef struct NodesTable {
    char chars[ROWS_MAX][COLUMNS][CELL_SIZE];
    TableCell cells[ROWS_MAX * COLUMNS];
    uint32_t rows;
    int64_t own_row;
} NodesTable;

/* Seconds from the clock of a node (NODE_CLOCK_BASE_MS at the start of the run, if it is right). */
double dock_clock_seconds(const HostState *host, uint64_t node_ms)
{
    uint64_t start_ms = NODE_CLOCK_BASE_MS + (uint64_t)(int64_t)host->clock_ms;
    if (node_ms <= start_ms) return 0;
    return (double)(node_ms - start_ms) / 1000.0;
}

/* --- the table --- */

static void fill(NodesTable *table, uint32_t column, TableTone tone, const char *chars)
{
    char *cell = table->chars[table->rows][column];
    snprintf(cell, CELL_SIZE, "%s", chars);
    table->cells[table->rows * COLUMNS + column] = (TableCell){cell, tone};
}

static void fill_time(NodesTable *table, uint32_t column, const HostState *host, uint64_t node_ms,
                      bool recorded)
{
    char chars[24];
    snprintf(chars, sizeof(chars), "%.3f", dock_clock_seconds(host, node_ms));
    if (!recorded) fill(table, column, TABLE_FAINT, "no data");
    else fill(table, column, TABLE_PLAIN, node_ms == 0 ? "0" : chars);
}

static void fill_slots(const Scene *scene, NodesTable *table, const Belief *belief)
{
    Text text = {0};
    text_append_ranges(&text, bitpool_words(scene->model->state.slots, belief->slots), SLOT_COUNT,
                       ' ');
    fill(table, 8, TABLE_PLAIN, text_chars(&text));
    text_deinit(&text);
}

/* A replica's line shows its primary's epoch, as CLUSTER NODES does (protocol.md §11.4). */
static uint64_t shown_epoch(const TraceState *state, HostId host, const Belief *belief)
{
    bool has_primary = belief->flags & FLAG_REPLICA && belief->primary < state->nodes.count;
    if (!has_primary) return belief->epoch;
    const Belief *primary = state_belief(state, host, belief->primary);
    return primary->known ? primary->epoch : belief->epoch;
}

static void add_row(const Scene *scene, NodesTable *table, HostId host, NodeId node,
                    const Belief *belief)
{
    const TraceState *state = &scene->model->state;
    bool recorded = trace_header(scene->model->trace)->level >= 2;
    bool myself = (belief->flags & FLAG_MYSELF) != 0;
    bool danger = (belief->flags & (FLAG_PFAIL | FLAG_FAIL)) != 0;
    char chars[CELL_SIZE];
    Text text = {0};
    panel_node_name(scene->model, node, &text);
    fill(table, 0, TABLE_PLAIN, text_chars(&text));
    text_clear(&text);
    if (belief->addr < state->addrs.count && belief->addr != ADDR_NONE) {
        const AddrState *addr = &state->addrs.items[belief->addr];
        text_append(&text, "%s:%u", nodestext_ip(addr).chars, addr->port);
    }
    fill(table, 1, TABLE_PLAIN, text_chars(&text));
    text_clear(&text);
    nodestext_flags(belief->flags, &text);
    fill(table, 2, danger ? TABLE_DANGER : TABLE_PLAIN, text_chars(&text));
    text_clear(&text);
    if (belief->primary < state->nodes.count) panel_node_name(scene->model, belief->primary, &text);
    fill(table, 3, TABLE_PLAIN, text.size > 0 ? text_chars(&text) : "-");
    fill_time(table, 4, &state->hosts.items[host], belief->ping_ms, recorded);
    fill_time(table, 5, &state->hosts.items[host], belief->pong_ms, recorded);
    snprintf(chars, sizeof(chars), "%llu", (unsigned long long)shown_epoch(state, host, belief));
    fill(table, 6, TABLE_PLAIN, chars);
    bool up = belief->up || myself;
    fill(table, 7, up ? TABLE_PLAIN : TABLE_DANGER, up ? "connected" : "disconnected");
    fill_slots(scene, table, belief);
    if (myself) table->own_row = table->rows;
    table->rows++;
    text_deinit(&text);
}

static void draw_nodes(const Scene *scene, Rect rect, HostId host)
{
    static const float widths[COLUMNS] = {78, 118, 112, 76, 84, 84, 50, 110, 0};
    static const float narrow[COLUMNS] = {46, 118, 112, 60, HIDDEN, HIDDEN, 48, 104, 0};
    bool is_narrow = rect.w < 700; /* two columns less, and no gaps */
    static const char *const names[COLUMNS] = {
        "node", "address", "flags", "primary", "ping-sent", "pong-recv", "epoch", "link", "slots"};
    TableColumn columns[COLUMNS] = {0};
    float spread = rect.w / 808 < 1 ? 1 : rect.w / 808;
    if (spread > 1.3f) spread = 1.3f;
    for (uint32_t i = 0; i < COLUMNS; i++) {
        columns[i] = (TableColumn){.title = names[i],
                                   .width = is_narrow ? narrow[i] : widths[i] * spread,
                                   .is_strong = i == 2 || i == 8};
    }
    NodesTable *table = mem_alloc(NULL, sizeof(*table));
    uint32_t skip = scene->ui->dock_first;
    table->own_row = -1;
    for (uint32_t i = 0; i < scene->model->state.nodes.count && table->rows < ROWS_MAX; i++) {
        const Belief *belief = panel_belief(scene->model, host, (NodeId)i);
        if (!belief->known || (skip > 0 && skip--)) continue;
        add_row(scene, table, host, (NodeId)i, belief);
    }
    table_draw(&scene->draw, rect,
               &(Table){.columns = columns,
                        .column_count = COLUMNS,
                        .cells = table->cells,
                        .row_count = table->rows,
                        .chosen_row = table->own_row});
    mem_free(NULL, table, sizeof(*table));
}

void dock_inspector(const Scene *scene, Rect rect)
{
    HostId host = scene->ui->selected;
    if (real_is_program(host)) {
        dock_program(scene, rect, host);
        return;
    }
    bool is_host = host < scene->model->state.hosts.count;
    if (is_host && scene->model->state.hosts.items[host].status == PROCESS_NEVER)
        dock_client(scene, rect, host);
    else if (is_host && panel_is_running(scene->model, host))
        draw_nodes(scene, rect_inset(rect, PADDING, 6), host);
    else dock_sentence(scene, rect, "Select a running node to see its `CLUSTER NODES`.");
}
