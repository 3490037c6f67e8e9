/* beats.h -- This module divides the trace of a lesson into beats, the steps through which a learner moves
 * (docs/reference/lua.md#lessons). A beat has a sentence, a figure, and a range of records that it animates. */
#ifndef SCENE_BEATS_H
#define SCENE_BEATS_H

#include "sim/trace/moment.h"
#include "viz/scene/record_lists.h"

typedef enum BeatKind {
    BEAT_SENTENCE, /* begins at a SAY record */
    BEAT_QUESTION, /* begins at a PREDICT record */
    BEAT_VERDICT,  /* begins at the OUTCOME of an earlier beat's question */
    BEAT_TURN,     /* begins at a TURN record; it has no animation of its own */
    BEAT_SCENE     /* begins at a SCENE record of a learner's try */
} BeatKind;

typedef struct Beat {
    BeatKind kind;
    Moment begin, end; /* the range that it animates */
    uint64_t figure;   /* the FIGURE record in force; 0: none */
    uint64_t messages; /* it shows the messages after this record */
    uint64_t question; /* the PREDICT record; 0 for a sentence */
    uint64_t outcome;  /* the OUTCOME or VERDICT record that belongs to this beat; else 0 */
} Beat;

typedef ARRAY_OF(Beat) Beats;

/* Replaces *beats with the beats that have ended. `last` is the end of the script, or NULL while the script runs. */
void beats_read(Beats *beats, const RecordLists *records, const Moment *last);
/* Like beats_read, but reads up to the TURN record `turn`, and then the scenes of its try, if any. Returns the index of
 * the turn's beat. */
uint32_t beats_read_try(Beats *beats, const RecordLists *records, uint64_t turn);
/* Returns the beat's sentence, question or caption, with markup; empty for a turn. */
TraceText beat_text(const Trace *trace, const Beat *beat);
/* Whether a record after this one begins or ends a beat. */
bool beats_change_after(const RecordLists *records, uint64_t seq);
/* The index of the last beat that begins at or before a record; 0 if there is none. */
uint32_t beats_find(const Beats *beats, uint64_t seq);
/* Returns true if a record belongs to a beat, and false if it is backstage. */
bool beats_show(const Beats *beats, uint64_t seq);

#endif
