/* report_table.h -- This module stores the failure reports that a node holds (protocol.md §5.2), compactly enough for
 * thousands of nodes. failure.c decides what follows from them.
 *
 * The table has a row for each reporter, a column for each subject, and a time in each cell. An expired report stays
 * until the reports are counted. */
#ifndef CLUSTER_REPORT_TABLE_H
#define CLUSTER_REPORT_TABLE_H

#include "sim/cluster/node.h"
#include "sim/cluster/fast/report_tile.h"

/* Adds or refreshes a failure report, and returns true if it is new (Redis: clusterNodeAddFailureReport). */
bool failure_report_add(Node *self, NodeId peer, NodeId reporter, NodeEnv *env);
bool failure_report_remove(Node *self, NodeId peer, NodeId reporter, NodeEnv *env);
/* Drops the reports about the peer that are older than twice the node timeout, and returns the number of the others
 * (clusterNodeFailureReportsCount). */
uint32_t failure_report_count(Node *self, NodeId peer, NodeEnv *env);
/* Removes the failure reports about `node`, and those that it has made (Redis: clusterDelNode). */
void failure_forget(Node *self, NodeId node, NodeEnv *env);
/* Copies all failure reports that the node holds into *reports, which must be empty. Used for keyframes and tests. */
void failure_list_reports(const Node *self, ReportMatrix *reports, Mem *mem);
void failure_deinit(Node *self, Mem *mem);

/* Returns false if it is certain that no report has expired. */
bool failure_reports_may_expire(const Node *self, const NodeEnv *env);

/* Returns false if it is certain that the table holds no report by `reporter`. */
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

/* Returns true if the report exists, even if it has expired. Requires failure_may_have_reported(self, reporter). */
static inline bool failure_has_report(const Node *self, NodeId peer, NodeId reporter)
{
    uint16_t column = report_column(self, peer);
    if (column == REPORT_COLUMN_NONE) return false;
    const ReportTile *tile = self->report_table.pages.items[column / TILE_COLUMNS].tiles[reporter];
    return tile_has(tile, column % TILE_COLUMNS);
}

/* Returns the number of reports about the peer, including expired ones. */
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

/* Collects changes to one reporter's failure reports. Meanwhile, reports may be counted, but not changed otherwise. */
typedef struct ReportBatch {
    NodeId reporter; /* the author of the changed failure reports; NODE_NONE forbids changes */
    bool has_renewed;
    uint16_t used_before; /* the search for a free column of the report table starts here */
    /* The peers that the reporter currently reports as failing, a bit for each one's column in the table of reports.
     * The bit for a peer without a column (REPORT_COLUMN_NONE % NODES_MAX) is initialized too, to avoid a branch. */
    ColumnSet held;
    ColumnSet renewed, removed;
} ReportBatch;

/* Returns true if failure reports can be changed in bulk: some exist, none has expired, and the table need not grow. */
bool failure_batch_is_possible(const Node *self, const NodeEnv *env);
void failure_batch_begin(const Node *self, NodeId reporter, ReportBatch *batch);
/* Adds or refreshes the failure report about `peer` by the batch's reporter. Returns true if it is new. */
bool failure_batch_add(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env);
bool failure_batch_remove(Node *self, NodeId peer, ReportBatch *batch, NodeEnv *env);
void failure_batch_end(Node *self, const ReportBatch *batch, NodeEnv *env);

#endif
