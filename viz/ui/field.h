/* field.h -- This widget draws an EditLine as a text field. The caller owns the line and handles the keys. */
#ifndef UI_FIELD_H
#define UI_FIELD_H

#include "viz/ui/edit.h"
#include "viz/ui/ui.h"

/* Draws the field. A long line is scrolled towards the cursor; an empty field shows `placeholder`. */
void field_draw(const Ui *ui, Rect rect, const EditLine *line, bool has_focus,
                const char *placeholder);

#endif
