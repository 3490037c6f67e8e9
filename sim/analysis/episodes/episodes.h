/* episodes.h -- This module summarizes a run as a short list of episodes with captions, derived from its facts.
 * The window, the slides and the terminal all show this list. Sentences use the markup of
 * narration: *n1* is a host, and **text** is emphasized.
 *
 * A caption never predicts. It depends only on the trace up to the moment shown, so playing and seeking give the
 * same text. */
#ifndef ANALYSIS_EPISODES_EPISODES_H
#define ANALYSIS_EPISODES_EPISODES_H

#include "sim/analysis/diagnosis/recorded/recorded.h"
#include "sim/analysis/verdict/verdict.h"
#include "sim/trace/moment.h"
#include "sim/trace/state/state.h"

#define EPISODES_MAX 22U /* the most in a run, besides the scenario's narration and questions */
#define EPISODE_LABEL_SIZE 48
/* The harm is assessed this long after a change, when the nodes have reacted to it. */
#define EPISODES_DELAY (200 * SIM_MS)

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

/* The two sentences that describe a moment or an episode. A zero-initialized Caption is empty. */
typedef struct Caption {
    Text event; /* what has happened; for the end of a run, its harm */
    Text
        effect; /* how data was lost, what keeps requests from being served, or a rule; may be empty */
    /* The caller sets this if a picture shows the harm. The sentences then leave its figures out. */
    bool has_picture;
    bool is_harmful;     /* requests fail, or data is at risk */
    HostBits named;      /* the hosts that the first sentence is about */
    uint64_t lost;       /* the number of lost writes or keys that it gives, or 0 */
    RecordedCause cause; /* the cause that one of the sentences gives, if any */
    bool is_risk;        /* that cause puts data at risk, and is no obstacle */
    HostBits candidates; /* the replicas whose election the second sentence is about */
} Caption;

/* A summary of the run so far. */
typedef struct RunResult {
    const Verdict *verdict; /* valid until the Episodes read on */
    uint32_t migrated_slots;
    bool knows_owners; /* false for a trace of level 0, which records no owners */
} RunResult;

/* Hashes of the causes that the verdict gives for the outage and for the loss. */
typedef struct VerdictCauses {
    uint64_t outage, loss;
} VerdictCauses;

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
/* Names the simulator that writes the trace, so that the verdict on the whole run can count its evictions. */
void episodes_set_sim(Episodes *self, Sim *sim);
/* Leaves this many of the failed expectations out of the verdict. */
void episodes_excuse_checks(Episodes *self, uint32_t count);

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
 * later record. It words what was assessed while the trace was read, and only confirms that the obstacle still holds,
 * so it is fast enough for each frame. */
void episodes_caption_at(Episodes *self, const TraceState *state, SimTime time, Caption *out);
/* Replaces *out with the caption of episode `index` at its moment `shown`. Only the first episode needs the `state` of
 * that moment; otherwise it may be NULL. */
void episodes_caption_of(Episodes *self, uint32_t index, const TraceState *state, Caption *out);
/* Replaces *out with the caption of the whole unmerged episode that contains `moment`, as far as it has been read.
 * While that episode lasts, the caption has no counts that would grow. */
void episodes_caption_around(Episodes *self, Moment moment, const TraceState *state, Caption *out);
/* Makes the caption of an episode, from one of the last two functions, true of a moment within that episode. The second
 * sentence becomes that of the moment, as does the number of a loss. An obstacle replaces an older event. */
void episodes_caption_follow(Episodes *self, const TraceState *state, SimTime time,
                             Caption *caption);
/* Returns whether the election or the obstacle that `shown` gives is still true at the moment of `present`. */
bool episodes_caption_holds(const Episodes *self, const TraceState *state, SimTime time,
                            const Caption *shown, const Caption *present);
/* Replaces *out with the harm of the run so far, and its cause. That is also the caption of EPISODE_END. */
void episodes_verdict(Episodes *self, Caption *out);
/* Two runs have equal hashes if their verdicts name the same faults and the same reason, whatever their times. */
VerdictCauses episodes_causes(Episodes *self);
/* Returns a bit for each CauseForm that has kept requests from being served, or has put writes at risk. */
uint64_t episodes_obstacles(const Episodes *self);
/* Returns for how long one of them has kept requests from being served. */
SimSpan episodes_obstacle_span(const Episodes *self, CauseForm form);
void caption_deinit(Caption *caption);

RunResult episodes_result(Episodes *self);
/* The first and the present owner of each slot, or HOST_NONE; each array has SLOT_COUNT entries. */
void episodes_owners(const Episodes *self, HostId *before, HostId *after);

#endif
