/* report_table.c -- see report_table.h.
 *
 * Each column, each row and the whole table keep a lower bound for the times of their reports, so that counting seldom
 * has to read the reports themselves. */
#include "sim/cluster/fast/report_table.h"

#include "sim/cluster/fast/large.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/log/report_notes.h"
#include "sim/cluster/fast/report_tile.h"
#include "sim/config/rule.h"

#include <string.h>

#define REPORT_VALIDITY_MULT 2 /* node timeouts until expiry (CLUSTER_FAIL_REPORT_VALIDITY_MULT) */

/* --- memory --- */

static void table_reserve(Node *self, Mem *mem)
{
    ReportTable *table = &self->report_table;
    uint32_t old = table->capacity, size = self->capacity;
    for (uint32_t i = 0; i < table->pages.count; i++) {
        table->pages.items[i].tiles =
            mem_resize(mem, table->pages.items[i].tiles, old * sizeof(ReportTile *),
                       size * sizeof(ReportTile *));
    }
    table->row_oldest_ms =
        mem_resize(mem, table->row_oldest_ms, old * sizeof(NodeMs), size * sizeof(NodeMs));
    table->column_of =
        mem_resize(mem, table->column_of, old * sizeof(uint16_t), size * sizeof(uint16_t));
    for (uint32_t i = old; i < size; i++) table->column_of[i] = REPORT_COLUMN_NONE;
    table->capacity = size;
}

void failure_deinit(Node *self, Mem *mem)
{
    ReportTable *table = &self->report_table;
    for (uint32_t page = 0; page < table->pages.count; page++) {
        ReportTile **tiles = table->pages.items[page].tiles;
        for (uint32_t i = 0; i < table->capacity; i++) tile_free(tiles[i], mem);
        mem_free(mem, tiles, table->capacity * sizeof(ReportTile *));
    }
    mem_free(mem, table->row_oldest_ms, table->capacity * sizeof(NodeMs));
    mem_free(mem, table->column_of, table->capacity * sizeof(uint16_t));
    array_deinit(mem, &table->pages);
    array_deinit(mem, &table->columns);
    *table = (ReportTable){0};
}

/* Assigns a column of the table of failure reports to the reports about `peer`: the first free one from `at` on. */
static uint16_t take_column(Node *self, NodeId peer, uint16_t at, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    while (at < table->columns.count && table->columns.items[at].peer != NODE_NONE) at++;
    if (at == table->columns.count) array_push(env->mem, &table->columns, (ReportColumn){0});
    if (at / TILE_COLUMNS == table->pages.count) {
        ReportPage page = {mem_alloc(env->mem, table->capacity * sizeof(ReportTile *))};
        array_push(env->mem, &table->pages, page);
    }
    table->columns.items[at] = (ReportColumn){.peer = peer, .oldest_ms = env->now_ms};
    table->column_of[peer] = at;
    peer_refresh(self, peer); /* gossip about a peer with failure reports needs the full rules */
    return at;
}

static ReportTile **tile_of(const ReportTable *table, uint32_t column, uint32_t reporter)
{
    return &table->pages.items[column / TILE_COLUMNS].tiles[reporter];
}

static NodeMs time_of(const ReportTable *table, uint32_t column, uint32_t reporter)
{
    return tile_time(*tile_of(table, column, reporter), column % TILE_COLUMNS);
}

/* --- adding and removing --- */

/* Returns the time for a new failure report. Valkey rounds it up to a whole second, which delays the expiry. */
static NodeMs report_time(const NodeEnv *env)
{
    return rule_on(env->rules, RULE_REPORTS_ROUNDED) ? env->now_ms / 1000 * 1000 + 999
                                                     : env->now_ms;
}

/* Returns the table column that holds the failure reports about `peer`, and assigns one if it has none. */
static inline uint16_t column_for(Node *self, NodeId peer, uint16_t *used_before, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    uint16_t column = table->column_of[peer];
    if (column == REPORT_COLUMN_NONE)
        column = *used_before = take_column(self, peer, *used_before, env);
    /* The clock may have been set back, so the new report can be the oldest. */
    report_lower_oldest(&table->columns.items[column].oldest_ms, env->now_ms);
    report_lower_oldest(&table->oldest_ms, env->now_ms);
    return column;
}

static inline void count_added(Node *self, uint32_t column, Report report, NodeEnv *env)
{
    self->report_table.columns.items[column].count++;
    self->report_table.count++;
    report_notes_add(self, true, report, env);
}

/* Counts and traces the removal of a failure report. Frees the table column of its subject if that was the last. */
static inline void count_removed(Node *self, uint32_t column, uint32_t reporter, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    ReportColumn *entry = &table->columns.items[column];
    NodeId peer = entry->peer;
    SIM_ASSERT(entry->count > 0);
    if (--table->count == 0) table->oldest_ms = 0;
    report_notes_add(self, false, (Report){peer, (NodeId)reporter}, env);
    if (--entry->count > 0) return;
    table->column_of[peer] = REPORT_COLUMN_NONE;
    entry->peer = NODE_NONE;
    peer_refresh(self, peer);
}

bool failure_report_add(Node *self, NodeId peer, NodeId reporter, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    SIM_ASSERT(peer_known(self, peer) && peer_known(self, reporter));
    if (table->capacity < self->capacity) table_reserve(self, env->mem);
    uint16_t used_before = 0, column = column_for(self, peer, &used_before, env);
    ReportTile **tile = tile_of(table, column, reporter);
    bool is_new = !tile_has(*tile, column % TILE_COLUMNS);
    report_lower_oldest(&table->row_oldest_ms[reporter], env->now_ms);
    tile_set(tile, column % TILE_COLUMNS, report_time(env), env->mem);
    if (is_new) count_added(self, column, (Report){peer, reporter}, env);
    return is_new;
}

static void erase(Node *self, uint32_t column, uint32_t reporter, NodeEnv *env)
{
    tile_clear(tile_of(&self->report_table, column, reporter), column % TILE_COLUMNS, env->mem);
    count_removed(self, column, reporter, env);
}

/* --- expiry (clusterNodeCleanupFailureReports) --- */

static bool is_expired(const Node *self, NodeMs time_ms, const NodeEnv *env)
{
    return clock_since(env->now_ms, time_ms) > self->cfg.node_timeout_ms * REPORT_VALIDITY_MULT;
}

/* Drops `reporter`'s failure report about the peer of `column` if expired; else lowers *oldest_ms to its time. */
static void expire_cell(Node *self, uint32_t column, uint32_t reporter, NodeMs *oldest_ms,
                        NodeEnv *env)
{
    NodeMs time_ms = time_of(&self->report_table, column, reporter);
    if (time_ms == 0) return;
    if (is_expired(self, time_ms, env)) erase(self, column, reporter, env);
    else report_lower_oldest(oldest_ms, time_ms);
}

static void expire_column(Node *self, uint16_t column, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    NodeMs *oldest_ms = &table->columns.items[column].oldest_ms;
    *oldest_ms = env->now_ms;
    for (uint32_t i = 0; i < table->capacity; i++) expire_cell(self, column, i, oldest_ms, env);
}

static void expire_tile(Node *self, uint32_t first_column, uint32_t reporter, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    ReportTile **tile = tile_of(table, first_column, reporter);
    NodeMs limit_ms = env->now_ms - self->cfg.node_timeout_ms * REPORT_VALIDITY_MULT;
    TileCells expired = tile_cells_before(*tile, limit_ms, &table->row_oldest_ms[reporter]);
    tile_clear_all(tile, &expired, env->mem);
    for (uint32_t i = 0; i < TILE_WORDS; i++) {
        for (uint64_t left = expired.words[i]; left != 0; left &= left - 1)
            count_removed(self, first_column + 64 * i + (uint32_t)__builtin_ctzll(left), reporter,
                          env);
    }
}

#define ROW_BLOCK 16 /* reporters checked at once for expired reports; divides Node.capacity */

/* Returns the least nonzero time among ROW_BLOCK times, or 0. Subtracting 1 turns 0 into the largest value, so the loop
 * needs no branch and can be vectorized. */
static NodeMs oldest_of_block(const NodeMs *times_ms)
{
    NodeMs least = UINT32_MAX;
    for (uint32_t i = 0; i < ROW_BLOCK; i++)
        least = times_ms[i] - 1 < least ? times_ms[i] - 1 : least;
    return least + 1;
}

static void expire_block(Node *self, uint32_t first, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    for (uint32_t reporter = first; reporter < first + ROW_BLOCK; reporter++) {
        NodeMs *oldest_ms = &table->row_oldest_ms[reporter];
        if (*oldest_ms != 0 && is_expired(self, *oldest_ms, env)) {
            *oldest_ms = 0;
            for (uint32_t column = 0; column < table->columns.count; column += TILE_COLUMNS)
                expire_tile(self, column, reporter, env);
        }
        if (*oldest_ms != 0) report_lower_oldest(&table->oldest_ms, *oldest_ms);
    }
}

static void expire_rows(Node *self, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    SIM_ASSERT(table->capacity % ROW_BLOCK == 0);
    table->oldest_ms = 0;
    for (uint32_t first = 0; first < table->capacity; first += ROW_BLOCK) {
        NodeMs oldest_ms = oldest_of_block(&table->row_oldest_ms[first]);
        if (oldest_ms == 0) continue;
        if (is_expired(self, oldest_ms, env)) expire_block(self, first, env);
        else report_lower_oldest(&table->oldest_ms, oldest_ms);
    }
}

bool failure_reports_may_expire(const Node *self, const NodeEnv *env)
{
    return self->report_table.count > 0 && is_expired(self, self->report_table.oldest_ms, env);
}

/* Drops the expired failure reports about the peer of this column; in a large cluster, those about all peers. */
static void expire(Node *self, uint16_t column, NodeEnv *env)
{
    const ReportTable *table = &self->report_table;
    if (!failure_reports_may_expire(self, env)) return;
    if (node_is_in_large_cluster(self)) expire_rows(self, env);
    else if (is_expired(self, table->columns.items[column].oldest_ms, env))
        expire_column(self, column, env);
    else return;
    report_notes_end(env);
}

uint32_t failure_report_count(Node *self, NodeId peer, NodeEnv *env)
{
    uint16_t column = report_column(self, peer);
    if (column == REPORT_COLUMN_NONE) return 0;
    expire(self, column, env);
    return self->report_table.columns.items[column].count;
}

bool failure_report_remove(Node *self, NodeId peer, NodeId reporter, NodeEnv *env)
{
    const ReportTable *table = &self->report_table;
    uint16_t column = report_column(self, peer);
    if (column == REPORT_COLUMN_NONE || reporter >= table->capacity) return false;
    if (time_of(table, column, reporter) == 0) return false;
    erase(self, column, reporter, env);
    failure_report_count(self, peer, env);
    return true;
}

void failure_forget(Node *self, NodeId node, NodeEnv *env)
{
    const ReportTable *table = &self->report_table;
    uint16_t column = report_column(self, node);
    for (uint32_t i = 0; column != REPORT_COLUMN_NONE && i < table->capacity; i++) {
        if (time_of(table, column, i) != 0) erase(self, column, i, env);
    }
    for (uint32_t i = 0; i < table->columns.count; i++) {
        NodeId peer = table->columns.items[i].peer;
        if (peer != NODE_NONE) failure_report_remove(self, peer, node, env);
    }
    report_notes_end(env);
}

/* --- batches --- */

bool failure_batch_is_possible(const Node *self, const NodeEnv *env)
{
    const ReportTable *table = &self->report_table;
    return table->count > 0 && table->capacity == self->capacity &&
           !failure_reports_may_expire(self, env);
}

void failure_batch_begin(const Node *self, NodeId reporter, ReportBatch *batch)
{
    const ReportTable *table = &self->report_table;
    batch->reporter = reporter;
    batch->has_renewed = false;
    batch->used_before = 0;
    batch->held.words[REPORT_COLUMN_NONE % NODES_MAX / 64] = 0;
    for (uint32_t page = 0; page * TILE_COLUMNS < table->capacity; page++) {
        bool is_used = reporter != NODE_NONE && page < table->pages.count;
        batch->held.tiles[page] =
            tile_cells(is_used ? table->pages.items[page].tiles[reporter] : NULL);
        batch->renewed.tiles[page] = batch->removed.tiles[page] = (TileCells){{0}};
    }
}

bool failure_batch_add(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env)
{
    uint16_t column = column_for(self, peer, &batch->used_before, env);
    batch->has_renewed = true;
    bitset_add(batch->renewed.words, column);
    if (bitset_has(batch->held.words, column)) return false;
    bitset_add(batch->held.words, column);
    count_added(self, column, (Report){peer, batch->reporter}, env);
    return true;
}

bool failure_batch_remove(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env)
{
    uint16_t column = self->report_table.column_of[peer];
    if (column == REPORT_COLUMN_NONE || !bitset_has(batch->held.words, column)) return false;
    bitset_remove(batch->held.words, column);
    bitset_remove(batch->renewed.words, column);
    bitset_add(batch->removed.words, column);
    batch->used_before = 0;
    count_removed(self, column, batch->reporter, env);
    return true;
}

void failure_batch_end(Node *self, const ReportBatch *batch, NodeEnv *env)
{
    ReportTable *table = &self->report_table;
    if (batch->reporter == NODE_NONE) return;
    if (batch->has_renewed)
        report_lower_oldest(&table->row_oldest_ms[batch->reporter], env->now_ms);
    for (uint32_t page = 0; page < table->pages.count; page++) {
        ReportTile **tile = &table->pages.items[page].tiles[batch->reporter];
        tile_clear_all(tile, &batch->removed.tiles[page], env->mem);
        tile_set_all(tile, &batch->renewed.tiles[page], report_time(env), env->mem);
    }
}

/* --- listing all reports --- */

/* Adds the nodes that `reporter` has reported as failing to the set `peers`. Returns false if there are none. */
static bool list_row(const ReportTable *table, uint32_t reporter, uint64_t *peers)
{
    bool any = false;
    for (uint32_t page = 0; page < table->pages.count; page++) {
        const ReportTile *tile = table->pages.items[page].tiles[reporter];
        const ReportColumn *columns = &table->columns.items[page * TILE_COLUMNS];
        if (!tile) continue;
        TileCells cells = tile_cells(tile);
        for (uint32_t i = 0; i < TILE_WORDS; i++) {
            for (uint64_t left = cells.words[i]; left != 0; left &= left - 1)
                bitset_add(peers, columns[64 * i + (uint32_t)__builtin_ctzll(left)].peer);
        }
        any = true;
    }
    return any;
}

void failure_list_reports(const Node *self, ReportMatrix *reports, Mem *mem)
{
    const ReportTable *table = &self->report_table;
    uint64_t peers[BITSET_WORDS(NODES_MAX)] = {0};
    uint32_t words = BITSET_WORDS(table->capacity);
    for (uint32_t reporter = 0; table->count > 0 && reporter < table->capacity; reporter++) {
        if (!list_row(table, reporter, peers)) continue;
        reports_add_row(mem, reports, (NodeId)reporter, peers, words);
        memset(peers, 0, words * sizeof(peers[0]));
    }
}
