/* describe.h -- These functions add the nodes, slot ranges and keys that a figure has drawn so far to its description
 * (description.h). A figure calls one of them if its shapes of that kind have their usual meaning. */
#ifndef INPUT_DESCRIBE_H
#define INPUT_DESCRIBE_H

#include "viz/figures/input/input.h"

/* Returns a host's name. The operator, whose host is HOST_NONE, is "redis-cli". */
const char *describe_host(const Model *model, HostId host);

/* States the role of each named node, whose replica it is, and whether it is down or frozen. */
void describe_nodes(Diagram *diagram, const FigureInput *input);
/* States who owns each slot range. Planned ranges, slot maps and what a request gets are left to the figure. */
void describe_ranges(Diagram *diagram, const FigureInput *input);
/* States which node has each key, with its value, and which keys are missing, stale, at risk or lost. */
void describe_keys(Diagram *diagram, const FigureInput *input);
/* The same for one key, which may be absent, and whose value is stated only if `key` has it. */
void describe_key(Diagram *diagram, const Model *model, KeyLook key);

#endif
