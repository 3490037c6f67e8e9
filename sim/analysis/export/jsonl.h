/* jsonl.h -- This module exports a trace as JSON lines for other programs: a header, then one object for each record
 * (docs/reference/trace.md §8).
 *
 *     {"format":"slotscope-trace","version":1,"seed":"7","level":2,...}
 *     {"seq":812,"time":12460000000,"cause":790,"host":"n2","type":"SUSPECTED","peer":"n1","silence":"5100000000"}
 *
 * Hosts, nodes, addresses and slot sets are written by name. seq, cause and the record's time are numbers, since they
 * stay below 2^53; every other 64-bit value is a string, because most JSON readers keep numbers as doubles. Bytes that
 * are not UTF-8 become U+FFFD. */
#ifndef ANALYSIS_EXPORT_JSONL_H
#define ANALYSIS_EXPORT_JSONL_H

#include "sim/trace/trace.h"

/* An ExportSink receives the exported lines. Embed it as the first member of your own struct. */
typedef struct ExportSink ExportSink;
struct ExportSink {
    /* Receives one or more whole lines, and returns false to end the export. */
    bool (*write)(ExportSink *sink, const char *chars, size_t size);
};

/* Writes every record in order, in pieces of about 64 kB. Returns false and sets *err if the sink refuses a piece. */
[[nodiscard]] bool export_jsonl(const Trace *trace, ExportSink *sink, Error *err);

#endif
