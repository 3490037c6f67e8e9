/* caption.h -- This header declares what the files that write the two sentences of a caption share. */
#ifndef ANALYSIS_EPISODES_CAPTION_H
#define ANALYSIS_EPISODES_CAPTION_H

#include "sim/analysis/episodes/harm.h"

/* The input for one caption. */
typedef struct Captioning {
    const Episodes *episodes;
    /* The names of the hosts. It is the state at `at` only for the start of a run, or with is_present. */
    const TraceState *state;
    Moment at;
    IndexRange groups, events; /* the episode, and its events up to `at` */
    uint64_t verbs;            /* the kinds of event that the first sentence names */
    uint8_t roles[HOSTS_MAX];  /* the HostRole of each host at `at` */
    bool omits_counts;         /* more nodes may yet have the same event */
    bool is_present;           /* `state` is that at `at`, and has the tables of all nodes */
    Caption *out;
} Captioning;

/* Returns the harm that the episode before this one has reported. */
static inline const Harm *captioning_before(const Captioning *self)
{
    return &self->episodes->harms.items[self->episodes->groups.items[self->groups.first].before];
}

/* Appends a sentence with the hosts' present roles, and returns true. */
bool captioning_say(const Captioning *self, Sentence sentence, Clause clause, Text *out);
/* Does the same, but as a further clause of the sentence in *out, if there is one. */
void captioning_join(const Captioning *self, Sentence sentence, Clause clause, Text *out);

/* Writes the first sentence for the events up to `until`, and sets `verbs`. */
void event_text(Captioning *self, Moment until);
/* Returns the event that explains most of the loss among these events, or NULL. */
const RunEvent *event_text_loss(const Episodes *self, IndexRange events);

void effect_text(const Captioning *self);
/* Replaces the caption by the present obstacle if its events are long past. Returns whether it has. */
bool effect_text_displace(Captioning *self);
/* Writes the first sentence of an episode that begins because the harm has changed. */
void effect_text_change(const Captioning *self, const Harm *harm);

/* These write the rule behind an event as the second sentence, and return false if there is none. rule_text takes one
 * of the episode's events whose rule no earlier event had. */
bool rule_text(const Captioning *self);
bool rule_text_of(const Captioning *self, const RunEvent *event);

void closing_text(const Captioning *self, const Verdict *verdict);
VerdictCauses closing_causes(const Episodes *self, const ClientImpact *impact);

#endif
