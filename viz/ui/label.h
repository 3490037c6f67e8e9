/* label.h -- These functions draw single lines of text in a TypeRole (type.h), and shorten them to fit.
 *
 * `at` is always a point on the baseline. Functions that draw return the width or the x at which the next item may
 * follow. The caller passes the colour, because one role is used in several colours. */
#ifndef UI_LABEL_H
#define UI_LABEL_H

#include "viz/ui/ui.h"

/* Draws one line; returns its width. */
float label_draw(const Ui *ui, Point at, TextAlign align, TypeRole role, Color color,
                 const char *chars);
float label_width(const Ui *ui, TypeRole role, const char *chars);

/* Draws at most `width` px of a line, left aligned; what does not fit ends in an ellipsis. Returns
 * the width drawn. */
float label_cut(const Ui *ui, Point at, float width, TypeRole role, Color color, const char *chars);
/* Copies as much of `chars` to `out` as fits into `width` px, and appends "…" if something was omitted. The result is
 * "" if not even "…" fits. Only the first word is ever cut in the middle. Returns true if the whole text fits. */
bool label_fit(const TextMetrics *metrics, FontFace face, float size, const char *chars,
               float width, char *out, uint32_t out_size);

/* Returns the y of the baseline that centres a line of text in this style vertically in the rect. */
float label_middle(const Ui *ui, Rect rect, TypeRole role);

#define LABEL_GAP_METRIC 34.0f /* px from the baseline of a label to that of its value */

#endif
