/* screen.h -- A BranchScreen shows two branches of one run side by side, so that the user sees what one change leads to
 * (docs/internals/view.md §20).
 *
 * Each branch is a run of its own, with the same records up to the fork. The caller creates both, and may let them grow
 * while they are shown. When both are complete, it calls branch_screen_compare, and the screen shows what differs. */
#ifndef SCREENS_BRANCH_SCREEN_H
#define SCREENS_BRANCH_SCREEN_H

#include "sim/analysis/branch/diff.h"
#include "viz/figures/motion/fit.h"
#include "viz/scene/scene.h"
#include "viz/scene/shard.h"
#include "viz/ui/ui.h"

#define BRANCH_SCREEN_OTHERS 3u /* most "what if" alternatives that the screen offers */

/* The action codes of the screen's clickable areas. */
enum {
    BRANCH_SCREEN_OTHER = 1, /* simulates an alternative "what if" change; argument: its index */
    BRANCH_SCREEN_PAUSE,
    BRANCH_SCREEN_LENS, /* sets the point of view (true state, node or client); argument: a Lens */
    BRANCH_SCREEN_SIDE, /* a click on the picture of a branch; argument: the branch, 0 or 1 */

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
    HitList hosts; /* where that figure has each host */
    /* The following fields are valid once both branches have been simulated to their end. */
    Model last;             /* the cluster's state at the end of the branch */
    BranchStretches states; /* the intervals in which slots are not served */
    BranchStretches errors; /* the intervals in which clients get errors */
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

typedef struct BranchScreenLayout {
    bool is_full; /* false in a small window, which has no table */
    Rect header, panels[2], stages[2], below, table, reason, timeline;
} BranchScreenLayout;

typedef struct BranchScreen {
    Branch sides[2];
    char question[140]; /* the heading, such as "What if n3 dies?" */
    char name[100];     /* the name of the scenario's file */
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
    uint32_t difference; /* index of the difference between the branches that the header shows */
    char others[BRANCH_SCREEN_OTHERS][64];
    uint32_t chosen; /* the branch (0 or 1) under the mouse */
    UiState ui;      /* shared by both branches: colours, size, speed and highlighted node */
    HitList hits;
} BranchScreen;

/* Opens the screen for two runs that are identical up to `fork`. */
void branch_screen_open(BranchScreen *futures, const Trace *first, const Trace *second,
                        SimTime fork);
void branch_screen_close(BranchScreen *futures);
/* Replaces the second branch by another run. */
void branch_screen_replace(BranchScreen *futures, const Trace *second);
void branch_screen_resize(BranchScreen *futures, float width, float height, float scale);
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
void branch_screen_frame(BranchScreen *futures, DrawList *list, const TextMetrics *metrics);
/* Handles a move of the mouse: the node under it is marked on both sides. */
void branch_screen_point(BranchScreen *futures, Point at);
/* Sets *time to the moment of the timeline under a point. Returns false if the point is not on the timeline. */
bool branch_screen_moment_at(const BranchScreen *futures, Point at, SimTime *time);

/* Describes a line of Lua in words: "c.n3:kill()" becomes "n3 is killed". A line that is not recognized is copied. */
void change_words(const char *lua, char *out, size_t size);

/* --- for the files of this folder --- */

BranchScreenLayout branch_screen_layout(const BranchScreen *futures);
Ui branch_screen_ui(BranchScreen *futures, DrawList *list, const TextMetrics *metrics);
/* Appends the description of a difference, without its time: "n3 dies (killed)". */
void branch_screen_difference_words(const BranchScreen *futures, uint32_t index, Text *out);
void branch_screen_find_reason(BranchScreen *futures);
void branch_screen_draw_header(BranchScreen *futures, const Ui *ui,
                               const BranchScreenLayout *layout);
void branch_screen_draw_sides(BranchScreen *futures, const Ui *ui,
                              const BranchScreenLayout *layout);
void branch_screen_draw_table(BranchScreen *futures, const Ui *ui,
                              const BranchScreenLayout *layout);
void branch_screen_draw_time(BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout);

#endif
