/* beats.h -- the beats of a lesson, as its trace records them (docs/reference/lua.md#lessons). */
#ifndef SCENE_BEATS_H
#define SCENE_BEATS_H

#include "sim/trace/moment.h"
#include "viz/scene/record_lists.h"

typedef enum BeatKind {
    BEAT_SENTENCE, /* begins at a SAY */
    BEAT_QUESTION, /* at a PREDICT */
    BEAT_VERDICT,  /* at the OUTCOME of a question that an earlier beat has asked */
    BEAT_TURN,     /* at a TURN; it has no motion of its own */
    BEAT_SCENE     /* at a SCENE of a try */
} BeatKind;

typedef struct Beat {
    BeatKind kind;
    Moment begin, end; /* of its motion */
    uint64_t figure;   /* the FIGURE record in force; 0: none */
    uint64_t messages; /* it shows the messages after this record */
    uint64_t question; /* the PREDICT record; 0 for a sentence */
    uint64_t outcome;  /* the OUTCOME or VERDICT record that belongs to this beat; else 0 */
} Beat;

typedef ARRAY_OF(Beat) Beats;

/* Replaces *beats with those whose motion has ended. `last` is the end of the script, or NULL
 * while it runs. */
void beats_read(Beats *beats, const RecordLists *records, const Moment *last);
/* The same up to a TURN record, followed by the scenes of its try if it has one. Returns the index
 * of the turn. */
uint32_t beats_read_try(Beats *beats, const RecordLists *records, uint64_t turn);
/* Its sentence, question or caption, with markup; empty for a turn. */
TraceText beat_text(const Trace *trace, const Beat *beat);
/* Whether a record after this one begins or ends a beat. */
bool beats_change_after(const RecordLists *records, uint64_t seq);
/* The index of the last beat that begins at or before a record; 0 if there is none. */
uint32_t beats_find(const Beats *beats, uint64_t seq);
/* Whether a record belongs to the motion of a beat, and not to the backstage. */
bool beats_show(const Beats *beats, uint64_t seq);

#endif
