/* screen.h -- two futures of one past, side by side (docs/internals/view.md §20).
 *
 * Each is a run of its own, with the same records up to the fork. The caller makes them, and may let them grow while
 * they are shown; when both are whole it says so (branch_screen_compare), and then it is told what differs.
 *
 *   screen.c         what is shown, and where; the moment, the mouse
 *   compare.c         what each came to, and the moments at which they differ
 *   reason.c          why they end differently, where the records say it
 *   draw.c    header, stages, and who serves the slots
 *   table.c   the numbers, the sentence, other futures to try
 *   timeline.c    the timeline: one past becomes two futures
 *   spans.h           bars of the timeline, for both pictures of this folder
 *   change.c          a change in Lua, in words
 *   curve.h           the other picture of this folder: when was it too late? */
#ifndef SCREENS_BRANCH_SCREEN_H
#define SCREENS_BRANCH_SCREEN_H

#include "sim/analysis/branch/diff.h"
#include "viz/panels/stage/plan.h"
#include "viz/scene/scene.h"
#include "viz/scene/shard.h"
#include "viz/ui/ui.h"

#define BRANCH_SCREEN_OTHERS 3u /* that can be tried by a key */

enum {                          /* what can be clicked */
       BRANCH_SCREEN_OTHER = 1, /* argument: which one */
       BRANCH_SCREEN_PAUSE,
       BRANCH_SCREEN_LENS, /* Lens */
       BRANCH_SCREEN_SIDE, /* a stage: 0 or 1 */

};

/* A time in which something was so. */
typedef struct BranchStretch {
    SimTime from, to;
    char text[72];
    bool is_bad;
} BranchStretch;
typedef ARRAY_OF(BranchStretch) BranchStretches;

typedef struct Branch {
    const Trace *trace; /* borrowed; it may grow */
    char title[120], under[120];
    SimTime known_to;
    Model model; /* at the moment shown */
    RunIndex index;
    StagePlan plan;
    /* Once both are whole: */
    Model last;             /* at the end */
    BranchStretches states; /* which slots nobody serves */
    BranchStretches errors; /* of clients */
} Branch;

typedef struct BranchRow { /* a number of both */
    char name[64];
    char values[2][24];
    bool differs, is_bad[2];
    bool is_impact; /* it says what clients get */
    char note[64];
} BranchRow;

typedef struct BranchDifference { /* it happens in one of them only */
    SimTime time;
    uint32_t side;
    uint64_t seq;
} BranchDifference;

typedef struct BranchScreenLayout {
    bool is_full; /* else small: no table */
    Rect header, panels[2], stages[2], below, table, reason, timeline;
} BranchScreenLayout;

typedef struct BranchScreen {
    Branch sides[2];
    char question[140]; /* "What if n3 dies?" */
    char name[100];     /* of the scenario's file */
    SimTime fork, time;
    SimTime end;       /* of both */
    SimTime from;      /* the timeline begins there */
    bool is_whole;     /* branch_screen_compare was called */
    char progress[80]; /* until then: how far it is */
    ARRAY_OF(BranchRow) rows;
    uint32_t first_row; /* the table is scrolled by so many */
    char reason[400];   /* with *names* */
    bool is_reason;     /* it says why; else only what */
    ARRAY_OF(BranchDifference) differences;
    uint32_t difference; /* the one that the header tells */
    char others[BRANCH_SCREEN_OTHERS][64];
    uint32_t chosen; /* the side under the mouse */
    UiState ui;      /* of both: colours, size, speed, the node that is marked */
    HitList hits;
} BranchScreen;

/* Two runs that are the same up to `fork`. */
void branch_screen_open(BranchScreen *futures, const Trace *first, const Trace *second,
                        SimTime fork);
void branch_screen_close(BranchScreen *futures);
/* Another run in the place of the second one. */
void branch_screen_replace(BranchScreen *futures, const Trace *second);
void branch_screen_resize(BranchScreen *futures, float width, float height, float scale);
/* How far the two are known; a moment that is known of both can be shown. */
void branch_screen_grow(BranchScreen *futures);
SimTime branch_screen_known_to(const BranchScreen *futures);
void branch_screen_seek(BranchScreen *futures, SimTime time);
/* Both are whole and end at the same time. In a long run this takes a while, so there are three parts: the end of
 * each side, and then all that differs; `parting` has the numbers that `slotscope fork` prints. */
void branch_screen_read_end(BranchScreen *futures, uint32_t side);
void branch_screen_compare(BranchScreen *futures, const BranchDiff *parting);
/* The next thing that happens in one of them only, or the one before; false: there is none. */
bool branch_screen_step(BranchScreen *futures, int direction);

/* A line for the person, until the next key. */
void branch_screen_say(BranchScreen *futures, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void branch_screen_frame(BranchScreen *futures, DrawList *list, const TextMetrics *metrics);
/* The mouse is there: a node is marked on both sides. */
void branch_screen_point(BranchScreen *futures, Point at);
/* The moment of the timeline under a point, and whether the point is on it at all. */
bool branch_screen_moment_at(const BranchScreen *futures, Point at, SimTime *time);

/* "c.n3:kill()" is "n3 dies"; what is no such line stays as it is. */
void change_words(const char *lua, char *out, size_t size);

/* --- for the files of this folder --- */

BranchScreenLayout branch_screen_layout(const BranchScreen *futures);
Ui branch_screen_ui(BranchScreen *futures, DrawList *list, const TextMetrics *metrics);
/* What differs there, without its time: "n3 dies (killed)". */
void branch_screen_difference_words(const BranchScreen *futures, uint32_t index, Text *out);
void branch_screen_find_reason(BranchScreen *futures);
void branch_screen_draw_header(BranchScreen *futures, const Ui *ui,
                               const BranchScreenLayout *layout);
void branch_screen_draw_sides(BranchScreen *futures, const Ui *ui,
                              const BranchScreenLayout *layout);
void branch_screen_draw_table(BranchScreen *futures, const Ui *ui,
                              const BranchScreenLayout *layout);
void branch_screen_draw_time(BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout);
/* "A", "A and C", "A, B and C"; of more than three how many. */
void branch_screen_shard_names(const ShardPalette *palette, const uint64_t *shards, uint32_t count,
                               Text *out);

#endif
