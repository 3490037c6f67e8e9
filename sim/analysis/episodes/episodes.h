/* episodes.h -- a run as a short list of episodes, derived from its facts (docs/internals/episodes.md).
 *
 * The window, the slides and the terminal all show this list. Sentences use the markup of narration: *n1* is a host,
 * and **text** is emphasized. */
#ifndef ANALYSIS_EPISODES_EPISODES_H
#define ANALYSIS_EPISODES_EPISODES_H

#include "sim/analysis/metrics/impact.h"
#include "sim/trace/moment.h"
#include "sim/trace/state/state.h"

#define EPISODES_MAX       15U /* not counting the script's own texts and questions */
#define EPISODE_LABEL_SIZE 48

typedef enum EpisodeKind {
    EPISODE_START,
    EPISODE_FAULT,
    EPISODE_DETECTION,
    EPISODE_OUTAGE,
    EPISODE_FAILOVER,
    EPISODE_HANDOVER,
    EPISODE_RECOVERY,
    EPISODE_JOIN,
    EPISODE_MIGRATION,
    EPISODE_HEALING,
    EPISODE_LOSS,
    EPISODE_SAY,
    EPISODE_QUESTION,
    EPISODE_END
} EpisodeKind;

typedef struct Episode {
    EpisodeKind kind;
    Moment begin, end; /* it ends just before the next one begins, or with the trace so far */
    Moment shown;      /* the moment of its slide */
    uint64_t record;   /* its SAY or PREDICT; of a migration, the first record of that; else 0 */
    char label[EPISODE_LABEL_SIZE]; /* "8 failovers"; plain text */
    SimTime last_event;
} Episode;

/* All zero is empty. */
typedef struct Caption {
    Text event;      /* what happens */
    Text effect;     /* what clients get; may be empty */
    Text reason;     /* the rule behind them; may be empty */
    bool is_harmful; /* the emphasized part of `effect` describes harm */
    bool effect_counts_writes, reason_has_count; /* that line has a count of this moment */
} Caption;

/* The result of the run so far. Slots count if their owner differs from the first one that served them. */
typedef struct RunResult {
    ClientImpact impact;
    uint32_t new_owner_slots, failovers, migrated_slots;
    uint64_t migrated_keys;
    SimSpan migration_time;
    uint32_t emptied_slots;  /* kept by a replaced primary that restarted without data */
    uint32_t handovers;      /* among the failovers */
    uint32_t emptied_shards; /* taken over by a replica without their keys */
    bool knows_owners;       /* a trace of level 0 records no failover and no owner */
} RunResult;

static inline bool moment_is_after(Moment a, Moment b)
{
    return a.seq != b.seq ? a.seq > b.seq : a.time > b.time;
}

typedef struct Episodes Episodes; /* opaque */

/* The trace must outlive the list. After the trace was cut, create a new one. */
Episodes *episodes_create(const Trace *trace);
/* The same with the caller's new `metrics`, to which the list passes each record that it reads. */
Episodes *episodes_create_with(const Trace *trace, Metrics *metrics);
void episodes_destroy(Episodes *self);

/* For a caller that shares the records: reads the next one into *record. The list changes only with the next update. */
void episodes_read_next(Episodes *self, TraceRecord *record);

/* Reads the new records up to `until`, and updates the list. If the run has ended, its last episode is EPISODE_END. */
void episodes_update(Episodes *self, Moment until, bool has_ended);

/* At least one, in order. Valid until the next update, which can merge earlier episodes. */
const Episode *episodes_list(const Episodes *self, uint32_t *count);
/* The begin of the episode of a moment, before episodes were merged. It depends on no later record. */
Moment episodes_begin_at(const Episodes *episodes, Moment moment);

/* Replaces *out with the caption of a moment: `state`, at a `time` before the next record. It depends on no later
 * record. Fast enough for each frame. */
void episodes_caption_at(Episodes *self, const TraceState *state, SimTime time, Caption *out);
/* The caption of a whole episode; `state` is that of its `shown`. It differs from the caption of that moment only for
 * the end, a rolling restart, an outage of milliseconds, and episodes that were merged to keep the list short. */
void episodes_caption_of(Episodes *self, uint32_t index, const TraceState *state, Caption *out);
void caption_deinit(Caption *caption);

RunResult episodes_result(Episodes *self);
void result_append_failovers(const RunResult *result, Text *out); /* "1 failover, 12 handovers" */
/* The first and the present owner of each slot, or HOST_NONE; each array has SLOT_COUNT entries. */
void episodes_owners(const Episodes *self, HostId *before, HostId *after);

/* Adds to a diagnosis what only the history up to record `seq` shows: the keys that a partial
 * failover has stranded (protocol.md §9.8). `hosts` is as for diagnose_trace. */
struct Diagnosis;
void episodes_add_causes(struct Diagnosis *out, const Trace *trace, uint64_t seq,
                         const uint64_t *hosts);

#endif
