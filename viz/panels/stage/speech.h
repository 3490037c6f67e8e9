/* speech.h -- what clients say to nodes, and the offsets of the replication stream, of up to twelve
 * nodes. */
#ifndef PANELS_STAGE_SPEECH_H
#define PANELS_STAGE_SPEECH_H

#include "viz/panels/stage/place.h"

/* Both keep to what is free and add what they cover. */
void stage_speeches(const Stage *stage, Placer *placer);
void stage_offsets(const Stage *stage, Placer *placer);

#endif
