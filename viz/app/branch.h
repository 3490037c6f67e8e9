/* branch.h -- a second branch of the run, shown beside the first (docs/howto/branches.md). */
#ifndef APP_BRANCH_H
#define APP_BRANCH_H

#include "viz/app/play.h"
#include "viz/app/source.h"
#include "viz/screens/branch/screen.h"
#include "viz/sdl/input.h"

typedef struct FutureChange { /* what is different in it */
    SimTime at;
    char lua[EDIT_SIZE]; /* "": nothing is added */
    char words[120];
    char label[40];            /* the same on a button, among others like it */
    ScriptSkippedFault spared; /* a fault that the run had */
    bool ends_with_scripts;    /* as in `slotscope fork`; else there are at least 30 s to see */
} FutureChange;

typedef struct BranchRun {
    Source source;
    uint32_t done;   /* commands by hand that it has got */
    SimTime stopped; /* its script met something that it had not reckoned with; 0: it did not */
} BranchRun;

#define BRANCH_VARIANTS (BRANCH_SCREEN_OTHERS + 1)
typedef struct Branches {
    BranchScreen picture;
    BranchRun runs[2];
    SimTime until;   /* both are played up to here; SIM_TIME_MAX: until their scripts have ended */
    SimSpan stride;  /* of virtual time, between two looks at the wall */
    bool is_changed; /* the second one has got its change */
    uint32_t read;   /* of what they came to: the end of each, then the numbers of each */
    BranchDiff parting;
    FutureChange change;
    FutureChange variants[BRANCH_VARIANTS]; /* the first one, and others like it */
    uint32_t variant;                       /* that is shown */
} Branches;

typedef enum WhatIfKind {
    WHAT_IF_CHANGE,
    WHAT_IF_RULES,
    WHAT_IF_LINE,
    WHAT_IF_KEY /* the answer does what a key does */
} WhatIfKind;
typedef struct WhatIf { /* the question, and what each answer means */
    bool is_open;
    Ask ask;
    SimTime at;
    WhatIfKind kinds[ASK_ROWS];
    FutureChange changes[ASK_ROWS];
    uint32_t keys[ASK_ROWS];
} WhatIf;

/* branch.c */
/* Shows both futures; they are made while time passes. False and *err when this run has no other one. */
bool branch_open(App *app, const FutureChange *change, SimTime until, Error *err);
void branch_close(App *app); /* the run is shown again, at the moment that was looked at */
void branch_try(App *app, const FutureChange *change); /* in the place of the second future */
void branch_keep(App *app, uint32_t side);             /* it is the run from now on */
bool branch_works(const App *app);                     /* something is still to be played */
/* Plays both a little further; false when they are whole. */
bool branch_work(App *app);
/* Time passes: both go on together, and what is still to be played is played meanwhile. */
void branch_turn(App *app, uint64_t wall_ms, const Wall *wall);
void branch_frame(App *app, const TextMetrics *metrics);
/* The moment that shows best how the two differ. */
SimTime branch_telling_moment(const App *app);

/* branch_keys.c */
void branch_input(App *app, const Input *input);
void branch_press(App *app, uint32_t key);

/* what_if.c */
void what_if_ask(App *app, SimTime at); /* F */
void what_if_list_keys(App *app); /* F1 beside two futures: what can be done, to choose from */
void what_if_answer(App *app, uint32_t row);
void what_if_refuse(App *app, const FutureChange *change, const char *why); /* and asks again */
bool what_if_input(App *app, const Input *input); /* false: nothing is asked */
/* Other futures like this one: a little later, mended after a while, with other luck. */
void what_if_variants(const FutureChange *change, FutureChange variants[BRANCH_VARIANTS]);

#endif
