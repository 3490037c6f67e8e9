/* field.c -- see field.h. */
#include "viz/ui/field.h"

#include "sim/base/text/utf8.h"
#include "viz/ui/label.h"

#include <stdio.h>

#define PADDING 12.0f

void field_draw(const Ui *ui, Rect rect, const EditLine *line, bool has_focus,
                const char *placeholder)
{
    const char *from = line->chars;
    char before[EDIT_SIZE];
    draw_rect(ui->list, rect, 5, ui->theme->well, stroke_solid(ui->theme->line2, 1));
    float room = rect.w - 2 * PADDING;
    while (label_width(ui, TYPE_TABLE, from) > room && from < line->chars + line->cursor) {
        from += utf8_size_at(slice_of(from), 0);
    }
    snprintf(before, sizeof(before), "%.*s", (int)(line->chars + line->cursor - from), from);
    Point at = {rect.x + PADDING, label_middle(ui, rect, TYPE_TABLE)};
    draw_clip(ui->list, rect);
    if (line->size == 0 && placeholder[0])
        label_in(ui, rect, ALIGN_LEFT, PADDING + 4, TYPE_BODY, ui->theme->text3, placeholder);
    else label_draw(ui, at, ALIGN_LEFT, TYPE_TABLE, ui->theme->text, from);
    if (has_focus) {
        float x = at.x + label_width(ui, TYPE_TABLE, before) + 1;
        ui->list->caret = (Rect){x, rect.y, 1, rect.h};
        draw_line(ui->list, (Point){x, rect.y + 7}, (Point){x, rect_bottom(rect) - 7},
                  stroke_solid(ui->theme->text, 1.5f));
    }
    draw_unclip(ui->list);
}
