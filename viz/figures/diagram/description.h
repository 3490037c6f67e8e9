/* description.h -- A Description is the text alternative of a figure: a few sentences that say what it shows.
 *
 * The code that draws a part of a figure also states it here, from the same data. So a description cannot reveal what
 * the picture hides. Statements that differ only in their subject or only in their object become one sentence. */
#ifndef DIAGRAM_DESCRIPTION_H
#define DIAGRAM_DESCRIPTION_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

/* Sentences are ordered by their topic, and then in the order in which they were stated. */
typedef enum Topic {
    TOPIC_OVERVIEW, /* what kind of picture this is, and its title */
    TOPIC_NETWORK,
    TOPIC_NODES,
    TOPIC_SLOTS,
    TOPIC_KEYS,
    TOPIC_EVENTS, /* what happens in sequence, such as messages; only neighbours are merged */
    TOPIC_RESULT, /* counts, votes and timers */
    TOPIC_VERDICT,
    TOPIC_BACKGROUND, /* roles and slot ranges, where they are not the figure's subject */
    TOPIC_COUNT
} Topic;

/* The parts of a sentence such as "n2 and n3 / suspect / n1 / since 5 s". Only `subject` and `verb` are required. */
typedef struct Statement {
    Topic topic;
    const char *subject;
    const char *verb;   /* "suspects" */
    const char *plural; /* the verb for several subjects; NULL: subjects are not merged */
    const char *object;
    const char *tail; /* follows after a space, or directly if it begins with a comma */
    uint64_t message; /* the id of the arrow or label that this statement describes; else 0 */
} Statement;

typedef enum MessageVerb { MESSAGE_SENDS, MESSAGE_REPLIES } MessageVerb;

typedef struct MessageStatement {
    uint64_t id; /* as for diagram_arrow */
    MessageVerb verb;
    const char *sender, *receiver, *text;
    const char *tail; /* such as ", but it does not arrive"; may be NULL */
} MessageStatement;

enum { PART_SUBJECT, PART_VERB, PART_PLURAL, PART_OBJECT, PART_TAIL, STATEMENT_PARTS };

typedef struct StoredStatement {
    Topic topic;
    uint32_t section; /* 0, or the number of the panel in a figure that has several */
    uint32_t parts[STATEMENT_PARTS]; /* offsets into Description.chars */
    uint64_t message;
} StoredStatement;

/* All zero is an empty description. It copies every text that it is given. */
typedef struct Description {
    ARRAY_OF(StoredStatement) statements;
    Text chars;
    bool has_roles_last; /* roles and slot ranges are stated as TOPIC_BACKGROUND */
} Description;

void description_clear(Description *self);
void description_deinit(Description *self);

void description_add(Description *self, Statement statement);
/* Adds a whole sentence, which is never merged with another. A missing full stop is added. */
void description_add_text(Description *self, Topic topic, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Adds an event such as: shop sends "GET cart:mia" to n1. */
void description_add_message(Description *self, MessageStatement message);
/* Adds the statements of a panel. Panels are described one after the other, by their `section`. */
void description_add_section(Description *self, const Description *panel, uint32_t section);

/* Appends the sentences, with `separator` between them. */
void description_write(const Description *self, const char *separator, Text *out);

#endif
