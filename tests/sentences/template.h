/* template.h -- These functions match printed text against a template with the placeholders of
 * sim/analysis/diagnosis/recorded/clause.h, and read the values back from it. */
#ifndef SENTENCES_TEMPLATE_H
#define SENTENCES_TEMPLATE_H

#include "tests/sentences/runlog.h"

typedef enum Noun {
    NOUN_NODE,
    NOUN_PRIMARY,
    NOUN_REPLICA,
    NOUN_OLD_PRIMARY,
    NOUN_FORMER_PRIMARY,
    NOUN_COUNT
} Noun;
/* The form that a choice such as {is/are} has in the text. */
typedef enum Number { NUMBER_UNKNOWN, NUMBER_SINGULAR, NUMBER_PLURAL } Number;

/* Hosts as the text names or counts them. */
typedef struct PrintedHosts {
    bool is_given;
    Number number;
    HostMask named, zones; /* `zones` has the nodes of the named zones */
    HostId order[8];       /* the named hosts */
    uint32_t items;        /* how many things the text is about: names, zones and counted hosts */
    uint32_t nodes, clients,
        primaries;    /* counts, as in "5 nodes, with 2 primaries, and 3 clients" */
    uint32_t total;   /* the 9 of "5 of the 9 primaries", or 0 */
    bool is_of_these; /* "5 of these 9 primaries", which the first line is about */
    Noun noun;
    bool is_all, is_rest; /* "all 5 nodes", "the other 5 nodes" */
} PrintedHosts;

typedef struct PrintedCount {
    bool is_given;
    Number number;
    uint64_t value;
} PrintedCount;

/* The times that round to the printed one. */
typedef struct PrintedTime {
    bool is_given;
    SimSpan least, most;
} PrintedTime;

typedef struct Printed {
    PrintedHosts who, other;
    PrintedCount n, m, k, slot;
    PrintedTime t;
    Slice text, state; /* `chars` is NULL if the template lacks them */
    const char *end;   /* the text after the match */
} Printed;

typedef ARRAY_OF(Printed) PrintedList;

/* Appends the text without its markup. */
void printed_strip(const char *text, Text *out);
/* Appends each way in which `text` begins with the template, which has no markup. Its last full stop may be missing
 * before a clause or " (". Choices must agree with their hosts or count. `sim` has the names of hosts and zones. */
void printed_match(const Sim *sim, const char *template, const char *text, PrintedList *out);

#endif
