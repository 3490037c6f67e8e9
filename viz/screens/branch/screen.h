/* screen.h -- A BranchScreen shows two branches of one run side by side, so that the user sees what one change leads
 * to.
 *
 * Each branch is a run of its own, with the same records up to the fork. The caller creates both, and may let them grow
 * while they are shown. When both are complete, it calls branch_screen_compare, and the screen shows what differs. */
#ifndef SCREENS_BRANCH_SCREEN_H
#define SCREENS_BRANCH_SCREEN_H

#include "sim/analysis/branch/diff.h"
#include "viz/screens/surface/surface.h"

#define BRANCH_SCREEN_OTHERS 3u /* most "what if" alternatives that the screen offers */

/* The screen's own actions, beside those that it shares with the run screen. */
enum {
    BRANCH_SCREEN_OTHER =
        VIEW_ACTION_COUNT, /* simulates an alternative change; argument: its index */
    BRANCH_SCREEN_KEEP     /* makes a branch the run; argument: the branch, 0 or 1 */
};

/* An interval of a branch's timeline, with its label. */
typedef struct BranchStretch {
    SimTime from, to;
    char text[72];
    bool is_bad;
} BranchStretch;
typedef ARRAY_OF(BranchStretch) BranchStretches;

typedef struct Branch {
    const Trace *trace; /* not owned; it may grow while it is shown */
    char title[120], under[120];
    SimTime known_to;
    Model model; /* at the moment shown */
    RunIndex index;
    Diagram still; /* its figure in the last frame */
    /* The following fields are valid once both branches have been simulated to their end. */
    Model last;             /* the cluster's state at the end of the branch */
    BranchStretches states; /* the intervals in which slots are not served */
} Branch;

typedef struct BranchRow { /* a row of the comparison table: one metric in both branches */
    char name[64];
    char values[2][24];
    bool differs, is_bad[2];
    bool is_impact; /* the metric describes the impact on clients */
    char note[64];
} BranchRow;

typedef struct BranchDifference { /* an event that occurs in only one branch */
    SimTime time;
    uint32_t side;
    uint64_t seq;
} BranchDifference;

typedef struct BranchScreen {
    Branch sides[2];
    char question[140]; /* the heading, such as "What if n3 dies?" */
    SimTime fork, time;
    SimTime end;       /* the end of the longer branch */
    SimTime from;      /* the start of the timeline */
    bool is_whole;     /* both branches have ended, and have been compared */
    char progress[80]; /* how far the simulation is; shown until both branches end */
    ARRAY_OF(BranchRow) rows;
    uint32_t first_row; /* the scroll position of the comparison table */
    char reason[400];   /* the sentence that compares the outcomes, with *names* in markup */
    bool is_reason;     /* the summary sentence says why the branches differ, not only how */
    ARRAY_OF(BranchDifference) differences;
    uint32_t difference; /* index of the difference between the branches that the caption names */
    char others[BRANCH_SCREEN_OTHERS][64];
    UiState
        ui; /* shared by both branches: colours, speed, the selected node, and whether the table is open */
    Surface surface;
    MotionSource source; /* the changed side, whose nodes the texts name */
    Transform to_window;
} BranchScreen;

/* Opens the screen for two runs that are identical up to `fork`. */
void branch_screen_open(BranchScreen *futures, const Trace *first, const Trace *second,
                        SimTime fork);
void branch_screen_close(BranchScreen *futures);
/* Replaces the second branch by another run. */
void branch_screen_replace(BranchScreen *futures, const Trace *second);
/* Reads what has been added to both traces. A moment can be shown once both branches have reached it. */
void branch_screen_grow(BranchScreen *futures);
SimTime branch_screen_known_to(const BranchScreen *futures);
void branch_screen_seek(BranchScreen *futures, SimTime time);
/* Moves the model of one branch (`side`) to its end, in preparation for branch_screen_compare. Call it for each side
 * once both branches are complete and end at the same time. It is a separate step because it is slow in a long run. */
void branch_screen_read_end(BranchScreen *futures, uint32_t side);
/* Compares the two complete branches. `parting` has the numbers that `slotscope fork` prints. */
void branch_screen_compare(BranchScreen *futures, const BranchDiff *parting);
/* Seeks to the next or previous event that occurs in only one branch. Returns false if there is none. */
bool branch_screen_step(BranchScreen *futures, int direction);

/* Shows a message to the user until the next key is pressed. */
void branch_screen_say(BranchScreen *futures, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Appends the frame, which is laid out as the run screen is and scaled to the window. */
void branch_screen_frame(BranchScreen *futures, DrawList *list, const TextMetrics *metrics,
                         Rect window);
/* Returns the moment of the time bar at this x of the window. */
SimTime branch_screen_time_at(const BranchScreen *futures, float x);

/* Describes a line of Lua in words: "c.n3:kill()" becomes "n3 crashes". A line that is not recognized is copied. */
void change_words(const char *lua, char *out, size_t size);

/* --- for the files of this folder --- */

/* Appends the description of a difference, without its time: "n3 dies (killed)". */
void branch_screen_difference_words(const BranchScreen *futures, uint32_t index, Text *out);
void branch_screen_find_reason(BranchScreen *futures);
/* Draws the impact of one branch on its clients in a row, and the whole comparison as a table. */
void branch_screen_draw_impact(BranchScreen *futures, uint32_t side, Rect row);
void branch_screen_draw_table(BranchScreen *futures, Rect rect);
void branch_screen_draw_time(BranchScreen *futures);

#endif
