/* futures.h -- two futures of one past, side by side (docs/internals/view.md §20).
 *
 * Each is a run of its own, with the same records up to the fork. The caller makes them, and may let them grow while
 * they are shown; when both are whole it says so (futures_compare), and then it is told what differs.
 *
 *   futures.c         what is shown, and where; the moment, the mouse
 *   compare.c         what each came to, and the moments at which they differ
 *   reason.c          why they end differently, where the records say it
 *   futures_draw.c    header, stages, and who serves the slots
 *   futures_table.c   the numbers, the sentence, other futures to try
 *   futures_time.c    the timeline: one past becomes two futures
 *   spans.h           bars of the timeline, for both pictures of this folder
 *   change.c          a change in Lua, in words
 *   curve.h           the other picture of this folder: when was it too late? */
#ifndef FUTURES_FUTURES_H
#define FUTURES_FUTURES_H

#include "sim/future/parting.h"
#include "viz/scene/scene.h"
#include "viz/scene/shard.h"
#include "viz/ui/ui.h"

#define FUTURES_OTHERS 3u /* that can be tried by a key */

enum {                    /* what can be clicked */
       FUTURES_OTHER = 1, /* argument: which one */
       FUTURES_PAUSE,
       FUTURES_LENS,  /* Lens */
       FUTURES_SIDE,  /* a stage: 0 or 1 */
       FUTURES_MOMENT /* of the timeline */
};

/* A time in which something was so. */
typedef struct FutureStretch {
    SimTime from, to;
    char text[72];
    bool is_bad;
} FutureStretch;
typedef ARRAY_OF(FutureStretch) FutureStretches;

typedef struct Future {
    const Trace *trace; /* borrowed; it may grow */
    char title[120], under[120];
    SimTime known_to;
    Model model; /* at the moment shown */
    RunIndex index;
    StagePlan plan;
    /* Once both are whole: */
    Model last;             /* at the end */
    FutureStretches states; /* which slots nobody serves */
    FutureStretches errors; /* of clients */
} Future;

typedef struct FutureRow { /* a number of both */
    char name[64];
    char values[2][24];
    bool differs, is_bad[2];
    char note[64];
} FutureRow;

typedef struct FutureDifference { /* it happens in one of them only */
    SimTime time;
    uint32_t side;
    uint64_t seq;
} FutureDifference;

typedef struct FuturesLayout {
    bool is_full; /* else small: no table */
    Rect header, panels[2], stages[2], bars[2], below, table, reason, timeline;
} FuturesLayout;

typedef struct Futures {
    Future sides[2];
    char question[140]; /* "What if n3 dies?" */
    char name[100];     /* of the scenario's file */
    SimTime fork, time;
    SimTime end;       /* of both */
    SimTime from;      /* the timeline begins there */
    bool is_whole;     /* futures_compare was called */
    char progress[80]; /* until then: how far it is */
    ARRAY_OF(FutureRow) rows;
    uint32_t first_row; /* the table is scrolled by so many */
    char reason[400];   /* with *names* */
    bool is_reason;     /* it says why; else only what */
    ARRAY_OF(FutureDifference) differences;
    uint32_t difference; /* the one that the header tells */
    char others[FUTURES_OTHERS][64];
    uint32_t chosen; /* the side under the mouse */
    UiState ui;      /* of both: colours, size, speed, the node that is marked */
    HitList hits;
} Futures;

/* Two runs that are the same up to `fork`. */
void futures_open(Futures *futures, const Trace *first, const Trace *second, SimTime fork);
void futures_close(Futures *futures);
/* Another run in the place of the second one. */
void futures_replace(Futures *futures, const Trace *second);
void futures_resize(Futures *futures, float width, float height, float scale);
/* How far the two are known; a moment that is known of both can be shown. */
void futures_grow(Futures *futures);
SimTime futures_known_to(const Futures *futures);
void futures_seek(Futures *futures, SimTime time);
/* Both are whole and end at the same time. In a long run this takes a while, so there are three parts: the end of
 * each side, and then all that differs; `parting` has the numbers that `slotscope fork` prints. */
void futures_read_end(Futures *futures, uint32_t side);
void futures_compare(Futures *futures, const Parting *parting);
/* The next thing that happens in one of them only, or the one before; false: there is none. */
bool futures_step(Futures *futures, int direction);

/* A line for the person, until the next key. */
void futures_say(Futures *futures, const char *format, ...) __attribute__((format(printf, 2, 3)));
void futures_frame(Futures *futures, DrawList *list, const TextMetrics *metrics);
/* The mouse is there: a node is marked on both sides. */
void futures_point(Futures *futures, Point at);
/* The moment of the timeline under a point, and whether the point is on it at all. */
bool futures_moment_at(const Futures *futures, Point at, SimTime *time);

/* "c.n3:kill()" is "n3 dies"; what is no such line stays as it is. */
void change_words(const char *lua, char *out, size_t size);

/* --- for the files of this folder --- */

FuturesLayout futures_layout(const Futures *futures);
Ui futures_ui(Futures *futures, DrawList *list, const TextMetrics *metrics);
/* What differs there, without its time: "n3 dies (killed)". */
void futures_difference_words(const Futures *futures, uint32_t index, Text *out);
void futures_find_reason(Futures *futures);
void futures_draw_header(Futures *futures, const Ui *ui, const FuturesLayout *layout);
void futures_draw_sides(Futures *futures, const Ui *ui, const FuturesLayout *layout);
void futures_draw_table(Futures *futures, const Ui *ui, const FuturesLayout *layout);
void futures_draw_time(Futures *futures, const Ui *ui, const FuturesLayout *layout);
/* "A", "A and C", "A, B and C"; of more than three how many. */
void futures_shard_names(const ShardPalette *palette, const uint64_t *shards, uint32_t count,
                         Text *out);

#endif
