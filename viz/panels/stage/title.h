/* title.h -- A Title collects the text at the top left of the stage before it is drawn. title.c and title_slots.c both
 * fill it in. */
#ifndef PANELS_STAGE_TITLE_H
#define PANELS_STAGE_TITLE_H

#include "viz/panels/stage/stage.h"

typedef struct Title {
    Text head, under;
    const char *meter; /* label of the quorum meter; NULL if there is no meter */
    Voter voters[VOTERS_MAX];
    uint32_t count, needed;
    char words[48]; /* the text after the meter */
    bool warns, has_eye;
} Title;

/* Fills in the title for migrating slots. Returns false if no slot is migrating (title_slots.c). */
bool title_slots(const Stage *stage, Title *title);

#endif
