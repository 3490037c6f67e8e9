/* file_check.h -- the checks that records and keyframes of a file pass before a trace holds them; private to sim/trace.
 *
 * Each returns false and a reason without a place in the file. */
#ifndef TRACE_FILE_CHECK_H
#define TRACE_FILE_CHECK_H

#include "sim/trace/file/codec.h"
#include "sim/trace/state/state.h"

typedef enum FileCheckDepth {
    FILE_CHECK_ALL,
    /* Failure reports are checked for their form, but not folded: they are most of a large trace, and only a reader
     * that folds them itself depends on their order (trace_fold). Nor are the beliefs of time 0 about other nodes. */
    FILE_CHECK_OUTLINE
} FileCheckDepth;

typedef struct FileCheck {
    Trace *trace;
    FileCheckDepth depth;
    TraceState folded;  /* the records so far */
    TraceState decoded; /* room for a keyframe */
} FileCheck;

void file_check_init(FileCheck *check, Trace *trace, FileCheckDepth depth);
void file_check_deinit(FileCheck *check);

/* Decodes the next record, folds it, and appends it to the trace. */
bool file_check_record(FileCheck *check, CodecReader *reader, Error *err);
/* Compares a keyframe with the records so far, and appends it to the trace. Needs FILE_CHECK_ALL. */
bool file_check_keyframe(FileCheck *check, const uint8_t *bytes, size_t size, Error *err);

/* A hash of all that readers of a state take for granted about the records: everything but the failure reports and
 * the beliefs about other nodes. */
uint64_t file_check_outline(const TraceState *state);
/* Decodes the keyframe after record `seq`, whose records had this outline, and checks that it is a possible state. */
bool file_check_lone_keyframe(const Trace *trace, uint64_t seq, uint64_t outline,
                              const ByteWriter *bytes, TraceState *state, Error *err);

#endif
