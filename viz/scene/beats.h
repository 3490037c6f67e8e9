/* beats.h -- This module divides the trace of a lesson into beats, the steps through which a learner moves
 * (docs/reference/lua-lessons.md#lessons). A beat has a sentence, a figure, and a range of records that it animates. */
#ifndef SCENE_BEATS_H
#define SCENE_BEATS_H

#include "sim/trace/moment.h"
#include "viz/scene/record_lists.h"

typedef enum BeatKind {
    BEAT_SENTENCE, /* begins at a SAY record */
    BEAT_QUESTION, /* begins at a PREDICT record */
    BEAT_VERDICT, /* reveals the answer to an earlier beat's question; begins at an OUTCOME record */
    BEAT_TURN,    /* a task for the learner; begins at a TURN record, and has no animation */
    BEAT_SCENE    /* one part of the playback of a learner's try; begins at a SCENE record */
} BeatKind;

typedef struct Beat {
    BeatKind kind;
    Moment begin, end; /* the part of the trace that the beat animates */
    uint64_t figure;   /* the last FIGURE record before the beat, which selects its figure, or 0 */
    uint64_t messages; /* the figure shows only messages sent after this record */
    uint64_t question; /* the PREDICT record of the beat's question; 0 if it has none */
    uint64_t outcome;  /* the OUTCOME or VERDICT record that belongs to this beat; else 0 */
} Beat;

typedef ARRAY_OF(Beat) Beats;

/* Replaces *beats with the beats that have ended. `last` is the end of the script, or NULL while the script runs. */
void beats_read(Beats *beats, const RecordLists *records, const Moment *last);
/* Replaces *beats with the lesson's beats up to the learner's task at record `turn`, followed by the beats that play
 * the learner's try, if any. Returns the index of the task's beat. */
uint32_t beats_read_try(Beats *beats, const RecordLists *records, uint64_t turn);
/* Returns the beat's sentence, question or caption, with markup; empty if the beat is a task for the learner. */
TraceText beat_text(const Trace *trace, const Beat *beat);
/* Returns true if the trace has a record after record `seq` that begins or ends a beat. */
bool beats_change_after(const RecordLists *records, uint64_t seq);
/* The index of the last beat that begins at or before a record; 0 if there is none. */
uint32_t beats_find(const Beats *beats, uint64_t seq);
/* Returns true if record `seq` belongs to a beat, and false if it lies in a part that the learner does not see. */
bool beats_show(const Beats *beats, uint64_t seq);

#endif
