/* rich.h -- These functions wrap and draw paragraphs with simple markup, such as the narration of a lesson.
 *
 * The markup is *bold*, **a term** and `mono`. A blank line separates paragraphs, "\n" breaks a line, and a backslash
 * escapes the next character. A star or backtick is markup only if no space follows it and it is closed within the
 * paragraph, so "2 * 3" is literal, as is "2*3*4". Words longer than the line are broken between characters. A number
 * stays on one line with its unit. */
#ifndef UI_RICH_H
#define UI_RICH_H

#include "viz/ui/ui.h"

typedef enum RichFace { RICH_PLAIN, RICH_BOLD, RICH_TERM, RICH_MONO } RichFace;

typedef struct RichStyle {
    TypeRole role;
    Color color;        /* the colour of text without markup */
    Color bold_color;   /* the colour of bold text, such as node names */
    float line;         /* the line height in px; 0 for the default of `role` */
    uint32_t lines_max; /* 0 for no limit; truncated text ends in an ellipsis */
    TypeStyle type;     /* a font to use instead of that of `role`; ignored if its size is 0 */
    /* A callback that may draw a *bold* word as a picture, such as a node's symbol. It returns the width, or 0 to keep
     * the word as text. `at` is the start of the baseline, or NULL to only measure. */
    float (*glyph)(void *state, const char *chars, uint32_t count, float size, const Point *at);
    void *glyph_state;
} RichStyle;

/* Draws wrapped text, and returns its height. The rect's height is ignored; only style->lines_max limits the text. */
float rich_draw(const Ui *ui, Rect rect, const RichStyle *style, const char *chars);
/* Returns the height that rich_draw would use, without drawing. */
float rich_height(const Ui *ui, float width, const RichStyle *style, const char *chars);
/* The width of the widest line when wrapped to `width`. */
float rich_width(const Ui *ui, float width, const RichStyle *style, const char *chars);
/* Parses markup without laying it out: calls `take` for each piece of text in one style, without its markup. */
void rich_read(const char *chars, void (*take)(void *state, RichFace face, const char *chars),
               void *state);

#endif
