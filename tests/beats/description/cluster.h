/* cluster.h -- These predicates check the sentences of the cluster figure. cluster.c has their table. */
#ifndef DESCRIPTION_CLUSTER_H
#define DESCRIPTION_CLUSTER_H

#include "tests/beats/description/sentence.h"

typedef bool SentencePredicate(const Sentence *sentence);

/* --- cluster_notes.c --- */

/* The note that a sentence stands for, in the argument of has_note. */
typedef enum NoteForm {
    NOTE_QUOTED,
    NOTE_FAIL,
    NOTE_PFAIL,
    NOTE_TWO_OWNERS,
    NOTE_REFUSES,
    NOTE_PAUSES,
    NOTE_VOTED,
    NOTE_SLOWED,
    NOTE_DISK_SLOWED,
    NOTE_EPOCH,
    NOTE_RESTARTED
} NoteForm;

SentencePredicate has_note, group_has_note, has_arrow;

/* --- cluster_network.c --- */

SentencePredicate is_side, is_cluster, has_more_sides, reaches_primaries, has_faulty_link,
    is_in_named_zone;

/* --- cluster.c --- */

/* Whether the host can have this many acknowledged writes that no other node has, or that it has lost. */
bool has_isolated_writes(const Sentence *sentence, HostId host, double count, bool are_lost);
/* Sets *hosts to those that a text such as "n1 and n4" names, or to all nodes if it is a count such as "57 nodes".
 * Returns how many hosts the text stands for; 0 for any other text. */
uint32_t read_group(const Sentence *sentence, const char *text, uint64_t *hosts);

#endif
