/* title.h -- the lines at the top left of the stage, as they are put together. */
#ifndef PANELS_STAGE_TITLE_H
#define PANELS_STAGE_TITLE_H

#include "viz/panels/stage/stage.h"

typedef struct Title {
    Text head, under;
    const char *meter; /* label of the quorum meter; NULL: none */
    Voter voters[VOTERS_MAX];
    uint32_t count, needed;
    char words[48]; /* behind the meter */
    bool warns, has_eye;
} Title;

/* title_slots.c: slots that move. False: none does. */
bool title_slots(const Stage *stage, Title *title);

#endif
