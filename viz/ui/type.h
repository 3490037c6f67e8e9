/* type.h -- This module gives each role of text its font face, size and line height (view tokens §3). Drawing code
 * names a role and never a size, so that all text can adapt to a projector.
 *
 * The projector has its own table of sizes, which are not the desktop's times 1.5. All sizes are logical px. label.h
 * draws text in a role. */
#ifndef UI_TYPE_H
#define UI_TYPE_H

#include "viz/draw/draw.h"

typedef enum TypeRole {
    TYPE_LABEL,       /* labels, axes, units, legend of tokens: Inter 500 12/16, text3 */
    TYPE_TABLE,       /* tables, code, ids: Mono 400 12.5/18.5 */
    TYPE_BODY,        /* small prose, lists: Inter 400 13/20 */
    TYPE_BODY_STRONG, /* names in body text, tabs, chips: Inter 600 13/20 */
    TYPE_TITLE,       /* panel title, button: Inter 600 14/20 */
    TYPE_VALUE,       /* header values in words: Inter 600 15/22 (beside it Inter 400) */
    TYPE_HEADER_MONO, /* header values in digits: Mono 500 15/20 */
    TYPE_VALUE_MONO,  /* inspector values in digits: Mono 500 14/20 */
    TYPE_ANNOTATION,  /* beside a node: Inter 600 14/19 */
    TYPE_QUESTION,    /* Inter 500 15/22 */
    TYPE_NARRATION,   /* narration: Inter 400 16/25; names in it 600 */
    TYPE_STAGE_TITLE, /* name of the lesson, heading of the stage: Inter 600 16/25 */
    TYPE_NODE_NAME,   /* Inter 700 18 */
    TYPE_NODE_EPOCH,  /* Mono 500 12 */
    TYPE_CLOCK,       /* Mono 600 20 */
    TYPE_CLOCK_REST,  /* the clock's last three digits: Mono 500 20, text3 */
    TYPE_METRIC,      /* Mono 600 28 */
    TYPE_LEDGER,      /* Mono 600 34 */
    TYPE_TOKEN,       /* the letter in a message or badge: Inter 700 12 */
    TYPE_AXIS,        /* axis of slot map and timeline: Mono 400 11.5/16 */
    TYPE_ROLE_COUNT
} TypeRole;

typedef struct TypeStyle {
    FontFace face;
    float size; /* px of em */
    float line; /* baseline to baseline */
} TypeStyle;

TypeStyle type_style(TypeRole role, bool projector);
/* Returns the minimum text size. Text that does not fit at this size is omitted, even the number in a small node. */
float type_least(bool projector);
/* Returns the bold variant of a face: weights 400 and 500 become 600; 600 and 700 are unchanged. */
FontFace type_bold(FontFace face);
/* Returns how far below the centre of a box the baseline must be to centre capital letters in it. Both font families
 * have a cap height of 0.73 em. */
float type_cap_middle(float size);

#endif
