/* relation.h -- A Relation is a statement of a figure's description (description.h) whose subject and object are hosts,
 * such as "n2 suspects n1". */
#ifndef INPUT_RELATION_H
#define INPUT_RELATION_H

#include "viz/figures/input/describe.h"

typedef struct Relation {
    Topic topic;
    HostId subject;
    const char *verb, *plural;
    HostId object;    /* HOST_NONE if the statement has none */
    uint64_t message; /* the id of the arrow that shows the relation; else 0 */
} Relation;

void relation_state(Diagram *diagram, const FigureInput *input, Relation relation);
/* Like relation_state, with formatted text after the object. */
void relation_state_with(Diagram *diagram, const FigureInput *input, Relation relation,
                         const char *format, ...) __attribute__((format(printf, 4, 5)));
/* States that a node has the flag PFAIL or FAIL, without saying who has set it. */
void relation_state_flag(Diagram *diagram, const FigureInput *input, HostId host, const char *flag);
void relation_state_cut(Diagram *diagram, const FigureInput *input, HostId host, HostId other,
                        uint64_t message);

#endif
