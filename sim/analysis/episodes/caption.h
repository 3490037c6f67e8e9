/* caption.h -- This header declares what the files that write the three lines of a caption share. */
#ifndef ANALYSIS_EPISODES_CAPTION_H
#define ANALYSIS_EPISODES_CAPTION_H

#include "sim/analysis/episodes/internal.h"

#define CAPTION_VERBS_MAX 4U /* a first line names at most this many kinds of event */

/* One kind of event that the first line names, and the hosts that it is about. */
typedef struct Statement {
    Verb verb;
    HostBits subjects;
} Statement;

/* The input for one caption, and what its first line has said. */
typedef struct Captioning {
    const Episodes *episodes;
    const TraceState *state;
    SimTime time;
    IndexRange groups, events; /* the episode, and its events up to `state` */
    Statement statements[CAPTION_VERBS_MAX];
    uint32_t statement_count;
    uint8_t roles[HOSTS_MAX]; /* the HostRole of each host at `state` */
    CauseQuery query;
    Caption *out;
} Captioning;

/* Appends a sentence with the hosts' present roles, and returns true. */
bool captioning_say(const Captioning *self, Sentence sentence, Clause clause, Text *out);
/* Returns the last event of this kind in the episode so far, or NULL. */
const RunEvent *captioning_event(const Captioning *self, Verb verb);

/* Writes the first line for the events up to `until`, and fills `statements`. */
void event_text(Captioning *self, Moment until);

/* Writes the second line. With `is_whole`, the requests are counted to the end of the episode, and otherwise up to the
 * last tenth of a second before `time`. */
void effect_text(const Captioning *self, bool is_whole);
/* Returns the number of slots to which a client could not write now. If there are any, it appends a sentence. */
uint32_t effect_text_slots(const Captioning *self, Text *out);
/* That number covers only one cluster. This names the owners of slots in the run's other clusters that do not accept
 * writes, and returns false if there are none. */
bool effect_text_other_clusters(const Captioning *self, Text *out);

/* Writes the third line. It selects a cause or a rule that belongs to one of the `statements`. */
void reason_text(Captioning *self);
/* Writes the third line if the question has an answer for the subjects of self->query. */
bool reason_text_cause(Captioning *self, CauseQuestion question);
/* Writes the third line if the operator's tool has something to add to an event of this kind. */
bool reason_text_operation(const Captioning *self, Verb verb);

/* Appends a sentence on the cluster's initial layout: its numbers of primaries and replicas, and its slots. */
void state_text_start(const Episodes *self, const TraceState *state, Text *out);
void state_text_end(Captioning *self, const RunResult *result);
/* Appends a list of the faults that remain, without the hosts in `omitted`, such as "n1 is still down". Returns false
 * if there is none. The next two do the same for the primaries without a working replica, and for an open slot. */
bool state_text_faults(const Captioning *self, const HostBits *omitted, Text *out);
bool state_text_exposed(const Captioning *self, Text *out);
bool state_text_open_slot(const Captioning *self, Text *out);
void state_text_say_list(const Captioning *self, const Text *list, Text *out); /* as a sentence */

#endif
