/* reveal.h -- A RevealReader collects what the terminal's output has shown of the cluster (viz/model/revealed.h), so
 * that a figure draws only what the user has found out. */
#ifndef TERMINAL_REVEAL_H
#define TERMINAL_REVEAL_H

#include "viz/model/revealed.h"
#include "viz/scene/record_lists.h"
#include "viz/terminal/hops.h"

typedef enum RevealSection {
    REVEAL_OTHER,
    REVEAL_NODES,
    REVEAL_CHECK,
    REVEAL_INFO,
    REVEAL_LOG,
    REVEAL_PROCESSES
} RevealSection;

typedef struct RevealReader { /* a zeroed struct is a new reader */
    Revealed facts;
    uint64_t since, seq; /* the records after `since` and up to `seq` have been read */
    SimTime time;        /* the model's time at the last update */
    TerminalHops command;
    RevealSection section;
    HostId source; /* the node that the output comes from */
} RevealReader;

/* Collects what the commands after record `since` have shown, up to the model's moment. After a seek back in time, it
 * starts again from `since`. */
void reveal_update(RevealReader *reader, const Model *model, const RecordLists *records,
                   uint64_t since);

#endif
