/* branch.h -- This module simulates a second branch of the run with one change, and shows the two side by side, so that
 * the user can ask "what if?" (docs/howto/sweeps.md). In identifiers, a "future" is a branch. */
#ifndef APP_BRANCH_H
#define APP_BRANCH_H

#include "viz/app/play.h"
#include "viz/app/source.h"
#include "viz/screens/branch/screen.h"
#include "viz/screens/branch/ask.h"

typedef struct FutureChange { /* the change that distinguishes the second branch */
    SimTime at;
    char lua[EDIT_SIZE]; /* the Lua code that the branch runs at time `at`; may be empty */
    char words[120];
    char label[40];            /* a short description of the change, for its button */
    ScriptSkippedFault spared; /* a fault of the original run that the branch omits */
    char directive[64];        /* lines of redis.conf that all its nodes have, or "" */
    char setting[64];          /* `directive` in one line, for the branch's heading */
    bool keeps_actions;        /* it also has the user's actions after `at`; `lua` must be empty */
    /* If set, both branches stop when their scripts end, as in `slotscope fork`; otherwise they run at least 30 s. */
    bool ends_with_scripts;
} FutureChange;

typedef struct BranchRun {
    Source source;
    uint32_t done;   /* the number of the user's earlier actions that have been replayed */
    SimTime stopped; /* the time at which the branch's script failed; 0 if it has not */
} BranchRun;

#define BRANCH_VARIANTS (BRANCH_SCREEN_OTHERS + 1)
typedef struct Branches {
    BranchScreen picture;
    BranchRun runs[2];
    /* Both branches run up to this time; with SIM_TIME_MAX, until their scripts end. */
    SimTime until;
    SimSpan stride;  /* the virtual time to simulate between two checks of the wall clock */
    bool is_changed; /* the change has been applied to the second branch */
    /* How many steps of the evaluation after simulating are done: two for each branch, then their comparison. */
    uint32_t read;
    BranchDiff parting;
    FutureChange change;
    FutureChange variants[BRANCH_VARIANTS]; /* the chosen change, then alternatives to it */
    uint32_t variant;                       /* the index of the variant that is shown */
} Branches;

typedef enum WhatIfKind { WHAT_IF_CHANGE, WHAT_IF_RULES, WHAT_IF_LINE } WhatIfKind;
typedef struct WhatIf { /* the "What if?" dialog, and the meaning of each of its answers */
    Ask ask;
    SimTime at;
    WhatIfKind kinds[ASK_ROWS];
    FutureChange changes[ASK_ROWS];
} WhatIf;

/* Starts comparing the run with a branch, which branch_turn simulates. Returns false and sets *err if it cannot. */
[[nodiscard]] bool branch_open(App *app, const FutureChange *change, SimTime until, Error *err);
/* Replaces the suggested branches. The open one is variants[shown], and one without a label is not offered. */
void branch_offer(App *app, const FutureChange variants[BRANCH_VARIANTS], uint32_t shown);
void branch_close(App *app);                           /* ends the comparison of branches */
void branch_try(App *app, const FutureChange *change); /* replaces the second branch */
void branch_keep(App *app, uint32_t side);             /* makes this branch the App's run */
bool branch_works(const App *app);                     /* is either branch still to be simulated? */
/* Simulates the branches a little further. Returns false when no work is left. */
bool branch_work(App *app);
/* Advances the playback of both branches by `wall_ms`, and simulates them further for a limited wall time. */
void branch_turn(App *app, uint64_t wall_ms, const Wall *wall);
/* Returns the moment that best shows how the two branches differ. */
SimTime branch_telling_moment(const App *app);

/* The two branches side by side (branch_keys.c), and the "What if?" dialog (what_if.c). */
extern const ScreenKind branch_screen_kind, what_if_screen_kind;

void what_if_ask(App *app, SimTime at); /* opens the "What if?" dialog (key F) */
void what_if_answer(App *app, uint32_t row);
/* Reopens the "What if?" dialog with a line of Lua that was rejected, and shows the reason. */
void what_if_refuse(App *app, const FutureChange *change, const char *why);
/* Fills `variants` with the change and similar ones: 1 s later, or with another seed. */
void what_if_variants(const FutureChange *change, FutureChange variants[BRANCH_VARIANTS]);
/* If the finished second branch shows that its change has stopped one node, adds a variant that restarts the node. */
void what_if_offer_restart(App *app);

#endif
