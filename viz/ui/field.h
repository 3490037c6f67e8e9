/* field.h -- a field for one line of text. */
#ifndef UI_FIELD_H
#define UI_FIELD_H

#include "viz/ui/edit.h"
#include "viz/ui/ui.h"

/* Of a long line, the part before the cursor is shown. `placeholder` stands in an empty field. */
void field_draw(const Ui *ui, Rect rect, const EditLine *line, bool has_focus,
                const char *placeholder);

#endif
