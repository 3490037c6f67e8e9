/* report_table.h -- the failure reports that a node holds (protocol.md §5.2). failure.c has what follows from them.
 *
 * The table has a row for each reporter, a column for each subject, and a time in each cell. An expired report stays
 * until the reports are counted. */
#ifndef CLUSTER_REPORT_TABLE_H
#define CLUSTER_REPORT_TABLE_H

#include "sim/cluster/node.h"
#include "sim/cluster/fast/report_tile.h"

/* Adds or refreshes a report; true when it is new (clusterNodeAddFailureReport). */
bool failure_report_add(Node *self, NodeId peer, NodeId reporter, NodeEnv *env);
bool failure_report_remove(Node *self, NodeId peer, NodeId reporter, NodeEnv *env);
/* Valid reports about the peer, after dropping those older than 2T (clusterNodeFailureReportsCount). */
uint32_t failure_report_count(Node *self, NodeId peer, NodeEnv *env);
/* Forgets reports about a peer, and those it made (clusterDelNode). */
void failure_forget(Node *self, NodeId node, NodeEnv *env);
/* Adds every report held to an empty matrix: for keyframes and tests. */
void failure_list_reports(const Node *self, ReportMatrix *reports, Mem *mem);
void failure_deinit(Node *self, Mem *mem);

/* False if it is certain that no report has expired. */
bool failure_reports_may_expire(const Node *self, const NodeEnv *env);

/* False if it is certain that this node has made none of the reports. */
static inline bool failure_may_have_reported(const Node *self, NodeId reporter)
{
    const ReportTable *table = &self->report_table;
    return reporter < table->capacity && table->row_oldest_ms[reporter] != 0;
}

static inline uint16_t report_column(const Node *self, NodeId peer)
{
    const ReportTable *table = &self->report_table;
    return peer < table->capacity ? table->column_of[peer] : REPORT_COLUMN_NONE;
}

/* Is there a report, be it expired? The reporter must be one of whom failure_may_have_reported holds. */
static inline bool failure_has_report(const Node *self, NodeId peer, NodeId reporter)
{
    uint16_t column = report_column(self, peer);
    if (column == REPORT_COLUMN_NONE) return false;
    const ReportTile *tile = self->report_table.pages.items[column / TILE_COLUMNS].tiles[reporter];
    return tile_has(tile, column % TILE_COLUMNS);
}

/* Reports about the peer, expired ones included. */
static inline uint32_t failure_reports_held(const Node *self, NodeId peer)
{
    uint16_t column = report_column(self, peer);
    return column == REPORT_COLUMN_NONE ? 0 : self->report_table.columns.items[column].count;
}

/* --- batches: the changes of one gossip section, with one write to the reporter's tiles --- */

typedef union ColumnSet {
    uint64_t words[BITSET_WORDS(NODES_MAX)];
    TileCells tiles[NODES_MAX / TILE_COLUMNS];
} ColumnSet;

/* While a batch is open, reports may be counted, but not changed in another way. */
typedef struct ReportBatch {
    NodeId reporter; /* NODE_NONE: the batch holds nothing, and takes no changes */
    bool has_renewed;
    uint16_t used_before; /* no column before this one is free */
    ColumnSet held;       /* may also be read at REPORT_COLUMN_NONE % NODES_MAX */
    ColumnSet renewed, removed;
} ReportBatch;

/* Only if the table is in use, and counting drops no report. */
bool failure_batch_is_possible(const Node *self, const NodeEnv *env);
void failure_batch_begin(const Node *self, NodeId reporter, ReportBatch *batch);
/* As failure_report_add and failure_report_remove. */
bool failure_batch_add(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env);
bool failure_batch_remove(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env);
void failure_batch_end(Node *self, const ReportBatch *batch, NodeEnv *env);

#endif
