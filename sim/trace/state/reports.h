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
    NodeId reporter; /* the node that says so */
} Report;

/* All zero is empty. */
typedef struct ReportMatrix {
    uint32_t count; /* of reports */
    uint32_t width; /* words of a row */
    uint32_t row_count, row_capacity;
    uint64_t *words;
    ARRAY_OF(uint16_t) row_of; /* by reporter: 1 + its row, or 0 */
} ReportMatrix;

void reports_deinit(Mem *mem, ReportMatrix *reports); /* leaves it empty and usable */
void reports_clear(ReportMatrix *reports);            /* keeps the memory */
void reports_copy(Mem *mem, ReportMatrix *to, const ReportMatrix *from);

/* These add or remove the reports of one reporter about a bit set of peers. Added reports must all be absent before,
 * and removed ones must all be present. */
void reports_add_row(Mem *mem, ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                     uint32_t word_count);
void reports_remove_row(ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                        uint32_t word_count);
void reports_add(Mem *mem, ReportMatrix *reports, Report report);
void reports_remove(ReportMatrix *reports, Report report);

/* The peers that a node reports, in `width` words; NULL if it has no row. */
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
/* The peers about which there is a report. */
void reports_subjects(const ReportMatrix *reports, NodeSet *peers);

/* reports_next advances *report, by reporter and then by peer; false at the end. Begin with REPORT_START. */
#define REPORT_START ((Report){NODE_NONE, NODE_NONE})
bool reports_next(const ReportMatrix *reports, Report *report);
/* Finds a report that `a` has and `b` lacks; false if there is none. */
bool reports_find_extra(const ReportMatrix *a, const ReportMatrix *b, Report *extra);

/* These write and read the matrix in a keyframe. Decoding adds to an empty matrix, and sets reader->failed if the bytes
 * are malformed. */
void reports_encode(const ReportMatrix *reports, ByteWriter *out);
void reports_decode(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports);
/* Reads the reports as keyframes of format 1 store them: as a list of pairs, which may be empty. */
void reports_decode_list(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports);

#endif
