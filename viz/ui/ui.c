/* ui.c -- see ui.h. */
#include "viz/ui/ui.h"

void ui_begin_frame(const Ui *ui, float width, float height)
{
    draw_clear(ui->list);
    draw_rect(ui->list, (Rect){0, 0, width, height}, 0, ui->theme->stage, STROKE_NONE);
}

void ui_divider_h(const Ui *ui, float x, float y, float w)
{
    draw_line(ui->list, (Point){x, y}, (Point){x + w, y}, stroke_solid(ui->theme->line, 1));
}

void ui_divider_v(const Ui *ui, float x, float y, float h)
{
    draw_line(ui->list, (Point){x, y}, (Point){x, y + h}, stroke_solid(ui->theme->line, 1));
}
