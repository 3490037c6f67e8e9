/* describe.h -- These functions add what several forms of the slots figure show to its description (description.h). */
#ifndef SLOTS_DESCRIBE_H
#define SLOTS_DESCRIBE_H

#include "viz/figures/slots/lanes.h"

/* States the slots of each node in `owners`, with their number if `has_counts`, and how many slots are left over. */
void slots_describe_owners(Diagram *diagram, const Model *model, const Owners *owners,
                           bool has_counts);
/* States how far each range of the current operation has moved. Of a long plan, only the current range is stated. */
void slots_describe_plan(Diagram *diagram, const FigureInput *input);
void slots_describe_map(Diagram *diagram, const char *client, MapCounts counts);

#endif
