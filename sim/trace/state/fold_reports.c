/* fold_reports.c -- This file applies records of failure reports to a TraceState, after checking each as a whole. */
#include "sim/trace/state/fold.h"

#include "sim/trace/record.h"
#include "sim/trace/report_change.h"

/* Returns the first peer for which the change adds a failure report by `reporter` that already exists, or removes one
 * that does not exist. Returns NODE_NONE if there is no such conflict. */
static NodeId find_conflict(const ReportMatrix *reports, NodeId reporter,
                            const ReportChange *change, uint32_t first_word)
{
    const uint64_t *row = reports_row(reports, reporter);
    for (uint32_t i = first_word; i < change->peers.word_count; i++) {
        uint64_t held = row && i < reports->width ? row[i] : 0;
        uint64_t wrong = change->peers.words[i] & (change->added ? held : ~held);
        if (wrong != 0) return (NodeId)(i * 64 + (uint32_t)__builtin_ctzll(wrong));
    }
    return NODE_NONE;
}

static bool can_follow(const ReportMatrix *reports, const ReportChange *change,
                       const TraceRecord *record, Error *err)
{
    uint32_t first_word = nodeset_next(&change->peers, 0) / 64u;
    for (NodeId reporter = nodeset_next(&change->reporters, 0); reporter != NODE_NONE;
         reporter = nodeset_next(&change->reporters, reporter + 1u)) {
        NodeId peer = find_conflict(reports, reporter, change, first_word);
        if (peer == NODE_NONE) continue;
        return fold_refuse(err, record, "node %u's report on node %u is %s", reporter, peer,
                           change->added ? "already present" : "not present");
    }
    return true;
}

/* Adds or removes the failure reports of `change` in a process's bit matrix of reports. */
static void apply(Mem *mem, ReportMatrix *reports, const ReportChange *change)
{
    const NodeSet *peers = &change->peers;
    NodeId peer = nodeset_next(peers, 0);
    bool is_column = nodeset_next(peers, peer + 1u) == NODE_NONE;
    for (NodeId reporter = nodeset_next(&change->reporters, 0); reporter != NODE_NONE;
         reporter = nodeset_next(&change->reporters, reporter + 1u)) {
        if (is_column && change->added) reports_add(mem, reports, (Report){peer, reporter});
        else if (is_column) reports_remove(reports, (Report){peer, reporter});
        else if (change->added)
            reports_add_row(mem, reports, reporter, peers->words, peers->word_count);
        else reports_remove_row(reports, reporter, peers->words, peers->word_count);
    }
}

bool fold_reports(TraceState *state, const TraceRecord *record, Error *err)
{
    HostState *row = fold_process(state, record, err);
    if (!row) return false;
    ReportChange change;
    if (!report_change_read(record, state->nodes.count, &change))
        return fold_refuse(err, record, "a report needs a peer and a reporter that are defined");
    if (!can_follow(&row->reports, &change, record, err)) return false;
    apply(state->mem, &row->reports, &change);
    return true;
}
