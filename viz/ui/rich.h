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
    Color color;        /* of plain text */
    Color bold_color;   /* of bold text, such as node names */
    float line;         /* line height; 0 for that of the role */
    uint32_t lines_max; /* 0 for no limit; truncated text ends in an ellipsis */
    TypeStyle type;     /* replaces that of the role, unless its size is 0 */
    /* May show a *bold* word as a picture. Returns its width, or 0 to leave the word as it is, and
     * draws it if `at`, the start of its baseline, is not NULL. */
    float (*glyph)(void *state, const char *chars, uint32_t count, float size, const Point *at);
    void *glyph_state;
} RichStyle;

/* Draws into `rect` (its height is not a limit, lines_max is); returns the height used. */
float rich_draw(const Ui *ui, Rect rect, const RichStyle *style, const char *chars);
/* Returns the height that rich_draw would use, without drawing. */
float rich_height(const Ui *ui, float width, const RichStyle *style, const char *chars);
/* The width of the widest line when wrapped to `width`. */
float rich_width(const Ui *ui, float width, const RichStyle *style, const char *chars);
/* Parses the markup without laying it out: calls `take` for each run of one face, with the markup removed. */
void rich_read(const char *chars, void (*take)(void *state, RichFace face, const char *chars),
               void *state);

#endif
