/* reports.h -- A ReportMatrix stores the failure reports that one process holds as bits, with a row for each reporter
 * and a column for each peer.
 *
 * A partition of 1,000 nodes has 120 million reports. Rows exist only for nodes that have reported, and are only as
 * wide as the highest peer needs. */
#ifndef TRACE_REPORTS_H
#define TRACE_REPORTS_H

#include "sim/base/array.h"
#include "sim/trace/nodeset.h"

typedef struct Report {
    NodeId peer;     /* the node that is said to be failing */
    NodeId reporter; /* the node that reports the peer as failing */
} Report;

/* A zeroed ReportMatrix is valid, and holds no failure reports. */
typedef struct ReportMatrix {
    uint32_t count; /* the number of failure reports in the matrix */
    uint32_t width; /* the number of 64-bit words in each row */
    uint32_t row_count, row_capacity;
    uint64_t *words;
    /* by a reporter's NodeId: 1 + the matrix row with its failure reports, or 0 if it has none */
    ARRAY_OF(uint16_t) row_of;
} ReportMatrix;

void reports_deinit(Mem *mem, ReportMatrix *reports); /* leaves the matrix empty and usable */
void reports_clear(ReportMatrix *reports);            /* keeps its memory */
void reports_copy(Mem *mem, ReportMatrix *to, const ReportMatrix *from);

/* These add or remove the reports of one reporter about a bit set of peers. Added reports must all be absent before,
 * and removed ones must all be present. */
void reports_add_row(Mem *mem, ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                     uint32_t word_count);
void reports_remove_row(ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                        uint32_t word_count);
void reports_add(Mem *mem, ReportMatrix *reports, Report report);
void reports_remove(ReportMatrix *reports, Report report);

/* Returns the bit set (reports->width words) of the peers that `reporter` reports as failing; NULL if it has no row. */
static inline const uint64_t *reports_row(const ReportMatrix *reports, uint32_t reporter)
{
    if (reporter >= reports->row_of.count || reports->row_of.items[reporter] == 0) return NULL;
    return reports->words + (size_t)(reports->row_of.items[reporter] - 1) * reports->width;
}

static inline bool reports_has(const ReportMatrix *reports, Report report)
{
    const uint64_t *row = reports_row(reports, report.reporter);
    return row && report.peer / 64u < reports->width && bitset_has(row, report.peer);
}

uint32_t reports_count_about(const ReportMatrix *reports, NodeId peer);
/* Sets *peers to the nodes that at least one reporter reports as failing. */
void reports_subjects(const ReportMatrix *reports, NodeSet *peers);

/* reports_next iterates over failure reports from this value, by reporter and then peer; it is false at the end. */
#define REPORT_START ((Report){NODE_NONE, NODE_NONE})
bool reports_next(const ReportMatrix *reports, Report *report);
/* Finds a report that `a` has and `b` lacks; false if there is none. */
bool reports_find_extra(const ReportMatrix *a, const ReportMatrix *b, Report *extra);

/* These write and read the matrix in a keyframe. Decoding adds to an empty matrix, and sets reader->failed if the bytes
 * are malformed. */
void reports_encode(const ReportMatrix *reports, ByteWriter *out);
void reports_decode(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports);
/* Reads failure reports as keyframes of trace format 1 store them: as a list of pairs of nodes, which may be empty. */
void reports_decode_list(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports);

#endif
