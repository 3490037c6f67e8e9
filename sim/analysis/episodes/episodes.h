/* episodes.h -- This module summarizes a run as a short list of episodes with captions, derived from its facts
 * (docs/internals/episodes.md). The window, the slides and the terminal all show this list. Sentences use the markup of
 * narration: *n1* is a host, and **text** is emphasized. */
#ifndef ANALYSIS_EPISODES_EPISODES_H
#define ANALYSIS_EPISODES_EPISODES_H

#include "sim/analysis/diagnosis/recorded/recorded.h"
#include "sim/analysis/metrics/impact.h"
#include "sim/trace/moment.h"
#include "sim/trace/state/state.h"

#define EPISODES_MAX       22U /* the most in a run, besides the scenario's narration and questions */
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
    /* An episode ends just before the next one begins, or with the trace so far. */
    Moment begin, end;
    Moment shown; /* the moment whose picture represents the episode */
    /* The number of the record with the episode's narration or question, or with the start of its migration; else 0. */
    uint64_t record;
    char label[EPISODE_LABEL_SIZE]; /* a short title without markup, such as "8 failovers" */
} Episode;

/* The three lines that describe a moment or an episode. A zero-initialized Caption is empty. */
typedef struct Caption {
    Text event;      /* the first line: what happens in the cluster */
    Text effect;     /* the second line: what clients get; may be empty */
    Text reason;     /* the third line: a cause or rule that belongs to the first; may be empty */
    bool is_harmful; /* the emphasized part of `effect` describes harm */
    /* The first `measured_size` bytes of `effect` are about a period. The rest holds only at the caption's moment, and
     * so does `reason` if is_reason_momentary. */
    uint32_t measured_size;
    bool is_reason_momentary;
    HostBits named;      /* the hosts that the first line is about */
    RecordedCause cause; /* the cause in the third line, if it has one, or else in the first */
} Caption;

/* A summary of the run so far. `new_owner_slots` counts the slots whose owner is not the first that served them. */
typedef struct RunResult {
    ClientImpact impact;
    uint32_t new_owner_slots, failovers, migrated_slots;
    uint64_t migrated_keys;
    SimSpan migration_time;
    uint32_t handovers; /* how many of the failovers were planned */
    bool knows_owners;  /* false for a trace of level 0, which records no failovers or owners */
} RunResult;

static inline bool moment_is_after(Moment a, Moment b)
{
    return a.seq != b.seq ? a.seq > b.seq : a.time > b.time;
}

typedef struct Episodes Episodes;

/* The trace must outlive the Episodes. If the trace is truncated, create a new Episodes. */
Episodes *episodes_create(const Trace *trace);
/* Creates an Episodes that passes each record to the caller's `metrics`, which must not have read any record yet. */
Episodes *episodes_create_with(const Trace *trace, Metrics *metrics);
void episodes_destroy(Episodes *self);

/* Reads the next record and also stores it in *record, for a caller that needs it too. The list of episodes changes
 * only with the next episodes_update. */
void episodes_read_next(Episodes *self, TraceRecord *record);

/* Reads the new records up to `until`, and updates the list. If the run has ended, its last episode is EPISODE_END. */
void episodes_update(Episodes *self, Moment until, bool has_ended);

/* Drops the episodes so far, so that the first one begins at the moment that has been read. Nothing may be under
 * way. */
void episodes_restart(Episodes *self);

/* Returns the episodes in order; there is at least one. They are valid until the next update, which can merge them. */
const Episode *episodes_list(const Episodes *self, uint32_t *count);
/* Returns when the episode that contains `moment` began, before any merging of episodes. No later record changes it. */
Moment episodes_begin_at(const Episodes *episodes, Moment moment);

/* Replaces *out with the caption for `state` at `time`, which must be before the next record. The result depends on no
 * later record. This is fast enough to call for each frame. */
void episodes_caption_at(Episodes *self, const TraceState *state, SimTime time, Caption *out);
/* Replaces *out with the caption of episode `index`; `state` must be that at `time`, a moment of that episode. With
 * `is_whole`, it counts the requests of the whole episode. Otherwise it differs from the caption of that moment only
 * for the end, a rolling restart and merged episodes. */
void episodes_caption_of(Episodes *self, uint32_t index, const TraceState *state, SimTime time,
                         bool is_whole, Caption *out);
void caption_deinit(Caption *caption);

RunResult episodes_result(Episodes *self);
void result_append_failovers(const RunResult *result, Text *out); /* "1 failover, 12 handovers" */
/* The first and the present owner of each slot, or HOST_NONE; each array has SLOT_COUNT entries. */
void episodes_owners(const Episodes *self, HostId *before, HostId *after);

#endif
