/* data.h -- These functions take the number and the size of each node's keys from INFO and DBSIZE. */
#ifndef TWIN_DATA_H
#define TWIN_DATA_H

#include "sim/twin/twin.h"

/* Sets the keys and the size of each node. The views must have been resolved. */
void data_settle(Twin *twin);
/* Adds what the twin assumes about the data to the report on its input. The settings must have been settled. */
void data_note(Twin *twin);
/* Returns whether it is known in which slots the node has its data. */
bool data_is_measured(const TwinNode *node);
/* Adds that to the report. data_note does so too, unless the slots are yet to be measured. */
void data_note_slots(Twin *twin);

#endif
