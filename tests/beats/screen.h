/* screen.h -- A ScreenCheck has what the checks of the run screen have read from its frames. screen.c plays the run and
 * checks legibility, and stillness.c checks what may not move. */
#ifndef BEATS_SCREEN_H
#define BEATS_SCREEN_H

#include "tests/beats/checks.h"
#include "viz/ui/rect.h"

typedef enum Region { IN_HEADER, IN_STAGE, IN_CAPTION, IN_TIME_BAR, REGION_COUNT } Region;

typedef struct ShownText {
    const DrawItem *item;
    const char *chars;
    Rect box;
} ShownText;

typedef struct ShownNode {
    Rect rect;          /* empty if the node was not drawn */
    uint64_t role_hash; /* a hash of its role, its primary and its membership */
} ShownNode;

typedef struct ScreenCheck {
    Checker *checker;
    const App *app;
    bool is_damaged;
    ARRAY_OF(ShownText) texts;
    HitList hits, header;
    ARRAY_OF(uint32_t) word_counts;
    char state[48];
    uint32_t crowded_step; /* 1 + the last step that had too many words */
    /* These describe the frame before. */
    ARRAY_OF(ShownNode) nodes;
    Text caption;      /* as drawn */
    Caption sentences; /* only its two texts */
    uint64_t facts;    /* a hash of those that the caption follows */
    uint32_t step;
    uint64_t seq;
    uint64_t nodes_seq; /* an action after this record may still move the nodes */
} ScreenCheck;

static inline Region region_of(Rect box)
{
    float y = rect_center(box).y;
    return y < 52 ? IN_HEADER : y < 544 ? IN_STAGE : y < 648 ? IN_CAPTION : IN_TIME_BAR;
}

static inline bool is_in_transition(const App *app)
{
    return app->run.screen.figure.elapsed < app->run.screen.figure.change_ms;
}

/* Compares the header's buttons and the nodes with those of the earlier frames. */
void check_stillness(ScreenCheck *self);

#endif
