/* type.h -- This module gives each role of text its font face, size and line height. Drawing code
 * names a role and never a size, so that all text can adapt to a projector.
 *
 * The projector has its own table of sizes, which are not the desktop's times 1.5. All sizes are logical px. label.h
 * draws text in a role. */
#ifndef UI_TYPE_H
#define UI_TYPE_H

#include "viz/draw/draw.h"

typedef enum TypeRole {
    TYPE_LABEL, /* labels, axes, units and legends: font Inter, weight 500, 12 px on 16 px lines */
    TYPE_TABLE, /* tables, code and IDs: monospaced, weight 400, 12.5 px on 18.5 px lines */
    TYPE_BODY,  /* small prose and lists: font Inter, weight 400, 13 px on 20 px lines */
    TYPE_BODY_STRONG, /* names in body text, and tabs: font Inter, weight 600, 13 px on 20 px lines */
    TYPE_VALUE, /* values in a header that are words: font Inter, weight 600, 15 px on 22 px lines */
    TYPE_VALUE_MONO, /* numbers in the inspector: monospaced, weight 500, 14 px on 20 px lines */
    TYPE_NARRATION,  /* narration: font Inter, weight 400 (600 for names), 16 px on 25 px lines */
    TYPE_STAGE_TITLE, /* a lesson's name, the heading above a figure: font Inter, weight 600, 16 px */
    TYPE_METRIC,      /* a large number: monospaced, weight 600, 28 px */
    TYPE_AXIS, /* the axes of the slot map and the timeline: monospaced, weight 400, 11.5 px */
    TYPE_ROLE_COUNT
} TypeRole;

typedef struct TypeStyle {
    FontFace face;
    float size; /* the font size, in px per em */
    float line; /* the line height in px, from baseline to baseline */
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
