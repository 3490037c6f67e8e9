/* title.h -- A Title collects the heading and the vote meter that stand at the top left of the panel that shows the
 * nodes (the "stage"), before they are drawn. title.c and title_slots.c both fill it in. */
#ifndef PANELS_STAGE_TITLE_H
#define PANELS_STAGE_TITLE_H

#include "viz/panels/stage/stage.h"

typedef struct Title {
    Text head, under;
    const char *meter; /* label of the meter that counts votes or voters; NULL if there is none */
    Voter voters[VOTERS_MAX];
    uint32_t count, needed;
    char words[48]; /* the text beside the quorum meter, such as "2 granted, 2 needed" */
    bool warns, has_eye;
} Title;

/* Fills in the title shown above the nodes while slots migrate. Returns false if no slot is migrating. */
bool title_slots(const Stage *stage, Title *title);

#endif
