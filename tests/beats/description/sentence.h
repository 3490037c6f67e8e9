/* sentence.h -- These tables compare the sentences of a figure's description with the records of the run.
 *
 * Every sentence must match a pattern. In a pattern, @ stands for a list of hosts such as "n1, n2 and n3", # for a
 * number, * for any text, and (is|are) for one of its alternatives. The first pattern that matches decides. */
#ifndef DESCRIPTION_SENTENCE_H
#define DESCRIPTION_SENTENCE_H

#include "sim/trace/record.h"
#include "tests/beats/checks.h"

#define SENTENCE_FIELDS 8U
#define SENTENCE_HOSTS  64U
#define SENTENCE_TEXT   1024U

typedef struct NamedHosts {
    HostId items[SENTENCE_HOSTS]; /* the operator, redis-cli, is HOST_NONE */
    uint32_t count;
} NamedHosts;

/* A sentence that has matched a pattern. Each array has the fields of its kind, in the order of the pattern. */
typedef struct Sentence {
    Checker *checker;
    const Diagram *still;
    FigureKind kind;
    const TraceState *state; /* at the moment of the still */
    int argument;            /* from the pattern's row */
    NamedHosts hosts[SENTENCE_FIELDS];
    double numbers[SENTENCE_FIELDS];
    char texts[SENTENCE_FIELDS][SENTENCE_TEXT];
    uint32_t choices[SENTENCE_FIELDS]; /* which alternative has matched, from 0 */
} Sentence;

typedef struct SentencePattern {
    const char *pattern; /* NULL ends a table */
    bool (*holds)(const Sentence *sentence);
    int argument;
} SentencePattern;

/* A figure's own table is searched first, and then the common one. */
extern const SentencePattern common_sentences[], cluster_sentences[], slots_sentences[],
    migration_sentences[], sequence_sentences[], gossip_sentences[], election_sentences[],
    queue_sentences[], chart_sentences[], evidence_sentences[];

/* Whether the whole text matches the pattern. If so, sets the fields of *sentence. */
bool sentence_match(Sentence *sentence, const char *pattern, const char *text);
/* Whether each item of a list such as "a, b and c" satisfies `holds` for each of the hosts. */
bool sentence_each_item(const Sentence *sentence, const NamedHosts *hosts, const char *list,
                        bool (*holds)(const Sentence *sentence, HostId host, const char *item));
bool sentence_names_host(const NamedHosts *hosts, HostId host);
/* The records of a type from the start of the run to the moment of the still. */
Records sentence_records(const Sentence *sentence, int type);

/* Two predicates for texts that the scenario supplies, such as a title. The first holds if the still draws the first
 * text field; the second holds if the figure is of the kind in `argument`. */
bool sentence_quotes_picture(const Sentence *sentence);
bool sentence_is_of_kind(const Sentence *sentence);

/* Counts the records of messages between two hosts that agree with a label: requests, replies, redirects and messages
 * of the cluster bus. A label may shorten a message, and name a host in place of its address or ID. */
uint32_t sentence_count_messages(const Sentence *sentence, MessageStatement message);
/* The predicate for a pattern that begins with @ (sends|send) "*" to @, or the same with replies. `argument` is the
 * MessageVerb. If the pattern has a number, there must be at least that many such messages. */
bool sentence_names_messages(const Sentence *sentence);

#endif
